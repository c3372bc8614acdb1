#include "core/fleet/known_keys.h"

#include <stdio.h>

#include "base/str.h"
#include "core/content/diff/later_keys.h"
#include "core/fleet/manage.h"
#include "core/fleet/name.h"
#include "core/i18n/text.h"

#define PREFIX "content_keys."

enum { NAME_SIZE = sizeof PREFIX + KIOSK_ID_SIZE, DIGITS_SIZE = 24 };

enum status known_keys_keep(struct store *store, const char *kiosk, size_t known)
{
    char name[NAME_SIZE], digits[DIGITS_SIZE];
    (void)snprintf(name, sizeof name, PREFIX "%s", kiosk);
    (void)snprintf(digits, sizeof digits, "%zu", known);
    return known == known_keys_read(store, kiosk) ? OK : store_meta_set(store, name, digits);
}

size_t known_keys_read(struct store *store, const char *kiosk)
{
    char name[NAME_SIZE], digits[DIGITS_SIZE];
    int64_t known = 0;
    (void)snprintf(name, sizeof name, PREFIX "%s", kiosk);
    return store_meta_get(store, name, digits, sizeof digits) &&
                   str_to_int(digits, 0, INT32_MAX, &known)
               ? (size_t)known
               : 0;
}

bool known_keys_lack(struct store *store, const char *kiosk, const char *key)
{
    for (size_t i = known_keys_read(store, kiosk); i < later_keys_count(); i++) {
        if (str_equal(later_key_at(i)->path, key)) {
            return true;
        }
    }
    return false;
}

const char *known_keys_name_lacking(struct store *store, const char *station, const char *key,
                                    instant now, enum lang lang, struct arena *arena)
{
    struct kiosk_health *kiosks = NULL;
    size_t len = 0, n = kiosk_list(store, station, now, arena, &kiosks);
    const char **names = arena_array(arena, n, sizeof *names);
    for (size_t i = 0; i < n; i++) {
        const struct kiosk_row *kiosk = &kiosks[i].status.kiosk;
        if (kiosk->is_active && kiosks[i].status.last_contact != 0 &&
            known_keys_lack(store, kiosk->id, key)) {
            names[len++] = kiosk_name(store, arena, lang, kiosk->id);
        }
    }
    return len > 0 ? text_join(arena, lang, names, len) : NULL;
}
