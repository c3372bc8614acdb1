#include "kiosk/app/staff.h"

#include <stdlib.h>
#include <string.h>

#include "base/str.h"
#include "core/crypto/badge.h"
#include "core/staff/member.h"
#include "core/store/records/query.h"
#include "kiosk/app/alert.h"
#include "kiosk/app/screen.h"

static bool is_locked(const struct app *app)
{
    /* They stand in the order they were made. */
    int64_t oldest = app->lasting.wrong_badges_ms[0];
    return oldest != 0 && app->setup.at_ms - oldest < BADGE_TRIES_MS;
}

static void note_wrong(struct app *app, enum badge_notice notice)
{
    int64_t *wrong_ms = app->lasting.wrong_badges_ms;
    memmove(wrong_ms, wrong_ms + 1, (BADGE_TRIES_MAX - 1) * sizeof *wrong_ms);
    wrong_ms[BADGE_TRIES_MAX - 1] = app->setup.at_ms;
    app->visit.badge = notice;
}

/* Whose it is; NULL when nobody's who may help here. */
static const struct staff *find_owner(const struct app *app, const char *text)
{
    char code[BADGE_CODE_SIZE], hash[BADGE_HASH_SIZE];
    if (!badge_parse(text, code)) {
        return NULL;
    }
    badge_hash(code, hash);
    const struct staff *staff = catalogue_find_badge(app->setup.catalogue, hash);
    return staff && catalogue_is_for(staff->station, app->setup.station) ? staff : NULL;
}

/* Who signs in with this badge, and works here. */
static bool find_member(const struct app *app, const char *text, struct member *out)
{
    char code[BADGE_CODE_SIZE], hash[BADGE_HASH_SIZE];
    if (!app->setup.store || !badge_parse(text, code)) {
        return false;
    }
    badge_hash(code, hash);
    return member_find_badge(app->setup.store, hash, out) && out->is_active &&
           (out->station[0] == '\0' || str_equal(out->station, app->setup.station));
}

static void begin_sign_in(struct app *app, const char *text)
{
    char code[BADGE_CODE_SIZE];
    if (!badge_parse(text, code)) {
        return;
    }
    app->visit.staff.wants_studio = false;
    clerk_begin(&app->visit.staff.clerk, code);
    if (app_is_in_use(app)) {
        app_go_final(app, SCREEN_SIGN_IN);
    } else {
        app_go(app, SCREEN_SIGN_IN, "");
    }
}

const struct clerk_colleague *staff_receiver(const struct app *app)
{
    const struct staff_state *staff = &app->visit.staff;
    bool is_asked = clerk_is_in(&staff->clerk) && app_location(app)->screen == SCREEN_SIGN_IN;
    return is_asked && staff->words > 0 && staff->words <= staff->clerk.colleagues_n
               ? &staff->clerk.colleagues[staff->words - 1]
               : NULL;
}

/* The badge of whoever takes over; anybody else's is said to be wrong, and nobody is signed out. */
static void take_receiver(struct app *app, const char *text, const struct member *member)
{
    struct clerk *clerk = &app->visit.staff.clerk;
    if (clerk->try.id != 0) {
        return;
    }
    keys_wipe(&clerk->try, sizeof clerk->try);
    clerk->was_busy = false;
    clerk->was_wrong =
        !str_equal(member->id, staff_receiver(app)->id) || !badge_parse(text, clerk->try.badge);
}

static void begin_helping(struct app *app, const char *badge, const struct member *member)
{
    struct visit *visit = &app->visit;
    (void)str_copy(visit->helper, sizeof visit->helper, member->id);
    (void)str_copy(visit->helper_name, sizeof visit->helper_name, member->name);
    (void)badge_parse(badge, visit->staff.helper_badge);
}

/* A member who comes to an alarm's page must sign in to take it, unless that would lose a form. */
static bool is_answering_alarm(const struct app *app)
{
    enum screen_id screen = app_location(app)->screen;
    return (screen == SCREEN_SOS || screen == SCREEN_RESPONSE) &&
           (app->model.alert.ringing != NULL || alert_is_waited_for(app)) &&
           app->visit.draft.kind == DRAFT_NONE;
}

/* Beside a visitor one helps; else, and on a second scan, one signs in. */
static void take_member(struct app *app, const char *text, const struct member *member)
{
    struct visit *visit = &app->visit;
    if (staff_receiver(app) != NULL) {
        visit->badge = BADGE_QUIET;
        take_receiver(app, text, member);
        return;
    }
    bool is_served =
        visit->trail.n > 1 && visit->staff.clerk.state == CLERK_NOBODY && !is_answering_alarm(app);
    bool was_asked = visit->badge == BADGE_ASKED;
    app->visit.badge = BADGE_QUIET;
    if (is_served && !str_equal(visit->helper, member->id)) {
        begin_helping(app, text, member);
    } else if (is_served && visit->draft.kind != DRAFT_NONE &&
               app_location(app)->screen != SCREEN_RESULT) {
        /* A scanner that reads the badge again takes nothing from the visitor. */
    } else if (visit->submission.state != SUBMISSION_SENT) {
        begin_sign_in(app, text);
        visit->staff.wants_studio = was_asked;
    }
}

bool staff_scan(struct app *app, const char *text)
{
    struct member member;
    if (!badge_is_meant(text)) {
        return false;
    }
    enum screen_phase phase = app_screen(app)->phase;
    if (app_is_locked(app) && app->link.is_enrolled && find_member(app, text, &member)) {
        app_home(app);
        begin_sign_in(app, text); /* a terminal out of use is put into use again */
        return true;
    }
    if (!app->setup.catalogue || app_is_locked(app)) {
        return true;
    }
    app->is_stale = true;
    if (phase == SCREEN_BEFORE_VISIT) {
        app_home(app);
    }
    if (is_locked(app)) {
        app->visit.badge = BADGE_LOCKED;
        return true;
    }
    if (find_member(app, text, &member)) {
        take_member(app, text, &member);
        return true;
    }
    const struct staff *staff = find_owner(app, text);
    if (!staff || staff->is_retired) {
        note_wrong(app, staff ? BADGE_RETIRED : BADGE_UNKNOWN);
        return true;
    }
    app->visit.badge = BADGE_QUIET;
    (void)str_copy(app->visit.helper, sizeof app->visit.helper, staff->id);
    keys_wipe(app->visit.staff.helper_badge, sizeof app->visit.staff.helper_badge);
    return true;
}

void staff_help_end(struct app *app)
{
    if (app->visit.badge != BADGE_QUIET) {
        app->visit.badge = BADGE_QUIET;
    } else {
        app->visit.helper[0] = '\0';
        keys_wipe(app->visit.staff.helper_badge, sizeof app->visit.staff.helper_badge);
    }
    app->is_stale = true;
}

/* ---- signing in ---- */

static struct clerk *clerk_of(struct app *app)
{
    return &app->visit.staff.clerk;
}

bool staff_is_settled(const struct app *app)
{
    const struct staff_state *staff = &app->visit.staff;
    bool is_trying = staff->clerk.state == CLERK_TRYING ||
                     (clerk_is_in(&staff->clerk) && staff->clerk.try.id != 0);
    return !is_trying && staff->clerk.asked == CLERK_ASKED_NOTHING && !staff->is_moving;
}

void staff_leave(struct app *app)
{
    keys_wipe(clerk_of(app), sizeof *clerk_of(app));
}

bool staff_may(const struct app *app, enum right right, bool is_confidential)
{
    const struct clerk *clerk = &app->visit.staff.clerk;
    const struct right_matter here = {.is_of_station = true, .is_confidential = is_confidential};
    return clerk_is_in(clerk) && member_may(clerk->member.role, right, &here);
}

void staff_read_name(const struct app *app, const char *id, char out[MEMBER_NAME_SIZE])
{
    struct member member;
    bool is_there = app->setup.store && id[0] != '\0' && member_find(app->setup.store, id, &member);
    (void)str_copy(out, MEMBER_NAME_SIZE, is_there ? member.name : "");
}

void staff_only_help(struct app *app)
{
    char badge[BADGE_CODE_SIZE];
    struct member member;
    str_copy(badge, sizeof badge, clerk_of(app)->try.badge);
    staff_leave(app);
    app_home(app);
    if (find_member(app, badge, &member)) {
        begin_helping(app, badge, &member);
    }
}

static bool has_shown_badge(const struct visit *visit)
{
    return visit->helper[0] != '\0' && visit->staff.helper_badge[0] != '\0';
}

bool staff_can_hold(const struct app *app, bool is_head)
{
    const struct visit *visit = &app->visit;
    return app_location(app)->screen == SCREEN_HOME && visit->idle.state == IDLE_NO &&
           (is_head || clerk_is_in(&visit->staff.clerk) || has_shown_badge(visit));
}

void staff_hold(struct app *app)
{
    if (clerk_is_in(clerk_of(app))) {
        app_go(app, SCREEN_STUDIO, "");
    } else if (has_shown_badge(&app->visit)) {
        begin_sign_in(app, app->visit.staff.helper_badge);
        app->visit.staff.wants_studio = true;
    } else {
        app->visit.badge = BADGE_ASKED;
        app->is_stale = true;
    }
}

void staff_try(struct app *app, struct effects *effects)
{
    struct clerk *clerk = clerk_of(app);
    bool is_receiver = staff_receiver(app) != NULL && clerk->try.id == 0;
    if ((clerk->state != CLERK_PIN && !is_receiver) || strlen(clerk->try.pin) != PIN_SIZE - 1) {
        return;
    }
    clerk->state = is_receiver ? CLERK_IN : CLERK_TRYING;
    clerk->try.id = app_number(app);
    effects_add(effects, &(struct effect){.kind = EFFECT_SIGN_IN, .try = &clerk->try});
}

void staff_signed_in(struct app *app, const struct signed_in *found, struct effects *effects)
{
    struct clerk *clerk = clerk_of(app);
    if (clerk_is_in(clerk) && clerk->try.id == found->id) {
        staff_receive(app, found, effects);
        return;
    }
    if (clerk->state != CLERK_TRYING || clerk->try.id != found->id) {
        return; /* whoever tried has left */
    }
    app->is_stale = true;
    if (found->result != SIGN_IN_GOOD) {
        keys_wipe(clerk->try.pin, sizeof clerk->try.pin);
        clerk->state = CLERK_PIN;
        clerk->was_wrong = found->result == SIGN_IN_WRONG;
        clerk->was_busy = !clerk->was_wrong;
        return;
    }
    clerk_enter(clerk, &found->member, &found->keys);
    app->visit.helper[0] = '\0';
    app->visit.staff.shows = found->member.grids[0] != '\0' ? STAFF_SHOWS_GRIDS : STAFF_SHOWS_ALL;
    app_restyle(app);
    if (!app_has_desk(app)) {
        app_back(app);
        if (staff_may(app, RIGHT_MACHINE, false)) {
            app_let_in(app);
        }
        return;
    }
    app_go_final(app, SCREEN_DESK);
    staff_ask(app, CLERK_ASKED_LIST, "", "", effects);
    if (app->visit.staff.wants_studio) {
        app_go(app, SCREEN_STUDIO, "");
    }
}
