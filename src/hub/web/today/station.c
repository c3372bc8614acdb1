/* The parts of the staff's start page 今天 (Today) about the station: who is on duty, today's
 * sessions, and the state of the kiosks. */
#include "hub/web/station.h"
#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/content/catalogue/presence.h"
#include "core/content/catalogue/timetable.h"
#include "core/domain/calendar.h"
#include "core/fleet/name.h"
#include "core/i18n/msg/care.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/devices.h"
#include "core/i18n/msg/editor.h"
#include "core/i18n/msg/hall.h"
#include "core/i18n/msg/hours.h"
#include "core/store/records/query.h"
#include "features/booking/session_off.h"
#include "features/escalation/on_duty.h"
#include "hub/web/health/findings.h"
#include "hub/web/pictures/covers.h"
#include "hub/web/today/today.h"
#include "lib/db/rehearsal.h"

constexpr int SESSIONS_SHOWN_MAX = 6;
constexpr int KIOSKS_SHOWN_MAX = 4;
constexpr int TROUBLES_SHOWN_MAX = 12;

/* Ends a card by wrapping the rows written since the output position `mark` in a <ul>. `rest` is
 * the text of the card's footer, or NULL. If there are no rows, it is shown in their place. */
static void end_card(struct html *html, size_t mark, const char *rest)
{
    struct markup rows = html_cut(html, mark);
    if (markup_is_empty(rows)) {
        html_write(html, "<p class=\"body muted\">%s</p>", rest);
    } else {
        html_write(html, "<ul class=\"rows\">\n%s</ul>%s", rows,
                   html_some(html, "<footer class=\"small\">%s</footer>", rest));
    }
    html_card_end(html);
}

/* ---- duty ---- */

/* Returns the names of the people who are definitely on duty at this time, or "". */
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

/* Returns the next time within a day at which the people on duty differ from `names`, or 0. */
static instant find_relief(const struct html *html, const char *station, const char *names)
{
    const struct catalogue *catalogue = store_catalogue(html->store);
    const struct station *found = catalogue_find_station(catalogue, station);
    for (instant at = html->now; found != nullptr && at <= html->now + DAY_S;
         at = presence_find_edge(catalogue, found, at)) {
        const char *then = name_duties(html, station, at);
        if (then[0] != '\0' && !str_equal(then, names)) {
            return at;
        }
    }
    return 0;
}

static const char *say_staffing(const struct html *html, const struct station *station)
{
    const struct catalogue *catalogue = store_catalogue(html->store);
    bool is_there = presence_find(catalogue, station, html->now).is_there;
    const char *state = html_say(html, is_there ? MSG_CALL_STAFFED : MSG_CALL_EMPTY);
    instant at = presence_find_change(catalogue, station, PRESENCE_THERE, html->now);
    if (is_there && at != 0) {
        state = html_say(html, MSG_HOURS_DUTY_UNTIL,
                         text_moment(html->arena, html->lang, at, html->now));
        at = presence_find_change(catalogue, station, PRESENCE_THERE, at);
    }
    return at != 0 ? html_say(html, MSG_HOURS_DUTY_NEXT, state,
                              text_moment(html->arena, html->lang, at, html->now))
                   : state;
}

void today_put_duty(const struct turn *turn, struct html *html)
{
    const struct catalogue *catalogue = store_catalogue(html->store);
    const char *station = turn_station(turn);
    const char *now = nullptr, *next = nullptr, *closures = nullptr;
    if (catalogue != nullptr && catalogue->stations_len > 0) {
        const char *names = name_duties(html, station, html->now);
        instant relief = find_relief(html, station, names);
        const struct station *found = catalogue_find_station(catalogue, station);
        struct station_presence presence = found != nullptr
                                               ? presence_find(catalogue, found, html->now)
                                               : (struct station_presence){};
        if (names[0] != '\0') {
            now = html_say(html, presence.phone.is_on_call ? MSG_CALL_ON_CALL : MSG_WEB_DUTY_NOW,
                           names);
        }
        if (presence.is_exact) {
            now = now != nullptr ? now : say_staffing(html, found);
        }
        closures = found != nullptr ? station_say_closures(found, html->now, CLOSURE_NOTICE_DAYS,
                                                           html->lang, html->arena)
                                    : nullptr;
        if (relief != 0) {
            const char *when = day_of_instant(relief) == day_of_instant(html->now)
                                   ? text_clock(html->arena, relief)
                                   : text_moment(html->arena, html->lang, relief, html->now);
            next = html_say(html, MSG_WEB_DUTY_NEXT, when, name_duties(html, station, relief));
        }
    }
    html_write(html, "<p class=\"small end\" id=\"duty\" data-live>%s%s%s%s</p>", now,
               now != nullptr && next != nullptr ? " · " : "", next,
               html_some(html, "<br><b>%s</b>", closures));
}

/* ---- sessions ---- */

static struct markup format_places(struct html *html, const struct coming_session *session,
                                   const struct series *series)
{
    struct session_counts counts =
        query_session_counts(html->store, session->id, series->bookable.capacity);
    const char *booked = text_number(html->arena, session->seats - counts.waiting_seats);
    const char *words = nullptr;
    if (session->is_withdrawn || session->starts_at <= html->now) {
        return html_format(
            html, "<span class=\"tag %s\">%s</span>", session->is_withdrawn ? "red" : "green",
            html_say(html, session->is_withdrawn ? MSG_WEB_SESSION_OFF : MSG_WEB_SESSION_ON));
    }
    if (counts.waiting_seats > 0) {
        words = html_say(html, MSG_WEB_SESSION_WAITING, counts.waiting_seats);
    } else if (series->bookable.capacity > 0 && !series->is_room) {
        int32_t left = counts.capacity - session->seats;
        words = html_say(html, MSG_WEB_SESSION_SEATS, booked, left > 0 ? left : 0);
    } else if (session->seats > 0) {
        words = html_say(html, MSG_WEB_SESSION_BOOKED, booked);
    }
    return html_some(html, "<span class=\"small trail\">%s</span>", words);
}

void today_put_sessions(const struct turn *turn, struct html *html, bool has_bookings)
{
    struct coming_session *all = nullptr;
    struct session_range today = {.from = html->now, .until = day_of_instant(html->now) + 1};
    size_t n = session_off_between(html->store, turn->member.station, today, html->arena, &all);
    if (!has_bookings && n == 0) {
        html_write(html, "<div id=\"sessions\" data-live hidden></div>");
        return;
    }
    struct markup link = html_format(html, "<a href=\"" COUNTER_ROOT "/guests\">%s</a>",
                                     html_say(html, MSG_WEB_CHECK_IN));
    html_card_begin(html, (struct web_card){html_say(html, MSG_WEB_SESSIONS), "sessions",
                                            .beside = link, .is_live = true});
    size_t rows = 0, mark = html_mark(html);
    for (struct rehearsal r = db_rehearse(store_db(html->store), n); rehearsal_next(&r);) {
        (void)query_session_counts(html->store, all[r.i].id, 0);
    }
    for (size_t i = 0; i < n; i++) {
        const struct series *series =
            timetable_series_of(store_catalogue(html->store), nullptr, all[i].id);
        if (series == nullptr || rows++ >= SESSIONS_SHOWN_MAX) {
            continue;
        }
        /* A confidential event has no list of participants, so link to the check-in page
         * instead. */
        const char *list =
            series->is_confidential
                ? COUNTER_ROOT "/guests"
                : html_address(html->arena, COUNTER_ROOT "/participants/%s", all[i].id);
        html_write(html,
                   "<li>%s<span class=\"time\">%s</span>"
                   "<a class=\"open light grow\" href=\"%s\">%s</a>%s</li>\n",
                   markup_cover(html, cover_find(store_catalogue(html->store), series)),
                   text_clock(html->arena, all[i].starts_at), list, series->name,
                   format_places(html, &all[i], series));
    }
    const char *remark = nullptr;
    if (rows == 0) {
        remark = html_say(html, MSG_WEB_SESSIONS_NONE);
    } else if (rows > SESSIONS_SHOWN_MAX) {
        remark = html_say(html, MSG_WEB_SESSIONS_MORE, rows - SESSIONS_SHOWN_MAX);
    }
    end_card(html, mark, remark);
}

/* ---- kiosks ---- */

static void put_kiosk(const struct turn *turn, struct html *html, const struct health_finding *one)
{
    const struct catalogue *catalogue = store_catalogue(html->store);
    const struct station *station =
        catalogue != nullptr ? catalogue_find_station(catalogue, one->station) : nullptr;
    const char *name = kiosk_name(html->store, html->arena, html->lang, one->subject);
    if (!str_equal(turn->member.station, one->station)) {
        name = kiosk_name_at(html->arena, html->lang,
                             station != nullptr ? text_in(station->name, html->lang) : one->station,
                             name);
    }
    const char *what = one->what.in[html->lang];
    bool is_good = one->level == HEALTH_GOOD, is_problem = one->level == HEALTH_PROBLEM;
    struct markup state;
    if (is_good) {
        state = html_format(html, "<span class=\"green whole\">%s %s</span>",
                            markup_icon(html, "check"), what);
    } else {
        state = html_format(html, "<b class=\"%s\">%s %s</b><small>%s</small>",
                            is_problem ? "red" : "yellow",
                            markup_icon(html, is_problem ? "mark-red" : "mark-yellow"), what,
                            findings_remedy(html, one));
    }
    html_write(html, "<li class=\"%s\"><span class=\"grow\">%s</span>%s</li>\n",
               is_good ? "healthy" : "trouble", name, state);
}

void today_put_kiosks(const struct turn *turn, struct html *html, const struct health *health)
{
    html_card_begin(html,
                    (struct web_card){html_say(html, MSG_WEB_KIOSKS), "kiosks", .is_live = true});
    size_t mark = html_mark(html);
    int64_t rows = 0, troubles_more = 0, healthy_more = 0;
    for (int level = HEALTH_PROBLEM; level >= HEALTH_GOOD; level--) {
        for (size_t i = 0; i < health->n; i++) {
            const struct health_finding *one = &health->findings[i];
            if (one->check != HEALTH_KIOSK || (int)one->level != level) {
                continue;
            }
            if (rows >= (level == HEALTH_GOOD ? KIOSKS_SHOWN_MAX : TROUBLES_SHOWN_MAX)) {
                ++*(level == HEALTH_GOOD ? &healthy_more : &troubles_more);
            } else {
                put_kiosk(turn, html, one);
                rows++;
            }
        }
    }
    const char *remark = nullptr;
    if (rows == 0) {
        remark = html_say(html, MSG_WEB_KIOSKS_NONE);
    } else if (troubles_more > 0) {
        remark = html_say(html, MSG_TROUBLE_MORE, troubles_more);
    } else if (healthy_more > 0) {
        remark = html_say(html, MSG_WEB_KIOSKS_MORE, healthy_more);
    }
    end_card(html, mark, remark);
}
