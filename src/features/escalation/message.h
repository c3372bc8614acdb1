/* Composes the text and JSON of messages to staff, using only a `struct incident` and names from
 * the content. Results are allocated in the context's arena. */
#ifndef FEATURES_ESCALATION_MESSAGE_H
#define FEATURES_ESCALATION_MESSAGE_H

#include "features/escalation/content.h"
#include "features/escalation/incident.h"

struct json_t;
struct message_context;

/* Intercepts the messages of an escalation round on their way to the outbox. Drills and rehearsals
 * use it. */
struct message_outlet {
    int (*add)(const struct message_context *context, const struct notification *notification);
    /* If set, this function lists the round's messages instead of the outbox, and nothing is
     * written. */
    size_t (*list)(const struct message_context *context, struct notification_entry **out);
    void *ctx;
};

struct message_context {
    struct store *store;
    struct arena *arena;
    const struct catalogue *catalogue;
    const struct escalation *settings;
    const char *station;
    instant now;
    const struct message_outlet *outlet; /* NULL if messages go straight to the outbox */
};
struct message_context message_begin(struct store *store, struct arena *arena, const char *station,
                                     instant now);

/* Queues a message like notification_add, but through the context's outlet if it has one. */
int message_add(const struct message_context *context, const struct notification *notification);
bool message_is_rehearsed(const struct message_context *context);

/* The round that an incident's escalation has reached. */
struct message_round {
    int64_t round; /* from 0 */
    instant began_at;
    /* The escalation began again, because the alarm was taken through a notification's link and
     * nobody confirmed that in time. */
    bool has_lapsed;
    bool has_neighbours;
};

/* One post for group chat robots and webhooks. */
struct message {
    const char *type, *text, *data_json;
};
/* Returns the message that calls staff to a waiting incident. */
struct message message_of_round(const struct message_context *context,
                                const struct incident *incident, const struct message_round *round);
/* Returns the webhook event type for this event of the incident, such as "alarm.raised". */
const char *message_name_event(const struct message_context *context,
                               const struct incident *incident, const char *event);
/* Returns the message that says the incident was taken or closed. */
struct message message_of_end(const struct message_context *context,
                              const struct incident *incident, const struct message_round *round);

/* The next two functions return template variables: for staff_alarm and staff_door with their voice
 * calls, and for staff_news. */
const char *message_alarm_variables(const struct message_context *context,
                                    const struct incident *incident, instant began_at);
const char *message_news_variables(const struct message_context *context, int64_t count);

/* ---- parts for routine news ---- */

const char *message_station_name(const struct message_context *context, enum lang lang);
/* Returns the incident's title, place, ticket number or alarm id, and due time in one line. */
const char *message_line(const struct message_context *context, const struct incident *incident);
/* Like message_line, for a post about a single request. Such a post can name the housing estate of
 * an encrypted address. */
const char *message_line_with_estate(const struct message_context *context,
                                     const struct incident *incident);
/* Returns the JSON payload for webhooks, which the caller may extend. If `incident` is NULL it
 * names only the station. */
struct json_t *message_data(const struct message_context *context, const struct incident *incident);
/* Returns the JSON value as text, and releases the value. */
const char *message_dump(const struct message_context *context, struct json_t *value);
/* Returns how many other open alarms of the station a recipient could mistake for this one. */
int64_t message_count_alike(const struct message_context *context, const struct incident *incident);

#endif
