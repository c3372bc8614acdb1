/* GET /requests/{number}/personal returns a request's contact details and personal form answers, if
 * the resident has agreed to share them with the calling system. Nothing is decrypted before the
 * access has been logged (core/staff/access.h). */
#ifndef SERVICE_API_PERSONAL_H
#define SERVICE_API_PERSONAL_H

#include "service/api/call.h"

void api_prepare_personal(struct api_call *call);
/* Runs after api_prepare_personal, or after an earlier refusal. If the call was refused access to
 * an existing request, this holds the response back until api_record_personal has logged the
 * attempt and api_show_personal runs. */
void api_prepare_refusal(struct api_call *call);
void api_record_personal(struct api_call *call);
void api_show_personal(struct api_call *call);

#endif
