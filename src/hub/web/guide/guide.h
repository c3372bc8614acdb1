/* The staff guide. Its text is guide.html, and tests/hub/web/guide_pictures.py makes its pictures.
 * It needs no login, because it also explains how to sign in. */
#ifndef HUB_WEB_GUIDE_GUIDE_H
#define HUB_WEB_GUIDE_GUIDE_H

#include "hub/web/counter_private.h"

turn_handler guide_show;

#endif
