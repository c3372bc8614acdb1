#include "hub/web/requests/job_slip.h"

#include <string.h>

#include "base/str.h"
#include "core/domain/charge.h"
#include "core/domain/number.h"
#include "core/i18n/msg/desk_work.h"
#include "core/i18n/msg/jobs.h"
#include "core/i18n/phrase.h"
#include "core/staff/member.h"
#include "core/store/envelopes/typed.h"
#include "features/escalation/job_standing.h"
#include "hub/web/frame.h"
#include "hub/web/requests/amend_link.h"
#include "hub/web/requests/rows.h"
#include "service/public/job_sheet.h"
#include "service/public/switch.h"

constexpr int NOT_FOUND = 404;

/* Returns whether the staff member may hand out the job's link. The link can reveal the resident's
 * phone and address, so this needs the right to read those. It also reveals the home visit's
 * password, so the looser right that staff have for requests that nobody has taken is not
 * enough. */
static bool may_hand_out(const struct turn *turn, const struct job *job)
{
    struct right_matter rights;
    if (!job_is_live(turn->store, job) ||
        !member_matter(turn->store, &turn->member, job->ticket, &rights)) {
        return false;
    }
    return charge_allows(turn->member.role, RIGHT_OPEN_REQUEST, &rights);
}

static void put_hold(struct html *html, const struct job *job)
{
    if (job->state != JOB_FINISHED && job_sheet_is_held(html->store, job, html->now)) {
        html_notice(html, "warn", html_say(html, MSG_JOB_PAGE_SLIP_HELD));
    }
}

static const char *say_reach(struct html *html, struct party_reach reach)
{
    switch (reach.told) {
    case PARTY_SENT:
        return html_say(html, MSG_PASSED_REACH_SENT, request_row_say_time(html, reach.at));
    case PARTY_QUEUED:
        return html_say(html, MSG_PASSED_REACH_QUEUED);
    case PARTY_FAILED:
        return html_say(html, MSG_PASSED_REACH_FAILED);
    default:
        return html_say(html, MSG_PASSED_REACH_NONE);
    }
}

/* Says whether the outside party has been notified of the job, which staff need to know until it
 * answers. */
static void put_reach(struct html *html, const struct job *job)
{
    struct party_reach reach = party_find_reach(html->store, job);
    html_write(html, "<p id=\"reach\">%s</p>", say_reach(html, reach));
}

void job_slip_put_reach(const struct request_view *view)
{
    struct html *html = view->html;
    const struct job *job = view->job;
    if (job_is_live(html->store, job)) {
        put_hold(html, job);
        if (job->state == JOB_PASSED && job->disputes == 0) {
            put_reach(html, job);
        }
    }
}

void job_slip_put_link(const struct request_view *view)
{
    struct html *html = view->html;
    const struct job *job = view->job;
    if (job->state != JOB_FINISHED && may_hand_out(view->turn, job)) {
        const char *href = html_address(html->arena, COUNTER_ROOT JOB_SLIP_PATH "%s", job->ticket);
        html_button(html, (struct web_button){html_say(html, MSG_JOB_PAGE_SLIP), .href = href});
    }
}

void job_slip_put_place_offer(const struct turn *turn, struct html *html, const char *ticket,
                              const struct job_sheet *sheet)
{
    if (sheet->lacks_place || sheet->is_vague) {
        struct markup content = html_format(
            html, "%s %s",
            html_say(html, sheet->lacks_place ? MSG_PASSED_LACKS_PLACE : MSG_PASSED_VAGUE_PLACE),
            request_format_amend_link(turn, html, ticket, MSG_AMEND_PICK_PLACE));
        html_notice_box(html, (struct web_notice){"warn", .content = content});
    }
}

/* Formats a date and time without "today", because paper is read on another day. */
static const char *say_moment(const struct html *html, instant at)
{
    return arena_printf(html->arena, "%s %s", text_date(html->arena, html->lang, at),
                        text_clock(html->arena, at));
}

static void put_facts(struct html *html, const struct job *job, const struct job_sheet *sheet,
                      const struct station *station)
{
    html_write(html, "<h3>%s</h3><dl>", sheet->kind);
    html_fact(html, html_say(html, MSG_JOB_PAGE_PARTY), sheet->party);
    html_fact(html, html_say(html, MSG_JOB_PAGE_PLACE),
              sheet->lacks_place ? html_say(html, MSG_JOB_PAGE_ASK_PLACE) : sheet->place);
    html_fact_markup(html, html_say(html, MSG_JOB_PAGE_SLIP_EXACTLY),
                     MARKUP("<span class=\"blank\"></span>"));
    for (size_t i = 0; i < sheet->answers_len; i++) {
        html_fact(html, sheet->answers[i].question, sheet->answers[i].answer);
    }
    html_fact(html, html_say(html, MSG_JOB_PAGE_DUE),
              job->due_at != 0 ? html_say(html, MSG_JOB_PAGE_BY, say_moment(html, job->due_at))
                               : nullptr);
    const struct job_visit *visits = job_list_visits(html->store, job, html->arena);
    for (const struct job_visit *visit = visits; visit != nullptr; visit = visit->next) {
        html_fact(
            html,
            html_say(html, visit->is_neighbours ? MSG_JOB_PAGE_VISIT_OTHER : MSG_JOB_PAGE_VISIT),
            job_say_visit(visit, html->lang, html->arena));
    }
    html_fact(html, html_say(html, MSG_JOB_PAGE_WORD),
              visits != nullptr ? html_say(html, MSG_JOB_PAGE_SLIP_WORD) : nullptr);
    html_fact(html, html_say(html, MSG_JOB_PAGE_STATION),
              station != nullptr ? station->phone : nullptr);
    html_write(html, "</dl><hr>");
}

/* Writes the printable sheet for the outside party. Paper cannot be taken back or erased, so the
 * only free text on it is `words`, which staff have written for the party. */
static void put_slip(struct html *html, const struct job *job, const struct job_sheet *sheet,
                     const char *words, const char *link)
{
    const struct station *station =
        catalogue_find_station(store_catalogue(html->store), job->station);
    html_write(html, "<article class=\"job-slip\"><p>%s</p><h2>%s</h2><p>%s</p><hr>",
               station != nullptr ? text_in(station->name, html->lang) : "",
               html_say(html, MSG_JOB_PAGE_TITLE), html_say(html, MSG_JOB_PAGE_TAIL, sheet->tail));
    put_facts(html, job, sheet, station);
    html_write(html, "%s", html_some(html, "<p class=\"typed\"><b>%s</b></p><hr>", words));
    if (link != nullptr) {
        html_write(html, "%s<p><b>%s</b></p><p>%s</p><hr><p>%s</p>",
                   markup_code(html, link, html_say(html, MSG_JOB_PAGE_SLIP_CODE)),
                   html_say(html, public_switch_is_on(html->store) ? MSG_JOB_PAGE_SLIP_SCAN
                                                                   : MSG_JOB_PAGE_SLIP_SCAN_ONLY),
                   html_say(html, MSG_JOB_PAGE_SLIP_NO_ACCOUNT),
                   html_say(html, MSG_JOB_PAGE_SLIP_BY_HAND));
    }
    html_write(html,
               "<p class=\"by-hand\">%s</p><p class=\"by-hand\">%s</p><hr><p>%s</p></article>\n",
               html_say(html, MSG_JOB_PAGE_SLIP_TICKS), html_say(html, MSG_JOB_PAGE_SLIP_SIGN),
               html_say(html, MSG_JOB_PAGE_SLIP_PRINTED, say_moment(html, html->now)));
}

/* If `words`, staff's text for the outside party, begins with a line that gives the location and
 * `sheet` has none, moves that location into `sheet`. Returns the remaining text. */
static const char *take_place(struct arena *arena, const char *words, struct job_sheet *sheet)
{
    const char *label = phrase_fill(arena, LANG_ZH, MSG_TYPED_PLACE_LINE, "", "");
    if (!sheet->lacks_place || !str_starts(words, label)) {
        return words;
    }
    words += strlen(label);
    size_t len = strcspn(words, "\n");
    sheet->place = arena_strndup(arena, words, len);
    sheet->lacks_place = sheet->is_vague = false;
    return words + len + (words[len] != '\0');
}

static void put_sharing(struct html *html, const char *link)
{
    if (link == nullptr) {
        html_notice(html, "warn", html_say(html, MSG_JOB_PAGE_SLIP_NO_ADDRESS));
        return;
    }
    if (!public_switch_is_on(html->store)) {
        html_notice(html, "warn", html_say(html, MSG_JOB_PAGE_SLIP_READ_ONLY));
    }
    struct attributes copy =
        html_attributes(html, " id=\"job-copy\" type=\"button\" data-done=\"%s\" hidden",
                        html_say(html, MSG_JOB_PAGE_SLIP_COPIED));
    html_card_begin(html, (struct web_card){.title = html_say(html, MSG_JOB_PAGE_SLIP_LINK)});
    html_write(html,
               "<div class=\"body stack close\"><p id=\"job-link\">%s</p><p>%s</p>"
               "<p class=\"small\">%s</p></div>",
               link,
               markup_button(
                   html, (struct web_button){html_say(html, MSG_JOB_PAGE_SLIP_COPY), .more = copy}),
               html_say(html, MSG_JOB_PAGE_SLIP_LINK_HINT));
    html_card_end(html);
}

enum counter_next job_slip_show(struct turn *turn)
{
    char ticket[TICKET_SIZE];
    struct job job;
    struct html html;
    if (!number_parse(turn->rest, ticket) ||
        !job_find_current(turn->store, ticket, turn->arena, &job) || !may_hand_out(turn, &job)) {
        counter_refuse(turn, NOT_FOUND, MSG_JOB_PAGE_SLIP_GONE);
        return COUNTER_ANSWERS;
    }
    struct request_reader staff = request_rows_begin(turn);
    const struct job_reader reader = {turn->store, staff.keys, turn->arena, turn->lang, staff.now};
    struct job_sheet sheet = job_sheet_read(&reader, &job);
    const char *words = take_place(
        turn->arena, typed_read(turn->store, staff.keys, job.words, turn->arena).text, &sheet);
    const char *link = job_link_make(turn->store, staff.keys, job.id, turn->arena);
    const char *title = text_get(turn->lang, MSG_JOB_PAGE_SLIP);
    frame_begin(turn, &html, title, "column job-slip-page");
    html_begin_head(&html, title);
    html_button(&html, (struct web_button){
                           html_say(&html, MSG_JOB_PAGE_SLIP_BACK),
                           .href = html_address(turn->arena, COUNTER_ROOT "/matter/%s", ticket)});
    html_button(&html, (struct web_button){html_say(&html, MSG_JOB_PAGE_SLIP_PRINT),
                                           .classes = "primary print",
                                           .more = ATTRIBUTES(" type=\"button\" hidden")});
    html_write(&html, "</div>");
    put_hold(&html, &job);
    job_slip_put_place_offer(turn, &html, ticket, &sheet);
    put_sharing(&html, link);
    put_slip(&html, &job, &sheet, words, link);
    access_add_shown(staff.shown, ticket);
    request_rows_record(turn, &staff, arena_printf(turn->arena, "job_slip/%s", ticket));
    return frame_end(turn, &html);
}
