/* Warns staff on their own page a month before the holiday calendar, the school terms or the dates
 * of the duty rota run out. */
#include "base/str.h"
#include "core/content/catalogue/station_periods.h"
#include "core/i18n/msg/content_checks.h"
#include "core/i18n/say.h"
#include "core/pages/ledger.h"

constexpr int WARNING_DAYS = 31;
constexpr int WARNINGS_MAX = 3;

struct warning {
    const char *label;
    enum msg line, help, open;
    enum content_kind kind; /* the kind of content to edit to clear the warning */
};

static const char *format_day(struct ledger_call *call, day_number day)
{
    return text_date_year(call->arena, call->lang, instant_of_day(day, 0));
}

/* Each of the three checks returns the label of its warning, or NULL. */
static const char *check_calendar(struct ledger_call *call, day_number today)
{
    const struct catalogue *catalogue = call->catalogue;
    day_number last = catalogue->calendar.known_until;
    /* Content without any calendar works by weekdays alone, and has nothing that runs out. */
    if ((last == 0 && catalogue->feasts_len == 0) || last - today >= WARNING_DAYS) {
        return nullptr;
    }
    return last >= today ? say(call, MSG_EXPIRY_CALENDAR, format_day(call, last))
                         : say(call, MSG_EXPIRY_CALENDAR_OVER, date_of_day(today).year);
}

static bool needs_terms(const struct ledger_call *call, const char *station,
                        const struct recurrence *recurrence, day_number last)
{
    return catalogue_is_for(station, call->station) && recurrence->kind == RECUR_SCHOOL_DAYS &&
           (recurrence->until == 0 || recurrence->until > last);
}

static const char *check_terms(struct ledger_call *call, day_number today)
{
    const struct catalogue *catalogue = call->catalogue;
    day_number last = 0;
    bool is_needed = false;
    for (size_t i = 0; i < catalogue->calendar.terms_len; i++) {
        last = catalogue->calendar.terms[i].last > last ? catalogue->calendar.terms[i].last : last;
    }
    for (size_t i = 0; i < catalogue->series_len + catalogue->rooms_len; i++) {
        const struct series *series = i < catalogue->series_len
                                          ? &catalogue->series[i]
                                          : &catalogue->rooms[i - catalogue->series_len];
        is_needed =
            is_needed || needs_terms(call, series->station, &series->bookable.recurrence, last);
    }
    for (size_t i = 0; i < catalogue->queues_len; i++) {
        const struct queue *queue = &catalogue->queues[i];
        is_needed = is_needed || needs_terms(call, queue->station, &queue->recurrence, last);
    }
    return is_needed && last != 0 && last - today < WARNING_DAYS
               ? say(call, MSG_EXPIRY_TERM, format_day(call, last))
               : nullptr;
}

/* Returns one bit for the day's weekday, or another one if it is a holiday. */
static uint32_t day_type(const struct calendar *calendar, day_number day)
{
    constexpr int HOLIDAY = SUNDAY + 1;
    bool is_holiday = days_contain(calendar->holidays, calendar->holidays_len, day);
    return 1U << (is_holiday ? (unsigned)HOLIDAY : (unsigned)weekday_of_day(day));
}

/* Returns whether the station plans duties for this type of day by date: it has done so three times
 * in the last month or, for holidays, the last year. A single swap does not count as a habit. */
static bool is_planned_by_dates(const struct ledger_call *call, day_number day)
{
    enum { HABIT_DAYS = 3, YEAR_DAYS = 366 };
    const struct calendar *calendar = &call->catalogue->calendar;
    struct station_rota rota = {call->catalogue->duties, call->catalogue->duties_len};
    bool is_holiday = days_contain(calendar->holidays, calendar->holidays_len, day);
    int n = 0;
    for (day_number other = day - (is_holiday ? YEAR_DAYS : WARNING_DAYS); other < day; other++) {
        n += day_type(calendar, other) == day_type(calendar, day) &&
             station_rota_is_dated(rota, call->station, other);
    }
    return n >= HABIT_DAYS;
}

/* Returns a warning if the duty rota is running out, or NULL. Weekly duties never run out. Duties
 * entered by date do so on the first later day of a type (a weekday, or a holiday) that only they
 * have covered. */
static const char *check_rota(struct ledger_call *call, day_number today)
{
    const struct catalogue *catalogue = call->catalogue;
    uint32_t weekly = 0, dated = 0;
    day_number last = today - 1;
    for (size_t i = 0; i < catalogue->duties_len; i++) {
        const struct duty *duty = &catalogue->duties[i];
        if (!str_equal(duty->station, call->station)) {
            continue;
        }
        weekly |= duty->weekday_mask;
        for (size_t k = 0; k < duty->dates_len; k++) {
            dated |= day_type(&catalogue->calendar, duty->dates[k]);
            last = duty->dates[k] > last ? duty->dates[k] : last;
        }
    }
    for (day_number day = last + 1; day <= today + WARNING_DAYS; day++) {
        if ((day_type(&catalogue->calendar, day) & dated & ~weekly) != 0 &&
            is_planned_by_dates(call, day)) {
            return say(call, MSG_EXPIRY_ROTA, format_day(call, day));
        }
    }
    return nullptr;
}

static size_t list_warnings(struct ledger_call *call, struct warning out[WARNINGS_MAX])
{
    day_number today = day_of_instant(call->now);
    const struct warning all[WARNINGS_MAX] = {
        {check_calendar(call, today), MSG_EXPIRY_CALENDAR_LINE, MSG_EXPIRY_CALENDAR_HELP,
         MSG_EXPIRY_OPEN_CALENDAR, CONTENT_CALENDAR},
        {check_terms(call, today), MSG_EXPIRY_TERM_LINE, MSG_EXPIRY_TERM_HELP,
         MSG_EXPIRY_OPEN_CALENDAR, CONTENT_CALENDAR},
        {check_rota(call, today), MSG_EXPIRY_ROTA_LINE, MSG_EXPIRY_ROTA_HELP, MSG_EXPIRY_OPEN_ROTA,
         CONTENT_DUTY}};
    size_t n = 0;
    for (size_t i = 0; i < WARNINGS_MAX; i++) {
        if (all[i].label != nullptr) {
            out[n++] = all[i];
        }
    }
    return n;
}

/* Adds the warnings about content that is running out to the staff's start page. They share one
 * row, so that they do not push the day's requests off a small screen. */
static void remind(struct ledger_call *call)
{
    struct warning warnings[WARNINGS_MAX];
    const char *others[WARNINGS_MAX];
    size_t n = member_may_publish(call->member) ? list_warnings(call, warnings) : 0;
    for (size_t i = 1; i < n; i++) {
        others[i - 1] = warnings[i].label;
    }
    if (n > 0) {
        ledger_add(call, (struct outline_part){
                             .kind = OUTLINE_ROW,
                             .id = "expiry",
                             .icon = "calendar",
                             .label = warnings[0].label,
                             .line = n > 1 ? text_join(call->arena, call->lang, others, n - 1)
                                           : say(call, warnings[0].line),
                             .go = "expiry"});
    }
}

static bool show(struct ledger_call *call)
{
    struct warning warnings[WARNINGS_MAX];
    if (!member_may_publish(call->member) || call->args[0][0] != '\0') {
        return false;
    }
    size_t n = list_warnings(call, warnings);
    ledger_title(call, say(call, MSG_EXPIRY_TITLE), nullptr);
    call->page.up = LEDGER_TO_DESK;
    for (size_t i = 0; i < n; i++) {
        ledger_note(call, OUTLINE_CAUTION, warnings[i].label, say(call, warnings[i].help));
        if (call->memory != nullptr) { /* only a browser has the editor */
            ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                                   .id = LP(call, "open.%zu", i),
                                                   .icon = "calendar",
                                                   .label = say(call, warnings[i].open),
                                                   .go = LP(call, LEDGER_TO_CONTENT "%s?station=%s",
                                                            content_kind_word(warnings[i].kind),
                                                            call->station)});
        }
    }
    if (n == 0) {
        ledger_note(call, OUTLINE_GOOD, say(call, MSG_EXPIRY_NONE), nullptr);
    }
    return true;
}

/* Adds no menu entry, because only the warning leads to this page. */
static void offer([[maybe_unused]] struct ledger_call *call)
{
}

static const struct ledger expiry_ledger = {
    .word = "expiry", .offer = offer, .remind = remind, .show = show};
const struct mechanism mechanism_expiry = {.ledger = &expiry_ledger};
