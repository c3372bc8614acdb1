/* What a request's page says about the member's last action. */
#include <string.h>

#include "base/str.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/intake.h"
#include "core/i18n/msg/jobs.h"
#include "core/i18n/msg/neighbours.h"
#include "core/i18n/msg/requests.h"
#include "core/i18n/msg/results.h"
#include "core/i18n/msg/staff.h"
#include "core/i18n/msg/work_orders.h"
#include "features/requests/agreed.h"
#include "features/riders/amenity.h"
#include "hub/web/front_desk/front_desk.h"
#include "hub/web/requests/order_page.h"
#include "hub/web/requests/parts.h"
#include "service/public/short_code.h"
#include "service/staff_api/guests.h"

/* Shows the result of entering a care visit, whose form returns to the page of the request that
 * reported the concern. */
void request_put_entry_outcome(const struct request_view *view)
{
    struct ledger_outcome *deed = &view->turn->session->deed;
    if (deed->is_there && !view->turn->request->is_by_itself &&
        strstr(deed->link, view->summary.ticket) != nullptr) {
        struct outline_part news =
            ledger_news(view->html->lang, deed->status, &deed->verdict, deed->said);
        html_outcome(view->html, news.tone == OUTLINE_GOOD ? "good" : "bad", news.label);
        deed->is_there = false;
    }
}

/* Writes what staff should read out to a caller who is still on the phone. The form's answers and
 * the phone number are in the cards below. */
static void put_read_out(const struct request_view *view)
{
    struct html *html = view->html;
    size_t mark = html_mark(html);
    char code[NUMBER_SHORT_SIZE];
    /* Use the short code of the copy of the receipt that this staff member would print. */
    const struct desk desk = {.store = html->store, .member = view->turn->member};
    const enum slip_copy copy =
        guests_may_give_token(&desk, view->summary.ticket) ? COPY_STAFF : COPY_PLAIN;
    slip_code_write(html->store, (struct slip_keys){.hub = view->turn->counter->keys},
                    view->summary.ticket, copy, code);
    html_write(html, "<p>%s</p><dl class=\"facts across\">", html_say(html, MSG_READ_OUT_TITLE));
    request_put_fact(html, MSG_READ_OUT_CODE, short_code_show(html->arena, code));
    const bool lacks_phone = view->person != nullptr && row_text(view->person, "phone")[0] == '\0';
    const bool is_claim = view->summary.status.role == REQUEST_ROLE_CLAIM;
    const char *promise = row_text(view->details, html->lang == LANG_EN ? "promise_en" : "promise");
    request_put_fact(html, is_claim ? MSG_WALL_DESK_ASKED : MSG_STAFF_PROMISED, promise);
    /* The promise of a follow-up names no time itself. */
    if (lacks_phone && !is_claim && promise[0] != '\0' && view->summary.due_at != 0) {
        request_put_fact(
            html, MSG_RESULT_DUE,
            html_say(html, MSG_DAY_BEFORE,
                     text_moment(html->arena, html->lang, view->summary.due_at, html->now)));
    }
    request_put_fact(html, MSG_REQUESTS_WHAT, view->summary.what);
    html_write(html,
               "</dl><p class=\"line\"><a href=\"" COUNTER_ROOT "/slip/%s#print\">%s</a>"
               " <a href=\"" COUNTER_ROOT "/slip/%s\">%s</a></p>",
               view->summary.ticket, html_say(html, MSG_COUNTER_SLIP_PRINT), view->summary.ticket,
               html_say(html, MSG_NOTED_CALL_SEND_LINK));
    if (lacks_phone) {
        html_write(html, "<p>%s</p>", html_say(html, MSG_READ_OUT_NO_PHONE));
    }
    html_notice_box(html, (struct web_notice){"good read-out", html_cut(html, mark),
                                              .is_outcome = true, .has_blocks = true,
                                              .more = ATTRIBUTES(" data-move=\"file\"")});
}

/* Returns a special sentence for the last action's result, or NULL if the action's usual sentence
 * applies. */
static const char *say_own_outcome(const struct request_view *view)
{
    struct html *html = view->html;
    const struct session *session = view->turn->session;
    const struct request_summary *summary = &view->summary;
    const char *word = session->outcome == OUTCOME_DONE ? session->outcome_word : "";
    if (str_equal(word, op_kind_word(OP_TRANSFER)) && summary->handler[0] != '\0' &&
        !summary->is_own && summary->status.passed == PASSED_NO) {
        return html_say(html, MSG_REQUESTS_PASSED_TO, summary->handler);
    }
    if (str_equal(word, op_kind_word(OP_AGREE)) && row_int(view->details, "lacks_word") != 0) {
        return html_say(html, MSG_COMER_AGREED);
    }
    if (str_equal(word, op_kind_word(OP_AGREE)) &&
        row_text(view->details, AGREED_COMER)[0] != '\0') {
        return arena_printf(html->arena, "%s %s", html_say_word(html, "staff_said", word),
                            html_say(html, MSG_COMER_TELL_WORD));
    }
    if (str_equal(word, REQUEST_REPLY_ALL)) {
        return html_say(html, MSG_GROUP_WORK_REPLIED);
    }
    if (str_equal(word, op_kind_word(OP_PHOTO))) {
        return html_say(html, MSG_NOTED_CALL_PHOTOS_SAVED);
    }
    if (str_equal(word, REQUEST_UNDO)) {
        return html_say(html, MSG_UNDO_CLOSE_DONE);
    }
    return str_equal(word, ORDER_PAGE) ? html_say(html, MSG_WORK_ORDER_SAVED) : nullptr;
}

/* A reply does not change what the screens say about an amenity, even if it says that it works. */
static void put_reported_amenity(const struct request_view *view)
{
    struct html *html = view->html;
    const struct catalogue *catalogue = store_catalogue(html->store);
    if (catalogue == nullptr) {
        return;
    }
    const struct amenity_news *news =
        amenity_read(html->store, catalogue, view->summary.station, html->now, html->arena);
    for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_AMENITY); i++) {
        if (news[i].state.is_broken && !news[i].state.is_out &&
            str_equal(news[i].ticket, view->summary.ticket)) {
            html_notice(html, "",
                        html_say(html, MSG_REQUESTS_STILL_REPORTED,
                                 text_in(catalogue_amenities(catalogue)[i].name, html->lang)));
        }
    }
}

void request_put_outcome(const struct request_view *view)
{
    struct html *html = view->html;
    struct session *session = view->turn->session;
    /* Sending a job back as not mended has its own wording, because it sets no new due time, unlike
     * reopening a request. */
    if (view->job != nullptr && view->job->disputes > 0 &&
        str_equal(session->outcome_word, op_kind_word(OP_REDO))) {
        (void)str_copy(session->outcome_word, sizeof session->outcome_word, JOB_EVENT_NOT_MENDED);
    }
    /* A problem that staff have just reported themselves (a finding) is recognised by the URL
     * parameter `found`, because the script that sends its photos has already fetched this page and
     * used up the outcome stored in the login session. */
    bool is_finding = view->summary.status.role == REQUEST_ROLE_FINDING;
    bool is_found =
        is_finding && view->summary.events == 1 && turn_query(view->turn, "found") != nullptr;
    if (is_found || (session->outcome == OUTCOME_DONE &&
                     str_equal(session->outcome_word, op_kind_word(OP_FILE)))) {
        if (view->summary.is_reminder) {
            html_outcome(html, "good",
                         html_say(html, MSG_OWN_REMINDER_FILED,
                                  text_day(html->arena, html->lang, view->summary.due_at)));
        } else if (is_finding) {
            html_outcome(html, "good", html_say(html, MSG_FINDING_FILED));
        } else if (str_equal(session->opened, view->summary.ticket)) {
            put_read_out(view);
        }
    } else if (say_own_outcome(view) != nullptr) {
        html_outcome(html, "good", say_own_outcome(view));
    } else {
        bool has_replied = session->outcome == OUTCOME_DONE &&
                           str_equal(session->outcome_word, op_kind_word(OP_REPLY));
        page_outcome(html, session, view->details);
        if (has_replied) {
            put_reported_amenity(view);
        }
    }
}
