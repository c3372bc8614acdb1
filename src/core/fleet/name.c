#include "core/fleet/name.h"

#include <stdio.h>
#include <string.h>

#include "core/i18n/msg/devices.h"
#include "core/i18n/msg/studio.h"
#include "core/i18n/text.h"
#include "core/store/store.h"

#define KEY_PREFIX "kiosk_name."

enum { KEY_TEXT_SIZE = sizeof KEY_PREFIX + KIOSK_ID_SIZE };

static const char *make_key(const char *id, char out[KEY_TEXT_SIZE])
{
    (void)snprintf(out, KEY_TEXT_SIZE, KEY_PREFIX "%.*s", KIOSK_ID_SIZE - 1, id);
    return out;
}

void kiosk_name_read(struct store *store, const char *id, char given[KIOSK_NAME_SIZE])
{
    char key[KEY_TEXT_SIZE];
    if (!store_setting_get(store, make_key(id, key), given, KIOSK_NAME_SIZE)) {
        given[0] = '\0';
    }
}

enum status kiosk_name_write(struct store *store, const char *id, const char *given)
{
    char key[KEY_TEXT_SIZE];
    return store_setting_set(store, make_key(id, key), given);
}

const char *kiosk_name_say(struct arena *arena, enum lang lang, const char *id, const char *given)
{
    const char *dash = strrchr(id, '-');
    if (given[0] != '\0') {
        return arena_strdup(arena, given);
    }
    /* A kiosk's id ends in a dash and its number. The only id without a dash is the hub's, whose
     * ops come from the staff web page. */
    return dash != nullptr ? text_fmt(arena, lang, MSG_STUDIO_KIOSK, dash + 1)
                           : text_get(lang, MSG_STUDIO_AT_PC);
}

const char *kiosk_name(struct store *store, struct arena *arena, enum lang lang, const char *id)
{
    char given[KIOSK_NAME_SIZE];
    kiosk_name_read(store, id, given);
    return kiosk_name_say(arena, lang, id, given);
}

const char *kiosk_name_at(struct arena *arena, enum lang lang, const char *place, const char *name)
{
    return text_fmt(arena, lang, MSG_TROUBLE_WHO, place, name);
}
