/* Tells whether the kiosk is in use, so that a remote command from the hub would disturb a visitor
 * or reveal something about the visitor. */
#ifndef KIOSK_APP_USE_H
#define KIOSK_APP_USE_H

#include "features/remote_help/agent.h"
#include "kiosk/app/app.h"

/* Returns how the kiosk is being used now. Until the time `quiet_ms` it counts as in a visit,
 * because somebody who has touched the screen may still be reading it. */
enum remote_use app_find_use(const struct app *app, int64_t quiet_ms, int64_t now_ms);

#endif
