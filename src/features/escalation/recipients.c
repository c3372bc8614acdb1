#include "features/escalation/recipients.h"

#include "base/str.h"
#include "core/domain/phone.h"
#include "core/staff/member.h"
#include "features/escalation/on_duty.h"
#include "features/notifications/notification.h"

/* A call that comes much later only confuses, and the next round has called again by then. */
enum { CALL_EXPIRES_S = 10 * MINUTE_S, TEXT_EXPIRES_S = 30 * MINUTE_S };

size_t recipients_list_staff(struct store *store, const char *station, struct arena *arena,
                             struct member **out)
{
    size_t n = member_list(store, station, NULL, 0);
    *out = arena_array(arena, n + 1, sizeof **out);
    member_list(store, station, *out, n);
    while (n > 0 && !(*out)[n - 1].is_active) {
        n--; /* They are listed last. */
    }
    return n;
}

/* `to` names the number and the recipient. */
static void send(const struct recipients *recipients, const char *station, enum messaging_way way,
                 struct notification to)
{
    const struct message_context *context = recipients->context;
    char dialled[PHONE_SIZE] = "";
    if (to.public_phone != NULL && !phone_dial(to.public_phone, dialled)) {
        return;
    }
    to.key = arena_printf(context->arena, "%s/%s/%s", recipients->key, notification_way_name(way),
                          to.member != NULL ? to.member : dialled);
    to.template_name = way == MESSAGING_CALL ? "staff_alarm_call" : "staff_alarm";
    to.topic = recipients->incident->topic;
    to.ref = recipients->incident->ref;
    to.priority = incident_priority(recipients->incident);
    to.way = way;
    to.variables_json = recipients->variables_json;
    to.expires_at = context->now + (way == MESSAGING_CALL ? CALL_EXPIRES_S : TEXT_EXPIRES_S);
    /* A neighbour without a working provider is reached through that of the station in need. If
     * that has none, the neighbour's failing one is still better than nothing. */
    bool has_own = notification_can_send(context->store, station, way, to.template_name);
    to.station = has_own ? station : context->station;
    if (notification_add(context->store, &to, context->now) == 0 && !has_own) {
        to.station = station;
        notification_add(context->store, &to, context->now);
    }
}

static bool has_phone(struct store *store, const char *id)
{
    struct member member;
    return member_find(store, id, &member) && member.is_active && staff_phone_is_known(store, id);
}

void recipients_call_member(const struct recipients *recipients, const char *station,
                            const char *member)
{
    struct notification to = {.member = member, .recipient = member};
    if (has_phone(recipients->context->store, member)) {
        send(recipients, station, MESSAGING_CALL, to);
        send(recipients, station, MESSAGING_TEXT, to);
    }
}

bool recipients_call_on_duty(const struct recipients *recipients, const char *station,
                             bool is_insistent)
{
    const struct message_context *context = recipients->context;
    struct on_duty phones[ON_DUTY_MAX];
    bool is_staffed = false;
    size_t n = on_duty_list(context->catalogue, station, context->now, phones);
    for (size_t i = 0; i < n; i++) {
        const struct on_duty *one = &phones[i];
        struct notification to = {.public_phone = one->phone,
                                  .recipient = one->kind == ON_DUTY_ROTA   ? one->duty->id
                                               : one->kind == ON_DUTY_DESK ? RECIPIENT_DESK
                                                                           : RECIPIENT_NIGHT};
        is_staffed = is_staffed || (one->is_certain && one->kind != ON_DUTY_NIGHT);
        recipients_call_member(recipients, station, one->member);
        if (!is_insistent && has_phone(context->store, one->member)) {
            continue;
        }
        send(recipients, station, MESSAGING_CALL, to);
        if (on_duty_is_mobile(one->phone)) {
            send(recipients, station, MESSAGING_TEXT, to);
        }
    }
    return is_staffed;
}

void recipients_call_managers(const struct recipients *recipients, const char *station,
                              bool is_insistent)
{
    struct store *store = recipients->context->store;
    struct member *staff = NULL;
    size_t n = recipients_list_staff(store, station, recipients->context->arena, &staff);
    bool has_own = false;
    for (size_t i = 0; i < n; i++) {
        has_own = has_own || (staff[i].role == MEMBER_HEAD && staff[i].station[0] != '\0' &&
                              staff_phone_is_known(store, staff[i].id));
    }
    for (size_t i = 0; i < n; i++) {
        if (staff[i].role == MEMBER_HEAD &&
            (staff[i].station[0] != '\0' || !has_own || is_insistent)) {
            recipients_call_member(recipients, station, staff[i].id);
        }
    }
}
