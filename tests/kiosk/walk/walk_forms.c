/* Any form, filled in as far as its result. */
#include "kiosk/walk/walk.h"

#include <stdio.h>
#include <string.h>

#include "base/str.h"
#include "kiosk/app/typing.h"

enum { STEPS_MAX = 40 };

static bool is_shown(const struct walk *walk, enum screen_id screen)
{
    return app_location(&walk->world->app)->screen == screen;
}

/* The last key is held back for a moment: it could be a scan. */
static void type(struct walk *walk, const char *text)
{
    world_type(walk->world, text, 100);
    world_wait(walk->world, 100);
}

static bool can_tap(const struct walk *walk, const char *id)
{
    const struct draw_cmd *cmd = draw_find_id(app_frame(&walk->world->app), id);
    return cmd && cmd->node.enabled == NODE_ENABLED;
}

/* Whether a choice of the same field is on already. */
static bool is_answered(const struct draw_list *list, const char *id)
{
    const char *dot = strrchr(id, '.');
    const struct draw_cmd *cmd = NULL;
    while (dot && (cmd = draw_next_node(list, cmd)) != NULL) {
        const char *end = strrchr(cmd->node.id, '.');
        if (cmd->node.role == ROLE_CHECK && str_equal(cmd->node.value, "on") && end &&
            end - cmd->node.id == dot - id && str_starts(id, "field.") &&
            strncmp(cmd->node.id, id, (size_t)(dot - id)) == 0) {
            return true;
        }
    }
    return false;
}

/* The id of the first unanswered thing on a form's page: a choice of a field nothing is chosen of,
 * or a part of a place. */
static bool find_open(const struct walk *walk, char *out, size_t size)
{
    const struct draw_list *list = app_frame(&walk->world->app);
    const struct draw_cmd *cmd = NULL;
    while ((cmd = draw_next_node(list, cmd)) != NULL) {
        const char *id = cmd->node.id;
        bool is_choice = cmd->node.role == ROLE_CHECK && str_equal(cmd->node.value, "off") &&
                         !is_answered(list, id);
        bool is_part = str_starts(id, "place.") && !str_equal(id, "place.again") &&
                       !str_equal(id, "place.other");
        if (cmd->node.enabled == NODE_ENABLED && (is_choice || is_part)) {
            (void)snprintf(out, size, "#%s", id);
            return true;
        }
    }
    return false;
}

/* The screen while it is read out, with the volume on it. */
static void look_while_it_speaks(struct walk *walk)
{
    if (walk->is_direct || !walk_tap(walk, "#nav.speak")) {
        return;
    }
    walk_see(walk);
    walk_tap(walk, "#nav.speak");
}

/* Every way to write, with and without something written; looked at once on each kind of page. */
static void look_at_pads(struct walk *walk, const char *page)
{
    static const char *const steps[] = {
        "#pad.signs", "#pad.letters", "#pad.to-latin", "#pad.shift", "#pad.to-pinyin",
        "#key.s",     "#key.h",       "#key.i",        "#pad.open",  "#pad.on",
        "#pad.close", "#key.clear",   "#pad.ink",      "draw",       "#pad.open",
        "#pad.on",    "#pad.close",   "#nav.reach",    "#pad.again", "#pad.pinyin",
        "#nav.reach", "#pad.to-latin"};
    if (!walk_is_new(walk, page)) {
        return;
    }
    for (size_t i = 0; i < sizeof steps / sizeof steps[0]; i++) {
        if (str_equal(steps[i], "draw")) {
            (void)world_draw(walk->world, "100,300 900,300 / 500,100 500,900");
        } else if (!walk_tap(walk, steps[i])) {
            continue;
        }
        world_wait(walk->world, INK_WAIT_MS);
        walk_see(walk);
    }
}

/* What may be said instead of written: said, heard, kept, and taken back. */
static void look_at_note(struct walk *walk)
{
    static const char *const steps[] = {"#note.open", "#note.start", "#note.stop",  "#note.play",
                                        "#note.hush", "#note.drop",  "#note.start", "#note.stop",
                                        "#note.keep", "#note.forget"};
    if (!can_tap(walk, "note.open") || !walk_is_new(walk, "a spoken note")) {
        return;
    }
    for (size_t i = 0; i < sizeof steps / sizeof steps[0]; i++) {
        if (!walk_tap(walk, steps[i])) {
            walk_tell(walk, "no way", steps[i], app_frame(&walk->world->app)->window);
        }
        walk_look_through(walk);
    }
}

/* A place that is in no list, once for each scope. */
static void look_at_own_place(struct walk *walk)
{
    const char *which = can_tap(walk, "place.street") ? "a spot in words" : "a door in words";
    if (can_tap(walk, "place.other") && walk_is_new(walk, which)) {
        walk_tap(walk, "#place.other");
        walk_see(walk);
        look_at_note(walk);
        type(walk, "the third house behind the old market hall, upstairs");
        walk_see(walk);
        app_act(&walk->world->app, &(struct action){.kind = ACT_PLACE_AGAIN}, &(struct effects){0});
    }
}

/* One question, on as many pages as it takes; false: its answer has led on. */
static bool fill_page(struct walk *walk)
{
    const struct app *app = &walk->world->app;
    int arg = app_location(app)->arg;
    char id[128];
    look_at_own_place(walk);
    look_while_it_speaks(walk);
    for (int page = 0; page < 12; page++) {
        walk_visit(walk);
        for (int i = 0; i < 8 && find_open(walk, id, sizeof id); i++) {
            walk_tap(walk, id);
            if (!is_shown(walk, SCREEN_FORM) || app_location(app)->arg != arg) {
                return false;
            }
            walk_visit(walk);
        }
        if (!can_tap(walk, "nav.next")) {
            break;
        }
        walk_tap(walk, "#nav.next");
    }
    if (can_tap(walk, "pad.building") || (typing_is_on(app) && typing_mode(app) == PAD_INK)) {
        walk_tap(walk, "#pad.pinyin");
    }
    if (can_tap(walk, "key.0") && !typing_is_on(app)) {
        type(walk, "201");
        walk_visit(walk);
    }
    if (can_tap(walk, "key.a")) {
        look_at_note(walk);
        look_at_pads(walk, "pads of a form");
        type(walk, walk->is_direct ? "ABC" : "20 lamps near the north gate");
        walk_visit(walk);
    }
    return true;
}

/* Surname: the first key there is; in full: letters. */
static void choose_name(struct walk *walk)
{
    char id[64] = "";
    walk_see(walk);
    if (!walk->is_direct && walk_tap(walk, "#name.list") &&
        walk_is_new(walk, "a surname that is written")) {
        walk_tap(walk, "#name.write");
    }
    if (typing_is_on(&walk->world->app)) {
        walk_see(walk);
        walk_tap(walk, "#pad.pinyin");
        look_at_pads(walk, "pads of a name");
        type(walk, walk->is_direct ? "ABC" : "Wang");
        walk_see(walk);
        walk_tap(walk, "#candidate.0");
        return;
    }
    for (int page = 0; page < 6 && !id[0]; page++) {
        const struct draw_list *list = app_frame(&walk->world->app);
        const struct draw_cmd *cmd = NULL;
        walk_visit(walk);
        while ((cmd = draw_next_node(list, cmd)) != NULL && !id[0]) {
            if (str_starts(cmd->node.id, "key.") && cmd->node.action.kind == ACT_NAME) {
                (void)snprintf(id, sizeof id, "#%s", cmd->node.id);
            }
        }
        if (!id[0]) {
            walk_tap(walk, "#nav.next");
        }
    }
    walk_tap(walk, id);
    walk_look_through(walk);
}

/* The other ways to be told, and the longest number there is. */
static void look_at_ways(struct walk *walk)
{
    static const char *const steps[] = {"#contact.notify", "#notify.family", "#contact.notify",
                                        "#notify.neighbour", "#place.other"};
    struct app *app = &walk->world->app;
    bool is_optional = draft_asks(&app->visit.draft, app->setup.catalogue)->phone == PHONE_OPTIONAL;
    if (!can_tap(walk, "contact.notify") ||
        !walk_is_new(walk, is_optional ? "ways without a phone" : "ways with a phone")) {
        return;
    }
    struct draft_contact before = app->visit.draft.contact;
    int at = app->visit.trail.n - 1;
    type(walk, "00123456789012345");
    walk_see(walk);
    for (size_t i = 0; i < sizeof steps / sizeof steps[0] && walk_tap(walk, steps[i]); i++) {
        walk_see(walk);
    }
    if (can_tap(walk, "notify.next") || typing_is_on(app)) {
        type(walk, "B12");
        walk_tap(walk, "#notify.next");
        walk_see(walk);
    }
    app->visit.draft.contact = before;
    app_return(app, at);
}

/* Home with the way back to it, for each size that tiles may have. */
static void look_at_kept(struct walk *walk)
{
    struct app *app = &walk->world->app;
    enum visitor visitor = app->visit.visitor;
    if (draft_is_confidential(&app->visit.draft, app->setup.catalogue) ||
        !walk_is_new(walk, "a form that is kept") || !walk_tap(walk, "#nav.home")) {
        return;
    }
    for (int i = VISITOR_COUNT; i >= 0; i--) {
        app->visit.visitor = i > 0 ? (enum visitor)(i - 1) : visitor;
        app_restyle(app);
        app_load(app);
        walk_see(walk);
    }
    walk_tap(walk, "#home.resume");
}

static void delete_phone(struct walk *walk)
{
    for (int i = 0; i < 11; i++) {
        world_event(walk->world, (struct event){.kind = EVENT_KEY, .key = EVENT_KEY_DELETE});
    }
}

void walk_type_new_phone(struct walk *walk)
{
    char phone[sizeof "13800376021"];
    /* The digits that differ are those that a screen hides. */
    (void)snprintf(phone, sizeof phone, "138%04u6022", walk->phones++ % 10000);
    type(walk, phone);
}

static void give_phone(struct walk *walk)
{
    if (walk->is_direct) {
        walk_type_new_phone(walk);
        return;
    }
    type(walk, "12345678901");
    walk_visit(walk);
    look_while_it_speaks(walk);
    delete_phone(walk);
    type(walk, "13800376021");
    if (is_shown(walk, SCREEN_LIMIT)) { /* seen; from here on it is somebody else each time */
        walk_visit(walk);
        walk_tap(walk, "#nav.back");
        delete_phone(walk);
        walk_type_new_phone(walk);
    }
}

static void give_contact(struct walk *walk, bool leaves_phone)
{
    walk_visit(walk);
    look_at_ways(walk);
    look_at_kept(walk);
    if (!leaves_phone && can_tap(walk, "contact.none")) {
        walk_tap(walk, "#contact.none");
        if (is_shown(walk, SCREEN_REVIEW)) {
            return;
        }
    }
    if (can_tap(walk, "field.name")) {
        walk_tap(walk, "#field.name");
        choose_name(walk);
        walk_tap(walk, "#name.done");
    }
    give_phone(walk);
    while (walk_tap(walk, "#nav.on")) {
        walk_see(walk);
    }
    walk_visit(walk);
    walk_tap(walk, can_tap(walk, "contact.agree") ? "#contact.agree" : "#contact.next");
}

/* As the step is for who has sent something before in this visit. */
static void look_with_memo(struct walk *walk)
{
    struct app *app = &walk->world->app;
    struct memo before = app->visit.memo, *memo = &app->visit.memo;
    *memo = (struct memo){
        .contact = {.name = "Ouyang", .phone = "13800376021", .choice = PHONE_CHOICE_GIVEN},
        .terms = *draft_asks(&app->visit.draft, app->setup.catalogue),
        .door = {.way = PLACE_WAY_HOME, .building = 1, .unit = 1, .room = "101"}};
    (void)str_copy(memo->door.estate, sizeof memo->door.estate,
                   app->setup.catalogue->estates[0].id);
    app->is_stale = true;
    if (can_tap(walk, "contact.memo") || can_tap(walk, "place.memo")) {
        walk_see(walk);
    }
    *memo = before;
    app->is_stale = true;
}

static bool is_at_end(const struct walk *walk)
{
    return is_shown(walk, SCREEN_RESULT) || is_shown(walk, SCREEN_LENT);
}

void walk_go_through(struct walk *walk, bool leaves_phone)
{
    for (int i = 0; i < STEPS_MAX && !is_at_end(walk); i++) {
        if (!walk->is_direct) {
            look_with_memo(walk);
        }
        if (is_shown(walk, SCREEN_FORM)) {
            if (fill_page(walk) && !walk_tap(walk, "#field.agree") &&
                !walk_tap(walk, "#form.next")) {
                break;
            }
        } else if (is_shown(walk, SCREEN_CHILDREN)) {
            walk_look_through(walk);
            world_type(walk->world, "LELE", 100);
            world_type(walk->world, (char[]){(char)('A' + i % 26), '\0'}, 100);
            walk_tap(walk, "#children.next");
        } else if (is_shown(walk, SCREEN_CONTACT)) {
            give_contact(walk, leaves_phone);
        } else if (is_shown(walk, SCREEN_SHARING)) {
            walk_look_through(walk);
            walk_tap(walk, "#sharing.yes");
        } else {
            walk_look_through(walk);
            walk_tap(walk, "#submit");
        }
    }
    if (!is_at_end(walk)) {
        walk->problems++;
        printf("no result: %s, at %s %s\n", walk->way, app_screen_name(&walk->world->app),
               app_location(&walk->world->app)->ref);
    }
    walk_look_through(walk);
    look_while_it_speaks(walk);
}
