#include "service/api/personal.h"

#include <jansson.h>

#include "base/str.h"
#include "core/store/body.h"
#include "lib/db/db.h"
#include "service/api/request.h"
#include "service/api/values.h"
#include "service/staff_api/requests/request_summary.h"

/* Returns whether the resident has consented to sharing personal data with the calling system, and
 * sets the response if not. Withheld data is reported as if there were none, so that older clients
 * need no change. */
static bool check_consent(struct api_call *call)
{
    const char *why = api_find_withheld(call, call->ticket);
    if (why != nullptr) {
        call->is_withheld = true;
        api_answer(call, 200,
                   json_pack("{ss s{} s[] so ss}", "state", "none", "contact", "answers", "history",
                             api_personal_history_json(call, call->ticket), "withheld", why));
    }
    return why == nullptr;
}

/* Finds the request if the system may read its personal data; otherwise answers the call and
 * returns false. Each step checks this again, because the resident may withdraw consent in
 * between. */
static bool find_readable(struct api_call *call, struct api_request *out)
{
    return api_find_request(call, out) &&
           (!out->is_discreet ||
            api_fail(call, API_CONFIDENTIAL, "Only staff can read a confidential request.")) &&
           check_consent(call);
}

void api_prepare_personal(struct api_call *call)
{
    struct api_request request;
    struct access_shown shown = {.n = 0};
    if (find_readable(call, &request)) {
        access_add_shown(&shown, call->ticket);
        /* This path lets the manager's access log link to the request. */
        access_describe_reading(call->key.actor, request.station,
                                arena_printf(call->arena, "matter/%s", call->ticket), &shown,
                                &call->access);
    }
}

void api_prepare_refusal(struct api_call *call)
{
    struct member system = {.station = ""};
    if ((call->status != 403 && call->status != 404 && !call->is_withheld) ||
        !db_int(store_db(call->store), 0, "SELECT 1 FROM request WHERE ticket = ?1", "s",
                call->ticket)) {
        return;
    }
    (void)str_copy(system.id, sizeof system.id, call->key.actor);
    access_describe_refusal(&system, arena_printf(call->arena, "matter/%s", call->ticket),
                            &call->access);
    if (access_is_new(call->store, &call->access)) {
        call->refusal_status = call->status;
        call->refusal_json = call->json;
        call->status = 0;
    }
}

void api_record_personal(struct api_call *call)
{
    if (access_record(call->store, &call->access) != OK) {
        api_fail_busy(call);
    }
}

static json_t *make_contact(const json_t *person)
{
    json_t *contact = json_object();
    api_set_string(contact, "name", row_text(person, "name"));
    api_set_string(contact, "salutation", row_text(person, "address"));
    api_set_string(contact, "phone", row_text(person, "phone"));
    api_set_string(contact, "notify", row_text(person, "notify"));
    api_set_string(contact, "home", row_text(person, "home"));
    return contact;
}

void api_show_personal(struct api_call *call)
{
    struct api_request request;
    struct access_shown shown = {.n = 0};
    struct request_reader reader = {.store = call->store, .keys = call->keys, .shown = &shown};
    if (call->refusal_status != 0) {
        call->status = call->refusal_status;
        call->json = call->refusal_json;
        return;
    }
    if (!find_readable(call, &request)) {
        return;
    }
    struct query *row = db_query(store_db(call->store),
                                 "SELECT r.op, o.envelope_hash IS NOT NULL, length(e.box)"
                                 " FROM request r JOIN op o ON o.n = r.op"
                                 " LEFT JOIN envelope e ON e.op = r.op WHERE r.ticket = ?1",
                                 "s", call->ticket);
    if (!query_next(row)) {
        api_fail_busy(call);
        return;
    }
    json_auto_t *person = request_reader_open(&reader, call->ticket, query_int(row, 0));
    const char *state;
    if (person != nullptr) {
        state = "shown";
    } else if (query_int(row, 1) == 0) {
        state = "none";
    } else {
        /* The envelope is either erased or has not arrived yet, because a kiosk sends a large
         * envelope after its op. */
        state = query_is_null(row, 2) ? "erased" : "unavailable";
    }
    query_end(row);
    api_answer(call, 200,
               json_pack("{ss so so so}", "state", state, "contact", make_contact(person),
                         "answers", api_answers_json(call->store, call->ticket, person), "history",
                         api_personal_history_json(call, call->ticket)));
}
