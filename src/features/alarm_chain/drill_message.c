#include "features/alarm_chain/drill_message.h"

#include "base/scope.h"
#include "base/str.h"
#include "core/crypto/ticket.h"
#include "core/i18n/msg/alarms.h"
#include "core/store/internal.h"
#include "features/alarm_chain/pretend.h"
#include "features/alarm_chain/tell.h"
#include "features/emergency/content.h"
#include "features/escalation/follow_phones.h"
#include "features/escalation/ladder.h"

static const char *say_round(const struct message_context *context, const struct drill *drill)
{
    char url[META_VALUE_MAX];
    enum lang lang = context->settings->lang;
    bool has_link = store_setting_get(context->store, "public_url", url, sizeof url) &&
                    url[0] != '\0' && !str_equal(url, public_url_none);
    int64_t minutes = (context->now - drill->starts_at) / MINUTE_S;
    const char *news = drill->round == 0 ? text_get(lang, MSG_DRILL_POST)
                                         : text_fmt(context->arena, lang, MSG_DRILL_POST_WAITING,
                                                    text_number(context->arena, minutes));
    return tell_add_head(
        context, MSG_DRILL_MARK,
        arena_printf(context->arena, "%s\n%s", news,
                     text_get(lang, has_link ? MSG_DRILL_POST_LINK : MSG_DRILL_POST_PAGE)));
}

/* Queues one message of a drill, and marks it as a drill's. Every message that the escalation sends
 * for a drill passes through here. */
static int add(const struct message_context *context, const struct notification *message)
{
    const struct drill *drill = context->outlet->ctx;
    struct notification marked = *message;
    marked.priority = NOTIFICATION_DRILL;
    if (marked.way == MESSAGING_POST) {
        marked.audience = NOTIFICATION_ROBOTS;
        marked.type = DRILL_TOPIC;
        marked.text = say_round(context, drill);
        marked.data_json = "{}";
        marked.link_alarm = drill->id;
    }
    return notification_add(context->store, &marked, context->now);
}

instant drill_send_round(struct store *store, struct drill *drill, instant now)
{
    SCOPED_ARENA arena = {};
    struct message_context context = message_begin(store, &arena, drill->station, now);
    struct incident incident = pretend_incident(drill->id, drill->station, drill->starts_at);
    struct message_round round = {.round = drill->round,
                                  .began_at = drill->starts_at,
                                  .has_neighbours = drill->has_neighbours};
    context.outlet = &(struct message_outlet){.add = add, .ctx = drill};
    instant wait_s = ladder_play_round(&context, &incident, &round);
    drill->has_neighbours = round.has_neighbours;
    return wait_s;
}

/* Posts the drill's end to the station's own group chats, and to those of the neighbouring stations
 * that were asked. */
static void post_end(const struct message_context *context, const struct drill *drill,
                     const char *key)
{
    enum lang lang = context->settings->lang;
    enum msg tag = MSG_DRILL_LINK_OVER, advice = MSG_DRILL_NOTHING_TO_DO;
    if (drill->state == DRILL_PASSED) {
        tag = MSG_DRILL_LINK_PASSED;
    } else if (drill->state == DRILL_UNANSWERED || drill->state == DRILL_UNSENT) {
        tag = MSG_DRILL_TAG_FAILED;
        advice = MSG_DRILL_SEE_CHAIN;
    } else if (drill->state == DRILL_GAVE_WAY) {
        advice = MSG_DRILL_SEE_ALARM;
    }
    struct notification post = {
        .key = key,
        .station = drill->station,
        .topic = DRILL_TOPIC "_end",
        .ref = drill->id,
        .type = DRILL_TOPIC ".end",
        .priority = NOTIFICATION_ROUTINE,
        .audience = NOTIFICATION_ROBOTS,
        .text = tell_add_head(
            context, tag,
            arena_printf(context->arena, "%s\n%s",
                         drill_say_outcome(context->store, drill, lang, context->arena),
                         text_get(lang, advice))),
        .expires_at = context->now + HOUR_S};
    notification_add(context->store, &post, context->now);
    const struct emergency *emergency =
        catalogue_find_emergency(context->catalogue, drill->station);
    for (size_t i = 0;
         drill->has_neighbours && emergency != nullptr && i < emergency->neighbours_len; i++) {
        post.station = emergency->neighbours[i];
        notification_add(context->store, &post, context->now);
    }
}

void drill_send_end(struct store *store, const struct drill *drill, instant now)
{
    SCOPED_ARENA arena = {};
    struct message_context context = message_begin(store, &arena, drill->station, now);
    struct incident incident = pretend_incident(drill->id, drill->station, drill->starts_at);
    const char *key = arena_printf(&arena, DRILL_TOPIC "/%s/end", drill->id);
    notification_withdraw(store, DRILL_TOPIC, drill->id);
    post_end(&context, drill, key);
    /* The all-clear is not sent after a drill that gave way to a real alarm or was interrupted,
     * because "You need not come" must not reach a person who is being called to a real alarm. */
    if (drill->state != DRILL_GAVE_WAY && drill->state != DRILL_INTERRUPTED) {
        incident.state = drill->state == DRILL_PASSED ? INCIDENT_TAKEN : INCIDENT_CLOSED;
        incident.staff = drill->taken_by;
        follow_phones_give_all_clear(&context, &incident, key);
    }
}
