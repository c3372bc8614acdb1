#include "core/content/facts/follow.h"

#include <string.h>

#include "base/str.h"
#include "core/content/diff/shared.h"
#include "core/content/facts/stated.h"
#include "core/content/facts/team_choices.h"
#include "core/content/load/phrases.h"
#include "core/i18n/msg/editor.h"
#include "core/i18n/msg/hours.h"

/* One content object that an edit has changed, with its old and new version. */
struct change {
    const json_t *before;
    struct arena *arena;
    const char *name;
    const json_t *was, *now;
};

/* An object, tile or urgency that may repeat facts of the changed object, and so may need the same
 * change. */
struct follower {
    const json_t *was;
    json_t *now;
};

static void follow_details(const struct change *change, struct follower follower)
{
    static const char *const keys[] = {"name", "whom", "where", "cost", "who", "bring"};
    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
        const char *old = json_text(json_object_get(change->was, keys[i]), LANG_ZH);
        json_t *value = json_object_get(change->now, keys[i]);
        /* A change of a detail is normally copied to the follower only if the detail had a value
         * and still has one. A change of the cost is always copied, because a service must not hide
         * a cost that is added, or keep one that is removed. */
        bool may_follow = (old[0] != '\0' && value != nullptr) || str_equal(keys[i], "cost");
        if (may_follow && !stated_is_same(change->was, change->now, keys[i]) &&
            stated_is_same(follower.was, follower.now, keys[i]) &&
            str_equal(old, json_text(json_object_get(follower.now, keys[i]), LANG_ZH))) {
            (void)(value != nullptr ? json_object_set(follower.now, keys[i], value)
                                    : json_object_del(follower.now, keys[i]));
        }
    }
}

static const char *const event_details[] = {"line", "whom",  "where",   "cost",
                                            "who",  "bring", "not_done"};

static const char *get_chinese(const json_t *object, const char *key)
{
    return json_text(json_object_get(object, key), LANG_ZH);
}

/* Copies an event's changes to the service that opens only that event. That includes cleared
 * details, the event's one-line description and its icon. */
static void follow_event(const struct change *change, struct follower follower)
{
    for (size_t i = 0; i <= sizeof event_details / sizeof event_details[0]; i++) {
        const char *key = i > 0 ? event_details[i - 1] : "icon";
        json_t *value = json_object_get(change->now, key);
        if (stated_is_same(change->was, change->now, key) ||
            !stated_is_same(follower.was, follower.now, key) ||
            !str_equal(get_chinese(change->was, key), get_chinese(follower.now, key))) {
            continue;
        }
        if (value != nullptr) {
            json_object_set(follower.now, key, value);
        } else {
            json_object_del(follower.now, key);
        }
    }
}

static void follow_name(const struct change *change, struct follower follower)
{
    const char *old = json_text(json_object_get(change->was, "name"), LANG_ZH),
               *own = json_text(json_object_get(follower.now, "name"), LANG_ZH);
    json_t *name = json_object_get(change->now, "name");
    if (!str_equal(old, json_text(name, LANG_ZH)) &&
        stated_is_same(follower.was, follower.now, "name") &&
        (strstr(old, own) != nullptr || strstr(own, old) != nullptr)) {
        json_object_set(follower.now, "name", name);
    }
}

/* Returns whether the text `written` says only what the generated text `times` says. It may lack
 * the "every" before its weekdays. */
static bool states_only(const char *written, const char *times)
{
    size_t len = strlen(written), whole = strlen(times);
    uint32_t weekdays = phrase_weekdays((struct sentence){written, LANG_ZH});
    return len > 0 && len <= whole && str_equal(times + whole - len, written) &&
           (len == whole ||
            (weekdays != 0 && weekdays == phrase_weekdays((struct sentence){times, LANG_ZH})));
}

static void follow_times(const struct change *change, struct follower follower)
{
    const struct text was = stated_say_times(change->before, change->was, change->arena),
                      now = stated_say_times(change->before, change->now, change->arena);
    if (str_equal(was.zh, now.zh) || !stated_is_same(follower.was, follower.now, "when") ||
        !states_only(json_text(json_object_get(follower.now, "when"), LANG_ZH), was.zh)) {
        return;
    }
    /* A later holiday can move the first day, so it is never copied. Without a text of its own, the
     * follower shows the event's current times. */
    if (text_is_empty(now) ||
        json_object_get(json_object_get(change->now, "repeat"), "from") != nullptr) {
        json_object_del(follower.now, "when");
    } else {
        json_object_set_new(follower.now, "when", json_make_text(now.zh, now.en));
    }
}

/* ---- time limits ---- */

static const char *say_within(const json_t *urgency, enum lang lang, struct arena *arena)
{
    const char *limit = stated_say_limit(json_object_get(urgency, "within"), lang, arena);
    return limit[0] != '\0' ? text_fmt(arena, lang, MSG_TIME_LIMIT_WITHIN, limit) : "";
}

/* Replaces the old time limit by the new one in the text under `key`. The text changes only if each
 * of its languages names the old limit. */
static void replace_limit(struct follower follower, const char *key, const json_t *was,
                          const json_t *now, struct arena *arena)
{
    const char *texts[LANG_COUNT];
    for (enum lang lang = 0; lang < LANG_COUNT; lang++) {
        const char *text = json_text_only(json_object_get(follower.now, key), lang);
        const char *old = say_within(was, lang, arena), *words = say_within(now, lang, arena);
        const char *at = words[0] != '\0' ? stated_find_words(text, old) : nullptr;
        if (at == nullptr && words[0] != '\0' &&
            /* The promise may name the limit without the word "within". */
            str_equal(key, "promise")) {
            old = stated_say_limit(json_object_get(was, "within"), lang, arena);
            words = stated_say_limit(json_object_get(now, "within"), lang, arena);
            at = stated_find_words(text, old);
        }
        if (at == nullptr && (lang == LANG_ZH || text[0] != '\0')) {
            return;
        }
        texts[lang] = at == nullptr ? ""
                                    : arena_printf(arena, "%.*s%s%s", (int)(at - text), text, words,
                                                   at + strlen(old));
    }
    if (stated_is_same(follower.was, follower.now, key)) {
        json_object_set_new(follower.now, key, json_make_text(texts[LANG_ZH], texts[LANG_EN]));
    }
}

static void follow_limits(const struct change *change, struct follower follower)
{
    const json_t *earlier = json_object_get(change->was, "urgencies");
    for (size_t i = 0; i < json_array_size(earlier); i++) {
        const json_t *was = json_array_get(earlier, i);
        const char *id = json_word(was, "id");
        const json_t *now = stated_find_entry(json_object_get(change->now, "urgencies"), id);
        if (stated_is_same(was, now, "within")) {
            continue;
        }
        json_t *own = stated_find_entry(json_object_get(follower.now, "urgencies"), id);
        replace_limit((struct follower){was, own}, "promise", was, now, change->arena);
        size_t alike = 0;
        for (size_t k = 0; k < json_array_size(earlier); k++) {
            alike += stated_is_same(was, json_array_get(earlier, k), "within");
        }
        if (alike == 1) {
            replace_limit(follower, "line", was, now, change->arena);
            replace_limit(follower, "when", was, now, change->arena);
        }
    }
}

void follow_new_limits(const json_t *model, json_t *form, struct arena *arena)
{
    json_auto_t *suggested = json_pack("{s{ss si} ss}", "within", "unit", "working-days", "n", 3,
                                       "promise", text_get(LANG_ZH, MSG_EDITOR_DEFAULT_PROMISE));
    const json_t *all = json_object_get(form, "urgencies");
    for (size_t i = 0; i < json_array_size(all); i++) {
        json_t *now = json_array_get(all, i);
        const json_t *was =
            stated_find_entry(json_object_get(model, "urgencies"), json_word(now, "id"));
        was = was != nullptr ? was : suggested;
        if (str_equal(json_text(json_object_get(was, "promise"), LANG_ZH),
                      json_text(json_object_get(now, "promise"), LANG_ZH))) {
            replace_limit((struct follower){now, now}, "promise", was, now, arena);
        }
    }
}

/* ---- finding the objects that repeat a changed fact ---- */

static size_t count_services(const json_t *content, const char *target)
{
    const char *name;
    json_t *object;
    size_t n = 0;
    json_object_foreach((json_t *)content, name, object)
    {
        n += stated_leads_to(object, target);
    }
    return n;
}

bool follow_is_only_way(const json_t *content, const json_t *service, const char *target)
{
    return stated_leads_to(service, target) && json_object_get(service, "ways") == nullptr &&
           count_services(content, target) == 1;
}

bool follow_is_part_of_event(const json_t *content, const char *service)
{
    const json_t *object = copy_object(content, "service", service);
    const struct thing target = {"series", json_word(object, "ref"), "", ""};
    const json_t *event = copy_holder(content, &target);
    char name[THING_NAME_SIZE];
    if (event == nullptr) {
        return false;
    }
    for (size_t i = 0; i < sizeof event_details / sizeof event_details[0]; i++) {
        const char *own = get_chinese(object, event_details[i]);
        if (own[0] != '\0' && !str_equal(own, get_chinese(event, event_details[i]))) {
            return false;
        }
    }
    thing_name(&target, name);
    return follow_is_only_way(content, object, name);
}

/* Returns the object with the change carried over to it, or NULL if it is unrelated to the changed
 * object. */
static json_t *follow_one(const struct change *change, const char *name, const json_t *object)
{
    bool is_self = str_equal(name, change->name),
         is_service = stated_leads_to(object, change->name);
    bool is_target = stated_leads_to(change->now, name) && stated_leads_to(change->was, name) &&
                     count_services(change->before, name) == 1;
    if (!is_self && !is_service && !is_target && json_object_get(object, KEY_ORDER) == nullptr) {
        return nullptr;
    }
    const struct follower follower = {json_object_get(change->before, name),
                                      json_deep_copy(object)};
    const json_t *tiles = json_object_get(follower.now, KEY_ORDER);
    if (is_self || is_service) {
        follow_times(change, follower);
        follow_limits(change, follower);
    }
    if (is_service || is_target) {
        follow_details(change, follower);
    }
    if (copy_is_of_kind(change->name, "series") &&
        follow_is_only_way(change->before, object, change->name)) {
        follow_event(change, follower);
    }
    if (follow_is_only_way(change->before, object, change->name) ||
        (is_target && follow_is_only_way(change->before, change->now, name))) {
        follow_name(change, follower);
    }
    for (size_t i = 0; i < json_array_size(tiles); i++) {
        json_t *tile = json_array_get(tiles, i);
        const json_t *was =
            stated_find_entry(json_object_get(follower.was, KEY_ORDER), json_word(tile, "id"));
        if (stated_leads_to(tile, change->name)) {
            follow_limits(change, (struct follower){was, tile});
        }
    }
    return follower.now;
}

static void follow_change(const struct change *change, json_t *after, enum follow_scope scope)
{
    const char *name;
    json_t *object;
    json_object_foreach(after, name, object)
    {
        bool may = stated_is_same(object, change->now, "station") &&
                   (scope == FOLLOW_EVERYWHERE || !copy_is_of_kind(name, "request"));
        json_auto_t *followed = may ? follow_one(change, name, object) : nullptr;
        if (followed != nullptr && !json_equal(followed, object)) {
            json_object_iter_set(after, json_object_key_to_iter(name), followed);
        }
    }
}

/* When a housing estate is renamed, renames its grid (a community worker's area) too if that had
 * the same name. The setup wizard names grids after estates, and staff choose a grid by its
 * name. */
static void follow_estate(const struct change *change, json_t *after)
{
    const struct thing name = {"grid", json_word(change->now, "grid"), "", "name"};
    const json_t *grid = copy_holder(after, &name);
    if (copy_is_of_kind(change->name, "estate") && grid != nullptr &&
        stated_is_same(change->was, change->now, "grid") &&
        str_equal(get_chinese(grid, "name"), get_chinese(change->was, "name")) &&
        !str_equal(get_chinese(grid, "name"), get_chinese(change->now, "name"))) {
        (void)copy_set(after, &name, json_object_get(change->now, "name"));
    }
}

/* Returns the object, with its English price updated if the edit has changed only the Chinese
 * price. */
static json_t *translate_price(const json_t *was, json_t *now, struct arena *arena)
{
    const json_t *old = json_object_get(was, "cost"), *cost = json_object_get(now, "cost");
    bool is_behind = json_word(cost, "en")[0] != '\0' && stated_is_same(old, cost, "en") &&
                     !stated_is_same(old, cost, "zh");
    json_t *price = is_behind ? stated_make_price(json_word(cost, "zh"), arena) : nullptr;
    if (price == nullptr) {
        return json_incref(now);
    }
    json_t *object = json_copy(now);
    json_object_set(price, "zh", json_object_get(cost, "zh"));
    json_object_set_new(object, "cost", price);
    return object;
}

void follow_changes(const json_t *before, json_t *after, enum follow_scope scope,
                    struct arena *arena)
{
    json_t *now;
    const char *name;
    json_object_foreach(after, name, now)
    {
        json_object_iter_set_new(after, json_object_key_to_iter(name),
                                 translate_price(json_object_get(before, name), now, arena));
    }
    json_auto_t *edited = json_copy(after);
    json_object_foreach(edited, name, now)
    {
        const json_t *was = json_object_get(before, name);
        /* A station's new copy of a shared form is treated as a change of that form. */
        if (was == nullptr) {
            was = shared_find(before, json_word(now, "replaces"));
        }
        if (was != nullptr && !json_equal(was, now)) {
            const struct change change = {before, arena, name, was, now};
            follow_change(&change, after, scope);
            if (scope == FOLLOW_EVERYWHERE) {
                follow_estate(&change, after);
            }
        }
    }
    if (scope == FOLLOW_EVERYWHERE) {
        team_choices_follow(before, after, arena);
    }
}
