/* The page of one request: what it is about, and what the member can do now. */
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/domain/number.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/phone.h"
#include "core/i18n/msg/requests.h"
#include "core/staff/member.h"
#include "hub/web/frame.h"
#include "hub/web/front_desk/front_desk.h"
#include "hub/web/moderation/links.h"
#include "hub/web/photos/photos.h"
#include "hub/web/requests/additions.h"
#include "hub/web/requests/job_parts.h"
#include "hub/web/requests/order_page.h"
#include "hub/web/requests/parts.h"
#include "hub/web/requests/regroup.h"
#include "hub/web/requests/reply_sheet.h"
#include "hub/web/requests/requests.h"
#include "hub/web/requests/rows.h"

static const char *choose_state_tone(enum request_state state)
{
    if (state == REQUEST_FILED) {
        return " yellow";
    }
    if (request_is_open(state)) {
        return " blue";
    }
    if (request_is_completed(state)) {
        return " green";
    }
    return "";
}

static void put_head(const struct request_view *view)
{
    struct html *html = view->html;
    const struct request_summary *summary = &view->summary;
    char number[NUMBER_SHOWN_SIZE];
    const char *tone = choose_state_tone(summary->status.state);
    const char *reopened = summary->is_reopened ? html_say(html, MSG_REQUESTS_REOPENED) : nullptr;
    number_show(summary->ticket, number);
    html_write(
        html,
        "<div class=\"head\" id=\"matter\" data-live><div class=\"grow text\">"
        "<p class=\"crumb\"><a href=\"" COUNTER_ROOT "/requests\">%s</a> / %s"
        " <span class=\"whole\">%s</span></p>"
        "<div class=\"line\"><h1>%s</h1><span class=\"tag state%s\">%s</span>%s%s</div>%s</div>",
        html_say(html, MSG_WEB_NAV_REQUESTS), summary->kind, number, summary->what, tone,
        request_say(html->lang, &summary->status, TOLD_STAFF),
        html_some(html, "<span class=\"tag red\">%s</span>", reopened),
        summary->needs_call_back ? request_row_format_rating(html, summary) : MARKUP(""),
        summary->where[0] != '\0' ? html_format(html, "<p class=\"where\">%s %s</p>",
                                                markup_icon(html, "pin"), summary->where)
                                  : MARKUP(""));
    request_put_actions(view);
    html_write(html, "</div>\n");
}

static void put_page(const struct request_view *view)
{
    struct html *html = view->html;
    put_head(view);
    request_put_entry_outcome(view);
    request_put_dangers(view);
    request_put_outcome(view);
    request_put_unread(view);
    request_put_additions(view);
    if (row_int(view->details, "is_visit_unconfirmed") != 0) {
        html_notice(html, "warn", html_say(html, MSG_PHONE_VISIT_CONFIRM));
    }
    html_write(html, "<div class=\"split\"><div class=\"stack\">\n");
    request_put_facts(view);
    request_put_job(view);
    regroup_put_card(view);
    photos_put_card(view->turn, html, view->summary.ticket);
    request_put_photo_form(view);
    moderation_put_links(view->turn, html, view->summary.ticket);
    request_put_timeline(view);
    html_write(html, "</div><div class=\"stack\">\n");
    if (!view->summary.is_reminder) {
        request_put_contact(view);
    }
    html_write(html, "<div class=\"stack\" id=\"afterwards\" data-live>");
    request_put_rating(view);
    request_put_follow_up(view);
    request_put_job_shown(view);
    request_put_readers(view);
    request_put_notified(view);
    html_write(html, "</div></div></div>\n");
}

static enum counter_next show_missing(struct turn *turn, const char *ticket)
{
    struct html html;
    char number[NUMBER_SHOWN_SIZE];
    struct right_matter rights;
    if (member_matter(turn->store, &turn->member, ticket, &rights) && !rights.is_booking) {
        counter_note_refusal(turn); /* The request belongs to another station. */
    }
    number_show(ticket, number);
    frame_begin(turn, &html, nullptr, "column");
    html_write(&html, "<div class=\"head\" id=\"matter\"><h1>%s</h1></div>",
               html_say(&html, MSG_COUNTER_NO_MATTER, number));
    page_outcome(&html, turn->session, nullptr);
    html_write(&html, "<p>%s</p>\n", html_say(&html, MSG_COUNTER_NO_MATTER_HINT));
    return frame_end(turn, &html);
}

/* The subpages of a request's page whose paths are not the name of an op kind. */
static const struct own_page {
    const char *name, *classes;
    void (*put)(const struct request_view *view);
} own_pages[] = {
    {"/" ORDER_PAGE, "request column", order_page_put},
    {"/" REPLY_SHEET_PAGE, "request column reply-sheet-page", reply_sheet_put},
};

static const struct own_page *find_own_page(const char *name)
{
    for (size_t i = 0; i < sizeof own_pages / sizeof own_pages[0]; i++) {
        if (str_equal(own_pages[i].name, name)) {
            return &own_pages[i];
        }
    }
    return nullptr;
}

/* Writes a request's page, its subpage `page` if that is not NULL, or the short page of the action
 * whose op kind is `move` if that is not -1. */
static enum counter_next show_view(struct request_view *view, const struct own_page *page, int move)
{
    struct turn *turn = view->turn;
    const char *classes = move >= 0 ? "request column" : "request";
    frame_begin(turn, view->html, view->summary.kind, page != nullptr ? page->classes : classes);
    if (page != nullptr) {
        page->put(view);
    } else if (move >= 0) {
        request_put_dangers(view);
        request_put_move_page(view, (enum op_kind)move);
    } else {
        view->person = request_open_person(view);
        put_page(view);
        json_decref(view->person);
    }
    request_rows_record(turn, &view->reader,
                        arena_printf(turn->arena, "matter/%s", view->summary.ticket));
    if (page == nullptr && move < 0) {
        request_record_additions(view);
    }
    return frame_end(turn, view->html);
}

enum counter_next requests_show_one(struct turn *turn)
{
    char ticket[TICKET_SIZE];
    struct html html;
    size_t len = strcspn(turn->rest, "/");
    bool is_referral = str_equal(turn->rest + len, "/" REQUEST_REFER);
    int move = -1;
    if (is_referral) {
        move = OP_REFUSE;
    } else if (turn->rest[len] != '\0') {
        move = op_kind_parse(turn->rest + len + 1);
    }
    bool is_move = move >= 0 && request_has_move_page((enum op_kind)move);
    if (!number_parse(arena_strndup(turn->arena, turn->rest, len), ticket)) {
        return turn_go(turn, "/requests");
    }
    const struct own_page *page = find_own_page(turn->rest + len);
    if (turn->rest[len] != '\0' && !is_move && page == nullptr) {
        return turn_go(turn, arena_printf(turn->arena, "/matter/%s", ticket));
    }
    struct request_view view = {.turn = turn, .html = &html, .reader = request_rows_begin(turn)};
    if (!request_summary_read(&view.reader, ticket, &view.summary) ||
        !member_matter(turn->store, &turn->member, ticket, &view.rights)) {
        return show_missing(turn, ticket);
    }
    json_auto_t *answer = counter_ask_desk(turn, "matter", ticket, "");
    view.details = json_object_get(answer, "matter");
    struct job job;
    view.job = job_find_current(turn->store, ticket, turn->arena, &job) ? &job : nullptr;
    view.description = ticket_describe_for_staff(&(struct staff_reading){
        .answer = answer,
        .has_job_card = view.job != nullptr || request_follows_job(&view.summary),
        .lang = turn->lang,
        .now = view.reader.now,
        .arena = turn->arena});
    view.is_referral = is_referral;
    view.steps_len = request_timeline_read(&view.reader, ticket, &view.steps);
    return show_view(&view, page, is_move ? move : -1);
}
