/* The form fields for a shift's hours, place and phone. If a field is left empty, the shift uses
 * the station's setting. */
#include "base/str.h"
#include "core/content/catalogue/during.h"
#include "core/content/catalogue/presence.h"
#include "core/domain/phone.h"
#include "core/i18n/msg/content_keys.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/register.h"
#include "core/i18n/msg/teams.h"
#include "core/i18n/say.h"
#include "core/parse/moment.h"
#include "core/parse/value.h"
#include "features/rota/pages.h"

constexpr int PHONE_TYPED_MOST = 20;

struct shift_form {
    struct ledger_call *call;
    const struct station *station;
    struct rota_change *change;
    struct opening_day staffed; /* the desk's hours on that day, without regard to closures */
};

/* Whether another duty of that day has some of the desk's hours. */
static bool is_desk_shared(const struct shift_form *form)
{
    const struct catalogue *catalogue = form->call->catalogue;
    for (size_t i = 0; i < catalogue->duties_len; i++) {
        const struct duty *duty = &catalogue->duties[i];
        if (week_lists(catalogue, duty, form->station->id, form->change->day) &&
            week_overlaps(&form->staffed, duty->starts_s, duty->ends_s)) {
            return true;
        }
    }
    return false;
}

/* Returns the shift to suggest for an empty cell of the rota table. A shift that covers only part
 * of the desk's hours is cut to one staffed period, so that it does not run through a break. */
static struct duty suggest_shift(const struct shift_form *form, const struct week_cell *cell)
{
    struct desk_hours desk = form->station->desk;
    bool is_by_day =
        cell->starts_s < desk.closes_s && desk.opens_s < cell->ends_s && cell->ends_s <= DAY_S;
    struct duty shift = {.starts_s = cell->starts_s,
                         .ends_s = cell->ends_s,
                         .attends = is_by_day ? DUTY_AT_STATION : DUTY_BY_PHONE,
                         .follows_hours = cell->starts_s == desk.closes_s &&
                                          cell->ends_s == desk.opens_s + DAY_S,
                         .is_overnight = cell->ends_s >= DAY_S};
    for (int32_t i = 0; !shift.follows_hours && i < form->staffed.n; i++) {
        struct opening_span span = form->staffed.spans[i];
        if (span.from_s < cell->ends_s && cell->starts_s < span.until_s) {
            return (struct duty){
                .starts_s = span.from_s > cell->starts_s ? span.from_s : cell->starts_s,
                .ends_s = span.until_s < cell->ends_s ? span.until_s : cell->ends_s,
                .attends = DUTY_AT_STATION,
                .follows_hours = !is_desk_shared(form)};
        }
    }
    return shift;
}

/* Adds a form field for a time of day, and returns the entered time in seconds after midnight, or
 * -1 if there is none. */
static int32_t ask_time(const struct shift_form *form, struct ledger_field field, int32_t second)
{
    struct ledger_call *call = form->call;
    field.kind = LEDGER_FIELD_TIME;
    field.stored =
        form->change->shift.follows_hours ? "" : moment_write_time(second % DAY_S, call->arena);
    field.is_default = true;
    field.width = 1;
    return typed_clock(ledger_field(call, field), &second) == TYPED_READ ? second % DAY_S : -1;
}

static void ask_hours(const struct shift_form *form)
{
    struct ledger_call *call = form->call;
    struct duty *shift = &form->change->shift;
    struct desk_hours desk = form->station->desk;
    bool can_follow = shift->is_overnight ? desk.closes_s < DAY_S : form->staffed.n > 0;
    shift->follows_hours = shift->follows_hours && can_follow;
    int32_t starts_s = ask_time(
        form,
        (struct ledger_field){.name = "starts",
                              .label = say(call, MSG_KEY_DUTY_STARTS),
                              .hint = can_follow ? say(call, MSG_ROTA_HOURS_HINT) : nullptr,
                              .is_optional = can_follow},
        shift->starts_s);
    int32_t ends_s = ask_time(form,
                              (struct ledger_field){.name = "ends",
                                                    .label = say(call, MSG_KEY_DUTY_ENDS),
                                                    .is_optional = can_follow},
                              shift->ends_s);
    if ((starts_s < 0) != (ends_s < 0)) {
        ledger_field_error(call, starts_s < 0 ? "starts" : "ends", say(call, MSG_ROTA_BOTH_TIMES));
    }
    shift->follows_hours = starts_s < 0 || ends_s < 0;
    if (!shift->follows_hours) {
        /* 9:00 to 6:00 in a day shift more likely means 18:00 than the next morning. */
        if (!shift->is_overnight && starts_s < desk.closes_s && ends_s > 0 && ends_s < starts_s) {
            ledger_field_error(call, "ends", say(call, MSG_CLOSURE_BACKWARDS));
        }
        shift->is_overnight = ends_s <= starts_s;
        shift->starts_s = starts_s;
        shift->ends_s = ends_s + (shift->is_overnight ? DAY_S : 0);
    }
    struct opening_span bounds = duty_find_bounds(shift, desk);
    shift->starts_s = bounds.from_s;
    shift->ends_s = bounds.until_s;
}

/* Adds the form field for where the person on duty is. During a closure "at the station" is never
 * preselected, because it overrules the closure. */
static void ask_place(const struct shift_form *form)
{
    struct ledger_call *call = form->call;
    struct duty *shift = &form->change->shift;
    day_number day = form->change->day;
    instant from = instant_of_day(day, shift->starts_s), until = instant_of_day(day, shift->ends_s);
    from = from > call->now ? from : call->now;
    const struct notice *closure = station_find_closure(form->station, from, until);
    bool is_open_question = station_find_absence(form->station, shift, from, until) != nullptr;
    struct duty absent = *shift;
    absent.attends = DUTY_AT_STATION;
    absent.during.n = 0;
    absent.dates = &day;
    absent.dates_len = 1;
    const char *place = rota_ask_place(
        call,
        (struct ledger_field){
            .name = "attends",
            .label = closure != nullptr
                         ? say(call, MSG_ROTA_IN_CLOSURE, text_in(closure->title, call->lang))
                         : say(call, MSG_KEY_DUTY_ATTENDS),
            .stored = is_open_question ? nullptr : rota_name_attends(shift->attends)},
        closure != nullptr &&
            (form->change->scope == ROTA_WEEKLY ||
             presence_find_shift(call->catalogue, form->station, &absent, day).n > 0));
    shift->attends =
        str_equal(place, rota_name_attends(DUTY_BY_PHONE)) ? DUTY_BY_PHONE : DUTY_AT_STATION;
    shift->during = str_equal(place, rota_name_attends(DUTY_AT_STATION))
                        ? during_list(form->station, from, until, call->arena)
                        : (struct closure_ids){};
}

static void ask_phone(const struct shift_form *form)
{
    struct ledger_call *call = form->call;
    const struct duty *replaced = form->change->replaced;
    const char *kept = replaced != nullptr ? rota_find_kept_phone(call, replaced) : "";
    const char *phone =
        ledger_field(call, (struct ledger_field){.kind = LEDGER_FIELD_PHONE,
                                                 .name = "phone",
                                                 .label = say(call, MSG_KEY_DUTY_PHONE),
                                                 .hint = say(call, MSG_ROTA_PHONE_HINT),
                                                 .stored = kept,
                                                 .is_default = true,
                                                 .most = PHONE_TYPED_MOST,
                                                 .is_optional = true,
                                                 .width = 2});
    char dialled[PHONE_SIZE];
    if (phone[0] != '\0' && !str_equal(phone, kept) && !phone_dial(phone, dialled)) {
        ledger_field_error(call, "phone", say(call, MSG_PEOPLE_BAD_PHONE));
    }
    form->change->shift.phone = phone;
}

void rota_ask_shift(struct ledger_call *call, const struct week_cell *cell,
                    struct rota_change *change)
{
    const struct station *station = catalogue_find_station(call->catalogue, call->station);
    const struct shift_form form = {call, station, change,
                                    week_find_desk(call->catalogue, station, cell->day)};
    struct duty *shift = &change->shift;
    *shift = change->replaced != nullptr ? *change->replaced : suggest_shift(&form, cell);
    if (shift->attends == DUTY_UNCHOSEN) {
        bool is_by_day =
            station->desk.opens_s <= shift->starts_s && shift->ends_s <= station->desk.closes_s;
        shift->attends = is_by_day ? DUTY_AT_STATION : DUTY_BY_PHONE;
    }
    /* Hours that merely copy the desk's are not passed on to the next person, whose shift follows
     * the station instead. */
    if (form.staffed.n > 0 && shift->attends == DUTY_AT_STATION &&
        (change->replaced != nullptr || !is_desk_shared(&form)) &&
        shift->starts_s == station->desk.opens_s && shift->ends_s == station->desk.closes_s) {
        shift->follows_hours = true;
        shift->is_overnight = false;
    }
    if (change->scope != ROTA_ALL) {
        ask_hours(&form);
    }
    ask_phone(&form);
    if (change->scope != ROTA_ALL) {
        ask_place(&form);
    }
}
