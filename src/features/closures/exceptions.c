/* The duties and moved sessions that take place in spite of the closure that is being reviewed. */
#include "core/i18n/msg/hours.h"
#include "core/i18n/say.h"
#include "core/pages/form.h"
#include "features/closures/pages.h"

constexpr int DAYS_NAMED = 8;

/* Returns as text the duty's days that fall within the closure, with its hours, or NULL if it has
 * none. */
static const char *say_shifts(struct ledger_call *call, const struct closure *closure,
                              const struct duty *duty)
{
    struct station_rota rota = {call->catalogue->duties, call->catalogue->duties_len};
    const char *days[DAYS_NAMED + 1];
    size_t n = 0;
    for (day_number day = day_of_instant(closure->from) - 1;
         n <= DAYS_NAMED && instant_of_day(day, duty->starts_s) < closure->until; day++) {
        if (instant_of_day(day, duty->ends_s) > closure->from &&
            station_rota_lists(rota, duty, call->station, day)) {
            days[n] =
                n < DAYS_NAMED ? text_date(call->arena, call->lang, instant_of_day(day, 0)) : "…";
            n++;
        }
    }
    return n == 0 ? nullptr
                  : LP(call, "%s %s", text_join(call->arena, call->lang, days, n),
                       text_span(call->arena, instant_of_day(1, duty->starts_s),
                                 instant_of_day(1, duty->ends_s)));
}

static void put_sessions(struct ledger_call *call, const struct closure_draft *draft)
{
    for (size_t i = 0; i < call->catalogue->changes_len; i++) {
        const struct session_change *change = &call->catalogue->changes[i];
        struct session_plan plan;
        if (closures_keeps_session(draft, change) &&
            catalogue_find_session(call->catalogue, change->session, &plan) && !plan.is_withdrawn) {
            ledger_note(call, OUTLINE_INFO,
                        say(call, MSG_CLOSURE_HELD, text_in(plan.series->name, call->lang),
                            text_moment(call->arena, call->lang, plan.starts_at, call->now)),
                        nullptr);
        }
    }
}

/* Only duties with their own dates are offered as exceptions, because a closure is meant to stop
 * the weekly ones. */
void closures_ask_exceptions(struct ledger_call *call, struct closure_draft *draft)
{
    const struct catalogue *catalogue = call->catalogue;
    struct ledger_option *options =
        arena_array(call->arena, catalogue->duties_len + 1, sizeof *options);
    const char *stored = "";
    size_t n = 0;
    put_sessions(call, draft);
    for (size_t i = 0; i < catalogue->duties_len; i++) {
        const struct duty *duty = &catalogue->duties[i];
        bool stays =
            draft->replaced != nullptr && closure_ids_have(duty->during, draft->replaced->id);
        bool is_asked =
            (stays || duty->dates_len > 0) && duty->attends != DUTY_BY_PHONE && !duty->is_vacant;
        const char *line = is_asked ? say_shifts(call, &draft->closure, duty) : nullptr;
        if (line != nullptr) {
            options[n++] =
                (struct ledger_option){duty->id, text_in(duty->name, call->lang), line, false};
            stored = stays ? LP(call, "%s,%s", stored, duty->id) : stored;
        }
    }
    if (n > 0) {
        draft->duties =
            ledger_field(call, (struct ledger_field){.kind = LEDGER_FIELD_SEVERAL,
                                                     .name = "stay",
                                                     .label = say(call, MSG_CLOSURE_DUTIES),
                                                     .hint = say(call, MSG_CLOSURE_DUTIES_HINT),
                                                     .stored = stored,
                                                     .is_default = true,
                                                     .is_optional = true,
                                                     .is_prompted = true,
                                                     .width = 4,
                                                     .options = options,
                                                     .options_len = n});
    }
}
