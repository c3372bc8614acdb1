/* Produces warnings about a change that is valid, but probably not what the editor meant. Unlike
 * the content checker's warnings, they compare the object with its earlier version or with the
 * station's other content. */
#include <stdlib.h>
#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/groups.h"
#include "core/content/catalogue/notices.h"
#include "core/content/diff/offer.h"
#include "core/i18n/msg/editor.h"
#include "features/studio/object_batch.h"
#include "features/studio/objects_private.h"

struct advisor {
    const struct wording *wording;
    struct object_problem *all;
    size_t n;
};

static void warn(struct advisor *advisor, const char *path, const char *text)
{
    if (advisor->n < OBJECT_ADVICE_MAX) {
        advisor->all[advisor->n++] = (struct object_problem){CONTENT_WARNING, path, text};
    }
}

/* Returns the entry of the list `earlier` that corresponds to list[place]: the one with the same id
 * or, if the entry has no id and both lists are equally long, the one at the same index. */
static const json_t *find_earlier(const json_t *earlier, const json_t *list, size_t place)
{
    const char *id = json_word(json_array_get(list, place), "id");
    for (size_t i = 0; id[0] != '\0' && i < json_array_size(earlier); i++) {
        if (str_equal(json_word(json_array_get(earlier, i), "id"), id)) {
            return json_array_get(earlier, i);
        }
    }
    return id[0] == '\0' && json_array_size(earlier) == json_array_size(list)
               ? json_array_get(earlier, place)
               : nullptr;
}

/* ---- English that was not updated with its Chinese ---- */

static bool has_same(const json_t *a, const json_t *b, enum lang lang)
{
    return str_equal(json_text_only(a, lang), json_text_only(b, lang));
}

json_t *objects_drop_old_english(const json_t *published, const json_t *was, const json_t *now)
{
    /* Treat `now` as a bilingual text only if it has no id. An object of search words also has "zh"
     * and "en", but they are not translations of each other. */
    if (json_word(now, "zh")[0] != '\0' && json_object_get(now, "id") == nullptr) {
        bool is_written_ahead =
            has_same(published, was, LANG_ZH) && !has_same(published, was, LANG_EN);
        return has_same(was, now, LANG_EN) && !has_same(was, now, LANG_ZH) && !is_written_ahead
                   ? json_string(json_word(now, "zh"))
                   : json_deep_copy(now);
    }
    const char *key;
    json_t *member, *result = json_copy((json_t *)now);
    for (size_t i = 0; i < json_array_size(now); i++) {
        json_array_set_new(result, i,
                           objects_drop_old_english(find_earlier(published, now, i),
                                                    find_earlier(was, now, i),
                                                    json_array_get(now, i)));
    }
    json_object_foreach((json_t *)now, key, member)
    {
        const json_t *old = json_object_get(was, key);
        if (old != nullptr && old != member && !str_equal(key, "found_by")) {
            json_object_set_new(
                result, key,
                objects_drop_old_english(json_object_get(published, key), old, member));
        }
    }
    return result;
}

/* ---- a promise text that disagrees with the time limit ---- */

/* Returns whether the text contains numbers and none of them equals `number`, either as it is or
 * converted to the next larger unit (hours or days). */
static bool names_other_number(const char *text, json_int_t number)
{
    constexpr int HOUR_MINUTES = 60;
    constexpr int DAY_HOURS = 24;
    bool has_number = false;
    for (char *end = nullptr; (text = strpbrk(text, "0123456789")) != nullptr; text = end) {
        long long named = strtoll(text, &end, 10);
        if (named == number || (number % HOUR_MINUTES == 0 && named == number / HOUR_MINUTES) ||
            (number % DAY_HOURS == 0 && named == number / DAY_HOURS)) {
            return false;
        }
        has_number = true;
    }
    return has_number;
}

static void check_promises(struct advisor *advisor, const json_t *earlier, const json_t *urgencies)
{
    for (size_t i = 0; i < json_array_size(urgencies); i++) {
        const json_t *now = json_array_get(urgencies, i),
                     *was = find_earlier(earlier, urgencies, i);
        const json_t *within = json_object_get(now, "within"), *n = json_object_get(within, "n");
        const char *promise = json_text(json_object_get(now, "promise"), LANG_ZH);
        bool is_same_promise =
            str_equal(promise, json_text(json_object_get(was, "promise"), LANG_ZH));
        if (is_same_promise ? !json_equal(within, json_object_get(was, "within"))
                            : n != nullptr && names_other_number(promise, json_integer_value(n))) {
            warn(advisor, arena_printf(advisor->wording->arena, "urgencies.%zu.promise", i),
                 text_fmt(advisor->wording->arena, advisor->wording->lang,
                          MSG_OBJECTS_OTHER_PROMISE, promise));
        }
    }
}

/* ---- a sentence that still names the old times ---- */

static bool has_changed(const json_t *was, const json_t *now, const char *key)
{
    const json_t *a = json_object_get(was, key), *b = json_object_get(now, key);
    return a != b && !json_equal(a, b);
}

static void check_when(struct advisor *advisor, const json_t *was, const json_t *now)
{
    static const char *const rhythm[] = {"every", "weekdays", "dates", "day", "nth", "weekday"};
    const char *when = json_text(json_object_get(now, "when"), LANG_ZH);
    bool is_moved = has_changed(was, now, "starts") || has_changed(was, now, "ends") ||
                    has_changed(was, now, "other_hours");
    for (size_t i = 0; i < sizeof rhythm / sizeof rhythm[0]; i++) {
        is_moved = is_moved || has_changed(json_object_get(was, "repeat"),
                                           json_object_get(now, "repeat"), rhythm[i]);
    }
    if (is_moved && when[0] != '\0' &&
        str_equal(when, json_text(json_object_get(was, "when"), LANG_ZH))) {
        warn(advisor, "when",
             text_fmt(advisor->wording->arena, advisor->wording->lang, MSG_OBJECTS_OLD_WHEN, when));
    }
}

/* ---- an object that no tile or link opens ---- */

/* Returns whether the JSON `value` contains a visible tile or link that opens `object`, or opens a
 * list that shows it. */
static bool leads_to(const json_t *value, const json_t *object, const char *list)
{
    const char *ref = json_word(value, "ref"), *key;
    json_t *member;
    if (json_is_true(json_object_get(value, "hidden"))) {
        return false;
    }
    if (json_object_get(value, KEY_HOLDS) != nullptr) {
        /* A tile that holds a group of other tiles cannot lead to a new object, which is in no
         * group yet. */
        return false;
    }
    const json_t *also_in = json_object_get(object, KEY_ALSO_IN);
    const char *target = json_word(value, "target");
    if (also_in != nullptr && (str_equal(target, "services") || str_equal(target, "requests"))) {
        return true;
    }
    if (str_equal(ref, json_word(object, "id")) ||
        (list != nullptr && str_equal(json_word(value, "target"), list) &&
         (ref[0] == '\0' || str_equal(ref, json_word(object, "category"))))) {
        return true;
    }
    for (size_t i = 0; i < json_array_size(value); i++) {
        if (leads_to(json_array_get(value, i), object, list)) {
            return true;
        }
    }
    json_object_foreach((json_t *)value, key, member)
    {
        if (leads_to(member, object, list)) {
            return true;
        }
    }
    return false;
}

static bool lacks_way(const struct mechanism *const *features, const json_t *after,
                      const struct thing *thing, const json_t *object)
{
    const char *list = offer_list_target(features, thing->kind);
    enum content_kind kind = thing_kind(thing);
    /* These objects are reachable without their own tile: a new activity adds the tile for all
     * activities, the errand guide lists each errand, an activity's page offers the queue held
     * during it, and the list of services includes the forms. */
    bool is_listed = kind == CONTENT_SERIES || json_object_get(object, "card") != nullptr ||
                     json_object_get(object, "during") != nullptr ||
                     (kind == CONTENT_REQUEST && leads_to(after, object, "services"));
    return (list != nullptr || kind == CONTENT_PAGE) && !is_listed &&
           !leads_to(after, object, list);
}

bool objects_needs_tile(const struct studio *studio, enum content_kind kind)
{
    json_auto_t *object = json_pack("{ss}", "id", "?");
    return lacks_way(studio->features, studio->copy,
                     &(struct thing){.kind = content_kind_word(kind)}, object);
}

size_t objects_advise(const struct wording *wording, const json_t *after, const struct thing *thing,
                      const json_t *earlier, struct object_problem out[OBJECT_ADVICE_MAX])
{
    struct advisor advisor = {wording, out, 0};
    const json_t *object = copy_holder(after, thing);
    if (copy_holder(wording->copy, thing) == nullptr &&
        lacks_way(wording->features, after, thing, object)) {
        warn(&advisor, OBJECT_PATH_HOMES, text_get(wording->lang, MSG_OBJECTS_NO_WAY));
    }
    check_promises(&advisor, json_object_get(earlier, "urgencies"),
                   json_object_get(object, "urgencies"));
    check_when(&advisor, earlier, object);
    if (thing_kind(thing) == CONTENT_NOTICE && !notice_has_effect(object)) {
        const char *warning = notices_warn_of_later_day(
            json_text(json_object_get(object, "title"), LANG_ZH),
            json_text(json_object_get(object, "body"), LANG_ZH), wording->today,
            json_day(json_object_get(object, "until")), wording->lang, wording->arena);
        if (warning != nullptr) {
            warn(&advisor, "until", warning);
        }
    }
    return advisor.n;
}
