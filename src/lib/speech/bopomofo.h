/* Spells pinyin in bopomofo, in which the recorded syllables are named. Pure. */
#ifndef LIB_SPEECH_BOPOMOFO_H
#define LIB_SPEECH_BOPOMOFO_H

enum { BOPOMOFO_SIZE = 12 };

/* Writes the bopomofo spelling of `pinyin`, which is one syllable without its tone, with v for ü.
 * Returns false for any other text. */
bool bopomofo_spell(const char *pinyin, char out[BOPOMOFO_SIZE]);

#endif
