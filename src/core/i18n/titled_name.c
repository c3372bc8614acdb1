#include "core/i18n/titled_name.h"

#include "core/i18n/msg/forms.h"
#include "core/i18n/phrase.h"

/* In UTF-8, a character whose first byte is below this is a Latin letter, a digit or a sign. */
constexpr int LATIN_END = 0xCA;

struct name_title titled_name_place(const char *name, const char *title)
{
    if (name[0] == '\0') {
        return (struct name_title){"", ""};
    }
    bool is_latin = (unsigned char)name[0] < LATIN_END;
    if (is_latin && phrase_is(title, MSG_CONTACT_MR)) {
        return (struct name_title){"Mr ", ""};
    }
    if (is_latin && phrase_is(title, MSG_CONTACT_MS)) {
        return (struct name_title){"Ms ", ""};
    }
    return (struct name_title){"", title};
}

char *titled_name_say(struct arena *arena, const char *name, const char *title)
{
    struct name_title placed = titled_name_place(name, title);
    return arena_printf(arena, "%s%s%s", placed.before, name, placed.after);
}

bool titled_name_offers(const char *title, enum lang lang)
{
    return lang != LANG_EN || phrase_is(title, MSG_CONTACT_MR) || phrase_is(title, MSG_CONTACT_MS);
}
