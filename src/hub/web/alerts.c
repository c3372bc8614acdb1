#include "hub/web/alerts.h"

#include <inttypes.h>
#include <string.h>

#include "base/crash.h"
#include "base/hash.h"
#include "base/str.h"
#include "core/i18n/msg/counter.h"
#include "core/pages/ringing.h"
#include "core/staff/station_choice.h"
#include "core/store/records/promised.h"
#include "core/store/records/retired.h"
#include "features/emergency/alarm.h"
#include "features/emergency/cry.h"
#include "features/emergency/life.h"
#include "features/escalation/content.h"
#include "features/help_calls/call.h"
#include "features/help_calls/rules.h"
#include "features/requests/untaken.h"
#include "hub/web/page_studio.h"
#include "hub/web/shell/html.h"
#include "lib/db/db.h"

constexpr int URGENT_NEW_S = 16 * HOUR_S;

/* The kinds of alert on staff pages, from the most urgent to the least. */
enum alert_kind { ALERT_ALARM, ALERT_CALL, ALERT_CONFIRM, ALERT_URGENT };
static const struct {
    const char *classes, *icon;
    enum msg title, line;
} kinds[] = {
    [ALERT_ALARM] = {"alarm rings", "whistle", MSG_COUNTER_ALERT_ALARM,
                     MSG_COUNTER_ALERT_ALARM_LINE},
    [ALERT_CALL] = {"call", "bell", MSG_COUNTER_ALERT_CALL, MSG_COUNTER_ALERT_CALL_LINE},
    [ALERT_CONFIRM] = {"confirm", "check", MSG_COUNTER_ALERT_CONFIRM,
                       MSG_COUNTER_ALERT_CONFIRM_LINE},
    [ALERT_URGENT] = {"urgent", "mark-red", MSG_COUNTER_ALERT_URGENT,
                      MSG_COUNTER_ALERT_URGENT_LINE},
};

/* The alerts of one kind that share a line. */
struct bundle {
    int64_t count;
    /* One short hash for each alert, so that the script can tell which are new. */
    const char *marks;
    const char *link;
};

/* Adds an alert to the bundle. The marker by which the script recognises the alert is a 16-bit hash
 * of `id`, too short to give away a ticket number. */
static void bundle_add(struct bundle *bundle, struct arena *arena, const char *id, const char *link)
{
    constexpr int MARKS_MAX = 40;
    constexpr int MARK_MASK = 0xffff;
    if (bundle->count++ == 0) {
        *bundle = (struct bundle){.count = 1, .marks = "", .link = link};
    }
    if (bundle->count <= MARKS_MAX) {
        bundle->marks =
            arena_printf(arena, "%s%s%" PRIx64, bundle->marks, bundle->count > 1 ? " " : "",
                         hash_text(HASH_BEGIN, id) & MARK_MASK);
    }
}

uint64_t alerts_make_crash_mark(const struct member *member, const char *name)
{
    return hash_part(hash_part(HASH_BEGIN, member->id), name);
}

/* If `path` is an alarm's page, writes the same "take" button as that page has, so that both make
 * the same op. The form is identical on every refresh, because a screen reader would announce a
 * changed alert again. */
static void put_take(const struct watcher *watcher, const char *path)
{
    static const char prefix[] = "alarm/one/";
    struct html *html = watcher->html;
    struct alarm alarm;
    if (!str_starts(path, prefix) || !alarm_find(html->store, path + strlen(prefix), &alarm) ||
        crash_has_mark(alerts_make_crash_mark(watcher->member, ALERTS_AGAIN))) {
        return;
    }
    struct ledger_asker asker = {
        .store = html->store, .member = watcher->member, .now = html->now, .lang = html->lang};
    bool is_brief = crash_has_mark(alerts_make_crash_mark(watcher->member, COUNTER_ALERTS));
    struct ledger_place *place = arena_alloc(html->arena, sizeof *place);
    (void)str_copy(place->path, sizeof place->path,
                   is_brief ? arena_printf(html->arena, "%s/brief", path) : path);
    (void)str_copy(place->station, sizeof place->station, watcher->station);
    struct ledger_page page = ledger_make(&asker, place, html->arena);
    const struct outline_part *take = ledger_page_part(&page, "alarm.take");
    if (take == nullptr || take->deed == nullptr) {
        return;
    }
    html_form(html, COUNTER_LEDGER, "");
    html_hidden(html, "at", page.path);
    html_hidden(html, "station", page.station);
    html_hidden(html, "turn", text_number(html->arena, alarm.lapsed_at));
    html_hidden(html, "part", take->id);
    html_hidden(html, "deed", ledger_deed_mark(html->arena, take));
    html_submit(html, take->label, nullptr);
}

/* Opens one alert's line. The caller closes the <div>. */
static void begin_line(const struct watcher *watcher, enum alert_kind kind,
                       const struct bundle *bundle, const char *label, const char *more)
{
    struct html *html = watcher->html;
    html_write(html,
               "<div class=\"%s\" data-marks=\"%s\" data-title=\"%s\">"
               "<a href=\"%s\">%s<span><b>%s</b>%s</span></a>",
               kinds[kind].classes, bundle->marks, html_say(html, kinds[kind].title),
               watcher->is_signed_in ? bundle->link : "#badge", markup_icon(html, kinds[kind].icon),
               label, html_some(html, " %s", more));
}

static void put_bundle(const struct watcher *watcher, enum alert_kind kind,
                       const struct bundle *bundle)
{
    struct html *html = watcher->html;
    const char *label = text_get(html->lang, kinds[kind].line);
    if (bundle->count > 1) {
        label = html_say(html, MSG_COUNTER_ALERT_COUNT, label, bundle->count);
    }
    if (bundle->count > 0) {
        begin_line(watcher, kind, bundle, label,
                   watcher->is_signed_in ? "" : text_get(html->lang, MSG_COUNTER_ALERT_SIGN_IN));
        html_write(html, "</div>\n");
    }
}

/* The alerts that are sounding at one station. */
struct ringing {
    struct watcher watcher;
    struct outline reminders;
    const char *name; /* the station's name, unless it is the member's current station */
    struct ringing *next;
};

static struct ringing *add_ringing(const struct watcher *watcher, const char *station,
                                   const char *name)
{
    struct html *html = watcher->html;
    struct ledger_asker asker = {
        .store = html->store, .member = watcher->member, .now = html->now, .lang = html->lang};
    struct ringing *ringing = arena_alloc(html->arena, sizeof *ringing);
    *ringing = (struct ringing){*watcher, ledger_list_ringing(&asker, station, html->arena), name,
                                nullptr};
    ringing->watcher.station = station;
    return ringing;
}

/* Lists the sounding alerts by station. A member of all stations hears every station's alarms,
 * whichever one is selected. */
static const struct ringing *list_ringing(const struct watcher *watcher)
{
    struct html *html = watcher->html;
    const struct catalogue *catalogue = store_catalogue(html->store);
    struct ringing *first = add_ringing(watcher, watcher->station, nullptr), *last = first;
    if (station_choice_is_offered(catalogue, watcher->member)) {
        const char *open = " ";
        struct query *query = db_query(
            store_db(html->store), "SELECT DISTINCT station FROM alarm WHERE closed_at = 0", "");
        while (query_next(query)) {
            open = arena_printf(html->arena, "%s%s ", open, query_text(query, 0));
        }
        for (size_t i = 0; i < catalogue->stations_len; i++) {
            const struct station *station = &catalogue->stations[i];
            if (!str_equal(station->id, watcher->station) &&
                strstr(open, arena_printf(html->arena, " %s ", station->id)) != nullptr) {
                last->next = add_ringing(watcher, station->id, text_in(station->name, html->lang));
                last = last->next;
            }
        }
    }
    return first;
}

/* Returns whether a station before `ringing` in the list already has the alarm whose page is `go`.
 * An alarm can also sound at a neighbouring station. */
static bool rings_before(const struct ringing *first, const struct ringing *ringing, const char *go)
{
    for (; first != ringing; first = first->next) {
        for (size_t i = 0; i < first->reminders.n; i++) {
            const struct outline_part *part = &first->reminders.parts[i];
            if (ledger_reminder_sounds(part) && str_equal(part->go, go)) {
                return true;
            }
        }
    }
    return false;
}

static void put_reminders(const struct ringing *first, enum alert_kind kind)
{
    struct html *html = first->watcher.html;
    struct bundle bundle = {};
    for (const struct ringing *one = first; one != nullptr; one = one->next) {
        const struct watcher *watcher = &one->watcher;
        for (size_t i = 0; i < one->reminders.n; i++) {
            const struct outline_part *part = &one->reminders.parts[i];
            if (!ledger_reminder_sounds(part) ||
                (part->state == OUTLINE_CHOSEN) != (kind == ALERT_ALARM) ||
                rings_before(first, one, part->go)) {
                continue;
            }
            const char *link = ledger_link(html->arena, part->go), *label = part->label;
            if (one->name != nullptr) {
                link = arena_printf(html->arena, "%s?station=%s", link, watcher->station);
                label = arena_printf(html->arena, "%s · %s", one->name, label);
            }
            bundle_add(&bundle, html->arena, part->go, link);
            if (watcher->is_signed_in) {
                begin_line(watcher, kind, &bundle, label, part->line);
                if (kind == ALERT_ALARM) {
                    put_take(watcher, part->go);
                }
                html_write(html, "</div>\n");
                bundle.count = 0;
            }
        }
    }
    put_bundle(&first->watcher, kind, &bundle);
}

/* Writes the alert for discreet (confidential) alarms that nobody has taken. They are fetched
 * separately because the usual lists, which kiosks also show, leave them out. */
static void put_discreet(const struct watcher *watcher)
{
    struct html *html = watcher->html;
    struct bundle bundle = {};
    struct alarm *alarms = nullptr;
    size_t n = life_list_discreet(html->store, watcher->member, html->arena, &alarms);
    for (size_t i = 0; i < n; i++) {
        if (alarms[i].taken_at == 0) {
            const char *link =
                cry_is(&alarms[i])
                    ? arena_printf(html->arena,
                                   COUNTER_ROOT COUNTER_LEDGER "/alarm/one/%s?station=%s",
                                   alarms[i].id, alarms[i].station)
                    : arena_printf(html->arena, COUNTER_ROOT "/matter/%s#matter", alarms[i].ticket);
            bundle_add(&bundle, html->arena, alarms[i].id, link);
        }
    }
    put_bundle(watcher, ALERT_ALARM, &bundle);
}

static void put_calls(const struct watcher *watcher)
{
    struct html *html = watcher->html;
    struct bundle bundle = {};
    size_t room = call_count_open(html->store);
    struct call_row *calls = arena_array(html->arena, room + 1, sizeof *calls);
    size_t n = room > 0 ? call_open(html->store, watcher->member->station, calls, room) : 0;
    for (size_t i = 0; i < n; i++) {
        char id[2 * OP_ID_SIZE + 1];
        hex_encode(calls[i].id.bytes, sizeof calls[i].id.bytes, id);
        if (calls[i].answered_at == 0 && html->now - calls[i].called_at <= CALL_LATE_S) {
            bundle_add(&bundle, html->arena, id, COUNTER_ROOT);
        }
    }
    put_bundle(watcher, ALERT_CALL, &bundle);
}

static bool is_urgent(struct store *store, const struct untaken *sort, struct arena *arena)
{
    const struct catalogue *catalogue = store_catalogue(store);
    const struct request_kind *kind =
        catalogue != nullptr ? retired_find_request(store, sort->kind, arena) : nullptr;
    const struct urgency *urgency = promised_read(kind, sort->urgency, sort->former, arena);
    return urgency != nullptr &&
           escalation_is_urgent(catalogue_find_escalation(catalogue, sort->station), urgency);
}

static void put_urgent(const struct watcher *watcher)
{
    struct html *html = watcher->html;
    struct bundle bundle = {};
    struct untaken *rows = nullptr;
    size_t n = untaken_list(html->store, watcher->member->station, html->now - URGENT_NEW_S,
                            is_urgent, html->arena, &rows);
    for (size_t i = 0; i < n; i++) {
        struct alarm *alarms = nullptr;
        if (life_list(html->store, rows[i].ticket, html->arena, &alarms) > 0 &&
            alarms[0].closed_at == 0) {
            continue; /* This request has an open alarm, which already has its own alert. */
        }
        bundle_add(&bundle, html->arena, rows[i].ticket,
                   arena_printf(html->arena, COUNTER_ROOT "/matter/%s#matter", rows[i].ticket));
    }
    put_bundle(watcher, ALERT_URGENT, &bundle);
}

void alerts_put(const struct watcher *watcher)
{
    bool is_watching = watcher->member != nullptr;
    html_write(watcher->html, "<div id=\"alerts\" role=\"alert\"%a>",
               html_flag(!is_watching, "data-unwatched"));
    if (is_watching) {
        const struct ringing *ringing = list_ringing(watcher);
        put_reminders(ringing, ALERT_ALARM);
        put_discreet(watcher);
        put_calls(watcher);
        put_reminders(ringing, ALERT_CONFIRM);
        put_urgent(watcher);
    }
    html_write(watcher->html, "</div>\n");
}

void alerts_put_silence(struct html *html)
{
    html_write(html,
               "<p id=\"silence\" role=\"status\" hidden"
               " data-muted=\"%s\" data-unwatched=\"%s\" data-offline=\"%s\"></p>\n",
               html_say(html, MSG_COUNTER_ALERT_MUTED), html_say(html, MSG_COUNTER_ALERT_UNWATCHED),
               html_say(html, MSG_COUNTER_ALERT_OFFLINE));
}
