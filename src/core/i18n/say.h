/* The one call that fetches a message and fills in its placeholders:
 *
 *     say(call, MSG_NAV_BACK)
 *     say(call, MSG_SESSION_LEFT, left)
 *
 * `reader` points to any struct with the member `lang`. For placeholders it also needs `arena`,
 * which may be an arena or a pointer to one. A value is a string or an integer. */
#ifndef CORE_I18N_SAY_H
#define CORE_I18N_SAY_H

#include "core/i18n/text.h"

#define say(reader, msg, ...) SAY_MESSAGE##__VA_OPT__(_FILLED)(reader, msg, __VA_ARGS__)

#define SAY_MESSAGE(reader, msg, ...) text_get((reader)->lang, msg)
#define SAY_MESSAGE_FILLED(reader, msg, ...)                                                       \
    text_fmt(SAY_ARENA(reader), (reader)->lang, msg, SAY_VALUES_1(SAY_ARENA(reader), __VA_ARGS__))
#define SAY_ARENA(reader)                                                                          \
    _Generic((reader)->arena, struct arena: &(reader)->arena, default: (reader)->arena)
#define SAY_VALUE(arena, value)                                                                    \
    _Generic(value,                                                                                \
        char *: say_string,                                                                        \
        const char *: say_string,                                                                  \
        unsigned long: say_count,                                                                  \
        default: text_number)(arena, value)

/* These macros convert a message's arguments one by one. A macro cannot call itself, so each of the
 * nine placeholders has its own. */
#define SAY_VALUES_1(a, value, ...) SAY_VALUE(a, value) __VA_OPT__(, SAY_VALUES_2(a, __VA_ARGS__))
#define SAY_VALUES_2(a, value, ...) SAY_VALUE(a, value) __VA_OPT__(, SAY_VALUES_3(a, __VA_ARGS__))
#define SAY_VALUES_3(a, value, ...) SAY_VALUE(a, value) __VA_OPT__(, SAY_VALUES_4(a, __VA_ARGS__))
#define SAY_VALUES_4(a, value, ...) SAY_VALUE(a, value) __VA_OPT__(, SAY_VALUES_5(a, __VA_ARGS__))
#define SAY_VALUES_5(a, value, ...) SAY_VALUE(a, value) __VA_OPT__(, SAY_VALUES_6(a, __VA_ARGS__))
#define SAY_VALUES_6(a, value, ...) SAY_VALUE(a, value) __VA_OPT__(, SAY_VALUES_7(a, __VA_ARGS__))
#define SAY_VALUES_7(a, value, ...) SAY_VALUE(a, value) __VA_OPT__(, SAY_VALUES_8(a, __VA_ARGS__))
#define SAY_VALUES_8(a, value, ...) SAY_VALUE(a, value) __VA_OPT__(, SAY_VALUES_9(a, __VA_ARGS__))
#define SAY_VALUES_9(a, value) SAY_VALUE(a, value)

static inline const char *say_string(struct arena *, const char *value)
{
    return value;
}

static inline const char *say_count(struct arena *arena, unsigned long value)
{
    return text_number(arena, (int64_t)value);
}

#endif
