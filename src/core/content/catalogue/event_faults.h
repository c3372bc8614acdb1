/* Faults of an event that only its station's timetable, rooms and opening hours reveal. Each search
 * looks one year ahead. Pure. */
#ifndef CORE_CONTENT_CATALOGUE_EVENT_FAULTS_H
#define CORE_CONTENT_CATALOGUE_EVENT_FAULTS_H

#include "core/content/catalogue/catalogue.h"

/* Returns the start of the first session whose booking opens and closes while the station is shut,
 * or 0. */
instant event_faults_find_shut_window(const struct catalogue *catalogue, const char *station,
                                      const struct series *series, instant now);

struct room_clash {
    instant at; /* 0: there is none */
    const struct series *other;
    const char *room;
};
/* Finds the first session of the event during which another event needs the same room. */
struct room_clash event_faults_find_clash(const struct catalogue *catalogue,
                                          const struct series *series, instant now);

/* Returns the room whose name is the place of a coming event that holds no room, or NULL. */
const struct series *event_faults_find_named_room(const struct catalogue *catalogue,
                                                  const char *station, const struct series *series,
                                                  instant now);

/* Whether a text that should be Chinese has only words in Latin letters. "KTV" and "201" pass. */
bool event_faults_lacks_chinese(const char *text);

/* Returns how many people the room holds, or 0 if it does not say. */
int32_t event_faults_measure_room(const struct series *room);

#endif
