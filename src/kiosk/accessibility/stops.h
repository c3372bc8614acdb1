/* Where keys and switches lead on a page: its touchable things in the order in which one wants
 * them, their rows, and which of them comes next. Pure functions of a display list; the nodes live
 * as long as it does.
 *
 * The order is the content, the bottom bar's own buttons, the tools, and last the ways home and
 * back: nobody passes the tools on the way to 下一步, and 返回 is one step before the first. */
#ifndef KIOSK_ACCESSIBILITY_STOPS_H
#define KIOSK_ACCESSIBILITY_STOPS_H

#include "lib/ui/draw.h"
#include "lib/ui/style.h"

/* What somebody has to step with. Keys on the screen that they have themselves are no stops. */
enum stops_by {
    STOPS_BY_KEYBOARD,
    STOPS_BY_KEYPAD, /* has digits; the screen's other keys come after the bottom bar */
    STOPS_BY_ARROWS,
    STOPS_BY_SWITCH, /* nothing can be typed: a field that only takes keys is no stop */
};

enum { STOPS_MAX = 256 };
struct stops {
    const struct draw_cmd *at[STOPS_MAX];
    int n;
    /* The filled button of the bottom bar, also while it is disabled; NULL: there is none. */
    const struct draw_cmd *lead;
    int bar_y; /* where that bar begins */
};

void stops_make(const struct draw_list *list, const struct style *style, enum stops_by by,
                struct stops *out);
/* -1: it is none. */
int stops_index(const struct stops *stops, const struct draw_cmd *cmd);
/* So many further, round and round, from a node that need not be a stop; NULL: there are none. */
const struct draw_cmd *stops_step(const struct stops *stops, const struct draw_cmd *from, int step);

/* Stops that stand side by side: from first to before end. */
struct stops_row {
    int first, end;
};
struct stops_row stops_row_of(const struct stops *stops, int index);
struct box stops_row_box(const struct stops *stops, struct stops_row row);

/* Where one begins on a page: at what it asks for or leads on to, never at what undoes or ends
 * something while there is anything else. NULL: nothing can be touched. */
const struct draw_cmd *stops_first(const struct stops *stops);
/* What comes next after this was chosen and the page has stayed. */
const struct draw_cmd *stops_after(const struct stops *stops, const struct draw_cmd *chosen);
/* The first key of the screen's keyboard, candidates included; NULL: none is a stop. */
const struct draw_cmd *stops_first_key(const struct stops *stops);

/* The tools and the ways back and home, which every page has. */
bool stops_is_frame(const struct draw_node *node);
/* A key that writes, or a word to choose for what was written. */
bool stops_is_key(const struct draw_node *node);
/* One of the answers to a question: a box, or a word on a key. */
bool stops_is_option(const struct draw_node *node);
/* A field that what is typed goes to. */
bool stops_is_input(const struct draw_node *node);

#endif
