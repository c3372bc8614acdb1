/* What is shown, as text: one line a node, without places and sizes, which belong to the tests of
 * ui. The tools around a page and the keys of a pad stand on page after page: one that is as it was
 * last time is only named, in a line with its neighbours (`tools: station time lang large speak`);
 * one that is new or different has its own line, and one that is gone is missing among the names.
 * The candidates of text entry are one word, because each version of the libraries orders them
 * differently. A script names the one that its visitor needs with `choose`.
 */
#ifndef KIOSK_SCREENS_DUMP_H
#define KIOSK_SCREENS_DUMP_H

#include "base/arena.h"
#include "base/buf.h"
#include "lib/ui/draw.h"

enum { DUMP_STANDING_MAX = 320 };

/* What was told so far of things that stand on many pages. Zero it; end with arena_fini. */
struct dump {
    struct arena arena;
    struct {
        const char *name, *line;
    } standing[DUMP_STANDING_MAX];
    size_t standing_n;
};

/* dump NULL: everything in full. */
void dump_page(struct dump *dump, const struct draw_list *list, struct buf *out);

#endif
