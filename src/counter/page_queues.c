/* 叫号 at the counter's PC. */
#include "base/str.h"
#include "booking/queue.h"
#include "catalogue/catalogue.h"
#include "counter/html.h"

static void put_call(struct html *html, const struct queue *queue,
                     const struct queue_number *number, enum msg label)
{
    char op[2 * OP_ID_SIZE + 1];
    if (number->number == 0) {
        return;
    }
    hex_encode(number->op.bytes, sizeof number->op.bytes, op);
    html_form(html, "/call", "");
    html_hidden(html, "move", op_kind_word(OP_QUEUE_CALL));
    html_hidden(html, "op", op);
    html_hidden(html, "turn", text_number(html->arena, html->now));
    html_put(html, "<button>");
    html_msg_with(html, label,
                  arena_printf(html->arena, "%s%d", queue->letter, (int)number->number));
    html_put(html, "</button></form>");
}

void page_queues(struct html *html, const char *station)
{
    const struct catalogue *catalogue = store_catalogue(html->store);
    size_t n = 0;
    for (size_t i = 0; catalogue != NULL && i < catalogue->queues_len; i++) {
        const struct queue *queue = &catalogue->queues[i];
        struct queue_state state;
        if (station[0] != '\0' && !catalogue_is_for(queue->station, station)) {
            continue;
        }
        queue_read(html->store, queue->id, html->now, &state);
        if (state.waiting == 0 && state.called.number == 0) {
            continue; /* nobody has taken a number today */
        }
        if (n++ == 0) {
            html_put(html, "<h2>");
            html_msg(html, MSG_QUEUE_CALL);
            html_put(html, "</h2>\n<ul class=\"rows there\">\n");
        }
        html_put(html, "<li><span><b>");
        html_text(html, text_in(queue->name, html->lang));
        html_put(html, "</b><span>");
        html_msg_with(html, MSG_QUEUE_WAITING, text_number(html->arena, state.waiting));
        html_put(html, "</span></span>");
        put_call(html, queue, &state.called, MSG_QUEUE_CALL_AGAIN);
        put_call(html, queue, &state.next, MSG_QUEUE_CALL_ONE);
        html_put(html, "</li>\n");
    }
    html_put(html, n > 0 ? "</ul>\n" : "");
}
