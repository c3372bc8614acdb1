/* Staff undo an entry that was made by mistake.
 *
 *   check_in_undo   ticket by   a booking's check-in
 *   hand_out_undo   op by       a hand-out, by the id of its op
 *   present_undo    op by       a rider's check-in, by the id of its op
 *
 * The entry leaves its feature's table, so stock, quotas, figures and report views follow without
 * knowing of corrections. The table `correction` keeps what the entry was and who undid it.
 *
 * Only the hub accepts a correction. An offline kiosk applies it to the entries that it has, and
 * the hub decides later. A restored hub may receive a correction before its entry; it then undoes
 * the entry when that arrives. */
#ifndef FEATURES_CORRECTIONS_CORRECTION_H
#define FEATURES_CORRECTIONS_CORRECTION_H

#include "core/pages/ledger.h"

/* A check-in, hand-out or attendance entry can be undone on the day it was made, and for this many
 * days afterwards. */
enum { CORRECTION_DAYS = 31 };

/* The path of the staff page that asks whether to undo a booking's check-in. The caller appends the
 * ticket number. */
#define CORRECTION_CHECK_IN_PATH "corrections/check_in/one/"

/* The columns that describe a check-in, hand-out or attendance entry, in the queries below and in
 * CORRECTION_SQL. */
enum entry_column {
    ENTRY_TARGET,
    ENTRY_OP,
    ENTRY_AT,
    ENTRY_STATION,
    ENTRY_ITEM,
    ENTRY_NUMBER,
    ENTRY_N
};

/* Each query ends in a condition, so that the caller can add its own. */
#define CHECK_IN_SQL                                                                                    \
    "SELECT b.ticket, b.op, e.at, '', b.programme, 0, b.seats FROM booking b CROSS JOIN ticket_event e" \
    " ON e.ticket = b.ticket WHERE e.kind = 'check_in' AND b.state = 'checked_in'"
#define HAND_OUT_SQL                                                                               \
    "SELECT lower(hex(o.id)), h.op, h.at, h.station, h.item, h.number, h.n FROM hand_out h, op o"  \
    " WHERE o.n = h.op"
#define PRESENT_SQL                                                                                \
    "SELECT lower(hex(o.id)), p.op, p.at, k.station, p.kiosk, 0, 1 FROM presence p, op o, kiosk k" \
    " WHERE o.n = p.op AND k.id = p.kiosk"
#define CORRECTION_SQL                                                                             \
    "SELECT target, made_op, made_at, station, item, number, n, by, at FROM correction"

extern const struct ledger correction_pages;

#endif
