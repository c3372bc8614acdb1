#include "kiosk/screens/pages/editing.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "base/hash.h"
#include "base/str.h"
#include "base/utf8.h"

enum { SHOWN = '#' };

static struct studio_world world_of(const struct app *app)
{
    return (struct studio_world){app->setup.store,
                                 app->setup.now,
                                 app->link.state == LINK_OFFLINE,
                                 true,
                                 app->link.state == LINK_NONE,
                                 NULL};
}

static bool is_shown(const struct app *app)
{
    enum screen_id screen = app_location(app)->screen;
    return app->editing != NULL && (screen == SCREEN_STUDIO || screen == SCREEN_PREVIEW);
}

void editing_close(struct app *app)
{
    if (app->editing != NULL) {
        studio_close(app->editing->studio);
        buf_fini(&app->editing->draft);
        free(app->editing);
        app->editing = NULL;
    }
}

static void enter_preview(struct app *app, bool is_preview)
{
    struct editing *editing = app->editing;
    struct location *location = app_location_mutable(app);
    if (is_preview == (location->screen == SCREEN_PREVIEW)) {
        return;
    }
    if (is_preview) {
        editing->lang = app->visit.lang;
        editing->type_scale = app->visit.type_scale;
    } else {
        app->visit.lang = editing->lang;
        app->visit.type_scale = editing->type_scale;
    }
    location->screen = is_preview ? SCREEN_PREVIEW : SCREEN_STUDIO;
    app->visit.shows_more = false;
    app_restyle(app);
}

/* All its pages are one step of the trail: each knows itself where 返回 leads. */
static void show(struct app *app, const char *path)
{
    struct arena arena = {0};
    struct editing *editing = app->editing;
    struct location *location = app_location_mutable(app);
    struct studio_page page = studio_page(editing->studio, path, app->visit.lang, &arena);
    if (!str_equal(page.path, editing->path)) {
        (void)str_copy(editing->path, sizeof editing->path, page.path);
        (void)snprintf(location->ref, sizeof location->ref, "%c%016" PRIx64, SHOWN,
                       hash_text(HASH_BEGIN, page.path));
        location->page = 0;
        editing->input = page.input.kind;
        editing->stamp = studio_stamp(&page.input);
        editing->is_untouched = true;
        for (int lang = 0; lang < LANG_COUNT; lang++) {
            const char *text = page.input.text[lang];
            (void)str_copy(editing->text[lang], sizeof editing->text[lang],
                           text != NULL ? text : "");
            editing->most[lang] = page.input.most[lang];
        }
        /* A new text begins with its Chinese, which is required. */
        editing->writes = editing->text[LANG_EN][0] != '\0' ? app->visit.lang : LANG_ZH;
        typing_leave(app);
        if (page.input.kind != STUDIO_NO_INPUT) {
            typing_write_in(app, editing->writes);
        }
        enter_preview(app, page.look == STUDIO_PREVIEW);
    }
    app->is_stale = true;
    arena_fini(&arena);
}

/* A step of the trail that was just taken has the path for its ref; later that is a hash. */
void editing_load(struct app *app)
{
    struct arena arena = {0};
    struct studio_world world = world_of(app);
    const struct member *member = &app->visit.staff.clerk.member;
    const char *ref = app_location(app)->ref;
    if (app->editing != NULL) {
        studio_follow(app->editing->studio, &world);
    } else if (world.store != NULL && clerk_is_in(&app->visit.staff.clerk) &&
               member_may_publish(member)) {
        app->editing = xalloc(sizeof *app->editing);
        studio_open(&world, member, app->setup.station, &app->editing->studio);
    } else {
        return;
    }
    struct editing *editing = app->editing;
    const char *path = arena_strdup(&arena, ref[0] == SHOWN ? editing->path : ref);
    if (ref[0] != SHOWN) {
        editing->path[0] = '\0';
    }
    /* What it was about may be gone. */
    show(app, path[0] != '\0' ? path : studio_path_of(editing->studio, app->visit.visitor, &arena));
    arena_fini(&arena);
}

static void send(struct app *app, const struct studio_next *next, struct effects *effects)
{
    if (app->visit.staff.is_moving) {
        (void)studio_answered(app->editing->studio, ERR_BUSY, NULL, NULL, app->visit.lang);
        return;
    }
    struct intent *intent = xalloc(sizeof *intent);
    intent->kind = next->kind;
    intent->is_signed = true;
    intent->is_whole = true;
    (void)str_copy(intent->whole.by, sizeof intent->whole.by, app->visit.staff.clerk.member.id);
    (void)str_copy(intent->whole.body, sizeof intent->whole.body, next->body);
    staff_submit(app, intent, effects);
    app->editing->sent_id = app->visit.staff.move.id;
    free(intent);
}

void editing_go(struct app *app, struct studio_next next, struct effects *effects)
{
    if (next.body != NULL) {
        send(app, &next, effects);
    } else if (str_equal(next.path, STUDIO_TO_DESK)) {
        staff_home(app, effects);
    } else if (str_equal(next.path, STUDIO_TO_CALL_OFF) || str_equal(next.path, STUDIO_TO_TELL)) {
        app->visit.staff.has_moved = false;
        app->visit.staff.words = 0;
        app_go(app, str_equal(next.path, STUDIO_TO_TELL) ? SCREEN_TELL : SCREEN_SESSION_OFF, "");
        staff_follow(app, effects);
    } else {
        show(app, next.path);
        app_load(app);
    }
}

static void take_verdict(struct app *app, const struct intent_answer *answer)
{
    struct studio_world world = world_of(app);
    studio_follow(app->editing->studio, &world);
    struct studio_next next = studio_answered(app->editing->studio, answer->status,
                                              &answer->verdict, &answer->op, app->visit.lang);
    studio_follow(app->editing->studio, &world);
    if (is_shown(app)) {
        show(app, next.path);
    }
}

/* The clerk holds one page of sessions, and the answer has the seats of the others beside it. */
static void take_other_seats(struct studio *studio, const char *text)
{
    json_t *answer = json_loads(text, 0, NULL), *seats;
    json_t *others = json_object_get(answer, "other_seats");
    const char *session;
    json_object_foreach(others, session, seats)
    {
        int n = (int)json_integer_value(seats);
        studio_note_seats(studio, session, n, n < 0);
    }
    json_decref(answer);
}

static void take_event(struct app *app, const struct event *event)
{
    if (event->kind == EVENT_ANSWERED && event->ask_id == app->draft_id) {
        app->draft_id = 0;
        if (event->text[0] == '\0' && app->editing != NULL) {
            studio_lost_draft(app->editing->studio, app->visit.lang);
            app->is_stale = true;
        }
    } else if (event->kind == EVENT_ANSWERED && app->editing != NULL && event->text != NULL &&
               strstr(event->text, "\"other_seats\"") != NULL) {
        take_other_seats(app->editing->studio, event->text);
    } else if (event->kind == EVENT_SUBMITTED && app->editing != NULL &&
               event->answer->id == app->editing->sent_id) {
        take_verdict(app, event->answer);
    }
}

/* Puts half-typed words into the draft, as far as they fit. Half a number would be a wrong one. */
static void keep_typed(struct editing *editing)
{
    const struct studio_input typed = {.text = {editing->text[LANG_ZH], editing->text[LANG_EN]}};
    if ((editing->input != STUDIO_LINE && editing->input != STUDIO_LINES) ||
        typed.text[LANG_ZH][0] == '\0' || studio_stamp(&typed) == editing->stamp ||
        studio_is_stale(editing->studio, editing->path, editing->stamp, LANG_ZH)) {
        return;
    }
    for (int lang = 0; lang < LANG_COUNT; lang++) {
        while (utf8_count(editing->text[lang]) > (size_t)editing->most[lang]) {
            utf8_drop_last(editing->text[lang]);
        }
    }
    (void)studio_write(editing->studio, editing->path, typed.text, LANG_ZH);
}

void editing_follow(struct app *app, const struct event *event, struct effects *effects)
{
    if (app->editing != NULL && app->editing->is_left) {
        editing_close(app);
    } else if (app->editing != NULL && !clerk_is_in(&app->visit.staff.clerk)) {
        keep_typed(app->editing);
        app->editing->is_left = true;
    }
    take_event(app, event);
    struct editing *editing = app->editing;
    const struct clerk *clerk = &app->visit.staff.clerk;
    struct buf draft = {0};
    if (editing == NULL) {
        return;
    }
    for (int i = 0; i < clerk->sessions_n; i++) {
        const struct clerk_session *session = &clerk->sessions[i];
        /* What this terminal alone knows is no number to go by. */
        if (!session->is_partial || session->is_off) {
            studio_note_seats(editing->studio, session->id, session->seats, session->is_off);
        }
    }
    if (studio_take_draft(editing->studio, &draft)) {
        buf_fini(&editing->draft);
        editing->draft = draft;
        app->draft_id = app_number(app);
        effects_add(effects, &(struct effect){
                                 .kind = EFFECT_DRAFT, .arg = app->draft_id, .text = draft.data});
    }
}
