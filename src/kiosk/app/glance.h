/* What a finger can have seen. It decides some tenths of a second before it comes down, so a touch
 * may fall on a page that was not there yet, or on one that nobody has read. Such a touch does not
 * count, of a mouse neither:
 *
 *   a double tap       within 400 ms of the touch that changed the page, on the same spot; or where
 *                      something else stands by now than what was tapped there. Keys of an
 *                      on-screen keyboard, steppers and pagers stay where they are: each tap counts
 *   a surprise         anywhere, within 400 ms of a page that came by itself: a question, an answer
 *   an early tap       A button that submits or ends waits 0.8 s if it lies at the spot that was
 *                      touched just before its page came. It is faded meanwhile, and each tap on it
 *                      starts the time anew.
 *
 * A program that was told what a settled screen shows (inspect.h) knows it, and loses no tap. Main
 * thread. */
#ifndef KIOSK_APP_GLANCE_H
#define KIOSK_APP_GLANCE_H

#include <stdbool.h>
#include <stdint.h>

struct app;
struct draw_cmd;
struct draw_list;
struct event;

enum {
    GLANCE_SEEN_MS = 400,
    GLANCE_READ_MS = 800,
    GLANCE_BEFORE_MS = 5000, /* “just before”: an answer may take that long */
    GLANCE_SPOT_PX = 60 /* of a panel 1080 wide: two taps of one finger are not further apart */
};

struct glance_spot {
    int x, y;
    int64_t at_ms;
};

struct glance {
    uint64_t page; /* the one shown, as a number */
    int64_t since_ms;
    int64_t ready_ms;               /* Until then, buttons at `touched_for` wait. */
    bool is_faded;                  /* The last frame shows such a button. */
    bool was_offline;               /* The page has been shown without a network. */
    bool is_own;                    /* a finger or key led to it */
    bool is_known;                  /* a program was told what it shows */
    struct glance_spot last;        /* touched last */
    struct glance_spot touched_for; /* the same when the page came */
};

void glance_begin(struct app *app);
/* A finger came down on hit, or on nothing: whether it cannot have meant that. */
bool glance_refuses(struct app *app, const struct draw_cmd *hit, const struct event *event);
/* Where it came down, and when it was let go. */
void glance_down(struct app *app, const struct event *event);
void glance_up(struct app *app, const struct event *event);
/* After every update: another page may be there. */
void glance_follow(struct app *app, const struct event *event);
/* Fades the buttons of a new frame that would ignore a tap. */
void glance_fade(struct app *app, struct draw_list *list);
/* When the faded buttons become ready, or INT64_MAX. */
int64_t glance_deadline_ms(const struct app *app);
/* Whether the network has returned while this page was shown. Its buttons must then stay put. */
bool glance_has_reconnected(const struct app *app);
/* Whoever acts next knows what is shown now. */
void glance_tell(struct app *app);
/* Tells one touchable thing from another. */
uint64_t glance_target(const struct draw_cmd *cmd);

#endif
