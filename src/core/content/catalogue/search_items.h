/* Lists the catalogue's searchable items, each with the texts by which a search finds it. */
#ifndef CORE_CONTENT_CATALOGUE_SEARCH_ITEMS_H
#define CORE_CONTENT_CATALOGUE_SEARCH_ITEMS_H

#include "base/arena.h"
#include "core/content/catalogue/catalogue.h"

/* One item that a search can find, with its texts in one language. A missing text is "". */
struct search_item {
    enum content_kind kind;
    const char *id;
    /* the name, and on a second line the extra search words from the content key `found_by` */
    const char *title;
    const char *line, *more;
    const char *choices; /* a form's first answers, or a page's headings; may be NULL */
};
/* Returns the station's searchable items in the content's order, allocated in the arena. */
struct search_item *search_items(struct arena *arena, const struct catalogue *catalogue,
                                 const char *station, enum lang lang, size_t *n);

/* The list of searchable items while it is being built. Features add their items with the functions
 * below. */
struct search_list {
    struct arena *arena;
    const struct catalogue *catalogue;
    const char *station;
    enum lang lang;
    struct search_item *list;
    size_t n, room;
};

/* Adds an item to the list, unless it belongs to another station or has no title. Each content
 * object may add at most one item. */
void search_add(struct search_list *items, const char *station, const struct search_item *item);
/* Returns the text in the language of the list. */
const char *search_text_of(const struct search_list *items, struct text text);
const char *search_join(const struct search_list *items, const char *a, const char *b);
const char *search_title(const struct search_list *items, struct text name, struct text found_by);

#endif
