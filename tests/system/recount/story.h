/* What a life (life.h) is made of: stories, each of which does something and says when it goes on.
 * They choose without much regard for the rules: what the hub refuses has not happened. */
#ifndef SYSTEM_RECOUNT_STORY_H
#define SYSTEM_RECOUNT_STORY_H

#include "base/arena.h"
#include "core/content/catalogue/catalogue.h"
#include "system/recount/life.h"
#include "system/recount/sender.h"
#include "system/recount/timeline.h"

enum { STORY_ID_SIZE = 2 * OP_ID_SIZE + 1, STORY_KIOSKS = 2, STORY_VOLUNTEERS = 8 };

struct inhabitant {
    char id[STORY_ID_SIZE], household[STORY_ID_SIZE];
    const char *estate;
    int building, version;
    bool is_in_story; /* of care or of the register; one at a time */
    bool is_gone;
};

struct scene {
    const char *station;
    struct life_size size;
    struct member head;
    struct sender kiosks[STORY_KIOSKS];
    struct inhabitant *people;
    size_t people_n, people_room;
    char volunteers[STORY_VOLUNTEERS][STORY_ID_SIZE]; /* the latest; "": none yet */
    int64_t ops;
};

struct story;
/* Returns when it goes on; 0: it is over. */
typedef instant story_step(struct life *life, struct story *story);

struct story {
    instant at;
    story_step *step; /* may be set to the next one */
    struct scene *scene;
    char id[STORY_ID_SIZE];    /* of the op, or the ticket, that it is about */
    char ref[CONTENT_ID_SIZE]; /* something more to remember */
    const void *subject;       /* of the catalogue */
    int64_t n;
    instant due_at;
};

struct life {
    struct life_plan plan;
    struct test_clock clock;
    struct test_hub hub;
    struct arena arena;
    const struct catalogue *catalogue; /* its own, which stays */
    struct scene scenes[2];
    struct timeline stories;
    day_number planned; /* the last day whose stories are begun */
    instant hub_due;
    uint64_t random;
    struct envelope stranger; /* of all whose names nothing counts */
    unsigned char *stranger_box;
};

/* ---- chance ---- */

/* From 0 to n - 1. */
int story_roll(struct life *life, size_t n);
bool story_chance(struct life *life, int percent);
/* Within so many hours; often at the last or first second of a month, where one of them is. */
instant story_within(struct life *life, int hours);
#define STORY_ANY(life, list) (&(list)[story_roll((life), list##_len)])
/* One of a list of the catalogue that is for the story's station; there must be one. */
#define STORY_PICK(life, story, one, list)                                                         \
    do {                                                                                           \
        (one) = STORY_ANY((life), (life)->catalogue->list);                                        \
    } while (!catalogue_is_for((one)->station, (story)->scene->station))
/* The same for a kind that a feature owns; `list` is its accessor. */
#define STORY_ANY_OF(life, list, kind)                                                             \
    (&list((life)->catalogue)[story_roll((life), catalogue_len((life)->catalogue, kind))])
#define STORY_PICK_OF(life, story, one, list, kind)                                                \
    do {                                                                                           \
        (one) = STORY_ANY_OF((life), list, kind);                                                  \
    } while (!catalogue_is_for((one)->station, (story)->scene->station))
/* The station's, or now and then "". */
const char *story_grid(struct life *life, const struct story *story);
const struct estate *story_building(struct life *life, const struct story *story, int *building);

/* ---- ops ---- */

struct act {
    enum op_kind kind;
    const char *sealed; /* a JSON object for its envelope, or NULL */
    bool has_contact;   /* without `sealed`: an envelope with a phone number all the same */
    int contact;        /* … the same as others of this number; 0: a new one */
    bool is_at_counter; /* a visitor's, which staff make at the hub */
};
struct outcome {
    bool is_done; /* not refused */
    char id[STORY_ID_SIZE];
    instant due_at;
};
/* `members` are those of the body, with ' for ". Staff's ops are the head's, and get "by". */
struct outcome story_act(struct life *life, struct story *story, struct act act,
                         const char *members, ...) __attribute__((format(printf, 4, 5)));
#define STORY_DO(life, story, op, ...)                                                             \
    story_act((life), (story), (struct act){.kind = (op)}, __VA_ARGS__)
/* A new one, into story->id. */
void story_take_ticket(struct life *life, struct story *story);
/* Its step is taken at story->at. */
void story_add(struct life *life, const struct story *story);

/* ---- beginnings ---- */

story_step story_household, story_resident, story_lift, story_care, story_post;
story_step story_request, story_posting, story_offer, story_alarm;
story_step story_booking, story_event, story_volunteer, story_check_in, story_loan, story_hand_out;
story_step story_supplement, story_imports;
/* Staff see everybody who has a care alert. */
story_step story_look_in;

/* ---- steps of a request ---- */

/* Staff pass it on or refer it. That leads back to staff's own work, or to the resident's verdict.
 */
story_step story_job, story_work, story_judge;
/* Often in the very second in which it is due, or the one after. */
instant story_around_due(struct life *life, const struct story *story, int hours);

#endif
