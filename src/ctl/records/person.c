/* yizhanctl person copies or erases a person's data without the staff web page, for example at a
 * kiosk without a hub. */
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/i18n/msg/privacy.h"
#include "core/i18n/say.h"
#include "core/staff/access.h"
#include "core/staff/administration.h"
#include "core/staff/member.h"
#include "core/staff/station_choice.h"
#include "ctl/common/sealed.h"
#include "features/data_rights/copy.h"
#include "features/data_rights/erase.h"
#include "features/residents/people.h"

enum { DB, BY, KEY, LANG, COPY, ERASE, KEEP, LEN, MARK_LEN = 8 };

static const struct program_option options[LEN] = {
    {"--db", "PATH", "the hub's database", OPTION_REQUIRED},
    {"--by", "STAFF", "the id of the manager who answers the request", OPTION_REQUIRED},
    {"--key", "FILE", "the hub's key file (default: PATH.key)", OPTION_OPTIONAL},
    CTL_OPTION_LANG,
    {"--copy", "MARKS", "print these records, without photos and recordings", OPTION_OPTIONAL},
    {"--erase", "MARKS", "erase these records for good", OPTION_OPTIONAL},
    {"--keep-devices", "NUMBERS", "with --erase: keep these devices, and detach only the others",
     OPTION_OPTIONAL}};
static const struct program program = {
    .name = "yizhanctl person",
    .translate = ctl_translate,
    .purpose =
        "Lists the records about one person, each with a mark. WHO is a phone number, a "
        "ticket number, a\nfull name or a resident's id. MARKS and NUMBERS have commas between them.",
    .options = options,
    .options_len = LEN,
    .arguments = "WHO",
    .arguments_min = 1,
    .arguments_max = 1};

static void print_record(struct ledger_call *call, const struct rights_record *record)
{
    const char *fate = text_word(call->lang, "rights_fate", rights_fate_word(record->fate));
    const char *notes[] = {record->whose == WHOSE_UNSURE ? say(call, MSG_RIGHTS_UNSURE) : nullptr,
                           record->whose == WHOSE_OTHERS ? say(call, MSG_RIGHTS_OTHERS) : nullptr,
                           record->is_confidential ? say(call, MSG_RIGHTS_SECRET_HELP) : nullptr,
                           record->is_posted ? say(call, MSG_RIGHTS_POSTED) : nullptr, fate};
    printf("%.*s  %s  %s%s  %s\n", MARK_LEN, record->id, rights_record_label(call, record),
           record->name, record->salutation, record->ticket);
    for (size_t i = 0; i < sizeof notes / sizeof notes[0]; i++) {
        if (notes[i] != nullptr) {
            printf("          %s\n", notes[i]);
        }
    }
    for (size_t i = 0; i < record->devices_len; i++) {
        printf("          %s\n            --keep-devices %s: %s\n            %s: %s\n",
               record->devices[i].label, record->devices[i].code, record->devices[i].if_kept,
               say(call, MSG_RIGHTS_DEVICE_DETACH), say(call, MSG_RIGHTS_DEVICE_DETACH_LINE));
    }
}

static void print_list(struct ledger_call *call, const struct rights_found *found)
{
    static const enum msg stays[] = {MSG_RIGHTS_STAYS_LOG, MSG_RIGHTS_STAYS_AUDIT,
                                     MSG_RIGHTS_STAYS_MARKS, MSG_RIGHTS_STAYS_BACKUPS,
                                     MSG_RIGHTS_STAYS_OUTSIDE};
    for (size_t i = 0; i < found->n; i++) {
        print_record(call, &found->records[i]);
    }
    if (found->n == 0) {
        puts(say(call, MSG_RIGHTS_NONE));
    }
    for (size_t i = 0; i < found->residents_len; i++) {
        const struct rights_resident *one = &found->residents[i];
        printf("%s %s %s\n",
               say(call, one->is_as_contact ? MSG_RIGHTS_AS_CONTACT : MSG_RIGHTS_IN_REGISTER),
               one->name, one->id);
    }
    if (found->elsewhere[0] != '\0') {
        puts(say(call, MSG_RIGHTS_ELSEWHERE, found->elsewhere));
    }
    printf("\n%s\n", say(call, MSG_RIGHTS_STAYS));
    for (size_t i = 0; i < sizeof stays / sizeof stays[0]; i++) {
        printf("- %s\n", say(call, stays[i]));
    }
}

/* Selects the found records whose marks, the first MARK_LEN characters of their ids, are in the
 * comma-separated list. Returns false if a mark belongs to no record. */
static bool choose(struct rights_found *found, const char *marks)
{
    size_t asked = 1, n = 0;
    for (const char *at = marks; *at != '\0'; at++) {
        asked += *at == ',';
    }
    for (size_t i = 0; i < found->n; i++) {
        char mark[MARK_LEN + 1];
        (void)snprintf(mark, sizeof mark, "%.*s", MARK_LEN, found->records[i].id);
        found->records[i].is_chosen = strstr(marks, mark) != nullptr;
        n += found->records[i].is_chosen;
    }
    return n == asked;
}

/* Marks the resident's devices whose codes are in the comma-separated list `numbers` as to be kept.
 * Returns false if one is not a device of the chosen resident, whose record is `first`. */
static bool keep_devices(struct ledger_call *call, struct rights_record *first, const char *numbers)
{
    for (const char *at = numbers; at != nullptr && *at != '\0';) {
        size_t len = strcspn(at, ",");
        bool is_known = false;
        for (size_t i = 0; first->is_chosen && i < first->devices_len; i++) {
            if (str_equal(first->devices[i].code, arena_strndup(call->arena, at, len))) {
                is_known = first->devices[i].is_kept = true;
            }
        }
        if (!is_known) {
            return false;
        }
        at += len + (at[len] == ',');
    }
    return true;
}

static int copy(struct ledger_call *call, const struct rights_found *found)
{
    struct buf readings = {};
    rights_put_readings(call, found, &readings);
    enum status status = rights_record_readings(call->store, &readings);
    buf_fini(&readings);
    if (status != OK) {
        return ctl_fail(&program, "the copy cannot be recorded: %s", status_text(status));
    }
    printf("%s\n%s\n", say(call, MSG_RIGHTS_COPY_TITLE), rights_copy_heading(call));
    for (const struct rights_record *one = found->records; one < found->records + found->n; one++) {
        struct rights_line *lines = nullptr;
        if (!one->is_chosen) {
            continue;
        }
        printf("\n%s\n", rights_record_label(call, one));
        for (size_t i = 0, n = rights_copy_record(call, one, &lines); i < n; i++) {
            printf("  %s: %s\n", lines[i].label,
                   lines[i].medium == MEDIUM_TEXT ? lines[i].text : "…");
        }
    }
    printf("\n%s\n", say(call, MSG_RIGHTS_COPY_FOOT));
    return EXIT_SUCCESS;
}

static int erase(struct ledger_call *call, const struct rights_found *found)
{
    struct buf plan = {};
    struct rights_erased erased = {};
    rights_put_plan(found, &plan);
    enum status status = store_begin(call->store);
    if (status == OK) {
        status = rights_erase(call->store, call->member->id, call->station, plan.data, &erased);
        if (status == OK) {
            status = store_commit(call->store);
        } else {
            store_rollback(call->store);
        }
    }
    buf_fini(&plan);
    if (status != OK) {
        return ctl_fail(&program, "nothing was erased: %s",
                        status == ERR_CONFLICT ? "one of the records cannot be erased yet"
                                               : status_text(status));
    }
    puts(say(call, MSG_RIGHTS_DONE, erased.records));
    if (erased.unended > 0) {
        puts(say(call, MSG_RIGHTS_UNENDED, erased.unended));
    }
    for (size_t i = 0; i < found->records[0].devices_len; i++) {
        const char *detached = rights_tell_detached(call, found->records[0].devices[i].id);
        if (detached != nullptr) {
            puts(detached);
        }
    }
    return EXIT_SUCCESS;
}

static int list(struct ledger_call *call, const struct rights_found *found)
{
    struct access access;
    access_describe_reading(call->member->id, call->station, "rights",
                            &(struct access_shown){.n = 0}, &access);
    enum status status = access_record(call->store, &access);
    if (status != OK) {
        return ctl_fail(&program, "the look cannot be recorded: %s", status_text(status));
    }
    print_list(call, found);
    return EXIT_SUCCESS;
}

static int answer(struct ledger_call *call, const char *const *values, const char *who)
{
    struct person person;
    struct rights_found found;
    struct rights_subject subject = rights_subject_parse(who, call->arena);
    call->station = call->member->station[0] != '\0'
                        ? call->member->station
                        : station_find_oldest(call->store, call->catalogue)->id;
    if (people_find(call->store, who, &person)) {
        subject = (struct rights_subject){who, "", "", ""};
        call->station = LP(call, "%s", person.station);
    }
    if (!admin_may(call->member, call->station)) {
        return ctl_fail(&program, "%s is no manager of station %s", values[BY], call->station);
    }
    enum status status = rights_find(call, &contact_cost_real, &subject, &found);
    if (status != OK) {
        return ctl_fail(&program, "the records cannot be searched: %s", status_text(status));
    }
    const char *marks = values[COPY] != nullptr ? values[COPY] : values[ERASE];
    if (marks == nullptr) {
        return list(call, &found);
    }
    if (!choose(&found, marks)) {
        return ctl_fail(&program, "“%s”: expected marks from this person's list", marks);
    }
    if (!keep_devices(call, found.records, values[KEEP])) {
        return ctl_fail(&program, "“%s”: expected numbers of the chosen resident's devices",
                        values[KEEP]);
    }
    return values[COPY] != nullptr ? copy(call, &found) : erase(call, &found);
}

static int open_and_answer(struct ctl *ctl, const char *const *values, const char *who,
                           enum lang lang)
{
    char recorded[META_VALUE_MAX] = "", beside[PATH_MAX], why[CTL_WHY_SIZE];
    struct hub_keys keys;
    SCOPED_WIPE(keys);
    struct member member;
    SCOPED_SECRET_ARENA arena = {};
    struct ledger_call call = {ctl->store,
                               &keys,
                               &member,
                               ctl->env.wall(ctl->env.ctx),
                               lang,
                               &arena,
                               .catalogue = store_catalogue(ctl->store)};
    if (!member_find(ctl->store, values[BY], &member)) {
        return ctl_fail(&program, "no staff member has the id %s", values[BY]);
    }
    if (!store_meta_get(ctl->store, "hub_key", recorded, sizeof recorded) ||
        call.catalogue == nullptr || call.catalogue->stations_len == 0) {
        return ctl_fail(&program, "%s has no keys or no station yet", values[DB]);
    }
    place_name_file(beside, values[DB], ".key");
    if (hub_data_keys(values[KEY] != nullptr ? values[KEY] : beside, recorded, &ctl->env, &keys,
                      why, sizeof why) != OK) {
        return ctl_fail(&program, "%s", why);
    }
    return answer(&call, values, who);
}

int ctl_person(int argc, char **argv)
{
    const char *values[LEN] = {}, *arguments[2];
    struct ctl ctl;
    enum lang lang = LANG_ZH;
    enum options_result parsed = options_parse(&program, argc, argv, values, arguments);
    if (parsed != OPTIONS_OK) {
        return parsed == OPTIONS_DONE ? EXIT_SUCCESS : EXIT_USAGE;
    }
    if (values[COPY] != nullptr && values[ERASE] != nullptr) {
        return options_complain(&program, "expected either --copy or --erase");
    }
    if (values[KEEP] != nullptr && values[ERASE] == nullptr) {
        return options_complain(&program, "expected --erase with --keep-devices");
    }
    int wrong = ctl_take_lang(&program, values[LANG], &lang);
    if (wrong == 0) {
        wrong = ctl_open(&ctl, &program, values[DB], CTL_MUST_EXIST, STORE_READ_WRITE);
    }
    if (wrong == 0) {
        wrong = open_and_answer(&ctl, values, arguments[0], lang);
        ctl_close(&ctl);
    }
    return wrong;
}
