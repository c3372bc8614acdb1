/* Serves the shipped cover and scene drawings as SVG. Staff pages get one at COUNTER_ROOT
 * "/covers/NAME.svg" or COUNTER_ROOT "/scenes/NAME.svg", without a login, and phones at the same
 * path below their station's address. Reverse proxies forward both paths. A browser may cache a
 * drawing for a week. */
#ifndef HUB_HTML_DRAWINGS_H
#define HUB_HTML_DRAWINGS_H

#include "hub/html/files.h"

#define DRAWINGS_COVERS "covers"
#define DRAWINGS_SCENES "scenes"
#define DRAWINGS_LOGO "logo" /* the scene for a station without a logo of its own */

bool drawing_is(const struct counter_file *file);
/* Returns the drawing at a path such as "covers/film.svg", or NULL. */
const struct counter_file *drawing_find(const char *path);

#endif
