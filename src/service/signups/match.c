#include "service/signups/match.h"

#include "base/str.h"
#include "core/i18n/msg/written_lists.h"
#include "core/i18n/say.h"
#include "core/parse/person_name.h"

typedef bool likeness(const struct signup_row *row, const struct signup_held *held);

static bool is_same_line(const struct signup_row *row, const struct signup_held *held)
{
    return str_equal(row->mark, held->mark);
}

static bool has_same_name(const struct signup_row *row, const struct signup_held *held)
{
    const struct signup *line = &row->line;
    return line->children[0] != '\0'
               ? person_name_equal(line->children, held->children)
               : line->name[0] != '\0' && person_name_equal(line->name, held->name);
}

/* Returns whether a line and a booking are for the same person. Without a phone number, a name
 * matches only a booking that was pasted too, because it is unique only within the group that wrote
 * the list. */
static bool is_same_person(const struct signup_row *row, const struct signup_held *held)
{
    return has_same_name(row, held) && str_equal(row->line.phone, held->phone) &&
           (held->phone[0] != '\0' || held->tag != 0);
}

static bool is_alike(const struct signup_row *row, const struct signup_held *held)
{
    const struct signup *line = &row->line;
    return has_same_name(row, held) ||
           (line->phone[0] != '\0' && str_equal(line->phone, held->phone)) ||
           (line->children[0] != '\0' && person_name_contains(held->children, line->children));
}

static void claim_current(struct signup_plan *plan, likeness *matches)
{
    for (struct signup_row *row = plan->rows; row < plan->rows + plan->n; row++) {
        for (size_t i = 0; i < plan->held_n && row->held == nullptr && !row->line.is_repeat; i++) {
            struct signup_held *held = &plan->held[i];
            if (!held->is_claimed && signup_held_is_current(held) && matches(row, held)) {
                held->is_claimed = true;
                row->held = held;
            }
        }
    }
}

static const char *say_doubt(const struct signup_plan *plan, const struct signup *line)
{
    static const enum msg messages[] = {[SIGNUP_WITHDRAWN] = MSG_SIGNUP_DOUBT_WITHDRAWN,
                                        [SIGNUP_STRAY] = MSG_SIGNUP_DOUBT_STRAY,
                                        [SIGNUP_PHONE] = MSG_SIGNUP_DOUBT_PHONE,
                                        [SIGNUP_UNEXPLAINED] = MSG_SIGNUP_DOUBT_UNEXPLAINED,
                                        [SIGNUP_NAME] = MSG_SIGNUP_DOUBT_NAME,
                                        [SIGNUP_PARTY] = MSG_SIGNUP_DOUBT_PARTY,
                                        [SIGNUP_CHILD] = MSG_SIGNUP_DOUBT_CHILD,
                                        [SIGNUP_ALIKE] = MSG_SIGNUP_DOUBT_ALIKE,
                                        [SIGNUP_MENTIONED] = MSG_SIGNUP_DOUBT_MENTIONED,
                                        [SIGNUP_SECTION] = MSG_SIGNUP_DOUBT_SECTION};
    /* Only the messages for these doubts quote the text `line->about`. A line with another doubt
     * may still have the `about` of an earlier one. */
    bool quotes = line->doubt == SIGNUP_UNEXPLAINED || line->doubt == SIGNUP_ALIKE ||
                  line->doubt == SIGNUP_MENTIONED || line->doubt == SIGNUP_SECTION;
    return quotes ? say(plan, messages[line->doubt], line->about)
                  : say(plan, messages[line->doubt]);
}

static void ask(struct signup_plan *plan, struct signup_row *row, const char *question)
{
    row->step = SIGNUP_STEP_ASK;
    row->question = row->question != nullptr
                        ? arena_printf(plan->arena, "%s %s", row->question, question)
                        : question;
}

/* Decides what a line does to its existing booking. Staff are not asked again about an unchanged
 * line. The party's size is updated without a question only if the list itself has changed it. */
static void follow_booking(struct signup_plan *plan, struct signup_row *row)
{
    const struct signup *line = &row->line;
    const struct signup_held *held = row->held;
    bool is_unchanged = is_same_line(row, held);
    row->step = SIGNUP_STEP_KEEP;
    if (line->doubt != SIGNUP_CLEAR) {
        if (!is_unchanged) {
            ask(plan, row, say_doubt(plan, line));
            ask(plan, row, say(plan, MSG_SIGNUPS_IS_BOOKED, held->seats));
        }
        return;
    }
    if (!is_unchanged && line->remark[0] != '\0' && !str_equal(line->remark, held->remark)) {
        ask(plan, row, say(plan, MSG_SIGNUPS_HAS_OTHER_REMARK));
    }
    if (line->party == held->seats) {
        return;
    }
    if (row->question != nullptr || is_unchanged || held->tag == 0 ||
        plan->of.series->is_collected) {
        ask(plan, row, say(plan, MSG_SIGNUPS_HAS_OTHER_PARTY, held->seats));
    } else {
        row->step = SIGNUP_STEP_RESIZE;
    }
}

/* Returns the question that another booking raises about a new line, or NULL. */
static const char *ask_about(const struct signup_plan *plan, const struct signup_row *row,
                             const struct signup_held *held)
{
    if (held->is_erased) {
        return held->tag == row->tag ? say(plan, MSG_SIGNUPS_WAS_ERASED) : nullptr;
    }
    if (!is_same_line(row, held) && !is_alike(row, held)) {
        return nullptr;
    }
    if (signup_held_is_current(held)) {
        return say(plan, MSG_SIGNUPS_IS_ALIKE,
                   held->children[0] != '\0' ? held->children : held->name);
    }
    return say(plan, held->is_moved ? MSG_SIGNUPS_WAS_MOVED : MSG_SIGNUPS_WAS_CANCELLED);
}

static void follow_new_line(struct signup_plan *plan, struct signup_row *row)
{
    enum signup_doubt doubt = row->line.doubt;
    row->step = SIGNUP_STEP_BOOK;
    row->batch = signup_find_batch(&row->line);
    if (doubt != SIGNUP_CLEAR) {
        ask(plan, row, say_doubt(plan, &row->line));
    }
    for (size_t i = plan->held_n; i-- > 0;) {
        const char *question = ask_about(plan, row, &plan->held[i]);
        if (question != nullptr) {
            ask(plan, row, question);
            row->batch = SIGNUP_BATCH_NONE;
            plan->held[i].is_claimed = true;
            return;
        }
    }
}

void signup_match_rows(struct signup_plan *plan)
{
    claim_current(plan, is_same_line);
    claim_current(plan, is_same_person);
    for (struct signup_row *row = plan->rows; row < plan->rows + plan->n; row++) {
        if (row->line.is_repeat) {
            row->step = SIGNUP_STEP_REPEAT;
        } else if (row->held != nullptr) {
            follow_booking(plan, row);
        } else {
            follow_new_line(plan, row);
        }
    }
}
