/* A work order is a request that an office has sent to the station, such as the city's hotline. Its
 * op `file` has one more member:
 *
 *   work_order   {"source": one of work_order_sources, "number": TEXT or "", "due": TIME or 0}
 *
 * The deadline is the request's first due time, and only completing the request keeps it. A danger
 * keeps the limit of its urgency. A station has one request for each number of a source: a second
 * filing is refused with ALREADY_HERE, and the verdict's `next` is the first one's ticket. If it
 * was accepted elsewhere, it is merged into the first (features/duplicates/merged.h).
 *
 * A `request_note` with the same member corrects the order. Source and number are not personal, and
 * whoever may list the request sees them. Hub only. */
#ifndef FEATURES_REQUESTS_WORK_ORDER_H
#define FEATURES_REQUESTS_WORK_ORDER_H

#include "base/arena.h"
#include "base/buf.h"
#include "base/lang.h"
#include "core/content/catalogue/catalogue.h"
#include "core/store/store.h"

struct application;

constexpr int WORK_ORDER_NUMBER_CHARACTERS = 40;
constexpr int WORK_ORDER_NUMBER_SIZE = 4 * WORK_ORDER_NUMBER_CHARACTERS + 1;
constexpr int WORK_ORDER_SOURCE_SIZE = 16;
/* How far a work order's deadline may lie in the past and the future. An order may be entered after
 * its deadline. */
constexpr int WORK_ORDER_PAST_DAYS = 30;
constexpr int WORK_ORDER_AHEAD_DAYS = 180;

/* A residents' group chat is a source of work orders too, but not an office: it expects no reply
 * sheet, and the report on orders leaves it out. */
#define WORK_ORDER_GROUP "group"
constexpr int WORK_ORDER_OFFICES = 4;
constexpr int WORK_ORDER_SOURCES = WORK_ORDER_OFFICES + 1;
/* The ids of the sources of work orders, offices first. They are stored in the database. */
extern const char *const work_order_sources[WORK_ORDER_SOURCES];

struct work_order {
    char source[WORK_ORDER_SOURCE_SIZE]; /* "" if the request is not a work order */
    char number[WORK_ORDER_NUMBER_SIZE];
    instant due_at;
};

bool work_order_is_from_office(const struct work_order *order);
/* Returns the name of a work order's source, or NULL if the id is unknown. */
const char *work_order_say_source(enum lang lang, const char *id);
/* Returns the work order's source and number as text, or "" if there is no work order. */
const char *work_order_say(const struct work_order *order, enum lang lang, struct arena *arena);
/* Normalises a typed work order number: drops spaces and writes letters as ASCII capitals, so that
 * two clerks get the same result. Returns false if it is too long. */
bool work_order_tidy_number(const char *typed, char out[WORK_ORDER_NUMBER_SIZE]);
bool work_order_is_in_reach(instant due_at, instant now);
/* Adds the work order to an op's finished JSON body, unless the order has no source. */
void work_order_add_to_body(const struct work_order *order, struct buf *body);

struct work_order work_order_read(struct store *store, const char *ticket);
/* Finds the station's request that has this work order's source and number, and was not
 * withdrawn. */
bool work_order_find(struct store *store, const char *station, const struct work_order *order,
                     char ticket[TICKET_SIZE]);
/* Returns whether the due time first promised for the request's merged group is a work order's
 * deadline. */
bool work_order_is_binding(struct store *store, const char *ticket);
/* Returns the earliest work order deadline in the request's merged group, or 0. */
instant work_order_find_deadline(struct store *store, const char *ticket);
/* Returns whether the request's work order can be corrected or added now, by somebody who may pass
 * the request on. */
bool work_order_may_correct(struct store *store, const char *ticket, instant now);

/* ---- ops ---- */

bool work_order_is_in_op(const struct application *a);
/* These two functions add to the verdict and to the rows of a newly filed request, and do nothing
 * unless it has a work order. */
void work_order_judge(struct application *a, const struct request_kind *kind, const char *station);
void work_order_write(struct application *a);
/* Finds an earlier request with the same work order. Call it after a filing's effect. */
bool work_order_find_repeated(struct application *a, char ticket[TICKET_SIZE]);
/* The rule and the effect for a note that corrects or adds a work order. */
enum reason work_order_judge_correction(struct application *a);
void work_order_write_correction(struct application *a);

#endif
