#include "core/content/diff/editable.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

#include "base/str.h"
#include "core/content/load/check.h"

/* The kinds of content that staff edit as whole objects. The key `group` cannot be edited because
 * stock is counted by it, nor `for_staff` because a form for staff only is published as another
 * kind of content. Menus, seasons and changes of a session are not listed, because the content
 * editor has special pages for them. Notices have such pages and are listed too, because only a
 * browser can upload a poster. */
static const struct editable_kind kinds[] = {
    {CONTENT_SERIES, false, true, SHELF_OFFERS, ""},
    {CONTENT_SERVICE, false, true, SHELF_OFFERS, ""},
    {CONTENT_ROOM, false, true, SHELF_OFFERS, ""},
    {CONTENT_PAGE, false, true, SHELF_OFFERS, ""},
    {CONTENT_REQUEST, true, true, SHELF_OFFERS, " for_staff replaces "},
    {CONTENT_LENDABLE, false, true, SHELF_OFFERS, " group "},
    {CONTENT_SUPPLY, false, true, SHELF_OFFERS, " group "},
    {CONTENT_QUEUE, false, true, SHELF_OFFERS, ""},
    {CONTENT_DUTY, false, true, SHELF_STATION, " during "},
    {CONTENT_CALENDAR, false, true, SHELF_STATION, ""},
    {CONTENT_SUBJECT, false, true, SHELF_STATION, ""},
    {CONTENT_CATEGORY, false, true, SHELF_STATION, ""},
    {CONTENT_PHOTO, false, true, SHELF_PLACES, ""},
    {CONTENT_STATION, true, false, SHELF_STATION,
     " paper_mm printer desk_printer screen fuzzy_sounds microphone counter_page"
     " platform "},
    {CONTENT_GRID, true, true, SHELF_STATION, ""},
    {CONTENT_ESTATE, true, true, SHELF_STATION, ""},
    {CONTENT_PARTNER, true, true, SHELF_STATION, ""},
    {CONTENT_TEAM, false, true, SHELF_TOGETHER, ""},
    {CONTENT_OCCASION, false, true, SHELF_TOGETHER, ""},
    {CONTENT_BROADCAST, false, true, SHELF_TOGETHER, ""},
    {CONTENT_WALL, true, true, SHELF_TOGETHER, ""},
    {CONTENT_MATCHING, true, true, SHELF_TOGETHER, ""},
    {CONTENT_HELP, true, true, SHELF_TOGETHER, ""},
    {CONTENT_ROSTER, true, true, SHELF_TOGETHER, ""},
    {CONTENT_CARE, true, true, SHELF_SAFETY, ""},
    {CONTENT_HARDSHIP, true, true, SHELF_SAFETY, ""},
    {CONTENT_EMERGENCY, true, true, SHELF_SAFETY, ""},
    {CONTENT_ESCALATION, true, true, SHELF_SAFETY, ""},
    {CONTENT_SENSOR, true, true, SHELF_SAFETY, ""},
    {CONTENT_LOOK, false, true, SHELF_PLACES, ""},
    {CONTENT_NOTICE, false, true, SHELF_PLACES, " sessions closure "},
    {CONTENT_AMENITY, false, true, SHELF_PLACES, ""},
    {CONTENT_GIFT, false, true, SHELF_PLACES, ""},
    {CONTENT_ROAD, true, true, SHELF_PLACES, ""},
    {CONTENT_PLAN, true, true, SHELF_PLACES, ""},
    {CONTENT_MAP, true, true, SHELF_PLACES, ""},
    {CONTENT_FIGURE, true, true, SHELF_FIGURES, ""},
    {CONTENT_OVERVIEW, true, true, SHELF_FIGURES, ""},
    {CONTENT_REPORT, true, true, SHELF_FIGURES, ""},
    {CONTENT_LIMITS, true, true, SHELF_WORDING, ""},
    {CONTENT_NAMES, false, true, SHELF_WORDING, ""},
    {CONTENT_READINGS, false, true, SHELF_WORDING, ""},
    {CONTENT_TEXT, true, true, SHELF_WORDING, ""},
    {CONTENT_SOUNDS, true, true, SHELF_WORDING, ""},
    {CONTENT_STAFF, true, false, SHELF_WORDING, " badge "},
};

const struct editable_kind *editable_at(size_t n)
{
    return n < sizeof kinds / sizeof kinds[0] ? &kinds[n] : nullptr;
}

const struct editable_kind *editable_find(enum content_kind kind)
{
    /* CONTENT_ORIGIN, the record of where a programme came from, is editable but is not in the
     * table of kinds, because it is published with its programme and has no editing form of its
     * own. */
    static const struct editable_kind origin = {CONTENT_ORIGIN, false, true, EDITABLE_SHELVES, ""};
    if (kind == CONTENT_ORIGIN) {
        return &origin;
    }
    size_t n = 0;
    kind = kind == CONTENT_JOT ? CONTENT_REQUEST : kind;
    while (editable_at(n) != nullptr && editable_at(n)->kind != kind) {
        n++;
    }
    return editable_at(n);
}

bool editable_is_fixed(const struct editable_kind *editable, const char *key)
{
    char spaced[EDITABLE_KEY_SIZE + 2];
    (void)snprintf(spaced, sizeof spaced, " %s ", key);
    return str_equal(key, "id") || strstr(editable->fixed, spaced) != nullptr;
}

const struct section *editable_section(const struct mechanism *const *features,
                                       enum content_kind kind)
{
    const struct sections sections = sections_gather(features);
    return section_of_kind(&sections, kind == CONTENT_JOT ? CONTENT_REQUEST : kind);
}

const struct shape *editable_shape(const struct mechanism *const *features, enum content_kind kind)
{
    return editable_section(features, kind)->shape;
}

bool editable_can_belong(const struct mechanism *const *features, enum content_kind kind,
                         bool to_all)
{
    const struct section *section = editable_section(features, kind);
    return section != nullptr && section->scope != (to_all ? SCOPE_STATION : SCOPE_ALL);
}

bool editable_is_single(const struct mechanism *const *features, enum content_kind kind)
{
    const struct section *section = editable_section(features, kind);
    return section != nullptr && section_is_single(section);
}

bool editable_has_picture(enum content_kind kind)
{
    return kind == CONTENT_PHOTO || kind == CONTENT_PLAN;
}

bool editable_has_chosen_id(enum content_kind kind)
{
    return kind == CONTENT_CALENDAR || kind == CONTENT_TEXT;
}

static void name_entries(struct editable_namer namer, const struct shape *shape, json_t *object)
{
    for (size_t i = 0; shape != nullptr && i < shape->len; i++) {
        const struct rule *rule = &shape->rules[i];
        json_t *value = json_object_get(object, rule->key);
        const struct shape *inner = rule->item != nullptr ? rule->item->shape : nullptr;
        name_entries(namer, rule->shape, value);
        for (size_t k = 0; inner != nullptr && k < json_array_size(value); k++) {
            json_t *entry = json_array_get(value, k);
            if (rule_find(inner, "id") != nullptr && json_word(entry, "id")[0] == '\0') {
                namer.name(namer.context, inner->word, value, entry);
            }
            name_entries(namer, inner, entry);
        }
    }
}

void editable_name_entries(const struct mechanism *const *features, enum content_kind kind,
                           json_t *object, struct editable_namer namer)
{
    const struct section *section = editable_section(features, kind);
    name_entries(namer, section != nullptr ? section->shape : nullptr, object);
}

bool editable_is_id(const char *id)
{
    return id_is_valid(id);
}

const char *editable_rival(enum content_kind kind)
{
#define WORD(name, word) word,
    static const char *const words[] = {CONTENT_KIND_LIST(WORD) ""};
#undef WORD
    switch (kind) {
    case CONTENT_SERIES:
        return words[CONTENT_ROOM];
    case CONTENT_ROOM:
        return words[CONTENT_SERIES];
    case CONTENT_REQUEST:
        return words[CONTENT_JOT];
    case CONTENT_JOT:
        return words[CONTENT_REQUEST];
    default:
        return words[kind];
    }
}

static void add_key(struct editable_key *out, size_t *n, const char *outer,
                    const struct shape *shape, const struct rule *rule)
{
    assert(*n < EDITABLE_KEYS_MAX);
    struct editable_key *key = &out[(*n)++];
    *key = (struct editable_key){.shape = shape, .rule = rule};
    (void)snprintf(key->name, sizeof key->name, "%s%s%s", outer, outer[0] != '\0' ? "." : "",
                   rule->key);
}

size_t editable_keys(const struct mechanism *const *features, enum content_kind kind,
                     struct editable_key out[EDITABLE_KEYS_MAX])
{
    /* A picture has two more keys, its width and height in pixels. Its row stores them, but no
     * content file states them. */
    static const struct rule sides[] = {{.key = "width", .type = VALUE_INT},
                                        {.key = "height", .type = VALUE_INT}};
    const struct editable_kind *editable = editable_find(kind);
    const struct section *section =
        editable != nullptr ? editable_section(features, kind) : nullptr;
    size_t n = 0;
    for (size_t i = 0; section != nullptr && i < section->shape->len; i++) {
        const struct rule *rule = &section->shape->rules[i];
        if (editable_is_fixed(editable, rule->key)) {
            continue;
        }
        bool is_split = rule->type == VALUE_OBJECT && rule->presence == REQUIRED;
        for (size_t k = 0; is_split && k < rule->shape->len; k++) {
            add_key(out, &n, rule->key, rule->shape, &rule->shape->rules[k]);
        }
        if (!is_split) {
            add_key(out, &n, "", section->shape, rule);
        }
    }
    for (size_t i = 0; section != nullptr && editable_has_picture(kind) && i < 2; i++) {
        add_key(out, &n, "", section->shape, &sides[i]);
    }
    return n;
}

bool editable_find_key(const struct mechanism *const *features, const struct thing *thing,
                       struct editable_key *out)
{
    struct editable_key keys[EDITABLE_KEYS_MAX];
    size_t n = thing->item[0] == '\0' ? editable_keys(features, thing_kind(thing), keys) : 0;
    for (size_t i = 0; i < n; i++) {
        if (str_equal(keys[i].name, thing->key)) {
            *out = keys[i];
            return true;
        }
    }
    return false;
}
