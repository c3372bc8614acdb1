/* The cards of a request on its page: progress, promise, the words of staff, photos, history. */
#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/presence.h"
#include "core/content/catalogue/promise_words.h"
#include "core/domain/request.h"
#include "core/i18n/door.h"
#include "core/i18n/passed_words.h"
#include "features/emergency/life.h"
#include "features/requests/photos.h"
#include "features/wall/content.h"
#include "hub/form/told.h"
#include "hub/public/ticket/parts.h"

/* ---- progress ---- */

static instant find_time(const struct public_ticket *ticket, enum op_kind kind)
{
    const struct ticket_event *event = public_ticket_event(ticket, kind);
    return event != NULL ? event->at : 0;
}

/* How many of the four steps are done, or 0 if the request has left that way. */
static size_t count_steps(const struct ticket_view *view)
{
    switch (view->status.state) {
    case REQUEST_FILED:
        return 1;
    case REQUEST_TAKEN:
    case REQUEST_WORKING:
        return 2;
    case REQUEST_DONE:
        return 3;
    case REQUEST_CONFIRMED:
        return 4;
    default:
        return 0;
    }
}

/* A party accepts too, so the station's step must then say whose it is. */
static bool had_job(const struct ticket_view *view)
{
    for (size_t i = 0; i < view->events_len; i++) {
        if (str_starts(view->events[i].kind, JOB_EVENT_START)) {
            return true;
        }
    }
    return false;
}

enum { STEPS_MAX = 5 };

struct steps {
    struct step {
        const char *done, *ahead; /* its name once it is reached, and before */
        instant at;
    } all[STEPS_MAX];
    size_t n, done;
};

static void add_step(struct steps *steps, struct step step, bool is_done)
{
    steps->all[steps->n++] = step;
    steps->done = is_done ? steps->n : steps->done;
}

/* The request's own name for the step, if it has one. */
static struct step name_step(const struct html *html, const struct wording_step *own, enum msg done,
                             enum msg ahead, instant at)
{
    const char *name = own != NULL ? text_in(own->name, html->lang) : NULL;
    return (struct step){name != NULL ? name : text_get(html->lang, done),
                         name != NULL ? name : text_get(html->lang, ahead), at};
}

static instant find_posted_time(const struct ticket_view *view)
{
    instant at = 0;
    for (size_t i = 0; i < view->events_len; i++) {
        at = str_equal(view->events[i].kind, EVENT_POSTED) ? view->events[i].at : at;
    }
    return at;
}

static struct steps list_steps(const struct html *html, const struct public_ticket *ticket)
{
    const struct request_wording *wording = &ticket->wording;
    const struct wording_step *posted = wording_find(wording, WORDING_POSTED);
    const struct wording_step *taken = wording_find(wording, WORDING_TAKEN);
    const struct wording_step *done = wording_find(wording, WORDING_DONE);
    bool names_station = had_job(&ticket->view) && !ticket->view.status.has_system;
    bool is_posted = public_ticket_limit(ticket).is_posted;
    instant reopened_at = find_time(ticket, OP_REOPEN);
    size_t reached = count_steps(&ticket->view);
    struct steps steps = {.n = 0};
    add_step(&steps,
             name_step(html, NULL, MSG_PHONES_STEP_RECEIVED, MSG_PHONES_STEP_RECEIVED,
                       reopened_at != 0 ? reopened_at : ticket->view.created_at),
             true);
    if (taken != NULL || done == NULL) {
        add_step(&steps,
                 name_step(html, taken,
                           names_station ? MSG_PASSED_STEP_TAKEN : MSG_PHONES_STEP_TAKEN,
                           names_station ? MSG_PASSED_STEP_TAKE : MSG_PHONES_STEP_TAKE,
                           find_time(ticket, OP_TAKE)),
                 reached >= 2);
    }
    if (posted != NULL && (is_posted || reached < 3)) { /* Staff may settle it without the wall. */
        add_step(&steps,
                 name_step(html, posted, MSG_EVENT_POSTED, MSG_EVENT_POSTED,
                           find_posted_time(&ticket->view)),
                 is_posted);
    }
    add_step(
        &steps,
        name_step(html, done, MSG_PHONES_STEP_DONE, MSG_PHONES_STEP_DO, find_time(ticket, OP_DONE)),
        reached >= 3);
    if (!ticket->view.status.is_unrated && done == NULL) {
        add_step(&steps,
                 name_step(html, NULL, MSG_PHONES_STEP_CONFIRMED, MSG_PHONES_STEP_CONFIRM,
                           find_time(ticket, OP_CONFIRM)),
                 reached >= 4);
    }
    return steps;
}

static void put_steps(struct html *html, const struct public_ticket *ticket)
{
    if (count_steps(&ticket->view) == 0 || ticket->view.status.is_following) {
        return;
    }
    struct steps steps = list_steps(html, ticket);
    html_write(html, "<div class=\"body\"><ol class=\"steps\">");
    for (size_t i = 0; i < steps.n; i++) {
        instant at = steps.all[i].at;
        if (i >= steps.done) {
            html_write(html, "<li%a><span class=\"ring\"></span>%s</li>",
                       i == steps.done ? ATTRIBUTES(" aria-current=\"step\"")
                                       : ATTRIBUTES(" class=\"ahead\""),
                       steps.all[i].ahead);
            continue;
        }
        bool is_same_day = i > 0 && day_of_instant(at) == day_of_instant(steps.all[i - 1].at);
        const char *date = at != 0 && !is_same_day ? text_date(html->arena, html->lang, at) : NULL;
        const char *clock = at != 0 ? text_clock(html->arena, at) : NULL;
        html_write(html, "<li>%s%s%s%s</li>", markup_icon(html, "check"), steps.all[i].done,
                   html_some(html, "<small>%s</small>", date),
                   html_some(html, "<small>%s</small>", clock));
    }
    html_write(html, "</ol></div>\n");
}

/* ---- the promise ---- */

/* NULL: it is not known or not to be told, or another time has replaced it. */
static const struct urgency *find_promise(const struct public_ticket *ticket)
{
    return ticket->kind != NULL && ticket->view.agreed_at == 0 &&
                   public_ticket_event(ticket, OP_DELAY) == NULL &&
                   !public_ticket_limit(ticket).is_contacted
               ? request_find_urgency(ticket->kind, ticket->view.urgency)
               : NULL;
}

static bool is_overdue(const struct public_ticket *ticket, instant now)
{
    const struct ticket_view *view = &ticket->view;
    const struct urgency *urgency =
        ticket->kind != NULL ? request_find_urgency(ticket->kind, view->urgency) : NULL;
    struct request_limit limit = public_ticket_limit(ticket);
    bool has_come = urgency != NULL && urgency->is_arrival && limit.came_at != 0;
    return public_ticket_is_timed(ticket) && !has_come && view->status.passed != PASSED_FINISHED &&
           ticket->phone_to_call == NULL &&
           request_is_overdue(view->status.state, view->due_at, now);
}

static enum msg label_closing(const struct public_ticket *ticket)
{
    switch (ticket->view.status.state) {
    case REQUEST_REFUSED:
        return ticket->view.status.is_claim_over || ticket->view.status.is_referred ||
                       ticket->view.status.is_unrated
                   ? MSG_PHONES_ENDED_AT
                   : MSG_PHONES_REFUSED_AT;
    case REQUEST_WITHDRAWN:
        return MSG_PHONES_WITHDRAWN_AT;
    default:
        return MSG_PAGE_CLOSED;
    }
}

static void put_due(struct html *html, const struct public_ticket *ticket)
{
    const struct ticket_view *view = &ticket->view;
    const struct urgency *promise = find_promise(ticket);
    if (ticket->wording.is_untimed || ticket->view.status.is_following) {
        return;
    }
    if (!request_is_open(view->status.state)) {
        html_fact(html, html_say(html, label_closing(ticket)),
                  ticket_moment(html, view->closed_at));
    } else if (view->due_at != 0 && ticket->phone_to_call == NULL &&
               public_ticket_is_timed(ticket)) {
        const char *words =
            promise_words_say(ticket->station, promise, view->created_at, html->lang, html->arena);
        html_fact_markup(
            html, html_say(html, MSG_PAGE_DUE),
            html_format(html, "%s%s",
                        html_say(html, MSG_PAGE_DUE_BY, ticket_moment(html, view->due_at)),
                        html_some(html, "<small>%s</small>",
                                  promise_words_ask_to_ring(promise) ? NULL : words)));
    }
}

static void put_facts(struct html *html, const struct public_ticket *ticket)
{
    const struct ticket_view *view = &ticket->view;
    bool has_code = ticket->access == ACCESS_CODE;
    bool has_word = has_code && view->agreed_at != 0 && view->door_word[0] != '\0';
    html_write(html, "<dl class=\"facts\">");
    if (view->agreed_at != 0) {
        html_fact(html, html_say(html, MSG_TICKET_AGREED),
                  arena_printf(html->arena, "%s %s",
                               text_day(html->arena, html->lang, view->agreed_at),
                               text_span(html->arena, view->agreed_at, view->agreed_until)));
    }
    if (has_word) {
        html_fact(html, html_say(html, MSG_TICKET_DOOR_WORD),
                  door_word_in(html->arena, html->lang, view->door_word));
    }
    put_due(html, ticket);
    const char *warning = ticket->kind != NULL && public_ticket_is_open(ticket, html->now)
                              ? told_put_facts(html, view)
                              : "";
    if (has_code && view->rating >= 1 && view->rating <= TICKET_RATINGS) {
        html_fact(html, html_say(html, MSG_PHONES_YOUR_RATING),
                  text_get(html->lang, (enum msg)(MSG_RATING_1 + view->rating - 1)));
    }
    html_write(html, "</dl>");
    if (has_word) {
        html_notice(html, "warn", html_say(html, MSG_TICKET_DOOR_WORD_HINT));
    }
    const char *danger = html_say(html, MSG_DANGER_WARNING);
    html_notice(html, "bad", str_equal(warning, danger) ? NULL : warning);
    struct alarm *alarms = NULL;
    if (has_code && life_list(html->store, ticket->number, html->arena, &alarms) > 0 &&
        alarms[0].closed_at == 0 && !alarms[0].is_discreet) {
        html_notice(html, "bad", danger);
    }
    if (ticket->phone_to_call != NULL && ticket->station != NULL &&
        presence_find(store_catalogue(html->store), ticket->station, html->now)
            .phone.is_unanswered) {
        html_notice(html, "warn", html_say(html, MSG_HOURS_UNANSWERED));
    } else if (ticket->phone_to_call != NULL) {
        const char *phone = ticket->phone_to_call;
        struct markup words =
            html_format(html, "<span>%s %s</span>", html_say(html, MSG_RESULT_UNREACHED),
                        html_some(html, "<a class=\"whole\" href=\"tel:%s\">%s</a>", phone, phone));
        html_notice_box(html, (struct web_notice){.classes = "warn", .content = words});
    }
    if (is_overdue(ticket, html->now)) {
        html_notice(html, "bad", html_say(html, MSG_PAGE_OVERDUE));
    }
}

/* ---- words and photos ---- */

static void put_changes(struct html *html, const struct public_ticket *ticket)
{
    static const enum op_kind changes[] = {OP_RECLASSIFY, OP_MERGE};
    for (size_t i = 0; i < sizeof changes / sizeof changes[0]; i++) {
        const struct ticket_event *event = public_ticket_event(ticket, changes[i]);
        if (event != NULL) {
            html_write(html, "<p class=\"body\">%s%s</p>\n",
                       html_say_word(html, "event", event->kind),
                       html_some(html, " <b>%s</b>", event->note));
        }
    }
}

/* The notes of these steps are written for the resident. */
static bool has_words_of_staff(const struct ticket_event *event)
{
    int kind = op_kind_parse(event->kind);
    return event->note[0] != '\0' && (kind == OP_REPLY || kind == OP_DONE || kind == OP_REFUSE ||
                                      kind == OP_DELAY || str_equal(event->kind, EVENT_REFERRAL));
}

static const char *translate(const struct html *html, const char *note)
{
    return wall_translate(store_catalogue(html->store), html->arena, html->lang, note);
}

static bool is_of_wall(const struct ticket_event *event)
{
    return str_equal(event->kind, EVENT_POSTED) || op_kind_parse(event->kind) == OP_POSTING_STEP;
}

/* The latest step of the posting that the visitor has proposed or follows. */
static void put_wall_news(struct html *html, const struct ticket_view *view)
{
    const struct ticket_event *last = NULL;
    for (size_t i = 0; i < view->events_len; i++) {
        const struct ticket_event *event = &view->events[i];
        int kind = op_kind_parse(event->kind);
        last = is_of_wall(event) ? event : kind == OP_DONE || kind == OP_REFUSE ? NULL : last;
    }
    if (last != NULL) {
        html_write(html,
                   "<div class=\"body\"><h2 class=\"small\">%s · %s</h2>"
                   "<p class=\"lines\">%s</p></div>\n",
                   html_say_word(html, "event", last->kind), ticket_moment(html, last->at),
                   translate(html, last->note));
    }
}

/* A later reply must not hide why the request was closed, so both are shown. */
static void put_words(struct html *html, const struct public_ticket *ticket)
{
    const struct ticket_event *shown[2] = {NULL, NULL};
    for (size_t i = 0; i < ticket->view.events_len; i++) {
        const struct ticket_event *event = &ticket->view.events[i];
        if (str_equal(event->kind, op_kind_word(OP_REOPEN))) {
            shown[0] = shown[1] = NULL;
        } else if (has_words_of_staff(event) && str_equal(event->kind, op_kind_word(OP_REPLY))) {
            shown[1] = event;
        } else if (has_words_of_staff(event)) {
            shown[0] = event;
            shown[1] = NULL;
        } else if (str_equal(event->kind, JOB_EVENT_FINISHED) ||
                   op_kind_parse(event->kind) == OP_DONE ||
                   op_kind_parse(event->kind) == OP_DELAY) {
            shown[0] = NULL; /* The reason for an earlier postponement no longer applies. */
        }
    }
    for (size_t i = 0; i < 2; i++) {
        if (i == 0 && shown[i] != NULL &&
            ticket->view.status.is_following) { /* The program wrote it. */
            bool is_latest = shown[i] == &ticket->view.events[ticket->view.events_len - 1];
            html_write(html, "%s",
                       html_some(html, "<p class=\"body\">%s</p>\n",
                                 is_latest ? translate(html, shown[i]->note) : NULL));
        } else if (shown[i] != NULL) {
            html_write(html,
                       "<div class=\"body\"><h2 class=\"small\">%s · %s</h2>"
                       "<p class=\"lines\">%s</p></div>\n",
                       html_say(html, MSG_EVENT_REPLY), ticket_moment(html, shown[i]->at),
                       translate(html, shown[i]->note));
        }
    }
}

static void put_photos(struct ticket_work *work, const struct request_photo *photos, size_t n,
                       bool are_visitors)
{
    struct html *html = &work->visit.html;
    int64_t count = 0;
    for (size_t i = 0; i < n; i++) {
        if (!photos[i].is_shown || photos[i].is_visitors != are_visitors) {
            continue;
        }
        if (count++ == 0) {
            html_write(
                html,
                "<div class=\"body stack close\"><h2 class=\"small\">%s</h2><ul class=\"photos\">",
                html_say(html, are_visitors ? MSG_PHONES_YOUR_PHOTOS : MSG_PHOTOS_AFTER));
        }
        const char *link = public_link(
            &work->visit, ticket_path(work, arena_printf(html->arena, "?photo=%s", photos[i].id)));
        html_write(html, "<li><a href=\"%s\"><img loading=\"lazy\" src=\"%s\" alt=\"%s\"></a></li>",
                   link, link, html_say(html, MSG_PHOTOS_NUMBER, count));
    }
    html_write(html, "%s", count > 0 ? MARKUP("</ul></div>\n") : MARKUP(""));
}

static void put_party(struct html *html, const struct ticket_view *view)
{
    const char *note = NULL;
    for (size_t i = 0; view->status.passed == PASSED_FINISHED && i < view->events_len; i++) {
        note = str_equal(view->events[i].kind, JOB_EVENT_FINISHED) ? view->events[i].note : note;
    }
    struct passed_words words = passed_say(html->arena, html->lang, view->status.passed,
                                           html->lang == LANG_EN ? view->party_en : view->party,
                                           view->party_comes_at, html->now);
    html_write(html, "<div class=\"body\" id=\"party\"><p><b>%s</b></p>%s<p>%s</p></div>\n",
               words.title, html_some(html, "<p class=\"lines\">%s</p>", note), words.line);
}

void ticket_put_request(struct ticket_work *work)
{
    struct html *html = &work->visit.html;
    const struct public_ticket *ticket = &work->ticket;
    html_card_begin(html,
                    (struct web_card){.more = html_attribute(html, "aria-label",
                                                             html_say(html, MSG_PHONES_PROGRESS))});
    if (!text_is_empty(ticket->posting_words)) {
        html_write(html, "<div class=\"body\">%s<p><b>%s</b></p></div>\n",
                   html_some(html, "<h2 class=\"small\">%s</h2>", ticket->wall_name),
                   ticket->posting_words);
    }
    put_steps(html, ticket);
    if (ticket->view.status.passed != PASSED_NO && ticket->kind != NULL) {
        put_party(html, &ticket->view);
    }
    /* While the page asks for the confirmation, the steps and the form say everything. */
    if (!work->visit.is_on || !public_ticket_offers(ticket, OP_CONFIRM, html->now)) {
        html_write(html, "<div class=\"body stack close\">");
        put_facts(html, ticket);
        ticket_put_next(work);
        html_write(html, "</div>\n");
    }
    if (ticket->kind != NULL) {
        struct request_photo *photos = NULL;
        size_t n = request_photos_list(html->store, ticket->number, html->arena, &photos);
        put_changes(html, ticket);
        put_wall_news(html, &ticket->view);
        put_words(html, ticket);
        put_photos(work, photos, n, false);
        put_photos(work, photos, n, true);
    } else if (ticket->access == ACCESS_CODE) {
        /* The sentence is always there, so it does not reveal whether staff have written. */
        html_write(html, "<p class=\"body\">%s</p>\n", html_say(html, MSG_PHONES_REPLIES_AT_KIOSK));
    }
    html_card_end(html);
}

/* ---- history ---- */

enum { HISTORY_BYTES_MAX = 6000, EVENT_MARKUP_BYTES = 150 };

/* A note may be 2 kB long, and the page must stay small, so the oldest events may be left out. */
static size_t find_first_shown(const struct ticket_view *view)
{
    size_t first = view->events_len;
    for (size_t bytes = 0; first > 0; first--) {
        bytes += EVENT_MARKUP_BYTES + strlen(view->events[first - 1].note);
        if (bytes > HISTORY_BYTES_MAX) {
            break;
        }
    }
    return first;
}

void ticket_put_history(struct ticket_work *work)
{
    struct html *html = &work->visit.html;
    const struct ticket_view *view = &work->ticket.view;
    if (work->ticket.kind == NULL ||
        (view->events_len < 2 && public_ticket_event(&work->ticket, OP_TRANSFER) == NULL)) {
        return;
    }
    ticket_begin_fold(html, "list", MSG_TICKET_HISTORY, ATTRIBUTES(""));
    html_write(html, "<ol class=\"rows\">");
    size_t first = find_first_shown(view);
    if (first + view->events_more > 0) {
        html_write(html, "<li class=\"small\">%s</li>",
                   html_say(html, MSG_LIST_STEPS_MORE, first + view->events_more));
    }
    for (size_t i = first; i < view->events_len; i++) {
        const struct ticket_event *event = &view->events[i];
        int kind = op_kind_parse(event->kind);
        bool has_note = has_words_of_staff(event) || is_of_wall(event) || kind == OP_REOPEN ||
                        kind == OP_RECLASSIFY || kind == OP_TRANSFER ||
                        str_starts(event->kind, JOB_EVENT_START);
        const char *note = has_note ? translate(html, event->note) : NULL;
        const struct wording_step *own = wording_find_event(&work->ticket.wording, event->kind);
        bool is_by_station = str_equal(event->kind, op_kind_word(OP_TAKE)) && had_job(view);
        html_write(html, "<li><span class=\"grow\">%s<small>%s</small>%s</span></li>",
                   is_by_station ? html_say(html, MSG_PASSED_STEP_TAKEN)
                   : own != NULL ? text_in(own->name, html->lang)
                                 : html_say_word(html, "event", event->kind),
                   ticket_moment(html, event->at),
                   html_some(html, "<small class=\"lines\">%s</small>", note));
    }
    html_write(html, "</ol></details>\n");
}
