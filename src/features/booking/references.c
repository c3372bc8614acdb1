/* How today's queue numbers refer to the content (core/store/records/reference.h). */
#include "base/str.h"
#include "core/i18n/msg/content_checks.h"
#include "core/store/internal.h"
#include "core/store/records/reference.h"

static const char *find_queue(const struct reference_target *target)
{
    const struct queue *found = catalogue_find_queue(target->catalogue, target->id);
    return found != nullptr ? text_in(found->name, target->lang) : nullptr;
}

/* The `find` function for a queue's letter. Returns NULL, which marks the reference as broken, if
 * the change gives the queue another letter, because the waiting visitors' slips bear the old
 * one. */
static const char *find_letter(const struct reference_target *target)
{
    const struct queue *was = catalogue_find_queue(target->before, target->id);
    const struct queue *found = catalogue_find_queue(target->catalogue, target->id);
    if (was == nullptr || found == nullptr) {
        return "";
    }
    return str_equal(was->letter, found->letter) ? find_queue(target) : nullptr;
}

static const char waiting_sql[] =
    "SELECT station, queue, count(*), '' FROM queue_number WHERE called_at = 0"
    " AND (at + 28800) / 86400 = (?1 + 28800) / 86400 GROUP BY 1, 2";
static const struct reference_row references[] = {
    {KIND(QUEUE), waiting_sql, find_queue, MSG_DANGLING_QUEUE},
    {KIND(QUEUE), waiting_sql, find_letter, MSG_DANGLING_QUEUE_LETTER},
    {0},
};

/* Refuses content that changes a queue's letter while a visitor waits with a slip of that queue. */
static void judge_load(struct application *a, const struct catalogue *next)
{
    struct reference_target target = {.catalogue = next,
                                      .before = store_catalogue_locked(a->store)};
    struct query *query = db_query(a->store->db, waiting_sql, "i", a->judged_at);
    while (query_next(query)) {
        target.id = query_text(query, 1);
        if (find_letter(&target) == nullptr) {
            verdict_set(a, VERDICT_REFUSED, REASON_OTHERS_WAIT);
        }
    }
}

const struct mechanism mechanism_queue_references = {.references = references,
                                                     .judge_load = judge_load};
