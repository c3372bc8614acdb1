/* Works out the news that the holder of a slip must be sent. News is computed from the present
 * state of the slip's tickets, so the same function says what to queue and whether a queued message
 * is still true. */
#ifndef FEATURES_RESIDENT_TEXTS_NEWS_H
#define FEATURES_RESIDENT_TEXTS_NEWS_H

#include "core/store/store.h"
#include "features/notifications/resident_templates.h"
#include "lib/messaging/messaging.h"

/* The topic of these messages in the outbox. Their ref is the number on the slip. */
#define NEWS_TOPIC "resident"

enum { NEWS_REMINDER_S = 16 * HOUR_S }; /* on the day before */

enum news_kind {
#define NEWS_ENUM(constant, name, variables) NEWS_##constant,
    RESIDENT_TEXT_LIST(NEWS_ENUM)
#undef NEWS_ENUM
};

struct news {
    enum news_kind kind;
    const char *key; /* names the event, and is the same after a restore */
    const char *ticket, *station;
    const char *variables_json;
    int64_t envelope_op;
    instant happened_at; /* in the future for a reminder that is not due yet */
    instant useful_until;
    unsigned names; /* the terms that its text gives (core/domain/terms.h) */
    const struct news *next;
};

/* The news of a slip, in the arena; NULL if there is none. A slip without a phone has none. */
const struct news *news_list(struct store *store, const char *slip, instant now,
                             struct arena *arena);
const char *news_template_name(enum news_kind kind, enum messaging_way way);
/* The terms that the template gives. */
unsigned news_find_terms_named(enum news_kind kind);
/* Whether `neutral_news` is sent in its place by a channel that lacks its template. */
bool news_may_be_neutral(enum news_kind kind);
/* `at` itself by day, and the next morning at night. */
instant news_daytime_from(instant at);
instant news_loan_reminder_at(instant lent_at, instant due_at);

#endif
