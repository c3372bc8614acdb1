/* What stands on the day's sheet: who comes to what, and which requests are due. A question of its
 * own, for a terminal that prints the sheet by itself may not know who anybody is; a member may. */
#ifndef SERVICE_STAFF_API_DAY_H
#define SERVICE_STAFF_API_DAY_H

#include "base/buf.h"
#include "service/staff_api/desk.h"

struct json_t;

/* Appends, of the day that it is at the desk's member's station,
 *   {"guests": [[number, programme, starts_at, seats, name]…],
 *    "matters": [[number, title, where, due_at]…]}   due today and before, the earliest first,
 * with guests_more and matters_more, for which there is no room,
 * and is_own where it is a terminal's own word, not its hub's. Names are there for who may open
 * them, never of what is confidential: the sheet lies about. */
void day_put(const struct desk *desk, instant now, struct access_shown *shown, struct buf *out);
/* The same for a terminal itself: {"ask":"day"}. Without names, and with is_out where the sheet has
 * come out today. */
void day_put_for_kiosk(struct store *store, const struct env *env, const char *kiosk, instant now,
                       struct buf *out);

/* Which terminal prints it; waited_ms: how long it has been due. */
enum day_turn { DAY_IS_OUT, DAY_IS_OTHERS, DAY_IS_OURS };
enum day_turn day_turn(struct store *store, const char *station, instant now, int64_t waited_ms,
                       bool is_online);

#endif
