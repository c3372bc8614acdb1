/* The page that merges two duplicate entries of the register of residents. It shows them side by
 * side, and where they disagree, the clerk says which is right. */
#include <jansson.h>

#include "base/str.h"
#include "core/i18n/msg/care.h"
#include "core/i18n/msg/register.h"
#include "core/i18n/say.h"
#include "features/care/file.h"
#include "features/register/pages.h"
#include "features/register/parts.h"
#include "features/residents/details.h"
#include "features/residents/pages.h"

struct pair {
    struct ledger_call *call;
    struct entry kept, duplicate;
};

static bool has_open_file(struct ledger_call *call, const struct entry *entry)
{
    struct care_file file;
    return care_file_find(call->store, entry->person->id, &file) && !file.is_over;
}

/* Decrypts both register entries and decides which is kept: the one with an open care file, because
 * its resident number is on the printed papers, or else the older one. */
static bool find_pair(struct ledger_call *call, const char *const ids[2], struct pair *out)
{
    struct entry one, other;
    if (!register_open(call, ids[0], &one) || !register_open(call, ids[1], &other) ||
        one.person->number == other.person->number) {
        return false;
    }
    bool has_file = has_open_file(call, &one);
    bool is_kept = has_file != has_open_file(call, &other)
                       ? has_file
                       : one.person->number < other.person->number;
    *out = (struct pair){call, is_kept ? one : other, is_kept ? other : one};
    return true;
}

/* ---- the questions ---- */

static struct ledger_option make_option(struct ledger_call *call, const struct entry *entry,
                                        const char *words)
{
    return (struct ledger_option){.id = LP(call, "%d", (int)entry->person->number),
                                  .label = words,
                                  .line =
                                      people_number_words(entry->person, call->lang, call->arena)};
}

/* Asks which entry has the right value, and returns that entry. Until the clerk answers, it returns
 * the kept one. */
static const struct entry *ask(const struct pair *pair, const char *name, const char *label,
                               const char *of_kept, const char *of_duplicate)
{
    struct ledger_call *call = pair->call;
    const struct ledger_option options[] = {make_option(call, &pair->kept, of_kept),
                                            make_option(call, &pair->duplicate, of_duplicate)};
    const char *chosen = ledger_field(
        call, (struct ledger_field){.kind = LEDGER_FIELD_ONE,
                                    .name = name,
                                    .label = say(call, MSG_REGISTER_WHICH, label),
                                    .options = options,
                                    .options_len = sizeof options / sizeof options[0]});
    return str_equal(chosen, options[1].id) ? &pair->duplicate : &pair->kept;
}

static const char *word_detail(struct ledger_call *call, const struct entry *entry,
                               enum detail detail)
{
    return detail_words(entry->details, detail, call->catalogue, call->lang, call->arena);
}

static bool disagree(const struct pair *pair, enum detail detail)
{
    const char *one = detail_get(pair->kept.details, detail),
               *other = detail_get(pair->duplicate.details, detail);
    if (detail == DETAIL_BORN) {
        return !str_starts(one, other) && !str_starts(other, one);
    }
    return detail != DETAIL_CLASSES && one[0] != '\0' && other[0] != '\0' && !str_equal(one, other);
}

static const char *say_contact(struct ledger_call *call, const struct entry *entry)
{
    const struct person_details *details = entry->details;
    return LP(call, "%s%s%s", details->contact,
              details->contact[0] != '\0' && details->contact_phone[0] != '\0' ? " " : "",
              details->contact_phone);
}

/* Asks the clerk about each detail on which the two entries disagree, and returns the merged
 * details. One emergency contact's name is never combined with another's phone number. */
static struct person_details ask_details(const struct pair *pair)
{
    struct ledger_call *call = pair->call;
    const struct entry *kept = &pair->kept, *duplicate = &pair->duplicate;
    struct person_details details = *duplicate->details;
    details_add(&details, kept->details, call->arena);
    for (enum detail detail = 0; detail < DETAIL_CONTACT; detail++) {
        if (disagree(pair, detail)) {
            const struct entry *right =
                ask(pair, detail_word(detail), detail_label(detail, call->lang),
                    word_detail(call, kept, detail), word_detail(call, duplicate, detail));
            detail_set(&details, detail, detail_get(right->details, detail));
        }
    }
    if (disagree(pair, DETAIL_CONTACT) || disagree(pair, DETAIL_CONTACT_PHONE)) {
        const struct entry *right = ask(pair, "contact", say(call, MSG_PEOPLE_CONTACT),
                                        say_contact(call, kept), say_contact(call, duplicate));
        details.contact = right->details->contact;
        details.contact_phone = right->details->contact_phone;
    }
    return details;
}

static const struct entry *ask_home(const struct pair *pair)
{
    struct ledger_call *call = pair->call;
    const char *one = pick_address(call, &pair->kept),
               *other = pick_address(call, &pair->duplicate);
    return str_equal(one, other) ? &pair->kept
                                 : ask(pair, "address", say(call, MSG_PEOPLE_ADDRESS), one, other);
}

static enum person_state ask_state(const struct pair *pair)
{
    struct ledger_call *call = pair->call;
    enum person_state one = pair->kept.person->state, other = pair->duplicate.person->state;
    return one == other
               ? one
               : ask(pair, "state", say(call, MSG_REGISTER_WHERE_NOW),
                     people_state_words(one, call->lang), people_state_words(other, call->lang))
                     ->person->state;
}

/* ---- the page ---- */

static const char *say_file(struct ledger_call *call, const struct person *person)
{
    struct care_file file;
    if (!care_file_find(call->store, person->id, &file) || file.is_over) {
        return say(call, MSG_REGISTER_NO_FILE);
    }
    return file.steward[0] != '\0'
               ? say(call, MSG_REGISTER_FILE_OF, ledger_member_name(call, file.steward))
               : say(call, MSG_RESIDENT_HAS_FILE);
}

static void add_entry(struct ledger_call *call, const struct entry *entry)
{
    const struct person *person = entry->person;
    instant seen_at = register_find_last_visit(call, person->id);
    ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                           .id = LP(call, "person.%d", (int)person->number),
                                           .label = entry->details->name,
                                           .go = LP(call, PEOPLE_TO_RESIDENT "/%s", person->id),
                                           .is_personal = true});
    ledger_value(call, LN(call, person->number));
    ledger_value(call, word_detail(call, entry, DETAIL_SEX));
    ledger_value(call, entry->details->born);
    ledger_value(call, pick_address(call, entry));
    ledger_value(call, entry->details->phone);
    ledger_value(call, word_detail(call, entry, DETAIL_CLASSES));
    ledger_value(call, say_file(call, person));
    ledger_value(call, seen_at != 0 ? text_date_year(call->arena, call->lang, seen_at) : nullptr);
}

static void add_comparison(const struct pair *pair)
{
    static const enum msg columns[] = {
        MSG_PEOPLE_NAME,    MSG_RESIDENT_NUMBER, MSG_PEOPLE_SEX,
        MSG_PEOPLE_BORN,    MSG_PEOPLE_ADDRESS,  MSG_PEOPLE_PHONE,
        MSG_PEOPLE_CLASSES, MSG_CARE_FILES,      MSG_RESIDENT_LAST_VISIT};
    struct ledger_call *call = pair->call;
    for (size_t i = 0; i < sizeof columns / sizeof columns[0]; i++) {
        ledger_column(call, say(call, columns[i]));
    }
    add_entry(call, &pair->kept);
    add_entry(call, &pair->duplicate);
    bool has_two = has_open_file(call, &pair->duplicate);
    ledger_note(call, OUTLINE_CAUTION, say(call, MSG_REGISTER_MERGE_FINAL),
                LP(call, "%s%s%s", say(call, MSG_REGISTER_MERGE_LINE, pair->kept.person->number),
                   has_two ? " " : "", has_two ? say(call, MSG_REGISTER_MERGE_FILES) : ""));
}

static const struct ledger_deed *ask_all(const struct pair *pair)
{
    struct ledger_call *call = pair->call;
    const struct person *kept = pair->kept.person, *duplicate = pair->duplicate.person;
    struct person_details details = ask_details(pair);
    const struct entry *home = ask_home(pair);
    enum person_state state = ask_state(pair);
    details.unit = home->details->unit;
    details.room = home->details->room;
    json_t *body = register_make_body(home->person);
    json_object_set_new(body, "person", json_string(kept->id));
    json_object_set_new(body, "version", json_integer(kept->version));
    json_object_set_new(body, "merge", json_string(duplicate->id));
    json_object_set_new(body, "merge_version", json_integer(duplicate->version));
    /* The resident's state is put into the op even if it does not change, because undoing a care
     * visit recomputes that state from the log of ops. */
    json_object_set_new(body, "state", json_string(person_state_word(state)));
    return pick_save(call, body, &details, LP(call, PEOPLE_TO_RESIDENT "/%s", kept->id),
                     say(call, MSG_REGISTER_MERGED));
}

bool register_show_merge(struct ledger_call *call)
{
    struct ledger_ticks ticks = {call->args + 1, 2};
    struct pair pair;
    if (call->args[1][0] == '\0') {
        ticks = ledger_ticks(call);
    }
    ledger_title(call, say(call, MSG_REGISTER_MERGE_TITLE), nullptr);
    call->page.up = "people";
    if (ticks.n != 2 || !find_pair(call, ticks.ids, &pair)) {
        ledger_note(call, OUTLINE_INFO,
                    say(call, ticks.n != 2 ? MSG_REGISTER_TICK_TWO : MSG_REGISTER_PAIR_GONE),
                    nullptr);
        return true;
    }
    ledger_form(call, MSG_REGISTER_MERGE_TITLE,
                LP(call, "people/merge/%s/%s", pair.kept.person->id, pair.duplicate.person->id));
    add_comparison(&pair);
    ledger_submit(call, "people.merge", say(call, MSG_REGISTER_MERGE), ask_all(&pair));
    ledger_add(call, (struct outline_part){.kind = OUTLINE_TOOL,
                                           .id = "people.apart",
                                           .label = say(call, MSG_REGISTER_APART),
                                           .deed = register_tell_apart(
                                               call, &pair.duplicate, pair.kept.person, "people")});
    return true;
}
