/* Builds one message about the hub's health and sends it to people. Private to this folder. */
#ifndef FEATURES_HEALTH_POST_H
#define FEATURES_HEALTH_POST_H

#include "features/health/health.h"

struct json_t;

enum health_post_kind { HEALTH_POST_BEGAN, HEALTH_POST_ENDED, HEALTH_POST_RETURNED };

struct health_line {
    const char *check;
    struct health_words says, remedy; /* The remedy's texts may be NULL. */
    enum health_audience audience;
    struct health_line *next;
};

struct health_post {
    enum health_post_kind kind;
    bool is_urgent; /* The message goes to every manager, even in the quiet hours. */
    struct health_line *first, *last;
};

void health_post_add(struct health_post *post, struct arena *arena, struct health_line line);
/* Whether there is any channel that may reach this audience. */
bool health_post_has_way(struct store *store, enum health_audience audience);
/* Queues the message, inside a transaction. Technicians and managers each get only the lines meant
 * for them, and nothing if there are none. */
void health_post_send(struct store *store, struct arena *arena, const struct health_post *post,
                      instant now);

/* Returns the JSON value as text, and releases the value. */
const char *health_dump_json(struct arena *arena, struct json_t *value);

#endif
