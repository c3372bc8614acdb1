/* The calendar files of all years as one calendar, and who is on duty when (值班表). */
#include <stdlib.h>
#include <string.h>

#include "core/content/catalogue/catalogue_read.h"

#include "core/content/catalogue/station_periods.h"

enum { SPAN_DAYS_MAX = 366 };

/* Days of all years, gathered before they are sorted. */
struct gather {
    day_number *holidays, *workdays;
    struct day_span *terms;
    struct feast *feasts;
    size_t holidays_len, workdays_len, terms_len, feasts_len;
};

static struct day_span read_span(struct reader *reader, const json_t *object)
{
    struct day_span span = {read_day(reader, object, "from"), read_day(reader, object, "until")};
    if (span.last < span.first || span.last - span.first >= SPAN_DAYS_MAX) {
        read_fail(reader, "until", "a date soon after from");
        span.last = span.first;
    }
    return span;
}

/* How many elements the rows' lists have together. */
static size_t count_all(struct reader *reader, const json_t *const *rows, size_t n, const char *key)
{
    size_t total = 0;
    for (size_t i = 0; i < n; i++) {
        size_t len;
        (void)read_array(reader, rows[i], key, &len);
        total += len;
    }
    return total;
}

static void gather_year(struct reader *reader, const json_t *row, struct gather *all)
{
    size_t len;
    const json_t *array = read_array(reader, row, "holidays", &len);
    for (size_t i = 0; i < len; i++) {
        const json_t *object = json_array_get(array, i);
        struct day_span span = read_span(reader, object);
        all->feasts[all->feasts_len++] =
            (struct feast){span.first, span.last, read_text(reader, object, "name")};
        for (day_number day = span.first; day <= span.last; day++) {
            all->holidays[all->holidays_len++] = day;
        }
    }
    array = read_array(reader, row, "workdays", &len);
    for (size_t i = 0; i < len; i++) {
        all->workdays[all->workdays_len++] =
            read_day_value(reader, json_array_get(array, i), "workdays");
    }
    array = read_array(reader, row, "terms", &len);
    for (size_t i = 0; i < len; i++) {
        all->terms[all->terms_len++] = read_span(reader, json_array_get(array, i));
    }
}

static int compare_days(const void *a, const void *b)
{
    day_number left = *(const day_number *)a;
    day_number right = *(const day_number *)b;
    return (left > right) - (left < right);
}

static int compare_spans(const void *a, const void *b)
{
    return compare_days(&((const struct day_span *)a)->first, &((const struct day_span *)b)->first);
}

static int compare_feasts(const void *a, const void *b)
{
    return compare_days(&((const struct feast *)a)->first, &((const struct feast *)b)->first);
}

static void sort_all(struct gather *all)
{
    qsort(all->holidays, all->holidays_len, sizeof *all->holidays, compare_days);
    qsort(all->workdays, all->workdays_len, sizeof *all->workdays, compare_days);
    qsort(all->terms, all->terms_len, sizeof *all->terms, compare_spans);
    qsort(all->feasts, all->feasts_len, sizeof *all->feasts, compare_feasts);
}

void read_calendars(struct reader *reader, const json_t *const *rows, size_t n,
                    struct catalogue *out)
{
    size_t feasts = count_all(reader, rows, n, "holidays");
    struct arena *arena = reader->arena;
    /* Room for each day of each feast; a feast is a week as a rule, so this is not large. */
    size_t days = 0;
    for (size_t i = 0; i < n; i++) {
        size_t len;
        const json_t *array = read_array(reader, rows[i], "holidays", &len);
        for (size_t k = 0; k < len; k++) {
            struct day_span span = read_span(reader, json_array_get(array, k));
            days += (size_t)(span.last - span.first) + 1;
        }
    }
    struct gather all = {
        .holidays = arena_array(arena, days, sizeof *all.holidays),
        .workdays =
            arena_array(arena, count_all(reader, rows, n, "workdays"), sizeof *all.workdays),
        .terms = arena_array(arena, count_all(reader, rows, n, "terms"), sizeof *all.terms),
        .feasts = arena_array(arena, feasts, sizeof *all.feasts),
    };
    day_number known_until = 0;
    for (size_t i = 0; i < n; i++) {
        gather_year(reader, rows[i], &all);
        day_number until = read_day(reader, rows[i], "known_until");
        known_until = until > known_until ? until : known_until;
    }
    sort_all(&all);
    out->calendar = (struct calendar){
        .holidays = all.holidays,
        .holidays_len = all.holidays_len,
        .workdays = all.workdays,
        .workdays_len = all.workdays_len,
        .terms = all.terms,
        .terms_len = all.terms_len,
        .known_until = known_until,
    };
    out->feasts = all.feasts;
    out->feasts_len = all.feasts_len;
}

/* ---- the rota ---- */

/* One row that is not in the form must not cost the station its content: it counts for no hour. */
void read_duty(struct reader *reader, const json_t *row, void *out)
{
#define WORD(name, word) word,
    static const char *const ways[] = {"", DUTY_ATTENDS_LIST(WORD)};
#undef WORD
    struct duty *duty = out;
    char why[64];
    struct reader own = {.arena = reader->arena,
                         .kind = reader->kind,
                         .id = reader->id,
                         .why = why,
                         .why_size = sizeof why};
    duty->id = read_string(&own, row, "id");
    duty->station = read_string(&own, row, "station");
    duty->name = read_text(&own, row, "name");
    duty->phone = read_string(&own, row, "phone");
    duty->member = read_string(&own, row, "member");
    duty->weekday_mask = read_word_set(&own, row, "weekdays", words_weekday, "a list of mon … sun");
    duty->dates = read_days(&own, row, "dates", &duty->dates_len);
    duty->attends = (enum duty_attends)read_word(
        &own, row, "attends", (struct words){ways, sizeof ways / sizeof ways[0]}, DUTY_UNCHOSEN);
    duty->starts_s = read_clock(&own, row, "starts");
    duty->is_overnight = read_bool(&own, row, "overnight");
    duty->ends_s = read_clock(&own, row, "ends") + (duty->is_overnight ? DAY_S : 0);
    duty->during.all = read_strings(&own, row, "during", &duty->during.n);
    duty->follows_phone = duty->phone[0] == '\0';
    duty->follows_hours = !own.has_failed && json_object_get(row, "starts") == NULL &&
                          json_object_get(row, "ends") == NULL;
    if (duty->follows_hours && duty->attends == DUTY_UNCHOSEN) {
        duty->attends = duty->is_overnight ? DUTY_BY_PHONE : DUTY_AT_STATION;
    }
    if (own.has_failed || duty->ends_s <= duty->starts_s || duty->ends_s > duty->starts_s + DAY_S) {
        duty->starts_s = duty->ends_s = 0;
    }
}

size_t catalogue_list_duties(const struct catalogue *catalogue, const char *station, day_number day,
                             const struct duty **out, size_t max)
{
    struct station_rota rota = {catalogue->duties, catalogue->duties_len};
    size_t n = 0;
    for (size_t i = 0; i < rota.n && n < max; i++) {
        if (!rota.all[i].is_vacant && station_rota_lists(rota, &rota.all[i], station, day)) {
            out[n++] = &rota.all[i];
        }
    }
    return n;
}
