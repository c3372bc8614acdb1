/* The checks of channels, alarms and kiosks. */
#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/fleet/address_change.h"
#include "core/fleet/level.h"
#include "core/fleet/trouble.h"
#include "core/i18n/msg/administration.h"
#include "core/i18n/msg/alarms.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/ctl.h"
#include "core/i18n/msg/devices.h"
#include "core/i18n/msg/use.h"
#include "core/store/internal.h"
#include "features/escalation/content.h"
#include "features/escalation/on_duty.h"
#include "features/health/checks.h"
#include "features/kiosk_use/totals.h"
#include "features/notifications/advice.h"
#include "features/notifications/channel.h"
#include "lib/db/rehearsal.h"

constexpr int UNTAKEN_S = 5 * MINUTE_S;

/* ---- channels ---- */

enum health_level health_judge_sending(instant sent_at, instant failing_since, instant now)
{
    if (failing_since != 0) {
        return HEALTH_PROBLEM;
    }
    return sent_at < now - HEALTH_PROOF_DAYS * (instant)DAY_S ? HEALTH_WARNING : HEALTH_GOOD;
}

static void say_unconfirmed(struct health *health, const struct channel *channel,
                            struct health_finding *finding)
{
    enum messaging_way way = channel->calls.cannot_ask ? MESSAGING_CALL : MESSAGING_TEXT;
    finding->level = HEALTH_WARNING;
    finding->trouble = "unconfirmed";
    finding->is_advice = true;
    for (enum lang lang = 0; lang < LANG_COUNT; lang++) {
        struct advice advice = advice_for_queries(lang, channel->kind, way, health->arena);
        finding->says.in[lang] =
            text_fmt(health->arena, lang, MSG_CALL_TOLD_OF_CHANNEL, channel->id, advice.problem);
        finding->remedy.in[lang] = advice.remedy;
    }
}

static void check_channel(struct health *health, const struct channel *channel, bool is_technicians)
{
    const char *id = channel->id;
    struct health_finding finding = {
        HEALTH_CHANNEL, health_judge_sending(channel->sent_at, channel->failing_since, health->now),
        .subject = id, .station = is_technicians ? "" : channel->station};
    if (finding.level == HEALTH_PROBLEM) {
        finding.trouble = "failing";
        finding.audience = HEALTH_TECHNICIANS;
        for (enum lang lang = 0; lang < LANG_COUNT; lang++) {
            struct advice advice = advice_for(lang, channel->last_failure.code);
            finding.says.in[lang] =
                text_fmt(health->arena, lang, MSG_DOCTOR_CHANNEL_FAILING, id, advice.problem);
            finding.remedy.in[lang] = advice.remedy;
        }
    } else if (finding.level == HEALTH_WARNING) {
        finding.trouble = "untried";
        finding.is_advice = true;
        finding.says = HEALTH_FILL(
            health, channel->sent_at == 0 ? MSG_DOCTOR_CHANNEL_UNTRIED : MSG_HEALTH_CHANNEL_IDLE,
            id);
        const char *arguments = messaging_kind_is_provider(channel->kind)
                                    ? arena_printf(health->arena, "%s --phone NUMBER", id)
                                    : id;
        finding.remedy = HEALTH_FILL(health, MSG_DOCTOR_CHANNEL_UNTRIED_DO, arguments);
    } else if (channel->calls.cannot_ask || channel->texts.cannot_ask) {
        say_unconfirmed(health, channel, &finding);
    } else {
        finding.says = HEALTH_FILL(health, MSG_DOCTOR_CHANNEL_GOOD, id);
    }
    if (finding.station[0] == '\0' || catalogue_is_for(health->station, finding.station)) {
        health_add(health, finding);
    }
}

void health_check_channels(struct health *health)
{
    struct channel *channels = nullptr;
    size_t n = channel_list(health->store, nullptr, health->arena, &channels), of_technicians = 0;
    size_t of_parties = 0;
    for (size_t i = 0; i < n; i++) {
        bool is_technicians = str_equal(channels[i].station, HEALTH_TECHNICIAN_STATION);
        of_technicians += is_technicians;
        of_parties += channels[i].party[0] != '\0';
        check_channel(health, &channels[i], is_technicians);
    }
    if (n == of_technicians + of_parties) {
        health_add(health, (struct health_finding){HEALTH_CHANNEL, HEALTH_WARNING, "none",
                                                   health_say(MSG_DOCTOR_CHANNEL_NONE),
                                                   .remedy = health_say(MSG_DOCTOR_CHANNEL_NONE_DO),
                                                   .lacks_channels = true});
    }
    if (of_technicians == 0) {
        health_add(health, (struct health_finding){HEALTH_TECHNICIAN, HEALTH_WARNING, "none",
                                                   health_say(MSG_HEALTH_NO_TECHNICIAN),
                                                   .remedy = health_say(MSG_HEALTH_TECHNICIAN_DO),
                                                   .is_advice = true});
    }
}

/* ---- alarms ---- */

static const char *name_station(const struct health *health, const char *id, enum lang lang)
{
    const struct catalogue *catalogue = store_catalogue(health->store);
    const struct station *station =
        catalogue != nullptr ? catalogue_find_station(catalogue, id) : nullptr;
    return station != nullptr ? text_in(station->name, lang) : id;
}

/* Reports each station with an alarm that nobody has taken for UNTAKEN_S. The finding sends no
 * message, because the alarm's escalation is already calling people. */
static void check_alarms(struct health *health)
{
    /* Load the catalogue now, so that it is not loaded while the query runs. */
    (void)store_catalogue(health->store);
    struct query *query = db_query(health->store->db,
                                   "SELECT station, min(raised_at) FROM alarm WHERE closed_at = 0"
                                   " AND taken_at = 0 AND raised_at <= ?1 AND ?2 IN('', station)"
                                   " GROUP BY station ORDER BY station",
                                   "is", health->now - UNTAKEN_S, health->station);
    while (query_next(query)) {
        const char *station = arena_strdup(health->arena, query_text(query, 0));
        const char *since = health_format_time(health->arena, query_int(query, 1));
        struct health_finding finding = {
            HEALTH_ALARM,       HEALTH_PROBLEM,
            "untaken",          .remedy = health_say(MSG_HEALTH_ALARM_DO),
            .subject = station, .station = station};
        for (enum lang lang = 0; lang < LANG_COUNT; lang++) {
            finding.says.in[lang] = text_fmt(health->arena, lang, MSG_HEALTH_ALARM,
                                             name_station(health, station, lang), since);
        }
        health_add(health, finding);
    }
}

/* ---- kiosks ---- */

struct kiosk_check {
    struct health *health;
    const struct fleet_status *status;
};

static void add_kiosk(const struct kiosk_check *check, struct health_finding finding)
{
    struct health *health = check->health;
    const struct kiosk_row *kiosk = &check->status->kiosk;
    char given[KIOSK_NAME_SIZE];
    kiosk_name_read(health->store, kiosk->id, given);
    if (db_is_rehearsing(store_db(health->store))) {
        return;
    }
    finding.check = HEALTH_KIOSK;
    finding.subject = arena_strdup(health->arena, kiosk->id);
    finding.station = arena_strdup(health->arena, kiosk->station);
    finding.heard_at = check->status->last_contact;
    for (enum lang lang = 0; lang < LANG_COUNT; lang++) {
        const char *who =
            kiosk_name_at(health->arena, lang, name_station(health, kiosk->station, lang),
                          kiosk_name_say(health->arena, lang, kiosk->id, given));
        finding.says.in[lang] =
            text_fmt(health->arena, lang, MSG_TROUBLE_LINE, who, finding.what.in[lang]);
    }
    health_add(health, finding);
}

static bool is_closed(const struct health *health, const char *station)
{
    const struct catalogue *catalogue = store_catalogue(health->store);
    return on_duty_find_door(catalogue, station, health->now) == STATION_DOOR_SHUT;
}

static enum health_audience choose_audience(const char *trouble)
{
    if (str_equal(trouble, TROUBLE_OUTDATED)) {
        return HEALTH_MANAGERS;
    }
    if (str_equal(trouble, "silent") || str_equal(trouble, "crashed")) {
        return HEALTH_TECHNICIANS;
    }
    return HEALTH_NOBODY;
}

/* Adds a finding for one trouble of a kiosk. It is a problem if the kiosk cannot serve visitors,
 * and otherwise a warning. */
static void add_trouble(void *ctx, const char *word, const char *tickets)
{
    const struct kiosk_check *check = ctx;
    struct health *health = check->health;
    struct trouble trouble = {.heard_at = check->status->last_contact};
    (void)str_copy(trouble.word, sizeof trouble.word, word);
    (void)str_copy(trouble.tickets, sizeof trouble.tickets, tickets);
    bool is_silent = str_equal(word, "silent"), has_crashed = str_equal(word, "crashed");
    bool may_be_switched_off = is_silent || str_equal(word, "screen_off");
    bool is_problem = may_be_switched_off
                          ? !is_closed(health, check->status->kiosk.station)
                          : str_equal(word, "disk_full") || str_equal(word, "disk_error") ||
                                str_equal(word, "screen_failed");
    struct health_finding finding = {.level = is_problem ? HEALTH_PROBLEM : HEALTH_WARNING,
                                     .trouble = arena_strdup(health->arena, word),
                                     .remedy = health_say_help(word),
                                     .audience = choose_audience(word),
                                     .is_event = has_crashed};
    for (enum lang lang = 0; is_silent && lang < LANG_COUNT; lang++) {
        const char *advice =
            address_change_advise(health->store, trouble.heard_at, lang, health->arena);
        finding.remedy.in[lang] = advice != nullptr ? advice : finding.remedy.in[lang];
    }
    if (is_silent && health_find(health, HEALTH_HUB, "stopped") != nullptr) {
        finding.remedy = health_say(MSG_HEALTH_STOPPED_DO);
    }
    for (enum lang lang = 0; lang < LANG_COUNT; lang++) {
        finding.what.in[lang] = trouble_what(health->arena, lang, &trouble, health->now);
    }
    add_kiosk(check, finding);
}

static void check_use(const struct kiosk_check *check)
{
    struct health *health = check->health;
    struct use_last last = use_find_last(health->store, check->status->kiosk.id);
    if (last.unused_days > 0) {
        const char *days = text_number(health->arena, last.unused_days);
        add_kiosk(check, (struct health_finding){.level = HEALTH_WARNING,
                                                 .trouble = "unused",
                                                 .what = HEALTH_FILL(health, MSG_USE_UNUSED, days),
                                                 .remedy = health_say(MSG_USE_UNUSED_DO),
                                                 .is_advice = true,
                                                 .variant = text_number(health->arena, last.day)});
    }
}

static void check_kiosk(void *ctx, const struct fleet_status *status)
{
    struct kiosk_check check = {ctx, status};
    struct health *health = check.health;
    if (!status->kiosk.is_active) {
        return;
    }
    size_t before = health->n;
    bool is_asked_for = catalogue_is_for(health->station, status->kiosk.station);
    const struct catalogue *catalogue = store_catalogue(health->store);
    if ((is_asked_for || health->has_strays) &&
        (catalogue == nullptr ||
         catalogue_find_station(catalogue, status->kiosk.station) == nullptr)) {
        add_kiosk(&check, (struct health_finding){.level = HEALTH_PROBLEM,
                                                  .trouble = "no_station",
                                                  .what = health_say(MSG_HEALTH_KIOSK_NO_STATION),
                                                  .remedy = health_say(MSG_HEALTH_NO_STATION_DO)});
    }
    if (!is_asked_for) {
        return;
    }
    struct vitals vitals;
    const char *words[TROUBLES_OF_ONE_MAX];
    bool has_vitals = vitals_read(health->store, status->kiosk.id, &vitals);
    size_t n = troubles_of(status, has_vitals ? &vitals : nullptr, health->now, words);
    for (size_t i = 0; i < n; i++) {
        add_trouble(&check, words[i], "");
    }
    repair_each_trouble(health->store, status->kiosk.id, health->now, add_trouble, &check);
    if (level_is_outdated(health->store, status->kiosk.id)) {
        add_trouble(&check, TROUBLE_OUTDATED, "");
    }
    if (has_vitals && vitals.is_paused) {
        add_kiosk(&check, (struct health_finding){.level = HEALTH_WARNING,
                                                  .trouble = "paused",
                                                  .what = health_say(MSG_HEALTH_KIOSK_PAUSED),
                                                  .remedy = health_say(MSG_HEALTH_PAUSED_DO)});
    }
    /* Missing security updates are reported here, and not among the kiosk faults that station staff
     * see, because staff can do nothing about them. */
    if (has_vitals && vitals.lacks_security_updates) {
        add_kiosk(&check, (struct health_finding){.level = HEALTH_WARNING,
                                                  .trouble = "no_security_updates",
                                                  .what = health_say(MSG_TROUBLE_UNPATCHED),
                                                  .remedy = health_say(MSG_TROUBLE_UNPATCHED_DO),
                                                  .audience = HEALTH_TECHNICIANS,
                                                  .is_event = true});
    }
    if (health->n == before) {
        check_use(&check);
    }
    if (health->n == before) {
        add_kiosk(&check, (struct health_finding){.what = health_say(MSG_WEB_KIOSKS_WELL)});
    }
}

void health_check_stations(struct health *health)
{
    check_alarms(health);
    fleet_each_rehearsed(health->store, check_kiosk, health);
}
