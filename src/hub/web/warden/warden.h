/* The pages for building reps and volunteers (wardens, features/wardens/warden.h). They need no
 * script. */
#ifndef HUB_WEB_WARDEN_WARDEN_H
#define HUB_WEB_WARDEN_WARDEN_H

#include "features/wardens/view.h"
#include "hub/web/frame.h"

#define WARDEN_ROOT "/building"
#define WARDEN_VISIT WARDEN_ROOT "/visit"
#define WARDEN_REPORT WARDEN_ROOT "/report"
/* The value of the report's field "about" that stands for the building. */
#define WARDEN_ABOUT_BUILDING "building"

/* The handlers that show a building rep's home page and report form (pages.c). */
turn_handler warden_show_home, warden_show_report;
/* The handlers for a building rep's posted visit and report forms (forms.c). */
turn_handler warden_take_visit, warden_take_report;
/* Whether the station has the form and the kiosk that a report needs. */
bool warden_can_report(struct store *store, const char *station);

/* ---- shared by pages.c and forms.c ---- */

/* The signed-in warden's building and elders. */
struct warden_page {
    struct warden_reader reader;
    struct warden_charge charge;
    struct warden_elder elders[WARDEN_ELDERS_MAX];
    const char *building; /* the building's name, or "" if the warden has none */
};
struct warden_page *warden_open_page(struct turn *turn, enum lang lang);

/* The report's form as it was filled in. Nothing is NULL. */
struct warden_answers {
    const char *about, *finding, *when, *words;
    bool has_met;
};
/* Shows the report form with these answers. `problem` is shown above it, and may be NULL. */
enum counter_next warden_show_answers(struct turn *turn, const struct warden_answers *answers,
                                      const char *problem);

#endif
