/* Routine news for staff. A webhook gets each event at once. For people the events wait and are
 * then sent as one bundle, outside the quiet hours: the station's robots name who is responsible,
 * and those members get a text if the content asks for it. Events that staff have handled meanwhile
 * are left out. Hub only, in a batch. */
#ifndef FEATURES_ESCALATION_NEWS_H
#define FEATURES_ESCALATION_NEWS_H

#include "core/fleet/trouble.h"
#include "core/store/mechanism.h"
#include "features/escalation/content.h"

struct json_t;
struct message_context;

#define NEWS_DUE "staff_news"

/* `event` tells this event from others of the same kind and ticket. */
void news_add_request(struct store *store, enum news_kind kind, const char *ticket, int64_t event,
                      instant happened_at, instant now);
/* Tells only webhooks that a request has ended. `word` is its new state. */
void news_add_outcome(struct store *store, const char *word, const char *ticket, int64_t event,
                      instant happened_at, instant now);
/* The trouble stays news while its row in the table kiosk_trouble says that it is present. */
void news_add_trouble(struct store *store, const struct kiosk_row *kiosk, const char *trouble,
                      instant now);

/* Tells the station's managers how many care files wait to be followed up
 * (features/care/concern.h). It does so by day only, and once a day however often it is called. */
void news_send_care(struct store *store, const char *station, instant now);

/* Posts the line for this member and texts her, or the managers if she has no phone. Each member
 * gets one post and one text under the same `name` and `at`. */
void news_send_to_member(const struct message_context *context, const char *name, instant at,
                         const char *member, const char *line);
/* Posts the line and the event `type` at once, also in the quiet hours, and once under `at`. With
 * `is_urgent` it also texts all the station's staff. It takes over `data`. */
void news_send_to_all(const struct message_context *context, const char *type, instant at,
                      const char *line, struct json_t *data, bool is_urgent);

/* Posts the line for the station's managers, and texts them. It does so once a day under one name.
 * The caller keeps out of the quiet hours. */
void news_send_to_managers(const struct message_context *context, const char *name,
                           const char *line);

/* Sends the bundle of the station that the job's key names. */
void news_run(struct store *store, const struct due_row *due, instant now);

#endif
