/* export: the content in force back into files. */
#include "content/export.h"

#include <stdio.h>
#include <stdlib.h>

#include "ctl/ctl.h"
#include "store/revision.h"

static int write_changes(const struct program *program, const char *dir,
                         const struct export_result *result)
{
    for (size_t i = 0; i < result->changes_len; i++) {
        const struct content_file *change = &result->changes[i];
        enum status status = export_write(change);
        if (status != OK) {
            return ctl_fail(program, "%s cannot be written (%s); export again before %s is loaded",
                            change->path, status_text(status), dir);
        }
        printf("%s %s\n", change->text != NULL ? "wrote" : "removed", change->path);
    }
    if (result->changes_len == 0) {
        printf("%s already has what is in force; nothing was written\n", dir);
    }
    for (size_t i = 0; i < result->strangers.len; i++) {
        printf("station %s is not in the database; its folder stays as it was\n",
               result->strangers.list[i]);
    }
    for (size_t i = 0; i < result->recordings.len; i++) {
        fprintf(stderr,
                "%s: warning: this recording is missing, and the database holds none; expected "
                "it copied here before %s is loaded\n",
                result->recordings.list[i], dir);
    }
    return EXIT_SUCCESS;
}

static int export_to(const struct program *program, struct ctl *ctl, const char *dir,
                     struct arena *arena)
{
    const struct content_row *rows = NULL;
    size_t n = 0;
    struct export_result result;
    enum status status = revision_read(ctl->store, arena, &rows, &n);
    if (status != OK) {
        return ctl_fail(program, "the content cannot be read: %s", status_text(status));
    }
    if (n == 0) {
        return ctl_fail(program, "no content is in force; expected a database that was loaded");
    }
    day_number today = day_of_instant(ctl->env.wall(ctl->env.ctx));
    if (export_prepare(dir, rows, n, today, arena, &result) != OK) {
        for (size_t i = 0; i < result.problems.len; i++) {
            fprintf(stderr, "%s\n", result.problems.list[i]);
        }
        return ctl_fail(program, "nothing was written to %s", dir);
    }
    return write_changes(program, dir, &result);
}

int ctl_export(int argc, char **argv)
{
    static const struct program_option options[] = {
        {"--db", "PATH", "the hub's database", OPTION_REQUIRED}};
    static const struct program program = {
        .name = "yizhanctl export",
        .purpose = "Writes the content in force into a content directory. Of files that are there "
                   "only what differs is changed, so what was edited and never loaded is lost.",
        .options = options,
        .options_len = 1,
        .arguments = "DIR",
        .arguments_min = 1,
        .arguments_max = 1};
    const char *values[1] = {NULL};
    const char *arguments[2];
    struct ctl ctl = {0};
    struct arena arena = {0};
    enum options_result parsed = options_parse(&program, argc, argv, values, arguments);
    if (parsed != OPTIONS_OK) {
        return parsed == OPTIONS_DONE ? EXIT_SUCCESS : EXIT_USAGE;
    }
    if (arguments[0][0] == '\0') {
        return options_complain(&program, "DIR is empty; expected the path of a folder");
    }
    int exit_status = ctl_open(&ctl, &program, values[0], CTL_MUST_EXIST, STORE_READ_ONLY);
    if (exit_status == EXIT_SUCCESS) {
        exit_status = export_to(&program, &ctl, arguments[0], &arena);
    }
    arena_fini(&arena);
    ctl_close(&ctl);
    return exit_status;
}
