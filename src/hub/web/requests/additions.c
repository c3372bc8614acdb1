#include "hub/web/requests/additions.h"

#include <jansson.h>

#include "base/str.h"
#include "core/domain/number.h"
#include "core/i18n/msg/additions.h"
#include "core/i18n/msg/correcting.h"
#include "core/i18n/msg/jobs.h"
#include "core/i18n/msg/search.h"
#include "features/contacts/correcting_words.h"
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
    const struct request_reader *reader = &view->reader;
    struct correcting_reader words = {reader->store,  reader->keys,
                                      reader->member, view->person != nullptr && other == nullptr,
                                      html->lang,     reader->arena};
    html_write(html, "<div><p class=\"small\">%s%s%s</p><p class=\"typed\"><b>%s</b></p></div>",
               request_row_say_time(html, one->at), html_some(html, " · %s", other),
               html_some(html, " <span class=\"tag yellow\">%s</span>",
                         one->is_read ? nullptr : html_say(html, MSG_ADDITION_UNREAD)),
               correcting_say(&words, one));
    if (one->waits && request_is_open(view->summary.status.state)) {
        struct markup choice =
            request_format_amend_button(view->turn, html, one->ticket, MSG_CORRECTING_CHOOSE);
        html_notice_box(html, (struct web_notice){
                                  "warn", .content = html_format(
                                              html, "<b>%s</b> %s",
                                              html_say(html, MSG_CORRECTING_UNDECIDED), choice)});
    }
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
        if (request_is_open(view->summary.status.state) && !list->is_correction &&
            str_equal(list->ticket, view->summary.ticket)) {
            html_write(html, "%s",
                       html_some(html, "<p>%s</p>",
                                 request_format_amend_button(view->turn, html, list->ticket,
                                                             MSG_AMEND_TITLE_WITH_PHONE)));
        }
        html_write(
            html, "%s</div>",
            html_some(html, "<p class=\"small\">%s</p>",
                      view->job != nullptr ? html_say(html, MSG_ADDITION_NOT_FOR_PARTY) : nullptr));
        html_card_end(html);
    }
    html_write(html, "</div>\n");
}

/* Records that the staff member has read the residents' added messages. An automatic page refresh
 * does not count, because nobody may be looking. */
void request_record_additions(const struct request_view *view)
{
    if (!view->turn->request->is_by_itself) {
        additions_note_reading(view->reader.store, view->reader.member, list_additions(view),
                               &view->turn->job->access);
    }
}
