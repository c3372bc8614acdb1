#include "core/store/database/colleagues.h"

#include "base/str.h"
#include "core/domain/member_sql.h"
#include "core/store/internal.h"

struct colleagues colleagues_read(struct store *store, struct arena *arena)
{
    size_t n = 0;
    size_t most = (size_t)db_int(
        store->db, 0, "SELECT (SELECT count(*) FROM member) + (SELECT count(*) FROM former_post)",
        "");
    struct member *all = arena_array(arena, most + 1, sizeof *all);
    struct query *query = db_query(
        store->db,
        "SELECT id, station, name, grids, is_active, role FROM member WHERE " MEMBER_IS_STAFF_SQL
        " UNION SELECT member, station, name, grids, 0, role FROM former_post"
        " ORDER BY 1, 5, 2, 3, 4, 6",
        "");
    for (; n < most && query_next(query); n++) {
        int role = member_role_parse(query_text(query, 5));
        str_copy(all[n].id, sizeof all[n].id, query_text(query, 0));
        str_copy(all[n].station, sizeof all[n].station, query_text(query, 1));
        str_copy(all[n].name, sizeof all[n].name, query_text(query, 2));
        str_copy(all[n].grids, sizeof all[n].grids, query_text(query, 3));
        all[n].is_active = query_int(query, 4) != 0;
        all[n].role = role >= 0 ? (enum member_role)role : MEMBER_GREETER;
    }
    query_end(query);
    return (struct colleagues){all, n};
}

void colleagues_apply(struct store *store, struct catalogue *catalogue)
{
    struct arena arena = {0};
    struct colleagues staff = colleagues_read(store, &arena);
    departed_replace(catalogue, &staff);
    arena_fini(&arena);
}

bool colleagues_is_outsider(struct store *store, const char *id)
{
    return id != NULL && store->role == STORE_HUB &&
           db_int(store->db, 0, "SELECT 1 FROM member WHERE id = ?1 AND NOT " MEMBER_IS_STAFF_SQL,
                  "s", id) != 0;
}
