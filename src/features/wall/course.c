#include "features/wall/course.h"

#include <jansson.h>

#include "base/str.h"
#include "core/content/catalogue/working_time.h"
#include "core/domain/request.h"
#include "core/domain/request_sql.h"
#include "core/domain/rules_version.h"
#include "core/i18n/msg/neighbours.h"
#include "core/i18n/phrase.h"
#include "core/store/early_move.h"
#include "core/store/internal.h"
#include "features/wall/content.h"

#define DUE_S (POSTING_DUE_DAYS * (instant)DAY_S)

/* Notes on tickets are Chinese, as staff write them. */
#define NOTE(msg) phrase_get(LANG_ZH, (msg))

/* ---- its requests ---- */

/* -1: there is no such request. */
static int state_of(struct store *store, const char *ticket)
{
    struct query *query =
        db_query(store->db, "SELECT state FROM request WHERE ticket = ?1", "s", ticket);
    if (!query_next(query)) {
        return -1;
    }
    int state = request_state_parse(query_text(query, 0));
    query_end(query);
    return state;
}

/* The due time for a request that is opened again. It keeps its own, or else the time that it had
 * left, and a day at least. */
static instant find_kept_due(struct application *a, const char *ticket)
{
    return db_int(a->store->db, 0,
                  "SELECT CASE WHEN due_at = 0 OR due_at > ?2 THEN due_at"
                  " WHEN due_at - closed_at > 86400 THEN due_at - closed_at + ?2"
                  " ELSE ?2 + 86400 END FROM request WHERE ticket = ?1",
                  "si", ticket, a->judged_at);
}

/* As if staff had made this move, where the rule allows it. The op is about no ticket, or about
 * another one, so the turns right after its own are free for the ticket's history. */
static void move(struct application *a, const char *ticket, enum op_kind kind, const char *note)
{
    int state = state_of(a->store, ticket);
    if (state < 0 || !request_allows((enum request_state)state, false, kind, MOVER_STAFF)) {
        return;
    }
    struct application made = *a;
    made.kind = kind;
    made.body = (struct op_body){.json = a->body.json, .note = note};
    made.turn = a->turn + (kind == OP_DONE);
    made.verdict.due_at = a->verdict.is_followed ? find_kept_due(a, ticket) : a->judged_at + DUE_S;
    str_copy(made.body.ticket, sizeof made.body.ticket, ticket);
    str_copy(made.body.by, sizeof made.body.by, a->body.by);
    op_row_of(a->store, kind)->effect(&made);
}

static void settle(struct application *a, const char *ticket, const char *note)
{
    move(a, ticket, OP_TAKE, "");
    move(a, ticket, OP_DONE, note);
}

/* Returns the turn in which `settle` completed the request, or 0 if that is not its last move. */
static int64_t find_settling(struct store *store, const char *ticket)
{
    return db_int(store->db, 0,
                  "SELECT CASE WHEN e.kind = 'done' AND coalesce(o.ticket, '') <> ?1 THEN e.turn"
                  " ELSE 0 END FROM ticket_event e JOIN op o ON o.n = e.turn / 1024"
                  " WHERE e.ticket = ?1"
                  " AND e.kind IN('done', 'confirm', 'rate', 'reopen', 'refuse', 'withdraw')"
                  " ORDER BY e.turn DESC LIMIT 1",
                  "s", ticket);
}

/* Takes `settle` back, or returns false. Nobody asked for the work again, so this is no reopening:
 * the history keeps the mistake and its correction as two events of the kind `news`. */
static bool unsettle(struct application *a, const char *ticket, enum op_kind news, enum msg note)
{
    struct db *db = a->store->db;
    int64_t turn = a->verdict.is_followed ? find_settling(a->store, ticket) : 0;
    if (turn == 0) {
        return false;
    }
    db_run(db, "UPDATE ticket_event SET kind = ?3 WHERE ticket = ?1 AND turn = ?2", "sis", ticket,
           turn, op_kind_word(news));
    ticket_event_add(a, ticket, op_kind_word(news), NOTE(note));
    move(a, ticket, OP_REDO, NOTE(note)); /* Its own event finds the turn taken. */
    db_run(db, "DELETE FROM ticket_event WHERE ticket = ?1 AND turn = ?2 AND kind = 'take'", "si",
           ticket, turn - 1);
    if (db_changes(db) > 0) {
        db_run(db, "UPDATE request SET owner = '' WHERE ticket = ?1", "s", ticket);
        return true;
    }
    db_run(db,
           "UPDATE request SET state = CASE (SELECT kind FROM ticket_event WHERE ticket = ?1"
           " AND kind IN('take', 'work') ORDER BY turn DESC LIMIT 1)"
           " WHEN 'work' THEN 'working' ELSE 'taken' END WHERE ticket = ?1",
           "s", ticket);
    return true;
}

static const struct wall *wall_of(struct application *a, const struct posting *posting)
{
    return catalogue_recall_wall(store_catalogue_locked(a->store), posting->wall);
}

/* Their requests are done from the start, so that staff have nothing to do about them. */
static void tell_followers(struct application *a, const struct posting *posting, const char *note)
{
    const struct wall *wall = wall_of(a, posting);
    if (wall == NULL || wall->follows[0] == '\0') {
        return;
    }
    struct query *query =
        db_query(a->store->db,
                 "SELECT r.ticket FROM posting_answer p JOIN request r ON r.ticket = p.ticket"
                 " WHERE p.posting = ?1 AND r.kind = ?2 AND r.state <> 'withdrawn' ORDER BY r.op",
                 "ss", posting->id, wall->follows);
    while (query_next(query)) {
        ticket_event_add(a, query_text(query, 0), op_kind_word(OP_POSTING_STEP), note);
    }
}

/* Tells the proposer and the followers. */
static void tell_source(struct application *a, const struct posting *posting, const char *note)
{
    tell_followers(a, posting, note);
    if (db_int(a->store->db, 0, "SELECT 1 FROM request r WHERE ticket = ?1 AND " REQUEST_IS_OPEN,
               "s", posting->source) != 0) {
        ticket_event_add(a, posting->source, op_kind_word(OP_POSTING_STEP), note);
    }
}

/* 0: it is closed. */
static instant due_of(struct store *store, const char *ticket)
{
    return db_int(store->db, 0,
                  "SELECT due_at FROM request r WHERE ticket = ?1 AND " REQUEST_IS_OPEN, "s",
                  ticket);
}

instant course_find_next_day_end(struct store *store, const struct posting *posting, instant at)
{
    const struct catalogue *catalogue = store_catalogue_locked(store);
    const struct station *station = catalogue_find_station(catalogue, posting->station);
    const struct term day = {.unit = TERM_WORKING_DAYS, .n = 1};
    return station != NULL ? working_time_find_limit(catalogue, station, &day, at) : at + DAY_S;
}

/* ---- the gift ---- */

/* The note is a reply, so that the wisher is told of it like any other. An agreed visit keeps the
 * wish from being due earlier. */
static void tell_of_gift(struct application *a, const struct posting *posting, enum msg note,
                         instant due_at)
{
    db_run(a->store->db,
           "UPDATE request AS r SET due_at = CASE WHEN agreed_until > ?2 THEN agreed_until"
           " WHEN due_at = 0 THEN 0 ELSE ?2 END WHERE ticket = ?1 AND " REQUEST_IS_OPEN,
           "si", posting->source, due_at);
    if (db_changes(a->store->db) > 0) {
        ticket_event_add(a, posting->source, op_kind_word(OP_REPLY), NOTE(note));
    }
}

/* Whether the last that the wisher has heard of this claim is that its gift has come. */
static bool is_gift_told(struct store *store, const struct posting *posting)
{
    return db_int(store->db, 0,
                  "SELECT CAST(o.kind = 'done' AS INTEGER) FROM ticket_event e"
                  " CROSS JOIN op o ON o.n = e.turn / 1024 WHERE e.ticket = ?1 AND e.kind = 'reply'"
                  " AND o.ticket = ?2 ORDER BY e.turn DESC LIMIT 1",
                  "ss", posting->source, posting->claim) != 0;
}

/* The ops of the releases have no due time in their verdicts, and so tell the wisher nothing. */
static void follow_claim(struct application *a, const struct posting *posting,
                         enum request_state state)
{
    if (a->kind == OP_DONE && a->verdict.due_at != 0) {
        tell_of_gift(a, posting, MSG_WALL_NOTE_GIFT, a->verdict.due_at);
    } else if (request_is_open(state) && is_gift_told(a->store, posting)) {
        tell_of_gift(a, posting, MSG_WALL_NOTE_UNDONE, a->judged_at + DUE_S);
    }
}

/* ---- the posting ---- */

void course_write(struct application *a, const struct posting *posting)
{
    struct posting timed = *posting;
    timed.claim_until = posting->ended_at == 0 ? due_of(a->store, posting->claim) : 0;
    posting_write(a->store, &timed);
    if (timed.claim_until != 0) {
        due_set(a->store, "posting", posting->id, timed.claim_until);
    }
}

static void mark_posted(struct application *a, const char *ticket, const char *words)
{
    db_run(a->store->db,
           "UPDATE request SET due_at = ?2 WHERE ticket = ?1 AND due_at BETWEEN 1 AND ?2", "si",
           ticket, a->judged_at + DUE_S);
    ticket_event_add(a, ticket, EVENT_POSTED, words);
}

void course_begin(struct application *a, const struct posting *posting)
{
    struct arena arena = {0};
    struct posting earlier;
    /* A release left a posting fulfilled when its request was reopened. */
    if (a->verdict.is_followed &&
        posting_find_latest(a->store, posting->source, &arena, &earlier) && earlier.ended_at != 0) {
        earlier.is_removed = true;
        posting_write(a->store, &earlier);
    }
    arena_fini(&arena);
    if (posting->source[0] != '\0') {
        mark_posted(a, posting->source, posting->words.zh);
    }
}

static bool is_last(const struct wall *wall, const char *step)
{
    return str_equal(wall->steps[wall->steps_len - 1].id, step);
}

void course_step(struct application *a, const struct wall *wall, struct posting *posting,
                 struct posting_step step)
{
    struct arena arena = {0};
    const char *name = wall->steps[wall_find_step(wall, step.id)].name.zh;
    const char *note = text_is_empty(step.words)
                           ? name
                           : arena_printf(&arena, "%s" WALL_NOTE_JOINT "%s", name, step.words.zh);
    posting_set_step(posting, step);
    if (!is_last(wall, step.id)) {
        tell_source(a, posting, note);
    } else {
        if (posting->ended_at == 0) {
            settle(a, posting->source, note);
            settle(a, posting->claim, note);
            tell_followers(a, posting, note);
        }
        posting->ended_at = step.at;
        posting->task = "";
    }
    arena_fini(&arena);
}

/* Takes the last step back. A claim that the desk has completed by itself stays so. */
static void resume(struct application *a, const struct wall *wall, struct posting *posting,
                   enum msg note)
{
    posting_set_step(posting, (struct posting_step){.id = wall->steps[wall->steps_len - 1].id});
    posting->ended_at = 0;
    posting->task = "";
    if (!unsettle(a, posting->source, OP_POSTING_STEP, note)) {
        move(a, posting->source, OP_REDO, NOTE(note));
    }
    /* A step of the wall would hide the claim's due time on its slip. */
    if (!unsettle(a, posting->claim, OP_REPLY, note) && !a->verdict.is_followed) {
        move(a, posting->claim, OP_REDO, NOTE(note));
    }
    tell_followers(a, posting, NOTE(note));
    /* A claim that was given up while the wish counted as fulfilled would never lapse. */
    int claim = state_of(a->store, posting->claim);
    if (claim >= 0 && request_is_given_up((enum request_state)claim) &&
        (!a->store->is_rebuilding || a->verdict.rules >= RULES_ENDED_CLAIMS)) {
        a->verdict.rules = RULES_LATEST;
        course_release(a, wall, posting, "");
    }
}

void course_undo(struct application *a, const struct wall *wall, struct posting *posting,
                 const char *step)
{
    if (wall->manner == WALL_CLAIM && wall_find_step(wall, step) == WALL_STEP_CLAIM) {
        course_release(a, wall, posting, NOTE(MSG_WALL_NOTE_RELEASED));
    } else if (is_last(wall, step)) {
        resume(a, wall, posting, MSG_WALL_NOTE_UNDONE);
    } else {
        posting_set_step(posting, (struct posting_step){.id = step});
        tell_source(a, posting, NOTE(MSG_WALL_NOTE_UNDONE));
    }
}

void course_release(struct application *a, const struct wall *wall, struct posting *posting,
                    const char *note)
{
    move(a, posting->claim, OP_REFUSE, note);
    if (is_gift_told(a->store, posting)) {
        tell_of_gift(a, posting, MSG_WALL_NOTE_FREE, a->judged_at + DUE_S);
    }
    tell_source(a, posting, NOTE(MSG_WALL_NOTE_FREE));
    posting->claim = "";
    if (wall != NULL) {
        posting_set_step(posting, (struct posting_step){.id = wall->steps[WALL_STEP_CLAIM].id});
    }
}

void course_remove(struct application *a, struct posting *posting, const char *note)
{
    int claim = a->verdict.is_followed ? state_of(a->store, posting->claim) : -1;
    posting->task =
        claim >= 0 && request_is_open((enum request_state)claim) ? POSTING_TASK_CALL : "";
    if (note != NULL) {
        move(a, posting->source, OP_REFUSE, note);
    }
    move(a, posting->claim, OP_REFUSE, NOTE(MSG_WALL_NOTE_REMOVED));
    (note != NULL ? tell_followers : tell_source)(a, posting, NOTE(MSG_WALL_NOTE_TAKEN_DOWN));
    posting->is_removed = true;
    posting->ended_at = a->judged_at;
}

bool course_is_removal(const char *event_kind, const char *note)
{
    return str_equal(event_kind, op_kind_word(OP_POSTING_STEP)) &&
           phrase_is(note, MSG_WALL_NOTE_TAKEN_DOWN);
}

bool course_takes_outcome(struct store *store, const struct wall *wall,
                          const struct posting *posting)
{
    int source = state_of(store, posting->source);
    return posting->is_removed && wall->manner != WALL_CLAIM &&
           posting_reached(posting, wall) + 1 < wall->steps_len &&
           (source < 0 || request_is_given_up((enum request_state)source));
}

/* ---- what is done with requests ---- */

/* An opinion reaches staff whatever has become of its topic. */
static void vet_filed(struct application *a, struct arena *arena)
{
    char id[POSTING_ID_SIZE], station[KIOSK_ID_SIZE];
    struct posting posting;
    if (!take_text(a->body.json, "posting", id, sizeof id)) {
        verdict_set(a, VERDICT_REFUSED, REASON_BAD_BODY);
        return;
    }
    if (id[0] == '\0' || !wall_is_claimed_by(store_catalogue_locked(a->store), a->body.request)) {
        return;
    }
    if (!is_hub(a->store)) {
        verdict_set(a, VERDICT_PROVISIONAL, REASON_AWAITING_HUB);
        return;
    }
    const struct wall *wall =
        posting_find(a->store, id, arena, &posting)
            ? catalogue_find_wall(store_catalogue_locked(a->store), posting.wall)
            : NULL;
    if (wall == NULL || posting.ended_at != 0) {
        verdict_set(a, VERDICT_REFUSED, REASON_POSTING_OVER);
    } else if (!str_equal(wall->answers, a->body.request) ||
               (station_of_op(a, station) && !str_equal(station, posting.station))) {
        verdict_set(a, VERDICT_REFUSED, REASON_BAD_BODY);
    } else if (posting.claim[0] != '\0') {
        verdict_set(a, VERDICT_REFUSED, REASON_POSTING_CLAIMED);
    }
}

/* The posting that the op's ticket has answered, and its wall; NULL: none. */
static const struct wall *find_answered(struct application *a, struct arena *arena,
                                        struct posting *out)
{
    return posting_of_answer(a->store, a->body.ticket, arena, out) ? wall_of(a, out) : NULL;
}

static bool is_move(enum op_kind kind)
{
    return request_is_move_of(kind, MOVER_STAFF) || request_is_move_of(kind, MOVER_VISITOR);
}

void course_vet(struct application *a)
{
    struct arena arena = {0};
    struct posting posting;
    if (a->kind == OP_FILE) {
        vet_filed(a, &arena);
    } else if (a->kind == OP_REOPEN || a->kind == OP_REDO) {
        const struct wall *wall = find_answered(a, &arena, &posting);
        if (wall != NULL && posting_is_claim_over(&posting, wall, a->body.ticket)) {
            verdict_set(a, VERDICT_REFUSED, REASON_POSTING_CLAIM_OVER);
        }
    } else if (a->kind == OP_DONE && is_hub(a->store) &&
               find_answered(a, &arena, &posting) != NULL && posting.ended_at == 0 &&
               str_equal(posting.claim, a->body.ticket)) {
        /* This is the wish's new due time, by which staff pass the gift on. */
        a->verdict.due_at = course_find_next_day_end(a->store, &posting, a->judged_at);
    }
    if (is_hub(a->store) && is_move(a->kind) &&
        posting_find_latest(a->store, a->body.ticket, &arena, &posting)) {
        a->verdict.is_followed = true;
    }
    arena_fini(&arena);
}

/* A kiosk without a network may have offered to follow a posting that has ended since. */
static const char *describe_reached(const struct posting *posting, const struct wall *wall)
{
    return posting->is_removed      ? NOTE(MSG_WALL_NOTE_TAKEN_DOWN)
           : posting->ended_at != 0 ? wall->steps[wall->steps_len - 1].name.zh
                                    : NOTE(MSG_WALL_THANKS);
}

/* This makes it a following (core/domain/request.h). Nobody has accepted it, so its history has no
 * such step. */
static void close_following(struct application *a, enum op_kind how, const char *note)
{
    db_run(a->store->db,
           "UPDATE request SET state = 'taken', due_at = 0 WHERE ticket = ?1 AND state = 'filed'",
           "s", a->body.ticket);
    move(a, a->body.ticket, how, note);
    /* The envelope is stored after the effects, so that move could not give it a day of erasure. */
    a->stays_open = false;
}

/* Older kiosks offer these requests in their lists, without a posting. A claim's own words and its
 * due time presume one, and a step of the wall takes the place of both. */
static void attend_unchosen(struct application *a)
{
    const struct catalogue *catalogue = store_catalogue_locked(a->store);
    const struct request_wording *wording =
        wording_of(catalogue, catalogue_find_request(catalogue, a->body.request));
    for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_WALL); i++) {
        const struct wall *wall = &catalogue_walls(catalogue)[i];
        if (str_equal(wall->follows, a->body.request)) {
            close_following(a, OP_REFUSE, NOTE(MSG_WALL_NOTE_UNFOLLOWABLE));
            return;
        }
    }
    /* Content of the releases has no wording, and their ops must replay to the same history. */
    if (wording->is_unrated && wall_is_claimed_by(catalogue, a->body.request)) {
        ticket_event_add(a, a->body.ticket, op_kind_word(OP_POSTING_STEP),
                         NOTE(MSG_WALL_NOTE_UNCHOSEN));
    }
}

static void attend_filed(struct application *a, struct arena *arena)
{
    struct posting posting;
    const char *id = row_text(a->body.json, "posting");
    const struct wall *wall =
        id[0] != '\0' && posting_find(a->store, id, arena, &posting) ? wall_of(a, &posting) : NULL;
    bool is_claim = wall_is_claimed_by(store_catalogue_locked(a->store), a->body.request);
    if (is_claim) {
        db_run(a->store->db, "UPDATE request SET role = 'claim' WHERE op = ?1", "i", a->n);
    }
    if (wall == NULL && id[0] != '\0' && a->verdict.code == VERDICT_ACCEPTED && is_claim) {
        /* Promised before the hub went back to a copy that lacks the posting. */
        staff_add(a, "excess", a->body.ticket, op_kind_word(a->kind));
    }
    if (wall == NULL && state_of(a->store, a->body.ticket) == REQUEST_FILED) {
        attend_unchosen(a);
    }
    bool is_follower = wall != NULL && str_equal(wall->follows, a->body.request);
    if (wall == NULL || (!is_follower && !str_equal(wall->answers, a->body.request))) {
        return;
    }
    db_run(a->store->db, "INSERT INTO posting_answer(ticket, posting) VALUES(?1, ?2)", "ss",
           a->body.ticket, id);
    if (is_follower) {
        close_following(a, OP_DONE, describe_reached(&posting, wall));
    }
    if (is_follower || wall->manner != WALL_CLAIM) {
        return;
    }
    if (posting.claim[0] != '\0' || posting.ended_at != 0) {
        /* Promised before the hub went back to a copy: a person sorts it out. */
        staff_add(a, "excess", a->body.ticket, op_kind_word(a->kind));
        return;
    }
    posting.claim = a->body.ticket;
    posting_set_step(
        &posting, (struct posting_step){wall->steps[WALL_STEP_CLAIM].id, a->judged_at, {"", ""}});
    tell_source(a, &posting, NOTE(MSG_WALL_NOTE_CLAIMED));
    course_write(a, &posting);
}

/* The resident confirms what an outside party has finished, so no `done` comes. */
static bool confirms_job(struct application *a)
{
    return a->kind == OP_CONFIRM &&
           db_int(a->store->db, 0, "SELECT 1 FROM job_step WHERE op = ?1", "i", a->n) != 0;
}

/* A reopened request is on the wall again for its proposer once staff have accepted it. */
static void follow_taking(struct application *a, const char *ticket)
{
    struct application next = *a;
    next.turn += TURN_STEP / 2;
    if (db_int(a->store->db, 0,
               "SELECT CAST(kind = 'reopen' AS INTEGER) FROM ticket_event WHERE ticket = ?1"
               " AND kind IN('reopen', 'posted') ORDER BY turn DESC LIMIT 1",
               "s", ticket) != 0) {
        mark_posted(&next, ticket, "");
    }
}

/* The desk's reply was written for one reader, so staff are asked for a public sentence. */
static void follow_source(struct application *a, const struct wall *wall, struct posting *posting,
                          enum request_state state)
{
    const char *task = a->verdict.is_followed ? POSTING_TASK_WORDS : "";
    bool is_wish = wall->manner == WALL_CLAIM;
    bool has_begun = !is_wish && posting_reached(posting, wall) > 0;
    if (posting->is_removed) {
        posting_set_step(posting, (struct posting_step){.id = POSTING_OUTCOME});
        posting->task = is_wish ? posting->task : "";
    } else if (request_is_open(state)) {
        if (posting->ended_at != 0) {
            resume(a, wall, posting, MSG_WALL_NOTE_RESUMED);
        }
        if (request_is_in_hand(state) && a->verdict.is_followed) {
            follow_taking(a, posting->source);
        }
    } else if (request_is_given_up(state) && (state == REQUEST_REFUSED || !has_begun)) {
        course_remove(a, posting, "");
        posting->task = is_wish || state == REQUEST_WITHDRAWN ? posting->task : task;
    } else if (posting->ended_at == 0 && (a->kind == OP_DONE || confirms_job(a))) {
        course_step(
            a, wall, posting,
            (struct posting_step){wall->steps[wall->steps_len - 1].id, a->judged_at, {"", ""}});
        posting->task = task;
    }
}

static void attend_moved(struct application *a, struct arena *arena)
{
    struct posting posting;
    const struct wall *wall = find_answered(a, arena, &posting);
    bool is_claim = wall != NULL && str_equal(posting.claim, a->body.ticket);
    if (!is_claim) {
        wall = posting_find_latest(a->store, a->body.ticket, arena, &posting) ? wall_of(a, &posting)
                                                                              : NULL;
    }
    int state = wall != NULL ? state_of(a->store, a->body.ticket) : -1;
    /* The releases followed only a wish that was still open. */
    if (state < 0 ||
        (!a->verdict.is_followed && (wall->manner != WALL_CLAIM || posting.ended_at != 0))) {
        return;
    }
    if (!is_claim) {
        follow_source(a, wall, &posting, (enum request_state)state);
    } else if (request_is_given_up((enum request_state)state)) {
        course_release(a, wall, &posting, "");
    } else {
        follow_claim(a, &posting, (enum request_state)state);
    }
    course_write(a, &posting);
}

void course_attend(struct application *a)
{
    struct arena arena = {0};
    struct posting posting;
    if (a->kind == OP_FILE) {
        attend_filed(a, &arena);
    } else if (a->kind == OP_JOIN &&
               posting_find_latest(a->store, a->body.ticket, &arena, &posting)) {
        feed_mark(a->store, "posting", posting.id); /* It has another supporter. */
    } else if (is_move(a->kind)) {
        attend_moved(a, &arena);
    }
    arena_fini(&arena);
}
