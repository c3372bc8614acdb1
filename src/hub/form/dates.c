/* Offers further dates on a booking form: a checkbox for each date, and buttons that tick a whole
 * run of dates. */
#include "base/str.h"
#include "core/i18n/msg/bookings.h"
#include "hub/form/fields.h"
#include "service/staff_api/course.h"

constexpr int WEEK = 7;

static const char *name_tick(const struct intake *intake, const struct session_info *info)
{
    struct session_ref ref;
    return session_id_parse(info->id, &ref) ? phone_in_name_date(&intake->call, ref.day) : "";
}

/* Writes a button that ticks a whole run of dates at once. It is hidden until conditions.js shows
 * it, and that script ticks exactly the checkboxes whose names the button lists. */
static void put_button(struct intake *intake, const struct agenda *agenda,
                       const struct session_info *first)
{
    struct html *html = &intake->html;
    const struct session_info *dates[BOOKING_DATES_MAX];
    const char *names = "";
    size_t n = course_list_dates(agenda, first, html->now, dates);
    for (size_t i = 0; i < n; i++) {
        names = arena_printf(html->arena, "%s%s ", names, name_tick(intake, dates[i]));
    }
    const char *label = first == nullptr ? html_say(html, MSG_COURSE_ALL)
                                         : html_say(html, MSG_COURSE_WEEKLY,
                                                    text_weekday(html->lang, first->starts_at));
    html_write(html,
               "<input type=\"button\" class=\"btn little\" value=\"%s\" data-tick=\"%s\" hidden>",
               label, names);
}

/* Writes the buttons that tick all dates, or all dates on one weekday. On a resident's phone the
 * form always books the session `booked`, so only that session's weekday gets a weekday button. */
static void put_buttons(struct intake *intake, const struct agenda *agenda, const char *booked)
{
    struct html *html = &intake->html;
    size_t all = course_count(agenda, nullptr, html->now);
    unsigned weekdays = 0;
    html_write(html, "<div class=\"line\">");
    put_button(intake, agenda, nullptr);
    for (const struct session_info *info = agenda->items; info < agenda->items + agenda->n;
         info++) {
        unsigned weekday = 1U << (info->day % WEEK);
        if (!session_is_bookable(info) || (weekdays & weekday) != 0 ||
            (booked != nullptr && !str_equal(booked, info->id))) {
            continue;
        }
        size_t n = course_count(agenda, info, html->now);
        weekdays |= weekday;
        if (n > 0 && n < all) {
            put_button(intake, agenda, info);
        }
    }
    html_write(html, "</div>");
}

static const char *say_hours_or_mark(const struct html *html, const struct session_info *info)
{
    switch (info->mark) {
    case SESSION_OPEN:
        return text_span(html->arena, info->starts_at, info->ends_at);
    case SESSION_WAITING:
        return html_say(html, MSG_SESSION_FULL_WAIT);
    case SESSION_WITHDRAWN:
        return html_say(html, MSG_SESSION_WITHDRAWN);
    default:
        return html_say(html, MSG_SESSION_FULL);
    }
}

static void put_tick(struct intake *intake, const struct session_info *info, bool is_booked)
{
    struct html *html = &intake->html;
    const char *day = text_day(html->arena, html->lang, info->starts_at);
    const char *line = say_hours_or_mark(html, info);
    line = info->is_elsewhere
               ? arena_printf(html->arena, "%s · %s", line, text_in(info->where, html->lang))
               : line;
    if (is_booked) {
        html_choose(html,
                    (struct web_choice){day, "", .classes = "lined", .is_tick = true,
                                        .after = html_format(html, " <small>%s</small>", line),
                                        .is_chosen = true, .more = ATTRIBUTES(" disabled")});
    } else if (session_is_bookable(info)) {
        intake_put_choice(intake, name_tick(intake, info), nullptr, day, line);
    } else {
        html_write(html, "<span class=\"choice lined full\">%s <small>%s</small></span>", day,
                   line);
    }
}

void intake_put_dates(struct intake *intake, const char *first)
{
    struct html *html = &intake->html;
    const struct series *series = intake->call.series;
    const struct session_info *dates[BOOKING_DATES_MAX];
    if (!course_suits(series)) {
        return;
    }
    const struct agenda_source source = {.catalogue = intake->catalogue,
                                         .station = intake->call.station,
                                         .store = html->store,
                                         .now = html->now,
                                         .is_by_phone = intake->staff == nullptr,
                                         .is_by_staff = intake->staff != nullptr};
    const struct agenda_range range = {.from = day_of_instant(html->now),
                                       .days = series->bookable.opens_days + 1,
                                       .series = series->id};
    const struct agenda agenda = agenda_load(&source, &range, html->arena);
    size_t n = course_list_dates(&agenda, nullptr, html->now, dates);
    bool is_open = phone_in_find_error(&intake->call, PHONE_IN_DATES) != nullptr;
    if (course_count(&agenda, nullptr, html->now) == 0 && !is_open) {
        return;
    }
    for (size_t i = 0; i < n; i++) {
        is_open = is_open || intake_value(intake, name_tick(intake, dates[i]))[0] != '\0';
    }
    html_write(html, "<details class=\"dates\"%a><summary class=\"btn\">%s%s</summary>",
               html_flag(is_open, "open"), markup_icon(html, "calendar"),
               html_say(html, MSG_COURSE_MANY));
    put_buttons(intake, &agenda, first);
    intake_begin_group(intake, (struct intake_field){.name = PHONE_IN_DATES,
                                                     .label = html_say(html, MSG_COURSE_WHICH)});
    for (size_t i = 0; i < n; i++) {
        put_tick(intake, dates[i], first != nullptr && str_equal(dates[i]->id, first));
    }
    intake_end_group(intake, PHONE_IN_DATES);
    html_write(html, "</details>\n");
}
