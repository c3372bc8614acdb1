/* The panel of emergency phone numbers and advice that the search shows when its text suggests a
 * personal crisis. finder.crisis must not be CRISIS_NONE. */
#ifndef KIOSK_SCREENS_BROWSE_CRISIS_PANEL_H
#define KIOSK_SCREENS_BROWSE_CRISIS_PANEL_H

#include "kiosk/layout/canvas.h"

/* Makes the button 叫值班员 (call the staff on duty), which raises an alarm (ACT_SOS). If the
 * crisis is a suspected fraud and staff are present, it only calls them to the kiosk (ACT_CALL). */
struct button crisis_panel_button(const struct canvas *canvas);

struct crisis_panel {
    const struct canvas *canvas;
    int room_px; /* The panel uses the largest type that keeps it within this height. */
    bool has_button;
};
/* Draws the panel and returns its height, which exceeds room_px only if the smallest type does not
 * fit. */
int crisis_panel_put(const struct ui *ui, struct box box, const struct crisis_panel *panel);

#endif
