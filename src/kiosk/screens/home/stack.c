#include "kiosk/screens/home/stack.h"

#include "kiosk/screens/home/errands_card.h"
#include "kiosk/screens/home/things_card.h"
#include "kiosk/screens/riders/riders.h"

/* The steps by which a stack drops content until it fits. */
enum stack_cut {
    CUT_NOTHING,
    CUT_COUNT,       /* The number of notices is no longer shown beside a title. */
    CUT_PLAIN_TITLE, /* An ordinary notice loses its title, and is only counted. */
    /* On the riders' screen, an ordinary notice is dropped to make room for the facilities. */
    CUT_FOR_THINGS,
    /* The card of a running event, or of the visitor's open bookings and requests, shrinks to a
     * one-line strip. */
    CUT_LEAD,
    CUT_SECOND, /* The second notice is dropped, and so is the first if it is ordinary. */
    CUT_ALL_BUT_ONE,
    CUT_TITLE, /* An important notice also loses its title, and is only counted. */
    CUT_ALL
};

static enum stack_lead find_lead(const struct canvas *canvas, const struct home_news *news,
                                 int width_px)
{
    if (canvas->app->visit.visitor == VISITOR_RIDER && things_card_least_px(canvas, width_px) > 0) {
        return STACK_THINGS;
    }
    if (errands_card_is_wanted(canvas)) {
        return STACK_ERRANDS;
    }
    return news->event.title != nullptr ? STACK_EVENT : STACK_STATION;
}

static const struct picture_card *find_card(const struct stack *stack)
{
    return stack->lead == STACK_EVENT ? &stack->news->event : &stack->news->station;
}

static int measure_strips(const struct canvas *canvas, int width_px, const struct stack *stack)
{
    struct ui dry = widget_dry(&canvas->ui);
    int height = 0;
    for (size_t i = 0; i < stack->strips_n; i++) {
        height += card_strip(&dry, (struct box){.w = width_px}, &stack->strips[i]) +
                  canvas->app->style.gap_px;
    }
    return height;
}

static void measure(const struct canvas *canvas, struct box box, struct stack *stack)
{
    struct ui dry = widget_dry(&canvas->ui);
    int strips = measure_strips(canvas, box.w, stack), least = -canvas->app->style.gap_px,
        good = least;
    if (stack->lead == STACK_THINGS) {
        least = good = things_card_least_px(canvas, box.w);
    } else if (stack->lead == STACK_ERRANDS) {
        box.h -= strips;
        least = good = errands_card_put(canvas, &dry, box, stack->is_read);
    } else if (stack->lead != STACK_NOTHING) {
        least = picture_card_least_px(&dry, box.w, find_card(stack));
        good = picture_card_row_px(&dry, box.w, find_card(stack));
    }
    stack->least_px = strips + least > 0 ? strips + least : 0;
    stack->good_px = good > least ? strips + good : stack->least_px;
}

static void add_notices(struct stack *stack, enum stack_cut cut)
{
    const struct home_news *news = stack->news;
    for (size_t i = 0; i < news->notices_n && (i == 0 || cut < CUT_SECOND); i++) {
        struct strip strip = news->notices[i];
        strip.right = cut < CUT_COUNT ? strip.right : nullptr;
        enum stack_cut title_cut = news->is_important ? CUT_TITLE : CUT_PLAIN_TITLE;
        strip.title = cut < title_cut ? strip.title : news->count;
        stack->strips[stack->strips_n++] = strip;
    }
}

static struct stack make_stack(const struct canvas *canvas, struct stack stack, enum stack_cut cut)
{
    const struct home_news *news = stack.news;
    bool is_rider = canvas->app->visit.visitor == VISITOR_RIDER;
    stack.lead = cut < CUT_LEAD ? stack.lead : STACK_NOTHING;
    if (news->is_important) {
        add_notices(&stack, cut);
    }
    if (news->is_running && stack.lead != STACK_EVENT) {
        stack.strips[stack.strips_n++] =
            (struct strip){news->event.tap, "calendar", news->event.title,
                           .right = cut < CUT_COUNT ? news->event.eyebrow : nullptr};
    }
    /* Add a strip for the visitor's open bookings and requests, unless the first card shows them.
     * Riders normally need none, because their screen has a button for that list. */
    if (stack.lead != STACK_ERRANDS && errands_card_is_wanted(canvas) &&
        (!is_rider || reports_are_out_of_reach(canvas->app) || stack.lead == STACK_NOTHING)) {
        stack.strips[stack.strips_n++] = errands_card_make_strip(canvas, stack.is_read);
    }
    bool yields = cut == CUT_FOR_THINGS && stack.lead == STACK_THINGS;
    if (!news->is_important && !yields && (cut < CUT_SECOND || stack.strips_n == 0)) {
        add_notices(&stack, cut);
    }
    if (cut >= CUT_ALL_BUT_ONE && stack.strips_n > 0) {
        stack.strips_n = cut == CUT_ALL ? 0 : 1;
    }
    return stack;
}

struct stack stack_choose(const struct canvas *canvas, const struct home_news *news, struct box box,
                          bool is_read)
{
    const struct stack whole = {news, is_read, .lead = find_lead(canvas, news, box.w)};
    struct stack stack = whole;
    for (enum stack_cut cut = CUT_NOTHING; cut <= CUT_ALL; cut++) {
        stack = make_stack(canvas, whole, cut);
        measure(canvas, box, &stack);
        if (stack.least_px <= box.h) {
            break;
        }
    }
    return stack;
}

/* In a wide window, draws the next event in the room that the riders' facilities leave at the top
 * of *box, and removes that room from *box. A running event is shown as a strip instead. */
static void put_event_above_things(const struct canvas *canvas, struct box *box,
                                   const struct home_news *news)
{
    const struct style *style = &canvas->app->style;
    if (style->orientation == PORTRAIT || news->event.title == nullptr || news->is_running) {
        return;
    }
    struct picture_card event = news->event;
    event.link = nullptr;
    struct box card = *box;
    card.h -= things_card_bare_px(canvas, box->w) + style->gap_px;
    int row_px = picture_card_row_px(&canvas->ui, card.w, &event);
    if (card.h >= row_px) {
        card.h = picture_card_has_picture_above(&canvas->ui, card, &event) ? card.h : row_px;
        picture_card_put(&canvas->ui, card, &event);
        box_cut_top(box, card.h + style->gap_px);
    }
}

int stack_put(const struct canvas *canvas, struct box box, const struct stack *stack)
{
    int gap = canvas->app->style.gap_px;
    struct box at = box;
    at.h -= measure_strips(canvas, box.w, stack);
    if (stack->lead == STACK_THINGS) {
        put_event_above_things(canvas, &at, stack->news);
        at.y += things_card_put(canvas, at, stack->is_read) + gap;
    } else if (stack->lead == STACK_ERRANDS) {
        at.y += errands_card_put(canvas, &canvas->ui, at, stack->is_read) + gap;
    } else if (stack->lead != STACK_NOTHING) {
        picture_card_put(&canvas->ui, at, find_card(stack));
        at.y += at.h + gap;
    }
    for (size_t i = 0; i < stack->strips_n; i++) {
        at.y += card_strip(&canvas->ui, at, &stack->strips[i]) + gap;
    }
    return at.y > box.y ? at.y - gap - box.y : 0;
}
