#include "service/staff_api/rider.h"

#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/domain/booking_sql.h"
#include "core/domain/booking_status.h"
#include "core/domain/request_sql.h"
#include "core/store/body.h"
#include "core/store/open_envelope.h"
#include "core/store/query.h"
#include "core/store/retired.h"
#include "features/riders/card.h"
#include "features/riders/confirmation.h"
#include "lib/db/db.h"
#include "service/staff_api/card_row.h"

struct report {
    char programme[CONTENT_ID_SIZE], what[CONTENT_ID_SIZE], ticket[TICKET_SIZE];
    bool is_joined;
    int64_t turn; /* when something happened to it last */
    instant at;
    struct request_status status;
};

struct told {
    struct report reports[RIDER_REPORTS_MAX + 1]; /* The last place is scratch. */
    struct report latest;
    size_t n;
    int64_t more, accepted;
};

static bool comes_before(const struct report *one, const struct report *other)
{
    bool is_open = request_is_open(one->status.state);
    return is_open != request_is_open(other->status.state) ? is_open : one->turn > other->turn;
}

static void insert(struct told *told, const struct report *report)
{
    size_t i = told->n;
    if (i == 0 || report->turn > told->latest.turn) {
        told->latest = *report;
    }
    for (; i > 0 && comes_before(report, &told->reports[i - 1]); i--) {
        told->reports[i] = told->reports[i - 1];
    }
    told->reports[i] = *report;
    if (told->n < RIDER_REPORTS_MAX) {
        told->n++;
    } else {
        told->more++;
    }
}

/* The card that asks, and the other keys of its phone number. */
struct asker {
    const struct hub_keys *keys;
    const char *card;
    struct holder holder;
    bool is_confirmed;
    char offered_by[TICKET_SIZE]; /* the ticket after which the card was made */
};

static bool may_list(const struct asker *asker, const void *card)
{
    bool is_own = memcmp(asker->card, card, HASH_SIZE) == 0;
    for (size_t i = 0; asker->is_confirmed && i < asker->holder.n; i++) {
        is_own = is_own || memcmp(asker->holder.keys[i], card, HASH_SIZE) == 0;
    }
    return is_own;
}

/* A request with a phone number names its card inside the envelope (intent_add_card). */
static bool names_listed_card(struct store *store, const struct asker *asker, int64_t op)
{
    json_t *person = envelope_open(store, asker->keys, op, NULL);
    const char *card = row_text(person, "card");
    bool is_listed = strlen(card) == HASH_SIZE && may_list(asker, card);
    json_decref(person);
    return is_listed ||
           db_int(store_db(store), 0,
                  "SELECT 1 FROM ticket WHERE op = ?1 AND (number = ?2 OR lead = ?2) AND ?2 <> ''",
                  "is", op, asker->offered_by) != 0;
}

static void gather(struct store *store, const struct asker *asker,
                   const unsigned char key[HASH_SIZE], struct told *told)
{
    bool is_phone = !card_is_key(key);
    if (!is_phone && !may_list(asker, key)) {
        return;
    }
    struct query *query = db_query(
        store_db(store),
        "SELECT r.kind, min(e.op), coalesce((SELECT max(v.turn) FROM ticket_event v"
        "  WHERE v.ticket = r.ticket), max(o.turn)),"
        " (" REQUEST_IS_IN_HAND " OR " REQUEST_IS_COMPLETED ")"
        "  AND EXISTS (SELECT 1 FROM sighting s WHERE s.op = r.op),"
        " min(o.judged_at), coalesce((SELECT s.what FROM sighting s WHERE s.op = r.op), ''),"
        " r.ticket, r.op, " REQUEST_STATUS_COLUMNS
        " FROM envelope e JOIN op o ON o.n = e.op JOIN request r ON r.ticket = o.ticket"
        " WHERE e.contact = ?1 AND o.kind IN('file','join') AND o.code = 'accepted' GROUP BY r.op",
        "b", key, (size_t)HASH_SIZE);
    while (query_next(query)) {
        if (is_phone && !names_listed_card(store, asker, query_int(query, 1))) {
            continue;
        }
        struct report report = {.turn = query_int(query, 2),
                                .at = query_int(query, 4),
                                .is_joined = query_int(query, 1) != query_int(query, 7),
                                .status = request_status_read(store, query, 8)};
        told->accepted += query_int(query, 3);
        if (!retired_is_discreet(store, true, query_text(query, 0))) {
            (void)str_copy(report.programme, sizeof report.programme, query_text(query, 0));
            (void)str_copy(report.what, sizeof report.what, query_text(query, 5));
            (void)str_copy(report.ticket, sizeof report.ticket, query_text(query, 6));
            insert(told, &report);
        }
    }
    query_end(query);
}

static void put_members(struct store *store, const struct report *report, instant now,
                        struct buf *out)
{
    card_row_put(store, report->ticket, report->is_joined, now, out);
    buf_puts(out, ",\"title\":");
    query_title_json(store, report->programme, true, out);
    put_text(out, "programme", report->programme);
    request_status_put(&report->status, out);
    put_text(out, "what", report->what);
    put_int(out, "at", report->at);
}

/* Returns the answers to the form's open multiple choices, or NULL if it is no order to repeat. */
static json_t *pick_choices(const struct request_kind *kind, const char *body)
{
    json_t *filed = json_loads(body, 0, NULL), *choices = json_object();
    bool is_order = !kind->is_joinable && row_text(filed, "posting")[0] == '\0';
    for (const struct field *field = kind->fields; field < kind->fields + kind->fields_len;
         field++) {
        is_order = is_order && field->kind != FIELD_DATE && field->kind != FIELD_HALFDAYS;
        if (field->kind == FIELD_CHOICES && field->class == FIELD_CLASS_OPEN) {
            json_object_set(choices, field->id,
                            json_object_get(json_object_get(filed, "fields"), field->id));
        }
    }
    json_decref(filed);
    if (!is_order || json_object_size(choices) == 0) {
        json_decref(choices);
        return NULL;
    }
    return choices;
}

/* A finder must not learn where a child will be. */
static const struct series *find_open_series(struct store *store, const char *id)
{
    const struct series *series = catalogue_find_bookable(store_catalogue(store), id);
    return series != NULL && !series->is_collected && !retired_is_discreet(store, false, id)
               ? series
               : NULL;
}

/* The envelopes `e` with the phone number of the card that the op ?1 made. */
#define OF_NUMBER " FROM envelope own JOIN envelope e ON e.contact = own.contact AND own.op = ?1"

static void put_bookings(struct store *store, const struct asker *asker, instant now,
                         struct buf *out)
{
    int n = 0;
    struct query *query = db_query(
        store_db(store),
        "SELECT b.op, b.programme, " BOOKING_SHOWN_WORD ","
        " b.starts_at + CASE WHEN b.turn_s > 0 THEN b.turn_s ELSE 0 END, b.ticket" OF_NUMBER
        " JOIN booking b ON b.op = e.op WHERE b.ends_at > ?2"
        " ORDER BY b.starts_at, b.op",
        "ii", card_find_op(store, asker->card), now);
    buf_puts(out, ",\"bookings\":[");
    while (n < CARD_BOOKINGS_MAX && query_next(query)) {
        enum booking_status status = booking_status_of(query_text(query, 2));
        bool matters = booking_is_current(status) || status == BOOKING_STATUS_MISSED ||
                       status == BOOKING_STATUS_CALLED_OFF;
        if (matters && find_open_series(store, query_text(query, 1)) != NULL &&
            names_listed_card(store, asker, query_int(query, 0))) {
            buf_puts(out, n++ > 0 ? ",{" : "{");
            card_row_put(store, query_text(query, 4), false, now, out);
            buf_puts(out, ",\"title\":");
            query_title_json(store, query_text(query, 1), false, out);
            put_text(out, "programme", query_text(query, 1));
            put_text(out, "state", query_text(query, 2));
            put_int(out, "at", query_int(query, 3));
            buf_putc(out, '}');
        }
    }
    query_end(query);
    buf_putc(out, ']');
}

/* A request has no seats. Returns NULL if the errand is not to be repeated. */
static json_t *describe_repeat(struct store *store, const char *id, int64_t seats, const char *body)
{
    if (seats > 0) {
        const struct series *series = find_open_series(store, id);
        return series != NULL && !series->is_room
                   ? json_pack("{ss si}", "programme", id, "seats", (int)seats)
                   : NULL;
    }
    const struct request_kind *kind = catalogue_find_request(store_catalogue(store), id);
    json_t *choices =
        kind != NULL && !retired_is_discreet(store, true, id) ? pick_choices(kind, body) : NULL;
    return choices != NULL ? json_pack("{ss so}", "programme", id, "fields", choices) : NULL;
}

static void put_repeats(struct store *store, const struct asker *asker, struct buf *out)
{
    json_t *repeats = json_array(), *seen = json_object();
    struct query *query = db_query(
        store_db(store),
        "SELECT e.op, coalesce(b.programme, r.kind), coalesce(b.seats, 0), o.body" OF_NUMBER
        " JOIN op o ON o.n = e.op LEFT JOIN booking b ON b.op = e.op"
        " LEFT JOIN request r ON r.op = e.op WHERE coalesce(b.op, r.op) IS NOT NULL"
        " ORDER BY e.op DESC",
        "i", card_find_op(store, asker->card));
    while (json_array_size(repeats) < CARD_REPEATS_MAX && query_next(query)) {
        const char *id = query_text(query, 1);
        if (json_object_get(seen, id) == NULL &&
            names_listed_card(store, asker, query_int(query, 0))) {
            json_object_set_new(seen, id, json_true());
            json_array_append_new(
                repeats, describe_repeat(store, id, query_int(query, 2), query_text(query, 3)));
        }
    }
    query_end(query);
    char *text = json_dumps(repeats, JSON_COMPACT);
    buf_printf(out, ",\"again\":%s", text);
    free(text);
    json_decref(repeats);
    json_decref(seen);
}

void rider_put_reports(struct store *store, const struct hub_keys *keys, const char *card,
                       instant now, struct buf *out)
{
    struct told told = {0};
    struct asker asker = {.keys = keys, .card = card};
    if (strlen(card) != HASH_SIZE || card_find(store, card, now) != CARD_IN_FORCE) {
        buf_puts(out, "{}");
        return;
    }
    json_t *details = envelope_open(store, keys, card_find_op(store, card), NULL);
    (void)str_copy(asker.offered_by, sizeof asker.offered_by, row_text(details, "ticket"));
    json_decref(details);
    card_find_holder(store, (const unsigned char *)card, &asker.holder);
    asker.is_confirmed = card_is_confirmed(store, (const unsigned char *)card);
    for (size_t i = 0; i < asker.holder.n; i++) {
        gather(store, &asker, asker.holder.keys[i], &told);
    }
    buf_printf(out, "{\"confirmed\":%s", asker.is_confirmed ? "true" : "false");
    if (card_find_parts(store, card) != 0) {
        put_bookings(store, &asker, now, out);
        put_repeats(store, &asker, out);
    }
    if (told.n > 0) {
        buf_putc(out, ',');
        put_members(store, &told.latest, now, out);
        put_int(out, "accepted", told.accepted);
        put_int(out, "more", told.more);
        for (size_t i = 0; i < told.n; i++) {
            buf_puts(out, i == 0 ? ",\"reports\":[{" : ",{");
            put_members(store, &told.reports[i], now, out);
            buf_puts(out, "}");
        }
        buf_puts(out, "]");
    }
    buf_puts(out, "}");
}
