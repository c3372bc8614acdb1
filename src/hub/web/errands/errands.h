/* The staff's pages of the errand guide.
 *
 *   GET  /errands[?words=…&from=N&done=OP&said=WORD]   the list, and the form for a file
 *   POST /errands        confirm=ID with seen=DIGEST, undo=OP, or tile=1
 *   GET  /errands.xlsx   the confirmed errands, in a form that loads again; with blank=1 a template
 *   POST /import/errands a file, the answers to its questions, and then its confirmation */
#ifndef HUB_WEB_ERRANDS_ERRANDS_H
#define HUB_WEB_ERRANDS_ERRANDS_H

#include "hub/web/counter_private.h"

#define ERRANDS_ROOT "/errands"
#define ERRANDS_IMPORT COUNTER_IMPORT "/errands"

turn_handler errands_show_list, errands_take_form, errands_export, errands_take_import;

/* ---- shared by the files of this folder ---- */

/* Returns the station that the page is about. If the staff member may not edit its content, sets an
 * error response and returns NULL. */
const struct station *errands_enter(struct turn *turn);
bool errands_may_share(const struct turn *turn);
/* Redirects to the list of errands, which then shows the message "errand_said.WORD", where WORD is
 * `word`. */
enum counter_next errands_return(struct turn *turn, const char *word);
/* Publishes the edits at once, without using the staff member's draft, and redirects to the list of
 * errands. */
enum counter_next errands_publish(struct turn *turn, const json_t *edits, const char *word);
void errands_begin_upload(struct html *html, const char *station);
void errands_put_file_form(const struct turn *turn, struct html *html);

#endif
