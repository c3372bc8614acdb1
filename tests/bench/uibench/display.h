/* An X display that is tapped through XTest and whose pixels are read through shared memory. */
#ifndef BENCH_UIBENCH_DISPLAY_H
#define BENCH_UIBENCH_DISPLAY_H

#include <stdint.h>

struct area {
    int x, y, width, height;
};

struct display;

/* Opens the X display with this number, or returns NULL if it cannot be used. `region` is the
 * rectangle that display_hash_region reads. */
struct display *display_open(int number, int width, int height, struct area region);
void display_close(struct display *display);

/* Moves the pointer, and returns once the X server has done so. */
void display_move(struct display *display, int x, int y);
/* Presses or releases the pointer's button without waiting for the X server. */
void display_set_button(struct display *display, bool is_down);

uint64_t display_hash_region(struct display *display);
/* Returns a hash of eight columns of the screen, each one pixel wide, as a cheap sample of the
 * whole screen. */
uint64_t display_hash_columns(struct display *display);
/* Returns whether the pixel columns that display_hash_columns last read show more than an empty
 * window: a fifth of them is covered, in at least six colours. */
bool display_has_content(const struct display *display);

#endif
