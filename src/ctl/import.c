/* import. */
#include <limits.h>
#include <stdlib.h>

#include "base/file.h"
#include "core/content/catalogue/catalogue.h"
#include "core/spreadsheet/spreadsheet.h"
#include "ctl/publishing.h"
#include "ctl/sealed.h"
#include "features/residents/import.h"

enum { DB, STATION, KEY, LANG, YES, DRY, LEN, LINES_MOST = 200 };

static const struct program_option options[LEN] = {
    {"--db", "PATH", "the hub's database", OPTION_REQUIRED},
    {"--station", "ID", "the station that the table belongs to", OPTION_REQUIRED},
    {"--key", "FILE", "the hub's key file (default: PATH.key)", OPTION_OPTIONAL},
    CTL_OPTION_LANG,
    {"--yes", NULL, "do not ask for confirmation (asked only in an interactive shell)",
     OPTION_OPTIONAL},
    {"--dry-run", NULL, "show what would change, but change nothing", OPTION_OPTIONAL}};
static const struct program program = {
    .name = "yizhanctl import",
    .purpose = "Imports a table (xlsx or CSV) of residents, buildings, past events or figures, and "
               "shows what\n"
               "changes. If any cell is invalid, nothing is imported.",
    .options = options,
    .options_len = LEN,
    .arguments = "FILE",
    .arguments_min = 1,
    .arguments_max = 1};

/* To compare the table with what is sealed. */
static int open_keys(struct publishing *run, const char *const *values, struct hub_keys *out)
{
    char recorded[META_VALUE_MAX], beside[PATH_MAX], why[CTL_WHY_SIZE];
    place_name_file(beside, values[DB], ".key");
    if (!store_meta_get(run->ctl.store, "hub_key", recorded, sizeof recorded)) {
        return ctl_fail(&program, "%s has no keys yet: start its hub once", values[DB]);
    }
    return hub_data_keys(values[KEY] != NULL ? values[KEY] : beside, recorded, &run->ctl.env, out,
                         why, sizeof why) == OK
               ? EXIT_SUCCESS
               : ctl_fail(&program, "%s", why);
}

static void print_plan(struct publishing *run, const struct import_plan *plan)
{
    struct outline outline = import_outline(plan, run->lang, LINES_MOST, &run->arena);
    for (const struct outline_part *part = outline.parts; part < outline.parts + outline.n;
         part++) {
        printf("%s%s%s%s\n", part->kind == OUTLINE_ROW ? "  " : "", part->label,
               part->line != NULL ? "  " : "", part->line != NULL ? part->line : "");
    }
}

/* The question was asked while nothing was locked, so the plan is made again. */
static int carry_out(struct publishing *run, const struct import_request *request, uint64_t digest)
{
    enum status status = store_begin(request->store);
    if (status == OK) {
        struct import_plan plan = import_plan(request, &run->arena);
        status = plan.digest == digest ? import_carry_out(request, &plan) : ERR_CONFLICT;
        if (status == OK) {
            status = store_commit(request->store);
        } else {
            store_rollback(request->store);
        }
    }
    if (status != OK) {
        return ctl_fail(
            &program, "%s (%s)",
            SAY_PLAIN(run, status == ERR_CONFLICT ? MSG_IMPORT_MEANWHILE : MSG_IMPORT_FAILED),
            status_text(status));
    }
    printf("%s\n", SAY_PLAIN(run, MSG_IMPORT_DONE));
    return EXIT_SUCCESS;
}

static int import(struct publishing *run, const char *path, const char *station,
                  const struct hub_keys *keys)
{
    struct import_request request = {
        .store = run->ctl.store, .keys = keys, .station = station, .lang = run->lang};
    const struct catalogue *catalogue = store_catalogue(run->ctl.store);
    char *bytes = NULL;
    if (catalogue == NULL || catalogue_find_station(catalogue, station) == NULL) {
        return options_complain(&program, "--station %s: there is no such station", station);
    }
    enum status status = file_read(&run->arena, path, SPREADSHEET_FILE_MAX, &bytes, &request.len);
    if (status != OK) {
        return ctl_fail(&program, "%s: %s", path,
                        status == ERR_LIMIT ? SAY_PLAIN(run, MSG_IMPORT_TOO_LARGE)
                                            : status_text(status));
    }
    request.bytes = bytes;
    struct import_plan plan = import_plan(&request, &run->arena);
    print_plan(run, &plan);
    if (!import_is_due(&plan) || run->is_dry) {
        return plan.lines[IMPORT_MISTAKE].n > 0 ? EXIT_FAILED : EXIT_SUCCESS;
    }
    int wrong = publishing_ask(run, SAY_PLAIN(run, MSG_IMPORT_ASK));
    return wrong != EXIT_SUCCESS ? wrong : carry_out(run, &request, plan.digest);
}

int ctl_import(int argc, char **argv)
{
    const char *values[LEN] = {NULL}, *arguments[2];
    struct publishing run;
    struct hub_keys keys;
    enum options_result parsed = options_parse(&program, argc, argv, values, arguments);
    if (parsed != OPTIONS_OK) {
        return parsed == OPTIONS_DONE ? EXIT_SUCCESS : EXIT_USAGE;
    }
    const char *shared[OPTIONS_SHARED] = {[OPTION_DB] = values[DB],
                                          [OPTION_LANG] = values[LANG],
                                          [OPTION_YES] = values[YES],
                                          [OPTION_DRY] = values[DRY]};
    int wrong = publishing_init(&run, &program, shared);
    wrong = wrong != EXIT_SUCCESS ? wrong : publishing_open(&run, values[DB], CTL_MUST_EXIST);
    wrong = wrong != EXIT_SUCCESS ? wrong : open_keys(&run, values, &keys);
    wrong = wrong != EXIT_SUCCESS ? wrong : import(&run, arguments[0], values[STATION], &keys);
    keys_wipe(&keys, sizeof keys);
    arena_wipe(&run.arena);
    publishing_fini(&run);
    return wrong;
}
