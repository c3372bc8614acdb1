/* Joins a visitor's name and title. Titles are stored in Chinese and follow the name, but Mr and Ms
 * come before a name in Latin letters. */
#ifndef CORE_I18N_TITLED_NAME_H
#define CORE_I18N_TITLED_NAME_H

#include "base/arena.h"
#include "base/lang.h"

/* A title as the texts to put before and after the name. At least one of them is empty. */
struct name_title {
    const char *before, *after;
};

struct name_title titled_name_place(const char *name, const char *title);
char *titled_name_say(struct arena *arena, const char *name, const char *title);
/* Returns whether screens in this language offer the title. English screens offer only the titles
 * that can go before a Latin name. */
bool titled_name_offers(const char *title, enum lang lang);

#endif
