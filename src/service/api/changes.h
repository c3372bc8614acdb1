/* GET /requests lists requests in the order of their last change. A request that changes again
 * moves to the end, so a client that follows the cursor gets each change once. */
#ifndef SERVICE_API_CHANGES_H
#define SERVICE_API_CHANGES_H

#include "service/api/call.h"

enum {
    API_PAGE_USUAL = 50,
    API_PAGE_MAX = 100,
    /* One call scans at most this many ops, however few of them concern the API key's stations. */
    API_WINDOW_OPS = 20000,
};

void api_list_changes(struct api_call *call);

#endif
