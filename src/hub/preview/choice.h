/* Chooses the part of a station's content that the preview program gets. The program's time grows
 * with its input, so the preview of one event or form leaves out the offers that it cannot show. */
#ifndef HUB_PREVIEW_CHOICE_H
#define HUB_PREVIEW_CHOICE_H

#include "hub/preview/request.h"

/* Returns the chosen objects of `request->copy`, in the same form. The caller owns the result. */
struct json_t *preview_choose_content(const struct preview_request *request, struct arena *arena);
/* Returns false for a row of the feed that the preview cannot show: the dates of an offer that
 * `chosen` lacks, or an entry of a public wall beside an offer that leads to no wall. */
bool preview_needs_row(const struct preview_request *request, const struct json_t *chosen,
                       const char *table, const char *key, struct arena *arena);
/* Adds each string within the value to the JSON object `set`, or with `removes` takes it out. */
void preview_note_strings(struct json_t *set, struct json_t *value, bool removes);

#endif
