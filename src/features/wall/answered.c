#include "features/wall/answered.h"

#include <jansson.h>

/* No field of a form has such an id. */
#define SHOWN_KEY "_posting"

void answered_put_shown(const struct answered_posting *posting, struct buf *out)
{
    if (posting->id[0] != '\0') {
        buf_puts(out, "\"" SHOWN_KEY "\":[");
        buf_put_json(out, posting->wall);
        buf_putc(out, ',');
        buf_put_json(out, posting->words);
        buf_putc(out, ']');
    }
}

const char *answered_get_words(const json_t *shown)
{
    return json_string_value(json_array_get(json_object_get(shown, SHOWN_KEY), 1));
}
