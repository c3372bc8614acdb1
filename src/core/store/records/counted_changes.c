#include "core/store/records/counted_changes.h"

#include "base/str.h"
#include "core/store/internal.h"

constexpr int EVERY_MONTH = 0;
constexpr int MONTHS_A_YEAR = 12;

static int64_t month_of(day_number day)
{
    struct date date = date_of_day(day);
    return (int64_t)date.year * MONTHS_A_YEAR + date.month;
}

static void mark_month(struct store *store, const char *station, int64_t month)
{
    db_run(store->db,
           "INSERT INTO counted_change(station, month, changes) VALUES(?1, ?2, 1)"
           " ON CONFLICT(station, month) DO UPDATE SET changes = counted_change.changes + 1",
           "si", station, month);
}

void counted_changes_mark_day(struct store *store, const char *station, day_number day)
{
    mark_month(store, station, month_of(day));
}

void counted_changes_mark_station(struct store *store, const char *station)
{
    mark_month(store, station, EVERY_MONTH);
}

/* The months to invalidate follow from the days on which the statistics count a request: those of
 * its filing, its first due time and its completions. Each completion is an event in its history,
 * also after the request was reopened. */
void counted_changes_mark_request(struct store *store, const char *ticket)
{
    enum { STATION, FIRST_TIME, COLUMNS = 5 };
    char station[KIOSK_ID_SIZE] = "";
    int64_t first = INT64_MAX, last = 0;
    struct query *query = db_query(
        store->db,
        "SELECT k.station, r.filed_at, (SELECT due_at FROM request_promise WHERE op = r.op),"
        " (SELECT min(at) FROM ticket_event WHERE ticket = ?1),"
        " (SELECT max(at) FROM ticket_event WHERE ticket = ?1)"
        " FROM request r CROSS JOIN kiosk k ON k.id = r.kiosk WHERE r.ticket = ?1",
        "s", ticket);
    if (!query_next(query)) {
        return;
    }
    str_copy(station, sizeof station, query_text(query, STATION));
    for (int column = FIRST_TIME; column < COLUMNS; column++) {
        if (column == FIRST_TIME || query_int(query, column) != 0) {
            int64_t month = month_of(day_of_instant(query_int(query, column)));
            first = month < first ? month : first;
            last = month > last ? month : last;
        }
    }
    query_end(query);
    if (last - first > MONTHS_A_YEAR) {
        first = last = EVERY_MONTH;
    }
    for (int64_t month = first; month <= last; month++) {
        mark_month(store, station, month);
    }
}

void counted_changes_note_event(struct store *store, const char *ticket, const char *kind)
{
    counted_changes_mark_request(store, ticket);
    if (str_equal(kind, op_kind_word(OP_REOPEN))) {
        db_run(store->db,
               "INSERT INTO reopened_completion(kiosk, at, ticket, turn)"
               " SELECT r.kiosk, d.at, d.ticket, d.turn FROM request r"
               " CROSS JOIN ticket_event d ON d.ticket = r.ticket"
               " WHERE r.ticket = ?1 AND d.kind = 'done' ON CONFLICT DO NOTHING",
               "s", ticket);
    }
}

int64_t counted_changes_read_stamp(struct store *store, const char *station, day_number day)
{
    return db_int(store->db, 0,
                  "SELECT sum(changes) FROM counted_change WHERE station = ?1 AND month IN(?2, ?3)",
                  "sii", station, (int64_t)EVERY_MONTH, month_of(day));
}
