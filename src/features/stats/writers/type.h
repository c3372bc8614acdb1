/* Text for a PDF, shaped and broken into lines by Pango in the faces of fonts/faces and no others,
 * so that a paper looks the same on every hub. Lengths are points. */
#ifndef FEATURES_STATS_WRITERS_TYPE_H
#define FEATURES_STATS_WRITERS_TYPE_H

#include <stdbool.h>
#include <stdint.h>

#include <pango/pangocairo.h>

#include "base/lang.h"
#include "base/status.h"

struct setting {
    double size, width;
    bool is_bold;
    PangoAlignment align;
};

/* The pages of a year's events repeat most of their words, and shaping is most of the work: so
 * texts stay set until others take their place. */
enum { TYPE_KEPT = 1024 };
struct type {
    PangoLayout *layout; /* what was set last */
    PangoLayout *blank;
    PangoFontDescription *font;
    struct set_text {
        uint64_t hash; /* of text and setting */
        PangoLayout *layout;
    } kept[TYPE_KEPT];
};

/* ERR_NOT_FOUND, logged: there is no list of faces, or none of them can be read. */
enum status type_open(struct type **out) MUST_CHECK;
/* NULL is fine. */
void type_close(struct type *type);
void type_choose(struct type *type, enum lang lang);
/* Sets it into the layout, and returns its height. What no face has becomes a square. */
double type_set(struct type *type, const char *text, struct setting setting);
/* Of what was set last. */
double type_width(const struct type *type);

#endif
