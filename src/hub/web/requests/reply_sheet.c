#include "hub/web/requests/reply_sheet.h"

#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/domain/number.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/intake.h"
#include "core/i18n/msg/jobs.h"
#include "core/i18n/msg/requests.h"
#include "core/i18n/msg/work_orders.h"
#include "core/i18n/phrase.h"
#include "core/staff/member.h"
#include "features/duplicates/ties.h"
#include "features/requests/answers.h"
#include "features/requests/photos.h"
#include "features/requests/withheld.h"
#include "hub/web/front_desk/front_desk.h"
#include "hub/web/requests/parts.h"
#include "hub/web/requests/rows.h"

#define NOTE_TICK "note"
#define WORDS_TICK "words"

/* Returns whether this step of the request's history is printed on the reply sheet. The sheet has
 * the steps that say what was done about the request, but not the station's bookkeeping. */
static bool is_printed(const struct request_step *step)
{
    static const char *const kinds[] = {
        "file",     "jot",        "take",       "work",        "agree",          "delay",
        "transfer", "reply",      "contacted",  "unreached",   "done",           "refuse",
        "confirm",  "rate",       "reopen",     "follow_up",   "withdraw",       "merge",
        "job_pass", "job_accept", "job_finish", "job_decline", "job_not_mended", "job_remind",
        "redo",     "call_back"};
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        if (str_equal(step->kind, kinds[i])) {
            return !step->is_implied;
        }
    }
    return false;
}

/* Formats a date and time without "today", because paper is read on another day. */
static const char *say_moment(const struct html *html, instant at)
{
    return at == 0 ? ""
                   : arena_printf(html->arena, "%s %s", text_date_year(html->arena, html->lang, at),
                                  text_clock(html->arena, at));
}

/* The history steps for the reply sheet, latest first. The work on a merged request may be recorded
 * on it or on its lead, the request that it was merged into. */
struct course {
    const char *ticket, *party;
    struct request_step *steps;
    size_t n;
    struct request_step
        /* the lead request's steps whose typed text was not shared with this request */
        *private_steps;
    size_t private_n;
    bool is_leads;
};

/* Returns a step's typed words for the sheet. An outside party's reason for declining a job is left
 * out, because it is for staff only. */
static const char *say_words(const struct html *html, const struct request_step *step)
{
    return step->words.text.state == TYPED_READ &&
                   !str_equal(step->kind, op_kind_word(OP_JOB_DECLINE))
               ? text_said(html->lang, request_words_say(html->lang, step->words))
               : "";
}

static const char *name_tick(const struct request_view *view, const char *what,
                             const struct request_step *step)
{
    return arena_printf(view->html->arena, "%s%lld", what, (long long)step->op);
}

static bool has_tick(const struct request_view *view, const char *what,
                     const struct request_step *step)
{
    return turn_query(view->turn, name_tick(view, what, step)) != nullptr;
}

/* Adds to `course` a step by staff or an outside party from the lead, the request that this one was
 * merged into, unless this request has the step already. Text that went to all merged requests is
 * on this request's own step. Any other text may be about the lead's resident, so the sheet has it
 * only if the staff member ticks it. */
static void add_leads_step(const struct request_view *view, struct course *course,
                           const struct request_step *step)
{
    struct request_step *own = nullptr;
    size_t at = 0;
    bool is_before_filing =
        step->op != 0 ? step->op < view->summary.op : step->at < view->summary.filed_at;
    if (is_before_filing || (step->staff[0] == '\0' && step->to[0] == '\0')) {
        return;
    }
    for (size_t i = 0; i < course->n; i++) {
        struct request_step *one = &course->steps[i];
        own = one->op == step->op && str_equal(one->kind, step->kind) ? one : own;
        at += one->at > step->at || (one->at == step->at && one->op > step->op);
    }
    if (own == nullptr) {
        own = &course->steps[at];
        memmove(own + 1, own, (course->n++ - at) * sizeof *own);
        *own = *step;
        own->words = (struct request_words){.text = {TYPED_NONE, ""}};
    }
    if (own->words.is_typed || !is_printed(step) || say_words(view->html, step)[0] == '\0') {
        return;
    }
    if (step->words.is_typed) {
        course->private_steps[course->private_n++] = *step;
    }
    if (!step->words.is_typed || has_tick(view, WORDS_TICK, step)) {
        own->words = step->words;
    }
}

/* Returns a copy of the history steps, with a "delay" step marked as implied if nobody postponed
 * the request. A merged request gets such a step when a visit or contact moves the time limit of
 * its whole group. */
static struct request_step *copy_steps(const struct html *html, const struct request_step *steps,
                                       size_t n, size_t room)
{
    struct request_step *copy = arena_array(html->arena, room, sizeof *copy);
    for (size_t i = 0; i < n; i++) {
        copy[i] = steps[i];
        if (str_equal(steps[i].kind, op_kind_word(OP_DELAY))) {
            copy[i].is_implied =
                db_int(store_db(html->store), 0, "SELECT 1 FROM op WHERE n = ?1 AND kind <> ?2",
                       "is", steps[i].op, steps[i].kind) != 0;
        }
    }
    return copy;
}

static const char *find_party(const char *known, const struct request_step *steps, size_t n)
{
    for (size_t i = 0; i < n && known[0] == '\0'; i++) {
        known =
            steps[i].confirmed_at != 0 || str_equal(steps[i].kind, "job_pass") ? steps[i].to : "";
    }
    return known;
}

static struct course find_course(const struct request_view *view)
{
    struct html *html = view->html;
    struct course course = {.ticket = view->summary.ticket, .n = view->steps_len};
    struct request_step *leads = nullptr;
    size_t n = 0;
    struct request_ties ties;
    struct right_matter rights;
    struct store *store = view->reader.store;
    if (view->summary.is_duplicate && request_ties_read(store, course.ticket, &ties) &&
        member_matter(store, view->reader.member, ties.lead, &rights) && !rights.is_confidential &&
        member_may(view->reader.member->role, RIGHT_OPEN_REQUEST, &rights)) {
        course.ticket = arena_strdup(html->arena, ties.lead);
        n = request_timeline_read(&view->reader, course.ticket, &leads);
        leads = copy_steps(html, leads, n, n);
        course.private_steps = arena_array(html->arena, n, sizeof *leads);
        course.is_leads = true;
    }
    course.steps = copy_steps(html, view->steps, course.n, course.n + n);
    course.party = find_party(find_party(view->summary.party, leads, n), course.steps, course.n);
    for (size_t i = 0; i < n; i++) {
        add_leads_step(view, &course, &leads[i]);
    }
    return course;
}

static const char *say_closing(const struct request_view *view)
{
    const struct request_summary *summary = &view->summary;
    const char *when = say_moment(view->html, summary->closed_at);
    if (summary->order.due_at == 0 || !request_is_completed(summary->status.state)) {
        return when;
    }
    bool is_late = request_is_late(summary->order.due_at, summary->closed_at);
    return arena_printf(
        view->html->arena, "%s · %s", when,
        html_say(view->html, is_late ? MSG_REPLY_SHEET_LATE : MSG_REPLY_SHEET_IN_TIME));
}

static void put_facts(const struct request_view *view, const struct course *course)
{
    struct html *html = view->html;
    const struct request_summary *summary = &view->summary;
    char number[NUMBER_SHOWN_SIZE];
    number_show(summary->ticket, number);
    html_write(html, "<dl class=\"pairs\">");
    html_fact(html, html_say(html, MSG_WORK_ORDER_FROM),
              work_order_say_source(html->lang, summary->order.source));
    html_fact(html, html_say(html, MSG_WORK_ORDER_NUMBER), summary->order.number);
    html_fact(html, html_say(html, MSG_NOTED_CALL_ARRIVED), say_moment(html, summary->filed_at));
    html_fact(html, html_say(html, MSG_WORK_ORDER_DUE), say_moment(html, summary->order.due_at));
    html_fact(html, html_say(html, MSG_REQUESTS_HANDLER), summary->handler);
    html_fact(html, html_say(html, MSG_REQUESTS_SETTLED), say_closing(view));
    html_fact(html, html_say(html, MSG_REPLY_SHEET_PARTY), course->party);
    html_fact(html, html_say(html, MSG_REPLY_SHEET_NUMBER), number);
    html_write(html, "</dl>");
}

/* Reduces the request's location to its building, for a caller who has asked for confidentiality.
 * Even the typed description of a public place may include the caller's door number. */
static void keep_only_building(struct request_view *view, const json_t *person)
{
    const struct field *place = view->summary.place;
    struct answer_reader words = {store_catalogue(view->html->store), view->html->lang,
                                  view->html->arena};
    json_auto_t *filing = request_view_read_filing(view);
    view->summary.where = answers_say_place(&words, place, filing, person, PLACE_SHOWS_BUILDING);
    view->summary.is_place_typed = place->class != FIELD_CLASS_PERSONAL;
}

/* Writes what the request is about. The non-personal answers are read without `person`, so that a
 * home is named only by its building. */
static void put_matter(const struct request_view *view)
{
    struct html *html = view->html;
    struct request_view opened = *view, closed = *view;
    json_auto_t *person =
        request_reader_open(&view->reader, view->summary.ticket, view->summary.op);
    opened.person = person;
    closed.person = nullptr;
    if (view->summary.place != nullptr && withheld_is(html->store, view->summary.ticket)) {
        keep_only_building(&closed, person);
    }
    json_auto_t *open = request_view_list_open_answers(&closed);
    json_auto_t *personal = request_view_pick_answers(&opened, false);
    html_write(html, "<h3>%s</h3><dl>", html_say(html, MSG_REPLY_SHEET_MATTER));
    page_put_answers(html, personal);
    page_put_answers(html, open);
    if (view->summary.place != nullptr && view->summary.place->class == FIELD_CLASS_PERSONAL) {
        html_fact(html, html_say(html, MSG_REQUESTS_WHERE), closed.summary.where);
    }
    html_write(html, "</dl>");
}

/* Returns whether the step has an internal note. Such a note was written for colleagues, so the
 * sheet has it only if the member ticks it. */
static bool has_note(const struct request_step *step)
{
    for (enum lang lang = 0; lang < LANG_COUNT; lang++) {
        if (phrase_find(lang, step->note) == MSG_PHOTOS_ADDED) {
            return false;
        }
    }
    return step->note_state == NOTE_SHOWN && step->note[0] != '\0' &&
           (is_printed(step) || str_equal(step->kind, op_kind_word(OP_REQUEST_NOTE)));
}

static bool is_ticked(const struct request_view *view, const struct request_step *step)
{
    return has_note(step) && has_tick(view, NOTE_TICK, step);
}

static void put_tick(const struct request_view *view, const char *what,
                     const struct request_step *step, const char *words)
{
    html_write(view->html,
               "<label class=\"check same\"><input type=\"checkbox\" name=\"%s\" value=\"1\"%a>"
               "<span class=\"typed\">%s</span></label>",
               name_tick(view, what, step), html_flag(has_tick(view, what, step), "checked"),
               words);
}

static void put_ticks(const struct request_view *view, const struct course *course)
{
    struct html *html = view->html;
    size_t mark = html_mark(html);
    for (size_t i = course->n; i-- > 0;) {
        if (has_note(&course->steps[i])) {
            put_tick(view, NOTE_TICK, &course->steps[i], course->steps[i].note);
        }
    }
    for (size_t i = course->private_n; i-- > 0;) {
        const struct request_step *step = &course->private_steps[i];
        put_tick(view, WORDS_TICK, step, say_words(html, step));
    }
    struct markup ticks = html_cut(html, mark);
    if (!markup_is_empty(ticks)) {
        html_card_begin(
            html, (struct web_card){html_say(html, MSG_REPLY_SHEET_NOTES), .id = "sheet-notes"});
        html_write(html, "<form class=\"body line\" action=\"%s\">%s",
                   reply_sheet_make_link(html, view->summary.ticket), ticks);
        html_submit(html, html_say(html, MSG_REPLY_SHEET_TAKE_NOTES), "little");
        html_card_end(html);
    }
}

static void put_steps(const struct request_view *view, const struct course *course)
{
    struct html *html = view->html;
    html_write(html, "<h3>%s</h3><ol>", html_say(html, MSG_REPLY_SHEET_STEPS));
    for (size_t i = course->n; i-- > 0;) {
        const struct request_step *step = &course->steps[i];
        if (is_printed(step) || is_ticked(view, step)) {
            html_write(html, "<li><time>%s</time><div><p>%s</p>%s%s</div></li>\n",
                       say_moment(html, step->confirmed_at != 0 ? step->confirmed_at : step->at),
                       is_printed(step) ? request_format_step(html, step)
                                        : html_format(html, "<b>%s</b>", step->staff),
                       html_some(html, "<p class=\"typed\">%s</p>", say_words(html, step)),
                       html_some(html, "<p class=\"typed\">%s</p>",
                                 is_ticked(view, step) ? step->note : ""));
        }
    }
    html_write(html, "</ol>");
}

static void put_result(const struct request_view *view, const struct course *course)
{
    struct html *html = view->html;
    const struct request_summary *summary = &view->summary;
    const char *words = "";
    for (size_t i = 0; !request_is_open(summary->status.state) && i < course->n; i++) {
        int kind = op_kind_parse(course->steps[i].kind);
        if (kind == OP_REOPEN || kind == OP_REDO || words[0] != '\0') {
            break;
        }
        if (kind == OP_DONE || kind == OP_REFUSE || kind == OP_JOB_FINISH) {
            words = say_words(html, &course->steps[i]);
        }
    }
    html_write(
        html, "<h3>%s</h3><p><b>%s</b>%s</p>%s", html_say(html, MSG_REPLY_SHEET_RESULT),
        request_is_completed(summary->status.state)
            ? html_say(html, MSG_WORK_ORDER_COMPLETED)
            : request_say(html->lang, &summary->status, TOLD_STAFF),
        html_some(html, " · %s",
                  text_word(html->lang, "rating", text_number(html->arena, summary->rating))),
        html_some(html, "<p class=\"typed\">%s</p>", words));
}

static void put_photos_of(const struct request_view *view, const char *ticket, bool is_own,
                          size_t *count)
{
    struct html *html = view->html;
    struct request_photo *photos = nullptr;
    for (size_t i = 0, n = request_photos_list(html->store, ticket, html->arena, &photos); i < n;
         i++) {
        if (is_own || (!photos[i].is_visitors && photos[i].at >= view->summary.filed_at)) {
            const char *when = say_moment(html, photos[i].at);
            html_write(html,
                       "<figure><img src=\"" COUNTER_ROOT "/photo/%s.jpg\" alt=\"%s\">"
                       "<figcaption>%s</figcaption></figure>",
                       photos[i].id, html_say(html, MSG_PHOTOS_NUMBER, ++*count), when);
        }
    }
}

static void put_photos(const struct request_view *view, const struct course *course)
{
    struct html *html = view->html;
    size_t mark = html_mark(html), count = 0;
    put_photos_of(view, view->summary.ticket, true, &count);
    if (course->is_leads) {
        put_photos_of(view, course->ticket, false, &count);
    }
    struct markup figures = html_cut(html, mark);
    if (count > 0) {
        html_write(html, "<h3>%s</h3><div class=\"figures\">%s</div>",
                   html_say(html, MSG_REPLY_SHEET_PHOTOS), figures);
    }
}

static void put_sheet(const struct request_view *view)
{
    struct html *html = view->html;
    const struct course course = find_course(view);
    const struct station *station =
        catalogue_find_station(store_catalogue(html->store), view->summary.station);
    put_ticks(view, &course);
    html_write(html, "<article class=\"reply-sheet\"><header><p>%s</p><h2>%s</h2></header>",
               station != nullptr ? text_in(station->name, html->lang) : "",
               html_say(html, MSG_REPLY_SHEET_TITLE));
    put_facts(view, &course);
    put_matter(view);
    put_steps(view, &course);
    put_result(view, &course);
    put_photos(view, &course);
    html_write(html, "<footer><p>%s</p><p>%s</p><p>%s</p></footer></article>\n",
               html_say(html, MSG_REPLY_SHEET_HANDLER_SIGNS),
               html_say(html, MSG_REPLY_SHEET_HEAD_SIGNS),
               html_say(html, MSG_REPLY_SHEET_DATE_SIGNS));
}

void reply_sheet_put(const struct request_view *view)
{
    struct html *html = view->html;
    request_view_put_head(view, html_say(html, MSG_REPLY_SHEET_OPEN));
    if (!reply_sheet_may_read(view)) {
        html_notice(html, "", html_say(html, MSG_REPLY_SHEET_NO_RIGHT));
        return;
    }
    if (view->rights.is_confidential &&
        !str_equal(view->turn->session->opened, view->summary.ticket)) {
        html_notice(html, "", html_say(html, MSG_REPLY_SHEET_OPEN_FIRST));
        return;
    }
    if (request_is_open(view->summary.status.state)) {
        html_notice(html, "warn", html_say(html, MSG_REPLY_SHEET_STILL_OPEN));
    }
    struct web_button print = {html_say(html, MSG_REPLY_SHEET_PRINT), "print", "primary print",
                               .more = ATTRIBUTES(" type=\"button\" hidden")};
    struct web_button copy = {
        html_say(html, MSG_REPLY_SHEET_COPY),
        .more = html_attributes(html, " type=\"button\" id=\"copy-sheet\" hidden data-done=\"%s\"",
                                html_say(html, MSG_JOB_PAGE_SLIP_COPIED))};
    html_write(html,
               "<div class=\"line sheet-tools\">%s%s<p class=\"small grow text\">%s</p></div>\n",
               markup_button(html, print), markup_button(html, copy),
               html_say(html, MSG_REPLY_SHEET_HINT));
    put_sheet(view);
}
