/* The response to an open staff page that asks whether anything has changed. shell/live.js
 * describes the protocol, and hub/threads/pulses.h holds the requests that wait. */
#ifndef HUB_WEB_DISPATCH_PULSE_H
#define HUB_WEB_DISPATCH_PULSE_H

#include "hub/web/counter.h"

enum pulse_word { PULSE_SAME, PULSE_NEWS, PULSE_OUT };
enum { PULSE_TEXT_SIZE = CONTENT_ID_SIZE + 32 };

/* An open page's long-poll request that found no news and can wait for some. */
struct pulse {
    int64_t after; /* the row number of the last op that was checked for news */
    char member[CONTENT_ID_SIZE], station[KIOSK_ID_SIZE];
    char login[COOKIE_ID_SIZE], phone[COOKIE_ID_SIZE];
    /* The login session's slot in the session table. Another login may have taken the slot over
     * since. */
    const struct session *session;
};

void pulse_write(const struct pulse *pulse, enum pulse_word word, char out[PULSE_TEXT_SIZE]);
/* Returns whether the page's login has ended. It reads only memory, and any thread may call it. */
bool pulse_is_out(struct counter *counter, const struct pulse *pulse);

#endif
