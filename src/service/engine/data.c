#include "service/engine/data.h"
#include "service/registry/features.h"

#include <dirent.h>
#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/lock.h"
#include "core/content/load/content.h"
#include "core/domain/calendar.h"
#include "core/staff/member.h"
#include "core/store/database/store_postgres.h"
#include "core/store/disk/damage.h"
#include "core/store/disk/location.h"
#include "core/store/ops/fleet.h"
#include "core/store/revision.h"
#include "features/notifications/failover.h"
#include "service/sync/identity.h"

#define LOG_MODULE "hub"
#include "base/log.h"

static enum status take_lock(const char *db_path, int *out, char *why, size_t why_size)
{
    char path[PATH_MAX];
    snprintf(path, sizeof path, "%s.lock", db_path);
    enum status status = lock_take(path, out);
    if (status == ERR_BUSY) {
        snprintf(why, why_size, "another hub is running on %s, or the database is being restored",
                 db_path);
    } else if (status != OK) {
        snprintf(why, why_size,
                 "%s cannot be written; check that its folder exists and that this user "
                 "may write to it",
                 path);
    }
    return status;
}

/* Within a transaction, so that a yizhanctl at the same moment does not make other keys. */
static enum status open_keys(struct store *store, const char *key_path, const struct env *env,
                             struct hub_keys *out, char *why, size_t why_size)
{
    enum status status = store_begin(store);
    if (status != OK) {
        snprintf(why, why_size, "the database cannot be written: %s", status_text(status));
        return status;
    }
    status = identity_open(store, key_path, env, out, why, why_size);
    if (status != OK) {
        store_rollback(store);
        return status;
    }
    status = store_commit(store);
    if (status != OK) {
        snprintf(why, why_size, "the database cannot be written: %s", status_text(status));
    }
    return status;
}

/* A failover may have lost enrolments, whose kiosk numbers must not be given out again. */
static enum status begin_leading(struct store *store, const struct env *env, char *why,
                                 size_t why_size)
{
    enum status status = store_begin(store);
    if (status == OK) {
        store_postgres_grant_reports(store_db(store));
        if (store_postgres_note_server(store_db(store))) {
            LOG_WARN(
                "the database has failed over; if that was to an asynchronous standby, kiosks "
                "resend their last changes, but those made by phone or on the web may be lost");
            notification_note_failover(store, env->wall(env->ctx));
            status = fleet_begin_at(store, fleet_next_free(store));
        }
        if (status == OK) {
            status = store_commit(store);
        } else {
            store_rollback(store);
        }
    }
    if (status != OK) {
        snprintf(why, why_size, "the database cannot be written: %s", status_text(status));
    }
    return status;
}

enum status hub_data_check_standby(const char *db_path, const char *key_path, const struct env *env,
                                   char *why, size_t why_size)
{
    char beside[PATH_MAX], recorded[META_VALUE_MAX];
    struct hub_data data = {.lock = -1};
    struct store_options options = {.mechanisms = mechanisms,
                                    .path = db_path,
                                    .role = STORE_HUB,
                                    .access = STORE_READ_ONLY,
                                    .env = env,
                                    .older = STORE_OLDER_STAYS};
    location_name_file(beside, db_path, ".key");
    enum status status = store_open(&options, &data.store, why, why_size);
    if (status == ERR_NOT_FOUND) {
        return OK; /* The leader is creating the tables just now. */
    }
    if (status == OK && store_meta_get(data.store, "hub_key", recorded, sizeof recorded)) {
        status = identity_open(data.store, key_path != NULL ? key_path : beside, env, &data.keys,
                               why, why_size);
    }
    hub_data_close(&data);
    return status;
}

enum status hub_data_open(const char *db_path, const char *key_path, const struct env *env,
                          struct hub_data *out, char *why, size_t why_size)
{
    return hub_data_open_leased(db_path, key_path, NULL, env, out, why, why_size);
}

static struct store_options describe_store(const char *db_path, enum store_access access,
                                           struct lease *lease, const struct env *env)
{
    return (struct store_options){.mechanisms = mechanisms,
                                  .path = db_path,
                                  .role = STORE_HUB,
                                  .access = access,
                                  .env = env,
                                  .notes_damage = true,
                                  .is_locked = true,
                                  .lease = lease};
}

bool hub_data_open_reader(const char *db_path, const struct env *env, struct hub_data *out)
{
    char why[256];
    struct store_options options = describe_store(db_path, STORE_READ_ONLY, NULL, env);
    *out = (struct hub_data){.lock = -1};
    bool is_open = access(db_path, F_OK) == 0 && !damage_is_noted(db_path) &&
                   take_lock(db_path, &out->lock, why, sizeof why) == OK &&
                   store_open(&options, &out->reader, why, sizeof why) == OK &&
                   revision_in_force(out->reader) > 0;
    if (!is_open) {
        hub_data_close(out);
    }
    return is_open;
}

enum status hub_data_open_rest(const char *db_path, const char *key_path, const struct env *env,
                               struct hub_data *data, char *why, size_t why_size)
{
    char beside[PATH_MAX], reason[DAMAGE_REASON_SIZE];
    struct store_options options = describe_store(db_path, STORE_READ_WRITE, data->lease, env);
    location_name_file(beside, db_path, ".key");
    key_path = key_path != NULL ? key_path : beside;
    /* A hub that has keys has had data. An empty database is then a wrong one, or awaits a restore.
     */
    options.must_exist = access(key_path, F_OK) == 0;
    enum status status = data->lease != NULL || data->lock >= 0
                             ? OK
                             : take_lock(db_path, &data->lock, why, why_size);
    if (status == OK) {
        status = store_open(&options, &data->store, why, why_size);
    }
    if (status == OK) {
        status = open_keys(data->store, key_path, env, &data->keys, why, why_size);
    }
    if (status == OK && data->reader == NULL) {
        options.access = STORE_READ_ONLY;
        status = store_open(&options, &data->reader, why, why_size);
    }
    if (status == OK && data->lease != NULL) {
        status = begin_leading(data->store, env, why, why_size);
    }
    if (status == ERR_PARSE && damage_read(db_path, reason)) {
        damage_advise(db_path, reason, why, why_size);
    }
    return status;
}

enum status hub_data_open_leased(const char *db_path, const char *key_path, struct lease *lease,
                                 const struct env *env, struct hub_data *out, char *why,
                                 size_t why_size)
{
    struct hub_data data = {.lock = -1, .lease = lease};
    enum status status = hub_data_open_rest(db_path, key_path, env, &data, why, why_size);
    if (status != OK) {
        hub_data_close(&data);
        return status;
    }
    *out = data;
    return OK;
}

void hub_data_close(struct hub_data *data)
{
    keys_wipe(&data->keys, sizeof data->keys);
    store_close(data->reader);
    store_close(data->store);
    lock_release(data->lock);
    *data = (struct hub_data){.lock = -1};
}

static void print_errors(struct arena *arena, const struct content_report *report)
{
    for (size_t i = 0; i < report->notes_len; i++) {
        if (report->notes[i].severity == CONTENT_ERROR) {
            fprintf(stderr, "%s\n", content_note_line(arena, &report->notes[i]));
        }
    }
}

bool hub_data_is_empty(struct hub_data *data)
{
    return revision_in_force(data->store) == 0;
}

static bool is_empty_folder(const char *path)
{
    DIR *dir = opendir(path);
    if (dir == NULL) {
        return false;
    }
    const struct dirent *entry = readdir(dir);
    while (entry != NULL && entry->d_name[0] == '.') {
        entry = readdir(dir);
    }
    bool is_empty = entry == NULL;
    closedir(dir);
    return is_empty;
}

bool hub_data_wants_content(struct hub_data *data, const char *content_dir)
{
    bool has_content = !hub_data_is_empty(data);
    if (content_dir != NULL && (!is_empty_folder(content_dir) ||
                                (!has_content && member_list(data->store, "", NULL, 0) == 0))) {
        return true;
    }
    if (!has_content) {
        LOG_INFO("there is no station yet; a manager starts one on the staff web page, with the "
                 "badge from yizhanctl setup");
    }
    return false;
}

enum status hub_data_content(struct hub_data *data, const char *content_dir, const char *db_path,
                             const struct env *env, char *why, size_t why_size)
{
    struct arena arena = {0};
    struct content_report report = {0};
    const struct content_row *rows = NULL;
    size_t rows_len = 0;
    int64_t revision = revision_in_force(data->store);
    day_number today = day_of_instant(env->wall(env->ctx));
    bool is_empty = revision == 0;
    struct content_source source = {.features = mechanisms,
                                    .dir = content_dir,
                                    .today = today,
                                    .lang = LANG_EN,
                                    .allows_any_session = !is_empty};
    enum status status = content_read_source(&source, &arena, &report, &rows, &rows_len);
    if (status != OK && is_empty) {
        print_errors(&arena, &report);
        snprintf(why, why_size,
                 "the content in %s cannot be loaded; fix the errors above and verify it with "
                 "yizhanctl check",
                 content_dir);
    } else if (status != OK) {
        LOG_WARN("the content in %s has %zu errors; revision %" PRId64
                 " stays current; yizhanctl check lists the errors",
                 content_dir, report.errors, revision);
        status = OK;
    } else if (is_empty) {
        status = revision_publish(data->store, rows, rows_len, NULL, &revision);
        if (status == OK) {
            LOG_INFO("the content in %s is revision %" PRId64 " now", content_dir, revision);
        } else {
            snprintf(why, why_size, "the content in %s cannot be stored: %s", content_dir,
                     status_text(status));
        }
    } else if (revision_compare(data->store, rows, rows_len, &revision) == REVISION_OTHER) {
        LOG_WARN("%s differs from the current revision %" PRId64
                 "; to apply it: yizhanctl load %s --db %s; to copy what staff published on screen "
                 "into the files: yizhanctl export",
                 content_dir, revision, content_dir, db_path);
    }
    arena_fini(&arena);
    return status;
}
