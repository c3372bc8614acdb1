/* What pages are made with. Private to studio/. */
#ifndef FEATURES_STUDIO_MAKER_H
#define FEATURES_STUDIO_MAKER_H

#include "core/content/diff/words.h"
#include "core/i18n/text.h"
#include "features/studio/state.h"

/* A path taken apart: PAGE/KIND/ID/ITEM/KEY/MORE, with "_" for a part that is empty. */
struct place {
    const char *page;
    struct thing thing;
    const char *more;
};
/* In the arena. */
struct place place_of_path(const char *path, struct arena *arena);
const char *path_make(struct arena *arena, const char *page, const struct thing *thing,
                      const char *more);
struct thing thing_of_object(const struct thing *thing);
struct thing thing_of_holder(const struct thing *thing);

/* One touch, or one text, on its way. */
struct doing {
    struct studio *studio;
    const struct studio_page *page; /* its menu and catalogue hold until the first step */
    struct place place;
    enum lang lang;
    struct arena *arena;
    const char *next; /* the page's own, until a deed says otherwise */
};

struct studio_deed {
    void (*run)(struct doing *doing, const struct studio_deed *deed);
    struct thing thing;
    const char *word;
    int number;
};

struct maker {
    const struct studio *studio;
    struct place place;
    enum lang lang;
    struct arena *arena;
    struct wording wording;
    struct studio_page page;
    struct outline_part *parts;
    size_t room;
    /* With an input: the key that it is checked by, and what is done with a good value. */
    struct content_key key;
    void (*write)(struct doing *doing, const json_t *value);
};

#define T(maker, msg) text_get((maker)->lang, (msg))
#define TF(maker, msg, ...) text_fmt((maker)->arena, (maker)->lang, (msg), __VA_ARGS__)
#define TN(maker, number) text_number((maker)->arena, (int64_t)(number))
#define FORMAT(maker, ...) arena_printf((maker)->arena, __VA_ARGS__)
#define DEED(maker, ...) maker_keep_deed(maker, (struct studio_deed){__VA_ARGS__})

void maker_put(struct maker *maker, struct outline_part part);
const struct studio_deed *maker_keep_deed(struct maker *maker, struct studio_deed deed);
/* A copy of it in the arena: what a deed is given must outlast the draft that it changes. */
const char *maker_keep(struct maker *maker, const char *text);
struct thing maker_keep_thing(struct maker *maker, struct thing thing);

void maker_put_note(struct maker *maker, enum outline_tone tone, const char *label,
                    const char *line);
void maker_put_heading(struct maker *maker, const char *label);
/* What the last touch led to. */
void maker_put_news(struct maker *maker);
/* What is wrong with this object, each leading to where it is mended; NULL: with any. */
void maker_put_problems(struct maker *maker, const struct thing *object);
/* That edits wait for a decision, that the draft is an earlier one. */
void maker_put_waiting(struct maker *maker);
/* Undo and redo. */
void maker_put_travel(struct maker *maker);
/* Returns the deed that undoes (-1) or redoes (1) a step, or NULL if there is no such step. */
const struct studio_deed *maker_find_travel(struct maker *maker, int by);
/* The main button: to 本次改动. */
void maker_put_publish(struct maker *maker);

/* The days of a month, with the ways to the month before and after it; the place's `more` says
 * which. Each day's deed is `deed` with the day as its number. */
struct days {
    day_number shown;       /* its month, unless the place has another */
    day_number least, most; /* others are there, and cannot be chosen; most 0: two years on */
    const json_t *chosen;   /* a date, or an array of them */
    struct studio_deed deed;
};
void maker_put_days(struct maker *maker, const struct days *days);
/* A day that is often meant. */
void maker_put_day_tool(struct maker *maker, const struct days *days, const char *id,
                        enum msg label, day_number day);

/* The page of a thing's key. */
const char *path_of_key(struct arena *arena, const struct thing *thing);
/* One thing gets this value, NULL: none; that of a tile strictly. False: refused. */
bool doing_set(struct doing *doing, const struct thing *thing, const json_t *value);
/* On to the first key that its holder needs and has not; without one, there. */
void doing_go_on(struct doing *doing, const struct thing *holder, const char *otherwise);

/* Whether it is there, and this member's to edit. */
bool maker_may(const struct maker *maker, const struct thing *thing);
/* One that no object has, here or anywhere. */
void doing_make_id(const struct doing *doing, const char *kind, const char *words,
                   char out[CONTENT_NAME_MAX + 1]);
/* An edit in words, as a row. */
void maker_put_edit(struct maker *maker, const struct edit *edit);

/* A station by its name as far as it is known. */
const char *words_of_station(const struct maker *maker, const char *station);

#endif
