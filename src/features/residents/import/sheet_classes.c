/* Finds the station's categories of need, such as living alone, in the texts of an imported sheet
 * of residents. */
#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "base/str.h"
#include "core/i18n/msg/register.h"
#include "features/residents/content.h"
#include "features/residents/details.h"
#include "features/residents/import/sheet_people.h"

const struct hardship *people_class_called(const struct import *import, const char *word)
{
    struct cell_text name;
    for (size_t i = 0; word[0] != '\0' && i < catalogue_len(import->catalogue, CONTENT_HARDSHIP);
         i++) {
        const struct hardship *one = &catalogue_hardships(import->catalogue)[i];
        for (int lang = 0;
             lang < LANG_COUNT && catalogue_is_for(one->station, import->request->station);
             lang++) {
            if (str_equal(word, sheet_word_in(&name, text_in(one->name, (enum lang)lang))) ||
                classes_have(text_in(one->found_by, (enum lang)lang), word)) {
                return one;
            }
        }
    }
    return nullptr;
}

/* Returns whether an age in the text only narrows another class. 80岁以上 (over 80) can name a
 * class, but not in 80岁以上独居老人 (over 80 and living alone). */
static bool is_only_an_age(const char *name, const char *rest)
{
    return isdigit((unsigned char)name[0]) && rest[0] != '\0' &&
           sheet_begins(rest, MSG_TITLE_AFTER_CLASS) == 0;
}

/* Finds the longest name of this category of need within `word`, and returns what follows it, or
 * NULL. The short English names are not searched for, because "old" also occurs in "household". */
const char *people_class_within(const struct import *import, const struct hardship *hardship,
                                const char *word, bool *is_full_name)
{
    struct cell_text name;
    const char *rest = nullptr;
    size_t longest = 0;
    if (word[0] == '\0' || !catalogue_is_for(hardship->station, import->request->station)) {
        return nullptr;
    }
    for (int lang = 0; lang < LANG_COUNT; lang++) {
        const char *at =
            strstr(word, sheet_word_in(&name, text_in(hardship->name, (enum lang)lang)));
        if (at != nullptr && name.word[0] != '\0') {
            *is_full_name = true;
            return at + strlen(name.word);
        }
    }
    *is_full_name = false;
    for (const char *next = text_in(hardship->found_by, LANG_ZH);
         next != nullptr && *(next += strspn(next, " ")) != '\0';) {
        size_t len = strcspn(next, " ");
        (void)snprintf(name.word, sizeof name.word, "%.*s", (int)len, next);
        const char *at = strstr(word, name.word);
        if (at != nullptr && len > longest && !is_only_an_age(name.word, at + len)) {
            rest = at + strlen(name.word);
            longest = len;
        }
        next += len;
    }
    return rest;
}

const struct hardship *people_class_among_words(const struct import *import, const char *text)
{
    constexpr int WORD_SIZE = 40;
    while (*text != '\0') {
        char word[WORD_SIZE];
        size_t len = 0;
        for (; (unsigned char)*text < 0x80 && isalpha((unsigned char)*text); text++) {
            word[len] = (char)tolower((unsigned char)*text);
            len += len + 1 < sizeof word;
        }
        word[len] = '\0';
        const struct hardship *hardship = people_class_called(import, word);
        if (hardship != nullptr) {
            return hardship;
        }
        text += len == 0;
    }
    return nullptr;
}

bool people_class_is_mentioned(const struct import *import, const char *text)
{
    struct cell_text to;
    const char *word = sheet_word_in(&to, text);
    bool unused = false;
    for (size_t i = 0; i < catalogue_len(import->catalogue, CONTENT_HARDSHIP); i++) {
        if (people_class_within(import, &catalogue_hardships(import->catalogue)[i], word,
                                &unused) != nullptr) {
            return true;
        }
    }
    return people_class_called(import, word) != nullptr ||
           people_class_among_words(import, text) != nullptr;
}
