/* The alerts on every staff page: alarms, visitors who call, and urgent requests. Each is a line
 * under the header. alerts.js fetches the lines again every few seconds, and makes the sound and
 * the tab's title from them. */
#ifndef HUB_WEB_ALERTS_H
#define HUB_WEB_ALERTS_H

#include "core/domain/member.h"
#include "hub/html/markup.h"

struct watcher {
    struct html *html;
    const struct member *member; /* NULL: this browser is told nothing */
    const char *station;         /* the one that a member of all stations has chosen */
    /* Otherwise the lines say only which kinds of thing wait, and how many. */
    bool is_signed_in;
};

/* The mark that a crash in this member's page or entry leaves (base/crash.h). After one in
 * COUNTER_ALERTS, the member's lines read none of an alarm's details. After the next one, they have
 * no button and only lead to the alarm. */
#define ALERTS_AGAIN "alerts again"
uint64_t alerts_make_crash_mark(const struct member *member, const char *name);
void alerts_put(const struct watcher *watcher);
/* Writes the note in which the script says why the page cannot sound. */
void alerts_put_silence(struct html *html);

#endif
