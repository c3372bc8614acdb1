#include "features/requests/photos.h"

#include "base/str.h"
#include "core/crypto/personal.h"
#include "core/staff/right.h"
#include "core/store/internal.h"
#include "features/requests/attachments.h"

/* ---- reading ---- */

#define KEPT_PHOTOS                                                                                \
    "SELECT o.id, p.ticket, p.op, p.at FROM request_photo p JOIN op o ON o.n = p.op"               \
    " JOIN envelope e ON e.op = p.op WHERE length(e.box) > 0"

static void take_row(struct query *query, struct request_photo *out)
{
    size_t len = 0;
    const void *id = query_blob(query, 0, &len);
    hex_encode(id, len < OP_ID_SIZE ? len : OP_ID_SIZE, out->id);
    str_copy(out->ticket, sizeof out->ticket, query_text(query, 1));
    out->op = query_int(query, 2);
    out->at = query_int(query, 3);
}

size_t request_photos_list(struct store *store, const char *ticket, struct arena *arena,
                           struct request_photo **out)
{
    size_t n = 0;
    size_t room = (size_t)db_int(
        store->db, 0, "SELECT count(*) FROM request_photo WHERE ticket = ?1", "s", ticket);
    *out = arena_array(arena, room + 1, sizeof **out);
    struct query *query =
        db_query(store->db, KEPT_PHOTOS " AND p.ticket = ?1 ORDER BY p.op LIMIT ?2", "si", ticket,
                 (int64_t)room);
    while (query_next(query)) {
        take_row(query, &(*out)[n++]);
    }
    return n;
}

bool request_photo_find(struct store *store, const char *id, struct request_photo *out)
{
    struct op_id op;
    if (!hex_decode(id, op.bytes, sizeof op.bytes)) {
        return false;
    }
    struct query *query = db_query(store->db, KEPT_PHOTOS " AND o.id = ?1 AND p.ticket = o.ticket",
                                   "b", op.bytes, sizeof op.bytes);
    if (!query_next(query)) {
        return false;
    }
    take_row(query, out);
    query_end(query);
    return true;
}

enum status request_photo_open(struct store *store, const struct hub_keys *keys,
                               const struct request_photo *photo, struct arena *arena, char **jpeg,
                               size_t *len)
{
    struct query *query = db_query(
        store->db, "SELECT box FROM envelope WHERE op = ?1 AND box IS NOT NULL", "i", photo->op);
    if (!query_next(query)) {
        return ERR_NOT_FOUND;
    }
    size_t box_len = 0;
    const unsigned char *box = query_blob(query, 0, &box_len);
    enum status status = personal_open(keys, arena, box, box_len, jpeg, len);
    query_end(query);
    return status;
}

/* ---- the op ---- */

void request_photo_put_body(const char *ticket, const struct op_id *step, const char *member,
                            struct buf *out)
{
    buf_puts(out, "{\"op\":");
    buf_put_json_hex(out, step->bytes, sizeof step->bytes);
    put_text(out, "ticket", ticket);
    put_text(out, "by", member);
    buf_putc(out, '}');
}

/* The row of the op that the photo came with, or 0 if that did not settle this request. */
static int64_t find_step(struct application *a)
{
    return db_int(a->store->db, 0,
                  "SELECT n FROM op WHERE id = ?1 AND ticket = ?2 AND kind = 'done'"
                  " AND code = 'accepted'",
                  "bs", a->body.op.bytes, sizeof a->body.op.bytes, a->body.ticket);
}

static enum reason find_objection(struct application *a)
{
    if (!db_int(a->store->db, 0, "SELECT 1 FROM request WHERE ticket = ?1", "s", a->body.ticket)) {
        return REASON_UNKNOWN_TICKET;
    }
    if (!right_holds(a, RIGHT_SETTLE, a->body.ticket)) {
        return REASON_NO_RIGHT;
    }
    if (!a->op->has_envelope) {
        return REASON_BAD_BODY;
    }
    int64_t step = find_step(a);
    int64_t n = db_int(a->store->db, 0,
                       "SELECT count(*) FROM request_photo WHERE ticket = ?1 AND step = ?2", "si",
                       a->body.ticket, step);
    return step != 0 && n < REQUEST_PHOTOS_MAX ? REASON_NONE : REASON_NOT_ALLOWED_NOW;
}

static void decide(struct application *a)
{
    verdict_set_by_hub(a, is_hub(a->store) ? find_objection(a) : REASON_NONE);
}

static void apply(struct application *a)
{
    if (!is_hub(a->store)) {
        return;
    }
    db_run(a->store->db,
           "INSERT INTO request_photo(ticket, op, step, at) VALUES(?1, ?2, ?3, ?4)"
           " ON CONFLICT DO NOTHING",
           "siii", a->body.ticket, a->n, find_step(a), a->judged_at);
    a->over_at = db_int(a->store->db, 0, "SELECT closed_at FROM request WHERE ticket = ?1", "s",
                        a->body.ticket);
    a->stays_open = a->over_at == 0;
    request_attachments_schedule(a->store, a->body.ticket);
}

static const struct op_row ops[] = {{OP_PHOTO, BY_STAFF, "ticket op by", decide, apply}, {0}};
static const struct derived_row derived[] = {{"request_photo", "ticket, op, step, at"}, {0}};
const struct mechanism mechanism_request_photos = {.ops = ops, .derived = derived};
