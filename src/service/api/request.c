#include "service/api/request.h"

#include <jansson.h>

#include "base/str.h"
#include "core/domain/request_sql.h"
#include "core/staff/member.h"
#include "core/store/body.h"
#include "core/store/envelopes/typed.h"
#include "core/store/records/heard.h"
#include "core/store/records/retired.h"
#include "features/consent/agreement.h"
#include "features/jobs/job_sql.h"
#include "features/requests/agreed.h"
#include "features/requests/answers.h"
#include "lib/db/columns.h"
#include "lib/db/db.h"
#include "service/api/values.h"
#include "service/staff_api/requests/request_timeline.h"

struct member api_member(const struct api_key *key, const char *station)
{
    struct member member = {.role = MEMBER_OFFICER, .is_active = true};
    (void)str_copy(member.id, sizeof member.id, key->actor);
    (void)str_copy(member.station, sizeof member.station, station);
    return member;
}

bool api_find_request(struct api_call *call, struct api_request *out)
{
    struct query *row = db_query(store_db(call->store),
                                 "SELECT k.station, r.kind FROM request r"
                                 " JOIN kiosk k ON k.id = r.kiosk WHERE r.ticket = ?1",
                                 "s", call->ticket);
    bool is_found = query_next(row) && api_key_has_station(&call->key, query_text(row, 0));
    if (is_found) {
        out->station = arena_strdup(call->arena, query_text(row, 0));
        out->is_discreet = retired_is_discreet(call->store, true, query_text(row, 1));
        struct member member = api_member(&call->key, out->station);
        is_found = member_matter(call->store, &member, call->ticket, &out->rights);
        out->is_discreet = out->is_discreet || (is_found && out->rights.is_barred);
    }
    query_end(row);
    if (!is_found) {
        api_fail(call, API_NOT_FOUND, "The stations of this key have no request with this number.");
    }
    return is_found;
}

const char *api_find_withheld(const struct api_call *call, const char *ticket)
{
    struct agreement agreement = agreement_find(call->store, ticket, call->key.reader);
    if (agreement.answer == CONSENT_AGREED || agreement.has_no_data) {
        return nullptr;
    }
    return agreement.answer == CONSENT_DECLINED ? "declined" : "not_asked";
}

json_t *api_answers_json(struct store *store, const char *ticket, const json_t *said)
{
    /* The API returns answers in the language in which they were filed, which is what answers_read
     * gives for LANG_EN. */
    json_t *pairs = answers_read(store, ticket, said, LANG_EN), *pair = nullptr;
    json_t *answers = json_array();
    size_t i = 0;
    json_array_foreach(pairs, i, pair)
    {
        json_t *answer = json_array_get(pair, 1);
        json_t *one = json_pack("{sO}", "question", json_array_get(pair, 0));
        if (json_is_string(answer)) {
            json_object_set(one, "answer", answer);
        }
        api_set_count(one, "spoken_seconds", row_int(answer, "note_s"));
        json_array_append_new(answers, one);
    }
    json_decref(pairs);
    return answers;
}

/* Returns whether a step of a request's history is internal to staff and is hidden from the API.
 * Most such steps do not count as a change. */
static bool is_internal(const char *step)
{
    return str_equal(step, op_kind_word(OP_REQUEST_NOTE)) ||
           str_equal(step, REQUEST_STEP_DETAILS) || str_equal(step, op_kind_word(OP_REPRINT)) ||
           str_equal(step, op_kind_word(OP_VOID_SLIP)) ||
           str_equal(step, op_kind_word(OP_JOB_REMIND)) || str_equal(step, JOB_STEP_TOLD) ||
           str_equal(step, op_kind_word(OP_JOB_SHOW)) ||
           str_equal(step, op_kind_word(OP_JOB_LOOK)) ||
           str_starts(step, op_kind_word(OP_CALL_BACK)) || str_starts(step, HEARD_STEP);
}

/* Builds a request's history. Text that others typed is personal, so it is included only with
 * `is_personal`, unless it is addressed to this system. */
static json_t *make_history(const struct api_call *call, struct request_reader reader,
                            const char *ticket, bool is_personal)
{
    struct access_shown shown = {.n = 0};
    struct request_step *steps = nullptr;
    json_t *history = json_array();
    bool is_back = false;
    reader.keys = call->keys;
    reader.shown = &shown;
    for (size_t i = request_timeline_read(&reader, ticket, &steps); i-- > 0;) {
        const struct request_step *step = &steps[i];
        /* A step in which staff recall work from an outside party is also hidden if that party has
         * already declined or stopped the work. */
        bool is_recall = str_equal(step->kind, op_kind_word(OP_JOB_RECALL));
        is_back = str_equal(step->kind, op_kind_word(OP_JOB_DECLINE)) ||
                  str_equal(step->kind, op_kind_word(OP_JOB_STOP)) ||
                  (is_back && !str_equal(step->kind, op_kind_word(OP_JOB_PASS)));
        if (is_internal(step->kind) || (is_recall && is_back)) {
            continue;
        }
        json_t *one = json_pack("{ss}", "step", str_equal(step->kind, "jot") ? "file" : step->kind);
        api_set_time(one, "at", step->at);
        api_set_string(one, "by", step->staff[0] != '\0' ? step->staff : step->helper);
        api_set_string(one, "to", step->is_to_typed && !is_personal ? "" : step->to);
        bool is_withheld = step->words.is_typed && !step->words.is_own && !is_personal;
        api_set_string(one, "note", is_withheld ? "" : step->words.text.text);
        if (is_withheld) {
            json_object_set_new(one, "note_is_personal", json_true());
        }
        api_set_count(one, "rating", step->rating);
        json_array_append_new(history, one);
    }
    return history;
}

json_t *api_personal_history_json(const struct api_call *call, const char *ticket)
{
    struct member member = api_member(&call->key, "");
    struct request_reader reader = {
        .store = call->store, .member = &member, .arena = call->arena, .now = call->now};
    /* Read with a manager's role, because the API key's right has already been checked. */
    member.role = MEMBER_HEAD;
    return make_history(call, reader, ticket,
                        agreement_find(call->store, ticket, call->key.reader).answer ==
                            CONSENT_AGREED);
}

#define FILED_COLUMNS(FIRST, NEXT)                                                                 \
    FIRST(FILED_COLUMN_KIND, "r.kind")                                                             \
    NEXT(FILED_COLUMN_GRID, "r.grid")                                                              \
    NEXT(FILED_COLUMN_URGENCY, "r.urgency")                                                        \
    NEXT(FILED_COLUMN_BODY, REQUEST_BODY)                                                          \
    NEXT(FILED_COLUMN_MERGED_INTO, "CASE r.state WHEN 'withdrawn' THEN '' ELSE r.merged_into END") \
    NEXT(FILED_COLUMN_FIRST_KIND, "r.first_kind")
enum { COLUMNS_NUMBERED(FILED_COLUMNS) };
#define SELECT_FILED_COLUMNS "SELECT " COLUMNS_SQL(FILED_COLUMNS)

static void add_filed(const struct api_call *call, const char *ticket, json_t *request)
{
    struct query *row =
        db_query(store_db(call->store),
                 SELECT_FILED_COLUMNS " FROM request r JOIN op o ON o.n = r.op WHERE r.ticket = ?1",
                 "s", ticket);
    if (query_next(row)) {
        api_set_string(request, "kind", query_text(row, FILED_COLUMN_KIND));
        api_set_string(request, "grid", query_text(row, FILED_COLUMN_GRID));
        api_set_string(request, "urgency", query_text(row, FILED_COLUMN_URGENCY));
        api_set_string(request, "first_kind", query_text(row, FILED_COLUMN_FIRST_KIND));
        if (query_text(row, FILED_COLUMN_MERGED_INTO)[0] != '\0') {
            char number[NUMBER_SHOWN_SIZE];
            number_show(query_text(row, FILED_COLUMN_MERGED_INTO), number);
            api_set_string(request, "merged_into", number);
        }
        json_auto_t *body = json_loads(query_text(row, FILED_COLUMN_BODY), 0, nullptr);
        query_end(row);
        json_object_set_new(request, "answers", api_answers_json(call->store, ticket, body));
    }
}

/* Adds the agreed home visit. Its password gets a visitor into the resident's home, so only the
 * system that has taken the request receives it. */
static void add_visit(const struct api_call *call, const struct request_summary *summary,
                      json_t *request)
{
    struct agreed agreed;
    agreed_read(call->store, summary->ticket, &agreed);
    api_set_time(request, "visit_from", agreed.at);
    api_set_time(request, "visit_until", agreed.until);
    if (agreed.at != 0 && agreed_visit_is_on_hold(&summary->status)) {
        json_object_set_new(request, "visit_on_hold", json_true());
    }
    if (summary->is_own && agreed.is_word_promised) {
        api_set_string(request, "door_words",
                       typed_read(call->store, call->keys, agreed.word, call->arena).text);
    }
}

static void add_order(const struct work_order *order, json_t *request)
{
    if (order->source[0] != '\0') {
        json_t *json = json_pack("{ss}", "source", order->source);
        api_set_string(json, "number", order->number);
        api_set_time(json, "deadline", order->due_at);
        json_object_set_new(request, "order", json);
    }
}

/* Builds the request's JSON. The reader is given no decryption keys, so none of the encrypted form
 * answers can get into it. */
json_t *api_request_json(const struct api_call *call, const char *ticket)
{
    char number[NUMBER_SHOWN_SIZE];
    struct member member = api_member(&call->key, "");
    struct request_summary zh, en;
    struct request_reader reader = {
        .store = call->store, .member = &member, .arena = call->arena, .now = call->now};
    reader.lang = LANG_EN;
    bool is_found = request_summary_read(&reader, ticket, &en);
    reader.lang = LANG_ZH;
    if (!is_found || !request_summary_read(&reader, ticket, &zh)) {
        return nullptr;
    }
    number_show(ticket, number);
    json_t *request = json_pack("{ss ss ss sb sb}", "number", number, "station", zh.station,
                                "state", request_state_word(zh.status.state), "yours", zh.is_own,
                                "confidential", zh.is_discreet);
    api_set_text(request, "title", (struct text){zh.kind, en.kind});
    api_set_time(request, "filed_at", zh.filed_at);
    api_set_time(request, "closed_at", zh.closed_at);
    if (zh.status.is_referred) {
        json_object_set_new(request, "referred", json_true());
    }
    if (!zh.is_discreet) {
        api_set_string(request, "passed_on", passed_word(zh.status.passed));
        if (zh.status.passed != PASSED_NO && zh.party[0] != '\0') {
            api_set_text(request, "party", (struct text){zh.party, en.party});
        }
        api_set_string(request, "role", request_role_word(zh.status.role));
        api_set_time(request, "due_at", zh.due_at);
        api_set_text(request, "summary", (struct text){zh.what, en.what});
        api_set_text(request, "place", (struct text){zh.where, en.where});
        api_set_string(request, "handler", zh.handler);
        api_set_count(request, "rating", zh.rating);
        if (zh.status.noted_rating != 0 || zh.status.is_rated_by_reprint) {
            json_object_set_new(request, "rating_by_staff", json_true());
        }
        const char *withheld = api_key_has_right(&call->key, API_RIGHT_PERSONAL)
                                   ? api_find_withheld(call, ticket)
                                   : nullptr;
        api_set_string(request, "personal_withheld", withheld != nullptr ? withheld : "");
        add_visit(call, &zh, request);
        add_order(&zh.order, request);
        add_filed(call, ticket, request);
        json_object_set_new(request, "history", make_history(call, reader, ticket, false));
    }
    return request;
}

void api_show_request(struct api_call *call)
{
    struct api_request request;
    if (!api_find_request(call, &request)) {
        return;
    }
    json_t *json = api_request_json(call, call->ticket);
    if (json != nullptr) {
        api_answer(call, 200, json);
    } else {
        api_fail_busy(call);
    }
}
