/* The error page that a person gets instead of a plain-text refusal from any part of the hub. It
 * needs no reader thread, because it is also written when none is free. */
#ifndef HUB_PUBLIC_FRAME_REFUSAL_H
#define HUB_PUBLIC_FRAME_REFUSAL_H

#include "hub/http/http.h"

http_explainer public_explain_refusal;

#endif
