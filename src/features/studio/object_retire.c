/* Retires (removes) an object from the draft, together with the things that only lead to it, such
 * as its tiles. */
#include "base/str.h"
#include "core/content/diff/release.h"
#include "core/content/diff/shared.h"
#include "core/content/facts/team_choices.h"
#include "core/i18n/msg/editor.h"
#include "core/i18n/say.h"
#include "features/studio/object_scope.h"
#include "features/studio/objects_private.h"
#include "features/studio/page_photo.h"

constexpr int SENTENCES_MAX = 40;

struct sentences {
    const char **all;
    size_t n;
};

struct retiring {
    const struct studio *studio;
    struct wording wording;
    struct thing thing;
    json_t *after; /* owned: the draft's content without the object */
    struct sentences obstacles, also;
    struct object_user *users;
    size_t users_len;
    /* whether the object is a form shared by all stations, and is removed at this station only */
    bool is_declining;
};

static void add_once(struct sentences *sentences, const char *sentence)
{
    for (size_t i = 0; sentence != nullptr && i < sentences->n; i++) {
        sentence = str_equal(sentences->all[i], sentence) ? nullptr : sentence;
    }
    if (sentence != nullptr && sentences->n < SENTENCES_MAX) {
        sentences->all[sentences->n++] = sentence;
    }
}

static const char *name_holder(const struct retiring *retiring, const char *kind, const char *id)
{
    return words_with_kind(&retiring->wording, kind, copy_object(retiring->studio->copy, kind, id));
}

/* Lists the things that are changed or removed along with the object. The staff member needs the
 * right to edit each of them. */
static void list_released(struct retiring *retiring)
{
    const struct studio *studio = retiring->studio;
    json_auto_t *edits = edits_between(studio->features, studio->copy, retiring->after);
    for (size_t i = 0; i < json_array_size(edits); i++) {
        struct edit edit = edit_at(edits, i);
        if (thing_equal(&edit.thing, &retiring->thing) || !edits_tell_of(edits, &edit)) {
            continue;
        }
        struct edit_words words = words_of_edit(&retiring->wording, &edit);
        if ((edit_is_for_heads(studio->features, &edit) && studio->member.role != MEMBER_HEAD) ||
            (edit_station(studio->copy, &edit)[0] == '\0' && !studio->may_edit_shared)) {
            add_once(&retiring->obstacles,
                     say(&retiring->wording, MSG_OBJECTS_USED_BY_LOCKED,
                         name_holder(retiring, edit.thing.kind, edit.thing.id)));
        } else {
            add_once(&retiring->also,
                     words.where[0] != '\0'
                         ? say(&retiring->wording, MSG_OBJECTS_ELSEWHERE, words.where, words.what)
                         : words.what);
        }
    }
}

static void add_user(struct retiring *retiring, const struct content_problem *error,
                     const char *name)
{
    const struct wording *wording = &retiring->wording;
    enum content_kind kind = thing_kind(&(struct thing){.kind = error->kind});
    size_t n = retiring->obstacles.n;
    struct object_entry entry;
    kind = kind == CONTENT_JOT ? CONTENT_REQUEST : kind;
    add_once(&retiring->obstacles, say(&retiring->wording, MSG_OBJECTS_USED_BY, name));
    if (retiring->obstacles.n > n &&
        objects_find(retiring->studio, kind, error->id, wording->lang, wording->arena, &entry) &&
        entry.may_edit) {
        retiring->users[retiring->users_len++] = (struct object_user){kind, entry.id, name};
    }
}

/* Returns whether this object may still refer to a shared form that the station has declined. The
 * form still exists, so figures go on counting it and shared objects may name it. */
static bool may_name_declined(const char *name, const json_t *object)
{
    return copy_is_of_kind(name, "figure") || json_word(object, "station")[0] == '\0';
}

static void restore_for_declined(struct retiring *retiring)
{
    const json_t *form = copy_holder(retiring->studio->copy, &retiring->thing);
    const char *name;
    json_t *object;
    json_object_foreach(retiring->studio->copy, name, object)
    {
        if (object != form && may_name_declined(name, object)) {
            json_object_set(retiring->after, name, object);
        }
    }
}

/* Marks a shared form as declined at this station. This is also done when the station's own version
 * of the form is retired, so that the shared form does not come back in its place. */
static void decline(struct retiring *retiring)
{
    const struct studio *studio = retiring->studio;
    const json_t *form = copy_holder(studio->copy, &retiring->thing);
    const char *id = json_word(form, retiring->is_declining ? "id" : "replaces");
    if (retiring->is_declining) {
        (void)copy_set(retiring->after, &retiring->thing, form);
    }
    if (retiring->is_declining && shared_find_own(studio->copy, studio->station, id) != nullptr) {
        add_once(&retiring->obstacles, text_get(retiring->wording.lang, MSG_SHARED_HAS_OWN));
    } else if (shared_find(retiring->after, id) != nullptr) {
        shared_set_declined(retiring->after, studio->station, id, true);
        add_once(&retiring->also, text_get(retiring->wording.lang, MSG_SHARED_STAYS_ELSEWHERE));
    }
}

static void list_errors(struct retiring *retiring)
{
    const struct studio *studio = retiring->studio;
    const struct wording *wording = &retiring->wording;
    /* Retiring an object that was never published leaves no edit of its own. The objects that refer
     * to it are still checked, because they differ from the published content. */
    json_auto_t *edits = edits_between(studio->features, studio->base, retiring->after);
    struct content_problems problems = edits_check(studio->features, retiring->after, edits,
                                                   wording->today, wording->lang, wording->arena);
    for (size_t i = 0; i < problems.errors; i++) {
        const struct content_problem *error = &problems.all[i];
        const char *name = name_holder(retiring, error->kind, error->id);
        const char *holder = arena_printf(wording->arena, "%s/%s", error->kind, error->id);
        if (retiring->is_declining &&
            may_name_declined(holder, json_object_get(studio->copy, holder))) {
            continue;
        }
        if (str_equal(error->target, retiring->thing.id)) {
            add_user(retiring, error, name);
        } else if (!objects_has_error(studio, error, wording->lang)) {
            add_once(&retiring->obstacles,
                     say(&retiring->wording, MSG_OBJECTS_ELSEWHERE, name, error->text));
        }
    }
    add_once(&retiring->obstacles,
             objects_refuse_size(studio, retiring->after, edits, wording->lang, wording->arena));
}

/* Lists the page and the proposal form that remain after a wall (public board) is retired. They are
 * separate objects, which other things may use. */
static void list_left_by_wall(struct retiring *retiring)
{
    /* These kinds are also the keys under which a wall names the two objects. */
    static const char *const kinds[] = {"page", "request"};
    const json_t *wall = copy_object(retiring->studio->copy, "wall", retiring->thing.id);
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        const char *id = json_string_value(json_object_get(wall, kinds[i]));
        if (id != nullptr && copy_object(retiring->after, kinds[i], id) != nullptr) {
            add_once(&retiring->also, say(&retiring->wording, MSG_OBJECTS_STAYS_WITHOUT_WALL,
                                          name_holder(retiring, kinds[i], id)));
        }
    }
}

static struct retiring try_retire(const struct studio *studio, enum content_kind kind,
                                  const char *id, bool is_everywhere, enum lang lang,
                                  struct arena *arena)
{
    struct object_entry entry;
    struct retiring retiring = {
        .studio = studio,
        .wording = {studio->features, studio->copy, lang, studio_today(studio), arena},
        .after = json_copy(studio->copy),
        .is_declining = !is_everywhere && objects_can_split(studio, kind, id),
        .obstacles = {arena_array(arena, SENTENCES_MAX, sizeof(const char *)), 0},
        .also = {arena_array(arena, SENTENCES_MAX, sizeof(const char *)), 0},
        .users = arena_array(arena, SENTENCES_MAX, sizeof(struct object_user))};
    if (!objects_find(studio, kind, id, lang, arena, &entry)) {
        add_once(&retiring.obstacles, text_get(lang, MSG_OBJECTS_GONE));
    } else if (!entry.may_retire) {
        add_once(&retiring.obstacles, entry.may_edit
                                          ? text_get(lang, MSG_OBJECTS_STAYS)
                                          : objects_refuse(studio, kind, entry.is_shared, lang));
    } else if (entry.is_shared && !retiring.is_declining && !studio->may_edit_shared) {
        add_once(&retiring.obstacles, objects_refuse(studio, kind, true, lang));
    } else {
        (void)objects_locate(studio, kind, entry.id, &retiring.thing);
        (void)copy_set(retiring.after, &retiring.thing, nullptr);
        release_references(studio->features, studio->copy, retiring.after, retiring.wording.today);
        objects_release(&retiring.wording, retiring.after, &retiring.thing);
        page_photos_settle(studio->copy, retiring.after, studio->station);
        if (studio->member.role == MEMBER_HEAD) {
            team_choices_follow(studio->copy, retiring.after, arena);
        }
        if (retiring.is_declining) {
            restore_for_declined(&retiring);
        }
        list_released(&retiring);
        list_errors(&retiring);
        decline(&retiring);
        if (kind == CONTENT_WALL) {
            list_left_by_wall(&retiring);
        }
        if (entry.is_shared && !retiring.is_declining && entry.state != OBJECT_NEW &&
            json_object_size(studio->stations) > 1) {
            add_once(&retiring.also, text_get(lang, MSG_OBJECTS_GOES_EVERYWHERE));
        }
    }
    return retiring;
}

static struct object_retirement finish(struct retiring *retiring)
{
    json_decref(retiring->after);
    return (struct object_retirement){{retiring->obstacles.all, retiring->obstacles.n},
                                      {retiring->also.all, retiring->also.n},
                                      retiring->users,
                                      retiring->users_len};
}

static struct object_retirement take_step(struct studio *studio, struct retiring *retiring)
{
    enum lang lang = retiring->wording.lang;
    if (retiring->obstacles.n == 0 && !objects_step(studio, json_incref(retiring->after), lang)) {
        add_once(&retiring->obstacles, text_get(lang, MSG_OBJECTS_SENDING));
    }
    return finish(retiring);
}

struct object_retirement objects_try_retire(const struct studio *studio, enum content_kind kind,
                                            const char *id, enum lang lang, struct arena *arena)
{
    struct retiring retiring = try_retire(studio, kind, id, false, lang, arena);
    return finish(&retiring);
}

struct object_retirement objects_retire(struct studio *studio, enum content_kind kind,
                                        const char *id, enum lang lang, struct arena *arena)
{
    struct retiring retiring = try_retire(studio, kind, id, false, lang, arena);
    return take_step(studio, &retiring);
}

struct object_retirement objects_try_retire_everywhere(const struct studio *studio,
                                                       enum content_kind kind, const char *id,
                                                       enum lang lang, struct arena *arena)
{
    struct retiring retiring = try_retire(studio, kind, id, true, lang, arena);
    return finish(&retiring);
}

struct object_retirement objects_retire_everywhere(struct studio *studio, enum content_kind kind,
                                                   const char *id, enum lang lang,
                                                   struct arena *arena)
{
    struct retiring retiring = try_retire(studio, kind, id, true, lang, arena);
    return take_step(studio, &retiring);
}
