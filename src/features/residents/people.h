/* 居民名册: the register of people, households and buildings. Where somebody lives, down to the
 * building, and how they stand is stored at the station's kiosks, encrypted for its staff
 * (core/store/vault.h). Who it is, and behind which door, is in the envelope of the op that entered
 * or last corrected them. That is erased when another takes its place, and PEOPLE_ERASE_DAYS after
 * they moved away or died.
 *
 * Ops, all of staff who may see the grid (people_may), or of the hub's operator:
 *   resident        station estate building [household] [person version] [merge… | apart]
 *                   Without `person` somebody new, whose id is the op's; without `household` one of
 *                   their own, whose id is the op's too. `version` is that of the entry corrected.
 *                   merged.h describes the last members, and features/care/move.h adds some.
 *                   Envelope: {name phone unit room born sex classes contact contact_phone}
 *   resident_state  person state
 *   building        station estate building lift floors households      (0: not known)
 *
 * In scripts, where a head sees all and an officer needs grids (`hire officer 李姐 {g1}`):
 *   resident {fangji} 3 2-301 王秀英 13800000001 [{CLASS}…] (2-301: unit and room; phone or -)
 * The n-th who is entered has the number n, and is `person.n` wherever people are picked. */
#ifndef FEATURES_RESIDENTS_PEOPLE_H
#define FEATURES_RESIDENTS_PEOPLE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/instant.h"
#include "base/lang.h"
#include "core/domain/op.h"

struct application;
struct arena;
struct catalogue;
struct hub_keys;
struct json_t;
struct ledger_call;
struct store;

enum { PERSON_ID_SIZE = 2 * OP_ID_SIZE + 1, PEOPLE_ERASE_DAYS = 30 };

enum person_state { PERSON_HERE, PERSON_IN_HOSPITAL, PERSON_MOVED, PERSON_DIED, PERSON_STATES };

/* A row of table `resident`, which others may join by id. Plain bytes, nothing personal. */
struct person {
    char id[PERSON_ID_SIZE], household[PERSON_ID_SIZE];
    char station[KIOSK_ID_SIZE];
    char grid[CONTENT_ID_SIZE]; /* of the estate, in the content in force; "": that is no more */
    char estate[CONTENT_ID_SIZE];
    int32_t building;
    int32_t number; /* from 1 within the station, for good; 0: the hub has not heard of them yet */
    enum person_state state;
    instant state_at;
    int64_t version;
    int64_t op; /* hub: the row of the op with the envelope */
};

/* What is sealed; "" where it is not known. */
struct person_details {
    const char *name, *phone;
    const char *unit, *room;             /* 2 and 301 */
    const char *born;                    /* 1941-03-08, or 1941-03 */
    const char *sex;                     /* "f", "m" */
    const char *classes;                 /* of need: ids of hardships, a space between them */
    const char *contact, *contact_phone; /* whom to ring */
};

enum building_lift { LIFT_UNKNOWN, LIFT_NONE, LIFT_THERE };
struct building {
    enum building_lift lift;
    int32_t floors, households; /* 0: not known */
    int32_t units;              /* 0: it has none */
};

/* ---- reading, at any node ---- */

bool people_find(struct store *store, const char *id, struct person *out);
bool people_find_number(struct store *store, const char *station, int32_t number,
                        struct person *out);

/* NULL and 0: any. The station must be given. */
struct people_filter {
    const char *station, *grid, *estate, *household;
    int32_t building;
    bool has_ended; /* also who moved away or died */
};
struct people {
    struct person *all; /* by estate, building and number */
    size_t n;
};
struct people people_list(struct store *store, const struct people_filter *filter,
                          struct arena *arena);

/* Calls `visit` for each resident, in the same order. What it gets lasts for the call only.
 * `details` is NULL without `keys`, and if they are erased. */
typedef void people_visit(void *ctx, const struct person *person,
                          const struct person_details *details);
void people_each(struct store *store, const struct hub_keys *keys,
                 const struct people_filter *filter, people_visit *visit, void *ctx);
/* How many live in that building, or with 0 in the estate. */
int64_t people_count(struct store *store, const char *station, const char *estate,
                     int32_t building);

/* What content says of it, and an office's table above that. False: content has no such one. */
bool people_building(struct store *store, const char *estate, int32_t number, struct building *out);

/* 纺机新村 3 号楼 */
const char *people_building_words(const struct catalogue *catalogue, enum lang lang,
                                  const char *estate, int32_t building, struct arena *arena);
/* 居民 12: what stands for the name offline and on paper. */
const char *people_number_words(const struct person *person, enum lang lang, struct arena *arena);
/* 2单元301; "" where neither is known. */
const char *people_door_words(const struct person_details *details, enum lang lang,
                              struct arena *arena);
const char *people_state_words(enum person_state state, enum lang lang);
/* As people_state_words, but the hub does not say that a resident who was erased on request has
 * moved away. Only the stored state is that, because kiosks of every release must drop her. */
const char *people_say_state(struct store *store, const struct person *person, enum lang lang);
const char *person_state_word(enum person_state state);
/* -1 when word is none of them. */
int person_state_parse(const char *word);
bool person_has_ended(const struct person *person);

/* The strings are the arena's. */
struct person_details person_details_take(const struct json_t *sealed, struct arena *arena);
struct person_details person_details_copy(const struct person_details *details,
                                          struct arena *arena);
struct json_t *person_details_json(const struct person_details *details);

/* ---- for the judges and effects of other mechanisms ---- */

/* Whether who signed the op may see people of this grid: the head of the station, an officer of
 * the grid, the hub's operator. */
bool people_right_holds(struct application *a, const char *station, const char *grid);
/* From an effect; nothing where something later is known. Of somebody unknown staff are told. */
void people_set_state(struct application *a, const char *id, enum person_state state);
/* From an effect: the state was this since then, whatever was known of a later time. */
void people_restore_state(struct application *a, const struct person *person,
                          enum person_state state, instant since);
/* For an `attend`: the resident whose details this op erases. False for every other op. */
bool people_find_erased(struct application *a, struct person *out);
/* Always false at a kiosk. */
bool people_is_erased(struct store *store, const struct person *person);

/* ---- for undoing an import, from an effect at the hub ---- */

void people_remove(struct application *a, const struct person *person);
/* The envelope of `op` is the resident's again. `was` is JSON with estate, building and household.
 */
void people_restore(struct application *a, const struct person *person, int64_t op,
                    const char *was);
/* `row` is like the body of the op `building`. */
void people_put_building(struct application *a, const struct json_t *row);
enum { PEOPLE_BUILDING_KEY_SIZE = CONTENT_ID_SIZE + 16 };
void people_building_key(const struct json_t *row, char out[PEOPLE_BUILDING_KEY_SIZE]);

/* ---- for ledgers ---- */

bool people_may(const struct ledger_call *call, const char *grid);
/* … of any grid at the call's station. */
bool people_may_any(const struct ledger_call *call);
/* Somebody of the call's station whom the member may see. */
bool people_find_for(struct ledger_call *call, const char *id, struct person *out);
/* In the call's arena. NULL: a terminal answers, it is erased, or the member may not see it. */
const struct person_details *people_open(struct ledger_call *call, const struct person *person);
/* The name, or people_number_words where that cannot be opened. */
const char *people_label(struct ledger_call *call, const struct person *person);
/* 纺机新村 3 号楼 2单元301, without the door where that cannot be opened. */
const char *people_address(struct ledger_call *call, const struct person *person);

/* Of a long list of people, who come by building, those that one page and one paper hold: the part
 * with the resident whose number `step` is, else the first. Adds the tools `part.N`, which lead to
 * `base`/NUMBER, and says on the paper that it is a part. */
struct slice {
    size_t from, to;
};
struct slice people_slice(struct ledger_call *call, const struct person *const *all, size_t n,
                          const char *base, const char *step);

/* The pages on which somebody is picked, by building or by part of a name. The caller's `show`
 * returns this for all paths that begin with `base` ("care/pick"), whose further steps are
 * call->args[first]…; a touch on somebody leads to `then`/ID. Parts: `people.search` (asks for
 * "who"), `estate.N`, `building.NUMBER`, `person.NUMBER`. */
bool people_pick(struct ledger_call *call, const char *base, size_t first, const char *then);

#endif
