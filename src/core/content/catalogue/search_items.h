/* Lists the catalogue's searchable items, each with the texts by which a search finds it. */
#ifndef CORE_CONTENT_CATALOGUE_SEARCH_ITEMS_H
#define CORE_CONTENT_CATALOGUE_SEARCH_ITEMS_H

#include "base/arena.h"
#include "core/content/catalogue/catalogue.h"

/* What can be found, in one language; texts "" where there is none. */
struct search_item {
    enum content_kind kind;
    const char *id;
    const char *title; /* the name, and in a second line the words of `found_by` */
    const char *line, *more;
    const char *choices; /* a form's first answers, or a page's headings; may be NULL */
};
/* Of this station, in the content's order; in arena. */
struct search_item *search_items(struct arena *arena, const struct catalogue *catalogue,
                                 const char *station, enum lang lang, size_t *n);

/* The items while they are gathered; features add theirs with the functions below. */
struct search_list {
    struct arena *arena;
    const struct catalogue *catalogue;
    const char *station;
    enum lang lang;
    struct search_item *list;
    size_t n, room;
};

/* Leaves out an item of another station, or one without a title. Each object adds at most one. */
void search_add(struct search_list *items, const char *station, const struct search_item *item);
/* Returns the text in the language of the list. */
const char *search_text_of(const struct search_list *items, struct text text);
const char *search_join(const struct search_list *items, const char *a, const char *b);
const char *search_title(const struct search_list *items, struct text name, struct text found_by);

#endif
