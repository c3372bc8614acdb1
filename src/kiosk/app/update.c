#include "kiosk/app/update.h"

#include <string.h>

#include "base/hash.h"
#include "base/str.h"
#include "kiosk/app/card.h"
#include "kiosk/app/glance.h"
#include "kiosk/app/keys.h"
#include "kiosk/app/network.h"
#include "kiosk/app/own_lookup.h"
#include "kiosk/app/ring.h"
#include "kiosk/app/scan.h"
#include "kiosk/app/speak.h"
#include "kiosk/app/touch.h"
#include "kiosk/app/visit.h"

void app_init(struct app *app, const struct app_setup *setup)
{
    memset(app, 0, sizeof *app);
    app->setup = *setup;
    app->lasting.touched_ms = setup->at_ms; /* nothing is wiped before ops can be made */
    visit_begin(app, SCREEN_HOME);
    app->printer = PRINTER_NONE;
    app->link.has_content = setup->catalogue != NULL;
    app->link.is_enrolled = true;
    draw_list_begin(&app->frames[0], &app->frame_arenas[0], setup->width_px, setup->height_px);
    draw_list_begin(&app->frames[1], &app->frame_arenas[1], setup->width_px, setup->height_px);
    app_restyle(app);
    app_load(app);
    glance_begin(app);
}

void app_destroy(struct app *app)
{
    if (app->setup.screens != NULL) { /* else the program has not come as far as app_init */
        app->setup.screens->destroy(app);
    }
    arena_fini(&app->model.arena);
    note_destroy(&app->visit.note);
    buf_wipe(&app->visit.listening.ogg);
    arena_fini(&app->frame_arenas[0]);
    arena_fini(&app->frame_arenas[1]);
}

static void follow_link(struct app *app, const struct event *event, struct effects *effects)
{
    bool was_offline = app->link.state == LINK_OFFLINE;
    bool is_offline = event->link.state == LINK_OFFLINE;
    if (is_offline && !was_offline) {
        app->offline_since_ms = event->at_ms;
    }
    bool is_changed =
        app->link.state != event->link.state || app->link.is_refused != event->link.is_refused;
    bool was_retired = app_is_retired(app);
    app->link = event->link;
    if (app_is_retired(app) && !was_retired) {
        visit_close(app, effects);
        return;
    }
    if (app_follow_use(app)) {
        return;
    }
    if (app->link.is_refused && app_is_step_of_form(app_location(app)->screen)) {
        app_go_final(app, SCREEN_CALL); /* nobody fills in what goes nowhere */
    } else if (is_changed) {
        app_load(app); /* other places can be promised now */
        lookup_follow(app, effects);
        staff_follow(app, effects);
    }
    app->is_stale = true;
}

/* Before anything else looks at them: of a catalogue that was replaced nothing holds any more. */
static void follow_setup(struct app *app, const struct event *event, struct effects *effects)
{
    instant before = app->setup.now;
    app->setup.now = event->now;
    app->setup.at_ms = event->at_ms;
    app->is_stale = app->is_stale || app->setup.has_lost_time != event->has_lost_time;
    app->setup.has_lost_time = event->has_lost_time;
    if (event->kind == EVENT_CONTENT) {
        app->setup.catalogue = event->catalogue;
        visit_new_content(app);
    } else if (before / MINUTE_S != event->now / MINUTE_S) {
        /* The clock in the header, places that close, and what is “in 20 minutes”. */
        app_load(app);
        lookup_follow(app, effects); /* of what others filed nothing is told here unless asked */
        staff_follow(app, effects);
    }
    visit_turn_day(app, before);
}

static void follow_size(struct app *app, const struct event *event)
{
    app->setup.width_px = event->x;
    app->setup.height_px = event->y;
    app_restyle(app);
}

static void follow_printers(struct app *app, const struct event *event)
{
    if (event->kind == EVENT_PRINT_JOB) {
        submission_printed(app, event);
        return;
    }
    if (event->kind == EVENT_DESK) {
        app->desk = event->desk;
    } else {
        app->printer = event->printer;
    }
    app->is_stale = true;
}

static void follow_answer(struct app *app, const struct event *event, struct effects *effects)
{
    if (staff_submitted(app, event, effects) || event->answer->id == app->lasting.sos.id) {
        return;
    }
    if (event->answer->kind == OP_CALL || event->answer->kind == OP_CALL_OFF) {
        call_answered(app, event, effects);
    } else {
        submission_answered(app, event, effects);
        rider_submitted(app, event, effects);
    }
}

static uint64_t hash_ringing(const struct app *app)
{
    const struct alarm *ringing = app->model.alert.ringing;
    return ringing != NULL ? hash_text(HASH_BEGIN, ringing->id) : 0;
}

static void follow_data(struct app *app, const struct event *event, struct effects *effects)
{
    visit_watch_staff(app, effects);
    staff_hear(app, effects);
    submission_follow(app, effects);
    lookup_follow(app, effects);
    if (event->kind == EVENT_DATA) {
        uint64_t before = hash_ringing(app);
        app_load(app);
        /* The desk's list is otherwise renewed once a minute, and alarms are taken from it. */
        if (hash_ringing(app) != before && app_location(app)->screen == SCREEN_DESK) {
            staff_follow(app, effects);
        }
    }
}

static void take_answer(struct app *app, const struct event *event, struct effects *effects)
{
    if (!staff_answered(app, event, effects) && !rider_answered(app, event) &&
        !own_lookup_answered(app, event)) {
        lookup_answered(app, event, effects);
    }
    lookup_follow_staff(app, effects);
}

/* What looks at the state that an event has led to. */
void app_finish_update(struct app *app, const struct event *event, struct effects *effects)
{
    card_follow(app, effects);
    note_follow(app, event, effects);
    listen_follow(app, event, effects);
    if (app_screen(app)->follow) {
        app_screen(app)->follow(app, effects);
    }
    app->setup.screens->follow(app, event, effects);
    network_follow(app, event, effects);
    missed_follow(app);
    ring_follow(app);
    speak_follow(app, event, effects);
    glance_follow(app, event);
}

static void follow_voice(struct app *app, const struct event *event, struct effects *effects)
{
    if (event->kind == EVENT_SPEECH) {
        speak_news(app, event);
        return;
    }
    speak_headphones(app, event->is_plugged, effects);
}

static void follow_time(struct app *app, struct effects *effects)
{
    touch_time(app, effects);
    ring_time(app, effects);
    call_time(app);
    visit_time(app, effects);
    staff_time(app, effects);
}

static void take_candidates(struct app *app, const struct event *event, struct effects *effects)
{
    struct waiting_tap tap;
    typing_answered(app, event, effects);
    if (typing_take_waiting(app, &tap)) {
        app_act(app, &(struct action){tap.kind, tap.arg, tap.ref}, effects);
    }
}

static void apply_event(struct app *app, const struct event *event, struct effects *effects)
{
    switch (event->kind) {
    case EVENT_TIME:
        follow_time(app, effects);
        break;
    case EVENT_TOUCH_DOWN:
    case EVENT_TOUCH_UP:
    case EVENT_TOUCH_MOVE:
    case EVENT_TOUCH_LOST:
        touch_take(app, event, effects);
        break;
    case EVENT_KEY:
        keys_take(app, event, effects);
        break;
    case EVENT_RESIZED:
        follow_size(app, event);
        break;
    case EVENT_DATA:
    case EVENT_CONTENT: /* it may move or call off what was booked */
        follow_data(app, event, effects);
        break;
    case EVENT_LINK:
        follow_link(app, event, effects);
        break;
    case EVENT_PRINTER:
    case EVENT_DESK:
    case EVENT_PRINT_JOB:
        follow_printers(app, event);
        break;
    case EVENT_SUBMITTED:
        follow_answer(app, event, effects);
        break;
    case EVENT_ENTRY:
        take_candidates(app, event, effects);
        break;
    case EVENT_ANSWERED:
        take_answer(app, event, effects);
        break;
    case EVENT_SIGNED_IN:
        staff_signed_in(app, event->signed_in, effects);
        break;
    case EVENT_SPEECH:
    case EVENT_HEADPHONES:
        follow_voice(app, event, effects);
        break;
    case EVENT_NOTE:
        note_take(app, event->note);
        break;
    case EVENT_DISK:
    case EVENT_NETWORK:
        break;
    case EVENT_PAUSE:
        visit_pause(app, event->pause, effects);
        break;
    }
}

/* Whether the field holds another text than the results belong to. */
static bool is_search_behind(const struct app *app)
{
    const struct finder *finder = &app->visit.finder;
    return !str_starts(finder->asked, finder->typed) ||
           !str_equal(finder->asked + strlen(finder->typed), typing_composed(app));
}

bool app_begin_update(struct app *app, const struct event *event, struct effects *effects)
{
    effects->n = 0;
    follow_setup(app, event, effects);
    keys_flush(app, event, effects);
    typing_time(app, effects);
    apply_event(app, event, effects);
    return app_location(app)->screen == SCREEN_SEARCH && is_search_behind(app);
}

void app_update(struct app *app, const struct event *event, struct effects *effects)
{
    (void)app_begin_update(app, event, effects);
    app_finish_update(app, event, effects);
}

int64_t app_deadline_ms(const struct app *app)
{
    int64_t at = visit_deadline_ms(app);
    int64_t record_at_ms = app->visit.lookup.record_at_ms;
    int64_t others[] = {keys_deadline_ms(app),
                        record_at_ms > app->setup.at_ms ? record_at_ms : INT64_MAX,
                        touch_deadline_ms(app),
                        glance_deadline_ms(app),
                        ring_deadline_ms(app),
                        typing_deadline_ms(app),
                        staff_deadline_ms(app),
                        call_deadline_ms(app),
                        card_deadline_ms(app),
                        note_deadline_ms(app),
                        listen_deadline_ms(app),
                        network_deadline_ms(app),
                        app->lasting.rings_ms != 0 ? app->lasting.rings_ms : INT64_MAX,
                        app->sheet.since_ms != 0 ? app->sheet.look_ms : INT64_MAX,
                        app->machine.is_open ? app->machine.look_at_ms : INT64_MAX};
    for (size_t i = 0; i < sizeof others / sizeof others[0]; i++) {
        at = others[i] < at ? others[i] : at;
    }
    return at;
}

static bool is_printing(int64_t job, enum printer_job_state state)
{
    return job != 0 && (state == PRINTER_JOB_QUEUED || state == PRINTER_JOB_SENDING);
}

bool app_is_settled(const struct app *app)
{
    bool prints = is_printing(app->visit.submission.job, app->visit.submission.job_state) ||
                  is_printing(app->visit.page_job, app->visit.page_job_state);
    return app->visit.burst.len == 0 && app->visit.ring.up_ms == 0 &&
           app->visit.submission.state != SUBMISSION_SENT && !app->visit.call.is_sending &&
           app->visit.sos.sending == 0 && app->lasting.call_off.id == 0 && !prints &&
           !app->visit.lookup.is_asking && app->visit.lookup.own.ask_id == 0 &&
           app->visit.rider.ask_id == 0 && staff_is_settled(app) && app->draft_id == 0 &&
           !app->link.is_busy && typing_is_settled(app) && !app->machine.is_printing &&
           app->visit.note.state != NOTE_WAITS && note_deadline_ms(app) == INT64_MAX &&
           app->visit.listening.state != LISTEN_OPENING;
}

const char *app_screen_name(const struct app *app)
{
    if (app->visit.idle.state == IDLE_WARNING) {
        return "idle";
    }
    if (app->visit.scan.news != SCAN_NOTHING) {
        return "scan";
    }
    return app_screen(app)->name;
}
