/* All templates of texts and calls. The provider approves their wording and gives each an id, which
 * a channel stores under the template's name. */
#ifndef FEATURES_NOTIFICATIONS_TEMPLATES_H
#define FEATURES_NOTIFICATIONS_TEMPLATES_H

#include <stddef.h>

#include "base/arena.h"
#include "features/notifications/resident_templates.h"
#include "features/notifications/staff_templates.h"
#include "lib/messaging/messaging.h"

/* The templates of texts and calls to a partner's phone. assets/manual/technicians/messages.md
 * gives the wording to register. */
#define PARTY_TEMPLATE_LIST(X)                                                                     \
    X(PARTY_JOB, "party_job", "station what")                                                      \
    X(PARTY_JOB_CALL, "party_job_call", "station what")                                            \
    X(PARTY_REMINDER, "party_reminder", "station what")                                            \
    X(PARTY_REMINDER_CALL, "party_reminder_call", "station what")                                  \
    X(PARTY_OFF, "party_off", "station what")                                                      \
    X(PARTY_OFF_CALL, "party_off_call", "station what")

#define TEMPLATE_LIST(X)                                                                           \
    STAFF_TEMPLATE_LIST(X)                                                                         \
    PARTY_TEMPLATE_LIST(X) RESIDENT_TEMPLATE_LIST(X) X(PHONE_CODE, "phone_code", "code")

struct message_template {
    const char *name;
    const char *variables; /* their names in order, with a space between them */
};

/* Returns the template at this index, or NULL after the last one. */
const struct message_template *template_at(size_t index);
const struct message_template *template_find(const char *name);
/* A template whose name ends with "_call" is spoken; the others are texts. */
enum messaging_way template_way(const struct message_template *template);
/* Returns the template NAME_short_call for the voice template NAME_call, or NULL if there is none.
 * Aliyun's shared mode approves only voice templates with at most two variables, so each longer one
 * has a short form. Messages are queued under the long name, and a channel that has registered the
 * short form uses it instead. */
const struct message_template *template_find_short(const char *name);
/* Returns whether the template is for staff or partners, so that the provider gets no resident's
 * phone number through it. */
bool template_is_for_staff(const struct message_template *template);
/* Returns the template's text as it must be registered with the provider, with the variables in
 * that provider's syntax. */
const char *template_wording(const struct message_template *template, enum messaging_kind provider,
                             struct arena *arena);

#endif
