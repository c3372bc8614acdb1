#include "core/content/load/content.h"

#include <stdlib.h>
#include <string.h>

#include "base/hash.h"
#include "base/str.h"
#include "core/content/load/check.h"
#include "core/content/load/trees.h"
#include "core/i18n/msg/content_checks.h"

enum { KNOWN_KEYS_MAX = 1021 };

struct reading {
    struct checker *checker;
    const char *known_keys[KNOWN_KEYS_MAX]; /* keys that were found in the schema, by their hash */
};

static void tell_mistake(struct checker *checker, struct place at, const char *text)
{
    checker->has_unread = true;
    check_note(checker, CONTENT_ERROR, at, text);
}

static void on_mistake(void *ctx, struct place at, const char *text)
{
    const struct reading *reading = ctx;
    tell_mistake(reading->checker, at, text);
}

/* This is asked several times for each line, and searching the whole schema is slow. */
static bool is_key(void *ctx, const char *word)
{
    struct reading *reading = ctx;
    const char **known = &reading->known_keys[hash_text(HASH_BEGIN, word) % KNOWN_KEYS_MAX];
    if (*known != NULL && str_equal(*known, word)) {
        return true;
    }
    bool is_found = schema_has_key(&reading->checker->sections, word);
    if (is_found && *known == NULL) {
        *known = arena_strdup(reading->checker->arena, word);
    }
    return is_found;
}

static const char *kind_word(enum content_kind kind)
{
#define WORD(name, word) word,
    static const char *const words[] = {CONTENT_KIND_LIST(WORD)};
#undef WORD
    return words[kind];
}

/* Terminals of the first release do not know for_staff and would offer the request to everybody;
 * kinds that they do not know they pass over. */
static enum content_kind kind_published(const struct object *object)
{
    bool is_jot =
        object->kind == CONTENT_REQUEST && json_is_true(json_object_get(object->json, "for_staff"));
    return is_jot ? CONTENT_JOT : object->kind;
}

static void fill_rows(struct arena *arena, const struct object **objects, size_t n,
                      const struct content_row **rows, size_t *rows_len)
{
    struct content_row *list = arena_array(arena, n, sizeof *list);
    for (size_t i = 0; i < n; i++) {
        char *json = json_dumps(objects[i]->json, JSON_COMPACT | JSON_SORT_KEYS);
        list[i] = (struct content_row){
            .kind = kind_word(kind_published(objects[i])),
            .id = objects[i]->id,
            .json = arena_strdup(arena, json),
        };
        free(json);
    }
    *rows = list;
    *rows_len = n;
}

/* Returns false if the file is empty. One with only comments was emptied on purpose. */
static bool read_file(struct reading *reading, const struct content_file *file)
{
    struct checker *checker = reading->checker;
    checker->file = file->path;
    checker->station = file->station;
    size_t errors = checker->errors;
    const char *text = NULL;
    const struct yaml_reader reader = {reading, on_mistake, checker->lang, is_key};
    struct node *root = yaml_read(checker->arena, file->text, file->len, &reader, &text);
    if (root != NULL && !(root->kind == NODE_SCALAR && root->text[0] == '\0')) {
        check_file(checker, root);
    } else if (checker->errors == errors && strchr(text, '#') != NULL) {
        check_warn(checker, (struct place){1, 1}, MSG_FILE_REMARKS_ONLY);
    } else if (checker->errors == errors) {
        return false;
    }
    return true;
}

/* A request that becomes one for staff, or the reverse, is still there. */
static bool is_same_object(const struct content_row *one, const struct content_row *other)
{
    const char *request = kind_word(CONTENT_REQUEST), *jot = kind_word(CONTENT_JOT);
    return str_equal(one->id, other->id) &&
           str_equal(str_equal(one->kind, jot) ? request : one->kind,
                     str_equal(other->kind, jot) ? request : other->kind);
}

static bool has_object(const struct content_row *rows, size_t n, const struct content_row *wanted)
{
    for (size_t i = 0; i < n; i++) {
        if (is_same_object(&rows[i], wanted)) {
            return true;
        }
    }
    return false;
}

/* Returns the id of a published object of this station's folder that the rows lack, or NULL. A
 * load leaves a station alone if the rows do not have it. */
static const char *find_removed(const struct content_source *source, const char *station,
                                const struct content_row *rows, size_t n)
{
    const struct content_row own = {.kind = kind_word(CONTENT_STATION), .id = station};
    const char *found = NULL;
    if (station[0] != '\0' && !has_object(rows, n, &own)) {
        return NULL;
    }
    for (size_t i = 0; found == NULL && i < source->in_force_len; i++) {
        const struct content_row *row = &source->in_force[i];
        if (str_equal(row->kind, kind_word(CONTENT_PICTURE)) || str_equal(row->kind, own.kind) ||
            has_object(rows, n, row)) {
            continue;
        }
        json_t *object = json_loads(row->json, 0, NULL);
        const char *of = json_string_value(json_object_get(object, "station"));
        found = str_equal(of != NULL ? of : "", station) ? row->id : NULL;
        json_decref(object);
    }
    return found;
}

/* An empty file may have been cut off or never saved. Nothing records which file an object came
 * from, so any loss in its folder is blamed on it. `rows` is NULL if there are other errors. */
static void tell_empty(struct checker *checker, const struct content_source *source,
                       const struct content_file *file, const struct content_row *rows, size_t n)
{
    const char *removed = rows != NULL ? find_removed(source, file->station, rows, n) : NULL;
    checker->file = file->path;
    if (removed != NULL) {
        check_say(checker, (struct place){1, 1}, MSG_FILE_EMPTY_REMOVES, removed);
    } else {
        check_warn(checker, (struct place){1, 1}, MSG_FILE_EMPTY);
    }
}

static bool has_shared(const struct content_source *source)
{
    for (size_t i = 0; i < source->in_force_len; i++) {
        if (str_equal(source->in_force[i].kind, kind_word(CONTENT_CATEGORY))) {
            return true;
        }
    }
    return false;
}

static enum status make_rows(struct checker *checker, const struct content_row **rows,
                             size_t *rows_len)
{
    size_t objects_len;
    const struct object **objects = check_whole(checker, &objects_len);
    if (checker->errors == 0) {
        fill_rows(checker->arena, objects, objects_len, rows, rows_len);
    }
    for (struct object *object = checker->objects; object != NULL; object = object->next) {
        json_decref(object->json);
    }
    return checker->errors == 0 ? OK : ERR_PARSE;
}

static enum status read_all(struct checker *checker, const struct content_source *source,
                            const struct content_file *files, size_t n,
                            const struct content_row **rows, size_t *rows_len)
{
    struct reading reading = {.checker = checker};
    bool *is_empty = arena_array(checker->arena, n + 1, sizeof *is_empty);
    const struct content_row *made = NULL;
    size_t made_len = 0;
    for (size_t i = 0; i < n; i++) {
        is_empty[i] = !read_file(&reading, &files[i]);
    }
    (void)make_rows(checker, &made, &made_len);
    for (size_t i = 0; i < n; i++) {
        if (is_empty[i]) {
            tell_empty(checker, source, &files[i], made, made_len);
        }
    }
    if (checker->errors > 0) {
        return ERR_PARSE;
    }
    *rows = made;
    *rows_len = made_len;
    return OK;
}

static struct checker make_checker(const struct content_source *source, struct arena *arena)
{
    return (struct checker){.features = source->features,
                            .sections = sections_gather(source->features),
                            .arena = arena,
                            .today = source->today,
                            .folder = ".",
                            .station = "",
                            .lang = source->lang,
                            .fonts = source->fonts,
                            .source = source};
}

enum status content_read_trees(const struct content_source *source,
                               const struct content_tree *trees, size_t trees_len,
                               struct arena *arena, struct content_report *report,
                               const struct content_row **rows, size_t *rows_len)
{
    struct checker checker = make_checker(source, arena);
    checker.objects_tail = &checker.objects;
    check_add_in_force(&checker, source->in_force, source->in_force_len);
    for (size_t i = 0; i < trees_len; i++) {
        checker.station = trees[i].station;
        checker.file = trees[i].root->first != NULL ? trees[i].root->first->key : "";
        check_file(&checker, trees[i].root);
    }
    enum status status = make_rows(&checker, rows, rows_len);
    check_report(&checker, report);
    return status;
}

enum status content_read_source(const struct content_source *source, struct arena *arena,
                                struct content_report *report, const struct content_row **rows,
                                size_t *rows_len)
{
    struct checker checker = make_checker(source, arena);
    checker.objects_tail = &checker.objects;
    if (source->dir == NULL) {
        enum status status =
            read_all(&checker, source, source->files, source->files_len, rows, rows_len);
        check_report(&checker, report);
        return status;
    }
    struct folder_files folder = folder_read(&checker, source->dir, has_shared(source));
    bool has_in_force = folder.len > 0 && !folder.has_shared && has_shared(source);
    if (has_in_force) {
        check_add_in_force(&checker, source->in_force, source->in_force_len);
    } else if (folder.is_of_station && !folder.has_shared) {
        checker.file = source->dir;
        tell_mistake(&checker, (struct place){1, 1}, text_get(checker.lang, MSG_FILE_NO_SHARED));
    }
    enum status status = folder.len > 0 || folder.status == OK
                             ? read_all(&checker, source, folder.files, folder.len, rows, rows_len)
                             : folder.status;
    check_report(&checker, report);
    report->has_in_force = has_in_force;
    return folder.status != OK ? folder.status : status;
}

enum status content_read_files(const struct mechanism *const *features,
                               const struct content_file *files, size_t files_len, day_number today,
                               struct arena *arena, struct content_report *report,
                               const struct content_row **rows, size_t *rows_len)
{
    struct content_source source = {.features = features,
                                    .files = files,
                                    .files_len = files_len,
                                    .today = today,
                                    .lang = LANG_EN};
    return content_read_source(&source, arena, report, rows, rows_len);
}

enum status content_read(const struct mechanism *const *features, const char *dir, day_number today,
                         struct arena *arena, struct content_report *report,
                         const struct content_row **rows, size_t *rows_len)
{
    struct content_source source = {
        .features = features, .dir = dir, .today = today, .lang = LANG_EN};
    return content_read_source(&source, arena, report, rows, rows_len);
}

enum status content_check(const struct mechanism *const *features, const char *dir,
                          day_number today, struct arena *arena, struct content_report *report)
{
    const struct content_row *rows;
    size_t rows_len;
    return content_read(features, dir, today, arena, report, &rows, &rows_len);
}
