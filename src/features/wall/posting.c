#include "features/wall/posting.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/store/internal.h"

/* Neighbours who joined the proposal support it too. The hub's column holds only the taps, and a
 * kiosk's holds the sum, because a kiosk has no joins. */
#define JOINED                                                                                     \
    "(SELECT count(*) FROM sighting s JOIN request r ON r.ticket = s.ticket"                       \
    " WHERE s.ticket = posting.source AND s.op <> r.op)"
#define POSTING_SELECT                                                                             \
    "SELECT id, station, wall, source, claim, claim_until, supporters + " JOINED                   \
    ", posted_at, ended_at,"                                                                       \
    " is_removed, said FROM posting"
enum {
    ID,
    STATION,
    WALL,
    SOURCE,
    CLAIM,
    CLAIM_UNTIL,
    SUPPORTERS,
    POSTED_AT,
    ENDED_AT,
    IS_REMOVED,
    SAID
};

#define SHOWN_S (POSTING_SHOWN_DAYS * (instant)DAY_S)

/* ---- said: {words: TEXT, fund: TEXT, photo, steps: [{id, at, words: TEXT}…]}, TEXT {zh, en} ----
 */

static struct text take_words(const json_t *object, const char *key, struct arena *arena)
{
    const json_t *text = json_object_get(object, key);
    return (struct text){arena_strdup(arena, row_text(text, "zh")),
                         arena_strdup(arena, row_text(text, "en"))};
}

static void take_said(const json_t *said, struct arena *arena, struct posting *out)
{
    const json_t *steps = json_object_get(said, "steps");
    out->words = take_words(said, "words", arena);
    out->fund = take_words(said, "fund", arena);
    out->photo = arena_strdup(arena, row_text(said, "photo"));
    out->task = arena_strdup(arena, row_text(said, "task"));
    for (size_t i = 0; i < json_array_size(steps) && i < WALL_STEPS_MAX; i++) {
        const json_t *step = json_array_get(steps, i);
        out->steps[out->steps_n++] =
            (struct posting_step){arena_strdup(arena, row_text(step, "id")), row_int(step, "at"),
                                  take_words(step, "words", arena)};
    }
}

static json_t *make_words(struct text text)
{
    return json_pack("{s:s, s:s}", "zh", text.zh, "en", text.en);
}

static char *make_said(const struct posting *posting)
{
    json_t *steps = json_array();
    for (size_t i = 0; i < posting->steps_n; i++) {
        const struct posting_step *step = &posting->steps[i];
        json_array_append_new(steps,
                              json_pack("{s:s, s:I, s:o}", "id", step->id, "at",
                                        (json_int_t)step->at, "words", make_words(step->words)));
    }
    json_t *said = json_pack("{s:o, s:o, s:s, s:o}", "words", make_words(posting->words), "fund",
                             make_words(posting->fund), "photo", posting->photo, "steps", steps);
    if (posting->task[0] != '\0') {
        json_object_set_new(said, "task", json_string(posting->task));
    }
    char *text = json_dumps(said, JSON_COMPACT);
    json_decref(said);
    return text;
}

/* ---- reading ---- */

static void take_row(struct query *query, struct arena *arena, struct posting *out)
{
    *out = (struct posting){.id = arena_strdup(arena, query_text(query, ID)),
                            .station = arena_strdup(arena, query_text(query, STATION)),
                            .wall = arena_strdup(arena, query_text(query, WALL)),
                            .source = arena_strdup(arena, query_text(query, SOURCE)),
                            .claim = arena_strdup(arena, query_text(query, CLAIM)),
                            .claim_until = query_int(query, CLAIM_UNTIL),
                            .supporters = query_int(query, SUPPORTERS),
                            .posted_at = query_int(query, POSTED_AT),
                            .ended_at = query_int(query, ENDED_AT),
                            .is_removed = query_int(query, IS_REMOVED) != 0};
    json_t *said = json_loads(query_text(query, SAID), 0, NULL);
    take_said(said, arena, out);
    json_decref(said);
}

static bool take_first(struct query *query, struct arena *arena, struct posting *out)
{
    bool is_there = query_next(query);
    if (is_there) {
        take_row(query, arena, out);
        query_end(query);
    }
    return is_there;
}

bool posting_find(struct store *store, const char *id, struct arena *arena, struct posting *out)
{
    return take_first(db_query(store->db, POSTING_SELECT " WHERE id = ?1", "s", id), arena, out);
}

bool posting_find_latest(struct store *store, const char *ticket, struct arena *arena,
                         struct posting *out)
{
    return ticket[0] != '\0' &&
           take_first(db_query(store->db,
                               POSTING_SELECT
                               " WHERE source = ?1"
                               " ORDER BY ended_at <> 0, posted_at DESC, is_removed, id LIMIT 1",
                               "s", ticket),
                      arena, out);
}

bool posting_of_source(struct store *store, const char *ticket, struct arena *arena,
                       struct posting *out)
{
    return posting_find_latest(store, ticket, arena, out) && out->ended_at == 0;
}

bool posting_of_answer(struct store *store, const char *ticket, struct arena *arena,
                       struct posting *out)
{
    return take_first(
        db_query(store->db,
                 POSTING_SELECT
                 " WHERE id = (SELECT a.posting FROM posting_answer a WHERE a.ticket = ?1)",
                 "s", ticket),
        arena, out);
}

bool posting_is_claim_over(const struct posting *posting, const struct wall *wall,
                           const char *ticket)
{
    return wall->manner == WALL_CLAIM &&
           (posting->ended_at != 0 || !str_equal(posting->claim, ticket));
}

const struct posting *posting_list(struct store *store, const char *wall,
                                   enum posting_reader reader, instant now, struct arena *arena,
                                   size_t *n)
{
    int64_t room =
        db_int(store->db, 0,
               "SELECT count(*) FROM posting WHERE wall = ?1 AND (ended_at = 0 OR ended_at >= ?2)",
               "si", wall, now - SHOWN_S);
    struct posting *list = arena_array(arena, (size_t)room + 1, sizeof *list);
    struct query *query =
        db_query(store->db,
                 POSTING_SELECT " WHERE wall = ?1 AND (ended_at = 0 OR ended_at > ?2)"
                                " ORDER BY ended_at <> 0, is_removed > ?3, ended_at DESC,"
                                " claim <> '', posted_at DESC, id LIMIT ?4",
                 "siii", wall, now - SHOWN_S, (int64_t)(reader == POSTING_FOR_STAFF), room);
    for (*n = 0; query_next(query);) {
        take_row(query, arena, &list[*n]);
        *n += reader == POSTING_FOR_STAFF || posting_is_public(&list[*n]);
    }
    query_end(query);
    return list;
}

static struct posting_step find_step(const struct posting *posting, const char *id)
{
    for (size_t i = 0; i < posting->steps_n; i++) {
        if (str_equal(posting->steps[i].id, id)) {
            return posting->steps[i];
        }
    }
    return (struct posting_step){id, 0, {"", ""}};
}

struct posting_step posting_step(const struct posting *posting, const struct wall *wall,
                                 size_t index)
{
    const char *id = wall->steps[index].id;
    return index > 0 ? find_step(posting, id)
                     : (struct posting_step){id, posting->posted_at, {"", ""}};
}

struct text posting_outcome(const struct posting *posting)
{
    return find_step(posting, POSTING_OUTCOME).words;
}

bool posting_is_public(const struct posting *posting)
{
    return !posting->is_removed || !text_is_empty(posting_outcome(posting));
}

size_t posting_reached(const struct posting *posting, const struct wall *wall)
{
    size_t index = wall->steps_len - 1;
    while (index > 0 && posting_step(posting, wall, index).at == 0) {
        index--;
    }
    return index;
}

/* ---- writing ---- */

void posting_set_step(struct posting *posting, struct posting_step step)
{
    size_t n = 0;
    /* It is full only where content has named the steps anew: the oldest gives way. */
    for (size_t i = posting->steps_n == WALL_STEPS_MAX; i < posting->steps_n; i++) {
        if (!str_equal(posting->steps[i].id, step.id)) {
            posting->steps[n++] = posting->steps[i];
        }
    }
    if (step.at != 0) {
        posting->steps[n++] = step;
    }
    posting->steps_n = n;
}

void posting_write(struct store *store, const struct posting *posting)
{
    char *said = make_said(posting);
    db_run(
        store->db,
        "INSERT INTO posting(id, station, wall, source, claim, claim_until, supporters, posted_at,"
        " ended_at, is_removed, said) VALUES(?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10, ?11)"
        " ON CONFLICT(id) DO UPDATE SET claim = ?5, claim_until = ?6, supporters = ?7 - " JOINED ","
        " posted_at = ?8, ended_at = ?9, is_removed = ?10, said = ?11",
        "sssssiiiiis", posting->id, posting->station, posting->wall, posting->source,
        posting->claim, posting->claim_until, posting->supporters, posting->posted_at,
        posting->ended_at, (int64_t)posting->is_removed, said);
    free(said);
    feed_mark(store, "posting", posting->id);
}

/* ---- replication ---- */

static void put_posting(struct store *store, const char *id)
{
    char scope[CONTENT_ID_SIZE];
    struct buf body = {0};
    struct query *query = db_query(store->db, POSTING_SELECT " WHERE id = ?1", "s", id);
    if (!query_next(query)) {
        return;
    }
    snprintf(scope, sizeof scope, "station:%s", query_text(query, STATION));
    buf_printf(&body, "{\"said\":%s", query_text(query, SAID));
    put_text(&body, "station", query_text(query, STATION));
    put_text(&body, "wall", query_text(query, WALL));
    put_text(&body, "source", query_text(query, SOURCE));
    put_text(&body, "claim", query_text(query, CLAIM));
    put_int(&body, "claim_until", query_int(query, CLAIM_UNTIL));
    put_int(&body, "supporters", query_int(query, SUPPORTERS));
    put_int(&body, "posted_at", query_int(query, POSTED_AT));
    put_int(&body, "ended_at", query_int(query, ENDED_AT));
    put_int(&body, "is_removed", query_int(query, IS_REMOVED));
    buf_putc(&body, '}');
    query_end(query);
    feed_put(store, "posting", id, scope, body.data);
    buf_fini(&body);
}

static void merge_posting(struct store *store, const char *id, const char *text, const json_t *body)
{
    (void)text;
    if (body == NULL) {
        db_run(store->db, "DELETE FROM posting WHERE id = ?1", "s", id);
        return;
    }
    struct arena arena = {0};
    struct posting posting = {.id = id,
                              .station = row_text(body, "station"),
                              .wall = row_text(body, "wall"),
                              .source = row_text(body, "source"),
                              .claim = row_text(body, "claim"),
                              .claim_until = row_int(body, "claim_until"),
                              .supporters = row_int(body, "supporters"),
                              .posted_at = row_int(body, "posted_at"),
                              .ended_at = row_int(body, "ended_at"),
                              .is_removed = row_int(body, "is_removed") != 0};
    take_said(json_object_get(body, "said"), &arena, &posting);
    posting_write(store, &posting);
    arena_fini(&arena);
}

static void drop_postings(struct store *store, const char *own)
{
    (void)own;
    db_run(store->db,
           "DELETE FROM posting WHERE id NOT IN (SELECT key FROM stage WHERE tbl = 'posting')", "");
}

static bool is_over(struct store *store, const char *id, instant before)
{
    return db_int(store->db, 0, "SELECT 1 FROM posting WHERE id = ?1 AND ended_at BETWEEN 1 AND ?2",
                  "si", id, before - SHOWN_S) != 0;
}

static void forget_postings(struct store *store, instant before)
{
    db_run(store->db, "DELETE FROM posting WHERE ended_at BETWEEN 1 AND ?1", "i", before - SHOWN_S);
    db_run(store->db, "DELETE FROM posting_touch WHERE at < ?1", "i", before);
}

const struct replica_row posting_rows[] = {
    {"posting", PHASE_LAST, put_posting, merge_posting, drop_postings, is_over, forget_postings},
    {0},
};
