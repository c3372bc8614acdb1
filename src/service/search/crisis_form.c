#include "service/search/crisis_form.h"

#include <string.h>

#include <jansson.h>

#include "base/wipe.h"
#include "core/content/catalogue/presence.h"
#include "core/store/body.h"
#include "features/escalation/content.h"
#include "service/search/search.h"
#include "service/search/words.h"

/* A long text is read in parts that overlap by half, so that no phrase is lost at a cut. */
enum { STEP = SEARCH_TYPED_MAX / 2, PARTS_MAX = 16 };

/* Returns NULL if the part that begins here reaches the end of the text. */
static const char *find_next_part(const char *at)
{
    const char *end = at + strlen(at), *next = NULL;
    struct token token;
    size_t len = 0;
    while (len <= SEARCH_TYPED_MAX && token_next(&at, end, &token)) {
        len += token.point != 0 ? 1 : token.len;
        next = next == NULL || len <= STEP ? at : next;
    }
    wipe_memory(&token, sizeof token);
    return len > SEARCH_TYPED_MAX ? next : NULL;
}

enum crisis crisis_form_find(const char *text)
{
    enum crisis crisis = CRISIS_NONE;
    for (int i = 0; i < PARTS_MAX && crisis == CRISIS_NONE && text != NULL && *text != '\0'; i++) {
        crisis = crisis_find(text);
        text = find_next_part(text);
    }
    return crisis;
}

enum crisis crisis_form_find_in_answers(const json_t *person)
{
    const char *id;
    json_t *value;
    json_object_foreach(json_object_get(person, "fields"), id, value)
    {
        /* A chosen option is a string too, but its name follows the question in `shown`. */
        bool is_typed = json_is_string(value) &&
                        json_array_size(json_object_get(json_object_get(person, "shown"), id)) < 2;
        enum crisis crisis =
            crisis_form_find(is_typed ? json_string_value(value) : row_text(value, "words"));
        if (crisis != CRISIS_NONE) {
            return crisis;
        }
    }
    return CRISIS_NONE;
}

static const char *say_usual_reading(const struct catalogue *catalogue,
                                     const struct station *station, instant now, enum lang lang,
                                     struct arena *arena)
{
    if (presence_find(catalogue, station, now).is_working) {
        return text_get(lang, MSG_CRISIS_READ_SOON);
    }
    instant at = presence_find_change(catalogue, station, PRESENCE_WORKING, now);
    return at != 0 ? text_fmt(arena, lang, MSG_CRISIS_READ_AT, text_moment(arena, lang, at, now))
                   : text_get(lang, MSG_CRISIS_READ_UNKNOWN);
}

const char *crisis_form_say_reading(const struct catalogue *catalogue, struct crisis_form form,
                                    instant now, enum lang lang, struct arena *arena)
{
    if (form.station == NULL) {
        return text_get(lang, MSG_CRISIS_READ_UNKNOWN);
    }
    const struct escalation *settings = catalogue_find_escalation(catalogue, form.station->id);
    size_t urgent = 0, n = form.urgency != NULL ? 1
                           : form.kind != NULL  ? form.kind->urgencies_len
                                                : 0;
    for (size_t i = 0; i < n; i++) {
        const struct urgency *one = form.urgency != NULL ? form.urgency : &form.kind->urgencies[i];
        instant due_at =
            now + one->term.n * (instant)(one->term.unit == TERM_HOURS ? HOUR_S : MINUTE_S);
        urgent += escalation_is_urgent(settings, one) ||
                  escalation_is_due_early(settings, one, now, due_at);
    }
    const char *usual = say_usual_reading(catalogue, form.station, now, lang, arena);
    return urgent == 0   ? usual
           : urgent == n ? text_get(lang, MSG_CRISIS_READ_URGENT)
                         : text_fmt(arena, lang, MSG_CRISIS_READ_UNLESS_URGENT, usual);
}
