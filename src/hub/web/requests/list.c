/* The list of requests, with its tabs and filters. */
#include <string.h>

#include "base/str.h"
#include "core/domain/calendar.h"
#include "core/staff/member.h"
#include "hub/web/frame.h"
#include "hub/web/requests/choice.h"
#include "hub/web/requests/requests.h"
#include "hub/web/requests/rows.h"

enum { PAGE_ROWS = 40 };
_Static_assert((int)PAGE_ROWS <= (int)ACCESS_SHOWN_MAX, "one reading records a whole page");

struct list_page {
    struct html *html;
    const struct request_reader *reader;
    const struct request_choice *choice;
    const struct request_list *list;
};

static void begin_link(const struct list_page *page, const char *classes, const char *path,
                       enum request_tab tab, size_t number)
{
    buf_printf(&page->html->out, "<a class=\"%s\" href=\"" COUNTER_ROOT "%s", classes, path);
    html_text(page->html, request_choice_query(page->html->arena, page->choice, tab, number));
    html_put(page->html, "\"");
}

static const char *say_count(struct arena *arena, struct request_count count)
{
    return arena_printf(arena, "%zu%s", count.n, count.is_more ? "+" : "");
}

static void put_head(const struct list_page *page)
{
    struct html *html = page->html;
    struct request_news news =
        request_list_count_since(page->reader, instant_of_day(day_of_instant(html->now), 0));
    html_wrap(html, "<div class=\"head\"><h1>", text_get(html->lang, MSG_WEB_NAV_REQUESTS),
              "</h1>");
    html_wrap(html, "<p class=\"muted\" id=\"news\" data-live>",
              text_fmt(html->arena, html->lang, MSG_REQUESTS_NEWS,
                       text_number(html->arena, news.filed), text_number(html->arena, news.done)),
              "</p>");
    begin_link(page, "btn little end export", "/requests.xlsx", page->choice->tab, 1);
    html_put(html, ">");
    html_icon(html, "doc");
    html_wrap(html, "", text_get(html->lang, MSG_REQUESTS_EXPORT), "</a></div>\n");
    if (page->choice->lacks_older) {
        html_wrap(html, "<p class=\"notice warn\">", text_get(html->lang, MSG_FIND_LACKS_OLDER),
                  "</p>\n");
    }
    if (page->choice->is_wrong) {
        html_wrap(html, "<p class=\"notice warn\" role=\"alert\">",
                  text_get(html->lang, MSG_REQUESTS_BAD_FILTER), "</p>\n");
    }
}

static void put_tabs(const struct list_page *page)
{
    struct html *html = page->html;
    html_wrap(html, "<nav class=\"tabs\" id=\"views\" data-live aria-label=\"",
              text_get(html->lang, MSG_COUNTER_VIEWS), "\">");
    for (enum request_tab tab = 0; tab < REQUEST_TAB_COUNT; tab++) {
        struct request_count count = page->list->counts[tab];
        const char *number = say_count(html->arena, count);
        begin_link(page, "", "/requests", tab, 1);
        html_put(html, tab == page->choice->tab ? " aria-current=\"true\">" : ">");
        html_word(html, "requests_tab", request_tab_word(tab));
        if (count.n > 0 && (tab == REQUEST_TAB_WAITING || tab == REQUEST_TAB_OVERDUE)) {
            html_wrap(html,
                      tab == REQUEST_TAB_WAITING ? " <span class=\"tag yellow\">"
                                                 : " <span class=\"tag red\">",
                      number, "</span>");
        } else if (tab < REQUEST_TAB_SETTLED || page->choice->is_filtered) {
            html_wrap(html, " <small>", number, "</small>");
        }
        html_put(html, "</a>");
    }
    html_put(html, "</nav>\n");
}

/* ---- filters ---- */

struct select {
    struct html *html;
    const char *chosen;
    bool has_chosen;
};

static void put_option(struct select *select, const char *id, const char *name)
{
    bool is_chosen = str_equal(id, select->chosen);
    html_put(select->html, "<option value=\"");
    html_text(select->html, id);
    html_wrap(select->html, is_chosen ? "\" selected>" : "\">", name, "</option>");
    select->has_chosen = select->has_chosen || is_chosen;
}

static struct select begin_select(struct html *html, const char *name, enum msg label, enum msg any,
                                  const char *chosen)
{
    struct select select = {html, chosen, false};
    buf_printf(&html->out, "<select name=\"%s\"%s", name,
               chosen[0] != '\0' ? " class=\"set\"" : "");
    html_wrap(html, " aria-label=\"", text_get(html->lang, label), "\">");
    put_option(&select, "", text_get(html->lang, any));
    return select;
}

/* A filter is shown while it is set, also if the content no longer has its value. */
static void end_select(struct select *select)
{
    if (!select->has_chosen) {
        put_option(select, select->chosen, select->chosen);
    }
    html_put(select->html, "</select>");
}

static void put_stations(const struct list_page *page)
{
    const struct catalogue *catalogue = store_catalogue(page->reader->store);
    const char *chosen = page->choice->filter.station;
    size_t n = catalogue != NULL ? catalogue->stations_len : 0;
    if (page->reader->member->station[0] != '\0' || (n < 2 && chosen[0] == '\0')) {
        return;
    }
    struct select select =
        begin_select(page->html, "station", MSG_ADMIN_STATION, MSG_ADMIN_ALL_STATIONS, chosen);
    for (size_t i = 0; i < n; i++) {
        put_option(&select, catalogue->stations[i].id,
                   text_in(catalogue->stations[i].name, page->html->lang));
    }
    end_select(&select);
}

static void put_grids(const struct list_page *page)
{
    const struct catalogue *catalogue = store_catalogue(page->reader->store);
    const char *station = page->reader->member->station;
    struct select select = begin_select(page->html, "grid", MSG_COUNTER_GRID, MSG_REQUESTS_ANY_GRID,
                                        page->choice->filter.grid);
    for (size_t i = 0; catalogue != NULL && i < catalogue->grids_len; i++) {
        if (station[0] == '\0' || catalogue_is_for(catalogue->grids[i].station, station)) {
            put_option(&select, catalogue->grids[i].id,
                       text_in(catalogue->grids[i].name, page->html->lang));
        }
    }
    end_select(&select);
}

static void put_kinds(const struct list_page *page)
{
    const struct request_kind **kinds = NULL;
    struct select select = begin_select(page->html, "kind", MSG_REQUESTS_KIND,
                                        MSG_REQUESTS_ANY_KIND, page->choice->filter.kind);
    for (size_t i = 0, n = request_list_kinds(page->reader, &kinds); i < n; i++) {
        put_option(&select, kinds[i]->id, text_in(kinds[i]->shown, page->html->lang));
    }
    end_select(&select);
}

/* Colleagues who have left are listed too, because they have settled requests. */
static void put_handlers(const struct list_page *page)
{
    struct html *html = page->html;
    const char *station = page->reader->member->station;
    size_t room = member_list(html->store, station, NULL, 0);
    struct member *all = arena_array(html->arena, room + 1, sizeof *all);
    size_t n = member_list(html->store, station, all, room);
    struct select select = begin_select(html, "who", MSG_REQUESTS_HANDLER, MSG_REQUESTS_ANY_HANDLER,
                                        page->choice->filter.handler);
    for (size_t i = 0; i < n && i < room; i++) {
        put_option(&select, all[i].id,
                   all[i].is_active
                       ? all[i].name
                       : text_fmt(html->arena, html->lang, MSG_REQUESTS_HAS_LEFT, all[i].name));
    }
    end_select(&select);
}

static void put_day(struct html *html, const char *name, enum msg label, const char *value)
{
    html_wrap(html, "<label>", text_get(html->lang, label), "");
    buf_printf(&html->out, " <input type=\"date\" name=\"%s\" value=\"", name);
    html_text(html, value);
    html_put(html, "\"></label>");
}

static void put_dates(const struct list_page *page)
{
    struct html *html = page->html;
    const struct request_choice *choice = page->choice;
    struct select select =
        begin_select(html, "date", MSG_REQUESTS_DATE, MSG_REQUESTS_ANY_DATE, choice->date);
    for (const char *const *date = request_choice_dates; *date != NULL; date++) {
        put_option(&select, *date, text_word(html->lang, "requests_date", *date));
    }
    end_select(&select);
    html_put(html, str_equal(choice->date, "own") ? "<span class=\"days line\">"
                                                  : "<span class=\"days line unchosen\">");
    put_day(html, "from", MSG_REQUESTS_FROM, choice->from);
    put_day(html, "to", MSG_REQUESTS_TO, choice->to);
    html_put(html, "</span>");
}

static enum msg find_order(enum request_tab tab)
{
    return tab < REQUEST_TAB_UNCONFIRMED ? MSG_REQUESTS_ORDER_OPEN
           : tab == REQUEST_TAB_CALL     ? MSG_REQUESTS_ORDER_CALL
           : tab == REQUEST_TAB_ALL      ? MSG_REQUESTS_ORDER_ALL
                                         : MSG_REQUESTS_ORDER_SETTLED;
}

static void put_words(const struct list_page *page)
{
    struct html *html = page->html;
    struct request_choice without = *page->choice;
    without.encrypted = "";
    html_hidden(html, "q", page->choice->encrypted);
    html_wrap(html, "<a class=\"btn little set\" data-sought=\"", page->choice->words, "\"");
    html_wrap(html, " href=\"" COUNTER_ROOT "/requests",
              request_choice_query(html->arena, &without, without.tab, 1), "\"><span>");
    html_msg_with(html, MSG_FIND_CONTAINS, page->choice->words);
    html_wrap(html, "</span><span class=\"unseen\"> ", text_get(html->lang, MSG_FIND_REMOVE),
              "</span>");
    html_icon(html, "close");
    html_put(html, "</a>");
}

static void put_filters(const struct list_page *page)
{
    struct html *html = page->html;
    enum request_tab tab = page->choice->tab;
    html_put(html,
             "<form class=\"filters\" action=\"" COUNTER_ROOT "/requests\" autocomplete=\"off\">");
    html_hidden(html, "view", request_tab_word(tab));
    if (page->choice->words[0] != '\0') {
        put_words(page);
    }
    put_stations(page);
    put_grids(page);
    put_kinds(page);
    put_handlers(page);
    put_dates(page);
    html_wrap(html, "<button class=\"btn little\">", text_get(html->lang, MSG_REQUESTS_FILTER),
              "</button>");
    if (page->choice->is_filtered) {
        buf_printf(&html->out, "<a href=\"" COUNTER_ROOT "/requests?view=%s\">",
                   request_tab_word(tab));
        html_wrap(html, "", text_get(html->lang, MSG_REQUESTS_CLEAR), "</a>");
    }
    html_put(html, "<p class=\"small end\" id=\"found\" data-live>");
    html_msg_with(html, find_order(tab), say_count(html->arena, page->list->counts[tab]));
    html_put(html, "</p></form>\n");
}

/* ---- the table ---- */

static bool is_of_settled(enum request_tab tab)
{
    return tab >= REQUEST_TAB_UNCONFIRMED;
}

static void put_table_head(struct html *html, enum request_tab tab)
{
    static const enum msg of_open[] = {
        MSG_REQUESTS_HOW_URGENT, MSG_REQUESTS_WHAT, MSG_REQUESTS_KIND, MSG_REQUESTS_WHERE,
        MSG_COUNTER_GRID,        MSG_COUNTER_OWNER, MSG_REQUESTS_DUE,  MSG_COUNT};
    static const enum msg of_settled[] = {
        MSG_REQUESTS_WHAT, MSG_REQUESTS_KIND,    MSG_REQUESTS_WHERE,
        MSG_COUNTER_GRID,  MSG_REQUESTS_HANDLER, MSG_REQUESTS_SETTLED,
        MSG_REQUESTS_KEPT, MSG_REQUESTS_ENDING,  MSG_COUNT};
    html_put(html, "<table class=\"table stacks\"><caption class=\"unseen\">");
    html_word(html, "requests_tab", request_tab_word(tab));
    html_put(html, "</caption><thead><tr>");
    for (const enum msg *head = is_of_settled(tab) ? of_settled : of_open; *head != MSG_COUNT;
         head++) {
        html_wrap(html,
                  *head == MSG_REQUESTS_DUE    ? "<th scope=\"col\" class=\"right\">"
                  : *head == MSG_REQUESTS_KIND ? "<th scope=\"col\" class=\"kind\">"
                                               : "<th scope=\"col\">",
                  text_get(html->lang, *head == MSG_REQUESTS_KEPT && tab == REQUEST_TAB_ALL
                                           ? MSG_REQUESTS_LIMIT
                                           : *head),
                  "</th>");
    }
    html_put(html, "</tr></thead><tbody>\n");
}

/* A phone leaves out the cells that have nothing to say. */
static void put_cell(struct html *html, const char *classes, const char *text)
{
    buf_printf(&html->out, "<td class=\"%s%s\">", classes, text[0] != '\0' ? "" : " none");
    html_text(html, text[0] != '\0' ? text : "—");
    html_put(html, "</td>");
}

static const char *say_day(const struct html *html, instant at)
{
    return at != 0 ? request_row_say_day(html, at) : "";
}

/* Until the resident has rated it, the last cell says how the request ended. */
static void put_ending(struct html *html, const struct request_summary *summary)
{
    html_put(html, "<td>");
    if (summary->rating != 0) {
        request_row_put_rating(html, summary);
    } else if (summary->state == REQUEST_FILED) {
        html_wrap(html, "<span class=\"tag yellow\">",
                  request_row_say_state(html->lang, summary->state), "</span>");
    } else {
        html_wrap(html, "<span class=\"small\">", request_row_say_state(html->lang, summary->state),
                  "</span>");
    }
    html_put(html, "</td>");
}

static void put_row(struct html *html, enum request_tab tab, const struct request_summary *summary)
{
    html_put(html, "<tr>");
    if (!is_of_settled(tab)) {
        html_put(html, "<td>");
        request_row_put_urgency(html, summary);
        html_put(html, "</td>");
    }
    html_put(html, "<th scope=\"row\">");
    request_row_put_link(html, summary);
    if (is_of_settled(tab) && summary->closed_at == 0 && summary->urgency != URGENCY_USUAL) {
        html_put(html, " ");
        request_row_put_urgency(html, summary);
    }
    html_put(html, "</th>");
    put_cell(html, "small kind", summary->kind);
    put_cell(html, "where", summary->where);
    put_cell(html, "small", summary->grid);
    if (is_of_settled(tab)) {
        put_cell(html, "", summary->handler);
        put_cell(html, "whole", say_day(html, summary->closed_at));
    } else {
        html_put(html, "<td>");
        request_row_put_handler(html, summary);
        html_put(html, "</td>");
    }
    html_put(html, is_of_settled(tab) ? "<td>" : "<td class=\"right\">");
    request_row_put_due(html, summary);
    html_put(html, "</td>");
    if (is_of_settled(tab)) {
        put_ending(html, summary);
    }
    html_put(html, "</tr>\n");
}

static void put_paging(const struct list_page *page)
{
    struct html *html = page->html;
    const struct request_choice *choice = page->choice;
    if (choice->page == 1 && !page->list->has_next) {
        return;
    }
    html_put(html, "<footer>");
    if (choice->page > 1) {
        begin_link(page, "btn little", "/requests", choice->tab, choice->page - 1);
        html_wrap(html, " rel=\"prev\">", text_get(html->lang, MSG_REQUESTS_PREVIOUS), "</a>");
    }
    html_put(html, "<span class=\"small\">");
    html_msg_with(html, MSG_REQUESTS_PAGE, text_number(html->arena, (int64_t)choice->page));
    html_put(html, "</span>");
    if (page->list->has_next && choice->page < REQUEST_CHOICE_PAGE_MAX) {
        begin_link(page, "btn little", "/requests", choice->tab, choice->page + 1);
        html_wrap(html, " rel=\"next\">", text_get(html->lang, MSG_REQUESTS_NEXT), "</a>");
    } else if (page->list->has_next) {
        html_wrap(html, "<span>", text_get(html->lang, MSG_REQUESTS_NARROW), "</span>");
    }
    html_put(html, "</footer>");
}

static void put_results(const struct list_page *page)
{
    struct html *html = page->html;
    const struct request_choice *choice = page->choice;
    html_put(html, "<div id=\"results\" data-live>");
    if (page->list->n == 0) {
        enum msg why = choice->is_filtered ? MSG_REQUESTS_NONE_FOUND
                       : choice->tab == REQUEST_TAB_OPEN && choice->page == 1
                           ? MSG_COUNTER_NONE
                           : MSG_COUNTER_NONE_HERE;
        html_wrap(html, "<p class=\"nothing muted\">", text_get(html->lang, why), "</p>");
    } else {
        put_table_head(html, choice->tab);
        for (size_t i = 0; i < page->list->n; i++) {
            struct request_summary summary;
            if (request_summary_read(page->reader, page->list->tickets[i], &summary)) {
                put_row(html, choice->tab, &summary);
            }
        }
        html_put(html, "</tbody></table>");
    }
    put_paging(page);
    html_put(html, "</div>\n");
}

enum counter_next requests_show_list(struct turn *turn)
{
    struct html html;
    struct request_reader reader = request_rows_begin(turn);
    struct request_choice choice = request_choice_read(turn, reader.now);
    struct request_list list = request_list_find(&reader, &choice.filter, choice.tab,
                                                 (choice.page - 1) * PAGE_ROWS, PAGE_ROWS);
    struct list_page page = {&html, &reader, &choice, &list};
    turn->query = request_choice_query(turn->arena, &choice, choice.tab, choice.page);
    frame_begin(turn, &html, NULL, "requests");
    put_head(&page);
    page_outcome(&html, turn->session, NULL);
    html_put(&html, "<div class=\"card\">\n");
    put_tabs(&page);
    put_filters(&page);
    put_results(&page);
    html_put(&html, "</div>\n");
    /* Being found by a name or phone number says something even of a row that shows neither. */
    for (size_t i = 0; choice.filter.tickets != NULL && i < list.n; i++) {
        if (strstr(reader.shown->ids, list.tickets[i]) == NULL) {
            access_add_shown(reader.shown, list.tickets[i]);
        }
    }
    request_rows_record(turn, &reader, "requests");
    return frame_end(turn, &html);
}
