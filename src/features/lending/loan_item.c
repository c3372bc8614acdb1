#include "features/lending/loan_item.h"

#include <stdio.h>
#include <string.h>

#include <jansson.h>

#include "core/store/internal.h"

#define UNLABELLED " FROM loan WHERE grp = ?1 AND thing = '' AND returned_at IS NULL"

void loan_item_put_all(struct store *store, const char *station, const char *group, struct buf *out)
{
    struct query *query =
        db_query(store->db,
                 "SELECT thing, due_at FROM loan WHERE station = ?1 AND grp = ?2 AND thing <> ''"
                 " AND returned_at IS NULL UNION ALL SELECT t.thing, 0 FROM thing_act t"
                 " WHERE t.station = ?1 AND t.grp = ?2 AND " IS_STILL_BROKEN " ORDER BY 1",
                 "ss", station, group);
    buf_puts(out, ",\"items\":{");
    for (int i = 0; query_next(query); i++) {
        buf_puts(out, i > 0 ? "," : "");
        buf_put_json(out, query_text(query, 0));
        buf_printf(out, ":%lld", (long long)query_int(query, 1));
    }
    query_end(query);
    buf_putc(out, '}');
    int64_t n = db_int(store->db, 0, "SELECT count(*)" UNLABELLED " AND station = ?2", "ss", group,
                       station);
    if (n > 0) {
        put_int(out, "unlabelled", n);
    }
}

bool loan_item_has_unlabelled(struct store *store, const char *group)
{
    if (is_hub(store)) {
        return db_int(store->db, 0, "SELECT 1" UNLABELLED " LIMIT 1", "s", group) != 0;
    }
    return db_int(
               store->db, 0,
               "SELECT coalesce(sum(CAST(says ->> 'unlabelled' AS INTEGER)), 0) - coalesce((SELECT sum(t.delta)"
               " FROM op o CROSS JOIN thing_act t ON t.op = o.n WHERE o.acked = 0 AND t.grp = ?1"
               " AND t.thing = '' AND t.act IN('lent','back')), 0) FROM stock WHERE grp = ?1",
               "s", group) > 0;
}

/* The due time of the item's latest loan in this database; 0 if that loan has ended. */
static instant due_of_last_loan(struct store *store, const char *code)
{
    return db_int(store->db, 0,
                  "SELECT due_at FROM loan WHERE returned_at IS NULL AND op = (SELECT op"
                  " FROM thing_act WHERE thing = ?1 AND thing <> '' AND act = 'lent'"
                  " ORDER BY at DESC, op DESC LIMIT 1)",
                  "s", code);
}

/* Reads the item's state from the hub's last stock row. A hub of an earlier release lists no items
 * there, so the kiosk then knows only its own loans. */
static struct loan_item read_from_hub(struct store *store, const char *group, const char *code)
{
    struct loan_item item = {.is_out = false};
    bool is_listed = false;
    char spaced[THING_SIZE + 2];
    snprintf(spaced, sizeof spaced, " %s ", code);
    struct query *query =
        db_query(store->db, "SELECT says FROM stock WHERE grp = ?1 ORDER BY station", "s", group);
    while (query_next(query)) {
        json_auto_t *says = json_loads(query_text(query, 0), 0, nullptr);
        const json_t *items = json_object_get(says, "items");
        const json_t *found = json_object_get(items, code);
        is_listed = is_listed || items != nullptr;
        item.due_at = json_integer_value(found) != 0 ? json_integer_value(found) : item.due_at;
        item.is_broken = item.is_broken || (found != nullptr && json_integer_value(found) == 0) ||
                         strstr(row_text(says, "broken_things"), spaced) != nullptr;
    }
    query_end(query);
    item.due_at = is_listed ? item.due_at : due_of_last_loan(store, code);
    item.is_out = item.due_at != 0;
    return item;
}

/* Returns the enum thing_act of this kiosk's last op about the item that the hub has not
 * acknowledged, ignoring reports of loss. Returns -1 if there is none. */
static int last_unsent_act(struct store *store, const char *code)
{
    struct query *query = db_query(
        store->db,
        "SELECT t.act FROM thing_act t JOIN op o ON o.n = t.op WHERE t.thing = ?1"
        " AND t.thing <> '' AND o.acked = 0 AND t.act <> 'lost' ORDER BY t.op DESC LIMIT 1",
        "s", code);
    int act = query_next(query) ? thing_act_parse(query_text(query, 0)) : -1;
    query_end(query);
    return act;
}

struct loan_item loan_item_read(struct store *store, const char *group, const char *code)
{
    if (is_hub(store)) {
        instant due_at = due_of_last_loan(store, code);
        int64_t broken =
            db_int(store->db, 0,
                   "SELECT 1 FROM thing_act t WHERE t.thing = ?1 AND " IS_STILL_BROKEN, "s", code);
        return (struct loan_item){due_at != 0, broken != 0, due_at};
    }
    int act = last_unsent_act(store, code);
    if (act < 0) {
        return read_from_hub(store, group, code);
    }
    return (struct loan_item){act == THING_LENT, act == THING_BROKEN,
                              act == THING_LENT ? due_of_last_loan(store, code) : 0};
}

/* Returns how many items of this kind are on loan at all stations, as far as this kiosk knows. */
static int64_t count_on_loan(struct store *store, const char *group)
{
    int64_t n = db_int(store->db, 0,
                       "SELECT -sum(t.delta) FROM op o CROSS JOIN thing_act t ON t.op = o.n"
                       " WHERE o.acked = 0 AND t.grp = ?1 AND t.act IN('lent','back')",
                       "s", group);
    struct query *query =
        db_query(store->db, "SELECT says FROM stock WHERE grp = ?1 ORDER BY station", "s", group);
    while (query_next(query)) {
        json_auto_t *says = json_loads(query_text(query, 0), 0, nullptr);
        n += row_int(says, "out");
    }
    query_end(query);
    return n > 0 ? n : 0;
}

int32_t loan_item_expected_delta(struct store *store, const struct thing_said *said)
{
    if (said->thing[0] != '\0') {
        struct loan_item item = loan_item_read(store, said->group, said->thing);
        if (item.is_out) {
            return thing_delta(said->act, THING_LENT);
        }
        return thing_delta(said->act, item.is_broken ? THING_BROKEN : THING_BACK);
    }
    if (said->act != THING_BACK) {
        return thing_delta_counted(said->act) * said->n;
    }
    int64_t on_loan = count_on_loan(store, said->group);
    return on_loan < said->n ? (int32_t)on_loan : said->n;
}
