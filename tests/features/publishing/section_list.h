/* The sections of the content, as the schema has them. */
#ifndef FEATURES_PUBLISHING_SECTION_LIST_H
#define FEATURES_PUBLISHING_SECTION_LIST_H

#include <stddef.h>

#include "core/domain/content.h"

struct listed_section {
    const char *key;
    enum content_kind kind;
    bool has_date; /* whether any of the section's keys, at any depth, is a date */
};
size_t section_list_gather(struct listed_section out[CONTENT_KIND_COUNT]);

#endif
