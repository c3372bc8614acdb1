/* Erases what staff found on care visits and calls when the resident is erased. The fact that a
 * visit or a call reached the resident stays, because the statistics count those. */
#include <stdio.h>

#include "core/store/internal.h"
#include "features/care/file.h"
#include "features/care/measure_sql.h"
#include "features/care/result.h"

#define FINDINGS "care_entry WHERE person = ?1 AND result NOT IN" CARE_COUNTED_RESULTS

/* Makes the envelopes (encrypted personal data) of the resident's care entries due for erasure. A
 * wish of the resident's that is still open is a request like any other, and is erased when that is
 * closed. */
static void erase_envelopes(struct application *a, const struct care_file *file)
{
    db_run(a->store->db,
           "UPDATE envelope SET erase_at = ?3 WHERE box IS NOT NULL AND op IN"
           " (SELECT op FROM care_entry WHERE person = ?1 UNION SELECT CAST(?2 AS INTEGER))",
           "sii", file->person.id, file->sealed, a->judged_at);
    db_run(a->store->db,
           "UPDATE envelope SET erase_at = ?2 WHERE erase_at > ?2 AND op IN (SELECT t.op"
           " FROM care_event e JOIN ticket t ON t.number = e.ref"
           " WHERE e.person = ?1 AND e.kind = 'care_wish')",
           "si", file->person.id, a->judged_at);
}

static void recall_from_kiosks(struct store *store, const struct person *person)
{
    char scope[sizeof "station:" + KIOSK_ID_SIZE];
    (void)snprintf(scope, sizeof scope, "station:%s", person->station);
    struct query *query = db_query(store->db,
                                   "SELECT id FROM " FINDINGS " AND EXISTS (SELECT 1 FROM feed f"
                                   " WHERE f.tbl = 'care_entry' AND f.key = care_entry.id)"
                                   " ORDER BY turn",
                                   "s", person->id);
    while (query_next(query)) {
        feed_put(store, "care_entry", query_text(query, 0), scope, nullptr);
    }
    feed_mark(store, "care_file", person->id);
}

/* Turns care calls to a resident who was away from home into plain calls. They still count in the
 * statistics, but no longer say that the resident was away. */
static void keep_calls(struct store *store, const char *person)
{
    struct query *query =
        db_query(store->db,
                 "SELECT e.id, (SELECT count(*) FROM feed f WHERE f.tbl = 'care_entry'"
                 " AND f.key = e.id) FROM care_entry e"
                 " WHERE e.person = ?1 AND " CARE_IS_CALL_ELSEWHERE " ORDER BY e.turn",
                 "s", person);
    while (query_next(query)) {
        db_run(store->db, "UPDATE care_entry SET result = 'phoned' WHERE id = ?1", "s",
               query_text(query, 0));
        if (query_int(query, 1) != 0) {
            feed_mark(store, "care_entry", query_text(query, 0));
        }
    }
}

/* Removes from the resident's visits and calls the note of where the resident was. */
static void forget_whereabouts(struct store *store, const char *person)
{
    struct query *query = db_query(store->db,
                                   "SELECT e.id FROM care_entry e JOIN feed f"
                                   " ON f.tbl = 'care_entry' AND f.key = e.id"
                                   " WHERE e.person = ?1 AND e.says <> '' ORDER BY e.turn",
                                   "s", person);
    while (query_next(query)) {
        feed_mark(store, "care_entry", query_text(query, 0));
    }
    db_run(store->db, "UPDATE care_entry SET says = '' WHERE person = ?1", "s", person);
}

void care_erase_findings(struct application *a)
{
    struct db *db = a->store->db;
    struct person person;
    struct care_file file;
    if (!people_find_erased(a, &person) || !care_file_find(a->store, person.id, &file)) {
        return;
    }
    keep_calls(a->store, person.id);
    if (!a->store->is_rebuilding) {
        erase_envelopes(a, &file);
        recall_from_kiosks(a->store, &person);
    }
    db_run(db, "DELETE FROM " FINDINGS, "s", person.id);
    forget_whereabouts(a->store, person.id);
    db_run(db, "DELETE FROM care_rhythm WHERE person = ?1", "s", person.id);
    db_run(db,
           "DELETE FROM care_event WHERE person = ?1"
           " AND kind IN('care_assess', 'care_begin', 'care_stop', 'sensor_event', 'whistle',"
           " 'resident_state', 'care_caller')",
           "s", person.id);
    db_run(db, "UPDATE care_file SET is_carried = 0, sealed = 0, closed_at = ?2 WHERE person = ?1",
           "si", person.id, file.is_over ? file.closed_at : a->judged_at);
}
