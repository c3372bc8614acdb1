/* Draws the statistics page's charts as inline SVG. Horizontal positions are percentages and
 * vertical ones are pixels, so a chart fits any width and its text keeps its size. */
#include "core/i18n/msg/figures.h"
#include "hub/web/figures/view.h"

constexpr int LAST = KEY_TREND_MONTHS - 1;
constexpr int TREND_TOP = 6;
constexpr int TREND_BASE = 52;
constexpr int TREND_TEXT = 69;
constexpr int TREND_HEIGHT = 73;
constexpr int WHOLE_PERMILLE = 1000;
constexpr int RATE_STEP_PERMILLE = 100;

/* A chart's vertical scale: the value `low` is drawn at the pixel row `base`, and `high` at
 * `top`. */
struct scale {
    int64_t low, high;
    int base, top;
};

static int scale_y(struct scale scale, int64_t n)
{
    int64_t span = scale.high - scale.low;
    return scale.base - (int)(((n - scale.low) * (scale.base - scale.top) + span / 2) / span);
}

/* Formats tenths of a percent, so 125 gives "12.5%". It uses integers, because "%f" could write a
 * locale's decimal comma, which SVG does not accept. */
static const char *percent(struct html *html, int tenths)
{
    return arena_printf(html->arena, "%d.%d%%", tenths / 10, tenths % 10);
}

/* Returns the chart's vertical scale. For a count (key < KEY_SUMS), it runs from 0 to the largest
 * value. For a rate, it ends at 100 % and begins 10 to 20 percentage points below the lowest value,
 * so that small changes are visible. */
static struct scale scale_trend(const struct amount *amounts, enum key_figure key)
{
    int64_t least = WHOLE_PERMILLE, most = 1;
    for (int i = 0; i < KEY_TREND_MONTHS; i++) {
        least = amounts[i].is_known && amounts[i].n < least ? amounts[i].n : least;
        most = amounts[i].n > most ? amounts[i].n : most;
    }
    int64_t low = (least / RATE_STEP_PERMILLE - 1) * RATE_STEP_PERMILLE;
    if (key < KEY_SUMS) {
        return (struct scale){0, most, TREND_BASE, TREND_TOP};
    }
    return (struct scale){low > 0 ? low : 0, WHOLE_PERMILLE, TREND_BASE, TREND_TOP};
}

static const char *trend_x(struct html *html, int month)
{
    constexpr int MARGIN = 16;
    constexpr int STEP = 88;
    return percent(html, MARGIN + month * STEP);
}

/* Draws the chart's trend line. The line has a gap where a month has no value, and a month between
 * two gaps is a dot. */
static void put_line(struct html *html, const struct amount *amounts, struct scale scale)
{
    for (int i = 0; i < KEY_TREND_MONTHS; i++) {
        if (!amounts[i].is_known) {
            continue;
        }
        int y = scale_y(scale, amounts[i].n);
        if (i < LAST && amounts[i + 1].is_known) {
            html_write(html, "<line class=\"trend\" x1=\"%s\" y1=\"%d\" x2=\"%s\" y2=\"%d\"/>",
                       trend_x(html, i), y, trend_x(html, i + 1), scale_y(scale, amounts[i + 1].n));
        } else if (i == LAST || i == 0 || !amounts[i - 1].is_known) {
            html_write(html, "<circle class=\"dot\" cx=\"%s\" cy=\"%d\" r=\"%d\"/>",
                       trend_x(html, i), y, i == LAST ? 4 : 2);
        }
    }
}

static const char *describe_month(const struct figures_page *page, int index, enum key_figure key)
{
    const struct key_month *month = &page->summary->trend[index];
    const char *word = months_words(month->month, page->html->lang, page->html->arena);
    return key_amount(nullptr, &month->sums, key).is_known
               ? text_fmt(page->html->arena, page->html->lang, MSG_TREND_POINT, word,
                          figures_number(page, &month->sums, key))
               : word;
}

void figures_put_trend(const struct figures_page *page, enum key_figure key, const char *name)
{
    struct html *html = page->html;
    struct amount amounts[KEY_TREND_MONTHS];
    int known = 0;
    for (int i = 0; i < KEY_TREND_MONTHS; i++) {
        amounts[i] = key_amount(nullptr, &page->summary->trend[i].sums, key);
        known += amounts[i].is_known;
    }
    if (known < 2) {
        return;
    }
    const char *first = describe_month(page, 0, key);
    const char *label =
        html_say(html, MSG_TREND_LINE_LABEL, name, first, describe_month(page, LAST, key));
    html_write(html,
               "<svg class=\"chart\" height=\"%d\" role=\"img\" aria-label=\"%s\">"
               "<line class=\"grid\" x2=\"100%%\" y1=\"%d.5\" y2=\"%d.5\"/>",
               TREND_HEIGHT, label, TREND_BASE, TREND_BASE);
    put_line(html, amounts, scale_trend(amounts, key));
    html_write(
        html,
        "<text y=\"%d\">%s</text><text x=\"100%%\" y=\"%d\" text-anchor=\"end\">%s</text></svg>",
        TREND_TEXT, first, TREND_TEXT, figures_month_word(page, page->summary->trend[LAST].month));
}
