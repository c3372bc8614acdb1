#include "features/escalation/care_news.h"

#include <jansson.h>

#include "core/i18n/text.h"
#include "features/care/task.h"
#include "features/emergency/response.h"
#include "features/escalation/news.h"
#include "features/notifications/notification.h"

enum { ASK_FROM_S = 9 * HOUR_S };

static void count_for(json_t *counts, const char *member)
{
    json_object_set_new(counts, member,
                        json_integer(json_integer_value(json_object_get(counts, member)) + 1));
}

void care_news_send_calls(const struct message_context *context, instant due_at)
{
    struct arena *arena = context->arena;
    struct care_files files = care_files_of(context->store, context->station, false, arena);
    day_number today = day_of_instant(context->now);
    json_t *counts = json_object(), *count = NULL;
    const char *member = NULL;
    for (const struct care_file *file = files.all; file < files.all + files.n; file++) {
        struct care_standing standing;
        care_stand(context->store, file, context->now, &standing);
        const struct care_kind *kind = care_find_call(&standing, today, context->now);
        if (kind != NULL && standing.alert == CARE_CALM &&
            instant_of_day(today, kind->until_s) == due_at) {
            struct care_owed owed = care_find_owed(context->store, file, kind, today, context->now);
            count_for(counts, owed.member);
        }
    }
    json_object_foreach(counts, member, count)
    {
        news_send_to_member(context, "calls", due_at, member,
                            text_fmt(arena, context->settings->lang, MSG_CARE_CALLS_TODAY,
                                     text_number(arena, json_integer_value(count)),
                                     text_clock(arena, due_at)));
    }
    json_decref(counts);
}

/* Evacuees get a message of their own, because a response may end after the day's question. */
static void send_returns(const struct message_context *context, bool only_evacuees)
{
    enum { YESTERDAY = 1, EVACUEES = 2, GROUPS = 4 };
    struct arena *arena = context->arena;
    struct care_files files = care_files_of(context->store, context->station, false, arena);
    day_number today = day_of_instant(context->now);
    json_t *counts[GROUPS] = {json_object(), json_object(), json_object(), json_object()};
    json_t *count = NULL;
    const char *member = NULL;
    for (const struct care_file *file = files.all; file < files.all + files.n; file++) {
        struct care_standing standing;
        care_stand(context->store, file, context->now, &standing);
        if (standing.expected_on != 0 && standing.alert == CARE_CALM &&
            (standing.is_evacuated || !only_evacuees)) {
            int group = (standing.expected_on != today ? YESTERDAY : 0) +
                        (standing.is_evacuated ? EVACUEES : 0);
            count_for(counts[group], file->steward);
        }
    }
    for (int group = 0; group < GROUPS; group++) {
        json_object_foreach(counts[group], member, count)
        {
            news_send_to_member(context, group >= EVACUEES ? "evacuees" : "returns",
                                instant_of_day(today - group % EVACUEES, 0), member,
                                text_fmt(arena, context->settings->lang, MSG_CARE_RETURN_N,
                                         text_number(arena, json_integer_value(count))));
        }
        json_decref(counts[group]);
    }
}

void care_news_send_returns(struct store *store, const char *station, instant now)
{
    struct arena arena = {0};
    struct message_context context = message_begin(store, &arena, station, now);
    if (second_of_instant(now) >= ASK_FROM_S &&
        escalation_after_quiet(context.settings, now) <= now) {
        send_returns(&context, false);
    }
    arena_fini(&arena);
}

void care_news_send_response(struct store *store, const char *station, instant now)
{
    struct arena arena = {0};
    struct message_context context = message_begin(store, &arena, station, now);
    const struct response *on = response_find_on(store, context.catalogue, station);
    instant at = response_read(store, station, OP_RESPOND, "").at;
    enum lang lang = context.settings->lang;
    bool is_news = at > notification_restored_at(store);
    if (is_news && on != NULL) {
        json_t *data = message_data(&context, NULL);
        json_object_set_new(data, "kind", json_string(on->id));
        news_send_to_all(&context, "response.started", at,
                         text_fmt(&arena, lang, MSG_CARE_RESPONSE_BEGUN, text_in(on->name, lang)),
                         data, true);
    } else if (is_news) {
        news_send_to_all(&context, "response.ended", at, text_get(lang, MSG_RESPONSE_WENT_OFF),
                         message_data(&context, NULL), false);
    }
    /* Their care resumes after midnight, so this question cannot wait for tomorrow's. */
    if (second_of_instant(now) >= ASK_FROM_S) {
        send_returns(&context, true);
    }
    arena_fini(&arena);
}
