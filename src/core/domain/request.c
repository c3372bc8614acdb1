#include "core/domain/request.h"

#include <string.h>

#include <assert.h>
#include <stddef.h>

#include "base/str.h"
#include "core/domain/agreed_visit.h"
#include "core/domain/calendar.h"

enum { RATING_MAX = 5 };

static const char *const state_words[] = {
    [REQUEST_FILED] = "filed",         [REQUEST_TAKEN] = "taken",
    [REQUEST_WORKING] = "working",     [REQUEST_DONE] = "done",
    [REQUEST_CONFIRMED] = "confirmed", [REQUEST_REFUSED] = "refused",
    [REQUEST_WITHDRAWN] = "withdrawn", [REQUEST_PROVISIONAL] = "provisional",
};

static_assert(sizeof state_words / sizeof state_words[0] == REQUEST_STATE_COUNT,
              "every state has its word");

const char *request_state_word(enum request_state state)
{
    assert((size_t)state < REQUEST_STATE_COUNT);
    return state_words[state];
}

int request_state_parse(const char *word)
{
    for (int i = 0; i < REQUEST_STATE_COUNT; i++) {
        if (str_equal(state_words[i], word)) {
            return i;
        }
    }
    return -1;
}

enum request_state request_state_of(const char *word)
{
    int state = request_state_parse(word);
    return state >= 0 ? (enum request_state)state : REQUEST_STATE_COUNT;
}

bool request_is_untaken(enum request_state state)
{
    return state == REQUEST_FILED || state == REQUEST_PROVISIONAL;
}

bool request_is_in_hand(enum request_state state)
{
    return state == REQUEST_TAKEN || state == REQUEST_WORKING;
}

bool request_is_open(enum request_state state)
{
    return request_is_untaken(state) || request_is_in_hand(state);
}

bool request_is_completed(enum request_state state)
{
    return state == REQUEST_DONE || state == REQUEST_CONFIRMED;
}

bool request_is_given_up(enum request_state state)
{
    return state == REQUEST_REFUSED || state == REQUEST_WITHDRAWN;
}

bool request_is_current(enum request_state state)
{
    return request_is_open(state) || state == REQUEST_DONE;
}

bool request_is_late(instant due_at, instant at)
{
    return due_at != 0 && at > due_at;
}

bool request_is_overdue(enum request_state state, instant due_at, instant now)
{
    return request_is_open(state) && request_is_late(due_at, now);
}

void request_limit_follow(struct request_limit *limit, const char *event_kind, instant at)
{
    int kind = op_kind_parse(event_kind);
    if (kind == OP_REOPEN) {
        *limit = (struct request_limit){.began_at = at};
    } else if (kind == OP_DELAY || kind == OP_AGREE) {
        limit->is_replaced = true;
        limit->is_open_ended = false;
        limit->came_at = 0;
    } else if (strcmp(event_kind, EVENT_POSTED) == 0 ||
               (kind == OP_POSTING_STEP && !limit->is_posted)) { /* Early events may be left out. */
        limit->is_posted = limit->is_open_ended = true;
    } else if (kind == OP_WORK && !limit->is_replaced && limit->came_at == 0) {
        limit->came_at = at;
    } else if (strcmp(event_kind, EVENT_CONTACTED) == 0) {
        limit->is_contacted = true;
    } else if (kind == OP_DONE) {
        limit->done_at = at;
    }
}

enum note { NOTE_OPTIONAL, NOTE_NEEDED };
enum after { AFTER_MOVES, AFTER_STAYS };

#define IN(state) (1u << REQUEST_##state)

struct move {
    enum op_kind kind;
    unsigned from; /* a set of IN(state) */
    enum after after;
    enum request_state to; /* AFTER_MOVES */
    enum request_mover mover;
    enum note note;
};

static const struct move moves[] = {
    {OP_TAKE, IN(FILED), AFTER_MOVES, REQUEST_TAKEN, MOVER_STAFF, NOTE_OPTIONAL},
    {OP_WORK, IN(TAKEN), AFTER_MOVES, REQUEST_WORKING, MOVER_STAFF, NOTE_OPTIONAL},
    {OP_DONE, IN(TAKEN) | IN(WORKING), AFTER_MOVES, REQUEST_DONE, MOVER_STAFF, NOTE_NEEDED},
    {OP_REFUSE, IN(FILED) | IN(TAKEN) | IN(WORKING), AFTER_MOVES, REQUEST_REFUSED, MOVER_STAFF,
     NOTE_NEEDED},
    {OP_TRANSFER, IN(FILED) | IN(TAKEN) | IN(WORKING), AFTER_MOVES, REQUEST_FILED, MOVER_STAFF,
     NOTE_NEEDED},
    {OP_DELAY, IN(TAKEN) | IN(WORKING), AFTER_STAYS, REQUEST_STATE_COUNT, MOVER_STAFF, NOTE_NEEDED},
    {OP_AGREE, IN(TAKEN) | IN(WORKING), AFTER_STAYS, REQUEST_STATE_COUNT, MOVER_STAFF,
     NOTE_OPTIONAL},
    {OP_FOLLOW_UP, IN(TAKEN) | IN(WORKING) | IN(DONE), AFTER_STAYS, REQUEST_STATE_COUNT,
     MOVER_STAFF, NOTE_NEEDED},
    {OP_REDO, IN(DONE) | IN(CONFIRMED), AFTER_MOVES, REQUEST_FILED, MOVER_STAFF, NOTE_NEEDED},
    {OP_WITHDRAW, IN(FILED) | IN(TAKEN) | IN(PROVISIONAL), AFTER_MOVES, REQUEST_WITHDRAWN,
     MOVER_VISITOR, NOTE_OPTIONAL},
    {OP_CONFIRM, IN(DONE), AFTER_MOVES, REQUEST_CONFIRMED, MOVER_VISITOR, NOTE_OPTIONAL},
    {OP_REOPEN, IN(DONE) | IN(REFUSED), AFTER_MOVES, REQUEST_FILED, MOVER_VISITOR, NOTE_OPTIONAL},
    {OP_RATE, IN(DONE) | IN(CONFIRMED), AFTER_STAYS, REQUEST_STATE_COUNT, MOVER_VISITOR,
     NOTE_OPTIONAL},
};

static const struct move *find_move(enum op_kind kind)
{
    for (size_t i = 0; i < sizeof moves / sizeof moves[0]; i++) {
        if (moves[i].kind == kind) {
            return &moves[i];
        }
    }
    return NULL;
}

bool request_is_move_of(enum op_kind kind, enum request_mover by)
{
    const struct move *move = find_move(kind);
    return move != NULL && move->mover == by;
}

enum request_state request_state_after(enum request_state state, enum op_kind kind)
{
    const struct move *move = find_move(kind);
    bool is_allowed = move != NULL && (move->from & (1u << state)) != 0;
    return !is_allowed ? REQUEST_STATE_COUNT : move->after == AFTER_STAYS ? state : move->to;
}

bool request_allows(enum request_state state, bool is_rated, enum op_kind kind,
                    enum request_mover by)
{
    return request_is_move_of(kind, by) && !(kind == OP_RATE && is_rated) &&
           request_state_after(state, kind) != REQUEST_STATE_COUNT;
}

static struct verdict answer(enum verdict_code code, enum reason reason, instant judged_at)
{
    return (struct verdict){.code = code, .reason = reason, .judged_at = judged_at, .left = -1};
}

/* Whether a rating, if one is given, is one, and whether one is given where it is the point. */
static bool is_rating_fit(const struct request_facts *facts, enum op_kind kind)
{
    int32_t lowest = kind == OP_RATE ? 1 : 0;
    return facts->rating >= lowest && facts->rating <= RATING_MAX;
}

struct verdict request_judge_move(const struct request_facts *facts, enum op_kind kind,
                                  instant judged_at, enum request_state *to)
{
    const struct move *move = find_move(kind);
    if (move == NULL) {
        return answer(VERDICT_REFUSED, REASON_UNKNOWN_OP, judged_at);
    }
    bool may_move = move->mover == MOVER_STAFF ? facts->by_staff : facts->is_proven;
    if (!facts->is_known) {
        bool may_come = move->mover == MOVER_VISITOR && facts->is_proven;
        return answer(may_come ? VERDICT_PROVISIONAL : VERDICT_REFUSED, REASON_UNKNOWN_TICKET,
                      judged_at);
    }
    if (!may_move) {
        return answer(VERDICT_REFUSED, REASON_NOT_PROVEN, judged_at);
    }
    if (!request_allows(facts->state, facts->is_rated, kind, move->mover)) {
        bool is_taken = kind == OP_TAKE && request_is_in_hand(facts->state);
        return answer(VERDICT_REFUSED, is_taken ? REASON_TAKEN : REASON_NOT_ALLOWED_NOW, judged_at);
    }
    if (kind == OP_WITHDRAW && facts->is_joined) {
        return answer(VERDICT_REFUSED, REASON_OTHERS_WAIT, judged_at);
    }
    if (!facts->has_right) {
        return answer(VERDICT_REFUSED, REASON_NO_RIGHT, judged_at);
    }
    if (move->note == NOTE_NEEDED && !facts->has_note) {
        return answer(VERDICT_REFUSED, REASON_NEEDS_NOTE, judged_at);
    }
    if (!is_rating_fit(facts, kind)) {
        return answer(VERDICT_REFUSED, REASON_BAD_BODY, judged_at);
    }
    *to = request_state_after(facts->state, kind);
    return answer(VERDICT_ACCEPTED, REASON_NONE, judged_at);
}

bool request_may_agree(instant from, instant until, instant now)
{
    return from < until && until > now && from <= now + AGREE_AHEAD_DAYS * (instant)DAY_S &&
           day_of_instant(from) == day_of_instant(until);
}

instant request_follow_up_at(instant closed_at, int32_t days, int32_t tries, instant tried_at)
{
    if (days <= 0 || tries >= FOLLOW_UP_TRIES_MAX) {
        return 0;
    }
    return tries > 0 ? tried_at + DAY_S : closed_at + days * (instant)DAY_S;
}

enum request_mark request_mark(enum request_state state, instant began_at, instant due_at,
                               instant now)
{
    if (!request_is_open(state)) {
        return MARK_NONE;
    }
    if (due_at == 0) {
        return MARK_BLUE;
    }
    if (request_is_late(due_at, now)) {
        return MARK_RED;
    }
    instant near_s = (due_at - began_at) / 4;
    if (near_s > DAY_S) {
        near_s = DAY_S;
    }
    return due_at - now <= near_s ? MARK_YELLOW : MARK_BLUE;
}
