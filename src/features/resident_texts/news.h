/* Works out the SMS or calls that a resident must get about the tickets on one receipt. They are
 * computed from the tickets' present state, so the same function says what to queue and whether a
 * queued message is still true. */
#ifndef FEATURES_RESIDENT_TEXTS_NEWS_H
#define FEATURES_RESIDENT_TEXTS_NEWS_H

#include "core/store/store.h"
#include "features/notifications/resident_templates.h"
#include "lib/messaging/messaging.h"

/* The topic of messages to residents in the outbox. Their `ref` is the ticket number on the
 * receipt. */
#define NEWS_TOPIC "resident"

enum { NEWS_REMINDER_S = 16 * HOUR_S }; /* reminders are sent at 16:00 on the day before */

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
    /* the set of the ticket's details (TERM_ bits, core/domain/terms.h) that the message states */
    unsigned names;
    const struct news *next;
};

/* Returns the messages for the receipt with the ticket number `slip`, in the arena, or NULL if
 * there are none. A receipt without a phone number has none. */
const struct news *news_list(struct store *store, const char *slip, instant now,
                             struct arena *arena);
const char *news_template_name(enum news_kind kind, enum messaging_way way);
/* Returns the set of a ticket's terms (core/domain/terms.h) that this kind's template states. */
unsigned news_find_terms_named(enum news_kind kind);
/* Returns whether a channel that lacks this kind's template may send `neutral_news` instead. */
bool news_may_be_neutral(enum news_kind kind);
/* Returns `at` if it is in the daytime, and otherwise the next morning. */
instant news_daytime_from(instant at);
instant news_loan_reminder_at(instant lent_at, instant due_at);

#endif
