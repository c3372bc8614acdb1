#include "hub/web/hours/sentences.h"

#include "core/content/catalogue/presence.h"
#include "core/content/catalogue/promise_words.h"
#include "core/i18n/msg/alarms.h"
#include "core/i18n/msg/hall.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/kiosk.h"
#include "core/i18n/opening_words.h"
#include "hub/html/components.h"

constexpr int WEEK_S = 7 * DAY_S;
constexpr int STEP_S = 30 * MINUTE_S;
constexpr int FIRST_S = 11 * HOUR_S;

/* An example week without holidays or a duty rota. */
struct example {
    struct catalogue catalogue;
    struct station station;
    instant start;
};

/* Returns the first time in the example week at which a visitor finds the station staffed, or
 * unstaffed if `is_staffed` is false. Returns 0 if there is none. */
static instant find_visit(const struct example *example, bool is_staffed)
{
    for (instant at = example->start; at < example->start + WEEK_S; at += STEP_S) {
        struct station_presence presence =
            presence_find(&example->catalogue, &example->station, at);
        if (presence.door == STATION_DOOR_OPEN && presence.is_there == is_staffed) {
            return at;
        }
    }
    return 0;
}

static const char *say_time(const struct html *html, instant at)
{
    return arena_printf(html->arena, "%s %s", text_weekday(html->lang, at),
                        text_clock(html->arena, at));
}

static const char *say_later(const struct html *html, instant at, instant now)
{
    return day_of_instant(at) - day_of_instant(now) > SUNDAY
               ? html_say(html, MSG_HOURS_NEXT_WEEK, say_time(html, at))
               : say_time(html, at);
}

static void put_quote(struct html *html, const char *when, const char *title, const char *line)
{
    html_write(html, "<div><small>%s</small><p class=\"kiosk-says\"><b>%s</b>%s</p></div>\n", when,
               title, line);
}

/* Warns about days on which staff are present while the door is shut. It is not an error, because a
 * night watch may sit behind a locked door. */
static void warn_of_shut_door(struct html *html, const struct opening_week *week)
{
    const char *days[OPENING_ROWS] = {};
    size_t n = 0;
    for (int row = 0; row < OPENING_ROWS; row++) {
        const struct opening_day *staffed = &week->days[row][OPENING_STAFFED];
        for (int32_t i = 0; i < staffed->n; i++) {
            if (!opening_day_covers(&week->days[row][OPENING_OPEN], staffed->spans[i].from_s,
                                    staffed->spans[i].until_s)) {
                days[n++] = opening_say_row(html->lang, row);
                break;
            }
        }
    }
    if (n > 0) {
        html_notice(html, "warn",
                    html_say(html, MSG_HOURS_STAFFED_WHILE_SHUT,
                             text_join(html->arena, html->lang, days, n)));
    }
}

void hours_put_sentences(struct html *html, const struct opening_week *week,
                         const char *night_phone)
{
    const struct term one_day = {.unit = TERM_WORKING_DAYS, .n = 1};
    day_number today = day_of_instant(html->now);
    const struct example example = {
        .station = {.id = "",
                    .phone = "",
                    .night_phone = night_phone,
                    .desk = opening_find_desk(week),
                    .week = week},
        .start = instant_of_day(today - (day_number)weekday_of_day(today), FIRST_S)};
    instant staffed = find_visit(&example, true), empty = find_visit(&example, false);
    warn_of_shut_door(html, week);
    put_quote(html, html_say(html, MSG_HOURS_OPENING),
              opening_say_fully(html->arena, html->lang, week, OPENING_OPEN),
              opening_say_fully(html->arena, html->lang, week, OPENING_STAFFED));
    if (staffed != 0) {
        put_quote(html,
                  html_say(html, MSG_HOURS_ON_PRESS, say_time(html, staffed),
                           html_say(html, MSG_NAV_CALL)),
                  html_say(html, MSG_CALL_STAFFED), nullptr);
    }
    if (empty != 0) {
        instant back =
            presence_find_change(&example.catalogue, &example.station, PRESENCE_THERE, empty);
        put_quote(
            html,
            html_say(html, MSG_HOURS_ON_PRESS, say_time(html, empty), html_say(html, MSG_NAV_CALL)),
            html_say(html, MSG_CALL_EMPTY),
            back != 0 ? html_say(html, MSG_CALL_EMPTY_UNTIL, say_later(html, back, empty))
                      : nullptr);
    }
    instant left = empty != 0 ? empty : example.start;
    instant due_at = catalogue_due(&example.catalogue, &example.station, &one_day, left);
    put_quote(html,
              promise_words_fit(&example.station,
                                html_say(html, MSG_HOURS_ON_MESSAGE, say_time(html, left)), left,
                                html->arena),
              html_say(html, MSG_HOURS_REPLY_BY, say_later(html, due_at, left)),
              opening_has_any(week, OPENING_STAFFED) ? nullptr
                                                     : html_say(html, MSG_HOURS_NEEDS_CHANNEL));
    if (empty != 0) {
        bool has_phone = night_phone[0] != '\0';
        put_quote(html,
                  html_say(html, MSG_HOURS_ON_PRESS, say_time(html, empty),
                           html_say(html, MSG_SOS_TITLE)),
                  html_say(html, has_phone ? MSG_SOS_FIRST : MSG_HOURS_SOS_NOBODY),
                  has_phone ? html_say(html, MSG_SOS_BAR, night_phone)
                            : html_say(html, MSG_HOURS_SOS_NUMBERS));
    }
}
