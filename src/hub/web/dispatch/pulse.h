/* The answer to an open page that asks whether anything has changed. shell/live.js describes the
 * protocol, and hub/threads/pulses.h holds the requests that wait. */
#ifndef HUB_WEB_DISPATCH_PULSE_H
#define HUB_WEB_DISPATCH_PULSE_H

#include "hub/web/counter.h"

enum pulse_word { PULSE_SAME, PULSE_NEWS, PULSE_OUT };
enum { PULSE_TEXT_SIZE = CONTENT_ID_SIZE + 32 };

/* A page that has had no news, and would wait for some. */
struct pulse {
    int64_t after; /* the last op that was looked at */
    char member[CONTENT_ID_SIZE], station[KIOSK_ID_SIZE];
    char login[COOKIE_ID_SIZE], phone[COOKIE_ID_SIZE];
    const struct session *session; /* Another login may have taken this place since. */
};

void pulse_write(const struct pulse *pulse, enum pulse_word word, char out[PULSE_TEXT_SIZE]);
/* Whether the page's login is over. It reads only memory. Any thread. */
bool pulse_is_out(struct counter *counter, const struct pulse *pulse);

#endif
