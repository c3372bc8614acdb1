/* Routines as a calendar: what is next, and one touch for what was done. Nothing is counted, and no
 * page tells who touched. */
#include <jansson.h>

#include "base/str.h"
#include "core/i18n/msg/tables.h"
#include "core/i18n/msg/teams.h"
#include "features/roster/pages.h"
#include "lib/db/rehearsal.h"

/* So many days before its time runs out the desk reminds of a routine that has no date. */
static const int32_t warning_days[ROUTINE_EVERY_COUNT] = {[ROUTINE_EVERY_WEEK] = 4,
                                                          [ROUTINE_EVERY_MONTH] = 7,
                                                          [ROUTINE_EVERY_QUARTER] = 14,
                                                          [ROUTINE_EVERY_YEAR] = 30};

/* The week, month … that this day is in. */
static struct day_span period_of(enum routine_every every, day_number day)
{
    if (every == ROUTINE_EVERY_DAY) {
        return (struct day_span){day, day};
    }
    if (every == ROUTINE_EVERY_WEEK) {
        day_number monday = day - (day_number)weekday_of_day(day);
        return (struct day_span){monday, monday + SUNDAY};
    }
    int32_t months = every == ROUTINE_EVERY_MONTH ? 1 : every == ROUTINE_EVERY_QUARTER ? 3 : 12;
    struct date date = date_of_day(day);
    int32_t first = (date.month - 1) / months * months, next = first + months;
    return (struct day_span){day_of_date((struct date){date.year, first + 1, 1}),
                             day_of_date((struct date){date.year + next / 12, next % 12 + 1, 1}) -
                                 1};
}

struct turn {
    day_number last; /* when it was done last; 0: never */
    bool is_done;    /* in this period */
    day_number by;   /* the period's last day */
    instant next;    /* its series' next date, of a later period if it is done; 0: none */
};

static struct turn turn_of(const struct roster_view *view, const struct roster_term *routine,
                           const char *grid)
{
    struct ledger_call *call = view->call;
    char id[ROSTER_CARD_ID_SIZE];
    struct roster_card card;
    struct day_span period = period_of(routine->every, view->today);
    const struct series *series = catalogue_find_series(call->catalogue, routine->series);
    roster_routine_id(call->station, routine->id, grid, id);
    roster_card_read(call->store, id, &card);
    struct turn turn = {.last = roster_days_last(json_object_get(card.notes, "days")),
                        .by = period.last};
    json_decref(card.notes);
    turn.is_done = turn.last >= period.first;
    if (series != NULL) {
        turn.next = catalogue_next_start(
            call->catalogue, series, instant_of_day(turn.is_done ? turn.by + 1 : view->today, 0));
    }
    return turn;
}

/* What nobody has ever noted is not kept here, and nobody is reminded of it. */
static bool is_near(const struct roster_view *view, const struct roster_term *routine,
                    const char *grid)
{
    if (routine->every == ROUTINE_EVERY_DAY) {
        return false;
    }
    struct turn turn = turn_of(view, routine, grid);
    bool has_date = turn.next != 0 && day_of_instant(turn.next) <= turn.by;
    return turn.last != 0 && !turn.is_done &&
           (has_date ? day_of_instant(turn.next) - view->today <= 1
                     : turn.by - view->today < warning_days[routine->every]);
}

static const char *when_of(const struct roster_view *view, const struct roster_term *routine,
                           struct turn turn)
{
    struct ledger_call *call = view->call;
    if (routine->every == ROUTINE_EVERY_DAY) {
        return LT(call, MSG_ROSTER_DAILY);
    }
    day_number by = turn.is_done ? period_of(routine->every, turn.by + 1).last : turn.by;
    return LF(call, MSG_ROSTER_NEXT,
              turn.next != 0 && day_of_instant(turn.next) <= by
                  ? text_moment(call->arena, call->lang, turn.next, call->now)
                  : LF(call, MSG_ROSTER_BY, roster_day_name(view, by)));
}

static void put_routine(const struct roster_view *view, const struct roster_term *routine,
                        const char *grid)
{
    struct ledger_call *call = view->call;
    struct turn turn = turn_of(view, routine, grid);
    const char *line = when_of(view, routine, turn);
    if (turn.is_done) {
        line = LP(call, "%s · %s", LF(call, MSG_ROSTER_DONE_ON, roster_day_name(view, turn.last)),
                  line);
    } else if (!text_is_empty(routine->line)) {
        line = LP(call, "%s · %s", line, roster_text(view, routine->line));
    }
    json_t *body =
        json_pack("{s:s, s:s, s:s*, s:o*}", "routine", routine->id, "day",
                  roster_day_word(view, turn.is_done ? turn.last : view->today), "grid",
                  grid[0] != '\0' ? grid : NULL, "undo", turn.is_done ? json_true() : NULL);
    const struct outline *so_far = &call->page.outline;
    if (so_far->n == 0 || so_far->parts[so_far->n - 1].kind != OUTLINE_BUTTON) {
        ROW_HEADS(call, MSG_TABLE_NAME, MSG_TABLE_WHEN, MSG_TABLE_WHAT, MSG_TABLE_STATE);
    }
    struct outline_part row = {.kind = OUTLINE_ROW,
                               .icon = turn.is_done ? "check" : "calendar",
                               .label = roster_text(view, routine->name),
                               .line = line};
    if (call->is_browser && turn.is_done) {
        row.tag = LF(call, MSG_ROSTER_DONE_ON, roster_day_name(view, turn.last));
        row.tone = OUTLINE_GOOD;
    }
    ROW_ADD(call, row, when_of(view, routine, turn), roster_text(view, routine->line));
    ledger_add(call, (struct outline_part){
                         .kind = OUTLINE_BUTTON,
                         .id = LP(call, "%s.%s", turn.is_done ? "undo" : "done", routine->id),
                         .label = LT(call, turn.is_done ? MSG_ROSTER_UNDO : MSG_ROSTER_DONE),
                         .icon = turn.is_done ? "undo" : NULL,
                         .undoes = turn.is_done,
                         .deed = roster_deed(view, OP_ROSTER_DONE, body, NULL,
                                             turn.is_done ? MSG_ROSTER_UNDONE : MSG_ROSTER_NOTED)});
}

/* The member's own, else the station's first; NULL: it has none. */
static const struct grid *usual_grid(const struct ledger_call *call)
{
    const struct grid *first = NULL;
    for (size_t i = 0; i < call->catalogue->grids_len; i++) {
        const struct grid *grid = &call->catalogue->grids[i];
        if (str_equal(grid->station, call->station)) {
            if (member_has_grid(call->member, grid->id)) {
                return grid;
            }
            first = first != NULL ? first : grid;
        }
    }
    return first;
}

bool roster_show_calendar(struct roster_view *view)
{
    struct ledger_call *call = view->call;
    struct roster_terms routines = view->roster->routines;
    const struct grid *grid = roster_find_grid(call->catalogue, call->station, call->args[1]);
    bool has_tabs = false, has_heading = false;
    grid = grid != NULL ? grid : usual_grid(call);
    ledger_title(call, roster_text(view, view->roster->name), LT(call, MSG_ROSTER_CALENDAR_LINE));
    for (struct rehearsal r = db_rehearse(store_db(call->store), routines.n); rehearsal_next(&r);) {
        (void)turn_of(view, &routines.at[r.i],
                      routines.at[r.i].is_of_grids && grid != NULL ? grid->id : "");
    }
    for (size_t i = 0; grid != NULL && i < routines.n; i++) {
        if (routines.at[i].is_of_grids) {
            if (!has_tabs) {
                roster_grid_tabs(view, "roster/calendar", grid->id);
            }
            has_tabs = true;
            put_routine(view, &routines.at[i], grid->id);
        }
    }
    for (size_t i = 0; i < routines.n; i++) {
        if (!routines.at[i].is_of_grids) {
            if (has_tabs && !has_heading) {
                ledger_heading(call, LT(call, MSG_ROSTER_COMMUNITY));
            }
            has_heading = true;
            put_routine(view, &routines.at[i], "");
        }
    }
    call->page.up = "";
    return routines.n > 0;
}

/* Of a grid's routine only those hear who look after it; `grid` becomes that one. */
static bool is_near_for_member(const struct roster_view *view, const struct roster_term *routine,
                               const char **grid)
{
    const struct ledger_call *call = view->call;
    for (size_t i = 0; routine->is_of_grids && i < call->catalogue->grids_len; i++) {
        const char *id = call->catalogue->grids[i].id;
        if (member_has_grid(call->member, id) && is_near(view, routine, id)) {
            *grid = id;
            return true;
        }
    }
    return !routine->is_of_grids && is_near(view, routine, "");
}

void roster_remind(struct roster_view *view)
{
    struct ledger_call *call = view->call;
    struct roster_terms routines = view->roster->routines;
    const char **names = arena_array(call->arena, routines.n, sizeof *names);
    const char *grid = NULL;
    size_t n = 0;
    for (struct rehearsal r = db_rehearse(store_db(call->store), routines.n); rehearsal_next(&r);) {
        const char *unused = NULL;
        (void)is_near_for_member(view, &routines.at[r.i], &unused);
    }
    for (size_t i = 0; i < routines.n; i++) {
        if (is_near_for_member(view, &routines.at[i], &grid)) {
            names[n++] = roster_text(view, routines.at[i].name);
        }
    }
    if (n > 0) {
        ledger_add(
            call,
            (struct outline_part){
                .kind = OUTLINE_ROW,
                .id = "roster.due",
                .icon = "calendar",
                .label = roster_text(view, view->roster->name),
                .line = LF(call, MSG_ROSTER_SOON, text_join(call->arena, call->lang, names, n)),
                .go = grid ? LP(call, "roster/calendar/%s", grid) : "roster/calendar"});
    }
}
