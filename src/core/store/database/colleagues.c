#include "core/store/database/colleagues.h"

#include "base/scope.h"
#include "base/str.h"
#include "core/domain/member_sql.h"
#include "core/store/internal.h"
#include "lib/db/columns.h"

#define COLLEAGUE_COLUMNS(FIRST, NEXT)                                                             \
    FIRST(COLLEAGUE_COLUMN_ID, "id")                                                               \
    NEXT(COLLEAGUE_COLUMN_STATION, "station")                                                      \
    NEXT(COLLEAGUE_COLUMN_NAME, "name")                                                            \
    NEXT(COLLEAGUE_COLUMN_GRIDS, "grids")                                                          \
    NEXT(COLLEAGUE_COLUMN_IS_ACTIVE, "is_active")                                                  \
    NEXT(COLLEAGUE_COLUMN_ROLE, "role")
enum { COLUMNS_NUMBERED(COLLEAGUE_COLUMNS) };
#define SELECT_COLLEAGUE_COLUMNS "SELECT " COLUMNS_SQL(COLLEAGUE_COLUMNS)

struct colleagues colleagues_read(struct store *store, struct arena *arena)
{
    size_t n = 0;
    size_t most = (size_t)db_int(
        store->db, 0, "SELECT (SELECT count(*) FROM member) + (SELECT count(*) FROM former_post)",
        "");
    struct member *all = arena_array(arena, most + 1, sizeof *all);
    struct query *query =
        db_query(store->db,
                 SELECT_COLLEAGUE_COLUMNS
                 " FROM member WHERE " MEMBER_IS_STAFF_SQL
                 " UNION SELECT member, station, name, grids, 0, role FROM former_post"
                 " ORDER BY 1, 5, 2, 3, 4, 6",
                 "");
    for (; n < most && query_next(query); n++) {
        int role = member_role_parse(query_text(query, COLLEAGUE_COLUMN_ROLE));
        str_copy(all[n].id, sizeof all[n].id, query_text(query, COLLEAGUE_COLUMN_ID));
        str_copy(all[n].station, sizeof all[n].station,
                 query_text(query, COLLEAGUE_COLUMN_STATION));
        str_copy(all[n].name, sizeof all[n].name, query_text(query, COLLEAGUE_COLUMN_NAME));
        str_copy(all[n].grids, sizeof all[n].grids, query_text(query, COLLEAGUE_COLUMN_GRIDS));
        all[n].is_active = query_int(query, COLLEAGUE_COLUMN_IS_ACTIVE) != 0;
        all[n].role = role >= 0 ? (enum member_role)role : MEMBER_GREETER;
    }
    query_end(query);
    return (struct colleagues){all, n};
}

void colleagues_apply(struct store *store, struct catalogue *catalogue)
{
    SCOPED_ARENA arena = {};
    struct colleagues staff = colleagues_read(store, &arena);
    departed_replace(catalogue, &staff);
}

bool colleagues_is_outsider(struct store *store, const char *id)
{
    return id != nullptr && store->role == STORE_HUB &&
           db_int(store->db, 0, "SELECT 1 FROM member WHERE id = ?1 AND NOT " MEMBER_IS_STAFF_SQL,
                  "s", id) != 0;
}
