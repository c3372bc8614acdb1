#include "features/stats/indicators/history.h"

#include "base/str.h"
#include "core/domain/request_sql.h"
#include "core/store/internal.h"
#include "core/store/records/counted_changes.h"

/* The rows written here must be exactly those that the migration format_12_figures.c writes, or a
 * database rebuild reports a difference. */
static void record_content(struct application *a)
{
    db_run(
        a->store->db,
        "INSERT INTO content_version(kind, id, op, at, facts)"
        " SELECT kind, id, ?1, ?2, facts FROM (SELECT kind, id, json_object("
        "  'station', body ->> 'station', 'category', body ->> 'category', 'grid', body ->> 'grid',"
        "  'zh', body ->> '$.name.zh', 'en', body ->> '$.name.en',"
        "  'confidential', CAST(body ->> 'confidential' AS INTEGER),"
        "  'of', body -> 'of', 'series', body -> 'series')"
        "  AS facts FROM content WHERE kind IN('request', 'jot', 'series', 'room', 'occasion',"
        "   'lendable', 'supply', 'wall', 'figure')"
        "  UNION ALL SELECT DISTINCT kind, id, CAST(NULL AS TEXT) FROM content_version"
        "  WHERE (kind, id) NOT IN (SELECT kind, id FROM content)) AS loaded"
        " WHERE facts IS DISTINCT FROM (SELECT v.facts FROM content_version v"
        "  WHERE v.kind = loaded.kind AND v.id = loaded.id ORDER BY v.op DESC LIMIT 1)",
        "ii", a->n, a->judged_at);
}

/* Marks the statistics of a new request as changed. The ticket number is looked up, because an
 * OP_CARE_WISH does not have it in its body. */
static void mark_new_request(struct application *a)
{
    char ticket[TICKET_SIZE];
    struct query *query =
        db_query(a->store->db, "SELECT ticket FROM request WHERE op = ?1", "i", a->n);
    if (query_next(query)) {
        str_copy(ticket, sizeof ticket, query_text(query, 0));
        query_end(query);
        counted_changes_mark_request(a->store, ticket);
    }
}

/* Marks the statistics of a check-in, loan or hand-out as changed. Each counts on the day of its
 * op. */
static void mark_service(struct application *a)
{
    char station[KIOSK_ID_SIZE];
    struct query *query =
        db_query(a->store->db,
                 "SELECT k.station FROM presence p JOIN kiosk k ON k.id = p.kiosk WHERE p.op = ?1"
                 " UNION ALL SELECT station FROM loan WHERE op = ?1"
                 " UNION ALL SELECT station FROM hand_out WHERE op = ?1",
                 "i", a->n);
    if (query_next(query)) {
        str_copy(station, sizeof station, query_text(query, 0));
        query_end(query);
        counted_changes_mark_day(a->store, station, day_of_instant(a->judged_at));
    }
}

void history_record(struct application *a)
{
    struct date date;
    bool is_publication = a->kind == OP_EDIT || a->kind == OP_EDIT_BACK ||
                          a->kind == OP_EDIT_BEGIN || a->kind == OP_EDIT_END;
    if (a->kind == OP_PUBLISH || (is_publication && is_hub(a->store))) {
        record_content(a);
    } else if (a->kind == OP_FILE || a->kind == OP_CARE_WISH || a->kind == OP_WARDEN_REPORT) {
        db_run(a->store->db,
               "INSERT INTO request_promise(op, kiosk, due_at)"
               " SELECT op, kiosk, CASE WHEN " REQUEST_IS_FINDING " THEN 0 ELSE due_at END"
               " FROM request r WHERE op = ?1 ON CONFLICT DO NOTHING",
               "i", a->n);
        mark_new_request(a);
    } else if (a->kind == OP_PRESENT || a->kind == OP_LEND || a->kind == OP_HAND_OUT) {
        mark_service(a);
    } else if (a->kind == OP_SUPPLEMENT || a->kind == OP_SUPPLEMENT_DROP) {
        counted_changes_mark_station(a->store, a->body.station);
    } else if ((a->kind == OP_RECAP || a->kind == OP_RECAP_DROP) &&
               date_parse(row_text(a->body.json, "date"), &date)) {
        counted_changes_mark_day(a->store, a->body.station, day_of_date(date));
    }
}

const struct derived_row history_tables[] = {
    {"request_promise", "op, kiosk, due_at"},
    {"content_version", "kind, id, op, at, facts"},
    {"reopened_completion", "kiosk, at, ticket, turn"},
    {0},
};
