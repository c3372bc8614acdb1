#include "features/escalation/care_alert.h"

#include <string.h>

#include "base/str.h"
#include "core/store/internal.h"
#include "features/care/standing.h"

enum care_alert_change care_alert_check(struct store *store, const char *person, instant now,
                                        char station[KIOSK_ID_SIZE])
{
    struct care_file file;
    struct care_standing standing = {.alert = CARE_CALM};
    if (care_file_find(store, person, &file)) {
        care_stand(store, &file, now, &standing);
    }
    bool is_attended = standing.knocked_at != 0;
    struct query *query = db_query(
        store->db, "SELECT station, knocked_at, is_attended FROM care_alert WHERE person = ?1", "s",
        person);
    if (!query_next(query)) {
        if (standing.alert == CARE_CALM) {
            return CARE_ALERT_SAME;
        }
        str_copy(station, KIOSK_ID_SIZE, file.person.station);
        db_run(store->db,
               "INSERT INTO care_alert(person, station, at, is_attended, knocked_at)"
               " VALUES(?1, ?2, ?3, ?4, ?5)",
               "ssiii", person, station, now, (int64_t)is_attended, standing.knocked_at);
        return is_attended ? CARE_ALERT_KNOCKED : CARE_ALERT_NEW;
    }
    str_copy(station, KIOSK_ID_SIZE, query_text(query, 0));
    instant knocked_at = query_int(query, 1);
    bool was_attended = query_int(query, 2) != 0;
    query_end(query);
    if (standing.alert == CARE_CALM) {
        db_run(store->db, "DELETE FROM care_alert WHERE person = ?1", "s", person);
        return CARE_ALERT_EASED;
    }
    if (is_attended == was_attended && standing.knocked_at == knocked_at) {
        return CARE_ALERT_SAME;
    }
    db_run(store->db, "UPDATE care_alert SET is_attended = ?2, knocked_at = ?3 WHERE person = ?1",
           "sii", person, (int64_t)is_attended, standing.knocked_at);
    return is_attended ? CARE_ALERT_KNOCKED : CARE_ALERT_NEW;
}

/* The ids are read first, because checking changes the table. */
static bool check_each(struct store *store, struct query *query, instant now)
{
    struct buf ids = {0};
    char station[KIOSK_ID_SIZE];
    bool has_new = false;
    while (query_next(query)) {
        buf_puts(&ids, query_text(query, 0));
        buf_putc(&ids, '\0');
    }
    for (size_t at = 0; at < ids.len; at += strlen(ids.data + at) + 1) {
        enum care_alert_change change = care_alert_check(store, ids.data + at, now, station);
        has_new = has_new || change == CARE_ALERT_NEW || change == CARE_ALERT_KNOCKED;
    }
    buf_fini(&ids);
    return has_new;
}

bool care_alert_scan(struct store *store, const char *station, instant now)
{
    /* Somebody who is still not heard of on a later day is a new alert. */
    db_run(store->db, "DELETE FROM care_alert WHERE station = ?1 AND at < ?2", "si", station,
           instant_of_day(day_of_instant(now), 0));
    return check_each(
        store,
        db_query(
            store->db,
            "SELECT person FROM care_file WHERE station = ?1 AND closed_at = 0 ORDER BY person",
            "s", station),
        now);
}

void care_alert_verify(struct store *store, const char *station, instant now)
{
    check_each(store,
               db_query(store->db,
                        "SELECT person FROM care_alert WHERE station = ?1 ORDER BY person", "s",
                        station),
               now);
}

size_t care_alert_list_stewards(struct store *store, const char *station, struct arena *arena,
                                const char ***out)
{
    size_t n = 0,
           most = (size_t)db_int(store->db, 0, "SELECT count(*) FROM care_alert WHERE station = ?1",
                                 "s", station);
    struct query *query = db_query(
        store->db,
        "SELECT DISTINCT f.steward FROM care_alert a JOIN care_file f ON f.person = a.person"
        " WHERE a.station = ?1 AND f.steward <> '' ORDER BY f.steward",
        "s", station);
    *out = arena_array(arena, most + 1, sizeof **out);
    while (n < most && query_next(query)) {
        (*out)[n++] = arena_strdup(arena, query_text(query, 0));
    }
    query_end(query);
    return n;
}
