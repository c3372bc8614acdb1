/* The buttons and the menu of a request's page. */
#include "core/i18n/msg/jobs.h"
#include "core/i18n/msg/neighbours.h"
#include "core/i18n/msg/requests.h"
#include "core/i18n/msg/staff.h"
#include "core/i18n/msg/visits.h"
#include "core/i18n/msg/work_orders.h"
#include "core/i18n/phrase.h"
#include "features/requests/undo_close.h"
#include "features/riders/card_link.h"
#include "hub/web/administration/administration.h"
#include "hub/web/moderation/links.h"
#include "hub/web/requests/job_parts.h"
#include "hub/web/requests/order_page.h"
#include "hub/web/requests/parts.h"
#include "hub/web/requests/reply_sheet_links.h"
#include "hub/web/requests/requests.h"
#include "service/staff_api/clerk.h"

static const char *say_move_label(const struct request_view *view, enum op_kind kind)
{
    struct html *html = view->html;
    if (kind == OP_TRANSFER && view->summary.handler[0] == '\0' &&
        !request_job_allows(view, OP_JOB_PASS)) {
        return html_say(html, MSG_REQUESTS_ASSIGN);
    }
    if (kind == OP_DONE && view->summary.status.passed == PASSED_FINISHED) {
        return html_say(html, MSG_VISITS_DONE_WITH_WORDS);
    }
    return request_say_move(html->lang, &view->summary.status, kind);
}

/* Writes the link to an action's page, if the action is allowed. It is a button with `classes`, or
 * a menu item if that is NULL. */
static void put_move_link(const struct request_view *view, enum op_kind kind, const char *classes)
{
    struct html *html = view->html;
    const char *move = op_kind_word(kind);
    if (!request_view_allows(view, kind)) {
        return;
    }
    const char *href =
        html_address(html->arena, COUNTER_ROOT "/matter/%s/%s", view->summary.ticket, move);
    const char *label = say_move_label(view, kind);
    if (classes != nullptr) {
        html_button(html, (struct web_button){label, kind == OP_DONE ? "check" : nullptr, classes,
                                              .href = href});
    } else {
        html_write(html, "<li><a href=\"%s\">%s</a></li>", href, label);
    }
}

/* Returns whether to show "done" beside the main button. An outside party often reports only when
 * it has finished, without having accepted first. */
static bool shows_done_beside(const struct request_view *view, enum op_kind main_move)
{
    return main_move != OP_DONE && view->job != nullptr && view->job->state == JOB_PASSED;
}

static void put_menu(const struct request_view *view, enum op_kind main_move)
{
    struct html *html = view->html;
    const char *ticket = view->summary.ticket;
    html_write(html, "<details class=\"menu\"><summary class=\"btn\">%s%s</summary><ul>",
               html_say(html, MSG_REQUESTS_MORE), markup_icon_as(html, "down", "i caret"));
    if (request_view_allows(view, OP_WORK)) {
        html_write(html, "<li>");
        request_view_put_button(view, OP_WORK, "", nullptr, html_say(html, MSG_STAFF_MOVE_WORK));
        html_write(html, "</li>");
    }
    if ((main_move != OP_DONE && !shows_done_beside(view, main_move)) ||
        view->summary.status.passed == PASSED_FINISHED) {
        put_move_link(view, OP_DONE, nullptr);
    }
    if (request_view_allows(view, OP_TAKE) && !request_view_allows(view, OP_DONE) &&
        view->job == nullptr) {
        html_write(html, "<li>");
        request_view_begin_form(view, OP_KIND_COUNT, "");
        html_hidden(html, "move", REQUEST_SHORTCUT);
        html_write(html, "<button>%s</button></form></li>", html_say(html, MSG_REQUESTS_SHORTCUT));
    }
    if (main_move != OP_AGREE) {
        put_move_link(view, OP_AGREE, nullptr);
    }
    put_move_link(view, OP_DELAY, nullptr);
    if (view->summary.status.passed != PASSED_NO &&
        view->summary.status.passed != PASSED_FINISHED) {
        put_move_link(view, OP_TRANSFER, nullptr);
    }
    if (row_int(view->details, "is_need") != 0 && request_view_allows(view, OP_DONE)) {
        html_write(
            html, "<li><a href=\"" COUNTER_ROOT COUNTER_LEDGER "/" CLERK_TO_NEED "%s\">%s</a></li>",
            ticket, html_say(html, MSG_MATCHING_FIND));
    }
    order_page_put_menu_item(view);
    admin_put_log_item(view->turn, html, view->summary.station, ticket, view->summary.filed_at);
    if (card_link_is_offered(html->store, ticket)) {
        html_write(html,
                   "<li><a href=\"" COUNTER_ROOT COUNTER_LEDGER "/" CARD_LINK_PATH
                   "%s\">%s</a></li>",
                   ticket, html_say(html, MSG_CARD_LINK_TITLE));
    }
    put_move_link(view, OP_RECLASSIFY, nullptr);
    put_move_link(view, OP_MERGE, nullptr);
    if (request_view_allows(view, OP_REFUSE)) {
        html_write(html, "<li><a href=\"" COUNTER_ROOT "/matter/%s/" REQUEST_REFER "\">%s</a></li>",
                   ticket, html_say(html, MSG_PASSED_REFER));
    }
    put_move_link(view, OP_REFUSE, nullptr);
    moderation_put_menu_item(view->turn, html, ticket);
    html_write(html, "</ul></details>");
}

void request_put_undo(const struct request_view *view)
{
    struct html *html = view->html;
    if (request_is_open(view->summary.status.state) ||
        !member_may(view->turn->member.role, RIGHT_SETTLE, &view->rights) ||
        !undo_close_is_possible(html->store, view->summary.ticket, html->now)) {
        return;
    }
    request_view_begin_form(view, OP_KIND_COUNT, "line");
    html_hidden(html, "move", REQUEST_UNDO);
    html_submit(html, html_say(html, MSG_UNDO_CLOSE_DO), "little");
}

/* Writes the request's buttons. The main one is the next step of handling it; while an outside
 * party has the work, it records that party's next step. */
void request_put_actions(const struct request_view *view)
{
    const struct staff_description *all = view->description;
    bool has_step = all->step_path[0] != '\0';
    enum op_kind main_move = has_step ? OP_KIND_COUNT : all->main_move;
    html_write(view->html, "<div class=\"line end actions\">");
    put_menu(view, main_move);
    if (view->summary.status.passed == PASSED_NO) {
        put_move_link(view, OP_TRANSFER, "");
    }
    if (shows_done_beside(view, main_move)) {
        put_move_link(view, OP_DONE, "");
    }
    put_move_link(view, OP_REDO, "");
    if (has_step) {
        request_put_step_button(view);
    } else if (main_move == OP_TAKE) {
        request_view_put_button(view, OP_TAKE, "", "primary",
                                text_get(view->html->lang, MSG_STAFF_MOVE_TAKE));
    } else if (main_move == OP_DONE && view->summary.status.passed == PASSED_FINISHED) {
        /* Complete the request with one click, because the outside party's report already has the
         * description and photos. The menu links to the full form. */
        request_view_put_button(view, OP_DONE, phrase_get(LANG_ZH, MSG_STAFF_WORDS_DONE_1),
                                "primary",
                                request_say_move(view->html->lang, &view->summary.status, OP_DONE));
    } else if (main_move == OP_DONE || main_move == OP_AGREE) {
        put_move_link(view, main_move, "primary");
    } else {
        request_put_job_step(view);
        reply_sheet_put_button(view);
    }
    html_write(view->html, "</div>");
}
