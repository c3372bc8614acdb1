/* Staff at the terminal: a badge is scanned on any screen.
 *
 * 帮办: beside a visitor its owner helps. Until the visit ends, or helping is ended in the bar that
 * says who helps, every op names the helper, so does the slip, and the limit of bookings per
 * terminal does not count. A badge that is not good is said in the same bar and changes nothing;
 * after BADGE_TRIES_MAX such in BADGE_TRIES_MS none is looked at for a while.
 *
 * Where nobody is being served, and on a second scan, who has a PIN (core/domain/member.h) signs in
 * and sees the desk's pages. Whoever steps up gets the terminal back with one touch, and after
 * STAFF_IDLE_S without one it comes back by itself. Main thread. */
#ifndef KIOSK_APP_STAFF_H
#define KIOSK_APP_STAFF_H

#include <stdbool.h>
#include <stdint.h>

#include "core/content/catalogue/catalogue.h"
#include "core/domain/member.h"
#include "service/intent/intent.h"
#include "service/staff_api/clerk.h"

struct app;
struct effects;
struct event;

enum {
    BADGE_TRIES_MAX = 5,
    BADGE_TRIES_MS = 10 * 60 * 1000,
    STAFF_IDLE_S = 90,
    STAFF_PATIENCE_MS = 4000, /* then this terminal answers with what it knows itself */
};

enum badge_notice {
    BADGE_QUIET,
    BADGE_UNKNOWN,
    BADGE_RETIRED,
    BADGE_LOCKED,
    BADGE_ENDED, /* that of who was signed in a moment ago */
    BADGE_ASKED, /* somebody has held the head of home */
};

/* Whose matters the list shows. */
enum staff_shows { STAFF_SHOWS_OWN, STAFF_SHOWS_GRIDS, STAFF_SHOWS_ALL, STAFF_SHOWS_TO_RING };

struct staff_state {
    struct clerk clerk;
    struct {
        char number[TICKET_SIZE], token[TOKEN_TEXT_SIZE];
    } scan;                /* the slip whose matter is asked for */
    char who[TICKET_SIZE]; /* whose ticket they asked about last: once, whatever the answer */
    enum staff_shows shows;
    struct intent move; /* under way, or the last one */
    bool is_moving;
    bool has_moved; /* … and this became of it */
    enum status status;
    struct verdict verdict;
    struct op_id op;     /* … by which a later word of the hub is found */
    bool is_behind;      /* something has happened since the desk was asked: it is asked again */
    int64_t waits_ms;    /* since when the hub is waited for; 0: it is not */
    char looked_for[16]; /* what a guest is found by: the end of a phone number, or a surname */
    enum op_kind wants;  /* the move that words are chosen for */
    bool has_sheet;      /* the day's went to the counter's printer */
    int words;           /* which of the ready ones, from 1; 0: none yet */
    char helper_badge[BADGE_CODE_SIZE]; /* of a member who only helps: the PIN is all that is
                                           missing */
    bool wants_studio;                  /* who signs in has held home */
    int day;                            /* on which somebody comes, from today */
};

/* What the worker found of badge and PIN. */
struct signed_in {
    int64_t id; /* of the try */
    enum sign_in_result result;
    struct member member;
    struct member_keys keys;
};

/* False: what was scanned does not call itself a badge. */
bool staff_scan(struct app *app, const char *text);
/* The button of the bar: ends helping, or takes note of the sentence. */
void staff_help_end(struct app *app);
/* Signed in no longer: keys and all that was asked are gone from memory. */
void staff_leave(struct app *app);
/* Whether holding a finger on what is shown asks for the studio: on home, anywhere with staff
 * beside it, else on its head. */
bool staff_can_hold(const struct app *app, bool is_head);
void staff_hold(struct app *app);
/* Who was asked for a PIN only helps. */
void staff_only_help(struct app *app);

/* Whether who is signed in may do this here; nobody else may. */
bool staff_may(const struct app *app, enum right right, bool is_confidential);

/* Nothing that was asked, tried or done awaits its answer. */
bool staff_is_settled(const struct app *app);
/* The PIN is whole: has it looked at. */
void staff_try(struct app *app, struct effects *effects);
void staff_signed_in(struct app *app, const struct signed_in *found, struct effects *effects);

/* Asks the hub, or, without one in reach, this terminal's own database. */
void staff_ask(struct app *app, enum clerk_asked what, const char *ticket, const char *note,
               struct effects *effects);
/* Home: for who is signed in the list of matters. */
void staff_home(struct app *app, struct effects *effects);
/* Notes down what somebody wants who came or rang. */
void staff_jot(struct app *app, const char *request);
/* One matter, from the list or by its slip. */
void staff_show(struct app *app, const char *ticket, struct effects *effects);
/* A page of a ledger (core/pages/ledger.h); "": the page of all of them. */
void staff_turn_to(struct app *app, const char *path, struct effects *effects);
/* Opens the page on which the ticket's contact details are corrected or added. */
void staff_edit_contact(struct app *app, const char *ticket, struct effects *effects);
/* False: the answer is to somebody else's question. */
bool staff_answered(struct app *app, const struct event *event, struct effects *effects);
/* Something changed, or a minute has gone by: what is shown is asked for again. */
void staff_follow(struct app *app, struct effects *effects);
/* The hub may have said by now what became of a move that was only noted. */
void staff_hear(struct app *app, struct effects *effects);
/* A deadline may have come. */
void staff_time(struct app *app, struct effects *effects);
int64_t staff_deadline_ms(const struct app *app);

/* Who the matter is about, with the reason why it is looked at. */
void staff_open(struct app *app, const char *ticket, const char *note, struct effects *effects);
/* Makes staff's op about a ticket; what becomes of it stands in has_moved, status and verdict. */
void staff_do(struct app *app, enum op_kind kind, const char *ticket, const char *note,
              struct effects *effects);
/* The same for an op of a visitor's that staff make for them, the member being its helper, or for
 * one of their own with is_signed. */
void staff_submit(struct app *app, const struct intent *intent, struct effects *effects);
/* Passes the matter that is looked at on to that member; "": to whoever takes it. */
void staff_pass(struct app *app, const char *note, const char *to, struct effects *effects);
/* Puts the matter that is looked at off by so many days, from when it was due. */
void staff_delay(struct app *app, const char *note, int days, struct effects *effects);
/* The date to which staff_delay postpones the request. */
instant staff_find_delay(const struct app *app, int days);
/* Somebody comes for it between these, as was agreed on the phone. */
void staff_agree(struct app *app, instant from, instant until, struct effects *effects);
/* 交接班: all that this member has taken is to be the chosen colleague's (`words`), who signs in
 * beside them for that: SCREEN_SIGN_IN asks for badge and PIN, clerk.try holds them, and try.id is
 * not 0 while both are looked at. */
void staff_hand_over(struct app *app);
/* The PIN of whoever takes over was looked at. Once they have left the page it is no yes. */
void staff_receive(struct app *app, const struct signed_in *found, struct effects *effects);
/* Whose badge and PIN are asked for beside who is signed in; NULL: nobody's. */
const struct clerk_colleague *staff_receiver(const struct app *app);
/* The session does not take place, and why in both languages; or, without a sentence, it does after
 * all. */
void staff_call_off(struct app *app, const char *session, struct text why, struct effects *effects);
void staff_answer_call(struct app *app, const struct op_id *call, enum op_kind kind,
                       struct effects *effects);
/* False: it was no intent of staff's. */
bool staff_submitted(struct app *app, const struct event *event, struct effects *effects);

/* The name of who signs in as that, "" where it is nobody's here; staff without a badge to sign in
 * with have theirs in content. */
void staff_read_name(const struct app *app, const char *id, char out[MEMBER_NAME_SIZE]);

#endif
