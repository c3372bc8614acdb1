/* Order slips on their way to the printer behind the counter. What stands on one lies here, in
 * memory only, until the paper is out, and is wiped then. One at a time is in the printer, so that
 * any number can wait. Where a slip may have been lost or torn, it comes again: an order that
 * nobody hears of is worse than one told twice. No clock, no printer, one owner; times are
 * monotonic. */
#ifndef LIB_PRINTER_ORDERS_H
#define LIB_PRINTER_ORDERS_H

#include "lib/printer/printer.h"
#include "lib/printer/slip.h"

enum { ORDERS_MAX = 100, ORDER_REF_SIZE = 40 };

struct order {
    struct order *next;
    int64_t intent; /* whose answer it waits for; 0: it is whole */
    /* The caller's, to know it by. */
    char ref[ORDER_REF_SIZE];
    int event;
    bool is_bare;       /* confidential: number and times only */
    struct arena arena; /* where its texts lie */
    struct slip_data slip;
    /* ---- this module's ---- */
    int64_t job; /* in the printer; 0: not there */
    int tries;   /* that may have come out */
    int64_t again_ms;
};

/* Zeroed: there are none. */
struct orders {
    struct order *first;
    int n;
    int64_t jobs;
    bool is_held; /* what is next cannot come out now */
};

/* At the end of those that wait; NULL: ORDERS_MAX are there. */
struct order *orders_add(struct orders *orders, int64_t intent);
/* NULL: none waits for this answer. */
struct order *orders_find(struct orders *orders, int64_t intent);
/* Forgets it and all that it says. */
void orders_drop(struct orders *orders, struct order *order);
void orders_clear(struct orders *orders);

/* What is to be printed now, with its job's number; NULL: nothing, or the printer has one. */
struct order *orders_next(struct orders *orders, int64_t now_ms);
/* What the printer has; NULL: nothing. */
struct order *orders_in_printer(const struct orders *orders);
/* The printer is another one, or took no job: none has any. */
void orders_take_back(struct orders *orders, int64_t again_ms);
/* News of a job; returns the order that is out, which the caller drops. */
struct order *orders_heard(struct orders *orders, const struct printer_notice *notice,
                           int64_t now_ms);
/* When orders_next is to be asked again; INT64_MAX: after the next change. */
int64_t orders_deadline_ms(const struct orders *orders);

#endif
