/* The list of requests, with its tabs and filters. */
#include <string.h>

#include "base/str.h"
#include "core/domain/calendar.h"
#include "core/i18n/msg/administration.h"
#include "core/i18n/msg/content_keys.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/desk_work.h"
#include "core/i18n/msg/requests.h"
#include "core/i18n/msg/tables.h"
#include "core/i18n/msg/work_orders.h"
#include "core/staff/member.h"
#include "hub/html/moment_field.h"
#include "hub/web/frame.h"
#include "hub/web/front_desk/front_desk.h"
#include "hub/web/requests/choice.h"
#include "hub/web/requests/export_form.h"
#include "hub/web/requests/requests.h"
#include "hub/web/requests/rows.h"

constexpr int PAGE_ROWS = 40;
static_assert((int)PAGE_ROWS <= (int)ACCESS_SHOWN_MAX, "one reading records a whole page");

struct list_page {
    struct html *html;
    const struct request_reader *reader;
    const struct request_choice *choice;
    const struct request_list *list;
};

static const char *make_link(const struct list_page *page, const char *path, enum request_tab tab,
                             size_t number)
{
    struct arena *arena = page->html->arena;
    return arena_printf(arena, COUNTER_ROOT "%s%s", path,
                        request_choice_query(arena, page->choice, tab, number));
}

static const char *say_count(struct arena *arena, struct request_count count)
{
    return arena_printf(arena, "%zu%s", count.n - count.merged, count.is_more ? "+" : "");
}

static void put_head(const struct list_page *page)
{
    struct html *html = page->html;
    struct request_news news =
        request_list_count_since(page->reader, instant_of_day(day_of_instant(html->now), 0));
    struct web_button export = {
        html_say(html, MSG_REQUESTS_EXPORT), "doc", "little end export",
        .href = arena_printf(html->arena, "%s&export=1",
                             make_link(page, "/requests", page->choice->tab, 1))};
    html_write(
        html,
        "<div class=\"head\"><h1>%s</h1><p class=\"muted\" id=\"news\" data-live>%s</p><a href=\"" COUNTER_ROOT
        "/my_month\">%s</a>%s</div>\n",
        html_say(html, MSG_WEB_NAV_REQUESTS),
        html_say(html, MSG_REQUESTS_NEWS, news.filed, news.done),
        html_say(html, MSG_MY_MONTH_TITLE), markup_button(html, export));
    if (page->choice->lacks_older) {
        html_notice(html, "warn", html_say(html, MSG_FIND_LACKS_OLDER));
    }
    if (page->choice->is_wrong) {
        html_outcome(html, "warn", html_say(html, MSG_REQUESTS_BAD_FILTER));
        html_outcome(html, "bad", page->choice->day_problem);
    }
}

static void put_tabs(const struct list_page *page)
{
    struct html *html = page->html;
    html_write(html, "<nav class=\"tabs\" id=\"views\" data-live aria-label=\"%s\">",
               html_say(html, MSG_COUNTER_VIEWS));
    for (enum request_tab tab = 0; tab < REQUEST_TAB_COUNT; tab++) {
        struct request_count count = page->list->counts[tab];
        const char *number = say_count(html->arena, count);
        struct markup badge = MARKUP("");
        if (tab == REQUEST_TAB_BACK && count.n == 0 && tab != page->choice->tab) {
            continue;
        }
        if (count.n > 0 &&
            (tab == REQUEST_TAB_WAITING || tab == REQUEST_TAB_BACK || tab == REQUEST_TAB_OVERDUE)) {
            badge = html_format(html, " <span class=\"tag %s\">%s</span>",
                                tab == REQUEST_TAB_OVERDUE ? "red" : "yellow", number);
        } else if (tab < REQUEST_TAB_SETTLED || page->choice->is_filtered) {
            badge = html_format(html, " <span class=\"tag\">%s</span>", number);
        }
        html_write(
            html, "<a href=\"%s\"%a>%s%s</a>", make_link(page, "/requests", tab, 1),
            html_attribute(html, "aria-current", tab == page->choice->tab ? "true" : nullptr),
            html_say_word(html, "requests_tab", request_tab_word(tab)), badge);
    }
    html_write(html, "</nav>\n");
}

/* ---- filters ---- */

struct select {
    struct html *html;
    const char *chosen;
    bool has_chosen;
};

static void offer(struct select *select, const char *id, const char *name)
{
    bool is_chosen = str_equal(id, select->chosen);
    html_option(select->html, id, name, is_chosen);
    select->has_chosen = select->has_chosen || is_chosen;
}

static struct select begin_select(struct html *html, const char *name, enum msg label, enum msg any,
                                  const char *chosen)
{
    struct select select = {html, chosen, false};
    html_write(html, "<select name=\"%s\"%a aria-label=\"%s\">", name,
               html_attribute(html, "class", chosen[0] != '\0' ? "set" : nullptr),
               html_say(html, label));
    offer(&select, "", text_get(html->lang, any));
    return select;
}

/* Ends a filter's drop-down list. If the chosen value is no longer in the content, it is added as
 * "other", so that the active filter stays visible. */
static void end_select(struct select *select)
{
    if (!select->has_chosen) {
        offer(select, select->chosen, html_say(select->html, MSG_KEY_WORD_KIND_OTHER));
    }
    html_write(select->html, "</select>");
}

static void put_stations(const struct list_page *page)
{
    const struct catalogue *catalogue = store_catalogue(page->reader->store);
    const char *chosen = page->choice->filter.station;
    size_t n = catalogue != nullptr ? catalogue->stations_len : 0;
    if (page->reader->member->station[0] != '\0' || (n < 2 && chosen[0] == '\0')) {
        return;
    }
    struct select select =
        begin_select(page->html, "station", MSG_ADMIN_STATION, MSG_ADMIN_ALL_STATIONS, chosen);
    for (size_t i = 0; i < n; i++) {
        offer(&select, catalogue->stations[i].id,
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
    for (size_t i = 0; catalogue != nullptr && i < catalogue->grids_len; i++) {
        if (station[0] == '\0' || catalogue_is_for(catalogue->grids[i].station, station)) {
            offer(&select, catalogue->grids[i].id,
                  text_in(catalogue->grids[i].name, page->html->lang));
        }
    }
    end_select(&select);
}

static void put_kinds(const struct list_page *page)
{
    const struct request_kind **kinds = nullptr;
    struct select select = begin_select(page->html, "kind", MSG_REQUESTS_KIND,
                                        MSG_REQUESTS_ANY_KIND, page->choice->filter.kind);
    for (size_t i = 0, n = request_list_kinds(page->reader, &kinds); i < n; i++) {
        bool is_note =
            kinds[i] == catalogue_find_jot(store_catalogue(page->reader->store), kinds[i]->station);
        offer(&select, kinds[i]->id,
              is_note ? text_get(page->html->lang, MSG_NOTED_CALL_KIND)
                      : text_in(kinds[i]->shown, page->html->lang));
    }
    end_select(&select);
}

/* Writes the filter by handler. Colleagues who have left are listed too, because they have
 * completed requests. */
static void put_handlers(const struct list_page *page)
{
    struct html *html = page->html;
    const char *station = page->reader->member->station;
    size_t room = member_list(html->store, station, nullptr, 0);
    struct member *all = arena_array(html->arena, room + 1, sizeof *all);
    size_t n = member_list(html->store, station, all, room);
    struct select select = begin_select(html, "who", MSG_REQUESTS_HANDLER, MSG_REQUESTS_ANY_HANDLER,
                                        page->choice->filter.handler);
    for (size_t i = 0; i < n && i < room; i++) {
        offer(&select, all[i].id,
              all[i].is_active ? all[i].name : html_say(html, MSG_REQUESTS_HAS_LEFT, all[i].name));
    }
    end_select(&select);
}

static void put_sources(const struct list_page *page)
{
    struct select select = begin_select(page->html, "source", MSG_WORK_ORDER_FROM,
                                        MSG_WORK_ORDER_ANY, page->choice->filter.source);
    for (size_t i = 0; i < WORK_ORDER_SOURCES; i++) {
        offer(&select, work_order_sources[i],
              work_order_say_source(page->html->lang, work_order_sources[i]));
    }
    end_select(&select);
}

static void put_dates(const struct list_page *page)
{
    struct html *html = page->html;
    const struct request_choice *choice = page->choice;
    struct select select =
        begin_select(html, "date", MSG_REQUESTS_DATE, MSG_REQUESTS_ANY_DATE, choice->date);
    for (const char *const *date = request_choice_dates; *date != nullptr; date++) {
        offer(&select, *date, text_word(html->lang, "requests_date", *date));
    }
    end_select(&select);
    html_write(html,
               "<span class=\"days line%s\">"
               "<label>%s <input name=\"from\" value=\"%s\"%a></label>"
               "<label>%s <input name=\"to\" value=\"%s\"%a></label></span>",
               str_equal(choice->date, "own") ? "" : " unchosen", html_say(html, MSG_REQUESTS_FROM),
               choice->from, html_moment(html, MOMENT_DAY), html_say(html, MSG_REQUESTS_TO),
               choice->to, html_moment(html, MOMENT_DAY));
}

static enum msg find_order(enum request_tab tab)
{
    if (tab < REQUEST_TAB_UNCONFIRMED) {
        return MSG_REQUESTS_ORDER_OPEN;
    }
    if (tab == REQUEST_TAB_CALL) {
        return MSG_REQUESTS_ORDER_CALL;
    }
    if (tab == REQUEST_TAB_ALL) {
        return MSG_REQUESTS_ORDER_ALL;
    }
    return MSG_REQUESTS_ORDER_SETTLED;
}

static void put_words(const struct list_page *page)
{
    struct html *html = page->html;
    struct request_choice without = *page->choice;
    without.encrypted = "";
    const char *href = arena_printf(html->arena, COUNTER_ROOT "/requests%s",
                                    request_choice_query(html->arena, &without, without.tab, 1));
    struct markup label = html_format(html, "<span>%s</span><span class=\"unseen\"> %s</span>%s",
                                      html_say(html, MSG_FIND_CONTAINS, without.words),
                                      html_say(html, MSG_FIND_REMOVE), markup_icon(html, "close"));
    html_hidden(html, "q", page->choice->encrypted);
    html_button(html,
                (struct web_button){.classes = "little set",
                                    .href = href,
                                    .after = label,
                                    .more = html_attribute(html, "data-sought", without.words)});
}

static void put_filters(const struct list_page *page)
{
    struct html *html = page->html;
    enum request_tab tab = page->choice->tab;
    html_write(html,
               "<form class=\"filters%s\" action=\"" COUNTER_ROOT
               "/requests\" autocomplete=\"off\">",
               page->choice->is_filtered ? "" : " unset");
    html_hidden(html, "view", request_tab_word(tab));
    if (page->choice->words[0] != '\0') {
        put_words(page);
    }
    put_stations(page);
    put_grids(page);
    put_kinds(page);
    put_handlers(page);
    put_sources(page);
    put_dates(page);
    html_button(html,
                (struct web_button){html_say(html, MSG_REQUESTS_FILTER), .classes = "little"});
    if (page->choice->is_filtered) {
        html_write(html, "<a href=\"" COUNTER_ROOT "/requests?view=%s\">%s</a>",
                   request_tab_word(tab), html_say(html, MSG_REQUESTS_CLEAR));
    }
    struct request_count count = page->list->counts[tab];
    html_write(html, "<p class=\"small end\" id=\"found\" data-live>%s%s</p></form>\n",
               html_say(html, find_order(tab), say_count(html->arena, count)),
               html_some(html, " · %s",
                         count.merged > 0 ? html_say(html, MSG_GROUP_WORK_NOT_COUNTED, count.merged)
                                          : nullptr));
}

/* ---- the table ---- */

static bool is_of_settled(enum request_tab tab)
{
    return tab >= REQUEST_TAB_UNCONFIRMED;
}

static const char *choose_column_classes(enum msg head)
{
    if (head == MSG_REQUESTS_DUE) {
        return "right";
    }
    if (head == MSG_REQUESTS_KIND) {
        return "kind";
    }
    return nullptr;
}

static void put_table_head(struct html *html, enum request_tab tab)
{
    static const enum msg of_open[] = {
        MSG_REQUESTS_HOW_URGENT, MSG_REQUESTS_WHAT, MSG_REQUESTS_KIND,
        MSG_REQUESTS_WHERE,      MSG_COUNTER_GRID,  MSG_COUNTER_OWNER,
        MSG_NOTED_CALL_ARRIVED,  MSG_REQUESTS_DUE,  MSG_COUNT};
    static const enum msg of_settled[] = {
        MSG_REQUESTS_WHAT, MSG_REQUESTS_KIND,    MSG_REQUESTS_WHERE,
        MSG_COUNTER_GRID,  MSG_REQUESTS_HANDLER, MSG_REQUESTS_SETTLED,
        MSG_REQUESTS_KEPT, MSG_REQUESTS_ENDING,  MSG_COUNT};
    size_t mark = html_mark(html);
    for (const enum msg *head = is_of_settled(tab) ? of_settled : of_open; *head != MSG_COUNT;
         head++) {
        const char *classes = choose_column_classes(*head);
        enum msg label =
            *head == MSG_REQUESTS_KEPT && tab == REQUEST_TAB_ALL ? MSG_REQUESTS_LIMIT : *head;
        html_write(html, "%s", markup_column(html, classes, html_say(html, label)));
    }
    const char *caption = html_say_word(html, "requests_tab", request_tab_word(tab));
    html_table_begin(html, (struct web_table){"stacks", caption, .cells = html_cut(html, mark)});
}

/* Returns a table cell. An empty one gets the class `none`, which a phone hides. */
static struct markup format_cell(struct html *html, const char *classes, const char *text)
{
    return text[0] != '\0' ? html_format(html, "<td class=\"%s\">%s</td>", classes, text)
                           : html_format(html, "<td class=\"%s none\">—</td>", classes);
}

/* Returns the row's last cell: the resident's rating or, until there is one, how the request
 * ended. */
static struct markup format_ending(struct html *html, const struct request_summary *summary)
{
    if (summary->rating != 0) {
        return request_row_format_rating(html, summary);
    }
    return html_format(html, "<span class=\"%s\">%s</span>",
                       summary->status.state == REQUEST_FILED ? "tag yellow" : "small",
                       request_say(html->lang, &summary->status, TOLD_STAFF));
}

static void put_row(struct html *html, enum request_tab tab, const struct request_summary *summary)
{
    struct markup urgency = request_row_format_urgency(html, summary);
    struct markup link = request_row_format_link(html, summary);
    struct markup due = request_row_format_due(html, summary);
    /* A location that the resident typed may include a door number, so the list shows it only to
     * staff who work on the request. */
    bool is_hidden =
        summary->where[0] == '\0' && summary->is_place_typed && summary->main_move == OP_TAKE;
    struct markup where =
        is_hidden ? format_cell(html, "small", html_say(html, MSG_TYPED_PLACE_AFTER_TAKING))
                  : format_cell(html, "where", summary->where);
    struct markup about =
        html_format(html, "%s%s%s", format_cell(html, "small kind", summary->kind), where,
                    format_cell(html, "small", summary->grid));
    if (!is_of_settled(tab)) {
        html_write(
            html,
            "<tr><td>%s</td><th scope=\"row\">%s</th>%s<td>%s</td>"
            "<td class=\"arrived\" data-label=\"%s\">%s</td><td class=\"right\">%s</td></tr>\n",
            urgency, link, about, request_row_format_handler(html, summary),
            html_say(html, MSG_NOTED_CALL_ARRIVED), request_row_say_time(html, summary->filed_at),
            due);
        return;
    }
    bool is_marked = request_is_open(summary->status.state) && summary->urgency != URGENCY_USUAL;
    const char *day = !request_is_open(summary->status.state)
                          ? request_row_say_day(html, summary->closed_at)
                          : "";
    html_write(html, "<tr><th scope=\"row\">%s%s</th>%s%s%s<td>%s</td><td>%s</td></tr>\n", link,
               is_marked ? html_format(html, " %s", urgency) : MARKUP(""), about,
               format_cell(html, "", summary->handler), format_cell(html, "whole", day), due,
               format_ending(html, summary));
}

static void put_turn(const struct list_page *page, enum msg label, const char *rel, size_t number)
{
    struct html *html = page->html;
    const char *href = make_link(page, "/requests", page->choice->tab, number);
    html_button(html, (struct web_button){html_say(html, label), .classes = "little", .href = href,
                                          .more = html_attribute(html, "rel", rel)});
}

static void put_paging(const struct list_page *page)
{
    struct html *html = page->html;
    const struct request_choice *choice = page->choice;
    if (choice->page == 1 && !page->list->has_next) {
        return;
    }
    html_write(html, "<footer>");
    if (choice->page > 1) {
        put_turn(page, MSG_REQUESTS_PREVIOUS, "prev", choice->page - 1);
    }
    html_write(html, "<span class=\"small\">%s</span>",
               html_say(html, MSG_REQUESTS_PAGE, choice->page));
    if (page->list->has_next && choice->page < REQUEST_CHOICE_PAGE_MAX) {
        put_turn(page, MSG_REQUESTS_NEXT, "next", choice->page + 1);
    } else if (page->list->has_next) {
        html_write(html, "<span>%s</span>", html_say(html, MSG_REQUESTS_NARROW));
    }
    html_write(html, "</footer>");
}

static enum msg explain_empty_list(const struct request_choice *choice)
{
    if (choice->is_filtered) {
        return MSG_REQUESTS_NONE_FOUND;
    }
    if (choice->tab == REQUEST_TAB_OPEN && choice->page == 1) {
        return MSG_COUNTER_NONE;
    }
    return MSG_COUNTER_NONE_HERE;
}

static void put_results(const struct list_page *page)
{
    struct html *html = page->html;
    const struct request_choice *choice = page->choice;
    html_write(html, "<div id=\"results\" data-live>");
    if (page->list->n == 0) {
        enum msg why = explain_empty_list(choice);
        html_write(html, "<p class=\"nothing muted\">%s</p>", html_say(html, why));
    } else {
        put_table_head(html, choice->tab);
        request_summary_rehearse(page->reader, page->list->tickets, page->list->n);
        for (size_t i = 0; i < page->list->n; i++) {
            struct request_summary summary;
            if (request_summary_read(page->reader, page->list->tickets[i], &summary)) {
                put_row(html, choice->tab, &summary);
            }
        }
        html_table_end(html);
    }
    put_paging(page);
    html_write(html, "</div>\n");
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
    frame_begin(turn, &html, nullptr, "requests");
    put_head(&page);
    page_outcome(&html, turn->session, nullptr);
    if (turn_query(turn, "export") != nullptr) {
        export_form_put(turn, &html, &choice);
    }
    html_write(&html, "<div class=\"card\">\n");
    put_tabs(&page);
    put_filters(&page);
    put_results(&page);
    html_write(&html, "</div>\n");
    /* Log every row of a search by name or phone number, because being found reveals something even
     * if the row shows neither. */
    for (size_t i = 0; choice.filter.tickets != nullptr && i < list.n; i++) {
        if (strstr(reader.shown->ids, list.tickets[i]) == nullptr) {
            access_add_shown(reader.shown, list.tickets[i]);
        }
    }
    request_rows_record(turn, &reader, "requests");
    return frame_end(turn, &html);
}
