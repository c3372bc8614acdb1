/* The cards on the page of a request that an outside party handles: which party, since when, and
 * what it can see. */
#include <string.h>

#include "base/str.h"
#include "core/domain/charge.h"
#include "core/i18n/msg/jobs.h"
#include "core/i18n/msg/work_orders.h"
#include "core/i18n/passed_words.h"
#include "core/store/envelopes/typed.h"
#include "features/duplicates/merged.h"
#include "features/matching/content.h"
#include "hub/web/requests/job_parts.h"
#include "hub/web/requests/job_slip.h"
#include "hub/web/requests/rows.h"

bool request_job_allows(const struct request_view *view, enum op_kind kind)
{
    const struct job *job = view->job;
    struct store *store = view->html->store;
    if (!charge_allows(view->turn->member.role, job_right(kind), &view->rights)) {
        return false;
    }
    return kind == OP_JOB_PASS
               ? job_may_pass(store, view->summary.ticket)
               : job != nullptr && job_allows(job->state, kind, true) &&
                     (kind != OP_JOB_TIME || job_may_name_time(job, view->html->now)) &&
                     (kind == OP_JOB_RECALL || job_is_live(store, job));
}

const char *request_job_read(const struct request_view *view, const char *stored)
{
    const struct request_reader *reader = &view->reader;
    if (stored[0] == '\0' || !member_may(reader->member->role, RIGHT_OPEN_REQUEST, &view->rights)) {
        return "";
    }
    if (strstr(reader->shown->ids, view->summary.ticket) == nullptr) {
        access_add_shown(reader->shown, view->summary.ticket);
    }
    return typed_say(reader->lang, typed_read(reader->store, reader->keys, stored, reader->arena));
}

/* ---- who has it ---- */

static const char *name_party(const struct request_view *view)
{
    const struct job *job = view->job;
    const char *desk = job != nullptr ? request_job_read(view, job->desk) : "";
    if (desk[0] != '\0') {
        return desk;
    }
    if (view->summary.party[0] != '\0') {
        return view->summary.party;
    }
    return text_get(view->html->lang, MSG_PASSED_SOMEBODY);
}

static void put_title(const struct request_view *view)
{
    struct html *html = view->html;
    const struct request_summary *summary = &view->summary;
    const char *party = name_party(view), *line = html_say(html, MSG_PASSED_SYSTEM_HINT);
    const char *title =
        summary->status.passed == PASSED_NO
            ? html_say(html, MSG_PASSED_HAD_IT, party)
            : passed_say(html->arena, html->lang, summary->status.passed, party, 0, html->now)
                  .title;
    if (view->job != nullptr) {
        line = arena_printf(
            html->arena, "%s · %s",
            html_say(html, MSG_PASSED_SINCE, request_row_say_time(html, view->job->passed_at)),
            summary->handler[0] != '\0' ? html_say(html, MSG_PASSED_FOLLOWED_BY, summary->handler)
                                        : html_say(html, MSG_PASSED_FOLLOWED_BY_NOBODY));
    }
    html_write(html,
               "<div class=\"line\">%s<div class=\"grow\"><h2>%s</h2><p class=\"small\">%s</p>"
               "</div>%s</div>",
               markup_icon_as(html, "building", "i thing"), title, line,
               request_row_is_pressing(summary, html->now) ? request_row_format_due(html, summary)
                                                           : MARKUP(""));
}

/* Returns the percentage of the request's time limit that had passed at `at`, from 0 to 100. */
static int measure_percent(const struct request_summary *summary, instant at)
{
    int64_t percent = 100 * (at - summary->began_at) / (summary->due_at - summary->began_at);
    if (percent < 0) {
        return 0;
    }
    if (percent > 100) {
        return 100;
    }
    return (int)percent;
}

static void put_clock(const struct request_view *view)
{
    struct html *html = view->html;
    const struct request_summary *summary = &view->summary;
    if (summary->due_at - summary->began_at < 1) {
        return;
    }
    int ours = view->job != nullptr ? measure_percent(summary, view->job->passed_at) : 0;
    html_write(html,
               "<svg class=\"job-clock\" aria-hidden=\"true\">"
               "<rect class=\"theirs\" width=\"%s\" height=\"12\"/>"
               "<rect class=\"ours\" width=\"%s\" height=\"12\"/></svg>",
               arena_printf(html->arena, "%d%%", measure_percent(summary, html->now)),
               arena_printf(html->arena, "%d%%", ours));
    html_write(html, "<p class=\"line small times\"><span>%s</span><span>%s</span><b>%s</b></p>",
               html_say(html, MSG_PASSED_BEGAN, request_row_say_time(html, summary->began_at)),
               html_say(html, MSG_PASSED_CLOCK_RUNS),
               html_say(html, MSG_PASSED_PROMISED, request_row_say_time(html, summary->due_at)));
}

void request_put_job_visits(struct html *html, const struct job *job)
{
    enum msg words = job_state_is_with_party(job->state) ? MSG_PASSED_VISIT : MSG_PASSED_VISIT_LEFT;
    for (const struct job_visit *visit = job_list_visits(html->store, job, html->arena);
         visit != nullptr; visit = visit->next) {
        if (visit->until > html->now) {
            bool lacks_word = words == MSG_PASSED_VISIT && visit->word[0] == '\0';
            html_write(html, "<p>%s</p>",
                       html_say(html, lacks_word ? MSG_COMER_JOB_VISIT : words,
                                job_name_visit(visit, html->lang, html->arena)));
            /* Warn if the outside party's planned visit is after the due time, which merging a
             * duplicate may have made earlier. */
            html_notice(html, "warn",
                        request_is_late(job->due_at, visit->until)
                            ? html_say(html, MSG_PASSED_VISIT_LATE)
                            : nullptr);
        }
    }
}

static void put_untold(const struct request_view *view)
{
    struct html *html = view->html;
    html_notice(html, "warn", html_say(html, MSG_PASSED_NEXT_UNTOLD));
    if (request_job_allows(view, OP_JOB_REMIND)) {
        request_view_begin_form(view, OP_JOB_REMIND, "");
        html_hidden(html, "job", view->job->id);
        html_hidden(html, "told", "1");
        html_submit(html, html_say(html, MSG_PASSED_HAVE_TOLD), "");
    }
}

static void put_news(const struct request_view *view)
{
    struct html *html = view->html;
    const struct job *job = view->job;
    enum job_why why = view->summary.back;
    if (job->state != JOB_FINISHED && !view->summary.is_discreet) {
        request_put_job_visits(html, job);
    }
    if (job->untold_op != 0) {
        put_untold(view);
    }
    if (why != JOB_WHY_NONE && why != JOB_WHY_UNTOLD) {
        html_notice(html, "warn", html_say(html, MSG_PASSED_NEXT_SILENT + (why - JOB_WHY_SILENT)));
    }
    html_write(html, "%s",
               html_some(html, "<p class=\"typed\">%s</p>", request_job_read(view, job->note)));
    if (job->state == JOB_ACCEPTED && job->comes_at != 0) {
        html_write(html, "<p>%s</p>",
                   html_say(html, MSG_PASSED_COMES, request_row_say_time(html, job->comes_at)));
    }
    if (job->reminders > 0 && job_allows(job->state, OP_JOB_REMIND, true)) {
        html_write(html, "<p class=\"small\">%s</p>",
                   html_say(html, MSG_PASSED_REMINDED, job->reminders,
                            request_row_say_time(html, job->reminded_at)));
    }
}

/* Writes the control for one job action. It is a button with `classes`, or a menu item if that is
 * NULL. */
static void put_move(const struct request_view *view, enum op_kind kind, const char *label,
                     const char *classes)
{
    struct html *html = view->html;
    if (kind != OP_JOB_REMIND && kind != OP_JOB_RECALL) {
        const char *href = html_address(html->arena, COUNTER_ROOT "/matter/%s/%s",
                                        view->summary.ticket, op_kind_word(kind));
        if (classes != nullptr) {
            html_button(html, (struct web_button){label, .classes = classes, .href = href});
        } else {
            html_write(html, "<li><a href=\"%s\">%s</a></li>", href, label);
        }
        return;
    }
    html_write(html, "%s", classes == nullptr ? MARKUP("<li>") : MARKUP(""));
    request_view_begin_form(view, kind, "");
    html_hidden(html, "job", view->job->id);
    if (classes != nullptr) {
        html_submit(html, label, classes);
    } else {
        html_write(html, "<button>%s</button></form></li>", label);
    }
}

/* The actions on an outside party's job that staff can take. The first four record the steps of a
 * party that reports only by telephone. */
static const struct {
    enum op_kind kind;
    enum msg label;
} job_moves[] = {
    {OP_JOB_ACCEPT, MSG_PASSED_NOTE_ACCEPTED}, {OP_JOB_FINISH, MSG_PASSED_NOTE_FINISHED},
    {OP_JOB_TIME, MSG_PASSED_NOTE_TIME},       {OP_JOB_DECLINE, MSG_PASSED_NOTE_DECLINED},
    {OP_JOB_REMIND, MSG_PASSED_REMIND},        {OP_JOB_RECALL, MSG_PASSED_RECALL},
};

void request_put_job_step(const struct request_view *view)
{
    bool is_accepted = view->job != nullptr && view->job->state == JOB_ACCEPTED;
    enum op_kind kind = job_moves[is_accepted].kind;
    if (request_job_allows(view, kind)) {
        put_move(view, kind, html_say(view->html, job_moves[is_accepted].label), "primary");
    }
}

static void put_job_actions(const struct request_view *view)
{
    struct html *html = view->html;
    const struct partner *partner =
        catalogue_recall_partner(store_catalogue(html->store), view->job->party);
    if (partner != nullptr && partner->phone[0] != '\0') {
        html_button(
            html, (struct web_button){text_phone_written(html->arena, partner->phone), "phone",
                                      .href = html_address(html->arena, "tel:%s", partner->phone)});
    }
    job_slip_put_link(view);
    size_t mark = html_mark(html);
    for (size_t i = 0; i < sizeof job_moves / sizeof job_moves[0]; i++) {
        if (request_job_allows(view, job_moves[i].kind)) {
            put_move(view, job_moves[i].kind, html_say(html, job_moves[i].label), nullptr);
        }
    }
    if (request_job_allows(view, OP_JOB_PASS)) {
        put_move(view, OP_TRANSFER, html_say(html, MSG_PASSED_ELSEWHERE), nullptr);
    }
    struct markup items = html_cut(html, mark);
    if (!markup_is_empty(items)) {
        html_write(html,
                   "<details class=\"menu end\"><summary class=\"btn\">%s%s</summary><ul>%s</ul>"
                   "</details>",
                   html_say(html, MSG_PASSED_FOLLOW), markup_icon_as(html, "down", "i caret"),
                   items);
    }
}

/* Writes the buttons for a request that an external system handles: passing it elsewhere, and
 * taking it back. Both are transfers, from which that system learns that it no longer has the
 * request. */
static void put_system_actions(const struct request_view *view)
{
    struct html *html = view->html;
    if (request_view_allows(view, OP_TRANSFER)) {
        put_move(view, OP_TRANSFER, html_say(html, MSG_PASSED_ELSEWHERE), "end");
        request_view_begin_form(view, OP_TRANSFER, "");
        html_hidden(html, "to", view->turn->member.id);
        html_hidden(html, "why", text_number(html->arena, REQUEST_WHY_ASSIGNED));
        html_submit(html, html_say(html, MSG_PASSED_RECALL), "");
    }
}

void request_put_job(const struct request_view *view)
{
    struct html *html = view->html;
    if (view->job == nullptr && !view->summary.status.has_system) {
        bool is_lost =
            !view->summary.is_discreet && merged_has_lost_job(html->store, view->summary.ticket);
        html_write(html, "<section id=\"job\" data-live%a>", html_flag(!is_lost, "hidden"));
        html_notice(html, "warn", is_lost ? html_say(html, MSG_PASSED_LEAD_WITHDREW) : nullptr);
        html_write(html, "</section>\n");
        return;
    }
    struct attributes label = html_attribute(html, "aria-label", html_say(html, MSG_PASSED_WHO));
    html_card_begin(html, (struct web_card){.id = "job", .is_live = true, .more = label});
    html_write(html, "<div class=\"body stack close\">");
    put_title(view);
    put_clock(view);
    if (view->job != nullptr) {
        put_news(view);
        job_slip_put_reach(view);
    }
    html_write(html, "</div><footer>");
    (view->job != nullptr ? put_job_actions : put_system_actions)(view);
    html_write(html, "</footer>");
    html_card_end(html);
}

void request_put_job_credit(const struct request_view *view)
{
    const struct job *job = view->job;
    if (job != nullptr && (job->state == JOB_PASSED || job->state == JOB_ACCEPTED)) {
        enum msg words =
            job->state == JOB_ACCEPTED ? MSG_PASSED_DONE_THEIRS : MSG_PASSED_DONE_NOT_THEIRS;
        struct html *html = view->html;
        size_t mark = html_mark(html);
        html_write(html, "<span class=\"grow\">%s</span>", html_say(html, words, name_party(view)));
        if (job->state == JOB_PASSED && request_job_allows(view, OP_JOB_FINISH)) {
            put_move(view, OP_JOB_FINISH, html_say(html, MSG_PASSED_NOTE_FINISHED), "little");
        }
        html_notice_box(html, (struct web_notice){"credit", .content = html_cut(html, mark)});
    }
}

/* ---- what they can see ---- */

void request_put_job_shown(const struct request_view *view)
{
    struct html *html = view->html;
    const struct job *job = view->job;
    if (job == nullptr || !job_is_live(html->store, job)) {
        return;
    }
    size_t photos = (strlen(job->photos) + 1) / JOB_ID_SIZE;
    struct markup change = html_some(html, "<a href=\"" COUNTER_ROOT "/matter/%s/job_show\">%s</a>",
                                     request_job_allows(view, OP_JOB_SHOW) ? job->ticket : nullptr,
                                     html_say(html, MSG_PASSED_CHANGE));
    html_card_begin(html, (struct web_card){html_say(html, MSG_PASSED_SHOWN), .beside = change});
    html_write(html, "<div class=\"body stack close\">%s%s<p class=\"small\">%s</p></div>",
               html_some(html, "<p class=\"typed\">%s</p>", request_job_read(view, job->words)),
               html_some(html, "<p>%s</p>",
                         photos > 0 ? html_say(html, MSG_PASSED_SHOWN_PHOTOS, photos) : nullptr),
               html_say(html, MSG_PASSED_SHOWN_HINT));
    html_card_end(html);
}
