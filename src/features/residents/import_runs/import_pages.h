/* The staff pages of past imports, and the words that yizhanctl shares with them. Paths:
 *   imports   imports/ID[/PAGE]   imports/ID/undo */
#ifndef FEATURES_RESIDENTS_IMPORT_RUNS_IMPORT_PAGES_H
#define FEATURES_RESIDENTS_IMPORT_RUNS_IMPORT_PAGES_H

#include "core/pages/ledger.h"
#include "features/residents/import_log.h"

extern const struct ledger import_ledger;

/* Texts that describe an import. The functions use only the call's store, catalogue, time, language
 * and arena. */

/* Returns a text that says when and by whom the import was made. */
const char *import_words_origin(struct ledger_call *call, const struct import_run *run);
/* Returns a note for the page that says how far the import has progressed. */
struct outline_part import_words_state(struct ledger_call *call, const struct import_run *run);
/* Returns a text that says what undoing the import would do. */
const char *import_words_undo(struct ledger_call *call, const struct import_run *run);
/* Makes a page row for each record that was kept when the import was undone: at most `most`, from
 * the `from`-th on. Residents are identified by their resident number. Returns how many rows there
 * are. */
size_t import_words_kept(struct ledger_call *call, const struct import_run *run, size_t from,
                         size_t most, struct outline_part **out);

#endif
