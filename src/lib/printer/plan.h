/* The part of a slip that shows the way. Private to this folder. */
#ifndef LIB_PRINTER_PLAN_H
#define LIB_PRINTER_PLAN_H

#include "lib/printer/slip.h"

/* Draws the plan across box.w from box.y down, with labels in that type, and returns its height. */
int slip_put_plan(struct draw_list *list, const struct text_measure *measure, struct box box,
                  int label_px, const struct slip_plan *plan);

#endif
