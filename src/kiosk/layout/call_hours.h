/* The hours in which a station's staff ring back about a request. */
#ifndef KIOSK_LAYOUT_CALL_HOURS_H
#define KIOSK_LAYOUT_CALL_HOURS_H

struct canvas;
struct request_kind;
struct urgency;

/* Returns the staffed hours in words. Returns NULL if the form takes no phone number or asks for a
 * time, if the limit also runs while nobody is there, or if the station names no staffed hours. */
const char *call_hours_say(const struct canvas *canvas, const struct request_kind *kind,
                           const struct urgency *urgency);

#endif
