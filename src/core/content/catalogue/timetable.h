/* Timetables with dates. A session follows the content that is in force when it begins, so an edit
 * changes no past session, and a dated publication changes the sessions of its dates at once.
 *
 * An activity, room, moved session, closing notice or the calendar that has changed, or is planned
 * to change, has a timeline. Every other object has always been as the content says.
 *
 *   "series/ID": {"station": ID, "periods": [[FROM, VALUE], …], ["object": …], ["is_planned":
 * true]}
 *
 * A period lasts until the next one, and its value is null while the object is not in the content.
 * The value of an activity or room has only the keys that decide a session. If it is not always in
 * the content from now on, `object` has all its keys, and `is_planned` says that visitors have
 * never seen it. features/publishing/timeline.h writes the timelines. */
#ifndef CORE_CONTENT_CATALOGUE_TIMETABLE_H
#define CORE_CONTENT_CATALOGUE_TIMETABLE_H

#include "core/content/catalogue/catalogue.h"

struct json_t;

/* The name of the single timeline (list of past and planned versions) that covers the calendars of
 * all years. Each version maps a year to that year's calendar object. */
#define TIMETABLE_CALENDAR "calendar/all"

struct timetable_period {
    const char *subject; /* the id of a programme or session, or "" for the calendar */
    instant from, until;
    /* One of these four pointers is set. None is set for a period in which the event or room is not
     * in the content. */
    const struct series *series;
    const struct calendar *calendar;
    const struct session_change *change;
    const struct notice *notice;
};

/* An activity or room that is not in the current content, but is in a past or planned timetable. */
struct absent_programme {
    const struct series *series;
    bool is_planned;
};

/* Returns whether this key of an activity or room, such as "repeat.except", is part of its
 * timetable, so that its value can differ from date to date. */
bool timetable_is_key(const char *key);
/* Adds the timelines, which are the past and planned versions of timetables, to a catalogue that
 * was just loaded into this arena. A timeline that cannot be read is left out. */
void timetable_load(struct catalogue *catalogue, const struct json_t *timelines,
                    struct arena *arena);

/* Returns the i-th activity or room that has or had sessions, or NULL after the last. The retired
 * ones come last. */
const struct series *timetable_programme_at(const struct catalogue *catalogue, size_t i);
/* Returns the activity or room with this id, even a retired one. */
const struct series *timetable_find_programme(const struct catalogue *catalogue, const char *id);
/* Returns the version of the event or room `series` that applies to this session, with the hours,
 * places and rules of its date. Returns `series` itself if there is no such session. `series` may
 * be NULL. */
const struct series *timetable_series_of(const struct catalogue *catalogue,
                                         const struct series *series, const char *session_id);

/* Goes through a programme's sessions that begin on some days, withdrawn ones too. Those that were
 * moved here from other days come last.
 *
 *   for (struct session_walk walk = timetable_walk(…); timetable_next(&walk);) */
struct session_walk {
    struct session_ref ref;
    struct session_plan plan;
    /* The remaining fields are private to the walk. */
    const struct catalogue *catalogue;
    const struct series *series;
    day_number first, last, day;
    int32_t next_s;
    size_t moved;
};
struct session_walk timetable_walk(const struct catalogue *catalogue, const struct series *series,
                                   day_number first, day_number last);
bool timetable_next(struct session_walk *walk);
/* Returns whether the same event or room has another session at the time of `plan`. */
bool timetable_has_overlap(const struct catalogue *catalogue, const char *session,
                           const struct session_plan *plan);

#endif
