/* 今天 for a member with grids: her requests, her round, and how to get help. */
#include <jansson.h>

#include "base/str.h"
#include "core/staff/member.h"
#include "features/emergency/content.h"
#include "features/escalation/on_duty.h"
#include "features/requests/agreed.h"
#include "hub/web/frame.h"
#include "hub/web/page_studio.h"
#include "hub/web/phone/phone.h"
#include "hub/web/requests/parts.h"
#include "hub/web/requests/rows.h"
#include "service/staff_api/officer_day.h"

/* One record of a reading must be able to name everybody on the page. */
enum { ROUND_MAX = ACCESS_SHOWN_MAX - OFFICER_LISTS * OFFICER_LIST_MAX, NONCE_BYTES = 8 };

struct officer_page {
    struct turn *turn;
    struct html *html;
    struct request_reader reader;
    char nonce[2 * NONCE_BYTES + 1]; /* It makes a form that is sent twice one op. */
};

/* `view` and `find` are of old bookmarks, which mean the list of requests. */
bool phone_has_today(const struct turn *turn)
{
    return turn->member.grids[0] != '\0' && turn_query(turn, "desk") == NULL &&
           turn_query(turn, "view") == NULL && turn_query(turn, "find") == NULL;
}

/* ---- what she has taken ---- */

/* With the door, if the member may read that. */
static const char *say_place(const struct request_view *view)
{
    json_t *places = view->person != NULL ? request_view_pick_answers(view, true) : NULL;
    const char *place = json_string_value(json_array_get(json_array_get(places, 0), 1));
    place = place != NULL ? arena_strdup(view->html->arena, place) : view->summary.where;
    json_decref(places);
    return place;
}

static void put_job_head(struct html *html, const struct request_summary *summary)
{
    struct agreed agreed;
    agreed_read(html->store, summary->ticket, &agreed);
    if (summary->urgency == URGENCY_USUAL && agreed.at == 0) {
        return;
    }
    html_put(html, "<div class=\"line\">");
    if (summary->urgency != URGENCY_USUAL) {
        request_row_put_urgency(html, summary);
    }
    if (agreed.at != 0) {
        html_put(html, "<span class=\"muted\">");
        html_msg_with(html, MSG_PHONE_AGREED,
                      text_moment(html->arena, html->lang, agreed.at, html->now));
        html_put(html, "</span>");
    }
    html_put(html, "</div>");
}

static void put_due(struct html *html, const struct request_summary *summary)
{
    if (summary->due_at != 0 && !request_row_is_pressing(summary, html->now)) {
        html_put(html, "<span class=\"whole\">");
        html_msg_with(html, MSG_PHONE_DUE_BY, request_row_say_time(html, summary->due_at));
        html_put(html, "</span>");
    } else {
        request_row_put_due(html, summary);
    }
}

static void put_job(struct officer_page *page, const struct request_summary *summary, bool is_first)
{
    struct html *html = page->html;
    struct request_view view = {
        .turn = page->turn, .html = html, .reader = page->reader, .summary = *summary};
    /* A discreet request must look like its ordinary twin, so neither names anybody here. */
    if (!summary->is_discreet &&
        member_matter(html->store, &page->turn->member, summary->ticket, &view.rights)) {
        view.person = request_open_person(&view);
    }
    buf_printf(&html->out, "<article class=\"card\" data-subject=\"%s\">", summary->ticket);
    html_put(html, "<div class=\"body stack close\">");
    put_job_head(html, summary);
    html_put(html, "<div class=\"job\"><h2>");
    request_row_put_link(html, summary);
    html_put(html, "</h2>");
    html_wrap(html, "<p>", say_place(&view), "</p>");
    html_put(html, "<p class=\"small\">");
    html_wrap(html, "", row_text(view.person, "name"), "");
    html_wrap(html, "", row_text(view.person, "address"), "");
    html_put(html, row_text(view.person, "name")[0] != '\0' ? " · " : "");
    put_due(html, summary);
    html_wrap(html, "</p></div><p class=\"notice warn if-waiting\">",
              text_get(html->lang, MSG_PHONE_SETTLED_WAITING), "</p>");
    html_put(html, "<div class=\"line even if-open\">");
    phone_put_call(html, row_text(view.person, "phone"), text_get(html->lang, MSG_PHONE_CALL),
                   false);
    buf_printf(&html->out, "<a class=\"btn%s\" href=\"" COUNTER_ROOT "/matter/%s/done\">",
               is_first ? " primary" : "", summary->ticket);
    html_icon(html, "check");
    html_word(html, "staff_move", op_kind_word(OP_DONE));
    html_put(html, "</a></div></div></article>\n");
    json_decref(view.person);
}

static void put_more(struct html *html, const struct officer_requests *list, const char *tab)
{
    if (list->total > list->n) {
        buf_printf(&html->out, "<a href=\"" COUNTER_ROOT "/requests?view=%s\">", tab);
        html_msg_with(html, MSG_PHONE_REQUESTS_MORE,
                      text_number(html->arena, (int64_t)(list->total - list->n)));
        html_put(html, "</a>");
    }
}

static void put_jobs(struct officer_page *page, const struct officer_requests *list)
{
    struct html *html = page->html;
    html_put(html, "<div class=\"stack\" id=\"jobs\" data-live>");
    for (size_t i = 0; i < list->n; i++) {
        put_job(page, &list->items[i], i == 0);
    }
    if (list->n == 0) {
        html_wrap(html, "<div class=\"card\"><p class=\"body muted\">",
                  text_get(html->lang, MSG_PHONE_NO_JOBS), "</p></div>");
    }
    put_more(html, list, "mine");
    html_put(html, "</div>\n");
}

/* ---- lists of requests ---- */

static void put_take(struct officer_page *page, const struct request_summary *summary)
{
    struct html *html = page->html;
    html_form(html, arena_printf(html->arena, "/matter/%s", summary->ticket), "");
    html_hidden(html, "ticket", summary->ticket);
    html_hidden(html, "turn", page->nonce);
    html_hidden(html, "move", op_kind_word(OP_TAKE));
    html_put(html, "<button class=\"btn little\">");
    html_msg(html, MSG_PHONE_TAKE);
    html_wrap(html, "<span class=\"unseen\"> ", summary->what, "</span>");
    html_put(html, "</button></form>");
}

static void put_row(struct officer_page *page, const struct request_summary *summary)
{
    struct html *html = page->html;
    buf_printf(&html->out, "<li data-subject=\"%s\"><span class=\"grow\">", summary->ticket);
    request_row_put_link(html, summary);
    html_put(html, "<small>");
    if (summary->urgency != URGENCY_USUAL) {
        request_row_put_urgency(html, summary);
    }
    html_wrap(html, "", summary->where, " · ");
    put_due(html, summary);
    html_put(html, "</small></span>");
    if (summary->state == REQUEST_FILED) {
        put_take(page, summary);
    } else {
        html_wrap(html, "<span class=\"tag yellow if-waiting\">",
                  text_get(html->lang, MSG_PHONE_WAITING), "</span>");
        html_icon_as(html, "next", "i caret");
    }
    html_put(html, "</li>\n");
}

static void put_list(struct officer_page *page, const struct officer_requests *list,
                     bool is_waiting)
{
    struct html *html = page->html;
    buf_printf(&html->out, "<section class=\"card\" id=\"%s\" data-live%s><header><h2>",
               is_waiting ? "waiting" : "later", list->n == 0 ? " hidden" : "");
    html_msg(html, is_waiting ? MSG_PHONE_TO_TAKE : MSG_PHONE_LATER);
    html_put(html, "</h2>");
    if (is_waiting) {
        buf_printf(&html->out, "<span class=\"tag yellow\">%zu</span>", list->total);
    }
    put_more(html, list, is_waiting ? "waiting" : "mine");
    html_put(html, "</header><ul class=\"rows\">\n");
    for (size_t i = 0; i < list->n; i++) {
        put_row(page, &list->items[i]);
    }
    html_put(html, "</ul></section>\n");
}

/* ---- the page ---- */

/* The station of her first grid that the content still has, or else her own. */
static const char *put_head(const struct officer_page *page)
{
    struct html *html = page->html;
    const struct member *member = &page->turn->member;
    const struct catalogue *catalogue = store_catalogue(html->store);
    const char *station = member->station;
    html_wrap(html, "<div class=\"head\"><h1>", text_get(html->lang, MSG_PHONE_TODAY), "</h1>");
    html_wrap(html, "<p class=\"small end\" id=\"date\" data-live>",
              text_day(html->arena, html->lang, html->now), "");
    for (size_t i = 0; catalogue != NULL && i < catalogue->grids_len; i++) {
        const struct grid *grid = &catalogue->grids[i];
        if (member_has_grid(member, grid->id)) {
            station = station[0] == '\0' ? grid->station : station;
            html_wrap(html, " · ", text_in(grid->name, html->lang), "");
        }
    }
    html_put(html, "</p></div>\n");
    return station;
}

static void put_news(const struct officer_page *page)
{
    struct session *session = page->turn->session;
    struct ledger_outcome *deed = &session->deed;
    page_outcome(page->html, session, NULL);
    if (deed->is_there && !page->turn->request->is_by_itself) {
        struct outline_part news =
            ledger_news(page->html->lang, deed->status, &deed->verdict, deed->said);
        html_wrap(page->html,
                  news.tone == OUTLINE_GOOD ? "<p class=\"notice good\" role=\"status\">"
                                            : "<p class=\"notice bad\" role=\"alert\">",
                  news.label, "</p>\n");
        deed->is_there = false;
    }
}

/* What concerns everybody at the station, such as an emergency response, and her unfinished forms.
 * The alert for a visitor who calls the desk also leads here. */
static void put_banners(const struct officer_page *page)
{
    json_t *overview = counter_ask_desk(page->turn, "overview", "", "");
    html_put(page->html, "<div id=\"banners\" data-live>");
    page_warnings(page->html, overview);
    page_calls(page->html, json_object_get(overview, "calls"), "");
    draft_put_list(page->html);
    html_put(page->html, "</div>");
    json_decref(overview);
}

/* An alarm is never kept for later, so the phone on duty is beside it. */
static void put_help(struct html *html, const char *station)
{
    const struct catalogue *catalogue = store_catalogue(html->store);
    html_put(html, "<div class=\"help\" id=\"help\" data-live>");
    if (catalogue != NULL && catalogue_find_emergency(catalogue, station) != NULL) {
        html_wrap(html,
                  "<a class=\"btn\" href=\"" COUNTER_ROOT COUNTER_LEDGER "/alarm?station=", station,
                  "\">");
        html_icon(html, "whistle");
        html_wrap(html, "", text_get(html->lang, MSG_PHONE_RAISE), "</a>");
    }
    if (catalogue != NULL) {
        phone_put_call(html, on_duty_phone(catalogue, station, html->now),
                       text_get(html->lang, MSG_PHONE_CALL_DESK), false);
    }
    html_wrap(html,
              "</div><p class=\"centre\"><a class=\"btn plain\" href=\"" COUNTER_ROOT "?desk\">",
              text_get(html->lang, MSG_PHONE_TO_DESK), "</a></p>\n");
}

enum counter_next phone_show_today(struct turn *turn)
{
    const struct env *env = turn->counter->env;
    unsigned char nonce[NONCE_BYTES];
    struct html html;
    struct officer_page page = {.turn = turn, .html = &html, .reader = request_rows_begin(turn)};
    env->random(env->ctx, nonce, sizeof nonce);
    hex_encode(nonce, sizeof nonce, page.nonce);
    struct officer_day day = officer_day_read(&page.reader);
    frame_begin(turn, &html, NULL, "column officer");
    const char *station = put_head(&page);
    html_put(&html, "<div class=\"stack\">\n");
    put_news(&page);
    put_banners(&page);
    put_jobs(&page, &day.lists[OFFICER_TODAY]);
    put_list(&page, &day.lists[OFFICER_WAITING], true);
    phone_put_round(&html, &page.reader, ROUND_MAX, page.nonce);
    put_list(&page, &day.lists[OFFICER_LATER], false);
    put_help(&html, station);
    html_put(&html, "</div>\n");
    request_rows_record(turn, &page.reader, "today");
    return frame_end(turn, &html);
}
