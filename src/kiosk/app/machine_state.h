/* What the kiosk remembers while staff test the machine (src/kiosk/screens/maintenance). */
#ifndef KIOSK_APP_MACHINE_STATE_H
#define KIOSK_APP_MACHINE_STATE_H

#include "core/fleet/name.h"
#include "core/store/query.h"
#include "kiosk/app/event.h"

/* What a code that was scanned to try the scanner is. */
enum scanned {
    SCANNED_NOTHING,
    SCANNED_TICKET,
    SCANNED_CARD,
    SCANNED_THING,
    SCANNED_BADGE,
    SCANNED_STRANGE
};

enum trial { TRIAL_NONE, TRIAL_UNDER_WAY, TRIAL_OVER };

/* Where fingers were on the field of screen `fingers`: cells that light up. */
enum { FINGER_CELLS = 12, DISPUTES_MAX = 8 };
struct fingers {
    bool is_marked[FINGER_CELLS][FINGER_CELLS]; /* row, column */
    int marked;
    bool is_down;
    int64_t finger; /* the one whose last point this is */
    int x, y;
};

/* The state of the kiosk's hardware, and the tests that staff run on the maintenance screens
 * (src/kiosk/screens/maintenance). */
struct machine {
    bool is_open;
    char kiosk[META_VALUE_MAX]; /* its id; "": it is not enrolled */
    char given_name[KIOSK_NAME_SIZE];
    int64_t look_at_ms; /* when the disk is looked at again */
    struct disk_news disk;
    int64_t waits_s; /* the oldest op without an answer: link.pending says how many there are */
    struct dispute disputes[DISPUTES_MAX];
    size_t disputes_n, disputes_more;
    bool has_offset;
    int64_t offset_s; /* the hub's clock less this machine's */
    int64_t slip;     /* the test slip's job; 0: none */
    int slip_state;   /* enum printer_job_state */
    bool is_printing; /* it is on its way */
    enum scanned scanned;
    char came[CONTENT_ID_SIZE]; /* what was scanned, shortened */
    struct fingers fingers;
    enum trial sound, microphone;
    int64_t recording; /* id of the note that is recorded to be heard again */
};

#endif
