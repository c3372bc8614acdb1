/* Holds the long-poll requests of open staff pages that wait for news (hub/web/dispatch/pulse.h). A
 * held request costs the HTTP thread nothing. One thread checks the end of the op log for all of
 * them a few times a second, so it also sees what yizhanctl writes. It sleeps while no page is
 * open. */
#ifndef HUB_THREADS_PULSES_H
#define HUB_THREADS_PULSES_H

#include "core/store/store.h"
#include "hub/web/dispatch/pulse.h"

enum {
    PULSES_LOOK_MS = 100,
    /* how long a request is held; less than the time after which proxies give up */
    PULSES_HOLD_MS = 25000,
    /* The most held requests per login. A browser opens six connections to a host, and needs some
     * of them for pages. The hub cannot tell that a held request's page was closed, so the login's
     * oldest request is released first. */
    PULSES_EACH_MAX = 3,
};

struct pulses;

/* The callback that sends `text` as the response to a waiting long-poll request. It is called once
 * for each request, from any thread. */
typedef void pulses_answer(void *request, const char *text);

/* Starts the thread. `counter` and everything that `options` points to must outlive it. On failure
 * `why` has a sentence for the operator. */
enum status pulses_start(const struct store_options *options, struct counter *counter,
                         pulses_answer *answer, struct pulses **out, char *why,
                         size_t why_size) MUST_CHECK;
/* Keeps a staff page's long-poll request waiting until there is news for it. Any thread may call
 * this. `pulse`, which says what the page waits for, is copied. */
void pulses_hold(struct pulses *pulses, const struct pulse *pulse, void *request);
/* Answers all held requests and frees everything. Nobody may call pulses_hold meanwhile. NULL is
 * ignored. */
void pulses_end(struct pulses *pulses);

#endif
