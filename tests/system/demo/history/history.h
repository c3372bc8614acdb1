/* The demo station's sample history: months of invented life, applied to a real hub database as
 * ops under a clock that runs ahead. Each subject plans a day's events at midnight, and an event
 * may schedule what follows from it. Events after the present moment never happen, and that is
 * what leaves requests open and items on loan.
 *
 * The recount (system/recount/life.h) looks for the hardest cases; this shows a well-run station.
 */
#ifndef SYSTEM_DEMO_HISTORY_HISTORY_H
#define SYSTEM_DEMO_HISTORY_HISTORY_H

#include <jansson.h>

#include "base/arena.h"
#include "base/buf.h"
#include "core/content/catalogue/catalogue.h"
#include "core/crypto/ticket.h"
#include "core/domain/calendar.h"
#include "core/domain/code.h"
#include "core/domain/member.h"
#include "service/engine/data.h"
#include "system/recount/sender.h"
#include "system/recount/timeline.h"

#define HISTORY_STATION "demo"
#define HISTORY_SENIORS_GRID "g1"
#define LENGTH(array) (sizeof(array) / sizeof((array)[0]))

enum {
    HISTORY_MONTHS = 4, /* whole ones before the current month */
    HISTORY_ID_SIZE = 2 * OP_ID_SIZE + 1,
    HISTORY_RIDERS = 90,
    HISTORY_RESIDENTS_MAX = 2000,
    HISTORY_VOLUNTEERS_MAX = 64,
};

struct identity {
    const char *surname, *name, *phone; /* name is the full name */
    bool is_woman;
};

struct home {
    const struct estate *estate;
    int building, unit, room; /* unit and room are 0 where the building has none */
};

struct resident {
    char id[HISTORY_ID_SIZE];
    struct identity person;
    struct home home;
    int age;
    bool lives_alone, has_care_file;
};

struct rider {
    struct code card;
    const char *phone;
};

struct history {
    struct env env;
    struct hub_data data;
    struct hub *hub;
    struct arena arena;                /* lasts as long as the history */
    const struct catalogue *catalogue; /* in the arena, since the store's does not outlive an op */
    const struct station *station;
    enum lang lang; /* of names and typed texts */
    instant start, now, end;
    uint64_t dice;
    struct timeline events;
    struct sender kiosk; /* visitors use it; it is retired at the end */
    struct kiosk_keys kiosk_keys;
    struct member staff[MEMBER_STAFF_ROLES];
    struct resident residents[HISTORY_RESIDENTS_MAX];
    size_t residents_n;
    struct rider riders[HISTORY_RIDERS];
    size_t riders_n;
    char volunteers[HISTORY_VOLUNTEERS_MAX][HISTORY_ID_SIZE];
    size_t volunteers_n;
    size_t loans_n, requests_n;
    json_t *handout;
    bool has_failed; /* the reason has been printed */
};

/* ---- the whole (history.c) ---- */

/* Makes the database at db_path. Returns the handout, or NULL after printing what failed. */
json_t *history_make(const char *db_path, const char *content_dir, enum lang lang, bool is_empty);
/* Reports something that the history had to leave out, and goes on. */
[[gnu::format(printf, 1, 2)]] void history_warn(const char *format, ...);

struct event;
typedef void event_step(struct history *history, struct event *event);

struct event {
    instant at;
    event_step *step;
    char id[HISTORY_ID_SIZE];      /* of the ticket or the op that it is about */
    char session[CONTENT_ID_SIZE]; /* of an activity */
    const void *subject;
    const void *detail;
    int n;
    enum member_role by;
    instant due_at;
};

/* Schedules a copy of the event, for now at the earliest. */
void history_schedule(struct history *history, const struct event *event, event_step *step,
                      instant at);
/* Lets the hub do what has become due, which otherwise waits for midnight. For an event. */
void history_catch_up(struct history *history);
/* One of the two texts, by the history's language. */
const char *history_say(const struct history *history, const char *zh, const char *en);
day_number history_today(const struct history *history);
bool history_is_working_day(const struct history *history, day_number day);
/* Whether a row of content with this station belongs to the demo station. */
bool history_is_here(const char *station);

/* ---- chance (chance.c) ---- */

/* From low to high, both included. */
int chance_between(struct history *history, int low, int high);
size_t chance_index(struct history *history, size_t n);
bool chance_percent(struct history *history, int percent);
#define CHANCE_PICK(history, array) ((array)[chance_index((history), LENGTH(array))])
/* Moves from `first` at the start of the history to `last` at its end. */
int chance_trend(const struct history *history, int first, int last);
/* How many things happen today if a hundred days see this many. */
int chance_count(struct history *history, int per_hundred_days);
/* A moment of today between two full hours. */
instant chance_today(struct history *history, int from_hour, int to_hour);
/* A moment of the range in the desk's hours, else by day, else any. */
instant chance_at_work(struct history *history, instant from, instant until);
/* The name suits the age. The phone number is 010 0000…; no real local number starts with 0. */
struct identity chance_person(struct history *history, int age, bool is_woman, const char *surname);
struct identity chance_adult(struct history *history);
struct home chance_home(struct history *history, const struct estate *estate, int building);

/* ---- ops (act.c) ---- */

struct act {
    enum op_kind kind;
    const struct member *by;      /* NULL: a visitor at the kiosk */
    const char *sealed;           /* the personal part as a JSON object, or NULL */
    const struct buf *photo;      /* a JPEG that is sealed in its place, or NULL */
    const unsigned char *contact; /* HASH_SIZE bytes; NULL: one that nobody else has */
    int32_t erase_days;
    bool may_be_refused; /* for example, because an activity is full */
};

struct outcome {
    bool is_done;
    char id[HISTORY_ID_SIZE];
    struct verdict verdict;
};

struct outcome act_submit(struct history *history, struct act act, const char *body);
/* The format gives the members of the body, with ' in the place of ". */
[[gnu::format(printf, 3, 4)]] struct outcome act_format(struct history *history, struct act act,
                                                        const char *format, ...);
#define ACT_STAFF(history, role, op, ...)                                                          \
    act_format((history), (struct act){.kind = (op), .by = &(history)->staff[role]}, __VA_ARGS__)
#define ACT_VISITOR(history, op, ...) act_format((history), (struct act){.kind = (op)}, __VA_ARGS__)
/* Returns a text of the content in a form that can stand between two ' of such a format. */
const char *act_escape(struct history *history, const char *text);
void act_new_ticket(struct history *history, char out[TICKET_SIZE]);
/* {"name", "phone"}, to be sealed. */
const char *act_contact(struct history *history, const char *name, const char *phone);

/* ---- the handout: what the person who tries the demo gets to scan (handout.c) ---- */

void handout_begin(struct history *history);
void handout_add_staff(struct history *history, const struct member *member, const char *badge,
                       const char *pin);
void handout_add_card(struct history *history, const char *name, const struct code *card);
void handout_add_item(struct history *history, struct text name, const struct code *code);
/* For a ticket that was made just now. */
void handout_add_receipt(struct history *history, struct text title, const char *number,
                         enum ticket_kind kind);

/* ---- subjects ---- */

/* Each is called at the midnight that begins a day. */
void residents_plan_day(struct history *history);
void care_plan_day(struct history *history);
void roster_plan_day(struct history *history);
void requests_plan_day(struct history *history);
void orders_plan_day(struct history *history);
void activities_plan_day(struct history *history);
void riders_plan_day(struct history *history);
void drill_plan_day(struct history *history);
void walls_plan_day(struct history *history);
void community_plan_day(struct history *history);

/* The cards and items of the handout, which a demo without history has too. */
void riders_hand_out(struct history *history);
/* Adds a photo to the record of a recent session, if there is one for its series. */
void record_photos_add(struct history *history, const struct series *series, const char *session);
/* Closes the event's request, and schedules the calls or the rating that follow. */
event_step requests_settle;
/* When the work on the event's request will be finished. */
instant requests_choose_end(struct history *history, const struct event *event);
/* False: staff do this work themselves. */
bool jobs_pass_on(struct history *history, struct event *event);
struct resident *residents_pick(struct history *history, int age_from, int age_to);

#endif
