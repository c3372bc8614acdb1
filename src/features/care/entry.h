/* One entry serves visit, patrol, curtain and call. A terminal counts its own at once.
 *
 * Ops, each with `by` and `person`:
 *   care_enter  way result day   words of CARE_WAY_LIST and CARE_RESULT_LIST; the day that it tells
 *               of, at most CARE_LATE_DAYS ago. Envelope, if any: {notes: {zh, en}, words}
 *               With the result `away`, `back` may give the day of the return.
 *               With `late`: 1, it does not overrule what staff told the register on a later day.
 *               The result `going` takes an alert, and is refused without one.
 *               The result `planned` has its way in `exact_way`. `leaves` and `returns` give the
 *               days; without them it is called off.
 *               `says` is what it says about where she is (whereabouts.h).
 *               `noted_at` is when it was noted, if it has waited on a phone.
 *   care_undo   op [restores] [keeps]   of the entry. With `restores`, the register's state and its
 *               time become what they would be without the entry. With `keeps`, the file's history
 *               records it, and the notes stay for CARE_UNDONE_DAYS. Early releases send neither.
 *   care_restore  op             An entry that was taken back counts again, unless it says `moved`.
 *   care_wish   request urgency kiosk   as of a request that is noted at the desk
 * (features/requests/jot.h), with the same envelope; the hub gives it its number */
#ifndef FEATURES_CARE_ENTRY_H
#define FEATURES_CARE_ENTRY_H

#include "features/care/standing.h"

/* As long as a terminal whose clock nobody trusts may be without a network. */
enum { CARE_LATE_DAYS = 31 };
/* The notes of an entry that was taken back may be about somebody else, so they do not stay long.
 */
enum { CARE_UNDONE_DAYS = 30 };

/* Beside who has RIGHT_CARE, anybody of the station tells what was found after an alert, and looks
 * at a curtain that nobody has looked at. So does a member who has a task (task.h). */
bool care_may_enter(const struct member *member, const struct care_file *file,
                    const struct care_standing *standing, bool has_task, enum care_way way,
                    enum care_result result);

/* It follows a merge of the register's entries. False: there is no open file. */
bool care_find_open_file(struct store *store, const char *id, struct care_file *out);
/* Enters what the op `reach` (features/emergency/response.h) found at that time. Returns false
 * at a kiosk, and without an open file. */
bool care_enter_check(struct application *a, enum care_result result, instant at);
/* Hub: the station's evacuations from `since` on last, and earlier ones end on that day. */
void care_limit_evacuations(struct store *store, const char *station, instant since,
                            day_number last_day);

/* ---- for the mechanism ---- */

void care_enter_judge(struct application *a);
void care_enter_effect(struct application *a);
void care_undo_judge(struct application *a);
void care_undo_effect(struct application *a);
void care_restore_judge(struct application *a);
void care_restore_effect(struct application *a);
void care_wish_judge(struct application *a);
void care_wish_effect(struct application *a);

void care_entry_put(struct store *store, const char *id);
void care_entry_merge(struct store *store, const char *id, const char *text,
                      const struct json_t *body);
bool care_entry_is_over(struct store *store, const char *id, instant before);
instant care_entry_over_at(const struct json_t *body);

#endif
