/* Draws facts with icons, so that they can be read at a glance. The conventions of widget.h
 * apply. */
#ifndef LIB_UI_GLANCE_FACTS_H
#define LIB_UI_GLANCE_FACTS_H

#include "lib/ui/widget.h"

/* How a fact's label is presented: only spoken, also shown, or left to the enclosing control, which
 * has its own accessibility node. */
enum glance_labels { GLANCE_SPOKEN, GLANCE_LABELLED, GLANCE_IN_CONTROL };
/* Draws the facts one below the other, each after its icon. `back` is the background colour. */
int glance_facts_put_lines(const struct ui *ui, struct box box, enum glance_labels labels,
                           colour back, const struct fact *facts, size_t n);
/* Short facts side by side on a white card, each below its icon. Returns 0 and draws nothing if one
 * of them is too long for that. */
int glance_facts_put_columns(const struct ui *ui, struct box box, const struct fact *facts,
                             size_t n);

#endif
