#include "service/signups/plan.h"

#include <string.h>

#include "base/str.h"
#include "base/utf8.h"
#include "base/wipe.h"
#include "core/i18n/msg/written_lists.h"
#include "core/i18n/say.h"
#include "core/store/records/query.h"
#include "features/booking/free_places.h"
#include "features/booking/free_turns.h"
#include "service/signups/entry.h"
#include "service/signups/match.h"
#include "service/staff_api/participants.h"

constexpr int TYPED_PARTY_MAX = 999;

static bool is_members(const struct member *member, const struct series *series)
{
    struct right_matter matter = {.is_of_station = true,
                                  .is_confidential = series->is_confidential};
    return participants_may_read(member, series) && member_may(member->role, RIGHT_JOT, &matter);
}

bool signup_plan_is_open(const struct member *member, const struct session_plan *session,
                         instant now)
{
    const struct series *series = session->series;
    struct booking_facts facts = {.by_staff = true};
    booking_facts_of_session(&series->bookable, session->starts_at, session->ends_at, &facts);
    return is_members(member, series) && !series->is_room && series->bookable.capacity > 0 &&
           !session->is_withdrawn && now >= facts.opens_at && now < booking_find_deadline(&facts);
}

enum status signup_plan_begin(struct signup_plan *plan)
{
    const struct catalogue *catalogue = store_catalogue(plan->desk->store);
    if (catalogue == nullptr || !catalogue_find_session(catalogue, plan->session, &plan->of)) {
        return ERR_NOT_FOUND;
    }
    return is_members(&plan->desk->member, plan->of.series) ? OK : ERR_AUTH;
}

/* ---- staff's answers ---- */

static const char *take_typed(const struct signup_plan *plan, size_t index, const char *part)
{
    char *text = arena_strdup(plan->arena, plan->answer(plan, index, part));
    utf8_tidy_typed(text);
    return text;
}

static int count_children(const char *children)
{
    int n = children[0] != '\0';
    for (const char *at = children; (at = strchr(at, '+')) != nullptr; at++) {
        n++;
    }
    return n;
}

static void take_corrections(const struct signup_plan *plan, size_t index, struct signup *line)
{
    int64_t party = 0;
    (void)str_to_int(take_typed(plan, index, "party"), 1, TYPED_PARTY_MAX, &party);
    line->party = (int)party;
    if (plan->rows[index].held != nullptr) {
        return;
    }
    line->name = take_typed(plan, index, "name");
    line->phone = take_typed(plan, index, "phone");
    line->remark = plan->answer(plan, index, "remark");
    if (plan->of.series->is_collected) {
        line->children = take_typed(plan, index, "children");
        line->party = count_children(line->children);
    }
}

static void take_answer(const struct signup_plan *plan, size_t index)
{
    struct signup_row *row = &plan->rows[index];
    const char *choice = plan->answer(plan, index, SIGNUP_CHOICE);
    /* Apply the typed corrections even if no choice was made yet, so that the form's fields keep
     * them. */
    if (plan->answer(plan, index, "shown")[0] != '\0') {
        take_corrections(plan, index, &row->line);
    }
    if (str_equal(choice, SIGNUP_LEAVE)) {
        row->step = row->held != nullptr ? SIGNUP_STEP_KEEP : SIGNUP_STEP_LEAVE;
    } else if (!str_equal(choice, SIGNUP_TAKE)) {
        row->step = SIGNUP_STEP_ASK;
    } else if (row->held == nullptr) {
        row->step = SIGNUP_STEP_BOOK;
    } else if (row->line.party < 1 || plan->of.series->is_collected) {
        row->step = SIGNUP_STEP_ASK;
        row->error = say(plan, MSG_SIGNUPS_NEEDS_PARTY);
    } else {
        row->step = row->line.party != row->held->seats ? SIGNUP_STEP_RESIZE : SIGNUP_STEP_KEEP;
    }
}

/* ---- the rules ---- */

static int count_sharers(const struct signup_plan *plan, const struct signup_row *row)
{
    char phone[PHONE_SIZE], other[PHONE_SIZE];
    int n = 0;
    if (!phone_dial(row->line.phone, phone)) {
        return 0;
    }
    for (size_t i = 0; i < plan->held_n; i++) {
        n += signup_held_is_current(&plan->held[i]) && str_equal(plan->held[i].phone, phone);
    }
    for (const struct signup_row *earlier = plan->rows; earlier < row; earlier++) {
        n += earlier->step == SIGNUP_STEP_BOOK && phone_dial(earlier->line.phone, other) &&
             str_equal(other, phone);
    }
    return n;
}

/* Turns a pasted line that the booking rules would refuse into a question for staff. */
static void check_booking(const struct signup_plan *plan, struct signup_row *row,
                          struct intent *scratch)
{
    if (row->step != SIGNUP_STEP_BOOK) {
        return;
    }
    int sharers = count_sharers(plan, row);
    row->is_sharer = sharers > 0;
    row->error = sharers >= BOOKING_SHARERS_MAX
                     ? say(plan, MSG_SIGNUPS_MANY_SHARERS, BOOKING_SHARERS_MAX)
                     : signup_compose(plan, row, scratch);
    row->step = row->error != nullptr ? SIGNUP_STEP_ASK : SIGNUP_STEP_BOOK;
}

static void decide(const struct signup_plan *plan, size_t index, struct intent *scratch)
{
    struct signup_row *row = &plan->rows[index];
    check_booking(plan, row, scratch);
    if (row->error != nullptr) {
        row->question = row->error;
        row->error = nullptr;
    }
    if (row->question != nullptr) {
        take_answer(plan, index);
        check_booking(plan, row, scratch);
    }
}

static void forecast_resizing(struct signup_row *row, struct booking_facts *facts)
{
    int32_t more = row->line.party - row->held->seats;
    bool is_waiting = row->held->status == BOOKING_STATUS_WAITING;
    bool fits =
        is_waiting ? facts->waiting_seats + more <= facts->waiting_max : booking_fit(facts, more);
    row->forecast = more < 0 || (fits && row->line.party <= facts->party_max) ? VERDICT_ACCEPTED
                                                                              : VERDICT_REFUSED;
    if (row->forecast == VERDICT_ACCEPTED && is_waiting) {
        facts->waiting_seats += more;
    } else if (row->forecast == VERDICT_ACCEPTED && (more > 0 || facts->waiting_seats == 0)) {
        /* Freed places count as available only if the waiting list is empty, because it would get
         * them first. */
        facts->pool_left -= more;
    }
}

/* Predicts the verdict of each pasted line. Places reserved for kiosks count as free, because the
 * hub takes them back. */
static void forecast(const struct signup_plan *plan)
{
    struct store *store = plan->desk->store;
    const struct bookable *bookable = &plan->of.series->bookable;
    struct session_counts counts = query_session_counts(store, plan->session, bookable->capacity);
    struct booking_facts facts = {.has_clock = true,
                                  .owns_pool = true,
                                  .is_drawn_on_hub = true,
                                  .by_staff = true,
                                  .pool_left = counts.left,
                                  .waiting_seats = counts.waiting_seats};
    booking_facts_of_session(bookable, plan->of.starts_at, plan->of.ends_at, &facts);
    free_turns_gather(store, plan->session, bookable, plan->desk->now, &facts);
    facts.pool_left = free_places_count(store, plan->session, &facts);
    for (struct signup_row *row = plan->rows; row < plan->rows + plan->n; row++) {
        if (row->step == SIGNUP_STEP_RESIZE) {
            forecast_resizing(row, &facts);
        } else if (row->step == SIGNUP_STEP_BOOK) {
            row->forecast = booking_judge(&facts, row->line.party, plan->desk->now).code;
            facts.pool_left -= row->forecast == VERDICT_ACCEPTED ? row->line.party : 0;
            facts.waiting_seats += row->forecast == VERDICT_WAITING ? row->line.party : 0;
        }
    }
}

enum status signup_plan_make(struct signup_plan *plan, const char *text)
{
    const struct series *series = plan->of.series;
    struct signups list;
    enum status status = signups_read(text, series->is_collected, plan->arena, &list);
    if (status != OK) {
        return status;
    }
    plan->n = list.n;
    plan->rows = arena_array(plan->arena, list.n + 1, sizeof *plan->rows);
    for (size_t i = 0; i < list.n; i++) {
        struct signup_row *row = &plan->rows[i];
        row->line = list.all[i];
        row->line.phone = series->contact.phone != PHONE_NONE ? row->line.phone : "";
        row->mark = signup_make_mark(plan->desk, &row->line, plan->arena);
        row->tag = signup_make_tag(plan->desk, plan->session, &row->line, plan->arena);
    }
    plan->held_n =
        signup_held_list(plan->desk, plan->session, plan->of.starts_at, plan->arena, &plan->held);
    signup_match_rows(plan);
    struct intent *scratch = arena_alloc(plan->arena, sizeof *scratch);
    for (size_t i = 0; i < list.n; i++) {
        decide(plan, i, scratch);
    }
    wipe_memory(scratch, sizeof *scratch);
    forecast(plan);
    return OK;
}

size_t signup_plan_count(const struct signup_plan *plan, enum signup_step step)
{
    size_t n = 0;
    for (size_t i = 0; i < plan->n; i++) {
        n += plan->rows[i].step == step;
    }
    return n;
}

bool signup_held_has_gone(const struct signup_held *held)
{
    return held->tag != 0 && !held->is_claimed && !held->is_erased && signup_held_is_current(held);
}
