/* The state of the hardware tests that staff run on a kiosk (src/kiosk/screens/maintenance). */
#ifndef KIOSK_APP_MACHINE_STATE_H
#define KIOSK_APP_MACHINE_STATE_H

#include "core/fleet/name.h"
#include "core/store/records/query.h"
#include "kiosk/app/event.h"

/* The kind of code that was scanned in the scanner test. */
enum scanned {
    SCANNED_NOTHING,
    SCANNED_TICKET,
    SCANNED_CARD,
    SCANNED_THING,
    SCANNED_BADGE,
    SCANNED_STRANGE
};

enum trial { TRIAL_NONE, TRIAL_UNDER_WAY, TRIAL_OVER };
/* The staff member's answer to whether the loudspeaker's test sentence could be heard. */
enum hearing { HEARING_UNSAID, HEARING_YES, HEARING_NO };

/* The touch test on the screen `fingers` is a grid whose cells light up where they were touched. */
enum { FINGER_CELLS = 12, DISPUTES_MAX = 8 };
struct fingers {
    bool is_marked[FINGER_CELLS][FINGER_CELLS]; /* indexed by row, then column */
    int marked;
    bool is_down;
    int64_t finger; /* the id of the finger that touched the last point (x, y) */
    int x, y;
};

/* The state of the kiosk's hardware, and the tests that staff run on the maintenance screens
 * (src/kiosk/screens/maintenance). */
struct machine {
    bool is_open;
    char kiosk[META_VALUE_MAX]; /* the kiosk's id; "" if it is not enrolled */
    char given_name[KIOSK_NAME_SIZE];
    int64_t look_at_ms; /* when the disk's state is next checked */
    struct disk_news disk;
    /* how long the oldest op without a verdict from the hub has waited; link.pending says how many
     * such ops there are */
    int64_t waits_s;
    struct dispute disputes[DISPUTES_MAX];
    size_t disputes_n, disputes_more;
    bool has_offset;
    int64_t offset_s; /* the hub's clock minus this machine's */
    int64_t slip;     /* the print job of the test slip, or 0 */
    int slip_state;   /* enum printer_job_state */
    bool is_printing; /* the test slip is being printed */
    enum scanned scanned;
    char came[CONTENT_ID_SIZE]; /* what was scanned, shortened */
    struct fingers fingers;
    enum trial sound, microphone;
    int64_t recording; /* the id of the test recording, which is played back */
    bool was_steady;   /* the test recording seemed to hold only steady noise */
    struct sound_inputs inputs;
    enum hearing hearing;
    bool had_headphones; /* whether headphones were plugged in when the test sentence was played */
    /* whether the printer ran out of paper during this step of the acceptance test */
    bool had_no_paper;
};

/* The steps of the acceptance test that staff run on a newly installed kiosk, in the order of the
 * list in hardware.md. Their names are stored, so they must not change. */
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

/* The results of the acceptance test. They outlast visits and restarts, because the last step is a
 * power cut. */
struct acceptance {
    enum accept_result results[ACCEPT_STEPS];
    /* when the first and last results were given; 0 if none was at a known time */
    instant first, last;
    bool has_restarted; /* the machine was started again since the last change */
    bool is_unsaved;
};

#endif
