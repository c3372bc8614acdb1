#include "core/content/load/phrases.h"

#include <stddef.h>
#include <string.h>

#include "base/ascii.h"
#include "core/i18n/msg/content_checks.h"

/* Returns where the phrase ends if the text begins with it, or NULL. Spaces and case do not count.
 */
static const char *match_one(const char *text, const char *phrase, size_t len, int64_t *number)
{
    constexpr int DIGITS_MAX = 9;
    constexpr int CASE_BIT = 0x20;
    for (size_t i = 0; i < len; i++) {
        if (phrase[i] == ' ') {
            continue;
        }
        text += i > 0 ? strspn(text, " ") : 0;
        if (phrase[i] == '#') {
            size_t digits = ascii_count_digits(text);
            if (digits == 0 || digits > DIGITS_MAX) {
                return nullptr;
            }
            for (*number = 0; digits > 0; digits--) {
                *number = *number * 10 + (*text++ - '0');
            }
        } else if (*text == phrase[i] ||
                   (ascii_is_letter(*text) && (*text | CASE_BIT) == phrase[i])) {
            text++;
        } else {
            return nullptr;
        }
    }
    return text;
}

/* Returns the end of the longest alternative in `phrases` that matches at `at`, or NULL.
 * Alternatives are separated by "|" and end at ";". A phrase without a number matches only whole
 * words. */
static const char *match(const char *start, const char *at, const char *phrases, int64_t *number)
{
    const char *longest = nullptr;
    bool is_in_word = at > start && ascii_is_letter(at[-1]) && ascii_is_letter(*at);
    if (at > start && ascii_is_digit(*at) && (ascii_is_digit(at[-1]) || at[-1] == '.')) {
        return nullptr;
    }
    for (size_t len = 0;; phrases += len + 1) {
        len = strcspn(phrases, "|;");
        int64_t found = 0;
        const char *end = len > 0 ? match_one(at, phrases, len, &found) : nullptr;
        if (end != nullptr && (longest == nullptr || end > longest) &&
            (memchr(phrases, '#', len) != nullptr ||
             !(is_in_word || (ascii_is_letter(*at) && ascii_is_letter(*end))))) {
            longest = end;
            *number = found;
        }
        if (phrases[len] != '|') {
            return longest;
        }
    }
}

static const char *find(const char *text, const char *phrases, int64_t *number)
{
    const char *end = nullptr;
    for (const char *at = text; *at != '\0' && end == nullptr; at++) {
        end = match(text, at, phrases, number);
    }
    return end;
}

bool phrase_next(struct sentence *sentence, enum msg phrases, int64_t *number)
{
    const char *end = find(sentence->text, text_get(sentence->lang, phrases), number);
    sentence->text = end != nullptr ? end : sentence->text;
    return end != nullptr;
}

bool phrase_is_in(struct sentence sentence, enum msg phrases)
{
    return phrase_next(&sentence, phrases, &(int64_t){});
}

bool phrase_is_all(struct sentence sentence, enum msg phrases)
{
    const char *end =
        match(sentence.text, sentence.text, text_get(sentence.lang, phrases), &(int64_t){});
    return end != nullptr && *end == '\0';
}

uint32_t phrase_weekdays(struct sentence sentence)
{
    return phrase_is_in(sentence, MSG_PHRASES_DAY_DOUBTS) ? 0 : phrase_any_weekdays(sentence);
}

uint32_t phrase_any_weekdays(struct sentence sentence)
{
    uint32_t mask = 0, bit = 1;
    for (const char *names = text_get(sentence.lang, MSG_PHRASES_WEEKDAYS); names != nullptr;
         bit <<= 1) {
        mask |= find(sentence.text, names, &(int64_t){}) != nullptr ? bit : 0;
        names = strchr(names, ';');
        names = names != nullptr ? names + 1 : nullptr;
    }
    return mask;
}
