/* revisions, back: what was loaded and published, and the way back. */
#include <stdlib.h>
#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/i18n/msg/common.h"
#include "core/i18n/msg/ctl.h"
#include "core/i18n/msg/studio.h"
#include "ctl/content/publishing.h"

/* The rows of one publication, a station each. */
struct record {
    const struct publication *rows;
    size_t n;
};

static struct record record_at(const struct publication *list, size_t n, size_t at)
{
    struct record record = {&list[at], 1};
    while (at + record.n < n && str_equal(list[at + record.n].id, list[at].id)) {
        record.n++;
    }
    return record;
}

/* n 0: there is none of that name. */
static struct record find_record(struct publishing *publishing, const char *name)
{
    const struct publication *list = NULL;
    size_t n = publication_list_since(publishing->ctl.store, 0, &publishing->arena, &list);
    for (size_t i = 0; strlen(name) >= PUBLICATION_SHORT && i < n; i++) {
        if (str_starts(list[i].id, name)) {
            return record_at(list, n, i);
        }
    }
    return (struct record){0};
}

/* Its age goes to *age; the load is in the arena. */
static bool find_load(struct publishing *publishing, const char *name, struct arena *arena,
                      size_t *age, struct revision_load *out)
{
    int64_t revision = 0;
    if (!str_to_int(name, 1, INT64_MAX, &revision)) {
        return false;
    }
    for (*age = 0;
         revision_read_load(publishing->ctl.store, *age, arena, out) && out->revision >= revision;
         ++*age) {
        if (out->revision == revision) {
            return true;
        }
        arena_reset(arena);
    }
    return false;
}

/* ---- in words ---- */

static const char *words_of_who(struct publishing *publishing, instant at, const char *by)
{
    char when[MINUTE_TEXT_SIZE];
    const char *name = ctl_find_staff(&publishing->ctl, by, publishing->lang, &publishing->arena);
    minute_write(at, when);
    return arena_printf(&publishing->arena, "%s  %s", when,
                        name != NULL    ? name
                        : by[0] != '\0' ? by
                                        : "-");
}

static bool can_go_back(const struct publication *row)
{
    return row->state == PUBLICATION_PLANNED || row->state == PUBLICATION_IN_FORCE;
}

static const char *words_of_state(struct publishing *publishing, const struct publication *row)
{
    const char *parts[3] = {
        text_word(publishing->lang, "studio_state", publication_state_word(row->state))};
    const char *days =
        dated_words(publishing, row->state == PUBLICATION_PLANNED ? row->starts_at : 0,
                    can_go_back(row) ? row->ends_at : 0);
    bool has_ended = row->state == PUBLICATION_OVER || row->state == PUBLICATION_BACK;
    size_t n = 1;
    if (days[0] != '\0') {
        parts[n++] = days;
    }
    if (row->left_out > 0) {
        parts[n++] = SAY(publishing, has_ended ? MSG_STUDIO_NOT_UNDONE : MSG_STUDIO_LEFT_OUT,
                         SAY_NUMBER(publishing, row->left_out));
    }
    return text_join(&publishing->arena, publishing->lang, parts, n);
}

/* Other stations have a line each. */
static void print_record(struct publishing *publishing, const json_t *copy, struct record record,
                         size_t most)
{
    const struct publication *first = record.rows;
    printf("%-10.*s  %s  %s\n%s", PUBLICATION_SHORT, first->id,
           words_of_who(publishing, first->at, first->name), words_of_state(publishing, first),
           telling_publication(publishing, copy, first, most));
    for (size_t i = 1; i < record.n; i++) {
        printf("  [%s] %s\n", telling_station(publishing, copy, record.rows[i].station),
               words_of_state(publishing, &record.rows[i]));
    }
}

static void print_load(struct publishing *publishing, const struct revision_load *load, size_t age,
                       size_t most)
{
    json_t *before = copy_of_rows(load->before, load->before_n);
    json_t *after = copy_of_rows(load->rows, load->n);
    const char *what =
        load->undoes != 0
            ? SAY(publishing, MSG_REVISIONS_UNDOES, SAY_NUMBER(publishing, load->undoes))
            : SAY_PLAIN(publishing, load->is_setup ? MSG_REVISIONS_SETUP : MSG_REVISIONS_LOAD);
    printf("%-10s  %s  %s\n%s", SAY_NUMBER(publishing, load->revision),
           words_of_who(publishing, load->at, load->by),
           SAY(publishing, age == 0 ? MSG_REVISIONS_LATEST : MSG_REVISIONS_REPLACED, what),
           telling_differences(publishing, before, after, most));
    json_decref(before);
    json_decref(after);
}

/* ---- revisions ---- */

static bool is_later(const struct publication *row, const struct revision_load *load)
{
    return row->at != load->at ? row->at > load->at
                               : row->revision == 0 || row->revision > load->revision;
}

/* The newest first; what is still to begin or end is listed however old it is. */
static void list_all(struct publishing *publishing, const json_t *copy, size_t last)
{
    enum { LINES_MOST = 3 };
    struct store *store = publishing->ctl.store;
    const struct publication *list = NULL;
    struct arena arena = {0};
    struct revision_load load;
    size_t n = publication_list_since(store, 0, &publishing->arena, &list), at = 0, age = 0;
    int64_t more = 0;
    bool has_load = revision_read_load(store, age, &arena, &load);
    printf("%s\n", SAY_PLAIN(publishing, has_load ? MSG_REVISIONS_HEAD : MSG_REVISIONS_NONE));
    for (size_t shown = 0; at < n || (has_load && shown < last); shown++) {
        if (has_load && shown < last && (at == n || !is_later(&list[at], &load))) {
            print_load(publishing, &load, age, LINES_MOST);
            arena_reset(&arena);
            has_load = revision_read_load(store, ++age, &arena, &load);
            continue;
        }
        struct record record = record_at(list, n, at);
        if (shown < last || list[at].state == PUBLICATION_PLANNED ||
            (can_go_back(&list[at]) && list[at].ends_at != 0)) {
            print_record(publishing, copy, record, LINES_MOST);
        }
        more += shown >= last && list[at].state != PUBLICATION_PLANNED &&
                !(can_go_back(&list[at]) && list[at].ends_at != 0);
        at += record.n;
    }
    for (; has_load; more++) {
        arena_reset(&arena);
        has_load = revision_read_load(store, ++age, &arena, &load);
    }
    if (more > 0) {
        printf("%s\n", SAY(publishing, MSG_LIST_REVISIONS_MORE, text_number(&arena, more),
                           text_number(&arena, (int64_t)(age + n))));
    }
    arena_fini(&arena);
}

static int list_one(struct publishing *publishing, const json_t *copy, const char *name)
{
    struct record record = find_record(publishing, name);
    struct arena arena = {0};
    struct revision_load load;
    size_t age = 0;
    int wrong = EXIT_SUCCESS;
    if (record.n > 0) {
        print_record(publishing, copy, record, SIZE_MAX);
    } else if (find_load(publishing, name, &arena, &age, &load)) {
        print_load(publishing, &load, age, SIZE_MAX);
    } else {
        wrong = publishing_fail(publishing, SAY(publishing, MSG_REVISIONS_UNKNOWN, name));
    }
    arena_fini(&arena);
    return wrong;
}

int ctl_revisions(int argc, char **argv)
{
    enum { DB, LANG, LAST, LEN };
    static const struct program_option options[LEN] = {
        {"--db", "PATH", "the hub's database", OPTION_REQUIRED},
        CTL_OPTION_LANG,
        {"--last", "N", "how many revisions to list (default: 10)", OPTION_OPTIONAL}};
    static const struct program program = {
        .name = "yizhanctl revisions",
        .translate = ctl_translate,
        .purpose = "Lists loads and publications, newest first. With an ID, shows all changes in "
                   "that revision.",
        .options = options,
        .options_len = LEN,
        .arguments = "[ID]",
        .arguments_max = 1};
    const char *values[LEN] = {NULL}, *arguments[2] = {NULL};
    struct publishing publishing;
    int64_t last = 10;
    enum options_result parsed = options_parse(&program, argc, argv, values, arguments);
    if (parsed != OPTIONS_OK) {
        return parsed == OPTIONS_DONE ? EXIT_SUCCESS : EXIT_USAGE;
    }
    if (options_number(&program, values, LAST, 1, INT32_MAX, &last) != 0) {
        return EXIT_USAGE;
    }
    int exit_status = publishing_open_to_read(&publishing, &program, values[DB], values[LANG]);
    json_t *copy = exit_status == EXIT_SUCCESS ? telling_read_copy(&publishing) : NULL;
    if (copy != NULL && arguments[0] != NULL) {
        exit_status = list_one(&publishing, copy, arguments[0]);
    } else if (copy != NULL) {
        list_all(&publishing, copy, (size_t)last);
    }
    json_decref(copy);
    publishing_fini(&publishing);
    return exit_status;
}

/* ---- back ---- */

static int submit_back(struct publishing *publishing, void *ctx, bool is_trial)
{
    const struct publication *row = ctx;
    (void)is_trial;
    return dated_submit(
        publishing, OP_EDIT_BACK,
        json_pack("{s:s, s:s, s:b}", "op", row->id, "station", row->station, "everywhere", true),
        NULL);
}

static int take_back(struct publishing *publishing, const char *name, struct record record)
{
    size_t at = 0;
    while (at < record.n && !can_go_back(&record.rows[at])) {
        at++;
    }
    if (at == record.n) {
        return publishing_fail(publishing, SAY(publishing, MSG_BACK_NOT_NOW, name,
                                               words_of_state(publishing, record.rows)));
    }
    json_t *copy = telling_read_copy(publishing);
    print_record(publishing, copy, record, SIZE_MAX);
    json_decref(copy);
    struct publication row = record.rows[at];
    int wrong = publishing_carry_out(
        publishing, &(struct deed){submit_back, &row, SAY(publishing, MSG_BACK_HEADING, name), 0});
    if (wrong == EXIT_SUCCESS && !publishing->is_dry) {
        printf("%s\n", SAY(publishing, MSG_BACK_DONE, name,
                           words_of_state(publishing, &find_record(publishing, name).rows[at])));
        publishing_print_slips(publishing);
    }
    return wrong;
}

/* What was in force before is loaded anew: the record only grows. */
static int load_back(struct publishing *publishing, const char *name,
                     const struct revision_load *load, size_t age)
{
    const struct content_row *rows = load->before;
    size_t n = load->before_n;
    if (age > 0 || !load->knows_before || load->before_n == 0) {
        return publishing_fail(publishing, SAY(publishing,
                                               age > 0               ? MSG_BACK_NOT_LATEST
                                               : load->before_n == 0 ? MSG_BACK_FIRST
                                                                     : MSG_BACK_NOT_KEPT,
                                               name));
    }
    enum status status =
        revision_add_pictures(publishing->ctl.store, &publishing->arena, &rows, &n);
    if (status != OK) {
        return ctl_fail(publishing->program, "the content cannot be read: %s", status_text(status));
    }
    if (published_check(publishing, rows, n, PUBLISHED_FOR_BACK) != PUBLISHED_STAYS) {
        return publishing_fail(publishing, SAY(publishing, MSG_BACK_WOULD_UNDO, name));
    }
    return load_rows(
        publishing, SAY(publishing, MSG_BACK_BEFORE, name), rows, n,
        (struct revision_source){.removed = REVISION_ALL_OTHERS, .undoes = load->revision});
}

static int go_back(struct publishing *publishing, const char *name)
{
    struct record record = find_record(publishing, name);
    struct arena arena = {0};
    struct revision_load load;
    size_t age = 0;
    int wrong = record.n > 0 ? take_back(publishing, name, record)
                : find_load(publishing, name, &arena, &age, &load)
                    ? load_back(publishing, name, &load, age)
                    : publishing_fail(publishing, SAY(publishing, MSG_REVISIONS_UNKNOWN, name));
    if (wrong == EXIT_SUCCESS && !publishing->is_dry) {
        printf("%s\n", SAY_PLAIN(publishing, MSG_BACK_FILES));
    }
    arena_fini(&arena);
    return wrong;
}

int ctl_back(int argc, char **argv)
{
    static const struct program_option options[OPTIONS_SHARED] = {PUBLISHING_OPTIONS};
    static const struct program program = {
        .name = "yizhanctl back",
        .translate = ctl_translate,
        .purpose = "Undoes a publication at all its stations, or undoes the last load. yizhanctl "
                   "revisions lists\n"
                   "the IDs.",
        .options = options,
        .options_len = OPTIONS_SHARED,
        .arguments = "ID",
        .arguments_min = 1,
        .arguments_max = 1};
    const char *values[OPTIONS_SHARED] = {NULL}, *arguments[2];
    struct publishing publishing;
    enum options_result parsed = options_parse(&program, argc, argv, values, arguments);
    if (parsed != OPTIONS_OK) {
        return parsed == OPTIONS_DONE ? EXIT_SUCCESS : EXIT_USAGE;
    }
    int exit_status = publishing_init(&publishing, &program, values);
    if (exit_status == EXIT_SUCCESS) {
        exit_status = publishing_open(&publishing, values[OPTION_DB], CTL_MUST_EXIST);
    }
    if (exit_status == EXIT_SUCCESS) {
        exit_status = go_back(&publishing, arguments[0]);
    }
    publishing_fini(&publishing);
    return exit_status;
}
