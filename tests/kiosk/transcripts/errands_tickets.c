/* Simulates the visits that produce a ticket (a request or a booking), and records the ticket's
 * page in each state that staff and the passing of time then give it. */
#include <string.h>

#include "base/str.h"
#include "features/wall/content.h"
#include "features/wall/posting.h"
#include "kiosk/transcripts/visitor.h"
#include "lib/sqlite/db.h"

const char errands_staff[] = "li";

static void settle(struct visitor_at_kiosk *her, enum op_kind kind, enum status status,
                   const struct verdict *verdict)
{
    struct world *world = her->walk.world;
    instant next_at;
    if (status != OK || verdict->code != VERDICT_ACCEPTED ||
        store_run_due(world->store, world->now, &next_at) != OK) {
        visitor_fail(her, arena_printf(&her->paper->arena, "the hub refuses \"%s\" (%s)",
                                       op_kind_word(kind), reason_word(verdict->reason)));
    }
    world_event(world, (struct event){.kind = EVENT_DATA});
}

/* Submits an op of this kind as a staff member. `subject` is a session's id for OP_SESSION_OFF and
 * OP_SESSION_ON, and otherwise a ticket's number. */
static void work(struct visitor_at_kiosk *her, enum op_kind kind, const char *subject)
{
    struct op_maker maker = {.store = her->walk.world->store, .env = &her->walk.world->env};
    struct intent intent = {.kind = kind};
    struct intent_answer answer;
    /* Sets the clock back to the visitor's time, so that this op is not dated later than the next
     * one. */
    her->walk.world->now = her->now;
    if (kind == OP_SESSION_OFF || kind == OP_SESSION_ON) {
        str_copy(intent.work.session, sizeof intent.work.session, subject);
    } else {
        str_copy(intent.work.ticket, sizeof intent.work.ticket, subject);
    }
    str_copy(intent.work.by, sizeof intent.work.by, errands_staff);
    str_copy(intent.work.note, sizeof intent.work.note,
             kind == OP_TAKE || kind == OP_SESSION_ON ? "" : "NOTE");
    str_copy(intent.work.to, sizeof intent.work.to, kind == OP_TRANSFER ? "DESK" : "");
    intent_submit(&maker, &intent, &answer);
    settle(her, kind, answer.status, &answer.verdict);
}

/* Taps this button on the ticket's page, and confirms. */
static void give_up(struct visitor_at_kiosk *her, const char *button, const char *state)
{
    if (!walk_tap(&her->walk, button)) {
        walk_tell(&her->walk, "there is no", button, (struct box){});
        return;
    }
    her->state = "asked if sure";
    (void)walk_tap(&her->walk, "#submit");
    her->state = state;
    walk_see(&her->walk);
}

static void withdraw_silently(struct visitor_at_kiosk *her, const struct slip_held *slip)
{
    her->is_silent = true;
    visitor_look_up(her, slip, "");
    give_up(her, "#ticket.withdraw", "");
    her->is_silent = false;
}

void errands_once(struct visitor_at_kiosk *her)
{
    struct slip_held slip;
    visitor_begin(her);
    if (visitor_finish(her, &slip)) {
        withdraw_silently(her, &slip);
    }
}

static void look_later(struct visitor_at_kiosk *her, const struct appointment *appointment)
{
    visitor_look_up(her, &appointment->slip, appointment->state);
}

/* Files the request and withdraws it, then files a second one that staff refuse. Leaves in `slip` a
 * third one that is still open. */
static bool file_and_fail(struct visitor_at_kiosk *her, struct slip_held *slip)
{
    visitor_begin(her);
    if (!visitor_finish(her, slip)) {
        return false;
    }
    visitor_look_up(her, slip, "sent");
    give_up(her, "#ticket.withdraw", "withdrawn");
    if (!visitor_repeat(her, slip)) {
        return false;
    }
    work(her, OP_REFUSE, slip->number);
    visitor_look_up(her, slip, "or not possible");
    return visitor_repeat(her, slip);
}

static bool is_asked_about(const struct request_kind *kind, size_t field, size_t option)
{
    for (size_t i = 0; i < kind->fields_len; i++) {
        const struct field_condition *condition = &kind->fields[i].condition;
        if (condition->kind != CONDITION_NONE && condition->field == field &&
            condition->option == option) {
            return true;
        }
    }
    return false;
}

/* Returns the id of the option, in an earlier question, that makes the form ask `field`. Returns
 * NULL if `field` is always asked. */
static const char *answer_leading_to(struct arena *arena, const struct request_kind *kind,
                                     const struct field *field)
{
    if (field->condition.kind == CONDITION_NONE) {
        return nullptr;
    }
    const struct field *earlier = &kind->fields[field->condition.field];
    size_t option = field->condition.option + (field->condition.kind == CONDITION_UNLESS);
    return arena_printf(arena, "#field.%s.%s", earlier->id,
                        earlier->options[option % earlier->options_len].id);
}

/* Fills in the form again for each option that changes the later questions, the warning or the
 * promised time limit. */
static void answer_otherwise(struct visitor_at_kiosk *her, const struct request_kind *kind)
{
    for (size_t i = 0; i < kind->fields_len; i++) {
        const struct field *field = &kind->fields[i];
        for (size_t k = 1; field->kind != FIELD_TEXT && k < field->options_len; k++) {
            const struct option *option = &field->options[k];
            size_t alike = 0;
            while (field->options[alike].urgency != option->urgency) {
                alike++;
            }
            if (alike < k && !is_asked_about(kind, i, k) && !is_asked_about(kind, i, k - 1) &&
                text_in(option->warning, LANG_ZH)[0] == '\0') {
                continue;
            }
            struct arena *arena = &her->paper->arena;
            her->errand.answers[0] = arena_printf(arena, "#field.%s.%s", field->id, option->id);
            her->errand.answers[1] = answer_leading_to(arena, kind, field);
            visitor_remark(her, arena_printf(arena, "again, with the answer %s",
                                             text_in(option->name, her->walk.how.lang)));
            errands_once(her);
        }
    }
    her->errand.answers[0] = her->errand.answers[1] = nullptr;
}

/* Files a request that stays open, and plans to look at it a day after it is due. Because it stays
 * open, it is filed after everything else that the visitor does that day. */
static void leave_waiting(struct visitor_at_kiosk *her, const struct appointment *appointment)
{
    struct appointment later = *appointment;
    if (visitor_repeat(her, &later.slip)) {
        later.at =
            DAY_S + db_int(store_db(her->walk.world->store), her->now,
                           "SELECT due_at FROM request WHERE ticket = ?1", "s", later.slip.number);
        later.keep = look_later;
        visitor_plan(her, later);
    }
}

static void type_number(struct visitor_at_kiosk *her, const struct slip_held *slip)
{
    struct slip_held number = *slip;
    str_copy(number.qr, sizeof number.qr, slip->number);
    visitor_look_up(her, &number, "replied, by its number");
}

void errands_request(struct visitor_at_kiosk *her, const struct request_kind *kind)
{
    struct slip_held slip;
    if (!file_and_fail(her, &slip)) {
        return;
    }
    work(her, OP_TAKE, slip.number);
    visitor_look_up(her, &slip, "or taken");
    if (!world_move_request(her->walk.world, OP_REPLY, slip.number, "REPLY")) {
        visitor_fail(her, "the hub refuses a reply");
    }
    visitor_look_up(her, &slip, "replied");
    type_number(her, &slip);
    work(her, OP_TRANSFER, slip.number);
    visitor_look_up(her, &slip, "passed on");
    work(her, OP_TAKE, slip.number);
    work(her, OP_DONE, slip.number);
    visitor_look_up(her, &slip, "done");
    if (walk_tap(&her->walk, "#ticket.reopen")) {
        her->state = "asked why";
        walk_see(&her->walk);
        her->is_silent = true;
        visitor_look_up(her, &slip, "done");
        her->is_silent = false;
    }
    if (walk_tap(&her->walk, "#ticket.confirm")) {
        her->state = "confirmed";
        walk_see(&her->walk);
    }
    answer_otherwise(her, kind);
    visitor_plan(her, (struct appointment){.at = her->now,
                                           .keep = leave_waiting,
                                           .state = "first answers, a day overdue"});
}

/* ---- bookings ---- */

static void book(struct visitor_at_kiosk *her, const struct session_info *session)
{
    struct appointment later = {.keep = look_later};
    const struct bookable *rules = &session->series->bookable;
    bool fills_it = rules->capacity == 1 && rules->waiting_max > 0;
    visitor_begin(her);
    if (!visitor_finish(her, &later.slip)) {
        return;
    }
    visitor_look_up(her, &later.slip, "booked");
    give_up(her, "#ticket.cancel", "cancelled");
    if (!visitor_repeat(her, &later.slip)) {
        return;
    }
    work(her, OP_SESSION_OFF, session->id);
    visitor_look_up(her, &later.slip, "or called off");
    work(her, OP_SESSION_ON, session->id);
    if (visitor_repeat(her, &later.slip)) {
        later.at = session->ends_at + HOUR_S;
        later.state = "or over, and she was not seen";
        visitor_plan(her, later);
    }
    if (fills_it) {
        visitor_remark(her, "a neighbour finds it full");
        visitor_begin(her);
        if (visitor_finish(her, &later.slip)) {
            visitor_look_up(her, &later.slip, "waiting");
            give_up(her, "#ticket.cancel", "no longer waiting");
        }
    }
}

void errands_booking(struct visitor_at_kiosk *her, const struct appointment *appointment)
{
    constexpr int LOOKED_AT = 40;
    constexpr int PATIENCE_DAYS = 400;
    constexpr int WEEK_DAYS = 7;
    struct app *app = &her->walk.world->app;
    const struct series *series = catalogue_find_bookable(app->setup.catalogue, her->errand.ref);
    struct arena *arena = &her->paper->arena;
    her->is_silent = her->now > her->began_at;
    visitor_begin(her);
    her->is_silent = false;
    struct agenda_source source = app_agenda_source(app);
    struct agenda next = agenda_next(&source, series->id, LOOKED_AT, arena);
    bool is_drop_in = series->bookable.capacity == 0;
    for (size_t i = 0; i < next.n; i++) {
        /* A session that is about to begin is avoided, because scanning its slip would check the
         * visitor in. */
        bool has_room = next.items[i].mark == SESSION_OPEN || next.items[i].mark == SESSION_NOTED;
        if (is_drop_in || (has_room && next.items[i].starts_at > her->now + HOUR_S + MINUTE_S)) {
            her->errand.screen = SCREEN_SESSION;
            her->errand.ref = arena_strdup(arena, next.items[i].id);
            if (is_drop_in) {
                visitor_begin(her);
            } else {
                book(her, &next.items[i]);
            }
            return;
        }
    }
    struct appointment again = *appointment;
    again.at = catalogue_next_start(app->setup.catalogue, series, her->now) - DAY_S;
    again.at = again.at > her->now ? again.at : her->now + (instant)WEEK_DAYS * DAY_S;
    if (again.at > her->began_at + (instant)PATIENCE_DAYS * DAY_S) {
        visitor_fail(her, "no date can be booked within a year");
        return;
    }
    visitor_plan(her, again);
}

/* ---- walls ---- */

static void work_on_wall(struct visitor_at_kiosk *her, enum op_kind kind, const char *members)
{
    struct apply_context context = {.arrived_at = her->walk.world->now, .by_staff = true};
    struct verdict verdict = {};
    const char *body = arena_printf(&her->paper->arena, "{\"by\":\"%s\",\"zh\":\"NOTE\",%s}",
                                    errands_staff, members);
    settle(her, kind,
           store_submit(her->walk.world->store, kind, body, nullptr, &context, nullptr, &verdict),
           &verdict);
}

/* Simulates each way in which a neighbour can respond to an entry on the public board `wall`.
 * `claim` receives the neighbour's slip, if one is printed. */
static void answer_posting(struct visitor_at_kiosk *her, const struct wall *wall,
                           struct slip_held *claim)
{
    visitor_remark(her, "a neighbour answers");
    visitor_begin(her);
    if (wall->manner != WALL_CLAIM) {
        const char *touch = wall->manner == WALL_SUPPORT ? "#posting.support" : "#opinion.1";
        if (!walk_tap(&her->walk, touch)) {
            walk_tell(&her->walk, "there is no", touch, (struct box){});
        }
        her->state = "touched";
        walk_see(&her->walk);
    }
    if (wall->answers[0] != '\0') {
        her->errand.first = "#posting.answer";
        (void)file_and_fail(her, claim);
        her->errand.first = nullptr;
    }
}

void errands_wall(struct visitor_at_kiosk *her, const struct wall *wall)
{
    struct arena *arena = &her->paper->arena;
    struct slip_held source, claim = {.number = ""};
    struct posting posting;
    her->errand.first = "#wall.propose";
    visitor_begin(her);
    her->errand.first = nullptr;
    if (!visitor_finish(her, &source)) {
        return;
    }
    work(her, OP_TAKE, source.number);
    work_on_wall(her, OP_POST,
                 arena_printf(arena, "\"wall\":\"%s\",\"source\":\"%s\"", wall->id, source.number));
    if (!posting_of_source(her->walk.world->store, source.number, arena, &posting)) {
        visitor_fail(her, "it is not on the wall");
        return;
    }
    visitor_look_up(her, &source, "on the wall");
    visitor_begin(her);
    her->errand.screen = SCREEN_POSTING;
    her->errand.ref = posting.id;
    answer_posting(her, wall, &claim);
    for (size_t i = 1; i < wall->steps_len; i++) {
        visitor_remark(
            her, arena_printf(arena, "step %s", text_in(wall->steps[i].name, her->walk.how.lang)));
        if (wall->manner != WALL_CLAIM || i != WALL_STEP_CLAIM) {
            work_on_wall(her, OP_POSTING_STEP,
                         arena_printf(arena, "\"posting\":\"%s\",\"step\":\"%s\"", posting.id,
                                      wall->steps[i].id));
        }
        visitor_begin(her);
        visitor_look_up(her, &source, "of the proposer");
        if (claim.number[0] != '\0') {
            visitor_look_up(her, &claim, "of the neighbour");
        }
    }
}
