#include "lib/db/rehearsal.h"

#include <stdlib.h>

#include "base/arena.h"
#include "lib/db/engine.h"

/* The most passes that a rehearsal makes over its loop to collect queries. An iteration that needs
 * more successive statements than that runs the rest unbatched. */
constexpr int ROUNDS_MAX = 16;

struct rehearsal db_rehearse(struct db *db, size_t n)
{
    bool is_useful =
        n > 1 && !db->has_missed && db->engine->takes_sets != nullptr && db->engine->takes_sets(db);
    return (struct rehearsal){.db = db, .n = is_useful ? n : 0, .is_nested = db->is_rehearsing};
}

struct rehearsal query_rehearse(struct query *query)
{
    if (query == nullptr || query->db->engine->seek == nullptr) {
        return (struct rehearsal){.n = 0};
    }
    struct rehearsal rehearsal = db_rehearse(query->db, query->db->engine->seek(query, -1));
    rehearsal.query = query;
    return rehearsal;
}

bool db_is_rehearsing(const struct db *db)
{
    return db->is_rehearsing;
}

struct rehearsal_pause db_pause_rehearsal(struct db *db)
{
    struct rehearsal_pause pause = {db->is_rehearsing, db->has_missed};
    db->is_rehearsing = db->has_missed = false;
    return pause;
}

void db_resume_rehearsal(struct db *db, struct rehearsal_pause pause)
{
    db->is_rehearsing = pause.was_rehearsing;
    db->has_missed = pause.had_missed;
}

static void seek(const struct rehearsal *self, int row)
{
    if (self->query != nullptr) {
        (void)self->db->engine->seek(self->query, row);
    }
}

static bool find_incomplete(struct rehearsal *self)
{
    while (self->i < self->n && self->is_complete[self->i]) {
        self->i++;
    }
    return self->i < self->n;
}

/* Runs the statements that were collected, and returns whether another round begins. A nested
 * rehearsal has one round, because the outer one repeats it. */
static bool begin_round(struct rehearsal *self)
{
    if (self->is_nested || !self->has_missed || !self->db->engine->run_sets(self->db) ||
        ++self->round == ROUNDS_MAX) {
        return false;
    }
    self->has_missed = false;
    self->i = 0;
    return find_incomplete(self);
}

bool rehearsal_next(struct rehearsal *rehearsal)
{
    struct db *db = rehearsal->db;
    if (rehearsal->n == 0) {
        return false;
    }
    if (rehearsal->is_complete == nullptr) {
        rehearsal->is_complete = xalloc(rehearsal->n * sizeof *rehearsal->is_complete);
    } else {
        rehearsal->is_complete[rehearsal->i++] = !db->has_missed;
        rehearsal->has_missed = rehearsal->has_missed || db->has_missed;
    }
    if (find_incomplete(rehearsal) || begin_round(rehearsal)) {
        seek(rehearsal, (int)rehearsal->i);
        db->is_rehearsing = true;
        db->has_missed = false;
        return true;
    }
    seek(rehearsal, -1);
    db->is_rehearsing = rehearsal->is_nested;
    db->has_missed = rehearsal->is_nested && rehearsal->has_missed;
    free(rehearsal->is_complete);
    *rehearsal = (struct rehearsal){.n = 0};
    return false;
}
