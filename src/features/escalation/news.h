/* Routine news for staff. A webhook gets each event at once. For people the events are collected
 * and sent as one bundle, outside the quiet hours: a post in the station's group chats names the
 * responsible staff, who also get an SMS if the settings ask for it. Events that staff have handled
 * meanwhile are left out. Hub only, inside a transaction. */
#ifndef FEATURES_ESCALATION_NEWS_H
#define FEATURES_ESCALATION_NEWS_H

#include "core/fleet/trouble.h"
#include "core/store/mechanism.h"
#include "features/escalation/content.h"

struct json_t;
struct message_context;

#define NEWS_DUE "staff_news"

/* Queues news about a request. `event` distinguishes it from other events of the same kind and
 * ticket. */
void news_add_request(struct store *store, enum news_kind kind, const char *ticket, int64_t event,
                      instant happened_at, instant now);
/* Tells only webhooks that a request has ended. `word` is its new state. */
void news_add_outcome(struct store *store, const char *word, const char *ticket, int64_t event,
                      instant happened_at, instant now);
/* Queues news of a fault at a kiosk. The news is sent only while the table kiosk_trouble still
 * lists the fault as present. */
void news_add_trouble(struct store *store, const struct kiosk_row *kiosk, const char *trouble,
                      instant now);

/* Tells the station's managers how many care files wait to be followed up
 * (features/care/concern.h). It does so by day only, and once a day however often it is called. */
void news_send_care(struct store *store, const char *station, instant now);

/* Posts the text `line` for this staff member in the group chat and sends it by SMS, to the
 * managers if the member has no phone. Each member gets only one post and one SMS for the same
 * `name` and `at`. */
void news_send_to_member(const struct message_context *context, const char *name, instant at,
                         const char *member, const char *line);
/* Posts the text `line` to group chats and the event `type` to webhooks at once, even in the quiet
 * hours, and only once for the same `at`. With `is_urgent` all the station's staff also get an SMS.
 * Takes ownership of `data`. */
void news_send_to_all(const struct message_context *context, const char *type, instant at,
                      const char *line, struct json_t *data, bool is_urgent);

/* Posts the text `line` for the station's managers in the group chat and sends them an SMS, at most
 * once a day for the same `name`. The caller must avoid the quiet hours. */
void news_send_to_managers(const struct message_context *context, const char *name,
                           const char *line);

/* Sends the collected news of the station that the timer's key names. */
void news_run(struct store *store, const struct due_row *due, instant now);

#endif
