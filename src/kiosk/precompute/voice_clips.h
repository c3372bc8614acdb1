/* The sounds that a station's own voice has made of fixed texts: one WAV file for each text, named
 * by a hash of the text and the command. Only the texts of a plan are ever stored, and a plan is
 * made from the content and the messages alone. One thread plans and stores; any thread reads. */
#ifndef KIOSK_PRECOMPUTE_VOICE_CLIPS_H
#define KIOSK_PRECOMPUTE_VOICE_CLIPS_H

#include <stddef.h>
#include <stdint.h>

#include "base/arena.h"
#include "base/buf.h"
#include "kiosk/precompute/speak_texts.h"

struct clip_folder {
    const char *path;
    uint64_t stamp;      /* voice_command_stamp */
    int64_t most_bytes;  /* the last clip may go beyond it */
    int64_t spare_bytes; /* of the disk, which are left free */
};

struct clip;
struct clip_plan {
    struct arena arena;
    const struct clip_folder *folder;
    struct clip *clips; /* the most useful first */
    size_t n, next;
    int64_t bytes; /* in the folder */
};

/* The samples of a text at VOICE_RATE_HZ, in the arena; NULL if it has no clip. */
const int16_t *clip_read(const struct clip_folder *folder, const char *text, struct arena *arena,
                         size_t *n);
/* Deletes a folder of clips, if there is one. */
void clip_folder_remove(const char *path);

/* Replaces the plan, which is zeroed at first, and deletes the clips of all other texts. */
void clip_plan_make(struct clip_plan *plan, const struct clip_folder *folder,
                    const struct speak_texts *texts);
/* The next text that needs a clip; NULL if none does, or if there is no room. */
const char *clip_plan_next(struct clip_plan *plan);
/* Stores the sound of that text and moves on. With NULL, the text is passed over. */
void clip_plan_put(struct clip_plan *plan, const struct buf *sound);
void clip_plan_fini(struct clip_plan *plan);

#endif
