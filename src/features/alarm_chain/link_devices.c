/* Checks the alarm chain's links "kiosks", "sensors" and "hub": whether a call for help would be
 * received at all. */
#include "base/str.h"
#include "core/fleet/name.h"
#include "core/i18n/msg/administration.h"
#include "core/i18n/msg/alarms.h"
#include "features/alarm_chain/links.h"
#include "features/escalation/content.h"
#include "features/escalation/on_duty.h"
#include "features/sensors/content.h"
#include "features/sensors/device.h"
#include "features/sensors/stray.h"

static struct health judge_health(const struct chain_question *question, unsigned parts)
{
    struct health health = {.store = question->store,
                            .arena = question->arena,
                            .now = question->now,
                            .station = question->station};
    health_judge(&health, parts);
    return health;
}

static enum chain_state judge_hub_finding(const struct health_finding *one)
{
    if (!one->stops_service) {
        return CHAIN_GOOD;
    }
    return one->check == HEALTH_DATABASE || one->check == HEALTH_HUB ? CHAIN_BROKEN : CHAIN_WEAK;
}

/* Checks the alarm chain's link "hub". A full disk or a missing journal makes the link only weak
 * and not broken, because alarms are still stored and sent. */
struct chain_link link_judge_hub(const struct chain_question *question)
{
    struct health health = judge_health(question, HEALTH_OF_HUB);
    struct chain_link link = {CHAIN_GOOD, CHAIN_SAY(question, MSG_HEALTH_CHAIN_GOOD),
                              "",         REMEDY_HUB,
                              "",         CHAIN_SAY(question, MSG_HEALTH_CHAIN_SEE)};
    for (size_t i = 0; i < health.n; i++) {
        const struct health_finding *one = &health.findings[i];
        enum chain_state state = judge_hub_finding(one);
        if (state > link.state) {
            link.state = state;
            link.finding = one->says.in[question->lang];
            link.detail = CHAIN_SAY(question, MSG_HEALTH_CALL_TECHNICIAN);
        }
    }
    return link;
}

static const struct health_finding *find_unseen(const struct health *health)
{
    const struct health_finding *failed = health_find(health, HEALTH_KIOSK, "screen_failed");
    return failed != nullptr ? failed : health_find(health, HEALTH_KIOSK, "screen_off");
}

/* Returns the link's state for a kiosk whose screen is not working. Such a kiosk is in contact, but
 * nobody can call for help at it. */
static struct chain_link judge_unseen(const struct chain_question *question,
                                      const struct health_finding *unseen)
{
    return (struct chain_link){.state = unseen->level == HEALTH_PROBLEM ? CHAIN_BROKEN : CHAIN_WEAK,
                               .finding = unseen->says.in[question->lang],
                               .detail = unseen->remedy.in[question->lang],
                               .remedy = REMEDY_KIOSK,
                               .ref = unseen->subject,
                               .action = CHAIN_SAY(question, MSG_CHAIN_DO_CHECK)};
}

struct chain_link link_judge_kiosks(const struct chain_question *question)
{
    enum station_door door =
        on_duty_find_door(question->catalogue, question->station, question->now);
    struct health health = judge_health(question, HEALTH_OF_STATIONS);
    const struct health_finding *silent = health_find(&health, HEALTH_KIOSK, "silent");
    const struct health_finding *unseen = find_unseen(&health);
    if (unseen != nullptr && (silent == nullptr || unseen->level > silent->level)) {
        return judge_unseen(question, unseen);
    }
    size_t active = 0, unheard = 0;
    const char *last = "";
    for (size_t i = 0; i < health.n; i++) {
        const struct health_finding *one = &health.findings[i];
        if (one->check == HEALTH_KIOSK) {
            active += !str_equal(one->subject, last);
            unheard += str_equal(one->trouble, "silent");
            last = one->subject;
        }
    }
    size_t heard = active - unheard;
    struct chain_link link = {
        .remedy = REMEDY_KIOSK, .ref = "", .action = CHAIN_SAY(question, MSG_CHAIN_SEE_KIOSKS)};
    if (silent == nullptr) {
        link.state = active > 0 ? CHAIN_GOOD : CHAIN_UNUSED;
        link.finding =
            active > 0 ? CHAIN_FILL(question, MSG_CHAIN_KIOSKS_GOOD, CHAIN_COUNT(question, heard))
                       : CHAIN_SAY(question, MSG_CHAIN_KIOSKS_NONE);
        enum msg watching =
            door != STATION_DOOR_UNKNOWN ? MSG_CHAIN_KIOSKS_WATCHED : MSG_CHAIN_KIOSKS_UNWATCHED;
        link.detail = active == 0 ? "" : CHAIN_SAY(question, watching);
        return link;
    }
    bool is_closed = silent->level != HEALTH_PROBLEM;
    link.state = is_closed ? CHAIN_WEAK : CHAIN_BROKEN;
    link.finding =
        CHAIN_FILL(question, MSG_CHAIN_KIOSKS_SILENT,
                   kiosk_name(question->store, question->arena, question->lang, silent->subject),
                   CHAIN_WHEN(question, silent->heard_at));
    link.detail = is_closed
                      ? CHAIN_SAY(question, MSG_CHAIN_KIOSKS_CLOSED)
                      : CHAIN_FILL(question, MSG_CHAIN_KIOSKS_SILENT_DETAIL,
                                   CHAIN_COUNT(question, heard), CHAIN_COUNT(question, active));
    link.ref = silent->subject;
    link.action = CHAIN_SAY(question, MSG_CHAIN_DO_CHECK);
    return link;
}

static enum chain_state judge_device(const struct chain_question *question,
                                     const struct sensor_device *device)
{
    const struct sensor_type *type = catalogue_find_sensor_type(question->catalogue, device->type);
    if (type != nullptr && sensor_device_is_silent(question->store, device, type, question->now)) {
        return CHAIN_BROKEN;
    }
    /* A sensor counts as unproven unless it has reported recently, because a dead sensor looks like
     * one that has nothing to report. Downtime of the hub excuses a silence, but does not show that
     * the sensor works. */
    instant proof_s = type != nullptr && type->silent_hours > 0
                          ? type->silent_hours * (instant)HOUR_S
                          : CHAIN_PROOF_S;
    bool is_unproven = device->heard_at < question->now - proof_s;
    return device->heard_at == 0 || is_unproven ? CHAIN_UNTRIED : CHAIN_GOOD;
}

struct chain_link link_judge_sensors(const struct chain_question *question)
{
    struct sensor_device *devices = nullptr;
    const struct sensor_device *worst = nullptr;
    size_t n = sensor_device_list(question->store, question->station, question->arena, &devices);
    size_t good = 0;
    struct chain_link link = {CHAIN_UNUSED, CHAIN_SAY(question, MSG_CHAIN_SENSORS_NONE),
                              "",           REMEDY_SENSOR,
                              "",           CHAIN_SAY(question, MSG_CHAIN_SEE_SENSORS)};
    struct sensor_stray *strays = nullptr;
    size_t loose = n > 0 ? 0
                         : sensor_stray_list(question->store, question->catalogue,
                                             question->station, question->arena, &strays);
    if (loose > 0) {
        link.state = CHAIN_WEAK;
        link.finding = CHAIN_FILL(question, MSG_SENSOR_STRAYS_N, CHAIN_COUNT(question, loose));
    }
    if (n > 0 && sensor_station_is_deaf(question->store, question->station)) {
        link.state = CHAIN_BROKEN;
        link.finding = CHAIN_SAY(question, MSG_CHAIN_SENSORS_DEAF);
        link.action = CHAIN_SAY(question, MSG_CHAIN_DO_CHECK);
        return link;
    }
    for (size_t i = 0; i < n; i++) {
        enum chain_state state = judge_device(question, &devices[i]);
        good += state == CHAIN_GOOD;
        worst = state > link.state ? &devices[i] : worst;
        link.state = state > link.state ? state : link.state;
    }
    if (link.state == CHAIN_GOOD) {
        link.finding = CHAIN_FILL(question, MSG_CHAIN_SENSORS_GOOD, CHAIN_COUNT(question, n));
    } else if (worst != nullptr) {
        link.finding = CHAIN_FILL(
            question,
            link.state == CHAIN_BROKEN ? MSG_CHAIN_SENSORS_SILENT : MSG_CHAIN_SENSORS_UNTRIED,
            sensor_device_place(question->catalogue, worst, question->lang, question->arena),
            sensor_device_type_name(question->catalogue, worst, question->lang));
        link.detail = CHAIN_FILL(question,
                                 link.state == CHAIN_BROKEN ? MSG_CHAIN_SENSORS_SILENT_DETAIL
                                                            : MSG_CHAIN_SENSORS_UNTRIED_DETAIL,
                                 CHAIN_COUNT(question, good), CHAIN_COUNT(question, n));
        link.ref = worst->id;
        link.action = CHAIN_SAY(question, MSG_CHAIN_DO_CHECK);
    }
    return link;
}
