#include "core/i18n/door.h"

#include <stdio.h>
#include <string.h>

#include "core/i18n/msg/common.h"
#include "core/i18n/phrase.h"
#include "core/i18n/text.h"

/* The n-th of words with a space between them; its length, 0: there are not so many. */
static size_t find_word(const char *words, uint32_t n, const char **out)
{
    for (; n > 0 && *words != '\0'; n--) {
        words += strcspn(words, " ");
        words += *words == ' ';
    }
    *out = words;
    return strcspn(words, " ");
}

static uint32_t count_words(const char *words)
{
    uint32_t n = 0;
    const char *at;
    while (find_word(words, n, &at) > 0) {
        n++;
    }
    return n;
}

void door_word_make(uint32_t random, char *out, size_t size)
{
    const char *words = phrase_get(LANG_ZH, MSG_DOOR_WORDS), *first, *second;
    uint32_t all = count_words(words);
    uint32_t one = random % all;
    uint32_t other = (one + 1 + random / all % (all - 1)) % all; /* never the same */
    size_t first_len = find_word(words, one, &first);
    size_t second_len = find_word(words, other, &second);
    snprintf(out, size, "%.*s %.*s", (int)first_len, first, (int)second_len, second);
}

static const char *say(struct arena *arena, enum lang lang, const char *word, size_t len)
{
    const char *words = phrase_get(LANG_ZH, MSG_DOOR_WORDS), *at;
    size_t at_len;
    for (uint32_t n = 0; (at_len = find_word(words, n, &at)) > 0; n++) {
        if (at_len == len && memcmp(at, word, len) == 0) {
            at_len = find_word(phrase_get(lang, MSG_DOOR_WORDS), n, &at);
            return arena_strndup(arena, at, at_len);
        }
    }
    return arena_strndup(arena, word, len);
}

const char *door_word_in(struct arena *arena, enum lang lang, const char *word)
{
    const char *sentence = text_said(lang, word); /* One is sent for an encrypted word. */
    if (sentence != word) {
        return sentence;
    }
    size_t len = strcspn(word, " ");
    const char *first = say(arena, lang, word, len);
    return word[len] == '\0'
               ? first
               : arena_printf(arena, "%s %s", first,
                              say(arena, lang, word + len + 1, strlen(word + len + 1)));
}
