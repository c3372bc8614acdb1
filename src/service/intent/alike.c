#include "service/intent/alike.h"

#include "base/str.h"
#include "service/search/crisis_form.h"

bool sighting_needs_words(const struct request_kind *kind, const struct option *what)
{
    for (size_t i = 0; i < kind->fields_len; i++) {
        const struct field_condition *condition = &kind->fields[i].condition;
        if (kind->fields[i].kind == FIELD_TEXT && condition->kind == CONDITION_IF &&
            &kind->fields[condition->field].options[condition->option] == what) {
            return true;
        }
    }
    return false;
}

/* Returns whether two reports are about the same problem at the same place. A problem inside a
 * building is not the same as one in the next building. */
bool sighting_is_alike(const struct catalogue *catalogue, const struct request_kind *kind,
                       const struct draft_sighting *seen, const struct sighting *other)
{
    struct draft_place place;
    const struct field *where = request_first_field(kind, FIELD_PLACE, FIELD_CLASS_OPEN);
    return str_equal(other->request, kind->id) && str_equal(other->what, seen->what->id) &&
           !sighting_needs_words(kind, seen->what) && place_from_spot(other->spot, &place) &&
           place_is_near(&place, seen->place, catalogue) &&
           (where->place == PLACE_SPOT || place.building == seen->place->building);
}

bool sighting_asks_of_danger(const struct request_kind *kind, size_t field)
{
    const struct field *question = &kind->fields[field];
    if ((question->kind != FIELD_CHOICE && question->kind != FIELD_CHOICES) ||
        question == request_first_field(kind, FIELD_CHOICE, FIELD_CLASS_OPEN)) {
        return false;
    }
    for (size_t i = 0; i < question->options_len; i++) {
        if (question->options[i].urgency >= 0 || !text_is_empty(question->options[i].warning)) {
            return true;
        }
    }
    return false;
}

enum crisis draft_find_crisis(const struct draft *draft, const struct request_kind *kind)
{
    enum crisis crisis = crisis_form_find(draft->addition.text);
    for (size_t i = 0; kind != nullptr && i < kind->fields_len && i < DRAFT_ANSWERS_MAX; i++) {
        const struct draft_answer *answer = &draft->answers[i];
        const char *text = answer->text[0] != '\0' ? answer->text : answer->place.words;
        crisis =
            draft_applies(draft, kind, i) ? crisis_pick(crisis, crisis_form_find(text)) : crisis;
    }
    return crisis;
}

/* Returns whether the draft tells of danger, and so must be sent as a new request. An existing
 * report of the same problem may have only that problem's usual urgency, so a more urgent draft
 * must not join it. */
bool sighting_tells_of_danger(const struct draft *draft, const struct request_kind *kind)
{
    struct draft_sighting seen;
    struct draft_warning warning;
    if (draft_find_crisis(draft, kind) != CRISIS_NONE) {
        return true;
    }
    if (!draft_sighting(draft, kind, &seen)) {
        return false;
    }
    for (size_t i = 0; i < kind->fields_len; i++) {
        if (sighting_asks_of_danger(kind, i) && draft_warning(draft, kind, i, 1, &warning)) {
            return true;
        }
    }
    return draft_urgency(draft, kind)->is_danger ||
           draft_urgency(draft, kind) < request_pick_urgency(kind, &seen.what, 1);
}

bool sighting_has_own_words(const struct draft *draft, const struct request_kind *kind)
{
    for (size_t i = 0; i < kind->fields_len && i < DRAFT_ANSWERS_MAX; i++) {
        const struct field *field = &kind->fields[i];
        bool is_shared = field == request_first_field(kind, FIELD_PLACE, FIELD_CLASS_OPEN) ||
                         field == request_first_field(kind, FIELD_CHOICE, FIELD_CLASS_OPEN) ||
                         sighting_asks_of_danger(kind, i);
        if (!is_shared && draft_is_answered(draft, kind, i)) {
            return true;
        }
    }
    return draft_has_addition(draft);
}
