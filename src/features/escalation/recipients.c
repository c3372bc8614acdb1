#include "features/escalation/recipients.h"

#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/domain/phone.h"
#include "core/staff/member.h"
#include "core/store/internal.h"
#include "features/escalation/on_duty.h"
#include "features/notifications/notification.h"

/* Queued calls and texts expire, because a much later one only confuses and the next round has
 * called again by then. */
constexpr int CALL_EXPIRES_S = 10 * MINUTE_S;
constexpr int TEXT_EXPIRES_S = 30 * MINUTE_S;

size_t recipients_list_staff(struct store *store, const char *station, struct arena *arena,
                             struct member **out)
{
    size_t n = member_list(store, station, nullptr, 0);
    *out = arena_array(arena, n + 1, sizeof **out);
    member_list(store, station, *out, n);
    while (n > 0 && !(*out)[n - 1].is_active) {
        n--; /* Inactive members are listed last. */
    }
    return n;
}

instant recipients_pause_s(int64_t given)
{
    static const int minutes[] = {0, 0, 0, 20, 60, 2 * 60, 4 * 60, 8 * 60};
    const int64_t last = sizeof minutes / sizeof minutes[0] - 1;
    return (instant)MINUTE_S * minutes[given < last ? given : last];
}

/* Returns the part of the template variables that is about an unanswered door, or "" if there is
 * none. That part comes last. */
static const char *find_door_variables(const char *variables)
{
    const char *door = strstr(variables, "[\"deadline\"");
    return door != nullptr ? door : "";
}

/* Returns whether an SMS about care alerts, sent at `at` with these template variables, is under an
 * hour old and said the same, so that no new one is needed. The care escalation restarts at each
 * unanswered door and whenever staff take an alert and report nothing, so with many residents it
 * would soon use up a phone's daily limit. */
static bool is_care_text_repeated(const struct recipients *recipients, instant at,
                                  const char *variables)
{
    const struct message_context *context = recipients->context;
    return recipients->incident->untaken > 1 && at > context->now - HOUR_S &&
           at >= db_int(context->store->db, 0, "SELECT min(at) FROM care_alert WHERE station = ?1",
                        "s", context->station) &&
           str_equal(find_door_variables(variables),
                     find_door_variables(recipients->variables_json));
}

/* Returns whether this phone should be left alone for now, given the escalation's earlier calls or
 * texts. Their keys consist of the escalation's key, a slash, the round, and `ending`, which names
 * the means (call or SMS) and the phone number. */
static bool has_had_enough(const struct recipients *recipients, enum messaging_way way,
                           const char *ending)
{
    const struct message_context *context = recipients->context;
    const char *round = strrchr(recipients->key, '/');
    const char *ladder =
        arena_strndup(context->arena, recipients->key,
                      round != nullptr ? (size_t)(round + 1 - recipients->key) : 0);
    struct query *query = db_query(
        context->store->db,
        "SELECT key, created_at, variables FROM notification"
        " WHERE topic = ?1 AND ref = ?2 AND way <> 'post'"
        " AND (state IN('sending', 'sent', 'unknown') OR call_id <> '' OR code = ?3) ORDER BY id",
        "sss", recipients->incident->topic, recipients->incident->ref, NOTIFICATION_SAME_PHONE);
    int64_t given = 0;
    instant last_at = 0;
    while (query_next(query)) {
        const char *key = query_text(query, 0);
        size_t len = strlen(key), ending_len = strlen(ending);
        if (len > ending_len && str_equal(key + len - ending_len, ending) &&
            (str_starts(key, ladder) ||
             (way == MESSAGING_TEXT &&
              is_care_text_repeated(recipients, query_int(query, 1), query_text(query, 2))))) {
            given++;
            last_at = query_int(query, 1);
        }
    }
    return last_at <= context->now && context->now < last_at + recipients_pause_s(given);
}

/* Queues one call or SMS. `to` supplies the phone number and the recipient. */
static void send(const struct recipients *recipients, const char *station, enum messaging_way way,
                 struct notification to)
{
    const struct message_context *context = recipients->context;
    char dialled[PHONE_SIZE] = "";
    if (to.public_phone != nullptr && !phone_dial(to.public_phone, dialled)) {
        return;
    }
    const char *ending = arena_printf(context->arena, "/%s/%s", notification_way_name(way),
                                      to.member != nullptr ? to.member : dialled);
    if (!message_is_rehearsed(context) && has_had_enough(recipients, way, ending)) {
        return;
    }
    to.key = arena_printf(context->arena, "%s%s", recipients->key, ending);
    to.template_name = way == MESSAGING_CALL ? "staff_alarm_call" : "staff_alarm";
    to.topic = recipients->incident->topic;
    to.ref = recipients->incident->ref;
    to.priority = incident_priority(recipients->incident);
    to.way = way;
    to.variables_json = recipients->variables_json;
    to.expires_at = context->now + (way == MESSAGING_CALL ? CALL_EXPIRES_S : TEXT_EXPIRES_S);
    /* A neighbouring station without a working provider is reached through the provider of the
     * station that needs help. If that has none, the neighbour's failing provider is tried
     * anyway. */
    bool has_own = notification_can_send(context->store, station, way, to.template_name);
    to.station = has_own ? station : context->station;
    if (message_add(context, &to) == 0 && !has_own) {
        to.station = station;
        message_add(context, &to);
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

static const char *name_recipient(const struct on_duty *one)
{
    if (one->kind == ON_DUTY_ROTA) {
        return one->duty->id;
    }
    return one->kind == ON_DUTY_DESK ? RECIPIENT_DESK : RECIPIENT_NIGHT;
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
        struct notification to = {.public_phone = one->phone, .recipient = name_recipient(one)};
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
    const struct station *found =
        is_staffed ? catalogue_find_station(context->catalogue, station) : nullptr;
    return found != nullptr &&
           presence_find(context->catalogue, found, context->now).closure == nullptr;
}

void recipients_call_managers(const struct recipients *recipients, const char *station,
                              bool is_insistent)
{
    struct store *store = recipients->context->store;
    struct member *staff = nullptr;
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

/* ---- how the round is going ---- */

struct progress {
    int calls;
    bool is_alive[MESSAGING_CALL + 1]; /* one flag for each enum messaging_way */
};

static struct progress find_progress(const struct recipients *recipients)
{
    struct progress progress = {};
    SCOPED_ARENA arena = {};
    struct notification_entry *entries = nullptr;
    const struct message_context *context = recipients->context;
    size_t n = message_is_rehearsed(context)
                   ? context->outlet->list(context, &entries)
                   : notification_list(context->store, recipients->incident->topic,
                                       recipients->incident->ref, &arena, &entries);
    for (size_t i = 0; i < n; i++) {
        const struct notification_entry *entry = &entries[i];
        if (str_starts(entry->key, recipients->key) && entry->state != NOTIFICATION_WITHDRAWN) {
            progress.calls += entry->way == MESSAGING_CALL;
            progress.is_alive[entry->way] |=
                entry->state <= NOTIFICATION_SENT && !entry->is_stalled;
        }
    }
    return progress;
}

bool recipients_are_reached(const struct recipients *recipients, bool counts_posts)
{
    struct progress progress = find_progress(recipients);
    return progress.is_alive[MESSAGING_CALL] || progress.is_alive[MESSAGING_TEXT] ||
           (counts_posts && progress.is_alive[MESSAGING_POST]);
}

bool recipients_are_unrung(const struct recipients *recipients)
{
    struct progress progress = find_progress(recipients);
    return progress.calls > 0 && !progress.is_alive[MESSAGING_CALL];
}

void recipients_call_station(const struct recipients *recipients, bool with_managers,
                             bool with_all_managers)
{
    const char *station = recipients->context->station;
    bool is_staffed = recipients_call_on_duty(recipients, station, with_managers);
    bool is_unrung = recipients_are_unrung(recipients);
    if (is_unrung) {
        (void)recipients_call_on_duty(recipients, station, true);
    }
    if (with_managers || !is_staffed || is_unrung || !recipients_are_reached(recipients, false)) {
        recipients_call_managers(recipients, station, with_all_managers);
    }
    if (recipients_are_unrung(recipients)) {
        recipients_call_managers(recipients, station, true);
    }
}
