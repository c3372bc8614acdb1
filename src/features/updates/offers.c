#include "features/updates/offers.h"

#include <inttypes.h>

#include "base/str.h"
#include "core/i18n/msg/devices.h"
#include "core/i18n/text.h"
#include "core/store/body.h"
#include "lib/db/columns.h"
#include "lib/db/db.h"

#define OFFER_COLUMNS(FIRST, NEXT)                                                                 \
    FIRST(OFFER_COLUMN_ID, "id")                                                                   \
    NEXT(OFFER_COLUMN_PLATFORM, "platform")                                                        \
    NEXT(OFFER_COLUMN_VERSION, "version")                                                          \
    NEXT(OFFER_COLUMN_SIZE, "size")                                                                \
    NEXT(OFFER_COLUMN_IS_FOR_ALL, "is_for_all")
enum { COLUMNS_NUMBERED(OFFER_COLUMNS) };

#define SELECT_OFFERS "SELECT " COLUMNS_SQL(OFFER_COLUMNS) " FROM update_offer"

static void delete_orphans(struct db *db)
{
    db_run(db, "DELETE FROM update_chunk WHERE offer NOT IN (SELECT id FROM update_offer)", "");
    db_run(db,
           "DELETE FROM update_first"
           " WHERE offer NOT IN (SELECT id FROM update_offer WHERE is_for_all = 0)",
           "");
}

void update_add(struct store *store, const struct update *update, const char *bytes)
{
    struct db *db = store_db(store);
    db_run(db, "DELETE FROM update_offer WHERE id = ?1 OR (platform = ?2 AND is_for_all = 0)", "ss",
           update->id, update->platform);
    delete_orphans(db);
    db_run(db,
           "INSERT INTO update_offer(id, platform, version, size, is_for_all)"
           " VALUES(?1, ?2, ?3, ?4, 0)",
           "sssi", update->id, update->platform, update->version, update->size);
    for (int64_t at = 0; at < update->size; at += UPDATE_CHUNK_BYTES) {
        int64_t left = update->size - at;
        db_run(db, "INSERT INTO update_chunk(offer, n, bytes) VALUES(?1, ?2, ?3)", "sib",
               update->id, at / UPDATE_CHUNK_BYTES, bytes + at,
               (size_t)(left < UPDATE_CHUNK_BYTES ? left : UPDATE_CHUNK_BYTES));
    }
}

void update_choose_first(struct store *store, const struct update *update, const char *kiosk)
{
    db_run(store_db(store),
           "INSERT INTO update_first(offer, kiosk) VALUES(?1, ?2) ON CONFLICT DO NOTHING", "ss",
           update->id, kiosk);
}

void update_release(struct store *store, const struct update *update)
{
    struct db *db = store_db(store);
    db_run(db, "DELETE FROM update_offer WHERE platform = ?1 AND id <> ?2", "ss", update->platform,
           update->id);
    db_run(db, "UPDATE update_offer SET is_for_all = 1 WHERE id = ?1", "s", update->id);
    delete_orphans(db);
}

void update_withdraw(struct store *store, const struct update *update)
{
    db_run(store_db(store), "DELETE FROM update_offer WHERE id = ?1", "s", update->id);
    delete_orphans(store_db(store));
}

static bool read_next(struct query *query, struct update *out)
{
    if (!query_next(query)) {
        return false;
    }
    *out = (struct update){.size = query_int(query, OFFER_COLUMN_SIZE),
                           .is_for_all = query_int(query, OFFER_COLUMN_IS_FOR_ALL) != 0};
    (void)str_copy(out->id, sizeof out->id, query_text(query, OFFER_COLUMN_ID));
    (void)str_copy(out->platform, sizeof out->platform, query_text(query, OFFER_COLUMN_PLATFORM));
    (void)str_copy(out->version, sizeof out->version, query_text(query, OFFER_COLUMN_VERSION));
    return true;
}

size_t update_list(struct store *store, struct arena *arena, struct update **out)
{
    struct db *db = store_db(store);
    size_t n = 0, room = (size_t)db_int(db, 0, "SELECT count(*) FROM update_offer", "");
    *out = arena_alloc(arena, (room + 1) * sizeof **out);
    struct query *query = db_query(db, SELECT_OFFERS " ORDER BY platform, is_for_all", "");
    while (n < room && read_next(query, &(*out)[n])) {
        n++;
    }
    query_end(query);
    return n;
}

bool update_find_for(struct store *store, const char *kiosk, const char *platform,
                     struct update *out)
{
    if (platform[0] == '\0') {
        return false;
    }
    struct query *query =
        db_query(store_db(store),
                 SELECT_OFFERS
                 " WHERE platform = ?1 AND (is_for_all = 1 OR EXISTS (SELECT 1 FROM update_first f"
                 " WHERE f.offer = update_offer.id AND f.kiosk = ?2)) ORDER BY is_for_all",
                 "ss", platform, kiosk);
    bool is_found = read_next(query, out);
    query_end(query);
    return is_found;
}

enum update_state update_find_state(const struct update *update, const struct vitals *vitals)
{
    return str_equal(update->id, vitals->update_id) ? vitals->update_state : UPDATE_OFFERED;
}

const char *update_describe_kiosk(struct store *store, struct arena *arena, enum lang lang,
                                  const char *kiosk, const struct vitals *vitals)
{
    struct update update;
    if (vitals->platform[0] == '\0') {
        bool is_any_offered = db_int(store_db(store), 0, "SELECT 1 FROM update_offer LIMIT 1", "");
        return is_any_offered ? text_get(lang, MSG_UPDATE_BY_HAND) : "";
    }
    if (!update_find_for(store, kiosk, vitals->platform, &update)) {
        return "";
    }
    const char *state = update_state_name(update_find_state(&update, vitals));
    return text_fmt(arena, lang, MSG_UPDATE_PROGRESS, update.version,
                    text_word(lang, "update_state", state));
}

void update_put_offer(struct store *store, const char *kiosk, const char *platform, struct buf *out)
{
    struct update update;
    if (update_find_for(store, kiosk, platform, &update)) {
        buf_printf(out, ",\"update\":{\"size\":%" PRId64, update.size);
        put_text(out, "id", update.id);
        put_text(out, "version", update.version);
        buf_putc(out, '}');
    }
}

void update_put_part(struct store *store, const struct json_t *question, struct buf *out)
{
    int64_t from = row_int(question, "from"), max = row_int(question, "max");
    size_t len = 0, skipped = (size_t)from % UPDATE_CHUNK_BYTES;
    struct query *query =
        db_query(store_db(store), "SELECT bytes FROM update_chunk WHERE offer = ?1 AND n = ?2",
                 "si", row_text(question, "id"), from / UPDATE_CHUNK_BYTES);
    const char *chunk = query_next(query) ? query_blob(query, 0, &len) : nullptr;
    buf_putc(out, '{');
    if (chunk != nullptr && from >= 0 && max > 0 && skipped < len) {
        len -= skipped;
        buf_puts(out, "\"bytes\":");
        buf_put_json_hex(out, chunk + skipped, (int64_t)len < max ? len : (size_t)max);
    }
    buf_putc(out, '}');
    query_end(query);
}
