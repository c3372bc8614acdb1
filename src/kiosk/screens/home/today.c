#include "kiosk/screens/home/today.h"

#include "base/str.h"
#include "core/domain/calendar.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/kiosk.h"
#include "kiosk/app/scan.h"
#include "kiosk/layout/chrome.h"
#include "kiosk/layout/hours.h"
#include "kiosk/screens/home/repeats.h"
#include "kiosk/screens/home/stack.h"
#include "kiosk/screens/home/things_card.h"
#include "kiosk/screens/riders/riders.h"
#include "lib/ui/page_field.h"

/* A station without an event in the coming week looks further ahead. */
constexpr int WEEK_DAYS = 7;
constexpr int FURTHER_DAYS = 28;
/* Of a panel 1080 wide: the two cards side by side, and the first card where they are rows. */
constexpr int CARDS_LEAST_PX = 490;
constexpr int CARDS_MOST_PX = 600;
constexpr int SIDE_CARD_PX = 320;
constexpr int HOURS_CARD_PX = 360;
constexpr int SIDE_CARD_MOST_PX = 500;
constexpr int ROW_SPARE_PX = 110;
constexpr int OVERLAP_PX = 200;
constexpr int GREETING_PX = 164;
constexpr int LINK_END_PX = 48;
/* Of a wide window: the greeting's field at its highest, and the share of the cards at the left. */
constexpr int FIELD_MOST_PX = 300;
constexpr int LEFT_PERMILLE = 315;

static bool is_for_visitor(const struct app *app, const struct session_info *info)
{
    return (info->series->visitors & 1u << app->visit.visitor) != 0;
}

/* The home screen offers one session of each event, and only one that is still to take place. It
 * offers an event for another audience only on its day, and only if the event is not confidential.
 */
static bool is_offered(const struct app *app, const struct agenda *kept,
                       const struct session_info *info)
{
    bool is_open_to_all =
        info->day == day_of_instant(app->setup.now) && !info->series->is_confidential;
    if (info->ends_at <= app->setup.now || info->mark == SESSION_WITHDRAWN ||
        !(is_for_visitor(app, info) || is_open_to_all)) {
        return false;
    }
    for (size_t i = 0; i < kept->n; i++) {
        if (str_equal(kept->items[i].series->id, info->series->id)) {
            return false;
        }
    }
    return true;
}

static struct agenda load_offered(struct app *app, day_number from, int days)
{
    struct agenda_source source = app_agenda_source(app);
    struct agenda_range range = {.of = AGENDA_ACTIVITIES, .from = from, .days = days};
    struct agenda all = agenda_load(&source, &range, &app->model.arena);
    struct agenda kept = {all.items, 0};
    for (size_t i = 0; i < all.n; i++) {
        if (is_offered(app, &kept, &all.items[i])) {
            kept.items[kept.n++] = all.items[i];
        }
    }
    return kept;
}

void today_load(struct app *app)
{
    day_number today = day_of_instant(app->setup.now);
    app->model.agenda = load_offered(app, today, WEEK_DAYS);
    if (app->model.agenda.n == 0) {
        app->model.agenda = load_offered(app, today + WEEK_DAYS, FURTHER_DAYS);
    }
    repeats_load(app);
    if (app->visit.visitor == VISITOR_RIDER) {
        amenities_load(app);
    }
}

bool today_is_down(const struct canvas *canvas)
{
    return chrome_is_low(canvas) && app_location(canvas->app)->page > 0;
}

static enum msg greeting_of(instant now)
{
    int hour = second_of_instant(now) / HOUR_S;
    /* The night belongs to the evening before. */
    if (hour >= 5 && hour < 12) {
        return MSG_HOME_GREETING_MORNING;
    }
    return hour >= 12 && hour < 18 ? MSG_HOME_GREETING_AFTERNOON : MSG_HOME_GREETING_EVENING;
}

static const char *find_greeting(const struct canvas *canvas, const struct menu *menu)
{
    const char *urgent[] = {queue_call_words(canvas), rider_greeting(canvas)};
    for (size_t i = 0; i < sizeof urgent / sizeof urgent[0]; i++) {
        if (urgent[i] != nullptr) {
            return urgent[i];
        }
    }
    return menu != nullptr && !text_is_empty(menu->greeting)
               ? canvas_text(canvas, menu->greeting)
               : T(canvas, greeting_of(canvas->app->setup.now));
}

static int clamp(int value, int least, int most)
{
    value = value < most ? value : most;
    return value > least ? value : least;
}

/* The greeting with the line of hours, and the cards that go with it. */
struct field_plan {
    const struct home_news *news;
    struct page_field field;
    const struct button *hours; /* NULL: a card has them */
    int words_px;
    struct stack stack;
};

/* A visitor who finds nobody at the desk needs the phone number at once. The riders' wide screen is
 * the fullest, so it says that in one line. */
static void show_hours(const struct canvas *canvas, int width_px, struct field_plan *plan,
                       bool is_shown)
{
    const struct home_news *news = plan->news;
    const struct text_block alone = {.utf8 = news->alone.label, .type = TYPE_BODY};
    int room_px = width_px - 2 * canvas->app->style.margin_px - plan->field.indent_px -
                  style_px(&canvas->app->style, LINK_END_PX);
    bool is_one_line = news->when_alone != nullptr && news->alone.tap.id != nullptr &&
                       canvas->app->style.orientation == LANDSCAPE &&
                       canvas->app->visit.visitor == VISITOR_RIDER &&
                       widget_text_width(&canvas->ui, &alone) <= room_px;
    const struct button *hours = is_one_line ? &news->alone : &news->hours;
    plan->hours = is_shown ? hours : nullptr;
    plan->field.line = is_shown && !is_one_line ? news->when_alone : nullptr;
}

static int measure_greeting(const struct canvas *canvas, struct box box,
                            const struct field_plan *plan)
{
    struct ui dry = widget_dry(&canvas->ui);
    return page_field_with_link(&dry, box, &plan->field, plan->hours);
}

/* Plans the greeting at the top of box, with as many cards below it as box holds. */
static void plan_column(const struct canvas *canvas, struct box box, bool is_read,
                        struct field_plan *plan)
{
    const struct style *style = &canvas->app->style;
    show_hours(canvas, box.w, plan, true);
    plan->words_px = measure_greeting(canvas, box, plan);
    struct box cards = {.w = box.w - 2 * style->margin_px, .h = box.h - plan->words_px};
    plan->stack = stack_choose(canvas, plan->news, cards, is_read);
    /* An important notice and a running event stay longer than the hours. */
    const struct stack *stack = &plan->stack;
    bool has_notice = stack->strips_n > 0 && stack->strips[0].title == plan->news->notices[0].title;
    bool is_cut = (plan->news->is_important && !has_notice) ||
                  (plan->news->is_running && stack->least_px == 0);
    /* A long greeting would push the hours against the bottom bar. */
    is_cut = is_cut || plan->words_px > box.h;
    if (plan->stack.lead == STACK_STATION || is_cut) {
        show_hours(canvas, box.w, plan, false);
        plan->words_px = measure_greeting(canvas, box, plan);
    }
    if (is_cut) {
        cards.h = box.h - plan->words_px;
        plan->stack = stack_choose(canvas, plan->news, cards, is_read);
    }
}

/* The greeting and the cards fill a field of their own: above low tiles, or beside crowded ones. */
static void put_column(const struct canvas *canvas, struct box box, struct field_plan *plan)
{
    const struct style *style = &canvas->app->style;
    struct box upper = {box.x, box.y, box.w, box.h - style->gap_px};
    plan_column(canvas, upper, chrome_is_low(canvas), plan);
    plan->field.overlap_px = box.h - plan->words_px - style->line_px;
    if (today_is_down(canvas)) {
        page_field(&canvas->ui, box, &plan->field);
        return;
    }
    box_cut_top(&upper, page_field_with_link(&canvas->ui, box, &plan->field, plan->hours));
    stack_put(canvas, box_inset(upper, style->margin_px, 0), &plan->stack);
}

/* A low card has room for its cover only if it is narrow too, so the card beside it grows. */
static int measure_side(const struct canvas *canvas, struct box both, const struct home_news *news)
{
    constexpr int STEP_PX = 20;
    const struct style *style = &canvas->app->style;
    int usual = news->notices_n > 0 ? SIDE_CARD_PX : HOURS_CARD_PX;
    for (int px = usual; px <= SIDE_CARD_MOST_PX && news->event.title != nullptr; px += STEP_PX) {
        struct box main = both;
        main.w -= style_px(style, px) + style->gap_px;
        if (picture_card_has_picture_above(&canvas->ui, main, &news->event)) {
            return style_px(style, px);
        }
    }
    return style_px(style, usual);
}

/* Draws the event with a notice or the hours beside it. Returns false if they do not fit so. */
static bool put_two_cards(const struct canvas *canvas, struct box *rest, int room_px,
                          struct field_plan plan)
{
    const struct style *style = &canvas->app->style;
    const struct home_news *news = plan.news;
    bool has_event = plan.stack.lead == STACK_EVENT;
    if ((!has_event && plan.stack.lead != STACK_STATION) || news->notices_n > 1) {
        return false;
    }
    show_hours(canvas, rest->w, &plan, has_event && news->notices_n > 0);
    plan.field.least_px = style_px(style, GREETING_PX);
    int words_px = measure_greeting(canvas, *rest, &plan);
    struct box main = box_inset(*rest, style->margin_px, 0);
    main.y += words_px;
    main.h = clamp(room_px - words_px, 0, style_px(style, CARDS_MOST_PX));
    bool has_side = has_event || news->notices_n > 0;
    struct box side = box_cut_right(&main, has_side ? measure_side(canvas, main, news) : 0);
    box_cut_right(&main, has_side ? style->gap_px : 0);
    if (main.h < style_px(style, CARDS_LEAST_PX) ||
        (has_side && !side_card_fits(&canvas->ui, side, &news->side))) {
        return false;
    }
    plan.field.overlap_px = style_px(style, OVERLAP_PX);
    page_field_with_link(&canvas->ui, *rest, &plan.field, plan.hours);
    picture_card_put(&canvas->ui, main, has_event ? &news->event : &news->station);
    if (has_side) {
        side_card_put(&canvas->ui, side, &news->side);
    }
    box_cut_top(rest, words_px + main.h);
    return true;
}

static void put_upright(const struct canvas *canvas, struct box *rest, struct tiles_wish tiles,
                        struct field_plan *plan)
{
    const struct style *style = &canvas->app->style;
    struct box field = *rest;
    field.h = rest->h - tiles.least_px;
    plan_column(canvas, field, false, plan);
    /* Many tiles give up height, so that the first card stays in reach. */
    int reach = chrome_find_reach(canvas) - rest->y;
    int room = clamp(reach, rest->h - tiles.usual_px, field.h);
    if (style->type_scale == SCALE_NORMAL && put_two_cards(canvas, rest, room, *plan)) {
        return;
    }
    struct box cards = box_inset(*rest, style->margin_px, 0);
    const struct stack *stack = &plan->stack;
    int most = stack->good_px + style_px(style, ROW_SPARE_PX);
    if (stack->lead == STACK_THINGS) {
        most = stack->least_px - things_card_least_px(canvas, cards.w) +
               things_card_most_px(canvas, cards.w);
    }
    cards.h = clamp(clamp(room - plan->words_px, stack->good_px, most), stack->least_px,
                    field.h - plan->words_px);
    if (style->type_scale == SCALE_NORMAL && stack->lead == STACK_EVENT) {
        /* The greeting takes what the rows leave above the reach of a hand. */
        int strips =
            stack->least_px - picture_card_least_px(&canvas->ui, cards.w, &plan->news->event);
        plan->words_px = clamp(reach + strips - cards.h, plan->words_px, field.h - cards.h);
        plan->field.least_px = plan->words_px;
    }
    cards.y += plan->words_px;
    /* The colour ends behind the first card. */
    plan->field.overlap_px = clamp(stack->least_px / 3, 0, style_px(style, OVERLAP_PX / 2));
    page_field_with_link(&canvas->ui, *rest, &plan->field, plan->hours);
    box_cut_top(rest, plan->words_px + stack_put(canvas, cards, stack));
}

/* The cards are at the left, and the greeting above the tiles if these leave it the height. */
static void put_wide(const struct canvas *canvas, struct box *rest, struct tiles_wish tiles,
                     struct field_plan *plan)
{
    const struct style *style = &canvas->app->style;
    struct box cards = {rest->x + style->margin_px, rest->y + style->gap_px,
                        rest->w * LEFT_PERMILLE / 1000, rest->h - 2 * style->gap_px};
    struct field_plan above = *plan;
    above.stack = stack_choose(canvas, plan->news, cards, false);
    above.field.indent_px = cards.w + style->margin_px * 3 / 4;
    show_hours(canvas, rest->w, &above, above.stack.lead != STACK_STATION);
    if (measure_greeting(canvas, *rest, &above) > rest->h - tiles.least_px) {
        struct box left = box_cut_left(rest, chrome_hero_box(canvas, *rest).w);
        draw_rect(canvas->ui.list, left, 0, style->accent.head);
        put_column(canvas, left, plan);
        return;
    }
    above.field.least_px = clamp(rest->h - tiles.usual_px, 0, style_px(style, FIELD_MOST_PX));
    box_cut_top(rest, page_field_with_link(&canvas->ui, *rest, &above.field, above.hours));
    box_cut_left(rest, above.field.indent_px);
    stack_put(canvas, cards, &above.stack);
}

void today_view(const struct canvas *canvas, struct box *rest, const struct menu *menu,
                struct tiles_wish tiles)
{
    const struct home_news news = news_collect(canvas, chrome_is_low(canvas));
    struct field_plan plan = {&news,
                              .field = {PAGE_FIELD_GREETING, .title = find_greeting(canvas, menu)}};
    if (chrome_is_low(canvas)) {
        put_column(canvas, chrome_reading_room(canvas), &plan);
    } else if (canvas->app->style.orientation == PORTRAIT) {
        put_upright(canvas, rest, tiles, &plan);
    } else {
        put_wide(canvas, rest, tiles, &plan);
    }
}

bool today_button(const struct canvas *canvas, struct button *out)
{
    const struct app *app = canvas->app;
    if (!chrome_is_low(canvas)) {
        return false;
    }
    bool is_down = today_is_down(canvas), is_rider = app->visit.visitor == VISITOR_RIDER;
    bool has_news = app->model.agenda.n > 0 || notice_shown(app, 0);
    *out = (struct button){.tap = {.id = "home.today", .action = {ACT_PAGE, !is_down, NULL}},
                           .label = T(canvas, is_down ? MSG_HOME_TODAY_UP
                                              : is_rider && !news_collect(canvas, true).is_important
                                                  ? MSG_HOME_THINGS_DOWN
                                              : has_news ? MSG_HOME_TODAY_DOWN
                                                         : MSG_HOURS_OPENING),
                           .icon = is_down    ? "back"
                                   : is_rider ? "list"
                                              : "calendar"};
    return true;
}

void today_view_down(const struct canvas *canvas, struct box rest)
{
    const struct style *style = &canvas->app->style;
    const struct home_news news = news_collect(canvas, false);
    const struct summary hours = hours_summarise(canvas, HOURS_BRIEF, news.hours.tap.id);
    struct ui dry = widget_dry(&canvas->ui);
    struct button back;
    (void)today_button(canvas, &back);
    widget_button(&canvas->ui, box_cut_bottom(&rest, style->button_px), &back);
    box_cut_bottom(&rest, style->gap_px);
    struct box cards = rest;
    int hours_px = summary_put(&dry, (struct box){.w = rest.w}, &hours);
    box_cut_bottom(&cards, hours_px + style->gap_px);
    const struct stack stack = stack_choose(canvas, &news, cards, false);
    bool has_hours = stack.lead == STACK_STATION;
    box_cut_top(&rest, stack_put(canvas, has_hours ? rest : cards, &stack) + style->gap_px);
    if (!has_hours) {
        summary_put(&canvas->ui, (struct box){rest.x, rest.y, rest.w, 0}, &hours);
    }
}
