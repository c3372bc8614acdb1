/* An update is a tar file with a signed apt repository, which assets/package/sign_update.py makes.
 * Its first member describes it and has a hash of the rest. That hash only reveals accidents; apt
 * checks the signature on each kiosk. */
#ifndef FEATURES_UPDATES_UPDATE_FILE_H
#define FEATURES_UPDATES_UPDATE_FILE_H

#include "base/env.h"
#include "core/fleet/vitals.h"

enum { UPDATE_FILE_MAX = 256 << 20, UPDATE_CHUNK_BYTES = 64 << 10 };

struct update {
    char id[UPDATE_ID_SIZE];
    char platform[VITALS_WORD_SIZE];
    char version[VITALS_WORD_SIZE];
    int64_t size;
    bool is_for_all;
};

/* Reads an update file's description. Returns ERR_PARSE if the bytes are not an update, and
 * ERR_CONFLICT if they are damaged or incomplete. */
enum status update_file_describe(const struct env *env, const char *bytes, size_t len,
                                 struct update *out) MUST_CHECK;
void update_file_compute_id(const struct env *env, const void *bytes, size_t len,
                            char out[UPDATE_ID_SIZE]);

#endif
