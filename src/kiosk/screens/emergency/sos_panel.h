/* The emergency panel, which a person in trouble must be able to read at a glance: one message, the
 * emergency numbers, the duty phone and the address to give. The panel never has a second page. It
 * takes the largest type in which everything fits. */
#ifndef KIOSK_SCREENS_EMERGENCY_SOS_PANEL_H
#define KIOSK_SCREENS_EMERGENCY_SOS_PANEL_H

#include "kiosk/layout/canvas.h"

struct alarm;

struct sos_panel {
    struct banner message;
    /* the ringing alarm whose address is shown; NULL shows the station's address */
    const struct alarm *about;
    const char *note;             /* a line below the address */
    const struct button *buttons; /* at the foot, each in its half of the width */
    int buttons_len;
};

void sos_panel_put(const struct canvas *canvas, struct box box, const struct sos_panel *panel);

#endif
