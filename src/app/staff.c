#include "app/staff.h"

#include <stdlib.h>
#include <string.h>

#include "app/screen.h"
#include "base/str.h"
#include "desk/times.h"
#include "members/member.h"
#include "store/query.h"
#include "trust/badge.h"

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

/* Beside a visitor one helps; else, and on a second scan, one signs in. */
static void take_member(struct app *app, const char *text, const struct member *member)
{
    struct visit *visit = &app->visit;
    if (staff_receiver(app) != NULL) {
        visit->badge = BADGE_QUIET;
        take_receiver(app, text, member);
        return;
    }
    bool is_served = visit->trail.n > 1 && visit->staff.clerk.state == CLERK_NOBODY;
    app->visit.badge = BADGE_QUIET;
    if (is_served && !str_equal(visit->helper, member->id)) {
        (void)str_copy(visit->helper, sizeof visit->helper, member->id);
        (void)str_copy(visit->helper_name, sizeof visit->helper_name, member->name);
    } else if (is_served && visit->draft.kind != DRAFT_NONE &&
               app_location(app)->screen != SCREEN_RESULT) {
        /* A scanner that reads the badge again takes nothing from the visitor. */
    } else if (visit->submission.state != SUBMISSION_SENT) {
        begin_sign_in(app, text);
    }
}

bool staff_scan(struct app *app, const char *text)
{
    struct member member;
    if (!badge_is_meant(text)) {
        return false;
    }
    enum screen_phase phase = app_screen(app)->phase;
    if (phase == SCREEN_LOCKED && app->link.is_enrolled && find_member(app, text, &member)) {
        begin_sign_in(app, text); /* a terminal out of use is put into use again */
        return true;
    }
    if (!app->setup.catalogue || phase == SCREEN_LOCKED) {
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
    return true;
}

void staff_help_end(struct app *app)
{
    if (app->visit.badge != BADGE_QUIET) {
        app->visit.badge = BADGE_QUIET;
    } else {
        app->visit.helper[0] = '\0';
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
        (void)str_copy(app->visit.helper, sizeof app->visit.helper, member.id);
        (void)str_copy(app->visit.helper_name, sizeof app->visit.helper_name, member.name);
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

static void receive(struct app *app, const struct signed_in *found, struct effects *effects);

void staff_signed_in(struct app *app, const struct signed_in *found, struct effects *effects)
{
    struct clerk *clerk = clerk_of(app);
    if (clerk_is_in(clerk) && clerk->try.id == found->id) {
        receive(app, found, effects);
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
    if (!app_is_in_use(app)) {
        app_back(app);
        if (staff_may(app, RIGHT_MACHINE, false)) {
            app_let_in(app);
        }
        return;
    }
    app_go_final(app, SCREEN_DESK);
    staff_ask(app, CLERK_ASKED_LIST, "", "", effects);
}

/* ---- asking ---- */

void staff_ask(struct app *app, enum clerk_asked what, const char *ticket, const char *note,
               struct effects *effects)
{
    char kiosk[META_VALUE_MAX];
    struct clerk *clerk = clerk_of(app);
    if (!clerk_is_in(&app->visit.staff.clerk) || !app->setup.store ||
        !store_meta_get(app->setup.store, "kiosk", kiosk, sizeof kiosk)) {
        return;
    }
    clerk_ask(clerk, what, app_number(app), kiosk, app->setup.now, ticket, note);
    struct kiosk_row maker;
    /* Copies lie at the terminal alone, whose line may be back by now. */
    bool is_own = what == CLERK_ASKED_COPY ||
                  (what == CLERK_ASKED_SLIP && query_ticket_key(app->setup.store, ticket, &maker) &&
                   str_equal(maker.id, kiosk));
    effects_add(effects, &(struct effect){.kind = EFFECT_ASK_DESK,
                                          .arg = clerk->ask_id,
                                          .text = clerk->question,
                                          .is_here = is_own});
    /* What is opened is put on record first, and what is sealed only the hub can tell. */
    bool is_known_here = what != CLERK_ASKED_OPEN && what != CLERK_ASKED_COPY &&
                         what != CLERK_ASKED_SLIP && what != CLERK_ASKED_DAY;
    bool is_far = app->link.state == LINK_ONLINE && !is_own;
    app->visit.staff.waits_ms = is_known_here && is_far ? app->setup.at_ms : 0;
}

/* Of a matter that was filed elsewhere this terminal knows nothing itself: what the hub said of it
 * last stays before whoever reads it. */
static bool shows_from_elsewhere(struct app *app)
{
    struct lookup_ticket own;
    const struct location *at = app_location(app);
    return at->screen == SCREEN_MATTER && clerk_of(app)->has_one &&
           str_equal(clerk_of(app)->one.ticket, at->ref) && !lookup_own(app, at->ref, &own);
}

int64_t staff_deadline_ms(const struct app *app)
{
    const struct staff_state *staff = &app->visit.staff;
    bool waits = staff->clerk.asked != CLERK_ASKED_NOTHING && staff->waits_ms != 0;
    return waits ? staff->waits_ms + STAFF_PATIENCE_MS : INT64_MAX;
}

void staff_time(struct app *app, struct effects *effects)
{
    struct clerk *clerk = clerk_of(app);
    if (app->setup.at_ms < staff_deadline_ms(app)) {
        return;
    }
    app->visit.staff.waits_ms = 0;
    if (clerk->asked == CLERK_ASKED_MATTER && shows_from_elsewhere(app)) {
        clerk->asked = CLERK_ASKED_NOTHING;
        clerk->ask_id = 0;
    } else {
        effects_add(effects, &(struct effect){.kind = EFFECT_ASK_DESK,
                                              .arg = clerk->ask_id,
                                              .text = clerk->question,
                                              .is_here = true});
    }
}

void staff_hear(struct app *app, struct effects *effects)
{
    struct staff_state *staff = &app->visit.staff;
    struct verdict verdict;
    bool is_final = false;
    if (!staff->has_moved || staff->status != OK || staff->verdict.code != VERDICT_PROVISIONAL ||
        !app->setup.store || !query_op_verdict(app->setup.store, &staff->op, &verdict, &is_final) ||
        !is_final) {
        return;
    }
    staff->verdict = verdict;
    app->is_stale = true;
    staff_follow(app, effects);
}

void staff_home(struct app *app, struct effects *effects)
{
    if (!clerk_is_in(clerk_of(app))) {
        app_home(app);
        return;
    }
    app_home(app); /* what was filled in there goes */
    app->visit.helper[0] = '\0';
    app->visit.staff.has_moved = false;
    app_go_final(app, SCREEN_DESK);
    staff_follow(app, effects);
}

void staff_jot(struct app *app, const char *request)
{
    const struct member *member = &clerk_of(app)->member;
    (void)str_copy(app->visit.helper, sizeof app->visit.helper, member->id);
    (void)str_copy(app->visit.helper_name, sizeof app->visit.helper_name, member->name);
    app_go(app, SCREEN_FORM, request);
}

void staff_show(struct app *app, const char *ticket, struct effects *effects)
{
    struct staff_state *staff = &app->visit.staff;
    char number[TICKET_SIZE];
    str_copy(number, sizeof number, ticket); /* it may stand in what is wiped now */
    staff->has_moved = false;
    staff->wants = OP_TAKE;
    staff->clerk.has_one = false;
    app_forget(app, SCREEN_MATTER);
    app_go(app, SCREEN_MATTER, number);
    staff_ask(app, CLERK_ASKED_MATTER, number, "", effects);
}

bool staff_answered(struct app *app, const struct event *event, struct effects *effects)
{
    struct clerk *clerk = clerk_of(app);
    if (clerk->asked == CLERK_ASKED_NOTHING || event->ask_id != clerk->ask_id) {
        return false;
    }
    bool is_sheet = clerk->asked == CLERK_ASKED_DAY;
    clerk_answered(clerk, event->text);
    app->is_stale = true;
    if (is_sheet && clerk->news == CLERK_NO_NEWS) {
        app->visit.staff.has_sheet = true;
        effects_add(effects, &(struct effect){.kind = EFFECT_PRINT_DAY, .text = clerk->day});
    }
    if (app->visit.staff.is_behind) {
        staff_follow(app, effects);
    }
    return true;
}

void staff_follow(struct app *app, struct effects *effects)
{
    enum screen_id screen = app_location(app)->screen;
    if (!clerk_is_in(&app->visit.staff.clerk) || clerk_of(app)->asked != CLERK_ASKED_NOTHING) {
        /* The answer that is on its way may be older than what has just happened. */
        app->visit.staff.is_behind = clerk_is_in(&app->visit.staff.clerk);
        return;
    }
    app->visit.staff.is_behind = false;
    if (screen == SCREEN_DESK || screen == SCREEN_HAND_OVER) {
        staff_ask(app, CLERK_ASKED_LIST, "", "", effects);
    } else if (screen == SCREEN_GUESTS) {
        staff_ask(app, CLERK_ASKED_GUESTS, "", app->visit.staff.looked_for, effects);
    } else if (screen == SCREEN_TELL) {
        staff_ask(app, CLERK_ASKED_CONCERNED, "", "", effects);
    } else if (screen == SCREEN_SHELF) {
        staff_ask(app, CLERK_ASKED_SHELF, "", "", effects);
    } else if (screen == SCREEN_RECEIPTS) {
        staff_ask(app, CLERK_ASKED_RECEIPTS, "", app_location(app)->ref, effects);
    } else if (screen == SCREEN_SESSION_OFF) {
        staff_ask(app, CLERK_ASKED_SESSIONS, "", "", effects);
    } else if (screen == SCREEN_MATTER &&
               (app->link.state == LINK_ONLINE || !shows_from_elsewhere(app))) {
        staff_ask(app, CLERK_ASKED_MATTER, app_location(app)->ref, "", effects);
    }
}

/* ---- doing ---- */

void staff_open(struct app *app, const char *ticket, const char *note, struct effects *effects)
{
    if (app->link.state == LINK_OFFLINE) {
        /* Put on record here first; the copy is asked for once that is done. */
        staff_do(app, OP_OPEN, ticket, note, effects);
    } else {
        staff_ask(app, CLERK_ASKED_OPEN, ticket, note, effects);
    }
}

static void send(struct app *app, struct intent *move, struct effects *effects)
{
    struct staff_state *staff = &app->visit.staff;
    move->is_signed = true;
    move->signer = staff->clerk.keys;
    staff->is_moving = true;
    staff->has_moved = false;
    app_submit(app, move, effects);
}

static void fill(struct app *app, enum op_kind kind, const char *ticket, const char *note)
{
    struct staff_state *staff = &app->visit.staff;
    staff->move.id = app_number(app);
    staff->move.kind = kind;
    str_copy(staff->move.work.ticket, sizeof staff->move.work.ticket, ticket);
    str_copy(staff->move.work.by, sizeof staff->move.work.by, staff->clerk.member.id);
    str_copy(staff->move.work.note, sizeof staff->move.work.note, note);
}

/* False: another one is under way, or nobody is signed in. */
static bool begin(struct app *app)
{
    struct staff_state *staff = &app->visit.staff;
    if (staff->is_moving || !clerk_is_in(&staff->clerk)) {
        return false;
    }
    keys_wipe(&staff->move, sizeof staff->move);
    return true;
}

void staff_pass(struct app *app, const char *note, const char *to, struct effects *effects)
{
    struct staff_state *staff = &app->visit.staff;
    if (begin(app)) {
        str_copy(staff->move.work.to, sizeof staff->move.work.to, to);
        fill(app, OP_TRANSFER, staff->clerk.one.ticket, note);
        send(app, &staff->move, effects);
    }
}

void staff_delay(struct app *app, const char *note, int days, struct effects *effects)
{
    struct staff_state *staff = &app->visit.staff;
    if (begin(app)) {
        const struct clerk_matter *one = &staff->clerk.one;
        staff->move.work.until = times_delayed(one->due_at, days, app->setup.now);
        fill(app, OP_DELAY, one->ticket, note);
        send(app, &staff->move, effects);
    }
}

void staff_agree(struct app *app, instant from, instant until, struct effects *effects)
{
    struct staff_state *staff = &app->visit.staff;
    if (begin(app)) {
        staff->move.work.until = from;
        staff->move.work.ends = until;
        fill(app, OP_AGREE, staff->clerk.one.ticket, "");
        send(app, &staff->move, effects);
    }
}

void staff_hand_over(struct app *app)
{
    struct clerk *clerk = clerk_of(app);
    keys_wipe(&clerk->try, sizeof clerk->try);
    clerk->was_wrong = clerk->was_busy = false;
    app->visit.staff.has_moved = false;
    app_go(app, SCREEN_SIGN_IN, "");
}

/* The PIN of whoever takes over was looked at. Once they have left the page it is no yes. */
static void receive(struct app *app, const struct signed_in *found, struct effects *effects)
{
    struct staff_state *staff = &app->visit.staff;
    const struct clerk_colleague *to = staff_receiver(app);
    bool is_good =
        to != NULL && found->result == SIGN_IN_GOOD && str_equal(to->id, found->member.id);
    staff->clerk.try.id = 0;
    keys_wipe(staff->clerk.try.pin, sizeof staff->clerk.try.pin);
    staff->clerk.was_busy = found->result == SIGN_IN_BUSY;
    staff->clerk.was_wrong = !is_good && !staff->clerk.was_busy;
    app->is_stale = true;
    if (is_good && begin(app)) {
        staff->move.is_received = true;
        staff->move.receiver = found->keys;
        str_copy(staff->move.work.to, sizeof staff->move.work.to, to->id);
        fill(app, OP_HAND_OVER, "", "");
        staff->words = 0;
        keys_wipe(&staff->clerk.try, sizeof staff->clerk.try);
        app_back(app);
        send(app, &staff->move, effects);
    }
}

void staff_call_off(struct app *app, const char *session, struct text why, struct effects *effects)
{
    struct staff_state *staff = &app->visit.staff;
    if (begin(app)) {
        str_copy(staff->move.work.session, sizeof staff->move.work.session, session);
        str_copy(staff->move.work.note_en, sizeof staff->move.work.note_en, text_in(why, LANG_EN));
        fill(app, text_is_empty(why) ? OP_SESSION_ON : OP_SESSION_OFF, "", text_in(why, LANG_ZH));
        send(app, &staff->move, effects);
    }
}

void staff_do(struct app *app, enum op_kind kind, const char *ticket, const char *note,
              struct effects *effects)
{
    if (begin(app)) {
        fill(app, kind, ticket, note);
        send(app, &app->visit.staff.move, effects);
    }
}

void staff_submit(struct app *app, const struct intent *intent, struct effects *effects)
{
    struct staff_state *staff = &app->visit.staff;
    if (begin(app)) {
        staff->move = *intent;
        staff->move.id = app_number(app);
        if (intent->is_signed) {
            staff->move.signer = staff->clerk.keys;
        } else {
            str_copy(staff->move.helper, sizeof staff->move.helper, staff->clerk.member.id);
        }
        staff->is_moving = true;
        staff->has_moved = false;
        app_submit(app, &staff->move, effects);
    }
}

void staff_answer_call(struct app *app, const struct op_id *call, enum op_kind kind,
                       struct effects *effects)
{
    struct staff_state *staff = &app->visit.staff;
    if (begin(app)) {
        staff->move.id = app_number(app);
        staff->move.kind = kind;
        staff->move.call.op = *call;
        str_copy(staff->move.call.by, sizeof staff->move.call.by, staff->clerk.member.id);
        send(app, &staff->move, effects);
    }
}

bool staff_submitted(struct app *app, const struct event *event, struct effects *effects)
{
    struct staff_state *staff = &app->visit.staff;
    if (!staff->is_moving || event->answer->id != staff->move.id) {
        return false;
    }
    staff->is_moving = false;
    staff->has_moved = true;
    staff->status = event->answer->status;
    staff->verdict = event->answer->verdict;
    staff->op = event->answer->op;
    keys_wipe(&staff->move.signer, sizeof staff->move.signer);
    keys_wipe(&staff->move.receiver, sizeof staff->move.receiver);
    app_load(app);
    if (staff->move.kind == OP_OPEN) {
        bool is_noted = staff->status == OK && staff->verdict.code != VERDICT_REFUSED;
        staff->has_moved = !is_noted;
        if (is_noted) {
            staff_ask(app, CLERK_ASKED_COPY, staff->move.work.ticket, "", effects);
        }
        return true;
    }
    lookup_refresh(app, effects);
    staff_follow(app, effects);
    return true;
}
