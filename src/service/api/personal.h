/* GET /requests/{number}/personal shows the contact and the personal answers, if the resident has
 * agreed to this system. Nothing is decrypted before the reading is on record
 * (core/staff/access.h). */
#ifndef SERVICE_API_PERSONAL_H
#define SERVICE_API_PERSONAL_H

#include "service/api/call.h"

void api_prepare_personal(struct api_call *call);
/* Follows api_prepare_personal, or the refusal that came before it. If the call was refused a
 * request that exists, this keeps the answer back until the other two steps have recorded the
 * attempt. */
void api_prepare_refusal(struct api_call *call);
void api_record_personal(struct api_call *call);
void api_show_personal(struct api_call *call);

#endif
