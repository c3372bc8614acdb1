/* load. */
#include <stdlib.h>
#include <unistd.h>

#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/i18n/msg/content_checks.h"
#include "core/i18n/msg/ctl.h"
#include "core/store/disk/hub_mark.h"
#include "ctl/content/check.h"
#include "ctl/content/publishing.h"

enum { REMOVED = OPTIONS_SHARED, FROM, UNTIL, LEN };

static const struct program_option options[LEN] = {
    PUBLISHING_OPTIONS,
    {"--remove-station", "ID",
     "remove this station and all its content; other stations missing from DIR are kept",
     OPTION_OPTIONAL},
    {"--from", "DATE", "the first day on which the changes apply: 2027-01-05 or 2027/1/5",
     OPTION_OPTIONAL},
    {"--until", "DATE", "the last day on which the changes apply", OPTION_OPTIONAL}};
static const struct program program = {
    .name = "yizhanctl load",
    .translate = ctl_translate,
    .purpose = "Shows what a content directory or one station's folder would change and who is "
               "affected. If it\n"
               "has no errors, makes it the current revision.",
    .options = options,
    .options_len = LEN,
    .arguments = "DIR",
    .arguments_min = 1,
    .arguments_max = 1};

struct loading {
    const char *what;
    const struct content_row *rows;
    size_t n;
    struct revision_source source;
    int64_t revision;
    bool is_same;
};

static bool has_station(const struct loading *loading, const char *id)
{
    for (size_t i = 0; i < loading->n; i++) {
        if (str_equal(loading->rows[i].kind, content_kind_word(CONTENT_STATION)) &&
            str_equal(loading->rows[i].id, id)) {
            return true;
        }
    }
    return false;
}

static int submit(struct publishing *publishing, void *ctx, bool is_trial)
{
    struct loading *loading = ctx;
    struct store *store = publishing->ctl.store;
    struct revision_clash clash;
    int64_t before = revision_in_force(store);
    enum status status =
        revision_submit(store, loading->rows, loading->n, &loading->source, &loading->revision);
    (void)is_trial;
    loading->is_same = loading->revision == before;
    if (status == OK) {
        return EXIT_SUCCESS;
    }
    if (status == ERR_CONFLICT) {
        return publishing_fail(publishing,
                               SAY(publishing, MSG_LOAD_CARE_ALERT_OPEN, loading->what));
    }
    if (status != ERR_PARSE) {
        return publishing_fail(
            publishing, SAY(publishing, MSG_LOAD_CANNOT_STORE, loading->what, status_text(status)));
    }
    return publishing_fail(
        publishing,
        revision_find_clash(store, loading->rows, loading->n, loading->source.removed, &clash)
            ? SAY(publishing, MSG_LOAD_CLASH, loading->what, clash.kind, clash.id, clash.station)
            : SAY(publishing, MSG_LOAD_UNFIT, loading->what));
}

int load_rows(struct publishing *publishing, const char *what, const struct content_row *rows,
              size_t n, struct revision_source source)
{
    struct loading loading = {.what = what, .rows = rows, .n = n, .source = source};
    loading.source.by = publishing->by;
    int wrong = publishing_carry_out(publishing, &(struct deed){.run = submit, .ctx = &loading});
    if (wrong != EXIT_SUCCESS || publishing->is_dry) {
        return wrong;
    }
    printf("%s\n", SAY(publishing, loading.is_same ? MSG_LOAD_SAME : MSG_LOAD_IN_FORCE,
                       SAY_NUMBER(publishing, loading.revision), SAY_NUMBER(publishing, n)));
    const struct catalogue *catalogue = store_catalogue(publishing->ctl.store);
    for (size_t i = 0; catalogue != NULL && i < catalogue->stations_len; i++) {
        if (!has_station(&loading, catalogue->stations[i].id)) {
            printf("%s\n", SAY(publishing, MSG_LOAD_STATION_STAYS, catalogue->stations[i].id));
        }
    }
    publishing_print_slips(publishing);
    return EXIT_SUCCESS;
}

/* ---- the command ---- */

static int read_files(struct publishing *publishing, struct loading *loading)
{
    struct checked checked;
    enum status status = checked_read(&publishing->ctl, loading->what, publishing->lang, stderr,
                                      &publishing->arena, &checked);
    loading->rows = checked.rows;
    loading->n = checked.rows_len;
    if (status == OK && checked.report.has_in_force) {
        printf("%s\n", SAY(publishing, MSG_FILE_SHARED_STAYS, loading->what));
    }
    return status == OK
               ? EXIT_SUCCESS
               : publishing_fail(publishing, SAY(publishing, MSG_LOAD_MISTAKES, loading->what));
}

/* catalogue: NULL where nothing is in force. */
static int check_removed(const struct catalogue *catalogue, const struct loading *loading)
{
    const char *removed = loading->source.removed;
    if (removed != NULL && has_station(loading, removed)) {
        return options_complain(&program, "--remove-station %s: %s still contains that station",
                                removed, loading->what);
    }
    if (removed != NULL &&
        (catalogue == NULL || catalogue_find_station(catalogue, removed) == NULL)) {
        return options_complain(&program, "--remove-station %s: there is no such station", removed);
    }
    return EXIT_SUCCESS;
}

/* Most often the path is mistyped, and no terminal would ever see what is loaded there. */
static int load_anew(struct publishing *publishing, const char *db_path,
                     const struct loading *loading)
{
    int wrong = check_removed(NULL, loading);
    if (wrong == EXIT_SUCCESS && (publishing->asks || publishing->is_dry)) {
        json_t *files = copy_of_rows(loading->rows, loading->n);
        printf("%s\n%s%s\n", SAY_PLAIN(publishing, MSG_LOAD_CHANGES),
               telling_differences(publishing, NULL, files, 0),
               SAY(publishing, MSG_LOAD_NO_DATABASE, db_path));
        json_decref(files);
        wrong = publishing_ask(publishing, SAY_PLAIN(publishing, MSG_LOAD_ASK_NEW));
    }
    if (wrong != EXIT_SUCCESS || publishing->is_dry) {
        return wrong;
    }
    wrong = publishing_open(publishing, db_path, CTL_MAY_CREATE);
    if (wrong == EXIT_SUCCESS && publishing->asks && publishing->revision != 0) {
        return publishing_fail(publishing, SAY_PLAIN(publishing, MSG_LOAD_MEANWHILE));
    }
    publishing->asks = false; /* one question is enough */
    if (wrong == EXIT_SUCCESS) {
        wrong = load_rows(publishing, loading->what, loading->rows, loading->n, loading->source);
        fflush(stdout);
        fprintf(stderr, "%s: %s\n", program.name, SAY(publishing, MSG_LOAD_NEW_DATABASE, db_path));
    }
    return wrong;
}

static int load(struct publishing *publishing, const char *dir, const char *const *values)
{
    struct loading loading = {.what = dir, .source = {.removed = values[REMOVED]}};
    struct dated_span span;
    bool is_dated = values[FROM] != NULL || values[UNTIL] != NULL;
    if (is_dated && values[REMOVED] != NULL) {
        return options_complain(&program,
                                "--remove-station cannot be combined with --from or --until");
    }
    char why[CTL_WHY_SIZE] = "";
    if (hub_mark_check(values[OPTION_DB], loading.what, why, sizeof why) != OK) {
        return ctl_fail(&program, "%s", why);
    }
    int wrong = dated_take_span(publishing, values[FROM], values[UNTIL], &span);
    bool is_new = !is_dated && !ctl_has_database(values[OPTION_DB]);
    if (wrong == EXIT_SUCCESS && !is_new) {
        wrong = publishing_open(publishing, values[OPTION_DB], CTL_MUST_EXIST);
    }
    wrong = wrong != EXIT_SUCCESS ? wrong : read_files(publishing, &loading);
    if (wrong == EXIT_SUCCESS && is_new) {
        return load_anew(publishing, values[OPTION_DB], &loading);
    }
    wrong = wrong != EXIT_SUCCESS ? wrong
                                  : check_removed(store_catalogue(publishing->ctl.store), &loading);
    if (wrong == EXIT_SUCCESS) {
        wrong = kept_check(publishing, dir, loading.rows, loading.n, values[REMOVED]);
    }
    if (wrong != EXIT_SUCCESS) {
        return wrong;
    }
    enum published_loss loss =
        published_check(publishing, loading.rows, loading.n,
                        span.last != 0 ? PUBLISHED_FOR_SOME_DAYS : PUBLISHED_FOR_GOOD);
    if (loss != PUBLISHED_STAYS) {
        return publishing_fail(
            publishing,
            SAY(publishing, loss == PUBLISHED_EARLY ? MSG_LOAD_TOO_EARLY : MSG_LOAD_WOULD_UNDO,
                dir));
    }
    return is_dated ? dated_load(publishing, dir, loading.rows, loading.n, span)
                    : load_rows(publishing, dir, loading.rows, loading.n, loading.source);
}

int ctl_load(int argc, char **argv)
{
    const char *values[LEN] = {NULL};
    const char *arguments[2];
    struct publishing publishing;
    enum options_result parsed = options_parse(&program, argc, argv, values, arguments);
    if (parsed != OPTIONS_OK) {
        return parsed == OPTIONS_DONE ? EXIT_SUCCESS : EXIT_USAGE;
    }
    int exit_status = publishing_init(&publishing, &program, values);
    if (exit_status == EXIT_SUCCESS) {
        exit_status = load(&publishing, arguments[0], values);
    }
    publishing_fini(&publishing);
    return exit_status;
}
