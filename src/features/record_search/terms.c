#include "features/record_search/terms.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "base/ascii.h"
#include "base/hash.h"
#include "base/scope.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/crypto/keys.h"
#include "core/domain/phone.h"
#include "core/i18n/msg/register.h"
#include "core/i18n/text.h"
#include "core/parse/address_token.h"
#include "core/parse/person_name.h"

#define DIGITS "0123456789"
/* In the index, this character begins an alternative reading of the text before it. */
#define AGAIN '~'

/* The version of the index's format. Raise it with every change to the folding, or to what block.c
 * writes. */
constexpr int TERMS_FORM = 6;
constexpr int PHONE_END = 4;
constexpr int PHONE_SPACED_LEAST = 10;
constexpr int CHARACTER_BYTES = 3;

int64_t terms_version(void)
{
    return (int64_t)(address_hash_words(hash_word(HASH_BEGIN, TERMS_FORM)) >> 1);
}

/* ---- folding ---- */

/* Returns the next character in its normalised form. Anything that only separates words becomes a
 * space. */
static uint32_t peek(const char *text, size_t *bytes)
{
    uint32_t point = address_peek(text, bytes);
    point = point < 0x80 ? point : person_name_fold_point(point);
    bool is_sign = point < 0xC0 || (point >= 0x2000 && point <= 0x206F) ||
                   (point >= 0x3000 && point <= 0x303F && !utf8_is_chinese(point));
    return is_sign && !ascii_is_digit(point) && (point < 'a' || point > 'z') ? ' ' : point;
}

static bool take_word(const char **text, unsigned kinds)
{
    return address_take_word(text, kinds | ADDRESS_ONLY_ZH) != 0;
}

/* Moves past the address word after a number, such as 栋 or 单元. Returns the mark that stands for
 * it in the index, or NULL if there is none. */
static const char *take_suffix(const char **text)
{
    const char *at = *text;
    size_t bytes = 0;
    unsigned kind = address_take_word(&at, ADDRESS_BUILDING | ADDRESS_UNIT | ADDRESS_GROUP |
                                               ADDRESS_ROOM | ADDRESS_NUMBER | ADDRESS_ONLY_ZH);
    /* In 12 单车 (bicycle) and 501 房东 (landlord), the single character 单 or 房 begins another
     * word, and means no unit or room. */
    if (kind == 0 ||
        ((kind == ADDRESS_UNIT || kind == ADDRESS_ROOM) && peek(*text, &bytes) == ' ' &&
         at - address_skip_spaces(*text) == CHARACTER_BYTES && utf8_is_chinese(peek(at, &bytes)))) {
        return nullptr;
    }
    *text = at;
    if (kind == ADDRESS_BUILDING) {
        return TERMS_BUILDING;
    }
    if (kind == ADDRESS_UNIT) {
        return "%";
    }
    return kind == ADDRESS_GROUP ? "@" : "";
}

/* ---- parts of an address ---- */

constexpr int NAME_MOST = 7;
constexpr int UNIT_MOST = 2;
constexpr int NAME_SIZE = 32;
constexpr int ROOMS_A_FLOOR = 100;

struct address_part {
    char name[NAME_SIZE];
    const char *mark;
    const char *end; /* NULL if the text does not begin with a part of an address. */
};

static bool is_alphanumeric(uint32_t point)
{
    return point < 0x80 && isalnum((int)point);
}

static bool take_dash(const char **at)
{
    size_t bytes = 0;
    bool is_dash = address_peek(*at, &bytes) == '-';
    *at += is_dash ? bytes : 0;
    return is_dash;
}

/* Reads the name of a building or unit into `name` and advances *text. The name is a number in
 * Chinese numerals, or a few digits with at most one letter: 三, 12, A, A1. */
static bool take_name(const char **text, char name[NAME_SIZE])
{
    const char *at = *text;
    char own[NAME_SIZE] = "";
    size_t len = 0, letters = 0, bytes = 0;
    for (; *at != '\0' && len <= NAME_MOST && is_alphanumeric(peek(at, &bytes)); at += bytes) {
        own[len++] = (char)peek(at, &bytes);
        letters += !ascii_is_digit(peek(at, &bytes));
    }
    int number = len == 0 ? address_take_number(&at) : 0;
    if (number < 0 || len > NAME_MOST || letters > 1) {
        return false;
    }
    if (len == 0) {
        (void)snprintf(own, sizeof own, "%d", number);
    }
    len = strlen(name);
    (void)snprintf(name + len, NAME_SIZE - len, "%s%.12s", len > 0 ? "-" : "", own);
    *text = at;
    return true;
}

/* Whether a unit and a room follow, as they do in A-1-101. */
static bool is_before_door(const char *at)
{
    char unit[NAME_SIZE] = "";
    return take_dash(&at) && take_name(&at, unit) && take_dash(&at) && isdigit((unsigned char)*at);
}

/* Parses one part of an address at `at`, such as a building, unit or group: 3栋, A座, 1-3栋,
 * 8号之一, Block A, 二单元 or 第三组. */
static struct address_part read_part(const char *at, bool has_prefix)
{
    struct address_part part = {.mark = TERMS_BUILDING};
    bool is_announced = address_take_word(&at, ADDRESS_BEFORE | ADDRESS_ONLY_EN) != 0;
    if (is_announced && *at++ != ' ') {
        return part;
    }
    (void)take_word(&at, ADDRESS_BEFORE);
    size_t bytes = 0;
    bool is_numeral = *at != '\0' && !is_alphanumeric(peek(at, &bytes));
    if (!take_name(&at, part.name)) {
        return part;
    }
    struct address_part longer = part;
    longer.end = at;
    if (take_dash(&longer.end) && take_name(&longer.end, longer.name) &&
        (take_word(&longer.end, ADDRESS_BUILDING) || is_announced)) {
        return longer;
    }
    bool is_letter = isalpha((unsigned char)part.name[0]);
    if (((is_letter || has_prefix) && is_before_door(at)) ||
        (is_letter && part.name[1] == '\0' && take_word(&at, ADDRESS_BUILDING | ADDRESS_VAGUE))) {
        part.end = at;
        return part;
    }
    /* Avoids false parts of an address: 张三 社保 (a name and "social insurance") names no group,
     * and 501 门锁 ("door lock") no unit. */
    const char *mark = is_numeral && address_peek(at, &bytes) == ' ' ? nullptr : take_suffix(&at),
               *rest = at;
    if (mark != nullptr && strpbrk(mark, "@%") != nullptr && strlen(part.name) > UNIT_MOST) {
        return part;
    }
    if (mark != nullptr && take_word(&rest, ADDRESS_WITHIN) && take_name(&rest, part.name)) {
        part.end = rest;
    } else if (is_announced || (mark != nullptr && mark[0] != '\0')) {
        part.mark = is_announced ? part.mark : mark;
        part.end = at;
    }
    return part;
}

/* ---- texts ---- */

static const char *fold_number(const char *text, struct buf *out)
{
    size_t bytes = 0;
    buf_puts(out, " <");
    for (; *text != '\0' && ascii_is_digit(peek(text, &bytes)); text += bytes) {
        buf_putc(out, (char)peek(text, &bytes));
    }
    buf_puts(out, "> ");
    return text;
}

/* The register stores 5楼1号 (floor 5, door 1) as room 501. Appends that room and returns the end
 * of its text, or returns NULL. */
static const char *fold_floor_and_room(const char *at, struct buf *out)
{
    int floor = address_take_number(&at);
    int room = floor > 0 && take_word(&at, ADDRESS_FLOOR) ? address_take_number(&at) : -1;
    const char *mark = take_suffix(&at);
    bool is_room = mark != nullptr ? mark[0] == '\0' : *at == '\0' || *at == ' ';
    if (room <= 0 || !is_room || (room >= ROOMS_A_FLOOR && room / ROOMS_A_FLOOR != floor)) {
        return nullptr;
    }
    buf_printf(out, " <%d%02d> ", floor, room % ROOMS_A_FLOOR);
    return at;
}

enum folding { AS_WRITTEN, AS_ADDRESS, AS_SOUGHT };

/* Appends the text, normalised for searching, and returns whether it has a part of an address. In a
 * record, a gap between two Chinese characters is dropped, because registers pad short names. */
static bool fold(const char *text, enum folding how, struct buf *out)
{
    uint32_t last = 0;
    bool has_gap = false, has_part = false;
    const char *after_prefix = nullptr;
    while (*text != '\0') {
        size_t bytes = 0;
        char encoded[4];
        uint32_t point = peek(text, &bytes);
        bool is_in_word = !has_gap && is_alphanumeric(last) && point >= 'a' && point <= 'z';
        struct address_part part = point == ' ' || is_in_word
                                       ? (struct address_part){}
                                       : read_part(text, text == after_prefix);
        has_part = has_part || part.end != nullptr;
        if (part.end != nullptr && how != AS_WRITTEN) {
            /* A building with a prefix, such as 甲3号楼, is marked with one "#" instead of
             * TERMS_BUILDING's two, so that a search for 3号楼 does not find it. */
            buf_printf(out, " <%s>%.*s ", part.name, text == after_prefix ? 1 : 2, part.mark);
            text = part.end;
            last = 0;
            continue;
        }
        if (ascii_is_digit(point)) {
            /* A record keeps the floor too, so that 5楼 still finds it. */
            const char *end =
                how != AS_SOUGHT || has_part ? fold_floor_and_room(text, out) : nullptr;
            bool is_replaced = end != nullptr && how == AS_SOUGHT;
            text = is_replaced ? end : fold_number(text, out);
            if (how != AS_WRITTEN && !is_replaced) {
                (void)take_suffix(&text);
            }
            last = 0;
            continue;
        }
        const char *next = text;
        if ((how == AS_SOUGHT || last == 0 || has_gap) && take_word(&next, ADDRESS_MARK)) {
            after_prefix = next;
        }
        text += bytes;
        if (point == ' ') {
            has_gap = true;
            continue;
        }
        if (has_gap && last != 0 &&
            !(how != AS_SOUGHT && utf8_is_chinese(last) && utf8_is_chinese(point))) {
            buf_putc(out, ' ');
        }
        buf_append(out, encoded, utf8_put(point, encoded));
        last = point;
        has_gap = false;
    }
    return has_part;
}

void terms_fold_text(const char *text, struct buf *out)
{
    if (fold(text, AS_WRITTEN, out)) {
        buf_putc(out, TERMS_TEXT_END);
        buf_putc(out, AGAIN);
        (void)fold(text, AS_ADDRESS, out);
    }
    buf_putc(out, TERMS_TEXT_END);
}

void terms_blank_first(char *folded)
{
    for (; *folded != '\0' && (*folded != TERMS_TEXT_END || folded[1] == AGAIN); folded++) {
        *folded = ' ';
    }
}

void terms_fold_label(const char *estate, const char *label, struct arena *arena, struct buf *out)
{
    /* People type the estate and the building's label without a space. Folding drops a space only
     * between Chinese characters, so leave it out before an ASCII label. */
    bool joins = (unsigned char)label[0] < 0x80 && estate[0] != '\0' &&
                 (unsigned char)estate[strlen(estate) - 1] >= 0x80;
    const char *text = arena_printf(arena, "%s%s%s", estate, joins ? "" : " ", label);
    terms_fold_text(text, out);
    if (read_part(label, false).end != nullptr) {
        return;
    }
    /* Also indexes the label with other words for "building": A1 is also called A1栋, and 东楼 is
     * also called 东座. */
    const char *end = text;
    for (const char *rest = end; *end != '\0'; rest = ++end) {
        if (take_word(&rest, ADDRESS_BUILDING | ADDRESS_VAGUE) && *rest == '\0') {
            break;
        }
    }
    for (const char *word = text_get(LANG_ZH, MSG_ADDRESS_BUILDING); *word != '\0';) {
        int len = (int)strcspn(word, ";");
        buf_putc(out, AGAIN);
        (void)fold(arena_printf(arena, "%.*s%.*s", (int)(end - text), text, len, word), AS_ADDRESS,
                   out);
        buf_putc(out, TERMS_TEXT_END);
        word += len + (word[len] == ';');
    }
}

void terms_fold_phone(const char *phone, struct buf *out)
{
    char dialled[PHONE_SIZE];
    SCOPED_WIPE(dialled);
    const char *at = phone_dial(phone, dialled) ? dialled : phone;
    if (strpbrk(at, DIGITS) != nullptr) {
        buf_putc(out, '=');
        for (; *at != '\0'; at++) {
            buf_append(out, at, ascii_is_digit((unsigned char)*at));
        }
        buf_putc(out, ';');
    }
}

/* ---- what was typed ---- */

/* Removes the spaces and dashes within a phone number in the search text, as in "+86 138 0013
 * 8000". */
static void join_phones(char *text)
{
    char *to = text;
    for (const char *at = text; *at != '\0';) {
        size_t len = *at == ' ' ? 0 : strspn(at, DIGITS "+ -"), digits = 0;
        for (size_t i = 0; i < len; i++) {
            digits += ascii_is_digit((unsigned char)at[i]);
        }
        for (const char *end = at + (len > 0 ? len : 1); at < end; at++) {
            if (digits < PHONE_SPACED_LEAST || (*at != ' ' && *at != '-')) {
                *to++ = *at;
            }
        }
    }
    *to = '\0';
}

static struct sought_term make_term(const char *text, struct arena *arena)
{
    size_t len = text[0] == '<' ? ascii_count_digits(text + 1) : 0;
    if (len < PHONE_END || text[len + 2] != '\0') {
        return (struct sought_term){.text = text, .spelt = spelt_make(text, arena)};
    }
    const char *digits = arena_strndup(arena, text + 1, len);
    char *dialled = arena_alloc(arena, PHONE_SIZE);
    /* Skips China's country code 86, whose plus sign the folding has dropped. */
    if (len > PHONE_DIGITS && str_starts(digits, "86") && phone_is_mobile(digits + 2)) {
        digits += 2;
    }
    const char *compared = digits;
    if (len < PHONE_DIGITS) {
        compared = digits + len - PHONE_END;
    } else if (phone_dial(digits, dialled)) {
        compared = dialled;
    }
    return (struct sought_term){.text = text, .phone = arena_printf(arena, "%s;", compared)};
}

/* If the typed address has exactly two dashes, as in 3-2-301, marks its terms as a building, a unit
 * and a room. Longer ones are ambiguous: in 1-3-2-301, the building may be 1 or 1-3. */
static void mark_door(const char *typed, struct terms *terms, struct arena *arena)
{
    const char *dash = strchr(typed, '-');
    int dashes = 0;
    for (; dash != nullptr && *dash == '-'; dash += 1 + ascii_count_digits(dash + 1)) {
        dashes++;
    }
    if (dashes != 2) {
        return;
    }
    for (size_t i = 0; i + 2 < terms->n; i++) {
        struct sought_term *three = &terms->all[i];
        if (three[0].text[0] == '<' && three[1].text[0] == '<' && three[2].text[0] == '<' &&
            strpbrk(three[0].text, "@%") == nullptr && strpbrk(three[1].text, "@#%") == nullptr) {
            const char *mark = strchr(three[0].text, '#') == nullptr ? TERMS_BUILDING : "";
            three[0] =
                (struct sought_term){.text = arena_printf(arena, "%s%s", three[0].text, mark)};
            three[1] = (struct sought_term){.text = arena_printf(arena, "%s%%", three[1].text)};
            return;
        }
    }
}

static const char *find_needle(const struct terms *terms, struct arena *arena)
{
    const char *needle = "";
    for (size_t i = 0; i < terms->n; i++) {
        const struct sought_term *term = &terms->all[i];
        if (term->phone != nullptr) {
            return arena_strndup(arena, term->phone + strlen(term->phone) - 1 - PHONE_END,
                                 PHONE_END);
        }
        needle =
            term->spelt == nullptr && strlen(term->text) > strlen(needle) ? term->text : needle;
    }
    return needle;
}

struct terms terms_parse(const char *typed, struct arena *arena)
{
    SCOPED_SECRET_BUF folded = {};
    char *text = arena_strdup(arena, typed);
    utf8_tidy_typed(text);
    join_phones(text);
    buf_reserve(&folded, 8 * strlen(text) + 2);
    (void)fold(text, AS_SOUGHT, &folded);
    buf_putc(&folded, ' ');
    struct terms terms = {.all = arena_array(arena, folded.len, sizeof *terms.all)};
    for (const char *at = folded.data + strspn(folded.data, " "); *at != '\0';) {
        size_t len = strcspn(at, " ");
        terms.all[terms.n++] = make_term(arena_strndup(arena, at, len), arena);
        at += len + strspn(at + len, " ");
    }
    terms.first_word = arena_strndup(arena, text, strcspn(text, " "));
    mark_door(text, &terms, arena);
    terms.needle = find_needle(&terms, arena);
    return terms;
}

/* ---- comparing ---- */

/* Finds the search term `number` in a record's folded text, starting at `from`. Unless that is the
 * record's start, a bare number in an alternative reading (see AGAIN) is skipped, because it would
 * count twice. */
static const char *find_number(const char *folded, const char *from, const char *number)
{
    const char *at = strstr(from, number);
    for (; at != nullptr && from != folded && strpbrk(number, "@#%") == nullptr;
         at = strstr(at + 1, number)) {
        const char *start = at;
        while (start > from && *start != AGAIN && *start != TERMS_TEXT_END) {
            start--;
        }
        if (*start != AGAIN) {
            break;
        }
    }
    return at;
}

bool terms_match(const struct terms *terms, const char *folded)
{
    const char *numbers = folded;
    for (size_t i = 0; i < terms->n; i++) {
        const struct sought_term *term = &terms->all[i];
        if (term->phone != nullptr && strstr(folded, term->phone) != nullptr) {
            continue;
        }
        bool is_number = term->text[0] == '<';
        const char *at =
            is_number ? find_number(folded, numbers, term->text) : strstr(folded, term->text);
        if (at == nullptr && (term->spelt == nullptr || !spelt_is_in(term->spelt, folded))) {
            return false;
        }
        numbers = is_number && at != nullptr ? at + 1 : numbers;
    }
    return true;
}

bool terms_match_any(const struct terms *terms, const char *folded)
{
    for (size_t i = 0; i < terms->n; i++) {
        if (terms_match(&(struct terms){.all = &terms->all[i], .n = 1}, folded)) {
            return true;
        }
    }
    return false;
}

static bool is_first_text(const char *folded, const char *word)
{
    return str_starts(folded, word) && folded[strlen(word)] == TERMS_TEXT_END;
}

bool terms_begin(const struct terms *terms, const char *folded)
{
    const struct sought_term *first = &terms->all[0];
    return is_first_text(folded, first->text) || is_first_text(folded, terms->first_word) ||
           (first->spelt != nullptr && spelt_is_whole(first->spelt, folded, TERMS_TEXT_END));
}
