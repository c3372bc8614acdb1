/* Importing an office's table (core/spreadsheet/spreadsheet.h) at the hub. It is first made a plan,
 * which only reads and tells what would change and which cells are wrong; a plan without mistakes
 * is then carried out whole or not at all. What is here already gives no op, so a second import
 * changes nothing. Which kind a sheet is, its header tells (features/residents/sheet.h). */
#ifndef FEATURES_RESIDENTS_IMPORT_H
#define FEATURES_RESIDENTS_IMPORT_H

#include "base/lang.h"
#include "core/crypto/keys.h"
#include "core/domain/member.h"
#include "core/pages/outline.h"
#include "core/store/store.h"

enum { IMPORT_ROWS_MAX = 6000 }; /* of one file */

struct import_request {
    struct store *store;
    const struct hub_keys *keys;
    const struct member *member; /* NULL: the hub's operator */
    const char *station;
    enum lang lang;
    const void *bytes;
    size_t len;
};

enum import_news { IMPORT_MISTAKE, IMPORT_REMARK, IMPORT_NEW, IMPORT_CHANGED, IMPORT_NEWS };

struct import_line {
    const char *label, *text; /* a cell and what is wrong with it; somebody and what changes */
    struct import_line *next;
};

/* It tells of people: wipe its arena. */
struct import_plan {
    struct import_lines {
        struct import_line *first, *last;
        size_t n;
    } lines[IMPORT_NEWS];
    size_t same;
    uint64_t digest;  /* of the lines: another one where the plan is another */
    const char *then; /* the path of the ledger that shows what came of it */
    struct import_step *steps, *last_step;
};

/* Notes that tell which tables can be imported. */
struct outline import_help(const struct store *store, enum lang lang, struct arena *arena);
struct import_plan import_plan(const struct import_request *request, struct arena *arena);
/* It has no mistake, and something to do. */
bool import_is_due(const struct import_plan *plan);
/* Notes, headings and rows that tell it, with at most so many rows under each heading. */
struct outline import_outline(const struct import_plan *plan, enum lang lang, size_t most,
                              struct arena *arena);
/* Within the batch in which the plan was made. Unless OK the batch is as it was before;
 * ERR_CONFLICT: an op was refused. */
enum status import_carry_out(const struct import_request *request,
                             const struct import_plan *plan) MUST_CHECK;

#endif
