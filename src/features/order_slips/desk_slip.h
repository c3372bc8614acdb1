/* Order slips: what comes out at the printer behind the counter (desk_printer of a station), and
 * what has. A row of this terminal's own is written with the op that it is for, so that no power
 * cut loses one; nothing personal stands in it. Printed is not seen: that is for whoever takes the
 * order. */
#ifndef FEATURES_ORDER_SLIPS_DESK_SLIP_H
#define FEATURES_ORDER_SLIPS_DESK_SLIP_H

#include <stdbool.h>
#include <stddef.h>

#include "core/store/store.h"

enum { DESK_SLIP_REF_SIZE = 2 * OP_ID_SIZE + 1, DESK_SLIP_SENT = -1 };

/* With OP_PRINTED it is one that this terminal prints for all of the station's (desk_order.h). */
struct desk_slip {
    char ticket[DESK_SLIP_REF_SIZE]; /* its number; of a call to the desk its op's id in hex */
    enum op_kind event;              /* what became of it: OP_FILE, OP_BOOK, OP_CANCEL … */
    bool is_sent;                    /* it may have come out, though nobody noted that */
};

/* What a slip for this op is known by. */
struct desk_slip desk_slip_of(enum op_kind kind, const char *ticket, const struct op_id *op);
/* Whether it has to come out and has not. */
bool desk_slip_waits(struct store *store, const struct desk_slip *slip);
/* Those that have not come out, the oldest first; returns how many, at most max. */
size_t desk_slips_waiting(struct store *store, struct desk_slip *out, size_t max);
size_t desk_slips_count(struct store *store);
/* It came out; at 0: it need not any more; at DESK_SLIP_SENT: it is on its way to the printer, and
 * should it come again, it says so. */
enum status desk_slip_settle(struct store *store, const struct desk_slip *slip,
                             instant at) MUST_CHECK;

#endif
