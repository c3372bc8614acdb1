/* Alternative texts of the content checker's messages, for content that is edited on a screen,
 * where file names, line numbers and ids would mean nothing. */
#ifndef CORE_CONTENT_LOAD_ON_SCREEN_H
#define CORE_CONTENT_LOAD_ON_SCREEN_H

#include "core/i18n/text.h"

struct screen_wording {
    enum msg in_file, on_screen;
    /* how many of the arguments of the `in_file` message the `on_screen` message takes */
    size_t arguments;
};
/* Returns the screen wording of a checker's message, or NULL if it has none. Without one, an error
 * is shown as it is for files, and a warning is not shown at all. */
const struct screen_wording *on_screen_find(enum msg in_file);

#endif
