#include "core/fleet/manage.h"

#include <string.h>

#include "base/emoji.h"
#include "base/scope.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/fleet/level.h"
#include "core/fleet/name.h"
#include "core/store/internal.h"

/* ---- the list ---- */

/* the most faults listed for one kiosk; the 4 extra are for faults about a repair and a software
 * release */
constexpr int HEALTH_TROUBLES_MAX = TROUBLES_OF_ONE_MAX + 4;

static void add_trouble(void *ctx, const char *word, const char *tickets)
{
    struct kiosk_health *health = ctx;
    if (health->troubles_len < HEALTH_TROUBLES_MAX) {
        struct trouble *trouble = &health->troubles[health->troubles_len++];
        trouble->heard_at = health->status.last_contact;
        (void)str_copy(trouble->word, sizeof trouble->word, word);
        (void)str_copy(trouble->tickets, sizeof trouble->tickets, tickets);
    }
}

static void read_health(struct store *store, instant now, struct arena *arena,
                        struct kiosk_health *health)
{
    const char *words[TROUBLES_OF_ONE_MAX];
    const char *id = health->status.kiosk.id;
    health->has_vitals = vitals_read(store, id, &health->vitals);
    if (!health->status.kiosk.is_active) {
        return;
    }
    health->troubles = arena_array(arena, HEALTH_TROUBLES_MAX, sizeof *health->troubles);
    size_t n =
        troubles_of(&health->status, health->has_vitals ? &health->vitals : nullptr, now, words);
    for (size_t i = 0; i < n; i++) {
        add_trouble(health, words[i], "");
    }
    repair_each_trouble(store, id, now, add_trouble, health);
    if (level_is_outdated(store, id)) {
        add_trouble(health, TROUBLE_OUTDATED, "");
    }
}

size_t kiosk_list(struct store *store, const char *station, instant now, struct arena *arena,
                  struct kiosk_health **out)
{
    size_t n = 0;
    size_t room =
        (size_t)db_int(store->db, 0, "SELECT count(*) FROM kiosk WHERE station = ?1", "s", station);
    struct kiosk_health *all = arena_array(arena, room + 1, sizeof *all);
    struct query *query = db_query(store->db,
                                   "SELECT id, last_contact FROM kiosk WHERE station = ?1"
                                   " ORDER BY state <> 'active', number",
                                   "s", station);
    while (n < room && query_next(query)) {
        if (query_kiosk(store, query_text(query, 0), &all[n].status.kiosk)) {
            all[n].status.last_contact = query_int(query, 1);
            read_health(store, now, arena, &all[n++]);
        }
    }
    query_end(query);
    *out = all;
    return n;
}

int64_t kiosk_count_troubled(struct store *store, const char *station, instant now,
                             struct arena *arena)
{
    struct kiosk_health *all = nullptr;
    int64_t troubled = 0;
    for (size_t i = kiosk_list(store, station, now, arena, &all); i-- > 0;) {
        troubled += all[i].troubles_len > 0;
    }
    return troubled;
}

/* ---- changes ---- */

static enum admin_refusal check_kiosk(struct store *store, const struct member *by, const char *id,
                                      struct kiosk_row *out)
{
    if (!query_kiosk(store, id, out)) {
        return ADMIN_UNKNOWN;
    }
    if (!admin_may_now(store, by, out->station)) {
        return ADMIN_NO_RIGHT;
    }
    return out->is_active ? ADMIN_ALLOWED : ADMIN_ENDED;
}

/* Returns whether a kiosk may have this name. Screens and slips must be able to show it, and their
 * fonts have no emoji. */
static bool is_good_name(const char *name)
{
    size_t len = strlen(name), bytes = 0;
    if (len >= KIOSK_NAME_SIZE || !utf8_is_valid(name, len) ||
        utf8_count(name) > KIOSK_NAME_CHARACTERS) {
        return false;
    }
    for (size_t at = 0; at < len; at += bytes) {
        uint32_t point = utf8_next(name + at, len - at, &bytes);
        if (point < 0x20 || point == 0x7F || emoji_find_substitute(point) != nullptr) {
            return false;
        }
    }
    return true;
}

static bool is_name_taken(struct store *store, const struct kiosk_row *kiosk, const char *name)
{
    SCOPED_ARENA arena = {};
    bool is_taken = false;
    struct query *query = db_query(
        store->db, "SELECT id FROM kiosk WHERE station = ?1 AND id <> ?2 AND state = 'active'",
        "ss", kiosk->station, kiosk->id);
    while (query_next(query)) {
        for (enum lang lang = 0; lang < LANG_COUNT; lang++) {
            is_taken = is_taken || str_equal(kiosk_name(store, &arena, lang, query_text(query, 0)),
                                             kiosk_name_say(&arena, lang, kiosk->id, name));
        }
    }
    return is_taken;
}

enum admin_refusal kiosk_check_name(struct store *store, const struct member *by, const char *id,
                                    const char *name)
{
    struct kiosk_row kiosk;
    enum admin_refusal refusal = check_kiosk(store, by, id, &kiosk);
    if (refusal != ADMIN_ALLOWED) {
        return refusal;
    }
    if (!is_good_name(name)) {
        return ADMIN_BAD_NAME;
    }
    return is_name_taken(store, &kiosk, name) ? ADMIN_NAME_TAKEN : ADMIN_ALLOWED;
}

enum status kiosk_rename(struct store *store, const struct member *by, const char *id,
                         const char *name, enum admin_refusal *refusal)
{
    char before[KIOSK_NAME_SIZE];
    struct buf body = {};
    *refusal = kiosk_check_name(store, by, id, name);
    kiosk_name_read(store, id, before);
    if (*refusal != ADMIN_ALLOWED || str_equal(before, name)) {
        return db_status(store->db);
    }
    buf_puts(&body, "{\"kiosk\":");
    buf_put_json(&body, id);
    put_text(&body, "name", name);
    return admin_submit(store, by, OP_KIOSK_NAME, &body);
}

enum status kiosk_make_name_unique(struct store *store, const struct kiosk_row *kiosk)
{
    char given[KIOSK_NAME_SIZE];
    enum admin_refusal refusal = ADMIN_ALLOWED;
    kiosk_name_read(store, kiosk->id, given);
    if (!is_name_taken(store, kiosk, given)) {
        return db_status(store->db);
    }
    return kiosk_rename(store, nullptr, kiosk->id, is_name_taken(store, kiosk, "") ? kiosk->id : "",
                        &refusal);
}

enum status kiosk_retire(struct store *store, const struct member *by, const char *id,
                         enum admin_refusal *refusal)
{
    struct kiosk_row kiosk;
    struct buf body = {};
    *refusal = check_kiosk(store, by, id, &kiosk);
    if (*refusal != ADMIN_ALLOWED) {
        return db_status(store->db);
    }
    buf_puts(&body, "{\"kiosk\":");
    buf_put_json(&body, id);
    return admin_submit(store, by, OP_RETIRE, &body);
}

/* ---- tokens ---- */

static void hash_token(struct store *store, const struct enrol_token *token,
                       unsigned char out[HASH_SIZE])
{
    store->env->hash(store->env->ctx, token->secret, sizeof token->secret, out);
}

enum status kiosk_token_add(struct store *store, const struct member *by,
                            const struct enrol_token *token, enum admin_refusal *refusal)
{
    unsigned char hash[HASH_SIZE];
    hash_token(store, token, hash);
    /* An unknown station is refused only for staff. The operator (`by` is NULL) may enrol a kiosk
     * before the station's content is loaded. */
    if (!admin_may_now(store, by, token->station)) {
        *refusal = ADMIN_NO_RIGHT;
    } else if (by != nullptr && admin_station_is_unknown(store, token->station)) {
        *refusal = ADMIN_UNKNOWN_STATION;
    } else {
        *refusal = ADMIN_ALLOWED;
    }
    if (*refusal != ADMIN_ALLOWED ||
        db_int(store->db, 0, "SELECT 1 FROM enrolment WHERE secret_hash = ?1", "b", hash,
               sizeof hash) != 0) {
        return db_status(store->db);
    }
    enum status status = fleet_token_add(store, hash, token->station,
                                         store->env->wall(store->env->ctx) + KIOSK_TOKEN_S);
    if (status != OK || by == nullptr) {
        return status;
    }
    db_run(store->db, "UPDATE enrolment SET made_by = ?2 WHERE secret_hash = ?1", "bs", hash,
           sizeof hash, by->id);
    return db_status(store->db);
}

bool kiosk_token_is_open(struct store *store, const struct enrol_token *token, instant now,
                         char kiosk[KIOSK_ID_SIZE])
{
    unsigned char hash[HASH_SIZE];
    bool is_open = false;
    hash_token(store, token, hash);
    kiosk[0] = '\0';
    struct query *query =
        db_query(store->db, "SELECT kiosk, expires_at FROM enrolment WHERE secret_hash = ?1", "b",
                 hash, sizeof hash);
    if (query_next(query)) {
        (void)str_copy(kiosk, KIOSK_ID_SIZE, query_text(query, 0));
        is_open = kiosk[0] == '\0' && now <= query_int(query, 1);
        query_end(query);
    }
    return is_open;
}

int64_t kiosk_tokens_count_open(struct store *store, const char *station, instant now)
{
    return db_int(store->db, 0,
                  "SELECT count(*) FROM enrolment WHERE station = ?1 AND kiosk IS NULL"
                  " AND expires_at >= ?2",
                  "si", station, now);
}

enum status kiosk_tokens_end(struct store *store, const struct member *by, const char *station,
                             enum admin_refusal *refusal)
{
    *refusal = admin_may_now(store, by, station) ? ADMIN_ALLOWED : ADMIN_NO_RIGHT;
    if (*refusal == ADMIN_ALLOWED) {
        db_run(store->db,
               "UPDATE enrolment SET expires_at = 0 WHERE station = ?1 AND kiosk IS NULL", "s",
               station);
    }
    return db_status(store->db);
}
