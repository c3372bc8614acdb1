#include "service/staff_api/requests/request_timeline.h"

#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/fleet/name.h"
#include "core/i18n/msg/jobs.h"
#include "core/i18n/text.h"
#include "core/staff/member.h"
#include "core/staff/slip_code.h"
#include "core/store/body.h"
#include "core/store/envelopes/typed.h"
#include "core/store/records/heard.h"
#include "features/requests/notes.h"
#include "lib/db/db.h"

enum {
    AT_TIME,
    AT_EVENT,
    AT_WORDS,
    AT_OP,
    AT_OP_KIND,
    AT_BODY,
    AT_HAS_NOTE,
    AT_IS_KEPT,
    AT_KIOSK,
    AT_TURN
};

struct reading {
    const struct request_reader *reader;
    const char *ticket;
    const struct right_matter *rights;
    bool may_open, is_confidential, has_jobs;
};

/* Returns the name of a staff member or helper. For an outside office, or a helper who is no longer
 * in the content, it returns the id itself. */
static const char *find_name(const struct request_reader *reader, const char *id)
{
    struct member member;
    if (id[0] == '\0') {
        return "";
    }
    if (member_find_any(reader->store, id, &member)) {
        return arena_strdup(reader->arena, member.name);
    }
    const struct catalogue *catalogue = store_catalogue(reader->store);
    const struct staff *staff =
        catalogue != nullptr ? catalogue_find_staff(catalogue, id) : nullptr;
    return staff != nullptr ? text_in(staff->name, reader->lang) : arena_strdup(reader->arena, id);
}

static const char *find_kind(const struct reading *reading, struct query *row, const json_t *body)
{
    const char *event = query_text(row, AT_EVENT);
    int op = op_kind_parse(query_text(row, AT_OP_KIND));
    if (str_equal(event, op_kind_word(OP_FILE))) {
        const struct request_kind *kind = catalogue_find_request(
            store_catalogue(reading->reader->store), row_text(body, "request"));
        if (str_equal(row_text(body, "via"), "phone")) {
            return "file";
        }
        /* Only a request that was made at the hub has a kiosk in its body. */
        bool is_of_hub = row_text(body, "kiosk")[0] != '\0';
        return op != OP_FILE || is_of_hub || (kind != nullptr && kind->visitors == 0) ? "jot"
                                                                                      : "file";
    }
    if (op == OP_POSTING_LAPSE && str_equal(event, op_kind_word(OP_REFUSE))) {
        return op_kind_word(OP_POSTING_LAPSE);
    }
    if (op == OP_CALL_BACK && str_equal(row_text(body, "result"), CALL_BACK_UNREACHABLE)) {
        return "call_back_unreachable";
    }
    if (op >= 0 && (event[0] == '\0' || op == OP_REDO || op == OP_RELEASE || op == OP_VOID_SLIP)) {
        return op_kind_word((enum op_kind)op);
    }
    return arena_strdup(reading->reader->arena, event);
}

static void read_note(const struct reading *reading, struct query *row, const char *author,
                      struct request_step *step)
{
    const struct request_reader *reader = reading->reader;
    bool is_author = !reading->is_confidential && str_equal(author, reader->member->id);
    if (query_int(row, AT_IS_KEPT) == 0) {
        step->note_state = NOTE_ERASED;
        return;
    }
    json_auto_t *opened = reading->may_open || is_author
                              ? request_reader_open(reader, reading->ticket, query_int(row, AT_OP))
                              : nullptr;
    step->note_state = opened != nullptr ? NOTE_SHOWN : NOTE_HIDDEN;
    step->note = arena_strdup(reader->arena, row_text(opened, "note"));
}

static struct request_words read_words(const struct reading *reading, struct query *row)
{
    const struct request_reader *reader = reading->reader;
    struct request_event event = {query_text(row, AT_EVENT), query_text(row, AT_WORDS),
                                  query_int(row, AT_TURN)};
    struct request_words words = request_words_read(reader->store, reader->keys, reader->member,
                                                    reading->rights, event, reader->arena);
    if (words.is_typed && words.text.state == TYPED_READ && reader->shown != nullptr &&
        strstr(reader->shown->ids, reading->ticket) == nullptr) {
        access_add_shown(reader->shown, reading->ticket);
    }
    return words;
}

/* Fills in the step's details about a job, if its op concerns one. */
static void read_job(const struct reading *reading, int64_t op, struct request_step *step)
{
    enum { NAME, NAME_EN, DESK, AT, UNTIL, IS_CONFIRMED };
    const struct request_reader *reader = reading->reader;
    struct query *row = db_query(store_db(reader->store),
                                 "SELECT j.name, j.name_en, j.desk, s.at, s.until_at,"
                                 " j.state = 'confirmed' FROM job_step s JOIN job j ON j.op = s.job"
                                 " WHERE s.op = ?1",
                                 "i", op);
    if (!query_next(row)) {
        return;
    }
    const char *name = query_text(row, reader->lang == LANG_EN ? NAME_EN : NAME);
    if (str_equal(step->kind, op_kind_word(OP_DONE))) {
        step->confirmed_at = query_int(row, IS_CONFIRMED) != 0 ? query_int(row, AT) : 0;
    } else {
        const char *desk =
            reading->may_open
                ? typed_read(reader->store, reader->keys, query_text(row, DESK), reader->arena).text
                : "";
        if (desk[0] != '\0' && reader->shown != nullptr &&
            strstr(reader->shown->ids, reading->ticket) == nullptr) {
            access_add_shown(reader->shown, reading->ticket);
        }
        bool is_told = name[0] != '\0' && (reading->may_open || !reading->is_confidential);
        if (is_told) {
            step->to = arena_strdup(reader->arena, name);
        } else {
            step->to = desk[0] != '\0' ? desk : text_get(reader->lang, MSG_PASSED_SOMEBODY);
        }
        step->is_to_typed = desk[0] != '\0';
        step->until = query_int(row, UNTIL);
    }
    query_end(row);
}

static struct request_step read_step(const struct reading *reading, struct query *row)
{
    const struct request_reader *reader = reading->reader;
    json_auto_t *body = json_loads(query_text(row, AT_BODY), 0, nullptr);
    /* The op is about this request, and not about a duplicate that was merged into it. */
    bool is_own = str_equal(row_text(body, "ticket"), reading->ticket);
    struct request_step step = {.at = query_int(row, AT_TIME),
                                .op = query_int(row, AT_OP),
                                .kind = find_kind(reading, row, body),
                                .staff = find_name(reader, row_text(body, "by")),
                                .helper = find_name(reader, row_text(body, "helper")),
                                .to = find_name(reader, row_text(body, "to")),
                                .kiosk = "",
                                .via = arena_strdup(reader->arena, row_text(body, "via")),
                                .words = {.text = {TYPED_NONE, ""}},
                                .note = "",
                                .rating = is_own ? (int)row_int(body, "rating") : 0};
    if (str_equal(step.kind, op_kind_word(OP_FILE)) && step.via[0] == '\0') {
        const char *id = arena_strdup(reader->arena, query_text(row, AT_KIOSK));
        step.kiosk = kiosk_name(reader->store, reader->arena, reader->lang, id);
    }
    if (str_starts(step.kind, HEARD_STEP)) {
        step.to = ""; /* In these ops, the field `to` names a station instead of a person. */
    }
    step.is_by_reprint = slip_is_reprint_used(reader->store, body);
    step.is_referral = row_int(body, "referred") == 1;
    if (reading->has_jobs &&
        (str_equal(step.kind, op_kind_word(OP_DONE)) ||
         (str_starts(step.kind, JOB_EVENT_START) && !str_equal(step.kind, JOB_EVENT_NOT_MENDED)))) {
        read_job(reading, query_int(row, AT_OP), &step);
    }
    /* These two events store a colleague's name in the column in which other events store text. */
    bool is_name = str_equal(step.kind, op_kind_word(OP_HAND_OVER)) ||
                   str_equal(query_text(row, AT_EVENT), op_kind_word(OP_REPRINT));
    if (!is_name && (reading->may_open || !reading->is_confidential)) {
        step.words = read_words(reading, row);
        step.corrected = arena_strdup(reader->arena, row_text(body, "history"));
    }
    if (query_int(row, AT_HAS_NOTE) != 0) {
        read_note(reading, row, row_text(body, "by"), &step);
    }
    return step;
}

/* Returns whether two steps are photos that were sent together. Each photo is a separate op, but
 * they are shown as one step. */
static bool are_photos_of_one_form(const struct request_step *step, const struct request_step *next)
{
    return str_equal(step->kind, op_kind_word(OP_VISITOR_PHOTO)) &&
           str_equal(step->kind, next->kind) && next->at - step->at <= 1;
}

/* Queries all steps of a request: its events, the notes that came without an event, the resident's
 * photos, the steps of jobs passed to outside parties, the attempts to notify the resident, the
 * corrections of the contact details, and the filing. They are ordered by `turn`, which for an op
 * is 1024 times its row number, unless the op had to wait for its ticket to arrive. */
static struct query *find_steps(struct db *db, const char *ticket)
{
    return db_query(
        db,
        "SELECT v.at, v.kind, v.note, o.n, o.kind, o.body, n.op IS NOT NULL AND e.op IS NOT NULL,"
        " e.box IS NOT NULL, '', v.turn AS place FROM ticket_event v"
        " LEFT JOIN op o ON o.n = v.turn / 1024 AND o.turn = v.turn"
        " LEFT JOIN request_note n ON n.ticket = v.ticket AND n.op = o.n AND o.kind <> 'job_pass'"
        " LEFT JOIN envelope e ON e.op = n.op WHERE v.ticket = ?1"
        " AND (substr(v.kind, 1, 4) <> 'job_' OR v.kind = 'job_not_mended')"
        " UNION ALL SELECT s.at, s.kind, s.note, o.n, o.kind, o.body, n.op IS NOT NULL,"
        " e.box IS NOT NULL, '', o.turn + CAST(s.kind = 'job_pass' AS INTEGER)"
        " FROM job j JOIN job_step s ON s.job = j.op JOIN op o ON o.n = s.op"
        " LEFT JOIN request_note n ON n.ticket = j.ticket AND n.op = o.n"
        " LEFT JOIN envelope e ON e.op = n.op WHERE j.ticket = ?1 AND substr(s.kind, 1, 4) = 'job_'"
        " UNION ALL SELECT n.at, '', '', o.n, o.kind, o.body, e.op IS NOT NULL, e.box IS NOT NULL,"
        " '', n.turn FROM request_note n JOIN op o ON o.n = n.op LEFT JOIN envelope e ON e.op = n.op"
        " WHERE n.ticket = ?1 AND o.kind <> 'job_pass' AND NOT EXISTS"
        "  (SELECT 1 FROM ticket_event v WHERE v.ticket = n.ticket AND v.turn = n.turn)"
        " UNION ALL SELECT p.at, '', '', o.n, o.kind, o.body, FALSE, FALSE, '', o.turn"
        " FROM request_photo p JOIN op o ON o.n = p.op WHERE p.ticket = ?1 AND p.step = 0"
        " UNION ALL SELECT g.at, '" HEARD_STEP
        "' || g.result, '', o.n, o.kind, o.body, FALSE, FALSE,"
        " '', o.turn FROM telling g JOIN op o ON o.n = g.op WHERE g.ticket = ?1"
        " UNION ALL SELECT o.judged_at, '" REQUEST_STEP_DETAILS "', '', o.n, o.kind, o.body, FALSE,"
        " FALSE, '', o.turn FROM request r CROSS JOIN typed_text x ON x.record = r.op"
        " CROSS JOIN op o ON o.n = x.op WHERE r.ticket = ?1 AND o.kind = 'contact'"
        " AND o.code = 'accepted' AND (o.body ->> 'amends') IS NULL"
        " UNION ALL SELECT r.filed_at, 'file', '', o.n, o.kind, o.body, FALSE, FALSE, r.kiosk, 0"
        " FROM request r JOIN op o ON o.n = r.op WHERE r.ticket = ?1 ORDER BY place DESC",
        "s", ticket);
}

size_t request_timeline_read(const struct request_reader *reader, const char *ticket,
                             struct request_step **out)
{
    struct right_matter rights;
    struct db *db = store_db(reader->store);
    if (!member_matter(reader->store, reader->member, ticket, &rights) ||
        !member_may(reader->member->role, RIGHT_LIST, &rights)) {
        return 0;
    }
    size_t job_steps = (size_t)db_int(
        db, 0, "SELECT count(*) FROM job j JOIN job_step s ON s.job = j.op WHERE j.ticket = ?1",
        "s", ticket);
    struct reading reading = {reader,
                              ticket,
                              &rights,
                              member_may(reader->member->role, RIGHT_OPEN_REQUEST, &rights),
                              rights.is_confidential,
                              job_steps > 0};
    size_t n = 0,
           room = job_steps +
                  (size_t)db_int(db, 0,
                                 "SELECT 1 + (SELECT count(*) FROM ticket_event WHERE ticket = ?1)"
                                 " + (SELECT count(*) FROM request_note WHERE ticket = ?1)"
                                 " + (SELECT count(*) FROM telling WHERE ticket = ?1)"
                                 " + (SELECT count(*) FROM request r JOIN typed_text x"
                                 "  ON x.record = r.op WHERE r.ticket = ?1)"
                                 " + (SELECT count(*) FROM request_photo WHERE ticket = ?1)",
                                 "s", ticket);
    *out = arena_array(reader->arena, room, sizeof **out);
    struct query *row = find_steps(db, ticket);
    while (n < room && query_next(row)) {
        struct request_step step = read_step(&reading, row);
        /* When a resident confirms a job, a `done` event is added that has no op of its own. */
        step.is_implied = job_steps > 0 && query_is_null(row, AT_OP) &&
                          str_equal(step.kind, op_kind_word(OP_DONE));
        if (n == 0 || !are_photos_of_one_form(&step, &(*out)[n - 1])) {
            (*out)[n++] = step;
        }
    }
    query_end(row);
    return n;
}
