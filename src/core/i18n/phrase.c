#include "core/i18n/phrase.h"

#include <assert.h>
#include <string.h>

const char *phrase_get(enum lang lang, enum msg msg)
{
    size_t i = 0;
    while (i < phrase_table_len && phrase_table[i].msg != msg) {
        i++;
    }
    assert(lang < LANG_COUNT && i < phrase_table_len);
    return phrase_table[i].words[lang];
}

const char *phrase_fill(struct arena *arena, enum lang lang, enum msg msg, const char *first,
                        const char *second)
{
    const char *rest = phrase_get(lang, msg), *filled = "";
    for (const char *hole; (hole = strchr(rest, '{')) != nullptr; rest = hole + strlen("{1}")) {
        filled = arena_printf(arena, "%s%.*s%s", filled, (int)(hole - rest), rest,
                              hole[1] == '1' ? first : second);
    }
    return arena_printf(arena, "%s%s", filled, rest);
}

enum msg phrase_find(enum lang lang, const char *stored)
{
    for (size_t i = 0; stored[0] != '\0' && i < phrase_table_len; i++) {
        if (strcmp(phrase_table[i].words[lang], stored) == 0) {
            return phrase_table[i].msg;
        }
    }
    return MSG_COUNT;
}

bool phrase_is(const char *stored, enum msg msg)
{
    return phrase_find(LANG_ZH, stored) == msg;
}

bool phrase_begins(const char *stored, enum msg msg)
{
    for (size_t i = 0; i < phrase_table_len; i++) {
        const char *words = phrase_table[i].words[LANG_ZH];
        if (phrase_table[i].msg == msg && strncmp(stored, words, strcspn(words, "{")) == 0) {
            return true;
        }
    }
    return false;
}
