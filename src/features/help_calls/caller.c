#include "features/help_calls/caller.h"

#include "base/str.h"
#include "core/store/body.h"
#include "core/store/envelopes/open_envelope.h"
#include "core/store/internal.h"

/* Returns the row of the call's op, or 0. */
static int64_t find_envelope(struct store *store, const char *call, const char *station)
{
    struct op_id id;
    if (!hex_decode(call, id.bytes, sizeof id.bytes)) {
        return 0;
    }
    return db_int(store->db, 0,
                  "SELECT o.n FROM call c JOIN kiosk k ON k.id = c.kiosk JOIN op o ON o.id = c.id"
                  " JOIN envelope e ON e.op = o.n WHERE c.id = ?1 AND c.closed_at IS NULL"
                  " AND (?2 = '' OR k.station = ?2) AND e.box IS NOT NULL",
                  "bs", id.bytes, sizeof id.bytes, station);
}

bool caller_has_phone(struct store *store, const char *call, const char *station)
{
    return find_envelope(store, call, station) != 0;
}

bool caller_read_phone(struct store *store, const struct hub_keys *keys, const char *call,
                       const char *station, char out[PHONE_SIZE])
{
    int64_t op = find_envelope(store, call, station);
    json_auto_t *person = op != 0 ? envelope_open(store, keys, op, nullptr) : nullptr;
    return person != nullptr && str_copy(out, PHONE_SIZE, row_text(person, "phone"));
}
