#include "features/requests/matter.h"

#include <jansson.h>

#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/building.h"
#include "core/content/catalogue/discreet.h"
#include "core/content/catalogue/promise_words.h"
#include "core/domain/request.h"
#include "core/domain/request_sql.h"
#include "core/staff/member.h"
#include "core/staff/standing.h"
#include "core/staff/twin.h"
#include "core/store/event_kind.h"
#include "core/store/internal.h"
#include "core/store/query.h"
#include "core/store/retired.h"
#include "features/help_calls/call.h"
#include "features/requests/agreed.h"
#include "features/requests/follow_up.h"
#include "features/requests/times.h"
#include "features/requests/words.h"
#include "features/riders/amenity.h"
#include "features/riders/card.h"
#include "features/riders/content.h"

#define MATTER_COLUMNS                                                                             \
    "SELECT r.ticket, r.kind, r.state, r.urgency, r.grid, r.owner, coalesce(m.name, r.owner),"     \
    " r.filed_at, " REQUEST_NEXT_DUE " AS due, e.op IS NOT NULL AND e.box IS NOT NULL, r.op,"      \
    " coalesce(r.rating, 0), " REQUEST_BEGAN_AT ", r.closed_at, r.rings, r.rung_at,"               \
    " e.contact, (SELECT s.spot FROM sighting s WHERE s.op = r.op), coalesce(k.station, '')"       \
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
    STATION
};
enum { TO_RING_MAX = 20 };
_Static_assert(FOLLOW_UP_TRIES_MAX == 3, "as the index request_to_ring has it");

/* What is confidential is told to those alone who may open it. */
static bool is_told(struct store *store, const struct member *member, const char *ticket)
{
    struct right_matter matter;
    return member_matter(store, member, ticket, &matter) &&
           (!matter.is_confidential || member_may(member->role, RIGHT_OPEN_REQUEST, &matter));
}

/* The name of what was asked for; neutral in lists, and where the member is not to know it. */
static void put_title(struct store *store, const struct member *member, const char *ticket,
                      const char *kind, bool is_listed, struct buf *out)
{
    struct arena arena = {0};
    const struct request_kind *of = retired_find_request(store, kind, &arena);
    buf_puts(out, ",\"title\":");
    if (of != NULL && !(is_listed && of->is_confidential) && is_told(store, member, ticket)) {
        buf_puts(out, "{\"zh\":");
        buf_put_json(out, of->name.zh);
        buf_puts(out, ",\"en\":");
        buf_put_json(out, text_in(of->name, LANG_EN));
        buf_putc(out, '}');
    } else {
        query_title_json(store, kind, true, out);
    }
    arena_fini(&arena);
}

void matter_put_title(struct store *store, const struct member *member, const char *ticket,
                      const char *kind, struct buf *out)
{
    put_title(store, member, ticket, kind, true, out);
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

/* When somebody comes, for who may know what it is about. */
static void put_agreed(struct store *store, const struct member *member, const char *ticket,
                       struct buf *out)
{
    struct agreed agreed;
    if (is_told(store, member, ticket)) {
        agreed_read(store, ticket, &agreed);
        agreed_put(&agreed, out);
    }
}

/* All but the closing brace. Returns the due time that it has put. */
static instant put_row(struct store *store, const struct member *member, struct query *query,
                       bool is_listed, struct buf *out)
{
    struct request_standing standing = {0};
    struct member owner;
    request_stands(store, query_text(query, TICKET), &standing);
    bool is_another = !str_equal(standing.owner, query_text(query, OWNER)) &&
                      member_find(store, standing.owner, &owner);
    buf_puts(out, "{\"ticket\":");
    buf_put_json(out, query_text(query, TICKET));
    put_title(store, member, query_text(query, TICKET), query_text(query, KIND), is_listed, out);
    request_status_put(&standing.status, out);
    put_int(out, "is_pending", standing.is_pending);
    bool is_open = is_told(store, member, query_text(query, TICKET));
    const char *grid = is_open ? query_text(query, GRID) : "";
    instant due_at = agreed_due(store, query_text(query, TICKET), query_int(query, DUE_AT));
    if (twin_covers_due(store, member, query_text(query, KIND))) {
        due_at = twin_cover_due(store, member, query_int(query, OP), due_at);
    }
    put_text(out, "urgency", is_open ? query_text(query, URGENCY) : "");
    put_grid(store, grid, is_open ? query_text(query, SPOT) : "", out);
    put_text(out, "owner", standing.owner);
    put_text(out, "owner_name",
             is_another                  ? owner.name
             : standing.owner[0] == '\0' ? ""
                                         : query_text(query, OWNER_NAME));
    put_int(out, "filed_at", query_int(query, FILED_AT));
    put_int(out, "began_at", query_int(query, BEGAN_AT));
    put_int(out, "due_at", due_at);
    put_int(out, "closed_at", query_int(query, CLOSED_AT));
    put_int(out, "has_person", !is_open || query_int(query, PERSON) != 0);
    put_int(out, "is_own", str_equal(standing.owner, member->id));
    put_int(out, "is_of_own_grid", member_has_grid(member, grid));
    if (!is_listed || !agreed_visit_is_on_hold(&standing.status) ||
        retired_is_discreet(store, true, query_text(query, KIND))) {
        put_agreed(store, member, query_text(query, TICKET), out);
    }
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
            put_row(store, member, query, true, out);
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
        put_row(store, member, query, true, out);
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
        struct right_matter matter;
        n += member_matter(store, member, query_text(row, 0), &matter) &&
             member_may(member->role, RIGHT_OPEN_REQUEST, &matter);
    }
    return n;
}

/* ---- one ---- */

static void put_question(const char *question, struct buf *out)
{
    buf_puts(out, out->data[out->len - 1] == '[' ? "[" : ",[");
    buf_put_json(out, question);
    buf_putc(out, ',');
}

/* What the program keeps of an answer, as far as it can be read without the form. */
static void put_value(const struct field *field, const json_t *value, struct buf *out)
{
    const char *text = json_string_value(value);
    const struct option *option =
        field != NULL && text != NULL ? field_find_option(field, text) : NULL;
    char *plain = text == NULL ? json_dumps(value, JSON_COMPACT | JSON_ENCODE_ANY) : NULL;
    if (json_object_get(value, "note_s") != NULL && plain != NULL) {
        buf_puts(out, plain);
    } else {
        buf_put_json(out, option != NULL  ? option->name.zh
                          : text != NULL  ? text
                          : plain != NULL ? plain
                                          : "");
    }
    xfree_wiped(plain, plain != NULL ? strlen(plain) : 0);
}

/* Terminals of the first release send no words, only what the program makes of them. */
static void put_plain(const struct request_kind *kind, const json_t *fields, struct buf *out)
{
    const char *id;
    json_t *value;
    json_object_foreach((json_t *)fields, id, value)
    {
        const struct field *field = kind != NULL ? request_find_field(kind, id) : NULL;
        put_question(field != NULL ? field->label.zh : id, out);
        put_value(field, value, out);
        buf_putc(out, ']');
    }
}

static void put_shown_value(const struct catalogue *catalogue, const json_t *answer,
                            const json_t *value, struct buf *out)
{
    if (!json_is_string(answer)) {
        put_value(NULL, answer, out);
        return;
    }
    struct arena arena = {0};
    buf_put_json(
        out, building_update_shown(catalogue, value, json_string_value(answer), LANG_ZH, &arena));
    arena_wipe(&arena);
    arena_fini(&arena);
}

/* As the visitor read them; their own words stand in `fields` alone. */
static void put_shown(const struct catalogue *catalogue, const json_t *shown, const json_t *fields,
                      struct buf *out)
{
    const char *id;
    json_t *pair;
    json_object_foreach((json_t *)shown, id, pair)
    {
        const char *question = json_string_value(json_array_get(pair, 0));
        const json_t *answer = json_array_get(pair, 1);
        answer = answer != NULL ? answer : json_object_get(fields, id);
        if (question != NULL && answer != NULL) {
            put_question(question, out);
            put_shown_value(catalogue, answer, json_object_get(fields, id), out);
            buf_putc(out, ']');
        }
    }
}

void matter_put_answers(struct store *store, const char *ticket, const json_t *said,
                        struct buf *out)
{
    const json_t *shown = json_object_get(said, "shown");
    const json_t *fields = json_object_get(said, "fields");
    char kind[CONTENT_ID_SIZE] = "";
    struct query *query = db_query(
        store->db, "SELECT " REQUEST_FIRST_KIND " FROM request r WHERE ticket = ?1", "s", ticket);
    if (query_next(query)) {
        str_copy(kind, sizeof kind, query_text(query, 0));
        query_end(query);
    }
    buf_puts(out, ",\"answers\":[");
    if (shown != NULL) {
        put_shown(store_catalogue_locked(store), shown, fields, out);
    } else {
        struct arena arena = {0};
        put_plain(retired_find_request(store, kind, &arena), fields, out);
        arena_fini(&arena);
    }
    buf_putc(out, ']');
}

static void put_filed(struct store *store, int64_t op, const char *ticket, struct buf *out)
{
    struct query *query = db_query(store->db, "SELECT body FROM op WHERE n = ?1", "i", op);
    json_t *body = query_next(query) ? json_loads(query_text(query, 0), 0, NULL) : NULL;
    query_end(query);
    matter_put_answers(store, ticket, body, out);
    json_decref(body);
}

/* The notes are left out where they speak of what is confidential. Returns whether it has put
 * typed words. */
static bool put_events(struct store *store, const struct hub_keys *keys,
                       const struct member *member, const char *ticket, struct buf *out)
{
    struct arena arena = {0};
    struct right_matter matter;
    bool is_told_all =
        is_told(store, member, ticket) && member_matter(store, member, ticket, &matter);
    bool has_words = false;
    const char *separator = "";
    struct query *query = db_query(store->db,
                                   "SELECT at, kind, note, turn FROM ticket_event WHERE ticket = ?1"
                                   " ORDER BY turn",
                                   "s", ticket);
    buf_puts(out, ",\"events\":[");
    while (query_next(query)) {
        buf_printf(out, "%s{\"at\":%lld", separator, (long long)query_int(query, 0));
        event_kind_put(event_kind_find(store, query_int(query, 3), query_text(query, 1)), out);
        struct request_words words = {.text = {TYPED_NONE, ""}};
        if (is_told_all) {
            struct request_event event = {query_text(query, 1), query_text(query, 2),
                                          query_int(query, 3)};
            words = request_words_read(store, keys, member, &matter, event, &arena);
        }
        has_words = has_words || (words.is_typed && words.text.state == TYPED_READ);
        put_text(out, "note", request_words_say(LANG_ZH, words));
        ticket_put_helper(store, ticket, query_int(query, 3), out);
        buf_putc(out, '}');
        separator = ",";
    }
    query_end(query);
    buf_putc(out, ']');
    arena_wipe(&arena);
    arena_fini(&arena);
    return has_words;
}

/* The password is for who may go. */
static void put_word(struct store *store, const struct hub_keys *keys, const struct member *member,
                     const char *ticket, const struct request_standing *standing, struct buf *out)
{
    struct right_matter matter;
    struct agreed agreed;
    if (!is_told(store, member, ticket) || !member_matter(store, member, ticket, &matter)) {
        return;
    }
    matter.is_own = str_equal(standing->owner, member->id);
    if (member_may(member->role, RIGHT_SETTLE, &matter)) {
        agreed_read(store, ticket, &agreed);
        agreed_put_word(store, keys, &agreed, MSG_TYPED_WORD_SEALED, out);
    }
}

/* What the rule would accept now, so that nothing is offered to be refused. */
static void put_moves(struct store *store, const struct member *member, const char *ticket,
                      const struct request_standing *standing, struct buf *out)
{
    struct right_matter matter;
    bool is_known = member_matter(store, member, ticket, &matter);
    matter.is_own = is_known && str_equal(standing->owner, member->id);
    const char *separator = "";
    put_int(out, "may_open", is_known && member_may(member->role, RIGHT_OPEN_REQUEST, &matter));
    if (is_known && is_told(store, member, ticket) && follow_up_awaits_contact(store, ticket)) {
        put_int(out, "awaits_contact", 1);
    }
    /* A kiosk only hides these moves. It does not refuse them, because its row may be out of date.
     */
    bool follows_job =
        !is_hub(store) &&
        db_int(store->db, 0, "SELECT 1 FROM request r WHERE ticket = ?1 AND " MERGED_FOLLOWS_JOB,
               "s", ticket) != 0;
    buf_puts(out, ",\"moves\":[");
    for (int kind = 0; is_known && kind < OP_KIND_COUNT; kind++) {
        /* Who works on it rings up; afterwards whoever may read the number. */
        bool is_anothers =
            kind == OP_FOLLOW_UP && standing->status.state != REQUEST_DONE && !matter.is_own;
        if (!is_anothers && !(follows_job && request_move_ends_job((enum op_kind)kind)) &&
            request_offers(&standing->status, (enum op_kind)kind, MOVER_STAFF) &&
            member_may(member->role, right_of_move((enum op_kind)kind), &matter) &&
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
    return matter_put_opened(store, NULL, member, ticket, out, &has_words);
}

bool matter_put_opened(struct store *store, const struct hub_keys *keys,
                       const struct member *member, const char *ticket, struct buf *out,
                       bool *has_words)
{
    struct query *query = db_query(store->db, MATTER_COLUMNS " WHERE r.ticket = ?1", "s", ticket);
    if (!query_next(query)) {
        return false;
    }
    char kind[CONTENT_ID_SIZE];
    struct request_standing standing = {0};
    int64_t op = query_int(query, OP);
    bool is_told_all = is_told(store, member, ticket);
    str_copy(kind, sizeof kind, query_text(query, KIND));
    request_stands(store, ticket, &standing);
    instant due_at = put_row(store, member, query, false, out);
    put_delays(store, query_text(query, STATION), due_at, out);
    put_int(out, "rating", query_int(query, RATING));
    struct arena arena = {0};
    const struct request_kind *of = retired_find_request(store, kind, &arena);
    put_int(out, "is_noted", is_told_all && of != NULL && of->visitors == 0); /* by staff */
    put_int(out, "is_public", is_told_all && of != NULL && of->answer_hours > 0);
    const struct urgency *urgency = of != NULL && !retired_is_discreet(store, true, kind)
                                        ? request_find_urgency(of, query_text(query, URGENCY))
                                        : NULL;
    const struct station *station =
        catalogue_find_station(store_catalogue_locked(store), query_text(query, STATION));
    instant filed_at = query_int(query, FILED_AT);
    put_text(out, "promise", promise_words_say(station, urgency, filed_at, LANG_ZH, &arena));
    put_text(out, "promise_en", promise_words_say(station, urgency, filed_at, LANG_EN, &arena));
    put_int(out, "is_to_ring",
            of != NULL && is_to_ring(store, member, query, of->follow_up_days,
                                     store->env->wall(store->env->ctx)));
    query_end(query);
    if (is_told_all) {
        put_filed(store, op, ticket, out);
    } else {
        buf_puts(out, ",\"answers\":[]");
    }
    for (const struct mechanism *const *one = store->mechanisms; *one != NULL; one++) {
        if ((*one)->describe_request != NULL) {
            (*one)->describe_request(store, ticket, of, out);
        }
    }
    *has_words = put_events(store, keys, member, ticket, out);
    put_word(store, keys, member, ticket, &standing, out);
    put_moves(store, member, ticket, &standing, out);
    buf_putc(out, '}');
    arena_fini(&arena);
    return true;
}

int64_t query_open_matters(struct store *store, instant now)
{
    return db_int(store->db, 0, "SELECT count(*) FROM request r WHERE " REQUEST_IS_OPEN, "") +
           call_count_waiting(store, now);
}
