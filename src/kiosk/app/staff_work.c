/* What staff who are signed in ask and do (kiosk/app/staff.h). */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/str.h"
#include "core/store/records/query.h"
#include "features/contacts/contact.h"
#include "features/requests/times.h"
#include "kiosk/app/screen.h"

static struct clerk *clerk_of(struct app *app)
{
    return &app->visit.staff.clerk;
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
    clerk->lang = app->visit.lang;
    if (clerk->ledger.place.station[0] == '\0' || what == CLERK_ASKED_LIST) {
        (void)str_copy(clerk->ledger.place.station, sizeof clerk->ledger.place.station,
                       app->setup.station);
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
    /* While it is out of use, the pages behind the desk have nothing to show. */
    if (!clerk_is_in(clerk_of(app)) || !app_has_desk(app)) {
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

void staff_turn_to(struct app *app, const char *path, struct effects *effects)
{
    struct ledger_clerk *ledger = &clerk_of(app)->ledger;
    (void)str_copy(ledger->place.path, sizeof ledger->place.path, path);
    ledger->has_come = false;
    app->visit.staff.has_moved = false;
    if (app_location(app)->screen != SCREEN_LEDGER) {
        keys_wipe(ledger->page, sizeof ledger->page);
        ledger->input = LEDGER_NO_INPUT;
        app_go(app, SCREEN_LEDGER, "");
    }
    staff_ask(app, CLERK_ASKED_LEDGER, "", "", effects);
}

void staff_edit_contact(struct app *app, const char *ticket, struct effects *effects)
{
    char path[sizeof CONTACT_PATH + TICKET_SIZE];
    struct clerk *clerk = clerk_of(app);
    (void)snprintf(path, sizeof path, CONTACT_PATH "%s", ticket);
    keys_wipe(&clerk->person, sizeof clerk->person);
    keys_wipe(clerk->ledger.place.typed, sizeof clerk->ledger.place.typed); /* of another ticket */
    staff_turn_to(app, path, effects);
}

bool staff_answered(struct app *app, const struct event *event, struct effects *effects)
{
    struct clerk *clerk = clerk_of(app);
    if (clerk->asked == CLERK_ASKED_NOTHING || event->ask_id != clerk->ask_id) {
        return false;
    }
    bool is_sheet = clerk->asked == CLERK_ASKED_DAY;
    clerk_answered(clerk, app->setup.catalogue, event->text);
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
    } else if (screen == SCREEN_LEDGER) {
        staff_ask(app, CLERK_ASKED_LEDGER, "", "", effects);
    } else if (screen == SCREEN_GUESTS) {
        staff_ask(app, CLERK_ASKED_GUESTS, "", app->visit.staff.looked_for, effects);
    } else if (screen == SCREEN_TELL) {
        staff_ask(app, CLERK_ASKED_CONCERNED, "", "", effects);
    } else if (screen == SCREEN_SHELF) {
        staff_ask(app, CLERK_ASKED_SHELF, "", "", effects);
    } else if (screen == SCREEN_RECEIPTS) {
        staff_ask(app, CLERK_ASKED_RECEIPTS, "", app_location(app)->ref, effects);
    } else if (screen == SCREEN_SESSION_OFF || screen == SCREEN_STUDIO) {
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

instant staff_find_delay(const struct app *app, int days)
{
    const struct clerk *clerk = &app->visit.staff.clerk;
    for (int i = 0; i < DELAYS; i++) {
        if (times_delays[i] == days && clerk->delays[i] != 0) {
            return clerk->delays[i];
        }
    }
    return times_delayed(app->setup.catalogue, app->setup.station, clerk->one.due_at, days,
                         app->setup.now);
}

void staff_delay(struct app *app, const char *note, int days, struct effects *effects)
{
    struct staff_state *staff = &app->visit.staff;
    if (begin(app)) {
        const struct clerk_matter *one = &staff->clerk.one;
        staff->move.work.until = staff_find_delay(app, days);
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

void staff_receive(struct app *app, const struct signed_in *found, struct effects *effects)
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

/* A ledger's. What was refused leaves page and typing as they are. */
static void follow_deed(struct app *app, struct effects *effects)
{
    struct staff_state *staff = &app->visit.staff;
    struct ledger_clerk *ledger = &staff->clerk.ledger;
    keys_wipe(&staff->move.person, sizeof staff->move.person);
    if (app_location(app)->screen != SCREEN_LEDGER) {
        staff->has_moved = false;
        staff_follow(app, effects);
        return;
    }
    if (staff->move.kind == OP_VOID_SLIP && staff->status == OK &&
        staff->verdict.code == VERDICT_ACCEPTED) {
        app_back(app);
        app->visit.submission.wants_token = true; /* The new slip is printed. */
        lookup_by_staff(app, app->visit.lookup.ticket.number, "", effects);
        staff->has_moved = true;
        return;
    }
    if (staff->status == OK && staff->verdict.code != VERDICT_REFUSED &&
        staff->verdict.code != VERDICT_PARKED) {
        ledger_place_follow(&ledger->place, ledger->then, &staff->op);
        if (str_starts(ledger->then, LEDGER_TO_MATTER)) {
            app_back(app);
            staff_show(app, ledger->then + strlen(LEDGER_TO_MATTER), effects);
            staff->has_moved = true;
            return;
        }
    }
    ledger->has_come = false;
    staff_ask(app, CLERK_ASKED_LEDGER, "", "", effects);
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
    if (staff->move.kind == OP_AGREE && staff->status == OK &&
        staff->verdict.code != VERDICT_REFUSED) {
        clerk_keep_word(&staff->clerk, event->answer->door_word);
    }
    keys_wipe(&staff->move.signer, sizeof staff->move.signer);
    keys_wipe(&staff->move.receiver, sizeof staff->move.receiver);
    app_load(app);
    bool is_edit = staff->move.kind == OP_EDIT || staff->move.kind == OP_EDIT_BACK ||
                   staff->move.kind == OP_EDIT_DISMISS;
    if (is_edit && app_location(app)->screen != SCREEN_LEDGER) {
        staff->has_moved = false; /* the studio tells what became of it */
        return true;
    }
    if (staff->move.kind == OP_OPEN) {
        bool is_noted = staff->status == OK && staff->verdict.code != VERDICT_REFUSED;
        staff->has_moved = !is_noted;
        if (is_noted) {
            staff_ask(app, CLERK_ASKED_COPY, staff->move.work.ticket, "", effects);
        }
        return true;
    }
    if (staff->move.is_whole) {
        follow_deed(app, effects);
        return true;
    }
    if (staff->move.kind == OP_BOOK && app_location(app)->screen == SCREEN_GUESTS &&
        staff->verdict.code != VERDICT_REFUSED &&
        contact_is_missing(app->setup.store, event->answer->ticket)) {
        staff_edit_contact(app, event->answer->ticket, effects);
        return true;
    }
    lookup_refresh(app, effects);
    staff_follow(app, effects);
    return true;
}
