#include "features/health/report.h"

#include <jansson.h>
#include <stdlib.h>

#include "base/str.h"
#include "core/i18n/msg/administration.h"
#include "core/store/body.h"
#include "core/store/internal.h"
#include "features/health/checks.h"
#include "features/health/dismissal.h"
#include "features/health/post.h"
#include "features/notifications/notification.h"

#define META_ALIVE_AT "health_alive_at"
/* A JSON object with a member for each trouble that is being followed. Its name is CHECK/SUBJECT,
 * or TROUBLE/SUBJECT for an event, which must not hide its subject's other troubles:
 *   since     when it was first seen
 *   gone_at   when it was first missed, or 0
 *   level     the level that was reported, or 0
 *   audience, check, zh, en   of that report */
#define META_FOLLOWED "health_followed"

struct report {
    struct store *store;
    struct arena *arena;
    instant now;
    instant away_s; /* how long the outage lasted that has just ended, or 0 */
    json_t *followed, *present;
    struct health_post began, ended;
};

static void set_int(json_t *entry, const char *key, int64_t value)
{
    json_object_set_new(entry, key, json_integer(value));
}

static bool is_due(const struct report *report, const struct health_finding *finding,
                   const json_t *entry)
{
    /* Database damage and a full disk are certain, so they are reported without waiting. Other
     * troubles may pass by themselves. */
    bool is_certain =
        finding->is_event || (finding->stops_service && finding->check <= HEALTH_DISK);
    instant patience_s = finding->patience_s > 0 ? finding->patience_s : HEALTH_SETTLE_S;
    return finding->level > row_int(entry, "level") &&
           (is_certain || llabs(report->now - row_int(entry, "since")) >= patience_s);
}

static void follow(struct report *report, const struct health_finding *finding)
{
    const char *id = health_check_id(finding->check);
    const char *name = arena_printf(report->arena, "%s/%s",
                                    finding->is_event ? finding->trouble : id, finding->subject);
    json_t *entry = json_object_get(report->followed, name);
    /* A kiosk may be switched off while its station is closed. */
    bool is_excused =
        finding->check == HEALTH_KIOSK && finding->level != HEALTH_PROBLEM && !finding->is_event;
    if (is_excused && row_int(entry, "level") == 0) {
        return;
    }
    if (entry == nullptr) {
        entry = json_object();
        set_int(entry, "since", report->now);
        json_object_set_new(report->followed, name, entry);
    }
    json_object_set_new(report->present, name, json_true());
    set_int(entry, "gone_at", 0);
    /* While no messaging channel reaches the intended recipients, the fault is not marked as
     * reported, so it is reported once one does. */
    if (is_due(report, finding, entry) && health_post_has_way(report->store, finding->audience)) {
        set_int(entry, "level", finding->level);
        set_int(entry, "audience", finding->audience);
        json_object_set_new(entry, "check", json_string(id));
        json_object_set_new(entry, "zh", json_string(finding->says.in[LANG_ZH]));
        json_object_set_new(entry, "en", json_string(finding->says.in[LANG_EN]));
        health_post_add(&report->began, report->arena,
                        (struct health_line){id, finding->says, finding->remedy,
                                             .audience = finding->audience});
        report->began.is_urgent = report->began.is_urgent || finding->stops_service;
    }
}

/* Records that a fault which is being tracked was not found in this run. Returns whether its entry
 * can be deleted. */
static bool note_absence(struct report *report, json_t *entry)
{
    if (row_int(entry, "level") == 0) {
        return true;
    }
    if (row_int(entry, "gone_at") == 0) {
        set_int(entry, "gone_at", report->now);
    }
    if (llabs(report->now - row_int(entry, "gone_at")) < HEALTH_SETTLE_S) {
        return false;
    }
    struct health_line line = {arena_strdup(report->arena, row_text(entry, "check")),
                               {{[LANG_ZH] = arena_strdup(report->arena, row_text(entry, "zh")),
                                 [LANG_EN] = arena_strdup(report->arena, row_text(entry, "en"))}},
                               .audience = (enum health_audience)row_int(entry, "audience")};
    health_post_add(&report->ended, report->arena, line);
    return true;
}

/* Moves the start time of each tracked fault forward by the length of the outage. Nobody observed
 * the fault while the hub was down, so that time does not count towards the delay before reporting
 * it. */
static void discount_outage(struct report *report)
{
    const char *name = nullptr;
    json_t *entry = nullptr;
    json_object_foreach(report->followed, name, entry)
    {
        instant since = row_int(entry, "since") + report->away_s;
        set_int(entry, "since", since < report->now ? since : report->now);
    }
}

static void follow_all(struct report *report, const struct health *health)
{
    if (report->away_s > 0) {
        discount_outage(report);
    }
    for (size_t i = 0; i < health->n; i++) {
        const struct health_finding *finding = &health->findings[i];
        if (finding->level != HEALTH_GOOD && finding->audience != HEALTH_NOBODY) {
            follow(report, finding);
        }
    }
    /* While the database has trouble, a missing finding does not show that anything has ended. */
    if (health_find(health, HEALTH_DATABASE, nullptr) != nullptr) {
        return;
    }
    const char *name = nullptr;
    json_t *entry = nullptr;
    void *next = nullptr;
    json_object_foreach_safe(report->followed, next, name, entry)
    {
        if (json_object_get(report->present, name) == nullptr && note_absence(report, entry)) {
            json_object_del(report->followed, name);
        }
    }
}

static void report_troubles(struct report *report, const struct health *health)
{
    struct db *db = report->store->db;
    const char *before = "{}";
    struct query *query = db_query(db, "SELECT value FROM meta WHERE key = ?1", "s", META_FOLLOWED);
    while (query_next(query)) {
        before = arena_strdup(report->arena, query_text(query, 0));
    }
    report->followed = json_loads(before, 0, nullptr);
    if (!json_is_object(report->followed)) {
        json_decref(report->followed);
        report->followed = json_object();
    }
    report->present = json_object();
    follow_all(report, health);
    const char *after = health_dump_json(report->arena, report->followed);
    json_decref(report->present);
    if (!str_equal(before, after)) {
        db_run(db,
               "INSERT INTO meta(key, value) VALUES(?1, ?2)"
               " ON CONFLICT(key) DO UPDATE SET value = excluded.value",
               "ss", META_FOLLOWED, after);
    }
    health_post_send(report->store, report->arena, &report->ended, report->now);
    health_post_send(report->store, report->arena, &report->began, report->now);
}

/* Announces that the hub works again. After a restore the message gives no start of the outage,
 * because the restored database does not know when the lost one last worked. */
static void report_return(struct report *report, const struct health *health, instant alive_at)
{
    struct store *store = report->store;
    const char *from = health_format_time(report->arena, alive_at);
    const char *until = health_format_time(report->arena, report->now);
    struct health_post post = {.kind = HEALTH_POST_RETURNED, .is_urgent = true};
    struct health_line line = {health_check_id(HEALTH_OUTAGE), .audience = HEALTH_MANAGERS};
    if (notification_restored_at(store) > alive_at) {
        const struct health_finding *loss = health_find(health, HEALTH_RESTORE, "loss");
        line.says = HEALTH_FILL(report, MSG_HEALTH_RESTORED, until);
        for (enum lang lang = 0; loss != nullptr && lang < LANG_COUNT; lang++) {
            line.says.in[lang] =
                arena_printf(report->arena, "%s\n  %s", line.says.in[lang], loss->says.in[lang]);
        }
        line.remedy = health_say(MSG_HEALTH_RESTORED_DO);
    } else {
        line.says = HEALTH_FILL(report, MSG_HEALTH_OUTAGE, from, until);
        line.remedy = health_say(MSG_HEALTH_OUTAGE_DO);
        store_meta_int_set(store, HEALTH_META_OUTAGE_FROM, alive_at);
        store_meta_int_set(store, HEALTH_META_OUTAGE_UNTIL, report->now);
    }
    health_post_add(&post, report->arena, line);
    health_post_send(store, report->arena, &post, report->now);
}

void health_note_alive(struct store *store, instant now)
{
    store_meta_int_set(store, META_ALIVE_AT, now);
}

void health_report(struct store *store, const struct health *health, bool was_away)
{
    struct report report = {.store = store,
                            .arena = health->arena,
                            .now = health->now,
                            .began.kind = HEALTH_POST_BEGAN,
                            .ended.kind = HEALTH_POST_ENDED};
    instant alive_at = store_meta_int(store, META_ALIVE_AT, 0);
    if (was_away && alive_at != 0 && report.now - alive_at >= HEALTH_OUTAGE_MIN_S) {
        report.away_s = report.now - alive_at;
        report_return(&report, health, alive_at);
    }
    health_note_alive(store, report.now);
    report_troubles(&report, health);
    dismissal_forget_ended(store, health);
}
