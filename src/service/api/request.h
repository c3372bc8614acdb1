/* A request as another system sees it. The system has the rights of a grid officer without grids.
 * Of a discreet request (core/content/catalogue/discreet.h) it learns only the neutral title, the
 * state and its times. */
#ifndef SERVICE_API_REQUEST_H
#define SERVICE_API_REQUEST_H

#include "core/domain/member.h"
#include "service/api/call.h"

struct api_request {
    const char *station;
    struct right_matter rights;
    bool is_discreet;
};

/* The staff member whose place the system takes in the rules. */
struct member api_member(const struct api_key *key, const char *station);
/* Finds the request that the path names. If it is not at one of the key's stations, this answers
 * the call and returns false. */
bool api_find_request(struct api_call *call, struct api_request *out);
/* Returns a new object, or NULL if there is no such request. The caller has checked the station. */
struct json_t *api_request_json(const struct api_call *call, const char *ticket);
/* Its history for a key with the right `personal`. It has the words that staff typed only with the
 * resident's consent, even if the request has no other personal part. */
struct json_t *api_personal_history_json(const struct api_call *call, const char *ticket);
/* Returns a new array of the answers in an op's body or envelope, as the visitor read them. */
struct json_t *api_answers_json(struct store *store, const char *ticket, const struct json_t *said);

/* GET /requests/{number} */
void api_show_request(struct api_call *call);
/* Says why the calling system does not get the request's personal part. NULL: it does, or there is
 * none. */
const char *api_find_withheld(const struct api_call *call, const char *ticket);

#endif
