/* Tracks the holder's corrections of a booking's answers that staff have not seen. Such a
 * correction takes effect at once, and has a "mark" until staff have saved the booking's answers
 * (booking_answers_page.h). The mark holds the old and the new text, so it is stored in the
 * booking's encrypted envelope, among its former values (correcting.h). */
#ifndef FEATURES_CONTACTS_BOOKING_MARKS_H
#define FEATURES_CONTACTS_BOOKING_MARKS_H

#include <jansson.h>

#include "base/arena.h"
#include "base/lang.h"

/* The member of an op `contact` that lists the ids of the corrections which staff have seen. */
#define BOOKING_MARKS_SEEN "answers_seen"

struct booking_mark {
    const char *op;                     /* the id of the correction's op */
    const char *label, *before, *after; /* `before` may be "" */
    /* True if the new words were added to the earlier ones, instead of replacing them. */
    bool is_added;
};

struct booking_marks {
    const struct booking_mark *all; /* the earliest first */
    size_t n;
};

/* Records in the booking's decrypted envelope `person` that the holder has corrected the answer to
 * the question `id`, and staff have not seen that yet. Does nothing if that correction is already
 * recorded. */
void booking_marks_add(json_t *person, const char *id, const struct booking_mark *mark);
/* Removes from the booking's decrypted envelope `person` the marks of the corrections that staff
 * have now seen, which the op's `body` lists. */
void booking_marks_remove(json_t *person, const json_t *body);
/* Reads the holder's corrections that staff have not seen from the booking's decrypted envelope
 * `person`, which may be NULL. The arena receives personal data. */
struct booking_marks booking_marks_read(const json_t *person, struct arena *arena);
const char *booking_mark_say(const struct booking_mark *mark, enum lang lang, struct arena *arena);

#endif
