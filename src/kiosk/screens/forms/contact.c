#include "kiosk/layout/answers.h"
#include "kiosk/layout/chrome.h"
#include "kiosk/layout/writing.h"
#include "kiosk/screens/forms/flow.h"

#include <string.h>

#include "base/str.h"
#include "base/wipe.h"
#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/kiosk.h"
#include "core/i18n/msg/lending.h"
#include "core/i18n/msg/riders.h"
#include "core/i18n/msg/staff.h"
#include "core/i18n/msg/tickets.h"
#include "features/contacts/rename.h"
#include "kiosk/app/card.h"

/* How to reach the visitor: a surname and a form of address, a phone number or none. The main
 * button gives the consent for the whole form. */

/* Where there is little room the step's name has to do. */
static bool has_title(const struct style *style)
{
    return style->orientation == PORTRAIT && style->type_scale == SCALE_NORMAL;
}

static bool lacks_phone(const struct app *app)
{
    const struct draft_contact *contact = &app->visit.draft.contact;
    return draft_policy(app)->phone != PHONE_NONE && contact->choice != PHONE_CHOICE_NONE &&
           contact->choice != PHONE_CHOICE_CARD &&
           (!draft_phone_is_whole(contact->phone) || draft_cannot_be_texted(contact));
}

static bool lacks_name(const struct app *app)
{
    return !draft_name_is_complete(&app->visit.draft.contact, draft_policy(app));
}

/* The phone number is asked for first, because its keys are on this page. */
static bool asks_name(const struct app *app)
{
    return lacks_name(app) && !lacks_phone(app);
}

/* The number of an earlier form stays masked, because somebody else may be at the kiosk by now. */
static bool has_earlier_phone(const struct app *app)
{
    const char *earlier = app->visit.memo.contact.phone;
    return earlier[0] != '\0' && str_starts(app->visit.draft.contact.phone, earlier);
}

static struct input phone_input(const struct canvas *canvas)
{
    const struct draft_contact *contact = &canvas->app->visit.draft.contact;
    bool is_none = contact->choice == PHONE_CHOICE_NONE, is_wrong = phone_is_wrong(contact->phone);
    bool is_large = canvas->app->style.type_scale == SCALE_LARGE;
    return (struct input){
        .tap = {.id = "field.phone",
                .action = {ACT_FOCUS, 0, "phone"},
                /* No room for a sentence below; the button says what to do. */
                .state = is_wrong && is_large ? TAP_ERROR : TAP_NORMAL},
        .name =
            T(canvas, contact->way == NOTIFY_FAMILY ? MSG_NOTIFY_FAMILY_PHONE : MSG_CONTACT_PHONE),
        .text = has_earlier_phone(canvas->app) ? phone_masked(canvas->arena, contact->phone)
                                               : text_phone(canvas->arena, contact->phone),
        .hint = T(canvas, contact->choice == PHONE_CHOICE_CARD ? MSG_CARD_ON_CARD
                          : is_none                            ? MSG_CONTACT_NONE_CHOSEN
                                                               : MSG_CONTACT_PHONE_EMPTY),
        .is_bold = true,
        .focus = is_none || asks_name(canvas->app) ? FIELD_REST : FIELD_CURSOR,
        .error = is_wrong && !is_large ? T(canvas, MSG_CONTACT_PHONE_BAD) : NULL,
    };
}

static int put_field(const struct ui *ui, struct box box, const struct input *input)
{
    int y = input_label(ui, box, input->name, NULL);
    return y + input_field(ui, (struct box){box.x, box.y + y, box.w, 0}, input);
}

static int put_fields(const struct ui *ui, struct box box, const struct canvas *canvas)
{
    const struct contact_policy *policy = draft_policy(canvas->app);
    struct input phone = phone_input(canvas);
    bool is_naming = canvas->app->visit.draft.kind == DRAFT_NAMING;
    bool is_child = str_equal(canvas->app->visit.draft.ref, NAMED_CHILD);
    if (str_equal(canvas->app->visit.draft.ref, RENAME_PHONE)) {
        phone.name = T(canvas, MSG_RENUMBER_RIGHT);
    } else if (is_naming) {
        phone.name = T(canvas, MSG_NAMED_PHONE);
        phone.hint = T(canvas, MSG_NAMED_PHONE_HINT);
    }
    /* Beside a relative's number, it must be clear whose name is meant. */
    enum msg own_name = policy->name == NAME_FULL ? MSG_CONTACT_YOUR_FULL_NAME
                        : canvas->app->visit.draft.contact.way == NOTIFY_FAMILY
                            ? MSG_CONTACT_OWN_NAME
                            : MSG_CONTACT_NAME;
    if (!is_naming && !has_title(&canvas->app->style) &&
        draft_is_for_children(&canvas->app->visit.draft, canvas->app->setup.catalogue)) {
        own_name = MSG_CHILDREN_WHO_COLLECTS;
    }
    struct input name = {
        .tap = {.id = "field.name", .action = {ACT_GO, SCREEN_NAME, ""}},
        .name = T(canvas, !is_naming                                     ? own_name
                          : draft_is_renaming(&canvas->app->visit.draft) ? MSG_RENAME_RIGHT
                          : is_child                                     ? MSG_NAMED_NAME_CHILD
                                                                         : MSG_NAMED_NAME),
        .text = name_words(canvas),
        .hint = T(canvas, canvas->app->visit.draft.contact.card_name != 0 ? MSG_CARD_ON_CARD
                          : is_naming && policy->name == NAME_FULL        ? MSG_NAMED_NAME_HINT
                          : lacks_name(canvas->app)                       ? MSG_CONTACT_NAME_EMPTY
                                                                          : MSG_FORM_OPTIONAL),
        .focus = asks_name(canvas->app) ? FIELD_CURSOR : FIELD_REST,
        .icon = "user",
    };
    if (policy->name == NAME_NONE || policy->phone == PHONE_NONE) {
        return put_field(ui, box, policy->name == NAME_NONE ? &phone : &name);
    }
    /* A foreign number needs more than half of the width. */
    bool is_long = phone_most(canvas->app->visit.draft.contact.phone) > PHONE_DIGITS + 1;
    name.icon = is_long ? NULL : name.icon;
    struct box left = box_column(box, 0, is_long ? 3 : 2, ui->style->gap_px);
    box_cut_left(&box, left.w + ui->style->gap_px);
    int name_px = put_field(ui, left, &name), phone_px = put_field(ui, box, &phone);
    return name_px > phone_px ? name_px : phone_px;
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

static const char *say_missing(const struct canvas *canvas)
{
    const struct app *app = canvas->app;
    const struct draft_contact *contact = &app->visit.draft.contact;
    int64_t lacks = (int64_t)phone_lacks(contact->phone);
    if (asks_name(app)) {
        return T(canvas, draft_policy(app)->name == NAME_FULL ? MSG_CONTACT_FULL_NAME_FIRST
                         : contact->way == NOTIFY_FAMILY      ? MSG_CONTACT_OWN_NAME_FIRST
                                                              : MSG_CONTACT_NAME_FIRST);
    }
    if (contact->phone[0] == '\0') {
        bool takes_card =
            card_could_fill(app) && !app->visit.rider.has_card && contact->way == NOTIFY_OWN;
        return T(canvas, takes_card ? MSG_CONTACT_PHONE_OR_CARD : MSG_CONTACT_PHONE_FIRST);
    }
    if (draft_phone_is_whole(contact->phone)) {
        return T(canvas, MSG_NOTIFY_TEXT_MOBILE);
    }
    return lacks > 0 ? TF(canvas, MSG_CONTACT_PHONE_LEFT_BUTTON, TN(canvas, lacks))
                     : T(canvas, phone_is_wrong(contact->phone) ? MSG_CONTACT_PHONE_CHECK
                                                                : MSG_CONTACT_PHONE_MORE);
}

static bool has_ways(const struct app *app)
{
    return draft_policy(app)->phone == PHONE_OPTIONAL || notify_is_offered(app);
}

/* The ways that are not a phone of one's own; is_narrow: their words are brief. */
static int find_ways(const struct canvas *canvas, bool is_narrow, struct button buttons[2])
{
    const struct app *app = canvas->app;
    const struct draft_contact *contact = &app->visit.draft.contact;
    bool is_own = contact->way == NOTIFY_OWN;
    int n = 0;
    if (notify_is_offered(app)) {
        buttons[n++] = (struct button){.tap = {.id = "contact.notify",
                                               .action = {ACT_GO, SCREEN_NOTIFY, ""},
                                               .state = is_own ? TAP_NORMAL : TAP_CHOSEN},
                                       .icon = is_own ? NULL : "check",
                                       .label = is_own ? T(canvas, MSG_NOTIFY_OTHER)
                                                : contact->way == NOTIFY_NEIGHBOUR
                                                    ? T(canvas, MSG_NOTIFY_NEIGHBOUR_BRIEF)
                                                    : notify_words(canvas, contact->way)};
    }
    if (draft_policy(app)->phone == PHONE_OPTIONAL) {
        buttons[n] = (struct button){
            .tap = {.id = "contact.none",
                    .action = {.kind = ACT_PHONE_NONE},
                    .state =
                        is_own && contact->choice == PHONE_CHOICE_NONE ? TAP_CHOSEN : TAP_NORMAL},
            .label = T(canvas, n > 0 || is_narrow ? MSG_CONTACT_NONE_CHOSEN : MSG_CONTACT_NONE)};
        n++;
    }
    return n;
}

static int put_ways(const struct ui *ui, struct box box, const struct canvas *canvas)
{
    struct button buttons[2];
    int n = find_ways(canvas, false, buttons);
    box.h = ui->style->inline_button_px;
    for (int i = 0; i < n; i++) {
        widget_button(ui, box_column(box, i, n, ui->style->gap_px), &buttons[i]);
    }
    return box.h;
}

/* The details of an earlier form of this visit, unless others are begun. */
static bool contact_find_memo(const struct app *app, struct draft_contact *out)
{
    const struct draft_contact *contact = &app->visit.draft.contact;
    struct contact_policy terms = *draft_policy(app);
    bool is_naming = app->visit.draft.kind == DRAFT_NAMING; /* the name is somebody else's */
    terms.name = is_naming ? NAME_NONE : terms.name;
    if (contact->name[0] != '\0' || contact->phone[0] != '\0' || app->visit.draft.card.is_used ||
        !memo_contact(&app->visit.memo, &terms, out)) {
        return false;
    }
    if (contact->way == NOTIFY_TEXT && out->way == NOTIFY_OWN && phone_is_mobile(out->phone)) {
        out->way = NOTIFY_TEXT;
    }
    return (contact->way == NOTIFY_OWN || contact->way == out->way) && notify_allows(app, out->way);
}

static const char *contact_memo_words(const struct canvas *canvas,
                                      const struct draft_contact *contact)
{
    const char *parts[3];
    size_t n = 0;
    if (contact->name[0] != '\0') {
        parts[n++] = name_words_of(canvas, contact);
    }
    if (contact->way != NOTIFY_OWN) {
        parts[n++] = notify_words(canvas, contact->way);
    }
    if (contact->phone[0] != '\0') {
        parts[n++] = phone_masked(canvas->arena, contact->phone);
    }
    return text_join(canvas->arena, canvas->lang, parts, n);
}

static void contact_take_memo(struct app *app)
{
    struct draft *draft = &app->visit.draft;
    struct draft_contact contact;
    if (!contact_find_memo(app, &contact)) {
        return;
    }
    contact.has_agreed = draft->contact.has_agreed;
    draft->contact = contact;
    if (contact.way == NOTIFY_NEIGHBOUR) {
        notify_move(app, &app->visit.memo.door);
    }
    draft_renew_address(draft, app->setup.catalogue);
}

static enum msg title_of(const struct app *app)
{
    if (app->visit.draft.kind == DRAFT_CARD) {
        return MSG_CARD_TITLE;
    }
    if (app->visit.draft.kind == DRAFT_NAMING) {
        const char *who = app->visit.draft.ref;
        return str_equal(who, NAMED_ADULT)       ? MSG_NAMED_ADD_ADULT
               : str_equal(who, NAMED_CHILD)     ? MSG_NAMED_ADD_CHILD
               : str_equal(who, RENAME_CHILDREN) ? MSG_RENAME_CHILDREN
               : str_equal(who, RENAME_HOLDER)   ? MSG_RENAME_HOLDER
               : str_equal(who, RENAME_PHONE)    ? MSG_RENUMBER_TITLE
                                                 : MSG_NAMED_CLEAR;
    }
    if (draft_is_for_children(&app->visit.draft, app->setup.catalogue)) {
        return MSG_CHILDREN_WHO_COLLECTS;
    }
    return app->visit.draft.kind == DRAFT_BOOKING ? MSG_CONTACT_TITLE_BOOKING : MSG_CONTACT_TITLE;
}

static void body(const struct canvas *canvas, struct column *column)
{
    const struct style *style = &canvas->app->style;
    bool has_room = has_title(style);
    if (has_room) {
        column_title(column, T(canvas, title_of(canvas->app)), NULL);
        column_space(column);
    }
    column_put(column, put_fields, canvas);
    column_space(column);
    if (consent_is_asked_aloud(canvas->app)) {
        column_banner(column,
                      &(struct banner){TONE_BLUE, "info", T(canvas, MSG_STAFF_ASK_ALOUD), NULL});
    }
    consent_put(canvas, column);
    /* In a wide window that stands under the pad. */
    if (has_ways(canvas->app) && style->orientation == PORTRAIT) {
        column_put(column, put_ways, canvas);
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
                            .area = box,
                            .columns = 1,
                            .is_measuring = true};
    column.ui.list = NULL;
    column.area.h = column.box.h = canvas->app->setup.height_px;
    body(canvas, &column);
    return column.y - box.y;
}

/* In large type, the fields and the notice need more than half of a wide window. */
static bool is_cramped(const struct style *style)
{
    return style->orientation == LANDSCAPE && style->type_scale == SCALE_LARGE;
}

/* The digits, and in a wide window, where they stand beside the questions, the other ways
 * below them; takes their part of *rest. */
static void put_digits(const struct canvas *canvas, struct box *rest)
{
    const struct style *style = &canvas->app->style;
    struct box box = box_inset(*rest, style->margin_px, style->gap_px);
    int whole = box.h;
    bool has_none = style->orientation == LANDSCAPE && has_ways(canvas->app);
    int none_px = has_none ? style->inline_button_px + style->gap_px : 0;
    int between = style->orientation == PORTRAIT ? style->gap_px : 0;
    int given_px = is_cramped(style) ? box.w / 10 : 0;
    struct box pad = chrome_pad(canvas, &box, body_height(canvas, box) + between, none_px);
    box.w += box_cut_left(&pad, given_px).w;
    struct keys keys = phone_keys(canvas, canvas->app->visit.draft.contact.phone);
    struct box foot = box_cut_bottom(&pad, none_px);
    if (has_none) {
        put_ways(&canvas->ui, box_cut_bottom(&foot, style->inline_button_px), canvas);
    }
    input_digit_pad(&canvas->ui, pad, &keys);
    rest->h -= whole - box.h + between;
    rest->w = box.w + 2 * style->margin_px;
}

/* On small wide glass the keys, or the consent beside them, need all of the height. */
static bool has_room_for_steps(const struct canvas *canvas, struct box rest)
{
    const struct style *style = &canvas->app->style;
    int below_px = has_ways(canvas->app) ? style->inline_button_px + style->gap_px : 0;
    struct box box = box_inset(rest, style->margin_px, style->gap_px);
    box.h -= style->steps_px;
    return style->orientation == PORTRAIT || !canvas->has_keys ||
           (box.h - below_px >= input_digit_pad_least(&canvas->ui) && !is_cramped(style));
}

/* Puts the steps and the digits, and returns the room for the column. */
static struct box put_frame(const struct canvas *canvas, struct box rest)
{
    if (has_room_for_steps(canvas, rest)) {
        box_cut_top(&rest, flow_steps(canvas, rest, FLOW_CONTACT, NULL));
    }
    if (draft_policy(canvas->app)->phone != PHONE_NONE) {
        put_digits(canvas, &rest);
    }
    return rest;
}

/* Above low digits: the consent, and as much of title and steps as it leaves room for. */
static void put_reading(const struct canvas *canvas, struct box rest)
{
    const struct style *style = &canvas->app->style;
    const char *title = T(canvas, title_of(canvas->app));
    struct ui dry = widget_dry(&canvas->ui);
    struct box room = chrome_reading_room(canvas), card = box_inset(room, style->margin_px, 0);
    card.h = consent_put_card(&dry, card, canvas) + style->gap_px;
    if (card.h + style->steps_px <= room.h && canvas->app->visit.draft.kind != DRAFT_NAMING) {
        flow_steps(canvas, rest, FLOW_CONTACT, NULL);
        box_cut_bottom(&room, style->steps_px);
    }
    card.y = box_cut_bottom(&room, card.h).y;
    if (page_hero(&dry, room, &(struct page_hero){.title = title}) <= room.h) {
        chrome_title(canvas, &rest, title, NULL);
    }
    consent_put_card(&canvas->ui, card, canvas);
}

/* Within reach there is no height for one thing below the other: the ways are beside the
 * digits. */
static void put_low(const struct canvas *canvas, struct box rest)
{
    const struct app *app = canvas->app;
    const struct style *style = &app->style;
    put_reading(canvas, rest);
    struct box box = box_inset(rest, style->margin_px, style->gap_px);
    box_cut_top(&box, put_fields(&canvas->ui, (struct box){box.x, box.y, box.w, 0}, canvas) +
                          style->gap_px);
    struct keys keys = phone_keys(canvas, app->visit.draft.contact.phone);
    input_digit_pad(&canvas->ui, box_column(box, 1, 2, style->gap_px), &keys);
    box = box_column(box, 0, 2, style->gap_px);
    struct button ways[2];
    for (int i = find_ways(canvas, true, ways); i-- > 0;) {
        widget_button(&canvas->ui, box_cut_bottom(&box, style->button_px), &ways[i]);
        box_cut_bottom(&box, style->key_gap_px);
    }
    box.h = 0;
    if (consent_is_asked_aloud(app)) {
        widget_banner(&canvas->ui, box,
                      &(struct banner){TONE_BLUE, NULL, NULL, T(canvas, MSG_STAFF_ASK_ALOUD)});
    }
}

static bool has_low_keys(const struct canvas *canvas)
{
    return canvas->has_keys && chrome_is_low(canvas);
}

/* If the earlier details are all that is needed, the button also gives the consent, and says so. A
 * guardian agrees with a tap of her own. */
static struct button memo_button(const struct canvas *canvas, struct draft_contact memo)
{
    memo.has_agreed = true;
    bool agrees = draft_contact_is_complete(&memo, draft_policy(canvas->app)) &&
                  !draft_is_for_children(&canvas->app->visit.draft, canvas->app->setup.catalogue);
    enum msg label = agrees ? MSG_MEMO_AGREE_STILL : MSG_MEMO_STILL;
    const char *bare = T(canvas, agrees ? MSG_MEMO_AGREE : MSG_MEMO_AS_BEFORE);
    const char *part = memo.phone[0] != '\0' ? phone_masked(canvas->arena, memo.phone)
                                             : name_words_of(canvas, &memo);
    const char *brief =
        part[0] != '\0' ? button_words(canvas, TF(canvas, label, part), bare) : bare;
    return (struct button){
        .tap = {.id = "contact.memo",
                .action = {ACT_MEMO, agrees, NULL},
                .secrecy = SECRECY_ALL,
                .about = bare},
        .label = button_words(canvas, TF(canvas, label, contact_memo_words(canvas, &memo)), brief),
        .kind = BUTTON_FILLED};
}

static struct button main_button(const struct canvas *canvas)
{
    const struct app *app = canvas->app;
    const struct draft *draft = &app->visit.draft;
    bool is_loan = draft->kind == DRAFT_LOAN;
    struct button next = {.tap = flow_next_tap("contact.next", NULL), .kind = BUTTON_FILLED};
    struct draft_contact memo;
    if (is_complete(app)) {
        next.label = is_loan ? T(canvas, MSG_LEND_TAKE)
                     : draft->kind == DRAFT_NAMING
                         ? T(canvas, MSG_NAV_CONTINUE)
                         : TF(canvas, MSG_NAV_NEXT_STEP, T(canvas, MSG_FORM_STEP_CHECK));
    } else if (!lacks_phone(app) && !lacks_name(app)) {
        next.tap = (struct tap){.id = "contact.agree", .action = {.kind = ACT_AGREE}};
        next.label = T(canvas, is_loan ? MSG_LEND_AGREE_TAKE
                               : draft_is_for_children(draft, app->setup.catalogue)
                                   ? MSG_CONTACT_AGREE_GUARDIAN
                                   : MSG_CONTACT_AGREE_NEXT);
    } else if (contact_find_memo(app, &memo)) {
        next = memo_button(canvas, memo);
    } else {
        next.tap = flow_next_tap("contact.next", asks_name(app) ? "field.name" : "field.phone");
        next.label = say_missing(canvas);
    }
    next.tap.is_submit = is_loan;
    return next;
}

static void view(const struct app *app, struct canvas *canvas)
{
    canvas->has_keys = draft_policy(app)->phone != PHONE_NONE;
    struct box whole = chrome_begin(canvas), rest = whole;
    struct button next = main_button(canvas);
    struct canvas dry = *canvas;
    dry.ui = widget_dry(&canvas->ui);
    chrome_bottom(&dry, &rest, NULL, 0);
    int unread = 0;
    if (has_low_keys(canvas)) {
        draw_name(canvas->ui.list, T(canvas, title_of(app)));
        put_low(canvas, rest);
    } else {
        unread = chrome_column(canvas, put_frame(canvas, rest), "list.contact",
                               T(canvas, title_of(app)), body);
    }
    /* Nobody agrees to a notice that is on a later page. */
    if (unread > 0 && (next.tap.action.kind == ACT_AGREE || next.tap.action.kind == ACT_MEMO)) {
        next = chrome_read_on(canvas, unread);
    }
    chrome_bottom(canvas, &whole, &next, 1);
}

static void key(struct app *app, uint32_t code, struct effects *effects)
{
    (void)effects;
    struct draft_contact *contact = &app->visit.draft.contact;
    if (draft_policy(app)->phone == PHONE_NONE) {
        return;
    }
    bool was_masked = has_earlier_phone(app);
    phone_type(contact->phone, code);
    if (was_masked && !has_earlier_phone(app)) { /* Deleting a digit must not reveal the rest. */
        wipe_memory(contact->phone, sizeof contact->phone);
    }
    if (contact->way == NOTIFY_NEIGHBOUR) {
        notify_choose(app, NOTIFY_OWN);
    }
    contact->choice = draft_phone_is_whole(contact->phone) ? PHONE_CHOICE_GIVEN : PHONE_CHOICE_OPEN;
}

/* Leaving no phone is an equal choice: one tap leads on, unless a kind asks for a full name. */
void contact_leave_none(struct app *app)
{
    struct draft_contact *contact = &app->visit.draft.contact;
    notify_choose(app, NOTIFY_OWN);
    contact->choice = PHONE_CHOICE_NONE;
    wipe_memory(contact->phone, sizeof contact->phone);
    if (draft_policy(app)->name != NAME_FULL) {
        wipe_memory(contact->name, sizeof contact->name);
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
            notify_choose(app, NOTIFY_OWN);
        }
        return true;
    case ACT_PHONE_NONE:
        contact_leave_none(app);
        break;
    case ACT_MEMO:
        contact_take_memo(app);
        contact->has_agreed = contact->has_agreed || action->arg != 0;
        go_on(app);
        break;
    case ACT_AGREE:
    case ACT_NEXT:
        contact->has_agreed = contact->has_agreed || action->kind == ACT_AGREE;
        go_on(app);
        break;
    default:
        return false;
    }
    /* A loan has no review, and the visitor has pressed its button already. */
    if (app_location(app)->screen == SCREEN_THING) {
        (void)app_screen(app)->act(app, &(struct action){.kind = ACT_SUBMIT}, effects);
    }
    return true;
}

const struct screen screen_contact = {.name = "contact",
                                      .is_entering = true,
                                      .digits_max = DRAFT_PHONE_DIGITS,
                                      .view = view,
                                      .act = act,
                                      .key = key};
