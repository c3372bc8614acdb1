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
    HISTORY_MONTHS = 4, /* The number of whole months before the current one. */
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
    struct arena arena; /* This arena lasts as long as the history. */
    /* The published content. It is a copy in `arena`, because the store's catalogue does not
     * outlive an op. */
    const struct catalogue *catalogue;
    const struct station *station;
    enum lang lang; /* The language of names and typed texts. */
    instant start, now, end;
    uint64_t dice;
    struct timeline events;
    struct sender kiosk; /* The kiosk that the visitors use. It is retired at the end. */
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
    bool has_failed; /* Whether an error has occurred. Its reason has already been printed. */
};

/* ---- running the history (history.c) ---- */

/* Makes the demo hub's database at db_path. Returns the handout, a JSON object with what the demo's
 * user can scan, or NULL after printing what failed. */
json_t *history_make(const char *db_path, const char *content_dir, enum lang lang, bool is_empty);
/* Reports something that the history had to leave out, and goes on. */
[[gnu::format(printf, 1, 2)]] void history_warn(const char *format, ...);

struct event;
typedef void event_step(struct history *history, struct event *event);

struct event {
    instant at;
    event_step *step;
    char id[HISTORY_ID_SIZE];      /* The id of the ticket or op that the event is about. */
    char session[CONTENT_ID_SIZE]; /* The session's id, if the event is about an activity. */
    const void *subject;
    const void *detail;
    int n;
    enum member_role by;
    instant due_at;
};

/* Schedules a copy of the event, for now at the earliest. */
void history_schedule(struct history *history, const struct event *event, event_step *step,
                      instant at);
/* Runs the hub's timed jobs that are due, which otherwise wait for the simulated midnight. It is
 * meant to be called from an event. */
void history_catch_up(struct history *history);
/* Returns `zh` or `en`, according to the language in which the history is generated. */
const char *history_say(const struct history *history, const char *zh, const char *en);
day_number history_today(const struct history *history);
bool history_is_working_day(const struct history *history, day_number day);
/* Whether a row of content with this station belongs to the demo station. */
bool history_is_here(const char *station);

/* ---- chance (chance.c) ---- */

/* Returns a random integer from `low` to `high`, both included. */
int chance_between(struct history *history, int low, int high);
size_t chance_index(struct history *history, size_t n);
bool chance_percent(struct history *history, int percent);
#define CHANCE_PICK(history, array) ((array)[chance_index((history), LENGTH(array))])
/* Returns a value that moves from `first` at the start of the history to `last` at its end. */
int chance_trend(const struct history *history, int first, int last);
/* Returns a random number of occurrences for today, at an average rate of `per_hundred_days`. */
int chance_count(struct history *history, int per_hundred_days);
/* Returns a random moment of the simulated day between these two full hours. */
instant chance_today(struct history *history, int from_hour, int to_hour);
/* Returns a random moment in the range: within the desk's hours if possible, or else in the
 * daytime, or else at any time. */
instant chance_at_work(struct history *history, instant from, instant until);
/* Invents a person whose name suits the age. The phone number is 010 0000…, because no real local
 * number starts with 0. */
struct identity chance_person(struct history *history, int age, bool is_woman, const char *surname);
struct identity chance_adult(struct history *history);
struct home chance_home(struct history *history, const struct estate *estate, int building);

/* ---- ops (act.c) ---- */

struct act {
    enum op_kind kind;
    /* The staff member who acts, or NULL for a visitor at the kiosk. */
    const struct member *by;
    /* The op's personal data as a JSON object, which will be encrypted, or NULL. */
    const char *sealed;
    const struct buf *photo; /* A JPEG to encrypt instead of `sealed`, or NULL. */
    /* The key by which ops of the same phone number are matched, of HASH_SIZE bytes. If NULL, a
     * unique key is used. */
    const unsigned char *contact;
    int32_t erase_days;
    /* Whether a refusal is acceptable, for example because an activity is full. */
    bool may_be_refused;
};

struct outcome {
    bool is_done;
    char id[HISTORY_ID_SIZE];
    struct verdict verdict;
};

struct outcome act_submit(struct history *history, struct act act, const char *body);
/* Submits an op. `format` gives the JSON members of its body, with single quotes in place of double
 * quotes. */
[[gnu::format(printf, 3, 4)]] struct outcome act_format(struct history *history, struct act act,
                                                        const char *format, ...);
#define ACT_STAFF(history, role, op, ...)                                                          \
    act_format((history), (struct act){.kind = (op), .by = &(history)->staff[role]}, __VA_ARGS__)
#define ACT_VISITOR(history, op, ...) act_format((history), (struct act){.kind = (op)}, __VA_ARGS__)
/* Escapes a text of the content, so that it can go between single quotes in an act_format
 * format. */
const char *act_escape(struct history *history, const char *text);
void act_new_ticket(struct history *history, char out[TICKET_SIZE]);
/* Returns the JSON object {"name", "phone"}, for the op's encrypted part. */
const char *act_contact(struct history *history, const char *name, const char *phone);

/* ---- the handout: what the person who tries the demo gets to scan (handout.c) ---- */

void handout_begin(struct history *history);
void handout_add_staff(struct history *history, const struct member *member, const char *badge,
                       const char *pin);
void handout_add_card(struct history *history, const char *name, const struct code *card);
void handout_add_item(struct history *history, struct text name, const struct code *code);
/* Adds the receipt of a ticket that was made just now to the handout. */
void handout_add_receipt(struct history *history, struct text title, const char *number,
                         enum ticket_kind kind);

/* ---- subjects ---- */

/* Each of these schedules one subject's events for a simulated day, and is called at the midnight
 * that begins the day. */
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

/* Makes the riders' cards and the items that the demo's user can scan. A demo without history has
 * them too. */
void riders_hand_out(struct history *history);
/* Adds a photo to the record of a recent session, if there is one for its series. */
void record_photos_add(struct history *history, const struct series *series, const char *session);
/* Closes the event's request, and schedules the calls or the rating that follow. */
event_step requests_settle;
/* Returns a time at which the work on the event's request will be finished. */
instant requests_choose_end(struct history *history, const struct event *event);
/* Passes the event's request on to a partner. Returns false if staff do this work themselves. */
bool jobs_pass_on(struct history *history, struct event *event);
struct resident *residents_pick(struct history *history, int age_from, int age_to);

#endif
