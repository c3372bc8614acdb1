/* Caches the content's rows as parsed objects, so that a new revision costs only the parsing of the
 * rows that have changed. An object is returned only for the exact text that it was parsed from, so
 * stores that see different revisions can share one cache. Any thread may call these functions. */
#ifndef CORE_CONTENT_CATALOGUE_PARSED_ROWS_H
#define CORE_CONTENT_CATALOGUE_PARSED_ROWS_H

#include "core/content/catalogue/catalogue.h"
#include "core/content/catalogue/groups.h"

struct json_t;
struct parsed_rows;

/* The fields that loading a catalogue needs from an object of any kind. The pointers lead into the
 * parsed object. */
struct object_head {
    const char *id, *photo;        /* either may be NULL */
    const struct json_t *subjects; /* may be NULL */
    int64_t order;
};
struct object_head parsed_rows_read_head(const struct json_t *object);

/* A content page that has been converted to its structs once, and is then shared by all catalogues
 * that are loaded from the cache. */
struct kept_page {
    struct object_head head;
    struct page page;
    struct groupable groupable;
    const char *identity; /* the result of errands_identify for the page's name */
};

struct parsed_rows *parsed_rows_create(void);
/* Creates a cache that also reads each page only once, because a station may have hundreds of
 * errands. Catalogues point to the texts of those pages, so the cache must outlive every catalogue
 * loaded from it. */
struct parsed_rows *parsed_rows_create_lasting(void);
/* Frees the cache, which may be NULL. Objects that callers still hold stay valid. */
void parsed_rows_destroy(struct parsed_rows *parsed);
/* Returns the row's object, or NULL if the row is no JSON. The caller owns a reference, and must
 * not change the object. If `parsed` is NULL, the row is parsed and nothing is kept. */
struct json_t *parsed_rows_get(struct parsed_rows *parsed, const struct content_row *row);
/* Returns the cached page that was built from this JSON object, which is matched by its address, or
 * NULL. `parsed` may be NULL. */
const struct kept_page *parsed_rows_find_page(struct parsed_rows *parsed,
                                              const struct json_t *object);
/* Tells the cache how many rows the content has now, so that removed rows do not pile up in it. */
void parsed_rows_trim(struct parsed_rows *parsed, size_t rows);

/* Orders two struct content_row by kind and id, for qsort. */
int parsed_rows_compare(const void *a, const void *b);

/* All rows of one state of the content, sorted by kind and id. Threads share a set, so it must not
 * be changed. */
struct row_set {
    int64_t revision, edition;
    struct content_row *rows;
    struct json_t **objects;
    const char **stations; /* the member "station" of each object, or NULL where it has none */
    size_t n;
    struct arena arena; /* holds the arrays and the rows' texts */
};
/* Makes a shared set from `fetched` and takes over its arena. Unless `parsed` is NULL, it adds the
 * parsed objects and their stations. The caller owns a reference. */
struct row_set *parsed_rows_make_set(struct parsed_rows *parsed, struct row_set fetched);
/* Releases one reference to the set, which may be NULL. */
void parsed_rows_release_set(struct row_set *set);
/* Stores the set in the cache for later calls of parsed_rows_take_set, replacing the previous set.
 * Its rows must have been committed to the database. */
void parsed_rows_offer_set(struct parsed_rows *parsed, struct row_set *set);
/* Returns a reference to the set last given to parsed_rows_offer_set, or NULL if that set has
 * another revision or edition. */
struct row_set *parsed_rows_take_set(struct parsed_rows *parsed, int64_t revision, int64_t edition);

#endif
