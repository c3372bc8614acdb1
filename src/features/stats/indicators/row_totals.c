#include "features/stats/indicators/row_totals.h"

#include "base/str.h"
#include "features/stats/indicators/measure.h"

/* The measures whose totals are cached. The other measures of requests and events are derived from
 * them. */
static const enum measure measures[] = {MEASURE_FILED,      MEASURE_SETTLED,   MEASURE_LATE,
                                        MEASURE_RATED,      MEASURE_CHECK_INS, MEASURE_HAND_OUTS,
                                        MEASURE_ATTENDANCE, MEASURE_LOANS};

struct row_total {
    enum measure measure;
    day_number day; /* the day of the first row in this total */
    unsigned traits;
    int64_t n;
    char grid[CONTENT_ID_SIZE], subject[CONTENT_ID_SIZE];
};

/* Adds the row to a matching total in the buffer, searching from the byte offset `from`. Returns
 * false if no total matches. */
static bool add_to_total(const struct buf *totals, size_t from, const struct counted *row)
{
    for (size_t at = from; at < totals->len; at += sizeof(struct row_total)) {
        struct row_total *total = (struct row_total *)(void *)(totals->data + at);
        if (total->traits == row->traits && str_equal(total->subject, row->subject) &&
            str_equal(total->grid, row->grid)) {
            total->n += row->n;
            return true;
        }
    }
    return false;
}

void row_totals_append(struct count *count, struct months month, struct buf *totals)
{
    for (size_t m = 0; m < sizeof measures / sizeof measures[0]; m++) {
        const struct reading *reading = measure_read(count, measures[m], month);
        size_t from = totals->len;
        for (size_t i = 0; i < reading->n; i++) {
            const struct counted *row = &reading->rows[i];
            /* Each attendance record also counts as one event held, so those records are not added
             * together. */
            if (measures[m] == MEASURE_ATTENDANCE || !add_to_total(totals, from, row)) {
                struct row_total total = {measures[m], row->day, row->traits, row->n, "", ""};
                str_copy(total.grid, sizeof total.grid, row->grid);
                str_copy(total.subject, sizeof total.subject, row->subject);
                buf_append(totals, &total, sizeof total);
            }
        }
    }
}

void row_totals_use(struct count *count, struct months months, const struct buf *totals)
{
    const struct row_total *all = (const struct row_total *)(const void *)totals->data;
    for (size_t m = 0; m < sizeof measures / sizeof measures[0]; m++) {
        struct reading *reading = measure_begin_reading(count, measures[m], months);
        for (size_t i = 0; i < totals->len / sizeof *all; i++) {
            if (all[i].measure == measures[m]) {
                reading_add(reading,
                            (struct counted){.day = all[i].day,
                                             .n = all[i].n,
                                             .grid = all[i].grid,
                                             .subject = arena_strdup(count->arena, all[i].subject),
                                             .traits = all[i].traits});
            }
        }
    }
}
