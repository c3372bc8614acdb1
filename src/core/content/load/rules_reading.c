/* Readings: as many syllables with a tone as the word has characters. */
#include <stdbool.h>
#include <string.h>

#include "base/utf8.h"
#include "core/content/load/check.h"
#include "core/i18n/msg/content_checks.h"

enum { SYLLABLE_MAX = 6 };

/* How many syllables there are, one space between two; -1: not in that form. */
static int count_syllables(const char *pinyin)
{
    int n = 0;
    while (*pinyin != '\0') {
        size_t letters = strspn(pinyin, "abcdefghijklmnopqrstuvwxyz");
        const char *tone = pinyin + letters;
        if (letters == 0 || letters > SYLLABLE_MAX || *tone < '1' || *tone > '5') {
            return -1;
        }
        n++;
        pinyin = tone + 1;
        if (*pinyin == ' ' && pinyin[1] != '\0') {
            pinyin++;
        } else if (*pinyin != '\0') {
            return -1;
        }
    }
    return n;
}

static bool is_chinese(const char *word)
{
    size_t left = strlen(word);
    for (size_t bytes; left > 0; word += bytes, left -= bytes) {
        if (!utf8_is_chinese(utf8_next(word, left, &bytes))) {
            return false;
        }
    }
    return true;
}

void check_reading(struct checker *checker, const struct node *node)
{
    const char *word = node_word(node, "word");
    const char *pinyin = node_word(node, "pinyin");
    if (word[0] == '\0' || pinyin[0] == '\0') {
        return;
    }
    if (!is_chinese(word)) {
        check_say(checker, yaml_get(node, "word")->at, MSG_FILE_CHINESE_ONLY,
                  check_quote(checker, word));
    } else if (count_syllables(pinyin) != (int)utf8_count(word)) {
        check_say(checker, yaml_get(node, "pinyin")->at, MSG_FILE_SYLLABLES,
                  check_quote(checker, pinyin), check_number(checker, (int64_t)utf8_count(word)));
    }
}
