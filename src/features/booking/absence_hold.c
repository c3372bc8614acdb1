#include "features/booking/absence_hold.h"

#include "base/scope.h"
#include "base/str.h"
#include "core/store/records/retired.h"
#include "features/booking/places.h"

#define META_WANTED_AT "contacts_wanted_at"
#define MISSED_AFTER                                                                               \
    " AND b.state = 'missed' AND EXISTS (SELECT 1 FROM ticket_event e WHERE e.ticket = b.ticket"   \
    " AND e.kind = 'miss' AND e.at > ?2)"

instant absence_find_heard_at(struct store *store, const char *station, instant now)
{
    char own[META_VALUE_MAX];
    if (!store_meta_get(store, "kiosk", own, sizeof own)) {
        /* Only the database of a kiosk that is its own hub has a kiosk id. The query below skips
         * that kiosk, because it never syncs. On an ordinary hub, "" skips none. */
        own[0] = '\0';
    }
    instant synced_at = db_int(store->db, now,
                               "SELECT last_contact FROM kiosk WHERE (?1 = '' OR station = ?1)"
                               " AND state = 'active' AND id <> ?2 AND last_contact > ?3"
                               " ORDER BY last_contact LIMIT 1",
                               "ssi", station, own, now - KIOSK_IN_USE_S);
    return synced_at < now ? synced_at : now;
}

instant absence_find_synced_at(struct store *store, const char *session, instant now)
{
    SCOPED_ARENA arena = {};
    struct session_ref ref;
    const struct series *series = session_id_parse(session, &ref)
                                      ? retired_find_bookable(store, ref.bookable, &arena)
                                      : nullptr;
    return absence_find_heard_at(store, series != nullptr ? series->station : "", now);
}

int32_t absence_count_held(struct store *store, const char *session, instant now)
{
    if (db_int(store->db, 0,
               "SELECT 1 FROM booking WHERE session = ?1 AND state = 'missed' LIMIT 1", "s",
               session) == 0) {
        return 0;
    }
    return (int32_t)db_int(
        store->db, 0,
        "SELECT coalesce(sum(b.seats), 0) FROM booking b WHERE b.session = ?1" MISSED_AFTER, "si",
        session, absence_find_synced_at(store, session, now));
}

bool absence_is_held(struct store *store, const char *ticket, const char *session, instant now)
{
    return db_int(store->db, 0, "SELECT 1 FROM booking b WHERE b.ticket = ?1" MISSED_AFTER, "si",
                  ticket, absence_find_synced_at(store, session, now)) != 0;
}

void absence_want_contacts(struct store *store, instant now)
{
    store_meta_int_set(store, META_WANTED_AT, now);
}

bool absence_wants_contact(struct store *store, instant recorded_at, instant now)
{
    if (recorded_at >= now) {
        return false;
    }
    instant wanted_at = store_meta_int(store, META_WANTED_AT, 0);
    return wanted_at > recorded_at && wanted_at <= now;
}
