#include "core/content/diff/describe.h"

#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/groups.h"
#include "core/content/diff/offer.h"
#include "core/content/load/check.h"
#include "core/content/load/week.h"
#include "core/i18n/msg/content_keys.h"
#include "core/i18n/msg/editor.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/setup.h"
#include "core/i18n/opening_words.h"
#include "core/i18n/say.h"

/* One key of an object in the schema, with its rule. For an entry of a list, `key` is the list's
 * key and `rule` is the rule of its entries. */
struct slot {
    const struct shape *shape;
    const char *key;
    const struct rule *rule;
};

static struct content_key key_of(struct slot slot)
{
    struct content_key key = {.shape = slot.shape->word, .rule = slot.rule};
    (void)str_copy(key.name, sizeof key.name, slot.key);
    return key;
}

static const char *label_of(const struct wording *wording, struct slot slot)
{
    const char *label = key_words(wording->lang, "key", slot.shape->word, slot.key);
    label = label != nullptr ? label : key_words(wording->lang, "key", "any", slot.key);
    return label != nullptr ? label : slot.key;
}

static const char *join(const struct wording *wording, const char *list, const char *more)
{
    if (list[0] == '\0') {
        return more;
    }
    if (more[0] == '\0') {
        return list;
    }
    return text_join(wording->arena, wording->lang, (const char *[]){list, more}, 2);
}

static const char *name_target(const struct wording *wording, uint64_t kinds, const char *id)
{
#define WORD(name, word) word,
    static const char *const words[] = {CONTENT_KIND_LIST(WORD)};
#undef WORD
    for (int kind = 0; kind < CONTENT_KIND_COUNT; kind++) {
        const json_t *object =
            (kinds >> kind & 1U) != 0 ? copy_object(wording->copy, words[kind], id) : nullptr;
        if (object != nullptr) {
            return words_of_object(wording, words[kind], object);
        }
    }
    return text_get(wording->lang, MSG_EDIT_OF_GONE);
}

static const char *name_entry(const struct wording *wording, const json_t *entry)
{
    static const char *const keys[] = {"name", "label", "heading", "word", "text"};
    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
        const char *name = json_text(json_object_get(entry, keys[i]), wording->lang);
        if (name[0] != '\0') {
            return arena_strdup(wording->arena, name);
        }
    }
    const json_t *number = json_object_get(entry, "number"), *date = json_object_get(entry, "date");
    if (number != nullptr) {
        return text_number(wording->arena, json_integer_value(number));
    }
    return date != nullptr ? words_of_day(wording, json_day(date)) : words_of_span(wording, entry);
}

const char *describe_icon(const struct wording *wording, const char *icon)
{
    const char *name = text_word(wording->lang, "icon", icon);
    return name != nullptr ? name : text_get(wording->lang, MSG_EDIT_OTHER_ICON);
}

static const char *say_value(const struct wording *wording, struct slot slot, const json_t *value);

static const char *say_parts(const struct wording *wording, struct slot slot, const json_t *value)
{
    const struct shape *shape = slot.rule->shape;
    const char *words = "";
    for (size_t i = 0; slot.rule->type == VALUE_LIST && i < json_array_size(value); i++) {
        const char *one = say_value(wording, (struct slot){slot.shape, slot.key, slot.rule->item},
                                    json_array_get(value, i));
        words = join(wording, words, one != nullptr ? one : "");
    }
    for (size_t i = 0; slot.rule->type == VALUE_OBJECT && i < shape->len; i++) {
        struct slot inner = {shape, shape->rules[i].key, &shape->rules[i]};
        const json_t *member = json_object_get(value, inner.key);
        const char *one = member != nullptr ? say_value(wording, inner, member) : nullptr;
        if (one != nullptr) {
            words = join(wording, words,
                         arena_printf(wording->arena, "%s %s", label_of(wording, inner), one));
        }
    }
    return words[0] != '\0' ? words : nullptr;
}

/* Returns an entry of an event's `other_hours` as text: its days and its hours. */
static const char *say_day_hours(const struct wording *wording, const struct shape *shape,
                                 const json_t *entry)
{
    const char *days = "";
    for (size_t i = 0; i < shape->len; i++) {
        struct slot slot = {shape, shape->rules[i].key, &shape->rules[i]};
        const char *some = slot.rule->type == VALUE_LIST
                               ? say_parts(wording, slot, json_object_get(entry, slot.key))
                               : nullptr;
        days = join(wording, days, some != nullptr ? some : "");
    }
    return arena_printf(wording->arena, "%s %s–%s", days, json_word(entry, "starts"),
                        json_word(entry, "ends"));
}

/* Returns a short text for a content value, or NULL for a value that is only an id or a hash. */
static const char *say_value(const struct wording *wording, struct slot slot, const json_t *value)
{
    constexpr int TEXT_MOST = 40;
    struct content_key key = key_of(slot);
    const char *word = json_is_string(value) ? json_string_value(value) : "";
    switch (slot.rule->type) {
    case VALUE_FLAG:
        return text_get(wording->lang, json_is_true(value) ? MSG_EDIT_YES : MSG_EDIT_NO);
    case VALUE_INT:
        return text_number(wording->arena, json_integer_value(value));
    case VALUE_TENTHS:
        return arena_printf(wording->arena, "%d.%d", (int)json_integer_value(value) / 10,
                            (int)json_integer_value(value) % 10);
    case VALUE_DATE:
        return words_of_day(wording, json_day(value));
    case VALUE_WORD:
        return arena_strdup(wording->arena, content_key_word(&key, wording->lang, word));
    case VALUE_ICON:
        return describe_icon(wording, word);
    case VALUE_REF:
        return name_target(wording, slot.rule->refs, word);
    case VALUE_ID:
        if (str_equal(slot.key, "neighbours")) {
            return name_target(wording, KIND(STATION), word);
        }
        if (str_equal(slot.key, "declines")) {
            return name_target(wording, KIND(REQUEST) | KIND(JOT), word);
        }
        return str_equal(slot.key, "category") ? name_target(wording, KIND(CATEGORY), word)
                                               : nullptr;
    case VALUE_NAME:
        if (str_equal(slot.key, "of")) {
            return name_target(wording, UINT64_MAX, word);
        }
        return str_equal(slot.key, "ref")
                   ? name_target(wording, KIND(REQUEST) | KIND(SERIES) | KIND(PAGE), word)
                   : nullptr;
    case VALUE_OBJECT:
        if (str_equal(slot.rule->shape->word, "day_hours")) {
            return say_day_hours(wording, slot.rule->shape, value);
        }
        return name_entry(wording, value)[0] != '\0' ? name_entry(wording, value)
                                                     : say_parts(wording, slot, value);
    case VALUE_LIST:
        return say_parts(wording, slot, value);
    default:
        return str_equal(slot.key, "picture") || str_equal(slot.key, "pictures")
                   ? nullptr
                   : words_brief(wording, json_text(value, wording->lang), TEXT_MOST);
    }
}

static const char *say_change(const struct wording *wording, struct slot slot, const json_t *was,
                              const json_t *now);

static const char *say_members(const struct wording *wording, const struct shape *shape,
                               const json_t *was, const json_t *now)
{
    const char *words = "";
    for (size_t i = 0; i < shape->len; i++) {
        struct slot inner = {shape, shape->rules[i].key, &shape->rules[i]};
        const json_t *a = json_object_get(was, inner.key), *b = json_object_get(now, inner.key);
        /* The key `loaded` is only a hash of the texts that a guide page had when it was imported,
         * so its change is not described. */
        bool is_digest = str_equal(inner.key, "loaded");
        if (a != b && !json_equal(a, b) && !is_digest) {
            words = join(wording, words, say_change(wording, inner, a, b));
        }
    }
    return words;
}

/* Returns the entry of `list` that corresponds to `entry`: an equal one, or else one with the same
 * id or name. */
static const json_t *find_entry(const struct wording *wording, const json_t *list,
                                const json_t *entry)
{
    const json_t *found = nullptr;
    const char *id = json_word(entry, "id"), *name = name_entry(wording, entry);
    for (size_t i = 0; i < json_array_size(list); i++) {
        const json_t *other = json_array_get(list, i);
        if (json_equal(other, entry)) {
            return other;
        }
        if (id[0] != '\0' ? str_equal(json_word(other, "id"), id)
                          : name[0] != '\0' && str_equal(name_entry(wording, other), name)) {
            found = other;
        }
    }
    return found;
}

static const char *say_entries(const struct wording *wording, struct slot slot, const json_t *was,
                               const json_t *now)
{
    const char *label = label_of(wording, slot), *words = "";
    for (int is_new = 1; is_new >= 0; is_new--) {
        const json_t *list = is_new ? now : was;
        json_auto_t *alone = json_array();
        for (size_t i = 0; i < json_array_size(list); i++) {
            json_t *entry = json_array_get(list, i);
            const json_t *other = find_entry(wording, is_new ? was : now, entry);
            if (other == nullptr) {
                json_array_append(alone, entry);
            } else if (is_new && slot.rule->item->shape != nullptr && !json_equal(other, entry)) {
                words = join(wording, words,
                             say(wording, MSG_EDIT_OF_TILE, name_entry(wording, entry),
                                 say_members(wording, slot.rule->item->shape, other, entry)));
            }
        }
        const char *names = say_parts(wording, slot, alone);
        /* the entries are only ids, and have no names */
        if (names == nullptr && json_array_size(alone) > 0) {
            words = say(wording, MSG_EDIT_OTHERWISE, label);
        } else if (names != nullptr) {
            words = join(wording, words,
                         say(wording, is_new ? MSG_EDIT_ADDED : MSG_EDIT_TAKEN, label, names));
        }
    }
    return words[0] != '\0' ? words : say(wording, MSG_EDIT_REORDERED, label);
}

static const char *say_change(const struct wording *wording, struct slot slot, const json_t *was,
                              const json_t *now)
{
    const char *label = label_of(wording, slot);
    if (slot.rule->type == VALUE_LIST) {
        return say_entries(wording, slot, was, now);
    }
    if (slot.rule->type == VALUE_OBJECT && was != nullptr && now != nullptr) {
        const char *words = say_members(wording, slot.rule->shape, was, now);
        return words[0] != '\0' ? words : say(wording, MSG_EDIT_OTHERWISE, label);
    }
    /* A picture is described only as new or removed. An uploaded picture is deleted when it is
     * replaced, and its name tells nothing. */
    if (slot.rule->type == VALUE_REF && slot.rule->refs == KIND(PHOTO)) {
        return say(wording, now != nullptr ? MSG_EDIT_NEW_PICTURE : MSG_EDIT_NO_PICTURE, label);
    }
    struct wording in = *wording;
    if (json_is_object(was) || json_is_object(now)) {
        /* If the text is unchanged in the reader's language, the other language is quoted. */
        bool is_same = str_equal(json_text(was, in.lang), json_text(now, in.lang));
        bool is_text = slot.rule->type != VALUE_OBJECT;
        if (is_same && is_text) {
            in.lang = in.lang == LANG_ZH ? LANG_EN : LANG_ZH;
        }
    }
    bool is_flag = slot.rule->type == VALUE_FLAG;
    const char *from = was != nullptr && !is_flag ? say_value(&in, slot, was) : "";
    const char *to = now != nullptr || is_flag ? say_value(&in, slot, now) : "";
    if ((slot.rule->type == VALUE_TEXT || slot.rule->type == VALUE_BODY) && was != nullptr &&
        now != nullptr) {
        from = words_quote_change(&in, was, now);
        to = words_quote_change(&in, now, was);
    }
    if (from == nullptr || to == nullptr || str_equal(from, to)) {
        return say(wording, MSG_EDIT_OTHERWISE, label);
    }
    if (from[0] == '\0') {
        return say(wording, MSG_EDIT_SET_NEW, label, to);
    }
    return to[0] == '\0' ? say(wording, MSG_EDIT_TAKEN, label, from)
                         : say(wording, MSG_EDIT_SET, label, from, to);
}

const char *describe_week(const struct wording *wording, const json_t *json)
{
    struct opening_week week;
    if (!week_read_json(json, &week)) {
        return "";
    }
    const char *words = opening_say_week(wording->arena, wording->lang, &week);
    return week.has_shifted_as_monday ? say(wording, MSG_HOURS_JOIN_KINDS, words,
                                            text_get(wording->lang, MSG_KEY_WEEK_SHIFTED_AS_MONDAY))
                                      : words;
}

static const char *say_week_change(const struct wording *wording, const char *label,
                                   const json_t *was, const json_t *now)
{
    struct opening_week from, to;
    if (!week_read_json(was, &from) || !week_read_json(now, &to)) {
        return say(wording, now != nullptr ? MSG_EDIT_SET_NEW : MSG_EDIT_TAKEN, label,
                   describe_week(wording, now != nullptr ? now : was));
    }
    const char *words = opening_say_change(wording->arena, wording->lang, &from, &to);
    if (from.has_shifted_as_monday != to.has_shifted_as_monday) {
        words = join(
            wording, words,
            say(wording, MSG_EDIT_SET_NEW, text_get(wording->lang, MSG_KEY_WEEK_SHIFTED_AS_MONDAY),
                text_get(wording->lang, to.has_shifted_as_monday ? MSG_EDIT_YES : MSG_EDIT_NO)));
    }
    return words[0] != '\0' ? words : say(wording, MSG_EDIT_OTHERWISE, label);
}

const char *describe_edit(const struct wording *wording, const struct editable_key *key,
                          const struct edit *edit)
{
    constexpr int SENTENCE_MOST = 240;
    struct slot slot = {key->shape, key->rule->key, key->rule};
    /* The old value is left out if it equals the new one, which happens when an earlier publication
     * has already set it. */
    const json_t *was = json_equal(edit->was, edit->now) ? nullptr : edit->was;
    if (edit_is_shortened(edit)) {
        return say(wording, MSG_EDIT_OTHERWISE, label_of(wording, slot));
    }
    if (slot.rule->shape == &week_shape) {
        return say_week_change(wording, label_of(wording, slot), was, edit->now);
    }
    return words_brief(wording, say_change(wording, slot, was, edit->now), SENTENCE_MOST);
}

/* ---- two values side by side ---- */

struct contrasting {
    const struct wording *wording;
    struct contrast **tail;
};

static const char *extend(const struct wording *wording, const char *place, const char *step)
{
    if (place[0] == '\0') {
        return step;
    }
    if (step[0] == '\0') {
        return place;
    }
    return arena_printf(wording->arena, "%s · %s", place, step);
}

static void add_contrast(struct contrasting *to, const char *place, const char *was,
                         const char *now)
{
    struct arena *arena = to->wording->arena;
    *to->tail = arena_alloc(arena, sizeof **to->tail);
    **to->tail =
        (struct contrast){place, arena_strdup(arena, was), arena_strdup(arena, now), nullptr};
    to->tail = &(*to->tail)->next;
}

/* Returns whether the slot is this key of a menu tile. Callers use it to compare a tile's "target"
 * and "ref" as one value, because only together do they name what the tile opens. */
static bool is_tile_key(struct slot slot, const char *key)
{
    return str_equal(slot.shape->word, "menu_item") && str_equal(slot.key, key);
}

static bool open_the_same(const json_t *a, const json_t *b)
{
    const json_t *holds = json_object_get(a, KEY_HOLDS);
    return holds != nullptr ? json_equal(holds, json_object_get(b, KEY_HOLDS)) : offer_is_of(a, b);
}

static const char *say_opened(const struct wording *wording, const json_t *tile)
{
    return words_of_value(wording, &(struct thing){"menu", "", json_word(tile, "id"), KEY_TARGET},
                          tile);
}

/* Returns a content value as text. Unlike say_value, it shortens no text and names every member of
 * a list entry. */
static const char *say_in_full(const struct wording *wording, struct slot slot, const json_t *value)
{
    const struct shape *shape = slot.rule->shape;
    const char *words = "";
    if (value == nullptr || slot.rule->type == VALUE_TEXT || slot.rule->type == VALUE_BODY ||
        slot.rule->type == VALUE_STRING) {
        return json_text(value, wording->lang);
    }
    if (slot.rule->type == VALUE_LIST) {
        slot.rule = slot.rule->item;
        for (size_t i = 0; i < json_array_size(value); i++) {
            words = join(wording, words, say_in_full(wording, slot, json_array_get(value, i)));
        }
        return words;
    }
    if (slot.rule->type != VALUE_OBJECT) {
        words = say_value(wording, slot, value);
        return words != nullptr ? words : "";
    }
    const char *name = name_entry(wording, value);
    for (size_t i = 0; i < shape->len; i++) {
        struct slot inner = {shape, shape->rules[i].key, &shape->rules[i]};
        const char *one = "";
        if (is_tile_key(inner, KEY_TARGET)) {
            one = say_opened(wording, value);
        } else if (!is_tile_key(inner, "ref") && !is_tile_key(inner, KEY_HOLDS)) {
            one = say_in_full(wording, inner, json_object_get(value, inner.key));
        }
        if (one[0] != '\0' && !str_equal(one, name)) {
            words = join(wording, words,
                         say(wording, MSG_CONTENT_UPDATE_MEMBER, label_of(wording, inner), one));
        }
    }
    return name[0] != '\0' && words[0] != '\0' ? say(wording, MSG_CONTENT_UPDATE_ENTRY, name, words)
                                               : join(wording, name, words);
}

/* Adds the differences between two bilingual texts. A change of the Chinese is always shown. A
 * change of the English is shown to readers of English, or if it is the only change. */
static void contrast_texts(struct contrasting *to, const char *place, const json_t *was,
                           const json_t *now)
{
    const struct wording *wording = to->wording;
    bool is_english = wording->lang == LANG_EN;
    const char *zh[] = {json_text_only(was, LANG_ZH), json_text_only(now, LANG_ZH)};
    const char *en[] = {json_text_only(was, LANG_EN), json_text_only(now, LANG_EN)};
    if (!str_equal(en[0], en[1]) && (is_english || str_equal(zh[0], zh[1]))) {
        add_contrast(to, is_english ? place : say(wording, MSG_CONTENT_UPDATE_ENGLISH, place),
                     en[0], en[1]);
    }
    if (!str_equal(zh[0], zh[1])) {
        add_contrast(to, is_english ? say(wording, MSG_CONTENT_UPDATE_CHINESE, place) : place,
                     zh[0], zh[1]);
    }
}

static void contrast_values(struct contrasting *to, const char *place, struct slot slot,
                            const json_t *was, const json_t *now);

/* Returns the entry of `others` that corresponds to entry i of `list`. A renamed entry without an
 * id is matched by its position. */
static const json_t *find_counterpart(const struct wording *wording, const json_t *list, size_t i,
                                      const json_t *others)
{
    const json_t *found = find_entry(wording, others, json_array_get(list, i));
    const json_t *beside = json_array_get(others, i);
    return found == nullptr && beside != nullptr && json_object_get(beside, "id") == nullptr &&
                   find_entry(wording, list, beside) == nullptr
               ? beside
               : found;
}

static void contrast_entries(struct contrasting *to, const char *outer, struct slot slot,
                             const json_t *was, const json_t *now)
{
    const struct wording *wording = to->wording;
    const struct slot item = {slot.shape, slot.key, slot.rule->item};
    const char *place = extend(wording, outer, label_of(wording, slot));
    struct contrast *const *before = to->tail;
    for (size_t i = 0; i < json_array_size(now); i++) {
        const json_t *old = find_counterpart(wording, now, i, was);
        const char *name = old != nullptr ? name_entry(wording, old) : "";
        contrast_values(to, name[0] != '\0' ? extend(wording, outer, name) : place, item, old,
                        json_array_get(now, i));
    }
    for (size_t i = 0; i < json_array_size(was); i++) {
        if (find_counterpart(wording, was, i, now) == nullptr) {
            contrast_values(to, place, item, json_array_get(was, i), nullptr);
        }
    }
    if (before == to->tail) {
        const char *from = say_parts(wording, slot, was), *into = say_parts(wording, slot, now);
        add_contrast(to, extend(wording, place, text_get(wording->lang, MSG_CONTENT_UPDATE_ORDER)),
                     from != nullptr ? from : "", into != nullptr ? into : "");
    }
}

static void contrast_members(struct contrasting *to, const char *place, const struct shape *shape,
                             const json_t *was, const json_t *now)
{
    for (size_t i = 0; i < shape->len; i++) {
        struct slot slot = {shape, shape->rules[i].key, &shape->rules[i]};
        const json_t *a = json_object_get(was, slot.key), *b = json_object_get(now, slot.key);
        if (is_tile_key(slot, KEY_TARGET) && !open_the_same(was, now)) {
            add_contrast(to, extend(to->wording, place, label_of(to->wording, slot)),
                         say_opened(to->wording, was), say_opened(to->wording, now));
            continue;
        }
        if (a == b || json_equal(a, b) || str_equal(slot.key, "id") || is_tile_key(slot, "ref") ||
            is_tile_key(slot, KEY_HOLDS)) {
            continue;
        }
        if (slot.rule->type == VALUE_LIST && slot.rule->item->shape != nullptr) {
            contrast_entries(to, place, slot, a, b);
        } else {
            contrast_values(to, extend(to->wording, place, label_of(to->wording, slot)), slot, a,
                            b);
        }
    }
}

static void contrast_values(struct contrasting *to, const char *place, struct slot slot,
                            const json_t *was, const json_t *now)
{
    if (slot.rule->type == VALUE_OBJECT && was != nullptr && now != nullptr) {
        contrast_members(to, place, slot.rule->shape, was, now);
    } else if (slot.rule->type == VALUE_TEXT || slot.rule->type == VALUE_BODY) {
        contrast_texts(to, place, was, now);
    } else {
        const char *from = say_in_full(to->wording, slot, was);
        const char *into = say_in_full(to->wording, slot, now);
        add_contrast(to, place, from,
                     str_equal(from, into)
                         ? text_get(to->wording->lang, MSG_CONTENT_UPDATE_OTHER_VALUE)
                         : into);
    }
}

struct contrast *describe_contrast(const struct wording *wording, const struct edit *edit)
{
    struct contrast *all = nullptr;
    struct contrasting to = {wording, &all};
    const struct thing *thing = &edit->thing;
    char name[THING_NAME_SIZE];
    thing_name(thing, name);
    json_auto_t *before = json_object();
    json_object_set(before, name, json_object_get(wording->copy, name));
    json_auto_t *after = json_copy(before);
    (void)copy_set(before, thing, edit->was);
    (void)copy_set(after, thing, edit->now);
    contrast_members(&to, "", editable_shape(wording->features, thing_kind(thing)),
                     copy_object(before, thing->kind, thing->id),
                     copy_object(after, thing->kind, thing->id));
    return all;
}
