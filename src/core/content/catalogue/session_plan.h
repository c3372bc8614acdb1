/* Tells when and where a session takes place, by the timetable of its date (timetable.h). All code
 * that shows a session or decides about one uses these functions. */
#ifndef CORE_CONTENT_CATALOGUE_SESSION_PLAN_H
#define CORE_CONTENT_CATALOGUE_SESSION_PLAN_H

#include "core/content/catalogue/text.h"
#include "core/domain/session.h"

struct catalogue;

struct session_plan {
    /* The event as it is on the session's date. Compare events by id, not by this pointer. */
    const struct series *series;
    instant starts_at, ends_at;
    instant was_at; /* the usual start if the session has been moved, or else 0 */
    /* True if the session is called off by a notice, by staff, or because `user` needs the room. */
    bool is_withdrawn;
    /* in a room's time slot, the activity that occupies the room then; otherwise NULL */
    const struct series *user;
    struct text where;
    const char *room; /* the id of the room that the session needs, or "" */
    /* True if the session has been moved from its event's usual place. */
    bool is_elsewhere;
    const struct session_change *change; /* staff's change of this one session, or NULL */
    const struct notice *notice;         /* the notice that calls the session off, or NULL */
};
/* Finds when and where the session with this id takes place. Returns false if the timetable of its
 * date has no such session. */
bool catalogue_find_session(const struct catalogue *catalogue, const char *session_id,
                            struct session_plan *out);
/* Like catalogue_find_session, for a caller that already has the session's series. */
bool catalogue_plan_session(const struct catalogue *catalogue, const struct series *series,
                            const struct session_ref *ref, struct session_plan *out);
/* Returns the place of this session of the series. */
struct text catalogue_session_where(const struct catalogue *catalogue, const struct series *series,
                                    const char *session_id);
/* Returns the notice that calls this session off, or NULL. */
const struct notice *catalogue_find_session_notice(const struct catalogue *catalogue,
                                                   const char *session_id);
/* Returns one sentence on why the session is cancelled or moved. It is empty if the content gives
 * no reason. */
struct text catalogue_session_why(const struct catalogue *catalogue, const char *session_id);

#endif
