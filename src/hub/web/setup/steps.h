/* The wizard's steps, and the drafts that hold their answers. */
#ifndef HUB_WEB_SETUP_STEPS_H
#define HUB_WEB_SETUP_STEPS_H

#include "hub/web/hours/form.h"
#include "hub/web/setup/setup.h"
#include "service/setup/station.h"

/* PAGE_PROMISES, the page of all promises, is not a step. It is read-only, and links back to the
 * last step. */
enum { STEP_STATION, STEP_HOURS, STEP_PROGRAMMES, SETUP_STEPS, PAGE_PROMISES = SETUP_STEPS };

/* Every form of the wizard has the field SETUP_SEEN, so that a step whose fields were all emptied
 * still has a draft. After the first step, its value is the kind of station for which the form was
 * shown. */
#define SETUP_SEEN "f.seen"
#define SETUP_KIND "f.kind"
/* As the kind of station, this prefix plus a station's id asks for a copy of that station. */
#define SETUP_LIKE "like."

/* What the manager has answered so far. It is allocated in the HTTP request's arena. */
struct wizard {
    struct turn *turn;
    struct station_kinds kinds;
    const struct station_kind *kind; /* NULL until one is chosen */
    const struct station *model;     /* the station that is copied, or NULL */
    struct setup_answers answers;
    struct nearby nearby;
    struct hours_form hours;
    const char *fields; /* the encoded form of the wizard's final step, the programmes */
    int unfinished;     /* the first step that is not done */
    struct examples examples;
};

/* Reads the saved drafts of all steps into `out`. Returns false, having set the HTTP response, if
 * `page` is -1, the signed-in staff member may not create a station, or the kinds of station cannot
 * be read. */
bool wizard_enter(struct turn *turn, int page, struct wizard *out);
/* Loads the shipped example programmes. Returns false, having set the HTTP response, if they cannot
 * be read. */
bool wizard_read_examples(struct wizard *wizard);

const char *step_word(int step);
/* Returns the step or page whose name in URLs is `word`, or -1. */
int step_find(const char *word);
/* Returns a step's path after COUNTER_ROOT, which is also the key of its draft. */
const char *step_link(struct arena *arena, int step);
struct web_draft step_draft(const struct turn *turn, int step);
/* Redirects to a step, with its problems shown if it has been begun. */
enum counter_next step_go_to_problems(struct turn *turn, int step);
struct markup step_make_buttons(struct html *html, int step);

/* These write the bodies of the wizard's pages (step_station.c, step_programmes.c). Call
 * wizard_read_examples first. */
void step_put_station(struct wizard *wizard, struct html *html);
void step_put_programmes(struct wizard *wizard, struct html *html);
void step_put_promises(struct wizard *wizard, struct html *html);

#endif
