#include "kiosk/data_dir.h"
#include "base/crash.h"
#include "service/registry/features.h"

#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/lock.h"
#include "base/str.h"
#include "core/content/load/content.h"
#include "core/crypto/ticket.h"
#include "core/fleet/enrol_code.h"
#include "core/store/ops/fleet.h"
#include "core/store/repair/examine.h"
#include "core/store/repair/repair.h"

#define LOG_MODULE "data"
#include "base/log.h"

static void path_in(const char *dir, const char *name, char out[PATH_MAX])
{
    (void)snprintf(out, PATH_MAX, "%s/%s", dir, name);
}

static bool is_there(const char *path)
{
    struct stat info;
    return stat(path, &info) == 0;
}

/* Data made alone stay alone, and the reverse. */
static enum status check_kind(const char *dir, bool is_alone, char *why, size_t why_size)
{
    char other[PATH_MAX];
    path_in(dir, is_alone ? "kiosk.db" : "yizhan.db", other);
    if (!is_there(other)) {
        return OK;
    }
    if (is_alone) {
        snprintf(
            why, why_size,
            "%s belongs to a kiosk that uses a hub; add --hub, or choose another --data to run "
            "stand-alone",
            dir);
    } else {
        snprintf(why, why_size,
                 "%s belongs to a stand-alone kiosk, which cannot join a hub; choose another "
                 "--data",
                 dir);
    }
    return ERR_CONFLICT;
}

static enum status open_data(const char *dir, int *lock, char *why, size_t why_size)
{
    char path[PATH_MAX];
    if (mkdir(dir, 0700) != 0 && errno != EEXIST) {
        snprintf(why, why_size, "--data %s cannot be created: %s", dir, strerror(errno));
        return ERR_IO;
    }
    path_in(dir, "lock", path);
    enum status status = lock_take(path, lock);
    if (status == ERR_BUSY) {
        snprintf(why, why_size, "another yizhan-kiosk is already running on --data %s", dir);
    } else if (status != OK) {
        snprintf(why, why_size, "--data %s cannot be written to", dir);
    }
    return status;
}

static enum status open_key(const char *dir, const struct env *env, struct kiosk_keys *out,
                            char *why, size_t why_size)
{
    char path[PATH_MAX];
    path_in(dir, "kiosk.key", path);
    enum status status = kiosk_keys_load(path, out);
    if (status == ERR_NOT_FOUND) {
        kiosk_keys_make(env, out);
        status = kiosk_keys_save(path, out);
    }
    if (status != OK) {
        snprintf(why, why_size, "%s: %s", path, status_text(status));
    }
    return status;
}

static void take_content(const char *dir, const struct env *env, struct kiosk_data *data)
{
    struct content_report report = {0};
    const struct content_row *rows = NULL;
    size_t n = 0;
    char why[256] = "";
    day_number today = day_of_instant(env->wall(env->ctx));
    enum status status =
        content_read(mechanisms, dir, today, &data->content_arena, &report, &rows, &n);
    if (status == OK) {
        status = catalogue_load(mechanisms, rows, n, 0, &data->content_arena, &data->content, why,
                                sizeof why);
    }
    data->has_content = status == OK;
    data->content.plans_len = 0; /* their pictures come from the hub */
    if (status != OK) {
        LOG_WARN("--content %s is ignored: it has %zu errors; yizhanctl check lists them", dir,
                 report.errors);
    }
}

/* ---- alone ---- */

static enum status enroll_itself(struct kiosk_data *data, const char *station,
                                 const struct env *env)
{
    char kiosk[META_VALUE_MAX];
    if (store_meta_get(data->writer, "kiosk", kiosk, sizeof kiosk)) {
        return OK;
    }
    enum status status =
        fleet_enroll_key(data->writer, station, data->keys.sign_public, env->wall(env->ctx), kiosk);
    if (status == OK) {
        status = store_meta_set(data->writer, "kiosk", kiosk);
    }
    if (status == OK) {
        status = store_meta_set(data->writer, "station", station);
    }
    return status;
}

/* The database is left as it is and is not held open, so that yizhanctl restore can replace it. */
static enum status wait_for_restore(const char *db, const struct env *env, struct kiosk_data *data,
                                    char *why, size_t why_size)
{
    char reason[DAMAGE_REASON_SIZE] = "";
    struct store_options empty = {
        .mechanisms = mechanisms, .path = ":memory:", .role = STORE_KIOSK, .env = env};
    (void)damage_read(db, reason);
    LOG_ERR("%s is damaged (%s); restore the newest backup with yizhanctl restore BACKUP --db %s "
            "--key KEY, where KEY is the file hub.key beside it",
            db, reason, db);
    hub_data_close(&data->hub_data);
    data->is_alone = data->needs_restore = true;
    enum status status = store_open(&empty, &data->hub_data.store, why, why_size);
    if (status == OK) {
        status = store_open(&empty, &data->hub_data.reader, why, why_size);
    }
    data->writer = data->hub_data.store;
    data->reader = data->hub_data.reader;
    return status;
}

/* The key is written after the database, so a key alone means that the database was lost. */
static bool is_lost(const char *db, const char *key)
{
    struct stat info;
    return (stat(db, &info) != 0 || info.st_size == 0) && is_there(key);
}

static enum status open_alone(const struct kiosk_options *options, const struct env *env,
                              struct kiosk_data *data, char *why, size_t why_size)
{
    char db[PATH_MAX], key[PATH_MAX], reason[DAMAGE_REASON_SIZE];
    path_in(options->data, "yizhan.db", db);
    path_in(options->data, "hub.key", key);
    if (is_lost(db, key)) {
        damage_note(db, "it is missing or empty; to start without data, move hub.key away");
        return wait_for_restore(db, env, data, why, why_size);
    }
    /* Every connection parses the whole schema, so the writer waits for the first screen. */
    if (hub_data_open_reader(db, env, &data->hub_data)) {
        data->is_alone = true;
        data->reader = data->hub_data.reader;
        return OK;
    }
    enum status status = hub_data_open(db, key, env, &data->hub_data, why, why_size);
    /* Somebody may have put a good copy in its place by hand. */
    if (status == OK && damage_is_noted(db)) {
        status = examine_and_note(data->hub_data.reader, reason);
    }
    if (status != OK && damage_is_noted(db)) {
        return wait_for_restore(db, env, data, why, why_size);
    }
    if (status != OK) {
        return status;
    }
    data->is_alone = true;
    data->writer = data->hub_data.store;
    data->reader = data->hub_data.reader;
    /* The first start has nothing to show before this; later ones have. */
    return hub_data_is_empty(&data->hub_data) ? kiosk_data_settle(options, env, data, why, why_size)
                                              : OK;
}

static enum status settle_alone(const struct kiosk_options *options, const struct env *env,
                                struct kiosk_data *data, char *why, size_t why_size)
{
    char db[PATH_MAX], key[PATH_MAX];
    path_in(options->data, "yizhan.db", db);
    path_in(options->data, "hub.key", key);
    enum status status = data->writer != NULL
                             ? OK
                             : hub_data_open_rest(db, key, env, &data->hub_data, why, why_size);
    if (status == OK) {
        data->writer = data->hub_data.store;
        status = hub_data_content(&data->hub_data, options->content, db, env, why, why_size);
    }
    if (status == OK) {
        status = hub_open(data->writer, &data->hub_data.keys, env, public_url_none, &data->hub, why,
                          why_size);
    }
    if (status != OK) {
        return status;
    }
    status = enroll_itself(data, options->station, env);
    if (status != OK) {
        snprintf(why, why_size, "%s cannot be written: %s", db, status_text(status));
    }
    return status;
}

enum status kiosk_data_settle(const struct kiosk_options *options, const struct env *env,
                              struct kiosk_data *data, char *why, size_t why_size)
{
    if (data->is_alone) {
        return data->hub || data->needs_restore ? OK
                                                : settle_alone(options, env, data, why, why_size);
    }
    struct store_options store = kiosk_data_store(data, env);
    store.access = STORE_READ_WRITE;
    store.leaves_log = true;
    enum status status = store_open(&store, &data->linked, why, why_size);
    if (status == OK) {
        spare_attach(data->spare, data->linked);
    }
    return status;
}

/* ---- with a hub ---- */

static enum status open_replica(const struct kiosk_options *options, const struct env *env,
                                struct kiosk_data *data, char *why, size_t why_size)
{
    char db[PATH_MAX];
    path_in(options->data, "kiosk.db", db);
    struct store_options store = {.mechanisms = mechanisms,
                                  .path = db,
                                  .role = STORE_KIOSK,
                                  .access = STORE_READ_WRITE,
                                  .notes_damage = true,
                                  .env = env};
    enum status status = repair_open_store(&store, data->keys.sign_public, &data->writer,
                                           &data->spare, why, why_size);
    store.leaves_log = true;
    store.access = STORE_READ_ONLY;
    if (status == OK) {
        status = store_open(&store, &data->reader, why, why_size);
    }
    return status;
}

/* Until a terminal has something to enrol with, no hub can know its key. It makes another at each
 * start, so that machines from one disk image do not share it. */
static enum status renew_key(const struct kiosk_options *options, const struct env *env,
                             struct kiosk_data *data, char *why, size_t why_size)
{
    char path[PATH_MAX];
    struct enrol_code code;
    if (options->enroll != NULL || enrol_code_read(options->data, &code) ||
        !store_meta_is_absent(data->reader, "kiosk")) {
        return OK;
    }
    path_in(options->data, "kiosk.key", path);
    kiosk_keys_make(env, &data->keys);
    enum status status = kiosk_keys_save(path, &data->keys);
    if (status != OK) {
        snprintf(why, why_size, "%s: %s", path, status_text(status));
    }
    return status;
}

void kiosk_data_name_crash_file(const struct kiosk_options *options, char out[PATH_MAX])
{
    (void)snprintf(out, PATH_MAX, "%s/%s" CRASH_ENDING, options->data,
                   options->hub == NULL ? "yizhan.db" : "kiosk.db");
}

/* Earlier releases kept a search index in a file; they make it again if they miss it. */
static void remove_old_index(const char *dir)
{
    static const char *const names[] = {"search.db", "search.db-wal", "search.db-shm"};
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        char path[PATH_MAX];
        path_in(dir, names[i], path);
        (void)unlink(path);
    }
}

enum status kiosk_data_open(const struct kiosk_options *options, const struct env *env,
                            struct kiosk_data *out, char *why, size_t why_size)
{
    struct kiosk_data data = {.lock = -1, .hub_data = {.lock = -1}};
    bool is_alone = options->hub == NULL;
    enum status status = open_data(options->data, &data.lock, why, why_size);
    if (status == OK) {
        status = check_kind(options->data, is_alone, why, why_size);
    }
    if (status == OK) {
        status = open_key(options->data, env, &data.keys, why, why_size);
    }
    if (status == OK) {
        status = is_alone ? open_alone(options, env, &data, why, why_size)
                          : open_replica(options, env, &data, why, why_size);
    }
    if (status == OK && !is_alone) {
        status = renew_key(options, env, &data, why, why_size);
    }
    if (status != OK) {
        kiosk_data_close(&data);
        return status;
    }
    bool is_in_force = false;
    (void)kiosk_data_catalogue(&data, &is_in_force);
    /* Without a station there is nothing of it to show. */
    if ((!is_alone || data.needs_restore) && !is_in_force && options->station[0] != '\0') {
        take_content(options->content, env, &data);
    }
    *out = data;
    path_in(options->data, is_alone ? "yizhan.db" : "kiosk.db", out->db);
    remove_old_index(options->data);
    return OK;
}

bool kiosk_data_needs_restart(const struct kiosk_data *data)
{
    struct stat info;
    bool is_on_disk = stat(data->db, &info) == 0 && info.st_size > 0;
    bool is_sound = is_on_disk && !damage_is_noted(data->db);
    return data->needs_restore ? is_sound : !is_sound;
}

struct store_options kiosk_data_store(const struct kiosk_data *data, const struct env *env)
{
    return (struct store_options){.mechanisms = mechanisms,
                                  .path = data->db,
                                  .role = data->is_alone ? STORE_HUB : STORE_KIOSK,
                                  .access = STORE_READ_ONLY,
                                  .notes_damage = true,
                                  .env = env};
}

void kiosk_data_close(struct kiosk_data *data)
{
    if (data->is_alone) {
        if (data->hub) {
            hub_close(data->hub);
        }
        hub_data_close(&data->hub_data);
    } else {
        store_close(data->reader);
        store_close(data->linked);
        store_close(data->writer);
        spare_close(data->spare);
    }
    keys_wipe(&data->keys, sizeof data->keys);
    arena_fini(&data->content_arena);
    lock_release(data->lock);
    *data = (struct kiosk_data){.lock = -1, .hub_data = {.lock = -1}};
}

const struct catalogue *kiosk_data_catalogue(struct kiosk_data *data, bool *is_in_force)
{
    const struct catalogue *catalogue = store_catalogue(data->reader);
    *is_in_force = catalogue && catalogue->revision > 0;
    if (*is_in_force) {
        return catalogue;
    }
    return data->has_content ? &data->content : NULL;
}

bool kiosk_data_has_other(struct kiosk_data *data, int64_t revision, int64_t edition)
{
    char text[META_VALUE_MAX];
    int64_t in_force = 0;
    return store_setting_get(data->reader, "revision", text, sizeof text) &&
           str_to_int(text, 1, INT64_MAX, &in_force) &&
           (in_force != revision || store_edition(data->reader) != edition);
}
