#include "features/escalation/message.h"

#include <jansson.h>

#include "base/str.h"
#include "core/crypto/ticket.h"
#include "core/i18n/msg/alarms.h"
#include "core/i18n/msg/care.h"
#include "core/i18n/msg/intake.h"
#include "core/i18n/msg/jobs.h"
#include "core/i18n/msg/messages.h"
#include "core/i18n/msg/requests.h"
#include "core/i18n/text.h"
#include "core/staff/member.h"
#include "core/store/internal.h"
#include "features/care/standing.h"
#include "features/emergency/alarm.h"
#include "features/emergency/cry.h"
#include "features/emergency/pages.h"
#include "features/emergency/press.h"
#include "features/escalation/care_alert.h"
#include "features/escalation/job_standing.h"
#include "features/escalation/on_duty.h"
#include "features/escalation/reach.h"
#include "features/escalation/request_gist.h"
#include "features/notifications/estate_mark.h"
#include "lib/messaging/variable.h"

enum {
    /* If an alarm is older than this when it is first sent, the message says so. */
    LATE_S = 2 * MINUTE_S,
    WAITING_MINUTES_MAX = 120, /* A longer wait is counted in hours. */
};

#define SAY(context, msg) text_get((context)->settings->lang, (msg))
#define FILL(context, msg, ...)                                                                    \
    text_fmt((context)->arena, (context)->settings->lang, (msg), __VA_ARGS__)

struct message_context message_begin(struct store *store, struct arena *arena, const char *station,
                                     instant now)
{
    const struct catalogue *catalogue = store_catalogue_locked(store);
    return (struct message_context){.store = store,
                                    .arena = arena,
                                    .catalogue = catalogue,
                                    .settings = catalogue_find_escalation(catalogue, station),
                                    .station = station,
                                    .now = now};
}

int message_add(const struct message_context *context, const struct notification *notification)
{
    return context->outlet != nullptr
               ? context->outlet->add(context, notification)
               : notification_add(context->store, notification, context->now);
}

bool message_is_rehearsed(const struct message_context *context)
{
    return context->outlet != nullptr && context->outlet->list != nullptr;
}

const char *message_station_name(const struct message_context *context, enum lang lang)
{
    const struct station *station = catalogue_find_station(context->catalogue, context->station);
    return station != nullptr ? text_in(station->name, lang) : context->station;
}

/* ---- words ---- */

static const char *append(const struct message_context *context, const char *text,
                          const char *between, const char *more)
{
    return more[0] == '\0' ? text : arena_printf(context->arena, "%s%s%s", text, between, more);
}

/* Returns the time for a chat message. Another day is given by its date, because the message may be
 * read on a later day too. */
static const char *say_time(const struct message_context *context, instant at)
{
    const char *clock = text_clock(context->arena, at);
    if (day_of_instant(at) == day_of_instant(context->now)) {
        return clock;
    }
    return append(context, text_date(context->arena, context->settings->lang, at), " ", clock);
}

/* Whether a message gets the placeholder that is later filled with the estate of an encrypted
 * address. Routine news cannot have it, because one post covers several requests. */
enum place_told { PLACE_AS_STORED, PLACE_WITH_ESTATE };

static struct request_gist read_gist(const struct message_context *context,
                                     const struct incident *incident, enum place_told told)
{
    struct request_gist gist = request_gist_read(context->store, incident, context->arena);
    if (gist.has_sealed_place && told == PLACE_WITH_ESTATE) {
        struct text known = !text_is_empty(gist.place)
                                ? gist.place
                                : (struct text){text_get(LANG_ZH, MSG_OUTBOX_PLACE_UNKNOWN),
                                                text_get(LANG_EN, MSG_OUTBOX_PLACE_UNKNOWN)};
        gist.place =
            (struct text){estate_mark_make(context->arena, LANG_ZH, text_in(known, LANG_ZH)),
                          estate_mark_make(context->arena, LANG_EN, text_in(known, LANG_EN))};
    }
    return gist;
}

static const char *say_what(const struct message_context *context, const struct incident *incident,
                            enum place_told told)
{
    enum lang lang = context->settings->lang;
    if (incident->count > 0) {
        return FILL(context, MSG_CARE_ALERTS_N, text_number(context->arena, incident->count));
    }
    struct request_gist gist = read_gist(context, incident, told);
    const char *text = append(context, text_in(incident->title, lang), " · ",
                              gist.is_in_title ? "" : text_in(gist.answer, lang));
    text = append(context, text, " · ", text_in(gist.place, lang));
    if (incident->ticket != nullptr && incident->number[0] != '\0') {
        return append(context, text, " · ", FILL(context, MSG_ESCALATION_NUMBER, incident->number));
    }
    return text;
}

static const char *say_line(const struct message_context *context, const struct incident *incident,
                            enum place_told told)
{
    const char *text = say_what(context, incident, told);
    if (incident->due_at == 0 || incident->state == INCIDENT_CLOSED) {
        return text;
    }
    enum msg due = MSG_ESCALATION_DUE;
    if (str_equal(incident->topic, REACH_ALARM)) {
        due = context->now > incident->due_at ? MSG_ALARM_WAS_DUE : MSG_ALARM_DUE;
    }
    return append(context, text, " · ", FILL(context, due, say_time(context, incident->due_at)));
}

const char *message_line(const struct message_context *context, const struct incident *incident)
{
    return say_line(context, incident, PLACE_AS_STORED);
}

const char *message_line_with_estate(const struct message_context *context,
                                     const struct incident *incident)
{
    return say_line(context, incident, PLACE_WITH_ESTATE);
}

static const char *say_head(const struct message_context *context, enum msg tag)
{
    return FILL(context, MSG_ESCALATION_HEAD, SAY(context, tag),
                message_station_name(context, context->settings->lang));
}

/* Returns whether this is the first round after the escalation resumed, because an alarm taken
 * through a link was not confirmed in time. A resumed escalation begins with round 1. */
static bool is_resumed(const struct message_round *round)
{
    return round->has_lapsed && round->round == 1;
}

static const char *say_unconfirmed(const struct message_context *context,
                                   const struct incident *incident)
{
    struct member member;
    return incident->state == INCIDENT_UNCONFIRMED &&
                   member_find(context->store, incident->staff, &member)
               ? FILL(context, MSG_ESCALATION_STILL_UNCONFIRMED, member.name)
               : "";
}

static bool is_late(const struct incident *incident, const struct message_round *round)
{
    return round->round == 0 && str_equal(incident->topic, REACH_ALARM) &&
           round->began_at - incident->raised_at >= LATE_S;
}

static const char *say_when(const struct message_context *context, const struct incident *incident,
                            const struct message_round *round)
{
    /* A message about a confidential request gives no time. */
    if (incident->is_confidential || (incident->raised_at == 0 && round->round == 0)) {
        return "";
    }
    instant at = incident->raised_at != 0 ? incident->raised_at : round->began_at;
    /* Uses the time of the oldest untaken care alert, because the escalation may have restarted
     * since that was raised. */
    if (incident->untaken > 0) {
        at = db_int(store_db(context->store), at,
                    "SELECT at FROM care_alert WHERE station = ?1 AND taker = '' AND at < ?2"
                    " ORDER BY at LIMIT 1",
                    "si", incident->station, at);
    }
    const char *time = say_time(context, at);
    int64_t minutes = (context->now - at) / MINUTE_S;
    if (is_late(incident, round)) {
        return FILL(context, MSG_ESCALATION_HEARD_LATE, time);
    }
    if (round->round == 0 || minutes < 1 || incident->is_job_back) {
        return FILL(context, MSG_ESCALATION_RAISED_AT, time);
    }
    if (minutes > WAITING_MINUTES_MAX) {
        return FILL(context, MSG_OUTBOX_WAITING_HOURS, time,
                    text_number(context->arena, (context->now - at) / HOUR_S));
    }
    return FILL(context, MSG_ESCALATION_WAITING, time, text_number(context->arena, minutes));
}

/* Returns the last line of the message, which tells staff what to do. The outbox adds an alarm's
 * link after it, unless the chat robot refuses links. */
static enum msg find_advice(const struct message_context *context, const struct incident *incident)
{
    char url[META_VALUE_MAX];
    if (str_equal(incident->topic, INCIDENT_CARE)) {
        return MSG_ESCALATION_DO_CARE;
    }
    if (cry_is(incident->alarm)) {
        return MSG_CRY_ADVICE;
    }
    if (incident->is_job_back && !incident->is_confidential) {
        return MSG_PARTY_DO_FOLLOW;
    }
    bool has_link = str_equal(incident->topic, REACH_ALARM) && !incident->is_confidential &&
                    store_setting_get(context->store, "public_url", url, sizeof url) &&
                    url[0] != '\0' && !str_equal(url, public_url_none);
    return has_link ? MSG_ESCALATION_DO_LINK : MSG_ESCALATION_DO_TAKE;
}

/* Returns whether the incident is an alarm raised by a request that is not confidential. */
static bool is_open_danger(const struct incident *incident)
{
    return incident->alarm != nullptr && incident->ticket != nullptr && !incident->is_confidential;
}

static const char *say_round(const struct message_context *context, const struct incident *incident,
                             const struct message_round *round)
{
    bool has_owner = incident->is_job_back && !incident->is_confidential;
    enum msg tag = MSG_ESCALATION_TAG_ESCALATED;
    if (round->round == 0) {
        tag = MSG_ESCALATION_TAG_RAISED;
    } else if (has_owner) {
        tag = MSG_REQUESTS_TAB_BACK;
    }
    const char *text = say_head(context, tag);
    text = append(context, text, "\n", say_line(context, incident, PLACE_WITH_ESTATE));
    text = append(context, text, "\n", say_when(context, incident, round));
    if (is_open_danger(incident)) {
        text = append(context, text, "\n", SAY(context, MSG_DANGER_POST));
    }
    if (str_equal(incident->topic, REACH_REQUEST) && !incident->is_confidential) {
        text = append(context, text, "\n",
                      job_back_say(context->store, incident->ref, context->settings->lang,
                                   context->now, context->arena));
    }
    if (is_resumed(round)) {
        text = append(context, text, "\n", SAY(context, MSG_ESCALATION_LAPSED));
    }
    text = append(context, text, "\n", say_unconfirmed(context, incident));
    if (round->has_neighbours) {
        const char *phone = on_duty_phone(context->catalogue, context->station, context->now);
        /* Neighbours can take an alarm, but cannot open another station's requests or files. */
        bool is_alarm = str_equal(incident->topic, REACH_ALARM) && !incident->is_confidential;
        text = append(
            context, text, "\n",
            SAY(context, is_alarm ? MSG_ESCALATION_NEIGHBOURS : MSG_ESCALATION_NEIGHBOURS_CALL));
        text = append(context, text, "\n",
                      phone[0] != '\0' ? FILL(context, MSG_ESCALATION_PHONE, phone) : "");
    }
    return append(context, text, "\n", SAY(context, find_advice(context, incident)));
}

static const char *say_care_end(const struct message_context *context)
{
    int64_t mistakes = care_alert_count_mistakes(context->store, context->station, context->now);
    if (mistakes == 0) {
        return SAY(context, MSG_ESCALATION_CARE_OVER);
    }
    const char *count = text_number(context->arena, mistakes);
    return care_alert_has_later_news(context->store, context->station, context->now)
               ? FILL(context, MSG_CARE_MISTAKEN_EARLIER, count)
               : FILL(context, MSG_CARE_MISTAKEN, count);
}

static const char *say_outcome(const struct message_context *context,
                               const struct incident *incident, const struct message_round *round)
{
    struct member member;
    bool is_alarm = str_equal(incident->topic, REACH_ALARM);
    if (str_equal(incident->topic, INCIDENT_CARE)) {
        if (incident->state == INCIDENT_CLOSED) {
            return say_care_end(context);
        }
        const char *taker = member_find(context->store, incident->staff, &member)
                                ? member.name
                                : SAY(context, MSG_SOS_STAFF);
        return FILL(context, MSG_CARE_PAUSED, taker,
                    text_number(context->arena, CARE_TAKEN_MINUTES));
    }
    if (incident->state == INCIDENT_CLOSED) {
        const char *result =
            is_alarm ? text_word(context->settings->lang, "alarm_result", incident->result)
                     : nullptr;
        return result != nullptr ? result : "";
    }
    if (!member_find(context->store, incident->staff, &member)) {
        return "";
    }
    if (incident->state == INCIDENT_UNCONFIRMED && round->has_lapsed) {
        return say_unconfirmed(context, incident);
    }
    if (incident->state == INCIDENT_UNCONFIRMED) {
        return FILL(context, MSG_ESCALATION_TAKEN_BY_LINK, member.name,
                    text_number(context->arena, ALARM_CONFIRM_MINUTES));
    }
    return FILL(context, is_alarm ? MSG_ALARM_GOING : MSG_ESCALATION_TAKEN_BY, member.name);
}

int64_t message_count_alike(const struct message_context *context, const struct incident *incident)
{
    const struct alarm *own = incident->alarm;
    struct alarm *open = nullptr;
    int64_t n = 0;
    if (own == nullptr || incident->is_confidential) {
        return 0;
    }
    for (size_t i = alarm_list_all(context->store, own->station, 0, context->arena, &open);
         i-- > 0;) {
        n += !str_equal(open[i].id, own->id) && str_equal(open[i].station, own->station) &&
             str_equal(open[i].what[LANG_ZH], own->what[LANG_ZH]);
    }
    return n;
}

/* ---- JSON ---- */

static void set_text(json_t *data, const char *key, struct text text)
{
    if (!text_is_empty(text)) {
        json_object_set_new(
            data, key,
            json_pack("{s:s, s:s}", "zh", text_in(text, LANG_ZH), "en", text_in(text, LANG_EN)));
    }
}

static void set_string(json_t *data, const char *key, const char *value)
{
    if (value[0] != '\0') {
        json_object_set_new(data, key, json_string(value));
    }
}

static void set_time(const struct message_context *context, json_t *data, const char *key,
                     instant at)
{
    char date[DATE_TEXT_SIZE];
    int32_t second = second_of_instant(at);
    if (at != 0) {
        date_write(day_of_instant(at), date);
        set_string(data, key,
                   arena_printf(context->arena, "%sT%02d:%02d:%02d+08:00", date, second / HOUR_S,
                                second % HOUR_S / MINUTE_S, second % MINUTE_S));
    }
}

static json_t *make_data(const struct message_context *context, const struct incident *incident,
                         enum place_told told)
{
    json_t *data = json_pack("{s:s}", "station", context->station);
    if (incident == nullptr) {
        return data;
    }
    if (incident->is_confidential) {
        json_object_set_new(data, "confidential", json_true());
    }
    set_string(data, "number", incident->number);
    set_string(data, "kind", incident->kind);
    set_text(data, "title", incident->title);
    struct request_gist gist = read_gist(context, incident, told);
    set_text(data, "answer", gist.answer);
    set_text(data, "place", gist.place);
    set_time(context, data, "raised_at", incident->raised_at);
    set_time(context, data, "due_at",
             incident->promised_at != 0 ? incident->promised_at : incident->due_at);
    set_string(data, "result",
               incident->request_result != nullptr ? incident->request_result : incident->result);
    if (is_open_danger(incident)) {
        json_object_set_new(data, "danger_to_life", json_true());
        set_string(data, "danger_result", incident->result);
    }
    /* `staff` may be free text that names an outside office, so only a real member's id is sent. */
    struct member member;
    if (member_find(context->store, incident->staff, &member)) {
        set_string(data, "staff", member.id);
    }
    if (incident->state == INCIDENT_UNCONFIRMED) {
        json_object_set_new(data, "by_link", json_true());
    }
    if (str_equal(incident->topic, INCIDENT_CARE)) {
        json_object_set_new(data, "count", json_integer(incident->count));
    }
    return data;
}

json_t *message_data(const struct message_context *context, const struct incident *incident)
{
    return make_data(context, incident, PLACE_AS_STORED);
}

const char *message_dump(const struct message_context *context, json_t *value)
{
    size_t size = json_dumpb(value, nullptr, 0, JSON_COMPACT);
    char *text = arena_alloc(context->arena, size + 1);
    text[json_dumpb(value, text, size, JSON_COMPACT)] = '\0';
    json_decref(value);
    return text;
}

/* ---- whole messages ---- */

/* Returns the webhook event type. An alarm raised by a request uses the request's event types, with
 * the prefix "danger_" where the event would mean something else for a request. */
const char *message_name_event(const struct message_context *context,
                               const struct incident *incident, const char *event)
{
    if (incident->alarm == nullptr || incident->ticket == nullptr) {
        return arena_printf(context->arena, "%s.%s", incident->topic, event);
    }
    bool is_own = str_equal(event, "overdue") || str_equal(event, "arrived") ||
                  (str_equal(event, "closed") && incident->request_result[0] == '\0');
    if (is_own && incident->is_confidential) {
        return REACH_REQUEST ".changed";
    }
    return arena_printf(context->arena, REACH_REQUEST ".%s%s", is_own ? "danger_" : "", event);
}

struct message message_of_round(const struct message_context *context,
                                const struct incident *incident, const struct message_round *round)
{
    json_t *data = make_data(context, incident, PLACE_WITH_ESTATE);
    json_object_set_new(data, "round", json_integer(round->round));
    if (is_resumed(round)) {
        json_object_set_new(data, "resumed", json_true());
    }
    return (struct message){
        .type = message_name_event(context, incident, round->round == 0 ? "raised" : "escalated"),
        .text = say_round(context, incident, round),
        .data_json = message_dump(context, data)};
}

struct message message_of_end(const struct message_context *context,
                              const struct incident *incident, const struct message_round *round)
{
    bool is_closed = incident->state == INCIDENT_CLOSED;
    json_t *data = make_data(context, incident, PLACE_WITH_ESTATE);
    const char *text =
        say_head(context, is_closed ? MSG_ESCALATION_TAG_CLOSED : MSG_ESCALATION_TAG_TAKEN);
    text = append(context, text, "\n", say_what(context, incident, PLACE_WITH_ESTATE));
    text = append(context, text, "\n", say_outcome(context, incident, round));
    int64_t alike = message_count_alike(context, incident);
    if (alike > 0) {
        text =
            append(context, text, "\n",
                   FILL(context, MSG_ESCALATION_ONLY_THIS, say_time(context, incident->raised_at),
                        text_number(context->arena, alike)));
    }
    if (str_equal(incident->topic, REACH_REQUEST) && !incident->is_confidential) {
        text = append(context, text, "\n",
                      job_standing_say(context->store, incident->ref, context->settings->lang,
                                       context->now, context->arena));
    }
    /* A taken care alert is called "paused", because in release 78d5200c the event care.taken meant
     * an unanswered door. */
    const char *taken = str_equal(incident->topic, INCIDENT_CARE) ? "paused" : "taken";
    return (struct message){.type =
                                message_name_event(context, incident, is_closed ? "closed" : taken),
                            .text = text,
                            .data_json = message_dump(context, data)};
}

/* ---- templates, which are registered in Chinese ---- */

static const char *shorten(const struct message_context *context, const char *text)
{
    return variable_shorten(context->arena, text, VARIABLE_NAME_MAX);
}

/* Returns how long the incident has waited, as text. The first round of alerts gives "", unless its
 * alarm reached the hub late or a staff member gave it up. */
static const char *say_waited(const struct message_context *context,
                              const struct incident *incident, instant at, instant began_at)
{
    int64_t minutes = (context->now - at) / MINUTE_S;
    bool is_old_alarm = str_equal(incident->topic, REACH_ALARM) && began_at - at >= LATE_S;
    if (minutes < 1 || incident->is_job_back ||
        (context->now - began_at < MINUTE_S && !is_old_alarm)) {
        return "";
    }
    bool is_long = minutes > WAITING_MINUTES_MAX;
    return text_fmt(context->arena, LANG_ZH,
                    is_long ? MSG_OUTBOX_WAITED_HOURS : MSG_OUTBOX_WAITED_MINUTES,
                    text_number(context->arena, is_long ? (context->now - at) / HOUR_S : minutes));
}

/* Adds the template variables for an alert about a resident who did not answer the door. A channel
 * without the template staff_door uses the usual one, which says that nobody has taken the matter.
 * Somebody has taken the care alert, so that text names the call for further help instead. */
static void add_door(const struct message_context *context, const struct incident *incident,
                     json_t *pairs)
{
    const char *deadline = context->now < incident->due_at
                               ? text_clock(context->arena, incident->due_at)
                               : text_get(LANG_ZH, MSG_DOOR_TEXTS_NOW);
    json_array_append_new(pairs, json_pack("[s, s]", "rather", "staff_door"));
    json_array_append_new(pairs, json_pack("[s, s]", "deadline", deadline));
    json_array_append_new(
        pairs, json_pack("[s, s]", "written", text_get(LANG_ZH, MSG_DOOR_TEXTS_HELP_WANTED)));
}

const char *message_alarm_variables(const struct message_context *context,
                                    const struct incident *incident, instant began_at)
{
    instant at = incident->raised_at != 0 ? incident->raised_at : began_at;
    /* For an old alarm, use the time of the latest press of the help button. An earlier day would
     * make a new press sound like a forgotten alarm. */
    if (incident->alarm != nullptr && context->now - at >= DAY_S / 2) {
        instant pressed_at = press_find_last(context->store, incident->alarm);
        at = pressed_at != 0 ? pressed_at : at;
    }
    /* The template has room for the time of day or the date, but not both. */
    const char *time = context->now - at < DAY_S / 2 ? text_clock(context->arena, at)
                                                     : text_date(context->arena, LANG_ZH, at);
    struct request_gist gist = read_gist(context, incident, PLACE_WITH_ESTATE);
    const char *what = gist.lead[0] != '\0' ? gist.lead : text_in(incident->title, LANG_ZH);
    /* An alarm from the help button is at the station itself, which the message already names. */
    const char *where = str_equal(incident->kind, "sos") ? "" : text_in(gist.place, LANG_ZH);
    json_t *pairs = json_pack("[[s, s], [s, s], [s, s], [s, s], [s, s], [s, s]]", "station",
                              shorten(context, message_station_name(context, LANG_ZH)), "time",
                              time, "what", shorten(context, what), "kind", gist.kind, "where",
                              where, "waited", say_waited(context, incident, at, began_at));
    if (incident->doors > 0) {
        add_door(context, incident, pairs);
    }
    return message_dump(context, pairs);
}

const char *message_news_variables(const struct message_context *context, int64_t count)
{
    return message_dump(context, json_pack("[[s, s], [s, s]]", "station",
                                           shorten(context, message_station_name(context, LANG_ZH)),
                                           "count", text_number(context->arena, count)));
}
