/* What staff have to know of their station's things, the same at both doors: what is out, late or
 * runs out, and what went wrong. Nobody's name is in it. A terminal without a line knows what
 * happened at itself. */
#ifndef FEATURES_LENDING_SHELF_H
#define FEATURES_LENDING_SHELF_H

#include "base/buf.h"
#include "features/lending/shelf_rows.h"

struct ledger_asker;
struct json_t;

/* Appends the answer to “shelf”; and its sums alone, as a member of the answer to “list”. */
void shelf_put(const struct ledger_asker *asker, const struct json_t *question, struct buf *out);
void shelf_put_sums(const struct ledger_asker *asker, struct buf *out);
/* How many things are late, run out or went wrong. An overview with those sums saves counting them
 * again, and may be NULL. */
int64_t shelf_count_work(const struct ledger_asker *asker, const struct json_t *overview);
/* The answers read; all zero from an older hub. */
void shelf_take(const struct json_t *answer, struct shelf *out);
/* False: the row is of a kind that a later release added. */
bool shelf_take_row(const struct json_t *from, struct shelf_row *row);
struct shelf_sums shelf_take_sums(const struct json_t *answer);

#endif
