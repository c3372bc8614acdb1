/* The measures of the register and of care. Age, sex and classes of need stand in envelopes only,
 * and opening a station's takes half a second: so the store remembers them, in memory and without
 * names, until the next count finds that somebody's envelope is another. */
#include <stdlib.h>
#include <string.h>

#include "base/hash.h"
#include "base/str.h"
#include "core/store/internal.h"
#include "features/care/standing.h"
#include "features/residents/quick_copy.h"
#include "features/stats/indicators/measure.h"
#include "lib/db/rehearsal.h"

/* ---- what is sealed ---- */

struct traits {
    int64_t op;
    uint64_t who;     /* an op's row is given again after a rollback */
    struct date born; /* year 0: not known */
    char sex;
    const char *classes;
};

struct remembered {
    char station[KIOSK_ID_SIZE];
    struct arena arena;
    struct traits *all; /* by op */
    size_t n;
    struct remembered *next;
};

static void forget_all(void *first)
{
    for (struct remembered *one = first, *next = NULL; one != NULL; one = next) {
        next = one->next;
        arena_wipe(&one->arena);
        arena_fini(&one->arena);
        free(one);
    }
}

static struct remembered *remembered_of(const struct count *count)
{
    struct remembered *one = count->store->traits;
    while (one != NULL && !str_equal(one->station, count->station)) {
        one = one->next;
    }
    if (one == NULL) {
        one = xalloc(sizeof *one);
        *one = (struct remembered){.next = count->store->traits};
        (void)str_copy(one->station, sizeof one->station, count->station);
        count->store->traits = one;
        count->store->traits_fini = forget_all;
    }
    return one;
}

static int by_op(const void *one, const void *other)
{
    int64_t a = ((const struct traits *)one)->op, b = ((const struct traits *)other)->op;
    return (a > b) - (a < b);
}

/* False: it is not there, or not yet. */
static bool open_traits(const struct count *count, const struct quick_reader *reader,
                        struct arena *scratch, struct traits *traits)
{
    struct person_details details = {.born = "", .sex = "", .classes = ""};
    bool is_open = quick_reader_open(reader, traits->op, scratch, &details);
    const char *born = details.born;
    /* A birth of which only the month or the year is known counts from its first day. */
    if (!date_parse(arena_printf(scratch, "%.10s", arena_printf(scratch, "%s-01-01", born)),
                    &traits->born)) {
        traits->born.year = 0;
    }
    traits->sex = details.sex[0];
    traits->classes = arena_strdup(count->arena, details.classes);
    arena_wipe(scratch);
    return is_open;
}

static int32_t age_on(struct date born, struct date today)
{
    bool is_before =
        today.month < born.month || (today.month == born.month && today.day < born.day);
    return born.year != 0 ? today.year - born.year - is_before : -1;
}

static void remember(struct remembered *remembered, struct traits *all, size_t n)
{
    qsort(all, n, sizeof *all, by_op);
    arena_wipe(&remembered->arena);
    remembered->all = arena_array(&remembered->arena, n + 1, sizeof *all);
    remembered->n = n;
    for (size_t i = 0; i < n; i++) {
        remembered->all[i] = all[i];
        remembered->all[i].classes =
            all[i].classes[0] != '\0' ? arena_strdup(&remembered->arena, all[i].classes) : "";
    }
}

static const struct traits *recall(const struct remembered *remembered, const struct counted *row)
{
    struct traits key = {.op = row->n};
    const struct traits *known =
        remembered->n > 0 ? bsearch(&key, remembered->all, remembered->n, sizeof key, by_op) : NULL;
    return known != NULL && known->who == hash_text(HASH_BEGIN, row->ref) ? known : NULL;
}

/* Until then a row's amount is the op with its envelope. */
static void add_traits(struct reading *reading)
{
    const struct count *count = reading->count;
    struct remembered *remembered = remembered_of(count);
    struct traits *all = arena_array(count->arena, reading->n + 1, sizeof *all);
    struct date today = date_of_day(count->today);
    struct arena scratch = {0};
    size_t n = 0, opened = 0;
    struct quick_reader reader;
    quick_reader_init(&reader, count->store, count->keys);
    for (struct rehearsal r = db_rehearse(count->store->db, reading->n); rehearsal_next(&r);) {
        struct person_details details;
        if (recall(remembered, &reading->rows[r.i]) == NULL) {
            (void)quick_reader_open(&reader, reading->rows[r.i].n, &scratch, &details);
        }
    }
    for (struct counted *row = reading->rows; row != NULL && row < reading->rows + reading->n;
         row++) {
        struct traits traits = {.op = row->n, .who = hash_text(HASH_BEGIN, row->ref)};
        const struct traits *known = recall(remembered, row);
        if (known != NULL) {
            traits = *known;
            traits.classes =
                known->classes[0] != '\0' ? arena_strdup(count->arena, known->classes) : "";
            all[n++] = traits;
        } else if (open_traits(count, &reader, &scratch, &traits)) {
            all[n++] = traits;
            opened++;
        }
        row->n = 1;
        row->age = age_on(traits.born, today);
        row->sex = traits.sex;
        row->subject = traits.classes;
    }
    if (opened > 0 || n != remembered->n) {
        remember(remembered, all, n);
    }
    quick_reader_fini(&reader);
    arena_fini(&scratch);
}

/* ---- people ---- */

void measure_residents(struct reading *reading)
{
    const struct count *count = reading->count;
    const struct estate *estate = NULL;
    struct query *query =
        db_query(count->store->db,
                 "SELECT id, household, estate, building, op FROM resident WHERE station = ?1"
                 " AND state IN(?2, ?3) ORDER BY estate, building, household",
                 "sss", count->station, person_state_word(PERSON_HERE),
                 person_state_word(PERSON_IN_HOSPITAL));
    while (query_next(query)) {
        if (estate == NULL || !str_equal(estate->id, query_text(query, 2))) {
            estate = catalogue_find_estate(count->catalogue, query_text(query, 2));
        }
        reading_add(reading, (struct counted){
                                 .n = query_int(query, 4),
                                 .grid = estate != NULL ? estate->grid : "",
                                 .estate = estate != NULL ? estate->id : "",
                                 .building = (int32_t)query_int(query, 3),
                                 .ref = arena_strdup(count->arena, query_text(query, 0)),
                                 .household = arena_strdup(count->arena, query_text(query, 1))});
    }
    add_traits(reading);
}

/* Households are their people here; they become one row each when a figure has chosen among them.
 */
void measure_of_residents(struct reading *reading)
{
    const struct reading *all = measure_read(reading->count, MEASURE_RESIDENTS, reading->months);
    if (reading->measure == MEASURE_HOUSEHOLDS) {
        reading->rows = all->rows;
        reading->n = all->n;
        return;
    }
    for (size_t i = 0; i < all->n; i++) {
        const struct counted *row = &all->rows[i];
        bool is_alone = (i == 0 || !str_equal(row[-1].household, row->household)) &&
                        (i + 1 == all->n || !str_equal(row[1].household, row->household));
        if (reading->measure == MEASURE_LIVING_ALONE ? is_alone : row->subject[0] != '\0') {
            reading_add(reading, *row);
        }
    }
}

/* ---- buildings and care ---- */

static void add_run(struct reading *reading, const struct estate *estate,
                    const struct building_run *run)
{
    for (int32_t number = run->first; number <= run->last; number++) {
        struct building building;
        bool is_any = reading->measure == MEASURE_BUILDINGS;
        bool is_known =
            is_any || (people_building(reading->count->store, estate->id, number, &building) &&
                       building.lift != LIFT_UNKNOWN);
        reading->is_unknown = reading->is_unknown && !is_known;
        if (is_any || (is_known && building.lift == LIFT_NONE)) {
            reading_add(reading, (struct counted){.n = 1,
                                                  .grid = estate->grid,
                                                  .estate = estate->id,
                                                  .building = number});
        }
    }
}

void measure_buildings(struct reading *reading)
{
    const struct count *count = reading->count;
    reading->is_unknown = true;
    for (size_t i = 0; i < count->catalogue->estates_len; i++) {
        const struct estate *estate = &count->catalogue->estates[i];
        for (size_t k = 0; str_equal(estate->station, count->station) && k < estate->buildings_len;
             k++) {
            add_run(reading, estate, &estate->buildings[k]);
        }
    }
}

/* The day on which somebody should have gone there, if that is over; else 0. */
static day_number late_since(const struct count *count, const struct care_file *file)
{
    struct care_standing standing;
    day_number first = count->today;
    care_stand(count->store, file, count->now, &standing);
    for (size_t i = 0; i < standing.dues_len; i++) {
        const struct care_due *due = &standing.dues[i];
        if ((due->kind->way == CARE_BY_VISIT || due->kind->way == CARE_BY_PATROL) &&
            due->day < first) {
            first = due->day;
        }
    }
    return first < count->today ? first : 0;
}

void measure_care(struct reading *reading)
{
    const struct count *count = reading->count;
    struct care_files files = care_files_of(count->store, count->station, false, count->arena);
    for (size_t i = 0; i < files.n; i++) {
        const struct person *person = &files.all[i].person;
        day_number day = reading->measure == MEASURE_CARE_LATE
                             ? late_since(count, &files.all[i])
                             : day_of_instant(files.all[i].opened_at);
        if (day != 0) {
            reading_add(reading, (struct counted){.day = day,
                                                  .n = 1,
                                                  .grid = person->grid,
                                                  .estate = person->estate,
                                                  .building = person->building,
                                                  .ref = person->id});
        }
    }
}
