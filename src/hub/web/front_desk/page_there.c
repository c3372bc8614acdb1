/* Who stands there without a booking: what lets people in now, and the queues. */
#include <jansson.h>

#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/fleet/trouble.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/hall.h"
#include "core/i18n/msg/staff.h"
#include "core/store/body.h"
#include "features/booking/absence_hold.h"
#include "features/booking/queue.h"
#include "hub/web/front_desk/front_desk.h"
#include "hub/web/front_desk/matter.h"
#include "lib/db/rehearsal.h"

/* How many came, at most as many as there are places for in one party. */
static void put_party(struct html *html, const json_t *session)
{
    int64_t most = row_int(session, "party_most");
    html_form(html, "/there", "party");
    html_hidden(html, "session", row_text(session, "session"));
    /* The same page sent twice is one party, the next one comes to another page. */
    html_hidden(html, "turn", text_number(html->arena, html->now));
    html_write(html, "<select name=\"seats\" aria-label=\"%s\">",
               html_say(html, MSG_COUNTER_THERE_SEATS));
    for (int64_t n = 1; n <= most; n++) {
        html_option(html, text_number(html->arena, n), html_say(html, MSG_COUNTER_THERE_N, n),
                    false);
    }
    html_write(html, "</select>");
    html_submit(html, html_say(html, MSG_COUNTER_THERE_DO), "little");
}

static void put_session(struct html *html, const json_t *session)
{
    bool is_full = row_int(session, "party_most") == 0;
    const char *left =
        is_full ? NULL : html_say(html, MSG_COUNTER_THERE_LEFT, row_int(session, "left"));
    html_write(html, "<li><span class=\"grow\"><b>%s</b><small>%s%s</small></span>",
               matter_title(session, html->lang), markup_time(html, row_int(session, "starts_at")),
               html_some(html, " · %s", left));
    if (is_full) {
        html_write(html, "<span class=\"tag\">%s</span>", html_say(html, MSG_STAFF_THERE_FULL));
    } else {
        put_party(html, session);
    }
    html_write(html, "</li>\n");
}

void page_there(struct html *html, const json_t *answer)
{
    const json_t *all = json_object_get(answer, "there");
    html_card_begin(
        html, (struct web_card){html_say(html, MSG_STAFF_THERE), .id = "there", .is_live = true});
    if (json_array_size(all) == 0) {
        html_write(html, "<p class=\"body muted\">%s</p>", html_say(html, MSG_COUNTER_THERE_NONE));
    } else {
        html_write(html, "<ul class=\"rows there\">\n");
        for (size_t i = 0; i < json_array_size(all); i++) {
            put_session(html, json_array_get(all, i));
        }
        html_write(html, "</ul>");
    }
    html_card_end(html);
}

static const char *name_number(struct html *html, const struct queue *queue,
                               const struct queue_number *number)
{
    return queue_name_number(number, queue->letter, html->arena);
}

static void put_call(struct html *html, const struct queue *queue,
                     const struct queue_number *number, enum msg label, bool is_on_today)
{
    char op[2 * OP_ID_SIZE + 1];
    if (number->number == 0) {
        return;
    }
    hex_encode(number->op.bytes, sizeof number->op.bytes, op);
    html_form(html, "/call", "");
    html_hidden(html, "move", op_kind_word(OP_QUEUE_CALL));
    html_hidden(html, "op", op);
    html_hidden(html, "to", number->called_at == 0 ? QUEUE_TO_NEXT : "");
    html_hidden(html, "turn", text_number(html->arena, html->now));
    html_hidden(html, "page", is_on_today ? "today" : "");
    bool is_next = number->called_at == 0;
    html_button(html, (struct web_button){html_say(html, label, name_number(html, queue, number)),
                                          is_next ? "speaker" : NULL,
                                          .classes = is_next ? "primary full" : "little"});
    html_write(html, "</form>");
}

static void put_queue(struct html *html, const struct queue *queue, const struct queue_state *state,
                      bool is_on_today)
{
    struct markup waiting =
        state->waiting == 0
            ? html_format(html, "<p class=\"end small\">%s</p>", html_say(html, MSG_QUEUE_NOBODY))
            : html_format(html, "<p class=\"end\"><b>%s</b> <span class=\"small\">%s</span></p>",
                          html_say(html, MSG_QUEUE_WAITING, state->waiting),
                          html_say(html, MSG_WEB_QUEUE_SINCE,
                                   text_clock(html->arena, state->next.taken_at)));
    html_card_begin(html, (struct web_card){text_in(queue->name, html->lang), .classes = "queue",
                                            .beside = waiting});
    if (state->waiting > 0 || state->called[0].number != 0) {
        html_write(html, "<div class=\"body stack close\">");
        if (state->called[0].number != 0) {
            html_write(html,
                       "<div class=\"line\"><p class=\"grow\"><span class=\"number\">%s</span> "
                       "<span class=\"small\">%s</span></p>",
                       name_number(html, queue, state->called),
                       html_say(html, MSG_WEB_QUEUE_CALLED,
                                text_clock(html->arena, state->called[0].called_at)));
            put_call(html, queue, state->called, MSG_QUEUE_CALL_AGAIN, is_on_today);
            html_write(html, "</div>");
        }
        put_call(html, queue, &state->next, MSG_WEB_QUEUE_NEXT, is_on_today);
        size_t mark = html_mark(html);
        for (size_t i = 1; i < QUEUE_CALLS_MAX; i++) {
            put_call(html, queue, &state->called[i], MSG_QUEUE_CALL_AGAIN, is_on_today);
        }
        struct markup earlier = html_cut(html, mark);
        html_write(html, "%s", html_some(html, "<div class=\"line\">%s</div>", earlier));
        html_write(html, "</div>");
    }
    html_card_end(html);
}

/* A queue in which nobody has taken a number today is left out. */
void page_queues(struct html *html, const char *station, bool is_on_today)
{
    const struct catalogue *catalogue = store_catalogue(html->store);
    html_write(html, "<div class=\"stack\" id=\"queues\" data-live>");
    size_t queues = 0, shown = 0;
    bool is_cut_off = false;
    for (struct rehearsal r =
             db_rehearse(store_db(html->store), catalogue != NULL ? catalogue->queues_len : 0);
         rehearsal_next(&r);) {
        struct queue_state state;
        if (station[0] == '\0' || catalogue_is_for(catalogue->queues[r.i].station, station)) {
            queue_read(html->store, catalogue->queues[r.i].id, html->now, &state);
        }
    }
    for (size_t i = 0; catalogue != NULL && i < catalogue->queues_len; i++) {
        const struct queue *queue = &catalogue->queues[i];
        struct queue_state state;
        if (station[0] != '\0' && !catalogue_is_for(queue->station, station)) {
            continue;
        }
        queue_read(html->store, queue->id, html->now, &state);
        queues++;
        if (!is_cut_off && catalogue_queue_is_open(catalogue, queue, html->now)) {
            const char *where = station[0] != '\0' ? station : queue->station;
            is_cut_off = html->now - absence_find_heard_at(html->store, where, html->now) >=
                         KIOSK_IN_CONTACT_S;
            html_notice(html, "warn", is_cut_off ? html_say(html, MSG_QUEUE_KIOSK_SILENT) : NULL);
        }
        if (state.waiting > 0 || state.called[0].number != 0) {
            put_queue(html, queue, &state, is_on_today);
            shown++;
        }
    }
    if (queues > 0 && shown == 0 && !is_cut_off && !is_on_today) {
        html_card_begin(html, (struct web_card){.title = html_say(html, MSG_QUEUE_CALL)});
        html_write(html, "<p class=\"body muted\">%s</p>", html_say(html, MSG_WEB_QUEUE_NONE));
        html_card_end(html);
    }
    html_write(html, "</div>\n");
}
