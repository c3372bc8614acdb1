#include "features/escalation/follow_phones.h"

#include <inttypes.h>

#include "base/str.h"
#include "core/staff/member.h"
#include "core/store/internal.h"
#include "features/emergency/alarm.h"
#include "features/escalation/follow_message.h"
#include "features/escalation/on_duty.h"
#include "features/escalation/recipients.h"

constexpr int ALL_CLEAR_EXPIRES_S = 2 * HOUR_S;
constexpr int WOKEN_MAX = 128;

void follow_phones_ask(const struct message_context *context, const struct incident *incident,
                       const char *key)
{
    struct on_duty duties[ON_DUTY_MAX];
    const char *taker = incident->alarm->taken_by;
    size_t n = on_duty_list(context->catalogue, context->station, context->now, duties);
    struct notification call = {
        .key = arena_printf(context->arena, "%s/call", key),
        .station = context->station,
        .topic = incident->topic,
        .ref = incident->ref,
        .priority = NOTIFICATION_URGENT,
        .way = MESSAGING_CALL,
        .member = taker,
        .recipient = taker,
        .template_name = "staff_alarm_call",
        .variables_json = follow_message_question_variables(context, incident),
        .expires_at = context->now + context->settings->head_minutes * (instant)MINUTE_S};
    bool is_added = notification_add(context->store, &call, context->now) != 0;
    for (size_t i = 0; !is_added && i < n; i++) {
        if (duties[i].kind == ON_DUTY_ROTA && str_equal(duties[i].member, taker)) {
            call.member = nullptr;
            call.public_phone = duties[i].phone;
            call.recipient = duties[i].duty->id;
            is_added = notification_add(context->store, &call, context->now) != 0;
        }
    }
}

void follow_phones_remind(const struct message_context *context, const struct incident *incident)
{
    struct member *staff = nullptr;
    size_t n = recipients_list_staff(context->store, context->station, context->arena, &staff);
    instant at = escalation_after_quiet(context->settings, context->now);
    for (size_t i = 0; i < n; i++) {
        struct notification text = {.key = arena_printf(context->arena, "open/%s/%" PRId64 "/%s",
                                                        context->station,
                                                        (int64_t)day_of_instant(at), staff[i].id),
                                    .station = context->station,
                                    .topic = incident->topic,
                                    .ref = incident->ref,
                                    .priority = NOTIFICATION_ROUTINE,
                                    .way = MESSAGING_TEXT,
                                    .member = staff[i].id,
                                    .recipient = staff[i].id,
                                    .template_name = "staff_news",
                                    .variables_json = message_news_variables(context, 1),
                                    .not_before = at};
        if (staff[i].role == MEMBER_HEAD) {
            notification_add(context->store, &text, context->now);
        }
    }
}

/* ---- the all-clear ---- */

static const char *topic_of_all_clear(const struct message_context *context,
                                      const struct incident *incident)
{
    return arena_printf(context->arena, "%s_clear", incident->topic);
}

struct woken {
    const char *station, *member, *phone, *recipient;
};

/* Lists the people who may have got a call or a text about the incident since their last
 * all-clear. */
static size_t list_woken(const struct message_context *context, const struct incident *incident,
                         struct woken out[WOKEN_MAX])
{
    struct arena *arena = context->arena;
    struct query *query = db_query(
        context->store->db,
        "SELECT DISTINCT n.station, n.member, n.public_phone, n.recipient FROM notification n"
        " WHERE n.topic = ?1 AND n.ref = ?2 AND n.way <> 'post' AND n.priority <> ?5"
        " AND (n.state IN('sent', 'unknown', 'sending') OR n.code = '" NOTIFICATION_UNANSWERED "')"
        " AND n.created_at > ?4 AND NOT EXISTS"
        " (SELECT 1 FROM notification c WHERE c.topic = ?3 AND c.ref = ?2 AND c.id > n.id"
        "  AND c.member = n.member AND c.public_phone = n.public_phone "
        "  AND (c.state <> 'withdrawn' OR c.code = '" NOTIFICATION_SAME_PHONE "'))"
        " ORDER BY 1, 2, 3, 4",
        "sssii", incident->topic, incident->ref, topic_of_all_clear(context, incident),
        context->now - NOTIFICATION_STALE_S, (int64_t)NOTIFICATION_ROUTINE);
    size_t n = 0;
    while (n < WOKEN_MAX && query_next(query)) {
        out[n++] = (struct woken){
            arena_strdup(arena, query_text(query, 0)), arena_strdup(arena, query_text(query, 1)),
            arena_strdup(arena, query_text(query, 2)), arena_strdup(arena, query_text(query, 3))};
    }
    query_end(query);
    return n;
}

/* Returns whether the phone that was alerted is this staff member's own, or the one in their duty
 * rota entry. */
static bool is_phone_of(const struct message_context *context, const struct woken *one,
                        const char *member)
{
    if (one->member[0] != '\0') {
        return str_equal(one->member, member);
    }
    for (size_t i = 0; member[0] != '\0' && i < context->catalogue->duties_len; i++) {
        const struct duty *duty = &context->catalogue->duties[i];
        if (str_equal(duty->id, one->recipient) && str_equal(duty->member, member)) {
            return true;
        }
    }
    return false;
}

void follow_phones_give_all_clear(const struct message_context *context,
                                  const struct incident *incident, const char *key)
{
    struct woken woken[WOKEN_MAX + 1];
    size_t n = list_woken(context, incident, woken);
    const struct alarm *alarm = incident->alarm;
    /* The member who took or closed the incident knows already, and gets no all-clear. */
    bool is_taken = incident->state == INCIDENT_TAKEN;
    const char *knows = "";
    if (alarm != nullptr) {
        knows = is_taken ? alarm->taken_by : alarm->closed_by;
    } else if (is_taken) {
        knows = incident->staff;
    }
    if (alarm != nullptr && alarm->taken_at != 0 && alarm->arrived_at == 0) {
        woken[n++] = (struct woken){context->station, alarm->taken_by, "", alarm->taken_by};
    }
    for (const struct woken *one = woken; one < woken + n; one++) {
        bool is_member = one->member[0] != '\0';
        struct notification text = {
            .key = arena_printf(context->arena, "%s/%s", key, is_member ? one->member : one->phone),
            .station = one->station,
            .topic = topic_of_all_clear(context, incident),
            .ref = incident->ref,
            .priority = NOTIFICATION_URGENT,
            .way = MESSAGING_TEXT,
            .member = is_member ? one->member : nullptr,
            .public_phone = is_member ? nullptr : one->phone,
            .recipient = one->recipient,
            .template_name = "staff_alarm_over",
            .variables_json = follow_message_over_variables(context, incident),
            .expires_at = context->now + ALL_CLEAR_EXPIRES_S};
        if (!is_phone_of(context, one, knows) && (is_member || on_duty_is_mobile(one->phone))) {
            notification_add(context->store, &text, context->now);
        }
    }
}

void follow_phones_withdraw_all_clear(const struct message_context *context,
                                      const struct incident *incident)
{
    notification_withdraw(context->store, topic_of_all_clear(context, incident), incident->ref);
}
