#include "features/escalation/ladder.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/domain/request_sql.h"
#include "core/store/internal.h"
#include "features/emergency/alarm.h"
#include "features/emergency/content.h"
#include "features/emergency/cry.h"
#include "features/escalation/care_alert.h"
#include "features/escalation/follow_message.h"
#include "features/escalation/follow_phones.h"
#include "features/escalation/ladder_row.h"
#include "features/escalation/reach.h"
#include "features/escalation/reach_update.h"
#include "features/escalation/recipients.h"
#include "features/notifications/notification.h"

enum {
    AT_ONCE = 2, /* a timer time that runs before all others, except the timer for new content */
    ROUND_MANAGER = 1,
    ROUND_NEIGHBOURS = LADDER_FIRST_ROUNDS - 1,
    ROUND_HOURLY = 8,       /* from this round on, the wait is an hour */
    LADDER_LASTS_S = DAY_S, /* After this long, a daily reminder replaces the rounds of calls. */
    FIRST_REMINDER_S = 2 * HOUR_S,
    /* Kiosks get this long to tell a restored hub what has been taken or closed since its
     * backup. */
    RESTORE_GRACE_S = 20,
};

#define META_RESTORE_SEEN "ladder_restore_seen"
#define META_GRACE_UNTIL "ladder_grace_until"

/* ---- sending ---- */

static const char *const *list_neighbours(const struct message_context *context, size_t *n)
{
    const struct emergency *emergency =
        catalogue_find_emergency(context->catalogue, context->station);
    *n = emergency != nullptr ? emergency->neighbours_len : 0;
    return emergency != nullptr ? emergency->neighbours : nullptr;
}

/* Queues a post about the incident for group chats and webhooks. A channel that serves several of
 * the alerted stations gets it only once, because the notification's key is the same. */
static void post(const struct message_context *context, const struct ladder *ladder,
                 struct message message, struct notification notification)
{
    size_t n = 0;
    const char *const *neighbours = list_neighbours(context, &n);
    notification.way = MESSAGING_POST;
    notification.type = message.type;
    notification.text = message.text;
    notification.data_json = message.data_json;
    notification.station = context->station;
    message_add(context, &notification);
    for (size_t i = 0; ladder->at.has_neighbours && i < n; i++) {
        notification.station = neighbours[i];
        message_add(context, &notification);
    }
}

static void post_round(const struct recipients *to, const struct ladder *ladder)
{
    const struct incident *incident = to->incident;
    /* A confidential request gets no link, because the link would reveal its ticket number. */
    bool has_link = !incident->is_confidential && (str_equal(incident->topic, REACH_ALARM) ||
                                                   str_equal(incident->topic, REACH_REQUEST));
    struct message round = message_of_round(to->context, incident, &ladder->at);
    post(to->context, ladder, follow_message_add_reason(to->context, incident, round),
         (struct notification){.key = to->key,
                               .topic = incident->topic,
                               .ref = incident->ref,
                               .priority = incident_priority(incident),
                               .link_alarm = has_link ? incident->ref : nullptr,
                               .expires_at = to->context->now + HOUR_S});
}

static void call_stewards(const struct recipients *to)
{
    const char **stewards = nullptr;
    size_t n = care_alert_list_stewards(to->context->store, to->context->station,
                                        to->context->arena, &stewards);
    for (size_t i = 0; i < n; i++) {
        recipients_call_member(to, to->context->station, stewards[i]);
    }
    n = care_alert_list_callers(to->context->store, to->context->station, to->context->now,
                                to->context->arena, &stewards);
    for (size_t i = 0; i < n; i++) {
        recipients_call_member(to, to->context->station, stewards[i]);
    }
}

/* Sends the messages of the current escalation round. Sending a round again adds only the messages
 * that a new channel, phone number or duty shift makes possible. */
static void send_round(const struct message_context *context, const struct incident *incident,
                       struct ladder *ladder)
{
    const char *station = context->station;
    int64_t round = ladder->at.round;
    size_t n = 0;
    const char *const *neighbours = list_neighbours(context, &n);
    struct recipients to = {
        .context = context,
        .incident = incident,
        .key = arena_printf(context->arena, "%s/%s/%" PRId64 "/%" PRId64 ".", incident->topic,
                            incident->ref, ladder->at.began_at, round),
        .variables_json = message_alarm_variables(context, incident, ladder->at.began_at)};
    ladder->at.has_neighbours = n > 0 && (ladder->at.has_neighbours || round >= ROUND_NEIGHBOURS);
    if (!message_is_rehearsed(context)) {
        notification_supersede(context->store, incident->topic, incident->ref, to.key);
    }
    post_round(&to, ladder);
    if (ladder->step == STEP_RESTING) {
        return;
    }
    recipients_call_member(&to, station, incident->owner);
    if (str_equal(incident->topic, INCIDENT_CARE)) {
        call_stewards(&to);
    }
    recipients_call_station(&to, round >= ROUND_MANAGER || incident->needs_manager,
                            round >= ROUND_NEIGHBOURS);
    if (n > 0 && !ladder->at.has_neighbours &&
        (!recipients_are_reached(&to, true) || recipients_are_unrung(&to))) {
        ladder->at.has_neighbours = true;
        post_round(&to, ladder);
    }
    for (size_t i = 0; ladder->at.has_neighbours && i < n; i++) {
        if (!recipients_call_on_duty(&to, neighbours[i], false) || round > ROUND_NEIGHBOURS ||
            recipients_are_unrung(&to)) {
            recipients_call_managers(&to, neighbours[i], false);
        }
    }
}

/* Returns whether the incident ended before the hub was restored from a backup. The replaced
 * database has then probably announced the end already. */
static bool is_old_end(struct store *store, const struct incident *incident,
                       const struct ladder *ladder)
{
    const struct alarm *alarm = incident->alarm;
    instant restored_at = notification_restored_at(store);
    return ladder->written_at <= restored_at &&
           (alarm == nullptr ||
            (alarm->taken_at <= restored_at && alarm->arrived_at <= restored_at &&
             alarm->closed_at <= restored_at));
}

static const char *topic_of_end(const struct message_context *context,
                                const struct incident *incident)
{
    return arena_printf(context->arena, "%s_end", incident->topic);
}

/* Announces that the incident was taken or closed. The message has a topic of its own, so that it
 * is not cancelled with the pending alerts and does not count as having reached anybody. */
static void send_end(const struct message_context *context, const struct incident *incident,
                     const struct ladder *ladder)
{
    const struct alarm *taken = incident->state == INCIDENT_TAKEN ? incident->alarm : nullptr;
    bool is_old = is_old_end(context->store, incident, ladder);
    const char *start = arena_printf(context->arena, "%s/%s/%" PRId64 "/end.%d.", incident->topic,
                                     incident->ref, ladder->at.began_at, (int)incident->state);
    const char *unconfirmed_by = incident->state == INCIDENT_UNCONFIRMED ? incident->staff : "";
    const char *key = taken != nullptr
                          ? arena_printf(context->arena, "%s%" PRId64, start, taken->taken_at)
                          : arena_printf(context->arena, "%s%s", start, unconfirmed_by);
    struct notification end = {.key = key,
                               .topic = topic_of_end(context, incident),
                               .ref = incident->ref,
                               .priority = NOTIFICATION_ROUTINE,
                               .audience =
                                   incident->has_alarm ? NOTIFICATION_WEBHOOKS : NOTIFICATION_ALL,
                               .happened_at = is_old ? ladder->written_at : context->now};
    struct message message = message_of_end(context, incident, &ladder->at);
    if (taken != nullptr && taken->arrived_at != 0) {
        struct message arrival = follow_message_of_arrival(context, incident);
        arrival.type = ladder->step == STEP_ASKED ? arrival.type : message.type;
        message = arrival;
        end.key = arena_printf(context->arena, "%s.there", key);
    }
    post(context, ladder, message, end);
    /* Send no all-clear if the incident was taken only through a link, without signing in. That is
     * too uncertain for staff to go back to sleep on. */
    if (incident->state != INCIDENT_UNCONFIRMED && !is_old && !incident->has_alarm) {
        follow_phones_give_all_clear(context, incident, key);
    }
}

/* Posts a follow-up message that is not a round of calls, and returns its key. The message is
 * withdrawn when the incident's state changes. */
static const char *post_follow_up(const struct message_context *context,
                                  const struct incident *incident, struct ladder *ladder,
                                  struct message message)
{
    const char *key = arena_printf(context->arena, "%s/%s/%s.%" PRId64, incident->topic,
                                   incident->ref, message.type, ladder->next_at);
    ladder->at.began_at = ladder->at.began_at != 0 ? ladder->at.began_at : context->now;
    post(context, ladder, message,
         (struct notification){.key = key,
                               .topic = incident->topic,
                               .ref = incident->ref,
                               .priority = ladder->step == STEP_REMINDING ? NOTIFICATION_ROUTINE
                                                                          : NOTIFICATION_URGENT});
    return key;
}

/* ---- deciding ---- */

instant ladder_wait_after(const struct escalation *settings, int64_t round)
{
    if (round < ROUND_MANAGER) {
        return (instant)MINUTE_S * settings->head_minutes;
    }
    if (round < ROUND_NEIGHBOURS) {
        return (instant)MINUTE_S * settings->neighbours_minutes;
    }
    if (round < ROUND_HOURLY) {
        return (instant)MINUTE_S * settings->repeat_minutes;
    }
    return (instant)MINUTE_S * ESCALATION_MINUTES_MAX;
}

instant ladder_play_round(const struct message_context *context, const struct incident *incident,
                          struct message_round *round)
{
    struct ladder ladder = {.state = INCIDENT_WAITING, .at = *round};
    send_round(context, incident, &ladder);
    *round = ladder.at;
    return ladder_wait_after(context->settings, round->round);
}

/* Returns the end of the grace period in which kiosks update a restored hub. It begins when the hub
 * first looks at an incident from before the restore. */
static instant find_grace_end(struct store *store, instant restored_at, instant now)
{
    if (store_meta_int(store, META_RESTORE_SEEN, 0) != restored_at) {
        store_meta_int_set(store, META_RESTORE_SEEN, restored_at);
        store_meta_int_set(store, META_GRACE_UNTIL, now + RESTORE_GRACE_S);
    }
    instant until = store_meta_int(store, META_GRACE_UNTIL, 0);
    return until <= now + RESTORE_GRACE_S ? until : 0;
}

/* Returns the end of the grace period after a restore if the incident must wait for it, and
 * otherwise 0. */
static instant wait_for_kiosks(const struct message_context *context,
                               const struct incident *incident)
{
    instant restored_at = notification_restored_at(context->store);
    instant until = restored_at != 0 && incident->moved_at <= restored_at
                        ? find_grace_end(context->store, restored_at, context->now)
                        : 0;
    return until > context->now ? until : 0;
}

static bool is_set_back(const struct message_context *context, const struct ladder *ladder)
{
    return context->now < ladder->written_at - MINUTE_S;
}

/* Returns the start time for a new escalation. The time is part of every message's key, so it must
 * differ from that of the previous escalation. */
static instant find_beginning(const struct message_context *context, const struct ladder *ladder)
{
    instant last = ladder->at.began_at;
    return last >= context->now && last < context->now + MINUTE_S ? last + 1 : context->now;
}

static void begin(const struct message_context *context, const struct incident *incident,
                  struct ladder *ladder)
{
    bool is_resumed = ladder->state == INCIDENT_UNCONFIRMED;
    bool was_tried = incident->doors > 0 || incident->is_dropped ||
                     (incident->alarm != nullptr && incident->alarm->dropped_at != 0);
    ladder->state = INCIDENT_WAITING;
    ladder->step = STEP_USUAL;
    ladder->at = (struct message_round){
        .round = is_resumed || was_tried ? ROUND_MANAGER : 0,
        .began_at = find_beginning(context, ladder),
        .has_lapsed = is_resumed,
        /* Neighbouring stations that were alerted and got no all-clear stay included, so that they
         * get the next one. */
        .has_neighbours = (is_resumed || ladder->next_at != 0) && ladder->at.has_neighbours};
    ladder->next_at = context->now + ladder_wait_after(context->settings, ladder->at.round);
    /* If staff are at every unanswered door, the next round waits, because they need their phones
     * to reach the families. */
    if (incident->doors > 0 && incident->doors == incident->untaken &&
        incident->due_at > ladder->next_at && incident->due_at < context->now + HOUR_S) {
        ladder->step = STEP_ASKED;
        ladder->next_at = incident->due_at;
    }
    /* Cancels any unsent "somebody is on the way", which would arrive after the new round and seem
     * to call it off. */
    follow_phones_withdraw_all_clear(context, incident);
    notification_supersede(context->store, topic_of_end(context, incident), incident->ref,
                           arena_printf(context->arena, "%s/%s/%" PRId64 "/", incident->topic,
                                        incident->ref, ladder->at.began_at));
}

/* Repeats the alerts after a visitor has pressed the help button again. The escalation keeps its
 * round and the time of its next one, so that repeated presses cannot keep the manager or the
 * neighbouring stations from being alerted. */
static void begin_again(const struct message_context *context, struct ladder *ladder)
{
    bool is_at_top = ladder->at.round >= ROUND_NEIGHBOURS;
    ladder->step = STEP_USUAL;
    ladder->at.began_at = find_beginning(context, ladder);
    if (is_at_top) {
        ladder->at.round = ROUND_NEIGHBOURS;
    } else if (context->now >= ladder->next_at) {
        ladder->at.round++;
    }
    instant next_at = context->now + ladder_wait_after(context->settings, ladder->at.round);
    if (is_at_top || context->now >= ladder->next_at || next_at < ladder->next_at) {
        ladder->next_at = next_at;
    }
}

static void begin_reminding(const struct message_context *context, struct ladder *ladder)
{
    ladder->step = STEP_REMINDING;
    ladder->next_at = escalation_after_quiet(context->settings, context->now + FIRST_REMINDER_S);
}

static void remind(const struct message_context *context, const struct incident *incident,
                   struct ladder *ladder)
{
    bool is_due = context->now >= ladder->next_at;
    if (is_due) {
        post_follow_up(context, incident, ladder, follow_message_of_reminder(context, incident));
        follow_phones_remind(context, incident);
    }
    if (is_due || is_set_back(context, ladder)) {
        ladder->next_at = escalation_after_quiet(context->settings, context->now + DAY_S);
    }
}

/* Returns whether the escalation has run for its full day. Correcting a clock that was wrong after
 * a power cut can make a day pass at once. An escalation that has had few rounds and reached nobody
 * therefore goes on, unless it comes from a restored backup. */
static bool has_run_out(const struct message_context *context, const struct incident *incident,
                        const struct ladder *ladder)
{
    struct reach reach;
    reach_find(context->store, incident->topic, incident->ref, &reach);
    return context->now >= ladder->at.began_at + LADDER_LASTS_S &&
           (ladder->at.round >= ROUND_HOURLY || reach.state == REACH_SENT ||
            reach.state == REACH_POSTED || reach.state == REACH_NOBODY ||
            ladder->written_at <= notification_restored_at(context->store));
}

/* Advances the escalation of an incident that nobody has taken. Returns when to check it again, or
 * 0. */
static instant climb(const struct message_context *context, const struct incident *incident,
                     struct ladder *ladder)
{
    instant now = context->now, restored_at = notification_restored_at(context->store);
    bool is_new = ladder->state != INCIDENT_WAITING;
    if (is_new && incident->moved_at != 0 && incident->moved_at <= restored_at - LADDER_LASTS_S) {
        /* The incident was over a day old when the hub was restored from a backup, so alert nobody.
         * If it is an alarm, ladder_adopt still picks it up. */
        return 0;
    }
    instant grace_end = wait_for_kiosks(context, incident);
    if (grace_end != 0) {
        return grace_end;
    }
    instant morning = incident->can_wait ? escalation_after_quiet(context->settings, now) : now;
    if (is_new) {
        begin(context, incident, ladder);
    } else if (ladder->step == STEP_REPEATING) {
        begin_again(context, ladder);
    } else if (ladder->step != STEP_REMINDING && has_run_out(context, incident, ladder)) {
        ladder->step = STEP_REMINDING;
        ladder->next_at = now;
    } else if (ladder->step == STEP_RESTING || (morning > now && ladder->step != STEP_REMINDING)) {
        /* The round that the quiet hours interrupted is completed in the morning. */
        ladder->step = STEP_USUAL;
        ladder->next_at = now + ladder_wait_after(context->settings, ladder->at.round);
    } else if (ladder->step == STEP_REMINDING
                   ? is_set_back(context, ladder) && now < ladder->at.began_at + LADDER_LASTS_S
                   : is_set_back(context, ladder) || now >= ladder->next_at) {
        ladder->step = STEP_USUAL;
        ladder->at.round++;
        ladder->next_at = now + ladder_wait_after(context->settings, ladder->at.round);
    }
    if (morning > now && ladder->step != STEP_REMINDING) {
        ladder->step = STEP_RESTING;
        ladder->next_at = morning;
    }
    (ladder->step == STEP_REMINDING ? remind : send_round)(context, incident, ladder);
    ladder_write(context->store, incident, ladder, now);
    return ladder->next_at;
}

static void stop(const struct message_context *context, const struct incident *incident,
                 struct ladder *ladder)
{
    /* The group chat is not told how a request goes on after it was taken. */
    bool is_news = ladder->state == INCIDENT_WAITING || str_equal(incident->topic, REACH_ALARM) ||
                   str_equal(incident->topic, INCIDENT_CARE);
    notification_withdraw(context->store, incident->topic, incident->ref);
    if (is_news && ladder->at.began_at != 0) {
        send_end(context, incident, ladder);
    }
    ladder->state = incident->state;
    ladder->step = STEP_USUAL;
    ladder->next_at = 0;
}

/* Tells staff that a colleague has newly taken the alarm, or has confirmed arriving after being
 * asked, and schedules the escalation's next step. */
static void note_taking(const struct message_context *context, const struct incident *incident,
                        struct ladder *ladder)
{
    const struct alarm *alarm = incident->alarm;
    instant arrive_by = alarm_arrive_by(alarm);
    bool is_new = ladder->state != INCIDENT_TAKEN || ladder->taken_at != alarm->taken_at;
    /* An earlier release has already announced that the alarm was taken, without recording when. */
    bool is_told = ladder->state == INCIDENT_TAKEN && ladder->taken_at == 0;
    if ((is_new && !is_told) || (ladder->step == STEP_ASKED && alarm->arrived_at != 0)) {
        stop(context, incident, ladder);
    }
    /* The care entry that counted as the member's arrival has been undone. */
    bool is_undone = ladder->step == STEP_REMINDING && alarm->arrived_at == 0 &&
                     str_equal(alarm->kind, INCIDENT_CARE) &&
                     context->now < arrive_by + LADDER_LASTS_S;
    ladder->step = is_undone ? STEP_USUAL : ladder->step;
    if (is_new || is_undone) {
        /* The time at which the alarm was taken lies in the future if the clock has been set back
         * since. */
        instant ahead_s = alarm->taken_at > context->now ? alarm->taken_at - context->now : 0;
        ladder->taken_at = alarm->taken_at;
        ladder->next_at = arrive_by - ahead_s;
    }
    if (ladder->step != STEP_REMINDING &&
        (alarm->arrived_at != 0 || context->now >= arrive_by + LADDER_LASTS_S)) {
        begin_reminding(context, ladder);
    }
}

/* Advances the escalation of an alarm that a signed-in staff member has taken. Returns when to
 * check it again. */
static instant follow(const struct message_context *context, const struct incident *incident,
                      struct ladder *ladder)
{
    instant now = context->now;
    note_taking(context, incident, ladder);
    instant grace_end = wait_for_kiosks(context, incident);
    if (grace_end != 0) {
        /* Store the escalation with the time of the restore from backup, because the replaced
         * database may already have announced this state. */
        ladder_write(context->store, incident, ladder, notification_restored_at(context->store));
        return grace_end;
    }
    bool is_due = now >= ladder->next_at || is_set_back(context, ladder);
    if (ladder->step == STEP_REMINDING) {
        remind(context, incident, ladder);
    } else if (alarm_is_taker_gone(context->store, incident->alarm) ||
               (is_due && ladder->step == STEP_ASKED)) {
        struct alarm after;
        alarm_drop_taking(context->store, incident->alarm, now);
        bool is_ringing = alarm_find(context->store, incident->ref, &after) && after.taken_at == 0;
        ladder->next_at = is_ringing ? now : now + MINUTE_S;
    } else if (is_due) {
        struct message question = follow_message_of_question(context, incident);
        follow_phones_ask(context, incident, post_follow_up(context, incident, ladder, question));
        ladder->step = STEP_ASKED;
        ladder->next_at = now + ladder_wait_after(context->settings, 0);
    }
    ladder_write(context->store, incident, ladder, now);
    return ladder->next_at;
}

/* Suspends a request's own escalation while the alarm that it raised alerts staff; the alarm's end
 * resumes it. Other systems are still told when the request stops waiting, unless its owner has
 * taken the alarm, which the alarm's escalation announces. */
static void stand_by(const struct message_context *context, const struct incident *incident,
                     struct ladder *ladder)
{
    notification_withdraw(context->store, incident->topic, incident->ref);
    if (ladder->state == incident->state) {
        return;
    }
    bool is_told = incident->state == INCIDENT_TAKEN && incident->is_owner_going;
    if (ladder->state == INCIDENT_WAITING && !is_told) {
        struct ladder wait = *ladder;
        /* Each period of waiting needs its own message key, which includes `began_at`. */
        wait.at.began_at = ladder->written_at;
        send_end(context, incident, &wait);
    }
    *ladder = (struct ladder){.state = incident->state, .at = ladder->at};
    ladder_write(context->store, incident, ladder, context->now);
}

/* Returns whether this cry-for-help alarm is covered by an escalation that is already running,
 * since a station has one for all such alarms. An alarm that the staff member on duty can take is
 * not covered by one that they may lack the right to end. */
static bool joins_open_call(struct store *store, const struct incident *incident,
                            const struct ladder *ladder, struct arena *arena)
{
    if (!cry_is(incident->alarm) || ladder->state == INCIDENT_WAITING) {
        return false;
    }
    bool joins = false;
    struct query *row =
        db_query(store->db,
                 "SELECT a.id FROM alarm a JOIN ladder l ON l.topic = ?1 AND l.ref = a.id"
                 " WHERE a.closed_at = 0 AND a.kind = ?2 AND a.station = ?3 AND l.state = ?4",
                 "sssi", REACH_ALARM, CRY_KIND, incident->station, (int64_t)INCIDENT_WAITING);
    while (query_next(row)) {
        struct incident open;
        const char *id = arena_strdup(arena, query_text(row, 0));
        joins = joins || incident->needs_manager ||
                (incident_read(store, REACH_ALARM, id, arena, &open) && !open.needs_manager);
    }
    return joins;
}

/* Schedules a check of the station's open cry-for-help alarms. Those that shared the escalation of
 * another such alarm need their own when it ends. */
static void wake_joined(struct store *store, const char *station)
{
    struct query *row = db_query(
        store->db,
        "SELECT id FROM alarm WHERE closed_at = 0 AND kind = ?1 AND station = ?2 ORDER BY id", "ss",
        CRY_KIND, station);
    while (query_next(row)) {
        ladder_wake(store, REACH_ALARM, query_text(row, 0));
    }
}

static instant look(struct store *store, const char *topic, const char *ref, struct arena *arena,
                    instant now)
{
    struct incident incident;
    struct ladder ladder;
    if (str_equal(topic, INCIDENT_CARE) && care_alert_verify(store, ref, now)) {
        ladder_renew(store, topic, ref);
    }
    /* A request has had no escalation of its own if only its alarm has alerted staff (see
     * stand_by). */
    bool is_known = ladder_read(store, topic, ref, &ladder) &&
                    (ladder.at.began_at != 0 || !str_equal(topic, REACH_REQUEST));
    if (!incident_read(store, topic, ref, arena, &incident) || (!is_known && !incident.is_urgent)) {
        return 0;
    }
    struct message_context context = message_begin(store, arena, incident.station, now);
    if (incident.has_alarm) {
        stand_by(&context, &incident, &ladder);
        return 0;
    }
    instant next_at = 0;
    if (incident.state == INCIDENT_WAITING && str_equal(topic, REACH_REQUEST) &&
        !incident.is_job_back &&
        care_alert_covers_report(store, ref, is_known && now >= ladder.next_at, now)) {
        /* Staff already handle this building rep's report through the resident's care case, so
         * cancel its alerts. A change of the case resumes this escalation. */
        notification_withdraw(store, topic, ref);
    } else if (incident.state == INCIDENT_WAITING &&
               joins_open_call(store, &incident, &ladder, arena)) {
        next_at = now + ladder_wait_after(context.settings, 0);
    } else if (incident.state == INCIDENT_WAITING) {
        next_at = climb(&context, &incident, &ladder);
    } else if (incident.state == INCIDENT_UNCONFIRMED && ladder.at.has_lapsed &&
               ladder.state == INCIDENT_WAITING) {
        /* Anybody may hold the link in a notification, so taking the alarm through it pauses the
         * escalation only once. */
        send_end(&context, &incident, &ladder);
        next_at = climb(&context, &incident, &ladder);
    } else if (incident.state == INCIDENT_TAKEN && incident.alarm != nullptr &&
               !cry_is(incident.alarm)) {
        next_at = follow(&context, &incident, &ladder);
    } else if (is_known && (ladder.state != incident.state || ladder.next_at != 0)) {
        stop(&context, &incident, &ladder);
        ladder_write(store, &incident, &ladder, now);
        if (cry_is(incident.alarm)) {
            wake_joined(store, incident.station);
        }
    }
    reach_update(store, topic, ref, now);
    return next_at;
}

void ladder_run(struct store *store, const struct due_row *due, instant now)
{
    SCOPED_ARENA arena = {};
    char *topic = arena_strdup(&arena, due->key), *ref = strchr(topic, '/');
    instant next_at = 0;
    if (ref != nullptr) {
        *ref++ = '\0';
        next_at = look(store, topic, ref, &arena, now);
    }
    if (next_at != 0) {
        due_set(store, due->kind, due->key, next_at);
    } else {
        db_run(store->db, "DELETE FROM due WHERE kind = ?1 AND key = ?2", "ss", due->kind,
               due->key);
    }
}

/* ---- waking ---- */

void ladder_wake(struct store *store, const char *topic, const char *ref)
{
    char key[CONTENT_ID_SIZE];
    snprintf(key, sizeof key, "%s/%s", topic, ref);
    due_set(store, LADDER_DUE, key, AT_ONCE);
}

void ladder_wake_known(struct store *store, const char *topic, const char *ref)
{
    struct ladder ladder;
    if (ladder_read(store, topic, ref, &ladder)) {
        ladder_wake(store, topic, ref);
    }
}

void ladder_renew(struct store *store, const char *topic, const char *ref)
{
    db_run(store->db,
           "UPDATE ladder SET state = ?3 WHERE topic = ?1 AND ref = ?2"
           " AND (round > ?4 OR next_at = 0 OR step <> ?5)",
           "ssiii", topic, ref, (int64_t)INCIDENT_CLOSED, (int64_t)ROUND_NEIGHBOURS,
           (int64_t)STEP_USUAL);
    ladder_wake(store, topic, ref);
}

void ladder_restart(struct store *store, const char *topic, const char *ref)
{
    db_run(store->db, "UPDATE ladder SET state = ?3 WHERE topic = ?1 AND ref = ?2", "ssi", topic,
           ref, (int64_t)INCIDENT_CLOSED);
    ladder_wake(store, topic, ref);
}

void ladder_repeat(struct store *store, const char *alarm)
{
    db_run(store->db, "UPDATE ladder SET step = ?3 WHERE topic = ?1 AND ref = ?2 AND state = ?4",
           "ssii", REACH_ALARM, alarm, (int64_t)STEP_REPEATING, (int64_t)INCIDENT_WAITING);
    ladder_wake(store, REACH_ALARM, alarm);
}

void ladder_note_outcome(struct store *store, const char *topic, const char *ref)
{
    struct ladder ladder;
    if (ladder_read(store, topic, ref, &ladder) && ladder.next_at != 0 &&
        ladder.at.round <= ROUND_NEIGHBOURS) {
        ladder_wake(store, topic, ref);
    }
}

static void wake_each(struct store *store, struct query *query)
{
    while (query_next(query)) {
        ladder_wake(store, query_text(query, 0), query_text(query, 1));
    }
}

void ladder_wake_all(struct store *store, instant now)
{
    instant since = now - LADDER_LASTS_S;
    wake_each(
        store,
        db_query(store->db,
                 "SELECT topic, ref FROM ladder WHERE next_at > 0 ORDER BY next_at, topic, ref",
                 ""));
    wake_each(store,
              db_query(store->db, "SELECT ?1, id FROM alarm WHERE closed_at = 0 AND raised_at > ?2",
                       "si", REACH_ALARM, since));
    wake_each(store, db_query(store->db,
                              "SELECT ?1, ticket FROM request r WHERE " REQUEST_IS_OPEN
                              " AND due_at > ?2 AND due_at <= filed_at + ?3 AND filed_at > ?2"
                              " AND " REQUEST_IS_UNTAKEN,
                              "sii", REACH_REQUEST, since,
                              (int64_t)ESCALATION_URGENT_MINUTES_MAX * MINUTE_S));
}

void ladder_wake_taken(struct store *store)
{
    wake_each(store, db_query(store->db,
                              "SELECT topic, ref FROM ladder WHERE next_at > 0 AND state = ?1"
                              " ORDER BY next_at, topic, ref",
                              "i", (int64_t)INCIDENT_TAKEN));
}

/* Gives an open alarm an escalation if it has none. Nobody is called to an alarm that has been
 * waiting for a day. */
static void adopt_alarm(struct store *store, const char *id, struct arena *arena, instant now)
{
    struct incident incident;
    struct ladder ladder;
    if (incident_read(store, REACH_ALARM, id, arena, &incident) &&
        incident.state == INCIDENT_WAITING && incident.moved_at <= now - LADDER_LASTS_S) {
        struct message_context context = message_begin(store, arena, incident.station, now);
        ladder_read(store, REACH_ALARM, id, &ladder);
        ladder.state = INCIDENT_WAITING;
        begin_reminding(&context, &ladder);
        ladder_write(store, &incident, &ladder, now);
    }
    ladder_wake(store, REACH_ALARM, id);
}

void ladder_adopt(struct store *store, instant now)
{
    SCOPED_ARENA arena = {};
    SCOPED_BUF ids = {};
    struct query *query = db_query(
        store->db,
        "SELECT a.id FROM alarm a WHERE a.closed_at = 0 AND a.raised_at <> 0 AND NOT EXISTS"
        " (SELECT 1 FROM due d WHERE d.kind = ?1 AND d.key = 'alarm/' || a.id)"
        " ORDER BY a.id",
        "s", LADDER_DUE);
    while (query_next(query)) {
        buf_puts(&ids, query_text(query, 0));
        buf_putc(&ids, '\0');
    }
    for (size_t at = 0; at < ids.len; at += strlen(ids.data + at) + 1) {
        adopt_alarm(store, ids.data + at, &arena, now);
        arena_reset(&arena);
    }
    wake_each(store,
              db_query(store->db,
                       "SELECT l.topic, l.ref FROM ladder l WHERE l.topic = ?1 AND l.next_at = 0"
                       " AND EXISTS (SELECT 1 FROM care_alert c WHERE c.station = l.ref)"
                       " ORDER BY l.ref",
                       "s", INCIDENT_CARE));
}
