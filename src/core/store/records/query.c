#include "core/store/records/query.h"
#include "core/domain/booking_sql.h"
#include "core/domain/booking_status.h"
#include "core/domain/request.h"

#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/content/catalogue/discreet.h"
#include "core/domain/agreed_visit.h"
#include "core/domain/request_sql.h"
#include "core/store/internal.h"
#include "core/store/records/event_kind.h"
#include "core/store/records/filing.h"
#include "core/store/records/former_time.h"
#include "core/store/records/kiosk_row.h"
#include "core/store/records/retired.h"

struct session_counts query_session_counts(struct store *store, const char *session,
                                           int32_t capacity)
{
    struct session_counts counts = {.capacity = capacity, .left = capacity};
    char kiosk[META_VALUE_MAX] = "";
    bool is_kiosk = !is_hub(store) && store_meta_get(store, "kiosk", kiosk, sizeof kiosk);
    struct query *query = db_query(
        store->db,
        "SELECT s.capacity, s.waiting_parties,"
        " coalesce((SELECT granted - returned - drawn FROM pool"
        "  WHERE session = s.id AND owner = 'hub'), s.capacity),"
        " coalesce((SELECT granted - returned - drawn FROM pool"
        "  WHERE session = s.id AND owner = ?2), 0), s.waiting_seats FROM session s WHERE s.id = ?1",
        "ss", session, kiosk);
    if (query_next(query)) {
        counts.capacity = (int32_t)query_int(query, 0);
        counts.waiting_parties = (int32_t)query_int(query, 1);
        counts.left = (int32_t)query_int(query, 2);
        counts.left_own = is_kiosk ? (int32_t)query_int(query, 3) : 0;
        counts.waiting_seats = (int32_t)query_int(query, 4);
        query_end(query);
    }
    if (is_kiosk) {
        counts.pending_seats = (int32_t)db_int(
            store->db, 0,
            "SELECT coalesce(sum(b.seats), 0) FROM op o JOIN booking b ON b.op = o.n"
            " WHERE o.acked = 0 AND b.state = 'provisional' AND (b.session = ?1"
            " OR EXISTS (SELECT 1 FROM booking_slot s WHERE s.op = b.op AND s.session = ?1))",
            "s", session);
        counts.left -= counts.pending_seats;
    }
    counts.left = counts.left < 0 ? 0 : counts.left;
    counts.left_own = counts.left_own < 0 ? 0 : counts.left_own;
    return counts;
}

/* ---- tickets ---- */

static const char *member_text(const json_t *object, const char *name)
{
    const char *text = json_string_value(json_object_get(object, name));
    return text != NULL ? text : "";
}

static int64_t member_int(const json_t *object, const char *name)
{
    return json_integer_value(json_object_get(object, name));
}

static void take_events(const json_t *object, struct arena *arena, struct ticket_view *view)
{
    const json_t *events = json_object_get(object, "events");
    size_t n = json_array_size(events);
    size_t skip = n > TICKET_EVENTS_MAX ? n - TICKET_EVENTS_MAX : 0;
    view->events_len = n - skip;
    view->events_more = skip;
    view->events = arena_array(arena, n - skip, sizeof *view->events);
    for (size_t i = skip; i < n; i++) {
        const json_t *event = json_array_get(events, i);
        view->events[i - skip] =
            (struct ticket_event){.at = member_int(event, "at"),
                                  .kind = arena_strdup(arena, event_kind_read(event)),
                                  .note = arena_strdup(arena, member_text(event, "note")),
                                  .is_sealed = member_int(event, "is_sealed") != 0,
                                  .helper = arena_strdup(arena, member_text(event, "helper"))};
    }
}

static void take_words(const json_t *object, struct ticket_view *view)
{
    str_copy(view->party, sizeof view->party, member_text(object, "party"));
    str_copy(view->party_en, sizeof view->party_en, member_text(object, "party_en"));
    str_copy(view->promised, sizeof view->promised, member_text(object, "promised"));
    view->subject = filing_parse_subject(object);
    str_copy(view->purpose, sizeof view->purpose, member_text(object, "purpose"));
    str_copy(view->door_word, sizeof view->door_word, member_text(object, "door_word"));
}

/* A visit that was on hold does not come back once its time is over. */
static bool is_visit_off(const struct ticket_view *view)
{
    bool is_passed_on = false, is_taken_late = false;
    for (size_t i = 0; i < view->events_len; i++) {
        const struct ticket_event *event = &view->events[i];
        if (str_equal(event->kind, "agree")) {
            is_passed_on = is_taken_late = false;
        }
        is_passed_on |= str_equal(event->kind, "transfer") || str_equal(event->kind, "carried_on");
        is_taken_late |= (str_equal(event->kind, "take") || str_equal(event->kind, "transfer")) &&
                         event->at >= view->agreed_until;
    }
    return is_passed_on && (agreed_visit_is_on_hold(&view->status) ||
                            (is_taken_late && !agreed_visit_has_party(&view->status)));
}

/* A request that is merged into an overdue one shares a due time that was never promised. */
static instant keep_if_promised(instant due, instant filed)
{
    return due < filed ? 0 : due;
}

/* What its history says of its session: the last word on whether it takes place. */
static void follow_events(struct ticket_view *view)
{
    bool is_called_off = false, has_lapsed = false;
    view->waits_since = view->created_at;
    for (size_t i = 0; i < view->events_len; i++) {
        const struct ticket_event *event = &view->events[i];
        is_called_off = str_equal(event->kind, "called_off");
        has_lapsed = str_equal(event->kind, "lapse");
        if (!str_equal(event->kind, op_kind_word(OP_REPLY)) &&
            !str_equal(event->kind, op_kind_word(OP_RECLASSIFY)) &&
            !str_equal(event->kind, op_kind_word(OP_MERGE))) {
            view->waits_since = event->at;
        }
        view->is_changed |= str_equal(event->kind, "rebook") ||
                            str_equal(event->kind, "relocated") ||
                            str_equal(event->kind, "resized");
    }
    view->due_at = keep_if_promised(view->due_at, view->created_at);
    view->first_due_at = keep_if_promised(view->first_due_at, view->created_at);
    if (is_visit_off(view)) {
        view->agreed_at = view->agreed_until = 0;
    }
    if ((is_called_off || has_lapsed) && str_equal(view->state, "cancelled")) {
        str_copy(view->state, sizeof view->state, is_called_off ? "called_off" : "lapsed");
    }
}

enum status ticket_view_parse(const char *json, struct arena *arena, struct ticket_view *out)
{
    json_t *object = json_loads(json, 0, NULL);
    const char *kind = member_text(object, "kind");
    struct ticket_view view = {.is_request = str_equal(kind, "request"),
                               .created_at = member_int(object, "created_at"),
                               .starts_at = member_int(object, "starts_at"),
                               .ends_at = member_int(object, "ends_at"),
                               .seats = (int32_t)member_int(object, "seats"),
                               .rank = (int32_t)member_int(object, "place"),
                               .turn_at = member_int(object, "turn_at"),
                               .guests = (int32_t)member_int(object, "guests"),
                               .adults = (int32_t)member_int(object, "adults"),
                               .children = (int32_t)member_int(object, "children"),
                               .unnamed = (int32_t)member_int(object, "unnamed"),
                               .lacks_number = member_int(object, "lacks_number") != 0,
                               .has_phone = member_int(object, "has_phone") != 0,
                               .status = request_status_parse(object),
                               .is_offered = member_int(object, "is_offered") != 0,
                               .answer_by = member_int(object, "answer_by"),
                               .due_at = member_int(object, "due_at"),
                               .closed_at = member_int(object, "closed_at"),
                               .agreed_at = member_int(object, "agreed_at"),
                               .agreed_until = member_int(object, "agreed_until"),
                               .party_comes_at = member_int(object, "party_comes_at"),
                               .came_at = member_int(object, "came_at"),
                               .has_consent = member_int(object, "has_consent") != 0,
                               .erase_days = (int32_t)member_int(object, "erase_days"),
                               .additions = (int32_t)member_int(object, "additions"),
                               .is_word_sealed = member_int(object, "is_word_sealed") != 0,
                               .rating = (int32_t)member_int(object, "rating")};
    enum status status = ERR_PARSE;
    /* Other tickets exist for the record only, and have no page of their own. */
    bool has_page = str_equal(kind, "booking") || str_equal(kind, "request");
    if (json_is_object(object) && has_page &&
        str_copy(view.ticket, sizeof view.ticket, member_text(object, "ticket")) &&
        str_copy(view.programme, sizeof view.programme, member_text(object, "programme")) &&
        str_copy(view.state, sizeof view.state, member_text(object, "state")) &&
        str_copy(view.session, sizeof view.session, member_text(object, "session")) &&
        str_copy(view.urgency, sizeof view.urgency, member_text(object, "urgency")) &&
        str_copy(view.grid, sizeof view.grid, member_text(object, "grid"))) {
        view.first_due_at = json_object_get(object, "first_due_at") != NULL
                                ? member_int(object, "first_due_at")
                                : view.due_at;
        take_words(object, &view);
        take_events(object, arena, &view);
        follow_events(&view);
        former_time_find(&view, member_int(object, "first_turn_at"), arena);
        view.was_at =
            member_int(object, "known_at") != 0 ? member_int(object, "known_at") : view.was_at;
        view.unread = (int32_t)member_int(object, "unread");
        *out = view;
        status = OK;
    }
    json_decref(object);
    return status;
}

static void put_open(const struct request_kind *kind, const json_t *shown, struct buf *out)
{
    char *posting = json_dumps(json_object_get(shown, QUERY_SHOWN_POSTING), JSON_COMPACT);
    const char *separator = posting != NULL ? "," : "";
    buf_putc(out, '{');
    if (posting != NULL) {
        buf_printf(out, "\"" QUERY_SHOWN_POSTING "\":%s", posting);
    }
    free(posting);
    for (size_t i = 0; i < kind->fields_len; i++) {
        const struct field *field = &kind->fields[i];
        char *pair = json_dumps(json_object_get(shown, field->id), JSON_COMPACT);
        if (pair != NULL && field->class == FIELD_CLASS_OPEN) {
            buf_printf(out, "%s\"%s\":%s", separator, field->id, pair);
            separator = ",";
        }
        free(pair);
    }
    buf_putc(out, '}');
}

bool query_asked_json(struct store *store, const struct catalogue *catalogue, const char *ticket,
                      struct buf *out)
{
    struct query *query = db_query(store->db,
                                   "SELECT r.kind, " REQUEST_BODY ", " REQUEST_FIRST_KIND
                                   " FROM request r JOIN op o ON o.n = r.op WHERE r.ticket = ?1",
                                   "s", ticket);
    if (!query_next(query)) {
        return false;
    }
    const struct request_kind *kind =
        catalogue != NULL ? catalogue_find_request(catalogue, query_text(query, 0)) : NULL;
    const struct request_kind *form =
        kind != NULL ? catalogue_find_request(catalogue, query_text(query, 2)) : NULL;
    json_t *body = json_loads(query_text(query, 1), 0, NULL);
    query_end(query);
    filing_add_posting(store, body);
    const json_t *shown = json_object_get(body, "shown");
    bool is_told = form != NULL && !request_is_discreet(catalogue, kind) &&
                   !request_is_discreet(catalogue, form) && json_is_object(shown);
    if (is_told) {
        put_open(form, shown, out);
    }
    json_decref(body);
    return is_told;
}

size_t query_dates(struct store *store, const char *ticket, struct slip_date out[BOOKING_DATES_MAX])
{
    size_t n = 0;
    struct query *query =
        db_query(store->db,
                 "SELECT b.ticket, b.starts_at, b.ends_at, b.seats, " BOOKING_SHOWN_WORD ","
                 " (SELECT CASE WHEN e.kind = 'rebook' THEN 0 ELSE 1 END FROM ticket_event e"
                 "  WHERE e.ticket = b.ticket AND e.kind IN('moved', 'resized', 'rebook')"
                 "  ORDER BY e.turn DESC LIMIT 1)"
                 " FROM booking b WHERE b.state <> 'refused'"
                 " AND b.op IN " SLIP_OPS_SQL " ORDER BY b.starts_at, b.op LIMIT ?2",
                 "si", ticket, (int64_t)BOOKING_DATES_MAX);
    for (; query_next(query); n++) {
        out[n] = (struct slip_date){.starts_at = query_int(query, 1),
                                    .ends_at = query_int(query, 2),
                                    .seats = (int32_t)query_int(query, 3),
                                    .is_retimed = query_int(query, 5) != 0};
        str_copy(out[n].ticket, sizeof out[n].ticket, query_text(query, 0));
        str_copy(out[n].state, sizeof out[n].state, query_text(query, 4));
    }
    return n;
}

const struct slip_date *query_date_meant(const struct slip_date *dates, size_t n, instant now)
{
    for (size_t i = 0; i < n; i++) {
        if (dates[i].ends_at > now && !booking_is_given_up(booking_status_of(dates[i].state))) {
            return &dates[i];
        }
    }
    for (size_t i = n; i > 0; i--) {
        if (dates[i - 1].starts_at <= now) {
            return &dates[i - 1];
        }
    }
    return &dates[0];
}

void query_dates_json(struct store *store, const char *ticket, struct buf *out)
{
    struct slip_date dates[BOOKING_DATES_MAX];
    size_t n = query_dates(store, ticket, dates);
    buf_putc(out, '[');
    for (size_t i = 0; i < n; i++) {
        buf_printf(out, "%s{\"ticket\":\"%s\"", i > 0 ? "," : "", dates[i].ticket);
        put_int(out, "starts_at", dates[i].starts_at);
        put_int(out, "ends_at", dates[i].ends_at);
        put_int(out, "seats", dates[i].seats);
        put_text(out, "state", dates[i].state);
        if (dates[i].is_retimed) {
            put_int(out, "retimed", 1);
        }
        buf_putc(out, '}');
    }
    buf_putc(out, ']');
}

/* ---- ops ---- */

bool query_op_verdict(struct store *store, const struct op_id *id, struct verdict *out,
                      bool *is_final)
{
    struct query *query = db_query(store->db, "SELECT data, acked FROM op WHERE id = ?1", "b",
                                   id->bytes, sizeof id->bytes);
    if (!query_next(query)) {
        return false;
    }
    bool is_good = verdict_from_json(query_text(query, 0), out) == OK;
    *is_final = query_int(query, 1) != 0;
    query_end(query);
    return is_good;
}

void query_pending_move(struct store *store, const char *ticket, char kind[OP_KIND_SIZE])
{
    struct query *query = db_query(
        store->db,
        "SELECT kind FROM op WHERE ticket = ?1 AND acked = 0 AND code = 'provisional'"
        " AND kind NOT IN('open', 'tell', 'delay', 'agree', 'follow_up', 'entrust', 'collect',"
        " 'add_words', 'rename')"
        " AND (kind <> 'check_in' OR body ->> 'slip' IS NULL)" /* It may come to nothing. */
        " AND n NOT IN (SELECT op FROM ticket) ORDER BY n DESC LIMIT 1",
        "s", ticket);
    kind[0] = '\0';
    if (query_next(query)) {
        str_copy(kind, OP_KIND_SIZE, query_text(query, 0));
        query_end(query);
    }
}

bool query_envelope(struct store *store, const char *ticket, struct arena *arena,
                    const unsigned char **box, size_t *len)
{
    struct query *query = db_query(store->db,
                                   "SELECT e.box FROM ticket t JOIN envelope e ON e.op = t.op"
                                   " WHERE t.number = ?1 AND length(e.box) > 0",
                                   "s", ticket);
    if (!query_next(query)) {
        return false;
    }
    const void *bytes = query_blob(query, 0, len);
    unsigned char *copy = arena_alloc(arena, *len);
    memcpy(copy, bytes, *len);
    *box = copy;
    query_end(query);
    return true;
}

bool query_ticket_is_told(struct store *store, const char *ticket)
{
    return db_int(store->db, 1,
                  "SELECT o.acked FROM ticket t JOIN op o ON o.n = t.op WHERE t.number = ?1", "s",
                  ticket) != 0;
}

int64_t query_outbox_len(struct store *store)
{
    return db_int(store->db, 0, "SELECT count(*) FROM op WHERE acked = 0", "");
}

int64_t query_outbox_age_s(struct store *store)
{
    int64_t oldest =
        db_int(store->db, 0, "SELECT coalesce(min(wall), 0) FROM op WHERE acked = 0", "");
    int64_t age_s = store->env->wall(store->env->ctx) - oldest;
    return oldest == 0 || age_s < 0 ? 0 : age_s;
}

/* What is so by now of the op that staff were told of; false: it is forgotten, or the hub, set back
 * to a copy, has decided once more. */
static bool take_dispute(struct store *store, const char *id_hex, struct dispute *out)
{
    struct op_id id;
    if (!hex_decode(id_hex, id.bytes, sizeof id.bytes)) {
        return false;
    }
    struct query *query =
        db_query(store->db, "SELECT kind, ticket, wall, code, reason FROM op WHERE id = ?1", "b",
                 id.bytes, sizeof id.bytes);
    if (!query_next(query)) {
        return false;
    }
    out->at = query_int(query, 2);
    str_copy(out->kind, sizeof out->kind, query_text(query, 0));
    str_copy(out->ticket, sizeof out->ticket, query_text(query, 1));
    str_copy(out->decided, sizeof out->decided, query_text(query, 3));
    str_copy(out->decided_why, sizeof out->decided_why, query_text(query, 4));
    query_end(query);
    return str_equal(out->decided, "refused") || str_equal(out->decided, "parked");
}

size_t query_disputes(struct store *store, instant since, struct dispute *out, size_t max)
{
    size_t n = 0;
    struct query *query = db_query(store->db,
                                   "SELECT ref, detail FROM staff_item WHERE kind = 'dispute'"
                                   " AND at >= ?1 ORDER BY n DESC",
                                   "i", since);
    while (n < max && query_next(query)) {
        const char *told = query_text(query, 1);
        size_t len = strcspn(told, " ");
        struct dispute *dispute = &out[n];
        if (told[len] == '\0' || len >= sizeof dispute->told ||
            !take_dispute(store, query_text(query, 0), dispute)) {
            continue;
        }
        memcpy(dispute->told, told, len);
        dispute->told[len] = '\0';
        str_copy(dispute->told_why, sizeof dispute->told_why, told + len + 1);
        n++;
    }
    query_end(query);
    return n;
}

size_t query_count_disputes(struct store *store, instant since)
{
    return (size_t)db_int(store->db, 0,
                          "SELECT count(*) FROM staff_item WHERE kind = 'dispute' AND at >= ?1",
                          "i", since);
}

/* ---- kiosks ---- */

struct kiosk_row kiosk_row_read(struct query *query)
{
    struct kiosk_row row = {.number = query_int(query, 2), .is_active = query_int(query, 3) != 0};
    size_t len = 0;
    const void *key = query_blob(query, 4, &len);
    str_copy(row.id, sizeof row.id, query_text(query, 0));
    str_copy(row.station, sizeof row.station, query_text(query, 1));
    if (len == sizeof row.key) {
        memcpy(row.key, key, len);
    }
    return row;
}

static bool take_kiosk(struct query *query, struct kiosk_row *out)
{
    if (!query_next(query)) {
        return false;
    }
    *out = kiosk_row_read(query);
    query_end(query);
    return true;
}

bool query_kiosk_by_number(struct store *store, int64_t number, struct kiosk_row *out)
{
    return take_kiosk(db_query(store->db,
                               "SELECT " KIOSK_ROW_COLUMNS " FROM kiosk"
                               " WHERE number = ?1",
                               "i", number),
                      out);
}

const unsigned char *query_ticket_key(struct store *store, const char number[TICKET_SIZE],
                                      struct kiosk_row *kiosk)
{
    return query_kiosk_by_number(store, number_enrolment(number), kiosk) ? kiosk->key : NULL;
}

bool query_kiosk(struct store *store, const char *id, struct kiosk_row *out)
{
    return take_kiosk(db_query(store->db,
                               "SELECT " KIOSK_ROW_COLUMNS " FROM kiosk"
                               " WHERE id = ?1",
                               "s", id),
                      out);
}

void query_title_json(struct store *store, const char *programme, bool is_request, struct buf *out)
{
    struct arena arena = {0};
    struct text title = retired_find_title(store, is_request, programme, &arena);
    buf_puts(out, "{\"zh\":");
    buf_put_json(out, title.zh);
    buf_puts(out, ",\"en\":");
    buf_put_json(out, title.en);
    buf_putc(out, '}');
    arena_fini(&arena);
}
