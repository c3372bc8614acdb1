/* A raster as the bytes a thermal printer takes: initialise, bands of GS v 0, and what ends a slip.
 * Everything is picture data, so no printer's code table or QR command matters. (Source: Epson's
 * ESC/POS reference.) */
#ifndef LIB_PRINTER_ESCPOS_H
#define LIB_PRINTER_ESCPOS_H

#include "base/buf.h"
#include "lib/printer/raster.h"

enum {
    ESCPOS_BAND_ROWS = 128,
    ESCPOS_FEED_DOTS = 24, /* beyond the distance to the knife, which the printer adds itself */
    ESCPOS_FEED_LINES = 6, /* of 4.2 mm: from the head to the edge where paper is torn off */
    ESCPOS_WIDTH_MAX = 640,
    ESCPOS_BAND_BYTES_MAX = 8 + ESCPOS_BAND_ROWS * ESCPOS_WIDTH_MAX / 8,
};

/* Where nobody knows whether there is a knife, both: a printer without one does nothing on a cut,
 * and the slip's end would stay inside. */
struct escpos_end {
    bool feeds; /* for a hand that tears */
    bool cuts;
    bool beeps;
};

/* As long as a job with this picture may be. */
size_t escpos_job_size(int width_px, int height_px);
/* Appends the job's bytes. The raster must have no dangerous pair (raster_break_pairs). */
void escpos_put_job(struct buf *to, const struct raster *raster, const struct escpos_end *end);
/* The parts of a job, for one that has more than a picture. */
void escpos_put_start(struct buf *to);
void escpos_put_picture(struct buf *to, const struct raster *raster);
void escpos_put_end(struct buf *to, const struct escpos_end *end);

#endif
