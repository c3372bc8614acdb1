#include "hub/preview/choice.h"

#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/content/diff/copy.h"

/* The kinds of content that are not copied wholesale to the kiosk preview, which does not need
 * them. Staff entries are also left out because they hold the hashes of staff badges. */
#define KINDS_LEFT_OUT (KIND(STAFF) | KIND(SUBJECT) | KIND(SOUNDS) | KIND(PICTURE))

/* The screen of one of these things may have tabs for the others of its kind. */
#define KINDS_WITH_TABS (KIND(ROOM) | KIND(LENDABLE) | KIND(SUPPLY))
/* The kinds of which a station may have hundreds, and which this file calls offers. */
#define KINDS_OFFERED (KIND(SERIES) | KIND(SERVICE) | KIND(REQUEST) | KIND(PAGE) | KINDS_WITH_TABS)
/* The screens of these kinds show another offer only if one of the two refers to the other: by
 * its id, or by its Chinese name, under which a confidential event or form can hide. */
#define KINDS_SHOWN_ALONE                                                                          \
    (KIND(SERIES) | KIND(ROOM) | KIND(LENDABLE) | KIND(SUPPLY) | KIND(QUEUE) | KIND(REQUEST))
/* The offers that objects of these kinds name are needed too. Menus, teams and figures name nearly
 * every offer, but the screen of one offer does not show them. */
#define KINDS_FOLLOWED (KINDS_OFFERED | KIND(STATION) | KIND(OCCASION) | KIND(QUEUE))

void preview_note_strings(json_t *set, json_t *value, bool removes)
{
    const char *key = nullptr;
    json_t *inner = nullptr;
    if (json_string_length(value) > 0 && removes) {
        json_object_del(set, json_string_value(value));
    } else if (json_string_length(value) > 0) {
        json_object_set_new(set, json_string_value(value), json_true());
    }
    json_object_foreach(value, key, inner)
    {
        preview_note_strings(set, inner, removes);
    }
    for (size_t i = 0; i < json_array_size(value); i++) {
        preview_note_strings(set, json_array_get(value, i), removes);
    }
}

static bool is_among(uint64_t kinds, int kind)
{
    return (kinds >> kind & 1) != 0;
}

/* Returns the kind of the object that is named "KIND/ID", or -1. */
static int read_kind(const char *name, struct arena *arena)
{
    return content_kind_parse(arena_strndup(arena, name, strcspn(name, "/")));
}

static bool refers_to(json_t *value, const char *id, const char *title)
{
    if (json_is_string(value)) {
        const char *text = json_string_value(value);
        return str_equal(text, id) || str_equal(text, title);
    }
    const char *key = nullptr;
    json_t *inner = nullptr;
    bool has = false;
    json_object_foreach(value, key, inner)
    {
        has = has || refers_to(inner, id, title);
    }
    for (size_t i = 0; !has && i < json_array_size(value); i++) {
        has = refers_to(json_array_get(value, i), id, title);
    }
    return has;
}

/* Moves the offers whose ids are in the set `named` from `offers` to `chosen`, and adds their own
 * strings to that set. Returns whether it has moved any. */
static bool take_named(json_t *chosen, json_t *offers, json_t *named)
{
    size_t before = json_object_size(offers);
    const char *name = nullptr;
    json_t *offer = nullptr;
    void *next = nullptr;
    json_object_foreach_safe(offers, next, name, offer)
    {
        if (json_object_get(named, name + strcspn(name, "/") + 1) != nullptr) {
            preview_note_strings(named, offer, false);
            json_object_set(chosen, name, offer);
            json_object_del(offers, name);
        }
    }
    return json_object_size(offers) < before;
}

json_t *preview_choose_content(const struct preview_request *request, struct arena *arena)
{
    bool is_alone = is_among(KINDS_SHOWN_ALONE, (int)request->kind);
    const json_t *shown = copy_object(request->copy, content_kind_word(request->kind), request->id);
    const char *title = json_text(json_object_get(shown, "name"), LANG_ZH);
    json_auto_t *offers = json_object();
    json_auto_t *named = json_pack("{s:b}", request->id, true);
    json_t *chosen = json_object(), *object = nullptr;
    const char *name = nullptr;
    json_object_foreach((json_t *)request->copy, name, object)
    {
        int kind = read_kind(name, arena);
        if (kind < 0 || is_among(KINDS_LEFT_OUT, kind)) {
            continue;
        }
        bool is_tab = kind == (int)request->kind && is_among(KINDS_WITH_TABS, kind);
        if (is_alone && is_among(KINDS_OFFERED, kind) && !is_tab &&
            !refers_to(object, request->id, title)) {
            json_object_set(offers, name, object);
            continue;
        }
        json_object_set(chosen, name, object);
        if (is_alone && is_among(KINDS_FOLLOWED, kind)) {
            preview_note_strings(named, object, false);
        }
    }
    for (bool has_moved = true; has_moved;) {
        has_moved = take_named(chosen, offers, named);
    }
    return chosen;
}

static bool is_left_out(const struct preview_request *request, const json_t *chosen,
                        const char *name)
{
    return json_object_get(request->copy, name) != nullptr &&
           json_object_get(chosen, name) == nullptr;
}

bool preview_needs_row(const struct preview_request *request, const json_t *chosen,
                       const char *table, const char *key, struct arena *arena)
{
    if (str_equal(table, "posting")) {
        return request->kind == CONTENT_REQUEST || !is_among(KINDS_SHOWN_ALONE, (int)request->kind);
    }
    if (str_equal(table, "timeline")) {
        /* The key ends in the object's KIND/ID. */
        return !is_left_out(request, chosen, key + strcspn(key, "/") + 1);
    }
    if (str_equal(table, "session") || str_equal(table, "recap")) {
        /* The key begins with the id of an event or a room, and a full stop. */
        int len = (int)strcspn(key, ".");
        return !is_left_out(request, chosen, arena_printf(arena, "series/%.*s", len, key)) &&
               !is_left_out(request, chosen, arena_printf(arena, "room/%.*s", len, key));
    }
    return true;
}
