/* Reports a broken link of the alarm chain without being asked: to the managers once in the
 * afternoon, and to the staff on duty as soon as a kiosk falls silent at night. It posts to group
 * chats and sends text messages, and never calls. */
#include <inttypes.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/fleet/manage.h"
#include "core/i18n/msg/alarms.h"
#include "core/staff/member.h"
#include "core/store/internal.h"
#include "features/alarm_chain/drill.h"
#include "features/alarm_chain/links.h"
#include "features/alarm_chain/tell.h"
#include "features/escalation/on_duty.h"
#include "features/escalation/watch.h"

#define CHAIN_DUE "alarm_chain"
#define KEY_KIOSKS "kiosks"
#define KEY_LINKS "links"

enum {
    KIOSKS_EVERY_S = 5 * MINUTE_S,
    LINKS_EVERY_S = 15 * MINUTE_S,
    TELL_UNTIL_S = 21 * HOUR_S,
};

/* ---- the afternoon ---- */

static const char *say_broken(const struct chain_question *question,
                              const struct alarm_chain *chain)
{
    const char *text = chain->answer;
    for (int i = 0; i < CHAIN_LINKS; i++) {
        if (chain->links[i].state == CHAIN_BROKEN) {
            const char *name = alarm_chain_link_name((enum chain_link_kind)i);
            /* A sensor's finding is replaced by a general sentence, because it names a building,
             * which may be a resident's home. */
            text = arena_printf(question->arena, "%s\n• %s · %s", text,
                                text_word(question->lang, "chain_link", name),
                                i == CHAIN_SENSORS ? CHAIN_SAY(question, MSG_CHAIN_TELL_SENSORS)
                                                   : chain->links[i].finding);
        }
    }
    return arena_printf(question->arena, "%s\n%s", text, CHAIN_SAY(question, MSG_CHAIN_TELL_WHERE));
}

static void watch_links(const struct message_context *context)
{
    int32_t second = second_of_instant(context->now);
    /* The station's quiet hours are ignored in the first hour from CHAIN_TELL_FROM_S, because after
     * they end it would be too late to fix the alarm chain for tonight. */
    bool is_quiet = second >= CHAIN_TELL_FROM_S + HOUR_S &&
                    escalation_after_quiet(context->settings, context->now) > context->now;
    const char *key = arena_printf(context->arena, CHAIN_TOPIC "/%s/%" PRId64, context->station,
                                   (int64_t)day_of_instant(context->now));
    if (second < CHAIN_TELL_FROM_S || second >= TELL_UNTIL_S || is_quiet ||
        tell_is_posted(context, key)) {
        return;
    }
    struct chain_question question = {context->store,   context->arena,          context->catalogue,
                                      context->station, context->settings->lang, context->now};
    struct alarm_chain chain = alarm_chain_judge(&question);
    if (chain.broken > 0) {
        tell_post(context, key, MSG_CHAIN_TITLE, say_broken(&question, &chain));
    }
    if (chain.broken > 0 && !tell_is_posted(context, key)) {
        tell_text_managers(context, key, chain.broken);
    }
}

/* ---- the night ---- */

static void watch_kiosk(const struct message_context *context, const struct fleet_status *status)
{
    const struct escalation *settings = context->settings;
    /* `news_at` is about when the routine message about a silent kiosk goes out. No extra message
     * is sent here unless quiet hours delay that one until the morning. */
    instant news_at = status->last_contact + KIOSK_SILENT_S + KIOSKS_EVERY_S +
                      settings->bundle_minutes * (instant)MINUTE_S;
    instant morning = escalation_after_quiet(settings, news_at);
    if (!status->kiosk.is_active || context->now - status->last_contact < KIOSK_SILENT_S ||
        morning == news_at || morning <= context->now) {
        return;
    }
    struct arena *arena = context->arena;
    const char *key =
        arena_printf(arena, CHAIN_TOPIC "/%s/silent/%" PRId64, status->kiosk.id, morning);
    tell_post(context, key, MSG_CHAIN_TITLE,
              text_fmt(arena, settings->lang, MSG_CHAIN_TELL_SILENT,
                       kiosk_name(context->store, arena, settings->lang, status->kiosk.id),
                       text_clock(arena, status->last_contact)));
    /* The key allows one text message a night, however many kiosks a power cut silences. */
    tell_text_on_duty(
        context, arena_printf(arena, CHAIN_TOPIC "/%s/night/%" PRId64, context->station, morning));
}

/* Reports the station's kiosks that have stopped contacting the hub. It does so only once the
 * station has been open for KIOSK_SILENT_S, so that a kiosk that was off while the station was
 * closed has time to start. */
static void watch_kiosks(const struct message_context *context)
{
    struct kiosk_health *kiosks = nullptr;
    if (on_duty_find_door(context->catalogue, context->station, context->now) ==
            STATION_DOOR_OPEN &&
        on_duty_find_door(context->catalogue, context->station, context->now - KIOSK_SILENT_S) ==
            STATION_DOOR_OPEN) {
        size_t n =
            kiosk_list(context->store, context->station, context->now, context->arena, &kiosks);
        for (size_t i = 0; i < n; i++) {
            watch_kiosk(context, &kiosks[i].status);
        }
    }
}

/* ---- the feature ---- */

static instant find_next_look(instant now)
{
    instant afternoon = instant_of_day(day_of_instant(now), CHAIN_TELL_FROM_S);
    if (now < afternoon) {
        return afternoon;
    }
    return second_of_instant(now) < TELL_UNTIL_S ? now + LINKS_EVERY_S : afternoon + DAY_S;
}

static void run(struct store *store, const struct due_row *due, instant now)
{
    if (!watch_has_channels(store)) {
        db_run(store->db, "DELETE FROM due WHERE kind = ?1 AND key = ?2", "ss", due->kind,
               due->key);
        return;
    }
    bool is_kiosks = str_equal(due->key, KEY_KIOSKS);
    /* The check is put off if its timer is very late, because a hub that was down itself cannot
     * have heard from its kiosks yet. */
    if (now - due->at > (is_kiosks ? KIOSKS_EVERY_S : LINKS_EVERY_S)) {
        due_set(store, due->kind, due->key, now + KIOSKS_EVERY_S);
        return;
    }
    const struct catalogue *catalogue = store_catalogue_locked(store);
    SCOPED_ARENA arena = {};
    for (size_t i = 0; i < catalogue->stations_len; i++) {
        struct message_context context =
            message_begin(store, &arena, catalogue->stations[i].id, now);
        (is_kiosks ? watch_kiosks : watch_links)(&context);
        arena_reset(&arena);
    }
    due_set(store, due->kind, due->key, is_kiosks ? now + KIOSKS_EVERY_S : find_next_look(now));
}

static void note_channels(struct store *store, instant now)
{
    drill_wake_running(store);
    if (watch_has_channels(store) &&
        db_int(store->db, 0, "SELECT count(*) FROM due WHERE kind = ?1", "s", CHAIN_DUE) < 2) {
        due_set(store, CHAIN_DUE, KEY_KIOSKS, now + KIOSKS_EVERY_S);
        due_set(store, CHAIN_DUE, KEY_LINKS, find_next_look(now));
    }
}

static void note_outcome(struct store *store, const char *topic, [[maybe_unused]] const char *ref,
                         [[maybe_unused]] instant now)
{
    if (str_equal(topic, DRILL_TOPIC)) {
        drill_wake_running(store);
    }
}

static void hear(struct application *a)
{
    if (a->kind == OP_SOS || a->kind == OP_WHISTLE || a->kind == OP_ALARM_AHEAD ||
        a->verdict.is_danger) {
        drill_wake_running(a->store);
    }
}

static const struct due_kind due[] = {
    {CHAIN_DUE, run, due_run_by}, {DRILL_DUE, drill_run, due_run_by}, {0}};
const struct mechanism mechanism_alarm_chain = {.due = due,
                                                .heard = hear,
                                                .notified = note_outcome,
                                                .channels_changed = note_channels,
                                                .check_health = chain_check_health};
