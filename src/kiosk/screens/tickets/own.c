/* The screens on which a visitor types a phone number and the confirmation code sent to it by SMS,
 * and then sees that phone number's bookings and requests. The first two screens are also used to
 * confirm the phone number of a rider's card. */
#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/own_time.h"
#include "core/i18n/booking_words.h"
#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/common.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/phone.h"
#include "core/i18n/msg/riders.h"
#include "core/i18n/msg/tickets.h"
#include "core/i18n/passed_words.h"
#include "kiosk/app/own_lookup.h"
#include "kiosk/layout/chrome.h"
#include "kiosk/layout/more.h"
#include "kiosk/layout/writing.h"

static const struct {
    enum msg title, go;
} purposes[OWN_ASK_COUNT] = {[OWN_ASK_BOOKINGS] = {MSG_TICKETS_PHONE, MSG_TICKETS_PHONE_GO},
                             [OWN_ASK_CARD] = {MSG_OWN_CARD_TITLE, MSG_OWN_CARD_GO}};

/* ---- a page with a field and the digit pad ---- */

struct digits_page {
    const char *title, *hint;
    struct input input;
    int left; /* digits that are still to be typed */
    enum msg go;
    bool is_wrong, offers_another;
};

static const char *trouble_words(const struct canvas *canvas)
{
    const struct own_lookup *own = &canvas->app->visit.lookup.own;
    if (canvas->app->link.state != LINK_ONLINE) {
        return T(canvas, MSG_OWN_OFFLINE);
    }
    switch (own->trouble) {
    case OWN_NO_ANSWER:
        return T(canvas, MSG_TICKETS_PHONE_FAILED);
    case OWN_CANNOT_SEND:
        return T(canvas, MSG_OWN_CANNOT_SEND);
    case OWN_TOO_OFTEN:
        return TF(canvas, MSG_OWN_TOO_OFTEN, TN(canvas, (own->wait_s + MINUTE_S - 1) / MINUTE_S));
    case OWN_WRONG:
        return T(canvas, MSG_OWN_WRONG);
    case OWN_OTHER_NUMBER:
        return T(canvas, MSG_CARDS_OTHER_NUMBER);
    case OWN_TOO_SOON:
        return T(canvas, MSG_OWN_AGAIN_SOON);
    default:
        return nullptr;
    }
}

/* Draws the page's title and its field for digits, and returns their height. */
static int put_field(const struct canvas *canvas, struct box box, const struct digits_page *page)
{
    int top = box.y;
    chrome_title(canvas, &box, page->title, page->input.error == nullptr ? page->hint : nullptr);
    box.h = 0;
    return box.y + input_field(&canvas->ui, box, &page->input) + canvas->app->style.gap_px - top;
}

static struct button find_main_button(const struct canvas *canvas, const struct digits_page *page)
{
    const struct app *app = canvas->app;
    enum tap_state state = app->link.state == LINK_ONLINE ? TAP_NORMAL : TAP_DISABLED;
    if (app->visit.lookup.own.ask_id != 0) {
        state = TAP_BUSY;
    }
    if (page->offers_another) {
        return (struct button){
            .tap = {.id = "own.again", .action = {.kind = ACT_NEXT}, .state = state},
            .label = T(canvas, MSG_OWN_AGAIN),
            .icon = "sms"};
    }
    return (struct button){
        .tap = {.id = "own.go",
                .action = {.kind = ACT_LOOK_UP},
                .state = page->left > 0 || page->is_wrong ? TAP_DISABLED : state},
        .label = page->left > 0 ? TF(canvas, MSG_TICKETS_DIGITS_LEFT, TN(canvas, page->left))
                                : T(canvas, page->go),
        .kind = BUTTON_FILLED};
}

static void view_digits(struct canvas *canvas, struct digits_page *page)
{
    const struct style *style = &canvas->app->style;
    page->input.is_bold = true;
    page->input.focus = FIELD_CURSOR;
    canvas->has_keys = true;
    struct box rest = chrome_begin(canvas);
    struct button main = find_main_button(canvas, page);
    chrome_bottom(canvas, &rest, &main, 1);
    struct box box = box_inset(rest, style->margin_px, style->gap_px);
    struct canvas measuring = *canvas;
    measuring.ui = widget_dry(&canvas->ui);
    struct box pad = chrome_pad(canvas, &box, put_field(&measuring, box, page), 0);
    put_field(canvas, box, page);
    struct keys keys = chrome_keys(canvas);
    input_digit_pad(&canvas->ui, pad, &keys);
}

static void type_digit(struct own_lookup *own, char *text, size_t most, uint32_t key)
{
    if (own->ask_id == 0) {
        digits_type(text, most, key);
        own->trouble = OWN_FINE;
    }
}

static bool act_digits(struct app *app, const struct action *action, struct effects *effects)
{
    switch ((enum action_kind)action->kind) {
    case ACT_KEY:
        app_screen(app)->key(app, (uint32_t)action->arg, effects);
        return true;
    case ACT_LOOK_UP:
        app_screen(app)->key(app, EVENT_KEY_ENTER, effects);
        return true;
    case ACT_NEXT:
        own_lookup_ask(app, OWN_ASK_ANOTHER_CODE, effects);
        return true;
    case ACT_BACK:
        app->visit.lookup.own.trouble = OWN_FINE;
        return false;
    default:
        return false;
    }
}

/* ---- the number ---- */

static void view_phone(const struct app *app, struct canvas *canvas)
{
    const char *phone = app->visit.lookup.own.typed.phone;
    int left = PHONE_DIGITS - (int)strlen(phone);
    bool is_wrong = left == 0 && !phone_is_mobile(phone);
    view_digits(canvas,
                &(struct digits_page){
                    .title = T(canvas, purposes[own_lookup_purpose(app)].title),
                    .hint = T(canvas, MSG_OWN_PHONE_HINT),
                    .input = {.tap = {.id = "field.phone", .action = {ACT_FOCUS, 0, "phone"}},
                              .name = T(canvas, MSG_CONTACT_MOBILE),
                              .text = text_groups(canvas->arena, phone, ' '),
                              .hint = T(canvas, MSG_CONTACT_MOBILE_EMPTY),
                              .error = is_wrong ? T(canvas, MSG_CONTACT_MOBILE_BAD)
                                                : trouble_words(canvas)},
                    .left = left,
                    .is_wrong = is_wrong,
                    .go = MSG_OWN_SEND});
}

static void key_phone(struct app *app, uint32_t key, struct effects *effects)
{
    struct own_lookup *own = &app->visit.lookup.own;
    if (key != EVENT_KEY_ENTER) {
        type_digit(own, own->typed.phone, PHONE_DIGITS, key);
    } else if (phone_is_mobile(own->typed.phone)) {
        own_lookup_ask(app, OWN_ASK_CODE, effects);
    }
}

const struct screen screen_own_phone = {.name = "own_phone",
                                        .is_entering = true,
                                        .digits_max = PHONE_DIGITS,
                                        .view = view_phone,
                                        .act = act_digits,
                                        .key = key_phone};

/* ---- the code ---- */

static void view_code(const struct app *app, struct canvas *canvas)
{
    const struct own_secret *typed = &app->visit.lookup.own.typed;
    view_digits(canvas, &(struct digits_page){
                            .title = T(canvas, MSG_OWN_CODE_TITLE),
                            .hint = T(canvas, MSG_OWN_CODE_HINT),
                            .input = {.tap = {.id = "field.code", .action = {ACT_FOCUS, 0, "code"}},
                                      .name = T(canvas, MSG_OWN_CODE),
                                      .text = typed->code,
                                      .hint = T(canvas, MSG_OWN_CODE),
                                      .error = trouble_words(canvas)},
                            .left = PHONE_CODE_DIGITS - (int)strlen(typed->code),
                            .go = purposes[own_lookup_purpose(app)].go,
                            .offers_another = typed->code[0] == '\0'});
}

static void key_code(struct app *app, uint32_t key, struct effects *effects)
{
    struct own_lookup *own = &app->visit.lookup.own;
    if (key != EVENT_KEY_ENTER) {
        type_digit(own, own->typed.code, PHONE_CODE_DIGITS, key);
    } else if (strlen(own->typed.code) == PHONE_CODE_DIGITS) {
        own_lookup_ask(app, own_lookup_purpose(app), effects);
    }
}

const struct screen screen_own_code = {.name = "own_code",
                                       .is_entering = true,
                                       .digits_max = PHONE_CODE_DIGITS,
                                       .view = view_code,
                                       .act = act_digits,
                                       .key = key_code};

/* ---- the bookings ---- */

/* Updates the list with the change that the visitor has just made on a booking's page. */
static void load_list(struct app *app)
{
    struct own_lookup *own = &app->visit.lookup.own;
    const struct lookup_ticket *ticket = &app->visit.lookup.ticket;
    const struct submission *submission = &app->visit.submission;
    if (own->opened == 0 || app->visit.lookup.state != LOOKUP_FOUND) {
        return;
    }
    struct own_date *opened = &own->dates[own->opened - 1];
    own->opened = 0;
    for (struct own_date *date = own->dates; date < own->dates + own->dates_n; date++) {
        if (str_equal(date->ticket, ticket->number)) {
            (void)str_copy(date->state, sizeof date->state, ticket->state);
            date->starts_at = ticket->view.starts_at;
            date->ends_at = ticket->view.ends_at;
            date->turn_at = ticket->view.turn_at;
            (void)str_copy(date->session, sizeof date->session, ticket->view.session);
            return;
        }
    }
    if (submission->is_changed && str_equal(submission->answer.ticket, ticket->number)) {
        (void)str_copy(opened->ticket, sizeof opened->ticket, ticket->number);
        (void)str_copy(opened->lead, sizeof opened->lead, app->visit.lookup.slip);
        (void)str_copy(opened->state, sizeof opened->state, ticket->state);
        opened->starts_at = ticket->view.starts_at;
        opened->ends_at = ticket->view.ends_at;
        opened->turn_at = ticket->view.turn_at;
        (void)str_copy(opened->session, sizeof opened->session, ticket->view.session);
    }
}

static struct row date_row(const struct canvas *canvas, int i)
{
    const struct own_date *date = &canvas->app->visit.lookup.own.dates[i];
    const char *when =
        arena_printf(canvas->arena, "%s %s", text_day(canvas->arena, canvas->lang, date->starts_at),
                     own_time_say_hours(canvas->app->setup.catalogue,
                                        (struct booked_time){date->session, date->starts_at,
                                                             date->ends_at, date->turn_at, 1},
                                        canvas->lang, canvas->arena));
    struct row row = {.tap = {.id = arena_printf(canvas->arena, "own.%d", i + 1),
                              .action = {ACT_CHOOSE, i, nullptr}},
                      .icon = "calendar",
                      .title =
                          programme_words(canvas, (struct text){date->title.zh, date->title.en}),
                      .line = when,
                      .end = ROW_CHEVRON};
    if (booking_status_of(date->state) != BOOKING_STATUS_BOOKED) {
        row.tag = (struct tag){.label = booking_say(canvas->lang, booking_status_of(date->state)),
                               .tone = TONE_YELLOW};
    }
    return row;
}

static struct row request_row(const struct canvas *canvas, const struct own_request *request)
{
    return (struct row){
        .icon = "doc",
        .title = programme_words(canvas, (struct text){request->title.zh, request->title.en}),
        .line = request_say(canvas->lang, &request->status, TOLD_LIST)};
}

static void body_list(const struct canvas *canvas, struct column *column)
{
    const struct own_lookup *own = &canvas->app->visit.lookup.own;
    struct row *rows =
        arena_array(canvas->arena, OWN_BOOKINGS_MAX + OWN_REQUESTS_MAX, sizeof *rows);
    size_t n = 0;
    for (int i = 0; i < own->dates_n; i++) {
        rows[n++] = date_row(canvas, i);
    }
    for (int i = 0; i < own->requests_n; i++) {
        rows[n++] = request_row(canvas, &own->requests[i]);
    }
    column_title(column, T(canvas, MSG_MINE_TITLE),
                 own->dates_n > 0 ? T(canvas, MSG_OWN_LIST_HINT) : nullptr);
    struct banner others = {TONE_BLUE, "info", n == 0 ? T(canvas, MSG_OWN_NONE) : nullptr,
                            T(canvas, MSG_OWN_OTHERS)};
    bool is_wide = canvas->app->style.orientation == LANDSCAPE;
    if (is_wide) {
        /* In a wide window the banner comes first, so that the list has the right column to
         * itself. */
        column_banner(column, &others);
    }
    if (n > 0) {
        column_rows(column, rows, n);
        more_put_note(canvas, column, MSG_LIST_FOUND_MORE, own->more);
    }
    if (!is_wide) {
        column_banner(column, &others);
    }
}

static void view_list([[maybe_unused]] const struct app *app, struct canvas *canvas)
{
    struct box rest = chrome_begin(canvas);
    chrome_bottom(canvas, &rest, nullptr, 0);
    chrome_column(canvas, rest, "list.own", T(canvas, MSG_MINE_TITLE), body_list);
}

/* Opens the chosen booking. The SMS confirmation code serves as proof that it is the visitor's
 * (lookup_find_claim). Unlike a scanned slip, this does not check the visitor in. */
static bool act_list(struct app *app, const struct action *action, struct effects *effects)
{
    struct own_lookup *own = &app->visit.lookup.own;
    if (action->kind != ACT_CHOOSE || action->arg < 0 || action->arg >= own->dates_n) {
        return false;
    }
    const struct own_date *date = &own->dates[action->arg];
    lookup_number(app, date->lead, "", effects);
    if (!str_equal(date->lead, date->ticket)) {
        lookup_date(app, date->ticket, effects);
    }
    app_go(app, SCREEN_TICKET, date->ticket);
    own->opened = (int)action->arg + 1;
    return true;
}

const struct screen screen_own_list = {
    .name = "own_list", .load = load_list, .view = view_list, .act = act_list};
