#include "features/wall/answered.h"

#include <jansson.h>

#include "base/str.h"
#include "core/store/records/query.h"
#include "features/wall/posting.h"

struct answered_posting answered_make(const struct catalogue *catalogue, const struct wall *wall,
                                      const struct posting *posting, enum lang lang)
{
    const struct page *page = catalogue_find_page(catalogue, wall->page);
    struct answered_posting made = {.id = ""};
    str_copy(made.id, sizeof made.id, posting->id);
    str_copy(made.wall, sizeof made.wall, page != nullptr ? page->name.zh : wall->id);
    str_copy(made.shown, sizeof made.shown, text_in(posting->words, lang));
    return made;
}

void answered_put_shown(const struct answered_posting *posting, struct buf *out)
{
    if (posting->id[0] != '\0') {
        buf_puts(out, "\"" QUERY_SHOWN_POSTING "\":[");
        buf_put_json(out, posting->wall);
        /* The posting's text is left empty here; core/store/records/filing.h fills it in. */
        buf_puts(out, ",\"\"]");
    }
}

const char *answered_get_words(const json_t *shown)
{
    return json_string_value(json_array_get(json_object_get(shown, QUERY_SHOWN_POSTING), 1));
}
