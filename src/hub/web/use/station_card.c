/* Draws one station's card on the page about kiosk use: visits by day, the shares of kiosk, phone
 * and desk, the most opened items, and the forms that visitors abandoned. */
#include "core/i18n/msg/use.h"
#include "hub/web/frame.h"
#include "hub/web/use/use.h"

constexpr int THINGS_SHOWN = 5;
constexpr int DAYS_BETWEEN_LABELS = 7;
constexpr int CHART_TOP = 18;
constexpr int CHART_BASE = 88;
constexpr int CHART_TEXT = 106;
constexpr int CHART_HEIGHT = 110;

/* Returns a horizontal position, given in quarters of a day, as a percentage of the chart's width.
 * With percentages the chart fits any width and its text keeps its size. */
static const char *place(struct html *html, int quarters, int days)
{
    int tenths = quarters * 250 / days;
    return arena_printf(html->arena, "%d.%d%%", tenths / 10, tenths % 10);
}

/* Draws the bar chart of visits by day. A day without visits is a thin line, and a day that was not
 * reported is blank. */
static void put_chart(struct html *html, const struct use_question *question, const int64_t *visits)
{
    int days = question->last - question->first + 1, busiest = 0;
    int64_t sum = 0;
    for (int i = 0; i < days; i++) {
        busiest = visits[i] > visits[busiest] ? i : busiest;
        sum += visits[i] > 0 ? visits[i] : 0;
    }
    int64_t most = visits[busiest], scale = most > 0 ? most : 1;
    if (most < 0) {
        html_write(html, "<p class=\"muted\">%s</p>", html_say(html, MSG_USE_NO_TOTALS));
        return;
    }
    html_write(html, "<svg class=\"chart\" height=\"%d\" role=\"img\" aria-label=\"%s\">",
               CHART_HEIGHT, html_say(html, MSG_USE_BY_DAY_LABEL, sum, most));
    for (int i = 0; i < days; i++) {
        int64_t height = visits[i] > 0 ? 3 + visits[i] * (CHART_BASE - CHART_TOP - 3) / scale : 1;
        if (visits[i] >= 0) {
            html_write(html, "<rect class=\"dot\" x=\"%s\" y=\"%d\" width=\"%s\" height=\"%d\"/>",
                       place(html, 4 * i, days), CHART_BASE - height, place(html, 3, days), height);
        }
        if (i % DAYS_BETWEEN_LABELS == 0) {
            html_write(html, "<text x=\"%s\" y=\"%d\">%d</text>", place(html, 4 * i, days),
                       CHART_TEXT, i + 1);
        }
    }
    html_write(html, "<text class=\"strong\" x=\"%s\" y=\"%d\">%d</text></svg>",
               place(html, 4 * busiest, days),
               CHART_BASE - (most > 0 ? CHART_BASE - CHART_TOP : 1) - 4, most);
    html_write(html, "<p class=\"small\">%s</p>", html_say(html, MSG_USE_GAPS));
}

static void begin_list(struct html *html, enum msg title)
{
    html_write(html, "<div><h3>%s</h3><ul class=\"counts\">", html_say(html, title));
}

static void put_count(struct html *html, const char *name, const char *value)
{
    html_write(html, "<li><span>%s</span> <b>%s</b></li>", name, value);
}

static void end_list(struct html *html, bool is_empty, const char *note)
{
    html_write(html, "%s</ul>%s</div>",
               html_some(html, "<li class=\"muted\">%s</li>",
                         is_empty ? html_say(html, MSG_USE_NONE) : nullptr),
               html_some(html, "<p class=\"small\">%s</p>", note));
}

static void put_ways(struct html *html, const int64_t *ways)
{
    static const enum msg names[] = {MSG_USE_WAY_KIOSK, MSG_USE_WAY_PHONE, MSG_USE_WAY_DESK};
    int64_t sum = ways[USE_AT_KIOSK] + ways[USE_ON_PHONE] + ways[USE_AT_DESK];
    begin_list(html, MSG_USE_WAYS);
    for (size_t i = 0; i < USE_WAYS && sum > 0; i++) {
        put_count(html, html_say(html, names[i]),
                  html_say(html, MSG_USE_SHARE, ways[i], (100 * ways[i] + sum / 2) / sum));
    }
    end_list(html, sum == 0, nullptr);
}

static void put_things(struct html *html, const struct use_station *use)
{
    begin_list(html, MSG_USE_OPENED);
    for (size_t i = 0; i < use->opened_n && i < THINGS_SHOWN; i++) {
        put_count(html, use->opened[i].name, text_number(html->arena, use->opened[i].n));
    }
    end_list(html, use->opened_n == 0, html_say(html, MSG_USE_ERRANDS_NOTE, USE_ERRAND_LEAST));
    begin_list(html, MSG_USE_ABANDONED);
    const struct use_thing *form = use->forms;
    for (; form < use->forms + use->forms_n && form - use->forms < THINGS_SHOWN &&
           form->n > form->sent;
         form++) {
        put_count(html, form->name,
                  html_say(html, MSG_USE_ABANDONED_N, form->n, form->n - form->sent));
    }
    end_list(html, form == use->forms, nullptr);
}

void use_put_station(struct html *html, const struct use_question *question,
                     const struct use_station *use)
{
    bool has_totals = false;
    for (size_t i = 0; i < use->kiosks_n; i++) {
        has_totals = has_totals || use->kiosks[i].days > 0;
    }
    html_card_begin(html,
                    (struct web_card){text_in(use->station->name, html->lang),
                                      .id = arena_printf(html->arena, "use-%s", use->station->id)});
    html_write(html, "<div class=\"body\"><h3>%s</h3>", html_say(html, MSG_USE_BY_DAY));
    put_chart(html, question, use->visits);
    html_write(html, "</div><div class=\"body lists\">");
    put_ways(html, use->ways);
    if (has_totals) {
        put_things(html, use);
    }
    html_write(html, "</div>");
    html_card_end(html);
}
