/* A source is a platform that pushes to the hub. Only the hub's operator adds and revokes one.
 *
 *   sensor_source  name format hash token [station]
 *   sensor_revoke  name
 *
 * The hub keeps only the hash of the secret in the source's address, and it keeps the token that
 * pushes are signed with. So neither the address nor the database alone can make a signed push.
 * Devices name their source, so they keep working when it is revoked and added again. */
#ifndef FEATURES_SENSORS_SOURCE_H
#define FEATURES_SENSORS_SOURCE_H

#include "core/store/store.h"
#include "features/sensors/push.h"

#define SENSOR_ROOT "/sensors/"

enum { SENSOR_NAME_SIZE = 33, SENSOR_SECRET_SIZE = 33, SENSOR_HASH_SIZE = 2 * HASH_SIZE + 1 };

struct sensor_source {
    char name[SENSOR_NAME_SIZE];
    enum sensor_format format;
    char token[SENSOR_SECRET_SIZE];
    char hash[SENSOR_HASH_SIZE]; /* the hash of the source's secret */
    char station[KIOSK_ID_SIZE]; /* "" if the operator named no station */
    instant revoked_at;          /* 0 while the source is in force */
};

bool sensor_source_is_name(const char *name);
void sensor_source_hash_secret(const struct env *env, const char *secret,
                               char out[SENSOR_HASH_SIZE]);
/* Finds a source (a platform that pushes sensor reports) by its name, even a revoked one. */
bool sensor_source_find(struct store *store, const char *name, struct sensor_source *out);
/* Finds the unrevoked source that has this secret. `secret` is untrusted input. */
bool sensor_source_find_presented(struct store *store, const char *secret,
                                  struct sensor_source *out);
/* Returns the station in charge of the source's devices that are not attached. That is the station
 * that the operator named, or else the one with the most of its devices, or else the first one with
 * a kiosk, or else the first one. The text belongs to the catalogue; "" if that has no station. */
const char *sensor_source_find_station(struct store *store, const struct catalogue *catalogue,
                                       const char *name);
/* Lists all sources by name, in the arena. */
size_t sensor_source_list(struct store *store, struct arena *arena, struct sensor_source **out);
/* Adds a source with the name, format and station of `source`, and fills in its token. The caller
 * shows `secret` once. ERR_CONFLICT: a source of this name is in force. */
enum status sensor_source_add(struct store *store, struct sensor_source *source,
                              char secret[SENSOR_SECRET_SIZE]) MUST_CHECK;
/* Revokes a source. Returns ERR_CONFLICT if no source of this name is in force. */
enum status sensor_source_revoke(struct store *store, const char *name) MUST_CHECK;

#endif
