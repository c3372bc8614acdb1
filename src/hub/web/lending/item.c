/* The card of one item below the scan field: where it is, and what can be done with it. */
#include <string.h>

#include "base/str.h"
#include "features/lending/due.h"
#include "features/lending/label.h"
#include "features/lending/loan_item.h"
#include "features/publishing/publication.h"

#include "core/domain/text_limits.h"
#include "core/i18n/msg/lending.h"
#include "hub/web/lending/parts.h"

constexpr int NUMBERS_SHOWN = 60;
constexpr int DAYS_OFFERED = 14;

static bool is_body(const char *code)
{
    size_t len = strspn(code, "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789");
    return code[len] == '\0' && len >= CODE_BODY_LEAST && len <= CODE_BODY_MOST;
}

/* For a group whose items are only counted, sets item->loan to the open loan that is due first,
 * with the total quantity of all open loans. */
static void find_counted(const struct lending_place *place, struct lending_item *item)
{
    struct turn *turn = place->turn;
    struct loan_row *loans = nullptr;
    size_t n = loan_list_open(turn->store, place->station->id, place->now, turn->arena, &loans);
    for (size_t i = 0; i < n; i++) {
        if (loans[i].code[0] != '\0' || !str_equal(loans[i].group, item->group)) {
            continue;
        }
        if (item->loan.op == 0) {
            item->loan = loans[i];
        } else {
            item->loan.n += loans[i].n;
        }
    }
    /* With no loan here, look for one that was made at another station. */
    if (item->loan.op == 0) {
        (void)loan_list_find_counted(turn->store, item->group, &item->loan);
    }
}

bool lending_find_item(const struct lending_place *place, const char *code, const char *group,
                       struct lending_item *out)
{
    struct store *store = place->turn->store;
    const char *station = place->station->id;
    struct stock_row other;
    *out = (struct lending_item){.lendable = nullptr};
    if (code[0] == '\0') {
        (void)str_copy(out->group, sizeof out->group, group);
        out->lendable = catalogue_find_group(place->catalogue, station, out->group);
        find_counted(place, out);
        return out->lendable != nullptr || out->loan.op != 0;
    }
    if (!is_body(code)) {
        return false;
    }
    const struct lendable *own = catalogue_find_scanned(place->catalogue, station, code);
    if (loan_list_find_code(store, code, &out->loan)) {
        group = out->loan.group;
    } else if (own != nullptr) {
        group = own->article.group;
    } else if (stock_find(store, code, &other)) {
        group = other.group;
    } else {
        group = "";
    }
    (void)str_copy(out->group, sizeof out->group, group);
    (void)str_copy(out->code, sizeof out->code, code);
    out->lendable = catalogue_find_group(place->catalogue, station, out->group);
    out->is_broken = loan_item_read(store, out->group, code).is_broken;
    out->where = away_find(store, code, place->turn->arena);
    out->lies_elsewhere = !catalogue_is_for(out->where.lies_at, station);
    return out->group[0] != '\0';
}

/* ---- lending ---- */

static void begin_item_form(struct lending_place *place, const struct lending_item *item,
                            const char *classes)
{
    lending_begin_form(place, classes);
    html_hidden(&place->html, "group", item->group);
    html_hidden(&place->html, "thing", item->code);
}

static void put_contact(struct html *html, const struct contact_policy *contact,
                        const struct lending_typed *typed)
{
    bool is_needed = contact->phone == PHONE_REQUIRED;
    enum msg hint = is_needed ? MSG_LOAN_DESK_PHONE_WHY : MSG_LOAN_DESK_OPTIONAL;
    if (contact->phone != PHONE_NONE) {
        html_input(html,
                   (struct web_field){
                       html_say(html, MSG_LOAN_DESK_PHONE), "phone", typed->phone, "loan-phone",
                       typed->phone_error, .classes = "grow",
                       .beside = html_format(html, "<small>%s</small>",
                                             typed->in_register != nullptr ? typed->in_register
                                                                           : html_say(html, hint)),
                       .more = html_attributes(html, " type=\"tel\" data-limit=\"30\"%a%a",
                                               html_flag(is_needed, "required"),
                                               html_flag(is_needed, "autofocus"))});
    }
    if (contact->name != NAME_NONE) {
        html_input(html, (struct web_field){html_say(html, MSG_LOANS_NAME), "name", typed->name,
                                            "loan-name", typed->name_error, .classes = "grow",
                                            .more = html_attributes(html, " data-limit=\"%d\"",
                                                                    PERSON_NAME_CHARACTERS)});
    }
}

static void put_day(struct lending_place *place, int32_t days, instant chosen)
{
    struct html *html = &place->html;
    const struct loan_term term = {.days = days};
    instant at = loan_due(&term, place->now);
    if (at != loan_find_due(place->catalogue, place->station->id, &term, place->now)) {
        return; /* Do not offer a due day on which the station is closed. */
    }
    html_option(html, text_number(html->arena, at),
                html_say(html, MSG_LOAN_DESK_FOR_DAYS, text_day(html->arena, html->lang, at), days),
                at == chosen);
}

/* Writes the drop-down list for a loan's due date. The usual loan period is sent as 0, so that it
 * counts from the moment of lending. */
static void put_due_choice(struct lending_place *place, const struct loan_term *term,
                           instant chosen)
{
    struct html *html = &place->html;
    struct web_field field = {html_say(html, MSG_LOAN_DESK_UNTIL), .name = "until"};
    instant usual = loan_find_due(place->catalogue, place->station->id, term, place->now);
    const char *label =
        term->days > 0
            ? html_say(html, MSG_LOAN_DESK_FOR_DAYS, text_day(html->arena, html->lang, usual),
                       term->days)
            : html_say(html, MSG_LOAN_DESK_FOR_HOURS,
                       text_moment(html->arena, html->lang, usual, place->now), term->hours);
    html_select_begin(html, &field);
    html_option(html, "0", label, chosen == 0);
    for (int32_t days = 1; days <= DAYS_OFFERED; days++) {
        if (days != term->days) {
            put_day(place, days, chosen);
        }
    }
    html_select_end(html, &field);
}

/* Explains that items that are only counted are lent without recording the borrower, and offers to
 * lend them by item number instead. Any return ends the oldest counted loan, so a recorded borrower
 * could be the wrong one. */
static void put_unnamed(struct lending_place *place, const struct article *article)
{
    struct html *html = &place->html;
    html_write(html, "<p class=\"small\">%s</p>\n", html_say(html, MSG_LOAN_DESK_UNNAMED));
    if (publication_may(html->store, &place->turn->member, place->station->id)) {
        lending_begin_form(place, "line");
        html_hidden(html, "group", article->group);
        html_button(html,
                    (struct web_button){html_say(html, MSG_LOAN_DESK_NAME_THEM),
                                        .classes = "little", .name = "move", .value = "name"});
        html_write(html, "</form>\n");
    }
}

static void put_lending(struct lending_place *place, const struct lending_item *item,
                        const struct lending_typed *typed)
{
    struct html *html = &place->html;
    bool has_code = item->code[0] != '\0';
    begin_item_form(place, item, "line lend");
    if (has_code) {
        put_contact(html, &item->lendable->contact, typed);
        put_due_choice(place, &item->lendable->term, typed->until);
    }
    html_write(html, "<div class=\"line\">");
    html_button(html, (struct web_button){
                          html_say(html, has_code ? MSG_LOAN_DESK_LEND : MSG_LOAN_DESK_LEND_ONE),
                          "check", "primary", .name = "move", .value = "lend"});
    if (has_code && item->lendable->contact.phone != PHONE_NONE && lending_may_look_up(place)) {
        html_button(html, (struct web_button){html_say(html, MSG_LOAN_DESK_LOOK), "search",
                                              .name = "move", .value = "look"});
    }
    html_button(html, (struct web_button){html_say(html, MSG_LOAN_DESK_LEAVE), .classes = "plain",
                                          .href = lending_href(place, "", "")});
    html_write(html, "</div></form>\n");
    if (!has_code) {
        put_unnamed(place, &item->lendable->article);
    }
}

/* Lists the group's item numbers to choose from, for a PC without a scanner or an item whose label
 * cannot be read. */
static void put_numbers(struct lending_place *place, const struct article *article)
{
    struct html *html = &place->html;
    char mark[LABEL_MARK_SIZE];
    label_find_mark(html->store, article->station, mark);
    html_write(html, "<p class=\"small\">%s <a href=\"%s\">%s</a></p><div class=\"line numbers\">",
               html_say(html, MSG_LOAN_DESK_PICK),
               lending_href(place, "/labels", arena_printf(html->arena, "g.%s=1", article->group)),
               html_say(html, MSG_LOAN_DESK_LABELS));
    for (int32_t number = 1; number <= article->count && number <= NUMBERS_SHOWN; number++) {
        struct code code = label_make_code(article->group, mark, number);
        struct loan_item state = loan_item_read(html->store, article->group, code.body);
        const char *lies_at = away_find(html->store, code.body, html->arena).lies_at;
        const char *remark = nullptr;
        if (state.is_out) {
            remark = html_say(html, MSG_SHELF_TAG_OUT);
        } else if (state.is_broken) {
            remark = html_say(html, MSG_SHELF_TAG_BROKEN);
        } else if (!catalogue_is_for(lies_at, article->station)) {
            remark = html_say(html, MSG_SHELF_TAG_AWAY);
        }
        html_button(html, (struct web_button){
                              html_say(html, MSG_LOAN_DESK_NUMBER, number), .classes = "little",
                              .href = lending_href(place, "",
                                                   arena_printf(html->arena, "code=%s", code.body)),
                              .after = html_some(html, "<small>%s</small>", remark)});
    }
    html_write(html, "</div>\n");
}

/* ---- the card ---- */

static enum msg choose_state(const struct lending_item *item)
{
    bool is_out = item->loan.op != 0;
    if (item->loan.is_lost) {
        return MSG_SHELF_TAG_LOST;
    }
    if (is_out) {
        return MSG_SHELF_TAG_OUT;
    }
    if (item->is_broken) {
        return MSG_SHELF_TAG_BROKEN;
    }
    if (item->lies_elsewhere) {
        return MSG_SHELF_TAG_AWAY;
    }
    if (item->lendable == nullptr) {
        return MSG_LOAN_DESK_NOT_OURS;
    }
    return MSG_LOAN_DESK_FREE;
}

static const char *choose_tone(enum msg state)
{
    if (state == MSG_LOAN_DESK_FREE) {
        return "green";
    }
    if (state == MSG_SHELF_TAG_OUT) {
        return "blue";
    }
    return "yellow";
}

static struct markup describe_state(struct lending_place *place, const struct lending_item *item)
{
    struct html *html = &place->html;
    const struct article *article = item->lendable != nullptr ? &item->lendable->article : nullptr;
    if (item->code[0] == '\0' && article != nullptr) {
        int32_t left = stock_left(html->store, article->station, article->group, article->count);
        return html_format(html, "<span class=\"tag\">%s</span>",
                           html_say(html, MSG_LOAN_DESK_HERE_N, left));
    }
    enum msg state = choose_state(item);
    return html_format(html, "<span class=\"tag %s\">%s</span>", choose_tone(state),
                       html_say(html, state));
}

static void put_title(struct lending_place *place, const struct lending_item *item)
{
    struct html *html = &place->html;
    struct code code = {.kind = CODE_THING};
    char shown[CODE_SHOWN_SIZE] = "";
    const char *line =
        item->lendable != nullptr ? text_in(item->lendable->article.line, html->lang) : "";
    if (item->code[0] != '\0' && str_copy(code.body, sizeof code.body, item->code)) {
        code_show(&code, shown);
    }
    html_write(html,
               "<div class=\"line\">%s<div class=\"grow\"><h2>%s %s</h2>"
               "<p class=\"small\">%s%s%s</p></div></div>\n",
               markup_icon_as(html,
                              item->lendable != nullptr ? item->lendable->article.icon : "box",
                              "i picture"),
               lending_name(place, item->group, item->code), describe_state(place, item), shown,
               shown[0] != '\0' && line[0] != '\0' ? " · " : "", line);
}

static void put_loan(struct lending_place *place, const struct loan_row *loan)
{
    struct html *html = &place->html;
    const struct station *lender = catalogue_find_station(place->catalogue, loan->station);
    html_write(html, "<dl class=\"facts across\">");
    if (loan->code[0] == '\0' && lender == place->station) {
        html_fact(html, html_say(html, MSG_LOAN_DESK_TAB_OUT), text_number(html->arena, loan->n));
    } else if (lender == place->station) {
        html_fact_markup(html, html_say(html, MSG_LOAN_DESK_WHO),
                         lending_describe_borrower(place, loan));
    } else if (lender != nullptr) {
        html_fact(html, html_say(html, MSG_LOAN_DESK_LENDER), text_in(lender->name, html->lang));
    }
    html_fact_markup(html, html_say(html, MSG_LOAN_DESK_SINCE), markup_time(html, loan->lent_at));
    html_fact_markup(html, html_say(html, MSG_LOAN_DESK_DUE), lending_describe_due(place, loan));
    html_write(html, "</dl>\n");
}

static void put_condition(struct lending_place *place, const struct lending_item *item)
{
    struct html *html = &place->html;
    const struct away_item *where = &item->where;
    struct web_button button = {
        html_say(html, item->is_broken ? MSG_LOAN_DESK_MEND : MSG_LOAN_DESK_BREAK),
        .classes = item->is_broken ? "primary" : "plain little end", .name = "move",
        .value = item->is_broken ? "back" : "broken"};
    if (item->lies_elsewhere) {
        html_write(
            html, "<p>%s</p>",
            html_say(html, MSG_SHELF_LINE_AWAY, lending_name_station(place, where->lies_at)));
        button = (struct web_button){html_say(html, MSG_LOAN_DESK_ARRIVED), .classes = "primary",
                                     .name = "move", .value = item->is_broken ? "broken" : "back"};
    } else if (!str_equal(where->home, where->lies_at)) {
        html_write(
            html, "<p>%s</p>",
            html_say(html, MSG_SHELF_LINE_FOREIGN, lending_name_station(place, where->home)));
    }
    if (!item->lies_elsewhere && !item->is_broken) {
        html_write(html, "<p class=\"small\">%s</p>", html_say(html, MSG_LOAN_DESK_UNHEARD));
    }
    /* The button 修好了 (repaired) is at the left, unlike 坏了 (broken), which is at the right. */
    begin_item_form(place, item, "line");
    html_button(html, button);
    html_write(html, "</form>\n");
}

void lending_put_item(struct lending_place *place, const struct lending_item *item,
                      const struct lending_typed *typed)
{
    struct html *html = &place->html;
    const struct lendable *lendable = item->lendable;
    bool has_code = item->code[0] != '\0', is_out = item->loan.op != 0;
    html_write(html, "<div class=\"body stack close\" id=\"item\">");
    put_title(place, item);
    if (lendable != nullptr && !has_code && lendable->lent == LENT_SCANNED) {
        put_numbers(place, &lendable->article);
    } else if (lendable != nullptr &&
               (!has_code || (!is_out && !item->is_broken && !item->lies_elsewhere))) {
        put_lending(place, item, typed);
    }
    if (is_out) {
        put_loan(place, &item->loan);
        lending_put_moves(place, &item->loan, true);
    } else if (has_code) {
        put_condition(place, item);
    }
    html_write(html, "</div>\n");
}
