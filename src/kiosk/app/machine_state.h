/* The state of the hardware tests that staff run on a kiosk (src/kiosk/screens/maintenance). */
#ifndef KIOSK_APP_MACHINE_STATE_H
#define KIOSK_APP_MACHINE_STATE_H

#include "core/fleet/name.h"
#include "core/store/records/query.h"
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
/* The answer to whether the test sentence was heard. */
enum hearing { HEARING_UNSAID, HEARING_YES, HEARING_NO };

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
    bool was_steady;   /* that note seemed to hold only steady noise */
    struct sound_inputs inputs;
    enum hearing hearing;
    bool had_headphones; /* when the sentence was played */
    bool had_no_paper;   /* during this step of the acceptance test */
};

/* The steps of the acceptance test, in the order of the list in hardware.md. The words are stored.
 */
#define ACCEPT_LIST(X)                                                                             \
    X(TOUCH, "touch")                                                                              \
    X(PICTURE, "picture")                                                                          \
    X(WIDTH, "width")                                                                              \
    X(CUTTER, "cutter")                                                                            \
    X(PAPER, "paper")                                                                              \
    X(SCANNER, "scanner")                                                                          \
    X(SPEAKER, "speaker")                                                                          \
    X(HEADPHONES, "headphones")                                                                    \
    X(MICROPHONE, "microphone")                                                                    \
    X(HUB, "hub")                                                                                  \
    X(CLOCK, "clock")                                                                              \
    X(KEYS, "keys")                                                                                \
    X(POWER, "power")
#define ACCEPT_ENUM(name, word) ACCEPT_##name,
enum accept_step { ACCEPT_LIST(ACCEPT_ENUM) ACCEPT_STEPS };
#undef ACCEPT_ENUM
enum accept_result { ACCEPT_OPEN, ACCEPT_PASSED, ACCEPT_FAILED, ACCEPT_SKIPPED, ACCEPT_RESULTS };

/* It outlasts visits and restarts, because its last step is a power cut. */
struct acceptance {
    enum accept_result results[ACCEPT_STEPS];
    instant first, last; /* when results were given; 0: none at a known time */
    bool has_restarted;  /* the machine was started again since the last change */
    bool is_unsaved;
};

#endif
