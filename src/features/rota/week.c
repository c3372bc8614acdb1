#include "features/rota/week.h"

#include <stdlib.h>

#include "base/str.h"
#include "core/content/catalogue/presence.h"

bool week_duty_has_date(const struct duty *duty, day_number day)
{
    return days_contain(duty->dates, duty->dates_len, day);
}

static bool is_of(const struct duty *duty, const char *station)
{
    return duty->ends_s != 0 && str_equal(duty->station, station);
}

bool week_is_dated(const struct catalogue *catalogue, const char *station, day_number day)
{
    return station_rota_is_dated((struct station_rota){catalogue->duties, catalogue->duties_len},
                                 station, day);
}

bool week_lists(const struct catalogue *catalogue, const struct duty *duty, const char *station,
                day_number day)
{
    return station_rota_lists((struct station_rota){catalogue->duties, catalogue->duties_len}, duty,
                              station, day);
}

bool week_is_holiday(const struct catalogue *catalogue, day_number day)
{
    return days_contain(catalogue->calendar.holidays, catalogue->calendar.holidays_len, day);
}

struct opening_day week_find_desk(const struct catalogue *catalogue, const struct station *station,
                                  day_number day)
{
    /* Compute the desk's hours as those of a dummy duty. It is a duty by phone, because neither a
     * holiday nor a closure shortens that. */
    const struct duty duty = {
        .dates = &day, .dates_len = 1, .attends = DUTY_BY_PHONE, .follows_hours = true};
    return presence_find_shift(catalogue, station, &duty, day);
}

bool week_overlaps(const struct opening_day *hours, int32_t from_s, int32_t until_s)
{
    for (int32_t i = 0; i < hours->n; i++) {
        if (hours->spans[i].from_s < until_s && from_s < hours->spans[i].until_s) {
            return true;
        }
    }
    return false;
}

/* ---- rows ---- */

static int compare_rows(const void *a, const void *b)
{
    return ((const struct week_row *)a)->starts_s - ((const struct week_row *)b)->starts_s;
}

/* Counts the duty in its row, which is created if needed. A weekly duty has a row even in a week in
 * which dated ones replace it. */
static void add_duty(struct week *week, const struct duty *duty, size_t days)
{
    struct week_row *row = week->rows;
    while (row < week->rows + week->n && row->starts_s != duty->starts_s) {
        row++;
    }
    week->n += row == week->rows + week->n;
    row->starts_s = duty->starts_s;
    if (row->ends_s == 0 || days > row->duties) {
        row->ends_s = duty->ends_s;
    }
    row->duties += days;
}

static void add_fillers(struct week *week)
{
    size_t n = week->n;
    int32_t reach = 0;
    for (size_t i = 0; i < n; i++) {
        reach = week->rows[i].ends_s - DAY_S > reach ? week->rows[i].ends_s - DAY_S : reach;
    }
    for (size_t i = 0; i < n; i++) {
        int32_t next = i + 1 < n ? week->rows[i + 1].starts_s : week->rows[0].starts_s + DAY_S;
        reach = week->rows[i].ends_s > reach ? week->rows[i].ends_s : reach;
        if (reach < next) {
            int32_t shift = reach >= DAY_S ? DAY_S : 0;
            week->rows[week->n++] = (struct week_row){
                .starts_s = reach - shift, .ends_s = next - shift, .is_filler = true};
        }
    }
}

/* Whether weekly duties with hours of their own divide the desk's day into shifts. */
static bool has_own_shifts(const struct catalogue *catalogue, const struct station *station)
{
    for (size_t i = 0; i < catalogue->duties_len; i++) {
        const struct duty *duty = &catalogue->duties[i];
        for (int day = MONDAY; is_of(duty, station->id) && !duty->follows_hours && day <= SUNDAY;
             day++) {
            const struct opening_day office = {{{station->desk.opens_s, station->desk.closes_s}},
                                               day < SATURDAY};
            if ((duty->weekday_mask >> day & 1U) != 0 &&
                week_overlaps(station->week != nullptr ? &station->week->days[day][OPENING_STAFFED]
                                                       : &office,
                              duty->starts_s, duty->ends_s)) {
                return true;
            }
        }
    }
    return false;
}

static void list_rows(const struct catalogue *catalogue, const struct station *station,
                      struct week *week)
{
    if (!has_own_shifts(catalogue, station)) {
        bool has_hours = station->desk.opens_s < station->desk.closes_s;
        week->rows[week->n++] =
            (struct week_row){.starts_s = has_hours ? station->desk.opens_s : 0,
                              .ends_s = has_hours ? station->desk.closes_s : DAY_S,
                              .duties = WEEK_DAYS};
    }
    for (size_t i = 0; i < catalogue->duties_len; i++) {
        const struct duty *duty = &catalogue->duties[i];
        size_t days = 0;
        for (int day = 0; day < WEEK_DAYS; day++) {
            days += week_lists(catalogue, duty, station->id, week->monday + day);
        }
        if (days > 0 || (is_of(duty, station->id) && duty->weekday_mask != 0)) {
            add_duty(week, duty, days);
        }
    }
    qsort(week->rows, week->n, sizeof *week->rows, compare_rows);
    add_fillers(week);
    qsort(week->rows, week->n, sizeof *week->rows, compare_rows);
}

/* ---- cells ---- */

/* Returns whether rows with more duties cover all this row's hours, so that their cells already
 * show its gaps. */
static bool is_within_others(const struct week *week, const struct week_row *row)
{
    int32_t reach = row->starts_s;
    for (const struct week_row *other = week->rows; other < week->rows + week->n; other++) {
        if (other->duties > row->duties && other->starts_s <= reach && other->ends_s > reach) {
            reach = other->ends_s;
        }
    }
    return reach >= row->ends_s;
}

struct opening_day week_find_staffed(const struct catalogue *catalogue,
                                     const struct station *station, const struct week_row *row,
                                     day_number day)
{
    struct opening_day within = {};
    instant midnight = instant_of_day(day, 0),
            end = midnight + (row->ends_s < DAY_S ? row->ends_s : DAY_S);
    struct presence_span span = {.until = midnight + row->starts_s};
    while (within.n < OPENING_SPANS_MAX && station_is_ever_staffed(station, 0, span.until)) {
        span = presence_find_span(catalogue, station, PRESENCE_WORKING, span.until, end);
        if (span.until == 0) {
            break;
        }
        within.spans[within.n++] = (struct opening_span){(int32_t)(span.from - midnight),
                                                         (int32_t)(span.until - midnight)};
    }
    return within;
}

static bool is_covered(const struct catalogue *catalogue, const struct station *station,
                       instant from, instant until)
{
    for (instant at = from; at < until; at = presence_find_edge(catalogue, station, at)) {
        struct station_presence presence = presence_find(catalogue, station, at);
        if (!presence.is_there && presence.phone.duty == nullptr) {
            return false;
        }
    }
    return true;
}

static enum week_state judge_empty(const struct catalogue *catalogue, const struct station *station,
                                   const struct week *week, const struct week_row *row,
                                   day_number day)
{
    instant from = instant_of_day(day, row->starts_s), until = instant_of_day(day, row->ends_s);
    bool is_exact = presence_find(catalogue, station, until - 1).is_exact;
    struct opening_day desk = week_find_staffed(catalogue, station, row, day);
    if (is_within_others(week, row)) {
        return WEEK_OTHER;
    }
    if (is_exact ? desk.n > 0 : opening_day_covers(&desk, row->starts_s, row->ends_s)) {
        return WEEK_DESK;
    }
    if (is_covered(catalogue, station, from, until)) {
        return WEEK_OTHER;
    }
    struct opening_day usual = week_find_desk(catalogue, station, day);
    if (desk.n == 0 && week_overlaps(&usual, row->starts_s, row->ends_s) &&
        station_find_closure(station, from, until) != nullptr) {
        return WEEK_CLOSED;
    }
    if (is_exact) {
        return station->night_phone[0] != '\0' ? WEEK_NIGHT : WEEK_UNSTAFFED;
    }
    return row->is_filler && station->night_phone[0] != '\0' ? WEEK_NIGHT : WEEK_GAP;
}

static void fill(const struct catalogue *catalogue, const struct station *station,
                 struct week_cell *cell)
{
    bool has_desk = week_find_desk(catalogue, station, cell->day).n > 0;
    for (int is_vacant = 1; is_vacant >= 0; is_vacant--) {
        for (size_t i = 0; i < catalogue->duties_len && cell->n < WEEK_CELL_DUTIES_MAX; i++) {
            const struct duty *duty = &catalogue->duties[i];
            if (duty->is_vacant == is_vacant && duty->starts_s == cell->starts_s &&
                (has_desk || !duty->follows_hours || duty->is_overnight) &&
                week_lists(catalogue, duty, station->id, cell->day)) {
                cell->duties[cell->n++] = duty;
            }
        }
    }
}

static enum week_state judge_filled(const struct catalogue *catalogue,
                                    const struct station *station, const struct week_cell *cell)
{
    for (size_t i = 0; i < cell->n; i++) {
        if (presence_find_shift(catalogue, station, cell->duties[i], cell->day).n > 0) {
            return WEEK_MANNED;
        }
    }
    return station_find_absence(station, cell->duties[0], instant_of_day(cell->day, cell->starts_s),
                                instant_of_day(cell->day, cell->ends_s)) != nullptr
               ? WEEK_CLOSED
               : WEEK_HOLIDAY;
}

struct week week_make(const struct catalogue *catalogue, const struct station *station,
                      day_number any_day, instant now, struct arena *arena)
{
    struct week week = {.monday = any_day - (day_number)weekday_of_day(any_day)};
    week.rows = arena_array(arena, 2 * catalogue->duties_len + 2, sizeof *week.rows);
    list_rows(catalogue, station, &week);
    for (struct week_row *row = week.rows; row < week.rows + week.n; row++) {
        for (int i = 0; i < WEEK_DAYS; i++) {
            struct week_cell *cell = &row->cells[i];
            *cell = (struct week_cell){.day = week.monday + i, .starts_s = row->starts_s};
            cell->duties = (const struct duty **)arena_array(arena, WEEK_CELL_DUTIES_MAX,
                                                             sizeof(const struct duty *));
            fill(catalogue, station, cell);
            cell->ends_s = cell->n > 0 ? cell->duties[0]->ends_s : row->ends_s;
            int32_t last_s = cell->ends_s;
            for (size_t k = 1; k < cell->n; k++) {
                last_s = cell->duties[k]->ends_s > last_s ? cell->duties[k]->ends_s : last_s;
            }
            if (instant_of_day(cell->day, last_s) <= now) {
                cell->state = WEEK_OVER;
            } else if (cell->n == 0) {
                cell->state = judge_empty(catalogue, station, &week, row, cell->day);
            } else if (cell->duties[0]->is_vacant) {
                cell->state = WEEK_LEFT;
            } else {
                cell->state = judge_filled(catalogue, station, cell);
            }
        }
    }
    return week;
}
