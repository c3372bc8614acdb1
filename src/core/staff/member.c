#include "core/staff/member.h"

#include <stdio.h>
#include <string.h>

#include "base/str.h"
#include "core/domain/call_back_sql.h"
#include "core/domain/member_sql.h"
#include "core/domain/request_sql.h"
#include "core/staff/complaint.h"
#include "core/staff/former_post.h"
#include "core/staff/owner.h"
#include "core/staff/right.h"
#include "core/staff/standing.h"
#include "core/staff/twin.h"
#include "core/store/internal.h"
#include "core/store/records/retired.h"

/* ---- bodies ---- */

static void put_hex(struct buf *out, const char *name, const unsigned char *data, size_t len)
{
    buf_printf(out, ",\"%s\":", name);
    buf_put_json_hex(out, data, len);
}

/* What an op and a row of the feed have in common, after the first member of the object. */
static void put_member(const struct member *member, struct buf *out)
{
    put_text(out, "name", member->name);
    put_text(out, "role", member_role_word(member->role));
    put_text(out, "station", member->station);
    put_text(out, "grids", member->grids);
    if (member->editing != EDITING_BY_ROLE) {
        put_int(out, "editing", member->editing);
    }
    put_text(out, "badge", member->badge);
    put_hex(out, "sign_key", member->sign_public, sizeof member->sign_public);
    put_hex(out, "box_key", member->box_public, sizeof member->box_public);
    put_hex(out, "salt", member->salt, sizeof member->salt);
    put_hex(out, "secret", member->secret, sizeof member->secret);
}

void member_put_body(const struct member *member, struct buf *out)
{
    buf_puts(out, "{\"member\":");
    buf_put_json(out, member->id);
    put_member(member, out);
    put_int(out, "narrows", 1);
    buf_putc(out, '}');
}

/* A number of a later release gives no right. */
static enum member_editing read_editing(int64_t number)
{
    return number == EDITING_BY_ROLE || number == EDITING_ALLOWED ? (enum member_editing)number
                                                                  : EDITING_DENIED;
}

/* False: not in the form. *out may be written in part. */
static bool take_member(const struct json_t *json, struct member *out)
{
    char role[16], sign_key[2 * HASH_SIZE + 1], box_key[2 * HASH_SIZE + 1];
    char salt[2 * MEMBER_SALT_SIZE + 1], secret[2 * MEMBER_SECRET_SIZE + 1];
    /* Releases 0.7 to 0.9 stored a long name in "full_name", and its start in "name". */
    const char *name_key = row_text(json, "full_name")[0] != '\0' ? "full_name" : "name";
    if (!take_text(json, name_key, out->name, sizeof out->name) || out->name[0] == '\0' ||
        !take_text(json, "role", role, sizeof role) || member_role_parse(role) < 0 ||
        !take_text(json, "station", out->station, sizeof out->station) ||
        !take_text(json, "grids", out->grids, sizeof out->grids) ||
        !take_text(json, "badge", out->badge, sizeof out->badge) ||
        strlen(out->badge) != MEMBER_BADGE_SIZE - 1 ||
        !take_text(json, "sign_key", sign_key, sizeof sign_key) ||
        !take_text(json, "box_key", box_key, sizeof box_key) ||
        !take_text(json, "salt", salt, sizeof salt) ||
        !take_text(json, "secret", secret, sizeof secret)) {
        return false;
    }
    out->role = (enum member_role)member_role_parse(role);
    out->editing = read_editing(row_int(json, "editing"));
    return hex_decode(sign_key, out->sign_public, sizeof out->sign_public) &&
           hex_decode(box_key, out->box_public, sizeof out->box_public) &&
           hex_decode(salt, out->salt, sizeof out->salt) &&
           hex_decode(secret, out->secret, sizeof out->secret);
}

/* ---- rows ---- */

static void write_row(struct store *store, const struct member *member)
{
    struct member before;
    bool is_known = member_find_any(store, member->id, &before);
    db_run(store->db,
           "INSERT INTO member(id, station, name, role, grids, badge, sign_key, box_key, salt,"
           " secret, is_active, editing) VALUES(?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10, ?11, ?12)"
           " ON CONFLICT(id) DO UPDATE SET station = excluded.station, name = excluded.name,"
           " role = excluded.role, grids = excluded.grids, badge = excluded.badge,"
           " sign_key = excluded.sign_key, box_key = excluded.box_key, salt = excluded.salt,"
           " secret = excluded.secret, is_active = excluded.is_active, editing = excluded.editing",
           "ssssssbbbbii", member->id, member->station, member->name,
           member_role_word(member->role), member->grids, member->badge, member->sign_public,
           sizeof member->sign_public, member->box_public, sizeof member->box_public, member->salt,
           sizeof member->salt, member->secret, sizeof member->secret, (int64_t)member->is_active,
           (int64_t)member->editing);
    if (!is_known || before.is_active != member->is_active ||
        !str_equal(before.name, member->name) || former_post_differs(&before, member)) {
        former_post_update_catalogue(store, is_known && !before.is_active);
    }
}

static void read_bytes(struct query *query, int column, unsigned char *out, size_t size)
{
    size_t len = 0;
    const void *bytes = query_blob(query, column, &len);
    if (len == size) {
        memcpy(out, bytes, size);
    }
}

static void read_row(struct query *query, struct member *out)
{
    int role = member_role_parse(query_text(query, 3));
    *out = (struct member){.role = role >= 0 ? (enum member_role)role : MEMBER_GREETER,
                           .is_active = role >= 0 && query_int(query, 10) != 0,
                           .editing = read_editing(query_int(query, 11))};
    str_copy(out->id, sizeof out->id, query_text(query, 0));
    str_copy(out->station, sizeof out->station, query_text(query, 1));
    str_copy(out->name, sizeof out->name, query_text(query, 2));
    str_copy(out->grids, sizeof out->grids, query_text(query, 4));
    str_copy(out->badge, sizeof out->badge, query_text(query, 5));
    read_bytes(query, 6, out->sign_public, sizeof out->sign_public);
    read_bytes(query, 7, out->box_public, sizeof out->box_public);
    read_bytes(query, 8, out->salt, sizeof out->salt);
    read_bytes(query, 9, out->secret, sizeof out->secret);
}

#define MEMBER_COLUMNS                                                                             \
    "SELECT id, station, name, role, grids, badge, sign_key, box_key, salt, secret, is_active,"    \
    " editing FROM member"

static bool read_one(struct query *query, struct member *out)
{
    if (!query_next(query)) {
        return false;
    }
    read_row(query, out);
    query_end(query);
    return true;
}

bool member_find_any(struct store *store, const char *id, struct member *out)
{
    return read_one(db_query(store->db, MEMBER_COLUMNS " WHERE id = ?1", "s", id), out);
}

bool member_find_any_badge(struct store *store, const char *hash, struct member *out)
{
    return read_one(db_query(store->db, MEMBER_COLUMNS " WHERE badge = ?1", "s", hash), out);
}

bool member_find(struct store *store, const char *id, struct member *out)
{
    return read_one(
        db_query(store->db, MEMBER_COLUMNS " WHERE id = ?1 AND " MEMBER_IS_STAFF_SQL, "s", id),
        out);
}

bool member_find_badge(struct store *store, const char *hash, struct member *out)
{
    return read_one(
        db_query(store->db, MEMBER_COLUMNS " WHERE badge = ?1 AND " MEMBER_IS_STAFF_SQL, "s", hash),
        out);
}

/* `outsiders` is the word of a role that is not staff, or "" for all staff. */
static size_t list_accounts(struct store *store, const char *station, const char *outsiders,
                            struct member *out, size_t max)
{
#define LISTED                                                                                     \
    " WHERE (?1 = '' OR station IN('', ?1))"                                                       \
    " AND CASE WHEN " MEMBER_IS_STAFF_SQL " THEN '' ELSE role END = ?2"
    if (max == 0) {
        return (size_t)db_int(store->db, 0, "SELECT count(*) FROM member" LISTED, "ss", station,
                              outsiders);
    }
    size_t n = 0;
    struct query *query =
        db_query(store->db, MEMBER_COLUMNS LISTED " ORDER BY is_active DESC, name, id", "ss",
                 station, outsiders);
    while (query_next(query)) {
        if (n < max) {
            read_row(query, &out[n]);
        }
        n++;
    }
    return n;
}

size_t member_list(struct store *store, const char *station, struct member *out, size_t max)
{
    return list_accounts(store, station, "", out, max);
}

size_t member_list_wardens(struct store *store, const char *station, struct member *out, size_t max)
{
    return list_accounts(store, station, member_role_word(MEMBER_WARDEN), out, max);
}

size_t member_list_all(struct store *store, const char *station, struct arena *arena,
                       struct member **out)
{
    size_t room = (size_t)db_int(store->db, 0, "SELECT count(*) FROM member", ""), n = 0;
    const char *const kinds[] = {"", member_role_word(MEMBER_VIEWER),
                                 member_role_word(MEMBER_WARDEN)};
    *out = arena_array(arena, room + 1, sizeof **out);
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0] && n < room; i++) {
        n += list_accounts(store, station, kinds[i], *out + n, room - n);
    }
    return n < room ? n : room;
}

/* If no version of the object is kept, nobody knows whether it was confidential. */
static bool is_confidential(struct store *store, const char *programme, bool is_booking)
{
    struct arena arena = {0};
    const struct request_kind *kind =
        is_booking ? NULL : retired_find_request(store, programme, &arena);
    const struct series *series =
        is_booking ? retired_find_bookable(store, programme, &arena) : NULL;
    bool is = is_booking ? series == NULL || series->is_confidential
                         : kind == NULL || kind->is_confidential;
    arena_fini(&arena);
    return is;
}

bool member_op_is_confidential(struct store *store, const struct op_id *op)
{
    char kind[CONTENT_ID_SIZE] = "";
    struct query *query =
        db_query(store->db, "SELECT r.kind FROM request r JOIN op o ON o.n = r.op WHERE o.id = ?1",
                 "b", op->bytes, sizeof op->bytes);
    if (query_next(query)) {
        str_copy(kind, sizeof kind, query_text(query, 0));
        query_end(query);
    }
    return is_confidential(store, kind, false);
}

bool member_expects(struct store *store, const char *ticket, const char *programme,
                    const char *station)
{
    struct arena arena = {0};
    const struct series *series = retired_find_bookable(store, programme, &arena);
    bool is_known = series != NULL;
    bool expects = station[0] == '\0' || (is_known && catalogue_is_for(series->station, station));
    arena_fini(&arena);
    if (expects || is_known) {
        return expects;
    }
    return db_int(store->db, 0,
                  "SELECT 1 FROM booking b JOIN kiosk k ON k.id = b.kiosk WHERE b.ticket = ?1"
                  " AND k.station = ?2",
                  "ss", ticket, station) != 0;
}

/* Staff must be able to tell a visitor that the hub has refused what an offline kiosk noted. */
static bool find_refused_booking(struct store *store, const struct member *member,
                                 const char *ticket, struct right_matter *out)
{
    struct session_ref ref;
    struct query *row =
        db_query(store->db,
                 "SELECT o.body ->> 'session' FROM ticket t JOIN op o ON o.n = t.op"
                 " WHERE t.number = ?1 AND t.kind = 'booking' AND o.code = 'refused'",
                 "s", ticket);
    bool is_there = query_next(row) && is_hub(store) && session_id_parse(query_text(row, 0), &ref);
    if (is_there) {
        *out = (struct right_matter){
            .is_booking = true,
            .is_of_station = member_expects(store, ticket, ref.bookable, member->station),
            .is_confidential = is_confidential(store, ref.bookable, true)};
    }
    query_end(row);
    return is_there;
}

/* Without a member, `is_answering` and `is_barred` say whether they hold for anybody. */
static bool read_facts(struct store *store, const struct member *member, const char *ticket,
                       struct matter_facts *out)
{
    struct query *query = db_query(
        store->db,
        "SELECT 0, r.kind, r.owner, r.grid, k.station, r.state, (SELECT count(*)"
        "  FROM alarm a WHERE a.ticket = r.ticket AND a.ticket <> ''"
        "  AND (a.closed_at = 0 OR a.is_discreet <> 0)" /* Taking a cry closes it. */
        "  AND (a.taken_by = ?2 OR ?3 <> 0) AND a.is_by_link = 0)"
        " + CASE WHEN " CALL_BACK_IS_OWED " THEN CAST((" CALL_BACK_HOLDER
        " = ?2 OR ?3 <> 0) AS INTEGER) ELSE 0 END"
        " + CASE WHEN " REQUEST_IS_AWAITED " THEN 0 ELSE (SELECT count(*) FROM holder_terms h"
        "  WHERE h.ticket = r.ticket AND h.caller <> '' AND (h.caller = ?2 OR ?3 <> 0)) END"
        " FROM request r LEFT JOIN kiosk k ON k.id = r.kiosk WHERE r.ticket = ?1"
        " UNION ALL SELECT 1, b.programme, '', '', '', '', 0 FROM booking b"
        " WHERE b.ticket = ?1",
        "ssi", ticket, member != NULL ? member->id : "", (int64_t)(member == NULL));
    if (!query_next(query)) {
        return false;
    }
    *out = (struct matter_facts){
        .is_booking = query_int(query, 0) != 0,
        .is_waiting = str_equal(query_text(query, 5), request_state_word(REQUEST_FILED)),
        .is_answering = query_int(query, 6) != 0};
    str_copy(out->programme, sizeof out->programme, query_text(query, 1));
    str_copy(out->owner, sizeof out->owner, query_text(query, 2));
    str_copy(out->grid, sizeof out->grid, query_text(query, 3));
    str_copy(out->station, sizeof out->station, query_text(query, 4));
    query_end(query);
    if (!out->is_booking && !is_hub(store)) {
        /* What they took a moment ago is theirs, though the hub has not heard. */
        struct request_standing standing = {.is_pending = false};
        request_stands(store, ticket, &standing);
        str_copy(out->owner, sizeof out->owner, standing.owner);
        out->is_waiting = standing.status.state == REQUEST_FILED;
    }
    out->is_barred = !out->is_booking && (member != NULL ? complaint_bars(store, member, ticket)
                                                         : complaint_is_about_staff(store, ticket));
    out->is_confidential = is_confidential(store, out->programme, out->is_booking);
    return true;
}

static void apply_facts(struct store *store, const struct member *member, const char *ticket,
                        const struct matter_facts *facts, struct right_matter *out)
{
    *out = (struct right_matter){
        .is_booking = facts->is_booking,
        .is_own = str_equal(facts->owner, member->id),
        .is_of_own_grid = member_has_grid(member, facts->grid),
        .is_of_station =
            facts->is_booking
                ? member_expects(store, ticket, facts->programme, member->station)
                : member->station[0] == '\0' || str_equal(facts->station, member->station),
        .is_waiting = facts->is_waiting,
        .is_barred = facts->is_barred};
    out->is_answering = out->is_of_station && facts->is_answering;
    out->is_anothers = !out->is_own && facts->owner[0] != '\0';
    out->is_confidential =
        out->is_barred || facts->is_confidential ||
        (!out->is_booking && twin_is_confidential_for(store, member->role, facts->programme, out));
}

bool member_matter(struct store *store, const struct member *member, const char *ticket,
                   struct right_matter *out)
{
    struct matter_facts facts;
    if (!read_facts(store, member, ticket, &facts)) {
        return find_refused_booking(store, member, ticket, out);
    }
    apply_facts(store, member, ticket, &facts, out);
    return true;
}

void member_prepare_matter(struct store *store, const char *ticket, struct matter_facts *out)
{
    bool is_there = read_facts(store, NULL, ticket, out);
    out->suits_all = is_there && !out->is_answering && !out->is_barred;
}

bool member_finish_matter(struct store *store, const struct member *member, const char *ticket,
                          const struct matter_facts *facts, struct right_matter *out)
{
    if (!facts->suits_all) {
        return member_matter(store, member, ticket, out);
    }
    apply_facts(store, member, ticket, facts, out);
    return true;
}

/* ---- former keys ---- */

bool member_former_key(struct store *store, const char *id, instant made_at, size_t i,
                       unsigned char out[HASH_SIZE])
{
    struct query *query = db_query(store->db,
                                   "SELECT sign_key FROM member_key WHERE member = ?1"
                                   " AND ?2 < until + CASE is_ended WHEN 0 THEN ?3 ELSE 0 END"
                                   " ORDER BY until DESC, sign_key LIMIT 1 OFFSET ?4",
                                   "siii", id, made_at, (int64_t)MEMBER_FORMER_KEY_S, (int64_t)i);
    if (!query_next(query)) {
        return false;
    }
    read_bytes(query, 0, out, HASH_SIZE);
    query_end(query);
    return true;
}

bool member_was_active(struct store *store, const struct member *member, instant then)
{
    return db_int(store->db, 0,
                  "SELECT 1 FROM member_key WHERE member = ?1 AND sign_key = ?2 AND is_ended = 1"
                  " AND ?3 < until",
                  "sbi", member->id, member->sign_public, sizeof member->sign_public, then) != 0;
}

static void keep_key(struct application *a, const struct member *member, bool is_ended)
{
    db_run(a->store->db,
           "INSERT INTO member_key(member, sign_key, until, is_ended) VALUES(?1, ?2, ?3, ?4)"
           " ON CONFLICT DO NOTHING",
           "sbii", member->id, member->sign_public, sizeof member->sign_public, a->judged_at,
           (int64_t)is_ended);
}

/* ---- ops ---- */

static void member_judge(struct application *a)
{
    struct member member, before;
    bool is_good = take_member(a->body.json, &member);
    /* Two with one badge would be one to whoever scans it. */
    bool is_taken =
        is_good && db_int(a->store->db, 0, "SELECT 1 FROM member WHERE badge = ?1 AND id <> ?2",
                          "ss", member.badge, a->body.member) != 0;
    if (is_good && member_find_any(a->store, a->body.member, &before) &&
        !member_may_become(before.role, member.role)) {
        verdict_set(a, VERDICT_REFUSED, REASON_NOT_ALLOWED_NOW);
        return;
    }
    verdict_set(a, is_good && !is_taken ? VERDICT_ACCEPTED : VERDICT_REFUSED,
                !is_good   ? REASON_BAD_BODY
                : is_taken ? REASON_TAKEN
                           : REASON_NONE);
}

bool member_leaves_matters(const struct member *before, const struct member *now)
{
    const struct right_matter secret = {
        .is_own = true, .is_of_station = true, .is_confidential = true};
    bool moves = now->station[0] != '\0' && !str_equal(before->station, now->station);
    return moves || (member_may(before->role, RIGHT_OPEN_REQUEST, &secret) &&
                     !member_may(now->role, RIGHT_OPEN_REQUEST, &secret));
}

/* A rebuild replays old ops, which must not end the links that were made since. */
static void forget_phones(struct application *a)
{
    if (!a->store->is_rebuilding) {
        db_run(a->store->db, "DELETE FROM linked_phone WHERE member = ?1", "s", a->body.member);
    }
}

static void member_effect(struct application *a)
{
    struct member member = {.is_active = true};
    struct member before;
    if (take_member(a->body.json, &member)) {
        str_copy(member.id, sizeof member.id, a->body.member);
        bool is_known = member_find_any(a->store, member.id, &before);
        bool moves = is_known && !str_equal(before.station, member.station);
        if (is_known && memcmp(before.sign_public, member.sign_public, HASH_SIZE) != 0) {
            keep_key(a, &before, false); /* of one who was ended it is there already */
            forget_phones(a);
        }
        bool has_new_post =
            is_known && member_role_is_staff(member.role) && former_post_differs(&before, &member);
        if (has_new_post) {
            former_post_add(a, &before);
        }
        write_row(a->store, &member);
        if (is_known && member_leaves_matters(&before, &member)) {
            owner_hand_over(a, member.id, "");
        } else if (has_new_post && row_int(a->body.json, "narrows") != 0) {
            owner_narrow(a, &before, &member);
        }
        if (moves && is_hub(a->store) && !a->store->is_rebuilding) {
            feed_begin_anew(a->store); /* the old station's terminals are to forget the keys */
        }
        feed_mark(a->store, "member", member.id);
    }
}

static void end_judge(struct application *a)
{
    struct member member;
    bool is_there = member_find_any(a->store, a->body.member, &member) && member.is_active;
    verdict_set(a, is_there ? VERDICT_ACCEPTED : VERDICT_REFUSED,
                is_there ? REASON_NONE : REASON_NOT_ALLOWED_NOW);
}

static void end_effect(struct application *a)
{
    static const unsigned char none[MEMBER_SECRET_SIZE];
    struct member member;
    if (member_find_any(a->store, a->body.member, &member)) {
        keep_key(a, &member, true);
        forget_phones(a);
    }
    /* Of what lies about at terminals nothing opens any more. */
    db_run(a->store->db, "UPDATE member SET is_active = 0, secret = ?2 WHERE id = ?1", "sb",
           a->body.member, none, sizeof none);
    former_post_update_catalogue(a->store, true);
    owner_hand_over(a, a->body.member, "");
    feed_mark(a->store, "member", a->body.member);
}

/* A terminal without a network goes by what it has heard of owner and grid: what was read cannot be
 * taken back. */
static void open_judge(struct application *a)
{
    struct member member;
    struct right_matter matter;
    if (!right_signer(a, &member)) {
        verdict_set(a, VERDICT_REFUSED, REASON_NOT_PROVEN);
    } else if (!member_matter(a->store, &member, a->body.ticket, &matter)) {
        verdict_set(a, VERDICT_REFUSED, REASON_UNKNOWN_TICKET);
    } else if (!member_may(member.role, matter.is_booking ? RIGHT_OPEN_BOOKING : RIGHT_OPEN_REQUEST,
                           &matter)) {
        verdict_set(a, VERDICT_REFUSED, REASON_NO_RIGHT);
    } else if (!matter.is_own && !matter.is_answering && !matter.is_booking &&
               a->body.note[0] == '\0') {
        verdict_set(a, VERDICT_REFUSED, REASON_NEEDS_NOTE);
    } else if (!is_hub(a->store)) {
        verdict_set(a, VERDICT_PROVISIONAL, REASON_AWAITING_HUB);
    } else {
        verdict_set(a, VERDICT_ACCEPTED, REASON_NONE);
    }
}

/* The op itself is the record. */
static void open_effect(struct application *a)
{
    (void)a;
}

/* ---- replication ---- */

static void put_row(struct store *store, const char *id)
{
    struct member member;
    struct buf body = {0};
    char scope[48] = "*";
    if (!member_find(store, id, &member)) {
        return;
    }
    buf_printf(&body, "{\"is_active\":%d", member.is_active);
    put_member(&member, &body);
    buf_putc(&body, '}');
    if (member.station[0] != '\0') {
        snprintf(scope, sizeof scope, "station:%s", member.station);
    }
    feed_put(store, "member", id, scope, body.data);
    buf_fini(&body);
}

/* What staff read without a network lies sealed to who could read it before
 * (service/staff_api/copy.h). */
static void note_readers(struct store *store, const struct member *member)
{
    struct member before;
    bool is_same = member_find(store, member->id, &before) && before.role == member->role &&
                   before.is_active == member->is_active &&
                   memcmp(before.box_public, member->box_public, sizeof before.box_public) == 0;
    if (!is_same) {
        db_run(store->db, "UPDATE desk_copy SET is_old = 1", "");
    }
}

static void merge_row(struct store *store, const char *key, const char *text,
                      const struct json_t *body)
{
    struct member member = {.is_active = row_int(body, "is_active") != 0};
    (void)text;
    if (body == NULL) {
        db_run(store->db, "DELETE FROM member WHERE id = ?1", "s", key);
    } else if (str_copy(member.id, sizeof member.id, key) && take_member(body, &member)) {
        note_readers(store, &member);
        write_row(store, &member);
    }
}

static void drop_rows(struct store *store, const char *own)
{
    (void)own;
    db_run(store->db,
           "DELETE FROM member WHERE id NOT IN (SELECT key FROM stage WHERE tbl = 'member')", "");
}

/* ---- the mechanism ---- */

static const struct op_row ops[] = {
    {OP_MEMBER, BY_HUB, "member name role badge sign_key box_key salt secret", member_judge,
     member_effect},
    {OP_MEMBER_END, BY_HUB, "member", end_judge, end_effect},
    {OP_OPEN, BY_STAFF, "ticket by", open_judge, open_effect},
    {0},
};
static const struct replica_row rows[] = {
    {"member", PHASE_KIOSKS, put_row, merge_row, drop_rows, NULL, NULL},
    {0},
};
static const struct derived_row derived[] = {
    {"member", "id, station, name, role, grids, badge, sign_key, box_key, salt, secret, is_active,"
               " editing"},
    {"member_key", "member, sign_key, until, is_ended"},
    {0},
};
const struct mechanism mechanism_member = {.ops = ops, .rows = rows, .derived = derived};
