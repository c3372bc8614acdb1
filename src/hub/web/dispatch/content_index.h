/* Caches the search index of a station's content between searches, because building it takes as
 * long as searching a year's records. Each reader thread's store has its own index, since it has
 * its own catalogue. */
#ifndef HUB_WEB_DISPATCH_CONTENT_INDEX_H
#define HUB_WEB_DISPATCH_CONTENT_INDEX_H

struct content_index;
struct search;
struct turn;

/* Returns the cached search index for this request's store. `struct counter` owns it, and only the
 * thread that uses the store may use it. */
struct search *content_index_find(struct turn *turn);
void content_index_destroy_all(struct content_index *first);

#endif
