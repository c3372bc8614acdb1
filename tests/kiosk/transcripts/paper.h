/* Transcripts in memory, and the files that are written from them. */
#ifndef KIOSK_TRANSCRIPTS_PAPER_H
#define KIOSK_TRANSCRIPTS_PAPER_H

#include <stdint.h>

#include "base/arena.h"

/* Each language has one transcript file for each volume. Tasks that use the same screens are in the
 * same volume. */
enum volume { VOLUME_REQUESTS, VOLUME_BOOKINGS, VOLUME_THINGS, VOLUME_PAGES, VOLUME_COUNT };

struct phrase {
    const char *text;
    struct phrase *next;
};

/* The text of one screen with all its pages, or of one slip. */
struct passage {
    const char *label;
    /* Identifies the screen within one visit, so that returning to it adds no second passage. */
    const char *key;
    int64_t at; /* When the visitor read the passage, in Unix time. */
    struct phrase *phrases;
    struct passage *next;
    /* The following members are set when the transcript is written out. */
    struct passage *same;  /* An earlier passage with the same phrases, or NULL. */
    struct passage *model; /* An earlier, very similar passage that is written in full, or NULL. */
    bool is_referred_to;
    int number;
    struct passage *next_new; /* The next passage in the list of those that have no `same`. */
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
