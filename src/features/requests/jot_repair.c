#include "features/requests/jot_repair.h"

#include <jansson.h>

#include "base/str.h"
#include "core/store/body.h"
#include "core/store/envelopes/open_envelope.h"
#include "core/store/internal.h"

/* The key in the table meta for the repair's progress: ops below the stored row are still to be
 * looked at. The migration to format 12 sets it. */
#define META_BELOW "jot_repair_below"

static int64_t find_next(struct store *store)
{
    return db_int(store->db, 0,
                  "SELECT r.op FROM request r JOIN op o ON o.n = r.op"
                  " JOIN envelope e ON e.op = r.op WHERE r.op < ?1 AND o.kiosk = 'hub'"
                  " AND o.kind = 'file' AND e.contact IS NOT NULL ORDER BY r.op DESC LIMIT 1",
                  "i", store_meta_int(store, META_BELOW, 0));
}

bool jot_repair_is_needed(struct store *store)
{
    return store_meta_int(store, META_BELOW, 0) > 0;
}

/* Reads the request's phone number. It stays empty if the envelope cannot be decrypted. */
static void read_phone(struct store *store, const struct hub_keys *keys, struct jot_repair *repair)
{
    json_auto_t *person = envelope_open(store, keys, repair->op, nullptr);
    (void)str_copy(repair->phone, sizeof repair->phone, row_text(person, "phone"));
}

void jot_repair_advance(struct store *store, const struct hub_keys *keys, struct jot_repair *repair)
{
    char salt[META_VALUE_MAX];
    if (repair->has_contact) { /* Stores the new key, unless the envelope was erased meanwhile. */
        db_run(store->db, "UPDATE envelope SET contact = ?2 WHERE op = ?1 AND contact IS NOT NULL",
               "ib", repair->op, repair->contact, sizeof repair->contact);
    }
    if (repair->op != 0) {
        store_meta_int_set(store, META_BELOW, repair->op);
    }
    keys_wipe(repair, sizeof *repair);
    repair->op = find_next(store);
    if (repair->op == 0) {
        store_meta_int_set(store, META_BELOW, 0);
    } else if (store_setting_get(store, "salt", salt, sizeof salt) &&
               hex_decode(salt, repair->salt, sizeof repair->salt)) {
        read_phone(store, keys, repair);
    }
}

enum status jot_repair_derive(struct jot_repair *repair, const struct contact_cost *cost)
{
    enum status status = contact_key(repair->phone, repair->salt, cost, repair->contact);
    repair->has_contact = status == OK;
    /* Without a valid phone number there is nothing to repair. */
    return status == ERR_PARSE ? OK : status;
}
