/* A page for whoever sets a printer up: how wide it prints, whether black is black, whether it
 * cuts. The words are in the printer's own letters, plain ASCII, which all of them have. */
#ifndef LIB_PRINTER_TEST_PAGE_H
#define LIB_PRINTER_TEST_PAGE_H

#include "base/arena.h"
#include "base/buf.h"
#include "lib/printer/serial_line.h"

/* Appends the printer's bytes; width_px is a multiple of 8, from 320 to 640. arena is for scratch
 * memory. */
void test_page_put(struct buf *to, struct arena *arena, int width_px, struct serial_line line);
/* How long a usual slip takes to travel over a serial line of this speed. */
int test_page_count_slip_s(int width_px, int32_t baud);
int test_page_print_ms(void);

#endif
