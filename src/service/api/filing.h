/* POST /requests files a request, as staff do for a caller. */
#ifndef SERVICE_API_FILING_H
#define SERVICE_API_FILING_H

#include "service/api/call.h"

/* Whether an outside system may file this kind of request at the station through the API. */
bool api_may_file(const struct catalogue *catalogue, const char *station,
                  const struct request_kind *kind);
void api_prepare_filing(struct api_call *call);

#endif
