/* The hooks by which a feature adds its kinds of object to the catalogue and to the search. */
#ifndef CORE_CONTENT_CATALOGUE_PART_H
#define CORE_CONTENT_CATALOGUE_PART_H

#include "core/content/catalogue/catalogue_read.h"
#include "core/content/catalogue/search_items.h"

struct colleagues;

struct catalogue_kind {
    enum content_kind kind;
    size_t size; /* the size of one object's struct */
    void (*read)(struct reader *reader, const json_t *row, void *out);
};

/* Results that match equally well are listed in this order. */
enum search_place { SEARCH_BEFORE_PAGES, SEARCH_AFTER_PAGES, SEARCH_LAST };

struct catalogue_part {
    /* the feature's kinds of content; the array ends with an all-zero entry */
    const struct catalogue_kind *kinds;
    /* Calls search_add for each object that visitors can find. May be NULL. */
    void (*add_to_search)(struct search_list *items);
    enum search_place search_place;
    /* Adds to a page's search item the words that the feature shows on that page. May be NULL. */
    void (*describe_page)(const struct search_list *items, const struct page *page,
                          struct search_item *item);
    /* Replaces the names of departed staff in the feature's own content objects, for
     * departed_replace (departed.h). May be NULL. */
    void (*replace_departed)(struct catalogue *catalogue, const struct colleagues *staff);
    /* Returns whether one of the feature's own objects has ended, for ended_is_object (ended.h).
     * May be NULL. */
    bool (*has_ended)(const struct catalogue *catalogue, enum content_kind kind, const char *id,
                      instant now);
};

#endif
