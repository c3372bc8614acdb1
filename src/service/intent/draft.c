#include "service/intent/draft.h"

#include <string.h>

#include "base/str.h"
#include "base/wipe.h"
#include "core/content/catalogue/event_form.h"
#include "features/booking/collect.h"
#include "features/contacts/contact.h"
#include "features/contacts/rename.h"
#include "features/lending/content.h"
#include "features/riders/rules.h"
#include "service/intent/field_limits.h"
#include "service/search/crisis_form.h"

void draft_begin(struct draft *draft, enum draft_kind kind, const char *ref)
{
    draft_wipe(draft);
    draft->kind = kind;
    str_copy(draft->ref, sizeof draft->ref, ref);
    draft->seats = 1;
}

void draft_begin_request(struct draft *draft, const struct request_kind *kind)
{
    draft_begin(draft, DRAFT_REQUEST, kind->id);
    /* Whoever rang is asked aloud by the member who notes it down. */
    draft->allows_sensitive = draft->contact.has_agreed = kind->visitors == 0;
    draft_note_questions(draft, kind);
}

void draft_wipe(struct draft *draft)
{
    wipe_memory(draft, sizeof *draft);
    draft->contact.address = -1;
}

const struct request_kind *draft_find_form(const struct draft *draft,
                                           const struct catalogue *catalogue)
{
    if (draft->kind == DRAFT_BOOKING) {
        return event_form_find(catalogue, draft->ref);
    }
    return draft->kind == DRAFT_REQUEST ? catalogue_find_request(catalogue, draft->ref) : nullptr;
}

static bool is_home_complete(const struct draft_place *place, enum place_scope scope)
{
    if (place->estate[0] == '\0' || place->building == 0) {
        return false;
    }
    return scope != PLACE_DOOR || place->is_house || place->room[strspn(place->room, "0")] != '\0';
}

bool place_is_complete(const struct draft_place *place, enum place_scope scope)
{
    if (place->is_in_words) {
        return place->words[strspn(place->words, " ")] != '\0';
    }
    if (place->way == PLACE_WAY_STREET) {
        return place->road[0] != '\0' && place->landmark[0] != '\0';
    }
    if (place->way == PLACE_WAY_PLAN) {
        return place->point[0] != '\0';
    }
    return place->way == PLACE_WAY_HOME && is_home_complete(place, scope);
}

void draft_settle(struct draft *draft, const struct request_kind *kind, const char *answer)
{
    size_t field, option;
    for (size_t i = 0; i < DRAFT_ANSWERS_MAX; i++) {
        if (draft->answers[i].is_settled) {
            wipe_memory(&draft->answers[i], sizeof draft->answers[i]);
        }
    }
    if (request_find_answer(kind, answer, &field, &option) && field < DRAFT_ANSWERS_MAX &&
        option < DRAFT_OPTIONS_MAX) {
        const struct field *asked = &kind->fields[field];
        const struct option *chosen = &asked->options[option];
        bool is_enough = asked->kind != FIELD_CHOICES || field_choices_least(asked) <= 1;
        /* Where more is to be said of it, it is asked as ever. */
        if (is_enough && chosen->details_len == 0 && text_is_empty(chosen->warning)) {
            draft->answers[field] =
                (struct draft_answer){.chosen = UINT64_C(1) << option, .is_settled = true};
        }
    }
}

bool draft_applies(const struct draft *draft, const struct request_kind *kind, size_t field)
{
    const struct field_condition *condition = &kind->fields[field].condition;
    if (condition->kind == CONDITION_NONE || condition->option >= DRAFT_OPTIONS_MAX) {
        return true;
    }
    bool is_chosen = draft_applies(draft, kind, condition->field) &&
                     (draft->answers[condition->field].chosen >> condition->option & 1) != 0;
    return is_chosen == (condition->kind == CONDITION_IF);
}

bool draft_answer_keeps_limits(const struct draft_answer *answer, const struct field *field)
{
    int chosen = __builtin_popcountll(answer->chosen);
    switch (field->kind) {
    case FIELD_CHOICES:
        return chosen >= field_choices_least(field) && chosen <= field_choices_most(field);
    case FIELD_TEXT:
        return field_text_fits(answer->text, field_text_most(field));
    case FIELD_NUMBER:
        return answer->number >= field->min && answer->number <= field_number_most(field);
    case FIELD_PLACE:
        return field_text_fits(answer->place.words, PLACE_WORDS_CHARACTERS);
    case FIELD_CHOICE:
    case FIELD_DATE:
    case FIELD_HALFDAYS:
    case FIELD_KIND_COUNT:
        break;
    }
    return true;
}

bool draft_is_missing(const struct draft *draft, const struct request_kind *kind, size_t field)
{
    if (draft_is_answered(draft, kind, field)) {
        return !draft_answer_keeps_limits(&draft->answers[field], &kind->fields[field]);
    }
    return kind->fields[field].is_required && kind->fields[field].kind != FIELD_NUMBER &&
           draft->card.door != field + 1 && draft_applies(draft, kind, field);
}

bool draft_has_sealed(const struct draft *draft, const struct request_kind *kind)
{
    for (size_t i = 0; i < kind->fields_len && i < DRAFT_ANSWERS_MAX; i++) {
        if (draft_is_sealed(draft, kind, i) && draft_is_answered(draft, kind, i)) {
            return true;
        }
    }
    return false;
}

bool draft_has_phone(const struct draft *draft)
{
    return draft->contact.choice == PHONE_CHOICE_GIVEN || draft->card.is_used;
}

bool draft_has_addition(const struct draft *draft)
{
    const char *text = draft->addition.text;
    return text[strspn(text, " ")] != '\0' || draft->addition.note_s > 0;
}

const struct option *draft_detail(const struct draft_answer *answer, const struct field *field,
                                  size_t option)
{
    size_t detail = answer->chosen >> option & 1 ? answer->details[option] : 0;
    const struct option *of = &field->options[option];
    return detail > 0 && detail <= of->details_len ? &of->details[detail - 1] : NULL;
}

bool draft_is_answered(const struct draft *draft, const struct request_kind *kind, size_t index)
{
    return draft_applies(draft, kind, index) &&
           draft_answer_is_given(&draft->answers[index], &kind->fields[index]);
}

bool draft_answer_is_given(const struct draft_answer *answer, const struct field *field)
{
    switch (field->kind) {
    case FIELD_CHOICE:
    case FIELD_CHOICES:
    case FIELD_HALFDAYS:
        return answer->chosen != 0;
    case FIELD_TEXT:
        return answer->text[0] != '\0' || answer->note_s > 0;
    case FIELD_NUMBER:
        return answer->has_number;
    case FIELD_DATE:
        return answer->day != 0;
    case FIELD_PLACE:
        /* An estate or a road alone answers an optional question. */
        return answer->note_s > 0 || place_is_complete(&answer->place, field->place) ||
               (!field->is_required &&
                (answer->place.estate[0] != '\0' || answer->place.road[0] != '\0'));
    case FIELD_KIND_COUNT:
        break;
    }
    return true;
}

bool place_has_lists(const struct catalogue *catalogue, const char *station, enum place_scope scope)
{
    bool has = false;
    for (size_t i = 0; i < catalogue->estates_len; i++) {
        has = has || catalogue_is_for(catalogue->estates[i].station, station);
    }
    for (size_t i = 0; scope == PLACE_SPOT && i < catalogue->roads_len; i++) {
        has = has || catalogue_is_for(catalogue->roads[i].station, station);
    }
    return has;
}

bool draft_has_begun(const struct draft_answer *answer)
{
    return answer->chosen != 0 || answer->has_number || answer->day != 0 ||
           answer->text[0] != '\0' || answer->note_s > 0 || answer->place.way != PLACE_WAY_NONE ||
           answer->place.is_in_words;
}

bool draft_is_sealed(const struct draft *draft, const struct request_kind *kind, size_t field)
{
    return kind->fields[field].class == FIELD_CLASS_PERSONAL ||
           draft->asked[field].class == FIELD_CLASS_PERSONAL ||
           draft->answers[field].place.is_in_words ||
           (kind->fields[field].kind == FIELD_TEXT &&
            crisis_form_find(draft->answers[field].text) != CRISIS_NONE);
}

bool draft_is_personal(const struct draft *draft, const struct catalogue *catalogue)
{
    const struct request_kind *kind = draft_find_form(draft, catalogue);
    for (size_t i = 0; kind && i < kind->fields_len && i < DRAFT_ANSWERS_MAX; i++) {
        const struct field *field = &kind->fields[i];
        bool is_open = field->class == FIELD_CLASS_OPEN && !draft_is_sealed(draft, kind, i) &&
                       field->kind != FIELD_TEXT && field->kind != FIELD_PLACE &&
                       !kind->is_confidential;
        if (!is_open && draft_has_begun(&draft->answers[i])) {
            return true;
        }
    }
    return draft->kind != DRAFT_NONE &&
           (draft_has_addition(draft) || draft->card.is_used || draft->contact.name[0] != '\0' ||
            draft->children[0][0] != '\0' || draft->home.way != PLACE_WAY_NONE ||
            draft->contact.home[0] != '\0' || draft_phone_is_whole(draft->contact.phone));
}

bool draft_has_note(const struct draft *draft)
{
    for (size_t i = 0; i < DRAFT_ANSWERS_MAX; i++) {
        if (draft->answers[i].note_s > 0) {
            return true;
        }
    }
    return draft->addition.note_s > 0;
}

bool draft_sends_note(const struct draft *draft, const struct request_kind *kind)
{
    for (size_t i = 0; kind && i < kind->fields_len && i < DRAFT_ANSWERS_MAX; i++) {
        if (draft->answers[i].note_s > 0 && draft_applies(draft, kind, i)) {
            return true;
        }
    }
    return draft->addition.note_s > 0;
}

static const char *place_grid(const struct draft_place *place, const struct catalogue *catalogue)
{
    if (place->way == PLACE_WAY_HOME) {
        const struct estate *estate = catalogue_find_estate(catalogue, place->estate);
        return estate ? estate->grid : "";
    }
    if (place_point(place, catalogue)) {
        return catalogue_find_plan(catalogue, place->station)->grid;
    }
    const struct road *road = catalogue_find_road(catalogue, place->road);
    const struct landmark *landmark = road ? road_find_landmark(road, place->landmark) : NULL;
    return landmark ? landmark->grid : "";
}

const char *draft_grid(const struct draft *draft, const struct request_kind *kind,
                       const struct catalogue *catalogue)
{
    if (kind->grid[0] != '\0') {
        return kind->grid;
    }
    for (size_t i = 0; i < kind->fields_len && i < DRAFT_ANSWERS_MAX; i++) {
        if (kind->fields[i].kind == FIELD_PLACE && draft_is_answered(draft, kind, i)) {
            return place_grid(&draft->answers[i].place, catalogue);
        }
    }
    return "";
}

/* The options of one question that are chosen; returns how many. */
static size_t chosen_options(const struct draft *draft, const struct request_kind *kind, size_t i,
                             const struct option *out[DRAFT_OPTIONS_MAX])
{
    const struct field *field = &kind->fields[i];
    size_t n = 0;
    if ((field->kind != FIELD_CHOICE && field->kind != FIELD_CHOICES) ||
        !draft_applies(draft, kind, i)) {
        return 0;
    }
    for (size_t o = 0; o < field->options_len && o < DRAFT_OPTIONS_MAX; o++) {
        if (draft->answers[i].chosen & (UINT64_C(1) << o)) {
            out[n++] = &field->options[o];
        }
    }
    return n;
}

bool draft_sighting(const struct draft *draft, const struct request_kind *kind,
                    struct draft_sighting *out)
{
    const struct field *what = request_first_field(kind, FIELD_CHOICE, FIELD_CLASS_OPEN);
    const struct field *where = request_first_field(kind, FIELD_PLACE, FIELD_CLASS_OPEN);
    if (!kind->is_joinable || !what || !where) {
        return false;
    }
    const struct option *chosen[DRAFT_OPTIONS_MAX];
    size_t i = (size_t)(what - kind->fields), k = (size_t)(where - kind->fields);
    if (draft_is_sealed(draft, kind, i) || draft_is_sealed(draft, kind, k) ||
        !draft_is_answered(draft, kind, k) ||
        !place_is_complete(&draft->answers[k].place, where->place) ||
        chosen_options(draft, kind, i, chosen) == 0) {
        return false;
    }
    *out = (struct draft_sighting){chosen[0], &draft->answers[k].place};
    return true;
}

void draft_set_place(struct draft *draft, const struct catalogue *catalogue,
                     const struct draft_place *place)
{
    const struct request_kind *kind = catalogue_find_request(catalogue, draft->ref);
    const struct field *where =
        kind ? request_first_field(kind, FIELD_PLACE, FIELD_CLASS_OPEN) : NULL;
    if (where) {
        draft->answers[where - kind->fields] = (struct draft_answer){.place = *place};
    }
}

const struct urgency *draft_urgency(const struct draft *draft, const struct request_kind *kind)
{
    const struct option *chosen[DRAFT_ANSWERS_MAX * DRAFT_OPTIONS_MAX];
    size_t n = 0;
    for (size_t i = 0; i < kind->fields_len && i < DRAFT_ANSWERS_MAX; i++) {
        n += chosen_options(draft, kind, i, &chosen[n]);
    }
    return request_pick_urgency(kind, chosen, n);
}

instant draft_due(const struct draft *draft, const struct request_kind *kind,
                  const struct catalogue *catalogue, const struct station *station, instant now)
{
    _Static_assert((int)DRAFT_HALFDAYS_MAX <= CHOSEN_TIMES_MAX, "every half day can be chosen");
    const struct term *term = &draft_urgency(draft, kind)->term;
    struct chosen_times chosen = {.n = 0};
    for (size_t i = 0; i < kind->fields_len && i < DRAFT_ANSWERS_MAX && chosen.n == 0; i++) {
        const struct draft_answer *answer = &draft->answers[i];
        if (!str_equal(kind->fields[i].id, term->follows) || !draft_is_answered(draft, kind, i) ||
            draft_is_sealed(draft, kind, i)) {
            continue;
        }
        if (kind->fields[i].kind == FIELD_DATE) {
            chosen.all[chosen.n++] = (struct chosen_time){answer->day, true};
            continue;
        }
        for (int bit = 0; bit < DRAFT_HALFDAYS_MAX; bit++) {
            if (answer->chosen >> bit & 1) {
                chosen.all[chosen.n++] =
                    (struct chosen_time){day_of_instant(now) + bit / 2, bit % 2 == 1};
            }
        }
    }
    return catalogue_due_as_chosen(catalogue, station, term, now, &chosen);
}

bool draft_warning(const struct draft *draft, const struct request_kind *kind, size_t first,
                   size_t fields, struct draft_warning *out)
{
    const struct option *chosen[DRAFT_OPTIONS_MAX];
    for (size_t i = first; i < first + fields && i < DRAFT_ANSWERS_MAX; i++) {
        size_t n = chosen_options(draft, kind, i, chosen);
        for (size_t o = 0; o < n; o++) {
            if (!text_is_empty(chosen[o]->warning)) {
                *out = (struct draft_warning){&kind->fields[i], chosen[o]};
                return true;
            }
        }
    }
    return false;
}

bool draft_phone_is_whole(const char *phone)
{
    return phone_is_whole(phone);
}

bool contact_is_asked(const struct contact_policy *policy)
{
    return policy->phone != PHONE_NONE || policy->name != NAME_NONE;
}

bool draft_name_is_complete(const struct draft_contact *contact,
                            const struct contact_policy *policy)
{
    return contact->name[0] != '\0' || contact->card_name != 0 ||
           !contact_needs_name(policy, contact->is_shared || contact->way == NOTIFY_FAMILY ||
                                           contact->way == NOTIFY_NEIGHBOUR);
}

bool draft_cannot_be_texted(const struct draft_contact *contact)
{
    char dialled[PHONE_SIZE];
    /* Of a foreign number nobody can tell. */
    return contact->way == NOTIFY_TEXT && phone_dial(contact->phone, dialled) &&
           !phone_is_mobile(dialled) && !str_starts(dialled, "00");
}

bool draft_contact_is_complete(const struct draft_contact *contact,
                               const struct contact_policy *policy)
{
    if (!contact_is_asked(policy)) {
        return true;
    }
    bool gives_none = policy->phone == PHONE_OPTIONAL && contact->choice == PHONE_CHOICE_NONE;
    bool has_phone = policy->phone == PHONE_NONE || gives_none ||
                     contact->choice == PHONE_CHOICE_CARD || draft_phone_is_whole(contact->phone);
    bool keeps_something =
        !gives_none || contact->name[0] != '\0' || contact->way == NOTIFY_NEIGHBOUR;
    return has_phone && !draft_cannot_be_texted(contact) &&
           draft_name_is_complete(contact, policy) && (contact->has_agreed || !keeps_something);
}

bool draft_is_confidential(const struct draft *draft, const struct catalogue *catalogue)
{
    const struct request_kind *kind =
        draft->kind == DRAFT_REQUEST ? catalogue_find_request(catalogue, draft->ref) : NULL;
    struct session_ref ref;
    const struct series *series = draft->kind == DRAFT_BOOKING && session_id_parse(draft->ref, &ref)
                                      ? catalogue_find_bookable(catalogue, ref.bookable)
                                      : NULL;
    return (kind != NULL && kind->is_confidential) || (series != NULL && series->is_confidential);
}

bool draft_is_for_children(const struct draft *draft, const struct catalogue *catalogue)
{
    struct session_ref ref;
    const struct series *series = draft->kind == DRAFT_BOOKING && session_id_parse(draft->ref, &ref)
                                      ? catalogue_find_bookable(catalogue, ref.bookable)
                                      : NULL;
    return series != NULL && series->is_collected;
}

const struct contact_policy *draft_asks(const struct draft *draft,
                                        const struct catalogue *catalogue)
{
    static const struct contact_policy nothing = {.phone = PHONE_NONE, .name = NAME_NONE};
    if (draft->kind == DRAFT_REQUEST) {
        const struct request_kind *kind = catalogue_find_request(catalogue, draft->ref);
        return kind ? &kind->contact : &nothing;
    }
    if (draft->kind == DRAFT_CARD) {
        static const struct contact_policy saved = {PHONE_REQUIRED, NAME_SURNAME, CARD_DAYS};
        return &saved;
    }
    if (draft->kind == DRAFT_NAMING) {
        static const struct contact_policy named = {PHONE_REQUIRED, NAME_FULL, NAMED_KEPT_DAYS};
        static const struct contact_policy nobody = {PHONE_REQUIRED, NAME_NONE, 1};
        static const struct contact_policy surname = {PHONE_REQUIRED, NAME_SURNAME,
                                                      NAMED_KEPT_DAYS};
        const struct series *series = catalogue_find_bookable(catalogue, draft->renamed_in);
        if (str_equal(draft->ref, RENAME_HOLDER) && series != NULL &&
            series->contact.name == NAME_SURNAME) {
            return &surname;
        }
        return str_equal(draft->ref, NAMED_NOBODY) || str_equal(draft->ref, RENAME_PHONE) ||
                       draft_renames_several(draft)
                   ? &nobody
                   : &named;
    }
    if (draft->kind == DRAFT_LOAN) {
        const struct lendable *lendable = catalogue_find_lendable(catalogue, draft->ref);
        return lendable ? &lendable->contact : &nothing;
    }
    struct session_ref ref;
    if (!session_id_parse(draft->ref, &ref)) {
        return &nothing;
    }
    const struct series *series = catalogue_find_bookable(catalogue, ref.bookable);
    return series ? &series->contact : &nothing;
}

struct consent_facts draft_describe_consent(const struct draft *draft,
                                            const struct catalogue *catalogue,
                                            const struct outsiders *outsiders)
{
    struct session_ref ref;
    const struct contact_policy *policy = draft_asks(draft, catalogue);
    const struct request_kind *kind =
        draft->kind == DRAFT_REQUEST ? catalogue_find_request(catalogue, draft->ref) : NULL;
    const struct series *series = draft->kind == DRAFT_BOOKING && session_id_parse(draft->ref, &ref)
                                      ? catalogue_find_bookable(catalogue, ref.bookable)
                                      : catalogue_find_bookable(catalogue, draft->renamed_in);
    if (kind != NULL) {
        return consent_describe_request(catalogue, outsiders, kind);
    }
    if (series != NULL) {
        return consent_describe_booking(outsiders, series);
    }
    if (draft->kind == DRAFT_LOAN) {
        return consent_describe_loan(outsiders, policy);
    }
    /* Otherwise the content has just lost the form, and nothing can be sent. */
    return (struct consent_facts){.subject = draft->kind == DRAFT_NAMING ? CONSENT_COLLECTOR
                                             : draft->kind == DRAFT_CARD ? CONSENT_SAVED_CARD
                                                                         : CONSENT_REQUEST,
                                  .erase_days = policy->erase_days};
}

struct outside_readers draft_list_readers(const struct draft *draft,
                                          const struct catalogue *catalogue,
                                          const struct outsiders *outsiders)
{
    const struct draft_contact *contact = &draft->contact;
    const struct request_kind *kind =
        draft->kind == DRAFT_REQUEST ? catalogue_find_request(catalogue, draft->ref) : NULL;
    bool is_personal = contact->name[0] != '\0' || contact->choice == PHONE_CHOICE_GIVEN ||
                       draft->card.is_used || contact->way == NOTIFY_NEIGHBOUR ||
                       draft_has_addition(draft) || (kind != NULL && draft_has_sealed(draft, kind));
    return consent_list_readers(catalogue, outsiders, is_personal ? kind : NULL);
}
