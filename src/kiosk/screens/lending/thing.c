/* One thing to borrow: how many are here, until when it may be kept, and what can be said of it.
 * Taking an umbrella is one touch; what has a code of its own is scanned first. */
#include "kiosk/layout/written.h"
#include "kiosk/screens/lending/lending.h"

#include "base/str.h"
#include "core/i18n/msg/kiosk.h"
#include "core/i18n/msg/lending.h"
#include "core/i18n/msg/visits.h"
#include "features/contacts/contact.h"
#include "features/lending/content.h"
#include "features/lending/due.h"
#include "kiosk/app/card.h"

bool thing_shown(const struct canvas *canvas, struct thing *out)
{
    const struct app *app = canvas->app;
    const struct location *location = app_location(app);
    const struct lendable *lendable = catalogue_find_lendable(app->setup.catalogue, location->ref);
    const struct stock_row *other = &app->model.lending.other;
    *out = (struct thing){.lendable = lendable, .code = location->filter};
    if (lendable) {
        out->group = lendable->article.group;
        out->icon = lendable->article.icon;
        out->name = canvas_text(canvas, lendable->article.name);
        return true;
    }
    out->group = other->group;
    out->icon = "swap";
    out->name = canvas_text(canvas, (struct text){other->zh, other->en});
    return other->group[0] != '\0';
}

static void load(struct app *app)
{
    struct lending *lending = &app->model.lending;
    struct store *store = app->setup.store;
    const struct location *location = app_location(app);
    const struct lendable *lendable = catalogue_find_lendable(app->setup.catalogue, location->ref);
    lending_load(app);
    if (!store) {
        return;
    }
    app->model.outsiders = outsiders_read(store, app->setup.station, &app->model.arena);
    if (str_starts(location->ref, RETURNABLE_REF)) {
        for (size_t i = 0; i < lending->returnable_n; i++) {
            if (str_equal(lending->returnable[i].group,
                          location->ref + sizeof RETURNABLE_REF - 1)) {
                lending->other = lending->returnable[i];
            }
        }
    } else if (!lendable) {
        (void)stock_find(store, location->filter, &lending->other);
    } else if (thing_stock(app, &lendable->article)->left <= 0) {
        lending_load_elsewhere(app, &lendable->article, 1);
    }
    lending->has_unlabelled = lendable && loan_item_has_unlabelled(store, lendable->article.group);
    if (location->filter[0] != '\0') {
        lending->scanned = loan_item_read(
            store, lendable ? lendable->article.group : lending->other.group, location->filter);
    }
}

/* ---- what there is ---- */

static void put_facts(const struct canvas *canvas, struct column *column,
                      const struct lendable *lendable)
{
    const struct app *app = canvas->app;
    const char *until =
        app->setup.has_lost_time
            ? thing_term(canvas, lendable)
            : TF(canvas, MSG_LEND_IF_NOW,
                 thing_due(canvas, loan_find_due(app->setup.catalogue, app->setup.station,
                                                 &lendable->term, app->setup.now)));
    const struct fact facts[] = {
        {.icon = "pin",
         .label = T(canvas, MSG_LEND_WHERE),
         .value = canvas_text(canvas, lendable->article.line)},
        {.icon = "clock", .label = T(canvas, MSG_LEND_UNTIL), .value = until},
        {.icon = "home",
         .label = T(canvas, MSG_LEND_BACK_TO),
         .value = T(canvas,
                    app->model.lending.has_other_station ? MSG_LEND_ANYWHERE : MSG_LEND_ONLY_HERE)},
    };
    size_t first = app_location(app)->filter[0] != '\0' ? 1 : 0; /* they have it in their hand */
    column_facts(column, FACTS_BESIDE, facts + first, sizeof facts / sizeof facts[0] - first);
}

/* ---- what can be said of it ---- */

static struct row say_row(const struct canvas *canvas, const char *how, const char *icon,
                          enum msg title, enum msg line)
{
    bool is_busy = canvas->app->visit.submission.state == SUBMISSION_SENT;
    return (struct row){.tap = {.id = arena_printf(canvas->arena, "thing.%s", how),
                                .action = {ACT_MOVE, OP_RETURN, how},
                                .state = is_busy ? TAP_BUSY : TAP_NORMAL},
                        .icon = icon,
                        .title = T(canvas, title),
                        .line = T(canvas, line),
                        .end = ROW_CHEVRON};
}

/* What counts as lent and is scanned is mostly brought back. */
static bool is_coming_back(const struct app *app, const struct thing *thing)
{
    return !thing->lendable || (thing->code[0] != '\0' && app->model.lending.scanned.is_out);
}

/* Without the hub, the kiosk cannot know whether another kiosk has lent the item meanwhile. The
 * visitor then chooses between two equal rows, and there is no large button. */
static bool is_unsure(const struct app *app, const struct thing *thing)
{
    return thing->code[0] != '\0' && !is_coming_back(app, thing) && app->link.state == LINK_OFFLINE;
}

static struct row take_row(const struct canvas *canvas)
{
    struct row row = say_row(canvas, "take", "hand", MSG_LEND_TAKE, MSG_LEND_TAKE_LINE);
    row.tap.action = (struct action){.kind = ACT_SUBMIT};
    return row;
}

static void put_both_ways(const struct canvas *canvas, struct column *column)
{
    struct row *rows = arena_array(canvas->arena, 2, sizeof *rows);
    rows[0] = say_row(canvas, "back", "undo", MSG_LEND_RETURN, MSG_LEND_RETURN_LINE);
    rows[1] = take_row(canvas);
    rows[1].tap.id = "submit";
    rows[1].tap.is_submit = true;
    rows[1].line = T(canvas, MSG_LEND_TAKE_NOW);
    column_section(column, T(canvas, MSG_LEND_WHICH_WAY), NULL);
    column_rows(column, rows, 2);
}

/* An item with a code is borrowed and returned by that code. */
static bool awaits_scan(const struct thing *thing)
{
    return thing->lendable && thing->lendable->lent == LENT_SCANNED && thing->code[0] == '\0';
}

static bool is_by_card(const struct app *app, const struct thing *thing);

static void put_says(const struct canvas *canvas, struct column *column, const struct thing *thing)
{
    struct row *rows = arena_array(canvas->arena, 4, sizeof *rows);
    size_t n = 0;
    bool is_scanned = thing->code[0] != '\0', is_back = is_coming_back(canvas->app, thing);
    bool has_asked = is_unsure(canvas->app, thing);
    bool needs_code = awaits_scan(thing);
    if (needs_code) {
        rows[n++] = (struct row){.icon = "undo",
                                 .title = T(canvas, MSG_LEND_RETURN),
                                 .line = T(canvas, MSG_LEND_SCAN_BACK)};
    } else if (!is_back && !has_asked) {
        rows[n++] = say_row(canvas, "back", "undo", MSG_LEND_RETURN, MSG_LEND_RETURN_LINE);
    } else if (is_back && thing->lendable) {
        rows[n++] = take_row(canvas);
    }
    if (needs_code && canvas->app->model.lending.has_unlabelled) {
        rows[n++] = say_row(canvas, "back", "undo", MSG_LOAN_OWN_UNLABELLED, MSG_LEND_RETURN_LINE);
    } else if (is_by_card(canvas->app, thing) && !contact_is_asked(&thing->lendable->contact)) {
        rows[n] = take_row(canvas);
        rows[n++].line = T(canvas, MSG_LOAN_OWN_WITHOUT_PHONE);
    }
    if (!needs_code) {
        rows[n++] = say_row(canvas, "broken", "wrench", MSG_LEND_BROKEN, MSG_LEND_BROKEN_LINE);
    }
    if (!is_scanned) {
        rows[n++] = say_row(canvas, "lost", "search", MSG_LEND_LOST, MSG_LEND_LOST_LINE);
    }
    if (column_left(column) > 0) {
        column_break(column); /* they stand together */
    }
    column_section(column, T(canvas, is_back || has_asked ? MSG_LEND_ELSE : MSG_LEND_OR), NULL);
    column_rows(column, rows, n);
}

/* Whether the main button borrows with the details of a scanned card, and so gives the consent. */
static bool is_by_card(const struct app *app, const struct thing *thing)
{
    const struct contact_policy *policy = thing->lendable ? &thing->lendable->contact : NULL;
    int parts = card_is_in_use(app) ? app->visit.rider.parts : 0;
    return policy != NULL && parts != 0 &&
           (contact_is_asked(policy)
                ? policy->phone != PHONE_NONE
                : thing->code[0] != '\0' && !clerk_is_in(&app->visit.staff.clerk)) &&
           (!contact_needs_name(policy, false) || (parts & CARD_FULL_NAME) != 0) &&
           !is_coming_back(app, thing) && !is_unsure(app, thing);
}

static void put_phone(const struct canvas *canvas, struct column *column, const struct thing *thing)
{
    const struct contact_policy *policy = &thing->lendable->contact;
    if (is_by_card(canvas->app, thing)) {
        struct consent_facts facts = consent_describe_loan(&canvas->app->model.outsiders, policy);
        column_banner(
            column, &(struct banner){TONE_BLUE, "shield", T(canvas, MSG_LEND_PHONE_OF_CARD),
                                     consent_word_paragraph(&facts, canvas->lang, canvas->arena)});
        column_note_matter(column);
    } else if (contact_is_asked(policy) && thing->code[0] != '\0') {
        enum msg words = policy->phone == PHONE_OPTIONAL ? MSG_LEND_PHONE_OPTIONAL : MSG_LEND_PHONE;
        column_banner(column, &(struct banner){TONE_BLUE, "phone", T(canvas, words), NULL});
    }
}

/* A tile may lead straight to the most wanted item, so the page offers what else is lent here. */
static void put_others(const struct canvas *canvas, struct column *column,
                       const struct lendable *shown)
{
    enum { NAMED_OTHERS = 2 };
    const struct catalogue *catalogue = canvas->app->setup.catalogue;
    struct chip *chips = arena_array(canvas->arena, NAMED_OTHERS + 1, sizeof *chips);
    size_t n = 0;
    for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_LENDABLE) && n <= NAMED_OTHERS; i++) {
        const struct article *other = &catalogue_lendables(catalogue)[i].article;
        if (other == &shown->article ||
            !catalogue_is_for(other->station, canvas->app->setup.station)) {
            continue;
        }
        chips[n] =
            n < NAMED_OTHERS
                ? (struct chip){.tap = {.id = arena_printf(canvas->arena, "item.%s", other->id),
                                        .action = {ACT_GO, SCREEN_THING, other->id}},
                                .label = canvas_text(canvas, other->name),
                                .icon = other->icon}
                : (struct chip){
                      .tap = {.id = "thing.others", .action = {ACT_GO, SCREEN_LENDING, ""}},
                      .label = T(canvas, MSG_NAV_OTHERS)};
        n++;
    }
    if (n <= NAMED_OTHERS && canvas->app->model.lending.returnable_n > 0) {
        chips[n++] =
            (struct chip){.tap = {.id = "thing.others", .action = {ACT_GO, SCREEN_LENDING, ""}},
                          .label = T(canvas, MSG_LEND_RETURN_OTHER)};
    }
    if (n > 0) {
        column_chips(column, chips, n);
    }
}

static bool is_from_tile(const struct app *app)
{
    const struct trail *trail = &app->visit.trail;
    return trail->n >= 2 && trail->locations[trail->n - 2].screen == SCREEN_HOME;
}

static void body(const struct canvas *canvas, struct column *column)
{
    const struct lending *lending = &canvas->app->model.lending;
    struct thing thing;
    if (!thing_shown(canvas, &thing)) {
        return;
    }
    bool is_scanned = thing.code[0] != '\0';
    if (!is_scanned && thing.lendable && is_from_tile(canvas->app)) {
        put_others(canvas, column, thing.lendable);
    }
    if (is_scanned && thing.lendable && lending->scanned.is_broken) {
        column_banner(
            column, &(struct banner){TONE_YELLOW, "wrench", T(canvas, MSG_LEND_WAS_BROKEN), NULL});
    }
    if (is_unsure(canvas->app, &thing)) {
        put_both_ways(canvas, column);
    }
    if (lending->scanned.is_out) {
        column_banner(column, &(struct banner){TONE_BLUE, "clock",
                                               TF(canvas, MSG_LEND_IS_OUT,
                                                  thing_due(canvas, lending->scanned.due_at)),
                                               NULL});
    }
    if (thing.lendable && !is_scanned &&
        thing_stock(canvas->app, &thing.lendable->article)->left <= 0) {
        thing_put_none(canvas, column, &thing.lendable->article);
    } else if (thing.lendable && !lending->scanned.is_out) {
        if (awaits_scan(&thing)) {
            column_banner(column, &(struct banner){TONE_GOOD, "scan", T(canvas, MSG_LEND_SCAN),
                                                   written_can_call(canvas->app)
                                                       ? T(canvas, MSG_LEND_SCAN_LINE)
                                                       : NULL});
        }
        put_facts(canvas, column, thing.lendable);
        put_phone(canvas, column, &thing);
    } else if (!thing.lendable) {
        column_banner(column,
                      &(struct banner){TONE_BLUE, "info", T(canvas, MSG_LEND_FOREIGN), NULL});
    }
    put_says(canvas, column, &thing);
}

/* What is in somebody's hand can be taken, whatever the numbers say. */
static bool can_take(const struct app *app, const struct thing *thing)
{
    return thing->lendable &&
           (thing->code[0] != '\0' || (thing->lendable->lent == LENT_COUNTED &&
                                       thing_stock(app, &thing->lendable->article)->left > 0));
}

static const char *line_of(const struct canvas *canvas, const struct thing *thing)
{
    int32_t left = thing->lendable ? thing_stock(canvas->app, &thing->lendable->article)->left : 0;
    return !thing->lendable || thing->code[0] != '\0' ? thing->code
           : left > 0
               ? TF(canvas, MSG_LEND_LEFT, thing_amount(canvas, &thing->lendable->article, left))
               : T(canvas, MSG_LEND_NONE);
}

static void view(const struct app *app, struct canvas *canvas)
{
    struct box rest = chrome_begin(canvas);
    struct thing thing;
    if (!thing_shown(canvas, &thing)) {
        chrome_gone(canvas, rest);
        return;
    }
    bool is_back = is_coming_back(app, &thing);
    bool is_counted = thing.code[0] == '\0' && thing.lendable;
    struct button go = {
        .tap = {.id = is_back ? "thing.back" : "submit",
                .action = is_back ? (struct action){ACT_MOVE, OP_RETURN, "back"}
                                  : (struct action){ACT_SUBMIT, is_by_card(app, &thing), NULL},
                .state = app->visit.submission.state == SUBMISSION_SENT ? TAP_BUSY : TAP_NORMAL,
                .is_submit = true},
        .label = is_back                   ? T(canvas, MSG_LEND_RETURN)
                 : is_by_card(app, &thing) ? T(canvas, MSG_LEND_AGREE_TAKE)
                 : is_counted              ? TF(canvas, MSG_LEND_TAKE_ONE,
                                                thing_amount(canvas, &thing.lendable->article, 1))
                                           : T(canvas, MSG_LEND_TAKE),
        .icon = is_back ? "undo" : "hand",
        .kind = BUTTON_FILLED,
    };
    bool can_call = awaits_scan(&thing) && written_can_call(app) &&
                    thing_stock(app, &thing.lendable->article)->left > 0;
    if (can_call) {
        go = (struct button){.tap = {.id = "thing.call", .action = {.kind = ACT_CALL}},
                             .label = T(canvas, MSG_LEND_CALL),
                             .icon = "bell",
                             .kind = BUTTON_FILLED};
    }
    chrome_hero(canvas, &rest,
                &(struct page_hero){
                    .title = thing.name, .line = line_of(canvas, &thing), .icon = thing.icon});
    chrome_column_submit(
        canvas, rest, "list.thing", thing.name, body, &go,
        can_call || is_back || (can_take(app, &thing) && !is_unsure(app, &thing)) ? 1 : 0);
}

static bool act(struct app *app, const struct action *action, struct effects *effects)
{
    struct arena arena = {0};
    struct canvas canvas = {.app = app, .arena = &arena, .lang = app->visit.lang};
    struct thing thing;
    bool is_ours = action->kind == ACT_SUBMIT || action->kind == ACT_MOVE;
    /* While one is on its way nothing may change under it. */
    bool is_free = app->visit.submission.state != SUBMISSION_SENT;
    if (is_ours && is_free && thing_shown(&canvas, &thing)) {
        if (action->kind == ACT_MOVE) {
            lending_say(app, &thing, action->ref, effects);
        } else if (can_take(app, &thing)) {
            lending_take(app, &thing, action->arg != 0, effects);
        }
    }
    arena_fini(&arena);
    return is_ours;
}

const struct screen screen_thing = {
    .name = "thing", .takes_card = true, .load = load, .view = view, .act = act};
