/* The warning that tells a visitor to call for help at once. Its default words name the number at
 * which the police take texts. Stations share forms, so that number is filled in when it is shown.
 */
#ifndef FEATURES_EMERGENCY_WARNING_H
#define FEATURES_EMERGENCY_WARNING_H

#include "core/content/catalogue/catalogue.h"

struct text warning_word_danger(struct arena *arena, const struct catalogue *catalogue,
                                const char *station);
/* Returns the option's own warning, or else the default if the option means danger to a life. */
struct text warning_word_option(struct arena *arena, const struct catalogue *catalogue,
                                const char *station, const struct option *option);

#endif
