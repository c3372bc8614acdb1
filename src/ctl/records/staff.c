/* staff: who signs in at terminals and at the counter's page. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/str.h"
#include "base/utf8.h"
#include "core/content/catalogue/catalogue.h"
#include "core/crypto/member.h"
#include "core/domain/member_name.h"
#include "core/domain/phone.h"
#include "core/staff/account.h"
#include "core/staff/former_post.h"
#include "core/staff/member.h"
#include "core/staff/unconfirmed.h"
#include "ctl/common/ctl.h"
#include "features/notifications/staff_phone.h"
#include "features/roster/mentions.h"

enum { DB, ID, NAME, ROLE, STATION, ALL_STATIONS, GRIDS, EDITS, PHONE, LEN };

static const struct program_option options[LEN] = {
    [DB] = {"--db", "PATH", "the hub's database", OPTION_REQUIRED},
    [ID] = {"--id", "ID", "the staff member's id: a-z, 0-9 and -", OPTION_OPTIONAL},
    [NAME] = {"--name", "TEXT", "the name shown to visitors: a surname and a form of address",
              OPTION_OPTIONAL},
    [ROLE] = {"--role", "ROLE", "greeter, officer, head, warden or viewer", OPTION_OPTIONAL},
    [STATION] = {"--station", "ID",
                 "the station where the staff member works (default: the only station)",
                 OPTION_OPTIONAL},
    [ALL_STATIONS] = {"--all-stations", NULL,
                      "the staff member works at all stations, also future ones", OPTION_OPTIONAL},
    [GRIDS] = {"--grids", "IDS",
               "the grids whose requests the staff member handles, separated by spaces",
               OPTION_OPTIONAL},
    [EDITS] = {"--edits", "yes|no", "whether the account may change screens and events",
               OPTION_OPTIONAL},
    [PHONE] = {"--phone", "NUMBER", "the number that the hub texts and calls; none removes it",
               OPTION_OPTIONAL},
};
static const struct program program = {
    .name = "yizhanctl staff",
    .translate = ctl_translate,
    .purpose =
        "Lists staff accounts. add creates an account, renew replaces a lost badge or a "
        "forgotten PIN,\n"
        "change sets the name, role, station or grids and keeps the badge, phone changes the staff "
        "member's\nphone number, and end closes an account. After a restore that may have lost changes, confirm lets\n"
        "the account --id, or every account, read records again.",
    .options = options,
    .options_len = LEN,
    .arguments = "list|add|change|renew|phone|confirm|end",
    .arguments_min = 1,
    .arguments_max = 1,
};

static int list(struct ctl *ctl, const char *station)
{
    struct arena arena = {0};
    struct member *members = NULL;
    size_t n = member_list_all(ctl->store, station != NULL ? station : "", &arena, &members);
    for (size_t i = 0; i < n; i++) {
        const struct member *member = &members[i];
        printf("%s %s, %s of %s%s%s%s%s%s\n", member->id, member->name,
               member_role_word(member->role),
               member->station[0] != '\0' ? member->station : "every station",
               member->grids[0] != '\0' ? ", grids " : "", member->grids,
               member->editing == EDITING_BY_ROLE ? ""
               : member_may_publish(member)       ? ", may change screens and events"
                                                  : ", may not change screens and events",
               staff_phone_is_known(ctl->store, member->id) ? ", has a phone number" : "",
               !member->is_active                   ? ", ended"
               : unconfirmed_is(ctl->store, member) ? ", unconfirmed"
                                                    : "");
    }
    if (n == 0) {
        ctl_say("nobody can sign in\n");
    }
    arena_fini(&arena);
    return EXIT_SUCCESS;
}

static bool id_is_good(const char *id)
{
    size_t len = strlen(id);
    return len > 0 && len <= CONTENT_NAME_MAX &&
           strspn(id, "abcdefghijklmnopqrstuvwxyz0123456789-") == len;
}

/* 0, or the exit status after a sentence. */
static int take_words(const char *const *values, struct member *out)
{
    if (values[NAME] != NULL &&
        (!utf8_is_valid(values[NAME], strlen(values[NAME])) ||
         !ctl_copy_words(out->name, sizeof out->name, values[NAME], false) ||
         !member_name_is_valid(out->name))) {
        return options_complain(&program,
                                "--name: expected a name of at most %d characters in UTF-8",
                                MEMBER_NAME_CHARACTERS);
    }
    if (values[ROLE] != NULL) {
        int role = member_role_parse(values[ROLE]);
        if (role < 0) {
            return options_complain(
                &program, "“%s”: expected greeter, officer, head, warden or viewer", values[ROLE]);
        }
        out->role = (enum member_role)role;
    }
    if (values[ALL_STATIONS] != NULL && values[STATION] != NULL) {
        return options_complain(&program, "give either --station or --all-stations");
    }
    if (values[ALL_STATIONS] != NULL) {
        out->station[0] = '\0';
    }
    if (values[STATION] != NULL &&
        (values[STATION][0] == '\0' ||
         !str_copy(out->station, sizeof out->station, values[STATION]))) {
        return options_complain(&program, "“%s” is not a valid station id", values[STATION]);
    }
    if (values[GRIDS] != NULL &&
        !ctl_copy_words(out->grids, sizeof out->grids, values[GRIDS], false)) {
        return options_complain(&program, "--grids: expected ids of at most %d bytes in total",
                                MEMBER_GRIDS_SIZE - 1);
    }
    const char *edits = values[EDITS];
    if (edits != NULL && !str_equal(edits, "yes") && !str_equal(edits, "no")) {
        return options_complain(&program, "--edits: expected yes or no");
    }
    if (edits != NULL && !account_set_editing(out, str_equal(edits, "yes"))) {
        return options_complain(&program, "--edits: only a greeter or an officer has this choice");
    }
    return EXIT_SUCCESS;
}

static int explain(struct ctl *ctl, const struct account_change *change, enum admin_refusal refusal)
{
    char grid[CONTENT_ID_SIZE];
    struct member known;
    const struct member *wanted = change->wanted;
    if (refusal == ADMIN_EXISTS && member_find_any(ctl->store, wanted->id, &known)) {
        return ctl_fail(&program,
                        "the account %s already exists, for %s; to replace a lost badge, use "
                        "yizhanctl staff renew",
                        wanted->id, known.name);
    }
    if (refusal == ADMIN_WARDEN_APART) {
        return ctl_fail(
            &program, "a warden or viewer keeps that role, and staff cannot get it; use a new id");
    }
    if (refusal == ADMIN_WARDEN_STATION) {
        return ctl_fail(&program, "a warden belongs to one station; give --station");
    }
    if (refusal == ADMIN_UNKNOWN_STATION) {
        return ctl_fail(&program, "the current content has no station “%s”", wanted->station);
    }
    if (refusal == ADMIN_UNKNOWN_GRID && account_find_bad_grid(ctl->store, change, grid)) {
        return ctl_fail(&program, "the current content has no grid “%s”", grid);
    }
    return ctl_fail(&program, "not accepted: %s", admin_refusal_word(refusal));
}

static int submit(struct ctl *ctl, enum account_action action, const struct member *wanted)
{
    struct account_change change = {.action = action, .wanted = wanted};
    enum admin_refusal refusal;
    enum status status = account_submit(ctl->store, &change, &refusal);
    if (status != OK) {
        return ctl_fail(&program, "the database cannot be written: %s", status_text(status));
    }
    return refusal == ADMIN_ALLOWED ? EXIT_SUCCESS : explain(ctl, &change, refusal);
}

static int issue_badge(struct ctl *ctl, enum account_action action, struct member *member)
{
    char code[BADGE_CODE_SIZE], pin[PIN_SIZE];
    enum status status = account_make_badge(&ctl->env, &member_cost_real, member, code, pin);
    int exit_status = status == OK ? submit(ctl, action, member)
                                   : ctl_fail(&program, "the account's keys cannot be created: %s",
                                              status_text(status));
    if (exit_status == EXIT_SUCCESS) {
        ctl_say("%s signs in with badge and PIN\n"
                "print on the badge, as text and as QR code or Code 128:\n    %s\n"
                "tell %s alone, to be kept apart from the badge:\n    %s\n"
                "neither is stored anywhere: a lost one is renewed with “yizhanctl staff renew”\n",
                member->name, code, member->name, pin);
    }
    keys_wipe(code, sizeof code);
    keys_wipe(pin, sizeof pin);
    return exit_status;
}

static int add(struct ctl *ctl, const char *const *values)
{
    struct member member = {0};
    if (values[NAME] == NULL || values[ROLE] == NULL) {
        return options_complain(&program, "add needs --name TEXT and --role ROLE");
    }
    if (values[STATION] == NULL && values[ALL_STATIONS] == NULL) {
        const struct catalogue *catalogue = store_catalogue(ctl->store);
        if (catalogue == NULL || catalogue->stations_len != 1) {
            return options_complain(
                &program,
                "add needs --station ID or --all-stations, unless there is exactly one station");
        }
        (void)str_copy(member.station, sizeof member.station, catalogue->stations[0].id);
    }
    (void)str_copy(member.id, sizeof member.id, values[ID]);
    int exit_status = take_words(values, &member);
    return exit_status == EXIT_SUCCESS ? issue_badge(ctl, ACCOUNT_ADD, &member) : exit_status;
}

/* Lists what is out of date now that the account has left a post. */
static void print_review(struct ctl *ctl, const char *id)
{
    struct arena arena = {0};
    struct mention_search search = {ctl->store, &arena, ctl_lang_of_locale(),
                                    ctl->env.wall(ctl->env.ctx), ""};
    const struct mention *first =
        store_catalogue(ctl->store) != NULL ? mentions_list(&search, id) : NULL;
    size_t n = 0;
    for (const struct mention *one = first; one != NULL; one = one->next) {
        if (one->is_stale && n++ == 0) {
            ctl_say(
                "a manager should review these on the staff web page, under Posts and hand-overs:\n");
        }
        if (one->is_stale) {
            printf("    %s\n        %s\n", one->label, one->line);
        }
    }
    arena_fini(&arena);
}

static int change_or_renew(struct ctl *ctl, const char *const *values, enum account_action action)
{
    struct member member, before;
    if (!member_find_any(ctl->store, values[ID], &member)) {
        return ctl_fail(&program, "there is no staff account %s", values[ID]);
    }
    before = member;
    if (!member.is_active) {
        return ctl_fail(
            &program,
            "the account of %s is closed; to give %s a new account: yizhanctl staff "
            "add --db %s --id %s --name NAME --role %s %s%s",
            member.name, member.name, values[DB], values[ID], member_role_word(member.role),
            member.station[0] != '\0' ? "--station " : "--all-stations", member.station);
    }
    int exit_status = take_words(values, &member);
    if (exit_status == EXIT_SUCCESS) {
        exit_status = action == ACCOUNT_RENEW ? issue_badge(ctl, action, &member)
                                              : submit(ctl, action, &member);
    }
    if (exit_status == EXIT_SUCCESS) {
        ctl_say("%s\n", action == ACCOUNT_RENEW
                            ? "an offline kiosk still accepts the old badge until it reconnects"
                            : "the account is changed, and keeps its badge and PIN");
    }
    if (exit_status == EXIT_SUCCESS && member_leaves_matters(&before, &member)) {
        ctl_say("other staff can now take the open requests that %s had taken\n", member.name);
    }
    if (exit_status == EXIT_SUCCESS && former_post_differs(&before, &member)) {
        print_review(ctl, member.id);
    }
    return exit_status;
}

static int end(struct ctl *ctl, const char *id)
{
    struct member member;
    if (!member_find_any(ctl->store, id, &member) || !member.is_active) {
        return ctl_fail(&program, "there is no active staff account %s", id);
    }
    int exit_status = submit(ctl, ACCOUNT_END, &member);
    if (exit_status == EXIT_SUCCESS) {
        ctl_say("%s can no longer sign in; other staff can now take the open requests that %s had "
                "taken\n",
                member.name, member.name);
        print_review(ctl, id);
    }
    return exit_status;
}

static int set_phone(struct ctl *ctl, const char *id, const char *phone)
{
    struct member member;
    struct verdict verdict;
    bool removes = str_equal(phone, "none");
    if (!member_find_any(ctl->store, id, &member) || !member.is_active) {
        return ctl_fail(&program, "there is no active staff account %s", id);
    }
    enum status status = staff_phone_set(ctl->store, id, removes ? "" : phone, &verdict);
    if (status != OK || verdict.code != VERDICT_ACCEPTED) {
        return ctl_fail(&program, "the phone number was not saved: %s",
                        status == ERR_NOT_FOUND
                            ? "start the hub once, then use yizhanctl staff phone"
                        : status != OK ? status_text(status)
                                       : reason_word(verdict.reason));
    }
    ctl_say("the phone number of %s is %s\n", member.name, removes ? "removed" : "saved");
    return EXIT_SUCCESS;
}

static int confirm(struct ctl *ctl, const char *id)
{
    struct arena arena = {0};
    struct member *all = NULL;
    size_t n = unconfirmed_list_accounts(ctl->store, &arena, &all);
    enum status status = OK;
    bool is_known = id == NULL;
    for (size_t i = 0; i < n && status == OK; i++) {
        bool is_meant = id == NULL || str_equal(id, all[i].id);
        is_known = is_known || is_meant;
        if (is_meant && unconfirmed_is(ctl->store, &all[i]) &&
            (status = unconfirmed_set(ctl->store, &all[i], false)) == OK) {
            ctl_say("%s can read records again\n", all[i].name);
        }
    }
    arena_fini(&arena);
    if (status != OK) {
        return ctl_fail(&program, "the database cannot be written: %s", status_text(status));
    }
    return is_known ? EXIT_SUCCESS : ctl_fail(&program, "there is no active staff account %s", id);
}

static int run(struct ctl *ctl, const char *word, const char *const *values)
{
    if (str_equal(word, "list")) {
        return list(ctl, values[STATION]);
    }
    if (str_equal(word, "confirm")) {
        return confirm(ctl, values[ID]);
    }
    if (str_equal(word, "end")) {
        return end(ctl, values[ID]);
    }
    int exit_status = str_equal(word, "add")      ? add(ctl, values)
                      : str_equal(word, "renew")  ? change_or_renew(ctl, values, ACCOUNT_RENEW)
                      : str_equal(word, "change") ? change_or_renew(ctl, values, ACCOUNT_CHANGE)
                                                  : EXIT_SUCCESS;
    return exit_status == EXIT_SUCCESS && values[PHONE] != NULL
               ? set_phone(ctl, values[ID], values[PHONE])
               : exit_status;
}

int ctl_staff(int argc, char **argv)
{
    static const char *const words[] = {"list",  "add",     "change", "renew",
                                        "phone", "confirm", "end"};
    const char *values[LEN] = {NULL};
    const char *arguments[2];
    struct ctl ctl = {0};
    size_t what = 0;
    enum options_result parsed = options_parse(&program, argc, argv, values, arguments);
    if (parsed != OPTIONS_OK) {
        return parsed == OPTIONS_DONE ? EXIT_SUCCESS : EXIT_USAGE;
    }
    while (what < sizeof words / sizeof words[0] && !str_equal(arguments[0], words[what])) {
        what++;
    }
    if (what == sizeof words / sizeof words[0]) {
        return options_complain(&program,
                                "“%s”: expected list, add, change, renew, phone, confirm or end",
                                arguments[0]);
    }
    bool is_for_all = str_equal(words[what], "confirm") && values[ID] == NULL;
    if (what > 0 && !is_for_all && (values[ID] == NULL || !id_is_good(values[ID]))) {
        return options_complain(&program,
                                "%s needs --id ID, made of a-z, 0-9 and -, at most %d characters",
                                words[what], CONTENT_NAME_MAX);
    }
    if (values[PHONE] != NULL
            ? !str_equal(values[PHONE], "none") && !phone_is_national(values[PHONE])
            : str_equal(words[what], "phone")) {
        return options_complain(
            &program,
            "--phone: expected a whole phone number in China, with its area code, or none");
    }
    int exit_status = ctl_open(&ctl, &program, values[DB], CTL_MUST_EXIST,
                               what == 0 ? STORE_READ_ONLY : STORE_READ_WRITE);
    if (exit_status == EXIT_SUCCESS) {
        exit_status = run(&ctl, words[what], values);
    }
    ctl_close(&ctl);
    return exit_status;
}
