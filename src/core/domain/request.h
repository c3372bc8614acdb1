/* Requests: a form, a due time that counts from filing, a table of allowed moves. Pure. A transfer
 * keeps the clock running, closing and refusing need a reason, and the visitor has the last word:
 * confirms, rates or reopens.
 *
 * This file and request_sql.h alone decide whether a request is open, who has it, when it is due
 * and whether it is late. */
#ifndef CORE_DOMAIN_REQUEST_H
#define CORE_DOMAIN_REQUEST_H

#include <stdbool.h>
#include <stdint.h>

#include "core/domain/op.h"
#include "core/domain/verdict.h"

enum request_state {
    REQUEST_FILED,
    REQUEST_TAKEN,
    REQUEST_WORKING,
    REQUEST_DONE,
    REQUEST_CONFIRMED,
    REQUEST_REFUSED,
    REQUEST_WITHDRAWN,
    REQUEST_PROVISIONAL, /* filed on a kiosk whose clock cannot be trusted */
    REQUEST_STATE_COUNT
};

const char *request_state_word(enum request_state state);
int request_state_parse(const char *word);
/* An unknown word gives REQUEST_STATE_COUNT, of which none of the following is true. */
enum request_state request_state_of(const char *word);

/* A request is open, completed (done or confirmed) or given up (refused or withdrawn). */
bool request_is_open(enum request_state state);
bool request_is_completed(enum request_state state);
bool request_is_given_up(enum request_state state);
/* It is open, or it is done and the resident has yet to confirm that. */
bool request_is_current(enum request_state state);
/* An open request is untaken or in hand. After a transfer or a reopening it is untaken again,
 * although it has an owner. */
bool request_is_untaken(enum request_state state);
bool request_is_in_hand(enum request_state state);

/* Whether `at` is after the due time. The due second itself is in time, and 0 is no due time. */
bool request_is_late(instant due_at, instant at);
bool request_is_overdue(enum request_state state, instant due_at, instant now);

/* The present time limit, which begins at filing and again at each reopening. Set began_at to the
 * time of filing, and then follow the request's events in their order. */
struct request_limit {
    instant began_at, done_at; /* done_at 0: not yet */
    instant came_at;  /* When staff began the work, which keeps a promise that somebody comes. */
    bool is_replaced; /* A delay or an agreed visit has replaced that promise, and came_at is 0. */
    bool is_posted;   /* It has gone onto a wall. */
    /* Posting has put the due time off for staff, and the visitor was promised no new one. */
    bool is_open_ended;
    bool is_contacted; /* The promised contact was made; the due time is now that of the work. */
};
#define EVENT_CONTACTED "contacted"
#define EVENT_POSTED "posted"
void request_limit_follow(struct request_limit *limit, const char *event_kind, instant at);

/* Who wants to move it: the visitor who holds its slip, or staff. */
enum request_mover { MOVER_STAFF, MOVER_VISITOR };
/* Whether this kind is a move of a request that is theirs to make at all. */
bool request_is_move_of(enum op_kind kind, enum request_mover by);
/* Returns REQUEST_STATE_COUNT if the state does not allow the move. */
enum request_state request_state_after(enum request_state state, enum op_kind kind);
/* Whether the rule below accepts the move now, given with what it needs (a note, a rating). */
bool request_allows(enum request_state state, bool is_rated, enum op_kind kind,
                    enum request_mover by);

struct request_facts {
    bool is_known;
    bool is_proven; /* visitor's moves: the slip's token was checked */
    bool by_staff;
    bool has_right; /* … by who they are (core/domain/member.h); visitors always */
    bool has_note;
    int32_t rating; /* 0: none given */
    enum request_state state;
    bool is_rated;
    bool is_joined; /* others have reported the same, and were counted in */
};

/* May this op kind be applied in this state? On acceptance, and only then, *to is the state
 * afterwards. The allowed moves:
 *   staff    take      filed                        → taken
 *            work      taken                        → working
 *            done      taken working                → done       note
 *            refuse    filed taken working          → refused    note
 *            transfer  filed taken working          → filed      note; the due time stays
 *            delay     taken working                  stays      note; the due time is the new one
 *            agree     taken working                  stays      when somebody comes
 *            follow_up taken working done           stays      note; what was said on the phone,
 *                                                                before it is done whether anybody
 *                                                                was reached
 *            redo      done confirmed               → filed      note; the due time counts anew
 *   visitor  withdraw  filed taken provisional      → withdrawn  OTHERS_WAIT once it is joined
 *            confirm   done                         → confirmed
 *            reopen    done refused                 → filed      the due time counts anew: the
 *                                                                caller sets the verdict's due_at
 *            rate      done confirmed               stays        1 … 5, once
 * Staff's moves need by_staff, visitors' is_proven, else NOT_PROVEN. A rating out of range is
 * BAD_BODY; confirm and reopen may bring one along. A visitor's proven move on a ticket not known
 * here is PROVISIONAL UNKNOWN_TICKET, any other REFUSED. Taking what somebody has taken is TAKEN,
 * what the member may not do NO_RIGHT. Kinds that are no moves are UNKNOWN_OP. */
struct verdict request_judge_move(const struct request_facts *facts, enum op_kind kind,
                                  instant judged_at, enum request_state *to);

/* Whether somebody may agree now to come between these: a part of one day that is not over, and not
 * further ahead than people remember. */
enum { DOOR_WORD_SIZE = 32 }; /* what they say at the door (core/i18n/door.h) */
bool request_may_agree(instant from, instant until, instant now);

/* Ratings go from 1 to 5. One of at most this asks for a call back. */
enum { BAD_RATING_MAX = 2 };

/* How often somebody is rung up about how it went before it is let be. */
enum { FOLLOW_UP_TRIES_MAX = 3 };
/* When to ring up somebody whose matter was closed then; days: as content has it, 0: nobody rings.
 * tries, tried_at: who was not reached is rung up again the next day. 0: not any more. */
instant request_follow_up_at(instant closed_at, int32_t days, int32_t tries, instant tried_at);

/* Derived when read, never stored. */
enum request_mark {
    MARK_NONE,   /* settled */
    MARK_BLUE,   /* 稳: in time */
    MARK_YELLOW, /* 近: due within 24 hours, or within a quarter of its term if that is shorter */
    MARK_RED,    /* 急: overdue */
};
/* began_at: when its term began, at filing or when it was opened again. due_at 0: none promised
 * yet, blue. */
enum request_mark request_mark(enum request_state state, instant began_at, instant due_at,
                               instant now);

#endif
