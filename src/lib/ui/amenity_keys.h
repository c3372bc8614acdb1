/* A rest stop's facilities as keys on one white card. Same rules as widget.h. */
#ifndef LIB_UI_AMENITY_KEYS_H
#define LIB_UI_AMENITY_KEYS_H

#include "lib/ui/widget.h"

struct amenity_key {
    struct tap tap; /* A key without an id is only read. */
    const char *icon, *label, *state;
    bool is_news; /* The states are written out only if one of them is news. */
    bool is_out;  /* of no use now: without its colour */
};

/* What the station lacks is a line of links below the keys, with as many as it holds. */
struct amenity_keys {
    struct amenity_key *keys;
    size_t n;
    int columns;
    struct amenity_key *lacking;
    size_t lacking_n;
    const char *lacking_label;
};

/* Sets the columns to at most `most`, so that no word is broken and the rows are equally full. */
void amenity_keys_arrange(const struct ui *ui, int width_px, int most, struct amenity_keys *keys);
/* Both draw from box.y down, and return the height. The first draws on the caller's card. */
int amenity_keys_put(const struct ui *ui, struct box box, const struct amenity_keys *keys);
int amenity_keys_put_card(const struct ui *ui, struct box box, const struct amenity_keys *keys);

#endif
