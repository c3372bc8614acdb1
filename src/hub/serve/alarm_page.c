#include "hub/serve/alarm_page.h"

#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/domain/phone.h"
#include "core/fleet/name.h"
#include "core/i18n/msg/alarms.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/intake.h"
#include "core/i18n/msg/phone.h"
#include "core/i18n/msg/requests.h"
#include "core/staff/member.h"
#include "core/store/body.h"
#include "features/emergency/alarm.h"
#include "features/emergency/press.h"
#include "features/escalation/on_duty.h"
#include "features/escalation/reach.h"
#include "features/notifications/request_link.h"
#include "features/sensors/danger.h"
#include "hub/public/files.h"
#include "hub/public/frame/page.h"

constexpr int REFRESH_S = 15;

struct link_page {
    struct html html;
    const struct alarm_page_request *request;
    const struct catalogue *catalogue;
    struct alarm alarm;
    struct on_duty duties[ON_DUTY_MAX];
    size_t duties_len;
};

#define FMT(page, msg, ...) text_fmt((page)->html.arena, (page)->html.lang, (msg), __VA_ARGS__)
#define TEXT(page, msg) text_get((page)->html.lang, (msg))

bool alarm_page_can_take(struct store *store, const char *alarm, const char *member)
{
    struct alarm found;
    struct member taker;
    return alarm_find(store, alarm, &found) && found.closed_at == 0 && found.taken_at == 0 &&
           member_find(store, member, &taker) && alarm_may_answer(store, &found, &taker);
}

enum status alarm_page_take(struct store *store, const char *alarm, const char *member, instant now)
{
    struct apply_context context = {.arrived_at = now, .by_staff = true};
    SCOPED_BUF body = {};
    struct op_id op;
    struct verdict verdict;
    if (!alarm_page_can_take(store, alarm, member)) {
        return OK;
    }
    buf_printf(&body, "{\"op\":\"%s\"", alarm);
    put_text(&body, "member", member);
    buf_putc(&body, '}');
    return store_submit(store, OP_ALARM_TAKE_BY_LINK, body.data, nullptr, &context, &op, &verdict);
}

/* ---- parts ---- */

static const char *name_of(struct link_page *page, const char *id)
{
    struct member member;
    return arena_strdup(page->html.arena,
                        member_find(page->html.store, id, &member) ? member.name : id);
}

static const char *station_name(const struct link_page *page, const char *id)
{
    const struct station *station =
        page->catalogue != nullptr ? catalogue_find_station(page->catalogue, id) : nullptr;
    return station != nullptr ? text_in(station->name, page->html.lang) : id;
}

/* Returns a link to this page. It keeps the visitor's chosen name only if that staff member has
 * taken the alarm. */
static const char *link_to_self(struct link_page *page, enum lang lang)
{
    bool is_own =
        page->request->member[0] != '\0' && str_equal(page->request->member, page->alarm.taken_by);
    return arena_printf(page->html.arena, "?lang=%s%s%s", lang == LANG_EN ? "en" : "zh",
                        is_own ? "&as=" : "", is_own ? page->alarm.taken_by : "");
}

static void begin(struct link_page *page, const char *tone, const char *title, const char *line)
{
    const struct public_banner banner = {
        .name = str_equal(tone, "over") ? TEXT(page, MSG_PHONES_STATION)
                                        : station_name(page, page->alarm.station),
        .icon = str_equal(tone, "taken") ? "check" : "bell",
        .other_language = link_to_self(page, page->html.lang == LANG_ZH ? LANG_EN : LANG_ZH),
        .classes = tone,
        .is_sealed = true};
    public_frame_begin(
        &page->html,
        &(struct public_head){.title = title, .subtitle = line, .css = public_alarm_css}, &banner);
}

static const char *what_happened(struct link_page *page)
{
    const struct alarm *alarm = &page->alarm;
    return alarm->kind[0] == '\0'
               ? TEXT(page, MSG_ALARM_LINK_SOS)
               : text_in((struct text){alarm->what[LANG_ZH], alarm->what[LANG_EN]},
                         page->html.lang);
}

static void put_facts(struct link_page *page)
{
    struct html *html = &page->html;
    const struct alarm *alarm = &page->alarm;
    const struct station *station = page->catalogue != nullptr
                                        ? catalogue_find_station(page->catalogue, alarm->station)
                                        : nullptr;
    bool is_sos = alarm->kind[0] == '\0';
    struct text where = {alarm->where[LANG_ZH], alarm->where[LANG_EN]};
    struct reach reach;
    reach_find(html->store, REACH_ALARM, alarm->id, &reach);
    const char *place =
        text_in(is_sos && station != nullptr ? station->address : where, html->lang);
    const char *name = station_name(page, alarm->station);
    html_write(html, "<div class=\"card\"><dl class=\"body facts\">");
    html_fact(html, TEXT(page, MSG_ALARM_LINK_WHAT),
              alarm->taken_at != 0 ? what_happened(page) : "");
    html_fact_markup(html, TEXT(page, MSG_ALARM_LINK_WHERE), html_some(html, "<b>%s</b>", place));
    html_fact(html, TEXT(page, MSG_ALARM_LINK_STATION),
              is_sos ? kiosk_name_at(html->arena, html->lang, name,
                                     kiosk_name(html->store, html->arena, html->lang, alarm->kiosk))
                     : name);
    html_fact(html, TEXT(page, MSG_ALARM_RAISED),
              text_moment(html->arena, html->lang, alarm->raised_at, html->now));
    html_fact(html, TEXT(page, MSG_ALARM_LINK_TOLD),
              alarm->taken_at == 0 ? reach.names[html->lang] : "");
    html_write(html, "</dl></div>\n");
}

static void put_call(struct link_page *page, const char *number, enum msg label)
{
    char dialled[PHONE_SIZE];
    const char *link =
        html_address(page->html.arena, "tel:%s", phone_dial(number, dialled) ? dialled : number);
    html_button(&page->html,
                (struct web_button){FMT(page, label, number), "phone",
                                    label == MSG_ALARM_LINK_DUTY_PHONE ? "wide" : nullptr,
                                    .href = link});
}

static void put_calls(struct link_page *page)
{
    html_write(&page->html, "<div class=\"calls\">");
    const char *phone = on_duty_phone(page->catalogue, page->alarm.station, page->html.now);
    if (phone[0] != '\0') {
        put_call(page, phone, MSG_ALARM_LINK_DUTY_PHONE);
    }
    bool is_fire = sensor_alarm_needs_119(page->catalogue, &page->alarm);
    put_call(page, is_fire ? "119" : "120", MSG_ALARM_LINK_CALL);
    put_call(page, is_fire ? "120" : "119", MSG_ALARM_LINK_CALL);
    html_write(&page->html, "</div>\n");
}

/* Links to the alarm's staff page, which asks for the login. The public listener may not serve that
 * page, so the link uses the same base address as links to requests. If there is none, no link is
 * written. */
static void put_login(struct link_page *page, enum msg label)
{
    struct html *html = &page->html;
    SCOPED_BUF link = {};
    const char *path = request_link_put(html->store, page->alarm.station, "", &link)
                           ? strstr(link.data, COUNTER_ROOT "/matter/")
                           : nullptr;
    if (path != nullptr) {
        const char *address = arena_printf(html->arena, "%.*s" COUNTER_ROOT "/ledger/alarm/one/%s",
                                           (int)(path - link.data), link.data, page->alarm.id);
        html_button(
            html, (struct web_button){TEXT(page, label), .classes = "full login", .href = address});
    }
}

/* ---- choosing a name ---- */

enum group { GROUP_ON_DUTY, GROUP_STATION, GROUP_NEIGHBOUR };

/* Returns the heading under which the staff member's name is listed: on duty, this station, or a
 * neighbouring station. A duty that names no account is matched to the member by the name that
 * visitors see. */
static enum group group_of(const struct link_page *page, const struct member *member)
{
    if (member->station[0] != '\0' && !str_equal(member->station, page->alarm.station)) {
        return GROUP_NEIGHBOUR;
    }
    for (size_t i = 0; i < page->duties_len; i++) {
        const struct duty *duty = page->duties[i].duty;
        if (duty != nullptr &&
            (duty->member[0] != '\0' ? str_equal(duty->member, member->id)
                                     : str_equal(text_in(duty->name, LANG_ZH), member->name))) {
            return GROUP_ON_DUTY;
        }
    }
    return GROUP_STATION;
}

static size_t list_candidates(struct link_page *page, struct member **out)
{
    struct store *store = page->html.store;
    struct member first;
    size_t room = member_list(store, "", &first, 1), n = 0;
    *out = arena_array(page->html.arena, room + 1, sizeof **out);
    size_t listed = member_list(store, "", *out, room + 1);
    for (size_t i = 0; i < listed && i <= room; i++) {
        if (alarm_may_answer(store, &page->alarm, &(*out)[i])) {
            (*out)[n++] = (*out)[i];
        }
    }
    return n;
}

static void put_names(struct link_page *page, const struct member *members, size_t n,
                      enum group group)
{
    struct html *html = &page->html;
    for (size_t i = 0; i < n; i++) {
        if (group_of(page, &members[i]) != group) {
            continue;
        }
        const char *line = "";
        if (group == GROUP_ON_DUTY) {
            line = TEXT(page, MSG_ALARM_LINK_ON_DUTY);
        } else if (group == GROUP_NEIGHBOUR) {
            line = station_name(page, members[i].station);
        }
        struct markup label = html_format(html, "<span>%s%s</span>", members[i].name,
                                          html_some(html, "<small>%s</small>", line));
        html_choose(
            html, (struct web_choice){.name = "member",
                                      .value = members[i].id,
                                      .after = label,
                                      .is_chosen = str_equal(members[i].id, page->request->member),
                                      .is_required = true});
    }
}

static void put_form(struct link_page *page)
{
    struct html *html = &page->html;
    struct member *members = nullptr;
    size_t n = list_candidates(page, &members), neighbours = 0;
    for (size_t i = 0; i < n; i++) {
        neighbours += group_of(page, &members[i]) == GROUP_NEIGHBOUR;
    }
    if (n == 0) {
        html_outcome(&page->html, "warn", TEXT(page, MSG_ALARM_LINK_NO_STAFF));
        return;
    }
    html_write(html, "<form method=\"post\"><fieldset><legend>%s</legend><div class=\"names\">",
               TEXT(page, MSG_ALARM_LINK_WHO));
    put_names(page, members, n, GROUP_ON_DUTY);
    put_names(page, members, n, GROUP_STATION);
    html_write(html, "</div>");
    if (neighbours > 0) {
        bool is_open =
            neighbours == n || page->request->member[0] != '\0' || page->request->why[0] != '\0';
        html_write(html, "<details%a><summary>%s</summary><div class=\"names\">",
                   html_flag(is_open, "open"), TEXT(page, MSG_ALARM_LINK_NEIGHBOUR));
        put_names(page, members, n, GROUP_NEIGHBOUR);
        html_write(html, "</div></details>");
    }
    struct web_button take = {TEXT(page, MSG_ALARM_TAKE), .classes = "danger full take"};
    html_write(html, "</fieldset>%s<p class=\"small centre\">%s</p></form>\n",
               markup_button(html, take), TEXT(page, MSG_ALARM_LINK_AFTER));
}

/* ---- the pages ---- */

static const char *why_still_waiting(struct link_page *page)
{
    const struct alarm_page_request *request = page->request;
    if (str_equal(request->why, ALARM_PAGE_NOT_STORED)) {
        return TEXT(page, MSG_ALARM_LINK_NOT_STORED);
    }
    if (str_equal(request->why, ALARM_PAGE_NO_NAME)) {
        return TEXT(page, MSG_ALARM_LINK_NO_NAME);
    }
    if (request->member[0] != '\0' &&
        !alarm_page_can_take(page->html.store, page->alarm.id, request->member)) {
        return TEXT(page, MSG_ALARM_LINK_NOT_LISTED);
    }
    return page->alarm.lapsed_at != 0
               ? FMT(page, MSG_ALARM_LAPSED, name_of(page, page->alarm.link_by))
               : "";
}

static void write_waiting(struct link_page *page)
{
    struct html *html = &page->html;
    int64_t minutes = (html->now - page->alarm.raised_at) / MINUTE_S;
    const char *line = minutes < 1 || minutes >= 120
                           ? TEXT(page, MSG_ALARM_NOBODY)
                           : FMT(page, MSG_ALARM_LINK_WAITING, text_number(html->arena, minutes));
    instant pressed_at = press_find_last(html->store, &page->alarm);
    if (pressed_at != 0) {
        line = arena_printf(html->arena, "%s · %s", line,
                            FMT(page, MSG_ALARM_PRESSED_AGAIN,
                                text_moment(html->arena, html->lang, pressed_at, html->now)));
    }
    begin(page, "waits", what_happened(page), line);
    html_outcome(&page->html, "warn", why_still_waiting(page));
    put_facts(page);
    put_form(page);
    put_login(page, MSG_DANGER_LOGIN);
}

static void write_taken(struct link_page *page)
{
    struct html *html = &page->html;
    const struct alarm *alarm = &page->alarm;
    const char *name = name_of(page, alarm->taken_by);
    bool is_own = str_equal(page->request->member, alarm->taken_by);
    bool was_second = !is_own && page->request->member[0] != '\0';
    if (alarm_is_overdue(html->store, alarm, html->now)) {
        begin(page, "waits", FMT(page, MSG_FOLLOW_NOT_ARRIVED, name),
              TEXT(page, MSG_FOLLOW_OVERDUE_NOTE));
        put_login(page, MSG_DANGER_LOGIN);
        put_facts(page);
        return;
    }
    const char *note;
    if (is_own) {
        note = TEXT(page, MSG_ALARM_LINK_YOURS);
    } else if (was_second) {
        note = FMT(page, MSG_ALARM_LINK_SECOND, name);
    } else {
        note = FMT(page, MSG_ALARM_LINK_TAKEN_AT,
                   text_moment(html->arena, html->lang, alarm->taken_at, html->now));
    }
    begin(page, "taken",
          FMT(page, alarm_find_arrival(html->store, alarm) != 0 ? MSG_ALARM_THERE : MSG_ALARM_GOING,
              name),
          note);
    if (alarm->is_by_link) {
        html_outcome(
            &page->html, "warn",
            FMT(page, MSG_ALARM_LINK_CONFIRM_BY, text_clock(html->arena, alarm_confirm_by(alarm))));
        struct member taker;
        if (is_own && member_find(html->store, alarm->taken_by, &taker) &&
            group_of(page, &taker) == GROUP_NEIGHBOUR) {
            html_outcome(&page->html, "warn", TEXT(page, MSG_ALARM_LINK_OWN_STATION));
        }
    }
    put_login(page, alarm->is_by_link ? MSG_DANGER_LOGIN_CONFIRM : MSG_DANGER_LOGIN);
    put_facts(page);
}

static int write_page(struct link_page *page)
{
    struct html *html = &page->html;
    if (page->request->alarm == nullptr ||
        !alarm_find(html->store, page->request->alarm, &page->alarm)) {
        bool is_forged = page->request->alarm == nullptr;
        begin(page, "over", TEXT(page, is_forged ? MSG_ALARM_LINK_FORGED : MSG_ALARM_LINK_UNKNOWN),
              "");
        html_outcome(
            &page->html, "warn",
            TEXT(page, is_forged ? MSG_ALARM_LINK_FORGED_HINT : MSG_ALARM_LINK_UNKNOWN_HINT));
        put_calls(page);
        return is_forged ? 403 : 404;
    }
    if (page->alarm.closed_at != 0) {
        page->alarm.taken_by[0] = '\0';
        begin(page, "over", TEXT(page, MSG_ALARM_LINK_CLOSED), "");
        html_write(html, "<p>%s</p>\n", TEXT(page, MSG_ALARM_LINK_CLOSED_HINT));
        put_login(page, MSG_DANGER_LOGIN);
        return 410;
    }
    page->duties_len = on_duty_list(page->catalogue, page->alarm.station, html->now, page->duties);
    (page->alarm.taken_at != 0 ? write_taken : write_waiting)(page);
    put_calls(page);
    html_write(html, "<p class=\"small centre\">%s<br>%s<a href=\"%s\">%s</a></p>\n",
               TEXT(page, MSG_ALARM_LINK_TO_CLOSE),
               FMT(page, MSG_ALARM_LINK_AS_OF, text_clock(html->arena, html->now)),
               link_to_self(page, html->lang), TEXT(page, MSG_COUNTER_REFRESH));
    return 200;
}

void alarm_page_write(struct arena *arena, struct store *reader,
                      const struct alarm_page_request *request, struct hub_page *out)
{
    struct link_page page = {
        .html = {.arena = arena, .store = reader, .lang = request->lang, .now = request->now},
        .request = request,
        .catalogue = store_catalogue(reader)};
    out->status = write_page(&page);
    /* Reload automatically only once the alarm is taken. Before that, a reload would lose the name
     * that the reader has just chosen. */
    out->refresh_s = out->status == 200 && page.alarm.taken_at != 0 ? REFRESH_S : 0;
    html_write(&page.html, "</main>");
    out->html = html_end(&page.html);
}
