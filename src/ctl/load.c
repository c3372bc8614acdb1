/* load. */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "base/arena.h"
#include "base/str.h"
#include "booking/change.h"
#include "catalogue/catalogue.h"
#include "content/content.h"
#include "ctl/ctl.h"
#include "ctl/published.h"
#include "store/revision.h"

static void print_notes(FILE *to, struct arena *arena, const struct content_report *report)
{
    for (size_t i = 0; i < report->notes_len; i++) {
        fprintf(to, "%s\n", content_note_line(arena, &report->notes[i]));
    }
}

static bool has_station(const struct content_row *rows, size_t n, const char *id)
{
    for (size_t i = 0; i < n; i++) {
        if (str_equal(rows[i].kind, content_kind_word(CONTENT_STATION)) &&
            str_equal(rows[i].id, id)) {
            return true;
        }
    }
    return false;
}

/* 0, or an exit status after a complaint. */
static int check_removed(const struct program *program, struct store *store, const char *dir,
                         const struct content_row *rows, size_t n, const char *removed)
{
    const struct catalogue *catalogue = store_catalogue(store);
    if (has_station(rows, n, removed)) {
        return options_complain(program, "--remove-station %s: %s has that station", removed, dir);
    }
    if (catalogue == NULL || catalogue_find_station(catalogue, removed) == NULL) {
        return options_complain(program, "--remove-station %s: there is no such station", removed);
    }
    return EXIT_SUCCESS;
}

static void print_kept(struct store *store, const struct content_row *rows, size_t n)
{
    const struct catalogue *catalogue = store_catalogue(store);
    for (size_t i = 0; catalogue != NULL && i < catalogue->stations_len; i++) {
        const char *id = catalogue->stations[i].id;
        if (!has_station(rows, n, id)) {
            printf("station %s stays as it was; --remove-station %s takes it away\n", id, id);
        }
    }
}

static int publish(const struct program *program, struct ctl *ctl, const char *dir,
                   const struct content_row *rows, size_t n, const char *removed)
{
    int64_t revision = 0;
    enum revision_match match = revision_compare(ctl->store, rows, n, &revision);
    enum status status = revision_publish(ctl->store, rows, n, removed, &revision);
    struct revision_clash clash;
    if (status == ERR_PARSE && revision_find_clash(ctl->store, rows, n, removed, &clash)) {
        return ctl_fail(program,
                        "%s was not loaded: its %s “%s” has the id of one of station %s, which "
                        "stays; expected an id of its own, or --remove-station %s",
                        dir, clash.kind, clash.id, clash.station, clash.station);
    }
    if (status == ERR_PARSE) {
        return ctl_fail(program,
                        "%s was not loaded: what other stations have does not fit it; expected all "
                        "that they use, or --remove-station",
                        dir);
    }
    if (status != OK) {
        return ctl_fail(program, "%s cannot be stored: %s", dir, status_text(status));
    }
    printf(match == REVISION_SAME && removed == NULL
               ? "revision %" PRId64 " already has these %zu objects\n"
               : "revision %" PRId64 " is in force: %zu objects\n",
           revision, n);
    print_kept(ctl->store, rows, n);
    struct change_row first;
    if (change_list(ctl->store, ctl->env.wall(ctl->env.ctx), &first, 1) > 0) {
        printf("some slips say another time than is true now: yizhanctl changed lists them\n");
    }
    return EXIT_SUCCESS;
}

static int load(const struct program *program, const char *dir, const char *db_path,
                const char *removed, bool replaces)
{
    struct ctl ctl = {0};
    struct arena arena = {0};
    struct content_report report = {0};
    const struct content_row *rows = NULL;
    size_t rows_len = 0;
    int exit_status = ctl_open(&ctl, program, db_path, CTL_MAY_CREATE, STORE_READ_WRITE);
    if (exit_status != EXIT_SUCCESS) {
        goto out;
    }
    day_number today = day_of_instant(ctl.env.wall(ctl.env.ctx));
    enum status status = content_read(dir, today, &arena, &report, &rows, &rows_len);
    print_notes(stderr, &arena, &report);
    if (status != OK) {
        exit_status = ctl_fail(program, "%s was not loaded; what was in force stays", dir);
        goto out;
    }
    if (removed != NULL) {
        exit_status = check_removed(program, ctl.store, dir, rows, rows_len, removed);
    }
    if (exit_status == EXIT_SUCCESS &&
        published_print_lost(ctl.store, rows, rows_len, today, replaces ? stdout : stderr) > 0 &&
        !replaces) {
        exit_status = ctl_fail(program,
                               "%s was not loaded: it would undo what staff have done, see "
                               "above; expected files that yizhanctl export has written since, or "
                               "--replace",
                               dir);
    }
    if (exit_status == EXIT_SUCCESS) {
        exit_status = publish(program, &ctl, dir, rows, rows_len, removed);
    }
out:
    arena_fini(&arena);
    ctl_close(&ctl);
    return exit_status;
}

int ctl_load(int argc, char **argv)
{
    static const struct program_option options[] = {
        {"--db", "PATH", "the hub's database", OPTION_REQUIRED},
        {"--remove-station", "ID",
         "a station that goes, with all that it has; others that DIR "
         "does not have stay",
         OPTION_OPTIONAL},
        {"--replace", NULL, "also where that undoes what staff have published on a screen",
         OPTION_OPTIONAL}};
    static const struct program program = {
        .name = "yizhanctl load",
        .purpose = "Makes a content directory the revision in force, if it has no mistake.",
        .options = options,
        .options_len = 3,
        .arguments = "DIR",
        .arguments_min = 1,
        .arguments_max = 1};
    const char *values[3] = {NULL, NULL, NULL};
    const char *arguments[2];
    enum options_result parsed = options_parse(&program, argc, argv, values, arguments);
    if (parsed != OPTIONS_OK) {
        return parsed == OPTIONS_DONE ? EXIT_SUCCESS : EXIT_USAGE;
    }
    return load(&program, arguments[0], values[0], values[1], values[2] != NULL);
}
