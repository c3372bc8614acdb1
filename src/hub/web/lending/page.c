/* The main lending page: the scan field, the loans in their tabs, and the stock beside them. */
#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/i18n/msg/lending.h"
#include "core/pages/ledger.h"
#include "features/lending/receipts.h"
#include "features/lending/shelf.h"
#include "features/lending/shelf_text.h"
#include "hub/web/frame.h"
#include "hub/web/lending/parts.h"
#include "lib/db/rehearsal.h"

constexpr int ROWS_FIRST = 25;
enum view { VIEW_OUT, VIEW_LATE, VIEW_BACK, VIEW_WRONG, VIEW_COUNT };
static const char *const view_words[VIEW_COUNT] = {"out", "late", "back", "wrong"};
static const enum msg view_titles[VIEW_COUNT] = {MSG_LOAN_DESK_TAB_OUT, MSG_SHELF_TAG_LATE,
                                                 MSG_LOAN_DESK_TAB_BACK, MSG_LOAN_DESK_TAB_WRONG};

struct lists {
    enum view view;
    bool shows_all;
    struct shelf shelf;
    struct loan_day today;
    struct loan_row *loans;
    size_t rows[VIEW_COUNT];
    int64_t items[VIEW_COUNT];
};

static void read_shelf(const struct lending_place *place, struct shelf *out)
{
    struct member member = place->turn->member;
    SCOPED_BUF text = {};
    (void)str_copy(member.station, sizeof member.station, place->station->id);
    shelf_put(
        &(struct ledger_asker){.store = place->turn->store, .member = &member, .now = place->now},
        nullptr, &text);
    json_auto_t *answer = json_loads(text.data, 0, nullptr);
    shelf_take(answer, out);
}

static const struct lists *read_lists(const struct lending_place *place)
{
    struct turn *turn = place->turn;
    struct lists *lists = arena_alloc(turn->arena, sizeof *lists);
    const char *view = turn_query(turn, "view");
    *lists = (struct lists){.shows_all = turn_query(turn, "all") != nullptr};
    for (int i = 0; view != nullptr && i < VIEW_COUNT; i++) {
        lists->view = str_equal(view, view_words[i]) ? (enum view)i : lists->view;
    }
    read_shelf(place, &lists->shelf);
    lists->today = loan_list_today(turn->store, place->station->id, place->now, turn->arena);
    lists->rows[VIEW_OUT] =
        loan_list_open(turn->store, place->station->id, place->now, turn->arena, &lists->loans);
    for (size_t i = 0; i < lists->rows[VIEW_OUT]; i++) {
        bool is_late = lists->loans[i].due_at < place->now;
        lists->items[VIEW_OUT] += lists->loans[i].n;
        lists->items[VIEW_LATE] += is_late ? lists->loans[i].n : 0;
        lists->rows[VIEW_LATE] += is_late;
    }
    for (int i = 0; i < lists->shelf.rows_n; i++) {
        lists->rows[VIEW_WRONG] += lists->shelf.rows[i].kind < SHELF_SHORT;
    }
    lists->items[VIEW_WRONG] = lists->shelf.sums.wrong;
    lists->rows[VIEW_BACK] = lists->today.returns_len;
    lists->items[VIEW_BACK] = lists->today.returned;
    return lists;
}

/* ---- the head ---- */

static void put_sheets(struct lending_place *place)
{
    struct html *html = &place->html;
    const struct supply *supplies = nullptr;
    size_t n =
        receipts_list_supplies(html->store, place->station->id, place->now, html->arena, &supplies);
    if (n == 0) {
        return;
    }
    html_write(html, "<details class=\"menu sheets\"><summary class=\"btn\">%s%s</summary><ul>",
               markup_icon(html, "doc"), html_say(html, MSG_LOAN_DESK_SHEETS));
    for (size_t i = 0; i < n; i++) {
        html_write(html, "<li><a href=\"" COUNTER_ROOT "/receipts/%s/0\">%s</a></li>",
                   supplies[i].article.id, supplies[i].article.name);
    }
    html_write(html, "</ul></details>");
}

static void put_head(struct lending_place *place, const struct loan_day *today)
{
    struct html *html = &place->html;
    html_begin_head(html, text_get(html->lang, MSG_SHELF_TITLE));
    html_write(html, "<p class=\"muted\" id=\"today\" data-live>%s</p><div class=\"line end\">%s",
               html_say(html, MSG_LOAN_DESK_TODAY, today->lent, today->returned), html->related);
    put_sheets(place);
    html_button(html, (struct web_button){html_say(html, MSG_LOAN_DESK_LABELS), "print",
                                          .href = lending_href(place, "/labels", "")});
    html_button(html, (struct web_button){html_say(html, MSG_LOAN_DESK_COUNT), "box",
                                          .href = lending_href(place, "/count", "")});
    html_write(html, "</div></div>\n");
}

/* Writes the scan field. It keeps the focus, so that one item after another can be scanned. */
static void put_scan(struct lending_place *place, const struct lending_item *item)
{
    struct html *html = &place->html;
    bool asks_recipient =
        item != nullptr && item->supply != nullptr && item->supply->terms.times > 0;
    bool asks_phone = item != nullptr && item->code[0] != '\0' && item->lendable != nullptr &&
                      item->lendable->contact.phone == PHONE_REQUIRED && item->loan.op == 0 &&
                      !item->is_broken && !item->lies_elsewhere;
    lending_begin_form(place, "body");
    html_hidden(html, "move", "scan");
    const char *doubted = turn_query(place->turn, "doubted");
    if (doubted != nullptr) {
        html_hidden(html, "doubted", doubted);
    }
    html_write(html,
               "<div class=\"scanner\">%s<input name=\"code\" aria-label=\"%s\" placeholder=\"%s\""
               " data-limit=\"250\" spellcheck=\"false\" autocapitalize=\"characters\" required%a>"
               "</div></form>\n",
               markup_icon(html, "scan"), html_say(html, MSG_LOAN_DESK_CODE),
               html_say(html, MSG_LOAN_DESK_SCAN),
               html_flag(!asks_phone && !asks_recipient, "autofocus"));
}

/* ---- the lists ---- */

static const char *choose_count_classes(const struct lists *lists, int view)
{
    if (lists->items[view] == 0) {
        return "tag";
    }
    if (view == VIEW_LATE) {
        return "tag red";
    }
    if (view == VIEW_WRONG) {
        return "tag yellow";
    }
    return "tag";
}

static void put_tabs(struct lending_place *place, const struct lists *lists)
{
    struct html *html = &place->html;
    html_write(html, "<nav class=\"tabs\" aria-label=\"%s\">", html_say(html, MSG_LOAN_DESK_LISTS));
    for (int i = 0; i < VIEW_COUNT; i++) {
        const char *classes = choose_count_classes(lists, i);
        html_write(html, "<a href=\"%s\"%a>%s<span class=\"%s\">%d</span></a>",
                   lending_href(place, "", arena_printf(html->arena, "view=%s", view_words[i])),
                   html_attribute(html, "aria-current", i == (int)lists->view ? "true" : nullptr),
                   html_say(html, view_titles[i]), classes, lists->items[i]);
    }
    html_write(html, "</nav>\n");
}

static void put_loans(struct lending_place *place, const struct lists *lists, size_t n)
{
    static const enum msg columns[] = {MSG_LOAN_DESK_ITEM, MSG_LOAN_DESK_WHO, MSG_LOAN_DESK_SINCE,
                                       MSG_LOAN_DESK_DUE};
    struct html *html = &place->html;
    html_table_begin(
        html, (struct web_table){
                  "stacks", html_say(html, view_titles[lists->view]), columns, 4,
                  html_format(html, "<th scope=\"col\"><span class=\"unseen\">%s</span></th>",
                              html_say(html, MSG_LOAN_DESK_MOVES))});
    for (struct rehearsal r = db_rehearse(store_db(html->store), n); rehearsal_next(&r);) {
        (void)lending_describe_borrower(place, &lists->loans[r.i]);
    }
    for (size_t i = 0; i < n; i++) {
        const struct loan_row *loan = &lists->loans[i];
        const char *since = day_of_instant(loan->lent_at) == day_of_instant(place->now)
                                ? text_moment(html->arena, html->lang, loan->lent_at, place->now)
                                : text_date(html->arena, html->lang, loan->lent_at);
        html_write(
            html,
            "<tr><th scope=\"row\">%s</th><td>%s</td><td class=\"since\"><small>%s</small></td>"
            "<td>%s</td>"
            "<td class=\"moves\">",
            lending_link_item(place, loan->group, loan->code, loan->n),
            lending_describe_borrower(place, loan), since, lending_describe_due(place, loan));
        lending_put_moves(place, loan, false);
        html_write(html, "</td></tr>\n");
    }
    html_table_end(html);
}

static void put_others(struct lending_place *place, const struct lists *lists, size_t n)
{
    struct html *html = &place->html;
    html_write(html, "<ul class=\"rows\">");
    for (size_t i = 0; lists->view == VIEW_BACK && i < n; i++) {
        const struct loan_event *event = &lists->today.returns[i];
        html_write(html, "<li><span class=\"grow\">%s</span><span class=\"small\">%s</span></li>\n",
                   lending_link_item(place, event->group, event->code, event->n),
                   text_clock(html->arena, event->at));
    }
    for (size_t i = 0; lists->view == VIEW_WRONG && i < n; i++) {
        const struct shelf_row *row = &lists->shelf.rows[i];
        struct shelf_words words = text_shelf_row(html->arena, html->lang, row, place->now);
        bool has_code = row->kind >= SHELF_LENT_TWICE && row->thing[0] != '\0';
        html_write(html,
                   "<li><span class=\"grow\">%s<small>%s</small></span>"
                   "<span class=\"tag yellow\">%s</span></li>\n",
                   has_code ? lending_link_item(place, row->group, row->thing, 1)
                            : html_format(html, "<b>%s</b>", words.title),
                   words.line, words.tag);
    }
    html_write(html, "</ul>");
}

static void put_lists(struct lending_place *place, const struct lists *lists)
{
    struct html *html = &place->html;
    size_t all = lists->rows[lists->view];
    size_t n = lists->shows_all || all < ROWS_FIRST ? all : ROWS_FIRST;
    html_card_begin(html, (struct web_card){.id = "loans", .is_live = true});
    put_tabs(place, lists);
    if (n == 0) {
        html_write(html, "<p class=\"body muted\">%s</p>",
                   html_say_word(html, "loan_desk_none", view_words[lists->view]));
    } else {
        (lists->view <= VIEW_LATE ? put_loans : put_others)(place, lists, n);
    }
    const char *query = arena_printf(html->arena, "view=%s&all=1", view_words[lists->view]);
    html_write(html, "<footer>%s<span class=\"small end\">%s</span></footer>",
               n < all ? html_format(html, "<a class=\"small\" href=\"%s\">%s</a>",
                                     lending_href(place, "", query),
                                     html_say(html, MSG_LOAN_DESK_MORE, all - n))
                       : MARKUP(""),
               html_say(html, MSG_LOAN_DESK_COUNTED_HINT));
    html_card_end(html);
}

enum counter_next lending_answer(struct lending_place *place, const struct lending_item *item,
                                 const struct lending_typed *typed)
{
    struct turn *turn = place->turn;
    struct html *html = &place->html;
    const struct lists *lists = read_lists(place);
    frame_begin(turn, html, nullptr, "lending");
    put_head(place, &lists->today);
    html_write(html, "<div class=\"split wide\"><div class=\"stack\">");
    html_card_begin(html, (struct web_card){.id = "scan"});
    put_scan(place, item);
    if (item != nullptr && item->supply != nullptr) {
        lending_put_supply(place, item->supply, typed);
    } else if (item != nullptr) {
        lending_put_item(place, item, typed);
    }
    lending_put_outcome(place);
    html_card_end(html);
    put_lists(place, lists);
    lending_put_away(place);
    html_write(html, "</div>");
    lending_put_stock(place, &lists->shelf);
    html_write(html, "</div>\n");
    if (place->shown.n > 0) {
        access_describe_reading(turn->member.id, place->station->id, "loans", &place->shown,
                                &turn->job->access);
    }
    return frame_end(turn, html);
}

enum counter_next lending_show(struct turn *turn)
{
    struct lending_place place;
    struct lending_item item;
    const char *code = turn_query(turn, "code"), *group = turn_query(turn, "group");
    if (!lending_find_place(turn, &place)) {
        return COUNTER_ANSWERS;
    }
    if (code == nullptr && group == nullptr) {
        return lending_answer(&place, nullptr, nullptr);
    }
    item = (struct lending_item){.supply = code == nullptr ? lending_find_supply(&place, group)
                                                           : nullptr};
    return item.supply != nullptr || lending_find_item(&place, code != nullptr ? code : "",
                                                       group != nullptr ? group : "", &item)
               ? lending_answer(&place, &item, &(struct lending_typed){.until = 0})
               : turn_go(turn, lending_link(&place, "", "refused=unknown"));
}
