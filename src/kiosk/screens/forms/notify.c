/* 怎么通知您: by a call, a text message, a relative's phone, word of mouth, or not at all. arg 1:
 * where they live, for who takes word to them. */
#include <string.h>

#include "base/str.h"
#include "base/wipe.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/kiosk.h"
#include "kiosk/layout/answers.h"
#include "kiosk/layout/writing.h"
#include "kiosk/screens/forms/flow.h"
#include "kiosk/screens/forms/form.h"

/* ACT_CHOOSE's arg is a notify_way, or this. */
enum { THEY_LOOK = -1 };
/* Of a panel 1080 wide: what the question takes above a keyboard. */
enum { QUESTION_PX = 480 };

bool notify_is_offered(const struct app *app)
{
    const struct draft *draft = &app->visit.draft;
    return (draft->kind == DRAFT_BOOKING || draft->kind == DRAFT_REQUEST) &&
           draft_policy(app)->phone != PHONE_NONE;
}

bool notify_allows(const struct app *app, enum notify_way way)
{
    return way == NOTIFY_OWN || way == NOTIFY_TEXT ||
           (notify_is_offered(app) &&
            !draft_is_confidential(&app->visit.draft, app->setup.catalogue));
}

void notify_choose(struct app *app, enum notify_way way)
{
    struct draft_contact *contact = &app->visit.draft.contact;
    /* A number that she has just typed may be a relative's. But one that was given as a relative's
     * is not her own, and her own from an earlier form is not a relative's. */
    bool is_earlier = str_equal(contact->phone, app->visit.memo.contact.phone);
    if ((way == NOTIFY_FAMILY) != (contact->way == NOTIFY_FAMILY) &&
        (way != NOTIFY_FAMILY || is_earlier)) {
        wipe_memory(contact->phone, sizeof contact->phone);
    }
    contact->way = way;
    contact->choice = phone_is_whole(contact->phone) ? PHONE_CHOICE_GIVEN : PHONE_CHOICE_OPEN;
    wipe_memory(contact->home, sizeof contact->home);
}

void notify_move(struct app *app, const struct draft_place *home)
{
    struct draft *draft = &app->visit.draft;
    struct arena arena = {0};
    if (draft->contact.way != NOTIFY_NEIGHBOUR || !place_is_complete(home, PLACE_DOOR)) {
        return;
    }
    const struct canvas canvas = {.app = app, .arena = &arena, .lang = LANG_ZH};
    (void)str_copy(draft->contact.home, sizeof draft->contact.home, place_words(&canvas, home));
    draft->home = *home;
    arena_wipe(&arena);
    arena_fini(&arena);
}

static bool asks_home(const struct app *app)
{
    return app_location(app)->arg != 0;
}

static bool types(const struct app *app)
{
    return asks_home(app) && app->visit.draft.home.is_in_words;
}

static const char *written_address(const struct app *app)
{
    return types(app) ? app->visit.draft.home.words : NULL;
}

static struct field home_field(void)
{
    return (struct field){
        .id = "home",
        .kind = FIELD_PLACE,
        .class = FIELD_CLASS_PERSONAL,
        .place = PLACE_DOOR,
        .label = {text_get(LANG_ZH, MSG_NOTIFY_HOME), text_get(LANG_EN, MSG_NOTIFY_HOME)}};
}

static bool types_door(const struct app *app)
{
    struct field field = home_field();
    return asks_home(app) && door_is_typed(app, &field, &app->visit.draft.home);
}

static void body_home(const struct canvas *canvas, struct column *column)
{
    struct field field = home_field();
    column_title(column, T(canvas, MSG_NOTIFY_HOME),
                 canvas->has_keys ? NULL : T(canvas, MSG_NOTIFY_HOME_HINT));
    column_space(column);
    place_put(canvas, column, &field, &canvas->app->visit.draft.home);
}

static void body_ways(const struct canvas *canvas, struct column *column)
{
    static const struct {
        const char *id;
        int way;
        enum msg label, line;
        bool has_phone;
    } ways[] = {
        {"notify.call", NOTIFY_OWN, MSG_NOTIFY_CALL, MSG_NOTIFY_CALL_HINT, true},
        {"notify.text", NOTIFY_TEXT, MSG_NOTIFY_TEXT, MSG_NOTIFY_TEXT_HINT, true},
        {"notify.family", NOTIFY_FAMILY, MSG_NOTIFY_FAMILY, MSG_NOTIFY_FAMILY_HINT, true},
        {"notify.neighbour", NOTIFY_NEIGHBOUR, MSG_NOTIFY_NEIGHBOUR, MSG_NOTIFY_NEIGHBOUR_HINT,
         false},
        {"notify.self", THEY_LOOK, MSG_NOTIFY_SELF, MSG_NOTIFY_SELF_HINT, false},
    };
    enum { WAYS = sizeof ways / sizeof ways[0] };
    const struct draft_contact *contact = &canvas->app->visit.draft.contact;
    bool looks = contact->way == NOTIFY_OWN && contact->choice == PHONE_CHOICE_NONE;
    int chosen = looks ? THEY_LOOK : (int)contact->way;
    struct choice choices[WAYS];
    size_t n = 0;
    for (size_t i = 0; i < WAYS; i++) {
        if (ways[i].way != THEY_LOOK && !notify_allows(canvas->app, (enum notify_way)ways[i].way)) {
            continue;
        }
        bool is_open = ways[i].has_phone || draft_policy(canvas->app)->phone == PHONE_OPTIONAL;
        choices[n++] =
            (struct choice){.tap = {.id = ways[i].id,
                                    .action = {ACT_CHOOSE, ways[i].way, NULL},
                                    .state = !is_open                ? TAP_DISABLED
                                             : ways[i].way == chosen ? TAP_CHOSEN
                                                                     : TAP_NORMAL},
                            .kind = CHOICE_RADIO,
                            .label = T(canvas, ways[i].label),
                            .line = T(canvas, is_open ? ways[i].line : MSG_NOTIFY_NEEDS_PHONE)};
    }
    column_title(column, T(canvas, MSG_NOTIFY_TITLE), NULL);
    column_content(column);
    column_space(column);
    column_choices(column, choices, n, canvas->app->style.orientation == LANDSCAPE ? 2 : 1);
}

static void view(const struct app *app, struct canvas *canvas)
{
    canvas->has_keys = types(app) || types_door(app);
    struct box rest = chrome_begin(canvas);
    bool is_ready =
        place_is_complete(&app->visit.draft.home, PLACE_DOOR) || typing_composed(app)[0] != '\0';
    struct button next = {.tap = flow_next_tap("notify.next", is_ready ? NULL : "place"),
                          .label = T(canvas, is_ready           ? MSG_NAV_CONTINUE
                                             : types_door(app)  ? MSG_PLACE_DOOR_FIRST
                                             : canvas->has_keys ? MSG_FORM_REQUIRED_TEXT
                                                                : MSG_FORM_REQUIRED_PLACE),
                          .kind = BUTTON_FILLED};
    chrome_bottom(canvas, &rest, &next, asks_home(app) ? 1 : 0);
    if (types_door(app)) {
        struct field field = home_field();
        door_view(canvas, rest, &field, &app->visit.draft.home);
        return;
    }
    if (canvas->has_keys) {
        writing_put(canvas, &rest, style_px(&app->style, QUESTION_PX), TYPING_WITHOUT_DONE, NULL);
    } else {
        box_cut_top(&rest, flow_steps(canvas, rest, FLOW_CONTACT, NULL));
    }
    chrome_column(canvas, rest, "list.notify", T(canvas, MSG_NOTIFY_TITLE),
                  asks_home(app) ? body_home : body_ways);
}

static void to_contact(struct app *app)
{
    while (app_location(app)->screen == SCREEN_NOTIFY) {
        app_back(app);
    }
}

/* Nothing is changed until it is known where they live. */
static bool choose_neighbour(struct app *app, const struct draft_place *home)
{
    struct draft_contact *contact = &app->visit.draft.contact;
    if (!place_is_complete(home, PLACE_DOOR)) {
        return false;
    }
    contact->way = NOTIFY_NEIGHBOUR;
    contact->choice = PHONE_CHOICE_NONE;
    wipe_memory(contact->phone, sizeof contact->phone);
    notify_move(app, home);
    to_contact(app);
    return true;
}

/* Where the form has asked for a door it is not asked again. */
static void ask_home(struct app *app)
{
    const struct draft *draft = &app->visit.draft;
    const struct request_kind *kind = draft->kind == DRAFT_REQUEST
                                          ? catalogue_find_request(app->setup.catalogue, draft->ref)
                                          : NULL;
    for (size_t i = 0; kind && i < form_fields_len(kind); i++) {
        if (kind->fields[i].kind == FIELD_PLACE && kind->fields[i].place == PLACE_DOOR &&
            choose_neighbour(app, &draft->answers[i].place)) {
            return;
        }
    }
    app_go(app, SCREEN_NOTIFY, "");
    app_location_mutable(app)->arg = 1;
}

static void choose(struct app *app, int64_t way)
{
    if (way == NOTIFY_NEIGHBOUR) {
        ask_home(app);
        return;
    }
    to_contact(app);
    if (way == THEY_LOOK) {
        contact_leave_none(app);
    } else {
        notify_choose(app, (enum notify_way)way);
    }
}

static bool act(struct app *app, const struct action *action, struct effects *effects)
{
    struct draft_place *home = &app->visit.draft.home;
    struct field field = home_field();
    (void)effects;
    if (!asks_home(app) && action->kind == ACT_CHOOSE) {
        choose(app, action->arg);
        return true;
    }
    if (types_door(app) && action->kind == ACT_KEY) {
        place_key(home, (uint32_t)action->arg);
        return true;
    }
    if (asks_home(app) && (action->kind == ACT_NEXT || place_act(app, &field, home, action))) {
        (void)choose_neighbour(app, home);
        return true;
    }
    return false;
}

static void key(struct app *app, uint32_t code, struct effects *effects)
{
    (void)effects;
    if (code == EVENT_KEY_ENTER && types_door(app)) {
        (void)choose_neighbour(app, &app->visit.draft.home);
    } else if (types(app) || types_door(app)) {
        place_key(&app->visit.draft.home, code);
    }
}

const struct screen screen_notify = {.name = "notify",
                                     .is_entering = true,
                                     .view = view,
                                     .act = act,
                                     .key = key,
                                     .written_address = written_address,
                                     .types = types};
