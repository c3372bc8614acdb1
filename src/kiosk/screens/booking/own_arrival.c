#include "kiosk/screens/booking/own_arrival.h"

#include "base/scope.h"
#include "base/str.h"
#include "base/wipe.h"
#include "core/i18n/msg/arrival.h"
#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/kiosk.h"
#include "core/i18n/msg/tickets.h"
#include "features/booking/arrival.h"
#include "kiosk/app/visit.h"
#include "kiosk/layout/written.h"

/* The values of the location's `arg`. */
enum { SHOWS_KEYPAD, SHOWS_OUTCOME };

enum arrival_outcome {
    ARRIVAL_SENDING,
    ARRIVAL_DONE,
    ARRIVAL_RECORDED, /* The check-in is stored, and the hub will decide on it. */
    ARRIVAL_SHARED,
    ARRIVAL_NO_PLACE,
    ARRIVAL_PAUSED,
    ARRIVAL_FAILED,
};

static bool find_session(const struct app *app, const char *session, struct session_plan *out)
{
    return catalogue_find_session(app->setup.catalogue, session, out);
}

bool own_arrival_is_offered(const struct app *app, const char *session)
{
    struct session_plan plan;
    return find_session(app, session, &plan) && arrival_is_open(&plan, app->setup.now) &&
           arrival_takes_number(plan.series) &&
           catalogue_is_for(plan.series->station, app->setup.station) && !app->link.is_refused &&
           !app->setup.has_lost_time && !clerk_is_in(&app->visit.staff.clerk);
}

void own_arrival_send(struct app *app, int32_t people, struct effects *effects)
{
    struct intent intent = {
        .kind = OP_CHECK_IN,
        .move = {.claim.proof = NUMBER_ALONE, .seats = people, .is_of_slip = true},
        .person = {.json = "{}", .erase_days = ARRIVAL_CONTACT_DAYS}};
    SCOPED_WIPE(intent);
    if (app->visit.submission.state == SUBMISSION_SENT) {
        return;
    }
    (void)str_copy(intent.move.session, sizeof intent.move.session, app_location(app)->ref);
    (void)str_copy(intent.person.phone, sizeof intent.person.phone, app->visit.lookup.phone);
    app_location_mutable(app)->arg = SHOWS_OUTCOME;
    app_send(app, &intent, effects);
}

bool own_arrival_is_sent(const struct app *app)
{
    const struct intent *intent = &app->visit.submission.intent;
    return app_location(app)->arg == SHOWS_OUTCOME && intent->kind == OP_CHECK_IN &&
           !intent->is_signed && intent->move.ticket[0] == '\0' &&
           str_equal(intent->move.session, app_location(app)->ref);
}

/* Returns the outcome of the check-in to show. The verdict on an offline attempt is never revealed,
 * because such an attempt does not count towards the limit on guessing phone numbers. */
static enum arrival_outcome find_outcome(const struct app *app)
{
    const struct submission *submission = &app->visit.submission;
    const struct verdict *verdict = &submission->answer.verdict;
    if (submission->state != SUBMISSION_ANSWERED) {
        return ARRIVAL_SENDING;
    }
    if (submission->answer.status != OK) {
        return ARRIVAL_FAILED;
    }
    if (submission->link == INTENT_LINK_OFFLINE || verdict->code == VERDICT_PROVISIONAL) {
        return ARRIVAL_RECORDED;
    }
    if (verdict->code == VERDICT_ACCEPTED) {
        return ARRIVAL_DONE;
    }
    switch (verdict->reason) {
    case REASON_PARTY_SIZE:
        return ARRIVAL_SHARED;
    case REASON_UNKNOWN_TICKET:
        return ARRIVAL_NO_PLACE;
    case REASON_TOO_MANY_HERE:
        return ARRIVAL_PAUSED;
    default:
        return ARRIVAL_FAILED;
    }
}

static bool is_over(enum arrival_outcome outcome)
{
    return outcome == ARRIVAL_DONE || outcome == ARRIVAL_RECORDED;
}

void own_arrival_follow(struct app *app, [[maybe_unused]] struct effects *effects)
{
    /* Keep the phone number while the hub may still answer, because a late verdict may ask how many
     * people have come. */
    if (own_arrival_is_sent(app) && is_over(find_outcome(app)) &&
        (app->visit.submission.answer.hub_answered ||
         app->visit.submission.link == INTENT_LINK_OFFLINE)) {
        wipe_memory(app->visit.lookup.phone, sizeof app->visit.lookup.phone);
    }
}

static struct page_hero make_hero(const struct canvas *canvas, enum arrival_outcome outcome)
{
    const struct app *app = canvas->app;
    const struct verdict *verdict = &app->visit.submission.answer.verdict;
    const char *title = T(canvas, MSG_ARRIVAL_FAILED), *line = nullptr, *icon = "info";
    switch (outcome) {
    case ARRIVAL_SENDING:
        title = T(canvas, MSG_ARRIVAL_SENDING);
        icon = "clock";
        break;
    case ARRIVAL_DONE:
        title = verdict->rank > 0 ? TF(canvas, MSG_ARRIVAL_DONE_COUNT, TN(canvas, verdict->rank))
                                  : T(canvas, MSG_ARRIVE_HERE);
        icon = "check";
        break;
    case ARRIVAL_RECORDED:
        title = T(canvas, MSG_ARRIVAL_RECORDED);
        line = T(canvas, MSG_ARRIVAL_RECORDED_LINE);
        icon = "check";
        break;
    case ARRIVAL_SHARED:
        title = T(canvas, MSG_ARRIVAL_HOW_MANY);
        line = T(canvas, MSG_ARRIVAL_HOW_MANY_LINE);
        icon = "users";
        break;
    case ARRIVAL_NO_PLACE:
        line = T(canvas, MSG_ARRIVAL_NO_PLACE);
        break;
    case ARRIVAL_PAUSED:
        line = TF(canvas, MSG_ARRIVAL_PAUSED,
                  text_clock(canvas->arena, verdict->until + MINUTE_S - 1));
        break;
    case ARRIVAL_FAILED:
        line = T(canvas, MSG_ARRIVAL_FAILED_LINE);
        break;
    }
    return (struct page_hero){.title = title, .line = line, .icon = icon};
}

static void put_place(const struct canvas *canvas, struct column *column)
{
    struct session_plan plan;
    if (find_session(canvas->app, app_location(canvas->app)->ref, &plan)) {
        const struct row row = {
            .icon = "pin",
            .title = canvas_text(canvas, plan.series->name),
            .line = text_is_empty(plan.where)
                        ? nullptr
                        : TF(canvas, MSG_ARRIVAL_WHERE, canvas_text(canvas, plan.where))};
        column_rows(column, &row, 1);
    }
}

static void put_counts(const struct canvas *canvas, struct column *column)
{
    constexpr int COLUMNS = 3;
    const size_t n = (size_t)canvas->app->visit.submission.answer.verdict.limit;
    struct word_key *keys = arena_array(canvas->arena, n + 1, sizeof *keys);
    for (size_t i = 0; i < n; i++) {
        const int64_t people = (int64_t)i + 1;
        keys[i] =
            (struct word_key){.tap = {.id = arena_printf(canvas->arena, "came.%zu", i + 1),
                                      .action = {ACT_CHOOSE, people, nullptr}},
                              .label = TF(canvas, MSG_SESSION_PARTY_COUNT, TN(canvas, people))};
    }
    column_words(column, keys, n, n < COLUMNS ? (int)n : COLUMNS);
}

static void put_other_ways(const struct canvas *canvas, struct column *column)
{
    const struct row rows[] = {
        {.tap = {.id = "arrive.again", .action = {.kind = ACT_NEXT}},
         .icon = "phone",
         .title = T(canvas, MSG_ARRIVAL_AGAIN),
         .end = ROW_CHEVRON},
        {.tap = {.id = "tickets.number", .action = {ACT_GO, SCREEN_TICKET_NUMBER, ""}},
         .icon = "keyboard",
         .title = T(canvas, MSG_TICKETS_NUMBER),
         .line = T(canvas, MSG_ARRIVAL_OR_SCAN),
         .end = ROW_CHEVRON}};
    const size_t skipped = find_outcome(canvas->app) == ARRIVAL_PAUSED;
    column_rows(column, rows + skipped, sizeof rows / sizeof rows[0] - skipped);
    if (written_find_desk(canvas->app) == DESK_EMPTY) {
        const struct banner desk = written_tell_desk(canvas);
        column_banner(column, &desk);
    }
}

static void put_body(const struct canvas *canvas, struct column *column)
{
    const enum arrival_outcome outcome = find_outcome(canvas->app);
    if (is_over(outcome)) {
        put_place(canvas, column);
    } else if (outcome == ARRIVAL_SHARED) {
        put_counts(canvas, column);
    } else if (outcome != ARRIVAL_SENDING) {
        put_other_ways(canvas, column);
    }
}

void own_arrival_view(struct canvas *canvas, const struct button *call)
{
    const enum arrival_outcome outcome = find_outcome(canvas->app);
    const struct page_hero hero = make_hero(canvas, outcome);
    const struct button done = {
        .tap = {.id = "arrive.done", .action = {ACT_END, VISIT_END_ERRAND, nullptr}},
        .label = T(canvas, MSG_NAV_DONE),
        .kind = BUTTON_FILLED};
    const struct button *main = nullptr;
    if (is_over(outcome)) {
        main = &done;
    } else if (outcome != ARRIVAL_SENDING && outcome != ARRIVAL_SHARED) {
        main = call;
    }
    struct box rest = chrome_begin(canvas);
    chrome_bottom(canvas, &rest, main, main != nullptr);
    chrome_outcome(canvas, rest, &hero, "list.arrival", put_body);
}

bool own_arrival_act(struct app *app, const struct action *action, struct effects *effects)
{
    if (action->kind == ACT_CHOOSE && find_outcome(app) == ARRIVAL_SHARED) {
        own_arrival_send(app, (int32_t)action->arg, effects);
    } else if (action->kind == ACT_NEXT) {
        app_location_mutable(app)->arg = SHOWS_KEYPAD;
    }
    return action->kind == ACT_CHOOSE || action->kind == ACT_NEXT;
}
