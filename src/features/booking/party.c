#include "features/booking/party.h"

#include <stdio.h>
#include <string.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/store/envelopes/open_envelope.h"
#include "core/store/records/query.h"
#include "core/store/records/retired.h"
#include "features/booking/collect.h"
#include "features/booking/places.h"
#include "lib/db/columns.h"

constexpr int BITS_MAX = PARTY_BOOKED_MAX + NAMED_MAX;

int32_t party_count_bits(int64_t bits)
{
    return __builtin_popcountll((unsigned long long)bits);
}

/* ---- names ---- */

static const char enumeration_comma[] = "\xe3\x80\x81";

void party_append_name(char *names, size_t size, const char *name, size_t len)
{
    size_t used = strlen(names);
    const char *comma = "";
    if (used > 0) {
        comma = (unsigned char)names[used - 1] < 0x80 ? ", " : enumeration_comma;
    }
    if (len > 0) {
        (void)snprintf(names + used, size - used, "%s%.*s", comma, (int)len, name);
    }
}

size_t party_split_name(const char *names, const char **next)
{
    size_t len = 0;
    while (names[len] != '\0' && !str_starts(names + len, ", ") &&
           !str_starts(names + len, enumeration_comma)) {
        len++;
    }
    const char *end = names + len;
    const char *comma = *end == ',' ? ", " : enumeration_comma;
    *next = *end == '\0' ? end : end + strlen(comma);
    return len;
}

static bool has_name(const struct party *party, const char *name, size_t len)
{
    for (const char *at = party->names; *at != '\0'; at += strcspn(at, "\n") + 1) {
        if (strcspn(at, "\n") == len && memcmp(at, name, len) == 0) {
            return true;
        }
    }
    return false;
}

/* Adds a child's name to the party under this bit. Returns false if it does not fit. A child who
 * was named twice keeps the first bit. */
static bool add_name(struct party *party, int bit, const char *name, size_t len)
{
    size_t used = strlen(party->names);
    if (len == 0 || has_name(party, name, len)) {
        return true;
    }
    if (used + len + 2 > sizeof party->names || memchr(name, '\n', len) != nullptr) {
        return false;
    }
    (void)snprintf(party->names + used, len + 2, "%.*s\n", (int)len, name);
    party->named |= INT64_C(1) << bit;
    return true;
}

static void drop_names(struct party *party)
{
    keys_wipe(party->names, sizeof party->names);
    party->named = 0;
}

/* Decrypts an envelope and returns its member `field` in the arena, or "" if the envelope is
 * erased. */
static const char *open_field(const struct hub_keys *keys, const unsigned char *box, size_t box_len,
                              const char *field, struct arena *arena)
{
    json_auto_t *person = envelope_open_box(keys, box, box_len);
    return arena_strdup(arena, row_text(person, field));
}

static void read_names(struct store *store, const struct hub_keys *keys, const char *ticket,
                       struct arena *arena, struct party *party)
{
    struct named_row named[NAMED_MAX];
    const unsigned char *box = nullptr;
    size_t box_len = 0, n = collect_named(store, ticket, arena, named);
    bool fits = true;
    const char *at = query_envelope(store, ticket, arena, &box, &box_len)
                         ? open_field(keys, box, box_len, "children", arena)
                         : "";
    for (int bit = 0; bit < PARTY_BOOKED_MAX && *at != '\0'; bit++) {
        const char *name = at;
        fits = add_name(party, bit, name, party_split_name(name, &at)) && fits;
    }
    for (size_t i = 0; i < n; i++) {
        const char *name = named[i].is_child
                               ? open_field(keys, named[i].box, named[i].box_len, "name", arena)
                               : "";
        fits = add_name(party, PARTY_BOOKED_MAX + (int)i, name, strlen(name)) && fits;
    }
    if (!fits) {
        drop_names(party);
    }
}

/* ---- reading ---- */

/* On a kiosk, replaces the hub's record of which children came by that of a later check-in, or its
 * undoing, which the hub has not received yet. */
static void read_unsent(struct store *store, const char *ticket, struct party *party)
{
    struct query *query = db_query(
        store->db,
        "SELECT CAST(body ->> 'came' AS INTEGER), CAST(body ->> 'which' AS INTEGER) FROM op"
        " WHERE acked = 0 AND ticket = ?1 AND code = 'provisional' AND (kind = 'check_in_undo'"
        " OR kind = 'check_in' AND body ->> 'came' IS NOT NULL) ORDER BY n DESC LIMIT 1",
        "s", ticket);
    if (query_next(query)) {
        party->came = (int32_t)query_int(query, 0);
        party->which = query_int(query, 1);
        query_end(query);
    }
}

#define PARTY_COLUMNS(FIRST, NEXT)                                                                 \
    FIRST(PARTY_COLUMN_PROGRAMME, "programme")                                                     \
    NEXT(PARTY_COLUMN_SEATS, "seats")                                                              \
    NEXT(PARTY_COLUMN_CAME, "came")                                                                \
    NEXT(PARTY_COLUMN_CAME_WHICH, "came_which")                                                    \
    NEXT(PARTY_COLUMN_STATE, "state")
enum { COLUMNS_NUMBERED(PARTY_COLUMNS) };

void party_read(struct store *store, const struct hub_keys *keys, const char *ticket,
                struct party *out)
{
    SCOPED_SECRET_ARENA arena = {};
    *out = (struct party){};
    struct query *query =
        db_query(store->db, "SELECT " COLUMNS_SQL(PARTY_COLUMNS) " FROM booking WHERE ticket = ?1",
                 "s", ticket);
    if (!query_next(query)) {
        return;
    }
    const char *programme = arena_strdup(&arena, query_text(query, PARTY_COLUMN_PROGRAMME));
    bool is_in = booking_state_parse(query_text(query, PARTY_COLUMN_STATE)) == BOOKING_CHECKED_IN;
    struct party party = {.seats = (int32_t)query_int(query, PARTY_COLUMN_SEATS),
                          .came = is_in ? (int32_t)query_int(query, PARTY_COLUMN_CAME) : 0,
                          .which = is_in ? query_int(query, PARTY_COLUMN_CAME_WHICH) : 0};
    query_end(query);
    const struct series *series = retired_find_bookable(store, programme, &arena);
    if (series != nullptr && series->is_collected) {
        *out = party;
        if (!is_hub(store)) {
            read_unsent(store, ticket, out);
        } else if (keys != nullptr) {
            read_names(store, keys, ticket, &arena, out);
        }
    }
}

/* Masks a name, keeping only the last character of a Chinese name, or the first one of any
 * other. */
static size_t shorten(const char *name, size_t len, char out[8])
{
    size_t bytes = 0, last = 0;
    bool is_chinese = utf8_is_chinese(utf8_next(name, len, &bytes));
    if (!is_chinese) {
        return (size_t)snprintf(out, 8, "%.*s**", (int)bytes, name);
    }
    while (last + bytes < len) {
        last += bytes;
        (void)utf8_next(name + last, len - last, &bytes);
    }
    return (size_t)snprintf(out, 8, "*%.*s", (int)bytes, name + last);
}

void party_read_for_holder(struct store *store, const struct hub_keys *keys, const char *ticket,
                           instant now, struct party *out)
{
    struct party whole;
    instant starts_at =
        db_int(store->db, 0, "SELECT starts_at FROM booking WHERE ticket = ?1 AND ends_at > ?2",
               "si", ticket, now);
    bool is_open = starts_at != 0 && now >= booking_check_in_opens(starts_at);
    party_read(store, is_open ? keys : nullptr, ticket, &whole);
    *out = (struct party){.seats = whole.seats, .came = whole.came, .which = whole.which};
    const char *at = whole.names;
    for (int bit = 0; bit < BITS_MAX; bit++) {
        if ((whole.named >> bit & 1) != 0) {
            char name[8];
            size_t len = strcspn(at, "\n");
            (void)add_name(out, bit, name, shorten(at, len, name));
            at += len + 1;
        }
    }
    if (out->named != whole.named) {
        drop_names(out);
    }
    drop_names(&whole);
}

/* ---- as JSON ---- */

void party_put(const struct party *party, struct buf *out)
{
    if (party_is_asked(party)) {
        buf_printf(out, ",\"party\":{\"seats\":%d", (int)party->seats);
        put_int(out, "came", party->came);
        put_int(out, "which", party->which);
        put_int(out, "named", party->named);
        put_text(out, "names", party->names);
        buf_putc(out, '}');
    }
}

void party_take(const json_t *object, struct party *out)
{
    const json_t *party = json_object_get(object, "party");
    int64_t seats = row_int(party, "seats"), came = row_int(party, "came");
    const char *at = row_text(party, "names");
    *out = (struct party){};
    if (seats < 1 || seats > PARTY_BOOKED_MAX || came < 0 || came > PARTY_BOOKED_MAX) {
        return;
    }
    *out = (struct party){
        .seats = (int32_t)seats, .came = (int32_t)came, .which = row_int(party, "which")};
    for (int bit = 0; bit < BITS_MAX && strchr(at, '\n') != nullptr; bit++) {
        if (((uint64_t)row_int(party, "named") >> bit & 1) != 0) {
            (void)add_name(out, bit, at, strcspn(at, "\n"));
            at += strcspn(at, "\n") + 1;
        }
    }
}

void party_put_answer(int64_t value, struct buf *body)
{
    if (value > 0) {
        put_int(body, "came", party_count_bits(value));
        put_int(body, "which", value);
    } else if (value < 0) {
        put_int(body, "came", -value);
    }
}

/* ---- the answer in a check-in ---- */

bool party_is_answered(const struct application *a)
{
    return json_object_get(a->body.json, "came") != nullptr;
}

enum reason party_check_answer(struct application *a, const struct booking_row *row)
{
    int64_t came = row_int(a->body.json, "came"), which = row_int(a->body.json, "which");
    if (came < 1 || which < 0 || which >> BITS_MAX != 0 ||
        (which != 0 && party_count_bits(which) != came)) {
        return REASON_BAD_BODY;
    }
    if (came > row->seats) {
        return REASON_PARTY_SIZE;
    }
    bool is_outdated =
        db_int(a->store->db, 0, "SELECT 1 FROM booking WHERE ticket = ?1 AND came_at > ?2", "si",
               a->body.ticket, a->judged_at) != 0;
    return is_outdated ? REASON_NOT_ALLOWED_NOW : REASON_NONE;
}

/* Stores which children came, from a check-in op. An op that gives only a count keeps the stored
 * names if the count is the same. The op's time is stored too, and an older op is ignored, because
 * a restored hub may receive them in any order. */
void party_keep_answer(struct application *a)
{
    if (party_is_answered(a)) {
        db_run(a->store->db,
               "UPDATE booking SET came_which = CASE WHEN ?3 = 0 AND came = ?2 THEN came_which"
               " ELSE ?3 END, came = ?2, came_at = ?4 WHERE ticket = ?1 AND came_at <= ?4"
               " AND ?2 > 0 AND ?2 <= seats",
               "siii", a->body.ticket, row_int(a->body.json, "came"),
               row_int(a->body.json, "which"), a->judged_at);
        feed_mark_ticket(a->store, a->body.ticket);
    }
}
