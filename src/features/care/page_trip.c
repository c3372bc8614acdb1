#include "features/care/page_trip.h"

#include "base/str.h"
#include "core/i18n/msg/care.h"
#include "core/i18n/msg/requests.h"
#include "core/i18n/say.h"
#include "core/pages/form.h"

constexpr int BACK_WITHIN_DAYS = CARE_EVERY_DAYS_MAX - CARE_DAYS_OFFERED;

/* Adds a date field, and returns the chosen day, or `first` if none is given. */
static day_number ask_date(struct ledger_call *call, struct ledger_field field, day_number first)
{
    day_number today = day_of_instant(call->now), last = today + BACK_WITHIN_DAYS;
    struct date date;
    field.kind = LEDGER_FIELD_DATE;
    field.width = 4;
    day_number day = date_parse(ledger_field(call, field), &date) ? day_of_date(date) : first;
    if (day < today || day > last) {
        ledger_field_error(call, field.name,
                           say(call, MSG_CARE_BACK_RANGE, care_day_words(call, last)));
    }
    return day;
}

static day_number ask_return_date(struct ledger_call *call, const char *name, day_number first)
{
    return ask_date(call,
                    (struct ledger_field){.name = name,
                                          .label = say(call, MSG_FOLLOW_BACK_WHEN),
                                          .hint = say(call, MSG_FOLLOW_BACK_HINT)},
                    first);
}

/* Adds a field that offers the usual days for the resident's return as choices, so that at a kiosk
 * they take one tap. */
static day_number offer_returns(struct ledger_call *call)
{
    static const int32_t days[] = {0, 1, 2, 3, 4, 5, 6, 7, 10, 14, 21, 30, 45, 60, 88};
    enum { DAYS = sizeof days / sizeof days[0] };
    struct ledger_option options[DAYS + 1] = {
        [DAYS] = {.id = "other", .label = say(call, MSG_CARE_OTHER_DAY)}};
    day_number today = day_of_instant(call->now);
    int64_t back_in = 0;
    for (size_t i = 0; i < DAYS; i++) {
        options[i] = (struct ledger_option){.id = LN(call, days[i]),
                                            .label = care_day_words(call, today + days[i])};
    }
    const char *id =
        ledger_field(call, (struct ledger_field){.kind = LEDGER_FIELD_ONE,
                                                 .name = "back",
                                                 .label = say(call, MSG_FOLLOW_BACK_WHEN),
                                                 .hint = say(call, MSG_FOLLOW_BACK_HINT),
                                                 .options = options,
                                                 .options_len = DAYS + 1});
    (void)str_to_int(id, 0, CARE_EVERY_DAYS_MAX, &back_in);
    return str_equal(id, "other") ? ask_return_date(call, "back_on", today)
                                  : today + (day_number)back_in;
}

struct care_trip care_trip_ask(struct ledger_call *call, const struct care_standing *standing,
                               bool is_announced)
{
    day_number today = day_of_instant(call->now), leaves_on = today;
    if (is_announced || standing->place == CARE_AT_HOME) {
        leaves_on = ask_date(
            call,
            (struct ledger_field){
                .name = "leaves",
                .label = say(call, MSG_CARE_LEAVES_WHEN),
                .hint = say(call, is_announced ? MSG_CARE_LEAVES_HINT : MSG_CARE_LEAVES_OPTIONAL),
                .is_optional = !is_announced},
            today);
    }
    bool is_typed = call->is_browser || is_announced;
    day_number back_on = is_typed ? ask_return_date(call, "back", leaves_on) : offer_returns(call);
    if (back_on < leaves_on) {
        ledger_field_error(call, "leaves", say(call, MSG_CARE_LEAVES_AFTER_BACK));
    }
    return (struct care_trip){leaves_on > today ? leaves_on : 0, back_on};
}

void care_trip_offer(struct ledger_call *call, const struct care_case *one, enum care_way way,
                     enum outline_part_kind kind)
{
    const struct care_standing *standing = &one->standing;
    if (standing->trip.leaves_on == 0 || way == CARE_BY_CURTAIN || !(one->may || one->is_called)) {
        return;
    }
    if (standing->trip.leaves_on <= day_of_instant(call->now) &&
        standing->place != CARE_IN_HOSPITAL) {
        ledger_add(call,
                   (struct outline_part){.kind = kind,
                                         .id = "trip.left",
                                         .label = say(call, MSG_CARE_TRIP_BEGUN),
                                         .deed = care_confirm_trip(call, one, way, call->page.up)});
    }
    ledger_add(call, (struct outline_part){.kind = kind,
                                           .id = "trip.stays",
                                           .label = say(call, MSG_CARE_TRIP_OFF),
                                           .deed = care_cancel_trip(call, one, way, nullptr)});
}
