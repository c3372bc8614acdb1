/* A resident's care file, and their requests, bookings, loans and visits. */
#include "base/str.h"
#include "core/domain/phone.h"
#include "core/i18n/booking_words.h"
#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/care.h"
#include "core/i18n/msg/register.h"
#include "core/i18n/say.h"
#include "core/store/records/retired.h"
#include "features/lending/content.h"
#include "features/publishing/publication.h"
#include "hub/web/requests/rows.h"
#include "hub/web/residents/parts.h"
#include "hub/web/shell/booking_tag.h"
#include "service/staff_api/resident_history.h"

/* The rows per page of a resident's history: few enough that one access log entry can name every
 * ticket on a page. */
constexpr int PAGE_ROWS = 20;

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
    int64_t page; /* the page number, from 1 */
};

static struct view find_view(const struct turn *turn)
{
    const char *tab = turn_query(turn, "show"), *page = turn_query(turn, "page");
    struct view view = {.tab = 0, .page = 1};
    while (view.tab < HISTORY_KINDS && (tab == nullptr || !str_equal(tab, tabs[view.tab].word))) {
        view.tab++;
    }
    if (page != nullptr) {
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

static void put_care_fact(struct html *html, const char *label, struct markup value)
{
    if (!markup_is_empty(value)) {
        html_write(html, "<div>");
        html_fact_markup(html, label, value);
        html_write(html, "</div>");
    }
}

static const char *say_due(struct resident_page *page, const struct care_due *due, int64_t late)
{
    struct html *html = &page->html;
    if (page->resident.care.standing.place == CARE_IN_HOSPITAL) {
        return html_say(html, MSG_CARE_PAUSED_IN_HOSPITAL);
    }
    if (late < 0) {
        return html_say(html, MSG_CARE_NEXT, care_day_words(&page->resident.call, due->day));
    }
    if (late == 0) {
        return html_say(html, MSG_RESIDENT_DUE_TODAY);
    }
    return html_say(html, MSG_RESIDENT_DUE_SINCE, late);
}

static void put_dues(struct resident_page *page)
{
    struct html *html = &page->html;
    const struct care_standing *standing = &page->resident.care.standing;
    for (const struct care_due *due = standing->dues; due < standing->dues + standing->dues_len;
         due++) {
        int64_t late = day_of_instant(html->now) - due->day;
        const char *text = say_due(page, due, late);
        put_care_fact(html, text_in(due->kind->name, html->lang),
                      late < 0 ? html_format(html, "%s", text)
                               : html_format(html, "<span class=\"mark yellow\">%s%s</span>",
                                             markup_icon(html, "mark-yellow"), text));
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
    put_care_fact(html, html_say(html, MSG_CARE_ABILITY),
                  known.ability != nullptr ? html_format(html, "%s", known.ability->name)
                                           : MARKUP(""));
    put_care_fact(html, html_say(html, MSG_CARE_NEEDS),
                  html_format(html, "%s", text_join(html->arena, html->lang, needs, n)));
}

static void put_last_visit(struct resident_page *page, const struct resident_history *history)
{
    struct html *html = &page->html;
    for (const struct history_entry *one = history->all; one < history->all + history->n; one++) {
        if (one->kind == HISTORY_VISIT) {
            struct ledger_call *call = &page->resident.call;
            const char *when = care_join(call, day_words(html, one->at), name_visitor(page, one));
            const char *result = care_join(call, result_words(page, one), read_notes(page, one));
            struct markup content =
                html_format(html, "<span><b>%s</b> <span class=\"small\">%s</span><br>%s</span>",
                            html_say(html, MSG_RESIDENT_LAST_VISIT), when, result);
            html_notice_box(html, (struct web_notice){.content = content});
            return;
        }
    }
}

static void put_no_file(struct resident_page *page)
{
    struct html *html = &page->html;
    const struct care_case *care = &page->resident.care;
    html_write(html, "<div class=\"body line\"><p class=\"grow muted\">%s</p>",
               care->file.closed_at != 0
                   ? html_say(html, MSG_CARE_CLOSED_ON, day_words(html, care->file.closed_at))
                   : html_say(html, MSG_RESIDENT_NO_FILE));
    if (!person_has_ended(&care->file.person)) {
        residents_put_button(html, "little", resident_link_ledger(page, "care/new"),
                             html_say(html, care->has_file ? MSG_CARE_REOPEN : MSG_CARE_NEW));
    }
    html_write(html, "</div>");
}

static void put_no_plan(struct resident_page *page)
{
    struct html *html = &page->html;
    const char *station = page->resident.call.station;
    bool may_add = page->turn->member.role == MEMBER_HEAD &&
                   publication_may(html->store, &page->turn->member, station);
    html_write(html, "<div class=\"body line\"><p class=\"grow muted\">%s</p>",
               html_say(html, may_add ? MSG_RESIDENT_NO_CARE : MSG_RESIDENT_NO_CARE_ASK));
    if (may_add) {
        residents_put_button(
            html, "little",
            arena_printf(html->arena, COUNTER_CONTENT "?station=%s&care=1#offers", station),
            html_say(html, MSG_RESIDENT_START_CARE));
    }
    html_write(html, "</div>");
}

static void put_care(struct resident_page *page, const struct resident_history *history)
{
    struct html *html = &page->html;
    struct ledger_call *call = &page->resident.call;
    const struct care_case *care = &page->resident.care;
    const char *steward = care->file.is_over ? nullptr : care_steward_words(call, &care->file);
    struct markup whole = residents_markup_link(html, "", resident_link_ledger(page, "care/file"),
                                                html_say(html, MSG_RESIDENT_WHOLE_FILE));
    struct markup beside =
        html_format(html, "%s%s", html_some(html, "<span class=\"small\">%s</span>", steward),
                    care->has_file ? whole : MARKUP(""));
    html_card_begin(html, (struct web_card){html_say(html, MSG_CARE_FILES), .beside = beside});
    if (care->file.is_over) {
        put_no_file(page);
        html_card_end(html);
        return;
    }
    html_write(html, "<div class=\"body stack\">");
    if (care->standing.alert != CARE_CALM || care->standing.is_unseen) {
        html_notice(html, "bad",
                    care->standing.is_unseen ? say(call, MSG_CARE_NOT_LOOKED)
                                             : care_describe_case(call, care).state);
    }
    unsigned follow_ups = care_find_follow_ups(&care->standing, html->now);
    html_notice(html, "warn",
                follow_ups != 0 ? care_describe_follow_up(call, care, follow_ups).what : nullptr);
    html_write(html, "<dl class=\"facts across\">");
    put_care_fact(html, html_say(html, MSG_CARE_LAST_CONTACT),
                  html_format(html, "%s", care_say_last_contact(call, care)));
    put_dues(page);
    if (page->has_looked) {
        put_assessment(page);
    }
    const char *escape = html_say(html, care->file.is_carried ? MSG_CARE_CARRIED : MSG_CARE_CALLED);
    put_care_fact(html, html_say(html, MSG_CARE_ESCAPE), html_format(html, "%s", escape));
    html_write(html, "</dl>");
    put_last_visit(page, history);
    html_notice(html, "warn", page->has_looked ? nullptr : html_say(html, MSG_RESIDENT_NOT_LOOKED));
    html_write(html, "</div>");
    html_card_end(html);
}

/* ---- the rows ---- */

struct history_row {
    const char *kind;
    struct markup what;
    const char *tone, *state;
    struct markup note; /* markup shown after the state */
};

static void put_row(struct html *html, const struct history_entry *entry, struct history_row row)
{
    const char *doubt = entry->is_uncertain ? html_say(html, MSG_RESIDENT_UNCERTAIN) : nullptr;
    html_write(html,
               "<tr><td class=\"whole\">%s</td><td>%s</td><th scope=\"row\">%s%s</th>"
               "<td><span class=\"tag%s\">%s</span>%s</td></tr>\n",
               day_words(html, entry->at), row.kind, row.what,
               html_some(html, " <span class=\"tag yellow\">%s</span>", doubt),
               html_some(html, " %s", row.tone), row.state,
               html_some(html, " <small>%s</small>", row.note));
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
    bool is_done = request_is_completed(summary.status.state);
    struct history_row row = {summary.kind,
                              .state = request_say(html->lang, &summary.status, TOLD_STAFF)};
    row.what = request_row_format_link(html, &summary);
    row.tone = is_done ? "green" : "";
    if (request_is_open(summary.status.state)) {
        row.tone = "blue";
        row.note = html_format(html, "%s%s", html_some(html, "%s · ", summary.handler),
                               request_row_format_due(html, &summary));
    } else if (summary.rating > 0) {
        row.note = request_row_format_rating(html, &summary);
    }
    put_row(html, entry, row);
}

static void put_booking(struct resident_page *page, const struct history_entry *entry)
{
    struct html *html = &page->html;
    struct text name = retired_find_title(html->store, false, entry->subject, html->arena);
    enum booking_status status = booking_status_of(entry->state);
    struct markup what = html_format(html,
                                     "<a class=\"open\" href=\"" COUNTER_ROOT
                                     "/new/booked/%s\">%s</a> <small>%s · %s</small>",
                                     entry->ticket, name, text_clock(html->arena, entry->at),
                                     html_say(html, MSG_SESSION_PARTY_COUNT, entry->seats));
    put_row(html, entry,
            (struct history_row){html_say(html, MSG_RESIDENT_BOOKINGS), what,
                                 booking_tag_tone(status),
                                 .state = booking_say_to_staff(html->lang, status)});
}

static void put_loan(struct resident_page *page, const struct history_entry *entry)
{
    struct html *html = &page->html;
    const struct lendable *item =
        catalogue_find_lendable(page->resident.call.catalogue, entry->subject);
    bool is_out = str_equal(entry->state, "out");
    struct text name = item != nullptr
                           ? item->article.name
                           : retired_find_name(html->store, CONTENT_LENDABLE, entry->subject,
                                               entry->subject, html->arena);
    const char *tone = "";
    if (is_out) {
        tone = entry->due_at < html->now ? "red" : "blue";
    } else if (str_equal(entry->state, "back")) {
        tone = "green";
    }
    const char *due =
        is_out ? html_say(html, MSG_RESIDENT_BACK_BY, day_words(html, entry->due_at)) : nullptr;
    put_row(html, entry,
            (struct history_row){
                html_say(html, MSG_RESIDENT_LOANS), html_format(html, "<b>%s</b>", name), tone,
                html_say_word(html, "resident_loan", entry->state), html_format(html, "%s", due)});
}

static void put_visit(struct resident_page *page, const struct history_entry *entry)
{
    struct html *html = &page->html;
    struct markup what =
        html_format(html, "<b>%s</b>%s", html_say_word(html, "care_way", entry->subject),
                    html_some(html, " <small>%s</small>", read_notes(page, entry)));
    put_row(html, entry,
            (struct history_row){html_say(html, MSG_RESIDENT_VISITS), what, "",
                                 result_words(page, entry),
                                 html_format(html, "%s", name_visitor(page, entry))});
}

/* ---- the history ---- */

static void put_tabs(struct resident_page *page, const struct resident_history *history,
                     size_t current)
{
    struct html *html = &page->html;
    html_write(html, "<nav class=\"tabs\" aria-label=\"%s\">",
               html_say(html, MSG_RESIDENT_HISTORY));
    for (size_t i = 0; i <= HISTORY_KINDS; i++) {
        size_t tab = (i + HISTORY_KINDS) % (HISTORY_KINDS + 1);
        html_write(html,
                   "<a href=\"" COUNTER_ROOT "%s#history\"%a>%s<span class=\"tag\">%d</span></a>",
                   ENCODED(link_view(page, (struct view){tab, 1})),
                   html_attribute(html, "aria-current", tab == current ? "true" : nullptr),
                   html_say(html, tabs[tab].label),
                   tab == HISTORY_KINDS ? history->n : history->counts[tab]);
    }
    html_write(html, "</nav>");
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
    html_table_begin(&page->html,
                     (struct web_table){"stacks", html_say(&page->html, MSG_RESIDENT_HISTORY),
                                        columns, .n = sizeof columns / sizeof columns[0]});
    for (const struct history_entry *one = history->all; one < history->all + history->n; one++) {
        if ((view.tab == HISTORY_KINDS || one->kind == view.tab) &&
            nth++ / PAGE_ROWS + 1 == view.page) {
            put[one->kind](page, one);
        }
    }
    html_table_end(&page->html);
}

static void put_history(struct resident_page *page, const struct resident_history *history)
{
    struct html *html = &page->html;
    struct view view = find_view(page->turn);
    const struct person_details *details = page->resident.care.details;
    int64_t n = (int64_t)(view.tab == HISTORY_KINDS ? history->n : history->counts[view.tab]);
    int64_t last = n > 0 ? (n + PAGE_ROWS - 1) / PAGE_ROWS : 1;
    view.page = view.page < last ? view.page : last;
    html_card_begin(html, (struct web_card){.id = "history"});
    put_tabs(page, history, view.tab);
    if (n > 0) {
        put_rows(page, history, view);
    } else if (view.tab == HISTORY_VISIT && page->resident.care.plan == nullptr) {
        put_no_plan(page);
    } else {
        html_write(html, "<p class=\"body muted\">%s</p>", html_say(html, MSG_RESIDENT_NOTHING));
    }
    html_write(html, "<footer>");
    if (view.page > 1) {
        residents_put_button(html, "little",
                             link_view(page, (struct view){view.tab, view.page - 1}),
                             html_say(html, MSG_RESIDENT_NEWER));
    }
    if (view.page < last) {
        residents_put_button(html, "little",
                             link_view(page, (struct view){view.tab, view.page + 1}),
                             html_say(html, MSG_RESIDENT_OLDER, n - view.page * PAGE_ROWS));
    }
    bool has_phone = details != nullptr && phone_is_whole(details->phone);
    const char *others = history->of_others > 0
                             ? html_say(html, MSG_RESIDENT_OF_OTHERS, history->of_others)
                             : nullptr;
    html_write(html, "<p class=\"small grow text\">%s%s</p><p class=\"small\">%s %s</p></footer>",
               html_say(html, has_phone ? MSG_RESIDENT_BY_PHONE : MSG_RESIDENT_NO_PHONE),
               html_some(html, " %s", others), markup_icon(html, "eye"),
               html_say(html, MSG_RESIDENT_RECORDED));
    html_card_end(html);
}

void resident_put_records(struct resident_page *page)
{
    struct resident_history history;
    if (resident_history_read(&page->resident, page->turn->counter->costs->phone, &history) != OK) {
        html_notice(&page->html, "bad", html_say(&page->html, MSG_RESIDENT_NOT_SEARCHED));
    }
    if (page->resident.care.plan != nullptr) {
        put_care(page, &history);
    }
    put_history(page, &history);
}
