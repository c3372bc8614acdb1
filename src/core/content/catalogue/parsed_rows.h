/* Keeps the content's rows as parsed objects, so that a new revision costs only the parsing of the
 * rows that have changed. An object is returned only for the very text that it was parsed from, so
 * stores that see different revisions can share one of these. Any thread may call. */
#ifndef CORE_CONTENT_CATALOGUE_PARSED_ROWS_H
#define CORE_CONTENT_CATALOGUE_PARSED_ROWS_H

#include "core/content/catalogue/catalogue.h"
#include "core/content/catalogue/groups.h"

struct json_t;
struct parsed_rows;

/* What loading a catalogue needs of an object of any kind. The pointers lead into the object. */
struct object_head {
    const char *id, *photo;        /* either may be NULL */
    const struct json_t *subjects; /* or NULL */
    int64_t order;
};
struct object_head parsed_rows_read_head(const struct json_t *object);

/* A page as every catalogue has it. */
struct kept_page {
    struct object_head head;
    struct page page;
    struct groupable groupable;
    const char *identity; /* the result of errands_identify for its name */
};

struct parsed_rows *parsed_rows_create(void);
/* These rows also read each page once, because a station may have hundreds of errands. Catalogues
 * point to the texts of those pages, so the rows must outlive every catalogue loaded from them. */
struct parsed_rows *parsed_rows_create_lasting(void);
/* NULL is fine. Objects that callers still hold stay valid. */
void parsed_rows_destroy(struct parsed_rows *parsed);
/* Returns the row's object, or NULL if the row is no JSON. The caller owns a reference, and must
 * not change the object. If `parsed` is NULL, the row is parsed and nothing is kept. */
struct json_t *parsed_rows_get(struct parsed_rows *parsed, const struct content_row *row);
/* Returns the page that was read from this very object, or NULL. `parsed` may be NULL. */
const struct kept_page *parsed_rows_find_page(struct parsed_rows *parsed,
                                              const struct json_t *object);
/* Tells it how many rows the content has now, so that removed rows do not pile up. */
void parsed_rows_trim(struct parsed_rows *parsed, size_t rows);

#endif
