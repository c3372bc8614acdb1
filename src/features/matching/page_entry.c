/* Entering an offer or a job, accepting one that was handed in, and correcting one: a page of all
 * that it will say, from whose rows each is chosen or typed. */
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "base/utf8.h"
#include "core/domain/phone.h"
#include "core/i18n/consent.h"
#include "features/matching/pages.h"

enum { STEP = 7, NAME_MOST = 12, PHONE_MOST = 12 };

struct entry {
    struct offer offer; /* as it would be saved; its id is the source */
    bool is_handed_in, is_correction;
    const char *name, *phone;
    bool is_whole;
};

static const struct typed {
    const char *name;
    enum ledger_input_kind kind;
    int most;
    enum msg label, hint;
} typed[] = {
    {"what", LEDGER_TEXT, OFFER_WORDS_MOST, MSG_MATCHING_WHAT, MSG_MATCHING_PUBLIC},
    {"job", LEDGER_TEXT, OFFER_WORDS_MOST, MSG_MATCHING_JOB_WHAT, MSG_MATCHING_PUBLIC},
    {"employer", LEDGER_TEXT, OFFER_WORDS_MOST, MSG_MATCHING_EMPLOYER, MSG_MATCHING_PUBLIC},
    {"place", LEDGER_TEXT, OFFER_WORDS_MOST, MSG_MATCHING_PLACE, MSG_MATCHING_PUBLIC},
    {"pay", LEDGER_TEXT, OFFER_WORDS_MOST, MSG_MATCHING_PAY, MSG_MATCHING_PUBLIC},
    {"name", LEDGER_TEXT, NAME_MOST, MSG_MATCHING_NAME, MSG_MATCHING_SEALED},
    {"phone", LEDGER_PHONE, PHONE_MOST, MSG_MATCHING_PHONE, MSG_MATCHING_SEALED},
};
enum { WHAT, JOB, EMPLOYER, PLACE, PAY, NAME, PHONE, TYPED };

static const char *typed_or(struct ledger_call *call, int which, const char *before)
{
    const char *text = ledger_typed(call, typed[which].name);
    return text[0] != '\0' ? text : before;
}

/* What a form says at too great a length is typed anew. */
static struct text short_text(struct text text)
{
    return (struct text){utf8_count(text.zh) <= OFFER_WORDS_MOST ? text.zh : "",
                         strlen(text.en) <= 4 * (size_t)OFFER_WORDS_MOST ? text.en : ""};
}

static bool read_source(struct ledger_call *call, enum offer_sort sort, struct entry *entry)
{
    struct need_reader reader = matching_reader(call);
    struct need handed;
    const char *source = matching_arg(call, 2);
    const struct offer *old = offer_by_id(call->store, call->catalogue, source, call->arena);
    entry->offer = (struct offer){
        .id = source, .sort = sort, .what = {"", ""}, .employer = "", .place = "", .pay = ""};
    if (old != NULL) {
        entry->offer = *old;
        entry->is_correction = true;
        return old->until != 0 && old->sort == sort && str_equal(old->station, call->station);
    }
    if (need_find(&reader, source, &handed)) {
        entry->offer.what = short_text(handed.what);
        entry->is_handed_in = true;
        return !handed.is_closed && need_offering(&reader, handed.request->id) != NULL;
    }
    return source[0] == '\0';
}

static bool read_entry(struct ledger_call *call, struct entry *entry)
{
    enum offer_sort sort = OFFER_RESOURCE;
    struct offer *offer = &entry->offer;
    if (!offer_sort_parse(call->args[1], &sort) || call->args[STEP - 1][0] == '\0' ||
        !read_source(call, sort, entry)) {
        return false;
    }
    const char *source = matching_arg(call, 2);
    ledger_form(call, MSG_MATCHING_FORM,
                source[0] != '\0' ? LP(call, "matching/%s/%s", call->args[1], source) : NULL);
    const char *what = typed_or(call, sort == OFFER_JOB ? JOB : WHAT, offer->what.zh);
    offer->what = str_equal(what, offer->what.zh) ? offer->what : (struct text){what, ""};
    offer->kinds = matching_arg(call, 3);
    offer->grids = matching_arg(call, 4);
    offer->times = matching_arg(call, 5);
    offer->partner = matching_arg(call, 6);
    offer->employer = typed_or(call, EMPLOYER, offer->employer);
    offer->place = typed_or(call, PLACE, offer->place);
    offer->pay = typed_or(call, PAY, offer->pay);
    entry->name = typed_or(call, NAME, "");
    entry->phone = typed_or(call, PHONE, "");
    entry->is_whole = true;
    return true;
}

static const char *value_of(const struct entry *entry, int which)
{
    const struct offer *offer = &entry->offer;
    const char *const all[TYPED] = {offer->what.zh, offer->what.zh, offer->employer, offer->place,
                                    offer->pay,     entry->name,    entry->phone};
    return all[which];
}

/* ---- steps ---- */

static void ask(struct ledger_call *call, const struct entry *entry, int which)
{
    ledger_title(call, LT(call, typed[which].label), LT(call, typed[which].hint));
    ledger_ask(call, (struct ledger_input){.kind = typed[which].kind,
                                           .name = typed[which].name,
                                           .text = value_of(entry, which),
                                           .most = typed[which].most,
                                           .then = matching_entry_path(call, &entry->offer)});
}

/* Each touch turns one round. */
static void choose_set(struct ledger_call *call, struct entry *entry, const char *of,
                       const char **set, enum msg label)
{
    const char *chosen = *set;
    struct matching_choice one;
    ledger_title(
        call, LT(call, label),
        LT(call, set == &entry->offer.kinds ? MSG_MATCHING_SEVERAL : MSG_MATCHING_SEVERAL_OR_ALL));
    ledger_add(call, (struct outline_part){.kind = OUTLINE_MAIN,
                                           .id = "entry.chosen",
                                           .icon = "check",
                                           .label = LT(call, MSG_MATCHING_CHOSEN),
                                           .go = call->page.up});
    for (size_t i = 0; (one = matching_choice(call, of, i)).id != NULL; i++) {
        bool is_chosen = id_set_has(chosen, one.id);
        *set = is_chosen ? id_set_without(call->arena, chosen, one.id)
                         : id_set_with(call->arena, chosen, one.id);
        const char *go = LP(call, "%s/%s", matching_entry_path(call, &entry->offer), of);
        bool has_room = strlen(*set) < OFFER_SET_SIZE && strlen(go) < LEDGER_PATH_SIZE;
        ledger_add(call, (struct outline_part){.kind = OUTLINE_TOOL,
                                               .id = LP(call, "choose.%s", one.id),
                                               .label = one.name,
                                               .state = is_chosen  ? OUTLINE_CHOSEN
                                                        : has_room ? OUTLINE_PLAIN
                                                                   : OUTLINE_DISABLED,
                                               .go = has_room ? go : call->page.path});
    }
}

static void choose_partner(struct ledger_call *call, struct entry *entry)
{
    const char *chosen = entry->offer.partner;
    struct matching_choice one = {"", LT(call, MSG_MATCHING_NEIGHBOUR)};
    ledger_title(call, LT(call, MSG_MATCHING_FROM), NULL);
    for (size_t i = 0; one.id != NULL; one = matching_choice(call, "partner", i++)) {
        entry->offer.partner = one.id;
        ledger_add(call, (struct outline_part){
                             .kind = OUTLINE_CHOICE,
                             .id = LP(call, "choose.%s", one.id[0] != '\0' ? one.id : "none"),
                             .label = one.name,
                             .state = str_equal(chosen, one.id) ? OUTLINE_CHOSEN : OUTLINE_PLAIN,
                             .go = matching_entry_path(call, &entry->offer)});
    }
}

static bool show_step(struct ledger_call *call, struct entry *entry, const char *step)
{
    for (int i = 0; i < TYPED; i++) {
        if (str_equal(step, typed[i].name)) {
            ask(call, entry, i);
            return true;
        }
    }
    if (str_equal(step, "kind")) {
        choose_set(call, entry, step, &entry->offer.kinds, MSG_MATCHING_KIND);
    } else if (str_equal(step, "grid")) {
        choose_set(call, entry, step, &entry->offer.grids, MSG_MATCHING_GRID);
    } else if (str_equal(step, "time")) {
        choose_set(call, entry, step, &entry->offer.times, MSG_MATCHING_TIME);
    } else if (str_equal(step, "partner")) {
        choose_partner(call, entry);
    }
    return call->page.outline.n > 0;
}

/* ---- all of it ---- */

/* value "": it is missing. */
static void add_row(struct ledger_call *call, struct entry *entry, const char *step, enum msg label,
                    const char *value)
{
    bool is_missing = value[0] == '\0';
    entry->is_whole = entry->is_whole && !is_missing;
    ledger_add(call, (struct outline_part){
                         .kind = OUTLINE_ROW,
                         .id = LP(call, "entry.%s", step),
                         .label = is_missing ? LT(call, label)
                                             : LF(call, MSG_MATCHING_PAIR, LT(call, label), value),
                         .tag = is_missing ? LT(call, MSG_MATCHING_TO_FILL) : NULL,
                         .tone = OUTLINE_CAUTION,
                         .is_personal = !is_missing &&
                                        (label == MSG_MATCHING_NAME || label == MSG_MATCHING_PHONE),
                         .go = LP(call, "%s/%s", call->page.path, step)});
}

static void add_typed(struct ledger_call *call, struct entry *entry, int which)
{
    add_row(call, entry, typed[which].name, typed[which].label, value_of(entry, which));
}

/* A partner has its phone in content. Name and phone are one envelope: both change, or neither. */
static void add_person(struct ledger_call *call, struct entry *entry)
{
    bool is_typed = entry->name[0] != '\0' || entry->phone[0] != '\0';
    const struct offer *old =
        offer_by_id(call->store, call->catalogue, entry->offer.id, call->arena);
    if (entry->is_handed_in || entry->offer.partner[0] != '\0') {
        entry->name = entry->phone = "";
    } else if (old != NULL && old->partner[0] == '\0' && !is_typed) {
        add_row(call, entry, typed[NAME].name, MSG_MATCHING_NAME, LT(call, MSG_MATCHING_AS_BEFORE));
    } else {
        add_typed(call, entry, NAME);
        add_typed(call, entry, PHONE);
        if (is_typed) {
            struct consent_facts consent = {.subject = CONSENT_OFFER,
                                            .erase_days = OFFER_ERASE_DAYS};
            ledger_note(call, OUTLINE_INFO, LT(call, MSG_STAFF_ASK_ALOUD),
                        consent_word_paragraph(&consent, call->lang, call->arena));
        }
        if (entry->phone[0] != '\0' && !phone_is_whole(entry->phone)) {
            entry->is_whole = false;
            ledger_note(call, OUTLINE_WRONG, LT(call, MSG_PEOPLE_BAD_PHONE), NULL);
        }
    }
}

static const struct ledger_deed *deed_of(struct ledger_call *call, const struct entry *entry)
{
    const struct offer *offer = &entry->offer;
    json_t *body =
        json_pack("{ssss}", "station", call->station, "sort", offer_sort_word(offer->sort));
    const char *const members[][2] = {
        {"what", offer->what.zh},      {"what_en", offer->what.en},
        {"kinds", offer->kinds},       {"grids", offer->grids},
        {"times", offer->times},       {"partner", offer->partner},
        {"employer", offer->employer}, {"place", offer->place},
        {"pay", offer->pay},           {entry->is_handed_in ? "ticket" : "op", offer->id}};
    for (size_t i = 0; i < sizeof members / sizeof members[0]; i++) {
        if (members[i][1][0] != '\0') {
            json_object_set_new(body, members[i][0], json_string(members[i][1]));
        }
    }
    struct ledger_deed *deed = ledger_deed(
        call, OP_OFFER_ENTER, body,
        entry->phone[0] != '\0' ? json_pack("{ssss}", "name", entry->name, "phone", entry->phone)
                                : NULL,
        LP(call, "matching/offer/%s", entry->is_correction ? offer->id : LEDGER_OP),
        LT(call, MSG_MATCHING_SAVED));
    deed->erase_days = OFFER_ERASE_DAYS;
    return deed;
}

static void add_rows(struct ledger_call *call, struct entry *entry)
{
    const struct offer *offer = &entry->offer;
    for (int i = JOB; offer->sort == OFFER_JOB && i <= PAY; i++) {
        add_typed(call, entry, i);
    }
    if (offer->sort != OFFER_JOB) {
        add_row(call, entry, typed[WHAT].name, MSG_MATCHING_WHAT, text_in(offer->what, call->lang));
        add_row(call, entry, "kind", MSG_MATCHING_KIND,
                matching_set_words(call, "kind", offer->kinds));
        add_row(call, entry, "grid", MSG_MATCHING_GRID,
                matching_set_words(call, "grid", offer->grids));
    }
    add_row(call, entry, "time", MSG_MATCHING_TIME,
            offer_when_words(offer, call->lang, call->arena));
    if (offer->sort != OFFER_JOB) {
        add_row(call, entry, "partner", MSG_MATCHING_FROM,
                offer_from_words(call->catalogue, offer, call->lang, call->arena));
    }
    add_person(call, entry);
    if (entry->is_handed_in) {
        matching_add_link(call, "entry.matter", "phone", LT(call, MSG_MATCHING_TO_MATTER),
                          LT(call, MSG_MATCHING_TO_MATTER_LINE),
                          LP(call, LEDGER_TO_MATTER "%s", offer->id));
    }
}

static void check_public_words(struct ledger_call *call, struct entry *entry)
{
    /* A form that was handed in may have given the English words. */
    bool has_phone = offer_words_have_phone(entry->offer.what.en, false);
    for (int i = JOB; i <= PAY; i++) {
        has_phone = has_phone || offer_words_have_phone(value_of(entry, i), i == PAY);
    }
    if (has_phone) {
        entry->is_whole = false;
        ledger_note(call, OUTLINE_WRONG, LT(call, MSG_REASON_OFFER_PHONE), NULL);
    }
}

bool matching_show_entry(struct ledger_call *call)
{
    static const enum msg titles[OFFER_SORT_COUNT] = {MSG_MATCHING_NEW_RESOURCE,
                                                      MSG_MATCHING_NEW_SKILL, MSG_MATCHING_NEW_JOB};
    struct entry entry = {0};
    if (!matching_may_edit(call) || !read_entry(call, &entry)) {
        return false;
    }
    if (call->args[STEP][0] != '\0') {
        return show_step(call, &entry, call->args[STEP]);
    }
    bool is_job = entry.offer.sort == OFFER_JOB;
    call->page.up = entry.is_handed_in    ? "matching/incoming"
                    : entry.is_correction ? LP(call, "matching/offer/%s", entry.offer.id)
                                          : matching_list_path(call, entry.offer.sort);
    ledger_title(call,
                 LT(call, entry.is_correction ? MSG_MATCHING_CHANGE : titles[entry.offer.sort]),
                 is_job               ? LT(call, MSG_MATCHING_JOB_CHECK)
                 : entry.is_handed_in ? LT(call, MSG_MATCHING_ACCEPT_LINE)
                                      : NULL);
    check_public_words(call, &entry);
    add_rows(call, &entry);
    if (entry.is_whole) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_MAIN,
                                               .id = "entry.save",
                                               .icon = "check",
                                               .label = LT(call, is_job ? MSG_MATCHING_JOB_SAVE
                                                                 : entry.is_correction
                                                                     ? MSG_MATCHING_SAVE_CHANGE
                                                                     : MSG_MATCHING_SAVE),
                                               .deed = deed_of(call, &entry)});
    }
    return true;
}
