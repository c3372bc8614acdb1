#include "core/staff/linked_phone.h"

#include <string.h>

#include "base/str.h"
#include "core/staff/administration.h"
#include "core/staff/member.h"
#include "core/store/internal.h"
#include "lib/db/columns.h"

#define LINKED_COLUMNS(FIRST, NEXT)                                                                \
    FIRST(LINKED_COLUMN_ID, "p.id")                                                                \
    NEXT(LINKED_COLUMN_MEMBER, "p.member")                                                         \
    NEXT(LINKED_COLUMN_BOX, "p.box")                                                               \
    NEXT(LINKED_COLUMN_KIND, "p.kind")                                                             \
    NEXT(LINKED_COLUMN_LINKED_AT, "p.linked_at")                                                   \
    NEXT(LINKED_COLUMN_USED_AT, "p.used_at")                                                       \
    NEXT(LINKED_COLUMN_WRONG_PINS, "p.wrong_pins")
enum { COLUMNS_NUMBERED(LINKED_COLUMNS) };
#define SELECT_LINKED_COLUMNS "SELECT " COLUMNS_SQL(LINKED_COLUMNS)

#define LINKED_PHONES                                                                              \
    SELECT_LINKED_COLUMNS " FROM linked_phone p JOIN member m ON m.id = p.member"                  \
                          " WHERE m.is_active = 1 AND m.sign_key = p.sign_key"

static void read_row(struct query *query, struct linked_phone *out)
{
    size_t len = 0;
    const void *box = query_blob(query, LINKED_COLUMN_BOX, &len);
    *out = (struct linked_phone){.linked_at = query_int(query, LINKED_COLUMN_LINKED_AT),
                                 .used_at = query_int(query, LINKED_COLUMN_USED_AT),
                                 .wrong_pins = (int)query_int(query, LINKED_COLUMN_WRONG_PINS)};
    str_copy(out->id, sizeof out->id, query_text(query, LINKED_COLUMN_ID));
    str_copy(out->member, sizeof out->member, query_text(query, LINKED_COLUMN_MEMBER));
    str_copy(out->kind, sizeof out->kind, query_text(query, LINKED_COLUMN_KIND));
    if (len == sizeof out->box) {
        memcpy(out->box, box, len);
    }
}

bool linked_phone_find(struct store *store, const char *id, struct linked_phone *out)
{
    struct query *query = db_query(store->db, LINKED_PHONES " AND p.id = ?1", "s", id);
    if (!query_next(query)) {
        return false;
    }
    read_row(query, out);
    query_end(query);
    return true;
}

size_t linked_phone_list(struct store *store, const char *member,
                         struct linked_phone out[LINKED_PHONES_MAX])
{
    size_t n = 0;
    struct query *query = db_query(
        store->db, LINKED_PHONES " AND p.member = ?1 ORDER BY p.used_at DESC, p.id", "s", member);
    while (n < LINKED_PHONES_MAX && query_next(query)) {
        read_row(query, &out[n++]);
    }
    query_end(query);
    return n;
}

bool linked_phone_may_manage(const struct member *by, const struct member *owner)
{
    return (by->is_active && str_equal(by->id, owner->id)) || admin_may(by, owner->station);
}

void linked_phone_remove(struct store *store, const char *id)
{
    db_run(store->db, "DELETE FROM linked_phone WHERE id = ?1", "s", id);
}

bool linked_phone_unlink(struct store *store, const struct member *by, const char *id)
{
    struct linked_phone phone;
    struct member owner;
    if (!linked_phone_find(store, id, &phone) || !member_find_any(store, phone.member, &owner) ||
        !linked_phone_may_manage(by, &owner)) {
        return false;
    }
    linked_phone_remove(store, id);
    return true;
}

void linked_phone_add(struct store *store, const struct member *owner,
                      const struct linked_phone *phone)
{
    struct linked_phone known[LINKED_PHONES_MAX];
    if (linked_phone_list(store, owner->id, known) == LINKED_PHONES_MAX) {
        linked_phone_remove(store, known[LINKED_PHONES_MAX - 1].id);
    }
    db_run(store->db,
           "INSERT INTO linked_phone(id, member, sign_key, box, kind, linked_at, used_at,"
           " wrong_pins) VALUES(?1, ?2, ?3, ?4, ?5, ?6, ?6, 0)",
           "ssbbsi", phone->id, owner->id, owner->sign_public, sizeof owner->sign_public,
           phone->box, sizeof phone->box, phone->kind, phone->linked_at);
}

bool linked_phone_note_try(struct store *store, const char *id, bool is_right, instant now)
{
    struct linked_phone phone;
    if (!linked_phone_find(store, id, &phone)) {
        return false;
    }
    int64_t wrong_pins = is_right ? 0 : phone.wrong_pins + 1;
    if (wrong_pins >= LINKED_PHONE_TRIES) {
        linked_phone_remove(store, id);
        return false;
    }
    db_run(store->db, "UPDATE linked_phone SET wrong_pins = ?2, used_at = ?3 WHERE id = ?1", "sii",
           id, wrong_pins, is_right ? now : phone.used_at);
    return true;
}
