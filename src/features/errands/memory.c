#include "features/errands/memory.h"

#include "core/store/internal.h"

/* Each remembered answer to an import question is a row of the table meta, whose key is this prefix
 * followed by the errand_note's `memory`. */
#define META_PREFIX "'errand_answer/' || CAST(?1 AS TEXT) || '/'"

json_t *errand_memory_read(struct store *store, const char *station)
{
    json_t *answers = json_object();
    struct query *query =
        db_query(store->db,
                 "SELECT substr(key, length(" META_PREFIX ") + 1), value FROM meta"
                 " WHERE substr(key, 1, length(" META_PREFIX ")) = " META_PREFIX,
                 "s", station);
    while (query_next(query)) {
        json_object_set_new(answers, query_text(query, 0), json_string(query_text(query, 1)));
    }
    return answers;
}

json_t *errand_memory_gather(const struct errand_list *list)
{
    json_t *answers = json_object();
    for (const struct errand_note *note = list->notes; note != nullptr; note = note->next) {
        if (note->memory != nullptr) {
            json_object_set_new(answers, note->memory, json_string(note->answer));
        }
    }
    return answers;
}

void errand_memory_add(struct store *store, const char *station, json_t *answers)
{
    const char *key = nullptr;
    const json_t *answer = nullptr;
    json_object_foreach(answers, key, answer)
    {
        db_run(store->db,
               "INSERT INTO meta(key, value) VALUES(" META_PREFIX " || ?2, ?3)"
               " ON CONFLICT(key) DO UPDATE SET value = ?3",
               "sss", station, key, json_string_value(answer));
    }
}
