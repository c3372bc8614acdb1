/* Generates the demo history of the delivery riders' rest stop: their cards and check-ins, loans,
 * and supplies. */
#include <ctype.h>
#include <stdio.h>

#include "base/str.h"
#include "core/crypto/card.h"
#include "features/lending/content.h"
#include "features/riders/rules.h"
#include "system/demo/history/history.h"

constexpr int FIRST_RIDERS = 40;
constexpr int CARD_KEPT_DAYS = 365;
constexpr int HANDOUT_ITEMS = 4;

/* The first riders, whose cards the demo's user gets to scan. The history uses neither these cards
 * nor the first item of each kind, so that the user can check in, borrow and take supplies at
 * once. */
static const struct text handout_riders[] = {{"小张", "Zhang"}, {"小赵", "Zhao"}};

static void issue_card(struct history *history, [[maybe_unused]] struct event *event)
{
    if (history->riders_n == HISTORY_RIDERS) {
        return;
    }
    char id[CARD_ID_SIZE];
    struct rider *rider = &history->riders[history->riders_n++];
    rider->phone = chance_adult(history).phone;
    card_make(&history->env, &rider->card);
    card_id(&rider->card, id);
    struct act act = {.kind = OP_CARD,
                      .sealed = arena_printf(&history->arena, "{\"phone\":\"%s\"}", rider->phone),
                      .erase_days = CARD_KEPT_DAYS};
    act_format(history, act, "'card':'%s'", id);
}

/* Returns the code on the label of this article's item number `number`, as `yizhanctl thing` prints
 * it. */
static struct code item_code(const struct article *article, int number)
{
    struct code code = {.kind = CODE_THING};
    int len = snprintf(code.body, sizeof code.body, "%s", article->group);
    int width = len + 4 < CODE_BODY_LEAST ? CODE_BODY_LEAST - len : 4;
    snprintf(code.body + len, sizeof code.body - (size_t)len, "%0*d", width, number);
    for (char *at = code.body; *at != '\0'; at++) {
        *at = (char)toupper((unsigned char)*at);
    }
    return code;
}

void riders_hand_out(struct history *history)
{
    const struct catalogue *catalogue = history->catalogue;
    for (size_t i = 0; i < LENGTH(handout_riders); i++) {
        issue_card(history, nullptr);
        handout_add_card(history, text_in(handout_riders[i], history->lang),
                         &history->riders[i].card);
    }
    for (size_t i = 0, n = 0; i < catalogue_len(catalogue, CONTENT_LENDABLE) && n < HANDOUT_ITEMS;
         i++) {
        const struct article *article = &catalogue_lendables(catalogue)[i].article;
        if (history_is_here(article->station) &&
            catalogue_lendables(catalogue)[i].lent == LENT_SCANNED) {
            struct code code = item_code(article, 1);
            handout_add_item(history, article->name, &code);
            n++;
        }
    }
}

static const struct rider *pick_rider(struct history *history)
{
    size_t first = LENGTH(handout_riders);
    return &history->riders[first + chance_index(history, history->riders_n - first)];
}

static void check_in(struct history *history, [[maybe_unused]] struct event *event)
{
    unsigned char who[HASH_SIZE];
    card_presence(&pick_rider(history)->card, who);
    struct act act = {.kind = OP_PRESENT,
                      .sealed = "{}",
                      .contact = who,
                      .erase_days = PRESENCE_DAYS,
                      .may_be_refused = true};
    act_format(history, act, "'what':'rider','grid':'%s'", history->station->check_in.grid);
}

/* ---- loans ---- */

/* Makes a visitor give a borrowed item back. If the item has a label code, event->detail has that
 * as a JSON member for the op's body. */
static void give_back(struct history *history, struct event *event)
{
    const struct lendable *lendable = event->subject;
    ACT_VISITOR(history, OP_RETURN, "'group':'%s'%s", lendable->article.group,
                (const char *)event->detail);
}

static void lend(struct history *history, struct event *event)
{
    const struct lendable *lendable = event->subject;
    const struct article *article = &lendable->article;
    struct act act = {
        .kind = OP_LEND, .erase_days = lendable->contact.erase_days, .may_be_refused = true};
    event->detail = "";
    if (lendable->lent == LENT_SCANNED) {
        struct code code = item_code(article, event->n);
        event->detail = arena_printf(&history->arena, ",'thing':'%s'", code.body);
    }
    if (lendable->contact.phone == PHONE_REQUIRED) {
        act.sealed = act_contact(history, "", chance_adult(history).phone);
    }
    act_new_ticket(history, event->id);
    if (act_format(history, act, "'ticket':'%s','item':'%s','group':'%s'%s", event->id, article->id,
                   article->group, (const char *)event->detail)
            .is_done) {
        instant term = loan_due(&lendable->term, history->now) - history->now;
        history_schedule(
            history, event, give_back,
            chance_at_work(history, history->now + term / 4, history->now + term * 3 / 4));
    }
}

/* Plans today's loans. Items are lent in rotation, slowly enough that each is back before it is
 * lent again. */
static void plan_loans(struct history *history, const struct lendable *lendable, bool is_raining)
{
    day_number today = history_today(history);
    int spare = lendable->article.count - 1,
        every_days = lendable->term.days / (spare > 0 ? spare : 1) + 2;
    struct event event = {.subject = lendable};
    if (lendable->lent == LENT_COUNTED) {
        for (int n = is_raining ? chance_between(history, 0, spare / 5) : 0; n > 0; n--) {
            history_schedule(history, &event, lend, chance_today(history, 9, 19));
        }
    } else if (spare > 0 && today % every_days == 0) {
        event.n = 2 + today / every_days % spare;
        history_schedule(history, &event, lend, chance_today(history, 9, 17));
    }
}

/* ---- supplies ---- */

static void take_supply(struct history *history, struct event *event)
{
    const struct supply *supply = event->subject;
    struct act act = {.kind = OP_HAND_OUT, .erase_days = 30};
    if (supply->terms.times > 0) {
        act.sealed =
            arena_printf(&history->arena, "{\"phone\":\"%s\"}", pick_rider(history)->phone);
    }
    act_format(history, act, "'item':'%s','group':'%s','n':%d", supply->article.id,
               supply->article.group, supply->terms.each);
}

/* Plans today's handouts of a supply, at a rate that uses at most half of the stock over the
 * longest history. */
static void plan_supply(struct history *history, const struct supply *supply)
{
    int per_hundred_days =
        100 * supply->article.count / supply->terms.each / (2 * 31 * (HISTORY_MONTHS + 1));
    if (!supply_is_in_season(&supply->terms, history_today(history))) {
        return;
    }
    for (int n = chance_count(history, per_hundred_days); n > 0; n--) {
        history_schedule(history, &(struct event){.subject = supply}, take_supply,
                         chance_today(history, 9, 17));
    }
}

void riders_plan_day(struct history *history)
{
    const struct catalogue *catalogue = history->catalogue;
    while (history->riders_n < FIRST_RIDERS) {
        issue_card(history, nullptr);
    }
    if (chance_percent(history, 35)) {
        history_schedule(history, nullptr, issue_card, chance_today(history, 10, 21));
    }
    int check_ins = history->station->check_in.hours > 0 ? chance_trend(history, 1000, 2400) : 0;
    if (days_contain(catalogue->calendar.holidays, catalogue->calendar.holidays_len,
                     history_today(history))) {
        check_ins /= 2;
    }
    for (int n = chance_count(history, check_ins); n > 0; n--) {
        /* Riders rest between the lunch and the dinner rush. */
        history_schedule(history, nullptr, check_in,
                         chance_percent(history, 50) ? chance_today(history, 14, 17)
                                                     : chance_today(history, 6, 24));
    }
    bool is_raining = chance_percent(history, 25);
    for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_LENDABLE); i++) {
        if (history_is_here(catalogue_lendables(catalogue)[i].article.station)) {
            plan_loans(history, &catalogue_lendables(catalogue)[i], is_raining);
        }
    }
    for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_SUPPLY); i++) {
        if (history_is_here(catalogue_supplies(catalogue)[i].article.station)) {
            plan_supply(history, &catalogue_supplies(catalogue)[i]);
        }
    }
}
