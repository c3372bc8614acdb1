#include "features/data_rights/erase.h"

#include <stdlib.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/store/envelopes/erasure.h"
#include "core/store/internal.h"
#include "features/moderation/strike.h"
#include "features/notifications/notification.h"
#include "features/residents/enter.h"
#include "features/residents/people.h"
#include "features/wall/pages.h"

/* ---- erasing ---- */

void rights_put_plan(const struct rights_found *found, struct buf *out)
{
    json_auto_t *plan = json_array();
    for (const struct rights_record *one = found->records; one < found->records + found->n; one++) {
        if (!one->is_chosen) {
            continue;
        }
        json_t *envelopes = json_array();
        for (size_t i = 0; i < one->envelopes_len; i++) {
            json_array_append_new(envelopes, json_integer(one->envelopes[i]));
        }
        json_t *devices = json_object();
        for (size_t i = 0; i < one->devices_len; i++) {
            json_object_set_new(devices, one->devices[i].id, json_boolean(one->devices[i].is_kept));
        }
        json_array_append_new(plan, json_pack("{sI si ss ss ss so so}", "op", (json_int_t)one->op,
                                              "fate", (int)one->fate, "person",
                                              str_equal(one->kind, "resident") ? one->id : "",
                                              "author", one->author, "form", one->form, "envelopes",
                                              envelopes, "devices", devices));
    }
    SCOPED_FREE char *text = json_dumps(plan, JSON_COMPACT);
    buf_puts(out, text);
}

/* Adds to a record that is to be erased the ops that close whatever is still open in it. Returns
 * false if the record has changed since the manager saw it. */
static bool prepare(struct store *store, json_t *record, instant now)
{
    struct person person;
    const char *id = row_text(record, "person");
    json_t *endings = json_array();
    json_object_set_new(record, "endings", endings);
    if (!rights_end_devices(store, id, json_object_get(record, "devices"), endings)) {
        return false;
    }
    enum rights_fate fate = rights_fate_find(store, row_int(record, "op"), id, now, endings);
    return (int64_t)fate == row_int(record, "fate") && !rights_fate_holds(fate) &&
           (id[0] == '\0' ||
            (people_find(store, id, &person) && person.op == row_int(record, "op") &&
             !erasure_bars_person(store, id)));
}

static enum status end_record(struct store *store, const char *by, const json_t *record,
                              struct rights_erased *done)
{
    const json_t *endings = json_object_get(record, "endings");
    enum status status = OK;
    bool is_ended = true;
    for (size_t i = 0; i < json_array_size(endings) && status == OK; i++) {
        const json_t *ending = json_array_get(endings, i);
        enum op_kind kind =
            (enum op_kind)op_kind_parse(json_string_value(json_array_get(ending, 0)));
        json_t *body = json_incref(json_array_get(ending, 1));
        struct verdict verdict;
        json_object_set_new(body, op_is_of_kiosks(store, kind) ? "helper" : "by", json_string(by));
        status = people_enter(store, nullptr, kind, body, nullptr, nullptr, &verdict);
        is_ended = is_ended && status == OK && verdict.code == VERDICT_ACCEPTED;
    }
    done->unended += !is_ended;
    return status;
}

/* Erases the encrypted personal data (envelope) of the op in row `op`. It may be gone already,
 * because erasing an earlier envelope can erase it too. */
static enum status erase_envelope(struct store *store, int64_t op)
{
    struct verdict verdict;
    struct query *query = db_query(store->db,
                                   "SELECT lower(hex(o.id)) FROM op o"
                                   " LEFT JOIN envelope e ON e.op = o.n"
                                   " WHERE o.n = ?1 AND (e.box IS NOT NULL OR ?2 <> 0)",
                                   "ii", op, (int64_t)rights_has_texts(store, op));
    if (!query_next(query)) {
        return db_status(store->db);
    }
    json_t *body = json_pack("{ss}", "op", query_text(query, 0));
    query_end(query);
    return people_enter(store, nullptr, OP_ERASE, body, nullptr, nullptr, &verdict);
}

/* Erases a record's envelopes, the main one last. Erasing that first would erase the others without
 * ops of their own, and a hub restored with a gap in its journal could then get them again from a
 * kiosk. */
static enum status erase_record(struct store *store, const json_t *record)
{
    const json_t *envelopes = json_object_get(record, "envelopes");
    enum status status = OK;
    for (size_t i = 0; i < json_array_size(envelopes) && status == OK; i++) {
        int64_t op = json_integer_value(json_array_get(envelopes, i));
        status = op != row_int(record, "op") ? erase_envelope(store, op) : OK;
    }
    return status == OK ? erase_envelope(store, row_int(record, "op")) : status;
}

static const char *name_posting_part(const struct posting *posting, size_t i, struct arena *arena)
{
    if (i == 0) {
        return STRIKE_WHOLE;
    }
    if (i == 1) {
        return "fund";
    }
    return arena_printf(arena, WALL_OF_STEP "%s", posting->steps[i - 2].id);
}

/* Erases the text of a posting that staff have removed from a public board. The text is still
 * stored after the removal, and may be the very reason for it. */
static enum status strike_removed_posting(struct store *store, const char *by, const json_t *record)
{
    SCOPED_ARENA arena = {};
    struct posting posting;
    struct verdict verdict;
    enum status status = OK;
    struct query *row =
        db_query(store->db, "SELECT ticket FROM request WHERE op = ?1", "i", row_int(record, "op"));
    bool is_removed = query_next(row) &&
                      posting_find_latest(store, query_text(row, 0), &arena, &posting) &&
                      !posting_is_public(&posting);
    query_end(row);
    for (size_t i = 0; is_removed && i < posting.steps_n + 2 && status == OK; i++) {
        const char *part = name_posting_part(&posting, i, &arena);
        struct strike_target target;
        if (strike_find(store, STRIKE_POSTING, posting.station, posting.id, part, &arena,
                        &target)) {
            status = people_enter(
                store, nullptr, OP_STRIKE,
                json_pack("{ss ss ss ss ss}", "by", by, "station", posting.station, "what",
                          strike_what_word(STRIKE_POSTING), "ref", posting.id, "part", part),
                nullptr, nullptr, &verdict);
        }
    }
    return status;
}

static json_t *make_body(const char *by, const char *station, const json_t *plan)
{
    json_t *drafts = json_array();
    json_t *body = json_pack("{ss ss ss sI so}", "by", by, "station", station, "path", "rights",
                             "records", (json_int_t)json_array_size(plan), "drafts", drafts);
    for (size_t i = 0; i < json_array_size(plan); i++) {
        const json_t *record = json_array_get(plan, i);
        if (row_text(record, "person")[0] != '\0') {
            json_object_set(body, "person", json_object_get(record, "person"));
        }
        if (row_text(record, "form")[0] != '\0') {
            json_array_append_new(
                drafts, json_pack("[ss]", row_text(record, "author"), row_text(record, "form")));
        }
    }
    return body;
}

enum status rights_erase(struct store *store, const char *by, const char *station, const char *plan,
                         struct rights_erased *out)
{
    json_auto_t *records = json_loads(plan, 0, nullptr);
    instant now = store->env->wall(store->env->ctx);
    size_t n = json_array_size(records);
    enum status status = n > 0 ? OK : ERR_CONFLICT;
    struct verdict verdict;
    *out = (struct rights_erased){.records = n};
    for (size_t i = 0; i < n && status == OK; i++) {
        status = prepare(store, json_array_get(records, i), now) ? OK : ERR_CONFLICT;
    }
    for (size_t i = 0; i < n && status == OK; i++) {
        status = end_record(store, by, json_array_get(records, i), out);
    }
    for (size_t i = 0; i < n && status == OK; i++) {
        status = strike_removed_posting(store, by, json_array_get(records, i));
        status = status == OK ? erase_record(store, json_array_get(records, i)) : status;
    }
    if (status == OK) {
        status = people_enter(store, nullptr, OP_PERSON_ERASE, make_body(by, station, records),
                              nullptr, nullptr, &verdict);
    }
    return status;
}

/* ---- the op ---- */

static void accept_erasure(struct application *a)
{
    verdict_set(a, VERDICT_ACCEPTED, REASON_NONE);
}

/* Cancels the queued messages whose recipient's envelope was erased. They can no longer be sent,
 * and staff would otherwise be asked to phone instead. */
static void withdraw_messages(struct store *store)
{
    SCOPED_ARENA arena = {};
    SCOPED_BUF names = {};
    struct query *query = db_query(
        store->db,
        "SELECT DISTINCT n.topic, n.ref FROM notification n JOIN envelope e ON e.op = n.envelope_op"
        " WHERE n.state = 'queued' AND e.box IS NULL",
        "");
    while (query_next(query)) {
        const char *pair[] = {arena_strdup(&arena, query_text(query, 0)),
                              arena_strdup(&arena, query_text(query, 1))};
        buf_append(&names, pair, sizeof pair);
    }
    const char *const *all = (const char *const *)(void *)names.data;
    for (size_t i = 0; i < names.len / sizeof *all; i += 2) {
        notification_withdraw(store, all[i], all[i + 1]);
    }
}

static void apply_erasure(struct application *a)
{
    struct db *db = a->store->db;
    const char *person = row_text(a->body.json, "person");
    const json_t *drafts = json_object_get(a->body.json, "drafts");
    if (person[0] != '\0') {
        /* Marks the resident's imported row as kept. Otherwise an undo of the import would find the
         * erased details, conclude that it came too late, and keep other rows too. */
        db_run(db, "UPDATE import_row SET state = 'kept' WHERE subject = ?1 AND state = 'in'", "s",
               person);
        erasure_bar_person(a->store, person);
        struct query *duplicates =
            db_query(db, "SELECT id FROM resident_merged WHERE kept = ?1", "s", person);
        while (query_next(duplicates)) {
            erasure_bar_person(a->store, query_text(duplicates, 0));
        }
    }
    if (a->store->is_rebuilding) {
        return;
    }
    for (size_t i = 0; i < json_array_size(drafts); i++) {
        const json_t *draft = json_array_get(drafts, i);
        db_run(db, "DELETE FROM form_draft WHERE member = ?1 AND form = ?2", "ss",
               json_string_value(json_array_get(draft, 0)),
               json_string_value(json_array_get(draft, 1)));
    }
    erasure_plan_to_empty_log(a->store);
    withdraw_messages(a->store);
    db_run(db,
           "INSERT INTO audit(op, at, member, station) VALUES(?1, ?2, ?3, ?4)"
           " ON CONFLICT DO NOTHING",
           "iiss", a->n, a->judged_at, a->body.by, a->body.station);
}

/* Refuses ops about an erased resident, so that a kiosk that was offline or a page that was still
 * open cannot bring the resident back. */
static void refuse_erased(struct application *a)
{
    const char *person = row_text(a->body.json, "person");
    if (person[0] != '\0' && is_hub(a->store) && a->kind != OP_CARE_LOOK &&
        erasure_bars_person(a->store, person)) {
        verdict_set(a, VERDICT_REFUSED, REASON_UNKNOWN_RESIDENT);
    }
}

static const struct op_row ops[] = {
    {OP_PERSON_ERASE, BY_HUB, "by station", accept_erasure, apply_erasure},
    {0},
};
const struct mechanism mechanism_data_rights = {.ops = ops, .vet = refuse_erased};
