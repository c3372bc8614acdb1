/* Offers to save the details that were just typed on a new card, or on the card in use. The
 * location's arg is CARD_DOOR once the visitor has said whether the address is their own. */
#include "base/wipe.h"
#include "core/i18n/msg/riders.h"
#include "kiosk/app/card.h"
#include "kiosk/layout/answers.h"
#include "kiosk/layout/chrome.h"
#include "kiosk/screens/riders/riders.h"

constexpr int YEAR_DAYS = 365;
constexpr int TERMS = 3;
enum { EDIT_DOOR, EDIT_EARLIER };

static bool is_new(const struct app *app)
{
    return (app->visit.offer.parts & CARD_PHONE) != 0;
}

static bool has_door(const struct app *app)
{
    return (app->visit.offer.parts & CARD_DOOR) != 0;
}

static void word_terms(const struct canvas *canvas, const char *out[TERMS])
{
    out[0] = TF(canvas, MSG_CARD_KEEPS, card_part_words(canvas, canvas->app->visit.offer.parts),
                TN(canvas, CARD_DAYS / YEAR_DAYS));
    out[1] = T(canvas, MSG_CARD_READERS);
    out[2] = T(canvas, MSG_CARD_FINDER);
}

static struct button save_button(const struct canvas *canvas)
{
    bool is_busy = canvas->app->visit.submission.state == SUBMISSION_SENT;
    enum msg label = is_new(canvas->app) ? MSG_CARD_GO : MSG_CARD_ADD;
    return (struct button){.tap = {.id = "card.save",
                                   .action = {.kind = ACT_CARD_SAVE},
                                   .state = is_busy ? TAP_BUSY : TAP_NORMAL},
                           .label = T(canvas, label),
                           .icon = is_new(canvas->app) ? "print" : "plus"};
}

static const char *word_line(const struct canvas *canvas)
{
    return is_new(canvas->app) ? T(canvas, MSG_CARD_FREE)
                               : TF(canvas, MSG_CARD_ADD_LINE,
                                    card_part_words(canvas, canvas->app->visit.offer.parts));
}

/* Adds the row that offers a card. The card's terms are on the next screen, so only a visitor who
 * wants one has to read them. */
void card_put_offer(const struct canvas *canvas, struct column *column)
{
    struct row row = {.tap = {.id = "card.offer", .action = {ACT_GO, SCREEN_CARD_OFFER, ""}},
                      .icon = "scan",
                      .title = T(canvas, MSG_CARD_OFFER),
                      .line = word_line(canvas),
                      .end = ROW_CHEVRON};
    column_rows(column, &row, 1);
}

/* Lists the contact details that the card would save. They are only those that the visitor typed
 * during this visit. */
static void put_details(const struct canvas *canvas, struct column *column)
{
    static const int all[] = {CARD_SURNAME, CARD_FULL_NAME, CARD_PHONE, CARD_DOOR, CARD_CHILDREN};
    const struct card_details *offer = &canvas->app->visit.offer;
    struct button change = {
        .tap = {.id = "card.door.other", .action = {ACT_EDIT, EDIT_DOOR, nullptr}},
        .label = T(canvas, MSG_CARD_DOOR_OTHER),
        .size = BUTTON_INLINE};
    struct fact facts[sizeof all / sizeof all[0] + 1];
    size_t n = 0;
    for (size_t i = 0; i < sizeof all / sizeof all[0]; i++) {
        if ((offer->parts & all[i]) != 0) {
            const char *value = card_details_say(offer, all[i], canvas->arena);
            facts[n++] = (struct fact){
                .label = TF(canvas, MSG_CARD_DETAIL, card_part_words(canvas, all[i])),
                .value = all[i] == CARD_PHONE ? phone_masked(canvas->arena, value) : value,
                .button = all[i] == CARD_DOOR ? &change : nullptr,
                .secrecy = SECRECY_VALUE};
        }
    }
    struct button leave = {
        .tap = {.id = "card.earlier.no", .action = {ACT_EDIT, EDIT_EARLIER, nullptr}},
        .label = T(canvas, MSG_CARD_EARLIER_NO),
        .size = BUTTON_INLINE};
    int64_t earlier = card_count_earlier(canvas->app, offer->person.phone);
    if (earlier > 0) {
        facts[n++] = (struct fact){.label = T(canvas, MSG_CARD_EARLIER),
                                   .value = TF(canvas, MSG_CARD_EARLIER_N, TN(canvas, earlier)),
                                   .button = &leave};
    }
    column_facts(column, FACTS_STACKED, facts, n);
}

/* Asks whether the typed address is the visitor's own. This comes before the consent to save it on
 * a card, because the request may have been for a neighbour. */
static void body_door(const struct canvas *canvas, struct column *column)
{
    const struct fact door = {
        .icon = "pin",
        .label = TF(canvas, MSG_CARD_DETAIL, card_part_words(canvas, CARD_DOOR)),
        .value = card_details_say(&canvas->app->visit.offer, CARD_DOOR, canvas->arena),
        .secrecy = SECRECY_VALUE};
    const struct choice answers[] = {
        {.tap = {.id = "card.door.mine", .action = {.kind = ACT_CHOOSE}},
         .kind = CHOICE_RADIO,
         .label = T(canvas, MSG_CARD_DOOR_MINE)},
        {.tap = {.id = "card.door.other", .action = {ACT_EDIT, EDIT_DOOR, nullptr}},
         .kind = CHOICE_RADIO,
         .label = T(canvas, MSG_CARD_DOOR_OTHER)}};
    column_title(column, T(canvas, MSG_CARD_DOOR_ASK), T(canvas, MSG_CARD_DOOR_WHY));
    column_facts(column, FACTS_STACKED, &door, 1);
    column_space(column);
    column_choices(column, answers, sizeof answers / sizeof answers[0], 1);
}

static void body(const struct canvas *canvas, struct column *column)
{
    const char *terms[TERMS];
    word_terms(canvas, terms);
    put_details(canvas, column);
    column_points(column, &(struct points){.lines = terms, .n = TERMS});
    column_note_matter(column);
}

static void view(const struct app *app, struct canvas *canvas)
{
    struct button save = save_button(canvas);
    struct box rest = chrome_begin(canvas);
    struct page_hero hero = {
        .title = T(canvas, MSG_CARD_OFFER), .line = word_line(canvas), .icon = "scan"};
    save.kind = BUTTON_FILLED;
    save.tap.is_submit = true;
    if (has_door(app) && app_location(app)->arg != CARD_DOOR) {
        chrome_bottom(canvas, &rest, nullptr, 0);
        chrome_column(canvas, rest, "list.card", T(canvas, MSG_CARD_DOOR_ASK), body_door);
        return;
    }
    chrome_hero(canvas, &rest, &hero);
    chrome_column_submit(canvas, rest, "list.card", hero.title, body, &save, 1);
}

static bool act(struct app *app, const struct action *action,
                [[maybe_unused]] struct effects *effects)
{
    if ((action->kind != ACT_EDIT && action->kind != ACT_CHOOSE) ||
        app->visit.submission.state == SUBMISSION_SENT) {
        return false;
    }
    if (action->kind == ACT_EDIT && action->arg == EDIT_EARLIER) {
        wipe_memory(app->visit.memo.errands, sizeof app->visit.memo.errands);
        app->visit.memo.errands_n = 0;
    } else if (action->kind == ACT_EDIT) {
        card_details_drop_door(&app->visit.offer);
    }
    app_location_mutable(app)->arg = CARD_DOOR;
    app_location_mutable(app)->page = 0;
    return true;
}

/* Leaves the screen if there is nothing left to save, as when the card that was to get the details
 * has been dropped. */
static void follow(struct app *app, [[maybe_unused]] struct effects *effects)
{
    if (app->visit.offer.parts == 0) {
        app_back(app);
    }
}

const struct screen screen_card_offer = {
    .name = "card_offer", .is_entering = true, .view = view, .act = act, .follow = follow};
