/* The offer to save what was just typed on a new card, or on the one in use. */
#include "kiosk/layout/answers.h"
#include "kiosk/layout/chrome.h"
#include "kiosk/screens/riders/riders.h"

enum { YEAR_DAYS = 365, TERMS = 3 };

static bool is_new(const struct app *app)
{
    return (app->visit.offer.parts & CARD_PHONE) != 0;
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
    return (struct button){.tap = {.id = "card.save",
                                   .action = {.kind = ACT_CARD_SAVE},
                                   .state = is_busy ? TAP_BUSY : TAP_NORMAL},
                           .label = T(canvas, is_new(canvas->app) ? MSG_CARD_GO : MSG_CARD_ADD),
                           .icon = is_new(canvas->app) ? "print" : "plus"};
}

static const char *word_line(const struct canvas *canvas)
{
    return is_new(canvas->app) ? T(canvas, MSG_CARD_FREE)
                               : TF(canvas, MSG_CARD_ADD_LINE,
                                    card_part_words(canvas, canvas->app->visit.offer.parts));
}

/* Only a visitor who wants a card has to read its terms, on the next screen. */
void card_put_offer(const struct canvas *canvas, struct column *column)
{
    struct row row = {.tap = {.id = "card.offer", .action = {ACT_GO, SCREEN_CARD_OFFER, ""}},
                      .icon = "scan",
                      .title = T(canvas, MSG_CARD_OFFER),
                      .line = word_line(canvas),
                      .end = ROW_CHEVRON};
    column_rows(column, &row, 1);
}

static void body(const struct canvas *canvas, struct column *column)
{
    const char *terms[TERMS];
    word_terms(canvas, terms);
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
    if (app->style.orientation == PORTRAIT && !chrome_is_low(canvas)) {
        chrome_bottom(canvas, &rest, &save, 1);
        chrome_outcome(canvas, rest, &hero, "list.card", body);
    } else { /* The terms may need a second page. */
        chrome_hero(canvas, &rest, &hero);
        chrome_column_submit(canvas, rest, "list.card", hero.title, body, &save, 1);
    }
}

/* The card that was to get the details may be dropped meanwhile. */
static void follow(struct app *app, struct effects *effects)
{
    (void)effects;
    if (app->visit.offer.parts == 0) {
        app_back(app);
    }
}

const struct screen screen_card_offer = {
    .name = "card_offer", .is_entering = true, .view = view, .follow = follow};
