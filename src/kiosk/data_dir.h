/* What a terminal has on disk, opened in order: the lock that keeps a second process away, its key,
 * its database with one connection per thread. With a hub that is DATA/kiosk.db, a replica; alone
 * it is DATA/yizhan.db, the central database itself with DATA/hub.key beside it. Data made one way
 * is never used the other way. */
#ifndef KIOSK_DATA_DIR_H
#define KIOSK_DATA_DIR_H

#include <limits.h>

#include "base/arena.h"
#include "core/content/catalogue/catalogue.h"
#include "core/crypto/keys.h"
#include "core/store/database/spare.h"
#include "core/store/store.h"
#include "kiosk/options.h"
#include "service/engine/data.h"
#include "service/engine/step.h"

struct kiosk_data {
    int lock; /* -1: not taken */
    char db[PATH_MAX];
    struct kiosk_keys keys;
    struct store *reader; /* the main thread's */
    struct store *writer; /* the worker's */
    struct store *linked; /* the link's; NULL when alone */
    struct spare *spare;  /* NULL when alone */
    /* alone: */
    bool is_alone;
    bool
        needs_restore; /* the database is damaged and closed; the stores are empty ones in memory */
    struct hub_data hub_data;
    struct hub *hub;
    /* with a hub: --content, shown until the hub's is there */
    struct arena content_arena;
    struct catalogue content;
    bool has_content;
};

/* The file of crash reports, where yizhanctl also looks for that of a stand-alone kiosk. */
void kiosk_data_name_crash_file(const struct kiosk_options *options, char out[PATH_MAX]);

/* Opens what the first screen needs; it may run on any thread. env outlives the data. On failure
 * `why` has one sentence for the operator. */
enum status kiosk_data_open(const struct kiosk_options *options, const struct env *env,
                            struct kiosk_data *out, char *why, size_t why_size) MUST_CHECK;
/* The rest, which can wait until the first screen is shown: the link's connection, or alone the
 * writer, the hub's part and whether --content differs from what is in force. Call it once, before
 * the other threads start. */
enum status kiosk_data_settle(const struct kiosk_options *options, const struct env *env,
                              struct kiosk_data *data, char *why, size_t why_size) MUST_CHECK;
void kiosk_data_close(struct kiosk_data *data);
/* Whether the kiosk must start again: damage has been found since it started, or the damaged
 * database of a stand-alone kiosk has been restored. */
bool kiosk_data_needs_restart(const struct kiosk_data *data);
/* For one more reader of the database. */
struct store_options kiosk_data_store(const struct kiosk_data *data, const struct env *env);

/* The catalogue in force, or --content's before the first sync; NULL when there is none. Main
 * thread; holds until the next call. *is_in_force: it is the database's. */
const struct catalogue *kiosk_data_catalogue(struct kiosk_data *data, bool *is_in_force);
/* Whether there is other content in force than this; what holds goes on holding. */
bool kiosk_data_has_other(struct kiosk_data *data, int64_t revision, int64_t edition);

#endif
