/* Remembers the people whom staff have left out of an import, so that the next imported spreadsheet
 * does not bring them in unasked. The hub keeps one keyed checksum of each name and address, until
 * staff import that row or LEFT_OUT_MAX later ones displace it. */
#ifndef FEATURES_RESIDENTS_IMPORT_LEFT_OUT_H
#define FEATURES_RESIDENTS_IMPORT_LEFT_OUT_H

#include "core/crypto/copy_key.h"
#include "features/residents/import/people_plan.h"

constexpr size_t LEFT_OUT_MAX = 2000;

struct left_out {
    const struct copy_key *key;
    struct json_t *marks; /* the checksums, as the keys of a JSON object, the oldest first */
    bool is_changed;
};

struct left_out left_out_read(const struct import_request *request, const struct copy_key *key,
                              struct arena *arena);
/* Returns the person's checksum if staff left them out of an earlier import, and otherwise NULL. */
const char *left_out_find(const struct left_out *left_out, const struct listed_person *listed,
                          struct arena *arena);
void left_out_add(struct left_out *left_out, const struct listed_person *listed);
void left_out_remove(struct left_out *left_out, const char *mark);
/* Releases `left_out`. Returns the text to store, or NULL if nothing has changed. */
const char *left_out_end(struct left_out *left_out, struct arena *arena);
enum status left_out_store(struct store *store, const char *station, const char *text) MUST_CHECK;

#endif
