#include "features/notifications/estate_mark.h"

#include <string.h>

#include "base/buf.h"
#include "base/scope.h"
#include "core/store/internal.h"
#include "features/notifications/sealed.h"

/* The delimiters of a placeholder. Between them are one letter for the language, and the text to
 * use if the estate is unknown. */
#define OPENING "⟦estate:"
#define CLOSING "⟧"

const char *estate_mark_make(struct arena *arena, enum lang lang, const char *otherwise)
{
    return arena_printf(arena, OPENING "%c%s" CLOSING, lang == LANG_EN ? 'e' : 'z', otherwise);
}

bool estate_mark_is_in(const char *text)
{
    return strstr(text, OPENING) != nullptr;
}

const struct estate *estate_mark_open(struct store *store, const struct hub_keys *keys,
                                      const char *ticket, struct arena *arena)
{
    int64_t op = db_int(store->db, 0, "SELECT op FROM request WHERE ticket = ?1", "s", ticket);
    return catalogue_find_estate(store_catalogue_locked(store),
                                 sealed_read_estate(store, keys, op, arena));
}

static const char *escape(struct arena *arena, const char *text)
{
    SCOPED_BUF quoted = {};
    buf_put_json(&quoted, text);
    return arena_strndup(arena, quoted.data + 1, quoted.len - 2);
}

const char *estate_mark_replace(struct arena *arena, const char *text, const struct estate *estate,
                                bool is_json)
{
    const char *done = "";
    for (const char *mark = strstr(text, OPENING); mark != nullptr; mark = strstr(text, OPENING)) {
        const char *letter = mark + strlen(OPENING), *end = strstr(letter, CLOSING);
        if (end == nullptr || end == letter) {
            break;
        }
        const char *name = arena_strndup(arena, letter + 1, (size_t)(end - letter - 1));
        if (estate != nullptr) {
            name = text_in(estate->name, *letter == 'e' ? LANG_EN : LANG_ZH);
            name = is_json ? escape(arena, name) : name;
        }
        done = arena_printf(arena, "%s%.*s%s", done, (int)(mark - text), text, name);
        text = end + strlen(CLOSING);
    }
    return arena_printf(arena, "%s%s", done, text);
}
