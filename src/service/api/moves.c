#include "service/api/moves.h"

#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/store/body.h"
#include "features/requests/notes.h"
#include "service/api/request.h"
#include "service/api/values.h"
#include "service/api/write.h"

/* The API's names for the staff actions (moves) on a request, and their ops. An outside system
 * cannot name a staff member, so its "transfer" gives the request back to the station. */
static const struct move {
    const char *word;
    enum op_kind kind;
} moves[] = {
    {"take", OP_TAKE},   {"work", OP_WORK},   {"done", OP_DONE},          {"refuse", OP_REFUSE},
    {"delay", OP_DELAY}, {"reply", OP_REPLY}, {"give_back", OP_TRANSFER},
};

static bool take_kind(struct api_call *call, const json_t *body)
{
    for (size_t i = 0; i < sizeof moves / sizeof moves[0]; i++) {
        if (str_equal(moves[i].word, row_text(body, "move"))) {
            call->op.kind = moves[i].kind;
            return true;
        }
    }
    return api_fail_field(call, "move",
                          "Expected take, work, done, refuse, delay, reply or give_back.");
}

static bool check_note(struct api_call *call, const json_t *note)
{
    return note == nullptr ||
           (json_is_string(note) && json_string_length(note) <= NOTE_MAX &&
            !api_text_has_controls(json_string_value(note))) ||
           api_fail_field(call, "note",
                          arena_printf(call->arena,
                                       "Expected at most %d bytes without control characters.",
                                       NOTE_MAX));
}

static bool take_until(struct api_call *call, const json_t *body, instant *out)
{
    if (call->op.kind != OP_DELAY) {
        return api_is_blank(json_object_get(body, "until")) ||
               api_fail_field(call, "until", "Only a delay has this member.");
    }
    return api_time_parse(row_text(body, "until"), out) ||
           api_fail_field(call, "until", "Expected a time such as 2027-01-15T17:00:00+08:00.");
}

static void make_op(struct api_call *call, const char *note, instant until)
{
    struct buf *body = &call->op.jot.body;
    buf_printf(body, "{\"ticket\":\"%s\"", call->ticket);
    put_text(body, "by", call->key.actor);
    put_text(body, "via", OUTSIDE_VIA_API);
    if (note[strspn(note, " \n")] != '\0') {
        put_text(body, "note", note);
    }
    if (until != 0) {
        put_int(body, "number", until);
    }
    buf_putc(body, '}');
    api_write_complete(call);
}

void api_prepare_move(struct api_call *call)
{
    static const char *const members[] = {"move", "note", "until", nullptr};
    struct api_request request;
    instant until = 0;
    json_auto_t *body = api_find_request(call, &request) ? api_write_begin(call) : nullptr;
    if (body != nullptr && api_write_check_members(call, body, "", members) &&
        take_kind(call, body) && check_note(call, json_object_get(body, "note")) &&
        take_until(call, body, &until)) {
        make_op(call, row_text(body, "note"), until);
    }
}

/* Checks that the calling system may perform this action on the request, and otherwise sets an
 * error response. It may still finish a request that it took before the request's kind became
 * confidential or was removed. */
static bool check_rights(struct api_call *call)
{
    struct api_request request;
    enum op_kind kind = call->op.kind;
    if (!api_find_request(call, &request)) {
        return false;
    }
    if (request.is_discreet && !request.rights.is_own) {
        return api_fail(call, API_CONFIDENTIAL, "Only staff can move a confidential request.");
    }
    enum member_role role = api_member(&call->key, request.station).role;
    bool is_allowed = kind == OP_REPLY ? request_notes_may_write(role, kind, &request.rights)
                                       : member_may(role, right_of_move(kind), &request.rights);
    /* A community worker may assign any waiting request, but an outside system can give back only a
     * request that it has taken. */
    return (is_allowed && (kind == OP_TAKE || request.rights.is_own)) ||
           api_fail(call, API_NOT_YOURS, "This system does not have the request. Take it first.");
}

/* Submits the op for the action if the calling system has the right to it. That is checked here, in
 * the writer thread's transaction, because staff may take the request at any moment. */
void api_submit_move(struct api_call *call)
{
    if (api_write_is_repeat(call) || check_rights(call)) {
        api_write_submit(call);
    }
}
