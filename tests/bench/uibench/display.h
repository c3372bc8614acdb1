/* An X display that is tapped through XTest and whose pixels are read through shared memory. */
#ifndef BENCH_UIBENCH_DISPLAY_H
#define BENCH_UIBENCH_DISPLAY_H

#include <stdint.h>

struct area {
    int x, y, width, height;
};

struct display;

/* `region` is what display_hash_region reads. NULL: the display cannot be used. */
struct display *display_open(int number, int width, int height, struct area region);
void display_close(struct display *display);

/* Returns when the server has moved the pointer. */
void display_move(struct display *display, int x, int y);
/* Does not wait for the server. */
void display_set_button(struct display *display, bool is_down);

uint64_t display_hash_region(struct display *display);
/* Reads eight columns, each one pixel wide: a cheap sample of the whole screen. */
uint64_t display_hash_columns(struct display *display);
/* Whether the columns read last show more than an empty window: a fifth of them is covered, in at
 * least six colours. */
bool display_has_content(const struct display *display);

#endif
