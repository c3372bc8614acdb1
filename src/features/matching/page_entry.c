/* Entering an offer or a job, accepting one that was handed in, and correcting one. */
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "base/utf8.h"
#include "core/domain/phone.h"
#include "core/i18n/consent.h"
#include "core/i18n/msg/common.h"
#include "core/i18n/msg/neighbours.h"
#include "core/i18n/msg/register.h"
#include "core/i18n/msg/staff.h"
#include "features/matching/pages.h"

enum { ARG_PARTNER = 6, NAME_MOST = 12, PHONE_MOST = 12 };

struct entry {
    struct offer offer; /* as it would be saved; its id is the source */
    bool is_handed_in, is_correction;
    const char *name, *phone;
};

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
        return offer_may_enter(call->store, handed.ticket, handed.status.state) &&
               need_offering(&reader, handed.request->id) != NULL;
    }
    return source[0] == '\0';
}

/* The path says what the form begins with, unless it corrects an offer. */
static bool read_entry(struct ledger_call *call, struct entry *entry)
{
    enum offer_sort sort = OFFER_RESOURCE;
    struct offer *offer = &entry->offer;
    if (!offer_sort_parse(call->args[1], &sort) || call->args[ARG_PARTNER][0] == '\0' ||
        !read_source(call, sort, entry)) {
        return false;
    }
    const char *source = matching_arg(call, 2);
    ledger_form(call, MSG_MATCHING_FORM,
                source[0] != '\0' ? LP(call, "matching/%s/%s", call->args[1], source) : NULL);
    if (!entry->is_correction) {
        offer->kinds = matching_arg(call, 3);
        offer->grids = matching_arg(call, 4);
        offer->times = matching_arg(call, 5);
        offer->partner = matching_arg(call, ARG_PARTNER);
    }
    return true;
}

/* ---- fields ---- */

static const char *ask_public(struct ledger_call *call, const char *name, enum msg label,
                              const char *stored)
{
    const char *text =
        ledger_field(call, (struct ledger_field){.kind = LEDGER_FIELD_TEXT,
                                                 .name = name,
                                                 .label = LT(call, label),
                                                 .hint = LT(call, MSG_MATCHING_PUBLIC),
                                                 .stored = stored,
                                                 .most = OFFER_WORDS_MOST,
                                                 .width = 2});
    if (offer_words_have_phone(text, label == MSG_MATCHING_PAY)) {
        ledger_field_error(call, name, LT(call, MSG_REASON_OFFER_PHONE));
    }
    return text;
}

static void ask_what(struct ledger_call *call, struct offer *offer)
{
    bool is_job = offer->sort == OFFER_JOB;
    const char *name = is_job ? "job" : "what";
    const char *what =
        ask_public(call, name, is_job ? MSG_MATCHING_JOB_WHAT : MSG_MATCHING_WHAT, offer->what.zh);
    offer->what = str_equal(what, offer->what.zh) ? offer->what : (struct text){what, ""};
    /* A form that was handed in may have given the English words. */
    if (offer_words_have_phone(offer->what.en, false)) {
        ledger_field_error(call, name, LT(call, MSG_REASON_OFFER_PHONE));
    }
}

/* Returns a set (features/matching/content.h). */
static const char *ask_set(struct ledger_call *call, const char *of, enum msg label,
                           const char *hint, const char *set)
{
    struct matching_options options = matching_list_options(call, of);
    const char *stored = "", *chosen = "";
    if (options.n == 0) {
        return "";
    }
    for (size_t i = 0; i < options.n; i++) {
        if (id_set_has(set, options.all[i].id)) {
            stored = LP(call, "%s%s%s", stored, stored[0] != '\0' ? "," : "", options.all[i].id);
        }
    }
    const char *value =
        ledger_field(call, (struct ledger_field){.kind = LEDGER_FIELD_SEVERAL,
                                                 .name = of,
                                                 .label = LT(call, label),
                                                 .hint = hint,
                                                 .stored = stored,
                                                 .is_optional = label != MSG_MATCHING_KIND,
                                                 .options = options.all,
                                                 .options_len = options.n});
    for (size_t i = 0; i < options.n; i++) {
        if (ledger_value_has(value, options.all[i].id)) {
            chosen = id_set_with(call->arena, chosen, options.all[i].id);
        }
    }
    if (strlen(chosen) >= OFFER_SET_SIZE) {
        ledger_field_error(call, of, LT(call, MSG_MATCHING_TOO_MANY));
    }
    return chosen;
}

/* A kiosk asks, so that nobody has to type a name before a partner can be chosen. */
static const char *ask_partner(struct ledger_call *call, const struct offer *offer)
{
    bool is_asked = !call->is_browser && offer->id[0] == '\0' && offer->partner[0] == '\0';
    struct matching_options partners = matching_list_options(call, "partner");
    struct ledger_option *options = arena_array(call->arena, partners.n + 1, sizeof *options);
    if (partners.n == 0) {
        return "";
    }
    options[0] = (struct ledger_option){.id = "-", .label = LT(call, MSG_MATCHING_NEIGHBOUR)};
    memcpy(options + 1, partners.all, partners.n * sizeof *options);
    const char *id = ledger_field(
        call, (struct ledger_field){.kind = LEDGER_FIELD_ONE,
                                    .name = "partner",
                                    .label = LT(call, MSG_MATCHING_FROM),
                                    .stored = is_asked ? NULL : matching_step(offer->partner),
                                    .is_default = true,
                                    .refreshes = true,
                                    .is_menu = true,
                                    .options = options,
                                    .options_len = partners.n + 1});
    return str_equal(id, "-") ? "" : id;
}

/* Name and phone are one envelope: both change, or neither. With `has_old`, both may stay empty. */
static void ask_person(struct ledger_call *call, struct entry *entry, bool has_old)
{
    const char *hint = LT(call, has_old ? MSG_MATCHING_KEEPS_CONTACT : MSG_MATCHING_SEALED);
    entry->name = ledger_field(call, (struct ledger_field){.kind = LEDGER_FIELD_TEXT,
                                                           .name = "name",
                                                           .label = LT(call, MSG_MATCHING_NAME),
                                                           .hint = hint,
                                                           .most = NAME_MOST,
                                                           .is_optional = has_old});
    entry->phone = ledger_field(call, (struct ledger_field){.kind = LEDGER_FIELD_PHONE,
                                                            .name = "phone",
                                                            .label = LT(call, MSG_MATCHING_PHONE),
                                                            .most = PHONE_MOST,
                                                            .is_optional = has_old});
    if (has_old && (entry->name[0] == '\0') != (entry->phone[0] == '\0')) {
        ledger_field_error(call, entry->name[0] == '\0' ? "name" : "phone",
                           LT(call, MSG_MATCHING_BOTH));
    }
    if (entry->phone[0] != '\0' && !phone_is_whole(entry->phone)) {
        ledger_field_error(call, "phone", LT(call, MSG_PEOPLE_BAD_PHONE));
    }
    if (call->is_browser || entry->name[0] != '\0') {
        struct consent_facts consent = {.subject = CONSENT_OFFER, .erase_days = OFFER_ERASE_DAYS};
        ledger_note(call, OUTLINE_INFO, LT(call, MSG_STAFF_ASK_ALOUD),
                    consent_word_paragraph(&consent, call->lang, call->arena));
    }
}

static void ask_all(struct ledger_call *call, struct entry *entry)
{
    struct offer *offer = &entry->offer;
    const char *any = LT(call, MSG_MATCHING_NONE_IS_ALL);
    bool has_old = entry->is_correction && offer->partner[0] == '\0';
    ask_what(call, offer);
    if (offer->sort == OFFER_JOB) {
        offer->employer = ask_public(call, "employer", MSG_MATCHING_EMPLOYER, offer->employer);
        offer->place = ask_public(call, "place", MSG_MATCHING_PLACE, offer->place);
        offer->pay = ask_public(call, "pay", MSG_MATCHING_PAY, offer->pay);
        offer->times = ask_set(call, "time", MSG_MATCHING_TIME, NULL, offer->times);
    } else {
        offer->kinds = ask_set(call, "kind", MSG_MATCHING_KIND, NULL, offer->kinds);
        offer->grids = ask_set(call, "grid", MSG_MATCHING_GRID, any, offer->grids);
        offer->times = ask_set(call, "time", MSG_MATCHING_TIME, any, offer->times);
        offer->partner = ask_partner(call, offer);
    }
    /* A partner has its phone in content, and a request its own envelope. */
    if (!entry->is_handed_in && offer->partner[0] == '\0') {
        ask_person(call, entry, has_old);
    }
}

/* ---- the page ---- */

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

bool matching_show_entry(struct ledger_call *call)
{
    static const enum msg titles[OFFER_SORT_COUNT] = {MSG_MATCHING_NEW_RESOURCE,
                                                      MSG_MATCHING_NEW_SKILL, MSG_MATCHING_NEW_JOB};
    struct entry entry = {.name = "", .phone = ""};
    if (!matching_may_edit(call) || !read_entry(call, &entry) ||
        offer_days(catalogue_find_matching(call->catalogue, call->station), entry.offer.sort) ==
            0) {
        return false;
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
    ask_all(call, &entry);
    if (entry.is_handed_in) {
        matching_add_link(call, "entry.matter", "phone", LT(call, MSG_MATCHING_TO_MATTER),
                          LT(call, MSG_MATCHING_TO_MATTER_LINE),
                          LP(call, LEDGER_TO_MATTER "%s", entry.offer.id));
    }
    ledger_submit(call, "entry.save",
                  LT(call, is_job                ? MSG_MATCHING_JOB_SAVE
                           : entry.is_correction ? MSG_MATCHING_SAVE_CHANGE
                                                 : MSG_MATCHING_SAVE),
                  ledger_form_is_good(call) ? deed_of(call, &entry) : NULL);
    return true;
}
