/* An alarm: a visitor's 紧急求助, or staff's 吹哨. It rings at its station and the neighbours until
 * somebody has it. What happened at a terminal is a fact and accepted there, line or not; and each
 * move only adds to what is known, so that all nodes agree in whatever order they hear of them.
 *
 *   sos           [again]                     a visitor, at this terminal (press.h)
 *   sos_off       op                          … pressed it by mistake
 *   whistle       by station kind minutes what_zh what_en where_zh where_en
 *                                             (the words go along: neighbours lack the content)
 *   alarm_take    op by [to link_at] [after]    alarm_arrive  op by [after]
 *   alarm_close   op by result
 *   alarm_ahead   op kiosk kind at due_at what_zh … [request_ticket] [discreet] [again]
 *                                             (the hub's: alarm_raise_ahead)
 *   alarm_take_by_link  op member             (the hub's: the holder of a link chose this name)
 *   alarm_link_lapse    op [after]            (the hub's: nobody confirmed that in time;
 *                                             with `after`, nobody arrived)
 *
 * A taking by link counts until it lapses, or until a signed-in member takes the alarm or confirms
 * the taking (alarm_take with `to`, the member who is going, and the time of that taking). A lapse
 * also only adds knowledge: the latest taking by link and its lapse are kept apart from what
 * signed-in members did, and `taken_at`, `taken_by` and `is_by_link` are computed from both.
 *
 * `after` drops the takings up to that time, unless somebody has arrived. The alarm then rings
 * again, or belongs to the member who takes it or arrives. An arrival without `after` is the
 * taker's, whoever records it. */
#ifndef FEATURES_EMERGENCY_ALARM_H
#define FEATURES_EMERGENCY_ALARM_H

#include <stdbool.h>
#include <stddef.h>

#include "base/buf.h"
#include "base/lang.h"
#include "core/store/store.h"

struct application;
struct catalogue;
struct json_t;
struct member;

enum {
    ALARM_ID_SIZE = 2 * OP_ID_SIZE + 1,
    ALARM_WORDS_SIZE = 200,
    ALARM_SOS_MINUTES = 10,
    ALARM_CONFIRM_MINUTES = 10, /* A taking by link lapses after this time. */
    ALARM_WAY_MINUTES = 10,     /* Whoever takes an alarm has at least this long to arrive. */
    ALARM_MINUTES_MAX = 24 * 60,
};

#define ALARM_SETTLED "settled"
#define ALARM_PASSED "passed" /* to the street or the services (分级办理) */
#define ALARM_FALSE "false"

/* Times are 0 until that has happened. */
struct alarm {
    char id[ALARM_ID_SIZE], station[KIOSK_ID_SIZE], kiosk[KIOSK_ID_SIZE];
    char kind[CONTENT_ID_SIZE]; /* "": a visitor's, which has no words */
    char what[LANG_COUNT][ALARM_WORDS_SIZE], where[LANG_COUNT][ALARM_WORDS_SIZE];
    instant raised_at, due_at, taken_at, arrived_at, closed_at;
    char raised_by[CONTENT_ID_SIZE], taken_by[CONTENT_ID_SIZE], closed_by[CONTENT_ID_SIZE];
    char result[12];
    /* taken_at and taken_by come from a link, and no signed-in member has confirmed them. */
    bool is_by_link;
    instant link_at, lapsed_at; /* the latest taking by link, and when that one lapsed */
    char link_by[CONTENT_ID_SIZE];
    char confirmed_by[CONTENT_ID_SIZE]; /* the member who confirmed that taken_by is going */
    instant dropped_at;                 /* Takings up to this time no longer count. */
    char ticket[TICKET_SIZE];           /* of the request that has raised it (life.h), or "" */
    bool is_discreet;                   /* No kiosk may show it, and its words are neutral. */
};

/* When its taking by link lapses. */
static inline instant alarm_confirm_by(const struct alarm *alarm)
{
    return alarm->link_at + ALARM_CONFIRM_MINUTES * (instant)MINUTE_S;
}

bool alarm_find(struct store *store, const char *id, struct alarm *out);
/* Whether what is raised at `origin` rings at that station. */
bool alarm_concerns(struct store *store, const char *origin, const char *station);
/* Those that concern the station and are open, or with `since` those closed from then on; the
 * newest first, without the discreet ones. Returns how many. */
size_t alarm_list_all(struct store *store, const char *station, instant since, struct arena *arena,
                      struct alarm **out);
/* Whether this member works here now and may answer the alarm. */
bool alarm_may_answer(struct store *store, const struct alarm *alarm, const struct member *member);
/* Whether the request that has raised the alarm is this member's, or she could take it. */
bool alarm_may_have_request(struct store *store, const struct alarm *alarm,
                            const struct member *member);
/* Whether other terminals and the counter can know of it. */
bool alarm_is_told(struct store *store, const struct alarm *alarm);

/* False if its words give no more than a grid, or say that the place must be found out. */
bool alarm_has_place(const struct alarm *alarm, const struct catalogue *catalogue);

/* Hub: when its taker arrived, or 0. For a whistle about a resident, her entry that she has seen
 * the resident counts. That is not copied into the alarm, so it can be taken back. */
instant alarm_find_arrival(struct store *store, const struct alarm *alarm);
/* When the member who has taken it must have arrived. */
instant alarm_arrive_by(const struct alarm *alarm);
/* Whether the account of the member who has taken it has ended. */
bool alarm_is_taker_gone(struct store *store, const struct alarm *alarm);
/* Whether a signed-in member has taken it, but nobody can count on her arrival any more. */
bool alarm_is_overdue(struct store *store, const struct alarm *alarm, instant now);
/* The `after` that drops all its takings so far. */
instant alarm_last_taking(const struct alarm *alarm);
/* Hub, in a batch. Drops its taking, so that it rings again. */
void alarm_drop_taking(struct store *store, const struct alarm *alarm, instant now);

/* Kiosk, before a snapshot is merged: forgets what a restored hub may have lost. */
void alarm_drop_lost(struct store *store, const char *own);

/* For effects. What a terminal has accepted keeps the time of its clock; where that cannot be
 * right, the hub takes the arrival. */
instant alarm_time_of(const struct application *application, instant told);

/* A terminal's ops reach the hub in their order, and after days without a line many stand before
 * an alarm. So each request names those that still ring and are not acknowledged: appends
 * ,"ahead":[…]; false: there are none. The hub has them ring at once; in a batch. */
bool alarm_put_ahead(struct store *store, struct buf *out);
void alarm_hear_ahead(struct store *store, const char *kiosk, const struct json_t *ahead,
                      instant now);
/* Hub, in a batch. Raises this alarm by the op alarm_ahead. */
void alarm_raise_ahead(struct store *store, const struct alarm *alarm, instant now);

#endif
