/* Composes the texts of the alarm that a request about danger to life raises: its kind, the event
 * and the place. */
#ifndef FEATURES_EMERGENCY_LIFE_WORDS_H
#define FEATURES_EMERGENCY_LIFE_WORDS_H

#include "core/content/catalogue/catalogue.h"
#include "features/emergency/alarm.h"

/* A request that reports danger to life. */
struct life_report {
    const char *ticket, *kiosk, *kind, *urgency, *grid;
    const char *body; /* the body of the op that filed the request */
};

/* Fills in the alarm's kind, what has happened and where. Every visitor can read these texts, so
 * they are names from the content and never depend on a personal answer. */
void life_words_fill(struct store *store, const struct life_report *report, struct alarm *alarm);
/* Makes the alarm discreet, and replaces its words by neutral ones. */
void life_words_hide(struct alarm *alarm);

#endif
