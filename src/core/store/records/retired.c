#include "core/store/records/retired.h"

#include <jansson.h>

#include "base/scope.h"
#include "core/content/catalogue/discreet.h"
#include "core/store/database/retired_read.h"
#include "core/store/internal.h"

bool retired_is_kept(const char *kind_word)
{
    int kind = content_kind_parse(kind_word);
    return kind == CONTENT_REQUEST || kind == CONTENT_JOT || kind == CONTENT_SERIES ||
           kind == CONTENT_ROOM || kind == CONTENT_LENDABLE || kind == CONTENT_SUPPLY;
}

bool retired_is_recalled(const char *kind_word)
{
    return retired_kind_is_recalled(content_kind_parse(kind_word));
}

void retired_keep(struct store *store, const struct content_row *row)
{
    if (retired_is_kept(row->kind) || retired_is_recalled(row->kind)) {
        db_run(store->db,
               "INSERT INTO retired_content(id, kind, body) VALUES(?1, ?2, ?3)"
               " ON CONFLICT(id, kind) DO UPDATE SET body = excluded.body",
               "sss", row->id, row->kind, row->json);
    }
}

/* A retired object counts as restored even if its id is back in a related kind (a form as a
 * staff-only form 'jot', an event as a room, or the reverse), because records name a form or
 * something bookable by its id alone. */
void retired_forget_restored(struct store *store)
{
    db_run(store->db,
           "DELETE FROM retired_content WHERE EXISTS(SELECT 1 FROM content c"
           " WHERE c.id = retired_content.id AND c.kind IN(retired_content.kind,"
           "  CASE retired_content.kind WHEN 'request' THEN 'jot' WHEN 'jot' THEN 'request'"
           "  WHEN 'series' THEN 'room' WHEN 'room' THEN 'series' END))",
           "");
}

const struct request_kind *retired_find_request(struct store *store, const char *id,
                                                struct arena *arena)
{
    const struct request_kind *kind = catalogue_find_request(store_catalogue_locked(store), id);
    return kind != nullptr ? kind : catalogue_find_request(retired_read(store, id, arena), id);
}

const struct series *retired_find_bookable(struct store *store, const char *id, struct arena *arena)
{
    const struct series *series = catalogue_find_bookable(store_catalogue_locked(store), id);
    return series != nullptr ? series : catalogue_find_bookable(retired_read(store, id, arena), id);
}

bool retired_is_discreet(struct store *store, bool is_request, const char *id)
{
    SCOPED_ARENA arena = {};
    const struct request_kind *kind =
        is_request ? retired_find_request(store, id, &arena) : nullptr;
    const struct series *series = is_request ? nullptr : retired_find_bookable(store, id, &arena);
    return kind != nullptr ? request_is_discreet(store_catalogue_locked(store), kind)
                           : series == nullptr || series->is_confidential;
}

struct text retired_find_title(struct store *store, bool is_request, const char *id,
                               struct arena *arena)
{
    struct text title = catalogue_programme(store_catalogue_locked(store), is_request, id);
    return text_is_empty(title)
               ? catalogue_programme(retired_read(store, id, arena), is_request, id)
               : title;
}

struct text retired_find_name(struct store *store, enum content_kind kind, const char *id,
                              const char *otherwise, struct arena *arena)
{
    struct query *query =
        db_query(store->db, "SELECT body FROM retired_content WHERE id = ?1 AND kind = ?2", "ss",
                 id, content_kind_word(kind));
    json_auto_t *object =
        query_next(query) ? json_loads(query_text(query, 0), 0, nullptr) : nullptr;
    query_end(query);
    const json_t *name = json_object_get(object, "name");
    const char *zh = json_is_string(name) ? json_string_value(name) : row_text(name, "zh");
    struct text text = {arena_strdup(arena, zh[0] != '\0' ? zh : otherwise),
                        arena_strdup(arena, row_text(name, "en"))};
    return text;
}
