/* Which characters the terminals' fonts have, for the checker. */
#ifndef CTL_CONTENT_GLYPHS_H
#define CTL_CONTENT_GLYPHS_H

#include "core/content/load/content.h"

/* Those that the list beside this program names; where they cannot be opened, `has` is NULL. */
struct content_fonts glyphs_open(void);
void glyphs_close(struct content_fonts *fonts);

#endif
