#include "features/contacts/correcting.h"

#include <jansson.h>

#include "base/str.h"
#include "features/escalation/content.h"

bool correcting_includes(const struct request_kind *form, const struct field *corrected,
                         const struct field *field)
{
    while (field > corrected && field->condition.kind != CONDITION_NONE) {
        field = &form->fields[field->condition.field];
    }
    return field == corrected;
}

static bool is_urgent(const struct correcting_request *request)
{
    const struct urgency *urgency = request_find_urgency(request->form, request->urgency);
    return urgency == nullptr || request->has_cry ||
           escalation_is_urgent(catalogue_find_escalation(request->catalogue, request->station),
                                urgency);
}

bool correcting_only_adds(const struct field *field)
{
    return field->class == FIELD_CLASS_PERSONAL &&
           (field->kind == FIELD_TEXT || field->kind == FIELD_CHOICES);
}

bool correcting_is_follow_up(const struct request_kind *form, const struct field *corrected,
                             const struct field *field)
{
    return corrected->class != FIELD_CLASS_PERSONAL && correcting_only_adds(field) &&
           correcting_includes(form, corrected, field);
}

bool correcting_is_label(const struct field *field, const char *words)
{
    return str_equal(words, text_in(field->label, LANG_ZH)) ||
           str_equal(words, text_in(field->label, LANG_EN));
}

bool correcting_lists(const json_t *body, const char *member, const char *id)
{
    const json_t *ids = json_object_get(body, member);
    for (size_t i = 0; i < json_array_size(ids); i++) {
        const char *listed = json_string_value(json_array_get(ids, i));
        if (listed != nullptr && str_equal(listed, id)) {
            return true;
        }
    }
    return false;
}

static bool guards_door(const struct correcting_request *request)
{
    return request->has_visit || is_urgent(request);
}

/* Returns whether a correction must wait for staff because it changes the personal answer to a
 * follow-up question. A text that one option asks for may name a flat, so it waits only when a
 * change of address would. Any other personal follow-up may be about health, and always waits. */
static bool follow_up_waits(const struct correcting_request *request, const struct field *field)
{
    bool is_like_place = field->kind == FIELD_TEXT && field->condition.kind == CONDITION_IF;
    return request->changes_follow_up && (!is_like_place || guards_door(request));
}

static enum correcting_effect find_own_effect(const struct correcting_request *request,
                                              const struct field *field)
{
    bool is_personal = field->class == FIELD_CLASS_PERSONAL;
    if (correcting_only_adds(field)) {
        return CORRECTING_ADDS;
    }
    /* A correction waits for staff if neighbours have joined the report, or if the request was
     * passed to an outside party, whose printed job slip has the old answer. */
    bool waits = request->status.is_joined || request->status.passed != PASSED_NO;
    if (field->kind == FIELD_PLACE) {
        waits = waits || guards_door(request);
    } else if (field->kind == FIELD_DATE || field->kind == FIELD_HALFDAYS) {
        waits = waits || request->has_visit || is_personal;
    } else {
        waits = waits || is_personal;
    }
    return waits ? CORRECTING_WAITS : CORRECTING_REPLACES;
}

enum correcting_effect correcting_find_effect(const struct correcting_request *request,
                                              const struct field *corrected)
{
    const struct request_kind *form = request->form;
    for (const struct field *field = corrected; field < form->fields + form->fields_len; field++) {
        if (correcting_includes(form, corrected, field) &&
            find_own_effect(request, field) == CORRECTING_WAITS) {
            return CORRECTING_WAITS;
        }
        if (correcting_is_follow_up(form, corrected, field) && follow_up_waits(request, field)) {
            return CORRECTING_WAITS;
        }
    }
    return find_own_effect(request, corrected);
}
