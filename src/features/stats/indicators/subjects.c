#include "features/stats/indicators/subjects.h"

#include <jansson.h>

#include "base/str.h"
#include "core/store/internal.h"
#include "core/store/records/retired.h"
#include "features/stats/indicators/months.h"
#include "features/teams/content.h"
#include "lib/db/columns.h"

/* A row of table content_version. */
struct version {
    int64_t op;
    instant at;
    bool is_removal;
    struct subject subject;
    /* the ids that the object lists: a figure's filter `of`, or the events of an occasion */
    struct id_list members;
    struct version *earlier;
};

struct versioned_object {
    struct version *latest;
    struct versioned_object *next;
};

struct month_subjects {
    struct months month;
    struct subject *all;
    size_t n;
    struct month_subjects *next;
};

struct subjects {
    struct store *store;
    const struct catalogue *catalogue;
    const char *station;
    day_number today;
    struct arena *arena;
    bool is_read;
    struct versioned_object *objects;
    size_t objects_len;
    struct month_subjects *months;
};

struct subjects *subjects_begin(struct store *store, const struct catalogue *catalogue,
                                const char *station, day_number today, struct arena *arena)
{
    struct subjects *subjects = arena_alloc(arena, sizeof *subjects);
    *subjects = (struct subjects){
        .store = store, .catalogue = catalogue, .station = station, .today = today, .arena = arena};
    return subjects;
}

/* ---- reading the versions ---- */

static void take_facts(struct arena *arena, const json_t *facts, struct version *out)
{
    const json_t *members =
        json_object_get(facts, out->subject.kind == CONTENT_FIGURE ? "of" : "series");
    const char **ids = arena_array(arena, json_array_size(members) + 1, sizeof *ids);
    for (size_t i = 0; i < json_array_size(members); i++) {
        const char *id = json_string_value(json_array_get(members, i));
        ids[i] = arena_strdup(arena, id != nullptr ? id : "");
    }
    out->members = (struct id_list){ids, json_array_size(members)};
    out->subject.station = arena_strdup(arena, row_text(facts, "station"));
    out->subject.category = arena_strdup(arena, row_text(facts, "category"));
    out->subject.grid = arena_strdup(arena, row_text(facts, "grid"));
    out->subject.occasion = "";
    out->subject.name = (struct text){arena_strdup(arena, row_text(facts, "zh")),
                                      arena_strdup(arena, row_text(facts, "en"))};
    out->subject.is_confidential = row_int(facts, "confidential") != 0;
}

#define VERSION_COLUMNS(FIRST, NEXT)                                                               \
    FIRST(VERSION_COLUMN_KIND, "kind")                                                             \
    NEXT(VERSION_COLUMN_ID, "id")                                                                  \
    NEXT(VERSION_COLUMN_OP, "op")                                                                  \
    NEXT(VERSION_COLUMN_AT, "at")                                                                  \
    NEXT(VERSION_COLUMN_FACTS, "facts")
enum { COLUMNS_NUMBERED(VERSION_COLUMNS) };
#define SELECT_VERSION_COLUMNS "SELECT " COLUMNS_SQL(VERSION_COLUMNS)

/* Reads the version history of the content's objects. Objects with only one version are skipped,
 * because the current catalogue describes them. */
static void read_versions(struct subjects *subjects)
{
    struct query *query =
        db_query(subjects->store->db,
                 SELECT_VERSION_COLUMNS
                 " FROM content_version WHERE (kind, id) IN"
                 " (SELECT kind, id FROM content_version GROUP BY kind, id HAVING count(*) > 1)"
                 " ORDER BY kind, id, op",
                 "");
    while (query_next(query)) {
        struct version *version = arena_alloc(subjects->arena, sizeof *version);
        struct versioned_object *object = subjects->objects;
        json_auto_t *facts = json_loads(query_text(query, VERSION_COLUMN_FACTS), 0, nullptr);
        *version = (struct version){
            .op = query_int(query, VERSION_COLUMN_OP),
            .at = query_int(query, VERSION_COLUMN_AT),
            .is_removal = facts == nullptr,
            .subject = {.kind = (enum content_kind)content_kind_parse(
                            query_text(query, VERSION_COLUMN_KIND)),
                        .id = arena_strdup(subjects->arena, query_text(query, VERSION_COLUMN_ID))}};
        take_facts(subjects->arena, facts, version);
        if (object == nullptr || object->latest->subject.kind != version->subject.kind ||
            !str_equal(object->latest->subject.id, version->subject.id)) {
            object = arena_alloc(subjects->arena, sizeof *object);
            *object = (struct versioned_object){.next = subjects->objects};
            subjects->objects = object;
            subjects->objects_len++;
        }
        version->earlier = object->latest;
        object->latest = version;
    }
    subjects->is_read = true;
}

/* A moment in the history of the content. A version precedes it if it is earlier than both the time
 * `at` and the op row `op`. */
struct moment {
    instant at;
    int64_t op;
};

/* Returns the last version before the moment in which the object existed, or NULL. */
static const struct version *version_before(const struct versioned_object *object,
                                            struct moment moment)
{
    const struct version *version = object->latest;
    while (version != nullptr &&
           (version->is_removal || version->at >= moment.at || version->op >= moment.op)) {
        version = version->earlier;
    }
    return version;
}

/* ---- the subjects of one month ---- */

static void add_current(const struct catalogue *catalogue, struct month_subjects *list)
{
    for (size_t i = 0; i < catalogue->requests_len; i++) {
        const struct request_kind *kind = &catalogue->requests[i];
        list->all[list->n++] =
            (struct subject){.kind = kind->visitors == 0 ? CONTENT_JOT : CONTENT_REQUEST,
                             .id = kind->id,
                             .station = kind->station,
                             .category = kind->category,
                             .occasion = "",
                             .grid = "",
                             .name = {"", ""},
                             .is_confidential = kind->is_confidential};
    }
    for (size_t i = 0; i < catalogue->series_len + catalogue->rooms_len; i++) {
        bool is_room = i >= catalogue->series_len;
        const struct series *series =
            is_room ? &catalogue->rooms[i - catalogue->series_len] : &catalogue->series[i];
        const struct occasion *occasion = catalogue_occasion_of(catalogue, series->id);
        list->all[list->n++] = (struct subject){.kind = is_room ? CONTENT_ROOM : CONTENT_SERIES,
                                                .id = series->id,
                                                .station = series->station,
                                                .category = series->category,
                                                .occasion = occasion != nullptr ? occasion->id : "",
                                                .grid = series->grid,
                                                .name = {"", ""},
                                                .is_confidential = series->is_confidential};
    }
}

static struct subject *find_in(const struct month_subjects *list, uint64_t kinds, const char *id)
{
    for (size_t i = 0; i < list->n; i++) {
        if ((kinds >> list->all[i].kind & 1) != 0 && str_equal(list->all[i].id, id)) {
            return &list->all[i];
        }
    }
    return nullptr;
}

static void apply_version(const struct subjects *subjects, const struct versioned_object *object,
                          struct moment month_end, struct month_subjects *list)
{
    const struct version *latest = object->latest, *then = version_before(object, month_end);
    struct subject *subject =
        find_in(list, UINT64_C(1) << latest->subject.kind, latest->subject.id);
    if (subject == nullptr && latest->is_removal && latest->earlier != nullptr) {
        subject = &list->all[list->n++];
        *subject = latest->earlier->subject;
        subject->removed_by = latest->op;
        /* The version history does not store a name that has no English version, so look it up
         * among the removed objects. */
        if (text_is_empty(subject->name)) {
            subject->name =
                retired_find_name(subjects->store, subject->kind, subject->id, "", subjects->arena);
        }
    }
    if (subject == nullptr || then == nullptr) {
        return;
    }
    if (catalogue_find_category(subjects->catalogue, then->subject.category) != nullptr) {
        subject->category = then->subject.category;
    }
    for (size_t i = 0; i < subjects->catalogue->grids_len; i++) {
        const struct grid *grid = &subjects->catalogue->grids[i];
        if (str_equal(grid->id, then->subject.grid) &&
            str_equal(grid->station, subjects->station)) {
            subject->grid = grid->id;
        }
    }
}

/* Assigns this occasion, such as a festival, to each event (series) that it listed at the end of
 * the month. For a removed event, the last list before the removal counts. */
static void apply_occasion(const struct versioned_object *occasion, struct moment month_end,
                           struct month_subjects *list)
{
    const struct version *latest = occasion->latest;
    for (struct subject *subject = list->all; subject < list->all + list->n; subject++) {
        struct moment moment = {month_end.at,
                                subject->removed_by != 0 ? subject->removed_by : INT64_MAX};
        const struct version *then =
            subject->kind == CONTENT_SERIES ? version_before(occasion, moment) : nullptr;
        bool is_replaced = latest->is_removal && subject->occasion[0] != '\0';
        const struct version *last =
            subject->kind == CONTENT_SERIES && subject->removed_by != 0
                ? version_before(occasion, (struct moment){INT64_MAX, moment.op})
                : nullptr;
        if (last != nullptr && id_list_has(last->members, subject->id)) {
            subject->is_confidential = subject->is_confidential || last->subject.is_confidential;
            then = then != nullptr ? then : last;
        }
        if (then != nullptr && !is_replaced && id_list_has(then->members, subject->id)) {
            subject->occasion = then->subject.id;
            subject->is_confidential = subject->is_confidential || then->subject.is_confidential;
        }
    }
}

static const struct month_subjects *subjects_in(struct subjects *subjects, day_number day)
{
    const struct catalogue *catalogue = subjects->catalogue;
    if (!subjects->is_read) {
        read_versions(subjects);
    }
    struct month_subjects *list = subjects->months;
    while (list != nullptr && (day < list->month.first || day > list->month.last)) {
        list = list->next;
    }
    if (list != nullptr) {
        return list;
    }
    list = arena_alloc(subjects->arena, sizeof *list);
    *list = (struct month_subjects){.month = months_around(day, A_MONTH), .next = subjects->months};
    list->all = arena_array(subjects->arena,
                            catalogue->requests_len + catalogue->series_len + catalogue->rooms_len +
                                subjects->objects_len + 1,
                            sizeof *list->all);
    subjects->months = list;
    add_current(catalogue, list);
    struct moment end = {
        list->month.last < subjects->today ? instant_of_day(list->month.last + 1, 0) : INT64_MAX,
        INT64_MAX};
    for (const struct versioned_object *one = subjects->objects; one; one = one->next) {
        if (one->latest->subject.kind != CONTENT_FIGURE) {
            apply_version(subjects, one, end, list);
        }
    }
    for (const struct versioned_object *one = subjects->objects; one; one = one->next) {
        if (one->latest->subject.kind == CONTENT_OCCASION) {
            apply_occasion(one, end, list);
        }
    }
    return list;
}

const struct subject *subject_find(struct subjects *subjects, uint64_t kinds, const char *id,
                                   day_number day)
{
    return find_in(subjects_in(subjects, day), kinds, id);
}

/* ---- which of them a figure selects ---- */

/* Returns whether the subject counts towards its category. The staff's note form (记一笔) can be
 * about anything, so it does not count for a category that also has a visitors' request form. */
static bool counts_for_category(const struct month_subjects *list, const struct subject *subject)
{
    for (size_t i = 0; subject->kind == CONTENT_JOT && i < list->n; i++) {
        if (list->all[i].kind == CONTENT_REQUEST &&
            str_equal(list->all[i].category, subject->category)) {
            return false;
        }
    }
    return true;
}

/* Returns whether the figure's filter `of` named the subject until the subject was removed. The
 * content checker forces editors to take a removed id out of `of`, and that must not lower past
 * figures. */
static bool was_named_until_removed(const struct subjects *subjects, const struct figure *figure,
                                    const struct subject *subject)
{
    const char *id = figure->selects_as != nullptr ? figure->selects_as : figure->id;
    for (const struct versioned_object *one = subjects->objects;
         subject->removed_by != 0 && one != nullptr; one = one->next) {
        const struct subject *object = &one->latest->subject;
        if (object->kind == CONTENT_FIGURE && str_equal(object->id, id)) {
            const struct version *then =
                version_before(one, (struct moment){INT64_MAX, subject->removed_by});
            return then != nullptr && (id_list_has(then->members, subject->id) ||
                                       id_list_has(then->members, subject->occasion));
        }
    }
    return false;
}

struct id_list subjects_of_figure(struct subjects *subjects, const struct figure *figure,
                                  day_number day, bool is_public)
{
    const struct catalogue *catalogue = subjects->catalogue;
    const struct month_subjects *list = subjects_in(subjects, day);
    uint64_t kinds = measure_kinds(figure->measure);
    size_t n = 0;
    const char **ids = arena_array(subjects->arena,
                                   figure->of.len + list->n + catalogue->services_len, sizeof *ids);
    for (size_t i = 0; i < figure->of.len; i++) {
        ids[n++] = figure->of.ids[i];
    }
    for (size_t i = 0; kinds & KIND(SERVICE) && i < catalogue->services_len; i++) {
        if (id_list_has(figure->of, catalogue->services[i].category)) {
            ids[n++] = catalogue->services[i].id;
        }
    }
    for (const struct subject *one = list->all; one < list->all + list->n; one++) {
        const struct request_kind *form = (KIND(REQUEST) | KIND(JOT)) >> one->kind & 1
                                              ? catalogue_find_request(catalogue, one->id)
                                              : nullptr;
        bool is_secret = is_public && one->removed_by != 0 && one->is_confidential;
        if ((kinds >> one->kind & 1) != 0 && !is_secret &&
            ((id_list_has(figure->of, one->category) && counts_for_category(list, one)) ||
             id_list_has(figure->of, one->occasion) ||
             (form != nullptr && id_list_has(figure->of, form->replaces)) ||
             was_named_until_removed(subjects, figure, one))) {
            ids[n++] = one->id;
        }
    }
    return (struct id_list){ids, n};
}
