/* Which object goes into which file, and the proof that the files read back as the rows. */
#include "core/content/export/export.h"

#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/str.h"
#include "core/content/export/parts.h"

/* One row, but for pictures and recordings. */
struct entry {
    const struct section *section;
    const char *kind, *id, *station;
    int64_t order;
    json_t *json; /* owned; without its order */
};

/* By section and station, and in the order that is seen. */
struct entries {
    struct entry *list;
    size_t len;
};

struct sheet {
    struct content_file file; /* as it was; text NULL: there was none */
    const struct node *root;  /* or NULL */
    struct wanted wanted;
};

struct job {
    const struct mechanism *const *features;
    struct sections sections;
    struct arena *arena;
    const char *dir;
    bool is_folder; /* files beside the YAML can be looked at */
    const struct content_row *rows;
    size_t rows_len;
    struct entries entries;
    struct sheet *sheets; /* those that were there in the order of reading, then new ones */
    size_t sheets_len;
    struct content_file *recordings; /* by row: the bytes of those that are to be written */
    const char *path;                /* being parsed */
    struct export_result *out;
    enum lang lang;               /* of the report */
    struct content_report report; /* on the files when they are read back */
};

static void fail(struct job *job, const char *format, ...) __attribute__((format(printf, 2, 3)));
static void fail(struct job *job, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    export_names_add(job->arena, &job->out->problems, arena_vprintf(job->arena, format, args));
    va_end(args);
}

static const char *member(const json_t *object, const char *key)
{
    const char *text = json_string_value(json_object_get(object, key));
    return text != NULL ? text : "";
}

static bool is_key(void *ctx, const char *word)
{
    const struct job *job = ctx;
    return schema_has_key(&job->sections, word);
}

/* ---- the rows ---- */

static bool is_kind(const char *word, enum content_kind kind)
{
#define WORD(name, word) word,
    static const char *const words[] = {CONTENT_KIND_LIST(WORD)};
#undef WORD
    return str_equal(word, words[kind]);
}

static int compare_entries(const void *a, const void *b)
{
    const struct entry *left = a, *right = b;
    int sign = (int)left->section->kind - (int)right->section->kind;
    sign = sign != 0 ? sign : strcmp(left->station, right->station);
    sign = sign != 0 ? sign : (left->order > right->order) - (left->order < right->order);
    return sign != 0 ? sign : strcmp(left->id, right->id);
}

/* Two sets of rows are the same by the measure of core/store/ops/revision.c if their entries are.
 */
static struct entries entries_make(struct job *job, const struct content_row *rows, size_t n)
{
    struct entries entries = {arena_array(job->arena, n, sizeof *entries.list), 0};
    for (const struct content_row *row = rows; row < rows + n; row++) {
        if (is_kind(row->kind, CONTENT_PICTURE)) {
            continue;
        }
        json_t *json = json_loads(row->json, 0, NULL);
        const char *station =
            is_kind(row->kind, CONTENT_STATION) ? row->id : member(json, "station");
        struct entry entry = {
            section_of_name(&job->sections, row->kind), row->kind, row->id, station, 0, json};
        if (entry.section == NULL || json == NULL || !id_is_valid(row->id) ||
            (station[0] != '\0' && !id_is_valid(station))) {
            fail(job,
                 "this release cannot export the %s “%s”; export with the release that loaded it",
                 row->kind, row->id);
            json_decref(json);
            continue;
        }
        if (entry.section->kind != CONTENT_CALENDAR) {
            entry.order = json_integer_value(json_object_get(json, "order"));
        }
        json_object_del(json, "order");
        entries.list[entries.len++] = entry;
    }
    qsort(entries.list, entries.len, sizeof *entries.list, compare_entries);
    return entries;
}

static void entries_fini(struct entries *entries)
{
    for (size_t i = 0; i < entries->len; i++) {
        json_decref(entries->list[i].json);
    }
}

/* ---- the files that are there ---- */

static void tell_mistake(void *ctx, struct place at, const char *text)
{
    struct job *job = ctx;
    fail(job, "%s:%d:%d: %s", job->path, at.line, at.column, text);
}

static struct wanted *add_list(struct job *job, struct sheet *sheet, const struct section *section)
{
    struct wanted *list = wanted_get(&sheet->wanted, section->key);
    if (list == NULL) {
        list = arena_alloc(job->arena, sizeof *list);
        *list = (struct wanted){.kind = NODE_LIST,
                                .type = VALUE_LIST,
                                .key = section->key,
                                .is_block = true,
                                .is_section = true};
        wanted_append(&sheet->wanted, list);
    }
    return list;
}

static struct sheet *add_sheet(struct job *job, struct content_file file)
{
    struct sheet *sheet = &job->sheets[job->sheets_len++];
    *sheet = (struct sheet){.file = file,
                            .wanted = {.kind = NODE_MAP, .type = VALUE_OBJECT, .is_block = true}};
    return sheet;
}

static bool has_nothing(const struct node *node)
{
    return node == NULL || (node->kind == NODE_SCALAR && node->text[0] == '\0');
}

/* What is not understood is not thrown away. */
static void read_sheet(struct job *job, const struct content_file *file)
{
    struct sheet *sheet = add_sheet(job, *file);
    job->path = file->path;
    const struct node *root =
        yaml_read(job->arena, file->text, file->len,
                  &(struct yaml_reader){job, tell_mistake, LANG_EN, is_key}, &sheet->file.text);
    if (has_nothing(root)) {
        return;
    }
    if (root->kind != NODE_MAP) {
        tell_mistake(job, root->at, "not a map; expected sections such as \"notices:\"");
        return;
    }
    sheet->root = root;
    for (const struct node *child = root->first; child != NULL; child = child->next) {
        const struct section *section = section_of_key(&job->sections, child->key);
        if (section == NULL) {
            tell_mistake(job, child->key_at,
                         "an unknown key; expected a section such as \"notices\"");
        } else if (section->form == SECTION_LIST) {
            if (child->kind == NODE_SCALAR && !has_nothing(child)) {
                tell_mistake(job, child->at, "not a list; expected a list (- …)");
            }
            (void)add_list(job, sheet, section);
        }
    }
}

/* ---- where an object goes ---- */

static const struct node *section_in(const struct sheet *sheet, const struct entry *entry)
{
    return str_equal(sheet->file.station, entry->station)
               ? yaml_get(sheet->root, entry->section->key)
               : NULL;
}

/* The file that has it, and there its node; NULL: it is new. */
static struct sheet *find_home(struct job *job, const struct entry *entry, const struct node **node)
{
    bool is_one = entry->section->form == SECTION_ONE;
    for (struct sheet *sheet = job->sheets; sheet < job->sheets + job->sheets_len; sheet++) {
        const struct node *section = section_in(sheet, entry);
        for (*node = is_one || section == NULL ? section : section->first; *node != NULL;
             *node = is_one ? NULL : (*node)->next) {
            if (str_equal(node_word(*node, "id"), entry->id)) {
                return sheet;
            }
        }
    }
    *node = NULL;
    return NULL;
}

static const char *folder_of(struct job *job, const struct entry *entry)
{
    return entry->station[0] == '\0' ? job->dir
                                     : arena_printf(job->arena, "%s/%s", job->dir, entry->station);
}

/* The file of the section's name; with the id in it for years, and for a second of its kind. */
static struct sheet *named_sheet(struct job *job, const struct entry *entry)
{
    const char *stem =
        arena_printf(job->arena, "%s/%s", folder_of(job, entry), entry->section->key);
    for (bool has_id = entry->section->kind == CONTENT_CALENDAR;; has_id = true) {
        stem = has_id ? arena_printf(job->arena, "%s-%s", stem, entry->id) : stem;
        const char *path = arena_printf(job->arena, "%s.yaml", stem);
        struct sheet *sheet = job->sheets;
        while (sheet < job->sheets + job->sheets_len &&
               (folder_stem_len(sheet->file.path) != strlen(stem) ||
                !str_starts(sheet->file.path, stem))) {
            sheet++;
        }
        if (sheet == job->sheets + job->sheets_len) {
            return add_sheet(job, (struct content_file){.path = path, .station = entry->station});
        }
        if (wanted_get(&sheet->wanted, entry->section->key) == NULL &&
            (!has_id || section_in(sheet, entry) == NULL)) {
            return sheet;
        }
    }
}

static bool is_same_list(const struct entry *a, const struct entry *b)
{
    return a->section == b->section && str_equal(a->station, b->station);
}

/* Files are read by their names, so no object may stand in an earlier one than the object before
 * it, which went to `before` (NULL: it is the first). */
static struct sheet *choose_sheet(struct job *job, const struct entry *entry, struct sheet *home,
                                  struct sheet *before)
{
    if (entry->section->form == SECTION_ONE) {
        return home != NULL ? home : named_sheet(job, entry);
    }
    if (home != NULL || before != NULL) {
        return home == NULL || (before != NULL && before > home) ? before : home;
    }
    for (struct sheet *sheet = job->sheets; sheet < job->sheets + job->sheets_len; sheet++) {
        if (section_in(sheet, entry) != NULL) {
            return sheet;
        }
    }
    return named_sheet(job, entry);
}

/* The row of a picture or a recording; NULL: there is none. */
static const struct content_row *find_bytes(const struct job *job, const char *hash)
{
    for (size_t i = 0; i < job->rows_len; i++) {
        if (is_kind(job->rows[i].kind, CONTENT_PICTURE) && str_equal(job->rows[i].id, hash)) {
            return &job->rows[i];
        }
    }
    return NULL;
}

static bool has_picture(const struct entry *entry)
{
    return entry->section->kind == CONTENT_PLAN || entry->section->kind == CONTENT_PHOTO;
}

static const char *name_picture(struct job *job, const struct entry *entry, const struct node *old)
{
    const char *hash = member(entry->json, "picture"), *named = node_word(old, "picture");
    if (!job->is_folder) {
        return named[0] != '\0' ? named : "plan.png";
    }
    const struct content_row *row = find_bytes(job, hash);
    struct content_file change = {.station = arena_strdup(job->arena, entry->station)};
    const char *stem = entry->section->kind == CONTENT_PLAN
                           ? "plan"
                           : arena_printf(job->arena, "photo-%s", entry->id);
    const char *name =
        export_picture(job->arena, folder_of(job, entry), named, stem, hash, row, &change);
    if (name == NULL) {
        fail(job,
             "the picture of the %s “%s” is missing or damaged; load it again with yizhanctl load",
             entry->kind, entry->id);
    } else if (change.path != NULL) {
        job->out->changes[job->out->changes_len++] = change;
    }
    return name != NULL ? name : "";
}

static const json_t *recordings_of(const struct entry *entry)
{
    return entry->section->kind == CONTENT_SOUNDS ? json_object_get(entry->json, "recordings")
                                                  : NULL;
}

/* Once, however many texts have it; copies under other names share its bytes. False: damaged. */
static bool add_recording(struct job *job, const char *path, const struct content_row *row)
{
    for (size_t i = 0; i < job->out->changes_len; i++) {
        if (str_equal(job->out->changes[i].path, path)) {
            return true;
        }
    }
    struct content_file *bytes = row != NULL ? &job->recordings[row - job->rows] : NULL;
    if (bytes == NULL || (bytes->text == NULL && !export_recording_bytes(job->arena, row, bytes))) {
        return false;
    }
    /* Its folder is made as a station's is. */
    job->out->changes[job->out->changes_len++] =
        (struct content_file){path, "sounds", bytes->text, bytes->len};
    return true;
}

/* Gives it the name of a file that has it, or will. */
static void place_recording(struct job *job, json_t *recording)
{
    const char *hash = member(recording, "hash"), *named = member(recording, "file");
    const char *folder = arena_printf(job->arena, "%s/sounds", job->dir);
    if (hash[0] == '\0') {
        const char *path = arena_printf(job->arena, "%s/%s", folder, named);
        if (access(path, F_OK) != 0) {
            export_names_add(job->arena, &job->out->recordings, path);
        }
        return;
    }
    bool is_there = false;
    const char *name = export_recording(job->arena, folder, named, hash, &is_there);
    if (name == NULL ||
        (!is_there && !add_recording(job, arena_printf(job->arena, "%s/%s", folder, name),
                                     find_bytes(job, hash)))) {
        fail(job, "the recording “%s” is missing or damaged; load it again with yizhanctl load",
             named);
        return;
    }
    json_object_set_new(recording, "file", json_string(name));
}

/* Texts in memory have no recordings, so the proof is made without their hashes. */
static void place_recordings(struct job *job, const struct entry *entry)
{
    const json_t *list = recordings_of(entry);
    for (size_t i = 0; i < json_array_size(list); i++) {
        if (job->is_folder) {
            place_recording(job, json_array_get(list, i));
        }
        json_object_del(json_array_get(list, i), "hash");
    }
}

/* Undoes what reading did; what it added has no rule, and is passed over. */
static struct wanted *as_written(struct job *job, const struct entry *entry, const struct node *old)
{
    const struct shape *shape = entry->section->shape;
    json_t *json = json_deep_copy(entry->json);
    for (size_t i = 0; i < shape->len; i++) {
        if (str_equal(shape->rules[i].key, "items")) {
            menu_gather(json);
        }
    }
    if (has_picture(entry)) {
        json_object_set_new(json, "picture", json_string(name_picture(job, entry, old)));
    }
    struct wanted *wanted = wanted_object(job->arena, entry->section, json);
    json_decref(json);
    return wanted;
}

static void place_entries(struct job *job)
{
    struct sheet *sheet = NULL;
    for (size_t i = 0; i < job->entries.len; i++) {
        const struct entry *entry = &job->entries.list[i];
        const struct node *old = NULL;
        struct sheet *home = find_home(job, entry, &old);
        sheet =
            choose_sheet(job, entry, home, i > 0 && is_same_list(entry - 1, entry) ? sheet : NULL);
        place_recordings(job, entry);
        struct wanted *wanted = as_written(job, entry, old);
        if (entry->section->form == SECTION_ONE) {
            wanted->key = entry->section->key;
            wanted_append(&sheet->wanted, wanted);
        } else {
            wanted_append(add_list(job, sheet, entry->section), wanted);
        }
    }
}

/* ---- the proof ---- */

static int compare_files(const void *a, const void *b)
{
    const struct content_file *left = a, *right = b;
    int sign = strcmp(left->station, right->station);
    return sign != 0 ? sign : strcmp(left->path, right->path);
}

/* Fills the result's changes; returns all files as they will be, in the order of reading. */
static struct content_file *patch_sheets(struct job *job, size_t *n)
{
    struct content_file *files = arena_array(job->arena, job->sheets_len, sizeof *files);
    *n = 0;
    /* New files first: if writing breaks off, nothing has left its old one and not arrived. */
    for (size_t i = job->sheets_len; i-- > 0;) {
        const struct sheet *sheet = &job->sheets[i];
        const char *old = sheet->file.text != NULL ? sheet->file.text : "";
        struct content_file file = {sheet->file.path, arena_strdup(job->arena, sheet->file.station),
                                    NULL, 0};
        bool goes =
            sheet->wanted.first == NULL && sheet->root != NULL && sheet->root->first != NULL;
        if (!goes) {
            file.text = export_patch(job->arena, old, &sheet->wanted);
            file.len = strlen(file.text);
            files[(*n)++] = file;
        }
        if (goes || !str_equal(file.text, old)) {
            job->out->changes[job->out->changes_len++] = file;
        }
    }
    qsort(files, *n, sizeof *files, compare_files);
    return files;
}

/* Texts in memory have no pictures; export_picture has proved those. */
static bool is_same_entry(const struct entry *a, const struct entry *b)
{
    static const char *const of_picture[] = {"picture", "width", "height"};
    for (size_t i = 0; has_picture(a) && i < 3; i++) {
        json_object_del(a->json, of_picture[i]);
        json_object_del(b->json, of_picture[i]);
    }
    return str_equal(a->kind, b->kind) && str_equal(a->id, b->id) && json_equal(a->json, b->json);
}

static void prove(struct job *job, const struct content_file *files, size_t n, day_number today)
{
    struct content_source source = {.features = job->features,
                                    .files = files,
                                    .files_len = n,
                                    .today = today,
                                    .lang = job->lang,
                                    .allows_any_session = true};
    const struct content_row *rows = NULL;
    size_t rows_len = 0;
    if (content_read_source(&source, job->arena, &job->report, &rows, &rows_len) != OK) {
        fail(job,
             "%s could not be loaded after the export; the exported files would have these "
             "errors:",
             job->dir);
        for (size_t i = 0; i < job->report.notes_len; i++) {
            if (job->report.notes[i].severity == CONTENT_ERROR) {
                fail(job, "%s", content_note_line(job->arena, &job->report.notes[i]));
            }
        }
        return;
    }
    struct entries read = entries_make(job, rows, rows_len);
    size_t i = 0;
    while (i < read.len && i < job->entries.len &&
           is_same_entry(&job->entries.list[i], &read.list[i])) {
        i++;
    }
    if (i < read.len || i < job->entries.len) {
        const struct entry *entry = i < job->entries.len ? &job->entries.list[i] : &read.list[i];
        fail(job, "the %s “%s” cannot be exported: loading the exported files would change it",
             entry->kind, entry->id);
    }
    entries_fini(&read);
}

/* ---- all of it ---- */

static enum status run(struct job *job, const struct content_file *files, size_t n,
                       day_number today)
{
    struct export_result *out = job->out;
    job->entries = entries_make(job, job->rows, job->rows_len);
    /* Each object makes one file at most, and one picture or its recordings. */
    size_t most = n + 2 * job->entries.len;
    for (size_t i = 0; i < job->entries.len; i++) {
        most += json_array_size(recordings_of(&job->entries.list[i]));
    }
    job->recordings = arena_array(job->arena, job->rows_len, sizeof *job->recordings);
    job->sheets = arena_array(job->arena, n + job->entries.len, sizeof *job->sheets);
    out->changes = arena_array(job->arena, most, sizeof *out->changes);
    for (size_t i = 0; i < n; i++) {
        read_sheet(job, &files[i]);
    }
    if (out->problems.len == 0) {
        place_entries(job);
    }
    if (out->problems.len == 0) {
        const struct content_file *patched = patch_sheets(job, &n);
        prove(job, patched, n, today);
    }
    entries_fini(&job->entries);
    out->changes_len = out->problems.len == 0 ? out->changes_len : 0;
    return out->problems.len == 0 ? OK : ERR_PARSE;
}

enum status export_prepare_files(const struct mechanism *const *features,
                                 const struct content_file *files, size_t files_len,
                                 const struct content_row *rows, size_t rows_len, day_number today,
                                 struct arena *arena, struct export_result *out)
{
    struct job job = {.features = features,
                      .sections = sections_gather(features),
                      .arena = arena,
                      .dir = ".",
                      .rows = rows,
                      .rows_len = rows_len,
                      .out = out,
                      .lang = LANG_EN};
    *out = (struct export_result){0};
    return run(&job, files, files_len, today);
}

struct content_report export_check_rows(const struct mechanism *const *features,
                                        const struct content_row *rows, size_t rows_len,
                                        day_number today, enum lang lang, struct arena *arena)
{
    struct export_result result = {0};
    struct job job = {.features = features,
                      .sections = sections_gather(features),
                      .arena = arena,
                      .dir = ".",
                      .rows = rows,
                      .rows_len = rows_len,
                      .out = &result,
                      .lang = lang};
    (void)run(&job, NULL, 0, today);
    return job.report;
}

enum status export_prepare(const struct mechanism *const *features, const char *dir,
                           const struct content_row *rows, size_t rows_len, day_number today,
                           struct arena *arena, struct export_result *out)
{
    char *folder = arena_strdup(arena, dir);
    for (size_t len = strlen(folder); len > 1 && folder[len - 1] == '/'; len--) {
        folder[len - 1] = '\0';
    }
    struct job job = {.features = features,
                      .sections = sections_gather(features),
                      .arena = arena,
                      .dir = folder,
                      .is_folder = true,
                      .rows = rows,
                      .rows_len = rows_len,
                      .out = out,
                      .lang = LANG_EN};
    struct export_names stations = {0};
    struct content_file *files = NULL;
    size_t n = 0;
    *out = (struct export_result){0};
    for (size_t i = 0; i < rows_len; i++) {
        if (is_kind(rows[i].kind, CONTENT_STATION)) {
            export_names_add(arena, &stations, rows[i].id);
        }
    }
    enum status status = export_list(arena, folder, &stations, &files, &n, out);
    return status == OK ? run(&job, files, n, today) : status;
}
