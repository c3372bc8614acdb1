#include "features/moderation/public_words.h"

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/store/envelopes/typed_public.h"
#include "core/store/internal.h"
#include "features/wall/posting.h"

#define WORDS "zh"

static bool is_on_wall(struct store *store, const char *id, const char *words, struct arena *arena)
{
    struct posting posting;
    if (!posting_find(store, id, arena, &posting)) {
        return false;
    }
    bool is_there = str_equal(posting.words.zh, words) || str_equal(posting.fund.zh, words);
    for (size_t i = 0; i < posting.steps_n; i++) {
        is_there = is_there || str_equal(posting.steps[i].words.zh, words);
    }
    return is_there;
}

static instant find_end(struct store *store, int64_t op, instant written_at)
{
    SCOPED_ARENA arena = {};
    const char *words = typed_public_read(store, op, WORDS, &arena);
    struct query *row =
        db_query(store->db,
                 "SELECT CASE o.kind WHEN 'post' THEN lower(hex(o.id))"
                 " ELSE coalesce(o.body ->> 'posting', '') END, coalesce(c.words, ''),"
                 " o.code FROM op o LEFT JOIN request r ON r.ticket = o.body ->> 'ticket'"
                 " LEFT JOIN concern c ON c.op = r.op WHERE o.n = ?1",
                 "i", op);
    bool is_needed = query_next(row) && words != nullptr &&
                     (str_equal(query_text(row, 2), verdict_code_word(VERDICT_PARKED)) ||
                      str_equal(query_text(row, 1), words) ||
                      is_on_wall(store, query_text(row, 0), words, &arena));
    query_end(row);
    return is_needed ? 0 : written_at;
}

/* Returns the logged operation itself as the record with which its public text is kept and erased.
 * By default that record would be the resident's request, and erasing the request would then remove
 * the text from the public board. */
static int64_t find_own_row(struct application *a)
{
    return a->n;
}

/* When the text of a step of a public wall posting is erased, erases its copies in ticket histories
 * too. The posting's last step completes the linked requests, and copies its text into events at
 * the next history position, `turn + 1` (features/wall/course.c). */
static void forget_completions(struct store *store, int64_t op, [[maybe_unused]] const json_t *body)
{
    int64_t turn = db_int(store->db, 0, "SELECT turn + 1 FROM op WHERE n = ?1", "i", op);
    struct query *query = db_query(
        store->db,
        "SELECT v.ticket FROM ticket_event v JOIN feed f ON f.tbl = 'ticket' AND f.key = v.ticket"
        " WHERE v.turn = ?1 ORDER BY v.ticket",
        "i", turn);
    while (query_next(query)) {
        feed_mark_ticket(store, query_text(query, 0));
    }
    db_run(store->db, "UPDATE ticket_event SET note = ?2 WHERE turn = ?1 AND note <> ''", "is",
           turn, TYPED_ERASED_MARK);
}

const struct typed_row public_words_rows[] = {
    {OP_POST, WORDS, .is_public = true, .record = find_own_row, .kept_until = find_end},
    {OP_POSTING_CHANGE, WORDS, .is_public = true, .record = find_own_row, .kept_until = find_end},
    {OP_POSTING_STEP, WORDS, .is_public = true, .record = find_own_row, .kept_until = find_end,
     .forget = forget_completions},
    {OP_CONCERN_WORDS, WORDS, .is_public = true, .record = find_own_row, .kept_until = find_end},
    {0}};

/* After staff strike out a text or erase a person, makes all texts for public boards due at once
 * for the check that erases those no longer shown. That check is normally daily, but a manager
 * expects removed words to be erased immediately. */
void public_words_hear(struct application *a)
{
    if (a->kind == OP_STRIKE || a->kind == OP_PERSON_ERASE) {
        db_run(a->store->db,
               "UPDATE typed_text SET look_at = ?1 WHERE look_at > ?1 AND record = op", "i",
               a->judged_at);
    }
}
