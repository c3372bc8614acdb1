/* The sizes of type and spaces on a slip. */
#ifndef LIB_PRINTER_SIZES_H
#define LIB_PRINTER_SIZES_H

#include "lib/printer/slip.h"

/* In dots. A text with a range takes the largest size at which it fits on one line. */
struct slip_sizes {
    int width, margin, gap, rule;
    int station, station_min, title, title_min, when, when_min, when_label;
    int field, label, label_max_width;
    int remark, number, number_min;
    int use, foot, plan_label;
    int lines; /* the most that a text may take, unless it is a fact, a remark or an answer */
};

/* Chinese characters need more dots than letters, so a Chinese slip uses only the first steps. */
enum { SLIP_SIZE_STEPS = 4, SLIP_CHINESE_STEPS = 2 };

/* Step 0 has the full sizes, and each further step has smaller type, down to 3 mm. */
struct slip_sizes slip_sizes_make(enum slip_paper paper, int step);
struct slip_sizes slip_sizes_make_large(enum slip_paper paper);

#endif
