/* The studios (features/studio/studio.h) that a session has open, one for each station, and what
 * the pages of a browser need beside them. The counter's lock is theirs. */
#ifndef HUB_WEB_SESSIONS_SITTING_H
#define HUB_WEB_SESSIONS_SITTING_H

#include <stdint.h>

#include "features/studio/studio.h"

enum { SITTINGS_MOST = 4 };
/* Where a page of the studio is: STATION/PATH. */
enum { SITTING_AT_SIZE = KIOSK_ID_SIZE + STUDIO_PATH_SIZE };

struct sitting {
    struct sitting *next; /* used less lately */
    struct studio *studio;
    char station[KIOSK_ID_SIZE];
    uint64_t serial; /* no other has it while the hub runs; not 0 */
    uint64_t steps;  /* forms that it has taken; each form bears the two numbers of its page */
    uint64_t form;   /* the hash of the last of them */
    char after[STUDIO_PATH_SIZE]; /* where that has led */
    char shown[STUDIO_PATH_SIZE]; /* what the studio's news is meant for */
    bool is_outdated;             /* a form was of a page that is otherwise by now: say so, once */
    /* What became of its op. The studio hears it with the next request, which has a store. */
    bool is_answered;
    enum status status;
    struct verdict verdict;
    struct op_id op;
};

/* That of the station, which is the first of the list then; NULL: none is open. */
struct sitting *sitting_find(struct sitting **list, const char *station);
/* The one that was not used for longest may have to go; its draft is kept, its undo is not. */
struct sitting *sitting_open(struct sitting **list, const struct studio_world *world,
                             const struct member *member, const char *station, uint64_t serial);
/* station NULL: all. */
void sitting_close(struct sitting **list, const char *station);
/* Brings the studio up to date: content, who has booked, and the answer to its op. */
void sitting_follow(struct sitting *sitting, const struct studio_world *world, enum lang lang);
/* Counts the bookings of all coming sessions. The studio's pages need that, and forms do not. */
void sitting_note_seats(struct sitting *sitting, const struct studio_world *world);

#endif
