/* What is shown, for programs that test or watch a terminal (`--inspect SOCKET`): it can be read,
 * never acted on. Each line of a request is answered by one line of JSON:
 *
 *   tree             {"screen":"home","settled":true,"frame":12,"size":[w,h],"lang":"zh",
 *                     "link":{"state":"none|offline|online","pending":0},"printer":"ok|…",
 *                     "nodes":[{"role":"button","name":"…","value":"…","rect":[x,y,w,h],
 *                               "enabled":true,"id":"menu.book"},…]}
 *   wait settled MS  the same as soon as it is settled, or unsettled after that time
 *
 * Nodes stand in reading order, in the window's pixels, with all members; what is typed is masked
 * as on the screen, a code's value is what it says. Settled: no input unhandled, no verdict
 * awaited, no slip being printed. Made from the display list; knows no sockets. */
#ifndef KIOSK_SCREENS_INSPECT_H
#define KIOSK_SCREENS_INSPECT_H

#include "base/buf.h"
#include "kiosk/app/app.h"
#include "lib/ui/draw.h"

enum inspect_what { INSPECT_TREE, INSPECT_WAIT, INSPECT_BAD };

struct inspect_request {
    enum inspect_what what;
    int64_t limit_ms; /* INSPECT_WAIT: how long */
};

/* One line without its end. */
struct inspect_request inspect_parse(const char *line);

/* One JSON line with its end. frame: how often what is shown has changed. Whoever is told of a
 * settled screen knows what it touches next (glance.h); nothing else of the application changes. */
void inspect_put_tree(struct app *app, const struct draw_list *shown, int64_t frame,
                      struct buf *out);
/* What a bad request is answered. */
void inspect_put_error(struct buf *out);

#endif
