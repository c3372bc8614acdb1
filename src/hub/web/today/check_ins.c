/* The card of riders' check-ins on 今天 (Today): today, the last seven days, and this month beside
 * the previous one. */
#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/riders.h"
#include "features/stats/check_ins/tally.h"
#include "hub/web/today/today.h"

/* The chart's vertical measures are pixels and its horizontal ones percentages, so that its text
 * keeps its size when the chart stretches. */
constexpr int DAYS = 7;
constexpr int BAR_MOST = 80;
constexpr int BASE = 100;
constexpr int HEIGHT = 124;
constexpr int STEP = 14;
constexpr int BAR_WIDTH = 8;
constexpr int MARGIN = 8;

static void put_chart(struct html *html, const struct check_in_tally *tally)
{
    day_number first = day_of_instant(html->now) - (DAYS - 1);
    int64_t counts[DAYS], most = 1;
    const char *names[DAYS], *spoken[DAYS];
    for (int i = 0; i < DAYS; i++) {
        counts[i] = check_ins_sum(tally, nullptr, first + i, first + i);
        most = counts[i] > most ? counts[i] : most;
        names[i] = i == DAYS - 1 ? text_get(html->lang, MSG_WEB_NAV_TODAY)
                                 : text_weekday(html->lang, instant_of_day(first + i, 0));
        spoken[i] =
            arena_printf(html->arena, "%s %s", names[i], text_number(html->arena, counts[i]));
    }
    html_write(html, "<svg class=\"chart\" height=\"%d\" role=\"img\" aria-label=\"%s\">", HEIGHT,
               text_join(html->arena, html->lang, spoken, DAYS));
    for (int i = 0; i < DAYS; i++) {
        int middle = MARGIN + i * STEP, height = (int)((counts[i] * BAR_MOST + most - 1) / most);
        html_write(html, "<rect x=\"%d%%\" y=\"%d\" width=\"%d%%\" height=\"%d\" rx=\"3\"/>",
                   middle - BAR_WIDTH / 2, BASE - height, BAR_WIDTH, height);
        html_write(html,
                   "<text class=\"strong\" x=\"%d%%\" y=\"%d\">%d</text>"
                   "<text x=\"%d%%\" y=\"%d\">%s</text>",
                   middle, BASE - height - 6, counts[i], middle, HEIGHT - 5, names[i]);
    }
    html_write(html, "<line class=\"axis\" x2=\"100%%\" y1=\"%d.5\" y2=\"%d.5\"/></svg>", BASE,
               BASE);
}

void today_put_check_ins(struct html *html, const char *station)
{
    day_number today = day_of_instant(html->now);
    struct months month = months_around(today, A_MONTH), before = months_move(month, -1);
    day_number same_day = before.first + (today - month.first);
    struct check_in_tally tally = check_ins_read(
        html->store, station, (struct months){before.first, month.last}, html->arena);
    const char *last =
        tally.last_at != 0
            ? html_say(html, MSG_CHECK_INS_LAST,
                       text_moment(html->arena, html->lang, tally.last_at, html->now))
            : nullptr;
    struct markup beside = html_format(
        html, "%s<a href=\"" COUNTER_ROOT COUNTER_LEDGER "/" CHECK_INS_PATH "?station=%s\">%s</a>",
        html_some(html, "<small>%s</small>", last), station, html_say(html, MSG_CHECK_INS_OPEN));
    html_card_begin(html, (struct web_card){html_say(html, MSG_CHECK_INS_TITLE), "check-ins",
                                            .beside = beside, .is_live = true});
    html_write(html,
               "<div class=\"body\"><div class=\"stack close\">"
               "<p>%s <span class=\"number\">%d</span> %s</p><dl class=\"facts\">",
               html_say(html, MSG_WEB_NAV_TODAY), check_ins_sum(&tally, nullptr, today, today),
               html_say(html, MSG_CHECK_INS_UNIT));
    int64_t so_far = check_ins_sum(&tally, nullptr, month.first, today);
    int64_t earlier = check_ins_sum(&tally, nullptr, before.first,
                                    same_day < before.last ? same_day : before.last);
    html_fact(html, html_say(html, MSG_CHECK_INS_THIS_MONTH),
              html_say(html, MSG_CHECK_INS_N, so_far));
    html_fact(html, html_say(html, MSG_CHECK_INS_LAST_MONTH),
              html_say(html, MSG_CHECK_INS_N, earlier));
    html_write(html, "</dl><p class=\"small\">%s</p></div>",
               html_say(html, MSG_CHECK_INS_NO_NAMES));
    put_chart(html, &tally);
    html_write(html, "</div>");
    html_card_end(html);
}
