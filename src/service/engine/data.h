/* What a hub has on disk, opened in order: the lock that keeps a second hub and a restore away, the
 * database, its key file, the content. Each failure is one sentence for the operator. */
#ifndef SERVICE_ENGINE_DATA_H
#define SERVICE_ENGINE_DATA_H

#include <stdbool.h>
#include <stddef.h>

#include "base/env.h"
#include "base/status.h"
#include "core/crypto/keys.h"
#include "core/store/store.h"

struct hub_data {
    int lock;            /* PATH.lock; -1: not taken */
    struct lease *lease; /* NULL on SQLite */
    struct store *store;
    struct store *reader; /* for pages, read only */
    struct hub_keys keys;
};

/* key_path NULL: PATH.key. env outlives the data. */
enum status hub_data_open(const char *db_path, const char *key_path, const struct env *env,
                          struct hub_data *out, char *why, size_t why_size) MUST_CHECK;
/* The same on PostgreSQL, where the lease takes the lock's place. It outlives the data. */
enum status hub_data_open_leased(const char *db_path, const char *key_path, struct lease *lease,
                                 const struct env *env, struct hub_data *out, char *why,
                                 size_t why_size) MUST_CHECK;
/* hub_data_open in two steps, for a kiosk that shows its first screen in between. The first opens
 * only the reader. It returns false, with nothing open, unless the database is sound, has the
 * latest format and has content. The caller closes the data even if the second step fails. */
bool hub_data_open_reader(const char *db_path, const struct env *env, struct hub_data *out);
enum status hub_data_open_rest(const char *db_path, const char *key_path, const struct env *env,
                               struct hub_data *data, char *why, size_t why_size) MUST_CHECK;
/* Checks the format and the key file, so that a standby does not fail only when it is needed. */
enum status hub_data_check_standby(const char *db_path, const char *key_path, const struct env *env,
                                   char *why, size_t why_size) MUST_CHECK;
/* Wipes the keys; the last to close the database leaves no log behind. */
void hub_data_close(struct hub_data *data);

/* True while nothing was ever loaded. */
bool hub_data_is_empty(struct hub_data *data);
/* With an empty database the directory becomes the first revision; its mistakes are printed on
 * stderr and make this fail. Later a difference is only reported: yizhanctl load applies it. */
enum status hub_data_content(struct hub_data *data, const char *content_dir, const char *db_path,
                             const struct env *env, char *why, size_t why_size) MUST_CHECK;
/* False if the hub is to run without that directory: it is NULL, or it is empty and the database
 * has content or a staff account, as after `yizhanctl setup`. */
bool hub_data_wants_content(struct hub_data *data, const char *content_dir);

#endif
