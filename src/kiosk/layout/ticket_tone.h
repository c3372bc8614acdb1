/* The colours of a ticket's description on the kiosk. */
#ifndef KIOSK_LAYOUT_TICKET_TONE_H
#define KIOSK_LAYOUT_TICKET_TONE_H

#include "features/tickets/description.h"
#include "kiosk/layout/canvas.h"

/* Converts a ticket's tone to a kiosk colour. An unknown tone, which a newer hub may send, becomes
 * grey. */
static inline enum tone tone_of_ticket(enum ticket_tone tone)
{
    static const enum tone tones[] = {[TICKET_PLAIN] = TONE_GREY,
                                      [TICKET_GOOD] = TONE_GOOD,
                                      [TICKET_INFO] = TONE_BLUE,
                                      [TICKET_WARNING] = TONE_YELLOW,
                                      [TICKET_BAD] = TONE_RED};
    return (size_t)tone < sizeof tones / sizeof tones[0] ? tones[tone] : TONE_GREY;
}

#endif
