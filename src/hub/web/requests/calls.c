/* The cards about ringing the resident afterwards, and about the messages that went out. */
#include "base/str.h"
#include "features/escalation/reach_update.h"
#include "features/notifications/notification.h"
#include "features/requests/notes.h"
#include "features/resident_texts/news.h"
#include "hub/web/requests/parts.h"
#include "hub/web/requests/rows.h"

enum { NOTIFIED_MAX = 6 };

static void put_call_back(const struct request_view *view)
{
    struct html *html = view->html;
    struct web_draft draft = request_view_draft(view, op_kind_word(OP_CALL_BACK), "");
    if (!request_view_allows(view, OP_CALL_BACK)) {
        request_view_put_unused(view, &draft);
        return;
    }
    request_view_begin_form(view, OP_CALL_BACK, "stack close");
    draft_put_permit(html, &draft);
    html_wrap(html, "<label class=\"field\"><span>", text_get(html->lang, MSG_REQUESTS_CALL_NOTE),
              " ");
    request_view_put_audience(html, false);
    html_put(html, "</span>");
    request_view_put_words(view, &draft, "text", "rows=\"2\"");
    html_wrap(html,
              "</label><div class=\"line\"><button class=\"btn primary\" name=\"result\""
              " value=\"" CALL_BACK_REACHED "\">",
              text_get(html->lang, MSG_REQUESTS_CALL_REACHED), "</button>");
    html_wrap(html, "<button class=\"btn\" name=\"result\" value=\"" CALL_BACK_UNREACHABLE "\">",
              text_get(html->lang, MSG_REQUESTS_CALL_UNREACHABLE), "</button></div></form>");
}

/* Reopening a request takes its rating away, but the last one is still worth knowing. */
void request_put_rating(const struct request_view *view)
{
    struct html *html = view->html;
    const struct request_step *rated = NULL;
    for (size_t i = 0; i < view->steps_len && rated == NULL; i++) {
        rated = view->steps[i].rating != 0 ? &view->steps[i] : NULL;
    }
    int rating = view->summary.rating != 0 ? view->summary.rating
                 : rated != NULL           ? rated->rating
                                           : 0;
    const char *number = text_number(html->arena, rating);
    if (rating == 0) {
        return;
    }
    html_wrap(html, "<section class=\"card rating\"><header><h2>",
              text_get(html->lang, MSG_REQUESTS_RATING), "</h2>");
    if (view->summary.rating == 0) {
        html_put(html, "<p class=\"small end\">");
        html_msg_with(html, MSG_REQUESTS_RATED_EARLIER,
                      text_date(html->arena, html->lang, rated->at));
        html_put(html, "</p>");
    }
    html_put(html, "</header><div class=\"body stack close\"><p>");
    html_put(html,
             rating <= BAD_RATING_MAX ? "<span class=\"mark red\">" : "<span class=\"mark\">");
    html_icon(html, "star");
    html_word(html, "rating", number);
    html_put(html, "</span> <span class=\"small\">");
    html_msg_with(html, MSG_REQUESTS_POINTS, number);
    html_put(html, "</span></p>");
    if (view->summary.needs_call_back) {
        html_wrap(html, "<p class=\"notice bad\">", text_get(html->lang, MSG_REQUESTS_CALL_BACK),
                  "</p>");
    } else if (view->summary.was_called_back) {
        html_wrap(html, "<p>", text_get(html->lang, MSG_REQUESTS_CALLED_BACK), "</p>");
    }
    put_call_back(view);
    html_put(html, "</div></section>\n");
}

void request_put_follow_up(const struct request_view *view)
{
    struct html *html = view->html;
    if (row_int(view->details, "is_to_ring") == 0) {
        return;
    }
    html_wrap(html, "<section class=\"card rating\"><header><h2>",
              text_get(html->lang, MSG_STAFF_WHY_TO_RING),
              "</h2></header><div class=\"body line\">");
    request_view_put_button(view, OP_FOLLOW_UP, "satisfied", "btn primary",
                            text_get(html->lang, MSG_STAFF_MOVE_SATISFIED));
    request_view_put_button(view, OP_FOLLOW_UP, "unreached", "btn",
                            text_get(html->lang, MSG_STAFF_MOVE_UNREACHED));
    html_put(html, "</div></section>\n");
}

static void put_message(struct html *html, const struct notification_entry *entry)
{
    const char *way =
        entry->way == MESSAGING_POST
            ? entry->channel
            : text_get(html->lang, entry->way == MESSAGING_CALL ? MSG_ESCALATION_BY_CALL
                                                                : MSG_ESCALATION_BY_TEXT);
    html_put(html, "<li><span class=\"grow\">");
    html_text(html, str_equal(entry->topic, NEWS_TOPIC)
                        ? text_get(html->lang, MSG_REQUESTS_RESIDENT)
                        : reach_name_recipient(html->store, entry, html->lang, html->arena));
    html_wrap(
        html, "<small>",
        arena_printf(html->arena, "%s · %s", way, request_row_say_time(html, entry->state_at)), "");
    html_wrap(html, " · ", text_word(html->lang, "requests_told", entry->template_name), "");
    html_put(html, "</small></span>");
    html_put(html, entry->state == NOTIFICATION_SENT ? "<span class=\"green\">"
                   : entry->state == NOTIFICATION_FAILED || entry->is_stalled
                       ? "<span class=\"red\">"
                       : "<span>");
    if (entry->is_stalled) {
        html_msg(html, MSG_REQUESTS_STALLED);
    } else {
        html_word(html, "alarm_told", notification_state_name(entry->state));
    }
    html_put(html, "</span></li>");
}

/* The latest texts to the resident, and the messages that called staff to an urgent request. */
void request_put_notified(const struct request_view *view)
{
    struct html *html = view->html;
    struct notification_entry *to_staff = NULL, *to_resident = NULL;
    const char *ticket = view->summary.ticket;
    size_t staff =
        notification_list(html->store, NOTIFICATION_TOPIC_REQUEST, ticket, html->arena, &to_staff);
    size_t resident = notification_list(html->store, NEWS_TOPIC, ticket, html->arena, &to_resident);
    if (staff + resident == 0) {
        return;
    }
    html_wrap(html, "<section class=\"card notified\"><header><h2>",
              text_get(html->lang, MSG_ESCALATION_TOLD), "</h2></header><ul class=\"rows\">");
    for (size_t i = 0; staff + resident > 0 && i < NOTIFIED_MAX; i++) {
        bool is_staff =
            resident == 0 || (staff > 0 && to_staff[staff - 1].row > to_resident[resident - 1].row);
        put_message(html, is_staff ? &to_staff[--staff] : &to_resident[--resident]);
    }
    html_put(html, "</ul></section>\n");
}
