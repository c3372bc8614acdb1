/* 我这个月: what a member has worked on, as a page and as a spreadsheet. The query may have:
 *
 *   back   how many months before this one
 *   who    another member, for a manager */
#include "base/str.h"
#include "core/domain/calendar.h"
#include "core/domain/number.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/requests.h"
#include "core/staff/member.h"
#include "hub/web/frame.h"
#include "hub/web/ledger/ledger_private.h"
#include "hub/web/requests/requests.h"
#include "hub/web/requests/rows.h"
#include "hub/web/requests/sheet.h"
#include "service/staff_api/requests/own_work.h"

constexpr int BAD_REQUEST = 400;
constexpr int FORBIDDEN = 403;
constexpr int BACK_MAX = 12;
constexpr int TOTALS = 6;

struct month_page {
    struct turn *turn;
    struct request_reader reader;
    struct member worker;
    int64_t back;
    const char *month;
    instant from, until;
    struct own_work work;
};

struct total {
    enum msg label;
    int64_t n;
};

static bool begin(struct turn *turn, struct month_page *page)
{
    const char *who = turn_query(turn, "who"), *back = turn_query(turn, "back");
    *page = (struct month_page){
        .turn = turn, .reader = request_rows_begin(turn), .worker = turn->member};
    if (back != nullptr && !str_to_int(back, 0, BACK_MAX, &page->back)) {
        counter_refuse(turn, BAD_REQUEST, MSG_COUNTER_BAD_ADDRESS);
        return false;
    }
    if (who != nullptr && !(member_find(turn->store, who, &page->worker) &&
                            own_work_may_read(&turn->member, &page->worker))) {
        counter_refuse(turn, FORBIDDEN, MSG_MY_MONTH_PRIVATE);
        return false;
    }
    struct months month = months_around(day_of_instant(page->reader.now), A_MONTH);
    for (int64_t i = 0; i < page->back; i++) {
        month = months_around(month.first - 1, A_MONTH);
    }
    struct date date = date_of_day(month.first);
    page->month =
        text_fmt(turn->arena, turn->lang, MSG_MY_MONTH_MONTH,
                 arena_printf(turn->arena, "%d", date.year), text_number(turn->arena, date.month));
    page->from = instant_of_day(month.first, 0);
    page->until = instant_of_day(month.last + 1, 0);
    return true;
}

static const char *make_query(const struct month_page *page, int64_t back)
{
    return html_address(page->turn->arena, "?who=%s&back=%d", page->worker.id, back);
}

static void list_totals(const struct own_work *work, struct total out[TOTALS])
{
    out[0] = (struct total){MSG_MY_MONTH_HANDLED, work->handled};
    out[1] = (struct total){MSG_MY_MONTH_DID_DONE, work->counts[OWN_DONE]};
    out[2] = (struct total){MSG_MY_MONTH_UNHAPPY, work->unhappy};
    out[3] = (struct total){MSG_MY_MONTH_NOTED, work->counts[OWN_NOTED] + work->counts[OWN_FOUND]};
    out[4] = (struct total){MSG_MY_MONTH_DID_PASSED, work->counts[OWN_PASSED]};
    out[5] = (struct total){MSG_MY_MONTH_VISITS, work->visits};
}

static const char *show_number(struct arena *arena, const char *ticket)
{
    char *number = arena_alloc(arena, NUMBER_SHOWN_SIZE);
    number_show(ticket, number);
    return number;
}

/* ---- the page ---- */

static void put_colleagues(const struct month_page *page, struct html *html)
{
    const struct member *reader = &page->turn->member;
    size_t room = member_list(html->store, reader->station, nullptr, 0);
    struct member *all = arena_array(html->arena, room + 1, sizeof *all);
    size_t n = member_list(html->store, reader->station, all, room);
    html_write(html,
               "<form class=\"line\" action=\"" COUNTER_ROOT
               "/my_month\"><select name=\"who\" aria-label=\"%s\">",
               html_say(html, MSG_MY_MONTH_WHOSE));
    for (size_t i = 0; i < n && i < room; i++) {
        if (own_work_may_read(reader, &all[i])) {
            html_option(html, all[i].id, all[i].name, str_equal(all[i].id, page->worker.id));
        }
    }
    html_write(html, "</select>");
    html_hidden(html, "back", text_number(html->arena, page->back));
    html_submit(html, html_say(html, MSG_MY_MONTH_SHOW), "little");
}

static void put_link(const struct month_page *page, struct html *html, enum msg label,
                     const char *path, int64_t back)
{
    html_button(html, (struct web_button){html_say(html, label),
                                          label == MSG_REQUESTS_EXPORT ? "doc" : nullptr,
                                          label == MSG_REQUESTS_EXPORT ? "primary" : "little",
                                          .href = arena_printf(html->arena, COUNTER_ROOT "%s%s",
                                                               path, make_query(page, back))});
}

static void put_head(const struct month_page *page, struct html *html, const char *title)
{
    html_write(html,
               "<div class=\"head\"><h1>%s</h1><p class=\"muted\">%s</p><div class=\"line end\">",
               title, page->month);
    if (page->turn->member.role == MEMBER_HEAD) {
        put_colleagues(page, html);
    }
    if (page->back < BACK_MAX) {
        put_link(page, html, MSG_MY_MONTH_EARLIER, "/my_month", page->back + 1);
    }
    if (page->back > 0) {
        put_link(page, html, MSG_MY_MONTH_LATER, "/my_month", page->back - 1);
    }
    put_link(page, html, MSG_REQUESTS_EXPORT, "/my_month.xlsx", page->back);
    html_write(html, "</div></div>\n");
}

static void put_row(const struct month_page *page, struct html *html, const struct own_row *row)
{
    struct request_summary summary;
    const char *day = request_row_say_day(html, row->at),
               *did = own_work_say(row->actions, html->lang, html->arena);
    if (!row->is_readable || !request_summary_read(&page->reader, row->ticket, &summary)) {
        html_write(
            html,
            "<li><small class=\"lead\">%s</small><span class=\"grow\">%s<small>%s</small></span><small class=\"trail\">%s</small></li>\n",
            day, show_number(html->arena, row->ticket), did, html_say(html, MSG_MY_MONTH_WITHHELD));
        return;
    }
    html_write(
        html,
        "<li><small class=\"lead\">%s</small><span class=\"grow\">%s<small>%s%s</small></span><span class=\"trail\">%s</span></li>\n",
        day, request_row_format_link(html, &summary), html_some(html, "%s · ", summary.where), did,
        summary.rating != 0
            ? request_row_format_rating(html, &summary)
            : html_format(html, "%s", request_say(html->lang, &summary.status, TOLD_STAFF)));
}

static void put_rows(const struct month_page *page, struct html *html)
{
    const struct own_work *work = &page->work;
    size_t n =
        /* Show no more rows than one access log entry can name. */
        work->n < ACCESS_SHOWN_MAX ? work->n : ACCESS_SHOWN_MAX;
    const char **tickets = (const char **)arena_array(html->arena, n + 1, sizeof *tickets);
    for (size_t i = 0; i < n; i++) {
        tickets[i] = work->rows[i].ticket;
    }
    request_summary_rehearse(&page->reader, tickets, n);
    html_write(html, "<div class=\"card\">%s<ul class=\"rows wraps\">\n",
               html_some(html, "<p class=\"body muted\">%s</p>",
                         work->handled == 0 ? html_say(html, MSG_MY_MONTH_NONE) : nullptr));
    for (size_t i = 0; i < n; i++) {
        put_row(page, html, &work->rows[i]);
    }
    html_write(html, "</ul><footer class=\"small\">%s%s<span>%s</span></footer></div>\n",
               html_some(html, "<span>%s</span>",
                         n < work->n ? html_say(html, MSG_MY_MONTH_MORE, n) : nullptr),
               html_some(html, "<span>%s</span>",
                         work->discreet > 0 ? html_say(html, MSG_MY_MONTH_DISCREET, work->discreet)
                                            : nullptr),
               html_say(html, MSG_MY_MONTH_PRIVATE));
}

enum counter_next requests_show_month(struct turn *turn)
{
    struct month_page page;
    struct html html;
    struct total totals[TOTALS];
    if (!begin(turn, &page)) {
        return COUNTER_ANSWERS;
    }
    page.work = own_work_read(&page.reader, page.worker.id, page.from, page.until);
    const char *title = str_equal(page.worker.id, turn->member.id) && page.back == 0
                            ? text_get(turn->lang, MSG_MY_MONTH_TITLE)
                            : text_fmt(turn->arena, turn->lang, MSG_MY_MONTH_OF, page.worker.name);
    turn->query = make_query(&page, page.back);
    frame_begin(turn, &html, title, "my-month");
    put_head(&page, &html, title);
    html_write(&html, "<div class=\"stack\"><div class=\"card\"><dl class=\"body totals\">");
    list_totals(&page.work, totals);
    for (size_t i = 0; i < TOTALS; i++) {
        html_write(&html, "<div>");
        html_fact_markup(&html, html_say(&html, totals[i].label),
                         html_format(&html, "%d", totals[i].n));
        html_write(&html, "</div>");
    }
    html_write(&html, "</dl></div>\n");
    put_rows(&page, &html);
    html_write(&html, "</div>\n");
    request_rows_record(turn, &page.reader, "my_month");
    return frame_end(turn, &html);
}

/* ---- the spreadsheet, which like the list's has no names, phone numbers or typed words ---- */

static void export_rows(const struct month_page *page, const char *title)
{
    static const struct request_column columns[] = {
        {MSG_COUNTER_NUMBER, 8}, {MSG_MY_MONTH_DAY, 9},  {MSG_MY_MONTH_DID, 12},
        {MSG_REQUESTS_WHAT, 16}, {MSG_REQUESTS_KIND, 8}, {MSG_REQUESTS_WHERE, 14},
        {MSG_REQUESTS_STATE, 7}, {MSG_REQUESTS_KEPT, 6}, {MSG_REQUESTS_RATING, 8}};
    const struct request_reader *reader = &page->reader;
    struct counter_job *job = page->turn->job;
    struct paper_table *table = request_sheet_begin(job, reader, title, page->month, columns,
                                                    sizeof columns / sizeof columns[0]);
    for (const struct own_row *row = page->work.rows; row < page->work.rows + page->work.n; row++) {
        struct request_summary summary;
        bool is_read = row->is_readable && request_summary_read(reader, row->ticket, &summary);
        const char *const texts[] = {
            show_number(reader->arena, row->ticket),
            request_sheet_say_time(reader->arena, row->at),
            own_work_say(row->actions, reader->lang, reader->arena),
            is_read ? summary.what : "",
            is_read ? summary.kind : "",
            is_read ? summary.where : "",
            is_read ? request_say(reader->lang, &summary.status, TOLD_STAFF) : "",
            is_read ? request_row_say_kept(reader->arena, reader->lang, &summary) : "",
            is_read ? request_row_say_rating(reader->arena, reader->lang, &summary) : ""};
        request_sheet_add_row(job, table, texts);
    }
}

static void export_totals(const struct month_page *page)
{
    static const struct request_column columns[] = {{MSG_MY_MONTH_TOTALS, 14},
                                                    {MSG_MY_MONTH_COUNT, 5}};
    const struct request_reader *reader = &page->reader;
    struct total totals[TOTALS + 1] = {[TOTALS] = {MSG_MY_MONTH_CONFIDENTIAL, page->work.discreet}};
    struct paper_table *table =
        request_sheet_begin(page->turn->job, reader, text_get(reader->lang, MSG_MY_MONTH_TOTALS),
                            page->month, columns, 2);
    list_totals(&page->work, totals);
    for (size_t i = 0; i <= TOTALS; i++) {
        const char *const texts[] = {text_get(reader->lang, totals[i].label),
                                     text_number(reader->arena, totals[i].n)};
        request_sheet_add_row(page->turn->job, table, texts);
    }
}

enum counter_next requests_export_month(struct turn *turn)
{
    struct month_page page;
    struct access access;
    if (!begin(turn, &page)) {
        return COUNTER_ANSWERS;
    }
    const char *path = arena_printf(turn->arena, "my_month.xlsx%s", make_query(&page, page.back));
    access_describe_reading(turn->member.id,
                            turn->member.station[0] != '\0' ? turn->member.station : "all", path,
                            page.reader.shown, &access);
    if (export_begin_recording(turn, &access,
                               arena_printf(turn->arena, COUNTER_ROOT "/%s", path))) {
        return COUNTER_CHANGES;
    }
    page.reader.keys = nullptr;
    page.work = own_work_read(&page.reader, page.worker.id, page.from, page.until);
    export_rows(&page, text_fmt(turn->arena, turn->lang, MSG_MY_MONTH_OF, page.worker.name));
    export_totals(&page);
    turn->job->format = FORMAT_XLSX;
    return COUNTER_WRITES;
}
