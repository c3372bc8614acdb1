/* Every page by ear: each thing as the ring would say it, and once for each screen the ring is led
 * round by a keypad's +. What the terminal hands to the voice is listened to, and the walk goes on
 * as if nobody had been there. */
#include "kiosk/walk/walk.h"

#include <stdlib.h>
#include <string.h>

#include "base/hash.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/kiosk.h"
#include "kiosk/app/ring.h"
#include "kiosk/app/speak.h"
#include "lib/ui/focus.h"

/* ---- what must not be heard ---- */

static void look_for(struct walk *walk, const char *said, const char *secret)
{
    /* A letter or two are in everything that is said. */
    if (utf8_count(secret) >= 3 && strstr(said, secret) != NULL) {
        walk_tell(walk, "read aloud it gives away", secret, (struct box){0});
    }
}

/* A confidential kind is not called by its name. */
static void listen_for_names(struct walk *walk, const char *said)
{
    const struct app *app = &walk->world->app;
    const struct catalogue *catalogue = app->setup.catalogue;
    for (size_t i = 0; i < catalogue->requests_len; i++) {
        const struct request_kind *kind = &catalogue->requests[i];
        if (kind->is_confidential) {
            look_for(walk, said, text_in(kind->name, app->visit.lang));
        }
    }
    for (size_t i = 0; i < catalogue->series_len; i++) {
        if (catalogue->series[i].is_confidential) {
            look_for(walk, said, text_in(catalogue->series[i].name, app->visit.lang));
        }
    }
}

/* What is there to be tapped is read as what it is, whether somebody tapped it or not. */
static bool is_offered(const struct draw_list *list, const char *text)
{
    const struct draw_cmd *cmd = NULL;
    while ((cmd = draw_next_node(list, cmd)) != NULL) {
        if ((cmd->node.role == ROLE_TAB || stops_is_option(&cmd->node)) &&
            strstr(cmd->node.name, text) != NULL) {
            return true;
        }
    }
    return false;
}

/* Whatever was filled in so far must not be heard, nor how it is shown in short. */
static void listen_for_answers(struct walk *walk, const char *said)
{
    struct app *app = &walk->world->app;
    struct arena arena = {0};
    const char *phones[] = {app->visit.draft.contact.phone, app->visit.lookup.phone,
                            app->visit.rider.phone};
    for (size_t i = 0; i < sizeof phones / sizeof phones[0]; i++) {
        const char *phone = phones[i];
        if (strlen(phone) > 4) {
            look_for(walk, said, phone);
            look_for(walk, said, phone + strlen(phone) - 4);
            /* As it is shown; its first three digits alone may count something else. */
            look_for(walk, said, arena_printf(&arena, "%.3s %c", phone, phone[3]));
        }
    }
    look_for(walk, said, app->visit.draft.contact.name);
    if (strlen(typing_composed(app)) > 3) {
        look_for(walk, said, typing_composed(app));
    }
    for (size_t i = 0; i < DRAFT_ANSWERS_MAX; i++) {
        const struct draft_answer *answer = &app->visit.draft.answers[i];
        if (answer->text[0] != '\0' && !is_offered(app_frame(app), answer->text)) {
            look_for(walk, said, answer->text);
        }
        look_for(walk, said, answer->place.words);
        if (answer->place.unit > 0) {
            look_for(walk, said,
                     text_fmt(&arena, app->visit.lang, MSG_PLACE_UNIT_NAME,
                              text_number(&arena, answer->place.unit)));
        }
    }
    arena_fini(&arena);
}

static void listen(struct walk *walk, const char *said)
{
    listen_for_names(walk, said);
    listen_for_answers(walk, said);
}

/* ---- the page as a whole ---- */

/* It is the same for everybody. Only when it is read whole do its names tell of no choice. */
static bool is_timetable(enum screen_id screen)
{
    return screen == SCREEN_HOME || screen == SCREEN_ATTRACT || screen == SCREEN_ACTIVITIES;
}

/* The first key: the page is told, and begins with its title; a dialog with its question. */
static void hear_title(struct walk *walk, const struct draw_list *list)
{
    const struct app *app = &walk->world->app;
    static const struct known nothing;
    static struct narration page, news, title;
    struct listener listener = speak_listener(app);
    page = news = title = (struct narration){0};
    struct listener of_page = speak_page_listener(app);
    narrate_page(&of_page, list, &page);
    narrate_news(&listener, list, &nothing, NEWS_OF_ALL, &news);
    const struct draw_cmd *cmd = NULL;
    bool is_dialog = app->visit.idle.state != IDLE_NO || app->visit.scan.news != SCAN_NOTHING;
    while ((cmd = draw_next_node(list, cmd)) != NULL &&
           cmd->node.role != (is_dialog ? ROLE_ALERT : ROLE_TITLE))
        ;
    narrate_text(&listener, cmd ? cmd->node.name : list->name ? list->name : "", &title);
    if (title.len == 0 || !str_starts(page.text, title.text) ||
        !str_starts(news.text, title.text)) {
        walk_tell(walk, "it does not say its title", title.text, list->window);
    }
    if (!is_timetable(app_location(app)->screen)) {
        listen_for_names(walk, page.text);
    }
    listen_for_answers(walk, page.text);
    listen(walk, news.text);
}

/* ---- thing by thing ---- */

/* Two records can be alike on the screen too, such as false alarms of the same minute. */
static bool are_like_records(const struct app *app, const struct draw_node *a,
                             const struct draw_node *b)
{
    return app_location(app)->screen == SCREEN_LEDGER && a->role == ROLE_ITEM &&
           b->role == ROLE_ITEM && str_equal(a->name, b->name) && str_equal(a->value, b->value);
}

/* A loudspeaker calls every confidential result by the neutral title, so that bystanders cannot
 * tell which one is chosen. With headphones they must differ. */
static bool is_disguised(const struct app *app, const struct draw_node *node)
{
    const struct catalogue *catalogue = app->setup.catalogue;
    for (size_t i = 0; app_location(app)->screen == SCREEN_SEARCH && i < catalogue->requests_len;
         i++) {
        const struct request_kind *kind = &catalogue->requests[i];
        if (kind->is_confidential &&
            strstr(node->name, text_in(kind->name, app->visit.lang)) != NULL) {
            return true;
        }
    }
    return false;
}

/* Without headphones the keys that write are all one. */
static void hear_stops(struct walk *walk, const struct draw_list *list, bool has_headphones)
{
    const struct app *app = &walk->world->app;
    static struct narration said;
    uint64_t names[STOPS_MAX];
    struct stops stops;
    struct listener listener = speak_listener(app);
    listener.has_headphones = has_headphones;
    stops_make(list, &app->style, STOPS_BY_ARROWS, &stops);
    for (int i = 0; i < stops.n; i++) {
        const struct draw_cmd *cmd = stops.at[i];
        said.len = 0;
        said.lines = 0;
        said.text[0] = '\0';
        narrate_node(&listener, list, cmd, &said);
        names[i] = hash_text(HASH_BEGIN, said.text);
        bool is_key = stops_is_key(&cmd->node) && !has_headphones;
        bool may_be_alike = is_key || (!has_headphones && is_disguised(app, &cmd->node));
        for (int k = 0; k < i && !may_be_alike; k++) {
            if (names[k] == names[i] && !are_like_records(app, &stops.at[k]->node, &cmd->node) &&
                !action_equal(&stops.at[k]->node.action, &cmd->node.action)) {
                walk_tell(walk, "two things are said alike", said.text, cmd->seen);
                break;
            }
        }
        if (said.len == 0) {
            walk_tell(walk, "under the ring it says nothing", cmd->node.id, cmd->seen);
        }
        if (is_key && cmd->node.action.kind != ACT_PAD && cmd->node.action.arg > ' ' &&
            !str_starts(said.text, text_get(app->visit.lang, MSG_SPEAK_KEY_HIDDEN))) {
            walk_tell(walk, "a key is named aloud", said.text, cmd->seen);
        }
        if (!has_headphones) {
            listen(walk, said.text);
        }
    }
}

/* What a finger can touch, the ring comes to; only a pad to draw on is no use to it. */
static void look_at_stops(struct walk *walk, const struct draw_list *list)
{
    struct stops stops;
    const struct draw_cmd *cmd = NULL;
    stops_make(list, &walk->world->app.style, STOPS_BY_ARROWS, &stops);
    while ((cmd = draw_next_node(list, cmd)) != NULL) {
        bool is_touchable = cmd->node.action.kind != 0 && cmd->node.action.kind != ACT_INK &&
                            cmd->node.enabled == NODE_ENABLED;
        if (is_touchable &&
            (stops_index(&stops, cmd) < 0 || draw_find_id(list, cmd->node.id) != cmd)) {
            walk_tell(walk, "the ring does not come to it", cmd->node.name, cmd->seen);
        }
    }
    const struct draw_cmd *first = stops_first(&stops);
    int kind = first ? first->node.action.kind : ACT_NONE;
    if (kind == ACT_END || kind == ACT_CALL || kind == ACT_CALL_OFF || kind == ACT_PLACE_AGAIN ||
        kind == ACT_ASK_CANCEL || kind == ACT_EDIT) {
        walk_tell(walk, "the ring begins on what undoes", first->node.name, first->seen);
    }
}

void walk_ring(struct walk *walk)
{
    struct app *app = &walk->world->app;
    const struct draw_list *list = app_frame(app);
    hear_title(walk, list);
    hear_stops(walk, list, false);
    hear_stops(walk, list, true);
    look_at_stops(walk, list);
}

/* Real keys, once for each screen: every press is answered, and the round comes to its end. */
static void go_round(struct walk *walk)
{
    struct world *world = walk->world;
    struct app *app = &world->app;
    struct visit *before = xalloc(sizeof *before);
    struct glance glance = app->glance;
    char first[CONTENT_ID_SIZE] = "";
    *before = app->visit;
    app->visit.speaking.is_guiding = true; /* staff would have asked for it */
    for (int i = 0; i == 0 || (i < STOPS_MAX && !(i > 1 && str_equal(world_focus(world), first)));
         i++) {
        buf_clear(&world->heard);
        world_event(world, (struct event){.kind = EVENT_KEY, .key = EVENT_KEY_PAD_PLUS});
        if (i == 0) {
            (void)str_copy(first, sizeof first, world_focus(world));
        }
        if (world->heard.len == 0 || i == STOPS_MAX - 1) {
            walk_tell(walk, "the ring goes round in silence, or for ever", world_focus(world),
                      (struct box){0});
            break;
        }
        listen(walk, world->heard.data);
    }
    app->visit = *before;
    app->glance = glance;
    app->is_speaking = false;
    app->is_stale = true;
    buf_clear(&world->heard);
    buf_clear(&world->all_heard);
    free(before);
}

void walk_ring_round(struct walk *walk)
{
    const struct app *app = &walk->world->app;
    char which[CONTENT_ID_SIZE] = "ring ";
    (void)str_copy(which + strlen(which), sizeof which - strlen(which), app_screen_name(app));
    bool is_quiet = app->visit.note.state == NOTE_NONE && !app->is_speaking &&
                    app->visit.burst.len == 0 && app_screen(app)->phase != SCREEN_BEFORE_VISIT;
    if (is_quiet && walk_is_new(walk, which)) {
        go_round(walk);
    }
}
