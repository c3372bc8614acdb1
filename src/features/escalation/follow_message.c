#include "features/escalation/follow_message.h"

#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "base/utf8.h"
#include "core/i18n/msg/alarms.h"
#include "core/i18n/msg/care.h"
#include "core/i18n/msg/intake.h"
#include "core/i18n/msg/jobs.h"
#include "core/i18n/msg/requests.h"
#include "core/i18n/text.h"
#include "core/staff/member.h"
#include "features/emergency/alarm.h"
#include "features/emergency/press.h"
#include "features/escalation/care_alert.h"
#include "features/escalation/job_standing.h"
#include "features/escalation/request_gist.h"
#include "lib/messaging/variable.h"

constexpr int STATE_CHARS_MAX = 6; /* Tencent Cloud would cut off a longer template variable. */

static struct message compose(const struct message_context *context,
                              const struct incident *incident, const char *event, enum msg tag,
                              const char *news)
{
    enum lang lang = context->settings->lang;
    struct incident untimed = *incident;
    untimed.due_at = 0;
    const char *head = text_fmt(context->arena, lang, MSG_ESCALATION_HEAD, text_get(lang, tag),
                                message_station_name(context, lang));
    return (struct message){.type = message_name_event(context, incident, event),
                            .text = arena_printf(context->arena, "%s\n%s\n%s", head,
                                                 message_line(context, &untimed), news),
                            .data_json = message_dump(context, message_data(context, incident))};
}

static const char *name_taker(const struct message_context *context,
                              const struct incident *incident)
{
    struct member member;
    return member_find(context->store, incident->staff, &member)
               ? arena_strdup(context->arena, member.name)
               : text_get(context->settings->lang, MSG_SOS_STAFF);
}

struct message follow_message_of_question(const struct message_context *context,
                                          const struct incident *incident)
{
    return compose(context, incident, "overdue", MSG_FOLLOW_TAG_OVERDUE,
                   text_fmt(context->arena, context->settings->lang, MSG_FOLLOW_ASK,
                            name_taker(context, incident),
                            text_number(context->arena, context->settings->head_minutes)));
}

struct message follow_message_of_arrival(const struct message_context *context,
                                         const struct incident *incident)
{
    return compose(context, incident, "arrived", MSG_FOLLOW_TAG_ARRIVED,
                   text_fmt(context->arena, context->settings->lang, MSG_ALARM_THERE,
                            name_taker(context, incident)));
}

struct message follow_message_of_reminder(const struct message_context *context,
                                          const struct incident *incident)
{
    enum lang lang = context->settings->lang;
    if (incident->is_job_back && !incident->is_confidential) {
        const char *why =
            job_back_say(context->store, incident->ref, lang, context->now, context->arena);
        return compose(
            context, incident, "reminder", MSG_FOLLOW_TAG_OPEN,
            arena_printf(context->arena, "%s\n%s", why, text_get(lang, MSG_PARTY_DO_FOLLOW)));
    }
    enum msg news = MSG_FOLLOW_OPEN_UNTAKEN;
    if (str_equal(incident->topic, INCIDENT_CARE)) {
        news = MSG_FOLLOW_OPEN_CARE;
    } else if (incident->state == INCIDENT_TAKEN) {
        news = MSG_FOLLOW_OPEN_TAKEN;
    }
    return compose(context, incident, "reminder", MSG_FOLLOW_TAG_OPEN, text_get(lang, news));
}

/* Returns why staff are being called again, or NULL if nobody has tried before. */
static const char *say_reason(const struct message_context *context,
                              const struct incident *incident)
{
    enum lang lang = context->settings->lang;
    if (incident->doors > 0) {
        return context->now < incident->due_at
                   ? text_fmt(context->arena, lang, MSG_FOLLOW_DOOR_ROUND,
                              text_clock(context->arena, incident->due_at))
                   : text_get(lang, MSG_FOLLOW_DOOR_ROUND_LATE);
    }
    instant pressed_at =
        incident->alarm != nullptr ? press_find_last(context->store, incident->alarm) : 0;
    if (pressed_at != 0 && pressed_at > incident->alarm->dropped_at) {
        return text_fmt(context->arena, lang, MSG_ALARM_PRESSED_AGAIN,
                        text_moment(context->arena, lang, pressed_at, context->now));
    }
    if (incident->alarm != nullptr && incident->alarm->dropped_at != 0) {
        return text_get(lang, MSG_FOLLOW_DROPPED);
    }
    return incident->is_dropped ? text_get(lang, MSG_CARE_RESUMED) : nullptr;
}

struct message follow_message_add_reason(const struct message_context *context,
                                         const struct incident *incident, struct message round)
{
    struct arena *arena = context->arena;
    enum lang lang = context->settings->lang;
    /* The reason goes before the last line, which leads to the link. After an unanswered knock that
     * line is left out, because it would tell staff to go and look instead of calling the family or
     * the police. */
    const char *reason = say_reason(context, incident), *last = strrchr(round.text, '\n');
    if (reason == nullptr || last == nullptr) {
        return round;
    }
    round.text = arena_printf(arena, "%.*s\n%s%s", (int)(last - round.text), round.text, reason,
                              incident->doors > 0 ? "" : last);
    /* Somebody has already knocked, so the usual heading, which says that nobody has gone, would be
     * wrong. */
    if (incident->doors > 0) {
        const char *head =
            text_fmt(arena, lang, MSG_ESCALATION_HEAD, text_get(lang, MSG_FOLLOW_DOOR),
                     message_station_name(context, lang));
        round.text = arena_printf(arena, "%s%s", head, strchr(round.text, '\n'));
    }
    return round;
}

const char *follow_message_question_variables(const struct message_context *context,
                                              const struct incident *incident)
{
    struct incident question = *incident;
    question.title = (struct text){text_get(LANG_ZH, MSG_FOLLOW_ASK_SPOKEN), ""};
    /* If a ticket were set, the voice call would read out an answer from the request's form instead
     * of this question. */
    question.ticket = nullptr;
    return message_alarm_variables(context, &question, incident->alarm->raised_at);
}

/* Returns the incident's state in words. The text names the staff member who took it, because that
 * person may read it on a phone that the station shares. */
static const char *say_state(const struct message_context *context, const struct incident *incident)
{
    struct member member;
    if (incident->state == INCIDENT_CLOSED && str_equal(incident->topic, INCIDENT_CARE) &&
        care_alert_count_mistakes(context->store, context->station, context->now) > 0 &&
        !care_alert_has_later_news(context->store, context->station, context->now)) {
        return text_get(LANG_ZH, MSG_CARE_MISTAKEN_STATE);
    }
    if (incident->state == INCIDENT_CLOSED) {
        return text_get(LANG_ZH, message_count_alike(context, incident) > 0
                                     ? MSG_FOLLOW_STATE_ONE_CLOSED
                                     : MSG_FOLLOW_STATE_CLOSED);
    }
    if (member_find(context->store, incident->staff, &member)) {
        const char *named = text_fmt(context->arena, LANG_ZH, MSG_FOLLOW_STATE_TAKEN, member.name);
        if (utf8_count(named) <= STATE_CHARS_MAX) {
            return named;
        }
    }
    return text_get(LANG_ZH, MSG_ESCALATION_TAG_TAKEN);
}

const char *follow_message_over_variables(const struct message_context *context,
                                          const struct incident *incident)
{
    struct arena *arena = context->arena;
    const char *lead = request_gist_read(context->store, incident, arena).lead;
    const char *what = lead[0] != '\0' ? lead : text_in(incident->title, LANG_ZH);
    return message_dump(context,
                        json_pack("[[s, s], [s, s], [s, s]]", "station",
                                  variable_shorten(arena, message_station_name(context, LANG_ZH),
                                                   VARIABLE_NAME_MAX),
                                  "what", variable_shorten(arena, what, VARIABLE_NAME_MAX), "state",
                                  say_state(context, incident)));
}
