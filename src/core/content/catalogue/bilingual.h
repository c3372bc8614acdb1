/* Formats place names in both languages. A visitor who reads English also gets the Chinese name,
 * because signs use it, and so do people whom she asks for directions. A reader of Chinese gets
 * only the Chinese. The functions are pure. */
#ifndef CORE_CONTENT_CATALOGUE_BILINGUAL_H
#define CORE_CONTENT_CATALOGUE_BILINGUAL_H

#include "base/arena.h"
#include "core/content/catalogue/text.h"

/* Returns a room, an office or an address on one line: "Reading room (阅览室)". */
const char *bilingual_say_place(struct arena *arena, struct text place, enum lang lang);

/* Returns the place's Chinese name for a second line, or NULL if the text in the reader's language
 * already contains it. */
const char *bilingual_find_chinese(struct text place, enum lang lang);

#endif
