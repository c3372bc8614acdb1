/* 叫人帮我: calling the desk to this terminal. The tool on every screen leads to screen “call”,
 * which calls at once and says honestly what became of it; back leads to exactly where one was,
 * with everything entered. What stands is read from the database, so it outlives visit and restart:
 * who taps again within CALL_AGAIN_S is told that the desk knows already, unless that call was
 * answered. A call that did not get through is taken back when its visitor leaves. Main thread. */
#ifndef KIOSK_APP_CALL_H
#define KIOSK_APP_CALL_H

#include <stdbool.h>

#include "features/help_calls/call.h"
#include "service/intent/intent.h"

struct app;
struct action;
struct effects;
struct event;

enum { CALL_PATIENCE_S = 60 };

struct call {
    bool is_sending; /* an intent is on its way */
    bool has_failed; /* the last one could not even be stored */
    bool is_again;   /* it is taken back to be made anew */
    struct intent intent;
    bool is_unanswered; /* the desk knows, and for CALL_PATIENCE_S nothing more has happened */
    bool has_last;      /* screen “call”: this terminal's last call */
    struct call_row last;
    struct op_id awaited;           /* the call that this visitor has made or found unanswered */
    char by_name[MEMBER_NAME_SIZE]; /* who comes, if they sign in; others have theirs in content */
    char focus[CONTENT_ID_SIZE];    /* of the screen one came from */
    /* The visitor's number for the desk, and what she wants done. Both are empty in other calls. */
    char phone[PHONE_SIZE], purpose[SCREEN_WORD_SIZE];
};

enum call_state {
    CALL_NONE,    /* nobody is called */
    CALL_SENDING, /* the screen waits for the hub's word */
    CALL_UNTOLD,  /* recorded here, but the desk cannot know of it */
    CALL_TOLD,
    CALL_COMING, /* somebody said so */
    CALL_OVER,   /* seen to, or taken back */
};
enum call_state call_state_of(const struct app *app);
/* Whether the tool is there: this terminal belongs to a station. */
bool call_is_offered(const struct app *app);
/* The tool was tapped. */
void call_tap(struct app *app, struct effects *effects);
/* The same without its screen; `screen` is where the visitor is. */
void call_desk(struct app *app, const char *screen, struct effects *effects);
/* Calls staff to a visitor who has no slip, and opens the screen "call". `purpose` is
 * CALL_TO_CHECK_IN or CALL_TO_LOOK_UP. `phone` goes to the desk in an envelope, and may be "". */
void call_without_slip(struct app *app, const char *purpose, const char *phone,
                       struct effects *effects);
/* Reads this terminal's last call. */
void call_load(struct app *app);
void call_take_back(struct app *app, struct effects *effects);
/* Nobody has answered. A call that stands is not repeated, so it is taken back and made anew. */
void call_again(struct app *app, struct effects *effects);
/* Back to where one was, with the field one was in. */
void call_leave(struct app *app);
/* A message is to be written: the form that one came from is kept as by going home. */
void call_put_form_aside(struct app *app);
void call_answered(struct app *app, const struct event *event, struct effects *effects);
/* A deadline may have come. */
void call_time(struct app *app);
int64_t call_deadline_ms(const struct app *app);
/* The visitor leaves. */
void call_end(struct app *app, struct effects *effects);

#endif
