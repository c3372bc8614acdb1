/* The database of the benchmark `office`: a street of 30 stations with up to a year of history.
 * Every op goes through the hub's real rules. office.py writes the content. */
#ifndef BENCH_STREET_H
#define BENCH_STREET_H

#include "core/crypto/member.h"
#include "core/store/store.h"

enum { STREET_STATIONS = 30 };
#define STREET_REQUEST "bench-repair"

struct street_size {
    int64_t ops, residents;
};

/* Writes folder/hub.db and its key. The history ends now. */
void street_make(const char *folder, const char *content, struct street_size size);

/* Writes the id of the i-th station. The first is the demo station, which has the register of
 * residents and the most tickets. */
void street_name_station(size_t i, char out[KIOSK_ID_SIZE]);
/* Adds or renews the staff account with the id, station and role of `member`; a community worker
 * also gets the station's area (grid). The PIN is hashed cheaply, so the hub would not accept it at
 * a sign-in. */
void street_hire(struct store *store, const struct env *env, struct member *member,
                 struct member_keys *keys);

#endif
