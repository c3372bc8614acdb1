/* Lists the content's current objects followed by its retired ones, because records may name
 * either. */
#ifndef CORE_CONTENT_CATALOGUE_EVER_H
#define CORE_CONTENT_CATALOGUE_EVER_H

#include "core/content/catalogue/catalogue.h"

/* Returns how many objects of the kind are in force or retired. */
static inline size_t catalogue_len_ever(const struct catalogue *catalogue, enum content_kind kind)
{
    return catalogue_len(catalogue, kind) +
           (catalogue->retired != nullptr ? catalogue_len(catalogue->retired, kind) : 0);
}

/* Defines a function `name` that returns the i-th object of a kind, counting the current objects
 * and then the retired ones. */
#define CATALOGUE_EVER(name, type, kind)                                                           \
    static inline const type *name(const struct catalogue *catalogue, size_t i)                    \
    {                                                                                              \
        size_t len = catalogue_len(catalogue, kind);                                               \
        const type *items = (i < len ? catalogue : catalogue->retired)->lists[kind].items;         \
        return &items[i < len ? i : i - len];                                                      \
    }

#endif
