/* A terminal that has all that a hub tells it, and shows the public figures of a grid. */
#ifndef BENCH_FIGURES_SCREEN_H
#define BENCH_FIGURES_SCREEN_H

#include "system/recount/life.h"

struct portrait_terminal;
/* Makes its database in the folder, and syncs it with the hub. */
void portrait_terminal_enrol(struct life *life, const char *folder);
/* Opens that database. It has shown its first screen. */
struct portrait_terminal *portrait_terminal_start(struct life *life, const char *folder);
/* Reads the page anew and lays it out with the real fonts. Painting is `bench screen`'s. */
void portrait_terminal_show(struct portrait_terminal *terminal);
void portrait_terminal_stop(struct portrait_terminal *terminal);

#endif
