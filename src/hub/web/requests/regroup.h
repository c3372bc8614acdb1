/* The pages on which staff give a request another kind, or merge it into another. */
#ifndef HUB_WEB_REQUESTS_REGROUP_H
#define HUB_WEB_REQUESTS_REGROUP_H

#include "hub/web/requests/view.h"

/* Returns whether `kind` is OP_RECLASSIFY (change the request's kind) or OP_MERGE. */
bool regroup_is_move(int kind);
/* Whether the member is offered the pages for changing the kind and merging. The page itself then
 * explains any obstacle. */
bool regroup_is_offered(const struct request_view *view);
void regroup_put_form(const struct request_view *view, enum op_kind kind);
/* Signs the op that changes the request to the kind that staff chose. `choice` is the posted
 * value. */
void regroup_sign_kind(struct turn *turn, const char *choice);
/* Merges turn->job->ticket and the ticked requests into one of them, the lead. It signs an op for
 * each of the others, and makes the lead the job's ticket. Returns NULL, or the name of the query
 * parameter with which the page says why nothing was signed. */
const char *regroup_sign_merges(struct turn *turn);
/* Returns how many residents a reply reaches that goes to this request and all requests merged with
 * it. */
int64_t regroup_count_reporters(const struct request_view *view);
/* Writes the card that lists the requests merged with this one, if there are any. */
void regroup_put_card(const struct request_view *view);
/* On a form that closes a merged request, asks whether the residents of the other merged requests
 * get the closing message too. */
void regroup_put_sharing(const struct request_view *view, const struct web_draft *draft);

#endif
