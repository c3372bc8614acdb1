/* A station's own look: its logo, its colour and the posters of its idle screen. A poster is a
 * notice with a photo. Every function accepts a NULL catalogue. */
#ifndef CORE_CONTENT_CATALOGUE_LOOK_H
#define CORE_CONTENT_CATALOGUE_LOOK_H

#include "core/content/catalogue/catalogue_read.h"

/* The colours that a station can choose; the first is the default. Yellow is not offered, because
 * it is reserved for riders. The red and gold scheme has gold buttons, so that Emergency stays the
 * only red button. */
#define LOOK_COLOUR_LIST(X)                                                                        \
    X(GREEN, "green")                                                                              \
    X(BLUE, "blue")                                                                                \
    X(TEAL, "teal")                                                                                \
    X(BROWN, "brown")                                                                              \
    X(RED_GOLD, "red-gold")
#define X(name, word) LOOK_##name,
enum look_colour { LOOK_COLOUR_LIST(X) LOOK_COLOUR_COUNT };
#undef X

/* Returns the colour with this name. An unknown name gives the default colour, because a newer hub
 * may have more colours. */
enum look_colour look_parse_colour(const char *word);

struct station_look {
    const char *id, *station;
    const char *photo; /* the id of the logo's photo, or "" */
    enum look_colour colour;
};
void look_read(struct reader *reader, const json_t *row, void *out);

/* The shades of a station's colour. Each is 0xFFRRGGBB, and means the same as in lib/ui/style.h. */
struct look_shades {
    uint32_t deep, tint, mid, dark;
};
struct look_shades look_get_shades(enum look_colour which);
enum look_colour look_find_colour(const struct catalogue *catalogue, const char *station);

/* These return the photo of the station's logo, and that of the notice's poster, or NULL if there
 * is none. */
const struct photo *look_find_logo(const struct catalogue *catalogue, const char *station);
const struct photo *look_find_poster(const struct catalogue *catalogue,
                                     const struct notice *notice);
/* Returns the activity to which the notice leads, or NULL if it names none or that has ended. */
const struct series *look_find_activity(const struct catalogue *catalogue,
                                        const struct notice *notice, instant now);

#endif
