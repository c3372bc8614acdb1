#include "service/search/crisis_form.h"

#include <jansson.h>

#include "core/content/catalogue/presence.h"
#include "core/i18n/msg/alarms.h"
#include "core/i18n/msg/search.h"
#include "core/store/body.h"
#include "core/store/envelopes/typed.h"
#include "features/booking/answers.h"
#include "features/escalation/content.h"
#include "features/requests/additions.h"
#include "service/search/health_answer.h"
#include "service/search/transcript.h"
#include "service/search/typed.h"

/* A long text is checked in parts, and at most this many. */
constexpr int PARTS_MAX = 16;

/* Finds a crisis in a text of any length, one part at a time. `signs` is NULL unless the text
 * answers a question about health. */
static enum crisis find_in_parts(const char *text, const struct health_signs *signs)
{
    enum crisis crisis = CRISIS_NONE;
    for (int i = 0; i < PARTS_MAX && !crisis_is_danger(crisis) && text != nullptr && *text != '\0';
         i++) {
        crisis = crisis_pick(crisis, signs != nullptr ? crisis_find_in_health_answer(text, *signs)
                                                      : crisis_find(text));
        text = typed_find_next_part(text);
    }
    return crisis;
}

enum crisis crisis_form_find(const char *text)
{
    return find_in_parts(text, nullptr);
}

enum crisis crisis_form_find_in_health_answer(const char *text)
{
    struct health_signs signs = {};
    const char *part = text;
    for (int i = 0; i < PARTS_MAX && part != nullptr && *part != '\0'; i++) {
        crisis_add_health_signs(part, &signs);
        part = typed_find_next_part(part);
    }
    return find_in_parts(text, &signs);
}

enum crisis crisis_form_find_in_draft(const json_t *person)
{
    const char *draft = row_text(person, NOTE_DRAFT_MEMBER);
    return draft[0] != '\0' ? crisis_find_heard(draft) : CRISIS_NONE;
}

enum crisis crisis_form_find_in_addition(const struct addition *addition)
{
    return addition->draft[0] != '\0' ? crisis_find_heard(addition->draft)
                                      : crisis_form_find(addition->text);
}

enum crisis crisis_form_find_in_unread(const struct addition *list)
{
    enum crisis crisis = CRISIS_NONE;
    for (; list != nullptr && crisis == CRISIS_NONE; list = list->next) {
        crisis = list->is_read ? CRISIS_NONE : crisis_form_find_in_addition(list);
    }
    return crisis;
}

static enum crisis find_in_answers(const json_t *person, enum crisis (*find)(const char *))
{
    const char *id;
    json_t *value;
    enum crisis crisis =
        crisis_pick(find(row_text(json_object_get(person, TYPED_IN_ENVELOPE), "note")),
                    find(row_text(person, BOOKING_ANSWERS_OLD_TEXT)));
    json_object_foreach(json_object_get(person, "fields"), id, value)
    {
        /* Only typed text is checked. A chosen option is a string too, but differs in having its
         * name after the question in `shown`. */
        bool is_typed = json_is_string(value) &&
                        json_array_size(json_object_get(json_object_get(person, "shown"), id)) < 2;
        const char *text = is_typed ? json_string_value(value) : row_text(value, "words");
        crisis = crisis_pick(crisis, find(text));
    }
    return crisis_pick(crisis, crisis_form_find_in_draft(person));
}

enum crisis crisis_form_find_in_answers(const json_t *person)
{
    return find_in_answers(person, crisis_form_find);
}

enum crisis crisis_form_find_in_op(const json_t *body, const json_t *person)
{
    bool answers_event =
        row_text(body, "session")[0] != '\0' ||
        (row_int(body, "for_booking") != 0 && row_text(body, "corrects")[0] != '\0');
    return crisis_pick(find_in_answers(person, answers_event ? crisis_form_find_in_health_answer
                                                             : crisis_form_find),
                       crisis_form_find_in_answers(body));
}

static const char *say_usual_reading(const struct catalogue *catalogue, struct crisis_form form,
                                     instant now, enum lang lang, struct arena *arena)
{
    if (presence_find(catalogue, form.station, now).is_working) {
        return text_get(lang, form.is_offline ? MSG_CRISIS_READ_UNKNOWN : MSG_CRISIS_READ_SOON);
    }
    instant at = presence_find_change(catalogue, form.station, PRESENCE_WORKING, now);
    return at != 0 ? text_fmt(arena, lang, MSG_CRISIS_READ_AT, text_moment(arena, lang, at, now))
                   : text_get(lang, MSG_CRISIS_READ_UNKNOWN);
}

const char *crisis_form_say_reading(const struct catalogue *catalogue, struct crisis_form form,
                                    instant now, enum lang lang, struct arena *arena)
{
    if (form.station == nullptr) {
        return text_get(lang, MSG_CRISIS_READ_UNKNOWN);
    }
    const struct escalation *settings = catalogue_find_escalation(catalogue, form.station->id);
    const char *usual = say_usual_reading(catalogue, form, now, lang, arena);
    if (crisis_is_danger(form.crisis) && (form.is_offline || !form.can_reach)) {
        return text_fmt(arena, lang, MSG_CRY_UNTOLD, usual);
    }
    if (crisis_is_danger(form.crisis)) {
        bool is_night = escalation_after_night(settings, now) > now;
        return text_get(lang, is_night ? MSG_CRY_TOLD_AT_NIGHT : MSG_CRY_TOLD);
    }
    size_t urgent = 0, n = 0;
    if (form.urgency != nullptr) {
        n = 1;
    } else if (form.kind != nullptr) {
        n = form.kind->urgencies_len;
    }
    for (size_t i = 0; i < n; i++) {
        const struct urgency *one =
            form.urgency != nullptr ? form.urgency : &form.kind->urgencies[i];
        instant due_at =
            now + one->term.n * (instant)(one->term.unit == TERM_HOURS ? HOUR_S : MINUTE_S);
        urgent += escalation_is_urgent(settings, one) ||
                  escalation_is_due_early(settings, one, now, due_at);
    }
    if (urgent == 0 || form.is_offline) {
        return usual;
    }
    return urgent == n ? text_get(lang, MSG_CRISIS_READ_URGENT)
                       : text_fmt(arena, lang, MSG_CRISIS_READ_UNLESS_URGENT, usual);
}
