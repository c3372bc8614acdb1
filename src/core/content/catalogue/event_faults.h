/* Finds mistakes in an event that only its station's timetable, rooms and opening hours reveal.
 * Each search looks one year ahead. The functions are pure. */
#ifndef CORE_CONTENT_CATALOGUE_EVENT_FAULTS_H
#define CORE_CONTENT_CATALOGUE_EVENT_FAULTS_H

#include "core/content/catalogue/catalogue.h"

/* Returns the start of the first session whose booking opens and closes while the station is shut,
 * or 0. */
instant event_faults_find_shut_window(const struct catalogue *catalogue, const char *station,
                                      const struct series *series, instant now);

struct room_clash {
    instant at; /* the time of the clash, or 0 if there is none */
    const struct series *other;
    const char *room;
};
/* Finds the first session of the event during which another event needs the same room. */
struct room_clash event_faults_find_clash(const struct catalogue *catalogue,
                                          const struct series *series, instant now);

/* If a coming event reserves no room, but its place is the name of one, returns that room.
 * Otherwise returns NULL. */
const struct series *event_faults_find_named_room(const struct catalogue *catalogue,
                                                  const char *station, const struct series *series,
                                                  instant now);

/* Returns whether a text that should be Chinese has only words in Latin letters. An abbreviation
 * such as "KTV" or a number such as "201" gives false. */
bool event_faults_lacks_chinese(const char *text);

/* Returns how many people the room holds, or 0 if it does not say. */
int32_t event_faults_measure_room(const struct series *room);

#endif
