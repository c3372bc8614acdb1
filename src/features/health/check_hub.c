/* The checks of the hub itself: its files, its process, its clock and its standbys. */
#include "base/crash.h"
#include "base/crash_file.h"
#include "base/file.h"
#include "core/fleet/trouble.h"
#include "core/i18n/msg/administration.h"
#include "core/i18n/msg/backups.h"
#include "core/i18n/msg/ctl.h"
#include "core/store/disk/damage.h"
#include "core/store/disk/location.h"
#include "core/store/disk/reserve.h"
#include "core/store/internal.h"
#include "core/store/journal/journal.h"
#include "core/store/ops/clock_doubt.h"
#include "core/store/ops/replica.h"
#include "features/health/checks.h"
#include "features/health/signs.h"
#include "lib/postgres/lease.h"

constexpr int CLOCK_SLACK_S = 5 * MINUTE_S;
constexpr int OUTAGE_SHOWN_S = DAY_S;
constexpr int STANDBY_PATIENCE_S = 10 * MINUTE_S;

/* ---- files ---- */

static const char *format_mib(struct health *health, int64_t bytes)
{
    return text_number(health->arena, bytes / (1 << 20));
}

static void check_reserve(struct health *health)
{
    struct reserve_state reserve = reserve_read(health->db);
    const char *held = format_mib(health, reserve.held);
    if (reserve.is_short) {
        health_add(health,
                   (struct health_finding){HEALTH_RESERVE, HEALTH_PROBLEM, "in_use",
                                           HEALTH_FILL(health, MSG_DOCTOR_RESERVE_IN_USE, held),
                                           .remedy = health_say(MSG_DOCTOR_DISK_DO)});
    } else if (reserve.held == 0) {
        health_add(health, (struct health_finding){HEALTH_RESERVE, HEALTH_WARNING, "none",
                                                   health_say(MSG_DOCTOR_RESERVE_NONE),
                                                   .remedy = health_say(MSG_DOCTOR_RESERVE_NONE_DO),
                                                   .is_advice = true});
    } else {
        health_add_good(health, HEALTH_RESERVE, HEALTH_FILL(health, MSG_DOCTOR_RESERVE_GOOD, held));
    }
}

static void check_disk(struct health *health, enum fault fault)
{
    int64_t free_bytes = location_is_postgres(health->db) ? -1 : file_disk_free(health->db);
    if (free_bytes < 0) {
        return;
    }
    const char *mib = format_mib(health, free_bytes);
    bool is_full = fault == FAULT_DISK_FULL;
    if (is_full || fault == FAULT_DISK_LOW) {
        health_add(health, (struct health_finding){
                               HEALTH_DISK, is_full ? HEALTH_PROBLEM : HEALTH_WARNING,
                               is_full ? "full" : "low",
                               is_full ? health_say(MSG_HEALTH_DISK_FULL)
                                       : HEALTH_FILL(health, MSG_DOCTOR_DISK_LOW, mib),
                               health_say(MSG_DOCTOR_DISK_DO), .audience = HEALTH_MANAGERS,
                               .stops_service = is_full, .kiosk_word = fault_name(fault)});
    } else {
        health_add_good(health, HEALTH_DISK, HEALTH_FILL(health, MSG_DOCTOR_DISK_GOOD, mib));
    }
    check_reserve(health);
}

static void check_crashes(struct health *health)
{
    char path[PATH_MAX];
    location_name_file(path, health->db, CRASH_ENDING);
    struct crashes crashes = crash_file_read_recent(health->arena, path, health->now);
    if (crashes.count == 0) {
        return;
    }
    bool is_kiosk = health->store != nullptr && !store_meta_is_absent(health->store, "kiosk");
    struct health_finding finding = {
        HEALTH_CRASH,
        HEALTH_WARNING,
        "recent",
        .remedy = HEALTH_FILL(health, MSG_CRASH_HUB_DO, path),
        .audience = HEALTH_TECHNICIANS,
        .is_for_all_staff = true,
        .what = HEALTH_FILL(health, is_kiosk ? MSG_CRASH_KIOSK : MSG_CRASH_HUB,
                            text_number(health->arena, crashes.count),
                            health_format_time(health->arena, crashes.at)),
        .reason = crashes.summary,
        .is_event = true};
    for (enum lang lang = 0; lang < LANG_COUNT; lang++) {
        finding.says.in[lang] = text_fmt(health->arena, lang, MSG_CRASH_HUB_WHY,
                                         finding.what.in[lang], crashes.summary);
    }
    health_add(health, finding);
}

void health_check_files(struct health *health)
{
    char reason[DAMAGE_REASON_SIZE];
    check_crashes(health);
    if (damage_read(health->db, reason)) {
        health_add(health,
                   (struct health_finding){HEALTH_DATABASE, HEALTH_PROBLEM, "damaged",
                                           HEALTH_FILL(health, MSG_DOCTOR_DATABASE_DAMAGED, reason),
                                           health_say(MSG_DOCTOR_DATABASE_DAMAGED_DO),
                                           .audience = HEALTH_MANAGERS, .stops_service = true,
                                           .what = health_say(MSG_HEALTH_BRIEF_DAMAGED),
                                           .reason = arena_strdup(health->arena, reason),
                                           .kiosk_word = fault_name(FAULT_DAMAGED)});
        return;
    }
    if (health->store != nullptr) {
        health_add_good(health, HEALTH_DATABASE, health_say(MSG_DOCTOR_DATABASE_GOOD));
    }
    check_disk(health, fault_find(health->db, nullptr));
}

/* ---- the process ---- */

static void add_stop(struct health *health, enum health_check check, const char *trouble,
                     enum msg says, enum msg remedy)
{
    health_add(health, (struct health_finding){check, HEALTH_PROBLEM, trouble, health_say(says),
                                               health_say(remedy), .audience = HEALTH_MANAGERS,
                                               .stops_service = true, .is_for_all_staff = true});
}

static void check_process(struct health *health, const struct hub_signs *signs, bool is_running)
{
    if (health->is_outside && !is_running) {
        add_stop(health, HEALTH_HUB, "stopped", MSG_HEALTH_STOPPED, MSG_HEALTH_STOPPED_DO);
    } else if (signs->is_set[SIGN_WRITES_STALL]) {
        add_stop(health, HEALTH_HUB, "stalled", MSG_HEALTH_STALLED, MSG_HEALTH_STALLED_DO);
    } else if (signs->is_set[SIGN_WRITES_FAIL]) {
        add_stop(health, HEALTH_HUB, "writes_fail", MSG_HEALTH_WRITES_FAIL, MSG_HEALTH_READ_LOG_DO);
    } else {
        health_add_good(health, HEALTH_HUB, health_say(MSG_HEALTH_RUNNING));
    }
    if (signs->is_set[SIGN_NO_JOURNAL]) {
        add_stop(health, HEALTH_JOURNAL, "unwritten", MSG_HEALTH_NO_JOURNAL,
                 MSG_HEALTH_READ_LOG_DO);
    } else if (signs->is_set[SIGN_RUNNING] && !location_is_postgres(health->db)) {
        health_add_good(health, HEALTH_JOURNAL, health_say(MSG_HEALTH_JOURNAL_GOOD));
    }
    if (signs->is_set[SIGN_HEARTBEAT_FAILS]) {
        health_add(health, (struct health_finding){HEALTH_HEARTBEAT, HEALTH_WARNING, "failing",
                                                   health_say(MSG_HEALTH_HEARTBEAT_FAILS),
                                                   health_say(MSG_HEALTH_HEARTBEAT_DO),
                                                   .audience = HEALTH_TECHNICIANS});
    } else if (signs->is_set[SIGN_HEARTBEAT_WORKS]) {
        health_add_good(health, HEALTH_HEARTBEAT, health_say(MSG_HEALTH_HEARTBEAT_GOOD));
    }
}

static void check_standby(struct health *health, enum health_check check, int64_t count)
{
    bool is_hub = check == HEALTH_STANDBY_HUB;
    if (count > 0) {
        health_add_good(health, check,
                        HEALTH_FILL(health,
                                    is_hub ? MSG_HEALTH_STANDBY_HUBS : MSG_HEALTH_STANDBY_SERVERS,
                                    text_number(health->arena, count)));
        return;
    }
    health_add(health,
               (struct health_finding){
                   check, HEALTH_WARNING, "none",
                   health_say(is_hub ? MSG_HEALTH_NO_STANDBY_HUB : MSG_HEALTH_NO_STANDBY_SERVER),
                   health_say(is_hub ? MSG_HEALTH_STANDBY_HUB_DO : MSG_HEALTH_STANDBY_SERVER_DO),
                   .audience = HEALTH_TECHNICIANS, .patience_s = STANDBY_PATIENCE_S,
                   .is_advice = true});
}

static void check_processes(struct health *health)
{
    struct hub_signs signs = hub_signs_read(health->db);
    if (location_is_postgres(health->db)) {
        struct lease_census census = lease_count(health->store->db);
        check_process(health, &signs, census.leaders > 0);
        check_standby(health, HEALTH_STANDBY_HUB, census.waiting);
        check_standby(health, HEALTH_STANDBY_SERVER, census.standby_servers);
    } else if (signs.is_known && store_meta_is_absent(health->store, "kiosk")) {
        check_process(health, &signs, signs.is_set[SIGN_RUNNING]);
    }
}

/* ---- the rest ---- */

static void check_outage(struct health *health)
{
    instant from = store_meta_int(health->store, HEALTH_META_OUTAGE_FROM, 0);
    instant until = store_meta_int(health->store, HEALTH_META_OUTAGE_UNTIL, 0);
    if (until > health->now - OUTAGE_SHOWN_S && until <= health->now) {
        health_add(health, (struct health_finding){
                               HEALTH_OUTAGE, HEALTH_WARNING, "ended",
                               HEALTH_FILL(health, MSG_HEALTH_OUTAGE,
                                           health_format_time(health->arena, from),
                                           health_format_time(health->arena, until)),
                               health_say(MSG_HEALTH_OUTAGE_DO), .is_for_all_staff = true});
    }
}

static void check_clock(struct health *health)
{
    instant believed = clock_doubt_find(health->store, health->now);
    if (believed != 0) {
        health_add(health, (struct health_finding){
                               HEALTH_CLOCK, HEALTH_PROBLEM, "doubted",
                               HEALTH_FILL(health, MSG_CLOCK_DOUBT_FINDING,
                                           health_format_time(health->arena, believed),
                                           health_format_time(health->arena, health->now)),
                               health_say(MSG_CLOCK_DOUBT_DO), .audience = HEALTH_MANAGERS});
        return;
    }
    if (health->now >= EARLIEST_CLOCK &&
        health->now + CLOCK_SLACK_S >= journal_last_at(health->store)) {
        health_add_good(health, HEALTH_CLOCK, health_say(MSG_HEALTH_CLOCK_GOOD));
        return;
    }
    const char *now = health_format_time(health->arena, health->now);
    health_add(health, (struct health_finding){HEALTH_CLOCK, HEALTH_PROBLEM, "behind",
                                               HEALTH_FILL(health, MSG_DOCTOR_CLOCK_BEHIND, now),
                                               health_say(MSG_DOCTOR_CLOCK_DO),
                                               .audience = HEALTH_TECHNICIANS});
}

static void check_staff_page(struct health *health)
{
    char problem[META_VALUE_MAX];
    if (store_meta_get(health->store, META_COUNTER_PROBLEM, problem, sizeof problem) &&
        problem[0] != '\0') {
        health_add(health, (struct health_finding){
                               HEALTH_STAFF_PAGE, HEALTH_PROBLEM, "off",
                               HEALTH_FILL(health, MSG_DOCTOR_PAGE_OFF, problem),
                               health_say(MSG_DOCTOR_PAGE_DO), .audience = HEALTH_MANAGERS,
                               .what = health_say(MSG_HEALTH_BRIEF_PAGE),
                               .reason = arena_strdup(health->arena, problem),
                               .kiosk_word = "counter_off"});
    }
}

static void check_content(struct health *health)
{
    if (db_int(health->store->db, 0,
               "SELECT 1 FROM setting WHERE key = 'revision' AND value <> '0'", "") == 0) {
        health_add(health, (struct health_finding){HEALTH_CONTENT, HEALTH_WARNING, "none",
                                                   health_say(MSG_HEALTH_NO_CONTENT),
                                                   .remedy = health_say(MSG_HEALTH_CONTENT_DO)});
    }
}

void health_check_hub(struct health *health)
{
    check_processes(health);
    check_outage(health);
    check_clock(health);
    check_staff_page(health);
    check_content(health);
}
