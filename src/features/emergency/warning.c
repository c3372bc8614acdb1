#include "features/emergency/warning.h"

#include "core/i18n/msg/intake.h"
#include "core/i18n/text.h"
#include "features/emergency/content.h"

struct text warning_word_danger(struct arena *arena, const struct catalogue *catalogue,
                                const char *station)
{
    const char *number = emergency_find_police_text(catalogue, station);
    return (struct text){text_fmt(arena, LANG_ZH, MSG_DANGER_WARNING, number),
                         text_fmt(arena, LANG_EN, MSG_DANGER_WARNING, number)};
}

struct text warning_word_option(struct arena *arena, const struct catalogue *catalogue,
                                const char *station, const struct option *option)
{
    return option->has_default_warning ? warning_word_danger(arena, catalogue, station)
                                       : option->warning;
}
