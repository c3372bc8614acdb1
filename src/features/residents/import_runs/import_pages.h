/* The staff pages of past imports, and the words that yizhanctl shares with them. Paths:
 *   imports   imports/ID[/PAGE]   imports/ID/undo */
#ifndef FEATURES_RESIDENTS_IMPORT_RUNS_IMPORT_PAGES_H
#define FEATURES_RESIDENTS_IMPORT_RUNS_IMPORT_PAGES_H

#include "core/pages/ledger.h"
#include "features/residents/import_log.h"

extern const struct ledger import_ledger;

/* These use the call's store, catalogue, time, language and arena only. */

/* When and by whom it was imported. */
const char *import_words_origin(struct ledger_call *call, const struct import_run *run);
/* How far it has come, as a note. */
struct outline_part import_words_state(struct ledger_call *call, const struct import_run *run);
/* What undoing it would do. */
const char *import_words_undo(struct ledger_call *call, const struct import_run *run);
/* A row for each of at most `most` things that undoing it kept, from the `from`-th on. Residents
 * are given by number. Returns how many rows there are. */
size_t import_words_kept(struct ledger_call *call, const struct import_run *run, size_t from,
                         size_t most, struct outline_part **out);

#endif
