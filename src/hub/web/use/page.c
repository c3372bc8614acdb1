/* The staff page about how much the kiosks are used. It compares the kiosks, and lists the searches
 * that found nothing. */
#include <stdlib.h>
#include <string.h>

#include "core/fleet/name.h"
#include "core/i18n/msg/figures.h"
#include "core/i18n/msg/search.h"
#include "core/i18n/msg/use.h"
#include "features/missed_words/tally.h"
#include "features/publishing/publication.h"
#include "features/stats/key_figures/key_figures.h"
#include "hub/web/editor/place.h"
#include "hub/web/frame.h"
#include "hub/web/use/use.h"

#define DASH "\u2014"
constexpr int EARLIER_MONTHS = 12;
constexpr int WORDS_SHOWN = 20;

static void put_head(struct html *html, struct months shown)
{
    struct months running = months_around(day_of_instant(html->now), A_MONTH);
    html_begin_head(html, html_say(html, MSG_USE_TITLE));
    html_write(html,
               "<form class=\"line\" action=\"" COUNTER_ROOT "/figures/use\">"
               "<span><select name=\"period\" aria-label=\"%s\">",
               html_say(html, MSG_TREND_PERIOD));
    for (int back = 0; back <= EARLIER_MONTHS; back++) {
        struct months month = months_move(running, -back);
        month = back == EARLIER_MONTHS && shown.first < month.first ? shown : month;
        html_option(html, months_word(month, html->arena),
                    months_words(month, html->lang, html->arena), months_equal(month, shown));
    }
    html_write(html, "</select></span>");
    html_button(html, (struct web_button){.label = html_say(html, MSG_USE_SHOW)});
    html_button(html, (struct web_button){
                          html_say(html, MSG_TREND_DOWNLOAD), "doc", "primary",
                          .more = ATTRIBUTES(" formaction=\"" COUNTER_ROOT "/figures.xlsx\"")});
    html_write(html, "</form></div>\n");
}

/* ---- the table that compares the kiosks ---- */

struct kiosk_line {
    const struct use_kiosk *kiosk;
    const char *name;
};

/* Orders kiosks by visits, the fewest first. Kiosks that have reported nothing follow, and retired
 * ones are last. */
static int by_visits(const void *a, const void *b)
{
    const struct use_kiosk *left = ((const struct kiosk_line *)a)->kiosk;
    const struct use_kiosk *right = ((const struct kiosk_line *)b)->kiosk;
    int rank = (!left->is_active - !right->is_active) * 2 + (left->days == 0) - (right->days == 0);
    int64_t more = rank != 0 ? rank : left->totals[USE_VISITS] - right->totals[USE_VISITS];
    return more != 0 ? (more > 0) - (more < 0) : strcmp(left->id, right->id);
}

static void put_cell(struct html *html, enum msg label, bool is_known, const char *value)
{
    html_write(html, "<td class=\"right\" data-label=\"%s\">%s</td>", html_say(html, label),
               is_known ? value : DASH);
}

static void put_kiosk(struct html *html, const struct kiosk_line *line, bool is_least)
{
    const struct use_kiosk *kiosk = line->kiosk;
    const char *warning = kiosk->is_active && kiosk->last.unused_days > 0
                              ? html_say(html, MSG_USE_UNUSED, kiosk->last.unused_days)
                              : nullptr;
    const char *tag = nullptr;
    if (!kiosk->is_active) {
        tag = html_say(html, MSG_USE_RETIRED);
    } else if (is_least) {
        tag = html_say(html, MSG_USE_LEAST);
    }
    bool is_known = kiosk->days > 0;
    html_write(html, "<tr data-kiosk=\"%s\"><th scope=\"row\">%s%s%s</th>", kiosk->id, line->name,
               html_some(html, " <span class=\"tag blue\">%s</span>", tag),
               html_some(html, " <span class=\"tag yellow\">%s</span>", warning));
    put_cell(html, MSG_USE_VISITS, is_known, text_number(html->arena, kiosk->totals[USE_VISITS]));
    put_cell(html, MSG_USE_DAYS, true, text_number(html->arena, kiosk->days));
    put_cell(html, MSG_USE_HOURS, is_known, text_number(html->arena, use_count_hours(kiosk)));
    put_cell(html, MSG_USE_PRINTS, is_known, text_number(html->arena, kiosk->totals[USE_PRINTS]));
    put_cell(html, MSG_USE_MISSED, is_known, text_number(html->arena, kiosk->totals[USE_MISSED]));
    put_cell(html, MSG_USE_LAST, kiosk->last.visit_day != 0,
             text_date(html->arena, html->lang, instant_of_day(kiosk->last.visit_day, 0)));
    html_write(html, "</tr>\n");
}

static void put_kiosks(struct html *html, const struct use_station *all, size_t stations)
{
    static const enum msg first = MSG_USE_KIOSK;
    static const enum msg numbers[] = {MSG_USE_VISITS, MSG_USE_DAYS,   MSG_USE_HOURS,
                                       MSG_USE_PRINTS, MSG_USE_MISSED, MSG_USE_LAST};
    size_t n = 0, compared = 0;
    for (size_t i = 0; i < stations; i++) {
        n += all[i].kiosks_n;
    }
    struct kiosk_line *lines = arena_array(html->arena, n + 1, sizeof *lines), *line = lines;
    for (const struct use_station *use = all; use < all + stations; use++) {
        const char *place = text_in(use->station->name, html->lang);
        for (const struct use_kiosk *one = use->kiosks; one < use->kiosks + use->kiosks_n; one++) {
            *line++ = (struct kiosk_line){
                one, stations > 1 ? kiosk_name_at(html->arena, html->lang, place, one->name)
                                  : one->name};
            compared += one->is_active && one->days > 0;
        }
    }
    qsort(lines, n, sizeof *lines, by_visits);
    html_card_begin(html, (struct web_card){html_say(html, MSG_USE_KIOSKS), .id = "kiosks"});
    if (n > 0) {
        size_t mark = html_mark(html);
        for (size_t i = 0; i < sizeof numbers / sizeof numbers[0]; i++) {
            html_write(html, "%s", markup_column(html, "right", html_say(html, numbers[i])));
        }
        html_table_begin(html, (struct web_table){"per-kiosk", html_say(html, MSG_USE_KIOSKS),
                                                  &first, 1, html_cut(html, mark)});
        for (size_t i = 0; i < n; i++) {
            int64_t visits = lines[i].kiosk->totals[USE_VISITS];
            put_kiosk(html, &lines[i],
                      i < compared && visits == lines[0].kiosk->totals[USE_VISITS] &&
                          visits < lines[compared - 1].kiosk->totals[USE_VISITS]);
        }
        html_table_end(html);
    }
    html_write(html, "<footer><p class=\"small\">%s</p></footer>",
               html_say(html, n > 0 ? MSG_USE_NOTE : MSG_USE_NO_KIOSKS));
    html_card_end(html);
}

/* ---- the searches that found nothing ---- */

static void put_word(const struct turn *turn, struct html *html, const struct tally *tally)
{
    const char *words = tally_spell(tally->words, html->arena);
    html_write(html, "<li><div class=\"grow\"><b>%s</b><small>%s</small></div>", words,
               html_say(html, MSG_MISSED_WORDS_VISITS, tally->visits,
                        text_date(html->arena, html->lang, tally->last_at)));
    if (publication_may(turn->store, &turn->member, tally->station)) {
        const struct markup of = html_format(html, "<span class=\"unseen\"> %s</span>", words);
        const char *word = html_address(
            html->arena, COUNTER_ROOT COUNTER_LEDGER "/" MISSED_WORDS_PATH "/%s?station=%s",
            tally->id, tally->station);
        const char *errand = html_address(
            html->arena, COUNTER_ROOT COUNTER_CONTENT "/page/new/" EDITOR_NEW_ERRAND "?station=%s",
            tally->station);
        html_button(html, (struct web_button){html_say(html, MSG_USE_ADD_WORD), nullptr, "little",
                                              .href = word, .after = of});
        html_button(html, (struct web_button){html_say(html, MSG_USE_ADD_ERRAND), nullptr, "little",
                                              .href = errand, .after = of});
    }
    html_write(html, "</li>\n");
}

static void put_words(const struct turn *turn, struct html *html)
{
    const struct ledger_asker reader = {turn->store, turn->counter->keys, &turn->member, html->now,
                                        html->lang};
    size_t n = 0;
    const struct tally *tallies = tally_count(&reader, html->arena, &n);
    struct markup beside = html_format(
        html, "<span class=\"small\">%s</span>%s",
        html_say(html, MSG_MISSED_WORDS_RULE, MISSED_WORDS_DAYS, MISSED_WORDS_VISITS),
        html_some(html, "<a href=\"" COUNTER_ROOT COUNTER_LEDGER "/" MISSED_WORDS_PATH "\">%s</a>",
                  publication_may(turn->store, &turn->member, turn->member.station)
                      ? html_say(html, MSG_MISSED_WORDS_ATTACHED)
                      : nullptr));
    html_card_begin(
        html, (struct web_card){html_say(html, MSG_MISSED_WORDS_TITLE), "words", .beside = beside});
    if (n == 0) {
        html_write(html, "<p class=\"body muted\">%s</p>", html_say(html, MSG_MISSED_WORDS_NONE));
    } else {
        html_write(html, "<ol class=\"rows wraps\">");
        for (size_t i = 0; i < n && i < WORDS_SHOWN; i++) {
            put_word(turn, html, &tallies[i]);
        }
        html_write(html, "</ol>");
    }
    html_card_end(html);
}

/* Shows the page about the kiosks' use. The default month is yesterday's, because kiosks report a
 * day only when it is over. */
enum counter_next use_show(struct turn *turn)
{
    const struct env *env = turn->counter->env;
    if (!key_figures_may(&turn->member) || store_catalogue(turn->store) == nullptr) {
        counter_refuse(turn, 403, MSG_TREND_NO_RIGHT);
        return COUNTER_ANSWERS;
    }
    day_number today = day_of_instant(env->wall(env->ctx));
    const char *period = turn_query(turn, "period");
    struct months month;
    bool has_period = period != nullptr && months_parse(period, &month) &&
                      months_count(month) == A_MONTH && month.first <= today;
    month = has_period ? month : months_around(today - 1, A_MONTH);
    const struct use_question question = {turn->store, turn->member.station, month.first,
                                          month.last, turn->lang};
    size_t n = 0;
    int64_t failures = store_failures(turn->store);
    const struct use_station *all = use_read(&question, turn->arena, &n);
    if (store_failures(turn->store) != failures) {
        counter_refuse(turn, 503, MSG_FIGURES_FAILED);
        return COUNTER_ANSWERS;
    }
    struct html html;
    turn->query = arena_printf(turn->arena, "?period=%s", months_word(month, turn->arena));
    frame_begin(turn, &html, nullptr, "use");
    put_head(&html, month);
    html_write(&html, "<div class=\"stack\">\n");
    html_notice(&html, "warn",
                period != nullptr && !has_period ? html_say(&html, MSG_TREND_UNKNOWN) : nullptr);
    put_kiosks(&html, all, n);
    put_words(turn, &html);
    for (size_t i = 0; i < n; i++) {
        use_put_station(&html, &question, &all[i]);
    }
    html_write(&html, "</div>\n");
    return frame_end(turn, &html);
}
