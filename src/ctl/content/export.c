/* export: the content in force back into files. */
#include "core/content/export/export.h"
#include "core/i18n/msg/ctl.h"

#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "core/content/diff/edit_merge.h"
#include "core/content/diff/tile_order.h"
#include "core/store/disk/hub_mark.h"
#include "ctl/content/publishing.h"
#include "service/registry/features.h"

static int write_changes(struct publishing *publishing, const char *dir,
                         const struct export_result *result)
{
    for (size_t i = 0; i < result->changes_len; i++) {
        const struct content_file *change = &result->changes[i];
        enum status status = export_write(change);
        if (status != OK) {
            return ctl_fail(publishing->program,
                            "%s cannot be written (%s); export again before you load %s",
                            change->path, status_text(status), dir);
        }
        printf("%s\n", SAY(publishing, change->text != NULL ? MSG_EXPORT_WROTE : MSG_EXPORT_REMOVED,
                           change->path));
    }
    if (result->changes_len == 0) {
        printf("%s\n", SAY(publishing, MSG_EXPORT_SAME, dir));
    }
    for (size_t i = 0; i < result->strangers.len; i++) {
        ctl_say("station %s is not in the database; its folder is unchanged\n",
                result->strangers.list[i]);
    }
    for (size_t i = 0; i < result->recordings.len; i++) {
        ctl_tell("%s: warning: this recording is missing and is not in the database; copy it here "
                 "before you load %s\n",
                 result->recordings.list[i], dir);
    }
    return EXIT_SUCCESS;
}

/* ---- edits that were never loaded ----
 *
 * A folder that nobody has edited was loaded or exported at some time. So each thing in which it
 * differs from what is in force is as some load had it, or a publication after that load. */

/* Takes out those that are in the copy. */
static void strike(struct differences left, const json_t *copy)
{
    for (size_t i = json_array_size(left.daily); i-- > 0;) {
        struct edit edit = edit_at(left.daily, i);
        if (edit_is_silent(&edit) || edit_is_in(copy, &edit)) {
            json_array_remove(left.daily, i);
        }
    }
    for (size_t i = json_array_size(left.others); i-- > 0;) {
        struct edit edit = edit_at(left.others, i);
        if (difference_is_in(copy, &edit)) {
            json_array_remove(left.others, i);
        }
    }
}

static void strike_edits(struct differences left, json_t *copy, const char *text, bool is_back)
{
    json_t *read = json_loads(text, 0, NULL);
    json_t *edits = is_back ? edits_inverse(read) : json_incref(read);
    size_t n = edits_are_daily(mechanisms, edits) ? json_array_size(edits) : 0;
    if (n > 0) {
        tile_order_prepare(copy, edits);
    }
    for (size_t i = 0; i < n; i++) {
        struct edit edit = edit_at(edits, i);
        (void)edit_merge(&(struct merge){.rule = MERGE_PREVAIL, .is_for_editor = true}, copy,
                         &edit);
    }
    if (n > 0 && is_back) {
        tile_order_restore(copy, read);
    }
    strike(left, copy);
    json_decref(edits);
    json_decref(read);
}

/* Those that neither the load had nor what was published from it until then. */
static struct differences not_since(struct store *store, const struct revision_load *load,
                                    instant until, struct differences all, struct arena *arena)
{
    struct differences left = {json_copy(all.daily), json_copy(all.others)};
    const struct publication *list = NULL;
    size_t n = publication_list_since(store, load->at, arena, &list);
    json_t *copy = copy_of_rows(load->rows, load->n);
    strike(left, copy);
    for (size_t i = n; i-- > 0;) {
        if (list[i].at <= until) {
            strike_edits(left, copy, list[i].edits, false);
        }
    }
    for (size_t i = 0; i < n; i++) {
        if (list[i].at <= until &&
            (list[i].state == PUBLICATION_OVER || list[i].state == PUBLICATION_BACK)) {
            strike_edits(left, copy, list[i].edits, true);
        }
    }
    json_decref(copy);
    return left;
}

static size_t count(struct differences differences)
{
    return json_array_size(differences.daily) + json_array_size(differences.others);
}

/* As lines; by the load that the folder is nearest to. */
static const char *tell_unloaded(struct publishing *publishing, const json_t *files)
{
    enum { LOADS_MOST = 50, LINES_MOST = 20 };
    json_t *in_force = telling_read_copy(publishing);
    json_t *was = copy_within(in_force, files), *now = copy_within(files, in_force);
    struct differences all = differences_between(mechanisms, was, now);
    struct differences fewest = {json_incref(all.daily), json_incref(all.others)};
    struct arena arena = {0};
    struct revision_load load;
    instant until = INT64_MAX;
    for (size_t age = 0; count(fewest) > 0 && age < LOADS_MOST &&
                         revision_read_load(publishing->ctl.store, age, &arena, &load);
         age++) {
        struct differences left = not_since(publishing->ctl.store, &load, until, all, &arena);
        if (count(left) < count(fewest)) {
            differences_fini(&fewest);
            fewest = left;
        } else {
            differences_fini(&left);
        }
        until = load.at;
        arena_reset(&arena);
    }
    json_object_update_missing(now, was);
    const char *lines = telling_some(publishing, now, fewest, LINES_MOST);
    arena_fini(&arena);
    differences_fini(&fewest);
    differences_fini(&all);
    json_decref(now);
    json_decref(was);
    json_decref(in_force);
    return lines;
}

static int check_unloaded(struct publishing *publishing, const char *dir,
                          const struct export_result *result)
{
    struct content_report report = {0};
    const struct content_row *rows = NULL;
    size_t n = 0;
    bool overwrites = false;
    for (size_t i = 0; i < result->changes_len; i++) {
        overwrites = overwrites || access(result->changes[i].path, F_OK) == 0;
    }
    if (!overwrites || publishing->replaces) {
        return EXIT_SUCCESS;
    }
    struct content_source source = {.features = mechanisms,
                                    .dir = dir,
                                    .today = day_of_instant(publishing->now),
                                    .lang = LANG_EN,
                                    .allows_any_session = true};
    if (content_read_source(&source, &publishing->arena, &report, &rows, &n) != OK) {
        return publishing_fail(publishing, SAY(publishing, MSG_EXPORT_MISTAKES, dir));
    }
    json_t *files = copy_of_rows(rows, n);
    const char *lines = tell_unloaded(publishing, files);
    json_decref(files);
    fputs(lines, stderr);
    return lines[0] == '\0'
               ? EXIT_SUCCESS
               : publishing_fail(publishing, SAY(publishing, MSG_EXPORT_UNLOADED, dir));
}

/* ---- the command ---- */

static int export_to(struct publishing *publishing, const char *dir)
{
    const struct program *program = publishing->program;
    const struct content_row *rows = NULL;
    size_t n = 0;
    struct export_result result;
    enum status status = revision_read(publishing->ctl.store, &publishing->arena, &rows, &n);
    if (status != OK) {
        return ctl_fail(program, "the content cannot be read: %s", status_text(status));
    }
    if (n == 0) {
        return ctl_fail(
            program, "the database has no content to export; load some first with yizhanctl load");
    }
    if (export_prepare(mechanisms, dir, rows, n, day_of_instant(publishing->now),
                       &publishing->arena, &result) != OK) {
        for (size_t i = 0; i < result.problems.len; i++) {
            fprintf(stderr, "%s\n", result.problems.list[i]);
        }
        return ctl_fail(program, "nothing was written to %s", dir);
    }
    int wrong = check_unloaded(publishing, dir, &result);
    wrong = wrong != EXIT_SUCCESS ? wrong : write_changes(publishing, dir, &result);
    if (wrong == EXIT_SUCCESS && hub_mark_write(store_path(publishing->ctl.store), dir) != OK) {
        ctl_tell("%s: warning: the mark that this hub has run cannot be written\n", program->name);
    }
    return wrong;
}

int ctl_export(int argc, char **argv)
{
    enum { DB, LANG, REPLACE, LEN };
    static const struct program_option options[LEN] = {
        {"--db", "PATH", "the hub's database", OPTION_REQUIRED},
        CTL_OPTION_LANG,
        {"--replace", NULL, "also overwrite edits in the files that were never loaded",
         OPTION_OPTIONAL}};
    static const struct program program = {
        .name = "yizhanctl export",
        .translate = ctl_translate,
        .purpose = "Writes the current content to a content directory. In existing files, only "
                   "the parts that\n"
                   "differ are changed.",
        .options = options,
        .options_len = LEN,
        .arguments = "DIR",
        .arguments_min = 1,
        .arguments_max = 1};
    const char *values[LEN] = {NULL};
    const char *arguments[2];
    struct publishing publishing;
    enum options_result parsed = options_parse(&program, argc, argv, values, arguments);
    if (parsed != OPTIONS_OK) {
        return parsed == OPTIONS_DONE ? EXIT_SUCCESS : EXIT_USAGE;
    }
    if (arguments[0][0] == '\0') {
        return options_complain(&program, "DIR is empty; expected the path of a folder");
    }
    int exit_status = publishing_open_to_read(&publishing, &program, values[DB], values[LANG]);
    if (exit_status == EXIT_SUCCESS) {
        publishing.replaces = values[REPLACE] != NULL;
        exit_status = export_to(&publishing, arguments[0]);
    }
    publishing_fini(&publishing);
    return exit_status;
}
