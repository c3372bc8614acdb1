/* POST /requests/{number}/moves performs a staff action on a request, such as taking or finishing
 * it, in the name of the calling system. */
#ifndef SERVICE_API_MOVES_H
#define SERVICE_API_MOVES_H

#include "service/api/call.h"

void api_prepare_move(struct api_call *call);
void api_submit_move(struct api_call *call);

#endif
