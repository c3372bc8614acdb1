#include "core/i18n/word_list.h"

#include <string.h>

static size_t measure(enum msg list, const char *text, size_t text_len, bool is_at_end)
{
    size_t longest = 0;
    for (enum lang lang = 0; lang < LANG_COUNT; lang++) {
        for (const char *word = text_get(lang, list); *word != '\0'; word += *word == '|') {
            size_t len = strcspn(word, "|");
            if (len > longest && len <= text_len &&
                memcmp(is_at_end ? text + text_len - len : text, word, len) == 0) {
                longest = len;
            }
            word += len;
        }
    }
    return longest;
}

bool word_list_has(enum msg list, const char *text)
{
    return text[0] != '\0' && word_list_measure_start(list, text) == strlen(text);
}

size_t word_list_measure_start(enum msg list, const char *text)
{
    return measure(list, text, strlen(text), false);
}

size_t word_list_measure_end(enum msg list, const char *text)
{
    return measure(list, text, strlen(text), true);
}

const char *word_list_find(enum msg list, const char *text)
{
    const char *first = nullptr;
    for (enum lang lang = 0; lang < LANG_COUNT; lang++) {
        for (const char *word = text_get(lang, list); *word != '\0'; word += *word == '|') {
            size_t len = strcspn(word, "|");
            const char *at = strchr(text, word[0]);
            while (at != nullptr && strncmp(at, word, len) != 0) {
                at = strchr(at + 1, word[0]);
            }
            first = at != nullptr && (first == nullptr || at < first) ? at : first;
            word += len;
        }
    }
    return first;
}
