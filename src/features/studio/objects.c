/* Reads the content objects of a draft, and decides which of them the staff member may edit. */
#include "features/studio/objects.h"

#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/week_json.h"
#include "core/content/diff/shared.h"
#include "core/i18n/msg/editor.h"
#include "features/studio/object_scope.h"
#include "features/studio/objects_private.h"

/* ---- rights ---- */

const char *objects_refuse(const struct studio *studio, enum content_kind kind, bool is_shared,
                           enum lang lang)
{
    const struct editable_kind *editable = editable_find(kind);
    if (editable == nullptr || kind == CONTENT_ORIGIN) {
        return text_get(lang, MSG_OBJECTS_NOT_MADE_HERE);
    }
    /* The station object is an exception to the managers-only rule, because an officer may edit its
     * hours and phones. */
    if (editable->is_for_heads && kind != CONTENT_STATION && studio->member.role != MEMBER_HEAD) {
        return text_get(lang, MSG_OBJECTS_HEADS_ONLY);
    }
    return (is_shared || !editable_can_belong(studio->features, kind, false)) &&
                   !studio->may_edit_shared
               ? text_get(lang, MSG_OBJECTS_SHARED_ONLY)
               : nullptr;
}

bool objects_is_shared(enum content_kind kind, const json_t *object)
{
    return kind != CONTENT_STATION && json_word(object, "station")[0] == '\0';
}

bool objects_can_split(const struct studio *studio, enum content_kind kind, const char *id)
{
    return kind == CONTENT_REQUEST && shared_find(studio->base, id) != nullptr &&
           shared_find(studio->copy, id) != nullptr &&
           (json_object_size(studio->stations) > 1 || !studio->may_edit_shared ||
            shared_is_declined(studio->copy, studio->station, id) ||
            shared_find_own(studio->copy, studio->station, id) != nullptr);
}

bool objects_may_edit_everywhere(const struct studio *studio)
{
    return studio->may_edit_shared;
}

bool objects_may_edit(const struct studio *studio, enum content_kind kind)
{
    return objects_refuse(studio, kind, false, LANG_ZH) == nullptr;
}

bool objects_may_create(const struct studio *studio, enum content_kind kind)
{
    /* Sounds cannot be created here, because a recording reaches the hub only when content files
     * are loaded. */
    return objects_may_edit(studio, kind) && editable_find(kind)->comes_and_goes &&
           kind != CONTENT_SOUNDS &&
           !(editable_is_single(studio->features, kind) && objects_count(studio, kind) > 0);
}

bool objects_may_edit_key(const struct studio *studio, enum content_kind kind, const char *key)
{
    const struct editable_kind *editable = editable_find(kind);
    if (editable == nullptr || editable_is_fixed(editable, key)) {
        return false;
    }
    if (week_replaces_key(content_kind_word(kind), key) &&
        json_object_get(copy_object(studio->copy, "station", studio->station), "week") != nullptr) {
        return false;
    }
    if (!editable->is_for_heads || studio->member.role == MEMBER_HEAD) {
        return true;
    }
    struct content_key daily[CONTENT_KEYS_MAX];
    size_t len = strlen(key);
    for (size_t i = 0, n = content_keys(studio->features, kind, nullptr, daily); i < n; i++) {
        if (str_starts(daily[i].name, key) &&
            (daily[i].name[len] == '\0' || daily[i].name[len] == '.')) {
            return true;
        }
    }
    return false;
}

size_t objects_count(const struct studio *studio, enum content_kind kind)
{
    const char *word = content_kind_word(kind), *for_staff = content_kind_word(CONTENT_JOT), *name;
    json_t *object;
    size_t n = 0;
    json_object_foreach(studio->copy, name, object)
    {
        n += copy_is_of_kind(name, word) ||
             (kind == CONTENT_REQUEST && copy_is_of_kind(name, for_staff));
    }
    return n;
}

size_t objects_kinds(const struct studio *studio, enum content_kind out[CONTENT_KIND_COUNT])
{
    size_t n = 0;
    for (size_t i = 0; editable_at(i) != nullptr; i++) {
        if (objects_may_edit(studio, editable_at(i)->kind)) {
            out[n++] = editable_at(i)->kind;
        }
    }
    return n;
}

/* ---- reading ---- */

const json_t *objects_locate(const struct studio *studio, enum content_kind kind, const char *id,
                             struct thing *thing)
{
    *thing = (struct thing){content_kind_word(kind), id != nullptr ? id : "", "", ""};
    const char *for_staff = content_kind_word(CONTENT_JOT);
    if (kind == CONTENT_REQUEST && copy_object(studio->copy, for_staff, thing->id) != nullptr) {
        thing->kind = for_staff;
    }
    return editable_is_id(thing->id) ? copy_holder(studio->copy, thing) : nullptr;
}

/* Returns whether the thing is a published holiday calendar of this year or a later one. Due times
 * and activity dates are computed from such calendars. */
static bool is_calendar_in_use(const struct studio *studio, const struct thing *thing)
{
    int64_t year = 0;
    return thing_kind(thing) == CONTENT_CALENDAR && copy_holder(studio->base, thing) != nullptr &&
           str_to_int(thing->id, date_of_day(studio_today(studio)).year, INT32_MAX, &year);
}

bool objects_may_edit_one(const struct studio *studio, enum content_kind kind, const char *id)
{
    struct thing thing;
    const json_t *object = objects_locate(studio, kind, id, &thing);
    return object != nullptr &&
           objects_refuse(studio, kind,
                          objects_is_shared(kind, object) && !objects_can_split(studio, kind, id),
                          LANG_ZH) == nullptr;
}

static enum object_state find_state(const json_t *published, const json_t *object)
{
    if (published == nullptr) {
        return OBJECT_NEW;
    }
    return json_equal(published, object) ? OBJECT_PUBLISHED : OBJECT_CHANGED;
}

static bool describe(const struct studio *studio, const struct object_menus *menus,
                     enum content_kind kind, const char *id, enum lang lang, struct arena *arena,
                     struct object_entry *out)
{
    struct thing thing;
    const json_t *object = objects_locate(studio, kind, id, &thing);
    if (object == nullptr) {
        return false;
    }
    struct wording wording = {studio->features, studio->copy, lang, studio_today(studio), arena};
    const json_t *published = copy_holder(studio->base, &thing);
    *out = (struct object_entry){.id = arena_strdup(arena, id),
                                 .name = words_of_object(&wording, thing.kind, object),
                                 .state = find_state(published, object),
                                 .is_shared = objects_is_shared(kind, object),
                                 .homes = objects_find_homes(studio, menus, &thing)};
    out->may_edit = objects_may_edit_one(studio, kind, id);
    out->may_retire =
        out->may_edit && editable_find(kind)->comes_and_goes && !is_calendar_in_use(studio, &thing);
    return true;
}

bool objects_find(const struct studio *studio, enum content_kind kind, const char *id,
                  enum lang lang, struct arena *arena, struct object_entry *out)
{
    struct object_menus menus = objects_find_menus(studio);
    return describe(studio, &menus, kind, id, lang, arena, out);
}

size_t objects_list(const struct studio *studio, enum content_kind kind, enum lang lang,
                    struct arena *arena, const struct object_entry **out)
{
    json_auto_t *all = copy_list(studio->copy, content_kind_word(kind));
    if (kind == CONTENT_REQUEST) {
        json_auto_t *for_staff = copy_list(studio->copy, content_kind_word(CONTENT_JOT));
        json_array_extend(all, for_staff);
    }
    struct object_entry *entries = arena_array(arena, json_array_size(all), sizeof *entries);
    struct object_menus menus = objects_find_menus(studio);
    size_t n = 0;
    for (size_t i = 0; i < json_array_size(all); i++) {
        n += describe(studio, &menus, kind, json_word(json_array_get(all, i), "id"), lang, arena,
                      &entries[n]);
    }
    *out = entries;
    return n;
}

json_t *objects_get(const struct studio *studio, enum content_kind kind, const char *id)
{
    struct thing thing;
    json_t *object = json_deep_copy(objects_locate(studio, kind, id, &thing));
    json_object_del(object, "order");
    json_object_del(object, "station");
    json_object_del(object, "known_until");
    return object;
}

/* ---- the draft as a whole ---- */

bool objects_has_error(const struct studio *studio, const struct content_problem *problem,
                       enum lang lang)
{
    const struct content_problems *known = &studio->problems[lang];
    for (size_t i = 0; i < known->errors; i++) {
        if (str_equal(known->all[i].text, problem->text) &&
            str_equal(known->all[i].id, problem->id)) {
            return true;
        }
    }
    return false;
}

const char *objects_refuse_size(const struct studio *studio, const json_t *after,
                                const json_t *edits, enum lang lang, struct arena *arena)
{
    constexpr int CHARACTER_BYTES = 3;
    constexpr int ROUNDED_TO = 50;
    size_t bytes = edits_measure(studio->features, edits);
    if (bytes <= edits_limit(edits) || bytes <= edits_measure(studio->features, studio->edits)) {
        return nullptr;
    }
    json_auto_t *step = edits_between(studio->features, studio->copy, after);
    size_t own = edits_measure(studio->features, step);
    if (own <= edits_limit(edits)) {
        return text_get(lang, MSG_OBJECTS_DRAFT_FULL);
    }
    size_t characters =
        ((own - edits_limit(edits)) / CHARACTER_BYTES / ROUNDED_TO + 1) * ROUNDED_TO;
    return text_fmt(arena, lang, MSG_OBJECTS_TOO_LONG, text_number(arena, (int64_t)characters));
}

bool objects_step(struct studio *studio, json_t *after, enum lang lang)
{
    if (studio->body.len > 0) {
        json_decref(after);
        return false;
    }
    studio_say(studio, OUTLINE_INFO, nullptr);
    studio->was_found = studio->was_refused = false;
    return studio_step(studio, after, STEP_LENIENT, lang);
}
