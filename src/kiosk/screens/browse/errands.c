/* The screen 办事指南, a guide to official errands such as replacing an ID card. It lists the
 * topics, or the errands of one topic. The location's `ref` is the id of the chosen topic, and its
 * `arg` is the index of the first row shown. */
#include "core/content/catalogue/errands.h"
#include "core/i18n/msg/errands.h"
#include "kiosk/layout/chrome.h"
#include "kiosk/layout/menu.h"

/* A guide of up to SHORT_GUIDE entries is listed without topics. A long list is shown PART_ROWS
 * rows at a time, because every row is measured again for each frame. */
constexpr int SHORT_GUIDE = 8;
constexpr int PART_ROWS = 24;

struct errand_listing {
    const char *title;
    struct row rows[PART_ROWS + 1];
    size_t n;
};

static struct row make_topic_row(const struct canvas *canvas, const struct errand_topic *topic)
{
    const struct page *lead = topic->lead;
    return (struct row){.tap = {.id = arena_printf(canvas->arena, "topic.%s", lead->id),
                                .action = {ACT_GO, SCREEN_ERRANDS, lead->id}},
                        .icon = lead->icon,
                        .title = canvas_text(canvas, topic->name),
                        .line = errands_summarise(topic, canvas->lang, canvas->arena),
                        .end = ROW_CHEVRON};
}

static struct row make_errand_row(const struct canvas *canvas, const struct page *errand)
{
    return (struct row){.tap = {.id = arena_printf(canvas->arena, "item.%s", errand->id),
                                .action = {ACT_GO, SCREEN_PAGE, errand->id}},
                        .icon = errand->icon,
                        .title = canvas_text(canvas, errand->name),
                        .line = canvas_text(canvas, errand->line),
                        .end = ROW_CHEVRON};
}

static void fill_listing(const struct canvas *canvas, struct errand_listing *listing)
{
    const struct app_setup *setup = &canvas->app->setup;
    const struct location *location = app_location(canvas->app);
    size_t topics_len = 0;
    const struct errand_topic *topics =
        errands_group(setup->catalogue, setup->station, canvas->arena, &topics_len);
    const struct errand_topic *chosen = errands_find_topic(topics, topics_len, location->ref);
    struct errand_topic shown = chosen != nullptr ? *chosen : (struct errand_topic){};
    if (chosen == nullptr) {
        shown.errands = errands_list(setup->catalogue, setup->station, canvas->arena, &shown.n);
    }
    bool shows_topics = chosen == nullptr && topics_len > 1 && shown.n > SHORT_GUIDE;
    size_t all = shows_topics ? topics_len : shown.n;
    size_t at = (size_t)location->arg < all ? (size_t)location->arg : 0;
    size_t end = all - at > PART_ROWS + 1 ? at + PART_ROWS : all;
    listing->title = chosen != nullptr
                         ? canvas_text(canvas, chosen->name)
                         : menu_title(canvas, MENU_ERRANDS, "", T(canvas, MSG_ERRANDS_TITLE));
    for (; at < end; at++) {
        listing->rows[listing->n++] = shows_topics ? make_topic_row(canvas, &topics[at])
                                                   : make_errand_row(canvas, shown.errands[at]);
    }
    if (end < all) {
        listing->rows[listing->n++] = (struct row){
            .tap = {.id = "errands.more", .action = {ACT_CHOOSE, (int64_t)end, nullptr}},
            .icon = "list",
            .title = TF(canvas, MSG_ERRANDS_MORE, TN(canvas, (int64_t)(all - end))),
            .end = ROW_CHEVRON};
    }
}

static void body(const struct canvas *canvas, struct column *column)
{
    const struct errand_listing *listing = canvas->subject;
    column_title_search(column, listing->title);
    column_content(column);
    column_rows(column, listing->rows, listing->n);
}

static void view([[maybe_unused]] const struct app *app, struct canvas *canvas)
{
    struct box rest = chrome_begin(canvas);
    struct errand_listing *listing = arena_alloc(canvas->arena, sizeof *listing);
    fill_listing(canvas, listing);
    if (listing->n == 0) {
        chrome_gone(canvas, rest);
        return;
    }
    canvas->subject = listing;
    chrome_bottom(canvas, &rest, nullptr, 0);
    chrome_column(canvas, rest, "list.errands", listing->title, body);
}

/* Handles the "more" row by showing the next part of the list. The current history entry is changed
 * instead of adding one, because the Back button's history holds only a few entries. */
static bool act(struct app *app, const struct action *action,
                [[maybe_unused]] struct effects *effects)
{
    if (action->kind != ACT_CHOOSE) {
        return false;
    }
    struct location *location = app_location_mutable(app);
    location->arg = (int)action->arg;
    location->page = 0;
    return true;
}

const struct screen screen_errands = {.name = "errands", .view = view, .act = act};
