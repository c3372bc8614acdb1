/* A bar below the kiosk's screens, by which a user with only a mouse gets back to the desktop. It
 * has a note and two buttons. The demo asks for it with --bar, and supplies the words. The screens
 * are unaware of the bar, and just get a lower area. Main thread only. */
#ifndef KIOSK_WINDOW_BAR_H
#define KIOSK_WINDOW_BAR_H

#include "base/arena.h"
#include "kiosk/app/event.h"
#include "lib/ui/draw.h"
#include "lib/ui/text.h"

enum bar_part { BAR_NOTE, BAR_MINIMISE, BAR_QUIT, BAR_PARTS };

enum { BAR_TEXT_SIZE = 200 };

struct bar_texts {
    char of[BAR_PARTS][BAR_TEXT_SIZE];
};

/* A zeroed struct means that there is no bar: it takes no room and no events. */
struct bar {
    const struct bar_texts *texts;
    const struct text_measure *measure;
    struct box boxes[BAR_PARTS], box;
    enum bar_part pressed; /* the button that is held down, or BAR_NOTE if none is */
    struct arena arena;
    struct draw_list list;
};

/* Parses "NOTE|MINIMISE|QUIT". Returns false if the text has another form. */
bool bar_parse_texts(const char *text, struct bar_texts *out);

/* Initialises the bar. `texts` and `measure` must outlive it. */
void bar_init(struct bar *bar, const struct bar_texts *texts, const struct text_measure *measure);
void bar_fini(struct bar *bar);
/* Places the bar at the foot of a window of this size. Returns the height that is left for the
 * screens. */
int bar_place(struct bar *bar, int width_px, int height_px);
/* Returns whether the bar has consumed the event. *chosen is the button that the event has
 * released, or else BAR_NOTE. */
bool bar_take_event(struct bar *bar, const struct event *event, enum bar_part *chosen);
/* Returns a display list of the screen with the bar below it. The list is valid until the next
 * call. */
const struct draw_list *bar_add_to(struct bar *bar, const struct draw_list *screen);

#endif
