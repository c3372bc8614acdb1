/* Transcripts in memory, and the files that are written from them. */
#ifndef KIOSK_TRANSCRIPTS_PAPER_H
#define KIOSK_TRANSCRIPTS_PAPER_H

#include <stdint.h>

#include "base/arena.h"

/* The files of one language. Errands that share screens share a file. */
enum volume { VOLUME_REQUESTS, VOLUME_BOOKINGS, VOLUME_THINGS, VOLUME_PAGES, VOLUME_COUNT };

struct phrase {
    const char *text;
    struct phrase *next;
};

/* One screen with all its pages, or one slip. */
struct passage {
    const char *label;
    const char *key; /* tells the screens of one visit apart */
    int64_t at;      /* when she read it, in Unix time */
    struct phrase *phrases;
    struct passage *next;
    /* Set for writing. */
    struct passage *same;  /* an earlier one with the same phrases, or NULL */
    struct passage *model; /* an earlier one that is written in full and is much like it, or NULL */
    bool is_referred_to;
    int number;
    struct passage *next_new; /* among those without `same` */
};

struct transcript {
    enum volume volume;
    const char *title;
    struct passage *passages;
    struct transcript *next;
};

struct paper {
    struct arena arena;
    struct transcript *transcripts;
};

struct transcript *paper_begin(struct paper *paper, enum volume volume, const char *title);
struct passage *paper_add_passage(struct paper *paper, struct transcript *to, const char *label);
void paper_add_phrase(struct paper *paper, struct passage *to, const char *text);
/* Whether one of the first n phrases has this text. */
bool passage_has(const struct passage *passage, const char *text, size_t n);
size_t passage_len(const struct passage *passage);
/* Writes FOLDER/LANGUAGE-VOLUME.txt; false if a file cannot be written. */
bool paper_transcribe(struct paper *paper, const char *folder, const char *language);

#endif
