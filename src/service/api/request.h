/* Presents a request to an outside system, which has the rights of a community worker with no areas
 * assigned. Of a confidential (discreet) request it learns only the neutral title, the state and
 * its times (core/content/catalogue/discreet.h). */
#ifndef SERVICE_API_REQUEST_H
#define SERVICE_API_REQUEST_H

#include "core/domain/member.h"
#include "service/api/call.h"

struct api_request {
    const char *station;
    struct right_matter rights;
    bool is_discreet;
};

/* Returns the staff member that represents the calling system in the permission rules. */
struct member api_member(const struct api_key *key, const char *station);
/* Finds the request that the path names. If it is not at one of the key's stations, this answers
 * the call and returns false. */
bool api_find_request(struct api_call *call, struct api_request *out);
/* Returns the request as a new JSON object, or NULL if there is no such request. The caller must
 * have checked that the API key covers its station. */
struct json_t *api_request_json(const struct api_call *call, const char *ticket);
/* Returns a request's history for an API key with the right `personal`. Text that staff typed is
 * included only with the resident's consent, even if the request has no other personal data. */
struct json_t *api_personal_history_json(const struct api_call *call, const char *ticket);
/* Returns a new JSON array of the form answers in `said`, an op's body or decrypted personal data,
 * worded as the visitor read them. */
struct json_t *api_answers_json(struct store *store, const char *ticket, const struct json_t *said);

/* GET /requests/{number} */
void api_show_request(struct api_call *call);
/* Returns why the request's personal data is withheld from the calling system. Returns NULL if it
 * is not withheld, or if there is none. */
const char *api_find_withheld(const struct api_call *call, const char *ticket);

#endif
