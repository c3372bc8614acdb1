/* Writes a card for each key figure, with the previous period's value, the numbers behind it and
 * its trend. */
#include "core/i18n/msg/figures.h"
#include "hub/web/figures/view.h"

/* A rate that has fallen by less than this since the previous period is not highlighted. */
constexpr int NOTABLE_FALL_PERMILLE = 10;

static const struct card {
    enum key_figure key;
    /* The message that names the counts from which the figure is computed. `first` and `second` are
     * its arguments; only a rate uses `second`. */
    enum msg base;
    enum key_figure first, second;
} cards[] = {
    {KEY_FILED, MSG_TREND_FILED_BASE, KEY_SETTLED, KEY_SETTLED},
    {KEY_ON_TIME_RATE, MSG_TREND_ON_TIME_BASE, KEY_DUE, KEY_LATE},
    {KEY_SATISFACTION, MSG_TREND_SATISFACTION_BASE, KEY_RATED, KEY_SATISFIED},
    {KEY_ATTENDANCE, MSG_TREND_ATTENDANCE_BASE, KEY_EVENTS, KEY_EVENTS},
};

static struct markup markup_before(const struct figures_page *page, enum key_figure key)
{
    struct html *html = page->html;
    const struct key_summary *summary = page->summary;
    struct amount now = key_amount(nullptr, &summary->sums, key);
    struct amount before = key_amount(nullptr, &summary->before, key);
    bool has_fallen = key >= KEY_SUMS && now.is_known && before.is_known &&
                      before.n - now.n >= NOTABLE_FALL_PERMILLE;
    const char *fell = has_fallen ? html_say(html, MSG_TREND_FELL) : nullptr;
    return html_format(html, "<span class=\"small before\">%s%s %s</span>",
                       html_some(html, "<b class=\"red\">%s</b> ", fell), figures_before_word(page),
                       figures_number(page, &summary->before, key));
}

static const char *describe_base(const struct figures_page *page, const struct card *card)
{
    const struct html *html = page->html;
    const struct key_sums *sums = &page->summary->sums;
    const char *numbers[] = {figures_number(page, sums, card->first),
                             figures_number(page, sums, card->second)};
    if (!sums->of[card->first].is_known) {
        return text_get(html->lang, MSG_TREND_NO_RECORDS);
    }
    const char *apart = card->key == KEY_SATISFACTION
                            ? ratings_say_apart(sums->of[KEY_RATED], sums->of[KEY_SATISFIED],
                                                html->lang, html->arena)
                            : nullptr;
    if (apart != nullptr) {
        return apart;
    }
    return text_fill(html->arena, html->lang, card->base, numbers, card->key < KEY_SUMS ? 1 : 2);
}

static void put_card(const struct figures_page *page, const struct card *card)
{
    struct html *html = page->html;
    const struct key_summary *summary = page->summary;
    const char *name = figures_name(page, card->key);
    const char *link = figures_detail_link(page, card->key);
    struct markup title =
        link != nullptr ? html_format(html, "<a class=\"open\" href=\"%s\">%s</a>", link, name)
                        : html_format(html, "%s", name);
    html_card_begin(html, (struct web_card){.classes = "figure"});
    html_write(
        html, "<h2>%s</h2><p><span class=\"number\">%s</span> %s</p><p class=\"small base\">%s</p>",
        title, figures_number(page, &summary->sums, card->key), markup_before(page, card->key),
        describe_base(page, card));
    figures_put_trend(page, card->key, name);
    html_card_end(html);
}

void figures_put_services(const struct figures_page *page)
{
    struct html *html = page->html;
    const struct key_sums *sums = &page->summary->sums;
    html_card_begin(html, (struct web_card){.id = "services", .classes = "services"});
    html_write(html, "<div><h2>%s</h2><p><span class=\"number\">%s</span> %s</p></div><dl>",
               figures_name(page, KEY_SERVICES), figures_number(page, sums, KEY_SERVICES),
               markup_before(page, KEY_SERVICES));
    for (size_t i = 0; i < KEY_SERVICE_PARTS; i++) {
        html_write(html, "<div>");
        html_fact(html, figures_name(page, key_service_parts[i]),
                  figures_number(page, sums, key_service_parts[i]));
        html_write(html, "</div>");
    }
    html_write(html, "</dl><p class=\"small\">%s</p>", html_say(html, MSG_TREND_SERVICES_NOTE));
    html_card_end(html);
}

void figures_put_cards(const struct figures_page *page)
{
    html_write(page->html, "<div class=\"cols four\">\n");
    for (size_t i = 0; i < sizeof cards / sizeof cards[0]; i++) {
        put_card(page, &cards[i]);
    }
    html_write(page->html, "</div>\n");
}
