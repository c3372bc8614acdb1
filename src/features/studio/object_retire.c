/* Retiring an object, with the things that only lead to it. */
#include "base/str.h"
#include "core/content/diff/release.h"
#include "core/content/facts/team_choices.h"
#include "features/studio/objects_private.h"
#include "features/studio/page_photo.h"

enum { SENTENCES_MAX = 40 };

struct sentences {
    const char **all;
    size_t n;
};

struct retiring {
    const struct studio *studio;
    struct wording wording;
    struct thing thing;
    json_t *after; /* owned */
    struct sentences obstacles, also;
    struct object_user *users;
    size_t users_len;
};

#define SAY(retiring, ...)                                                                         \
    text_fmt((retiring)->wording.arena, (retiring)->wording.lang, __VA_ARGS__)

static void add_once(struct sentences *sentences, const char *sentence)
{
    for (size_t i = 0; sentence != NULL && i < sentences->n; i++) {
        sentence = str_equal(sentences->all[i], sentence) ? NULL : sentence;
    }
    if (sentence != NULL && sentences->n < SENTENCES_MAX) {
        sentences->all[sentences->n++] = sentence;
    }
}

static const char *name_holder(const struct retiring *retiring, const char *kind, const char *id)
{
    return words_with_kind(&retiring->wording, kind, copy_object(retiring->studio->copy, kind, id));
}

/* The member needs the right to each thing that goes with the object. */
static void list_released(struct retiring *retiring)
{
    const struct studio *studio = retiring->studio;
    json_t *edits = edits_between(studio->features, studio->copy, retiring->after);
    for (size_t i = 0; i < json_array_size(edits); i++) {
        struct edit edit = edit_at(edits, i);
        if (thing_equal(&edit.thing, &retiring->thing) || !edits_tell_of(edits, &edit)) {
            continue;
        }
        struct edit_words words = words_of_edit(&retiring->wording, &edit);
        if ((edit_is_for_heads(studio->features, &edit) && studio->member.role != MEMBER_HEAD) ||
            (edit_station(studio->copy, &edit)[0] == '\0' && !studio->may_edit_shared)) {
            add_once(&retiring->obstacles,
                     SAY(retiring, MSG_OBJECTS_USED_BY_LOCKED,
                         name_holder(retiring, edit.thing.kind, edit.thing.id)));
        } else {
            add_once(&retiring->also, words.where[0] != '\0' ? SAY(retiring, MSG_OBJECTS_ELSEWHERE,
                                                                   words.where, words.what)
                                                             : words.what);
        }
    }
    json_decref(edits);
}

static void add_user(struct retiring *retiring, const struct content_problem *error,
                     const char *name)
{
    const struct wording *wording = &retiring->wording;
    enum content_kind kind = thing_kind(&(struct thing){.kind = error->kind});
    size_t n = retiring->obstacles.n;
    struct object_entry entry;
    kind = kind == CONTENT_JOT ? CONTENT_REQUEST : kind;
    add_once(&retiring->obstacles, SAY(retiring, MSG_OBJECTS_USED_BY, name));
    if (retiring->obstacles.n > n &&
        objects_find(retiring->studio, kind, error->id, wording->lang, wording->arena, &entry) &&
        entry.may_edit) {
        retiring->users[retiring->users_len++] = (struct object_user){kind, entry.id, name};
    }
}

static void list_errors(struct retiring *retiring)
{
    const struct studio *studio = retiring->studio;
    const struct wording *wording = &retiring->wording;
    /* An object that only the draft had leaves no edit, but its users are checked as changed. */
    json_t *edits = edits_between(studio->features, studio->base, retiring->after);
    struct content_problems problems = edits_check(studio->features, retiring->after, edits,
                                                   wording->today, wording->lang, wording->arena);
    for (size_t i = 0; i < problems.errors; i++) {
        const struct content_problem *error = &problems.all[i];
        const char *name = name_holder(retiring, error->kind, error->id);
        if (str_equal(error->target, retiring->thing.id)) {
            add_user(retiring, error, name);
        } else if (!objects_has_error(studio, error, wording->lang)) {
            add_once(&retiring->obstacles, SAY(retiring, MSG_OBJECTS_ELSEWHERE, name, error->text));
        }
    }
    add_once(&retiring->obstacles,
             objects_refuse_size(studio, retiring->after, edits, wording->lang, wording->arena));
    json_decref(edits);
}

/* A wall's page and its form for proposals are objects of their own, which other things may use. */
static void list_left_by_wall(struct retiring *retiring)
{
    static const char *const kinds[] = {"page", "request"}; /* also the wall's keys for them */
    const json_t *wall = copy_object(retiring->studio->copy, "wall", retiring->thing.id);
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        const char *id = json_string_value(json_object_get(wall, kinds[i]));
        if (id != NULL && copy_object(retiring->after, kinds[i], id) != NULL) {
            add_once(&retiring->also, SAY(retiring, MSG_OBJECTS_STAYS_WITHOUT_WALL,
                                          name_holder(retiring, kinds[i], id)));
        }
    }
}

static struct retiring try_retire(const struct studio *studio, enum content_kind kind,
                                  const char *id, enum lang lang, struct arena *arena)
{
    struct object_entry entry;
    struct retiring retiring = {
        .studio = studio,
        .wording = {studio->features, studio->copy, lang, studio_today(studio), arena},
        .after = json_copy(studio->copy),
        .obstacles = {arena_array(arena, SENTENCES_MAX, sizeof(const char *)), 0},
        .also = {arena_array(arena, SENTENCES_MAX, sizeof(const char *)), 0},
        .users = arena_array(arena, SENTENCES_MAX, sizeof(struct object_user))};
    if (!objects_find(studio, kind, id, lang, arena, &entry)) {
        add_once(&retiring.obstacles, text_get(lang, MSG_OBJECTS_GONE));
    } else if (!entry.may_retire) {
        add_once(&retiring.obstacles, entry.may_edit
                                          ? text_get(lang, MSG_OBJECTS_STAYS)
                                          : objects_refuse(studio, kind, entry.is_shared, lang));
    } else {
        (void)objects_locate(studio, kind, entry.id, &retiring.thing);
        (void)copy_set(retiring.after, &retiring.thing, NULL);
        release_references(studio->features, studio->copy, retiring.after, retiring.wording.today);
        objects_release(&retiring.wording, retiring.after, &retiring.thing);
        page_photos_settle(studio->copy, retiring.after, studio->station);
        if (studio->member.role == MEMBER_HEAD) {
            team_choices_follow(studio->copy, retiring.after, arena);
        }
        list_released(&retiring);
        list_errors(&retiring);
        if (kind == CONTENT_WALL) {
            list_left_by_wall(&retiring);
        }
        if (entry.is_shared && entry.state != OBJECT_NEW &&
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

struct object_retirement objects_try_retire(const struct studio *studio, enum content_kind kind,
                                            const char *id, enum lang lang, struct arena *arena)
{
    struct retiring retiring = try_retire(studio, kind, id, lang, arena);
    return finish(&retiring);
}

struct object_retirement objects_retire(struct studio *studio, enum content_kind kind,
                                        const char *id, enum lang lang, struct arena *arena)
{
    struct retiring retiring = try_retire(studio, kind, id, lang, arena);
    if (retiring.obstacles.n == 0 && !objects_step(studio, json_incref(retiring.after), lang)) {
        add_once(&retiring.obstacles, text_get(lang, MSG_OBJECTS_SENDING));
    }
    return finish(&retiring);
}
