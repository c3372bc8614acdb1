#include "features/alarm_chain/tell.h"

#include "base/str.h"
#include "core/i18n/msg/intake.h"
#include "core/staff/member.h"
#include "core/store/internal.h"
#include "features/alarm_chain/chain.h"
#include "features/escalation/on_duty.h"
#include "features/escalation/recipients.h"

static void add(const struct message_context *context, struct notification message)
{
    message.station = message.ref = context->station;
    message.topic = CHAIN_TOPIC;
    message.priority = NOTIFICATION_ROUTINE;
    message.audience = NOTIFICATION_ROBOTS;
    message.expires_at = context->now + HOUR_S;
    notification_add(context->store, &message, context->now);
}

const char *tell_add_head(const struct message_context *context, enum msg tag, const char *text)
{
    enum lang lang = context->settings->lang;
    return arena_printf(context->arena, "%s\n%s",
                        text_fmt(context->arena, lang, MSG_ESCALATION_HEAD, text_get(lang, tag),
                                 message_station_name(context, lang)),
                        text);
}

void tell_post(const struct message_context *context, const char *key, enum msg tag,
               const char *text)
{
    add(context, (struct notification){
                     .key = key, .way = MESSAGING_POST, .text = tell_add_head(context, tag, text)});
}

bool tell_is_posted(const struct message_context *context, const char *key)
{
    return db_int(context->store->db, 0,
                  "SELECT 1 FROM notification WHERE key = ?1"
                  " AND (state = 'sent' OR (state IN('queued', 'sending') AND code = '')) LIMIT 1",
                  "s", key) != 0;
}

static void add_text(const struct message_context *context, const char *key, int count,
                     struct notification to)
{
    to.key = arena_printf(context->arena, "%s/%s", key, to.recipient);
    to.way = MESSAGING_TEXT;
    to.template_name = "staff_news";
    to.variables_json = message_news_variables(context, count);
    add(context, to);
}

/* Managers who belong to all stations are texted only if the station has no manager of its own with
 * a phone number. */
void tell_text_managers(const struct message_context *context, const char *key, int count)
{
    struct member *staff = nullptr;
    size_t n = recipients_list_staff(context->store, context->station, context->arena, &staff);
    bool has_any = false;
    for (int is_own = 1; is_own >= 0 && !has_any; is_own--) {
        for (const struct member *one = staff; one < staff + n; one++) {
            if (one->role == MEMBER_HEAD && (one->station[0] != '\0') == (is_own != 0) &&
                staff_phone_is_known(context->store, one->id)) {
                has_any = true;
                add_text(context, key, count,
                         (struct notification){.member = one->id, .recipient = one->id});
            }
        }
    }
}

void tell_text_on_duty(const struct message_context *context, const char *key)
{
    /* Nothing is sent if a text message with this key has already gone to anybody, so that a change
     * of shift does not repeat it. */
    if (db_int(context->store->db, 0,
               "SELECT 1 FROM notification WHERE topic = ?1 AND ref = ?2"
               " AND substr(key, 1, length(?3)) = ?3 LIMIT 1",
               "sss", CHAIN_TOPIC, context->station, key) != 0) {
        return;
    }
    struct on_duty duties[ON_DUTY_MAX];
    size_t n = on_duty_list(context->catalogue, context->station, context->now, duties);
    bool has_any = false;
    for (const struct on_duty *one = duties; one < duties + n; one++) {
        struct member member;
        bool has_left = one->member[0] != '\0' &&
                        !(member_find(context->store, one->member, &member) && member.is_active);
        struct notification to = {.member = one->member, .recipient = one->member};
        if (!staff_phone_is_known(context->store, one->member)) {
            to = (struct notification){.public_phone = one->phone,
                                       .recipient =
                                           one->duty != nullptr ? one->duty->id : RECIPIENT_NIGHT};
        }
        if (one->is_certain && !has_left &&
            (to.member != nullptr || on_duty_is_mobile(one->phone))) {
            has_any = true;
            add_text(context, key, 1, to);
        }
    }
    if (!has_any) {
        tell_text_managers(context, key, 1);
    }
}
