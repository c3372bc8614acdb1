/* The content of a station from the wizard that has taken every shipped programme. Each text, and
 * the name of each picture, has a marker: a short unique string by which the test recognises it on
 * a page. */
#ifndef SYSTEM_SURFACES_MARKED_STATION_H
#define SYSTEM_SURFACES_MARKED_STATION_H

#include <jansson.h>

#include "core/content/catalogue/catalogue.h"

/* A marker is "Q", three small letters and "Z". */
constexpr size_t MARKER_LEN = 5;
#define MARKED_PICTURE "1111111111111111111111111111111111111111111111111111111111111111"

struct marked_station {
    struct content_row *rows; /* The station's id is "demo", like that of the tests' kiosks. */
    size_t n;
    /* Maps each marker to the key where its text was first found, such as "series.where". */
    json_t *keys;
};

/* Makes the content of a station of this kind. Besides the programmes it has a notice with a
 * picture, a supply that is handed out on one day, and a closure, all between 26 January and 8
 * February 2027. */
struct marked_station marked_station_make(const char *kind, struct arena *arena);

#endif
