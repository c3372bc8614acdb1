#include "features/emergency/alarm_names.h"

#include <jansson.h>

#include "base/str.h"
#include "core/store/internal.h"

void alarm_names_put(struct store *store, const struct alarm *alarm, struct buf *body)
{
    const char *ids[] = {alarm->raised_by, alarm->taken_by, alarm->link_by, alarm->confirmed_by,
                         alarm->closed_by};
    size_t written = 0;
    for (size_t i = 0; i < sizeof ids / sizeof ids[0]; i++) {
        struct member member;
        size_t first = 0;
        while (!str_equal(ids[first], ids[i])) {
            first++;
        }
        if (first == i && ids[i][0] != '\0' && member_find(store, ids[i], &member)) {
            buf_puts(body, written++ == 0 ? ",\"names\":{" : ",");
            buf_put_json(body, member.id);
            buf_putc(body, ':');
            buf_put_json(body, member.name);
        }
    }
    buf_puts(body, written > 0 ? "}" : "");
}

void alarm_names_merge(struct store *store, const json_t *body)
{
    json_t *names = json_object_get(body, "names");
    for (void *at = json_object_iter(names); at != NULL; at = json_object_iter_next(names, at)) {
        const char *name = json_string_value(json_object_iter_value(at));
        if (name != NULL) {
            db_run(store->db,
                   "INSERT INTO alarm_name(member, name) VALUES(?1, ?2)"
                   " ON CONFLICT(member) DO UPDATE SET name = excluded.name",
                   "ss", json_object_iter_key(at), name);
        }
    }
}

bool alarm_names_find(struct store *store, const char *member, char out[MEMBER_NAME_SIZE])
{
    struct member account;
    out[0] = '\0';
    if (member_find(store, member, &account)) {
        return str_copy(out, MEMBER_NAME_SIZE, account.name);
    }
    struct query *query =
        db_query(store->db, "SELECT name FROM alarm_name WHERE member = ?1", "s", member);
    if (query_next(query)) {
        (void)str_copy(out, MEMBER_NAME_SIZE, query_text(query, 0));
        query_end(query);
    }
    return out[0] != '\0';
}
