#include "features/escalation/care_news.h"

#include <jansson.h>

#include "base/scope.h"
#include "core/content/catalogue/presence.h"
#include "core/i18n/msg/alarms.h"
#include "core/i18n/msg/care.h"
#include "core/i18n/text.h"
#include "core/store/internal.h"
#include "features/care/task.h"
#include "features/emergency/response.h"
#include "features/escalation/care_alert.h"
#include "features/escalation/news.h"
#include "features/notifications/notification.h"

constexpr int ASK_FROM_S = 9 * HOUR_S;

static void count_for(json_t *counts, const char *member)
{
    json_object_set_new(counts, member,
                        json_integer(json_integer_value(json_object_get(counts, member)) + 1));
}

/* Returns when to remind a member of calls to residents. On a day off that is three hours before
 * they are due, or after the quiet hours, but at least one hour before. On a working day staff see
 * their list, so the reminder comes only in the last half hour. */
static instant find_reminder_time(const struct message_context *context, instant due_at,
                                  bool is_day_off)
{
    instant at = escalation_after_quiet(context->settings, due_at - 3 * (instant)HOUR_S);
    if (!is_day_off) {
        return due_at - HOUR_S / 2;
    }
    return at < due_at - HOUR_S ? at : due_at - HOUR_S;
}

/* Returns whether reminders may be due now, so that the care files must be read, which is costly.
 * On a day off the check-in calls can pass to another staff member, so the files are read hourly
 * and whenever a duty begins or ends. */
static bool may_need_reminder(const struct message_context *context, instant due_at, instant since)
{
    constexpr int EARLIEST_S = 6 * HOUR_S;
    const struct station *station = catalogue_find_station(context->catalogue, context->station);
    instant now = context->now, at = find_reminder_time(context, due_at, true);
    if (now >= due_at || now >= due_at - HOUR_S / 2) {
        return now < due_at;
    }
    return (now >= at || second_of_instant(now) >= EARLIEST_S) &&
           care_is_day_off(context->catalogue, context->station, due_at) &&
           ((since < at && now >= at) || since / HOUR_S != now / HOUR_S ||
            presence_find_edge(context->catalogue, station, since) <= now);
}

void care_news_send_calls(const struct message_context *context, instant due_at, instant since)
{
    if (!may_need_reminder(context, due_at, since)) {
        return;
    }
    struct arena *arena = context->arena;
    struct care_files files = care_files_of(context->store, context->station, false, arena);
    day_number today = day_of_instant(context->now);
    json_t *counts = json_object(), *times = json_object(), *count = nullptr;
    const char *member = nullptr;
    bool is_passed_on = false;
    for (const struct care_file *file = files.all; file < files.all + files.n; file++) {
        struct care_standing standing;
        care_stand(context->store, file, context->now, &standing);
        const struct care_kind *kind = care_find_call(&standing, today, context->now);
        if (kind == nullptr || standing.alert != CARE_CALM ||
            instant_of_day(today, kind->until_s) != due_at) {
            continue;
        }
        struct care_owed owed = care_find_owed(context->store, file, kind, today, context->now);
        if (owed.is_passed_on ||
            context->now >= find_reminder_time(context, owed.due_at, owed.is_day_off)) {
            count_for(counts, owed.member);
            json_object_set_new(times, owed.member, json_integer(owed.due_at));
            is_passed_on = owed.is_passed_on;
        }
    }
    json_object_foreach(counts, member, count)
    {
        instant at = json_integer_value(json_object_get(times, member));
        const char *line =
            text_fmt(arena, context->settings->lang,
                     is_passed_on ? MSG_CARE_CALLS_PASSED : MSG_CARE_CALLS_TODAY,
                     text_number(arena, json_integer_value(count)), text_clock(arena, at));
        news_send_to_member(context, "calls", at, member, line);
    }
    json_decref(times);
    json_decref(counts);
}

/* The questions that staff are asked about absent residents. Each is a separate message, sent once
 * for the day that it is about, because an emergency response may end after the day's other
 * questions have gone out. */
enum question { ASK_RETURN, ASK_EVACUEE, ASK_DOUBT, ASK_HOSPITAL, ASK_TRIP, QUESTIONS };
static const struct {
    const char *name;
    enum msg words;
} questions[QUESTIONS] = {{"returns", MSG_CARE_RETURN_N},
                          {"evacuees", MSG_CARE_RETURN_N},
                          {"doubts", MSG_CARE_DOUBT_N},
                          {"stays", MSG_CARE_HOSPITAL_N},
                          {"trips", MSG_CARE_TRIP_N}};

/* Returns the day on which the resident's community worker is asked this question, or 0. */
static day_number find_question_day(const struct care_standing *standing, enum question question)
{
    switch (question) {
    case ASK_RETURN:
    case ASK_EVACUEE:
        return standing->is_evacuated == (question == ASK_EVACUEE) ? standing->expected_on : 0;
    case ASK_DOUBT:
        return standing->doubt_on;
    case ASK_HOSPITAL:
        return standing->place == CARE_IN_HOSPITAL && standing->doubt_on == 0
                   ? day_of_instant(standing->confirm_by)
                   : 0;
    default:
        return standing->place != CARE_IN_HOSPITAL ? standing->trip.leaves_on : 0;
    }
}

static void send_questions(const struct message_context *context, bool only_evacuees)
{
    /* The questions for staff about absent residents are counted separately for today and
     * yesterday. */
    constexpr int DAYS = 2;
    constexpr int GROUPS = DAYS * QUESTIONS;
    struct arena *arena = context->arena;
    struct care_files files = care_files_of(context->store, context->station, false, arena);
    day_number today = day_of_instant(context->now);
    json_t *counts[GROUPS], *count = nullptr;
    const char *member = nullptr;
    for (int group = 0; group < GROUPS; group++) {
        counts[group] = json_object();
    }
    for (const struct care_file *file = files.all; file < files.all + files.n; file++) {
        struct care_standing standing;
        care_stand(context->store, file, context->now, &standing);
        for (int group = 0; standing.alert == CARE_CALM && group < GROUPS; group++) {
            enum question question = (enum question)(group / DAYS);
            if (find_question_day(&standing, question) == today - group % DAYS &&
                (question == ASK_EVACUEE || !only_evacuees)) {
                count_for(counts[group], file->steward);
            }
        }
        /* Sets the timer for an absence that an earlier release recorded without one. */
        if (standing.has_watch && standing.confirm_by > context->now &&
            day_of_instant(standing.confirm_by) == today) {
            due_set(context->store, CARE_ALERT_DUE, file->person.id, context->now);
        }
    }
    for (int group = 0; group < GROUPS; group++) {
        json_object_foreach(counts[group], member, count)
        {
            news_send_to_member(context, questions[group / DAYS].name,
                                instant_of_day(today - group % DAYS, 0), member,
                                text_fmt(arena, context->settings->lang,
                                         questions[group / DAYS].words,
                                         text_number(arena, json_integer_value(count))));
        }
        json_decref(counts[group]);
    }
}

void care_news_send_returns(struct store *store, const char *station, instant now)
{
    SCOPED_ARENA arena = {};
    struct message_context context = message_begin(store, &arena, station, now);
    if (second_of_instant(now) >= ASK_FROM_S &&
        escalation_after_quiet(context.settings, now) <= now) {
        send_questions(&context, false);
    }
}

void care_news_send_response(struct store *store, const char *station, instant now)
{
    SCOPED_ARENA arena = {};
    struct message_context context = message_begin(store, &arena, station, now);
    const struct response *on = response_find_on(store, context.catalogue, station);
    instant at = response_read(store, station, OP_RESPOND, "").at;
    enum lang lang = context.settings->lang;
    bool is_news = at > notification_restored_at(store);
    if (is_news && on != nullptr) {
        json_t *data = message_data(&context, nullptr);
        json_object_set_new(data, "kind", json_string(on->id));
        news_send_to_all(&context, "response.started", at,
                         text_fmt(&arena, lang, MSG_CARE_RESPONSE_BEGUN, text_in(on->name, lang)),
                         data, true);
    } else if (is_news) {
        news_send_to_all(&context, "response.ended", at, text_get(lang, MSG_RESPONSE_WENT_OFF),
                         message_data(&context, nullptr), false);
    }
    /* Ask staff right away whether evacuated residents are home again. Their care resumes after
     * midnight, so this cannot wait for tomorrow's questions. */
    if (second_of_instant(now) >= ASK_FROM_S) {
        send_questions(&context, true);
    }
}
