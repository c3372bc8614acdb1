/* What a program tells the service manager that started it: that it is ready, and that its loop
 * still turns. Datagrams to $NOTIFY_SOCKET, as sd_notify(3) describes them; where nobody asks for
 * them, nothing is done. Times are by the monotonic clock. */
#ifndef BASE_SERVICE_H
#define BASE_SERVICE_H

#include <stdbool.h>
#include <stdint.h>

struct watchdog {
    int64_t span_ms; /* how long the manager waits; 0: it does not watch */
    int64_t fed_ms;
};

/* Whether a service manager has started this process and waits to hear from it. */
bool service_is_managed(void);
/* Also names this process as the service's main one: a compositor may stand between. */
void service_tell_ready(void);
/* Keeps the start's time limit and the watchdog from ending this process for so long. */
void service_ask_for_time(int seconds);

void watchdog_init(struct watchdog *watchdog, int64_t now_ms);
/* From the loop that is watched, as often as it turns. */
void watchdog_feed(struct watchdog *watchdog, int64_t now_ms);
/* When that loop has to turn at the latest: half the span after it was fed. INT64_MAX: never. */
int64_t watchdog_deadline_ms(const struct watchdog *watchdog);

#endif
