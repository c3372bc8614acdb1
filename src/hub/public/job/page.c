/* Writes the page on which an outside party, such as a repairer, sees a job. */
#include <string.h>

#include "base/str.h"
#include "core/i18n/door.h"
#include "core/i18n/msg/intake.h"
#include "core/i18n/msg/jobs.h"
#include "core/i18n/msg/work_orders.h"
#include "core/store/envelopes/typed.h"
#include "features/requests/photos.h"
#include "hub/public/files.h"
#include "hub/public/job/parts.h"

constexpr int GONE = 410;
constexpr int LOCKED = 423;

const char *job_page_path(const struct job_work *work, const char *query)
{
    return arena_printf(work->reader.arena, "%s%s",
                        job_link_make_path(work->reader.keys, work->job.id, work->reader.arena),
                        query);
}

bool job_page_shows_photo(const struct job_work *work, const char *id, int64_t op)
{
    return job_has_released_photo(&work->job, id) ||
           job_sheet_is_own_photo(work->reader.store, &work->job, op);
}

/* ---- what is to be done ---- */

static struct markup format_words(struct job_work *work, const char *stored)
{
    const struct job_reader *reader = &work->reader;
    return html_some(&work->visit.html, "<p class=\"lines\">%s</p>",
                     typed_read(reader->store, reader->keys, stored, reader->arena).text);
}

/* Returns the markup of the photos that staff released to the outside party or, with `are_own`, of
 * the party's own photos. */
static struct markup format_photos(struct job_work *work, bool are_own)
{
    struct html *html = &work->visit.html;
    struct request_photo *photos = nullptr;
    size_t n = request_photos_list(html->store, work->job.ticket, html->arena, &photos), shown = 0;
    size_t mark = html_mark(html);
    for (size_t i = 0; i < n; i++) {
        if (job_page_shows_photo(work, photos[i].id, photos[i].op) &&
            job_sheet_is_own_photo(html->store, &work->job, photos[i].op) == are_own) {
            const char *query = arena_printf(html->arena, "?photo=%s", photos[i].id);
            const char *link = public_link(&work->visit, job_page_path(work, query));
            html_write(html, "<li><a href=\"%s\"><img src=\"%s\" alt=\"%s\"></a></li>", link, link,
                       html_say(html, MSG_PHOTOS_NUMBER, ++shown));
        }
    }
    return html_some(html, "<ul class=\"photos\">%s</ul>", html_cut(html, mark));
}

static void put_time(struct job_work *work, enum msg label, instant at)
{
    struct html *html = &work->visit.html;
    const char *moment = text_moment(html->arena, html->lang, at, html->now);
    bool is_late = at < html->now && work->job.state != JOB_FINISHED;
    struct markup late = html_some(html, " <span class=\"tag red\">%s</span>",
                                   is_late ? html_say(html, MSG_JOB_PAGE_LATE) : nullptr);
    if (at != 0) {
        html_fact_markup(html, html_say(html, label),
                         html_format(html, "%s%s", html_say(html, MSG_JOB_PAGE_BY, moment), late));
    }
}

static void put_steps(struct job_work *work)
{
    struct html *html = &work->visit.html;
    struct markup tick = markup_icon(html, "check");
    html_write(html, "<div class=\"body\"><ol class=\"steps\"><li>%s%s</li>", tick,
               html_say(html, MSG_JOB_PAGE_STEP_ACCEPTED));
    if (work->job.state == JOB_FINISHED) {
        html_write(html, "<li>%s%s</li><li aria-current=\"step\">", tick,
                   html_say(html, MSG_JOB_PAGE_STEP_FINISHED));
    } else {
        html_write(html,
                   "<li aria-current=\"step\"><span class=\"ring\"></span>%s</li>"
                   "<li class=\"ahead\">",
                   html_say(html, MSG_JOB_PAGE_STEP_WORKING));
    }
    html_write(html, "<span class=\"ring\"></span>%s</li></ol></div>",
               html_say(html, MSG_JOB_PAGE_STEP_CONFIRM));
}

static void put_task(struct job_work *work, const struct job_sheet *sheet)
{
    struct html *html = &work->visit.html;
    struct attributes label = html_attribute(html, "aria-label", html_say(html, MSG_JOB_PAGE_WHAT));
    html_card_begin(html, (struct web_card){.id = "task", .more = label});
    if (work->job.state != JOB_PASSED) {
        put_steps(work);
    }
    html_write(html, "<div class=\"body stack close\"><dl class=\"facts\">");
    put_time(work, MSG_JOB_PAGE_DUE, work->job.due_at);
    put_time(work, MSG_JOB_PAGE_COMES, work->job.state == JOB_ACCEPTED ? work->job.comes_at : 0);
    html_fact(html, html_say(html, MSG_JOB_PAGE_PLACE),
              sheet->lacks_place ? html_say(html, MSG_JOB_PAGE_ASK_PLACE) : sheet->place);
    for (size_t i = 0; i < sheet->answers_len; i++) {
        html_fact(html, sheet->answers[i].question, sheet->answers[i].answer);
    }
    struct markup photos = format_photos(work, false);
    html_write(html, "</dl>%s%s</div>", format_words(work, work->job.words), photos);
    html_card_end(html);
}

/* ---- the resident ---- */

static void put_visit(struct job_work *work, const struct job_visit *visit)
{
    struct html *html = &work->visit.html;
    enum msg title = visit->is_neighbours ? MSG_JOB_PAGE_VISIT_OTHER : MSG_JOB_PAGE_VISIT;
    const char *word =
        work->job.state == JOB_ACCEPTED
            ? door_word_in(
                  html->arena, html->lang,
                  typed_read(html->store, work->reader.keys, visit->word, html->arena).text)
            : html_say(html, MSG_JOB_PAGE_WORD_LATER);
    html_card_begin(html, (struct web_card){.title = html_say(html, title)});
    html_write(html, "<div class=\"body stack close\"><p><b>%s</b>%s</p><dl class=\"facts\">",
               job_say_visit(visit, html->lang, html->arena),
               html_some(html, " <span class=\"tag red\">%s</span>",
                         visit->until < html->now ? html_say(html, MSG_JOB_PAGE_LATE) : nullptr));
    html_fact(html, html_say(html, MSG_JOB_PAGE_WORD), word);
    html_write(
        html, "</dl><p class=\"small\">%s%s</p></div>",
        html_some(html, "%s ",
                  visit->is_neighbours ? html_say(html, MSG_JOB_PAGE_VISIT_OTHER_HINT) : nullptr),
        html_say(html, visit->word[0] != '\0' ? MSG_JOB_PAGE_VISIT_HINT : MSG_COMER_JOB_HINT));
    html_card_end(html);
}

static void put_locked(struct html *html, enum msg why)
{
    html_write(html, "<p class=\"locked\">%s<span>%s</span></p>\n", markup_icon(html, "lock"),
               html_say(html, why));
}

static void put_person(struct html *html, const struct job_contact *contact)
{
    const char *phone = contact->phone;
    html_card_begin(html, (struct web_card){html_say(html, MSG_JOB_PAGE_CONTACT), .id = "contact"});
    html_write(html, "<div class=\"body stack close\">%s<dl class=\"facts\">",
               html_some(html, "<p><b>%s</b></p>", contact->name));
    for (size_t i = 0; i < contact->doors_len; i++) {
        html_fact(html, contact->doors[i].question, contact->doors[i].answer);
    }
    html_write(html, "</dl>");
    html_notice(html, "warn", contact->advice);
    if (phone[0] != '\0' && phone[strspn(phone, "0123456789")] == '\0') {
        html_button(html, (struct web_button){text_phone(html->arena, phone), "phone", "large full",
                                              .href = html_address(html->arena, "tel:%s", phone)});
    } else {
        html_write(html, "<p>%s</p>",
                   phone[0] != '\0' ? phone : html_say(html, MSG_JOB_PAGE_NO_PHONE));
    }
    html_write(html, "<p class=\"small\">%s</p></div>", html_say(html, MSG_JOB_PAGE_LOOK_HINT));
    html_card_end(html);
}

/* Writes the resident's contact section. Before the job is accepted, the page promises the contact
 * only if accepting would reveal it. */
static void put_contact(struct job_work *work)
{
    struct html *html = &work->visit.html;
    struct job_contact contact;
    struct job accepted = work->job;
    accepted.state = JOB_ACCEPTED;
    if (!work->visit.is_on || !job_may_see_contact(html->store, &accepted)) {
        put_locked(html, MSG_JOB_PAGE_CONTACT_NONE);
    } else if (work->job.state == JOB_PASSED) {
        put_locked(html, MSG_JOB_PAGE_CONTACT_LATER);
    } else if (work->has_looked && job_sheet_read_contact(&work->reader, &work->job, &contact)) {
        put_person(html, &contact);
    } else {
        job_page_put_look(work);
    }
}

/* ---- the pages ---- */

static void put_report(struct job_work *work)
{
    struct html *html = &work->visit.html;
    if (job_sheet_is_own_report(html->store, &work->job)) {
        struct markup photos = format_photos(work, true);
        html_card_begin(html,
                        (struct web_card){html_say(html, MSG_JOB_PAGE_YOUR_WORK), .id = "report"});
        html_write(html, "<div class=\"body stack close\">%s%s</div>",
                   format_words(work, work->job.note), photos);
        html_card_end(html);
    }
}

static void put_main(struct job_work *work, const struct job_sheet *sheet)
{
    struct html *html = &work->visit.html;
    enum job_state state = work->job.state;
    if (state == JOB_FINISHED) {
        html_notice(html, "good", html_say(html, MSG_JOB_PAGE_WAITING));
        put_task(work, sheet);
        put_report(work);
        return;
    }
    if (state == JOB_PASSED && work->job.disputes > 0) {
        html_notice(html, "warn", html_say(html, MSG_JOB_PAGE_NOT_MENDED));
    }
    if (work->job.changed_at != 0) {
        html_notice(
            html, "warn",
            html_say(html, MSG_JOB_PAGE_TERMS_CHANGED,
                     text_moment(html->arena, html->lang, work->job.changed_at, html->now)));
    }
    for (const struct job_visit *visit = job_list_visits(html->store, &work->job, html->arena);
         visit != nullptr; visit = visit->next) {
        put_visit(work, visit);
    }
    put_task(work, sheet);
    put_contact(work);
    if (work->visit.is_on) {
        (state == JOB_PASSED ? job_page_put_acceptance : job_page_put_finish)(work);
    } else {
        html_notice(html, "warn", html_say(html, MSG_JOB_PAGE_READ_ONLY));
    }
}

static bool asks_for(const struct job_work *work, enum op_kind kind)
{
    return work->visit.is_on && job_allows(work->job.state, kind, false) &&
           str_equal(route_query(work->visit.call, "do"), op_kind_word(kind));
}

enum route_next job_page_write(struct job_work *work, int status)
{
    struct public_visit *visit = &work->visit;
    struct html *html = &visit->html;
    const struct job_sheet sheet = job_sheet_read(&work->reader, &work->job);
    const char *tail = html_say(html, MSG_JOB_PAGE_TAIL, sheet.tail);
    const char *party = sheet.party[0] != '\0' ? html_say(html, MSG_JOB_PAGE_FOR, sheet.party)
                                               : html_say(html, MSG_JOB_PAGE_TITLE);
    public_page_begin(
        visit, &(struct public_head){
                   sheet.kind, arena_printf(html->arena, "%s · %s", party, tail),
                   .css = arena_printf(html->arena, "%s%s", public_ticket_css, public_job_css),
                   .is_docked = visit->is_on && work->job.state != JOB_FINISHED});
    html_outcome(html, "bad", work->error != nullptr ? work->error : work->photos.error);
    if (asks_for(work, OP_JOB_DECLINE)) {
        job_page_put_decline(work);
    } else if (asks_for(work, OP_JOB_TIME) && job_may_name_time(&work->job, html->now)) {
        job_page_put_time(work);
    } else {
        put_main(work, &sheet);
    }
    public_put_contact(visit);
    return public_page_end(visit, status);
}

static enum msg explain_end(struct store *store, const struct job *job)
{
    if (job->state == JOB_DECLINED) {
        return MSG_JOB_PAGE_ENDED_DECLINED;
    }
    if (job_find_reopening(store, job) != 0) {
        return MSG_JOB_PAGE_ENDED_REOPENED;
    }
    if (job->state == JOB_CONFIRMED) {
        return MSG_JOB_PAGE_ENDED_CONFIRMED;
    }
    if (job_was_done(store, job)) {
        return MSG_JOB_PAGE_ENDED_DONE;
    }
    return job->state == JOB_ENDED ? MSG_JOB_PAGE_ENDED_OFF : MSG_JOB_PAGE_ENDED_OTHER;
}

/* Writes the page for a job that is no longer available. The link may have been forwarded, so the
 * page says nothing about the request. A job that was stopped because its kind became confidential
 * looks like one that was taken back. */
enum route_next job_page_write_closed(struct job_work *work)
{
    if (work->access != JOB_ACCESS_ENDED) {
        return public_notice_with(&work->visit, LOCKED, MSG_JOB_PAGE_UNSURE,
                                  MSG_JOB_PAGE_UNSURE_HINT);
    }
    return public_notice_with(&work->visit, GONE, MSG_JOB_PAGE_ENDED,
                              explain_end(work->reader.store, &work->job));
}
