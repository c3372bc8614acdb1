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

/* Orders two struct content_row by kind and id, for qsort. */
int parsed_rows_compare(const void *a, const void *b);

/* All rows of one state of the content, in that order. Threads share a set, so nobody may change
 * it. */
struct row_set {
    int64_t revision, edition;
    struct content_row *rows;
    struct json_t **objects;
    const char **stations; /* the member "station" of each object, or NULL where it has none */
    size_t n;
    struct arena arena; /* holds the arrays and the rows' texts */
};
/* Takes the arena of `fetched`, and adds the objects and stations unless `parsed` is NULL. The
 * caller owns a reference. */
struct row_set *parsed_rows_make_set(struct parsed_rows *parsed, struct row_set fetched);
/* NULL is fine. */
void parsed_rows_release_set(struct row_set *set);
/* Replaces the set that parsed_rows_take_set finds. Its rows must have been committed. */
void parsed_rows_offer_set(struct parsed_rows *parsed, struct row_set *set);
/* Returns a reference to the offered set, or NULL unless that has this revision and edition. */
struct row_set *parsed_rows_take_set(struct parsed_rows *parsed, int64_t revision, int64_t edition);

#endif
