#include "service/api/write.h"

#include <string.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/store/body.h"
#include "core/store/records/query.h"
#include "lib/db/db.h"
#include "service/api/request.h"

static_assert((int)API_MAC_SIZE == (int)OP_ID_SIZE, "a keyed hash is an op's id");

static bool is_good_key(const char *key)
{
    size_t len = 0;
    while ((unsigned char)key[len] > ' ' && (unsigned char)key[len] <= '~') {
        len++;
    }
    return key[len] == '\0' && len > 0 && len <= API_IDEMPOTENCY_KEY_MAX;
}

/* Converts Windows line endings (CR LF) in a JSON string to LF. */
static void tidy_string(json_t *string)
{
    const char *text = json_string_value(string);
    if (strstr(text, "\r\n") == nullptr) {
        return;
    }
    SCOPED_SECRET_BUF plain = {};
    for (const char *at = text; *at != '\0'; at++) {
        if (!str_starts(at, "\r\n")) {
            buf_putc(&plain, *at);
        }
    }
    json_string_set(string, plain.data);
}

static bool is_whole_real(const json_t *value)
{
    double number = json_real_value(value);
    return json_is_real(value) && number >= INT32_MIN && number <= INT32_MAX &&
           number == (double)(int32_t)number;
}

/* Normalises the body's JSON. Client libraries may write a missing member as null, or 3 as 3.0. */
static void tidy(json_t *value)
{
    const char *name = nullptr;
    json_t *member = nullptr;
    void *next = nullptr;
    if (json_is_string(value)) {
        tidy_string(value);
    }
    json_object_foreach_safe(value, next, name, member)
    {
        if (json_is_null(member)) {
            json_object_del(value, name);
        } else if (is_whole_real(member)) {
            json_object_set_new(value, name, json_integer((json_int_t)json_real_value(member)));
        } else {
            tidy(member);
        }
    }
}

static json_t *read_body(struct api_call *call)
{
    json_error_t error;
    if (call->body_len > API_BODY_MAX) {
        api_fail(call, API_TOO_LARGE, "A body may have at most %d bytes.", API_BODY_MAX);
        return nullptr;
    }
    static const char byte_order_mark[] = "\xEF\xBB\xBF";
    size_t mark = strlen(byte_order_mark);
    bool has_mark = call->body_len > mark && memcmp(call->body, byte_order_mark, mark) == 0;
    json_t *body =
        json_loadb(has_mark ? call->body + mark : call->body,
                   call->body_len - (has_mark ? mark : 0), JSON_REJECT_DUPLICATES, &error);
    if (body == nullptr) {
        api_fail(call, API_BAD_JSON,
                 "The body is not JSON in UTF-8, or names a member twice: line %d, column %d.",
                 error.line, error.column);
    } else if (!json_is_object(body)) {
        api_fail(call, API_BAD_JSON, "The body must be a JSON object.");
        json_decref(body);
        return nullptr;
    }
    tidy(body);
    return body;
}

/* Computes the digest by which a repeated call is recognised. White space and the order of members
 * do not affect it, so a client may serialise its JSON again. */
static void make_digest(struct api_call *call, const json_t *body)
{
    unsigned char mac[API_MAC_SIZE];
    size_t len = json_dumpb(body, nullptr, 0, JSON_COMPACT | JSON_SORT_KEYS);
    char *text = arena_alloc(call->arena, len + 1);
    (void)json_dumpb(body, text, len, JSON_COMPACT | JSON_SORT_KEYS);
    api_mac(call->keys,
            (const char *[]){"body", call->idempotency_key, call->ticket, text, nullptr}, mac);
    hex_encode(mac, sizeof mac, call->digest);
}

json_t *api_write_begin(struct api_call *call)
{
    if (!is_good_key(call->idempotency_key)) {
        api_fail(call, API_BAD_IDEMPOTENCY_KEY,
                 "Send the header Idempotency-Key with 1 to %d visible ASCII characters.",
                 API_IDEMPOTENCY_KEY_MAX);
        return nullptr;
    }
    json_t *body = read_body(call);
    if (body == nullptr) {
        return nullptr;
    }
    api_mac(call->keys, (const char *[]){"op", call->key.name, call->idempotency_key, nullptr},
            call->op_id.bytes);
    make_digest(call, body);
    if (api_write_is_repeat(call)) {
        json_decref(body);
        return nullptr;
    }
    return body;
}

bool api_write_check_members(struct api_call *call, const json_t *object, const char *prefix,
                             const char *const *names)
{
    const char *name = nullptr;
    const json_t *value = nullptr;
    json_object_foreach((json_t *)object, name, value)
    {
        size_t i = 0;
        while (names[i] != nullptr && !str_equal(names[i], name)) {
            i++;
        }
        if (names[i] == nullptr) {
            return api_fail_field(call, arena_printf(call->arena, "%s%s", prefix, name),
                                  "The API has no such member.");
        }
    }
    return true;
}

void api_write_complete(struct api_call *call)
{
    struct jot *jot = &call->op.jot;
    jot->op = call->op_id;
    jot->body.len--; /* Remove the body's closing brace, so that a member can be appended. */
    put_text(&jot->body, "digest", call->digest);
    buf_putc(&jot->body, '}');
    call->op.is_authorised = true;
}

bool api_write_is_repeat(const struct api_call *call)
{
    struct verdict verdict;
    bool is_final = false;
    return query_op_verdict(call->store, &call->op_id, &verdict, &is_final);
}

void api_write_submit(struct api_call *call)
{
    if (api_write_is_repeat(call)) {
        call->op.is_repeat = true;
        return;
    }
    if (call->op.jot.body.len > 0) {
        outside_submit(call->store, call->env, &call->op);
    }
    if (call->op.jot.body.len == 0 || call->op.status != OK) {
        api_fail_busy(call);
    }
}

static const char *explain(enum reason reason)
{
    switch (reason) {
    case REASON_TAKEN:
        return "The request has been taken already.";
    case REASON_NOT_ALLOWED_NOW:
        return "The request's state does not allow this move.";
    case REASON_NEEDS_NOTE:
        return "This move needs a note for the resident.";
    case REASON_TOO_LATE:
        return "until is in the past.";
    case REASON_BAD_BODY:
        return "The rules do not accept a value. A delay may last at most 60 days or 20 staffed days.";
    default:
        return "The hub's rules have refused this.";
    }
}

static void answer_accepted(struct api_call *call, bool is_filing)
{
    struct api_request found;
    if (!api_find_request(call, &found)) {
        return;
    }
    json_t *request = api_request_json(call, call->ticket);
    if (request == nullptr) {
        api_fail_busy(call);
        return;
    }
    api_answer(call, is_filing ? 201 : 200,
               json_pack("{sb so}", "repeated", call->op.is_repeat, "request", request));
}

void api_write_answer(struct api_call *call)
{
    struct verdict verdict;
    bool is_final = false, is_filing = call->ticket[0] == '\0';
    struct query *row =
        db_query(store_db(call->store), "SELECT ticket, body ->> 'digest' FROM op WHERE id = ?1",
                 "b", call->op_id.bytes, sizeof call->op_id.bytes);
    if (!query_next(row)) {
        api_fail_busy(call);
        return;
    }
    bool is_same = str_equal(query_text(row, 1), call->digest);
    (void)str_copy(call->ticket, sizeof call->ticket, query_text(row, 0));
    query_end(row);
    if (!is_same) {
        api_fail(call, API_IDEMPOTENCY_MISMATCH,
                 "This Idempotency-Key was used for another call. Nothing was stored.");
    } else if (!query_op_verdict(call->store, &call->op_id, &verdict, &is_final)) {
        api_fail_busy(call);
    } else if (is_filing && verdict.reason == REASON_ALREADY_HERE) {
        /* The station has already filed a request for this outside work order, so respond with that
         * request (features/requests/work_order.h). */
        (void)str_copy(call->ticket, sizeof call->ticket, verdict.next);
        call->op.is_repeat = true;
        answer_accepted(call, is_filing);
    } else if (verdict.code != VERDICT_ACCEPTED) {
        api_fail_refused(call, verdict.reason, explain(verdict.reason));
    } else {
        answer_accepted(call, is_filing);
    }
}
