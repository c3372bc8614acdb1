/* The words and the JSON of messages to staff. They are made of a `struct incident` and of names
 * from the content, and of nothing else. Results lie in the arena. */
#ifndef FEATURES_ESCALATION_MESSAGE_H
#define FEATURES_ESCALATION_MESSAGE_H

#include "features/escalation/content.h"
#include "features/escalation/incident.h"

struct json_t;
struct message_context;

/* A drill and a rehearsal put this between a round of the ladder and the outbox. */
struct message_outlet {
    int (*add)(const struct message_context *context, const struct notification *notification);
    /* If it is set, it lists the round's messages in place of the outbox, and nothing is written.
     */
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
    const struct message_outlet *outlet; /* NULL: none */
};
struct message_context message_begin(struct store *store, struct arena *arena, const char *station,
                                     instant now);

/* notification_add, through the outlet. */
int message_add(const struct message_context *context, const struct notification *notification);
bool message_is_rehearsed(const struct message_context *context);

/* Where the ladder is. */
struct message_round {
    int64_t round; /* from 0 */
    instant began_at;
    bool has_lapsed; /* The ladder began again because a taking by link lapsed. */
    bool has_neighbours;
};

/* One post for robots and webhooks. */
struct message {
    const char *type, *text, *data_json;
};
/* Calls somebody to a waiting incident. */
struct message message_of_round(const struct message_context *context,
                                const struct incident *incident, const struct message_round *round);
/* The webhook's type for this event, such as "alarm.raised". */
const char *message_name_event(const struct message_context *context,
                               const struct incident *incident, const char *event);
/* Says that the incident was taken or closed. */
struct message message_of_end(const struct message_context *context,
                              const struct incident *incident, const struct message_round *round);

/* The variables of the templates staff_alarm and staff_door with their calls, and of staff_news. */
const char *message_alarm_variables(const struct message_context *context,
                                    const struct incident *incident, instant began_at);
const char *message_news_variables(const struct message_context *context, int64_t count);

/* ---- parts for routine news ---- */

const char *message_station_name(const struct message_context *context, enum lang lang);
/* The title, place, number and due time in one line. */
const char *message_line(const struct message_context *context, const struct incident *incident);
/* The same for a post about one request, which can name the estate of an encrypted door. */
const char *message_line_with_estate(const struct message_context *context,
                                     const struct incident *incident);
/* The webhook's data, for the caller to extend. Without an incident it names only the station. */
struct json_t *message_data(const struct message_context *context, const struct incident *incident);
/* Releases the value. */
const char *message_dump(const struct message_context *context, struct json_t *value);
/* How many other open alarms of the station a reader could mistake for this one. */
int64_t message_count_alike(const struct message_context *context, const struct incident *incident);

#endif
