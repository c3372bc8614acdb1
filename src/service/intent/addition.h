/* The intent that adds a resident's remark to a filed request, at a kiosk or from a phone. */
#ifndef SERVICE_INTENT_ADDITION_H
#define SERVICE_INTENT_ADDITION_H

#include "core/domain/text_limits.h"
#include "service/intent/intent.h"

enum { ADDITION_POINTS_MAX = MESSAGE_CHARACTERS };

/* Sets the intent's kind and personal part for a remark (features/requests/additions.h). Returns
 * false if the text is too long. */
bool intent_compose_addition(const char *text, struct intent *out);

#endif
