#include "core/staff/administration.h"

#include <string.h>

#include "base/str.h"
#include "core/staff/member.h"
#include "core/store/internal.h"

const char *admin_refusal_word(enum admin_refusal refusal)
{
#define ADMIN_REFUSAL_WORD(name, word) word,
    static const char *const words[] = {ADMIN_REFUSAL_LIST(ADMIN_REFUSAL_WORD)};
#undef ADMIN_REFUSAL_WORD
    return words[refusal];
}

bool admin_may(const struct member *by, const char *station)
{
    if (by == nullptr) {
        return true;
    }
    struct right_matter matter = {.is_of_station =
                                      by->station[0] == '\0' || str_equal(by->station, station)};
    return by->is_active && member_may(by->role, RIGHT_ADMINISTER, &matter);
}

bool admin_may_now(struct store *store, const struct member *by, const char *station)
{
    struct member now;
    return by == nullptr || (member_find(store, by->id, &now) && admin_may(&now, station) &&
                             memcmp(now.sign_public, by->sign_public, HASH_SIZE) == 0);
}

bool admin_station_is_unknown(struct store *store, const char *station)
{
    const struct catalogue *catalogue = store_catalogue(store);
    return catalogue != nullptr && catalogue->stations_len > 0 &&
           catalogue_find_station(catalogue, station) == nullptr;
}

#define STATIONS_IN_USE                                                                            \
    "SELECT station FROM member WHERE is_active = 1 AND station <> ''"                             \
    " UNION SELECT station FROM kiosk WHERE state = 'active'"

size_t admin_list_stations(struct store *store, struct arena *arena, const char ***out)
{
    const struct catalogue *catalogue = store_catalogue(store);
    size_t known = catalogue != nullptr ? catalogue->stations_len : 0, n = 0;
    size_t room =
        known + (size_t)db_int(store->db, 0, "SELECT count(*) FROM (" STATIONS_IN_USE ") s", "");
    const char **ids = (const char **)arena_array(arena, room + 1, sizeof *ids);
    for (; n < known; n++) {
        ids[n] = arena_strdup(arena, catalogue->stations[n].id);
    }
    struct query *query = db_query(store->db, STATIONS_IN_USE " ORDER BY 1", "");
    while (n < room && query_next(query)) {
        if (known == 0 || catalogue_find_station(catalogue, query_text(query, 0)) == nullptr) {
            ids[n++] = arena_strdup(arena, query_text(query, 0));
        }
    }
    query_end(query);
    *out = ids;
    return n;
}

enum status admin_submit(struct store *store, const struct member *by, enum op_kind kind,
                         struct buf *body)
{
    struct verdict verdict;
    struct apply_context context = {.arrived_at = store->env->wall(store->env->ctx),
                                    .by_staff = true};
    if (by != nullptr) {
        put_text(body, "by", by->id);
    }
    buf_putc(body, '}');
    enum status status =
        store_submit(store, kind, body->data, nullptr, &context, nullptr, &verdict);
    buf_fini(body);
    return status == OK && verdict.code != VERDICT_ACCEPTED ? ERR_CONFLICT : status;
}
