/* Inside intent: what the content in force says is personal is sealed, too, though the form said
 * otherwise that was filled in. */
#ifndef SERVICE_INTENT_STRICTER_H
#define SERVICE_INTENT_STRICTER_H

#include "core/content/catalogue/catalogue.h"
#include "service/intent/intent.h"

/* intent is a request (OP_FILE). *out is NULL when nothing has to move, else the caller's to wipe
 * and free. ERR_LIMIT: it does not fit into the sealed part; it must not go as it is. */
enum status intent_seal_more(const struct catalogue *catalogue, const struct intent *intent,
                             struct intent **out) MUST_CHECK;

#endif
