/* When and where a session takes place, by the timetable of its date (timetable.h). All code that
 * shows a session or decides about one asks here. */
#ifndef CORE_CONTENT_CATALOGUE_SESSION_PLAN_H
#define CORE_CONTENT_CATALOGUE_SESSION_PLAN_H

#include "core/content/catalogue/text.h"
#include "core/domain/session.h"

struct catalogue;

struct session_plan {
    const struct series *series; /* as on that date, so compare programmes by their ids */
    instant starts_at, ends_at;
    instant was_at;            /* when it is by its series' rhythm, if a change moves it; else 0 */
    bool is_withdrawn;         /* a notice lets it fall out, or staff do, or `user` */
    const struct series *user; /* the activity that needs this hour of a room, or NULL */
    struct text where;
    const char *room;                    /* that it needs, or "" */
    bool is_elsewhere;                   /* A change gives it another place than its series has. */
    const struct session_change *change; /* or NULL */
    const struct notice *notice;         /* that calls it off, or NULL */
};
/* Returns false if the timetable of that date has no such session. */
bool catalogue_find_session(const struct catalogue *catalogue, const char *session_id,
                            struct session_plan *out);
/* The same for one whose series is known. */
bool catalogue_plan_session(const struct catalogue *catalogue, const struct series *series,
                            const struct session_ref *ref, struct session_plan *out);
/* Where that session of the series takes place. */
struct text catalogue_session_where(const struct catalogue *catalogue, const struct series *series,
                                    const char *session_id);
/* The notice that lets this session fall out, or NULL. */
const struct notice *catalogue_find_session_notice(const struct catalogue *catalogue,
                                                   const char *session_id);
/* One sentence on why it falls out or has another time; empty when content says nothing. */
struct text catalogue_session_why(const struct catalogue *catalogue, const char *session_id);

#endif
