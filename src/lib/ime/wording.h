/* A small language model of Chinese text: how likely a character is after the few before it. It
 * works on characters, so a place name needs neither a dictionary entry nor a reading. It is
 * constant once it is made. */
#ifndef LIB_IME_WORDING_H
#define LIB_IME_WORDING_H

#include <stddef.h>
#include <stdint.h>

struct wording;

/* Learns from each distinct run of Chinese characters in the text, and ignores everything else. */
void wording_create(const char *text, size_t len, struct wording **out);
void wording_destroy(struct wording *wording);

/* Returns the history at the beginning of a run of Chinese characters. The history 0 means that
 * nothing is known. */
uint32_t wording_start(const struct wording *wording);
/* Returns the probability that the word follows *history, and moves *history past it. */
float wording_follow(const struct wording *wording, uint32_t *history, const char *word,
                     size_t len);
/* Whether the text contained the word. Words of more than five characters are not remembered. */
bool wording_has(const struct wording *wording, const char *word, size_t len);

#endif
