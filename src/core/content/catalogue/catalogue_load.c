/* Rows to structs: parse, sort as the files had them, read each into its list. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <glib.h>

#include "core/content/catalogue/errands.h"
#include "core/content/catalogue/groups.h"
#include "core/content/catalogue/id_index.h"
#include "core/content/catalogue/look.h"
#include "core/content/catalogue/not_at.h"
#include "core/content/catalogue/parsed.h"
#include "core/content/catalogue/parsed_rows.h"
#include "core/content/catalogue/part.h"
#include "core/content/catalogue/station_periods.h"

/* Where the objects of one of the core's kinds go. */
struct list {
    struct catalogue_kind of;
    size_t list_at, len_at; /* offsets of the pointer and the length in struct catalogue */
};

#define LIST(kind, type, read, member)                                                             \
    {                                                                                              \
        {kind, sizeof(type), read}, offsetof(struct catalogue, member),                            \
            offsetof(struct catalogue, member##_len)                                               \
    }

static const struct list lists[] = {
    LIST(CONTENT_STATION, struct station, read_station, stations),
    LIST(CONTENT_GRID, struct grid, read_grid, grids),
    LIST(CONTENT_CATEGORY, struct category, read_category, categories),
    LIST(CONTENT_SERVICE, struct service, read_service, services),
    LIST(CONTENT_SERIES, struct series, read_series, series),
    LIST(CONTENT_ROOM, struct series, read_room, rooms),
    LIST(CONTENT_REQUEST, struct request_kind, read_request, requests),
    LIST(CONTENT_MENU, struct menu, read_menu, menus),
    LIST(CONTENT_SEASON, struct menu, read_menu, seasons),
    LIST(CONTENT_PAGE, struct page, read_page, pages),
    LIST(CONTENT_ESTATE, struct estate, read_estate, estates),
    LIST(CONTENT_ROAD, struct road, read_road, roads),
    LIST(CONTENT_PLAN, struct ground_plan, read_plan, plans),
    LIST(CONTENT_QUEUE, struct queue, read_queue, queues),
    LIST(CONTENT_NOTICE, struct notice, read_notice, notices),
    LIST(CONTENT_CHANGE, struct session_change, read_change, changes),
    LIST(CONTENT_STAFF, struct staff, read_staff, staff),
    LIST(CONTENT_DUTY, struct duty, read_duty, duties),
    LIST(CONTENT_TEXT, struct catalogue_text, read_catalogue_text, texts),
    LIST(CONTENT_PHOTO, struct photo, read_photo, photos),
    LIST(CONTENT_LOOK, struct station_look, look_read, looks),
};

struct parsed {
    int kind;
    const char *id;
    json_t *object;
    struct object_head head;
    const struct kept_page *kept; /* or NULL */
};

static int compare_parsed(const void *a, const void *b)
{
    const struct parsed *left = a;
    const struct parsed *right = b;
    if (left->kind != right->kind) {
        return left->kind < right->kind ? -1 : 1;
    }
    if (left->head.order != right->head.order) {
        return left->head.order < right->head.order ? -1 : 1;
    }
    return strcmp(left->id, right->id);
}

/* Where the rows' objects come from: an array beside the rows, or else the rows' texts. */
struct row_source {
    json_t *const *objects;
    struct parsed_rows *known;
};

/* Fills parsed with the rows of known kinds, sorted; returns how many, each to be decref'd. */
static size_t parse_rows(struct reader *reader, const struct content_row *rows, size_t n,
                         struct row_source source, struct parsed *parsed)
{
    size_t len = 0;
    int kind = -1;
    for (size_t i = 0; i < n; i++) {
        if (i == 0 || strcmp(rows[i].kind, rows[i - 1].kind) != 0) {
            kind = content_kind_parse(rows[i].kind);
        }
        if (kind < 0 || kind == CONTENT_PICTURE || kind == CONTENT_SUBJECT ||
            kind == CONTENT_ORIGIN) {
            continue;
        }
        reader->kind = rows[i].kind;
        reader->id = rows[i].id;
        json_t *object = source.objects != NULL ? json_incref(source.objects[i])
                                                : parsed_rows_get(source.known, &rows[i]);
        const struct kept_page *kept =
            kind == CONTENT_PAGE ? parsed_rows_find_page(source.known, object) : NULL;
        struct object_head head = kept != NULL ? kept->head : parsed_rows_read_head(object);
        if (head.id == NULL || strcmp(head.id, rows[i].id) != 0) {
            read_fail(reader, "the object", "a JSON object with the row's id");
            json_decref(object);
            continue;
        }
        parsed[len++] = (struct parsed){
            /* Apart only for terminals that would show them to visitors. */
            .kind = kind == CONTENT_JOT ? (int)CONTENT_REQUEST : kind,
            .id = rows[i].id,
            .object = object,
            .head = head,
            .kept = kept,
        };
    }
    qsort(parsed, len, sizeof *parsed, compare_parsed);
    return len;
}

static void read_limits(struct reader *reader, const struct parsed *rows, size_t n,
                        struct catalogue *out)
{
    enum { OPEN_PER_CONTACT = 3, PER_KIOSK = 6, LIMIT_MAX = 10000 };
    const json_t *row = n == 0 ? NULL : rows[0].object;
    reader->kind = content_kind_word(CONTENT_LIMITS);
    reader->id = "";
    out->limits = (struct booking_limits){
        .open_per_contact =
            read_int(reader, row, "open_per_contact", OPEN_PER_CONTACT, 1, LIMIT_MAX),
        .per_kiosk_10_min = read_int(reader, row, "per_kiosk_10_min", PER_KIOSK, 1, LIMIT_MAX),
    };
}

static void read_names(struct reader *reader, const struct parsed *rows, size_t n,
                       struct catalogue *out)
{
    const json_t *row = n == 0 ? NULL : rows[0].object;
    reader->kind = content_kind_word(CONTENT_NAMES);
    reader->id = "";
    out->surnames = read_strings(reader, row, "surnames", &out->surnames_len);
    const json_t *array = read_array(reader, row, "addresses", &out->addresses_len);
    struct text *addresses = arena_array(reader->arena, out->addresses_len, sizeof *addresses);
    for (size_t i = 0; i < out->addresses_len; i++) {
        addresses[i] = read_text_value(reader, json_array_get(array, i), "addresses");
    }
    out->addresses = addresses;
}

static void read_readings(struct reader *reader, const struct parsed *rows, size_t n,
                          struct catalogue *out)
{
    const json_t *row = n == 0 ? NULL : rows[0].object;
    reader->kind = content_kind_word(CONTENT_READINGS);
    reader->id = "";
    const json_t *array = read_array(reader, row, "words", &out->readings_len);
    struct word_reading *list = arena_array(reader->arena, out->readings_len, sizeof *list);
    for (size_t i = 0; i < out->readings_len; i++) {
        const json_t *object = json_array_get(array, i);
        list[i] = (struct word_reading){.word = read_string(reader, object, "word"),
                                        .pinyin = read_string(reader, object, "pinyin")};
    }
    out->readings = list;
}

static void read_sounds(struct reader *reader, const struct parsed *rows, size_t n,
                        struct catalogue *out)
{
    const json_t *row = n == 0 ? NULL : rows[0].object;
    reader->kind = content_kind_word(CONTENT_SOUNDS);
    reader->id = "";
    const json_t *array = read_array(reader, row, "recordings", &out->recordings_len);
    struct recording *list = arena_array(reader->arena, out->recordings_len, sizeof *list);
    for (size_t i = 0; i < out->recordings_len; i++) {
        const json_t *object = json_array_get(array, i);
        list[i] = (struct recording){.text = read_string(reader, object, "text"),
                                     .file = read_string(reader, object, "file"),
                                     .hash = read_string(reader, object, "hash"),
                                     .station = read_string(reader, object, "station")};
        bool is_english = strcmp(read_string(reader, object, "lang"), "en") == 0;
        list[i].lang = is_english ? LANG_EN : LANG_ZH;
    }
    out->recordings = list;
}

static void read_years(struct reader *reader, const struct parsed *rows, size_t n,
                       struct catalogue *out)
{
    const json_t **years = arena_array(reader->arena, n, sizeof *years);
    for (size_t i = 0; i < n; i++) {
        years[i] = rows[i].object;
    }
    reader->kind = content_kind_word(CONTENT_CALENDAR);
    reader->id = n == 0 ? "" : rows[0].id;
    read_calendars(reader, years, n, out);
}

/* The run of rows of one kind. */
static const struct parsed *rows_of(const struct parsed *parsed, size_t len, enum content_kind kind,
                                    size_t *n)
{
    size_t first = 0;
    while (first < len && parsed[first].kind != (int)kind) {
        first++;
    }
    *n = 0;
    while (first + *n < len && parsed[first + *n].kind == (int)kind) {
        (*n)++;
    }
    return parsed + first;
}

static struct catalogue_list read_list(struct reader *reader, const struct catalogue_kind *of,
                                       const struct parsed *parsed, size_t len)
{
    size_t n;
    const struct parsed *rows = rows_of(parsed, len, of->kind, &n);
    char *items = arena_array(reader->arena, n, of->size);
    for (size_t i = 0; i < n; i++) {
        reader->kind = content_kind_word(of->kind);
        reader->id = rows[i].id;
        if (rows[i].kept != NULL) {
            memcpy(items + i * of->size, &rows[i].kept->page, sizeof(struct page));
        } else {
            of->read(reader, rows[i].object, items + i * of->size);
        }
    }
    return (struct catalogue_list){items, n};
}

static void read_lists(struct reader *reader, const struct parsed *parsed, size_t len,
                       struct catalogue *out)
{
    for (size_t i = 0; i < sizeof lists / sizeof lists[0]; i++) {
        struct catalogue_list list = read_list(reader, &lists[i].of, parsed, len);
        memcpy((char *)out + lists[i].list_at, &list.items, sizeof list.items);
        memcpy((char *)out + lists[i].len_at, &list.len, sizeof list.len);
    }
    for (const struct mechanism *const *one = out->features; *one != NULL; one++) {
        const struct catalogue_part *part = (*one)->catalogue;
        for (size_t i = 0; part != NULL && part->kinds[i].read != NULL; i++) {
            out->lists[part->kinds[i].kind] = read_list(reader, &part->kinds[i], parsed, len);
        }
    }
}

static void link_errands(const struct parsed *parsed, size_t len, struct catalogue *catalogue,
                         struct arena *arena)
{
    size_t n;
    const struct parsed *pages = rows_of(parsed, len, CONTENT_PAGE, &n);
    const char **identities = arena_array(arena, n, sizeof *identities);
    for (size_t i = 0; i < n; i++) {
        identities[i] = pages[i].kept != NULL ? pages[i].kept->identity : NULL;
    }
    errands_link(catalogue, identities, arena);
}

/* The photos were just allocated in the caller's arena, so they may still be changed. */
static void mark_used_photos(const struct parsed *parsed, size_t len, struct catalogue *catalogue)
{
    for (size_t i = 0; i < len; i++) {
        const char *id = parsed[i].head.photo;
        const struct photo *photo = id != NULL ? catalogue_find_photo(catalogue, id) : NULL;
        if (photo != NULL) {
            ((struct photo *)photo)->is_used = true;
        }
    }
}

/* A service that does not say when or where shows what its event or form says. */
static void complete_services(struct catalogue *catalogue)
{
    for (size_t i = 0; i < catalogue->services_len; i++) {
        struct service *service = (struct service *)&catalogue->services[i];
        const struct series *series = service->action == SERVICE_ACTION_SERIES
                                          ? catalogue_find_bookable(catalogue, service->action_ref)
                                          : NULL;
        const struct request_kind *kind =
            service->action == SERVICE_ACTION_REQUEST
                ? catalogue_find_request(catalogue, service->action_ref)
                : NULL;
        const struct facts *facts = series != NULL ? &series->facts
                                    : kind != NULL ? &kind->facts
                                                   : NULL;
        if (facts != NULL && service->ways_len == 0) {
            struct facts *own = &service->facts;
            own->when = text_is_empty(own->when) ? facts->when : own->when;
            own->where = text_is_empty(own->where) ? facts->where : own->where;
        }
    }
}

static void keep_subjects(struct arena *arena, const struct content_row *rows, size_t n,
                          struct catalogue *out)
{
    out->subject_rows = arena_array(arena, n, sizeof *out->subject_rows);
    for (size_t i = 0; i < n; i++) {
        if (strcmp(rows[i].kind, content_kind_word(CONTENT_SUBJECT)) == 0) {
            out->subject_rows[out->subject_rows_len++] = arena_strdup(arena, rows[i].json);
        }
    }
}

static void read_subject_references(struct reader *reader, const struct parsed *parsed, size_t len,
                                    struct catalogue *out)
{
    size_t room = 0;
    for (size_t i = 0; i < len; i++) {
        room += json_array_size(parsed[i].head.subjects);
    }
    struct subject_reference *list = arena_array(reader->arena, room, sizeof *list);
    for (size_t i = 0; i < len; i++) {
        const json_t *subjects = parsed[i].head.subjects;
        for (size_t k = 0; k < json_array_size(subjects); k++) {
            const char *subject = json_string_value(json_array_get(subjects, k));
            if (subject != NULL) {
                list[out->subject_references_len++] = (struct subject_reference){
                    (enum content_kind)parsed[i].kind, arena_strdup(reader->arena, parsed[i].id),
                    arena_strdup(reader->arena, subject)};
            }
        }
    }
    out->subject_references = list;
}

static void read_groupables(struct reader *reader, const struct parsed *parsed, size_t len,
                            struct catalogue *out)
{
    struct groupable *list = arena_array(reader->arena, len, sizeof *list);
    for (size_t i = 0; i < len; i++) {
        if (parsed[i].kept != NULL) {
            list[out->groupables_len++] = parsed[i].kept->groupable;
        } else {
            out->groupables_len +=
                groups_read_groupable(reader, (enum content_kind)parsed[i].kind, parsed[i].object,
                                      &list[out->groupables_len]);
        }
    }
    out->groupables = list;
}

static void check_ids(struct reader *reader, const struct parsed *parsed, size_t len)
{
    GHashTable *seen = g_hash_table_new(g_str_hash, g_str_equal);
    for (size_t i = 0; i < len; i++) {
        if (i > 0 && parsed[i].kind != parsed[i - 1].kind) {
            g_hash_table_remove_all(seen);
        }
        /* A kept page comes from a table or a copy, whose keys are unique. */
        if (parsed[i].kept == NULL && !g_hash_table_add(seen, (void *)parsed[i].id)) {
            reader->kind = content_kind_word((enum content_kind)parsed[i].kind);
            reader->id = parsed[i].id;
            read_fail(reader, "the id", "there once only");
        }
    }
    g_hash_table_destroy(seen);
}

static enum status load_rows(const struct mechanism *const *features,
                             const struct content_row *rows, size_t n, struct row_source source,
                             int64_t revision, struct arena *arena, struct catalogue *out,
                             char *why, size_t why_size)
{
    struct reader reader = {.arena = arena, .why = why, .why_size = why_size};
    struct catalogue catalogue = {.revision = revision, .features = features};
    struct parsed *parsed = xalloc(n * sizeof *parsed);
    size_t len = parse_rows(&reader, rows, n, source, parsed);
    check_ids(&reader, parsed, len);
    size_t count;
    const struct parsed *run = rows_of(parsed, len, CONTENT_CALENDAR, &count);
    read_years(&reader, run, count, &catalogue);
    reader.calendar = &catalogue.calendar;
    read_lists(&reader, parsed, len, &catalogue);
    id_index_update(&catalogue, arena);
    link_errands(parsed, len, &catalogue, arena);
    mark_used_photos(parsed, len, &catalogue);
    complete_services(&catalogue);
    not_at_fill(&catalogue, arena);
    station_periods_load(&catalogue, NULL, arena);
    keep_subjects(arena, rows, n, &catalogue);
    read_subject_references(&reader, parsed, len, &catalogue);
    read_groupables(&reader, parsed, len, &catalogue);
    id_index_update(&catalogue, arena);
    run = rows_of(parsed, len, CONTENT_LIMITS, &count);
    read_limits(&reader, run, count, &catalogue);
    run = rows_of(parsed, len, CONTENT_NAMES, &count);
    read_names(&reader, run, count, &catalogue);
    run = rows_of(parsed, len, CONTENT_SOUNDS, &count);
    read_sounds(&reader, run, count, &catalogue);
    run = rows_of(parsed, len, CONTENT_READINGS, &count);
    read_readings(&reader, run, count, &catalogue);
    for (size_t i = 0; i < len; i++) {
        json_decref(parsed[i].object);
    }
    free(parsed);
    if (reader.has_failed) {
        return ERR_PARSE;
    }
    *out = catalogue;
    return OK;
}

enum status catalogue_load(const struct mechanism *const *features, const struct content_row *rows,
                           size_t n, int64_t revision, struct arena *arena, struct catalogue *out,
                           char *why, size_t why_size)
{
    return load_rows(features, rows, n, (struct row_source){0}, revision, arena, out, why,
                     why_size);
}

enum status catalogue_load_known(const struct mechanism *const *features,
                                 const struct content_row *rows, size_t n, json_t *const *objects,
                                 struct parsed_rows *known, int64_t revision, struct arena *arena,
                                 struct catalogue *out)
{
    char why[256];
    return load_rows(features, rows, n, (struct row_source){objects, known}, revision, arena, out,
                     why, sizeof why);
}

struct content_row catalogue_make_row(const char *kind, const char *id, const json_t *object,
                                      struct arena *arena)
{
    struct content_row row = {.kind = kind, .id = id};
    /* The catalogue keeps subjects as text. */
    if (strcmp(kind, content_kind_word(CONTENT_SUBJECT)) == 0) {
        char *text = json_dumps(object, JSON_COMPACT | JSON_SORT_KEYS);
        row.json = arena_strdup(arena, text);
        free(text);
    }
    return row;
}

enum status catalogue_load_objects(const struct mechanism *const *features, const json_t *objects,
                                   int64_t revision, struct arena *arena, struct catalogue *out)
{
    size_t n = json_array_size(objects);
    json_t **of_rows = arena_array(arena, n, sizeof *of_rows);
    struct content_row *rows = arena_array(arena, n, sizeof *rows);
    for (size_t i = 0; i < n; i++) {
        const json_t *row = json_array_get(objects, i);
        of_rows[i] = json_array_get(row, 2);
        rows[i] = catalogue_make_row(json_string_value(json_array_get(row, 0)),
                                     json_string_value(json_array_get(row, 1)), of_rows[i], arena);
    }
    return catalogue_load_known(features, rows, n, of_rows, NULL, revision, arena, out);
}
