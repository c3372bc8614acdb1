/* The logic of the network screen: who may join a network, when the network helper program is
 * asked, and why the hub is not reached. Nothing is asked while the screen is closed. Main thread
 * only. */
#ifndef KIOSK_APP_NETWORK_H
#define KIOSK_APP_NETWORK_H

#include "kiosk/app/screen.h"

enum diagnosis {
    DIAGNOSIS_WAITING,
    DIAGNOSIS_REACHED,
    DIAGNOSIS_ALONE,
    DIAGNOSIS_NO_LINK,
    DIAGNOSIS_NO_ADDRESS,
    DIAGNOSIS_NAME,
    DIAGNOSIS_ROUTE,
    DIAGNOSIS_REFUSED,
    DIAGNOSIS_SILENT,
    DIAGNOSIS_CERTIFICATE,
    DIAGNOSIS_CLOCK,
    DIAGNOSIS_UNTOLD, /* the kiosk has no enrolment code yet */
    DIAGNOSIS_OF_HUB  /* the network is not the cause; link.problem says what is */
};

enum diagnosis network_diagnose(const struct app *app);

/* Whether the current user may change the kiosk's network: a manager who is signed in, or anybody
 * until the kiosk's first sync. */
bool network_may_change(const struct app *app);
/* Opens the network screen and joins the network in a scanned Wi-Fi code, if network_may_change
 * allows it. */
void network_scan(struct app *app, const char *text);
/* Joins the Wi-Fi network in app->network.draft, if network_may_change allows it. It waits for any
 * request to the network helper program that is under way. */
void network_join(struct app *app);
/* The Wi-Fi network that the kiosk is connected to, or NULL. */
const struct wifi_network *network_connected(const struct app *app);

/* Advances the network screen's logic. Call it after every event. */
void network_follow(struct app *app, const struct event *event, struct effects *effects);
int64_t network_deadline_ms(const struct app *app);

#endif
