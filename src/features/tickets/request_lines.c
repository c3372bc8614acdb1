/* A request's state, its promise and how that was kept. */
#include "base/str.h"
#include "core/content/catalogue/promise_words.h"
#include "core/content/catalogue/working_time.h"
#include "core/i18n/door.h"
#include "core/i18n/msg/figures.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/jobs.h"
#include "core/i18n/msg/neighbours.h"
#include "core/i18n/msg/phone.h"
#include "core/i18n/msg/requests.h"
#include "core/i18n/msg/results.h"
#include "core/i18n/msg/tickets.h"
#include "core/i18n/msg/visits.h"
#include "core/i18n/msg/work_orders.h"
#include "core/i18n/passed_words.h"
#include "core/i18n/phrase.h"
#include "core/i18n/say.h"
#include "core/store/records/promised.h"
#include "features/tickets/builder.h"
#include "features/tickets/claim_due.h"
#include "features/tickets/timeliness.h"

static const struct urgency *find_urgency(const struct ticket_builder *b)
{
    return b->reading->kind != nullptr && (b->shows_programme || b->shows_history)
               ? promised_read(b->reading->kind, b->view->urgency, b->view->promised, b->arena)
               : nullptr;
}

static bool has_event(const struct ticket_view *view, enum op_kind kind, instant at)
{
    for (size_t i = 0; i < view->events_len; i++) {
        if (str_equal(view->events[i].kind, op_kind_word(kind)) &&
            (at == 0 || view->events[i].at == at)) {
            return true;
        }
    }
    return false;
}

/* Returns whether the request's `came_at` is the time at which staff arrived on site, rather than
 * the time of a reply. `came_at` is set only if the request's first promise was an arrival or a
 * reply. */
static bool was_arrival_kept(const struct ticket_builder *b)
{
    return b->view->came_at != 0 && find_urgency(b) != nullptr &&
           has_event(b->view, OP_WORK, b->view->came_at);
}

static bool was_answer_promised(const struct ticket_builder *b)
{
    const struct urgency *urgency = b->view->came_at != 0 ? find_urgency(b) : nullptr;
    return urgency != nullptr && !was_arrival_kept(b) &&
           (!urgency->is_arrival || has_event(b->view, OP_REPLY, b->view->came_at));
}

/* Returns whether the request still has its original time limit: the due time is unchanged and the
 * request was never reopened. It mirrors the SQL macro PROMISED_IS_FIRST_LIMIT. */
static bool is_first_limit(const struct ticket_view *view)
{
    return view->first_due_at == view->due_at && !has_event(view, OP_REOPEN, 0);
}

/* Returns the time of the first event of kind `wanted` within the current time limit, or 0. A
 * reopening starts a new limit, and a change of the request's kind may do so. */
static instant find_in_limit(const struct ticket_view *view, enum op_kind wanted)
{
    instant at = 0;
    bool is_first = is_first_limit(view);
    for (size_t i = 0; i < view->events_len; i++) {
        int kind = op_kind_parse(view->events[i].kind);
        if (kind == OP_REOPEN || (kind == OP_RECLASSIFY && !is_first)) {
            at = 0;
        } else if (kind == (int)wanted && at == 0) {
            at = view->events[i].at;
        }
    }
    return at;
}

static instant find_answer(const struct ticket_builder *b)
{
    const struct urgency *urgency = find_urgency(b);
    bool is_promised =
        urgency != nullptr &&
        ((was_answer_promised(b) && (is_first_limit(b->view) || !urgency->is_arrival)) ||
         (b->reading->kind->is_for_messages && !urgency->is_arrival));
    return is_promised ? find_in_limit(b->view, OP_REPLY) : 0;
}

/* Returns when staff first replied to a request that nobody has taken yet, or 0. After such a
 * reply, the holder is no longer waiting for a first response. */
static instant find_early_reply(const struct ticket_builder *b)
{
    const struct request_status *status = &b->view->status;
    bool is_waiting = status->state == REQUEST_FILED && status->passed == PASSED_NO &&
                      !status->is_following && !b->limit.is_posted;
    return is_waiting && (b->shows_programme || b->shows_history) ? find_in_limit(b->view, OP_REPLY)
                                                                  : 0;
}

/* Returns when staff arrived on site or replied, if that is what the request's current time limit
 * promises, and otherwise 0. */
static instant find_arrival(const struct ticket_builder *b)
{
    const struct urgency *urgency = find_urgency(b);
    bool counts = urgency != nullptr &&
                  (urgency->is_arrival || (was_arrival_kept(b) && is_first_limit(b->view)));
    instant came_at = counts ? find_in_limit(b->view, OP_WORK) : 0;
    if (b->limit.is_replaced) {
        return 0;
    }
    return came_at != 0 ? came_at : b->answered_at;
}

static instant find_due(const struct ticket_builder *b)
{
    const struct ticket_view *view = b->view;
    if (view->status.role != REQUEST_ROLE_CLAIM) {
        return view->due_at;
    }
    return claim_find_due(b->reading->catalogue, b->reading->station, view->created_at,
                          view->due_at, b->arena);
}

/* Returns whether the request is on time or late. An arrival by staff stops the countdown, even a
 * late one; the holder is then told that it was late. */
static struct timeliness judge_time(const struct ticket_builder *b)
{
    const struct ticket_view *view = b->view;
    struct timeliness_facts facts = {.state = view->status.state,
                                     .due_at = find_due(b),
                                     .first_due_at = view->first_due_at,
                                     .closed_at =
                                         view->closed_at != 0 ? view->closed_at : b->limit.done_at,
                                     .came_at = find_urgency(b) != nullptr ? view->came_at : 0,
                                     .has_come = find_arrival(b) != 0};
    return timeliness_judge(&facts, b->now);
}

/* A manager's own words may promise no more than a reply, whatever the time limit counts. Only a
 * promised arrival or call is certain to be still owed after one. */
static bool may_be_kept_by_reply(const struct ticket_builder *b, const struct urgency *urgency)
{
    return urgency != nullptr && !urgency->is_arrival && urgency->days_after_contact == 0 &&
           find_in_limit(b->view, OP_REPLY) != 0;
}

/* The promise's words no longer apply after a postponement, an agreed visit or a first contact,
 * which may have been with a merged neighbour. */
static const char *say_promise(const struct ticket_builder *b)
{
    const struct urgency *urgency =
        promise_words_fit_number(find_urgency(b), !b->view->lacks_number, b->arena);
    if (!b->shows_programme || b->limit.is_replaced || b->limit.is_contacted ||
        promise_words_ask_to_ring(urgency) || may_be_kept_by_reply(b, urgency) ||
        (urgency != nullptr && urgency->days_after_contact > 0 &&
         has_event(b->view, OP_MERGE, 0))) {
        return nullptr;
    }
    const char *words =
        promise_words_say(b->reading->station, urgency, b->view->created_at, b->lang, b->arena);
    return words[0] != '\0' ? words : nullptr;
}

static void set_mark(struct ticket_builder *b)
{
    static const char *const icons[] = {[MARK_NONE] = "close",
                                        [MARK_BLUE] = "mark-blue",
                                        [MARK_YELLOW] = "mark-yellow",
                                        [MARK_RED] = "mark-red"};
    static const enum ticket_tone tones[] = {
        [MARK_BLUE] = TICKET_INFO, [MARK_YELLOW] = TICKET_WARNING, [MARK_RED] = TICKET_BAD};
    const struct request_status *status = &b->view->status;
    bool is_completed = request_is_completed(status->state);
    if (is_completed || status->passed == PASSED_FINISHED) {
        b->out->icon = is_completed ? "check" : "clock";
        b->out->tone = is_completed ? TICKET_GOOD : TICKET_WARNING;
        return;
    }
    /* A claim (a neighbour's offer to fulfil a wish) with an agreed time is never shown as overdue,
     * because the neighbour may have come without staff noting it yet. */
    bool is_due = b->out->is_timed && !b->reading->is_unheard &&
                  (status->role != REQUEST_ROLE_CLAIM || b->view->agreed_at == 0);
    enum request_mark mark =
        request_mark(status->state, b->limit.began_at, is_due ? judge_time(b).deadline : 0, b->now);
    b->out->icon = icons[mark];
    b->out->tone = tones[mark];
    if (mark == MARK_RED && status->role == REQUEST_ROLE_CLAIM) {
        b->out->remark = say(b, MSG_WALL_CLAIM_OVERDUE);
    } else if (mark == MARK_RED ||
               (mark == MARK_YELLOW && !status->is_unrated && !b->reading->is_kept)) {
        b->out->remark = say(b, mark == MARK_RED ? MSG_TICKET_OVERDUE : MSG_MARK_YELLOW);
    }
}

/* Returns whether an open request's state should read "replied". That is so if a reply is all that
 * was promised, or all that has happened. */
static bool is_answered(const struct ticket_builder *b)
{
    return b->replied_at != 0 ||
           (b->answered_at != 0 && !b->limit.is_replaced &&
            request_is_open(b->view->status.state) && b->view->status.passed == PASSED_NO);
}

/* Returns the request's own "what happens next" sentence. Returns NULL if the standard sentence
 * applies, and "" if there should be none. */
static const char *say_next(const struct ticket_builder *b, const struct wording_step *own)
{
    const struct ticket_view *view = b->view;
    const struct request_status *status = &view->status;
    if (status->is_following && status->state == REQUEST_WITHDRAWN) {
        return say(b, MSG_WALL_UNFOLLOWED_LINE);
    }
    if (status->is_confirmation_noted) {
        return say(b, MSG_CALLER_TOLD);
    }
    if (is_answered(b)) {
        return "";
    }
    if (own != nullptr) {
        return text_in(own->line, b->lang);
    }
    if (status->is_following && b->reading->audience == READER_NUMBER) {
        return say(b, MSG_WORDING_FOOTER);
    }
    if (status->is_claim_over && status->state == REQUEST_REFUSED) {
        return say(b, MSG_PHONES_CLAIM_ENDED_HINT);
    }
    bool is_back = b->shows_history && status->state == REQUEST_TAKEN && view->events_len > 0 &&
                   str_equal(view->events[view->events_len - 1].kind, JOB_EVENT_BACK);
    return is_back ? say(b, MSG_PASSED_TOLD_BACK) : nullptr;
}

static void add_party(struct ticket_builder *b)
{
    const struct ticket_view *view = b->view;
    if (view->status.passed != PASSED_NO && !b->reading->is_pending && b->shows_history) {
        struct passed_words words = passed_say(b->arena, b->lang, view->status.passed,
                                               b->lang == LANG_EN ? view->party_en : view->party,
                                               view->party_comes_at, b->now);
        ticket_add_notice(b, view->status.passed == PASSED_FINISHED ? TICKET_WARNING : TICKET_INFO,
                          "building", words.title, words.line);
    }
}

/* Adds a notice that says whether the resident must be at home for the agreed visit. Staff record
 * this in the note of the latest OP_AGREE event. */
static void add_home(struct ticket_builder *b)
{
    const char *note = "";
    for (size_t i = 0; i < b->view->events_len; i++) {
        note = op_kind_parse(b->view->events[i].kind) == OP_AGREE ? b->view->events[i].note : note;
    }
    if (phrase_is(note, MSG_VISITS_HOME) || phrase_is(note, MSG_VISITS_AWAY)) {
        ticket_add_notice(b, TICKET_INFO, "home", text_said(b->lang, note), nullptr);
    }
}

static void add_visit(struct ticket_builder *b)
{
    const struct ticket_view *view = b->view;
    bool has_slip = b->reading->audience >= READER_SLIP;
    if (view->agreed_at == 0 || !request_is_open(view->status.state)) {
        return;
    }
    bool is_claim = view->status.role == REQUEST_ROLE_CLAIM;
    ticket_add_fact(b, LINE_TIME, "calendar", is_claim ? MSG_WALL_CLAIM_AGREED : MSG_TICKET_AGREED,
                    ticket_say_time(b, view->agreed_at, view->agreed_until));
    if (is_claim) {
        /* A claim (a neighbour's offer) has no home visit, so skip the lines about who comes. */
        return;
    }
    const char *party = b->lang == LANG_EN ? view->party_en : view->party;
    bool is_outsider = party[0] != '\0' || view->status.passed != PASSED_NO;
    const char *comer = say(b, is_outsider ? MSG_COMER_OUTSIDER : MSG_COMER_STAFF);
    ticket_add_fact(b, LINE_TIME, "user", MSG_COMER_LABEL,
                    party[0] != '\0' && b->shows_history ? arena_strdup(b->arena, party) : comer);
    if (has_slip) {
        add_home(b);
    }
    if (is_outsider && view->door_word[0] == '\0') {
        if (has_slip) {
            ticket_add_notice(b, TICKET_INFO, "shield", say(b, MSG_COMER_ASK_STATION), nullptr);
        }
        return;
    }
    if (has_slip && view->door_word[0] != '\0' && !view->is_word_sealed) {
        ticket_add_fact(b, LINE_SECRET, "key", MSG_TICKET_DOOR_WORD,
                        door_word_in(b->arena, b->lang, view->door_word));
        ticket_add_notice(b, TICKET_WARNING, "shield", say(b, MSG_TICKET_DOOR_WORD_HINT), nullptr);
    } else if (!b->reading->is_kept) {
        enum msg how =
            has_slip && view->is_word_sealed ? MSG_SLIP_CODE_WORD_WAITS : MSG_TICKET_DOOR_WORD_SCAN;
        ticket_add_notice(b, TICKET_INFO, "key", say(b, how), nullptr);
    }
}

static void add_outcome(struct ticket_builder *b, instant due_at, instant at, enum msg in_time,
                        enum msg late, enum msg line)
{
    bool is_late = request_is_late(due_at, at);
    ticket_add_notice(b, is_late ? TICKET_WARNING : TICKET_GOOD, "clock",
                      say(b, is_late ? late : in_time),
                      say(b, line, ticket_say_time(b, due_at, 0), ticket_say_time(b, at, 0)));
}

static void add_arrival(struct ticket_builder *b, instant due_at, instant at)
{
    if (at == b->answered_at || (at == b->view->came_at && was_answer_promised(b))) {
        add_outcome(b, due_at, at, MSG_TICKET_REPLIED_IN_TIME, MSG_TICKET_REPLIED_LATE,
                    MSG_TICKET_REPLIED_LINE);
    } else {
        add_outcome(b, due_at, at, MSG_TICKET_CAME_IN_TIME, MSG_TICKET_CAME_LATE,
                    MSG_TICKET_CAME_LINE);
    }
}

static void add_due(struct ticket_builder *b)
{
    const struct ticket_view *view = b->view;
    bool is_completed = request_is_completed(view->status.state);
    /* Show no due time if none applies, or if an agreed visit has replaced the promised time. */
    if (!b->out->is_timed || b->reading->is_unheard || view->due_at == 0 ||
        view->due_at == view->agreed_until || (is_completed && view->status.is_unrated)) {
        return;
    }
    struct timeliness time = judge_time(b);
    bool is_judged = is_completed && view->first_due_at != 0;
    if (is_judged && view->came_at != 0 && time.judged_at == view->came_at &&
        find_urgency(b) != nullptr) {
        add_arrival(b, view->first_due_at, time.judged_at);
    } else if (find_arrival(b) != 0 && (!is_completed || view->came_at == 0)) {
        add_arrival(b, view->due_at, find_arrival(b));
    } else if (is_judged && b->limit.done_at != 0 && b->shows_history) {
        /* The state already says that the request is done, so add a line only if it was late. */
        if (request_is_late(view->first_due_at, time.judged_at)) {
            add_outcome(b, view->first_due_at, time.judged_at, MSG_COUNT, MSG_TICKET_DONE_LATE,
                        MSG_TICKET_DONE_LINE);
        }
    } else if (time.deadline != 0) {
        instant due_at = find_due(b);
        const char *left = b->out->tone == TICKET_BAD
                               ? say(b, MSG_MARK_RED)
                               : text_left(b->arena, b->lang, due_at, b->now);
        ticket_add_line(
            b, (struct ticket_line){LINE_TIME, "clock", say(b, MSG_RESULT_DUE),
                                    say(b, MSG_DAY_BEFORE, ticket_say_time(b, due_at, 0)),
                                    .promise = due_at == view->due_at ? say_promise(b) : nullptr,
                                    .left = left[0] != '\0' ? left : nullptr});
    }
}

static enum msg label_closing(const struct request_status *status)
{
    bool is_ended = status->is_claim_over || status->is_referred || status->is_unrated;
    if (status->state == REQUEST_WITHDRAWN) {
        return MSG_PHONES_WITHDRAWN_AT;
    }
    if (status->state != REQUEST_REFUSED) {
        return MSG_PAGE_CLOSED;
    }
    return is_ended ? MSG_PHONES_ENDED_AT : MSG_PHONES_REFUSED_AT;
}

const char *ticket_find_face(int rating)
{
    static const char *const faces[TICKET_RATINGS] = {"face-1", "face-2", "face-3", "face-4",
                                                      "face-5"};
    return rating >= 1 && rating <= TICKET_RATINGS ? faces[rating - 1] : nullptr;
}

void ticket_build_request(struct ticket_builder *b)
{
    const struct ticket_view *view = b->view;
    const struct request_status *status = &view->status;
    bool has_times =
        !wording_of(b->reading->catalogue, b->reading->kind)->is_untimed && !status->is_following;
    const struct wording_step *own =
        wording_find(b->wording, wording_stage_of(request_told_word(status), b->limit.is_posted));
    b->answered_at = find_answer(b);
    b->replied_at = find_early_reply(b);
    b->out->is_answered = is_answered(b);
    b->out->is_reworded = own != nullptr;
    if (b->out->is_answered) {
        b->out->state = say(b, MSG_TICKET_REPLIED);
    } else if (own != nullptr) {
        b->out->state = text_in(own->name, b->lang);
    } else {
        b->out->state = request_say(b->lang, status, TOLD_RESIDENT);
    }
    b->out->next = say_next(b, own);
    b->out->is_open = (status->is_unrated ? request_is_open : request_is_current)(status->state);
    b->out->is_timed = has_times && !b->limit.is_open_ended;
    set_mark(b);
    add_party(b);
    if (status->passed != PASSED_FINISHED) {
        add_visit(b);
        add_due(b);
    }
    if (b->reading->audience == READER_STAFF && view->first_due_at != 0 &&
        view->first_due_at != view->due_at) {
        ticket_add_fact(b, LINE_FACT, "clock", MSG_REQUESTS_FIRST_DUE,
                        ticket_say_time(b, view->first_due_at, 0));
    }
    if (has_times && !request_is_open(status->state)) {
        ticket_add_fact(b, LINE_SUMMARY, "clock", label_closing(status),
                        ticket_say_time(b, view->closed_at, 0));
    }
    int32_t rating = status->noted_rating != 0 ? status->noted_rating : view->rating;
    if (b->reading->audience >= READER_SLIP && rating >= 1 && rating <= TICKET_RATINGS) {
        ticket_add_fact(b, LINE_FACT, ticket_find_face(rating),
                        status->noted_rating != 0 ? MSG_CALLER_YOUR_RATING : MSG_PHONES_YOUR_RATING,
                        say(b, (enum msg)(MSG_RATING_1 + rating - 1)));
    }
}
