/* The draft, and what the studio knows around it. Private to studio/. */
#ifndef FEATURES_STUDIO_STATE_H
#define FEATURES_STUDIO_STATE_H

#include "core/content/diff/edit.h"
#include "core/content/facts/stale.h"
#include "core/store/records/reference.h"
#include "features/booking/promise.h"
#include "features/publishing/publication.h"
#include "features/publishing/publication_row.h"
#include "features/publishing/unpublished.h"
#include "features/studio/studio.h"

struct record {
    struct publication publication;
    const struct publication_terminal *terminals;
    size_t terminals_n;
};

/* The take-back that was last tried since studio_follow. */
struct back_trial {
    struct studio_world world;
    const struct publication *publication;
    struct studio *studio; /* owned, or NULL */
    /* Other programmes have stopped or started since, so the hub does more than undo the edits
     * (features/publishing/completion.h). Without `world.resettle`, the studio lacks that part. */
    bool needs_completion;
};

/* The publication that a page has last asked for although it is not among the latest ones. */
struct earlier_record {
    struct arena *arena;
    const struct record *record; /* or NULL */
};

/* The latest change that was published from the home editor (home.h). */
struct home_change {
    json_t *edits;               /* owned, or NULL */
    json_t *first_edits;         /* likewise; they stay while the change is repeated in seasons */
    bool offers_take_back;       /* until the next touch */
    bool is_sent;                /* The op on its way is about this change. */
    char path[STUDIO_PATH_SIZE]; /* the page that shows the answer */
};

/* The review finds them when it first needs them, because publishing makes that page twice more. */
struct stale_sentences {
    struct arena *arena;
    bool are_found;
    struct stale_sentence all[STALE_MAX];
    size_t n;
};

enum { DRAFT_KEY_SIZE = 16 };
/* The key under which all of a member's drafts are shown together. That draft is never stored. */
#define DRAFT_KEY_ALL "*"

struct studio {
    const struct mechanism *const *features;
    struct member member;
    char station[KIOSK_ID_SIZE];
    instant now;
    bool is_offline, is_at_kiosk, is_alone;
    bool may_edit_shared;            /* what counts for all stations */
    struct parsed_rows *shared_rows; /* the hub's, which outlive the studio; else NULL */

    /* All JSON is owned. */
    int64_t revision, edition;       /* of base */
    json_t *base;                    /* a copy of what is in force */
    json_t *marks;                   /* of base: features/publishing/guard.h */
    json_t *timelines;               /* of base: core/content/catalogue/timetable.h */
    struct publication_rows pending; /* the publications that have yet to begin or end */
    json_t *former;  /* publication_list_former_details, once there is a draft; else NULL */
    json_t *copy;    /* … with the draft */
    json_t *edits;   /* between the two */
    json_t *clashes; /* edits of the draft that wait for a decision, and are not in copy */
    json_t *history; /* the draft after each step */
    size_t step;     /* which of them it is now */
    json_t *took;    /* ids of other drafts that went into it, while they are stored */
    bool is_unkept;
    char key[DRAFT_KEY_SIZE]; /* of the open draft (drafts.h); always "" at a kiosk */
    json_t *parked;           /* {KEY: steps and plan} of drafts that were open, the latest last */
    struct {
        uint64_t address; /* a hash, or 0 */
        char key[DRAFT_KEY_SIZE];
    } onward;           /* from studio_extend_draft */
    bool was_published; /* Some of its edits have been published from another draft. */

    struct arena of_base;
    struct catalogue in_force; /* It is loaded when `references` or `promises` first need it. */

    struct arena derived; /* of copy: */
    struct content_problems problems[LANG_COUNT];
    struct catalogue catalogue;
    struct stale_sentences *stale; /* one for each language */
    const json_t *flawless; /* During a step: its copy, if a check has just found no problem. */

    struct arena read; /* of the store: */
    const struct record *records;
    size_t records_n;
    int64_t records_more;  /* earlier publications */
    int64_t records_asked; /* how often the member has asked for earlier ones */
    struct earlier_record *earlier;
    const struct unpublished *drafts;
    size_t drafts_n;
    /* The records that the draft's edits could leave dangling. */
    const struct reference *references;
    struct promises promises; /* read only if the draft could affect bookings */
    const struct impact *impact;
    struct back_trial *back;
    const char *taken_back; /* In such a trial, the id of its publication; else NULL. */
    json_t *unplanned;      /* In the trial of a planned publication, its edits; else NULL. */
    /* All stations with the draft if it goes to several or changes the calendar; else NULL. */
    const struct catalogue *everywhere;
    bool lacks_references; /* this is a kiosk, which knows only some of those records */
    json_t *stations;      /* {ID: name}; NULL: not known here */
    json_t *copies;        /* from publication_find_copies, for the draft */
    json_t *seats;         /* {SESSION: how many have booked, or -1: staff have called it off} */

    /* How it is to be published. */
    json_t *to;                     /* the other stations, or ALL_STATIONS alone */
    day_number first, last;         /* 0: now; for good */
    enum op_kind sending;           /* with body */
    struct buf body;                /* empty: nothing is on its way */
    char sent[PUBLICATION_ID_SIZE]; /* what is being taken back */
    struct home_change home;
    json_t *group; /* the answers on the page of a group (group.h) until it is left, or NULL */

    char menu[STUDIO_PATH_SIZE]; /* the page of the one that was looked at last, or "" */
    char *news;                  /* what the last touch led to; NULL: nothing to say */
    enum outline_tone news_tone;
    bool was_found;   /* the draft is from an earlier time, and nothing was touched yet */
    bool was_refused; /* likewise, of a publication: until then it stays stored as a refused one */
    bool was_daily;   /* the list of all else was seen since the last menu */
};

day_number studio_today(const struct studio *studio);
void studio_say(struct studio *studio, enum outline_tone tone, const char *news);

/* A step that would add an error is refused, or taken: between two dates one may be wrong. */
enum step_manner { STEP_STRICT, STEP_LENIENT };
/* The draft is to be this copy, which is taken. False: it is refused, and the news say why. */
bool studio_step(struct studio *studio, json_t *after, enum step_manner manner, enum lang lang);
/* The draft is to be these edits, which are taken; what does not fit waits for a decision. */
void studio_step_to(struct studio *studio, json_t *edits);
/* The draft's edits, and then those that wait; the caller's. */
json_t *studio_draft(const struct studio *studio);
/* Edits as JSON go into the draft; id: of the stored draft that they are, or NULL. That
 * draft stays until it is published, unless its member has left. */
void studio_take(struct studio *studio, const char *edits, const char *id);
/* The draft's key, and where and when it is to be published, as members of an op's body. */
void studio_put_plan(const struct studio *studio, json_t *body);
/* by: -1 undoes a step, 1 does it again. */
bool studio_can_travel(const struct studio *studio, int by);
void studio_travel(struct studio *studio, int by);
/* It is published: there is no draft, and no way back to one. */
void studio_begin_anew(struct studio *studio);
/* Whether the draft was empty before its last step, and has no days or stations of its own. */
bool studio_has_one_step(const struct studio *studio);
/* Parks the open draft, and opens the one with this key. `edits` are given only for DRAFT_KEY_ALL.
 */
void studio_switch_draft(struct studio *studio, const char *key, const json_t *edits);
/* Returns the edits of a member of `parked`. */
json_t *studio_parked_edits(const json_t *parked);

/* Returns the edits as a planned publication with the draft's days. */
struct publication_row studio_make_row(const struct studio *studio, json_t *edits);
/* Returns the timelines as they will be if the draft is published on its days. */
json_t *studio_forecast(const struct studio *studio, json_t *edits, const json_t *base,
                        const json_t *before);
/* Reads the records, bookings and copies that the draft could affect. */
void studio_read_references(struct studio *studio, struct store *store);
/* Sets the first and the last day of the publication. */
void studio_set_days(struct studio *studio, day_number first, day_number last);
/* Returns the station's publication with this id, however old it is, or NULL. It is valid until
 * studio_follow. */
const struct record *studio_find_record(const struct studio *studio, const char *id);
/* Returns a studio whose draft is what a take-back of this publication would change now. It is
 * valid until another one is tried, or until studio_follow. */
const struct studio *studio_try_back(const struct studio *studio,
                                     const struct publication *publication);

#endif
