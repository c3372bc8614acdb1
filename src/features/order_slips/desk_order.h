/* What one terminal of a station puts on paper at the counter for all of them: the day's sheet, and
 * orders that were made where no terminal does it itself (another station's, one of an earlier
 * release, one that does not reach the printer: their ops lack "on_paper").
 * Which one it is they all know from the same rows: the one that printed last, then by number. Each
 * goes on after the one before it has been silent for DESK_ORDER_TURN_S. What is out is an op, so
 * that nobody prints it again. Nothing personal stands here. */
#ifndef FEATURES_ORDER_SLIPS_DESK_ORDER_H
#define FEATURES_ORDER_SLIPS_DESK_ORDER_H

#include <stdbool.h>

#include "core/domain/calendar.h"
#include "core/store/store.h"

enum { DESK_ORDER_REF_SIZE = 33, DESK_ORDER_TURN_S = 120 };

/* By what the sheet of this day is known. */
void desk_order_of_day(const char *station, day_number day, char out[DESK_ORDER_REF_SIZE]);
/* Whether a terminal has said that it came out. */
bool desk_order_is_out(struct store *store, const char *ref);
/* Terminals: how many of the station's go before this one. */
int desk_order_rank(struct store *store);
/* Terminals: it came out here. */
enum status desk_order_settle(struct store *store, const char *ref) MUST_CHECK;

/* An order from elsewhere. */
struct desk_order {
    char ref[DESK_ORDER_REF_SIZE];
    char ticket[TICKET_SIZE];
    enum op_kind event;
    bool is_request;
    char programme[CONTENT_ID_SIZE], grid[CONTENT_ID_SIZE];
    char from[KIOSK_ID_SIZE]; /* where it was made */
    instant made_at, starts_at, due_at;
    int32_t seats;
};
/* Terminals: those that it is this one's turn to print, the oldest first; has_more: there are
 * others, which may become its own by time. */
size_t desk_orders_due(struct store *store, struct desk_order *out, size_t max, bool *has_more);
/* Terminals: this one has printed an order of its own, which others may have been asked to. */
enum status desk_order_settle_own(struct store *store, const char *ticket,
                                  enum op_kind event) MUST_CHECK;

#endif
