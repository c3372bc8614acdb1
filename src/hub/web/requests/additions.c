#include "hub/web/requests/additions.h"

#include <jansson.h>

#include "base/str.h"
#include "core/domain/number.h"
#include "core/i18n/msg/additions.h"
#include "core/i18n/msg/search.h"
#include "features/requests/additions.h"
#include "hub/web/front_desk/front_desk.h"
#include "hub/web/requests/amend_link.h"
#include "hub/web/requests/rows.h"
#include "service/search/crisis_form.h"

static const struct addition *list_additions(const struct request_view *view)
{
    const struct request_reader *reader = &view->reader;
    return additions_list(reader->store, reader->keys, reader->member, view->summary.ticket,
                          reader->arena);
}

static void put_addition(const struct request_view *view, const struct addition *one)
{
    struct html *html = view->html;
    char number[NUMBER_SHOWN_SIZE];
    json_auto_t *envelope = request_reader_open(&view->reader, one->ticket, one->op);
    if (envelope == nullptr) {
        return;
    }
    number_show(one->ticket, number);
    const char *other = str_equal(one->ticket, view->summary.ticket)
                            ? nullptr
                            : html_say(html, MSG_ADDITION_OF_OTHER, number);
    html_write(html, "<div><p class=\"small\">%s%s%s</p><p class=\"typed\"><b>%s</b></p></div>",
               request_row_say_time(html, one->at), html_some(html, " · %s", other),
               html_some(html, " <span class=\"tag yellow\">%s</span>",
                         one->is_read ? nullptr : html_say(html, MSG_ADDITION_UNREAD)),
               text_said(html->lang, one->text));
    page_put_recording(html, envelope);
    if (crisis_form_find_in_addition(one) != CRISIS_NONE) {
        html_notice(html, "bad", html_say(html, MSG_CRISIS_MARK_HINT));
    }
}

void request_put_additions(const struct request_view *view)
{
    struct html *html = view->html;
    const struct addition *list = list_additions(view);
    html_write(html, "<div class=\"stack dangers\" id=\"additions\" data-live>");
    if (list != nullptr) {
        html_card_begin(
            html, (struct web_card){html_say(html, MSG_ADDITION_CARD), .classes = "additions"});
        html_write(html, "<div class=\"body stack close\">");
        for (const struct addition *one = list; one != nullptr; one = one->next) {
            put_addition(view, one);
        }
        if (request_is_open(view->summary.status.state) &&
            str_equal(list->ticket, view->summary.ticket)) {
            html_write(html, "%s",
                       html_some(html, "<p>%s</p>",
                                 request_format_amend_button(view->turn, html, list->ticket)));
        }
        html_write(
            html, "%s</div>",
            html_some(html, "<p class=\"small\">%s</p>",
                      view->job != nullptr ? html_say(html, MSG_ADDITION_NOT_FOR_PARTY) : nullptr));
        html_card_end(html);
    }
    html_write(html, "</div>\n");
}

bool request_has_added_phone(const struct request_view *view, const char *stored)
{
    return request_is_open(view->summary.status.state) &&
           additions_find_phone(view->reader.store, list_additions(view), view->summary.ticket,
                                stored, view->reader.arena) != nullptr;
}

/* A page that refreshes itself may have no reader. */
void request_record_additions(const struct request_view *view)
{
    if (!view->turn->request->is_by_itself) {
        additions_note_reading(view->reader.store, view->reader.member, list_additions(view),
                               &view->turn->job->access);
    }
}
