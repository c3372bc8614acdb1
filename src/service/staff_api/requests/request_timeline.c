#include "service/staff_api/requests/request_timeline.h"

#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/fleet/name.h"
#include "core/staff/member.h"
#include "core/store/body.h"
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
    bool may_open, is_confidential;
};

/* The id is kept for an office outside, and for a helper whom the content has lost. */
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
    const struct staff *staff = catalogue != NULL ? catalogue_find_staff(catalogue, id) : NULL;
    return staff != NULL ? text_in(staff->name, reader->lang) : arena_strdup(reader->arena, id);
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
        return op != OP_FILE || is_of_hub || (kind != NULL && kind->visitors == 0) ? "jot" : "file";
    }
    if (op == OP_POSTING_LAPSE && str_equal(event, op_kind_word(OP_REFUSE))) {
        return op_kind_word(OP_POSTING_LAPSE);
    }
    if (op == OP_CALL_BACK && str_equal(row_text(body, "result"), CALL_BACK_UNREACHABLE)) {
        return "call_back_unreachable";
    }
    if (op >= 0 && (event[0] == '\0' || op == OP_REDO || op == OP_RELEASE)) {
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
    json_t *opened = reading->may_open || is_author
                         ? request_reader_open(reader, reading->ticket, query_int(row, AT_OP))
                         : NULL;
    step->note_state = opened != NULL ? NOTE_SHOWN : NOTE_HIDDEN;
    step->note = arena_strdup(reader->arena, row_text(opened, "note"));
    json_decref(opened);
}

static struct request_words read_words(const struct reading *reading, struct query *row)
{
    const struct request_reader *reader = reading->reader;
    struct request_event event = {query_text(row, AT_EVENT), query_text(row, AT_WORDS),
                                  query_int(row, AT_TURN)};
    struct request_words words = request_words_read(reader->store, reader->keys, reader->member,
                                                    reading->rights, event, reader->arena);
    if (words.is_typed && words.text.state == TYPED_READ && reader->shown != NULL &&
        strstr(reader->shown->ids, reading->ticket) == NULL) {
        access_add_shown(reader->shown, reading->ticket);
    }
    return words;
}

static struct request_step read_step(const struct reading *reading, struct query *row)
{
    const struct request_reader *reader = reading->reader;
    json_t *body = json_loads(query_text(row, AT_BODY), 0, NULL);
    struct request_step step = {.at = query_int(row, AT_TIME),
                                .kind = find_kind(reading, row, body),
                                .staff = find_name(reader, row_text(body, "by")),
                                .helper = find_name(reader, row_text(body, "helper")),
                                .to = find_name(reader, row_text(body, "to")),
                                .kiosk = "",
                                .via = arena_strdup(reader->arena, row_text(body, "via")),
                                .words = {.text = {TYPED_NONE, ""}},
                                .note = "",
                                .rating = (int)row_int(body, "rating")};
    if (str_equal(step.kind, op_kind_word(OP_FILE)) && step.via[0] == '\0') {
        const char *id = arena_strdup(reader->arena, query_text(row, AT_KIOSK));
        step.kiosk = kiosk_name(reader->store, reader->arena, reader->lang, id);
    }
    /* These two events keep a colleague's name where the others keep words. */
    bool is_name = str_equal(step.kind, op_kind_word(OP_HAND_OVER)) ||
                   str_equal(step.kind, op_kind_word(OP_REPRINT));
    if (!is_name && (reading->may_open || !reading->is_confidential)) {
        step.words = read_words(reading, row);
    }
    if (query_int(row, AT_HAS_NOTE) != 0) {
        read_note(reading, row, row_text(body, "by"), &step);
    }
    json_decref(body);
    return step;
}

/* Each photo is an op of its own. */
static bool are_photos_of_one_form(const struct request_step *step, const struct request_step *next)
{
    return str_equal(step->kind, op_kind_word(OP_VISITOR_PHOTO)) &&
           str_equal(step->kind, next->kind) && next->at - step->at <= 1;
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
    struct reading reading = {reader, ticket, &rights,
                              member_may(reader->member->role, RIGHT_OPEN_REQUEST, &rights),
                              rights.is_confidential};
    size_t n = 0,
           room = (size_t)db_int(db, 0,
                                 "SELECT 1 + (SELECT count(*) FROM ticket_event WHERE ticket = ?1)"
                                 " + (SELECT count(*) FROM request_note WHERE ticket = ?1)"
                                 " + (SELECT count(*) FROM request_photo WHERE ticket = ?1)",
                                 "s", ticket);
    *out = arena_array(reader->arena, room, sizeof **out);
    /* The events, the notes that came without an event, the resident's photos, and the filing. An
     * op's turn is 1024 times its row, unless it had to wait for its ticket. */
    struct query *row = db_query(
        db,
        "SELECT v.at, v.kind, v.note, o.n, o.kind, o.body, n.op IS NOT NULL AND e.op IS NOT NULL,"
        " e.box IS NOT NULL, '', v.turn AS place FROM ticket_event v"
        " LEFT JOIN op o ON o.n = v.turn / 1024 AND o.turn = v.turn"
        " LEFT JOIN request_note n ON n.ticket = v.ticket AND n.op = o.n"
        " LEFT JOIN envelope e ON e.op = n.op WHERE v.ticket = ?1"
        " UNION ALL SELECT n.at, '', '', o.n, o.kind, o.body, e.op IS NOT NULL, e.box IS NOT NULL,"
        " '', n.turn FROM request_note n JOIN op o ON o.n = n.op LEFT JOIN envelope e ON e.op = n.op"
        " WHERE n.ticket = ?1 AND NOT EXISTS"
        "  (SELECT 1 FROM ticket_event v WHERE v.ticket = n.ticket AND v.turn = n.turn)"
        " UNION ALL SELECT p.at, '', '', o.n, o.kind, o.body, FALSE, FALSE, '', o.turn"
        " FROM request_photo p JOIN op o ON o.n = p.op WHERE p.ticket = ?1 AND p.step = 0"
        " UNION ALL SELECT r.filed_at, 'file', '', o.n, o.kind, o.body, FALSE, FALSE, r.kiosk, 0"
        " FROM request r JOIN op o ON o.n = r.op WHERE r.ticket = ?1 ORDER BY place DESC",
        "s", ticket);
    while (n < room && query_next(row)) {
        struct request_step step = read_step(&reading, row);
        if (n == 0 || !are_photos_of_one_form(&step, &(*out)[n - 1])) {
            (*out)[n++] = step;
        }
    }
    query_end(row);
    return n;
}
