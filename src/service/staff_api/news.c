#include "service/staff_api/news.h"

#include <jansson.h>

#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/staff/member.h"
#include "core/store/body.h"
#include "core/store/internal.h"
#include "features/emergency/alarm.h"

/* After more new ops than this, it is cheaper to rebuild the staff page than to check whether any
 * of them concerns it. */
constexpr int NEWS_LOOKED_AT_MAX = 1000;

enum reach { REACH_NOBODY, REACH_ITS_STATIONS, REACH_EVERYBODY };

static bool has_shared_queue(const struct catalogue *catalogue)
{
    for (size_t i = 0; catalogue != nullptr && i < catalogue->queues_len; i++) {
        if (catalogue->queues[i].station[0] == '\0') {
            return true;
        }
    }
    return false;
}

static enum reach reach_of(struct store *store, const char *kind)
{
    switch (op_kind_parse(kind)) {
    /* No live page shows these ops. Opening a page may itself record one, so counting them would
     * make pages refresh each other. */
    case OP_READ:
    case OP_OPEN:
    case OP_GRANT:
    case OP_GIVE_BACK:
    case OP_SHOWN:
    case OP_PRINTED:
    case OP_SEARCH_MISS:
    case OP_USE_DAY:
        return REACH_NOBODY;
    /* These ops concern every station. Alarms ring at neighbouring stations too, and a member may
     * have left the station. */
    case OP_SOS:
    case OP_SOS_OFF:
    case OP_WHISTLE:
    case OP_MEMBER:
    case OP_MEMBER_END:
    case OP_EDIT:
    case OP_EDIT_BACK:
    case OP_EDIT_DISMISS:
        return REACH_EVERYBODY;
    case OP_QUEUE:
    case OP_QUEUE_CALL:
        return has_shared_queue(store_catalogue(store)) ? REACH_EVERYBODY : REACH_ITS_STATIONS;
    default:
        return str_starts(kind, "alarm") ? REACH_EVERYBODY : REACH_ITS_STATIONS;
    }
}

static const char *find_member_station(struct store *store, const char *id, struct member *member)
{
    return id[0] != '\0' && member_find(store, id, member) ? member->station : "";
}

/* Returns whether the op concerns this station. An op that names no station through its kiosk,
 * ticket, session or members concerns them all. */
static bool is_about(struct store *store, struct query *op, const json_t *body, const char *station)
{
    struct member by, to;
    struct session_plan plan;
    const struct catalogue *catalogue = store_catalogue(store);
    bool has_session =
        catalogue != nullptr && catalogue_find_session(catalogue, row_text(body, "session"), &plan);
    if (has_session && catalogue_is_for(plan.series->station, station)) {
        return true;
    }
    const char *named[] = {query_text(op, 2),
                           query_text(op, 3),
                           row_text(body, "station"),
                           find_member_station(store, row_text(body, "by"), &by),
                           find_member_station(store, row_text(body, "to"), &to),
                           has_session ? plan.series->station : ""};
    bool names_any = false;
    for (size_t i = 0; i < sizeof named / sizeof named[0]; i++) {
        if (str_equal(named[i], station)) {
            return true;
        }
        names_any = names_any || named[i][0] != '\0';
    }
    return !names_any || str_equal(row_text(body, "to"), station);
}

/* Returns whether the op raises or answers an alarm that this station is not shown. Refreshing such
 * stations' pages would delay those on which the alarm must sound. */
static bool is_distant_alarm(struct store *store, struct query *op, const json_t *body,
                             const char *station)
{
    char own_id[2 * OP_ID_SIZE + 1] = "";
    size_t len = 0;
    const void *bytes = query_blob(op, 5, &len);
    if (len == OP_ID_SIZE) {
        hex_encode(bytes, len, own_id);
    }
    struct alarm alarm;
    const char *id = str_starts(query_text(op, 0), "alarm") ? row_text(body, "op") : own_id;
    return alarm_find(store, id, &alarm) && alarm.raised_at != 0 && !alarm.is_discreet &&
           !alarm_concerns(store, alarm.station, station);
}

int64_t news_last(struct store *store)
{
    return db_int(store->db, 0, "SELECT max(n) FROM op", "");
}

bool news_since(struct store *store, const char *station, int64_t after)
{
    bool is_news = false;
    if (news_last(store) - after > NEWS_LOOKED_AT_MAX) {
        return true;
    }
    /* Load the catalogue now, so that loading it does not interrupt the query below. */
    (void)store_catalogue(store);
    struct query *op =
        db_query(store->db,
                 "SELECT o.kind, o.body, (SELECT k.station FROM kiosk k WHERE k.id = o.kiosk),"
                 " (SELECT max(k.station) FROM ticket t JOIN kiosk k ON k.id = t.kiosk"
                 "  WHERE t.number = o.ticket), o.data ->> 'danger', o.id"
                 " FROM op o WHERE o.n > ?1 ORDER BY o.n",
                 "i", after);
    while (!is_news && query_next(op)) {
        enum reach reach =
            query_is_null(op, 4) ? reach_of(store, query_text(op, 0)) : REACH_EVERYBODY;
        if (reach != REACH_NOBODY && station[0] != '\0') {
            json_auto_t *body = json_loads(query_text(op, 1), 0, nullptr);
            is_news = reach == REACH_ITS_STATIONS ? is_about(store, op, body, station)
                                                  : !is_distant_alarm(store, op, body, station);
        } else {
            is_news = reach != REACH_NOBODY;
        }
    }
    query_end(op);
    return is_news;
}

bool news_may_change_tickets(struct store *store, int64_t after)
{
    bool may = news_last(store) - after > NEWS_LOOKED_AT_MAX;
    /* Load the catalogue now, so that loading it does not interrupt the query below. */
    (void)store_catalogue(store);
    struct query *op = may ? nullptr
                           : db_query(store->db,
                                      "SELECT o.kind FROM op o WHERE o.n > ?1 AND NOT EXISTS"
                                      " (SELECT 1 FROM ticket t WHERE t.op = o.n)",
                                      "i", after);
    while (!may && query_next(op)) {
        may = reach_of(store, query_text(op, 0)) != REACH_NOBODY;
    }
    query_end(op);
    return may;
}
