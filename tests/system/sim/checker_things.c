#include "checker_things.h"

#include <stdlib.h>
#include <string.h>

#include "base/str.h"
#include "features/lending/thing.h"
#include "lib/sqlite/db.h"

#include "programme.h"
#include "trace.h"

/* One thing that somebody said, as it stands in an op. */
struct said {
    int64_t op, at;
    char kind[16], how[16], station[KIOSK_ID_SIZE], to[KIOSK_ID_SIZE];
    char group[GROUP_SIZE], thing[THING_SIZE];
    int64_t n;
    int64_t spare; /* returned items that ended no loan; check_counted checks this number */
    bool settles;
    const char *carried_from; /* the other station whose shelf the item leaves, or NULL */
};

struct history {
    struct said *said;
    size_t len;
};

static const char all[] =
    "SELECT o.n, o.judged_at, o.kind, coalesce(o.body ->> 'how', ''),"
    " coalesce(k.station, o.body ->> 'station'), coalesce(o.body ->> 'to', ''),"
    " o.body ->> 'group', coalesce(o.body ->> 'thing', ''), coalesce(o.body ->> 'n', 1),"
    " (SELECT coalesce(sum(t.spare), 0) FROM thing_act t WHERE t.op = o.n), " OP_SETTLES
    " FROM op o LEFT JOIN kiosk k ON k.id = o.kiosk"
    " WHERE o.kind IN('lend','return','count','move','hand_out') AND o.code = 'accepted'"
    " AND lower(hex(o.id)) NOT IN (SELECT u.body ->> 'op' FROM op u WHERE u.kind = 'loan_undo'"
    " AND u.code = 'accepted') ORDER BY o.judged_at, o.n";

static void read_history(struct db *db, struct history *out)
{
    int64_t most = db_int(db, 0, "SELECT count(*) FROM op", "") + 1;
    out->said = calloc((size_t)most, sizeof *out->said);
    out->len = 0;
    struct query *query = db_query(db, all, "");
    while (out->said != NULL && query_next(query)) {
        struct said *said = &out->said[out->len++];
        said->op = query_int(query, 0);
        said->at = query_int(query, 1);
        str_copy(said->kind, sizeof said->kind, query_text(query, 2));
        str_copy(said->how, sizeof said->how, query_text(query, 3));
        str_copy(said->station, sizeof said->station, query_text(query, 4));
        str_copy(said->to, sizeof said->to, query_text(query, 5));
        str_copy(said->group, sizeof said->group, query_text(query, 6));
        str_copy(said->thing, sizeof said->thing, query_text(query, 7));
        said->n = query_int(query, 8);
        said->spare = query_int(query, 9);
        said->settles = query_int(query, 10) != 0;
    }
}

static bool is_lend(const struct said *said)
{
    return str_equal(said->kind, "lend");
}

static bool is_back(const struct said *said)
{
    return str_equal(said->kind, "return") && said->how[0] == '\0';
}

/* Whether a thing with a code lay on the shelf before this was said of it. */
static bool lay_there(const struct history *history, size_t at)
{
    for (size_t i = at; i > 0; i--) {
        if (str_equal(history->said[i - 1].thing, history->said[at].thing)) {
            return is_back(&history->said[i - 1]);
        }
    }
    return true;
}

/* Follows the item from the start to find the shelf that counts it. Unless it is scanned as having
 * arrived, a count or a delivery at its new station has already included it. */
static const char *find_carried_from(const struct history *history, size_t at)
{
    const struct said *said = &history->said[at];
    const char *shelf = NULL;
    bool is_included = false;
    for (size_t i = 0; i < at && said->settles && said->thing[0] != '\0'; i++) {
        const struct said *one = &history->said[i];
        if (!str_equal(one->thing, said->thing)) {
            const char *filled = str_equal(one->kind, "count") ? one->station : one->to;
            is_included = is_included ||
                          (str_equal(one->group, said->group) && str_equal(filled, said->station));
        } else if (!is_back(one) || !lay_there(history, i) || one->carried_from != NULL) {
            shelf = is_back(one) ? one->station : NULL;
            is_included = false;
        }
    }
    return shelf == NULL || str_equal(shelf, said->station) || (is_included && !is_back(said))
               ? NULL
               : shelf;
}

/* By how much the i-th changes the stock of a station. */
static int64_t change_of(const struct history *history, size_t i, const char *station)
{
    const struct said *said = &history->said[i];
    if (str_equal(said->kind, "move")) {
        return str_equal(said->to, station)        ? said->n
               : str_equal(said->station, station) ? -said->n
                                                   : 0;
    }
    if (!str_equal(said->station, station)) {
        return said->carried_from != NULL && str_equal(said->carried_from, station) ? -1 : 0;
    }
    if (str_equal(said->kind, "hand_out")) {
        return -said->n;
    }
    if (said->thing[0] != '\0') {
        return (is_back(said) ? 1 : 0) -
               (lay_there(history, i) && said->carried_from == NULL ? 1 : 0);
    }
    return is_lend(said) ? -1 : is_back(said) ? said->n - said->spare : 0;
}

static void check_stock(struct world *world, const struct history *history,
                        const struct lent_pick *pick)
{
    int64_t expected = pick->count;
    for (size_t i = 0; i < history->len; i++) {
        const struct said *said = &history->said[i];
        if (!str_equal(said->group, pick->group)) {
            continue;
        }
        if (str_equal(said->kind, "count") && str_equal(said->station, pick->station)) {
            expected = said->n;
        } else if (!str_equal(said->kind, "count")) {
            expected += change_of(history, i, pick->station);
        }
    }
    int64_t found = stock_left(world->hub.ctl, pick->station, pick->group, pick->count);
    if (found != expected) {
        violation(world, "H", "%s has %lld of %s, and should have %lld", pick->station,
                  (long long)found, pick->group, (long long)expected);
    }
    for (int i = 0; i < world->kiosks_len; i++) {
        struct kiosk_node *kiosk = &world->kiosks[i];
        if (!kiosk->is_up || kiosk->is_retired) {
            continue;
        }
        found = stock_left(kiosk->app, pick->station, pick->group, 0);
        if (found != expected) {
            violation(world, kiosk->label, "shows %lld of %s at %s, and there are %lld",
                      (long long)found, pick->group, pick->station, (long long)expected);
        }
    }
}

/* A loan ends with whatever is said of the thing next, but for being lost. */
static void check_loan(struct world *world, struct db *db, const struct history *history, size_t at)
{
    const struct said *lent_one = &history->said[at];
    int64_t ended = 0;
    for (size_t i = at + 1; i < history->len && ended == 0 && lent_one->thing[0] != '\0'; i++) {
        const struct said *next = &history->said[i];
        if (str_equal(next->thing, lent_one->thing) && !str_equal(next->how, "lost")) {
            ended = next->at;
        }
    }
    int64_t found = db_int(db, -1, "SELECT coalesce(returned_at, 0) FROM loan WHERE op = ?1", "i",
                           lent_one->op);
    if (found < 0) {
        violation(world, "H", "a loan of %s is lost", lent_one->group);
    } else if (lent_one->thing[0] != '\0' && found != ended) {
        violation(world, "H", "%s, lent at %lld, ended at %lld, and should have at %lld",
                  lent_one->thing, (long long)lent_one->at, (long long)found, (long long)ended);
    }
}

/* Of what is only counted nobody knows which one came back: as many loans are closed as things came
 * back, but for those that nobody had lent. */
static void check_counted(struct world *world, struct db *db, const struct history *history)
{
    int64_t returned = 0;
    for (size_t i = 0; i < history->len; i++) {
        const struct said *said = &history->said[i];
        bool is_here = str_equal(said->kind, "return") && !str_equal(said->how, "lost");
        returned += is_here && said->thing[0] == '\0' ? said->n : 0;
    }
    int64_t closed =
        db_int(db, 0, "SELECT count(*) FROM loan WHERE thing = '' AND returned_at IS NOT NULL", "");
    int64_t spare = db_int(db, 0, "SELECT sum(spare) FROM thing_act", "");
    if (closed + spare != returned) {
        violation(world, "H", "%lld things came back, %lld loans are closed, %lld are spare",
                  (long long)returned, (long long)closed, (long long)spare);
    }
    if (db_int(db, 0,
               "SELECT 1 FROM loan l JOIN thing_act t ON t.grp = l.grp AND t.spare > 0"
               " AND t.at >= l.lent_at WHERE l.thing = '' AND l.returned_at IS NULL LIMIT 1",
               "") != 0) {
        violation(world, "H", "a return is lost: something lent before it is still out");
    }
}

void checker_things(struct world *world)
{
    struct db *db = store_db(world->hub.ctl);
    struct history history;
    read_history(db, &history);
    for (size_t i = 0; i < history.len; i++) {
        history.said[i].carried_from = find_carried_from(&history, i);
    }
    for (int i = 0; i < LENT_PICKS; i++) {
        check_stock(world, &history, &lent[i]);
    }
    for (size_t i = 0; i < history.len; i++) {
        if (is_lend(&history.said[i])) {
            check_loan(world, db, &history, i);
        }
    }
    check_counted(world, db, &history);
    free(history.said);
    db_clear(db);
}
