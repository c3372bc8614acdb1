#include "features/emergency/alarm_row.h"

#include <stdio.h>
#include <string.h>

#include "base/str.h"
#include "core/store/internal.h"
#include "core/store/ops/replica.h"
#include "features/emergency/content.h"

constexpr int ROW_KEY_SIZE = ALARM_ID_SIZE + KIOSK_ID_SIZE;

#define TAKE(to, text) (void)str_copy((to), sizeof(to), (text))

void alarm_row_read(struct query *query, struct alarm *out)
{
    *out = (struct alarm){.raised_at = query_int(query, ALARM_COLUMN_RAISED_AT),
                          .due_at = query_int(query, ALARM_COLUMN_DUE_AT),
                          .taken_at = query_int(query, ALARM_COLUMN_TAKEN_AT),
                          .arrived_at = query_int(query, ALARM_COLUMN_ARRIVED_AT),
                          .closed_at = query_int(query, ALARM_COLUMN_CLOSED_AT),
                          .is_by_link = query_int(query, ALARM_COLUMN_IS_BY_LINK) != 0,
                          .link_at = query_int(query, ALARM_COLUMN_LINK_AT),
                          .lapsed_at = query_int(query, ALARM_COLUMN_LAPSED_AT),
                          .dropped_at = query_int(query, ALARM_COLUMN_DROPPED_AT),
                          .is_discreet = query_int(query, ALARM_COLUMN_IS_DISCREET) != 0};
    TAKE(out->id, query_text(query, ALARM_COLUMN_ID));
    TAKE(out->station, query_text(query, ALARM_COLUMN_STATION));
    TAKE(out->kiosk, query_text(query, ALARM_COLUMN_KIOSK));
    TAKE(out->kind, query_text(query, ALARM_COLUMN_KIND));
    for (int lang = 0; lang < LANG_COUNT; lang++) {
        TAKE(out->what[lang], query_text(query, ALARM_COLUMN_WHAT_ZH + lang));
        TAKE(out->where[lang], query_text(query, ALARM_COLUMN_WHERE_ZH + lang));
    }
    TAKE(out->raised_by, query_text(query, ALARM_COLUMN_RAISED_BY));
    TAKE(out->taken_by, query_text(query, ALARM_COLUMN_TAKEN_BY));
    TAKE(out->closed_by, query_text(query, ALARM_COLUMN_CLOSED_BY));
    TAKE(out->result, query_text(query, ALARM_COLUMN_RESULT));
    TAKE(out->link_by, query_text(query, ALARM_COLUMN_LINK_BY));
    TAKE(out->confirmed_by, query_text(query, ALARM_COLUMN_CONFIRMED_BY));
    TAKE(out->ticket, query_text(query, ALARM_COLUMN_TICKET));
}

void alarm_row_find_any(struct store *store, const char *id, struct alarm *out)
{
    struct query *query =
        db_query(store->db, "SELECT " ALARM_COLUMNS " FROM alarm WHERE id = ?1", "s", id);
    *out = (struct alarm){.raised_at = 0};
    TAKE(out->id, id);
    if (query_next(query)) {
        alarm_row_read(query, out);
        query_end(query);
    }
}

bool alarm_find(struct store *store, const char *id, struct alarm *out)
{
    alarm_row_find_any(store, id, out);
    return out->raised_at != 0;
}

/* Returns whether the action by `by` at time `at` counts as earlier than that by `than_by` at time
 * `than`; 0 means that there was none. A real time wins over one from a kiosk whose clock was not
 * set, because the hub supplies the real time for such an action. */
static bool is_sooner(instant at, const char *by, instant than, const char *than_by)
{
    if (at != 0 && than != 0 && (at < EARLIEST_CLOCK) != (than < EARLIEST_CLOCK)) {
        return than < EARLIEST_CLOCK;
    }
    return at != 0 && (than == 0 || at < than || (at == than && strcmp(by, than_by) < 0));
}

static void strip_taking(struct alarm *alarm)
{
    alarm->is_by_link = false;
    alarm->taken_at = 0;
    alarm->taken_by[0] = alarm->confirmed_by[0] = '\0';
}

void alarm_row_strip_link(struct alarm *alarm)
{
    if (alarm->is_by_link) {
        strip_taking(alarm);
    }
}

static const struct alarm *first_taking(const struct alarm *a, const struct alarm *b)
{
    if (a->taken_at == b->taken_at && str_equal(a->taken_by, b->taken_by)) {
        return strcmp(a->confirmed_by, b->confirmed_by) > 0 ? a : b;
    }
    return is_sooner(a->taken_at, a->taken_by, b->taken_at, b->taken_by) ? a : b;
}

static const struct alarm *last_link(const struct alarm *a, const struct alarm *b)
{
    return a->link_at > b->link_at || (a->link_at == b->link_at && a->lapsed_at > b->lapsed_at) ? a
                                                                                                : b;
}

void alarm_row_add(struct store *store, const struct alarm *news)
{
    struct alarm old;
    alarm_row_find_any(store, news->id, &old);
    alarm_row_strip_link(&old);
    instant dropped_at = news->dropped_at > old.dropped_at ? news->dropped_at : old.dropped_at;
    if (dropped_at > old.dropped_at && old.arrived_at == 0) {
        /* The staff member who took the alarm has newly given it up, so mark it as untaken,
         * whatever time this kiosk's clock recorded for the taking. */
        strip_taking(&old);
    }
    bool is_dropped = dropped_at != 0 && news->taken_at <= dropped_at && news->arrived_at == 0;
    bool is_fuller = news->raised_at != 0 && !old.is_discreet &&
                     (old.raised_at == 0 || old.raised_by[0] == '\0' || news->is_discreet);
    const struct alarm *raised = is_fuller ? news : &old;
    const struct alarm *taken = is_dropped ? &old : first_taking(news, &old);
    const struct alarm *link = last_link(news, &old);
    bool is_by_link = taken->taken_at == 0 && link->link_at > dropped_at && link->lapsed_at == 0;
    const struct alarm *arrived = is_sooner(news->arrived_at, "", old.arrived_at, "") ? news : &old;
    const struct alarm *closed =
        is_sooner(news->closed_at, news->closed_by, old.closed_at, old.closed_by) ? news : &old;
    db_run(store->db, "DELETE FROM alarm WHERE id = ?1", "s", news->id);
    db_run(store->db,
           "INSERT INTO alarm(" ALARM_COLUMNS
           ") VALUES(?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10, ?11,"
           " ?12, ?13, ?14, ?15, ?16, ?17, ?18, ?19, ?20, ?21, ?22, ?23, ?24, ?25)",
           "ssssssssssssiiiiiiiissisi", news->id, raised->station, raised->kiosk, raised->kind,
           raised->what[LANG_ZH], raised->what[LANG_EN], raised->where[LANG_ZH],
           raised->where[LANG_EN], raised->raised_by, is_by_link ? link->link_by : taken->taken_by,
           closed->closed_by, closed->result, raised->raised_at, raised->due_at,
           is_by_link ? link->link_at : taken->taken_at, arrived->arrived_at, closed->closed_at,
           (int64_t)is_by_link, link->link_at, link->lapsed_at, link->link_by, taken->confirmed_by,
           dropped_at, raised->ticket, (int64_t)raised->is_discreet);
}

void alarm_row_set_place(struct store *store, const struct alarm *news)
{
    db_run(store->db,
           "UPDATE alarm SET where_zh = ?2, where_en = ?3 WHERE id = ?1 AND is_discreet = 0", "sss",
           news->id, news->where[LANG_ZH], news->where[LANG_EN]);
}

static void mark_for(struct store *store, const char *id, const char *station)
{
    char key[ROW_KEY_SIZE];
    snprintf(key, sizeof key, "%s/%s", id, station);
    feed_mark(store, "alarm", key);
}

void alarm_row_mark(struct store *store, const char *id)
{
    struct alarm alarm;
    if (!is_hub(store) || store->is_rebuilding || !alarm_find(store, id, &alarm)) {
        return;
    }
    const struct emergency *emergency =
        catalogue_find_emergency(store_catalogue_locked(store), alarm.station);
    if (!alarm.is_discreet) {
        mark_for(store, id, alarm.station);
    }
    if (alarm.kind[0] == '\0' && alarm.closed_at != 0) {
        /* The visitor's call for staff ends when the alarm closes, so send the call's row again. */
        feed_mark(store, "call", alarm.kiosk);
    }
    for (size_t i = 0; !alarm.is_discreet && emergency != nullptr && i < emergency->neighbours_len;
         i++) {
        mark_for(store, id, emergency->neighbours[i]);
    }
    struct query *query = db_query(
        store->db, "SELECT key FROM feed WHERE tbl = 'alarm' AND key > ?1 AND key < ?1 || '0'", "s",
        id);
    while (query_next(query)) {
        feed_mark(store, "alarm", query_text(query, 0));
    }
}
