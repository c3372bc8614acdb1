#include "features/requests/no_number.h"

#include "core/store/internal.h"

/* A kiosk has one row in the table meta for each such request. */
#define META_PREFIX "'no_number/'"
#define META_KEY META_PREFIX " || ?1"

void no_number_note(struct store *store, const char *ticket, bool lacks_number)
{
    db_run(store->db,
           lacks_number ? "INSERT INTO meta(key, value) VALUES(" META_KEY
                          ", '1') ON CONFLICT(key) DO NOTHING"
                        : "DELETE FROM meta WHERE key = " META_KEY,
           "s", ticket);
}

bool no_number_is_noted(struct store *store, const char *ticket)
{
    return db_int(store->db, 0, "SELECT 1 FROM meta WHERE key = " META_KEY, "s", ticket) != 0;
}

void no_number_forget(struct store *store)
{
    db_run(store->db,
           "DELETE FROM meta WHERE substr(key, 1, length(" META_PREFIX ")) = " META_PREFIX
           " AND key NOT IN (SELECT " META_PREFIX " || ticket FROM request)",
           "");
}
