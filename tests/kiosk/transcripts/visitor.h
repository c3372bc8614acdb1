/* A simulated visitor who carries out tasks at the kiosk (errands) and records all text that she
 * reads. Forms are filled in by tests/kiosk/walk/walk_forms.c, for which visitor.c reads and taps
 * the screens. */
#ifndef KIOSK_TRANSCRIPTS_VISITOR_H
#define KIOSK_TRANSCRIPTS_VISITOR_H

#include "kiosk/transcripts/paper.h"
#include "kiosk/walk/walk.h"

struct errand {
    enum screen_id screen; /* The screen on which the errand begins. */
    const char *ref;
    enum visitor as;
    const char *first; /* The id that the visitor taps first on that screen, or NULL. */
    bool is_read;      /* Whether the first screen is already in the transcript. */
    /* The answers that the visitor gives instead of a question's first option, each as
     * "#field.FIELD.OPTION" or NULL. */
    const char *answers[2];
    struct transcript *transcript;
};

struct slip_held {
    char number[TICKET_SIZE], qr[QR_TEXT_MAX + 1];
};

struct visitor_at_kiosk;

/* Something that the visitor will do at the time `at`, by calling `keep`. The clock only moves
 * forward, so appointments are kept in order of time. */
struct appointment {
    instant at;
    void (*keep)(struct visitor_at_kiosk *her, const struct appointment *appointment);
    struct errand errand;
    struct slip_held slip;
    const char *state;
    struct appointment *next;
};

struct visitor_at_kiosk {
    /* This member comes first, so that the walk's callbacks can cast it back to the visitor. */
    struct walk walk;
    struct paper *paper;
    struct errand errand;
    instant began_at, now;
    bool keeps_phone; /* If set, the visitor gives no phone number unless the form needs one. */
    struct appointment *appointments;
    const char *state;       /* The state of the ticket that the visitor is looking at, or "". */
    struct passage *visited; /* the last passage before this visit, or NULL */
    bool is_silent;          /* Set while the visitor repeats an errand, which is not recorded. */
    bool is_time_untold;     /* Whether the clock has moved since the transcript's last entry. */
    /* How many dates the visitor has read on the current activity's page. */
    int dates_read;
    int ended; /* How many errands have ended. */
};

/* Begins a new visit at the home screen. */
void visitor_arrive(struct visitor_at_kiosk *her);
/* Begins a visit at the errand's first screen, records that screen, and taps the control
 * `her->errand.first` if it is set. */
void visitor_begin(struct visitor_at_kiosk *her);
/* Continues to the result screen, and records it and its slip. If the visitor gets stuck, reports a
 * problem and returns false. */
bool visitor_finish(struct visitor_at_kiosk *her, struct slip_held *out);
/* Begins and finishes the errand without recording it. */
bool visitor_repeat(struct visitor_at_kiosk *her, struct slip_held *out);
void visitor_scan(struct visitor_at_kiosk *her, const char *code);
/* Scans the slip in a new visit and records the ticket's page, with `state` in its label. */
void visitor_look_up(struct visitor_at_kiosk *her, const struct slip_held *slip, const char *state);
/* Returns "#ID" of the first enabled control on any page whose id starts with `beginning`, or
 * NULL. */
const char *visitor_find(struct visitor_at_kiosk *her, const char *beginning);
/* Shows this page of the screen; returns whether another one follows. */
bool visitor_turn_to(struct visitor_at_kiosk *her, int page);
/* Adds to the transcript a remark that is not on any screen. */
void visitor_remark(struct visitor_at_kiosk *her, const char *text);
void visitor_fail(struct visitor_at_kiosk *her, const char *why);
void visitor_plan(struct visitor_at_kiosk *her, struct appointment appointment);

/* Takes the visitor through every content item of the kiosk's station, starting at the time
 * `began_at` (errands.c). */
void errands_run(struct visitor_at_kiosk *her);

/* These functions walk the visitor's errand and then each later state of its ticket
 * (errands_tickets.c). */
extern const char errands_staff[];
void errands_request(struct visitor_at_kiosk *her, const struct request_kind *kind);
void errands_booking(struct visitor_at_kiosk *her, const struct appointment *appointment);
struct wall;
void errands_wall(struct visitor_at_kiosk *her, const struct wall *wall);
/* Follows the errand only until its slip is printed, and then withdraws the request so that it does
 * not affect later errands. */
void errands_once(struct visitor_at_kiosk *her);

#endif
