/* Tickets, whatever they are for: table ticket says which op made one, and what it stands for its
 * mechanism tells (struct ticket_row). */
#include <stdio.h>
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/domain/passed.h"
#include "core/domain/request_sql.h"
#include "core/i18n/msg/common.h"
#include "core/i18n/phrase.h"
#include "core/store/envelopes/typed.h"
#include "core/store/internal.h"
#include "core/store/records/counted_changes.h"
#include "core/store/records/event_kind.h"
#include "core/store/records/heard.h"
#include "core/store/records/query.h"

static const struct mechanism *mechanism_of_ticket(const struct store *store, const char *kind)
{
    for (size_t m = 0; store->mechanisms[m] != NULL; m++) {
        if (store->mechanisms[m]->ticket != NULL &&
            str_equal(store->mechanisms[m]->ticket->kind, kind)) {
            return store->mechanisms[m];
        }
    }
    return NULL;
}

void ticket_add(struct store *store, const struct op *op, enum op_kind kind, int64_t n,
                const char *number)
{
    db_run(store->db,
           "INSERT INTO ticket(op, number, kind, kiosk, lead) VALUES(?1, ?2, ?3,"
           " CASE ?4 WHEN 'hub' THEN coalesce(?5 ->> 'kiosk', ?4) ELSE ?4 END,"
           " coalesce(nullif(?5 ->> 'lead', ''), ?2))",
           "issss", n, number, mechanism_of(store, kind)->ticket->kind, op->kiosk, op->body);
}

bool ticket_is_known(struct store *store, const char *number)
{
    return db_int(store->db, 0, "SELECT 1 FROM ticket WHERE number = ?1 LIMIT 1", "s", number) != 0;
}

void ticket_event_add(struct application *a, const char *ticket, const char *kind, const char *note)
{
    const struct env *env = a->store->env;
    instant at = plant_is(env, PLANT_EFFECT_BY_CLOCK) ? env->wall(env->ctx) : a->judged_at;
    db_run(a->store->db,
           "INSERT INTO ticket_event(ticket, turn, at, kind, note)"
           " VALUES(?1, ?2, ?3, ?4, ?5) ON CONFLICT DO NOTHING",
           "siiss", ticket, a->turn, at, kind, note);
    feed_mark_ticket(a->store, ticket);
    a->store->has_new_events = true;
    if (is_hub(a->store)) {
        counted_changes_note_event(a->store, ticket, kind);
    }
}

/* ---- reading ---- */

void ticket_put_helper(struct store *store, const char *ticket, int64_t turn, struct buf *out)
{
    if (!is_hub(store)) {
        return;
    }
    const struct catalogue *catalogue = store_catalogue_locked(store);
    struct query *query = db_query(store->db,
                                   "SELECT o.helper, coalesce(m.name, o.helper) FROM op o"
                                   " LEFT JOIN member m ON m.id = o.helper WHERE o.n = ?2 / 1024"
                                   " AND o.turn = ?2 AND o.ticket = ?1 AND o.helper <> ''",
                                   "si", ticket, turn);
    if (query_next(query)) {
        const struct staff *staff =
            catalogue != NULL ? catalogue_find_staff(catalogue, query_text(query, 0)) : NULL;
        put_text(out, "helper", staff != NULL ? staff->name.zh : query_text(query, 1));
        query_end(query);
    }
}

/* The words with which a request was reopened are the resident's own, so no reply is waiting. */
static void put_note(struct store *store, const struct hub_keys *keys, const char *kind,
                     const char *stored, struct buf *out)
{
    struct arena arena = {0};
    /* Anybody may find a slip, so it does not show the words that its holder has added. */
    bool is_addition = str_equal(kind, op_kind_word(OP_ADD_WORDS));
    struct typed_text note = typed_read(store, keys, is_addition ? "" : stored, &arena);
    bool is_waiting = note.state == TYPED_SEALED && !str_equal(kind, op_kind_word(OP_REOPEN)) &&
                      !str_equal(kind, JOB_EVENT_NOT_MENDED);
    put_text(out, "note", is_waiting ? phrase_get(LANG_ZH, MSG_TYPED_WAITING) : note.text);
    if (is_waiting) {
        put_int(out, "is_sealed", 1);
    }
    arena_wipe(&arena);
    arena_fini(&arena);
}

/* Which colleague goes on with it, and what others said of it, is nothing that visitors are told.
 * Staff who came for a request before it was merged have come for the whole group. */
static void put_events(struct store *store, const struct hub_keys *keys, const char *number,
                       struct buf *out)
{
    struct query *query = db_query(
        store->db,
        "SELECT turn, at, kind, note FROM ticket_event WHERE ticket = ?1"
        " AND kind NOT IN('hand_over','join','mended','reprint')"
        " UNION ALL SELECT DISTINCT w.turn, w.at, w.kind, '' FROM request r CROSS JOIN ticket_event w ON w.kind = 'work'"
        " WHERE r.ticket = ?1 AND r.state <> 'withdrawn' AND w.ticket IN " MERGED_TICKETS
        " AND w.turn = (SELECT min(a.turn) FROM ticket_event a"
        " WHERE a.ticket = w.ticket AND a.kind = 'work')"
        " AND NOT EXISTS (SELECT 1 FROM ticket_event own WHERE own.ticket = ?1 AND own.turn = w.turn)"
        " ORDER BY 1",
        "s", number);
    const char *separator = "";
    buf_puts(out, ",\"events\":[");
    while (query_next(query)) {
        buf_printf(out, "%s{\"turn\":%lld", separator, (long long)query_int(query, 0));
        put_int(out, "at", query_int(query, 1));
        event_kind_put(event_kind_find(store, query_int(query, 0), query_text(query, 2)), out);
        put_note(store, keys, query_text(query, 2), query_text(query, 3), out);
        ticket_put_helper(store, number, query_int(query, 0), out);
        buf_putc(out, '}');
        separator = ",";
    }
    query_end(query);
    buf_puts(out, "]}");
}

bool query_ticket_json(struct store *store, const char *number, struct buf *out, char *kiosk)
{
    return query_ticket_opened_json(store, NULL, number, out, kiosk);
}

bool query_ticket_opened_json(struct store *store, const struct hub_keys *keys, const char *number,
                              struct buf *out, char *kiosk)
{
    size_t start = out->len;
    bool is_there = false;
    struct query *query = db_query(
        store->db, "SELECT kind, kiosk, voided_at FROM ticket WHERE number = ?1 ORDER BY op", "s",
        number);
    while (!is_there && query_next(query)) {
        const struct mechanism *mechanism = mechanism_of_ticket(store, query_text(query, 0));
        buf_printf(out, "{\"kind\":\"%s\"", query_text(query, 0));
        put_text(out, "ticket", number);
        if (query_int(query, 2) != 0) {
            put_int(out, "voided_at", query_int(query, 2));
        }
        is_there = mechanism != NULL && mechanism->ticket->put(store, keys, number, out);
        if (!is_there) { /* refused at once: nothing came of it */
            out->len = start;
            out->data[start] = '\0';
        } else if (kiosk != NULL) {
            str_copy(kiosk, KIOSK_ID_SIZE, query_text(query, 1));
        }
    }
    query_end(query);
    if (is_there && keys != NULL && is_hub(store)) {
        heard_put(store, number, out);
    }
    if (is_there) {
        put_events(store, keys, number, out);
    }
    return is_there;
}

/* ---- replication ---- */

static void put_ticket(struct store *store, const char *number)
{
    struct buf body = {0};
    char kiosk[KIOSK_ID_SIZE] = "";
    char scope[48];
    if (query_ticket_json(store, number, &body, kiosk)) {
        snprintf(scope, sizeof scope, "kiosk:%s", kiosk);
        feed_put(store, "ticket", number, scope, body.data);
    }
    buf_fini(&body);
}

static void merge_events(struct store *store, const char *number, const json_t *body)
{
    size_t i;
    const json_t *event;
    db_run(store->db, "DELETE FROM ticket_event WHERE ticket = ?1", "s", number);
    json_array_foreach(json_object_get(body, "events"), i, event)
    {
        db_run(store->db,
               "INSERT INTO ticket_event(ticket, turn, at, kind, note)"
               " VALUES(?1, ?2, ?3, ?4, ?5) ON CONFLICT(ticket, turn) DO UPDATE"
               " SET at = excluded.at, kind = excluded.kind, note = excluded.note",
               "siiss", number, row_int(event, "turn"), row_int(event, "at"),
               event_kind_read(event),
               row_int(event, "is_sealed") != 0 ? TYPED_MARK : row_text(event, "note"));
    }
}

static void merge_ticket(struct store *store, const char *number, const char *text,
                         const json_t *body)
{
    (void)text;
    if (body == NULL) {
        return;
    }
    const struct mechanism *mechanism = mechanism_of_ticket(store, row_text(body, "kind"));
    if (mechanism != NULL) {
        mechanism->ticket->merge(store, number, body);
    }
    merge_events(store, number, body);
    db_run(store->db,
           "UPDATE ticket SET voided_at = ?2 WHERE voided_at < ?2 AND op IN " SLIP_OPS_SQL, "si",
           number, row_int(body, "voided_at"));
}

/* Own tickets of which the hub has nothing to tell stand as their verdicts left them: a restored
 * hub has forgotten what happened to them since. */
static void reset_unseen(struct store *store, const char *own)
{
    (void)own;
    struct query *query =
        db_query(store->db,
                 "SELECT t.op, t.kind, o.data FROM ticket t JOIN op o ON o.n = t.op"
                 " WHERE t.number NOT IN (SELECT key FROM stage WHERE tbl = 'ticket')",
                 "");
    while (query_next(query)) {
        const struct mechanism *mechanism = mechanism_of_ticket(store, query_text(query, 1));
        struct verdict verdict;
        if (mechanism != NULL && verdict_from_json(query_text(query, 2), &verdict) == OK) {
            mechanism->ticket->reset(store, query_int(query, 0));
            mechanism->follow(store, query_int(query, 0), &verdict);
        }
    }
    query_end(query);
    db_run(store->db,
           "DELETE FROM ticket_event WHERE ticket NOT IN"
           " (SELECT key FROM stage WHERE tbl = 'ticket')",
           "");
}

/* Its kiosk must have heard how it ended: after a snapshot without it, it would stand there as it
 * was made. */
static bool ticket_is_over(struct store *store, const char *number, instant before)
{
    bool is_over = false;
    struct query *query = db_query(store->db,
                                   "SELECT t.kind FROM ticket t LEFT JOIN kiosk k ON k.id = t.kiosk"
                                   " WHERE t.number = ?1 AND (k.id IS NULL OR k.state = 'retired'"
                                   "  OR k.last_contact > ?2)",
                                   "si", number, before);
    if (query_next(query)) {
        const struct mechanism *mechanism = mechanism_of_ticket(store, query_text(query, 0));
        is_over = mechanism != NULL && mechanism->ticket->is_over(store, number, before);
        query_end(query);
    }
    return is_over;
}

static void forget_events(struct store *store, instant before)
{
    (void)before;
    db_run(store->db, "DELETE FROM ticket_event WHERE ticket NOT IN (SELECT number FROM ticket)",
           "");
}

static const struct replica_row rows[] = {
    {"ticket", PHASE_TICKET, put_ticket, merge_ticket, reset_unseen, ticket_is_over, forget_events},
    {0},
};
static const struct derived_row derived[] = {
    {"ticket", "op, number, kind, kiosk, lead, voided_at"},
    {"ticket_event", "ticket, turn, at, kind, note"},
    {0},
};
const struct mechanism mechanism_ticket = {.rows = rows, .derived = derived};
