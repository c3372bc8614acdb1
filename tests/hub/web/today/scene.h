/* A small rest stop for tests, and helpers that extract the words from one part of a page. */
#ifndef HUB_WEB_TODAY_SCENE_H
#define HUB_WEB_TODAY_SCENE_H

#include "hub/web/editor/bench.h"

/* Replaces the content. The station demo then has riders' check-ins and raincoats but no area
 * (grid), and the station far has only a queue. */
void publish_rest_stop(void);
/* Returns the markup from `from` up to `until`, or "" if the page lacks either. */
const char *cut(const char *html, const char *from, const char *until);
/* Returns the text of the markup with one space for each run of tags. It skips hidden elements. */
const char *read_words(const char *html);

#endif
