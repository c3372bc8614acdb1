/* Reads the fields of the editor's form from its HTML, as a browser would send them. */
#ifndef HUB_WEB_EDITOR_FILLED_H
#define HUB_WEB_EDITOR_FILLED_H

#include <jansson.h>

#include "base/arena.h"

/* Returns the values by name, up to the first </form>. The caller owns the result. */
json_t *filled_read(const char *html, struct arena *arena);
/* Sets the fields that are given as "NAME=VALUE|NAME=VALUE". */
void filled_type(json_t *fields, const char *typed, struct arena *arena);
const char *filled_encode(const json_t *fields, struct arena *arena);

#endif
