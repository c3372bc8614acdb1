/* Caches the speech that a station's own voice has produced for fixed texts: one WAV file (a clip)
 * for each text, named by a hash of the text and the command. Only the texts in a plan are stored,
 * and a plan is made from the content and the messages alone. One thread plans and stores; any
 * thread reads. */
#ifndef KIOSK_PRECOMPUTE_VOICE_CLIPS_H
#define KIOSK_PRECOMPUTE_VOICE_CLIPS_H

#include <stddef.h>
#include <stdint.h>

#include "base/arena.h"
#include "base/buf.h"
#include "kiosk/precompute/speak_texts.h"

struct clip_folder {
    const char *path;
    /* identifies the speech command (voice_command_stamp); it is hashed into each clip's name */
    uint64_t stamp;
    int64_t most_bytes;  /* the size limit of the folder; the last clip may exceed it */
    int64_t spare_bytes; /* the disk space that must stay free */
};

struct clip;
struct clip_plan {
    struct arena arena;
    const struct clip_folder *folder;
    struct clip *clips; /* the most useful first */
    size_t n, next;
    int64_t bytes; /* the total size of the clips in the folder */
};

/* The samples of a text at VOICE_RATE_HZ, in the arena; NULL if it has no clip. */
const int16_t *clip_read(const struct clip_folder *folder, const char *text, struct arena *arena,
                         size_t *n);
/* Deletes a folder of clips, if there is one. */
void clip_folder_remove(const char *path);

/* Replaces `plan`, the list of texts to cache speech for, and deletes the clips of all other texts.
 * Zero `plan` before the first call. */
void clip_plan_make(struct clip_plan *plan, const struct clip_folder *folder,
                    const struct speak_texts *texts);
/* The next text that needs a clip; NULL if none does, or if there is no room. */
const char *clip_plan_next(struct clip_plan *plan);
/* Stores the sound for the text that clip_plan_next returned, and moves on. If `sound` is NULL, the
 * text is skipped. */
void clip_plan_put(struct clip_plan *plan, const struct buf *sound);
void clip_plan_fini(struct clip_plan *plan);

#endif
