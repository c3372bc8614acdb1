/* POST /requests/{number}/moves makes one of the staff's own ops, in the name of the system. */
#ifndef SERVICE_API_MOVES_H
#define SERVICE_API_MOVES_H

#include "service/api/call.h"

void api_prepare_move(struct api_call *call);
void api_submit_move(struct api_call *call);

#endif
