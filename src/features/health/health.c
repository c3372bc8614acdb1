#include "features/health/health.h"

#include <assert.h>
#include <string.h>

#include "base/str.h"
#include "core/domain/calendar.h"
#include "core/fleet/offsite.h"
#include "core/fleet/safekeeping.h"
#include "core/fleet/trouble.h"
#include "core/i18n/msg/administration.h"
#include "core/store/internal.h"
#include "core/store/ops/clock_doubt.h"
#include "core/store/records/gauges.h"
#include "features/backup_copies/places.h"
#include "features/health/checks.h"
#include "lib/db/rehearsal.h"

const char *health_check_id(enum health_check check)
{
#define ID_OF(name, id) id,
    static const char *const ids[] = {HEALTH_CHECK_LIST(ID_OF)};
    return ids[check];
}

const char *health_level_name(enum health_level level)
{
    static const char *const names[] = {"good", "warning", "problem"};
    return names[level];
}

/* ---- words ---- */

struct health_words health_say(enum msg msg)
{
    return (struct health_words){
        {[LANG_ZH] = text_get(LANG_ZH, msg), [LANG_EN] = text_get(LANG_EN, msg)}};
}

struct health_words health_say_help(const char *word)
{
    return (struct health_words){
        {[LANG_ZH] = trouble_help(LANG_ZH, word), [LANG_EN] = trouble_help(LANG_EN, word)}};
}

const char *health_format_time(struct arena *arena, instant at)
{
    struct date date = date_of_day(day_of_instant(at));
    int32_t second = second_of_instant(at);
    return arena_printf(arena, "%04d-%02d-%02d %02d:%02d", date.year, date.month, date.day,
                        second / HOUR_S, second % HOUR_S / MINUTE_S);
}

/* ---- the list ---- */

static void fill_blank(const char **text)
{
    *text = *text != nullptr ? *text : "";
}

static void make_room(struct health *health)
{
    if (health->n == health->room) {
        health->room = 2 * health->room + HEALTH_CHECKS;
        struct health_finding *more = arena_array(health->arena, health->room, sizeof *more);
        for (size_t i = 0; i < health->n; i++) {
            more[i] = health->findings[i];
        }
        health->findings = more;
    }
}

static bool is_listed(const struct health_finding *finding)
{
#define ROW_OF(name, word) {HEALTH_##name, word},
    static const struct {
        enum health_check check;
        const char *trouble;
    } rows[] = {HEALTH_TROUBLE_LIST(ROW_OF)};
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        if (rows[i].check == finding->check && str_equal(rows[i].trouble, finding->trouble)) {
            return true;
        }
    }
    return false;
}

void health_add(struct health *health, struct health_finding finding)
{
    fill_blank(&finding.trouble);
    assert(finding.trouble[0] == '\0' || finding.check == HEALTH_KIOSK || is_listed(&finding));
    fill_blank(&finding.subject);
    fill_blank(&finding.station);
    for (int lang = 0; lang < LANG_COUNT; lang++) {
        fill_blank(&finding.remedy.in[lang]);
    }
    make_room(health);
    size_t at = health->n;
    while (at > 0 && health->findings[at - 1].check > finding.check) {
        at--;
    }
    struct health_finding *place = health->findings + at;
    if (at > 0 && place[-1].check == finding.check &&
        str_equal(place[-1].subject, finding.subject) &&
        (place[-1].level == HEALTH_GOOD) != (finding.level == HEALTH_GOOD)) {
        place[-1] = finding.level != HEALTH_GOOD ? finding : place[-1];
        return;
    }
    memmove(place + 1, place, (health->n - at) * sizeof *place);
    *place = finding;
    health->n++;
}

void health_add_good(struct health *health, enum health_check check, struct health_words says)
{
    health_add(health, (struct health_finding){check, HEALTH_GOOD, .says = says});
}

const struct health_finding *health_find(const struct health *health, enum health_check check,
                                         const char *trouble)
{
    for (size_t i = 0; i < health->n; i++) {
        const struct health_finding *one = &health->findings[i];
        if (one->check == check && one->level != HEALTH_GOOD &&
            (trouble == nullptr || str_equal(one->trouble, trouble))) {
            return one;
        }
    }
    return nullptr;
}

size_t health_count(const struct health *health, enum health_level level)
{
    size_t n = 0;
    for (size_t i = 0; i < health->n; i++) {
        n += health->findings[i].level == level;
    }
    return n;
}

/* ---- judging ---- */

/* Prefetches the rows of the table meta that the hub's health checks then read one by one. */
static void rehearse_meta(struct store *store)
{
    static const char *const keys[] = {HEALTH_META_OUTAGE_FROM,
                                       HEALTH_META_OUTAGE_UNTIL,
                                       META_COUNTER_PROBLEM,
                                       META_RESTORE_LOSS,
                                       META_BACKED_UP_AT,
                                       META_KEYLESS_AT,
                                       META_OFFSITE,
                                       META_JOURNAL_COPY,
                                       META_BACKUP_COPY,
                                       META_CODE_TYPED,
                                       META_CLOCK_PROVED,
                                       META_BACKUP_PLACES,
                                       META_BACKUP_NO_ROOM,
                                       "kiosk"};
    for (struct rehearsal r = db_rehearse(store->db, sizeof keys / sizeof keys[0]);
         rehearsal_next(&r);) {
        (void)store_meta_int(store, keys[r.i], 0);
    }
}

void health_judge(struct health *health, unsigned parts)
{
    health->parts |= parts;
    struct store *store = health->store;
    health->db = health->db != nullptr ? health->db : store_path(store);
    fill_blank(&health->station);
    if ((parts & HEALTH_OF_HUB) != 0) {
        health_check_files(health);
    }
    if (store == nullptr) {
        return;
    }
    int64_t errors = db_errors(store->db);
    if ((parts & HEALTH_OF_HUB) != 0) {
        rehearse_meta(store);
        health_check_hub(health);
        health_check_backups(health);
    }
    if ((parts & HEALTH_OF_CHANNELS) != 0) {
        health_check_channels(health);
    }
    if ((parts & HEALTH_OF_STATIONS) != 0) {
        health_check_stations(health);
    }
    for (size_t m = 0; (parts & HEALTH_OF_FEATURES) != 0 && store->mechanisms[m] != nullptr; m++) {
        if (store->mechanisms[m]->check_health != nullptr) {
            store->mechanisms[m]->check_health(health);
        }
    }
    /* A check whose query failed finds no fault. That must not look like good health, so report the
     * database error itself. */
    if (db_errors(store->db) != errors &&
        health_find(health, HEALTH_DATABASE, nullptr) == nullptr) {
        health_add(health, (struct health_finding){HEALTH_DATABASE, HEALTH_PROBLEM, "unreadable",
                                                   health_say(MSG_HEALTH_UNREADABLE),
                                                   health_say(MSG_HEALTH_UNREADABLE_DO),
                                                   .audience = HEALTH_TECHNICIANS});
    }
}

const char *const *health_list_kiosk_words(struct store *store, struct arena *arena, instant now)
{
    struct health health = {.store = store, .arena = arena, .now = now};
    health_judge(&health, HEALTH_OF_HUB);
    /* A stand-alone kiosk is its own hub, and shows its faults on its own screens. */
    bool is_alone = !store_meta_is_absent(store, "kiosk");
    const char **words = arena_array(arena, health.n + 1, sizeof *words);
    size_t n = 0;
    for (size_t i = 0; i < health.n; i++) {
        const struct health_finding *one = &health.findings[i];
        if (one->kiosk_word != nullptr && !(is_alone && one->check <= HEALTH_DISK)) {
            words[n++] = one->kiosk_word;
        }
    }
    words[n] = nullptr;
    return words;
}
