#include "features/residents/import/grammar.h"

#include <stdio.h>
#include <string.h>

#include "base/ascii.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/i18n/msg/figures.h"
#include "core/i18n/msg/register.h"
#include "core/parse/numerals.h"
#include "core/parse/person_name.h"
#include "features/residents/import/sheet_people.h"

/* A cell's text that is longer than this always gets a remark, which also bounds the work for one
 * cell. */
constexpr int WORD_MOST = 150 /* bytes */;
constexpr int PROPER_MOST = 3;
constexpr int GIVEN_MOST = 2 /* characters */;

/* The length of the Chinese character with which the text begins, or 0. */
static size_t chinese_length(const char *at)
{
    size_t bytes = 0;
    return *at != '\0' && utf8_is_chinese(person_name_fold_point(utf8_next(at, strlen(at), &bytes)))
               ? bytes
               : 0;
}

static bool speaks_of_leaving(const char *word)
{
    return sheet_find(word, MSG_CELL_DEPARTED) != nullptr ||
           sheet_find(word, MSG_CELL_AWAY) != nullptr;
}

/* In the following functions, ends[n] is set if the first n bytes of `at` form one recognised
 * word. */

static void reach_words(const char *at, enum msg words, bool *ends)
{
    for (int lang = 0; lang < LANG_COUNT; lang++) {
        for (const char *one = text_get((enum lang)lang, words); *one != '\0'; one += *one == ';') {
            size_t len = strcspn(one, ";");
            if (*one == *at && strncmp(one, at, len) == 0) {
                ends[len] = true;
            }
            one += len;
        }
    }
}

static void reach_classes(const struct import *import, const char *at, bool *ends)
{
    constexpr int CLASS_MOST = 24;
    char word[CLASS_MOST + 1] = "";
    for (size_t len = 1; len <= CLASS_MOST && at[len - 1] != '\0'; len++) {
        word[len - 1] = at[len - 1];
        if (!utf8_is_continuation(at[len]) && people_class_called(import, word) != nullptr) {
            ends[len] = true;
        }
    }
}

/* Finds the place names with which `at` begins. Proper names cannot all be listed, so any few
 * characters before a word such as 街道 (subdistrict) count as one. */
static void reach_places(struct import *import, const char *at, bool *ends)
{
    char proper[PROPER_MOST * 4 + 1];
    size_t len = 0;
    ends[address_estate_begins(import, at)] = true;
    ends[address_label_begins(import, at)] = true;
    for (int i = 0; i < PROPER_MOST && chinese_length(at + len) > 0; i++) {
        len += chinese_length(at + len);
        size_t end = sheet_begins(at + len, MSG_CELL_PLACE_ENDS);
        (void)snprintf(proper, sizeof proper, "%.*s", (int)len, at);
        if (end > 0 && sheet_find(proper, MSG_CELL_NO_NAME_PARTS) == nullptr &&
            sheet_find(proper, MSG_COLUMN_REGISTERED) == nullptr &&
            address_estate_begins(import, at) == 0) {
            ends[len + end] = true;
        }
    }
}

bool grammar_covers(struct import *import, const char *word, unsigned parts, const enum msg *lists,
                    size_t n)
{
    size_t len = strlen(word);
    bool ends[WORD_MOST + 1] = {true};
    if (len > WORD_MOST) {
        return false;
    }
    for (size_t i = 0; i < len && !ends[len]; i++) {
        const char *at = word + i, *rest = at;
        if (!ends[i]) {
            continue;
        }
        ends[i + strspn(at, "()[],.;:/-~'")] = true;
        if ((parts & GRAMMAR_NUMBERS) != 0) {
            ends[i + ascii_count_digits(at)] = true;
            ends[numerals_take(&rest) >= 0 ? (size_t)(rest - word) : i] = true;
        }
        for (size_t list = 0; list < n && !ends[len]; list++) {
            reach_words(at, lists[list], ends + i);
        }
        if ((parts & GRAMMAR_CLASSES) != 0 && !ends[len]) {
            reach_classes(import, at, ends + i);
        }
        if ((parts & GRAMMAR_PLACES) != 0 && !ends[len]) {
            reach_places(import, at, ends + i);
        }
    }
    return ends[len];
}

/* ---- names ---- */

static size_t count_chinese(const char **at)
{
    size_t n = 0;
    for (size_t len; (len = chinese_length(*at)) > 0; *at += len) {
        n++;
    }
    return n;
}

/* Returns whether the text is a name with a middle dot, such as 阿依古丽·买买提, with any of the
 * dots that people type. */
static bool is_dotted_name(const char *at)
{
    constexpr int PART_MOST = 6;
    for (size_t parts = 1;; parts++) {
        size_t n = count_chinese(&at), bytes = 0;
        if (n == 0 || n > PART_MOST || *at == '\0') {
            return n > 0 && n <= PART_MOST && parts > 1;
        }
        uint32_t dot = utf8_next(at, strlen(at), &bytes);
        if (person_name_fold_point(dot) != 0) {
            return false;
        }
        at += bytes;
    }
}

bool grammar_is_name(const char *word)
{
    char surname[5];
    size_t first = chinese_length(word), len = sheet_begins(word, MSG_CELL_LONG_SURNAMES);
    if (sheet_find(word, MSG_CELL_NO_NAME_PARTS) != nullptr) {
        return false;
    }
    if (first == 0) {
        return strlen(word) > 1 && word[strspn(word, "abcdefghijklmnopqrstuvwxyz.,'-")] == '\0' &&
               !speaks_of_leaving(word);
    }
    (void)snprintf(surname, sizeof surname, "%.*s", (int)first, word);
    len =
        len == 0 && strstr(text_get(LANG_ZH, MSG_CELL_SURNAMES), surname) != nullptr ? first : len;
    const char *rest = word + len;
    size_t given = count_chinese(&rest);
    return (len > 0 && given > 0 && given <= GIVEN_MOST && *rest == '\0') || is_dotted_name(word);
}

bool grammar_is_contact(struct import *import, const char *word)
{
    struct cell_text name;
    size_t len = strcspn(word, "(");
    (void)snprintf(name.word, sizeof name.word, "%.*s", (int)len, word);
    return WORD_IS_MADE_OF(import, grammar_is_name(name.word) ? word + len : word, 0,
                           MSG_CELL_PLAIN_KIN);
}

/* ---- places and titles ---- */

bool grammar_is_place(struct import *import, const char *word)
{
    return WORD_IS_MADE_OF(import, word, GRAMMAR_NUMBERS | GRAMMAR_PLACES, MSG_CELL_PLACE_ENDS,
                           MSG_ADDRESS_BUILDING, MSG_ADDRESS_YARD, MSG_ADDRESS_UNIT,
                           MSG_ADDRESS_FLOOR, MSG_ADDRESS_ROOM, MSG_ADDRESS_FILLER,
                           MSG_CELL_DITTO) &&
           !speaks_of_leaving(word);
}

bool grammar_is_employer(const char *word)
{
    const char *rest = word;
    count_chinese(&rest);
    return *rest == '\0' && sheet_ends(word, MSG_CELL_EMPLOYER_ENDS) > 0 &&
           !speaks_of_leaving(word);
}

static bool has_title_words(struct import *import, const char *word)
{
    return WORD_IS_MADE_OF(import, word, GRAMMAR_NUMBERS | GRAMMAR_CLASSES | GRAMMAR_PLACES,
                           MSG_TITLE_PLAIN, MSG_TITLE_AFTER_CLASS, MSG_ADDRESS_BUILDING,
                           MSG_ADDRESS_YARD, MSG_ADDRESS_UNIT, MSG_ADDRESS_FILLER) &&
           !speaks_of_leaving(word);
}

bool grammar_is_title(struct import *import, const char *word)
{
    struct cell_text label;
    const char *colon = strrchr(word, ':');
    if (colon != nullptr && grammar_is_name(colon + 1)) {
        (void)snprintf(label.word, sizeof label.word, "%.*s", (int)(colon - word), word);
        return (sheet_find(label.word, MSG_ROLE_OTHER) != nullptr ||
                sheet_find(label.word, MSG_SHEET_MADE_ON) != nullptr ||
                sheet_is_among(label.word, MSG_COLUMN_TOTAL)) &&
               has_title_words(import, label.word);
    }
    return has_title_words(import, word);
}
