/* A hub with the example content and staff of every role and station, on which the rows of ops.txt
 * are played. The head of that file explains the rows and the letters that name the actors. */
#ifndef SYSTEM_RIGHTS_STORY_H
#define SYSTEM_RIGHTS_STORY_H

#include <jansson.h>

#include "core/crypto/member.h"
#include "service/engine/data.h"
#include "service/engine/step.h"
#include "support/fixture.h"

#define STORY_STAFF "gophGOHFaxwWd"
#define STORY_PIN "190283"
enum { STORY_STAFF_LEN = sizeof STORY_STAFF - 1, STORY_VISITOR = 'v' };

/* How an op reaches the hub. */
enum story_way { STORY_AT_KIOSK, STORY_ON_WEB };

struct story_actor {
    struct member member;
    struct member_keys keys;
    char badge[BADGE_CODE_SIZE];
};

struct story {
    struct test_clock clock;
    struct env env;
    struct hub_data data;
    struct hub *hub;
    struct arena arena;
    struct story_actor staff[STORY_STAFF_LEN];
    char kiosk[KIOSK_ID_SIZE];
    int64_t seq;
    unsigned char chain[HASH_SIZE];
    struct op_id last_op;
    json_t *names; /* Maps each name that a row of ops.txt has given to its op to that op's id. */
};

struct story_row {
    int line;
    enum op_kind kind;
    const char *who;
    /* The op's JSON members and its personal data, as written in ops.txt. `sealed` may be NULL. */
    const char *fields, *sealed;
};

/* Makes the hub's database and its staff. The keys of the manager "h" are derived with the hashing
 * cost `cost`, and all others with the cheapest. */
void story_begin(struct story *story, const char *db_path, const struct contact_cost *cost);
void story_end(struct story *story);
struct story_actor *story_actor(struct story *story, char letter);
void story_ticket(char letter, char out[TICKET_SIZE]);

/* Plays ops.txt. `before` is called for each row before its op is applied for good, and may be
 * NULL. */
void story_play(struct story *story, void (*before)(struct story *, const struct story_row *));
/* Submits the row's op as this actor. If a visitor submits a kind of op that is meant for staff, it
 * names the manager in "by" but is not signed. */
struct verdict story_submit(struct story *story, const struct story_row *row, char actor,
                            enum story_way way);
/* Submits the row's op as the first actor that the row lists. */
struct verdict story_submit_as_first(struct story *story, const struct story_row *row);

/* story_undo rolls back everything done since the matching story_mark. Such pairs may nest. */
void story_mark(struct story *story);
void story_undo(struct story *story);

/* Sends a JSON query of the kiosk's staff API (service/staff_api/desk.h) as this actor, and takes
 * ownership of `question`. The caller owns the returned response. */
json_t *story_ask(struct story *story, char actor, json_t *question);

#endif
