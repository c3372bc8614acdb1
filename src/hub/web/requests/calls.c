/* The cards on a request's page about the follow-up call to the resident, and about the
 * notifications that were sent. */
#include "base/str.h"
#include "core/i18n/msg/figures.h"
#include "core/i18n/msg/intake.h"
#include "core/i18n/msg/requests.h"
#include "features/escalation/reach_update.h"
#include "features/notifications/advice.h"
#include "features/requests/notes.h"
#include "features/resident_texts/news.h"
#include "features/tickets/description.h"
#include "hub/web/requests/parts.h"
#include "hub/web/requests/rows.h"

constexpr int NOTIFIED_MAX = 6;

static void put_call_back(const struct request_view *view)
{
    struct html *html = view->html;
    struct web_draft draft = request_view_draft(view, op_kind_word(OP_CALL_BACK), "");
    if (!request_view_allows(view, OP_CALL_BACK)) {
        request_view_put_unused(view, &draft);
        return;
    }
    struct web_button reached = {html_say(html, MSG_REQUESTS_CALL_REACHED), .classes = "primary",
                                 .name = "result", .value = CALL_BACK_REACHED};
    struct web_button missed = {html_say(html, MSG_REQUESTS_CALL_UNREACHABLE), .name = "result",
                                .value = CALL_BACK_UNREACHABLE};
    request_view_begin_form(view, OP_CALL_BACK, "stack close");
    draft_put_permit(html, &draft);
    request_view_put_note(view, &draft, MSG_REQUESTS_CALL_NOTE, nullptr, 2);
    html_write(html, "<div class=\"line\">%s%s</div></form>", markup_button(html, reached),
               markup_button(html, missed));
    if (request_view_allows(view, OP_REDO)) {
        html_write(html, "<p><a href=\"" COUNTER_ROOT "/matter/%s/redo\">%s</a></p>",
                   view->summary.ticket, html_say(html, MSG_REGROUP_NOT_MENDED));
    }
}

/* Shows the request's latest rating from its history. Reopening a request clears its rating, but
 * the last one is still worth knowing. */
void request_put_rating(const struct request_view *view)
{
    struct html *html = view->html;
    const struct request_step *rated = nullptr;
    for (size_t i = 0; i < view->steps_len && rated == nullptr; i++) {
        rated = view->steps[i].rating != 0 ? &view->steps[i] : nullptr;
    }
    int rating = view->summary.rating;
    if (rating == 0 && rated != nullptr) {
        rating = rated->rating;
    }
    const char *number = text_number(html->arena, rating);
    if (rating == 0) {
        return;
    }
    struct web_card card = {html_say(html, MSG_REQUESTS_RATING), .classes = "rating"};
    if (view->summary.rating == 0) {
        const char *day = text_date(html->arena, html->lang, rated->at);
        card.beside = html_format(html, "<p class=\"small end\">%s</p>",
                                  html_say(html, MSG_REQUESTS_RATED_EARLIER, day));
    }
    html_card_begin(html, card);
    html_write(html,
               "<div class=\"body stack close\">"
               "<p><span class=\"mark%s\">%s%s</span> <span class=\"small\">%s</span></p>",
               rating <= BAD_RATING_MAX ? " red" : "", markup_icon(html, ticket_find_face(rating)),
               html_say_word(html, "rating", number), html_say(html, MSG_REQUESTS_POINTS, number));
    if (view->summary.status.noted_rating != 0) {
        html_write(html, "<p class=\"small\">%s</p>", html_say(html, MSG_CALLER_NOTED_HINT));
    }
    if (view->summary.needs_call_back) {
        html_notice(html, "bad", html_say(html, MSG_REQUESTS_CALL_BACK));
    } else if (view->summary.was_called_back) {
        html_write(html, "<p>%s</p>", html_say(html, MSG_REQUESTS_CALLED_BACK));
    }
    put_call_back(view);
    html_write(html, "</div>");
    html_card_end(html);
}

static const char *choose_message_tone(const struct notification_entry *entry)
{
    if (entry->state == NOTIFICATION_SENT && !advice_is_unconfirmed(entry)) {
        return "green";
    }
    if (entry->state == NOTIFICATION_FAILED || entry->is_stalled) {
        return "red";
    }
    return nullptr;
}

static const char *say_message_state(const struct html *html,
                                     const struct notification_entry *entry, const char *outcome)
{
    if (entry->is_stalled) {
        return html_say(html, MSG_REQUESTS_STALLED);
    }
    if (outcome != nullptr) {
        return outcome;
    }
    return html_say_word(html, "alarm_told", notification_state_name(entry->state));
}

static void put_message(struct html *html, const struct notification_entry *entry)
{
    enum msg by = entry->way == MESSAGING_CALL ? MSG_ESCALATION_BY_CALL : MSG_ESCALATION_BY_TEXT;
    const char *way = entry->way == MESSAGING_POST ? entry->channel : html_say(html, by);
    const char *whom = str_equal(entry->topic, NEWS_TOPIC)
                           ? html_say(html, MSG_REQUESTS_RESIDENT)
                           : reach_name_recipient(html->store, entry, html->lang, html->arena);
    const char *about = text_word(html->lang, "requests_told", entry->template_name);
    const char *outcome = advice_say_outcome(html->lang, entry);
    const char *tone = choose_message_tone(entry);
    const char *state = say_message_state(html, entry, outcome);
    html_write(html,
               "<li><span class=\"grow\">%s<small>%s · %s%s</small></span><span%a>%s</span></li>",
               whom, way, request_row_say_time(html, entry->state_at),
               html_some(html, " · %s", about), html_attribute(html, "class", tone), state);
}

/* Writes the card with the latest text messages to the resident, and the messages that called staff
 * to an urgent request. */
void request_put_notified(const struct request_view *view)
{
    struct html *html = view->html;
    struct notification_entry *to_staff = nullptr, *to_resident = nullptr;
    const char *ticket = view->summary.ticket;
    size_t staff =
        notification_list(html->store, NOTIFICATION_TOPIC_REQUEST, ticket, html->arena, &to_staff);
    size_t resident = notification_list(html->store, NEWS_TOPIC, ticket, html->arena, &to_resident);
    /* Hide the card from staff who may not open a confidential request. Whom the hub has called
     * shows how urgent it is, which would reveal its kind. */
    if (staff + resident == 0 ||
        (view->rights.is_confidential && row_int(view->details, "may_open") == 0)) {
        return;
    }
    html_card_begin(html,
                    (struct web_card){html_say(html, MSG_ESCALATION_TOLD), .classes = "notified"});
    html_write(html, "<ul class=\"rows\">");
    for (size_t i = 0; staff + resident > 0 && i < NOTIFIED_MAX; i++) {
        bool is_staff =
            resident == 0 || (staff > 0 && to_staff[staff - 1].row > to_resident[resident - 1].row);
        put_message(html, is_staff ? &to_staff[--staff] : &to_resident[--resident]);
    }
    html_write(html, "</ul>");
    html_card_end(html);
}
