#include "lib/printer/test_page.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

#include "lib/printer/escpos.h"
#include "lib/printer/raster.h"

enum {
    CM_PX = 80,
    RULER_PX = 56,
    LINE_PX = 4,
    FIELD_PX = 64,
    BAR_PX = 24,
    SLIP_ROWS = 875, /* 11 cm */
    WORDS_SIZE = 256,
    PRINT_MS = 2500, /* with its words some 10 cm */
};

static struct raster blank(struct arena *arena, int width_px, int height_px)
{
    struct raster raster = {width_px, height_px, width_px / 8, NULL};
    raster.bits = arena_array(arena, (size_t)height_px, (size_t)raster.stride);
    return raster;
}

static void blacken(struct raster *raster, int x, int y)
{
    raster->bits[(size_t)y * (size_t)raster->stride + (size_t)(x / 8)] |= (uint8_t)(0x80 >> x % 8);
}

static void put_picture(struct buf *to, struct raster *raster)
{
    raster_break_pairs(raster);
    escpos_put_picture(to, raster);
}

/* A line from the first dot to the last, with both ends marked and a stroke every centimetre. */
static void put_ruler(struct buf *to, struct arena *arena, int width_px)
{
    struct raster ruler = blank(arena, width_px, RULER_PX);
    for (int y = 0; y < RULER_PX; y++) {
        for (int x = 0; x < width_px; x++) {
            bool is_end = x < LINE_PX || x >= width_px - LINE_PX;
            bool is_stroke = x % CM_PX < LINE_PX / 2 && y < RULER_PX / 2;
            if (y < LINE_PX || is_end || is_stroke) {
                blacken(&ruler, x, y);
            }
        }
    }
    put_picture(to, &ruler);
}

/* Lines of one to four dots, a grey, and a black bar in which a dead dot shows as a white line. */
static void put_density(struct buf *to, struct arena *arena, int width_px)
{
    struct raster density = blank(arena, width_px, FIELD_PX + BAR_PX);
    int field_px = width_px / 5;
    for (int y = 0; y < FIELD_PX + BAR_PX; y++) {
        for (int x = 0; x < width_px; x++) {
            int line_px = x / field_px + 1;
            bool is_line = line_px <= 4 && x % field_px % (4 * line_px) < line_px;
            bool is_grey = line_px > 4 && (x / 2 + y / 2) % 2 == 0;
            if (y >= FIELD_PX || is_line || is_grey) {
                blacken(&density, x, y);
            }
        }
    }
    put_picture(to, &density);
}

static void put_words(struct buf *to, const char *words)
{
    buf_append(to, words, strlen(words));
}

int test_page_count_slip_s(int width_px, int32_t baud)
{
    return (width_px / 8 * SLIP_ROWS * SERIAL_BITS_PER_BYTE + baud / 2) / baud;
}

static void put_line(struct buf *to, int width_px, struct serial_line line)
{
    buf_printf(to, "\nSERIAL LINE: %d baud\nA slip takes about %d s.\n", (int)line.baud,
               test_page_count_slip_s(width_px, line.baud));
    if (line.baud < SERIAL_FAST_BAUD) {
        buf_printf(to, "Set the printer to %d baud,\nand use ?baud=%d in its URI.\n",
                   SERIAL_FAST_BAUD, SERIAL_FAST_BAUD);
    }
    if (line.flow == PRINTER_FLOW_AS_SET || line.flow == PRINTER_FLOW_NONE) {
        put_words(to, "If slips come out garbled, add\nflow=dsrdtr, rtscts or xonxoff.\n");
    }
}

void test_page_put(struct buf *to, struct arena *arena, int width_px, struct serial_line line)
{
    /* Nobody knows yet whether it has a knife: the page is to tell. */
    static const struct escpos_end end = {.feeds = true, .cuts = true};
    char words[WORDS_SIZE];

    assert(width_px >= 320 && width_px <= ESCPOS_WIDTH_MAX && width_px % 8 == 0);
    escpos_put_start(to);
    (void)snprintf(words, sizeof words,
                   "YIZHAN PRINTER TEST\n\n1 WIDTH: %d dots\nBoth ends must be on the paper,\n"
                   "with little white beside them.\n",
                   width_px);
    put_words(to, words);
    put_ruler(to, arena, width_px);
    put_words(to, "\n2 DENSITY\nThin lines are whole, the bar\nis black without white lines.\n");
    put_density(to, arena, width_px);
    if (line.baud > 0) {
        put_line(to, width_px, line);
    }
    put_words(to, "\n3 CUTTER\nIt cuts below this: true\nYou tear it off: false\n");
    escpos_put_end(to, &end);
}

int test_page_print_ms(void)
{
    return PRINT_MS;
}
