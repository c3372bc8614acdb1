#include "features/requests/matter.h"

#include <jansson.h>

#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/discreet.h"
#include "core/content/catalogue/promise_words.h"
#include "core/domain/charge.h"
#include "core/domain/request.h"
#include "core/domain/request_sql.h"
#include "core/i18n/msg/common.h"
#include "core/staff/member.h"
#include "core/staff/standing.h"
#include "core/staff/twin.h"
#include "core/store/internal.h"
#include "core/store/records/event_kind.h"
#include "core/store/records/filing.h"
#include "core/store/records/heard.h"
#include "core/store/records/promised.h"
#include "core/store/records/query.h"
#include "core/store/records/retired.h"
#include "features/requests/additions.h"
#include "features/requests/agreed.h"
#include "features/requests/answers.h"
#include "features/requests/follow_up.h"
#include "features/requests/jot.h"
#include "features/requests/no_number.h"
#include "features/requests/order_deadline.h"
#include "features/requests/phone_visit.h"
#include "features/requests/times.h"
#include "features/requests/words.h"
#include "features/requests/work_order.h"
#include "features/riders/amenity.h"
#include "features/riders/card.h"
#include "features/riders/content.h"

#define MATTER_COLUMNS                                                                             \
    "SELECT r.ticket, r.kind, r.state, r.urgency, r.grid, r.owner, coalesce(m.name, r.owner),"     \
    " r.filed_at, " REQUEST_NEXT_DUE " AS due, e.op IS NOT NULL AND e.box IS NOT NULL, r.op,"      \
    " coalesce(r.rating, 0), " REQUEST_BEGAN_AT ", r.closed_at, r.rings, r.rung_at,"               \
    " e.contact, (SELECT s.spot FROM sighting s WHERE s.op = r.op), coalesce(k.station, ''),"      \
    " " ORDER_OR_PROMISED_DUE ", " PROMISED_HAS_COME ", " ADDITIONS_AWAIT_STAFF                    \
    " FROM request r LEFT JOIN kiosk k ON k.id = r.kiosk LEFT JOIN member m ON m.id = r.owner"     \
    " LEFT JOIN envelope e ON e.op = r.op"
enum {
    TICKET,
    KIND,
    STATE,
    URGENCY,
    GRID,
    OWNER,
    OWNER_NAME,
    FILED_AT,
    DUE_AT,
    PERSON,
    OP,
    RATING,
    BEGAN_AT,
    CLOSED_AT,
    RINGS,
    RUNG_AT,
    CONTACT,
    SPOT,
    STATION,
    FIRST_DUE,
    HAS_COME,
    HAS_NEW_WORDS
};
enum { TO_RING_MAX = 20 };
_Static_assert(FOLLOW_UP_TRIES_MAX == 3, "as the index request_to_ring has it");

/* One request as one member may know it. */
struct reading {
    struct store *store;
    const struct member *member;
    const char *ticket;
    struct right_matter rights;
    bool may_open; /* its personal part */
    bool is_told;  /* A confidential request is told only to members who may open it. */
    struct request_standing standing; /* put_row sets it. */
};

static struct reading begin_reading(struct store *store, const struct member *member,
                                    const char *ticket)
{
    struct reading r = {.store = store, .member = member, .ticket = ticket};
    if (member_matter(store, member, ticket, &r.rights)) {
        r.may_open = member_may(member->role, RIGHT_OPEN_REQUEST, &r.rights);
        r.is_told = r.may_open || !r.rights.is_confidential;
    }
    return r;
}

void matter_put_json(const char *name, json_t *value, struct buf *out)
{
    char *text = json_dumps(value, JSON_COMPACT);
    if (text != NULL) {
        buf_printf(out, ",\"%s\":%s", name, text);
        xfree_wiped(text, strlen(text));
    }
    json_decref(value);
}

/* Staff's own notes all have the same name, so each is listed by its topic if it has one. */
static struct text name_note(const struct reading *r, struct text otherwise, struct arena *arena)
{
    struct query *row = db_query(r->store->db,
                                 "SELECT " REQUEST_BODY
                                 " FROM request r JOIN op o ON o.n = r.op WHERE r.ticket = ?1",
                                 "s", r->ticket);
    json_t *filing = query_next(row) ? json_loads(query_text(row, 0), 0, NULL) : NULL;
    query_end(row);
    struct text topic = jot_find_topic(r->store, filing, arena);
    json_decref(filing);
    return text_is_empty(topic) ? otherwise : topic;
}

/* A confidential request has its neutral title in lists, whoever reads them. */
static void put_title(const struct reading *r, const char *kind, bool is_listed, struct buf *out)
{
    struct arena arena = {0};
    const struct request_kind *of = retired_find_request(r->store, kind, &arena);
    if (of != NULL && !(is_listed && of->is_confidential) && r->is_told) {
        struct text name = of->visitors == 0 ? name_note(r, of->name, &arena) : of->name;
        matter_put_json("title", json_pack("{ss ss}", "zh", name.zh, "en", text_in(name, LANG_EN)),
                        out);
    } else {
        buf_puts(out, ",\"title\":");
        query_title_json(r->store, kind, true, out);
    }
    arena_fini(&arena);
}

void matter_put_title(struct store *store, const struct member *member, const char *ticket,
                      const char *kind, struct buf *out)
{
    struct reading r = begin_reading(store, member, ticket);
    put_title(&r, kind, true, out);
}

/* Where it is: in this grid, or at the amenity that the spot names. */
static void put_grid(struct store *store, const char *id, const char *spot, struct buf *out)
{
    const struct catalogue *catalogue = store_catalogue_locked(store);
    const struct amenity *amenity =
        catalogue != NULL && str_starts(spot, AMENITY_SPOT)
            ? catalogue_find_amenity(catalogue, spot + strlen(AMENITY_SPOT))
            : NULL;
    struct text name = amenity != NULL ? amenity->name : (struct text){"", ""};
    for (size_t i = 0; catalogue != NULL && i < catalogue->grids_len; i++) {
        name = str_equal(catalogue->grids[i].id, id) ? catalogue->grids[i].name : name;
    }
    put_text(out, "grid", id);
    put_text(out, "where", text_in(name, LANG_ZH));
    put_text(out, "where_en", text_in(name, LANG_EN));
}

/* All but the closing brace. Returns the due time that it has put. */
static instant put_row(struct reading *r, struct query *query, bool is_listed, struct buf *out)
{
    struct store *store = r->store;
    struct arena arena = {0};
    struct member owner;
    struct agreed agreed;
    request_stands(store, r->ticket, &r->standing);
    const char *kind = query_text(query, KIND), *owner_id = r->standing.owner;
    bool is_another =
        !str_equal(owner_id, query_text(query, OWNER)) && member_find(store, owner_id, &owner);
    buf_puts(out, "{\"ticket\":");
    buf_put_json(out, r->ticket);
    put_title(r, kind, is_listed, out);
    request_status_put(&r->standing.status, out);
    put_int(out, "is_pending", r->standing.is_pending);
    const char *grid = r->is_told ? query_text(query, GRID) : "";
    instant due_at = agreed_due(store, r->ticket, query_int(query, DUE_AT));
    if (twin_covers_due(store, r->member, kind)) {
        due_at = twin_cover_due(store, r->member, query_int(query, OP), due_at);
    } else if (query_int(query, HAS_COME) != 0) {
        put_int(out, "has_come", 1);
    } else if (query_int(query, FIRST_DUE) < due_at) {
        put_int(out, "first_due_at", query_int(query, FIRST_DUE));
    }
    put_text(out, "urgency", r->is_told ? query_text(query, URGENCY) : "");
    put_grid(store, grid, r->is_told ? query_text(query, SPOT) : "", out);
    put_text(out, "owner", owner_id);
    put_text(out, "owner_name",
             is_another            ? owner.name
             : owner_id[0] == '\0' ? ""
                                   : query_text(query, OWNER_NAME));
    put_int(out, "filed_at", query_int(query, FILED_AT));
    put_int(out, "began_at", query_int(query, BEGAN_AT));
    put_int(out, "due_at", due_at);
    put_int(out, "closed_at", query_int(query, CLOSED_AT));
    put_int(out, "has_person", !r->is_told || query_int(query, PERSON) != 0);
    if (query_int(query, HAS_NEW_WORDS) != 0) {
        put_int(out, "has_new_words", 1);
    }
    put_int(out, "is_own", r->rights.is_own);
    put_int(out, "is_of_own_grid", member_has_grid(r->member, grid));
    if (r->is_told && (!is_listed || !agreed_visit_is_on_hold(&r->standing.status) ||
                       retired_is_discreet(store, true, kind))) {
        agreed_read(store, is_listed ? agreed_find_next(store, r->ticket, &arena) : r->ticket,
                    &agreed);
        agreed_put(&agreed, out);
    }
    arena_fini(&arena);
    return due_at;
}

bool matter_contact_is_phone(const unsigned char *contact, size_t len)
{
    return len == HASH_SIZE && !card_is_key(contact);
}

static bool has_phone(struct query *query)
{
    size_t len = 0;
    const unsigned char *contact = query_blob(query, CONTACT, &len);
    return matter_contact_is_phone(contact, len);
}

static bool is_to_ring(struct store *store, const struct member *member, struct query *query,
                       int32_t days, instant now)
{
    struct right_matter matter;
    if (!str_equal(query_text(query, STATE), request_state_word(REQUEST_DONE))) {
        return false;
    }
    instant at = request_follow_up_at(query_int(query, CLOSED_AT), days,
                                      (int32_t)query_int(query, RINGS), query_int(query, RUNG_AT));
    return at != 0 && at <= now && has_phone(query) && query_int(query, RATING) == 0 &&
           member_matter(store, member, query_text(query, TICKET), &matter) &&
           member_may(member->role, right_of_move(OP_FOLLOW_UP), &matter);
}

/* Whom this member may ring up about how it went, those who wait longest first. */
static int put_to_ring(struct store *store, const struct member *member,
                       const struct request_kind *kind, int n, struct buf *out)
{
    instant now = store->env->wall(store->env->ctx);
    instant until = now - kind->follow_up_days * (instant)DAY_S;
    struct query *query =
        db_query(store->db,
                 MATTER_COLUMNS " WHERE r.state = 'done' AND r.rings < 3 AND r.kind = ?1"
                                " AND r.closed_at > ?2 AND r.closed_at <= ?3"
                                " AND (?4 = '' OR k.station = ?4) ORDER BY r.closed_at, r.op",
                 "siis", kind->id, until - TO_RING_LATE_S, until, member->station);
    while (query_next(query)) {
        if (is_to_ring(store, member, query, kind->follow_up_days, now) && n++ < TO_RING_MAX) {
            buf_puts(out, n > 1 ? "," : "");
            struct reading r = begin_reading(store, member, query_text(query, TICKET));
            put_row(&r, query, true, out);
            put_int(out, "is_to_ring", 1);
            buf_putc(out, '}');
        }
    }
    query_end(query);
    return n;
}

struct matters_left_out matter_put_open(struct store *store, const struct member *member,
                                        struct buf *out)
{
    const struct catalogue *catalogue = store_catalogue_locked(store);
    int n = 0;
    buf_putc(out, '[');
    /* A terminal alone could not say whom to ring: their numbers are at the hub. */
    for (size_t i = 0; is_hub(store) && catalogue != NULL && i < catalogue->requests_len; i++) {
        if (catalogue->requests[i].follow_up_days > 0) {
            n = put_to_ring(store, member, &catalogue->requests[i], n, out);
        }
    }
    struct matters_left_out more = {.to_ring = n > TO_RING_MAX ? n - TO_RING_MAX : 0};
    n -= (int)more.to_ring;
    const char *separator = n > 0 ? "," : "";
    /* However many there are, one's own are among them. */
    struct query *query =
        db_query(store->db,
                 MATTER_COLUMNS " WHERE r.op IN (SELECT r.op FROM request r LEFT JOIN kiosk k"
                                "  ON k.id = r.kiosk WHERE " REQUEST_IS_OPEN
                                "  AND (?1 = '' OR k.station = ?1)"
                                "  ORDER BY r.owner <> ?3, " REQUEST_NEXT_DUE ", r.op LIMIT ?2)"
                                " ORDER BY due, r.op",
                 "sis", member->station, (int64_t)(MATTERS_MAX - n), member->id);
    while (query_next(query)) {
        buf_puts(out, separator);
        struct reading r = begin_reading(store, member, query_text(query, TICKET));
        put_row(&r, query, true, out);
        buf_putc(out, '}');
        separator = ",";
        more.open--;
    }
    query_end(query);
    buf_putc(out, ']');
    more.open += matter_count_open(store, member->station);
    return more;
}

int64_t matter_count_open(struct store *store, const char *station)
{
    if (station[0] == '\0') {
        return db_int(store->db, 0, "SELECT count(*) FROM request r WHERE " REQUEST_IS_OPEN, "");
    }
    return db_int(store->db, 0,
                  "SELECT count(*) FROM kiosk k CROSS JOIN request r INDEXED BY request_pending"
                  " ON r.kiosk = k.id WHERE k.station = ?1 AND " REQUEST_IS_OPEN,
                  "s", station);
}

int64_t matter_count_bad_ratings(struct store *store, const struct member *member)
{
    if (!is_hub(store)) {
        return -1;
    }
    int64_t n = 0;
    struct query *row = db_query(
        store->db,
        "SELECT r.ticket FROM kiosk k CROSS JOIN request r INDEXED BY request_to_call_back"
        " ON r.kiosk = k.id WHERE (?1 = '' OR k.station = ?1) AND " MATTER_AWAITS_CALL_BACK,
        "s", member->station);
    while (query_next(row)) {
        n += begin_reading(store, member, query_text(row, 0)).may_open;
    }
    return n;
}

/* ---- one ---- */

/* The notes are left out where they speak of what is confidential. Returns whether it has put
 * typed words. */
static bool put_events(const struct reading *r, const struct hub_keys *keys, struct buf *out)
{
    struct store *store = r->store;
    struct arena arena = {0};
    bool has_words = false;
    const char *separator = "";
    struct query *query =
        db_query(store->db,
                 "SELECT at, kind, note, turn FROM ticket_event WHERE ticket = ?1"
                 " UNION ALL SELECT g.at, '" HEARD_STEP "' || g.result, '', o.turn"
                 " FROM telling g JOIN op o ON o.n = g.op WHERE g.ticket = ?1"
                 " ORDER BY 4",
                 "s", r->ticket);
    buf_puts(out, ",\"events\":[");
    while (query_next(query)) {
        buf_printf(out, "%s{\"at\":%lld", separator, (long long)query_int(query, 0));
        event_kind_put(event_kind_find(store, query_int(query, 3), query_text(query, 1)), out);
        struct request_words words = {.text = {TYPED_NONE, ""}};
        if (r->is_told) {
            struct request_event event = {query_text(query, 1), query_text(query, 2),
                                          query_int(query, 3)};
            words = request_words_read(store, keys, r->member, &r->rights, event, &arena);
        }
        has_words = has_words || (words.is_typed && words.text.state == TYPED_READ);
        put_text(out, "note", request_words_say(LANG_ZH, words));
        ticket_put_helper(store, r->ticket, query_int(query, 3), out);
        if (is_hub(store) && str_equal(query_text(query, 1), op_kind_word(OP_WITHDRAW))) {
            put_int(out, "is_by_hub",
                    db_int(store->db, 0,
                           "SELECT 1 FROM op WHERE n = ?1 / 1024 AND body ->> 'via' = 'sensor'",
                           "i", query_int(query, 3)));
        }
        buf_putc(out, '}');
        separator = ",";
    }
    query_end(query);
    buf_putc(out, ']');
    arena_wipe(&arena);
    arena_fini(&arena);
    return has_words;
}

/* What the rule would accept now, so that nothing is offered to be refused. */
static void put_moves(const struct reading *r, struct buf *out)
{
    struct store *store = r->store;
    const char *separator = "", *ticket = r->ticket;
    put_int(out, "may_open", r->may_open);
    if (r->may_open && !charge_allows(r->member->role, RIGHT_OPEN_REQUEST, &r->rights)) {
        put_int(out, "may_only_read", 1);
    }
    if (r->is_told && follow_up_awaits_contact(store, ticket)) {
        put_int(out, "awaits_contact", 1);
    }
    if (r->is_told && phone_visit_is_unconfirmed(store, ticket)) {
        put_int(out, "is_visit_unconfirmed", 1);
    }
    /* A kiosk only hides these moves. It does not refuse them, because its row may be out of date.
     */
    bool follows_job =
        !is_hub(store) &&
        db_int(store->db, 0, "SELECT 1 FROM request r WHERE ticket = ?1 AND " MERGED_FOLLOWS_JOB,
               "s", ticket) != 0;
    buf_puts(out, ",\"moves\":[");
    for (int kind = 0; kind < OP_KIND_COUNT; kind++) {
        /* Who works on it rings up; afterwards whoever may read the number. */
        bool is_anothers =
            kind == OP_FOLLOW_UP && r->standing.status.state != REQUEST_DONE && !r->rights.is_own;
        if (!is_anothers && !(follows_job && request_move_ends_job((enum op_kind)kind)) &&
            request_offers(&r->standing.status, (enum op_kind)kind, MOVER_STAFF) &&
            charge_allows(r->member->role, right_of_move((enum op_kind)kind), &r->rights) &&
            apply_find_veto(store, (enum op_kind)kind, ticket) == REASON_NONE) {
            buf_printf(out, "%s\"%s\"", separator, op_kind_word((enum op_kind)kind));
            separator = ",";
        }
    }
    buf_putc(out, ']');
}

/* A kiosk does not know the week of another station, so it is sent the dates. */
static void put_delays(struct store *store, const char *station, instant due_at, struct buf *out)
{
    const struct catalogue *catalogue = store_catalogue_locked(store);
    instant now = store->env->wall(store->env->ctx);
    buf_puts(out, ",\"delays\":[");
    for (int i = 0; catalogue != NULL && i < DELAYS; i++) {
        buf_printf(out, "%s%lld", i > 0 ? "," : "",
                   (long long)times_delayed(catalogue, station, due_at, times_delays[i], now));
    }
    buf_putc(out, ']');
}

bool matter_put(struct store *store, const struct member *member, const char *ticket,
                struct buf *out)
{
    bool has_words = false;
    return matter_put_opened(store, NULL, member, ticket, LANG_ZH, out, &has_words);
}

/* What the resident asked for, and what she was promised. */
static void put_filing(const struct reading *r, struct query *request,
                       const struct request_kind *of, enum lang lang, struct buf *out)
{
    struct arena arena = {0};
    const struct catalogue *catalogue = store_catalogue_locked(r->store);
    struct query *row = db_query(r->store->db,
                                 "SELECT " REQUEST_BODY ", " REQUEST_FIRST_KIND
                                 ", " PROMISED_URGENCY ", " REQUEST_LACKS_NUMBER
                                 " FROM request r JOIN op o ON o.n = r.op WHERE r.ticket = ?1",
                                 "s", r->ticket);
    bool is_told = query_next(row) && r->is_told;
    const struct urgency *urgency =
        is_told && of != NULL && !request_is_discreet(catalogue, of) &&
                request_role_has_holder(r->standing.status.role) &&
                !work_order_is_binding(r->store, r->ticket)
            ? promised_read(of, query_text(request, URGENCY), query_text(row, 2), &arena)
            : NULL;
    urgency = promise_words_fit_number(urgency, query_int(row, 3) == 0, &arena);
    const struct station *station = catalogue_find_station(catalogue, query_text(request, STATION));
    instant filed_at = query_int(request, FILED_AT);
    put_text(out, "promise", promise_words_say(station, urgency, filed_at, LANG_ZH, &arena));
    put_text(out, "promise_en", promise_words_say(station, urgency, filed_at, LANG_EN, &arena));
    json_t *body = is_told ? json_loads(query_text(row, 0), 0, NULL) : NULL;
    of = is_told ? retired_find_request(r->store, query_text(row, 1), &arena) : NULL;
    filing_add_posting(r->store, body);
    matter_put_json("answers", answers_list(catalogue, of, body, lang), out);
    json_decref(body);
    query_end(row);
    arena_fini(&arena);
}

bool matter_put_opened(struct store *store, const struct hub_keys *keys,
                       const struct member *member, const char *ticket, enum lang lang,
                       struct buf *out, bool *has_words)
{
    struct query *query = db_query(store->db, MATTER_COLUMNS " WHERE r.ticket = ?1", "s", ticket);
    if (!query_next(query)) {
        return false;
    }
    struct arena arena = {0};
    struct agreed agreed;
    struct reading r = begin_reading(store, member, ticket);
    const struct request_kind *of = retired_find_request(store, query_text(query, KIND), &arena);
    instant due_at = put_row(&r, query, false, out);
    put_delays(store, query_text(query, STATION), due_at, out);
    put_int(out, "rating", query_int(query, RATING));
    put_int(out, "is_noted", r.is_told && of != NULL && of->visitors == 0); /* by staff */
    put_int(out, "is_public", r.is_told && of != NULL && of->answer_hours > 0);
    put_int(out, "is_to_ring",
            of != NULL && is_to_ring(store, member, query, of->follow_up_days,
                                     store->env->wall(store->env->ctx)));
    put_filing(&r, query, of, lang, out);
    query_end(query);
    for (const struct mechanism *const *one = store->mechanisms; *one != NULL; one++) {
        if ((*one)->describe_request != NULL) {
            (*one)->describe_request(store, ticket, of, out);
        }
    }
    *has_words = put_events(&r, keys, out);
    if (r.is_told && r.standing.status.role != REQUEST_ROLE_CLAIM &&
        member_may(member->role, RIGHT_SETTLE, &r.rights)) {
        agreed_read(store, ticket, &agreed);
        agreed_put_word(store, keys, &agreed, MSG_TYPED_WORD_SEALED, out);
        put_int(out, "lacks_word", agreed.at != 0 && !agreed.is_word_promised);
    }
    put_moves(&r, out);
    buf_putc(out, '}');
    arena_fini(&arena);
    return true;
}
