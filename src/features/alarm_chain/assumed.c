#include "features/alarm_chain/assumed.h"

#include <string.h>

#include "core/content/catalogue/inferred.h"
#include "core/i18n/msg/intake.h"
#include "core/i18n/msg/messages.h"
#include "features/sensors/content.h"

struct listing {
    struct arena *arena;
    enum lang lang;
    const struct assumption **tail;
};

static void add(struct listing *listing, enum msg msg, struct text whole, struct text part,
                const char *key)
{
    struct assumption *one = arena_alloc(listing->arena, sizeof *one);
    *one = (struct assumption){.text = text_fmt(listing->arena, listing->lang, msg,
                                                text_in(whole, listing->lang),
                                                text_in(part, listing->lang)),
                               .key = key};
    *listing->tail = one;
    listing->tail = &one->next;
}

static const char *spell_key(const struct listing *listing, const char *whole, const char *part,
                             const char *key, bool value)
{
    return arena_printf(listing->arena, "%s.%s: %s: %s", whole, part, key,
                        value ? "true" : "false");
}

/* Lists the options of a form's question whose warning text names the emergency number 119 or 120,
 * but that are not treated as a danger to life. An editor may expect that the warning alone makes
 * them one. */
static void add_warnings(struct listing *listing, const struct request_kind *kind,
                         const struct field *field)
{
    for (size_t i = 0; i < field->options_len; i++) {
        const struct option *option = &field->options[i];
        const struct urgency *urgency = request_pick_urgency(kind, &option, 1);
        const char *warning = text_in(option->warning, LANG_ZH);
        if (urgency->is_danger_assumed && !urgency->is_danger &&
            (strstr(warning, "119") != nullptr || strstr(warning, "120") != nullptr)) {
            struct text answer = {
                text_fmt(listing->arena, LANG_ZH, MSG_OUTBOX_ANSWER, text_in(field->label, LANG_ZH),
                         text_in(option->name, LANG_ZH)),
                text_fmt(listing->arena, LANG_EN, MSG_OUTBOX_ANSWER, text_in(field->label, LANG_EN),
                         text_in(option->name, LANG_EN))};
            add(listing, MSG_ASSUMED_NO_LIFE, kind->name, answer,
                spell_key(listing, kind->id, urgency->id, KEY_DANGER_TO_LIFE, false));
        }
    }
}

static void add_request(struct listing *listing, const struct request_kind *kind)
{
    for (size_t i = 0; i < kind->urgencies_len; i++) {
        const struct urgency *urgency = &kind->urgencies[i];
        if (urgency->is_danger_assumed && urgency->is_danger) {
            add(listing, MSG_ASSUMED_LIFE, kind->name, urgency->name,
                spell_key(listing, kind->id, urgency->id, KEY_DANGER_TO_LIFE, true));
        }
    }
    for (size_t i = 0; i < kind->fields_len; i++) {
        add_warnings(listing, kind, &kind->fields[i]);
    }
}

static void add_sensor(struct listing *listing, const struct sensor_type *type)
{
    for (size_t i = 0; i < type->events_len; i++) {
        const struct sensor_event *event = &type->events[i];
        if (event->meaning == SENSOR_ALARM && event->is_fire_assumed) {
            add(listing, event->is_fire ? MSG_ASSUMED_FIRE : MSG_ASSUMED_NO_FIRE, type->name,
                event->name, spell_key(listing, type->id, event->id, "fire", event->is_fire));
        }
    }
}

const struct assumption *assumed_list(const struct catalogue *catalogue, const char *station,
                                      enum lang lang, struct arena *arena)
{
    const struct assumption *first = nullptr;
    struct listing listing = {arena, lang, &first};
    for (size_t i = 0; i < catalogue->requests_len; i++) {
        if (station[0] == '\0' || request_is_offered(&catalogue->requests[i], station)) {
            add_request(&listing, &catalogue->requests[i]);
        }
    }
    for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_SENSOR); i++) {
        const struct sensor_type *type = &catalogue_sensor_types(catalogue)[i];
        if (station[0] == '\0' || catalogue_is_for(type->station, station)) {
            add_sensor(&listing, type);
        }
    }
    return first;
}
