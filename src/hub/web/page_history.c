/* The history of a request on the staff web page, with the latest step first. */
#include <jansson.h>

#include "core/i18n/helped.h"
#include "core/store/body.h"
#include "hub/web/html.h"

static void put_event(struct html *html, instant at, const char *kind, const json_t *event)
{
    const char *note = row_text(event, "note");
    const char *helped =
        helped_event_words(html->arena, html->lang, kind, row_text(event, "helper"));
    html_put(html, "<li>");
    html_time(html, at);
    html_put(html, " <b>");
    if (helped != NULL) {
        html_text(html, helped);
    } else {
        html_word(html, "counter_event", kind);
    }
    html_put(html, "</b>");
    if (note[0] != '\0') {
        html_put(html, "<p>");
        html_text(html, text_said(html->lang, note));
        html_put(html, "</p>");
    }
    html_put(html, "</li>\n");
}

void page_history(struct html *html, const json_t *matter)
{
    const json_t *events = json_object_get(matter, "events");
    html_put(html, "<section><h2>");
    html_msg(html, MSG_TICKET_HISTORY);
    html_put(html, "</h2><ol class=\"events\">\n");
    for (size_t i = json_array_size(events); i > 0; i--) {
        const json_t *event = json_array_get(events, i - 1);
        put_event(html, row_int(event, "at"), row_text(event, "kind"), event);
    }
    put_event(html, row_int(matter, "filed_at"), row_int(matter, "is_noted") ? "jot" : "file",
              NULL);
    html_put(html, "</ol></section>\n");
}
