/* The wizard's steps, and the drafts that hold their answers. */
#ifndef HUB_WEB_SETUP_STEPS_H
#define HUB_WEB_SETUP_STEPS_H

#include "hub/web/hours/form.h"
#include "hub/web/setup/setup.h"
#include "service/setup/station.h"

/* The page of all promises is no step. It is only read, and leads back to the last one. */
enum { STEP_STATION, STEP_HOURS, STEP_PROGRAMMES, SETUP_STEPS, PAGE_PROMISES = SETUP_STEPS };

/* Every form has this field, so that a step whose fields were all emptied still has a draft. After
 * the first step, it names the kind of station for which the form was shown. */
#define SETUP_SEEN "f.seen"
#define SETUP_KIND "f.kind"
/* As the kind, this and a station's id ask for a copy of that station. */
#define SETUP_LIKE "like."

/* What the manager has answered so far, in the turn's arena. */
struct wizard {
    struct turn *turn;
    struct station_kinds kinds;
    const struct station_kind *kind; /* NULL until one is chosen */
    const struct station *model;     /* the station that is copied, or NULL */
    struct setup_answers answers;
    struct nearby nearby;
    struct hours_form hours;
    const char *fields; /* of the last step */
    int unfinished;     /* the first step that is not done */
    struct examples examples;
};

/* Reads the drafts. False: the answer is made, because `page` is -1, the member may not start a
 * station, or the kinds cannot be read. */
bool wizard_enter(struct turn *turn, int page, struct wizard *out);
/* False: the answer is made, because they cannot be read. */
bool wizard_read_examples(struct wizard *wizard);

const char *step_word(int step);
/* The step or page with this word, or -1. */
int step_find(const char *word);
/* Its page after COUNTER_ROOT, which is also the key of its draft. */
const char *step_link(struct arena *arena, int step);
struct web_draft step_draft(const struct turn *turn, int step);
/* Redirects to a step, with its problems shown if it has been begun. */
enum counter_next step_go_to_problems(struct turn *turn, int step);
struct markup step_make_buttons(struct html *html, int step);

/* step_station.c and step_programmes.c write the bodies of the pages. They need the examples. */
void step_put_station(struct wizard *wizard, struct html *html);
void step_put_programmes(struct wizard *wizard, struct html *html);
void step_put_promises(struct wizard *wizard, struct html *html);

#endif
