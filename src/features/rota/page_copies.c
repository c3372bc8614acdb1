/* Finds duties whose hours or phone look like copies of the station's, and offers to make them
 * follow the station's settings instead. The rota of earlier releases made such copies. */
#include "base/str.h"
#include "core/content/catalogue/presence.h"
#include "core/i18n/msg/tables.h"
#include "core/i18n/msg/teams.h"
#include "core/i18n/say.h"
#include "features/publishing/page_edit.h"
#include "features/rota/pages.h"

struct copied {
    bool has_hours, has_phone;
    /* Because of the copy, the kiosk promises staff during a break or shows an empty desk's
     * phone. */
    bool is_misleading;
};

/* Returns whether the duty's hours look like a copy of the desk's. On a day without staff they do
 * not: the same hours are then the duty's own. */
static struct copied compare_hours(const struct ledger_call *call, const struct station *station,
                                   const struct duty *duty)
{
    const struct catalogue ordinary = {};
    struct desk_hours desk = station->desk;
    if (duty->starts_s != desk.opens_s || duty->ends_s != desk.closes_s ||
        duty->attends == DUTY_BY_PHONE) {
        return (struct copied){.has_hours = duty->attends != DUTY_UNCHOSEN &&
                                            duty->starts_s == desk.closes_s &&
                                            duty->ends_s == desk.opens_s + DAY_S};
    }
    struct copied copied = {.has_hours = true};
    bool is_weekly = duty->dates_len == 0;
    day_number today = day_of_instant(call->now);
    for (size_t i = 0; i < (is_weekly ? WEEK_DAYS : duty->dates_len); i++) {
        day_number day = is_weekly ? today + 1 + (day_number)i : duty->dates[i];
        if (is_weekly ? (duty->weekday_mask >> weekday_of_day(day) & 1U) == 0 : day < today) {
            continue;
        }
        struct opening_day staffed =
            week_find_desk(is_weekly ? &ordinary : call->catalogue, station, day);
        if (staffed.n == 0) {
            return (struct copied){};
        }
        copied.is_misleading |= !opening_day_covers(&staffed, duty->starts_s, duty->ends_s);
    }
    return copied;
}

static struct copied find_copied(const struct ledger_call *call, const struct duty *duty)
{
    if (!str_equal(duty->station, call->station) || duty->is_vacant ||
        duty_is_over(duty, call->now)) {
        return (struct copied){};
    }
    const struct station *station = catalogue_find_station(call->catalogue, call->station);
    struct copied copied =
        duty->follows_hours ? (struct copied){} : compare_hours(call, station, duty);
    bool is_desks = !duty->follows_phone && str_equal(duty->phone, station->phone);
    bool has_night = station->night_phone[0] != '\0';
    /* Without a night phone, the station's phone number may be that of the mobile which the person
     * on duty carries. */
    copied.has_phone = (is_desks && (has_night || duty->attends != DUTY_BY_PHONE)) ||
                       (!duty->follows_phone && str_equal(duty->phone, station->night_phone));
    copied.is_misleading |= is_desks && has_night && duty->attends == DUTY_BY_PHONE &&
                            !str_equal(station->phone, station->night_phone);
    return copied;
}

void rota_remind_copies(struct ledger_call *call, bool is_only_if_misleading)
{
    bool may = call->keys != nullptr && call->member->role == MEMBER_HEAD;
    for (size_t i = 0; may && i < call->catalogue->duties_len; i++) {
        struct copied copied = find_copied(call, &call->catalogue->duties[i]);
        if (is_only_if_misleading ? copied.is_misleading : copied.has_hours || copied.has_phone) {
            ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                                   .id = "rota.copies",
                                                   .icon = "clock",
                                                   .label = say(call, MSG_ROTA_COPIES),
                                                   .line = say(call, MSG_ROTA_COPIES_LINE),
                                                   .go = "rota/copies"});
            return;
        }
    }
}

static void remove_copies(struct page_edit *edit, const struct duty *duty)
{
    struct copied copied = find_copied(edit->call, duty);
    if (copied.has_phone) {
        (void)copy_set(edit->after, &(struct thing){"duty", duty->id, "", "phone"}, nullptr);
    }
    if (copied.has_hours) {
        (void)copy_set(edit->after, &(struct thing){"duty", duty->id, "", "starts"}, nullptr);
        (void)copy_set(edit->after, &(struct thing){"duty", duty->id, "", "ends"}, nullptr);
    }
    /* Clears "overnight" too, or a day shift until midnight would become the night shift. */
    const struct station *station = catalogue_find_station(edit->call->catalogue, duty->station);
    if (copied.has_hours && duty->starts_s == station->desk.opens_s) {
        (void)copy_set(edit->after, &(struct thing){"duty", duty->id, "", "overnight"}, nullptr);
    }
}

static const char *say_copied(struct ledger_call *call, const struct duty *duty,
                              struct copied copied)
{
    if (!copied.has_phone) {
        return say(call, MSG_ROTA_COPIED_HOURS);
    }
    return say(call, copied.has_hours ? MSG_ROTA_COPIED_BOTH : MSG_ROTA_COPIED_PHONE, duty->phone);
}

bool rota_show_copies(struct ledger_call *call)
{
    /* One form asks about at most this many duties. The reminder on the staff page stays, and leads
     * to the rest. */
    constexpr int ASKED_MAX = 16;
    struct ledger_option options[ASKED_MAX];
    const struct duty *duties[ASKED_MAX];
    const char *all = "";
    size_t n = 0;
    for (size_t i = 0; i < call->catalogue->duties_len && n < ASKED_MAX; i++) {
        const struct duty *duty = &call->catalogue->duties[i];
        struct copied copied = find_copied(call, duty);
        if (copied.has_hours || copied.has_phone) {
            duties[n] = duty;
            options[n] = (struct ledger_option){.id = rota_name_step(call, duty),
                                                .label = rota_say_duty(call, duty),
                                                .line = say_copied(call, duty, copied)};
            all = LP(call, "%s,%s", all, options[n++].id);
        }
    }
    ledger_form(call, MSG_ROTA_TITLE, "rota/copies");
    ledger_title(call, say(call, MSG_ROTA_COPIES), say(call, MSG_ROTA_COPIES_LINE));
    const char *ticked =
        ledger_field(call, (struct ledger_field){.kind = LEDGER_FIELD_SEVERAL,
                                                 .name = "follow",
                                                 .label = say(call, MSG_ROTA_COPIES_WHICH),
                                                 .hint = say(call, MSG_ROTA_COPIES_HINT),
                                                 .stored = all,
                                                 .is_default = true,
                                                 .width = 4,
                                                 .options = options,
                                                 .options_len = n});
    struct page_edit edit = page_edit_begin(call);
    for (size_t i = 0; i < n; i++) {
        if (ledger_value_has(ticked, options[i].id)) {
            remove_copies(&edit, duties[i]);
        }
    }
    ledger_submit(
        call, "rota.save", say(call, MSG_FIELDS_SAVE),
        page_edit_publish(call, page_edit_end(&edit), "rota", say(call, MSG_ROTA_ATTENDS_SAID)));
    return n > 0;
}
