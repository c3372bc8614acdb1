/* The studio (features/studio/studio.h) at a terminal: opened for who is signed in and closed with
 * their visit; which of its pages is shown, what is being typed there; its draft to the disk after
 * each step, and what it publishes to the hub. Main thread. */
#ifndef KIOSK_SCREENS_PAGES_EDITING_H
#define KIOSK_SCREENS_PAGES_EDITING_H

#include "features/studio/studio.h"
#include "kiosk/app/screen.h"

/* The longest text of content at four bytes a character, and something too much. */
enum { EDITING_TEXT_SIZE = 6400 };

struct editing {
    struct studio *studio;
    char path[STUDIO_PATH_SIZE];
    enum studio_input_kind input; /* of that page */
    char text[LANG_COUNT][EDITING_TEXT_SIZE];
    int most[LANG_COUNT];
    enum lang writes;  /* which of the two */
    uint64_t stamp;    /* studio_stamp */
    bool is_untouched; /* a number: the first digit takes its place */
    enum lang lang;    /* as before a preview, in which both are tried */
    enum type_scale type_scale;
    struct buf draft; /* given to the disk last */
    bool is_left;     /* Its member has signed out. It stays until the next event, for `draft`. */
    int64_t sent_id;  /* of the intent that it sent last */
};

/* `load` of its screens, to which one goes with a path for ref; "": what the visitor sees on home
 * now. For who may not edit app->editing stays NULL. */
void editing_load(struct app *app);
/* Where a touch or a text has led. */
void editing_go(struct app *app, struct studio_next next, struct effects *effects);
/* Each event, once the rest has taken it. */
void editing_follow(struct app *app, const struct event *event, struct effects *effects);
void editing_close(struct app *app);

#endif
