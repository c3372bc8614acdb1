/* Asks for a booking's time slot within its session. */
#include "base/str.h"
#include "core/i18n/msg/bookings.h"
#include "features/booking/free_turns.h"
#include "hub/form/fields.h"

/* Lists the party sizes that fit into the time slot `at`, as a condition for conditions.js. Returns
 * NULL if all sizes fit. */
static const char *list_sizes(struct html *html, const struct taken_turns *taken,
                              struct turn_seeker seeker, instant at)
{
    const char *sizes = PHONE_IN_SEATS "=1";
    for (seeker.seats = 2; seeker.seats <= seeker.bookable->party_max; seeker.seats++) {
        if (!free_turns_include(taken, &seeker, at)) {
            return sizes;
        }
        sizes = arena_printf(html->arena, "%s|%d", sizes, (int)seeker.seats);
    }
    return nullptr;
}

void intake_put_turns(struct intake *intake, const char *session, const char *shown_if)
{
    struct html *html = &intake->html;
    struct session_plan plan;
    struct taken_turns taken;
    instant times[TURNS_MAX];
    if (!catalogue_find_session(intake->catalogue, session, &plan) ||
        plan.series->bookable.turn_s == 0) {
        return;
    }
    const struct turn_seeker seeker = {.bookable = &plan.series->bookable,
                                       .starts_at = plan.starts_at,
                                       .ends_at = plan.ends_at,
                                       .seats = 1,
                                       .now = html->now};
    taken_turns_read(html->store, session, &taken);
    size_t n = free_turns_list(&taken, &seeker, times);
    if (n == 0) {
        return;
    }
    const char *sent = intake_value(intake, PHONE_IN_TURN), *label = html_say(html, MSG_TURN_WHICH);
    struct markup day = html_some(
        html, " <small>%s</small>",
        shown_if != nullptr ? text_day(html->arena, html->lang, plan.starts_at) : nullptr);
    html_write(html, "<fieldset%a><legend>%s%s</legend><div class=\"choices turns\" data-first>",
               html_attribute(html, "data-if", shown_if), label, day);
    for (size_t i = 0; i < n; i++) {
        const char *value = text_number(html->arena, times[i]);
        bool is_chosen = sent[0] != '\0' ? str_equal(sent, value) : i == 0 && shown_if == nullptr;
        html_write(html, "<span%a>",
                   html_attribute(html, "data-if", list_sizes(html, &taken, seeker, times[i])));
        html_choose(html, (struct web_choice){text_clock(html->arena, times[i]), PHONE_IN_TURN,
                                              value, .is_chosen = is_chosen});
        html_write(html, "</span>");
    }
    html_write(html, "</div></fieldset>\n");
}
