/* The QR code of a slip, and its size on the paper. */
#ifndef LIB_PRINTER_SYMBOL_H
#define LIB_PRINTER_SYMBOL_H

#include "base/arena.h"
#include "lib/ui/draw.h"

struct slip_symbol {
    const char *payload;
    /* n by n modules (the code's squares); bit 0 is set in a black one */
    const unsigned char *modules;
    int n; /* 0 if the slip has no QR code */
    int module_px;
};

/* Encodes `payload`, of at most SLIP_QR_MAX characters, as a QR code for paper of this width. NULL
 * or "" gives a symbol of no size. */
struct slip_symbol slip_symbol_make(struct arena *arena, const char *payload, int paper_px);
/* Returns the QR code's width and height, including the blank border that a scanner needs. */
int slip_symbol_px(const struct slip_symbol *symbol);
/* Draws the QR code. x and y are the top left corner of its blank border. */
void slip_put_symbol(struct draw_list *list, const struct slip_symbol *symbol, int x, int y);

#endif
