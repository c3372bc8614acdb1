/* Builds two lists for a ticket's description: the history of its events, and its progress through
 * the stages from start to end. */
#include "base/str.h"
#include "core/content/catalogue/own_time.h"
#include "core/i18n/helped.h"
#include "core/i18n/msg/additions.h"
#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/jobs.h"
#include "core/i18n/msg/phone.h"
#include "core/i18n/msg/staff.h"
#include "core/i18n/msg/tickets.h"
#include "core/i18n/phrase.h"
#include "core/i18n/say.h"
#include "features/tickets/builder.h"
#include "features/wall/content.h"

/* ---- history ---- */

/* The topics of a ticket's events. The latest event of each topic is highlighted as news, and so is
 * every unread reply. */
enum {
    TOPIC_RESULT = 1,
    TOPIC_REPLY = 2,
    TOPIC_WALL = 4,
    TOPIC_KIND = 8,
    TOPIC_MERGE = 16,
    TOPIC_WORDS = 32
};

/* The events whose notes are written for the holder, with each event's topic and the topics that it
 * makes outdated. A reply outdates nothing, so it never hides why a request was closed. */
static const struct event_rule {
    const char *kind;
    int topic, outdates;
} rules[] = {
    {"done", TOPIC_RESULT, TOPIC_REPLY | TOPIC_WALL | TOPIC_WORDS},
    {"refuse", TOPIC_RESULT, TOPIC_REPLY | TOPIC_WALL | TOPIC_WORDS},
    {EVENT_REFERRAL, TOPIC_RESULT, TOPIC_REPLY},
    {"delay", TOPIC_RESULT, TOPIC_REPLY},
    {JOB_EVENT_FINISHED, TOPIC_RESULT, 0},
    {"reply", TOPIC_REPLY, 0},
    {"add_words", TOPIC_WORDS, 0},
    {EVENT_POSTED, TOPIC_WALL, 0},
    {"posting_step", TOPIC_WALL, 0},
    {"reclassify", TOPIC_KIND, 0},
    {"merge", TOPIC_MERGE, 0},
    {"reopen", 0, ~TOPIC_WALL},
    {"transfer", 0, 0},
    {nullptr, 0, 0},
};

static const struct event_rule *find_rule(const struct ticket_event *event)
{
    const struct event_rule *rule = rules;
    while (rule->kind != nullptr && !str_equal(rule->kind, event->kind)) {
        rule++;
    }
    return rule;
}

/* Returns whether the history event still matters to the ticket's holder. Call it from the latest
 * event to the first, because it collects in `*outdated` the topics that later events supersede,
 * and counts down `*unread` at each reply. */
static bool is_news(const struct ticket_view *view, const struct ticket_event *event, int *outdated,
                    int32_t *unread)
{
    const struct event_rule *rule = find_rule(event);
    bool is_unread = rule->topic == TOPIC_REPLY && (*unread)-- > 0;
    bool is_mute = event->note[0] == '\0' && (rule->topic & (TOPIC_RESULT | TOPIC_REPLY)) != 0;
    bool is_over = str_equal(event->kind, JOB_EVENT_FINISHED)
                       ? view->status.passed != PASSED_FINISHED
                       : view->status.is_following && rule->topic == TOPIC_RESULT && *outdated != 0;
    bool is_latest = (rule->topic & ~*outdated) != 0;
    *outdated |= (rule->topic | rule->outdates) & ~(is_mute ? TOPIC_REPLY : 0);
    return (is_latest || is_unread) && !is_mute && !is_over;
}

/* Whether the event is a reply that another reply or a result has followed. */
static bool is_overtaken(const struct ticket_event *event, int outdated)
{
    int topic = find_rule(event)->topic;
    return topic == TOPIC_REPLY && (outdated & (TOPIC_REPLY | TOPIC_RESULT)) != 0;
}

static const char *name_event(const struct ticket_builder *b, const struct ticket_event *event)
{
    const char *helped = nullptr;
    if (!b->reading->is_kept) {
        helped = helped_event_words(b->arena, b->lang, event->kind, event->helper);
    } else if (event->helper[0] != '\0') {
        helped = text_word(b->lang, "helped_event", event->kind);
    }
    if (helped != nullptr) {
        return helped;
    }
    if (b->had_job && str_equal(event->kind, op_kind_word(OP_TAKE))) {
        /* The history also shows an outside party accepting the job, so this wording says that it
         * was the station that accepted the request. */
        return say(b, MSG_PASSED_STEP_TAKEN);
    }
    const struct wording_step *own = wording_find_event(b->wording, event->kind);
    const char *name =
        own != nullptr ? text_in(own->name, b->lang) : text_word(b->lang, "event", event->kind);
    return name != nullptr ? name : event->kind;
}

/* Returns the note that is shown with an event. For a changed booking, the note holds its former
 * time, hours or number of people. */
static const char *say_note(const struct ticket_builder *b, const struct ticket_event *event)
{
    instant was_at = 0;
    bool is_rebook = str_equal(event->kind, op_kind_word(OP_REBOOK));
    if (b->reading->is_kept && find_rule(event)->kind == nullptr &&
        !str_starts(event->kind, JOB_EVENT_START)) {
        return "";
    }
    /* On a receipt or phone, only acknowledge a message that the holder added. Anybody may find the
     * receipt, so the message is not repeated. */
    if (b->reading->is_kept && find_rule(event)->topic == TOPIC_WORDS) {
        return say(b, MSG_ADDITION_RECEIVED);
    }
    if (event->is_sealed) {
        return say(b, MSG_SLIP_CODE_REPLY_WAITS);
    }
    if ((is_rebook || str_equal(event->kind, "moved")) && minute_read(event->note, &was_at)) {
        /* Give the booking's former time with a full date if this history event is from an earlier
         * day, because "today" beside the event's date would be read as that date. */
        const char *was = day_of_instant(event->at) == day_of_instant(b->now)
                              ? ticket_say_time(b, was_at, 0)
                              : arena_printf(b->arena, "%s %s", text_day(b->arena, b->lang, was_at),
                                             text_clock(b->arena, was_at));
        return say(b, MSG_TICKET_WAS_AT, was);
    }
    if ((is_rebook || str_equal(event->kind, "resized")) && event->note[0] != '\0') {
        return say(b, is_rebook ? MSG_REBOOK_PARTY_WAS : MSG_TICKET_WAS_AT, event->note);
    }
    return wall_translate(b->reading->catalogue, b->arena, b->lang, event->note);
}

/* A reply that is still shown although staff have said more since is named as an earlier one. */
static struct ticket_step make_step(const struct ticket_builder *b,
                                    const struct ticket_event *event, int *outdated,
                                    int32_t *unread)
{
    bool is_earlier = is_overtaken(event, *outdated);
    bool is_shown = is_news(b->view, event, outdated, unread);
    bool is_told = (find_rule(event)->topic & (TOPIC_REPLY | TOPIC_RESULT)) != 0;
    return (struct ticket_step){.name = is_earlier && is_shown ? say(b, MSG_EARLIER_REPLY_NAME)
                                                               : name_event(b, event),
                                .note = say_note(b, event),
                                .at = event->at,
                                .is_news = is_shown,
                                .is_reply = is_told && !is_earlier,
                                .is_done = str_equal(event->kind, op_kind_word(OP_DONE)),
                                .is_stock = phrase_is(event->note, MSG_STAFF_WORDS_DONE_1),
                                .is_own = wording_find_event(b->wording, event->kind) != nullptr};
}

void ticket_build_history(struct ticket_builder *b)
{
    const struct ticket_view *view = b->view;
    const char *made = op_kind_word(view->is_request ? OP_FILE : OP_BOOK);
    struct ticket_step *steps = arena_array(b->arena, view->events_len + 1, sizeof *steps);
    size_t first = view->events_len;
    int64_t seats = view->seats, former = 0;
    int outdated = 0;
    /* Limits the history entries that stay visible when the history is collapsed, so that the page
     * stays small however much staff write. */
    constexpr int UNFOLDED_MAX = 10;
    int32_t unread = view->unread < UNFOLDED_MAX ? view->unread : UNFOLDED_MAX;
    for (size_t i = view->events_len; i > 0; i--) {
        const struct ticket_event *event = &view->events[i - 1];
        if (str_equal(event->kind, op_kind_word(OP_REBOOK)) &&
            str_to_int(event->note, 1, INT32_MAX, &former)) {
            seats = former;
        }
        if (!str_equal(event->kind, made)) {
            steps[first--] = make_step(b, event, &outdated, &unread);
        }
    }
    /* Name the number of people only if it is above 1. A room that is booked as a whole has one
     * seat, so "1 person" could be untrue. */
    const char *party = seats > 1 ? say(b, MSG_SESSION_PARTY_COUNT, seats) : "";
    steps[first] =
        (struct ticket_step){text_word(b->lang, "event", made), party, .at = view->created_at};
    b->out->history = steps + first;
    b->out->history_n = view->events_len + 1 - first;
}

/* ---- progress ---- */

/* Appends a stage to the ticket's progress list. Unless the form has its own name for the stage, it
 * is labelled `done` once it is reached, and `ahead` before. */
static struct ticket_step *add_step(struct ticket_builder *b, const char *event, bool is_reached,
                                    enum msg done, enum msg ahead)
{
    const struct wording_step *own = wording_find_event(b->wording, event);
    struct ticket_step *step = &b->out->progress[b->out->progress_n++];
    enum msg usual_name = is_reached ? done : ahead;
    *step = (struct ticket_step){own != nullptr ? text_in(own->name, b->lang) : say(b, usual_name),
                                 "", .is_own = own != nullptr};
    for (size_t i = 0; is_reached && i < b->view->events_len; i++) {
        const struct ticket_event *one = &b->view->events[i];
        step->at = str_equal(one->kind, event) && one->at >= b->limit.began_at ? one->at : step->at;
    }
    b->out->reached = is_reached ? b->out->progress_n : b->out->reached;
    return step;
}

static void add_request_steps(struct ticket_builder *b)
{
    const struct request_status *status = &b->view->status;
    bool is_done = request_is_completed(status->state);
    bool has_own_end = wording_find(b->wording, WORDING_DONE) != nullptr;
    bool has_own_take = wording_find(b->wording, WORDING_TAKEN) != nullptr;
    bool is_taken = !request_is_untaken(status->state) || b->limit.is_posted;
    bool names_station = b->had_job && !status->has_system;
    add_step(b, "", true, MSG_PHONES_STEP_RECEIVED, MSG_COUNT)->at = b->view->created_at;
    if (b->answered_at != 0 && !is_done && status->passed == PASSED_NO) {
        add_step(b, "", true, MSG_TICKET_REPLIED, MSG_COUNT)->at = b->answered_at;
        return;
    }
    if (b->replied_at != 0) {
        add_step(b, "", true, MSG_TICKET_REPLIED, MSG_COUNT)->at = b->replied_at;
    } else if (has_own_take && !is_taken) {
        add_step(b, "", false, MSG_COUNT, MSG_PHONES_STEP_READ)->is_state = true;
    } else if (has_own_take || !has_own_end) {
        add_step(b, op_kind_word(OP_TAKE), is_taken,
                 names_station ? MSG_PASSED_STEP_TAKEN : MSG_PHONES_STEP_TAKEN,
                 names_station ? MSG_PASSED_STEP_TAKE : MSG_PHONES_STEP_TAKE)
            ->is_state = !has_own_end;
    }
    /* Add the progress stage "posted on the public board", unless staff completed the request
     * without posting it. */
    if (wording_find(b->wording, WORDING_POSTED) != nullptr && (b->limit.is_posted || !is_done)) {
        add_step(b, EVENT_POSTED, b->limit.is_posted, MSG_EVENT_POSTED, MSG_EVENT_POSTED);
    }
    bool awaits_holder = is_done || status->passed == PASSED_FINISHED;
    add_step(b, op_kind_word(OP_DONE), is_done, MSG_PHONES_STEP_DONE, MSG_PHONES_STEP_DO)
        ->is_state = awaits_holder;
    if (!status->is_unrated && !has_own_end) {
        add_step(b, op_kind_word(OP_CONFIRM), status->state == REQUEST_CONFIRMED,
                 MSG_PHONES_STEP_CONFIRMED, MSG_PHONES_STEP_CONFIRM)
            ->is_state = awaits_holder;
    }
}

void ticket_build_progress(struct ticket_builder *b, const char *where)
{
    const struct ticket_view *view = b->view;
    instant comes_at = own_time_find(b->reading->catalogue, BOOKED_TIME(view)).comes_at;
    if (view->is_request && !view->status.is_following &&
        (b->out->is_open || request_is_completed(view->status.state))) {
        add_request_steps(b);
    } else if (!view->is_request && b->out->is_open &&
               (comes_at > b->now || view->starts_at > b->now)) {
        if (b->booking == BOOKING_STATUS_WAITING) {
            add_step(b, "", false, MSG_COUNT, MSG_TICKET_STEP_PROMOTE);
        }
        struct ticket_step *come = add_step(b, "", false, MSG_COUNT, MSG_TICKET_STEP_COME);
        come->at = comes_at;
        come->note = where;
    }
}
