/* The card that says what a request is about. */
#include <jansson.h>

#include "base/str.h"
#include "core/content/catalogue/field_range.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/jobs.h"
#include "core/i18n/msg/requests.h"
#include "core/i18n/msg/work_orders.h"
#include "features/duplicates/ties.h"
#include "hub/web/front_desk/front_desk.h"
#include "hub/web/front_desk/matter.h"
#include "hub/web/requests/amend_link.h"
#include "hub/web/requests/job_parts.h"
#include "hub/web/requests/order_page.h"
#include "hub/web/requests/parts.h"
#include "hub/web/requests/rows.h"

void request_put_fact(struct html *html, enum msg label, const char *text)
{
    page_put_fact(html, html_say(html, label), html_format(html, "%s", text));
}

static void put_due(const struct request_view *view)
{
    struct html *html = view->html;
    const struct request_summary *summary = &view->summary;
    /* For a completed request that is not a resident's and never had a promised first due time,
     * show only its due time. "On time" is judged by the first due time, and would be confusing
     * beside a later one. */
    if (summary->status.role != REQUEST_ROLE_RESIDENT && summary->first_due_at == 0 &&
        request_is_completed(summary->status.state)) {
        request_put_fact(html, MSG_REQUESTS_LIMIT, request_row_say_time(html, summary->due_at));
        return;
    }
    if (summary->due_at != 0 && request_is_completed(summary->status.state)) {
        request_put_fact(html, MSG_REQUESTS_LIMIT, request_row_say_time(html, summary->due_at));
        page_put_fact(html, html_say(html, MSG_REQUESTS_KEPT),
                      request_row_format_due(html, summary));
        return;
    }
    bool says_more = summary->time.deadline == 0 || request_row_is_pressing(summary, html->now);
    const char *time = summary->due_at != 0 ? request_row_say_time(html, summary->due_at) : nullptr;
    page_put_fact(html, html_say(html, MSG_REQUESTS_LIMIT),
                  html_format(html, "%s%s", html_some(html, "<b class=\"whole\">%s</b> ", time),
                              says_more ? request_row_format_due(html, summary) : MARKUP("")));
}

static void put_lines(const struct request_view *view, bool wants_notices)
{
    for (size_t i = 0; i < view->description->lines_n; i++) {
        const struct ticket_line *line = &view->description->lines[i];
        if (wants_notices && line->role == LINE_NOTICE) {
            html_notice(view->html, line->tone == TICKET_WARNING ? "warn" : "", line->label);
        } else if (!wants_notices && line->role != LINE_NOTICE) {
            page_put_fact(view->html, line->label, html_format(view->html, "%s", line->value));
        }
    }
}

/* Returns the request's personal answers that this staff member may see. If the request is a note
 * that staff made and nobody has taken yet, colleagues get its whole text to decide whether to take
 * it, but still need a reason to see its contact details and place. */
static json_t *pick_personal_answers(const struct request_view *view)
{
    struct request_view opened = *view;
    bool is_offered = view->person == nullptr && view->rights.is_waiting &&
                      !view->summary.is_discreet && row_int(view->details, "is_noted") != 0 &&
                      member_may(view->turn->member.role, RIGHT_OPEN_REQUEST, &view->rights);
    json_auto_t *note =
        is_offered ? request_reader_open(&view->reader, view->summary.ticket, view->summary.op)
                   : nullptr;
    opened.person = note != nullptr ? note : view->person;
    return request_view_pick_answers(&opened, false);
}

static void put_answers(const struct request_view *view)
{
    struct html *html = view->html;
    json_auto_t *open = request_view_list_open_answers(view);
    json_auto_t *personal = pick_personal_answers(view);
    struct markup link = request_is_open(view->summary.status.state)
                             ? request_format_amend_link(view->turn, html, view->summary.ticket,
                                                         MSG_AMEND_TITLE_WITH_PHONE)
                             : MARKUP("");
    size_t mark = html_mark(html);
    if (json_array_size(open) + json_array_size(personal) > 0) {
        html_write(html, "<dl class=\"facts across said-by\">");
        page_put_answers(html, open);
        page_put_answers(html, personal);
        html_write(html, "</dl>");
    }
    struct markup answers = html_cut(html, mark);
    if (!markup_is_empty(answers) || !markup_is_empty(link)) {
        html_write(html, "<div class=\"line asked\">%s%s</div>", answers, link);
    }
    page_put_recording(html, view->person);
}

/* Returns whether the request's form answers already say how urgent it is, as those of the staff's
 * general note form do. */
static bool has_urgency_answer(const struct request_view *view)
{
    const struct request_kind *note =
        catalogue_find_jot(store_catalogue(view->html->store), view->summary.station);
    json_auto_t *filing = note != nullptr ? request_view_read_filing(view) : nullptr;
    const json_t *answers = json_object_get(filing, "fields");
    bool has = false;
    for (size_t i = 0; answers != nullptr && i < note->fields_len; i++) {
        has = has || (field_is_only_urgency(note, &note->fields[i]) &&
                      json_object_get(answers, note->fields[i].id) != nullptr);
    }
    return has;
}

bool request_follows_job(const struct request_summary *summary)
{
    return summary->is_duplicate && summary->status.passed != PASSED_NO &&
           !summary->status.has_system;
}

/* Returns the name of the outside party that handles the request into which this duplicate was
 * merged, or "". A duplicate's page has no card for that job. */
static const char *say_leads_party(const struct request_view *view)
{
    struct html *html = view->html;
    struct request_ties ties;
    struct job job;
    if (!request_follows_job(&view->summary) ||
        !request_ties_read(html->store, view->summary.ticket, &ties) ||
        !job_find_current(html->store, ties.lead, html->arena, &job)) {
        return "";
    }
    const char *name =
        job.party[0] != '\0' ? text_in(job.name, html->lang) : request_job_read(view, job.desk);
    return name[0] != '\0' ? name : html_say(html, MSG_PASSED_SOMEBODY);
}

void request_put_facts(const struct request_view *view)
{
    struct html *html = view->html;
    const struct request_summary *summary = &view->summary;
    const json_t *details = view->details;
    const char *title = matter_title(details, html->lang);
    bool has_other_kind = summary->is_discreet && !str_equal(title, summary->kind);
    struct attributes label = html_attribute(html, "aria-label", html_say(html, MSG_REQUESTS_WHAT));
    html_card_begin(
        html, (struct web_card){.id = "about", .classes = "about", .is_live = true, .more = label});
    html_write(html, "<div class=\"body stack\">");
    put_lines(view, true);
    put_answers(view);
    html_write(html, "<dl class=\"facts across\">");
    if (summary->urgency == URGENCY_URGENT || !has_urgency_answer(view)) {
        page_put_fact(html, html_say(html, MSG_REQUESTS_HOW_URGENT),
                      request_row_format_urgency(html, summary));
    }
    put_due(view);
    order_page_put_facts(view);
    put_lines(view, false);
    request_put_fact(html, MSG_REPLY_SHEET_PARTY, say_leads_party(view));
    request_put_fact(html, MSG_COUNTER_GRID, summary->grid);
    request_put_fact(html, MSG_COUNTER_OWNER, summary->awaited);
    /* Staff who may open a confidential request learn its true kind here. */
    request_put_fact(html, MSG_REQUESTS_KIND, has_other_kind ? title : "");
    html_write(html, "</dl>");
    request_put_undo(view);
    html_write(html, "</div>");
    html_card_end(html);
}
