#include "core/parse/address_token.h"

#include <string.h>

#include "base/hash.h"
#include "base/utf8.h"
#include "core/i18n/msg/register.h"
#include "core/i18n/text.h"
#include "core/parse/numerals.h"
#include "core/parse/sign.h"

/* The messages that list each kind of address word, in the order of the kinds' bits. */
static const enum msg lists[] = {MSG_ADDRESS_BUILDING, MSG_ADDRESS_UNIT,   MSG_ADDRESS_FLOOR,
                                 MSG_ADDRESS_ROOM,     MSG_ADDRESS_NUMBER, MSG_ADDRESS_PHASE,
                                 MSG_ADDRESS_YARD,     MSG_ADDRESS_VAGUE,  MSG_BUILDING_GROUP,
                                 MSG_BUILDING_BEFORE,  MSG_BUILDING_MARKS, MSG_ADDRESS_WITHIN};
enum { KINDS = sizeof lists / sizeof lists[0], VALUE_MAX = 99999999 };

uint32_t address_peek(const char *at, size_t *bytes)
{
    *bytes = 0;
    uint32_t sign = *at != '\0' ? sign_meant(utf8_next(at, strnlen(at, 4), bytes)) : 0;
    return sign >= 'A' && sign <= 'Z' ? sign - 'A' + 'a' : sign;
}

const char *address_skip_spaces(const char *at)
{
    for (size_t bytes = 0; address_peek(at, &bytes) == ' ';) {
        at += bytes;
    }
    return at;
}

int32_t address_take_number(const char **at)
{
    const char *from = *at;
    uint32_t sign = 0, value = 0;
    for (size_t bytes = 0; (sign = address_peek(*at, &bytes)) >= '0' && sign <= '9'; *at += bytes) {
        value = value <= VALUE_MAX ? value * 10 + sign - '0' : value;
    }
    return *at > from ? (int32_t)value : numerals_take(at);
}

/* Returns the length of the start of `text` that spells `word`, or 0. `word` points into a list,
 * and ends at ";". */
static size_t measure_word(const char *word, const char *text, bool is_spaced)
{
    const char *at = text;
    for (size_t own = 0, bytes = 0; *word != '\0' && *word != ';'; word += own, at += bytes) {
        at = is_spaced && at > text ? address_skip_spaces(at) : at;
        if (((unsigned char)*word >= 0x80 && *word != *at) ||
            address_peek(word, &own) != address_peek(at, &bytes)) {
            return 0;
        }
    }
    return (size_t)(at - text);
}

unsigned address_take_word(const char **at, unsigned kinds)
{
    const char *from = address_skip_spaces(*at);
    unsigned found = 0;
    for (unsigned i = 0; i < KINDS; i++) {
        for (enum lang lang = 0; (kinds & 1U << i) != 0 && lang < LANG_COUNT; lang++) {
            bool is_read = (kinds & (lang == LANG_ZH ? ADDRESS_ONLY_EN : ADDRESS_ONLY_ZH)) == 0;
            for (const char *word = is_read ? text_get(lang, lists[i]) : ""; *word != '\0';
                 word += *word == ';') {
                size_t len = measure_word(word, from, (kinds & ADDRESS_SPACED) != 0);
                if (len > 0 && from + len > *at) {
                    *at = from + len;
                    found = 1U << i;
                }
                word += strcspn(word, ";");
            }
        }
    }
    return found;
}

uint64_t address_hash_words(uint64_t hash)
{
    for (size_t i = 0; i < KINDS; i++) {
        hash = hash_part(hash_part(hash, text_get(LANG_ZH, lists[i])), text_get(LANG_EN, lists[i]));
    }
    return hash;
}
