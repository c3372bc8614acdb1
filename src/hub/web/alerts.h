/* The alerts on every staff page: alarms, visitors who call, and urgent requests. Each is a line
 * under the header. alerts.js fetches the lines again every few seconds, and makes the sound and
 * the tab's title from them. */
#ifndef HUB_WEB_ALERTS_H
#define HUB_WEB_ALERTS_H

#include "core/domain/member.h"
#include "hub/html/markup.h"

struct watcher {
    struct html *html;
    /* the staff member to alert, or NULL if this browser gets no alerts */
    const struct member *member;
    const char *station; /* the station that a member of all stations has chosen */
    /* If false, the alerts say only which kinds of thing are waiting, and how many. */
    bool is_signed_in;
};

/* alerts_make_crash_mark returns the marker that is recorded if this staff member's page or action
 * `name` crashes the hub (base/crash.h). After a crash in COUNTER_ALERTS, the member's alerts read
 * none of an alarm's details. After a second crash (ALERTS_AGAIN), they also have no button and
 * only link to the alarm. */
#define ALERTS_AGAIN "alerts again"
uint64_t alerts_make_crash_mark(const struct member *member, const char *name);
void alerts_put(const struct watcher *watcher);
/* Writes the note in which the script says why the page cannot play a sound. */
void alerts_put_silence(struct html *html);

#endif
