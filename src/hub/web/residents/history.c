/* A resident's care file, and their requests, bookings, loans and visits. */
#include "base/str.h"
#include "core/domain/phone.h"
#include "core/store/retired.h"
#include "features/lending/content.h"
#include "hub/web/requests/rows.h"
#include "hub/web/residents/parts.h"
#include "service/staff_api/resident_history.h"

/* Few enough that every ticket on a page fits into the record of the reading. */
enum { PAGE_ROWS = 20 };

static const struct {
    const char *word;
    enum msg label;
} tabs[HISTORY_KINDS + 1] = {[HISTORY_REQUEST] = {"requests", MSG_RESIDENT_REQUESTS},
                             [HISTORY_BOOKING] = {"bookings", MSG_RESIDENT_BOOKINGS},
                             [HISTORY_LOAN] = {"loans", MSG_RESIDENT_LOANS},
                             [HISTORY_VISIT] = {"visits", MSG_RESIDENT_VISITS},
                             [HISTORY_KINDS] = {"all", MSG_RESIDENT_ALL}};

struct view {
    size_t tab;
    int64_t page; /* from 1 */
};

static struct view find_view(const struct turn *turn)
{
    const char *tab = turn_query(turn, "show"), *page = turn_query(turn, "page");
    struct view view = {.tab = 0, .page = 1};
    while (view.tab < HISTORY_KINDS && (tab == NULL || !str_equal(tab, tabs[view.tab].word))) {
        view.tab++;
    }
    if (page != NULL) {
        (void)str_to_int(page, 1, INT32_MAX, &view.page);
    }
    return view;
}

static const char *link_view(const struct resident_page *page, struct view view)
{
    return view.tab == HISTORY_KINDS && view.page == 1
               ? page->path
               : arena_printf(page->turn->arena, "%s?show=%s&page=%d", page->path,
                              tabs[view.tab].word, (int)view.page);
}

const char *resident_link_here(const struct resident_page *page)
{
    return link_view(page, find_view(page->turn));
}

static const char *day_words(const struct html *html, instant at)
{
    bool is_this_year =
        date_of_day(day_of_instant(at)).year == date_of_day(day_of_instant(html->now)).year;
    return (is_this_year ? text_date : text_date_year)(html->arena, html->lang, at);
}

/* ---- visits ---- */

static const char *result_words(struct resident_page *page, const struct history_entry *visit)
{
    int way = care_way_parse(visit->subject), result = care_result_parse(visit->state);
    return way < 0 || result < 0 ? visit->state
                                 : care_result_words(&page->resident.call, (enum care_way)way,
                                                     (enum care_result)result);
}

static const char *read_notes(struct resident_page *page, const struct history_entry *visit)
{
    return page->has_looked ? care_read_notes(&page->resident.call, visit->op) : "";
}

static const char *name_visitor(struct resident_page *page, const struct history_entry *visit)
{
    return visit->member[0] != '\0' ? ledger_member_name(&page->resident.call, visit->member) : "";
}

/* ---- the care file ---- */

static void put_care_fact(struct html *html, const char *label, const char *text)
{
    if (text[0] != '\0') {
        html_put(html, "<div>");
        residents_put_fact(html, label, text);
        html_put(html, "</div>");
    }
}

static void put_dues(struct resident_page *page)
{
    struct html *html = &page->html;
    const struct care_standing *standing = &page->resident.care.standing;
    for (const struct care_due *due = standing->dues; due < standing->dues + standing->dues_len;
         due++) {
        int64_t late = day_of_instant(html->now) - due->day;
        html_wrap(html, "<div><dt>", text_in(due->kind->name, html->lang), "</dt><dd>");
        if (late < 0) {
            html_msg_with(html, MSG_CARE_NEXT, care_day_words(&page->resident.call, due->day));
        } else {
            html_put(html, "<span class=\"mark yellow\">");
            html_icon(html, "mark-yellow");
            html_text(html, late == 0 ? text_get(html->lang, MSG_RESIDENT_DUE_TODAY)
                                      : text_fmt(html->arena, html->lang, MSG_RESIDENT_DUE_SINCE,
                                                 text_number(html->arena, late)));
            html_put(html, "</span>");
        }
        html_put(html, "</dd></div>");
    }
}

static void put_assessment(struct resident_page *page)
{
    struct html *html = &page->html;
    const struct care_case *care = &page->resident.care;
    struct care_assessment known = care_assessment_of(&page->resident.call, care);
    const char *needs[CARE_NEEDS_MAX];
    size_t n = 0;
    for (size_t i = 0; i < care->plan->needs_len; i++) {
        if ((known.needs >> i & 1U) != 0) {
            needs[n++] = text_in(care->plan->needs[i].name, html->lang);
        }
    }
    put_care_fact(html, text_get(html->lang, MSG_CARE_ABILITY),
                  known.ability != NULL ? text_in(known.ability->name, html->lang) : "");
    put_care_fact(html, text_get(html->lang, MSG_CARE_NEEDS),
                  text_join(html->arena, html->lang, needs, n));
}

static void put_last_visit(struct resident_page *page, const struct resident_history *history)
{
    struct html *html = &page->html;
    for (const struct history_entry *one = history->all; one < history->all + history->n; one++) {
        if (one->kind == HISTORY_VISIT) {
            struct ledger_call *call = &page->resident.call;
            html_wrap(html, "<p class=\"notice\"><span><b>",
                      text_get(html->lang, MSG_RESIDENT_LAST_VISIT), "</b> ");
            html_wrap(html, "<span class=\"small\">",
                      care_join(call, day_words(html, one->at), name_visitor(page, one)),
                      "</span><br>");
            html_text(html, care_join(call, result_words(page, one), read_notes(page, one)));
            html_put(html, "</span></p>");
            return;
        }
    }
}

static void put_no_file(struct resident_page *page)
{
    struct html *html = &page->html;
    const struct care_case *care = &page->resident.care;
    html_put(html, "<div class=\"body line\"><p class=\"grow muted\">");
    if (care->file.closed_at != 0) {
        html_msg_with(html, MSG_CARE_CLOSED_ON, day_words(html, care->file.closed_at));
    } else {
        html_msg(html, MSG_RESIDENT_NO_FILE);
    }
    html_put(html, "</p>");
    if (!person_has_ended(&care->file.person)) {
        residents_put_link(html, "btn little", resident_link_ledger(page, "care/new"),
                           text_get(html->lang, care->has_file ? MSG_CARE_REOPEN : MSG_CARE_NEW));
    }
    html_put(html, "</div>");
}

static void put_care(struct resident_page *page, const struct resident_history *history)
{
    struct html *html = &page->html;
    struct ledger_call *call = &page->resident.call;
    const struct care_case *care = &page->resident.care;
    html_wrap(html, "<section class=\"card\"><header><h2>", text_get(html->lang, MSG_CARE_FILES),
              "</h2>");
    html_wrap(html, "<span class=\"small\">",
              care->file.is_over ? NULL : care_steward_words(call, &care->file), "</span>");
    if (care->has_file) {
        residents_put_link(html, "", resident_link_ledger(page, "care/file"),
                           text_get(html->lang, MSG_RESIDENT_WHOLE_FILE));
    }
    html_put(html, "</header>");
    if (care->file.is_over) {
        put_no_file(page);
        html_put(html, "</section>\n");
        return;
    }
    html_put(html, "<div class=\"body stack\">");
    if (care->standing.alert != CARE_CALM || care->standing.is_unseen) {
        html_wrap(html, "<p class=\"notice bad\">", care_alert_words(call, &care->standing),
                  "</p>");
    }
    html_put(html, "<dl class=\"facts across\">");
    put_dues(page);
    if (page->has_looked) {
        put_assessment(page);
    }
    put_care_fact(html, text_get(html->lang, MSG_CARE_ESCAPE),
                  text_get(html->lang, care->file.is_carried ? MSG_CARE_CARRIED : MSG_CARE_CALLED));
    html_put(html, "</dl>");
    put_last_visit(page, history);
    html_wrap(html, "<p class=\"notice warn\">",
              page->has_looked ? NULL : text_get(html->lang, MSG_RESIDENT_NOT_LOOKED), "</p>");
    html_put(html, "</div></section>\n");
}

/* ---- the rows ---- */

static void begin_row(struct html *html, const struct history_entry *entry, const char *kind)
{
    html_wrap(html, "<tr><td class=\"whole\">", day_words(html, entry->at), "</td><td>");
    html_text(html, kind);
    html_put(html, "</td><th scope=\"row\">");
}

/* Ends the cell that says what it was, and begins the one with its state. */
static void begin_state(struct html *html, const struct history_entry *entry, const char *tone)
{
    html_wrap(html, " <span class=\"tag yellow\">",
              entry->is_uncertain ? text_get(html->lang, MSG_RESIDENT_UNCERTAIN) : NULL, "</span>");
    buf_printf(&html->out, "</th><td><span class=\"tag %s\">", tone);
}

static void put_request(struct resident_page *page, const struct history_entry *entry)
{
    struct html *html = &page->html;
    struct request_reader reader = request_rows_begin(page->turn);
    struct request_summary summary;
    reader.shown = &page->resident.shown;
    if (!request_summary_read(&reader, entry->ticket, &summary)) {
        return;
    }
    begin_row(html, entry, summary.kind);
    request_row_put_link(html, &summary);
    begin_state(html, entry,
                summary.closed_at == 0                                                ? "blue"
                : summary.state == REQUEST_DONE || summary.state == REQUEST_CONFIRMED ? "green"
                                                                                      : "");
    html_wrap(html, "", request_row_say_state(html->lang, summary.state), "</span> <small>");
    if (summary.closed_at == 0) {
        html_wrap(html, "", summary.handler, " · ");
        request_row_put_due(html, &summary);
    } else if (summary.rating > 0) {
        request_row_put_rating(html, &summary);
    }
    html_put(html, "</small></td></tr>\n");
}

static void put_booking(struct resident_page *page, const struct history_entry *entry)
{
    struct html *html = &page->html;
    struct text name = retired_find_title(html->store, false, entry->subject, html->arena);
    begin_row(html, entry, text_get(html->lang, MSG_RESIDENT_BOOKINGS));
    residents_put_link(html, "open", arena_printf(html->arena, "/new/booked/%s", entry->ticket),
                       text_in(name, html->lang));
    html_wrap(html, " <small>", text_clock(html->arena, entry->at), " · ");
    html_msg_with(html, MSG_SESSION_PARTY_COUNT, text_number(html->arena, entry->seats));
    html_put(html, "</small>");
    begin_state(html, entry,
                str_equal(entry->state, "checked_in")                                     ? "green"
                : str_equal(entry->state, "booked") || str_equal(entry->state, "waiting") ? "blue"
                                                                                          : "");
    html_word(html, "booking_state", entry->state);
    html_put(html, "</span></td></tr>\n");
}

static void put_loan(struct resident_page *page, const struct history_entry *entry)
{
    struct html *html = &page->html;
    const struct lendable *item =
        catalogue_find_lendable(page->resident.call.catalogue, entry->subject);
    bool is_out = str_equal(entry->state, "out");
    begin_row(html, entry, text_get(html->lang, MSG_RESIDENT_LOANS));
    struct text name = item != NULL
                           ? item->article.name
                           : retired_find_name(html->store, CONTENT_LENDABLE, entry->subject,
                                               entry->subject, html->arena);
    html_wrap(html, "<b>", text_in(name, html->lang), "</b>");
    begin_state(html, entry,
                !is_out                     ? (str_equal(entry->state, "back") ? "green" : "")
                : entry->due_at < html->now ? "red"
                                            : "blue");
    html_word(html, "resident_loan", entry->state);
    html_put(html, "</span>");
    if (is_out) {
        html_put(html, " <small>");
        html_msg_with(html, MSG_RESIDENT_BACK_BY, day_words(html, entry->due_at));
        html_put(html, "</small>");
    }
    html_put(html, "</td></tr>\n");
}

static void put_visit(struct resident_page *page, const struct history_entry *entry)
{
    struct html *html = &page->html;
    const char *way = text_word(html->lang, "care_way", entry->subject);
    begin_row(html, entry, text_get(html->lang, MSG_RESIDENT_VISITS));
    html_wrap(html, "<b>", way != NULL ? way : entry->subject, "</b>");
    html_wrap(html, " <small>", read_notes(page, entry), "</small>");
    html_wrap(html, "</th><td><span class=\"tag\">", result_words(page, entry), "</span>");
    html_wrap(html, " <small>", name_visitor(page, entry), "</small>");
    html_put(html, "</td></tr>\n");
}

/* ---- the history ---- */

static void put_tabs(struct resident_page *page, const struct resident_history *history,
                     size_t current)
{
    struct html *html = &page->html;
    html_wrap(html, "<nav class=\"tabs\" aria-label=\"", text_get(html->lang, MSG_RESIDENT_HISTORY),
              "\">");
    for (size_t i = 0; i <= HISTORY_KINDS; i++) {
        size_t tab = (i + HISTORY_KINDS) % (HISTORY_KINDS + 1);
        html_wrap(html, "<a href=\"" COUNTER_ROOT, link_view(page, (struct view){tab, 1}),
                  tab == current ? "#history\" aria-current=\"true\">" : "#history\">");
        html_msg(html, tabs[tab].label);
        buf_printf(&html->out, "<small>%zu</small></a>",
                   tab == HISTORY_KINDS ? history->n : history->counts[tab]);
    }
    html_put(html, "</nav>");
}

static void put_rows(struct resident_page *page, const struct resident_history *history,
                     struct view view)
{
    static const enum msg columns[] = {MSG_RESIDENT_DATE, MSG_RESIDENT_KIND, MSG_RESIDENT_WHAT,
                                       MSG_RESIDENT_STATE};
    static void (*const put[HISTORY_KINDS])(
        struct resident_page *, const struct history_entry *) = {put_request, put_booking, put_loan,
                                                                 put_visit};
    int64_t nth = 0;
    residents_begin_table(&page->html, "stacks", text_get(page->html.lang, MSG_RESIDENT_HISTORY),
                          columns, sizeof columns / sizeof columns[0]);
    for (const struct history_entry *one = history->all; one < history->all + history->n; one++) {
        if ((view.tab == HISTORY_KINDS || one->kind == view.tab) &&
            nth++ / PAGE_ROWS + 1 == view.page) {
            put[one->kind](page, one);
        }
    }
    html_put(&page->html, "</tbody></table>");
}

static void put_history(struct resident_page *page, const struct resident_history *history)
{
    struct html *html = &page->html;
    struct view view = find_view(page->turn);
    const struct person_details *details = page->resident.care.details;
    int64_t n = (int64_t)(view.tab == HISTORY_KINDS ? history->n : history->counts[view.tab]);
    int64_t last = n > 0 ? (n + PAGE_ROWS - 1) / PAGE_ROWS : 1;
    view.page = view.page < last ? view.page : last;
    html_put(html, "<section class=\"card\" id=\"history\">");
    put_tabs(page, history, view.tab);
    if (n > 0) {
        put_rows(page, history, view);
    } else {
        html_wrap(html, "<p class=\"body muted\">", text_get(html->lang, MSG_RESIDENT_NOTHING),
                  "</p>");
    }
    html_put(html, "<footer>");
    if (view.page > 1) {
        residents_put_link(html, "btn little",
                           link_view(page, (struct view){view.tab, view.page - 1}),
                           text_get(html->lang, MSG_RESIDENT_NEWER));
    }
    if (view.page < last) {
        residents_put_link(html, "btn little",
                           link_view(page, (struct view){view.tab, view.page + 1}),
                           text_fmt(html->arena, html->lang, MSG_RESIDENT_OLDER,
                                    text_number(html->arena, n - view.page * PAGE_ROWS)));
    }
    bool has_phone = details != NULL && phone_is_whole(details->phone);
    html_wrap(html, "<p class=\"small grow text\">",
              text_get(html->lang, has_phone ? MSG_RESIDENT_BY_PHONE : MSG_RESIDENT_NO_PHONE), "");
    if (history->of_others > 0) {
        html_put(html, " ");
        html_msg_with(html, MSG_RESIDENT_OF_OTHERS,
                      text_number(html->arena, (int64_t)history->of_others));
    }
    html_put(html, "</p><p class=\"small\">");
    html_icon(html, "eye");
    html_wrap(html, " ", text_get(html->lang, MSG_RESIDENT_RECORDED), "</p></footer></section>\n");
}

void resident_put_records(struct resident_page *page)
{
    struct resident_history history;
    if (resident_history_read(&page->resident, page->turn->counter->costs->phone, &history) != OK) {
        html_wrap(&page->html, "<p class=\"notice bad\">",
                  text_get(page->html.lang, MSG_RESIDENT_NOT_SEARCHED), "</p>");
    }
    if (page->resident.care.plan != NULL) {
        put_care(page, &history);
    }
    put_history(page, &history);
}
