#include "lib/speech/bopomofo.h"

#include <stdio.h>
#include <string.h>

#include "base/str.h"
#include "base/utf8.h"

constexpr int FIRST_INITIAL = 0x3105;
constexpr int FIRST_RHYME = 0x311a;
constexpr int FIRST_MEDIAL = 0x3127;
constexpr int FINAL_SIZE = 8;

/* These three lists are in the order of Unicode. E is the vowel of "ye". */
static const char *const initials[] = {"b", "p", "m", "f",  "d",  "t",  "n", "l", "g", "k", "h",
                                       "j", "q", "x", "zh", "ch", "sh", "r", "z", "c", "s"};
static const char *const rhymes[] = {"a",  "o",  "e",  "E",   "ai",  "ei", "ao",
                                     "ou", "an", "en", "ang", "eng", "er"};
static const char medials[] = "iuv";

/* Returns a pinyin final written out in full as a medial and a rhyme, such as "iou" for "iu". A
 * final that pinyin does not abbreviate is returned unchanged. */
static const char *expand_final(const char *final)
{
    static const char *const pairs[][2] = {{"ie", "iE"},    {"iu", "iou"},    {"in", "ien"},
                                           {"ing", "ieng"}, {"iong", "veng"}, {"ui", "uei"},
                                           {"un", "uen"},   {"ong", "ueng"},  {"ue", "vE"},
                                           {"ve", "vE"},    {"vn", "ven"}};
    for (size_t i = 0; i < sizeof pairs / sizeof pairs[0]; i++) {
        if (str_equal(final, pairs[i][0])) {
            return pairs[i][1];
        }
    }
    return final;
}

/* Writes the syllable's final to `out`, undoing the pinyin spelling rules that depend on its first
 * letter, such as u for ü after j, q, x and y. */
static void restore_final(char first, const char *rest, char out[FINAL_SIZE])
{
    const char *medial = "";
    rest += first == 'y' || first == 'w';
    if (strchr("jqxy", first) && rest[0] == 'u') {
        medial = "v";
        rest++;
    } else if (first == 'y' && rest[0] != 'i') {
        medial = "i";
    } else if (first == 'w' && rest[0] != 'u') {
        medial = "u";
    } else if (strchr("zcsr", first) && str_equal(rest, "i")) {
        rest++;
    }
    (void)snprintf(out, FINAL_SIZE, "%s%.6s", medial, rest);
}

bool bopomofo_spell(const char *pinyin, char out[BOPOMOFO_SIZE])
{
    const char *rest = pinyin;
    size_t len = 0;
    for (uint32_t i = 0; len == 0 && i < sizeof initials / sizeof initials[0]; i++) {
        if (str_starts(pinyin, initials[i])) {
            len = utf8_put(FIRST_INITIAL + i, out);
            rest += strlen(initials[i]);
        }
    }
    if (rest[0] == '\0') {
        return false;
    }
    char final[FINAL_SIZE];
    restore_final(pinyin[0], rest, final);
    rest = expand_final(final);
    const char *medial = rest[0] != '\0' ? strchr(medials, rest[0]) : nullptr;
    if (medial != nullptr) {
        len += utf8_put(FIRST_MEDIAL + (uint32_t)(medial - medials), out + len);
        rest++;
    }
    for (uint32_t i = 0; i < sizeof rhymes / sizeof rhymes[0]; i++) {
        if (str_equal(rest, rhymes[i])) {
            len += utf8_put(FIRST_RHYME + i, out + len);
            rest = "";
        }
    }
    out[len] = '\0';
    return rest[0] == '\0';
}
