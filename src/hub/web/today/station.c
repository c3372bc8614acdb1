/* What 今天 says about the station: who is on duty, what takes place, and how the kiosks are. */
#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/domain/calendar.h"
#include "core/fleet/name.h"
#include "core/fleet/trouble.h"
#include "features/booking/session_off.h"
#include "features/escalation/on_duty.h"
#include "hub/web/today/today.h"

enum { SESSIONS_SHOWN_MAX = 6, KIOSKS_SHOWN_MAX = 4 };

static void begin_card(struct html *html, const char *id, enum msg title)
{
    buf_printf(&html->out, "<section class=\"card\" id=\"%s\" data-live><header><h2>", id);
    html_wrap(html, "", text_get(html->lang, title), "</h2>");
}

/* `rest` is the card's last line, or NULL. */
static void end_card(struct html *html, size_t rows, const char *rest)
{
    html_put(html, rows > 0 ? "</ul>" : "");
    html_wrap(html, rows > 0 ? "<footer class=\"small\">" : "<p class=\"body muted\">", rest,
              rows > 0 ? "</footer>" : "</p>");
    html_put(html, "</section>\n");
}

/* ---- duty ---- */

/* The names of those whom the rota has on duty for certain, or "". */
static const char *name_duties(const struct html *html, const char *station, instant at)
{
    struct on_duty all[ON_DUTY_MAX];
    const char *names[ON_DUTY_MAX];
    size_t n = 0, len = on_duty_list(store_catalogue(html->store), station, at, all);
    for (size_t i = 0; i < len; i++) {
        if (all[i].kind == ON_DUTY_ROTA && all[i].is_certain) {
            names[n++] = text_in(all[i].duty->name, html->lang);
        }
    }
    return n > 0 ? text_join(html->arena, html->lang, names, n) : "";
}

/* When other people are on duty than `names` within a day; 0: never. */
static instant find_relief(const struct html *html, const char *station, const char *names)
{
    const struct catalogue *catalogue = store_catalogue(html->store);
    instant first = 0;
    for (size_t i = 0; i < catalogue->duties_len; i++) {
        instant at = instant_of_day(day_of_instant(html->now), catalogue->duties[i].starts_s);
        at += at <= html->now ? DAY_S : 0;
        if (catalogue_is_for(catalogue->duties[i].station, station) && (first == 0 || at < first)) {
            const char *then = name_duties(html, station, at);
            first = then[0] != '\0' && !str_equal(then, names) ? at : first;
        }
    }
    return first;
}

void today_put_duty(const struct turn *turn, struct html *html)
{
    const struct catalogue *catalogue = store_catalogue(html->store);
    const char *station =
        turn->member.station[0] != '\0' ? turn->member.station : turn->session->station;
    html_put(html, "<p class=\"small end\" id=\"duty\" data-live>");
    if (catalogue != NULL && catalogue->stations_len > 0) {
        station = station[0] != '\0' ? station : catalogue->stations[0].id;
        const char *names = name_duties(html, station, html->now);
        instant relief = find_relief(html, station, names);
        if (names[0] != '\0') {
            html_msg_with(html, MSG_WEB_DUTY_NOW, names);
        }
        if (relief != 0) {
            bool is_today = day_of_instant(relief) == day_of_instant(html->now);
            html_wrap(html, names[0] != '\0' ? " · " : "",
                      text_fmt(html->arena, html->lang, MSG_WEB_DUTY_NEXT,
                               is_today ? text_clock(html->arena, relief)
                                        : text_moment(html->arena, html->lang, relief, html->now),
                               name_duties(html, station, relief)),
                      "");
        }
    }
    html_put(html, "</p>");
}

/* ---- sessions ---- */

static void put_places(struct html *html, const struct coming_session *session,
                       const struct series *series)
{
    struct session_counts counts =
        query_session_counts(html->store, session->id, series->bookable.capacity);
    const char *booked = text_number(html->arena, session->seats - counts.waiting_seats);
    if (session->is_withdrawn) {
        html_wrap(html, "<span class=\"tag red\">", text_get(html->lang, MSG_WEB_SESSION_OFF),
                  "</span>");
    } else if (session->starts_at <= html->now) {
        html_wrap(html, "<span class=\"tag green\">", text_get(html->lang, MSG_WEB_SESSION_ON),
                  "</span>");
    } else if (counts.waiting_seats > 0) {
        html_wrap(html, "<span class=\"small trail\">",
                  text_fmt(html->arena, html->lang, MSG_WEB_SESSION_WAITING,
                           text_number(html->arena, counts.waiting_seats)),
                  "</span>");
    } else if (series->bookable.capacity > 0 && !series->is_room) {
        int32_t left = counts.capacity - session->seats;
        html_wrap(html, "<span class=\"small trail\">",
                  text_fmt(html->arena, html->lang, MSG_WEB_SESSION_SEATS, booked,
                           text_number(html->arena, left > 0 ? left : 0)),
                  "</span>");
    } else if (session->seats > 0) {
        html_wrap(html, "<span class=\"small trail\">",
                  text_fmt(html->arena, html->lang, MSG_WEB_SESSION_BOOKED, booked), "</span>");
    }
}

void today_put_sessions(const struct turn *turn, struct html *html)
{
    struct coming_session *all = NULL;
    size_t n = session_off_coming(html->store, turn->member.station, html->now, html->arena, &all);
    size_t rows = 0;
    begin_card(html, "sessions", MSG_WEB_SESSIONS);
    html_wrap(html, "<a href=\"" COUNTER_ROOT "/guests\">", text_get(html->lang, MSG_WEB_CHECK_IN),
              "</a></header>\n");
    for (size_t i = 0; i < n && day_of_instant(all[i].starts_at) <= day_of_instant(html->now);
         i++) {
        const struct series *series =
            catalogue_find_bookable(store_catalogue(html->store), all[i].programme);
        if (series != NULL && !series->is_confidential && rows++ < SESSIONS_SHOWN_MAX) {
            html_put(html, rows == 1 ? "<ul class=\"rows\">\n" : "");
            html_wrap(html, "<li><span class=\"time\">", text_clock(html->arena, all[i].starts_at),
                      "</span>");
            html_wrap(html, "<a class=\"open light grow\" href=\"" COUNTER_ROOT "/participants/",
                      all[i].id, "\">");
            html_wrap(html, "", text_in(series->name, html->lang), "</a>");
            put_places(html, &all[i], series);
            html_put(html, "</li>\n");
        }
    }
    end_card(html, rows,
             rows == 0 ? text_get(html->lang, MSG_WEB_SESSIONS_NONE)
             : rows > SESSIONS_SHOWN_MAX
                 ? text_fmt(html->arena, html->lang, MSG_WEB_SESSIONS_MORE,
                            text_number(html->arena, (int64_t)(rows - SESSIONS_SHOWN_MAX)))
                 : NULL);
}

/* ---- kiosks ---- */

struct kiosks {
    struct html *html;
    const char *station; /* "": all */
    struct troubles troubles;
    size_t rows;
    int64_t healthy_more;
};

static void begin_kiosk(struct kiosks *kiosks, const char *classes, const char *place,
                        const char *id)
{
    struct html *html = kiosks->html;
    const char *name = str_equal(id, TROUBLE_OF_HUB)
                           ? text_get(html->lang, MSG_WEB_KIOSKS_HUB)
                           : kiosk_name(html->store, html->arena, html->lang, id);
    buf_printf(&html->out, "%s<li class=\"%s\"><span class=\"grow\">",
               kiosks->rows++ == 0 ? "<ul class=\"rows\">\n" : "", classes);
    html_text(html, kiosks->station[0] == '\0' && place[0] != '\0'
                        ? kiosk_name_at(html->arena, html->lang, place, name)
                        : name);
    html_put(html, "</span>");
}

static void put_trouble(struct kiosks *kiosks, const struct trouble *trouble)
{
    struct html *html = kiosks->html;
    begin_kiosk(kiosks, "trouble", html->lang == LANG_EN ? trouble->en : trouble->zh,
                trouble->kiosk);
    html_put(html, "<b class=\"yellow\">");
    html_icon(html, "mark-yellow");
    html_wrap(html, " ", trouble_what(html->arena, html->lang, trouble, html->now), "");
    html_wrap(html, "</b><small>", trouble_help(html->lang, trouble->word), "</small></li>\n");
}

static void put_healthy(void *ctx, const struct fleet_status *status)
{
    struct kiosks *kiosks = ctx;
    struct html *html = kiosks->html;
    bool is_healthy =
        status->kiosk.is_active && catalogue_is_for(kiosks->station, status->kiosk.station);
    for (int i = 0; i < kiosks->troubles.n; i++) {
        is_healthy = is_healthy && !str_equal(kiosks->troubles.items[i].kiosk, status->kiosk.id);
    }
    if (is_healthy && kiosks->rows >= KIOSKS_SHOWN_MAX) {
        kiosks->healthy_more++;
    } else if (is_healthy) {
        const struct catalogue *catalogue = store_catalogue(html->store);
        const struct station *station =
            catalogue != NULL ? catalogue_find_station(catalogue, status->kiosk.station) : NULL;
        begin_kiosk(kiosks, "healthy", station != NULL ? text_in(station->name, html->lang) : "",
                    status->kiosk.id);
        html_put(html, "<span class=\"green whole\">");
        html_icon(html, "check");
        html_wrap(html, " ", text_get(html->lang, MSG_WEB_KIOSKS_WELL), "</span></li>\n");
    }
}

void today_put_kiosks(const struct turn *turn, struct html *html, const struct json_t *overview)
{
    struct kiosks kiosks = {.html = html, .station = turn->member.station};
    troubles_take(overview, &kiosks.troubles);
    begin_card(html, "kiosks", MSG_WEB_KIOSKS);
    html_put(html, "</header>\n");
    for (int i = 0; i < kiosks.troubles.n; i++) {
        /* A fault of the hub's database is shown at the top of every page. */
        const char *word = kiosks.troubles.items[i].word;
        if (!str_starts(word, "hub_") || str_equal(word, "hub_offsite")) {
            put_trouble(&kiosks, &kiosks.troubles.items[i]);
        }
    }
    /* If troubles were left out, a kiosk that has none in the list need not be healthy. */
    if (kiosks.troubles.more == 0) {
        fleet_each(html->store, put_healthy, &kiosks);
    }
    int64_t more = kiosks.troubles.more + kiosks.healthy_more;
    end_card(html, kiosks.rows,
             kiosks.rows == 0 ? text_get(html->lang, MSG_WEB_KIOSKS_NONE)
             : more > 0
                 ? text_fmt(html->arena, html->lang,
                            kiosks.troubles.more > 0 ? MSG_TROUBLE_MORE : MSG_WEB_KIOSKS_MORE,
                            text_number(html->arena, more))
                 : NULL);
}
