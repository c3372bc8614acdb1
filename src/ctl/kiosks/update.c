#include "ctl/kiosks/update.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/file.h"
#include "base/str.h"
#include "base/version.h"
#include "core/i18n/msg/devices.h"
#include "core/i18n/say.h"
#include "core/i18n/text.h"
#include "core/store/ops/fleet.h"
#include "ctl/common/ctl.h"
#include "features/updates/offers.h"

enum { DB, FIRST, ALL, FORCE, LANG, OPTIONS_LEN };

static const struct program_option options[OPTIONS_LEN] = {
    [DB] = {"--db", "PATH", "the hub's database", OPTION_REQUIRED},
    [FIRST] = {"--first", "KIOSK,KIOSK", "with add: offer the update only to these kiosks",
               OPTION_OPTIONAL},
    [ALL] = {"--all", nullptr, "with add: offer the update to all kiosks at once", OPTION_OPTIONAL},
    [FORCE] = {"--force", nullptr, "with release: do so even if a first kiosk has not installed it",
               OPTION_OPTIONAL},
    [LANG] = CTL_OPTION_LANG,
};

static const struct program program = {
    .name = "yizhanctl update",
    .translate = ctl_translate,
    .purpose = "Offers kiosks an update. add takes a .update file from ./yizhan package, release "
               "offers all kiosks what the first ones have installed, and withdraw deletes a "
               "version from the hub. list shows which kiosk has which version.",
    .options = options,
    .options_len = OPTIONS_LEN,
    .arguments = "[list|add|release|withdraw] [FILE or VERSION]",
    .arguments_max = 2};

struct job {
    struct ctl ctl;
    struct arena arena;
    enum lang lang;
    const char *values[OPTIONS_LEN];
    const char *argument; /* the file or the version, or NULL */
    const char *warnings; /* printed once the change is stored */
};

#define FAIL(job, ...) ctl_fail(&program, "%s", say(job, __VA_ARGS__))

struct tally {
    struct store *store;
    const struct update *update;
    int chosen, installed;
};

static void count_kiosk(void *ctx, const struct fleet_status *status)
{
    struct tally *tally = ctx;
    struct vitals vitals;
    struct update offered;
    if (status->kiosk.is_active && vitals_read(tally->store, status->kiosk.id, &vitals) &&
        update_find_for(tally->store, status->kiosk.id, vitals.platform, &offered) &&
        str_equal(offered.id, tally->update->id)) {
        tally->chosen++;
        tally->installed += update_find_state(&offered, &vitals) == UPDATE_INSTALLED;
    }
}

/* ---- list ---- */

static void print_kiosk(void *ctx, const struct fleet_status *status)
{
    struct job *job = ctx;
    struct vitals vitals = {.version = "-"};
    const char *id = status->kiosk.id;
    if (!status->kiosk.is_active) {
        return;
    }
    (void)vitals_read(job->ctl.store, id, &vitals);
    printf("%-14s %-22s %-15s %s", id, vitals.version,
           vitals.platform[0] != '\0' ? vitals.platform : "-",
           update_describe_kiosk(job->ctl.store, &job->arena, job->lang, id, &vitals));
    ctl_print_kiosk_name(&job->ctl, id);
}

static int list(struct job *job)
{
    struct update *updates = nullptr;
    size_t n = update_list(job->ctl.store, &job->arena, &updates);
    for (size_t i = 0; i < n; i++) {
        struct tally tally = {.store = job->ctl.store, .update = &updates[i]};
        fleet_each(job->ctl.store, count_kiosk, &tally);
        enum msg audience = tally.chosen == 0 ? MSG_UPDATE_FOR_NOBODY : MSG_UPDATE_FOR_FIRST;
        if (updates[i].is_for_all) {
            audience = MSG_UPDATE_FOR_ALL;
        }
        puts(say(job, audience, updates[i].version, updates[i].platform));
    }
    if (n == 0) {
        puts(text_get(job->lang, MSG_UPDATE_NONE));
    }
    fleet_each(job->ctl.store, print_kiosk, job);
    return store_failures(job->ctl.store) == 0 ? EXIT_SUCCESS
                                               : ctl_fail(&program, "the database cannot be read");
}

/* ---- add ---- */

static int choose_first(struct job *job, const struct update *update)
{
    struct store *store = job->ctl.store;
    for (const char *at = job->values[FIRST];; at++) {
        struct kiosk_row kiosk;
        struct vitals vitals;
        const char *id = arena_strndup(&job->arena, at, strcspn(at, ","));
        if (!query_kiosk(store, id, &kiosk) || !kiosk.is_active) {
            return FAIL(job, MSG_UPDATE_NO_KIOSK, id);
        }
        if (!vitals_read(store, id, &vitals) || vitals.platform[0] == '\0') {
            return FAIL(job, MSG_UPDATE_PROGRESS, id, text_get(job->lang, MSG_UPDATE_BY_HAND));
        }
        if (!str_equal(vitals.platform, update->platform)) {
            return FAIL(job, MSG_UPDATE_OTHER_PLATFORM, id, vitals.platform, update->platform);
        }
        update_choose_first(store, update, id);
        at += strlen(id);
        if (*at == '\0') {
            return EXIT_SUCCESS;
        }
    }
}

/* Returns a sort key made from the major and minor number of a version string, or 0 for a version
 * of another form. */
static int64_t rank_release(const char *version)
{
    char *rest = nullptr;
    int64_t major = (uint16_t)strtol(version, &rest, 10);
    return *rest == '.' ? major << 16 | (uint16_t)strtol(rest + 1, nullptr, 10) : 0;
}

/* Returns whether `version` is newer than `other`. If their major and minor numbers are equal, the
 * commit times after the "+" decide, which sort as text. */
static bool is_newer(const char *version, const char *other)
{
    if (rank_release(version) != rank_release(other)) {
        return rank_release(version) > rank_release(other);
    }
    const char *its_time = strchr(version, '+'), *other_time = strchr(other, '+');
    return its_time != nullptr && other_time != nullptr && strcmp(its_time, other_time) > 0;
}

/* Adds a warning for each newer update on offer that `update` is about to replace. */
static void note_newer_offers(struct job *job, const struct update *update)
{
    struct update *offers = nullptr;
    for (size_t i = 0, n = update_list(job->ctl.store, &job->arena, &offers); i < n; i++) {
        if (str_equal(offers[i].platform, update->platform) &&
            is_newer(offers[i].version, update->version) &&
            (job->values[FIRST] == nullptr || !offers[i].is_for_all)) {
            job->warnings = arena_printf(
                &job->arena,
                "%s%s: warning: %s has replaced the newer offer %s for %s; kiosks that have the "
                "newer version keep it; to offer it again, add its file again\n",
                job->warnings, program.name, update->version, offers[i].version, update->platform);
        }
    }
}

static int add(struct job *job)
{
    struct update update;
    char *bytes = nullptr;
    size_t len = 0;
    enum status status = file_read(&job->arena, job->argument, UPDATE_FILE_MAX, &bytes, &len);
    if (status != OK) {
        return FAIL(job, MSG_UPDATE_UNREADABLE, job->argument, status_text(status));
    }
    status = update_file_describe(&job->ctl.env, bytes, len, &update);
    if (status != OK) {
        return status == ERR_PARSE ? FAIL(job, MSG_UPDATE_NOT_AN_UPDATE, job->argument)
                                   : FAIL(job, MSG_UPDATE_FILE_DAMAGED, job->argument);
    }
    /* An update that is newer than the hub is refused, because a kiosk with newer software would
     * deliver only alarms to this hub (core/fleet/level.h). */
    if (rank_release(update.version) > rank_release(version_text)) {
        return FAIL(job, MSG_UPDATE_HUB_OLDER, version_text);
    }
    note_newer_offers(job, &update);
    update_add(job->ctl.store, &update, bytes);
    if (store_failures(job->ctl.store) != 0) {
        /* The error is left to the commit, which will fail and print the reason. */
        return EXIT_SUCCESS;
    }
    if (job->values[FIRST] != nullptr) {
        return choose_first(job, &update);
    }
    update_release(job->ctl.store, &update);
    return EXIT_SUCCESS;
}

/* ---- release and withdraw ---- */

static int release(struct job *job)
{
    struct update *updates = nullptr;
    bool is_found = false;
    for (size_t i = 0, n = update_list(job->ctl.store, &job->arena, &updates); i < n; i++) {
        const struct update *update = &updates[i];
        struct tally tally = {.store = job->ctl.store, .update = update};
        if (update->is_for_all ||
            (job->argument != nullptr && !str_equal(update->version, job->argument))) {
            continue;
        }
        fleet_each(job->ctl.store, count_kiosk, &tally);
        if (job->values[FORCE] == nullptr &&
            (tally.chosen == 0 || tally.installed < tally.chosen)) {
            return FAIL(job, MSG_UPDATE_NOT_PROVEN, update->version, update->platform);
        }
        note_newer_offers(job, update);
        update_release(job->ctl.store, update);
        is_found = true;
    }
    return is_found ? EXIT_SUCCESS
                    : ctl_fail(&program, "%s", text_get(job->lang, MSG_UPDATE_NOTHING_TO_RELEASE));
}

static int withdraw(struct job *job)
{
    struct update *updates = nullptr;
    bool is_found = false;
    for (size_t i = 0, n = update_list(job->ctl.store, &job->arena, &updates); i < n; i++) {
        if (str_equal(updates[i].version, job->argument)) {
            update_withdraw(job->ctl.store, &updates[i]);
            is_found = true;
        }
    }
    return is_found ? EXIT_SUCCESS : FAIL(job, MSG_UPDATE_NO_VERSION, job->argument);
}

/* ---- the command ---- */

static int change_and_list(struct job *job, int (*change)(struct job *job))
{
    enum status status = store_begin(job->ctl.store);
    int exit_status = status == OK ? change(job) : EXIT_SUCCESS;
    if (exit_status != EXIT_SUCCESS) {
        store_rollback(job->ctl.store);
        return exit_status;
    }
    status = status == OK ? store_commit(job->ctl.store) : status;
    if (status != OK) {
        return ctl_fail(&program, "the database cannot be written: %s", status_text(status));
    }
    (void)ctl_tell("%s", job->warnings);
    return list(job);
}

/* Returns what is wrong with the command line, or NULL. */
static const char *check_arguments(const struct job *job, int (*action)(struct job *job))
{
    int audiences = (job->values[FIRST] != nullptr) + (job->values[ALL] != nullptr);
    if (action == nullptr) {
        return "expected list, add, release or withdraw";
    }
    if (action == add && (job->argument == nullptr || audiences != 1)) {
        return "add needs a .update file, and either --first KIOSK,KIOSK or --all";
    }
    if (action != add && audiences > 0) {
        return "--first and --all are only for add";
    }
    if (action != release && job->values[FORCE] != nullptr) {
        return "--force is only for release";
    }
    if (action == withdraw && job->argument == nullptr) {
        return "withdraw needs a version";
    }
    return action == list && job->argument != nullptr ? "list takes no argument" : nullptr;
}

int ctl_update(int argc, char **argv)
{
    struct job job = {.warnings = ""};
    const char *arguments[3] = {};
    enum options_result parsed = options_parse(&program, argc, argv, job.values, arguments);
    if (parsed != OPTIONS_OK) {
        return parsed == OPTIONS_DONE ? EXIT_SUCCESS : EXIT_USAGE;
    }
    const char *name = arguments[0] != nullptr ? arguments[0] : "list";
    int (*action)(struct job *) = nullptr;
    if (str_equal(name, "list")) {
        action = list;
    } else if (str_equal(name, "add")) {
        action = add;
    } else if (str_equal(name, "release")) {
        action = release;
    } else if (str_equal(name, "withdraw")) {
        action = withdraw;
    }
    job.argument = arguments[1];
    const char *mistake = check_arguments(&job, action);
    if (mistake != nullptr) {
        return options_complain(&program, "%s", mistake);
    }
    if (ctl_take_lang(&program, job.values[LANG], &job.lang) != EXIT_SUCCESS) {
        return EXIT_USAGE;
    }
    int exit_status = ctl_open(&job.ctl, &program, job.values[DB], CTL_MUST_EXIST,
                               action == list ? STORE_READ_ONLY : STORE_READ_WRITE);
    if (exit_status == EXIT_SUCCESS) {
        exit_status = action == list ? list(&job) : change_and_list(&job, action);
    }
    ctl_close(&job.ctl);
    arena_fini(&job.arena);
    return exit_status;
}
