/* Checks the alarm chain's link "channels": whether the posts, texts and calls that an alarm uses
 * have been seen to work. */
#include "core/i18n/msg/alarms.h"
#include "core/store/internal.h"
#include "features/alarm_chain/phone_facts.h"
#include "features/notifications/advice.h"
#include "features/notifications/notification.h"

struct survey {
    const struct chain_question *question;
    struct chain_link worst;
    bool has_way[MESSAGING_CALL + 1];
    instant oldest_at; /* the oldest of the channels' last successes */
};

static const char *name_way(const struct chain_question *question, const struct channel *channel,
                            enum messaging_way way)
{
    return way == MESSAGING_POST
               ? text_word(question->lang, "channel_kind", messaging_kind_name(channel->kind))
               : text_word(question->lang, "chain_way", notification_way_name(way));
}

/* Returns whether all text messages with a known outcome failed on this channel, for the latest
 * alarm or other matter that staff were texted about. Texts to residents are ignored, because one
 * resident's dead phone number says nothing of the channel. */
static bool are_texts_lost(const struct chain_question *question, const struct channel *channel)
{
    return db_int(question->store->db, 0,
                  "SELECT CASE WHEN EXISTS (SELECT 1 FROM notification d WHERE d.topic = n.topic"
                  " AND d.ref = n.ref AND d.channel = n.channel AND d.code = ?4"
                  " AND d.created_at > n.created_at - ?6) THEN 0 ELSE 1 END"
                  " FROM notification n WHERE n.created_at > ?1 AND n.channel = ?2"
                  " AND n.priority <> ?3 AND n.code IN(?4, ?5)"
                  " ORDER BY n.created_at DESC, n.id DESC LIMIT 1",
                  "isissi", question->now - CHAIN_PROOF_S, channel->id,
                  (int64_t)NOTIFICATION_RESIDENT, NOTIFICATION_DELIVERED, NOTIFICATION_UNDELIVERED,
                  (int64_t)DAY_S) != 0;
}

static void survey_way(struct survey *survey, const struct channel *channel, enum messaging_way way)
{
    const struct chain_question *question = survey->question;
    const struct channel_health *health = channel_health_of(channel, way);
    const char *name = name_way(question, channel, way);
    /* A webhook does not count, because another system cannot be relied on to tell a person. */
    survey->has_way[way] = survey->has_way[way] || channel->kind != MESSAGING_WEBHOOK;
    enum health_level level =
        health_judge_sending(health->sent_at, health->failing_since, question->now);
    if (level == HEALTH_PROBLEM && survey->worst.state < CHAIN_BROKEN) {
        struct advice advice = advice_for(question->lang, health->last_failure.code);
        survey->worst = (struct chain_link){
            CHAIN_BROKEN,  CHAIN_FILL(question, MSG_CHAIN_CHANNELS_FAILING, name, advice.problem),
            advice.remedy, REMEDY_CHANNEL,
            channel->id,   CHAIN_SAY(question, MSG_CHAIN_DO_MEND)};
    } else if (way == MESSAGING_TEXT && survey->worst.state < CHAIN_WEAK &&
               are_texts_lost(question, channel)) {
        struct advice advice = advice_for(question->lang, NOTIFICATION_UNDELIVERED);
        survey->worst = (struct chain_link){
            CHAIN_WEAK,     advice.problem, advice.remedy,
            REMEDY_CHANNEL, channel->id,    CHAIN_SAY(question, MSG_CHAIN_DO_TRY_AGAIN)};
    } else if (level == HEALTH_WARNING && survey->worst.state < CHAIN_UNTRIED) {
        survey->worst =
            (struct chain_link){CHAIN_UNTRIED,
                                CHAIN_FILL(question,
                                           health->sent_at == 0 ? MSG_CHAIN_CHANNELS_NEVER
                                                                : MSG_CHAIN_CHANNELS_LONG_AGO,
                                           name),
                                CHAIN_SAY(question, MSG_CHAIN_CHANNELS_UNTRIED_DETAIL),
                                REMEDY_CHANNEL,
                                channel->id,
                                CHAIN_SAY(question, MSG_CHAIN_DO_TRY)};
    } else if (health->cannot_ask && survey->worst.state < CHAIN_UNCONFIRMED) {
        struct advice advice =
            advice_for_queries(question->lang, channel->kind, way, question->arena);
        survey->worst = (struct chain_link){
            CHAIN_UNCONFIRMED, advice.problem, advice.remedy,
            REMEDY_CHANNEL,    channel->id,    CHAIN_SAY(question, MSG_CHAIN_DO_MEND)};
    }
    survey->oldest_at = health->sent_at < survey->oldest_at ? health->sent_at : survey->oldest_at;
}

static struct chain_link say_good(const struct survey *survey)
{
    const struct chain_question *question = survey->question;
    const char *ways[MESSAGING_CALL + 1];
    size_t n = 0;
    for (int way = MESSAGING_POST; way <= MESSAGING_CALL; way++) {
        if (survey->has_way[way]) {
            ways[n++] = text_word(question->lang, "chain_way",
                                  notification_way_name((enum messaging_way)way));
        }
    }
    return (struct chain_link){
        CHAIN_GOOD,
        CHAIN_FILL(question, MSG_CHAIN_CHANNELS_GOOD,
                   text_join(question->arena, question->lang, ways, n)),
        CHAIN_FILL(question, MSG_CHAIN_CHANNELS_SINCE, CHAIN_WHEN(question, survey->oldest_at)),
        REMEDY_CHANNEL,
        "",
        CHAIN_SAY(question, MSG_CHAIN_DO_TRY_AGAIN)};
}

static enum msg advise_set_up(const char *provider, bool has_any_way)
{
    if (provider[0] != '\0') {
        return MSG_CHAIN_CHANNELS_NO_TEMPLATE;
    }
    return has_any_way ? MSG_CHAIN_CHANNELS_ADD_PROVIDER : MSG_CHAIN_CHANNELS_ADD_ROBOT;
}

struct chain_link link_judge_channels(const struct chain_question *question,
                                      const struct night *night)
{
    struct survey survey = {.question = question, .oldest_at = question->now};
    struct channel *channels = nullptr;
    const char *provider = "";
    size_t n = channel_list(question->store, question->station, question->arena, &channels);
    for (const struct channel *one = channels; one < channels + n; one++) {
        if (!messaging_kind_is_provider(one->kind)) {
            survey_way(&survey, one, MESSAGING_POST);
            continue;
        }
        provider = one->id;
        if (phone_facts_has_template(question, one->id, MESSAGING_CALL)) {
            survey_way(&survey, one, MESSAGING_CALL);
        }
        if (phone_facts_has_template(question, one->id, MESSAGING_TEXT)) {
            survey_way(&survey, one, MESSAGING_TEXT);
        }
    }
    if (survey.worst.state == CHAIN_BROKEN || night->has_calls) {
        return survey.worst.state != CHAIN_UNUSED ? survey.worst : say_good(&survey);
    }
    bool has_any = survey.has_way[MESSAGING_POST] || survey.has_way[MESSAGING_TEXT];
    return (struct chain_link){
        has_any ? CHAIN_WEAK : CHAIN_BROKEN,
        CHAIN_SAY(question, has_any ? MSG_CHAIN_CHANNELS_NO_CALLS : MSG_CHAIN_CHANNELS_NONE),
        CHAIN_SAY(question, advise_set_up(provider, has_any)),
        REMEDY_CHANNEL,
        provider,
        CHAIN_SAY(question, MSG_CHAIN_DO_SET_UP)};
}
