/* Wardens: building heads (楼栋长) and volunteers. A warden has one building and a few elders, and
 * works on a linked phone. Only the hub knows of them.
 *
 * Ops:
 *   warden_assign  member estate building people   The hub makes it for a manager (`by`). `people`
 *                  is a list of ids, and replaces the one before.
 *   warden_report  by request urgency kiosk [person] [soon] [danger] [door] [away]
 *                  A finding about one of the warden's elders, or else about the building. It files
 *                  a request as care_wish does, with the same envelope and its `finding`, and
 *                  passes it to the elder's steward or the grid's officer. `door`: nobody answered
 *                  the door. `danger`: a life is in danger (features/emergency/life.h). `away`: the
 *                  elder lives in another building, so the alarm must not name the warden's.
 *
 * A warden may also enter today's visit to one of her elders with the result `seen` or `no_answer`
 * (care_enter), and take back her own `seen` of today (care_undo). Every other op is refused. */
#ifndef FEATURES_WARDENS_WARDEN_H
#define FEATURES_WARDENS_WARDEN_H

#include "core/staff/administration.h"
#include "features/care/standing.h"

enum {
    WARDEN_ELDERS_MAX = 12,
    /* A warden's (building rep's) report that is marked `soon` is due after this many seconds at
     * most. */
    WARDEN_SOON_S = 2 * HOUR_S,
};

struct warden_charge {
    /* The warden's estate in the store's catalogue. NULL if none was assigned, or the warden's
     * station no longer has it. */
    const struct estate *estate;
    int32_t building;
    struct care_file elders[WARDEN_ELDERS_MAX]; /* only the elders whose care files are open */
    size_t elders_len;
};

/* Whether the warden has left the team (features/wardens/link.h). */
bool warden_has_left(struct store *store, const char *id);
/* Finds the building and the elders that the warden looks after. A warden who has left the team has
 * none. */
void warden_find_charge(struct store *store, const struct member *warden,
                        struct warden_charge *out);
/* Like warden_find_charge, but also finds the building and elders of a warden who has left, until
 * they are handed over. */
void warden_find_kept(struct store *store, const struct member *warden, struct warden_charge *out);
/* Returns this person's care file, or NULL if the person is not one of the warden's elders. */
const struct care_file *warden_find_elder(const struct warden_charge *charge, const char *person);

/* Submits a warden_assign op, which sets the warden's building and elders. `wanted` is a JSON
 * object with estate, building and people. */
enum status warden_assign(struct store *store, const struct member *by, const char *warden,
                          const char *wanted, enum admin_refusal *refusal) MUST_CHECK;

#endif
