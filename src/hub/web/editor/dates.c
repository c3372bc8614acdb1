/* Lists the next dates of the repeat rule (rhythm) that staff are typing into an event's form. */
#include "base/str.h"
#include "core/content/catalogue/session_plan.h"
#include "core/content/catalogue/timetable.h"
#include "core/content/diff/copy.h"
#include "core/content/facts/stated.h"
#include "core/content/load/check.h"
#include "core/i18n/msg/editor.h"
#include "core/i18n/msg/timetable.h"
#include "hub/web/editor/sheet.h"

constexpr int DATES_SHOWN = 3;
constexpr int DAYS_AHEAD = 2 * 366;

/* Parses the repeat rule from the form. Returns false while it is incomplete. */
static bool read_rhythm(const struct sheet *sheet, struct bookable *out)
{
    struct sheet copy = *sheet;
    json_auto_t *object = sheet_read(&copy);
    const json_t *repeat = json_object_get(object, "repeat");
    struct content_key key = content_key_of(sheet->shape, "repeat");
    bool is_whole =
        repeat != nullptr && content_key_check(&key, repeat, sheet->lang, sheet->arena) == nullptr;
    for (size_t i = 0; i < copy.problems_len; i++) {
        is_whole = is_whole && !values_is_within(copy.problems[i].path, "repeat");
    }
    if (is_whole) {
        *out = stated_read_times(object, sheet->arena);
    }
    return is_whole;
}

const char *sheet_say_session(const struct html *html, const json_t *object, day_number day,
                              const char *date, size_t *moved)
{
    const struct catalogue *catalogue = store_catalogue(html->store);
    const struct series *series = catalogue_find_bookable(catalogue, json_word(object, "id"));
    struct session_plan plan;
    char id[CONTENT_ID_SIZE];
    if (series == nullptr || !json_is_object(json_object_get(object, "repeat"))) {
        return date;
    }
    session_id_make(series->id, day, -1, id);
    if (!catalogue_find_session(catalogue, id, &plan)) {
        return date;
    }
    if (plan.is_withdrawn || plan.was_at == 0) {
        return plan.is_withdrawn ? html_say(html, MSG_EDITOR_DATE_OFF, date) : date;
    }
    ++*moved;
    return html_say(html, MSG_EDITOR_DATE_MOVED, date,
                    arena_printf(html->arena, "%s %s",
                                 text_day_near(html->arena, html->lang, plan.starts_at, html->now),
                                 text_span(html->arena, plan.starts_at, plan.ends_at)));
}

static const char *say_day(const struct sheet *sheet, day_number day)
{
    bool is_this_year = date_of_day(day).year == date_of_day(sheet->today).year;
    return (is_this_year ? text_day : text_date_year)(sheet->arena, sheet->lang,
                                                      instant_of_day(day, 0));
}

/* Formats a list of days. With `times`, each day gets its hours, unless they are the same on all
 * days. */
static const char *say_days(const struct sheet *sheet, const struct html *html,
                            const struct bookable *times, const day_number *days, size_t n)
{
    const char *words[DATES_SHOWN];
    size_t moved = 0;
    for (size_t i = 0; i < n; i++) {
        const char *day = say_day(sheet, days[i]);
        if (times != nullptr && times->other_hours_len > 0) {
            const struct session_hours hours = session_find_hours(times, days[i]);
            day = hours.starts_s < hours.ends_s
                      ? arena_printf(sheet->arena, "%s %s", day,
                                     rhythm_say_hours(sheet->arena, hours))
                      : day;
        }
        words[i] = sheet_say_session(html, sheet->seen, days[i], day, &moved);
    }
    return text_join(sheet->arena, sheet->lang, words, n);
}

static void put_days(const struct sheet *sheet, struct html *html, const struct bookable *times)
{
    const struct recurrence rhythm = times->recurrence;
    int32_t ends_s = session_find_hours(times, sheet->today).ends_s;
    const struct calendar *calendar = &store_catalogue(sheet->store)->calendar;
    day_number days[DATES_SHOWN], skipped[DATES_SHOWN];
    day_number first =
        sheet->today + (ends_s != 0 && instant_of_day(sheet->today, ends_s) <= html->now);
    first = rhythm.from > first ? rhythm.from : first;
    size_t n = recurrence_days(&rhythm, calendar, first, first + DAYS_AHEAD, days, DATES_SHOWN);
    if (n == 0) {
        html_write(html, "%s", html_say(html, MSG_EDITOR_NO_DATES));
        return;
    }
    html_write(html, "%s <b>%s</b>", html_say(html, MSG_EDITOR_NEXT_DATES),
               say_days(sheet, html, times, days, n));
    struct recurrence always = rhythm;
    size_t skipped_n = 0;
    always.skips_holidays = false;
    for (day_number day = first; day < days[n - 1] && skipped_n < DATES_SHOWN; day++) {
        if (recurrence_has_day(&always, calendar, day) &&
            !recurrence_has_day(&rhythm, calendar, day)) {
            skipped[skipped_n++] = day;
        }
    }
    if (skipped_n > 0) {
        html_write(
            html, " <small>%s</small>",
            html_say(html, MSG_EDITOR_SKIPPED, say_days(sheet, html, nullptr, skipped, skipped_n)));
    }
}

/* Notes the date on which a planned timetable takes over, because the form shows only today's
 * timetable. */
static void put_planned(const struct sheet *sheet, struct html *html)
{
    const struct catalogue *catalogue = store_catalogue(sheet->store);
    if (sheet->is_new || (sheet->kind != CONTENT_SERIES && sheet->kind != CONTENT_ROOM)) {
        return;
    }
    for (size_t i = 0; i < catalogue->periods_len; i++) {
        const struct timetable_period *period = &catalogue->periods[i];
        if (period->from > html->now && str_equal(period->subject, json_word(sheet->seen, "id"))) {
            day_number day = day_of_instant(period->from);
            html_write(html, "<br><b>%s</b>",
                       html_say(html, MSG_TIMETABLE_PLANNED, say_day(sheet, day)));
            return;
        }
    }
}

void sheet_put_dates(const struct sheet *sheet, struct html *html)
{
    struct bookable times;
    html_write(html, "<p class=\"next-dates\" id=\"next-dates\" role=\"status\" data-follows>");
    if (read_rhythm(sheet, &times)) {
        put_days(sheet, html, &times);
    } else {
        html_write(html, "%s", html_say(html, MSG_EDITOR_DATES_TO_COME));
    }
    put_planned(sheet, html);
    html_write(html, "</p>");
}
