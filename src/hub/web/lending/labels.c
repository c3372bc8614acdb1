/* Prints sheets of QR labels for the items that have their own codes. The choices of groups, item
 * numbers and paper are in the URL's query. */
#include <stdlib.h>
#include <string.h>

#include "base/str.h"
#include "base/utf8.h"
#include "core/i18n/msg/lending.h"
#include "features/lending/label.h"
#include "hub/web/frame.h"
#include "hub/web/lending/parts.h"

constexpr int LABELS_MOST = 480;
constexpr int FEW_ITEMS = 48;

static const struct label_paper {
    const char *id;
    int32_t columns, rows;
} papers[] = {{"large", 3, 8}, {"small", 4, 10}};

struct order {
    const struct label_paper *paper;
    const char *numbers;
    bool is_wanted[LABEL_NUMBER_MOST + 1], has_bad_numbers, is_cut;
    int64_t start; /* the first unused label on the sheet, counted from 1 */
    struct label {
        const struct article *article;
        int32_t number;
    } labels[LABELS_MOST];
    int32_t n;
    const struct article *exceeded; /* It gets a label with a number above its count. */
};

/* Parses a list of item numbers such as "2, 5-6" into `is_wanted`. Chinese commas, dashes and
 * full-width digits are accepted too. */
static bool parse_numbers(const char *text, bool is_wanted[LABEL_NUMBER_MOST + 1])
{
    constexpr int WIDE_FIRST = 0xFF01;
    constexpr int WIDE_LAST = 0xFF5E;
    constexpr int LIST_COMMA = 0x3001;
    constexpr int DASH = 0x2013;
    int32_t first = 0, number = 0;
    for (size_t left = strlen(text), bytes = 0;; text += bytes, left -= bytes) {
        uint32_t c = left > 0 ? utf8_next(text, left, &bytes) : ',';
        c = c >= WIDE_FIRST && c <= WIDE_LAST ? c - WIDE_FIRST + '!' : c;
        if (c >= '0' && c <= '9') {
            number = number * 10 + (int32_t)(c - '0');
            if (number > LABEL_NUMBER_MOST) {
                return false;
            }
        } else if ((c == '-' || c == '~' || c == DASH || c == DASH + 1) && number > 0 &&
                   first == 0) {
            first = number;
            number = 0;
        } else if ((c == ',' || c == ' ' || c == LIST_COMMA) && first <= number) {
            for (int32_t i = first > 0 ? first : number; i <= number; i++) {
                is_wanted[i] = true;
            }
            first = number = 0;
        } else {
            return false;
        }
        if (left == 0) {
            return true;
        }
    }
}

static const struct article *find_labelled(const struct lending_place *place, size_t i)
{
    const struct lendable *lendable = &catalogue_lendables(place->catalogue)[i];
    return lendable->lent == LENT_SCANNED &&
                   str_equal(lendable->article.station, place->station->id)
               ? &lendable->article
               : nullptr;
}

static const char *name_tick(const struct lending_place *place, const struct article *article)
{
    return arena_printf(place->turn->arena, "g.%s", article->group);
}

/* Returns whether this group's labels are selected. Before any choice is made, all groups are,
 * except large ones such as books. */
static bool is_ticked(const struct lending_place *place, const struct article *article)
{
    bool has_choice = turn_query(place->turn, "paper") != nullptr;
    for (size_t i = 0; i < catalogue_len(place->catalogue, CONTENT_LENDABLE); i++) {
        const struct article *other = find_labelled(place, i);
        has_choice =
            has_choice || (other != nullptr && turn_query(place->turn, name_tick(place, other)));
    }
    return has_choice ? turn_query(place->turn, name_tick(place, article)) != nullptr
                      : article->count <= FEW_ITEMS;
}

static size_t count_ticked(const struct lending_place *place)
{
    size_t n = 0;
    for (size_t i = 0; i < catalogue_len(place->catalogue, CONTENT_LENDABLE); i++) {
        const struct article *article = find_labelled(place, i);
        n += article != nullptr && is_ticked(place, article);
    }
    return n;
}

/* An item may keep a number above the count after others were lost. Only a group that is ticked
 * alone gets such a label, since the number may otherwise be meant for another group. */
static void add_labels(struct order *order, const struct article *article, bool is_alone)
{
    bool has_numbers = order->numbers[0] != '\0';
    for (int32_t number = 1; number <= LABEL_NUMBER_MOST; number++) {
        bool is_beyond = number > article->count;
        if (has_numbers ? !order->is_wanted[number] || (is_beyond && !is_alone) : is_beyond) {
            continue;
        }
        if (order->n == LABELS_MOST) {
            order->is_cut = true;
            return;
        }
        order->exceeded = is_beyond ? article : order->exceeded;
        order->labels[order->n++] = (struct label){article, number};
    }
}

static const struct order *read_order(const struct lending_place *place)
{
    struct turn *turn = place->turn;
    struct order *order = memset(arena_alloc(turn->arena, sizeof *order), 0, sizeof *order);
    const char *paper = turn_query(turn, "paper"), *start = turn_query(turn, "start");
    const char *numbers = turn_query(turn, "numbers");
    order->paper = &papers[paper != nullptr && str_equal(paper, papers[1].id)];
    order->numbers = numbers != nullptr ? numbers : "";
    order->has_bad_numbers = !parse_numbers(order->numbers, order->is_wanted);
    if (start == nullptr ||
        !str_to_int(start, 1, (int64_t)order->paper->columns * order->paper->rows, &order->start)) {
        order->start = 1;
    }
    for (size_t i = 0; i < catalogue_len(place->catalogue, CONTENT_LENDABLE); i++) {
        const struct article *article = find_labelled(place, i);
        if (article != nullptr && !order->has_bad_numbers && is_ticked(place, article)) {
            add_labels(order, article, count_ticked(place) == 1);
        }
    }
    return order;
}

/* ---- the form ---- */

static void put_fields(struct lending_place *place, const struct order *order)
{
    struct html *html = &place->html;
    struct web_field paper = {html_say(html, MSG_LABELS_PAPER), .name = "paper"};
    html_input(html, (struct web_field){
                         html_say(html, MSG_LABELS_NUMBERS), "numbers", order->numbers, "numbers",
                         order->has_bad_numbers ? html_say(html, MSG_LABELS_BAD_NUMBERS) : nullptr,
                         .beside = html_format(html, "<small>%s</small>",
                                               html_say(html, MSG_LABELS_AGAIN)),
                         .more = html_attributes(html, " data-limit=\"60\" placeholder=\"%s\"",
                                                 html_say(html, MSG_LABELS_EXAMPLE))});
    html_select_begin(html, &paper);
    for (size_t i = 0; i < sizeof papers / sizeof papers[0]; i++) {
        html_option(html, papers[i].id,
                    html_say(html, MSG_LABELS_PAPER_OF, papers[i].columns, papers[i].rows),
                    &papers[i] == order->paper);
    }
    html_select_end(html, &paper);
    html_input(html,
               (struct web_field){html_say(html, MSG_LABELS_START), "start",
                                  text_number(html->arena, order->start), "start",
                                  .help = html_say(html, MSG_LABELS_START_HINT),
                                  .more = ATTRIBUTES(" type=\"number\" min=\"1\" max=\"40\"")});
}

static void put_form(struct lending_place *place, const struct order *order, struct markup ticks)
{
    struct html *html = &place->html;
    int64_t cells = (int64_t)order->paper->columns * order->paper->rows;
    html_write(html,
               "<form class=\"card\" action=\"" COUNTER_ROOT LENDING_ROOT "/labels\">"
               "<div class=\"body stack\"><fieldset><legend>%s</legend>"
               "<div class=\"choices\">%s</div></fieldset>",
               html_say(html, MSG_LABELS_WHICH), ticks);
    html_hidden(html, "station", place->station->id);
    put_fields(place, order);
    html_write(html, "</div><footer>");
    html_button(html,
                (struct web_button){html_say(html, MSG_LABELS_SHOW), .classes = "full update"});
    if (order->n > 0) {
        html_button(html, (struct web_button){html_say(html, MSG_LABELS_PRINT, order->n), "print",
                                              "primary full print",
                                              .more = ATTRIBUTES(" type=\"button\" hidden")});
        html_write(html, "<span class=\"small\">%s</span>",
                   html_say(html, MSG_LABELS_PAGES, (order->start + order->n - 2) / cells + 1));
    }
    html_notice(html, "warn",
                order->is_cut ? html_say(html, MSG_LABELS_CUT, LABELS_MOST) : nullptr);
    if (order->exceeded != nullptr) {
        html_notice(html, "warn",
                    html_say(html, MSG_LABELS_BEYOND, text_in(order->exceeded->name, html->lang),
                             order->exceeded->count));
    }
    html_write(html, "</footer></form>\n");
}

static struct markup make_ticks(struct lending_place *place)
{
    struct html *html = &place->html;
    size_t mark = html_mark(html);
    for (size_t i = 0; i < catalogue_len(place->catalogue, CONTENT_LENDABLE); i++) {
        const struct article *article = find_labelled(place, i);
        if (article != nullptr) {
            html_choose(html, (struct web_choice){
                                  arena_printf(html->arena, "%s %d",
                                               text_in(article->name, html->lang), article->count),
                                  name_tick(place, article), "1", "little", .is_tick = true,
                                  .is_chosen = is_ticked(place, article)});
        }
    }
    return html_cut(html, mark);
}

/* ---- the sheets ---- */

/* Writes one item's label. Visitors read the labels, so they are in Chinese whatever the page's
 * language is. */
static void put_label(struct lending_place *place, const struct label *label, const char *mark)
{
    struct html *html = &place->html;
    char shown[CODE_SHOWN_SIZE];
    struct code code = label_make_code(label->article->group, mark, label->number);
    code_show(&code, shown);
    html_write(html,
               "<li lang=\"zh-CN\">%s<div><b>%s</b><small>%s</small>%s"
               "<small class=\"printed\">%s</small></div></li>\n",
               markup_code(html, shown, text_get(LANG_ZH, MSG_LOAN_DESK_CODE)),
               text_fmt(html->arena, LANG_ZH, MSG_LOAN_DESK_NUMBERED, label->article->name.zh,
                        text_number(html->arena, label->number)),
               place->station->name.zh,
               html_some(html, "<small>%s</small>",
                         text_phone_written(html->arena, place->station->phone)),
               shown);
}

static void put_sheets(struct lending_place *place, const struct order *order)
{
    struct html *html = &place->html;
    char mark[LABEL_MARK_SIZE];
    int64_t cells = (int64_t)order->paper->columns * order->paper->rows, used = order->start - 1;
    label_find_mark(html->store, place->station->id, mark);
    html_write(html, "<section class=\"label-sheets\" tabindex=\"0\" aria-label=\"%s\">",
               html_say(html, MSG_LABELS_PREVIEW));
    for (int64_t cell = 0; order->n > 0 && cell < used + order->n; cell++) {
        if (cell % cells == 0) {
            html_write(html, "<ul class=\"label-sheet %s-labels\">", order->paper->id);
        }
        if (cell < used) {
            html_write(html, "<li class=\"used\">%s</li>", html_say(html, MSG_LABELS_USED));
        } else {
            put_label(place, &order->labels[cell - used], mark);
        }
        if (cell % cells == cells - 1 || cell == used + order->n - 1) {
            html_write(html, "</ul>\n");
        }
    }
    html_write(html, "%s</section>",
               html_some(html, "<p>%s</p>", order->n == 0 ? html_say(html, MSG_LABELS_EMPTY) : ""));
}

enum counter_next lending_show_labels(struct turn *turn)
{
    struct lending_place place;
    struct html *html = &place.html;
    if (!lending_find_place(turn, &place)) {
        return COUNTER_ANSWERS;
    }
    const struct order *order = read_order(&place);
    lending_begin_page(&place, MSG_LOAN_DESK_LABELS, "lending label-page");
    struct markup ticks = make_ticks(&place);
    if (markup_is_empty(ticks)) {
        html_notice(html, "", html_say(html, MSG_LABELS_NONE));
    } else {
        html_write(html, "<div class=\"split first\">");
        put_form(&place, order, ticks);
        put_sheets(&place, order);
        html_write(html, "</div>\n");
    }
    return frame_end(turn, html);
}
