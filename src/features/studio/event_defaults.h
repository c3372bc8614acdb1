/* The booking rules that a new event gets unless its editor decides otherwise. They are written
 * into the event, because a missing key means what it has always meant in a file. */
#ifndef FEATURES_STUDIO_EVENT_DEFAULTS_H
#define FEATURES_STUDIO_EVENT_DEFAULTS_H

#include <jansson.h>

#include "core/domain/calendar.h"

/* Sets the keys that the web form (core/content/load/key_forms.c) begins with. */
void event_defaults_begin(json_t *event);
/* Fits a new event's party to its places, keeps some of them for the kiosk, and opens booking up
 * to the last date. An event that needs no booking loses the rules. */
void event_defaults_complete(json_t *event, day_number today);
/* After a change of places or dates, fits those of these keys again that were at their defaults
 * and that the change has left alone. */
void event_defaults_follow(const json_t *was, json_t *now, day_number today);

#endif
