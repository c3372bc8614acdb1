#include "features/residents/import_runs/import_writer.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include <jansson.h>

#include "base/hash.h"
#include "base/scope.h"
#include "base/str.h"
#include "core/crypto/personal.h"
#include "core/store/internal.h"
#include "core/store/ops/submit.h"
#include "features/residents/enter.h"
#include "features/residents/import/left_out.h"
#include "features/residents/quick_copy.h"

void import_writer_init(struct import_writer *writer, const struct import_request *request,
                        const struct import_plan *plan)
{
    *writer = (struct import_writer){.request = *request,
                                     .plan = plan,
                                     .env = request->store->env,
                                     .next = plan->steps,
                                     .seen = plan->seen};
    writer->ids = import_make_ids(writer->env, plan->steps_len, &writer->arena);
    copy_key_derive(request->keys, &writer->key);
    (void)snprintf(writer->file, sizeof writer->file, "%08" PRIx32,
                   copy_key_mark(&writer->key, request->bytes, request->len));
}

void import_writer_fini(struct import_writer *writer)
{
    keys_wipe(&writer->key, sizeof writer->key);
    buf_wipe(&writer->edited);
    arena_fini(&writer->arena);
    arena_fini(&writer->slice_arena);
}

/* Encrypts the personal data of the next slice of rows. The envelopes get no erase_days: that of a
 * refused op is erased at once, and the register schedules the erasure of the others. */
void import_writer_prepare(struct import_writer *writer)
{
    const unsigned char *key = writer->request.keys->box_public;
    const struct import_step *step = writer->next;
    arena_reset(&writer->slice_arena);
    writer->slices++;
    for (size_t i = 0; i < IMPORT_SLICE_ROWS && step != nullptr; i++, step = step->next) {
        if (step->personal != nullptr) {
            size_t len = strlen(step->personal);
            unsigned char *box = arena_alloc(&writer->slice_arena, len + SEAL_OVERHEAD);
            personal_seal(writer->env, key, step->personal, len, box);
            writer->envelopes[i] = (struct envelope){.box = box, .box_len = len + SEAL_OVERHEAD};
            key_id(key, writer->envelopes[i].key_id);
        }
    }
}

/* ---- what others did meanwhile ---- */

static bool is_overtaken(const struct import_writer *writer, struct store *store)
{
    return db_int(store->db, 0,
                  "SELECT 1 FROM import_run WHERE station = ?1"
                  " AND (last_op > ?2 OR state = 'undoing') LIMIT 1",
                  "si", writer->request.station, writer->seen) != 0;
}

static void note_edits(struct import_writer *writer, struct store *store)
{
    SCOPED_SECRET_ARENA scratch = {};
    struct quick_reader reader = {store, writer->request.keys, writer->key};
    struct query *query = db_query(store->db,
                                   "SELECT n, kind = 'building', body FROM op WHERE n > ?1"
                                   " AND kind IN('resident', 'building') AND code = 'accepted'"
                                   " AND body ->> 'station' = ?2",
                                   "is", writer->seen, writer->request.station);
    while (query_next(query)) {
        struct person_details details = {.name = ""};
        if (query_int(query, 1) != 0 ||
            quick_reader_open(&reader, query_int(query, 0), &scratch, &details)) {
            json_auto_t *body = json_loads(query_text(query, 2), 0, nullptr);
            uint64_t subject = import_subject(body, details.name);
            buf_append(&writer->edited, &subject, sizeof subject);
        }
    }
    quick_reader_fini(&reader);
}

/* Returns whether a planned step must be skipped because of a change since the plan was made. A
 * resident who was corrected meanwhile needs no check here, because the op's rule refuses that
 * change. */
static bool is_outdated(const struct import_writer *writer, struct store *store,
                        const struct import_step *step)
{
    struct person person;
    if (step->person != nullptr) {
        return !people_find(store, step->person, &person) || person_has_ended(&person);
    }
    for (size_t at = 0; at < writer->edited.len; at += sizeof step->subject) {
        if (memcmp(writer->edited.data + at, &step->subject, sizeof step->subject) == 0) {
            return true;
        }
    }
    return false;
}

/* ---- writing ---- */

static const char *member_id(const struct import_writer *writer)
{
    return writer->request.member != nullptr ? writer->request.member->id : nullptr;
}

static enum status begin(struct import_writer *writer, struct store *store)
{
    const char *by = member_id(writer) != nullptr ? member_id(writer) : "";
    instant since = writer->env->wall(writer->env->ctx) - IMPORT_UNDO_DAYS * (instant)DAY_S;
    json_t *body =
        json_pack("{ss ss ss sI}", "station", writer->request.station, "file", writer->file,
                  "batch", writer->plan->batch, "total", (json_int_t)writer->plan->steps_len);
    struct query *query = db_query(store->db,
                                   "SELECT id FROM import_run WHERE station = ?1 AND at > ?2"
                                   " AND file = ?3 AND state IN('open', 'partial')"
                                   " ORDER BY by = ?4 DESC, last_op DESC",
                                   "siss", writer->request.station, since, writer->file, by);
    if (query_next(query)) {
        str_copy(writer->id, sizeof writer->id, query_text(query, 0));
        json_object_set_new(body, "resume", json_string(writer->id));
        query_end(query);
    }
    struct op_id id = {};
    struct verdict verdict;
    enum status status =
        people_enter(store, member_id(writer), OP_IMPORT_BEGIN, body, nullptr, &id, &verdict);
    hex_encode(id.bytes, sizeof id.bytes, writer->attempt);
    if (writer->id[0] == '\0') {
        str_copy(writer->id, sizeof writer->id, writer->attempt);
    }
    if (status == OK && writer->plan->left_out != nullptr) {
        status = left_out_store(store, writer->request.station, writer->plan->left_out);
    }
    return status;
}

static enum status write_step(struct import_writer *writer, struct store *store,
                              const struct envelope *envelope)
{
    const struct import_step *step = writer->next;
    struct apply_context context = {.arrived_at = writer->env->wall(writer->env->ctx),
                                    .by_staff = true,
                                    .member = member_id(writer)};
    struct verdict verdict;
    SCOPED_BUF body = {};
    buf_printf(&body, "{\"import\":\"%s\"", writer->attempt);
    if (context.member != nullptr) {
        put_text(&body, "by", context.member);
    }
    buf_printf(&body, ",%s", step->body + 1);
    enum status status =
        store_submit_as(store, step->kind, body.data, writer->ids,
                        step->personal != nullptr ? envelope : nullptr, &context, &verdict);
    char id[PERSON_ID_SIZE];
    struct person person;
    hex_encode(writer->ids->bytes, sizeof writer->ids->bytes, id);
    if (status != OK || verdict.code != VERDICT_ACCEPTED) {
        writer->skipped++;
    } else if (step->details != nullptr &&
               people_find(store, step->person != nullptr ? step->person : id, &person)) {
        quick_copy_put(store, &writer->key, &person, step->details);
    }
    return status;
}

enum status import_writer_write(struct import_writer *writer, struct store *store)
{
    if (is_overtaken(writer, store)) {
        return ERR_CONFLICT;
    }
    note_edits(writer, store);
    enum status status = writer->attempt[0] == '\0' ? begin(writer, store) : OK;
    for (size_t i = 0; status == OK && i < IMPORT_SLICE_ROWS && writer->next != nullptr; i++) {
        if (is_outdated(writer, store, writer->next)) {
            writer->skipped++;
        } else {
            status = write_step(writer, store, &writer->envelopes[i]);
        }
        writer->next = writer->next->next;
        writer->ids++;
    }
    if (status == OK && writer->next == nullptr) {
        struct verdict verdict;
        status =
            people_enter(store, member_id(writer), OP_IMPORT_END,
                         json_pack("{ss}", "import", writer->attempt), nullptr, nullptr, &verdict);
        writer->is_finished = true;
    }
    writer->seen = db_int(store->db, 0, "SELECT max(n) FROM op", "");
    return status != OK ? status : db_status(store->db);
}

enum status import_carry_out(const struct import_request *request, const struct import_plan *plan)
{
    struct import_writer writer;
    enum status status = OK;
    import_writer_init(&writer, request, plan);
    while (status == OK && !writer.is_finished) {
        import_writer_prepare(&writer);
        status = import_writer_write(&writer, request->store);
    }
    import_writer_fini(&writer);
    return status == OK && writer.skipped > 0 ? ERR_CONFLICT : status;
}
