#include "features/notifications/variables.h"

#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "base/utf8.h"
#include "core/i18n/msg/households.h"
#include "core/i18n/msg/messages.h"
#include "core/i18n/phrase.h"
#include "core/i18n/text.h"
#include "lib/messaging/variable.h"

struct given {
    struct arena *arena;
    struct messaging_variable *pairs;
    size_t n;
};

static struct given read_given(const char *json, struct arena *arena)
{
    json_auto_t *pairs = json_loads(json, 0, nullptr);
    struct given given = {.arena = arena, .n = json_array_size(pairs)};
    given.pairs = arena_array(arena, given.n, sizeof *given.pairs);
    for (size_t i = 0; i < given.n; i++) {
        const char *name = json_string_value(json_array_get(json_array_get(pairs, i), 0));
        const char *value = json_string_value(json_array_get(json_array_get(pairs, i), 1));
        given.pairs[i].name = arena_strdup(arena, name != nullptr ? name : "");
        given.pairs[i].value = arena_strdup(arena, value != nullptr ? value : "");
    }
    return given;
}

static const char *find(const struct given *given, const char *name)
{
    for (size_t i = 0; i < given->n; i++) {
        if (str_equal(given->pairs[i].name, name)) {
            return given->pairs[i].value;
        }
    }
    return "";
}

/* Shortens a place name to `room` characters. Of two alternative places only the first is kept, and
 * the name is cut short rather than the building number after it. */
static const char *fit_place(struct arena *arena, const char *place, size_t room)
{
    if (utf8_count(place) <= room) {
        return place;
    }
    char *name = arena_strdup(arena, place);
    char *second = strstr(name, phrase_fill(arena, LANG_ZH, MSG_SENSOR_HOME_EITHER, "", ""));
    const char *tail = "";
    if (second != nullptr) {
        *second = '\0';
        tail = text_get(LANG_ZH, MSG_SENSOR_HOME_AND_OTHER);
    }
    char *building = strrchr(name, ' ');
    if (building != nullptr && utf8_count(building) + utf8_count(tail) < room) {
        *building = '\0';
        tail = arena_printf(arena, "%s%s", building + 1, tail);
    }
    while (name[0] != '\0' && utf8_count(name) + utf8_count(tail) > room) {
        utf8_drop_last(name);
    }
    return name[0] != '\0' ? arena_printf(arena, "%s%s", name, tail) : "";
}

/* Returns `part` with a separator before it and deducts both from *room, or returns "" if they do
 * not fit. A call uses a comma, at which the voice pauses. An SMS uses a space, because that is
 * where a value is cut for Tencent Cloud. */
static const char *take_room(struct arena *arena, enum messaging_way way, const char *part,
                             size_t *room)
{
    if (part[0] == '\0' || utf8_count(part) >= *room) {
        return "";
    }
    *room -= utf8_count(part) + 1;
    return arena_printf(arena, "%s%s",
                        way == MESSAGING_CALL ? text_get(LANG_ZH, MSG_OUTBOX_COMMA) : " ", part);
}

/* Composes the variable `what`. If room is short, the place has priority. */
static const char *say_what(const struct given *given, enum messaging_way way)
{
    struct arena *arena = given->arena;
    const char *written = way == MESSAGING_TEXT ? find(given, "written") : "";
    const char *what = written[0] != '\0' ? written : find(given, "what");
    if (utf8_count(what) >= VARIABLE_WHAT_MAX) {
        return what;
    }
    size_t room = VARIABLE_WHAT_MAX - utf8_count(what);
    const char *place = fit_place(arena, find(given, "where"), room - 1);
    const char *where = take_room(arena, way, place, &room);
    const char *waited = take_room(arena, way, find(given, "waited"), &room);
    const char *kind = take_room(arena, way, find(given, "kind"), &room);
    return arena_printf(arena, "%s%s%s%s", what, kind, where, waited);
}

static const char *say_when(const struct given *given)
{
    const char *from = find(given, "from");
    const char *time = from[0] != '\0' ? text_fmt(given->arena, LANG_ZH, MSG_TEMPLATE_UNTIL, from,
                                                  find(given, "until"))
                                       : find(given, "time");
    return arena_printf(given->arena, "%s%s", find(given, "date"), time);
}

static const char *find_value(const struct given *given, const char *name, enum messaging_way way)
{
    const char *value = str_equal(name, "what") ? say_what(given, way) : find(given, name);
    return value[0] == '\0' && str_equal(name, "when") ? say_when(given) : value;
}

void variables_fill(const struct message_template *template, const char *json, struct arena *arena,
                    struct messaging_message *message)
{
    struct given given = read_given(json, arena);
    message->variables = given.pairs;
    message->variables_len = given.n;
    if (template == nullptr) {
        return;
    }
    struct messaging_variable *variables =
        arena_array(arena, strlen(template->variables), sizeof *variables);
    message->variables = variables;
    message->variables_len = 0;
    for (const char *at = template->variables; *at != '\0'; at += strspn(at, " ")) {
        const char *name = arena_strndup(arena, at, strcspn(at, " "));
        variables[message->variables_len++] =
            (struct messaging_variable){name, find_value(&given, name, message->way)};
        at += strlen(name);
    }
}

const char *variables_preferred_template(const char *json, enum messaging_way way,
                                         struct arena *arena)
{
    struct given given = read_given(json, arena);
    const char *name = find(&given, "rather");
    if (name[0] == '\0') {
        return nullptr;
    }
    return arena_printf(arena, "%s%s", name, way == MESSAGING_CALL ? "_call" : "");
}

bool variables_say_the_same(const char *first_json, const char *second_json, struct arena *arena)
{
    struct given first = read_given(first_json, arena), second = read_given(second_json, arena);
    bool is_same = first.n == second.n;
    for (size_t i = 0; is_same && i < first.n; i++) {
        const struct messaging_variable *pair = &first.pairs[i];
        is_same =
            str_equal(pair->name, "waited") || str_equal(pair->value, find(&second, pair->name));
    }
    return is_same;
}
