/* A few facts on one surface that can be touched as a whole. Same rules as widget.h. */
#ifndef LIB_UI_SUMMARY_H
#define LIB_UI_SUMMARY_H

#include "lib/ui/widget.h"

enum { SUMMARY_LINES_MAX = 6 };

struct summary {
    struct tap tap; /* Without an action, the summary cannot be tapped. */
    struct summary_line {
        const char *icon; /* may be NULL */
        const char *text;
        enum type type;
        enum face face;
    } lines[SUMMARY_LINES_MAX];
    size_t n;
    bool is_tight;
};
/* Draws the summary and returns the height used. The lines move apart, up to a limit, to fill a box
 * that is higher than they need. */
int summary_put(const struct ui *ui, struct box box, const struct summary *summary);

#endif
