/* How good the parts of the machine are, by what is known of them. Pure. */
#ifndef KIOSK_SCREENS_MAINTENANCE_FINDING_H
#define KIOSK_SCREENS_MAINTENANCE_FINDING_H

#include "kiosk/app/app.h"

enum machine_part {
    PART_HUB,
    PART_QUEUE,    /* what the hub has not answered yet */
    PART_DISPUTES, /* what it has decided otherwise than was told here */
    PART_PRINTER,
    PART_SCANNER,
    PART_TOUCH,
    PART_SOUND,
    PART_MICROPHONE,
    PART_DISK,
    PART_CLOCK,
    PART_COUNT
};

/* OPEN: only a person can tell, by trying it out. NOTHING: there is nothing to judge. */
enum fitness { HEALTH_GOOD, HEALTH_NOTHING, HEALTH_OPEN, HEALTH_LOOK, HEALTH_BROKEN };

/* What was found, how good that is, and whether there is something to be done about it. Its words
 * are MSG_MACHINE_…, and with HELPS also MSG_MACHINE_…_DO. */
#define FINDING_LIST(X)                                                                            \
    X(HUB_ALONE, GOOD, SAYS)                                                                       \
    X(HUB_ON, GOOD, SAYS)                                                                          \
    X(HUB_OFF, LOOK, HELPS)                                                                        \
    X(HUB_AWAY, BROKEN, HELPS) /* for longer than a line is usually down */                        \
    X(HUB_UNPROVED, BROKEN, HELPS)                                                                 \
    X(HUB_VERSION, BROKEN, HELPS)                                                                  \
    X(HUB_REFUSED, BROKEN, HELPS)                                                                  \
    X(HUB_NEW, LOOK, HELPS) /* not enrolled, or without content yet */                             \
    X(QUEUE_EMPTY, GOOD, SAYS)                                                                     \
    X(QUEUE_MOVES, GOOD, SAYS)                                                                     \
    X(QUEUE_WAITS, LOOK, HELPS)                                                                    \
    X(QUEUE_HELD, LOOK, HELPS) /* the hub takes nothing from this terminal */                      \
    X(QUEUE_OLD, BROKEN, HELPS)                                                                    \
    X(DISPUTES_NONE, GOOD, SAYS)                                                                   \
    X(DISPUTES_SOME, LOOK, HELPS)                                                                  \
    X(PRINTER_OK, GOOD, SAYS)                                                                      \
    X(PRINTER_NEAR_END, LOOK, HELPS)                                                               \
    X(PRINTER_OUT, BROKEN, HELPS)                                                                  \
    X(PRINTER_COVER, BROKEN, HELPS)                                                                \
    X(PRINTER_ERROR, BROKEN, HELPS)                                                                \
    X(PRINTER_GONE, BROKEN, HELPS)                                                                 \
    X(PRINTER_UNKNOWN, OPEN, HELPS)                                                                \
    X(PRINTER_NONE, NOTHING, HELPS)                                                                \
    X(PRINTER_SENT, OPEN, HELPS) /* the test slip, without proof that it came out */               \
    X(SCANNER_UNTRIED, OPEN, HELPS)                                                                \
    X(SCANNER_READ, GOOD, SAYS)                                                                    \
    X(SCANNER_STRANGE, GOOD, SAYS) /* it reads; what came is none of the station's codes */        \
    X(TOUCH_UNTRIED, OPEN, SAYS)                                                                   \
    X(TOUCH_WHOLE, GOOD, SAYS)                                                                     \
    X(TOUCH_GAPS, LOOK, HELPS)                                                                     \
    X(SOUND_UNTRIED, OPEN, SAYS)                                                                   \
    X(SOUND_PLAYS, OPEN, SAYS)                                                                     \
    X(SOUND_PLAYED, OPEN, HELPS)                                                                   \
    X(SOUND_HEARD, GOOD, SAYS)                                                                     \
    X(SOUND_UNHEARD, BROKEN, HELPS)                                                                \
    X(SOUND_CLOSED, BROKEN, HELPS) /* the card cannot be opened */                                 \
    X(SOUND_BUILT_IN, LOOK, HELPS)                                                                 \
    X(SOUND_NONE, BROKEN, HELPS)                                                                   \
    X(MICROPHONE_EARLY, NOTHING, SAYS) /* the kiosk does not know its station yet */               \
    X(MICROPHONE_OFF, NOTHING, SAYS)                                                               \
    X(MICROPHONE_UNTRIED, OPEN, SAYS)                                                              \
    X(MICROPHONE_LISTENS, OPEN, SAYS)                                                              \
    X(MICROPHONE_PLAYED, OPEN, HELPS)                                                              \
    X(MICROPHONE_STEADY, LOOK, HELPS)                                                              \
    X(MICROPHONE_NONE, BROKEN, HELPS)                                                              \
    X(DISK_GOOD, GOOD, SAYS)                                                                       \
    X(DISK_LOW, LOOK, HELPS)                                                                       \
    X(DISK_FULL, BROKEN, HELPS)                                                                    \
    X(DISK_ERROR, BROKEN, HELPS)                                                                   \
    X(DISK_UNKNOWN, NOTHING, SAYS) /* not looked at yet */                                         \
    X(CLOCK_GOOD, GOOD, SAYS)                                                                      \
    X(CLOCK_ALONE, GOOD, SAYS)                                                                     \
    X(CLOCK_UNKNOWN, LOOK, HELPS) /* never compared with the hub's, or set since */                \
    X(CLOCK_OFF, LOOK, HELPS)                                                                      \
    X(CLOCK_LOST, BROKEN, HELPS)

enum finding {
#define FINDING_ENUM(name, health, words) FINDING_##name,
    FINDING_LIST(FINDING_ENUM)
#undef FINDING_ENUM
        FINDING_COUNT
};

/* Whether this terminal has, or should have, the part. */
bool machine_has(const struct app *app, enum machine_part part);
enum finding machine_find(const struct app *app, enum machine_part part);
enum fitness finding_health(enum finding finding);

#endif
