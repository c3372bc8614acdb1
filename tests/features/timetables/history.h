/* One random history of two stations' timetables: the simulated hub and kiosks, the reference
 * model, and what each holder of a ticket was told. */
#ifndef FEATURES_TIMETABLES_HISTORY_H
#define FEATURES_TIMETABLES_HISTORY_H

#include <jansson.h>

#include "features/studio/editor.h"
#include "features/timetables/model.h"
#include "system/sim/rng.h"

#define SITUATION_LIST(X)                                                                          \
    X(BY_KIOSK, "bookings at a kiosk")                                                             \
    X(BY_PHONE, "bookings by phone")                                                               \
    X(BY_STAFF, "bookings by staff")                                                               \
    X(FURTHER_DATE, "further dates on one slip")                                                   \
    X(SEVERAL_SLOTS, "bookings of several slots")                                                  \
    X(WAITING, "parties put on a waiting list")                                                    \
    X(NOT_SOLD, "refusals of a session that does not take place")                                  \
    X(OFFER, "offers answered")                                                                    \
    X(CHECK_IN, "check-ins")                                                                       \
    X(CANCEL, "cancellations by the holder")                                                       \
    X(REBOOK, "bookings moved at the holder's wish")                                               \
    X(TOLD, "holders told")                                                                        \
    X(EDIT_NOW, "publications from now")                                                           \
    X(EDIT_DATED, "publications from a date")                                                      \
    X(EDIT_REFUSED, "edits that the editor refused")                                               \
    X(BEGAN, "publications that began by their date")                                              \
    X(ENDED, "publications that ended by their date")                                              \
    X(TAKE_BACK, "take-backs")                                                                     \
    X(MOVE, "moved sessions")                                                                      \
    X(NOTICE, "closing notices")                                                                   \
    X(CALL_OFF, "call-offs by staff")                                                              \
    X(HELD, "sessions held after all")                                                             \
    X(RETURN, "returns from retirement")                                                           \
    X(RESTART, "restarts of the hub")                                                              \
    X(TICKET_OFF, "tickets called off")                                                            \
    X(TICKET_RESTORED, "tickets restored")                                                         \
    X(TICKET_START, "tickets with a new start")                                                    \
    X(TICKET_END, "tickets with only a new end")                                                   \
    X(TICKET_PLACE, "tickets with a new place")                                                    \
    X(TICKET_PROMOTED, "tickets that moved up")                                                    \
    X(TICKET_CAME, "changes of a ticket that was checked in")                                      \
    X(TICKET_MISSED, "absences")                                                                   \
    X(REVIEW, "reviews that counted somebody")                                                     \
    X(PAST, "comparisons of a past day that had tickets")
#define X(name, words) SEEN_##name,
enum situation { SITUATION_LIST(X) SITUATIONS };
#undef X

struct tally {
    int situations[SITUATIONS];
    int edits[KEYS];
};

/* A booking's state, time and place, as its ticket has them or as its holder believes them to
 * be. */
struct terms {
    bool is_off, is_waiting, has_turns;
    struct hours hours;
    int where;
    /* The start of the party's own time slot, in seconds after the session's start, or -1. */
    int turn;
};

struct holder {
    char ticket[TICKET_SIZE];
    struct date_of date;
    int seats;
    struct terms told, is;
    bool has_come;
    bool has_left;    /* The holder has cancelled, let an offer lapse, or not come. */
    bool has_changed; /* Whether the ticket has changed since the holder booked. */
};

enum { HOLDERS_MAX = 250, STATIONS = 2 };

struct history {
    struct world world;
    struct clerk chief;
    struct editor editors[STATIONS];
    struct model model;
    struct {
        const char *op;
        /* the id of the session move or the notice that the publication added */
        const char *object;
    } published[PUBLICATIONS_MAX];
    struct holder holders[HOLDERS_MAX];
    int holders_len;
    /* the text of describe_day for each day, as it was on the morning after it */
    const char *past[DAYS];
    struct rng rng;
    struct tally *tally;
    struct arena arena;
    const char *diary; /* the steps so far, for the report of a failure */
};

/* history.c */
void history_open(struct history *h, uint64_t seed, struct tally *tally);
void history_close(struct history *h);
int history_now(const struct history *h);
instant history_instant(int time);
int history_pick(struct history *h, int min, int max);
void history_count(struct history *h, enum situation situation, bool has_occurred);
[[gnu::format(printf, 2, 3)]] void history_note(struct history *h, const char *format, ...);
const char *history_say_hours(struct history *h, struct hours hours);
/* Picks a random session in the next few days. The session nearly always exists, and often has
 * bookings. */
struct date_of history_pick_date(struct history *h);
void history_pass_time(struct history *h);
void history_restart_hub(struct history *h);

/* content.c: the model's values as content. */
const char *content_station(int programme);
const char *content_id(int programme);
const char *content_session(struct history *h, struct date_of date);
const char *content_key_name(enum key key);
const char *content_place(int where);
json_t *content_day(int day);
json_t *content_clock(int time);
struct timetable content_first(int programme);
/* Returns a random value for the key that is valid whatever values the other keys have, or -1 if
 * the programme has no such key. */
int content_pick(struct history *h, int programme, enum key key);
void content_set(json_t *object, int programme, enum key key, int value);
void content_publish_first(struct history *h);

/* staff.c */
void staff_edit(struct history *h);
void staff_move(struct history *h);
void staff_close_session(struct history *h);
void staff_take_back(struct history *h);
void staff_call_off(struct history *h);
void staff_hold(struct history *h);

/* visitors.c */
void visitors_book(struct history *h);
void visitors_check_in(struct history *h);
void visitors_cancel(struct history *h);
void visitors_rebook(struct history *h);
void visitors_hear(struct history *h);

/* checks.c */
void checks_compare_sessions(struct history *h);
void checks_compare_past(struct history *h);
struct terms checks_read_terms(struct history *h, struct holder *holder);
/* Compares each ticket with the model, and returns how many have changed since the last call. */
int checks_compare_tickets(struct history *h);

#endif
