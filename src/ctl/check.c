/* check. */
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>

#include "base/arena.h"
#include "base/file.h"
#include "content/content.h"
#include "ctl/ctl.h"
#include "ctl/glyphs.h"
#include "trust/env_real.h"

static void print_notes(FILE *to, struct arena *arena, const struct content_report *report)
{
    for (size_t i = 0; i < report->notes_len; i++) {
        fprintf(to, "%s\n", content_note_line(arena, &report->notes[i]));
    }
}

/* 0, or how many characters cannot be shown; said, when this machine cannot tell. */
static size_t check_glyphs(const char *dir, const struct content_row *rows, size_t rows_len,
                           size_t *warnings)
{
    char faces[PATH_MAX];
    size_t missing = 0;
    file_beside_program("faces", YIZHAN_FACES_DIR, faces);
    if (glyphs_check(dir, faces, rows, rows_len, stdout, &missing) != OK) {
        printf("%s: warning: whether the fonts have every character was not checked; expected the "
               "fonts that %s names\n",
               dir, faces);
        *warnings += 1;
    }
    return missing;
}

int ctl_check(int argc, char **argv)
{
    static const struct program program = {.name = "yizhanctl check",
                                           .purpose = "Names every mistake in a content directory, "
                                                      "with its place and what was expected.",
                                           .arguments = "DIR",
                                           .arguments_min = 1,
                                           .arguments_max = 1};
    const char *arguments[2];
    struct arena arena = {0};
    struct content_report report = {0};
    struct env env;
    enum options_result parsed = options_parse(&program, argc, argv, NULL, arguments);
    if (parsed != OPTIONS_OK) {
        return parsed == OPTIONS_DONE ? EXIT_SUCCESS : EXIT_USAGE;
    }
    if (env_real_init(&env) != OK) {
        return ctl_fail(&program, "the crypto library cannot be initialised");
    }
    const struct content_row *rows = NULL;
    size_t rows_len = 0;
    enum status status = content_read(arguments[0], day_of_instant(env.wall(env.ctx)), &arena,
                                      &report, &rows, &rows_len);
    print_notes(stdout, &arena, &report);
    if (status == OK) {
        report.errors += check_glyphs(arguments[0], rows, rows_len, &report.warnings);
    }
    if (status == OK || report.errors > 0) {
        printf("%s: %zu errors, %zu warnings\n", arguments[0], report.errors, report.warnings);
    } else {
        ctl_fail(&program, "%s: %s", arguments[0], status_text(status));
    }
    arena_fini(&arena);
    return status == OK && report.errors == 0 ? EXIT_SUCCESS : EXIT_FAILED;
}
