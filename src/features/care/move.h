/* The transfer of a care file to another station of the hub. Only the hub knows of transfers.
 *
 * The old station keeps the care until the new one accepts. The resident then has a new entry and a
 * new file there, and the old entry counts as moved away. Visits stay with the old entry, so past
 * figures do not change, and no kiosk gets a row of another station.
 *
 * Ops:
 *   care_move      by person to estate consent   Asks the station `to`, which has that estate.
 *                                                Envelope, if any: {address}
 *   care_move_end  by person [why]               With one of care_move_whys the new station
 *                                                declines. Without it the old station withdraws.
 * The new station accepts with the op `resident`, which enters or corrects the resident there:
 *   arrives   the id of the entry at the old station
 *   steward   of the new file; an open file that has one keeps it
 *   cares     {KIND: OLD_KIND, ...}, the kinds of care that go on with the old kinds' consent */
#ifndef FEATURES_CARE_MOVE_H
#define FEATURES_CARE_MOVE_H

#include "features/care/file.h"

enum { CARE_MOVE_LATE_DAYS = 7, CARE_MOVE_WHYS = 3 };
extern const char *const care_move_whys[CARE_MOVE_WHYS];

/* The state of a resident's transfer to another station. A declined transfer stays open until the
 * old station withdraws it or asks again. */
enum care_move_state { MOVE_WAITING, MOVE_DECLINED, MOVE_ACCEPTED, MOVE_ENDED };

struct care_move {
    int64_t op; /* the row of the op that asked for the transfer */
    char person[PERSON_ID_SIZE];
    char origin[KIOSK_ID_SIZE], station[KIOSK_ID_SIZE]; /* the old station, and the new one */
    char estate[CONTENT_ID_SIZE], grid[CONTENT_ID_SIZE];
    char consent[CARE_CONSENT_SIZE], member[CONTENT_ID_SIZE], why[CONTENT_ID_SIZE];
    enum care_move_state state;
    instant asked_at, answered_at;
};

/* Finds the open or accepted transfer of this resident. Without one, the state in `out` is
 * MOVE_ENDED. */
bool care_move_find(struct store *store, const char *person, struct care_move *out);
/* Finds the latest transfer from another station that brought the resident to this entry in the
 * register of residents. */
bool care_move_find_arrival(struct store *store, const char *person, struct care_move *out);
/* The open transfers of all stations, the oldest first. Returns how many there are. */
size_t care_move_list_open(struct store *store, struct arena *arena, struct care_move **out);
bool care_move_is_open(const struct care_move *move);
bool care_move_is_late(const struct care_move *move, instant now);
/* Whether a resident of `origin` can be transferred to this estate, which may be NULL. */
bool care_move_can_reach(const struct catalogue *catalogue, const char *origin,
                         const struct estate *estate);
const char *care_move_name_station(const struct catalogue *catalogue, const char *station,
                                   enum lang lang);

/* Returns the name of a need or ability in a station's care plan, or NULL. The plan may be NULL. */
const struct text *care_find_finding(const struct care_plan *plan, const char *id);
/* Like care_find_finding, but also tries the other stations' plans, because a transferred
 * assessment keeps the ids of its old station. */
const struct text *care_move_name_finding(const struct catalogue *catalogue,
                                          const struct care_plan *plan, const char *id);

/* ---- hooks for struct mechanism, defined in move_ops.c ---- */

void care_move_decide_ask(struct application *a);
void care_move_apply_ask(struct application *a);
void care_move_decide_end(struct application *a);
void care_move_apply_end(struct application *a);
void care_move_veto(struct application *a);
void care_move_follow(struct application *a);

#endif
