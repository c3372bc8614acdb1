/* The pages on which staff give a request another kind, or merge it into another. */
#ifndef HUB_WEB_REQUESTS_REGROUP_H
#define HUB_WEB_REQUESTS_REGROUP_H

#include "hub/web/requests/view.h"

/* Whether this is OP_RECLASSIFY or OP_MERGE, which the next three functions are about. */
bool regroup_is_move(int kind);
/* Whether the member is offered the page, which then says what stands in the way. */
bool regroup_is_offered(const struct request_view *view);
void regroup_put_form(const struct request_view *view, enum op_kind kind);
/* `choice` is the form's field "result". */
void regroup_sign(struct turn *turn, enum op_kind kind, const char *choice);
/* The card that lists the requests which were merged with this one, or nothing. */
void regroup_put_card(const struct request_view *view);
/* On a form that closes a merged request: whether the other residents read the words too. */
void regroup_put_sharing(const struct request_view *view, const struct web_draft *draft);

#endif
