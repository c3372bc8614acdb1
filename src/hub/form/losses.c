#include "hub/form/losses.h"

#include <string.h>

#include "base/str.h"
#include "core/domain/calendar.h"
#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/common.h"

constexpr int NEAR_S = 400 * DAY_S;

static void put_missed(struct html *html, const char *missed)
{
    const char *days[BOOKING_DATES_MAX];
    size_t n = 0;
    for (const char *at = missed; *at != '\0' && n < BOOKING_DATES_MAX; at += *at == '.') {
        instant starts_at = 0;
        size_t len = strcspn(at, ".");
        if (str_to_int(arena_strndup(html->arena, at, len), html->now - NEAR_S, html->now + NEAR_S,
                       &starts_at)) {
            days[n++] = text_day(html->arena, html->lang, starts_at);
        }
        at += len;
    }
    if (n > 0) {
        html_notice(html, "warn",
                    html_say(html, MSG_COURSE_MISSED, text_join(html->arena, html->lang, days, n)));
    }
}

bool losses_put(struct html *html, const struct ticket_view *view, const char *wanted,
                const char *missed, enum msg turn_gone)
{
    instant chosen = 0;
    bool is_gone = wanted != nullptr &&
                   str_to_int(wanted, view->starts_at, view->ends_at, &chosen) &&
                   chosen != view->turn_at && !view->is_changed && view->turn_at != 0;
    if (is_gone) {
        html_notice(html, "warn",
                    html_say(html, turn_gone, text_clock(html->arena, chosen),
                             text_clock(html->arena, view->turn_at)));
    }
    put_missed(html, missed != nullptr ? missed : "");
    return is_gone;
}

const char *losses_say_refusal(const struct html *html, enum reason reason, int64_t limit)
{
    const char *words = text_word(html->lang, "reason", reason_word(reason));
    if (reason == REASON_ALREADY_BOOKED) {
        return limit > 1 ? html_say(html, MSG_LIMIT_SHARED_ENOUGH, limit) : words;
    }
    if (reason == REASON_TOO_MANY_BOOKINGS) {
        return html_say(html, MSG_LIMIT_TOO_MANY_COUNT, limit);
    }
    return words != nullptr && limit > 0
               ? arena_printf(html->arena, "%s %s", words, html_say(html, MSG_REASON_LIMIT, limit))
               : words;
}
