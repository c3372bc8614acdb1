/* The sizes of type and spaces on a slip. */
#ifndef LIB_PRINTER_SIZES_H
#define LIB_PRINTER_SIZES_H

#include "lib/printer/slip.h"

/* Sizes in printer dots. A text that also has a _min size takes the largest size in that range at
 * which it fits on one line. */
struct slip_sizes {
    int width, margin, gap, rule;
    int station, station_min, title, title_min, when, when_min, when_label;
    int field, label, label_max_width;
    int remark, number, number_min;
    int use, foot, plan_label;
    /* the most lines that a text may take, except for facts, remarks and the visitor's form
     * answers */
    int lines;
};

/* The number of steps by which a slip's type can shrink. Chinese characters need more dots than
 * letters, so a Chinese slip uses only the first steps. */
enum { SLIP_SIZE_STEPS = 4, SLIP_CHINESE_STEPS = 2 };

/* Returns the sizes for a slip. Step 0 has the full sizes, and each further step has smaller type,
 * down to 3 mm. */
struct slip_sizes slip_sizes_make(enum slip_paper paper, int step);
struct slip_sizes slip_sizes_make_large(enum slip_paper paper);

#endif
