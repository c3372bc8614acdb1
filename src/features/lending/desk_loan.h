/* Lending at the staff's PC. The hub makes `lend` and `return` with these further members:
 *
 *   station helper   where and by whom
 *   until            of `lend`: the due time, if it is not the usual one
 *   ticket           of `return`: the loan that it ends. Without one, a coded item on the shelf is
 *                    reported broken or mended, or has arrived from another station.
 *
 * A page may be out of date, so the hub refuses these two if the item is no longer as the page
 * showed it. Two ops of staff complete them:
 *
 *   loan_extend   ticket by [from]   adds the item's loan period. `from` is the due time that the
 *                                    page showed. The verdict has the new one, and in `until` the
 * old. loan_undo     op by              takes back an extension, or a loan or return of the PC, for
 *                                    DESK_UNDO_S and while nothing else has happened to the item.
 */
#ifndef FEATURES_LENDING_DESK_LOAN_H
#define FEATURES_LENDING_DESK_LOAN_H

#include "core/domain/op.h"
#include "features/lending/thing.h"

enum { DESK_UNDO_S = 30 * MINUTE_S, DESK_LOAN_DAYS_MOST = 366 };

/* An accepted op about an item, as the page reports it afterwards. */
struct desk_act {
    enum op_kind kind;
    int64_t op;
    struct thing_said said; /* `said.act` is set for a loan and a return. */
    char ticket[TICKET_SIZE];
    struct verdict verdict;
    bool is_undone, may_undo;
};
/* Reads the op with this id. Returns false if the hub has accepted no such op. */
bool desk_loan_read_act(struct store *store, const struct op_id *id, instant now,
                        struct desk_act *out);

/* ---- for thing.c and hand_out.c ---- */

/* Returns whether this loan, return or hand-out was made on the staff's PC. */
bool desk_loan_is_its(const struct application *a);
/* Returns whether the staff member who made the op may handle that station's stock. */
bool desk_loan_may_help(struct application *a, const char *station);
/* Returns why an op made on the staff's PC is refused, or REASON_NONE. */
enum reason desk_loan_object(struct application *a, const struct thing_said *said);

#endif
