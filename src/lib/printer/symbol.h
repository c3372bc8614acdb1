/* The QR code of a slip, and its size on the paper. */
#ifndef LIB_PRINTER_SYMBOL_H
#define LIB_PRINTER_SYMBOL_H

#include "base/arena.h"
#include "lib/ui/draw.h"

struct slip_symbol {
    const char *payload;
    const unsigned char *modules; /* n rows of n; bit 0 is set in a black one */
    int n;                        /* 0: the slip has no code */
    int module_px;
};

/* The payload has at most SLIP_QR_MAX characters; NULL or "" gives a symbol of no size. */
struct slip_symbol slip_symbol_make(struct arena *arena, const char *payload, int paper_px);
/* Its width and height, with the blank border that a scanner needs. */
int slip_symbol_px(const struct slip_symbol *symbol);
/* x and y are the top left corner of that border. */
void slip_put_symbol(struct draw_list *list, const struct slip_symbol *symbol, int x, int y);

#endif
