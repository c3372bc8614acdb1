/* 领物资: what is handed out these days, one of it, and, only where there is a quota, for whom. */
#include <string.h>

#include "base/str.h"
#include "base/wipe.h"
#include "core/i18n/msg/lending.h"
#include "features/lending/content.h"
#include "kiosk/app/card.h"
#include "kiosk/app/scan.h"
#include "kiosk/layout/described.h"
#include "kiosk/screens/lending/lending.h"
#include "service/describe/hand_out.h"

static bool is_offered(const struct app *app, const struct supply *supply)
{
    const struct describer by = described_by(&(struct canvas){.app = app});
    return describe_is_handed_out(&by, supply);
}

bool supplies_are_offered_besides(const struct app *app, const struct supply *taken)
{
    for (size_t i = 0; i < catalogue_len(app->setup.catalogue, CONTENT_SUPPLY); i++) {
        const struct supply *supply = &catalogue_supplies(app->setup.catalogue)[i];
        if (supply != taken && is_offered(app, supply)) {
            return true;
        }
    }
    return false;
}

const char *supply_quota(const struct canvas *canvas, const struct supply *supply)
{
    const struct describer by = described_by(canvas);
    return describe_quota(&by, supply);
}

static struct description describe(const struct canvas *canvas, const struct supply *supply)
{
    const struct describer by = described_by(canvas);
    const struct lending *lending = &canvas->app->model.lending;
    const struct hand_out_stock stock = {thing_stock(canvas->app, &supply->article)->left,
                                         lending->elsewhere, lending->elsewhere_n};
    return describe_hand_out(&by, supply, &stock);
}

static bool is_in_stock(const struct app *app, const struct supply *supply)
{
    return thing_stock(app, &supply->article)->left >= supply->terms.each;
}

/* ---- the list ---- */

static void body_list(const struct canvas *canvas, struct column *column)
{
    const struct catalogue *catalogue = canvas->app->setup.catalogue;
    struct row *rows =
        arena_array(canvas->arena, catalogue_len(catalogue, CONTENT_SUPPLY), sizeof *rows);
    size_t n = 0;
    for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_SUPPLY); i++) {
        const struct supply *supply = &catalogue_supplies(catalogue)[i];
        if (is_offered(canvas->app, supply)) {
            const struct describer by = described_by(canvas);
            const struct description_line entry = describe_hand_out_entry(
                &by, supply, thing_stock(canvas->app, &supply->article)->left);
            rows[n++] = described_make_row(canvas, &entry);
        }
    }
    column_title(column, T(canvas, MSG_SUPPLY_TITLE), T(canvas, MSG_SUPPLY_LINE));
    column_content(column);
    if (n > 0) {
        column_rows(column, rows, n);
    } else {
        column_banner(column,
                      &(struct banner){TONE_BLUE, "info", T(canvas, MSG_SUPPLY_NOTHING), NULL});
    }
}

static void view_list(const struct app *app, struct canvas *canvas)
{
    (void)app;
    struct box rest = chrome_begin(canvas);
    chrome_bottom(canvas, &rest, NULL, 0);
    chrome_column(canvas, rest, "list.supplies", T(canvas, MSG_SUPPLY_TITLE), body_list);
}

const struct screen screen_supplies = {
    .name = "supplies", .takes_card = true, .load = lending_load, .view = view_list};

/* ---- one of them; arg: 1, the card is a relative's ---- */

static const struct supply *supply_of(const struct app *app)
{
    return catalogue_find_supply(app->setup.catalogue, app_location(app)->ref);
}

static void load(struct app *app)
{
    const struct supply *supply = supply_of(app);
    wipe_memory(app->visit.rider.phone, sizeof app->visit.rider.phone);
    lending_load(app);
    if (supply && !is_in_stock(app, supply)) {
        lending_load_elsewhere(app, &supply->article, supply->terms.each);
    }
}

/* One that nobody has heard of would be a share more for who has had theirs. */
static bool knows_card(const struct app *app)
{
    return app->visit.rider.standing == CARD_IN_FORCE;
}

static void put_who(const struct canvas *canvas, struct column *column)
{
    bool has_card = knows_card(canvas->app);
    /* Signed goods wait at the desk for whoever says their number. */
    const char *caution =
        supply_of(canvas->app)->is_signed ? nullptr : T(canvas, MSG_SUPPLY_IS_TAKEN_NOW);
    struct row other = {.tap = {.id = "supply.other", .action = {.kind = ACT_NEXT}},
                        .icon = "users",
                        .title = T(canvas, MSG_SUPPLY_FOR_OTHER),
                        .line = T(canvas, MSG_SUPPLY_FOR_OTHER_LINE),
                        .end = ROW_CHEVRON};
    column_rows(column, &other, 1);
    column_banner(column, &(struct banner){
                              has_card ? TONE_GOOD : TONE_BLUE, has_card ? "check" : "scan",
                              T(canvas, has_card ? MSG_SUPPLY_BY_CARD : MSG_SUPPLY_WHO), caution});
}

void supply_put_empty_desk(const struct canvas *canvas, struct column *column,
                           const struct supply *supply)
{
    const struct describer by = described_by(canvas);
    struct description desk = {};
    describe_empty_desk(&by, supply, &desk);
    described_put(column, &desk, ROLES_ALL);
}

static void body(const struct canvas *canvas, struct column *column)
{
    const struct description *hand_out = canvas->subject;
    described_put(column, hand_out, ROLES_ALL);
    if (hand_out->actions_n > 0 && supply_of(canvas->app)->terms.times > 0) {
        put_who(canvas, column);
    }
}

static void view(const struct app *app, struct canvas *canvas)
{
    struct box rest = chrome_begin(canvas);
    const struct supply *supply = supply_of(app);
    if (!supply) {
        chrome_gone(canvas, rest);
        return;
    }
    struct description *hand_out = arena_alloc(canvas->arena, sizeof *hand_out);
    struct button take[DESCRIPTION_ACTIONS_MAX] = {};
    *hand_out = describe(canvas, supply);
    canvas->subject = hand_out;
    size_t n = described_make_buttons(hand_out, take);
    take->tap.action.kind = ACT_SUBMIT;
    take->tap.state = app->visit.submission.state == SUBMISSION_SENT ? TAP_BUSY : TAP_NORMAL;
    take->tap.is_submit = true;
    const struct page_hero hero = described_make_hero(hand_out);
    chrome_hero(canvas, &rest, &hero);
    chrome_column_submit(canvas, rest, "list.supply", hero.title, body, take, n);
}

/* Of a phone number only the key is kept, and that, like a card's, until the period is over. */
static int32_t count_days_kept(const struct app *app, const struct supply *supply)
{
    day_number today = day_of_instant(app->setup.now);
    return (int32_t)(supply_period(&supply->terms, supply->terms.per, today).last - today + 1);
}

static void send(struct app *app, const struct supply *supply, bool is_for_other,
                 struct effects *effects)
{
    struct intent intent = {.kind = OP_HAND_OUT,
                            .hand_out = {.n = supply->terms.each,
                                         .is_for_other = is_for_other,
                                         .has_slip = supply->is_signed}};
    str_copy(intent.hand_out.item, sizeof intent.hand_out.item, supply->article.id);
    str_copy(intent.hand_out.group, sizeof intent.hand_out.group, supply->article.group);
    if (supply->terms.times > 0) {
        intent.person.erase_days = count_days_kept(app, supply);
        str_copy(intent.person.json, sizeof intent.person.json, "{}");
        str_copy(intent.person.phone, sizeof intent.person.phone, app->visit.rider.phone);
    }
    app_send(app, &intent, effects);
    keys_wipe(&intent.person, sizeof intent.person);
    wipe_memory(app->visit.rider.phone, sizeof app->visit.rider.phone);
    if (supply->is_signed) { /* they walk off to the desk, and the number stays on the glass */
        card_drop(app);
    }
    if (!app->link.is_refused) {
        app_go_final(app, SCREEN_GIVEN);
    }
}

static bool act(struct app *app, const struct action *action, struct effects *effects)
{
    const struct supply *supply = supply_of(app);
    if (!supply || (action->kind != ACT_SUBMIT && action->kind != ACT_NEXT)) {
        return false;
    }
    if (action->kind == ACT_SUBMIT && (supply->terms.times == 0 || knows_card(app))) {
        send(app, supply, app_location(app)->arg != 0, effects);
    } else {
        app_go(app, SCREEN_SUPPLY_PHONE, supply->article.id);
        app_location_mutable(app)->arg = action->kind == ACT_NEXT;
    }
    return true;
}

const struct screen screen_supply = {
    .name = "supply", .takes_card = true, .load = load, .view = view, .act = act};

/* ---- by a phone number; arg: 1, that of somebody else ---- */

static void view_phone(const struct app *app, struct canvas *canvas)
{
    bool is_for_other = app_location(app)->arg != 0;
    if (!supply_of(app)) {
        chrome_gone(canvas, chrome_begin(canvas));
        return;
    }
    chrome_phone_page(canvas, &(struct phone_page){
                                  is_for_other ? MSG_SUPPLY_THEIR_PHONE : MSG_SUPPLY_PHONE,
                                  is_for_other ? MSG_SUPPLY_FOR_OTHER_LINE : MSG_SUPPLY_PHONE_HINT,
                                  MSG_SUPPLY_GO,
                                  {.subject = CONSENT_HAND_OUT,
                                   .erase_days = count_days_kept(app, supply_of(app))},
                                  NULL});
}

static void key_phone(struct app *app, uint32_t key, struct effects *effects)
{
    if (chrome_phone_key(app, key) && supply_of(app)) {
        send(app, supply_of(app), app_location(app)->arg != 0, effects);
    }
}

const struct screen screen_supply_phone = {.name = "supply_phone",
                                           .is_entering = true,
                                           .digits_max = DRAFT_PHONE_DIGITS,
                                           .view = view_phone,
                                           .act = chrome_phone_act,
                                           .key = key_phone};
