/* The booking rules that a new event gets unless its editor decides otherwise. They are written
 * into the event explicitly, so that the meaning of a missing key in existing content files does
 * not change. */
#ifndef FEATURES_STUDIO_EVENT_DEFAULTS_H
#define FEATURES_STUDIO_EVENT_DEFAULTS_H

#include <jansson.h>

#include "core/domain/calendar.h"

/* Sets the initial values of the web form for a new event (core/content/load/key_forms.c). */
void event_defaults_begin(json_t *event);
/* Completes a new event's booking rules: limits the people per booking to the number of places,
 * reserves some places for the kiosk, and opens booking up to the last date. If the event needs no
 * booking, the rules are removed. */
void event_defaults_complete(json_t *event, day_number today);
/* Recomputes the default booking rules after an event's places or dates have changed. A rule is
 * updated only if it had its default value and the editor did not change it. */
void event_defaults_follow(const json_t *was, json_t *now, day_number today);

#endif
