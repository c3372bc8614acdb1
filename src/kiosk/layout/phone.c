/* A page that asks for a mobile number, by which shares and cards are counted, and nothing else. */
#include <string.h>

#include "core/i18n/msg/forms.h"
#include "kiosk/app/missing.h"
#include "kiosk/layout/chrome.h"
#include "kiosk/layout/writing.h"

/* A card's saved number, which its holder repeats here, may also be a landline or a foreign one. */
static bool takes_any(const struct app *app)
{
    return app_location(app)->screen == SCREEN_CARD && app_location(app)->ref[0] != '\0';
}

static bool is_whole(const struct app *app)
{
    return (takes_any(app) ? phone_is_whole : phone_is_mobile)(app->visit.rider.phone);
}

static int digits_left(const struct app *app)
{
    const char *phone = app->visit.rider.phone;
    return takes_any(app) ? (int)phone_lacks(phone) : DRAFT_PHONE_DIGITS - (int)strlen(phone);
}

/* The number, and the words that whoever goes on agrees to; returns how high they are. */
static int put_field(const struct canvas *canvas, struct box box, const struct phone_page *page)
{
    const struct app *app = canvas->app;
    int top = box.y;
    bool is_tight = app->style.orientation == LANDSCAPE && app->style.type_scale == SCALE_LARGE;
    chrome_title(canvas, &box, T(canvas, page->title), is_tight ? NULL : T(canvas, page->hint));
    const char *phone = app->visit.rider.phone;
    bool is_any = takes_any(app);
    bool is_wrong = is_any ? phone_is_wrong(phone) : digits_left(app) == 0 && !is_whole(app);
    struct input input = {
        .tap = {.id = "field.phone", .action = {ACT_FOCUS, 0, "phone"}},
        .name = T(canvas, is_any ? MSG_CONTACT_PHONE : MSG_CONTACT_MOBILE),
        .text = is_any ? text_phone(canvas->arena, phone) : text_groups(canvas->arena, phone, ' '),
        .hint = T(canvas, is_any ? MSG_CONTACT_PHONE_EMPTY : MSG_CONTACT_MOBILE_EMPTY),
        .is_bold = true,
        .focus = FIELD_CURSOR,
        .error =
            is_wrong ? T(canvas, is_any ? MSG_CONTACT_PHONE_BAD : MSG_CONTACT_MOBILE_BAD) : NULL,
    };
    struct box natural = {box.x, box.y, box.w, 0};
    natural.y += input_field(&canvas->ui, natural, &input) + app->style.gap_px;
    const char *consent = page->terms != NULL
                              ? page->terms
                              : consent_word_paragraph(&page->consent, canvas->lang, canvas->arena);
    natural.y +=
        widget_banner(&canvas->ui, natural, &(struct banner){TONE_BLUE, "shield", NULL, consent}) +
        app->style.gap_px;
    return natural.y - top;
}

void chrome_phone_page(struct canvas *canvas, const struct phone_page *page)
{
    const struct app *app = canvas->app;
    const struct style *style = &app->style;
    bool is_busy = app->visit.submission.state == SUBMISSION_SENT;
    canvas->has_keys = true;
    struct box rest = chrome_begin(canvas);
    struct button go = {
        .tap = {.id = "submit",
                .action = {.kind = ACT_SUBMIT},
                .state = is_busy         ? TAP_BUSY
                         : is_whole(app) ? TAP_NORMAL
                                         : TAP_DISABLED},
        .label = takes_any(app) && app->visit.rider.phone[0] == '\0'
                     ? T(canvas, MSG_CONTACT_PHONE_FIRST)
                 : digits_left(app) > 0
                     ? TF(canvas, MSG_CONTACT_PHONE_LEFT_BUTTON, TN(canvas, digits_left(app)))
                     : T(canvas, page->go),
        .kind = BUTTON_FILLED,
    };
    go.tap = missing_lead(go.tap, "field.phone");
    chrome_bottom(canvas, &rest, &go, 1);
    struct box box = box_inset(rest, style->margin_px, style->gap_px);
    struct canvas measuring = *canvas;
    measuring.ui = widget_dry(&canvas->ui);
    struct box pad = chrome_pad(canvas, &box, put_field(&measuring, box, page), 0);
    put_field(canvas, box, page);
    struct keys keys =
        takes_any(app) ? phone_keys(canvas, app->visit.rider.phone) : chrome_keys(canvas);
    input_digit_pad(&canvas->ui, pad, &keys);
}

bool chrome_phone_key(struct app *app, uint32_t key)
{
    if (app->visit.submission.state == SUBMISSION_SENT) {
        return false;
    }
    if (key != EVENT_KEY_ENTER && takes_any(app)) {
        phone_type(app->visit.rider.phone, key);
    } else if (key != EVENT_KEY_ENTER) {
        digits_type(app->visit.rider.phone, DRAFT_PHONE_DIGITS, key);
    }
    return key == EVENT_KEY_ENTER && is_whole(app);
}

bool chrome_phone_act(struct app *app, const struct action *action, struct effects *effects)
{
    bool is_ours = action->kind == ACT_KEY || action->kind == ACT_SUBMIT;
    if (is_ours) {
        app_screen(app)->key(app, action->kind == ACT_KEY ? (uint32_t)action->arg : EVENT_KEY_ENTER,
                             effects);
    }
    return is_ours;
}
