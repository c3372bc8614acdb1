#include "ctl/content/publishing.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

#include "base/str.h"
#include "base/utf8.h"
#include "core/crypto/env_real.h"
#include "core/i18n/msg/content_checks.h"
#include "core/i18n/msg/ctl.h"
#include "core/i18n/msg/editor.h"

/* What fits a window beside the question. */
enum { CHANGES_MOST = 20 };

int publishing_init(struct publishing *publishing, const struct program *program,
                    const char *const *values)
{
    char name[MEMBER_NAME_SIZE];
    const char *by = values[OPTION_BY];
    struct env *env = &publishing->ctl.env;
    *publishing = (struct publishing){.program = program,
                                      .is_dry = values[OPTION_DRY] != NULL,
                                      .replaces = values[OPTION_REPLACE] != NULL};
    publishing->asks = values[OPTION_YES] == NULL && !publishing->is_dry &&
                       isatty(STDIN_FILENO) != 0 && isatty(STDOUT_FILENO) != 0;
    if (by != NULL && (!utf8_is_valid(by, strlen(by)) ||
                       !ctl_copy_words(name, sizeof name, by, false) || name[0] == '\0')) {
        return options_complain(program, "--by: expected a staff member's id");
    }
    publishing->by = by != NULL ? arena_strdup(&publishing->arena, name) : NULL;
    if (env_real_init(env) != OK) {
        return ctl_fail(program, "the crypto library cannot be initialised");
    }
    publishing->now = env->wall(env->ctx);
    int wrong = ctl_take_lang(program, values[OPTION_LANG], &publishing->lang);
    return wrong != EXIT_SUCCESS ? wrong : ctl_check_path(program, values[OPTION_DB]);
}

int publishing_open(struct publishing *publishing, const char *db_path, enum ctl_presence presence)
{
    struct ctl *ctl = &publishing->ctl;
    int wrong = ctl_open(ctl, publishing->program, db_path, presence, STORE_READ_WRITE);
    if (wrong == EXIT_SUCCESS) {
        publishing->revision = revision_in_force(ctl->store);
        ctl_warn_of_stranger(ctl, publishing->program, publishing->by, publishing->lang);
    }
    return wrong;
}

int publishing_open_to_read(struct publishing *publishing, const struct program *program,
                            const char *db_path, const char *lang)
{
    const char *values[OPTIONS_SHARED] = {[OPTION_DB] = db_path, [OPTION_LANG] = lang};
    int wrong = publishing_init(publishing, program, values);
    return wrong != EXIT_SUCCESS
               ? wrong
               : ctl_open(&publishing->ctl, program, db_path, CTL_MUST_EXIST, STORE_READ_ONLY);
}

void publishing_fini(struct publishing *publishing)
{
    arena_fini(&publishing->arena);
    ctl_close(&publishing->ctl);
}

int publishing_fail(const struct publishing *publishing, const char *sentence)
{
    fflush(stdout); /* it comes last, also where both go into one file */
    return ctl_fail(publishing->program, "%s", sentence);
}

/* A Chinese input method may be on. */
static bool is_yes(const char *answer)
{
    return strcasecmp(answer, "y") == 0 || strcasecmp(answer, "yes") == 0 ||
           str_equal(answer, text_get(LANG_ZH, MSG_EDIT_YES));
}

int publishing_ask(struct publishing *publishing, const char *question)
{
    char answer[64] = "", word[sizeof answer] = "";
    if (!publishing->asks) {
        return EXIT_SUCCESS;
    }
    printf("%s ", question);
    fflush(stdout);
    if (fgets(answer, sizeof answer, stdin) == NULL) {
        printf("\n");
    }
    utf8_tidy_typed(answer);
    return sscanf(answer, "%63s", word) == 1 && is_yes(word)
               ? EXIT_SUCCESS
               : publishing_fail(publishing, SAY_PLAIN(publishing, MSG_LOAD_DECLINED));
}

/* ---- trying and doing ---- */

static int fail_to_store(struct publishing *publishing, enum status status)
{
    return publishing_fail(publishing, SAY(publishing, MSG_LOAD_NOT_STORED, status_text(status)));
}

static int fail_meanwhile(struct publishing *publishing, enum msg msg)
{
    return publishing_fail(publishing, SAY_PLAIN(publishing, msg));
}

/* Who was asked has agreed to a change of what was in force then. */
static int begin(struct publishing *publishing)
{
    enum status status = store_begin(publishing->ctl.store);
    if (status != OK) {
        return fail_to_store(publishing, status);
    }
    if (publishing->asks && revision_in_force(publishing->ctl.store) != publishing->revision) {
        store_rollback(publishing->ctl.store);
        return fail_meanwhile(publishing, MSG_LOAD_MEANWHILE);
    }
    return EXIT_SUCCESS;
}

struct trial {
    const char *changes, *parties, *dangling;
    bool is_first, revises;
};

/* The trial of a later change begins at once, to show its content. Only the real dates show whom it
 * concerns. */
static int try_on_its_dates(struct publishing *publishing, const struct deed *deed,
                            struct parties *out)
{
    int wrong = begin(publishing);
    if (wrong == EXIT_SUCCESS) {
        wrong = deed->run(publishing, deed->ctx, false);
        *out = telling_read_parties(publishing);
        store_rollback(publishing->ctl.store);
    }
    return wrong;
}

static int try_out(struct publishing *publishing, const struct deed *deed, struct trial *out)
{
    struct store *store = publishing->ctl.store;
    int wrong = begin(publishing);
    if (wrong != EXIT_SUCCESS) {
        return wrong;
    }
    int64_t revision = revision_in_force(store);
    json_t *before = telling_read_copy(publishing);
    struct parties told = telling_read_parties(publishing);
    wrong = deed->run(publishing, deed->ctx, true);
    json_t *after = telling_read_copy(publishing);
    struct parties to_tell = telling_read_parties(publishing);
    out->is_first = revision == 0;
    out->revises = revision_in_force(store) != revision;
    store_rollback(store);

    out->changes = telling_differences(publishing, before, after,
                                       publishing->is_dry ? SIZE_MAX : CHANGES_MOST);
    out->dangling = dangling_describe(publishing, before, after);
    if (wrong == EXIT_SUCCESS && deed->starts_at != 0) {
        wrong = try_on_its_dates(publishing, deed, &to_tell);
    }
    json_object_update_missing(after, before); /* what is gone has a name, too */
    out->parties = telling_parties(publishing, after, told, to_tell);
    json_decref(before);
    json_decref(after);
    return wrong;
}

static void print_trial(struct publishing *publishing, const struct deed *deed,
                        const struct trial *trial)
{
    if (deed->heading != NULL) {
        printf("%s\n", deed->heading);
    }
    if (trial->changes[0] != '\0') {
        printf("%s\n%s", SAY_PLAIN(publishing, MSG_LOAD_CHANGES), trial->changes);
    }
    if (trial->parties[0] != '\0') {
        printf("%s\n%s", SAY_PLAIN(publishing, MSG_LOAD_WHOM), trial->parties);
    } else if (trial->revises && !trial->is_first) {
        printf("%s\n", SAY_PLAIN(publishing, MSG_LOAD_NOBODY));
    }
    if (trial->dangling[0] != '\0') {
        printf("%s\n%s", SAY_PLAIN(publishing, MSG_DANGLING_HEADING), trial->dangling);
    }
}

/* Somebody may have booked while the question stood. */
static int confirm(struct publishing *publishing, const struct deed *deed, const struct trial *told)
{
    struct trial again = {"", "", "", false, false};
    int wrong = publishing_ask(publishing, SAY_PLAIN(publishing, MSG_LOAD_ASK));
    wrong = wrong != EXIT_SUCCESS ? wrong : try_out(publishing, deed, &again);
    if (wrong == EXIT_SUCCESS && !str_equal(again.changes, told->changes)) {
        return fail_meanwhile(publishing, MSG_LOAD_MEANWHILE);
    }
    if (wrong == EXIT_SUCCESS && !str_equal(again.parties, told->parties)) {
        return fail_meanwhile(publishing, MSG_LOAD_BOOKED_MEANWHILE);
    }
    return wrong;
}

int publishing_carry_out(struct publishing *publishing, const struct deed *deed)
{
    struct trial trial = {"", "", "", false, false};
    int wrong = try_out(publishing, deed, &trial);
    if (wrong != EXIT_SUCCESS) {
        return wrong;
    }
    bool is_news = trial.revises || deed->heading != NULL;
    print_trial(publishing, deed, &trial);
    if (publishing->is_dry) {
        printf("%s\n", SAY_PLAIN(publishing, is_news ? MSG_LOAD_DRY : MSG_LOAD_DRY_SAME));
        return EXIT_SUCCESS;
    }
    wrong = publishing->asks && is_news ? confirm(publishing, deed, &trial) : EXIT_SUCCESS;
    wrong = wrong != EXIT_SUCCESS ? wrong : begin(publishing);
    if (wrong != EXIT_SUCCESS) {
        return wrong;
    }
    wrong = deed->run(publishing, deed->ctx, false);
    if (wrong != EXIT_SUCCESS) {
        store_rollback(publishing->ctl.store);
        return wrong;
    }
    enum status status = store_commit(publishing->ctl.store);
    return status == OK ? EXIT_SUCCESS : fail_to_store(publishing, status);
}

void publishing_print_slips(struct publishing *publishing)
{
    struct change_row *rows = NULL;
    bool has_changed =
        change_list_all(publishing->ctl.store, publishing->now, &rows) > 0 && rows[0].was_at != 0;
    free(rows);
    if (has_changed) {
        printf("%s\n", SAY_PLAIN(publishing, MSG_LOAD_SLIPS));
    }
}
