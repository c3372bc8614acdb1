#include "chrome/answers.h"
#include "chrome/chrome.h"
#include "chrome/writing.h"
#include "forms/flow.h"

#include <string.h>

#include "base/str.h"

/* How to reach the visitor: a surname and a form of address, a phone number or none. The consent
 * stands before anything is kept. */

static int digits_left(const struct app *app)
{
    return DRAFT_PHONE_DIGITS - (int)strlen(app->visit.draft.contact.phone);
}

static bool is_phone_wrong(const struct app *app)
{
    return digits_left(app) == 0 && !draft_phone_is_whole(app->visit.draft.contact.phone);
}

static int put_fields(const struct ui *ui, struct box box, const struct canvas *canvas)
{
    const struct app *app = canvas->app;
    const struct contact_policy *policy = draft_policy(app);
    bool asks_name = policy->name != NAME_NONE, asks_phone = policy->phone != PHONE_NONE;
    bool is_naming = app->visit.draft.kind == DRAFT_NAMING;
    int n = asks_name + asks_phone, i = 0, used = 0;
    struct input name = {
        .tap = {.id = "field.name", .action = {ACT_GO, SCREEN_NAME, ""}},
        .name = T(canvas, is_naming ? MSG_NAMED_NAME : MSG_CONTACT_NAME),
        .text = name_words(canvas),
        .hint = T(canvas, MSG_CONTACT_NAME_EMPTY),
        .icon = "user",
    };
    struct input phone = {
        .tap = {.id = "field.phone", .action = {ACT_FOCUS, 0, "phone"}},
        .name = T(canvas, is_naming ? MSG_NAMED_PHONE : MSG_CONTACT_PHONE),
        .text = text_groups(canvas->arena, app->visit.draft.contact.phone, ' '),
        .hint = T(canvas, app->visit.draft.contact.choice == PHONE_CHOICE_NONE
                              ? MSG_CONTACT_NONE_CHOSEN
                              : MSG_CONTACT_PHONE_EMPTY),
        .is_bold = true,
        .focus = app->visit.draft.contact.choice == PHONE_CHOICE_NONE ? FIELD_REST : FIELD_CURSOR,
        .error = is_phone_wrong(app) ? T(canvas, MSG_CONTACT_PHONE_BAD) : NULL,
    };
    if (phone.error && app->style.type_scale == SCALE_LARGE) {
        /* No room for a sentence below; the button says what to do. */
        phone.error = NULL;
        phone.tap.state = TAP_ERROR;
    }
    struct input *fields[2];
    if (asks_name) {
        fields[i++] = &name;
    }
    if (asks_phone) {
        fields[i++] = &phone;
    }
    for (i = 0; i < n; i++) {
        struct box column = box_column(box, i, n, app->style.gap_px);
        int y = input_label(ui, column, fields[i]->name, NULL);
        column.y += y;
        column.h = 0;
        int h = y + input_field(ui, column, fields[i]);
        used = h > used ? h : used;
    }
    return used;
}

/* Answers that are sealed need the consent, too, even of who leaves no name. */
static bool is_complete(const struct app *app)
{
    const struct draft *draft = &app->visit.draft;
    const struct request_kind *kind = draft->kind == DRAFT_REQUEST
                                          ? catalogue_find_request(app->setup.catalogue, draft->ref)
                                          : NULL;
    return draft_contact_is_complete(&draft->contact, draft_policy(app)) &&
           (draft->contact.has_agreed || !kind || !draft_has_sealed(draft, kind));
}

static void go_on(struct app *app)
{
    if (is_complete(app)) {
        flow_next(app, FLOW_CONTACT);
    }
}

/* What the one filled button says: what is missing, or where it leads. */
static const char *next_label(const struct canvas *canvas)
{
    const struct app *app = canvas->app;
    const struct contact_policy *policy = draft_policy(app);
    const struct draft_contact *contact = &app->visit.draft.contact;
    if (is_complete(app)) {
        return TF(canvas, MSG_NAV_NEXT_STEP, T(canvas, MSG_FORM_STEP_CHECK));
    }
    if (!draft_name_is_complete(contact, policy)) {
        return T(canvas, MSG_CONTACT_NAME_FIRST);
    }
    if (policy->phone != PHONE_NONE && contact->choice != PHONE_CHOICE_NONE &&
        !draft_phone_is_whole(contact->phone)) {
        return is_phone_wrong(app)
                   ? T(canvas, MSG_CONTACT_PHONE_CHECK)
                   : TF(canvas, MSG_CONTACT_PHONE_LEFT_BUTTON, TN(canvas, digits_left(app)));
    }
    return T(canvas, MSG_CONTACT_AGREE_FIRST);
}

static int put_none(const struct ui *ui, struct box box, const struct canvas *canvas)
{
    bool is_none = canvas->app->visit.draft.contact.choice == PHONE_CHOICE_NONE;
    box.h = ui->style->inline_button_px;
    return widget_button(ui, box,
                         &(struct button){
                             .tap = {.id = "contact.none",
                                     .action = {.kind = ACT_PHONE_NONE},
                                     .state = is_none ? TAP_CHOSEN : TAP_NORMAL},
                             .label = T(canvas, MSG_CONTACT_NONE),
                             .icon = "ticket",
                         });
}

bool contact_find_memo(const struct app *app, struct draft_contact *out)
{
    const struct draft_contact *contact = &app->visit.draft.contact;
    return contact->name[0] == '\0' && contact->phone[0] == '\0' &&
           memo_contact(&app->visit.memo, draft_policy(app), out);
}

const char *contact_memo_words(const struct canvas *canvas, const struct draft_contact *contact)
{
    const char *parts[2];
    size_t n = 0;
    if (contact->name[0] != '\0') {
        parts[n++] = name_words_of(canvas, contact);
    }
    if (contact->phone[0] != '\0') {
        parts[n++] = phone_masked(canvas->arena, contact->phone);
    }
    return text_join(canvas->arena, canvas->lang, parts, n);
}

void contact_take_memo(struct app *app)
{
    struct draft *draft = &app->visit.draft;
    struct draft_contact contact;
    if (!contact_find_memo(app, &contact)) {
        return;
    }
    contact.has_agreed = contact.has_agreed || draft->contact.has_agreed;
    draft->contact = contact;
    draft_renew_address(draft, app->setup.catalogue);
}

static enum msg title_of(const struct app *app)
{
    if (app->visit.draft.kind == DRAFT_NAMING) {
        const char *who = app->visit.draft.ref;
        return str_equal(who, NAMED_ADULT)   ? MSG_NAMED_ADD_ADULT
               : str_equal(who, NAMED_CHILD) ? MSG_NAMED_ADD_CHILD
                                             : MSG_NAMED_CLEAR;
    }
    return app->visit.draft.kind == DRAFT_BOOKING ? MSG_CONTACT_TITLE_BOOKING : MSG_CONTACT_TITLE;
}

/* Noted down by a member for who rang or came. */
static bool is_noted(const struct app *app)
{
    const struct draft *draft = &app->visit.draft;
    const struct request_kind *kind = draft->kind == DRAFT_REQUEST
                                          ? catalogue_find_request(app->setup.catalogue, draft->ref)
                                          : NULL;
    return kind != NULL && kind->visitors == 0;
}

static void body(const struct canvas *canvas, struct column *column)
{
    const struct style *style = &canvas->app->style;
    /* Where there is little room the step's name has to do. */
    bool has_room = style->orientation == PORTRAIT && style->type_scale == SCALE_NORMAL;
    if (has_room) {
        column_title(column, T(canvas, title_of(canvas->app)), NULL);
        column_space(column);
    }
    column_put(column, put_fields, canvas);
    column_space(column);
    const struct contact_policy *policy = draft_policy(canvas->app);
    bool is_asked = policy->phone != PHONE_NONE || policy->name != NAME_NONE;
    if (is_noted(canvas->app)) {
        column_banner(column,
                      &(struct banner){TONE_BLUE, "info", T(canvas, MSG_STAFF_ASK_ALOUD), NULL});
        is_asked = false;
    }
    consent_put(canvas, column, policy->erase_days, is_asked ? CONSENT_TICKED : CONSENT_READ);
    /* In a wide window that stands under the pad. */
    if (policy->phone == PHONE_OPTIONAL && style->orientation == PORTRAIT) {
        column_put(column, put_none, canvas);
        column_space(column);
    }
}

/* How high all of it is, with the gap below. */
static int body_height(const struct canvas *canvas, struct box box)
{
    struct column column = {.canvas = canvas,
                            .ui = canvas->ui,
                            .box = box,
                            .y = box.y,
                            .left_px = box.x,
                            .columns = 1,
                            .is_measuring = true};
    column.ui.list = NULL;
    column.box.h = canvas->app->setup.height_px;
    body(canvas, &column);
    return column.y - box.y;
}

/* The digits, and in a wide window, where they stand beside the questions, the way without a phone
 * below them; takes their part of *rest. */
static void put_digits(const struct canvas *canvas, struct box *rest)
{
    const struct style *style = &canvas->app->style;
    struct box box = box_inset(*rest, style->margin_px, style->gap_px);
    int whole = box.h;
    bool has_none =
        style->orientation == LANDSCAPE && draft_policy(canvas->app)->phone == PHONE_OPTIONAL;
    int none_px = has_none ? style->inline_button_px + style->gap_px : 0;
    int between = style->orientation == PORTRAIT ? style->gap_px : 0;
    struct box pad = chrome_pad(canvas, &box, body_height(canvas, box) + between, none_px);
    struct keys keys = chrome_keys(canvas);
    struct box foot = box_cut_bottom(&pad, none_px);
    if (has_none) {
        put_none(&canvas->ui, box_cut_bottom(&foot, style->inline_button_px), canvas);
    }
    input_digit_pad(&canvas->ui, pad, &keys);
    rest->h -= whole - box.h + between;
    rest->w = box.w + 2 * style->margin_px;
}

static void view(const struct app *app, struct canvas *canvas)
{
    const struct contact_policy *policy = draft_policy(app);
    canvas->has_keys = policy->phone != PHONE_NONE;
    struct box rest = chrome_begin(canvas);
    bool is_ready = is_complete(app);
    struct button next = {
        .tap = {.id = "contact.next",
                .action = {.kind = ACT_NEXT},
                .state = is_ready ? TAP_NORMAL : TAP_DISABLED},
        .label = next_label(canvas),
        .kind = BUTTON_FILLED,
    };
    /* In the place of a button that could only say what is missing: nothing else moves. */
    struct draft_contact memo;
    if (!is_ready && contact_find_memo(app, &memo)) {
        const char *words = contact_memo_words(canvas, &memo),
                   *brief = T(canvas, MSG_MEMO_AS_BEFORE);
        if (memo.name[0] != '\0') {
            brief = button_words(canvas, TF(canvas, MSG_MEMO_STILL, name_words_of(canvas, &memo)),
                                 brief);
        }
        next.tap = (struct tap){
            .id = "contact.memo", .action = {.kind = ACT_MEMO}, .secrecy = SECRECY_ALL};
        next.label = button_words(canvas, TF(canvas, MSG_MEMO_STILL, words), brief);
    }
    chrome_bottom(canvas, &rest, &next, 1);
    box_cut_top(&rest, flow_steps(canvas, rest, FLOW_CONTACT, NULL));
    if (policy->phone != PHONE_NONE) {
        put_digits(canvas, &rest);
    }
    chrome_column(canvas, rest, "list.contact", T(canvas, title_of(app)), body);
}

static void key(struct app *app, uint32_t code, struct effects *effects)
{
    (void)effects;
    struct draft_contact *contact = &app->visit.draft.contact;
    if (draft_policy(app)->phone == PHONE_NONE) {
        return;
    }
    digits_type(contact->phone, DRAFT_PHONE_DIGITS, code);
    contact->choice = draft_phone_is_whole(contact->phone) ? PHONE_CHOICE_GIVEN : PHONE_CHOICE_OPEN;
}

/* Leaving no phone is an equal choice: one tap leads on, unless a kind asks for a full name. */
static void choose_none(struct app *app)
{
    struct draft_contact *contact = &app->visit.draft.contact;
    const struct contact_policy *policy = draft_policy(app);
    contact->choice = PHONE_CHOICE_NONE;
    memset(contact->phone, 0, sizeof contact->phone);
    if (policy->name != NAME_FULL) {
        memset(contact->name, 0, sizeof contact->name);
        draft_set_address(&app->visit.draft, app->setup.catalogue, -1);
    }
    go_on(app);
}

static bool act(struct app *app, const struct action *action, struct effects *effects)
{
    struct draft_contact *contact = &app->visit.draft.contact;
    switch ((enum action_kind)action->kind) {
    case ACT_KEY:
        key(app, (uint32_t)action->arg, effects);
        return true;
    case ACT_FOCUS:
        if (contact->choice == PHONE_CHOICE_NONE) {
            contact->choice = PHONE_CHOICE_OPEN;
        }
        return true;
    case ACT_PHONE_NONE:
        choose_none(app);
        return true;
    case ACT_MEMO:
        contact_take_memo(app);
        go_on(app);
        return true;
    case ACT_AGREE:
        contact->has_agreed = !contact->has_agreed;
        return true;
    case ACT_NEXT:
        go_on(app);
        return true;
    default:
        return false;
    }
}

const struct screen screen_contact = {.name = "contact",
                                      .is_entering = true,
                                      .digits_max = DRAFT_PHONE_DIGITS,
                                      .view = view,
                                      .act = act,
                                      .key = key};
