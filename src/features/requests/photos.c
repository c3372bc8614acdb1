#include "features/requests/photos.h"

#include "base/str.h"
#include "core/crypto/personal.h"
#include "core/domain/request_sql.h"
#include "core/staff/right.h"
#include "core/store/envelopes/erase_at_once.h"
#include "core/store/internal.h"
#include "core/store/records/retired.h"
#include "features/requests/attachments.h"
#include "lib/db/columns.h"

/* ---- reading ---- */

#define PHOTO_COLUMNS(FIRST, NEXT)                                                                 \
    FIRST(PHOTO_COLUMN_ID, "o.id")                                                                 \
    NEXT(PHOTO_COLUMN_TICKET, "p.ticket")                                                          \
    NEXT(PHOTO_COLUMN_OP, "p.op")                                                                  \
    NEXT(PHOTO_COLUMN_AT, "p.at")                                                                  \
    NEXT(PHOTO_COLUMN_STEP, "p.step")                                                              \
    NEXT(PHOTO_COLUMN_IS_SHOWN, "p.is_shown")
enum { COLUMNS_NUMBERED(PHOTO_COLUMNS) };
#define SELECT_PHOTO_COLUMNS "SELECT " COLUMNS_SQL(PHOTO_COLUMNS)

#define KEPT_PHOTOS                                                                                \
    SELECT_PHOTO_COLUMNS " FROM request_photo p JOIN op o ON o.n = p.op"                           \
                         " JOIN envelope e ON e.op = p.op WHERE length(e.box) > 0"

static void take_row(struct query *query, struct request_photo *out)
{
    size_t len = 0;
    const void *id = query_blob(query, PHOTO_COLUMN_ID, &len);
    hex_encode(id, len < OP_ID_SIZE ? len : OP_ID_SIZE, out->id);
    str_copy(out->ticket, sizeof out->ticket, query_text(query, PHOTO_COLUMN_TICKET));
    out->op = query_int(query, PHOTO_COLUMN_OP);
    out->at = query_int(query, PHOTO_COLUMN_AT);
    out->is_visitors = query_int(query, PHOTO_COLUMN_STEP) == 0;
    out->is_shown = query_int(query, PHOTO_COLUMN_IS_SHOWN) != 0;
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

bool request_photos_may_be_shown(struct store *store, const char *ticket)
{
    struct query *query =
        db_query(store->db, "SELECT kind FROM request WHERE ticket = ?1", "s", ticket);
    if (!query_next(query)) {
        return false;
    }
    bool may_be_shown = !retired_is_discreet(store, true, query_text(query, 0));
    query_end(query);
    return may_be_shown;
}

bool request_photos_were_removed(struct store *store, const char *ticket)
{
    return db_int(store->db, 0,
                  "SELECT 1 FROM request_photo p JOIN envelope e ON e.op = p.op"
                  " WHERE p.ticket = ?1 AND p.step = 0 AND e.box IS NULL LIMIT 1",
                  "s", ticket) != 0;
}

size_t request_photos_count_room(struct store *store, const char *ticket)
{
    int64_t n = db_int(store->db, REQUEST_VISITOR_PHOTOS_MAX,
                       "SELECT (SELECT count(*) FROM request_photo p JOIN envelope e ON e.op = p.op"
                       " WHERE p.ticket = ?1 AND p.step = 0 AND e.box IS NOT NULL)"
                       " FROM request r WHERE ticket = ?1 AND " REQUEST_IS_AWAITED,
                       "s", ticket);
    return n < REQUEST_VISITOR_PHOTOS_MAX ? (size_t)(REQUEST_VISITOR_PHOTOS_MAX - n) : 0;
}

/* ---- the ops ---- */

void request_photo_put_body(const char *ticket, const struct op_id *step, const char *member,
                            bool is_shown, struct buf *out)
{
    buf_puts(out, "{\"op\":");
    buf_put_json_hex(out, step->bytes, sizeof step->bytes);
    put_text(out, "ticket", ticket);
    put_text(out, "by", member);
    buf_puts(out, is_shown ? ",\"number\":1}" : "}");
}

/* Returns the row of the op to which the photo is attached, or 0 if that is not an accepted op on
 * this request of a kind that can have photos. */
static int64_t find_step(struct application *a)
{
    return db_int(a->store->db, 0,
                  "SELECT n FROM op WHERE id = ?1 AND ticket = ?2 AND code = 'accepted'"
                  " AND (kind IN('done', 'job_finish', 'request_note')"
                  " OR kind = 'file' AND (body ->> 'found') IS NOT NULL)",
                  "bs", a->body.op.bytes, sizeof a->body.op.bytes, a->body.ticket);
}

static enum reason find_objection(struct application *a)
{
    if (!db_int(a->store->db, 0, "SELECT 1 FROM request WHERE ticket = ?1", "s", a->body.ticket)) {
        return REASON_UNKNOWN_TICKET;
    }
    /* A member who wrote a note, or recorded that a partner has finished, may add photos to that
     * entry without the right to settle the request. */
    bool is_own_entry =
        db_int(
            a->store->db, 0,
            "SELECT 1 FROM job_step WHERE op = ?1 AND kind = 'job_finish' AND member = ?2"
            " UNION ALL SELECT 1 FROM op WHERE n = ?1 AND kind = 'request_note' AND (body ->> 'by') = ?2",
            "is", find_step(a), a->body.by) != 0;
    if (!right_holds(a, is_own_entry ? RIGHT_JOT : RIGHT_SETTLE, a->body.ticket)) {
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
    bool is_visitors = a->kind == OP_VISITOR_PHOTO;
    db_run(a->store->db,
           "INSERT INTO request_photo(ticket, op, step, at, is_shown) VALUES(?1, ?2, ?3, ?4, ?5)"
           " ON CONFLICT DO NOTHING",
           "siiii", a->body.ticket, a->n, is_visitors ? 0 : find_step(a), a->judged_at,
           (int64_t)(is_visitors || a->body.number == 1));
    a->over_at = db_int(a->store->db, 0, "SELECT closed_at FROM request WHERE ticket = ?1", "s",
                        a->body.ticket);
    a->stays_open = a->over_at == 0;
    request_attachments_schedule(a->store, a->body.ticket);
}

static void decide_visitors(struct application *a)
{
    enum reason reason = REASON_NONE;
    if (!a->op->has_envelope) {
        reason = REASON_BAD_BODY;
    } else if (request_photos_count_room(a->store, a->body.ticket) == 0) {
        reason = REASON_NOT_ALLOWED_NOW;
    }
    verdict_set_by_hub(a, reason);
}

/* Returns the op row of the photo that the op names, or 0 if it is not one that staff or an outside
 * party added to this request. */
static int64_t find_staff_photo(struct application *a)
{
    return db_int(a->store->db, 0,
                  "SELECT n FROM op WHERE id = ?1 AND ticket = ?2 AND kind IN('photo', 'job_photo')"
                  " AND code = 'accepted'",
                  "bs", a->body.op.bytes, sizeof a->body.op.bytes, a->body.ticket);
}

static enum reason object_to_showing(struct application *a)
{
    if (!is_hub(a->store)) {
        return REASON_NONE;
    }
    if (!right_holds(a, RIGHT_SETTLE, a->body.ticket)) {
        return REASON_NO_RIGHT;
    }
    return find_staff_photo(a) == 0 ? REASON_NOT_ALLOWED_NOW : REASON_NONE;
}

static void decide_showing(struct application *a)
{
    verdict_set_by_hub(a, object_to_showing(a));
}

static void apply_showing(struct application *a)
{
    if (is_hub(a->store)) {
        db_run(a->store->db, "UPDATE request_photo SET is_shown = ?3 WHERE ticket = ?1 AND op = ?2",
               "sii", a->body.ticket, find_staff_photo(a), (int64_t)(a->body.number == 1));
    }
}

/* The row of the photo that the op names, or 0 if the visitor of this request did not send it. */
static int64_t find_visitors_photo(struct application *a)
{
    return db_int(a->store->db, 0,
                  "SELECT n FROM op WHERE id = ?1 AND ticket = ?2 AND kind = 'visitor_photo'", "bs",
                  a->body.op.bytes, sizeof a->body.op.bytes, a->body.ticket);
}

/* Accepts the visitor's removal of a photo even if the photo is gone already, because that is the
 * result that the visitor wants. */
static void decide_removal(struct application *a)
{
    verdict_set_by_hub(a, find_visitors_photo(a) == 0 ? REASON_NOT_ALLOWED_NOW : REASON_NONE);
}

static void apply_removal(struct application *a)
{
    erase_at_once(a, find_visitors_photo(a));
}

static const struct op_row ops[] = {
    {OP_PHOTO, BY_STAFF, "ticket op by", decide, apply},
    {OP_PHOTO_SHOW, BY_STAFF, "ticket op by", decide_showing, apply_showing},
    {OP_VISITOR_PHOTO, BY_HUB, "ticket", decide_visitors, apply},
    {OP_PHOTO_REMOVE, BY_HUB, "ticket op", decide_removal, apply_removal},
    {0}};
static const struct derived_row derived[] = {{"request_photo", "ticket, op, step, at, is_shown"},
                                             {0}};
const struct mechanism mechanism_request_photos = {.ops = ops, .derived = derived};
