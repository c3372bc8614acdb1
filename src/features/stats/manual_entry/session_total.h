/* Handles an attendance count that staff type in for a particular session of an event. It is stored
 * as that session's recap (features/teams/recap.h), which the statistics then count instead of the
 * session's check-ins. */
#ifndef FEATURES_STATS_MANUAL_ENTRY_SESSION_TOTAL_H
#define FEATURES_STATS_MANUAL_ENTRY_SESSION_TOTAL_H

#include "core/pages/ledger.h"

struct figure;
struct session_plan;
struct supplement;

/* Finds a manual entry that may count this session twice: an amount of people, or else of events,
 * typed for the session's day in a figure that also counts the session. Only staff can tell whether
 * the entry is about this session. `except` is the id of a figure to skip, or "". Returns the
 * entry's figure, or NULL. */
const struct figure *session_total_find_typed(struct store *store, const struct session_plan *plan,
                                              const char *except, instant now, struct arena *arena,
                                              struct supplement *out);
/* Returns the path of the staff form that moves a manually entered amount to this session. */
const char *session_total_make_path(const struct supplement *typed, const char *session,
                                    struct arena *arena);

/* Adds the form field "session" if the figure counts a session on that day, or its attendees.
 * Returns the chosen session's id, "" while nothing is chosen, or NULL for "another event". `first`
 * is the preselected choice, encoded in the same way. */
const char *session_total_ask(struct ledger_call *call, const struct figure *figure, day_number day,
                              const char *first);
/* Adds the form field "people", prefilled with the number of attendees already counted for the
 * session. */
int64_t session_total_ask_people(struct ledger_call *call, const char *session);
/* Returns the page action that records the session's total attendance. Puts an error on `field` if
 * more people than `total` are already counted. */
struct ledger_deed *session_total_record(struct ledger_call *call, const char *session,
                                         const char *field, int64_t total);

#endif
