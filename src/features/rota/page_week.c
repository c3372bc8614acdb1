#include "features/rota/pages.h"

#include <jansson.h>

#include "base/str.h"
#include "core/content/catalogue/presence.h"
#include "core/i18n/msg/care.h"
#include "core/i18n/msg/content_keys.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/neighbours.h"
#include "core/i18n/msg/teams.h"
#include "core/i18n/say.h"
#include "core/parse/spans.h"
#include "core/store/mechanism.h"
#include "features/closures/calendar.h"
#include "features/publishing/page_edit.h"
#include "features/publishing/publication.h"
#include "features/rota/change.h"
#include "features/rota/past.h"

constexpr int DAYS_AHEAD = 366;

static bool may_change(const struct ledger_call *call)
{
    return call->keys != nullptr && publication_may(call->store, call->member, call->station);
}

static const char *say_day(struct ledger_call *call, day_number day)
{
    return text_day(call->arena, call->lang, instant_of_day(day, 0));
}

/* ---- the week ---- */

static const char *say_names(struct ledger_call *call, const struct week_cell *cell)
{
    const char *names[WEEK_CELL_DUTIES_MAX];
    for (size_t i = 0; i < cell->n; i++) {
        names[i] = text_in(cell->duties[i]->name, call->lang);
    }
    return text_join(call->arena, call->lang, names, cell->n);
}

/* Returns the names of the staff who were on a past shift, according to the version of the rota in
 * force when the shift ended. Returns "" if nobody was, or if that version is not available. */
static const char *say_past_names(struct ledger_call *call, struct week_cell cell)
{
    const struct duty *duties[WEEK_CELL_DUTIES_MAX];
    const struct catalogue *then = rota_recall(call, instant_of_day(cell.day, cell.ends_s) - 1);
    cell.duties = duties;
    cell.n = 0;
    bool has_desk = week_find_desk(call->catalogue,
                                   catalogue_find_station(call->catalogue, call->station), cell.day)
                        .n > 0;
    for (size_t i = 0; then != nullptr && i < then->duties_len && cell.n < WEEK_CELL_DUTIES_MAX;
         i++) {
        const struct duty *duty = &then->duties[i];
        if (!duty->is_vacant && duty->starts_s == cell.starts_s &&
            (has_desk || !duty->follows_hours) && week_lists(then, duty, call->station, cell.day) &&
            (duty->dates_len > 0 || !week_is_holiday(then, cell.day))) {
            duties[cell.n++] = duty;
        }
    }
    return say_names(call, &cell);
}

/* Returns the cell of the weekly rota table for a staffed shift. People whose shift is cancelled by
 * a closure of the station are left out. */
static struct outline_part describe_manned(struct ledger_call *call, const struct week_row *row,
                                           struct week_cell cell)
{
    const struct duty *duties[WEEK_CELL_DUTIES_MAX] = {cell.duties[0]};
    size_t n = 0;
    for (size_t i = 0; i < cell.n; i++) {
        if (presence_say_shift(call->catalogue, cell.duties[i], cell.day, call->arena) != nullptr) {
            duties[n++] = cell.duties[i];
        }
    }
    cell.duties = duties;
    cell.n = n;
    const char *hours = rota_say_cell(call, &cell, duties[0]);
    struct outline_part part = {.kind = OUTLINE_CELL, .label = say_names(call, &cell)};
    if (duties[0]->attends == DUTY_BY_PHONE) {
        part.line = say(call, MSG_KEY_WORD_ATTENDS_BY_PHONE);
    } else if (!str_equal(hours, rota_say_hours(call, row->starts_s, row->ends_s))) {
        part.line = hours;
    } else if (instant_of_day(cell.day, cell.starts_s) <= call->now) {
        part.line = say(call, MSG_ROTA_NOW);
    }
    return part;
}

static struct outline_part describe(struct ledger_call *call, const struct week_row *row,
                                    const struct week_cell *cell)
{
    struct outline_part part = {.kind = OUTLINE_CELL, .label = say_names(call, cell)};
    const struct station *station = catalogue_find_station(call->catalogue, call->station);
    const struct notice *closure =
        station_find_closure(station, instant_of_day(cell->day, cell->starts_s),
                             instant_of_day(cell->day, cell->ends_s));
    switch (cell->state) {
    case WEEK_OVER:
        part.label = say_past_names(call, *cell);
        part.line = part.label[0] != '\0' ? say(call, MSG_ROTA_OVER) : nullptr;
        part.label = part.label[0] != '\0' ? part.label : say(call, MSG_ROTA_OVER);
        break;
    case WEEK_MANNED:
        return describe_manned(call, row, *cell);
    case WEEK_CLOSED:
        part.label = say(call, closure != nullptr && closure->closure->is_shut ? MSG_HOURS_SHUT
                                                                               : MSG_ROTA_NOBODY);
        part.line = may_change(call) ? say(call, MSG_ROTA_FILL) : nullptr;
        break;
    case WEEK_LEFT:
        part.mark = OUTLINE_RED;
        part.line = cell->n == 1
                        ? say(call, MSG_ROTA_LEFT)
                        : say(call, MSG_ROTA_ONE_LEFT, text_in(cell->duties[0]->name, call->lang));
        break;
    case WEEK_HOLIDAY:
    case WEEK_GAP:
        part.mark = OUTLINE_YELLOW;
        part.label = say(call, MSG_ROTA_NOBODY);
        if (cell->state == WEEK_HOLIDAY) {
            part.line = say(call, MSG_ROTA_HOLIDAY_CELL);
        } else if (may_change(call)) {
            part.line = say(call, MSG_ROTA_FILL);
        }
        break;
    case WEEK_DESK: {
        struct opening_day staffed = week_find_staffed(call->catalogue, station, row, cell->day);
        part.label = say(call, MSG_ROTA_DESK);
        if (station->week != nullptr || closure != nullptr) {
            part.line = spans_write(call->arena, &staffed, "–");
        }
        break;
    }
    case WEEK_UNSTAFFED:
        part.label = say(call, MSG_HOURS_NO_SHIFT);
        break;
    case WEEK_NIGHT:
        part.label = say(call, MSG_ROTA_NIGHT_PHONE);
        break;
    case WEEK_OTHER:
        part.label = say(call, MSG_ROTA_OTHER);
        break;
    }
    return part;
}

/* Returns the day's hours in which the station is open or staffed, as `aspect` selects. */
static struct opening_day find_hours(const struct ledger_call *call, const struct station *station,
                                     enum presence_aspect aspect, day_number day)
{
    struct opening_day hours = {};
    instant midnight = instant_of_day(day, 0), from = midnight;
    while (from < midnight + DAY_S && hours.n < OPENING_SPANS_MAX) {
        struct presence_span span =
            presence_find_span(call->catalogue, station, aspect, from, midnight + DAY_S);
        if (span.until <= from) {
            break;
        }
        hours.spans[hours.n].from_s = (int32_t)(span.from - midnight);
        hours.spans[hours.n++].until_s = (int32_t)(span.until - midnight);
        from = span.until;
    }
    return hours;
}

/* Adds the row with each day's opening hours to the weekly rota table. For staff who may edit the
 * rota, a day's cell links to the page for closing the station on that day. */
static void put_door(struct ledger_call *call, const struct station *station, day_number monday)
{
    ledger_add(
        call, (struct outline_part){.kind = OUTLINE_CELL, .label = say(call, MSG_HOURS_WHEN_OPEN)});
    for (int i = 0; i < WEEK_DAYS; i++) {
        instant from = instant_of_day(monday + i, 0), until = from + DAY_S;
        struct outline_part part = {.kind = OUTLINE_CELL,
                                    .column = i + 1,
                                    .id = LP(call, "over.%d.door", i + 1),
                                    .label = say(call, MSG_ROTA_OVER)};
        if (until > call->now) {
            const struct notice *closure = station_find_closure(station, from, until);
            /* A station without weekly opening hours shows the staffed hours instead. */
            struct opening_day hours =
                find_hours(call, station, station->week != nullptr ? PRESENCE_OPEN : PRESENCE_THERE,
                           monday + i);
            part.id = LP(call, "%s.%d", hours.n > 0 ? "door" : "shut", i + 1);
            if (hours.n > 0) {
                part.label = spans_write(call->arena, &hours, "–");
            } else {
                part.label =
                    say(call, station->week != nullptr ? MSG_HOURS_SHUT : MSG_HOURS_NO_SHIFT);
            }
            part.line = closure != nullptr ? text_in(closure->title, call->lang) : nullptr;
            part.mark = closure != nullptr ? OUTLINE_YELLOW : part.mark;
            part.go = may_change(call) && (hours.n > 0 || closure != nullptr)
                          ? closures_link_day(call, monday + i)
                          : nullptr;
        }
        ledger_add(call, part);
    }
}

static void put_table(struct ledger_call *call, const struct station *station,
                      const struct week *week)
{
    bool may = may_change(call);
    ledger_add(call, (struct outline_part){.kind = OUTLINE_CELL,
                                           .id = "rota.week",
                                           .label = say(call, MSG_ROTA_SHIFT)});
    for (int i = 0; i < WEEK_DAYS; i++) {
        instant midnight = instant_of_day(week->monday + i, 0);
        bool is_today = week->monday + i == day_of_instant(call->now);
        ledger_add(call,
                   (struct outline_part){.kind = OUTLINE_CELL,
                                         .column = i + 1,
                                         .id = is_today ? "rota.today" : nullptr,
                                         .label = is_today ? say(call, MSG_CARE_TAB_TODAY)
                                                           : text_weekday(call->lang, midnight),
                                         .line = text_date(call->arena, call->lang, midnight)});
    }
    if (call->is_browser) {
        put_door(call, station, week->monday);
    }
    for (const struct week_row *row = week->rows; row < week->rows + week->n; row++) {
        int minute = (int)(row->starts_s / MINUTE_S);
        ledger_add(
            call, (struct outline_part){.kind = OUTLINE_CELL,
                                        .label = rota_say_hours(call, row->starts_s, row->ends_s)});
        for (int i = 0; i < WEEK_DAYS; i++) {
            struct outline_part part = describe(call, row, &row->cells[i]);
            part.column = i + 1;
            bool is_over = row->cells[i].state == WEEK_OVER;
            part.id = LP(call, "%s.%d.%02d%02d", is_over ? "over" : "shift", i + 1, minute / 60,
                         minute % 60);
            if (may && !is_over) {
                part.go = LP(
                    call, "%s/%d/%s", rota_path(call, week->monday + i), minute,
                    rota_name_step(call, row->cells[i].n > 0 ? row->cells[i].duties[0] : nullptr));
                part.opens_here = true;
            }
            ledger_add(call, part);
        }
    }
}

/* Returns the lines for one shift in the printed weekly rota, each preceded by a newline. Returns
 * "" for a shift that is not printed, such as a past or closed one. */
static const char *print_cell(struct ledger_call *call, const struct week_row *row,
                              const struct week_cell *cell)
{
    const char *text = "";
    if (cell->state == WEEK_OVER || cell->state == WEEK_OTHER || cell->state == WEEK_CLOSED) {
        return text;
    }
    if (cell->state != WEEK_MANNED) {
        struct outline_part part = describe(call, row, cell);
        return LP(call, "\n%s %s",
                  cell->state == WEEK_DESK && part.line != nullptr
                      ? part.line
                      : rota_say_hours(call, cell->starts_s, cell->ends_s),
                  cell->state == WEEK_LEFT ? part.line : part.label);
    }
    for (size_t i = 0; i < cell->n; i++) {
        const struct duty *duty = cell->duties[i];
        if (presence_say_shift(call->catalogue, duty, cell->day, call->arena) != nullptr) {
            text = LP(call, "%s\n%s %s %s", text, rota_say_cell(call, cell, duty),
                      text_in(duty->name, call->lang), duty->phone);
        }
    }
    return text;
}

static void print_days(struct ledger_call *call, const struct station *station,
                       const struct week *week)
{
    for (int i = 0; i < WEEK_DAYS; i++) {
        const char *text = "";
        instant from = instant_of_day(week->monday + i, 0);
        const struct notice **closures = station_list_closures(
            station, from > call->now ? from : call->now, from + DAY_S, call->arena);
        for (; *closures != nullptr && from + DAY_S > call->now; closures++) {
            text = LP(call, "%s\n%s", text, text_in((*closures)->title, call->lang));
        }
        for (const struct week_row *row = week->rows; row < week->rows + week->n; row++) {
            text = LP(call, "%s%s", text, print_cell(call, row, &row->cells[i]));
        }
        if (text[0] != '\0') {
            (void)ledger_print(call, say_day(call, week->monday + i), text + 1);
        }
    }
    call->page.paper.title = say(call, MSG_ROTA_TITLE);
    call->page.paper.remark = call->page.outline.line;
}

static int64_t count(const struct week *week, enum week_state state)
{
    int64_t n = 0;
    for (size_t i = 0; i < week->n * WEEK_DAYS; i++) {
        n += week->rows[i / WEEK_DAYS].cells[i % WEEK_DAYS].state == state;
    }
    return n;
}

static void put_verdict(struct ledger_call *call, const struct station *station,
                        const struct week *week)
{
    int64_t left = count(week, WEEK_LEFT), gaps = count(week, WEEK_GAP) + count(week, WEEK_HOLIDAY);
    const char *empty = gaps > 0 ? say(call, MSG_ROTA_GAPS, gaps) : nullptr;
    if (left > 0) {
        ledger_note(call, OUTLINE_WRONG, say(call, MSG_ROTA_LEFT_N, left), empty);
    } else if (gaps > 0) {
        ledger_note(call, OUTLINE_CAUTION, empty,
                    station->night_phone[0] != '\0'
                        ? say(call, MSG_ROTA_GAPS_NIGHT, station->night_phone)
                        : say(call, MSG_ROTA_GAPS_NO_NIGHT));
    }
    if (call->keys == nullptr) {
        ledger_note(call, OUTLINE_INFO, say(call, MSG_ROTA_OFFLINE), nullptr);
    }
}

/* Returns the days of the next week that repeating this week's rota would change, or "". */
static const char *say_repeated(struct ledger_call *call, day_number monday)
{
    const char *days[WEEK_DAYS];
    size_t n = 0;
    for (day_number day = monday; day < monday + WEEK_DAYS; day++) {
        if (rota_can_repeat(call, day)) {
            days[n++] = say_day(call, day + WEEK_DAYS);
        }
    }
    return text_join(call->arena, call->lang, days, n);
}

static void put_tools(struct ledger_call *call, day_number monday)
{
    day_number today = day_of_instant(call->now);
    /* Show the "previous week" button if that week's rota can still be looked up, or if the week is
     * not over. It is not over on the next Monday, because Sunday's night shift lasts into it. */
    if (monday >= today || (monday > today - ROTA_KEPT_DAYS &&
                            rota_recall(call, instant_of_day(monday, 0) - 1) != nullptr)) {
        ledger_tool(call, "rota.before", "back", MSG_ROTA_BEFORE, rota_path(call, monday - 1));
    }
    if (monday + WEEK_DAYS <= today + DAYS_AHEAD) {
        ledger_tool(call, "rota.after", "next", MSG_ROTA_AFTER,
                    rota_path(call, monday + WEEK_DAYS));
    }
    if (may_change(call) && monday + WEEK_DAYS >= today && say_repeated(call, monday)[0] != '\0') {
        ledger_tool(call, "rota.repeat", "redo", MSG_ROTA_REPEAT,
                    LP(call, "%s/repeat", rota_path(call, monday)));
    }
    if (may_change(call) && call->is_browser) {
        ledger_tool(call, "rota.shifts", "pencil", MSG_ROTA_SHIFTS,
                    LP(call, ROTA_TO_EDITOR "%s", call->station));
    }
}

static const char *say_title(const struct ledger_call *call)
{
    return say(call, call->is_browser ? MSG_HOURS_TITLE : MSG_ROTA_TITLE);
}

static void show_week(struct ledger_call *call, const struct station *station,
                      const struct week *week)
{
    ledger_title(call, say_title(call),
                 say(call, MSG_VOLUNTEER_SPAN,
                     text_date(call->arena, call->lang, instant_of_day(week->monday, 0)),
                     text_date(call->arena, call->lang, instant_of_day(week->monday + SUNDAY, 0))));
    call->page.up = "";
    put_verdict(call, station, week);
    rota_remind_attends(call);
    rota_remind_copies(call, false);
    put_tools(call, week->monday);
    put_table(call, station, week);
    if (call->is_browser) {
        closures_put_coming(call);
    }
    print_days(call, station, week);
}

/* ---- changes of whole days ---- */

static bool show_repeat(struct ledger_call *call, day_number monday)
{
    const char *days = say_repeated(call, monday);
    ledger_title(call, say(call, MSG_ROTA_REPEAT), nullptr);
    ledger_note(call, OUTLINE_INFO, say(call, MSG_ROTA_REPEAT_DAYS, days),
                say(call, MSG_ROTA_REPEAT_LINE));
    ledger_add(call, (struct outline_part){
                         .kind = OUTLINE_MAIN,
                         .id = "rota.save",
                         .label = say(call, MSG_ROTA_REPEAT),
                         .deed = rota_publish(call, rota_edit_repeat(call, monday),
                                              monday + WEEK_DAYS, say(call, MSG_ROTA_CHANGED))});
    return days[0] != '\0';
}

static bool show_usual(struct ledger_call *call, day_number day)
{
    ledger_title(call, say(call, MSG_ROTA_USUAL), say_day(call, day));
    ledger_note(call, OUTLINE_CAUTION, say(call, MSG_ROTA_USUAL_LINE),
                week_is_holiday(call->catalogue, day) ? say(call, MSG_ROTA_HOLIDAY) : nullptr);
    ledger_add(call, (struct outline_part){.kind = OUTLINE_MAIN,
                                           .id = "rota.save",
                                           .label = say(call, MSG_ROTA_USUAL),
                                           .deed = rota_publish(call, rota_edit_usual(call, day),
                                                                day, say(call, MSG_ROTA_CHANGED))});
    return week_is_dated(call->catalogue, call->station, day);
}

/* ---- routing and menu entries ---- */

static bool show_change(struct ledger_call *call, const struct week *week, day_number day)
{
    int64_t minute = -1;
    call->page.up = rota_path(call, day);
    if (str_equal(call->args[1], "repeat")) {
        return show_repeat(call, week->monday);
    }
    if (str_equal(call->args[1], "usual")) {
        return show_usual(call, day);
    }
    (void)str_to_int(call->args[1], 0, DAY_S / MINUTE_S, &minute);
    for (const struct week_row *row = week->rows; row < week->rows + week->n; row++) {
        const struct week_cell *cell = &row->cells[day - week->monday];
        if (row->starts_s == minute * MINUTE_S && cell->state != WEEK_OVER) {
            return rota_show_shift(call, week, cell);
        }
    }
    return false;
}

static bool show(struct ledger_call *call)
{
    const struct station *station = catalogue_find_station(call->catalogue, call->station);
    day_number today = day_of_instant(call->now), day = today;
    struct date date;
    if (str_equal(call->args[0], "attends")) {
        return may_change(call) && rota_show_attends(call);
    }
    if (str_equal(call->args[0], "copies")) {
        return may_change(call) && rota_show_copies(call);
    }
    if (call->args[0][0] != '\0') {
        day = date_parse(call->args[0], &date) ? day_of_date(date) : 0;
    }
    if (day < today - ROTA_KEPT_DAYS || day > today + DAYS_AHEAD + WEEK_DAYS) {
        return false;
    }
    /* A past week is shown with the rota as it was then. A week counts as past only from the next
     * Tuesday, because its Sunday night shift ends on Monday. */
    day_number next_monday = day - (day_number)weekday_of_day(day) + WEEK_DAYS;
    const struct catalogue *then =
        next_monday < today ? rota_recall(call, instant_of_day(next_monday, 0) - 1) : nullptr;
    struct week week =
        week_make(then != nullptr ? then : call->catalogue, station, day, call->now, call->arena);
    if (call->args[1][0] != '\0') {
        return may_change(call) && next_monday >= today && show_change(call, &week, day);
    }
    show_week(call, station, &week);
    return true;
}

static void offer(struct ledger_call *call)
{
    ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                           .id = "ledger.rota",
                                           .icon = "calendar",
                                           .label = say_title(call),
                                           .line = say(call, MSG_ROTA_LINE),
                                           .go = "rota"});
}

static void remind(struct ledger_call *call)
{
    rota_remind_attends(call);
    rota_remind_copies(call, true);
}

static const struct ledger pages = {"rota", offer, remind, show};
const struct mechanism mechanism_rota = {.ledger = &pages, .heard = rota_hear, .due = rota_due};
