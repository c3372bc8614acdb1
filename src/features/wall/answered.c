#include "features/wall/answered.h"

#include <jansson.h>

#include "core/store/query.h"

void answered_put_shown(const struct answered_posting *posting, struct buf *out)
{
    if (posting->id[0] != '\0') {
        buf_puts(out, "\"" QUERY_SHOWN_POSTING "\":[");
        buf_put_json(out, posting->wall);
        buf_putc(out, ',');
        buf_put_json(out, posting->words);
        buf_putc(out, ']');
    }
}

const char *answered_get_words(const json_t *shown)
{
    return json_string_value(json_array_get(json_object_get(shown, QUERY_SHOWN_POSTING), 1));
}
