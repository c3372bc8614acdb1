#include "features/residents/content.h"

#include "core/content/catalogue/part.h"

static void read_hardship(struct reader *reader, const json_t *row, void *out)
{
    *(struct hardship *)out =
        (struct hardship){.id = read_string(reader, row, "id"),
                          .station = read_string(reader, row, "station"),
                          .name = read_text(reader, row, "name"),
                          .line = read_text(reader, row, "line"),
                          .found_by = read_text(reader, row, "found_by"),
                          .is_in_public = read_bool(reader, row, "in_public")};
}

static const struct catalogue_kind kinds[] = {
    {CONTENT_HARDSHIP, sizeof(struct hardship), read_hardship},
    {0},
};
const struct catalogue_part residents_catalogue = {.kinds = kinds};
