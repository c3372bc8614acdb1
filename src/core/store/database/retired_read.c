#include "core/store/database/retired_read.h"

#include "base/scope.h"
#include "core/store/internal.h"

const struct catalogue *retired_read(struct store *store, const char *id, struct arena *arena)
{
    char why[128];
    size_t n = 0;
    struct content_row *rows = arena_array(arena, CONTENT_KIND_COUNT, sizeof *rows);
    struct catalogue *catalogue = arena_alloc(arena, sizeof *catalogue);
    struct query *query =
        db_query(store->db,
                 "SELECT kind, id, body FROM retired_content WHERE id = ?1 ORDER BY kind", "s", id);
    while (n < CONTENT_KIND_COUNT && query_next(query)) {
        rows[n++] = (struct content_row){arena_strdup(arena, query_text(query, 0)),
                                         arena_strdup(arena, query_text(query, 1)),
                                         arena_strdup(arena, query_text(query, 2))};
    }
    query_end(query);
    if (n == 0 ||
        catalogue_load(store->mechanisms, rows, n, 0, arena, catalogue, why, sizeof why) != OK) {
        *catalogue = (struct catalogue){.features = store->mechanisms};
    }
    return catalogue;
}

void retired_add_confidential(struct store *store, struct catalogue *catalogue, struct arena *arena)
{
    size_t room = (size_t)db_int(store->db, 0, "SELECT count(*) FROM retired_content", ""), n = 0;
    if (room == 0) {
        return;
    }
    struct request_kind *kinds = arena_array(arena, room, sizeof *kinds);
    struct query *query =
        db_query(store->db, "SELECT id FROM retired_content WHERE kind IN('request','jot')", "");
    while (n < room && query_next(query)) {
        const char *id = query_text(query, 0);
        const struct request_kind *kind =
            catalogue_find_request(retired_read(store, id, arena), id);
        if (kind != nullptr && kind->is_confidential) {
            kinds[n++] = *kind;
        }
    }
    query_end(query);
    catalogue->retired_confidential = kinds;
    catalogue->retired_confidential_len = n;
}

bool retired_kind_is_recalled(int kind)
{
    return kind == CONTENT_WALL || kind == CONTENT_PAGE || kind == CONTENT_MATCHING ||
           kind == CONTENT_HELP || kind == CONTENT_PARTNER || kind == CONTENT_TEAM ||
           kind == CONTENT_OCCASION || kind == CONTENT_HARDSHIP || kind == CONTENT_ESTATE;
}

void retired_add_recalled(struct store *store, struct catalogue *catalogue, struct arena *arena)
{
    char why[128];
    SCOPED_ARENA scratch = {};
    size_t room = (size_t)db_int(store->db, 0, "SELECT count(*) FROM retired_content", ""), n = 0;
    if (room == 0) {
        return;
    }
    struct content_row *rows = arena_array(&scratch, room, sizeof *rows);
    struct query *query =
        db_query(store->db, "SELECT kind, id, body FROM retired_content ORDER BY kind, id", "");
    while (n < room && query_next(query)) {
        if (retired_kind_is_recalled(content_kind_parse(query_text(query, 0)))) {
            rows[n++] = (struct content_row){arena_strdup(&scratch, query_text(query, 0)),
                                             arena_strdup(&scratch, query_text(query, 1)),
                                             arena_strdup(&scratch, query_text(query, 2))};
        }
    }
    query_end(query);
    struct catalogue *retired = arena_alloc(arena, sizeof *retired);
    if (n > 0 &&
        catalogue_load(store->mechanisms, rows, n, 0, arena, retired, why, sizeof why) == OK) {
        catalogue->retired = retired;
    }
}
