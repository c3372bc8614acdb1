/* The wizard's steps, and the drafts that hold their answers. */
#ifndef HUB_WEB_SETUP_STEPS_H
#define HUB_WEB_SETUP_STEPS_H

#include "hub/web/setup/setup.h"
#include "service/setup/station.h"

/* The steps are the tables of the answers, the choice of programmes, and their promises. */
enum { STEP_PROGRAMMES = SETUP_TABLES, STEP_PROMISES, SETUP_STEPS };

/* Every form has this field, so that a step whose fields were all emptied still has a draft. */
#define SETUP_SEEN "f.seen"

#define SETUP_TAKE "f.take."

const char *step_word(int step);
/* Its page after COUNTER_ROOT, which is also the key of its draft. */
const char *step_link(struct arena *arena, int step);
/* The step of turn->rest. -1: the answer is made, because there is no such step or the member may
 * not start a station. */
int step_require(struct turn *turn);
struct web_draft step_draft(const struct turn *turn, int step);
const char *step_field(struct arena *arena, enum setup_table table, size_t row, size_t column);
/* Reads a table from the fields of its form. */
void step_read_table(const char *fields, enum setup_table table, struct arena *arena,
                     struct setup_answers *answers);
/* The answers of all drafts, in the turn's arena. */
struct setup_answers *step_read_answers(const struct turn *turn);
/* The first table before this step that has a problem, or -1. */
int step_find_unfinished(const struct turn *turn, struct setup_answers *answers, int before);
/* Redirects to a step, with its problems shown. */
enum counter_next step_go_to_problems(struct turn *turn, int step);

/* fields.c: the body of a step's form. */
void step_put_table(struct html *html, const struct setup_answers *answers, enum setup_table table,
                    size_t rows);
/* False: the examples cannot be read. */
bool step_put_programmes(struct html *html, const char *fields);
/* Writes the promises of the station that the drafts describe, and the choice as hidden fields. So
 * the form starts the station that was shown, whatever another tab has ticked since. */
enum status step_put_promises(const struct turn *turn, struct html *html,
                              const struct setup_answers *answers);
/* Reads the ticked programmes from a form's fields. */
void step_read_programmes(const char *form, struct arena *arena, struct setup_order *order);

#endif
