/* How a terminal is, in its own words. They ride on a sync when they have changed, and the hub
 * keeps the last of each terminal: they are no ops, for nothing is derived from them and
 * yesterday's are of no use. assets/manual/protocol.md, “Health”. */
#ifndef CORE_FLEET_VITALS_H
#define CORE_FLEET_VITALS_H

#include <stdbool.h>
#include <stdint.h>

#include "base/buf.h"
#include "base/instant.h"
#include "base/status.h"
#include "core/fleet/update_state.h"
#include "core/store/store.h"

struct json_t;

enum { VITALS_WORD_SIZE = 24, VITALS_ADDRESS_SIZE = 46 };

/* Below the first there is no room for the copy that an upgrade makes; below the second the next
 * busy day may not fit. */
#define DISK_LOW_BYTES (INT64_C(1) << 30)
#define DISK_FULL_BYTES (INT64_C(100) << 20)
/* Two clocks that differ by less serve people alike. */
enum { CLOCK_OFF_S = 60 };
/* A side of a screen outside these limits counts as unknown. */
enum { SCREEN_PX_MIN = 480, SCREEN_PX_MAX = 4096 };

/* Whether visitors can see the kiosk. Older kiosks do not run without a screen, and say nothing. */
enum monitor_state { MONITOR_OK, MONITOR_UNPLUGGED, MONITOR_FAILED };

/* Words are of a-z 0-9 _ . + - alone, so that they can stand in any report as they are. */
struct vitals {
    char version[VITALS_WORD_SIZE];
    char printer[VITALS_WORD_SIZE];      /* printer_state_name, as it was seen last */
    char desk_printer[VITALS_WORD_SIZE]; /* the one behind the counter */
    int64_t disk_free;                   /* bytes; -1: it cannot be told */
    int64_t clock_ahead_s;               /* of the hub's; 0 while that is not measured */
    int64_t queue;                       /* ops that wait behind those of this request */
    instant touched_at;                  /* by the hub's clock; 0: not since its start */
    instant crashed_at;                  /* by its own clock; 0: not in the day before its start */
    bool has_voice_failed;               /* the command of --voice or --voice-en */
    bool lacks_syllables;                /* the recordings of the built-in Mandarin voice */
    bool has_sound_failed;               /* at its last use the loudspeaker did not open */
    bool has_microphone_failed;          /* at its last use it did not open, or gave no signal */
    bool has_recogniser_failed;          /* the server of --recogniser */
    bool lacks_security_updates;         /* features/updates/security_updates.h */
    bool is_mute;                        /* It offers no reading aloud. */
    bool is_deaf;                        /* It offers no voice notes. */
    bool recognises;                     /* It offers the voice search. */
    bool takes_commands;                 /* of remote help */
    bool is_paused;                      /* staff have taken it out of service */
    char address[VITALS_ADDRESS_SIZE];   /* its IP address towards the hub; "": unknown */
    int width_px, height_px;             /* of its window; 0: unknown */
    char platform[VITALS_WORD_SIZE];     /* such as "bookworm-arm64"; "": it takes no updates */
    char update_id[UPDATE_ID_SIZE];      /* the update that it is offered; "": none */
    enum update_state update_state;
    enum monitor_state monitor;
};

/* From "unplugged" or "failed"; any other word is MONITOR_OK. */
enum monitor_state monitor_state_parse(const char *word);

/* False: the text is no such word, and `out` becomes "". */
bool vitals_copy_word(char out[VITALS_WORD_SIZE], const char *text);

/* One JSON object. */
void vitals_put(const struct vitals *vitals, struct buf *out);
/* False: it is no object. What is no word counts as "unknown". */
bool vitals_take(const struct json_t *object, struct vitals *out);
/* Whether the change is worth a write at the hub now; the rest goes with the next one. */
bool vitals_differ(const struct vitals *a, const struct vitals *b);

/* ---- at the hub ---- */

/* Within the caller's batch or alone. */
enum status vitals_keep(struct store *store, const char *kiosk,
                        const struct vitals *vitals) MUST_CHECK;
/* False: it has never told any; terminals of the first release do not. */
bool vitals_read(struct store *store, const char *kiosk, struct vitals *out);

#endif
