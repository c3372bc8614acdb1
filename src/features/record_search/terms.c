#include "features/record_search/terms.h"

#include <string.h>

#include "base/hash.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/crypto/keys.h"
#include "core/domain/phone.h"
#include "core/i18n/text.h"

#define DIGITS "0123456789"

/* Raise it with every change to the folding, or to what block.c writes. */
enum { TERMS_FORM = 2 };
enum { PHONE_END = 4, PHONE_SPACED_LEAST = 10 };

/* The words that may follow a number in an address, and the mark that each leaves. */
static const struct {
    enum msg words;
    const char *mark;
} suffixes[] = {
    {MSG_FIND_AFTER_BUILDING, "#"}, {MSG_FIND_AFTER_UNIT, "%"}, {MSG_FIND_AFTER_ROOM, ""}};
enum { SUFFIXES = sizeof suffixes / sizeof suffixes[0] };

int64_t terms_version(void)
{
    uint64_t hash = hash_word(HASH_BEGIN, TERMS_FORM);
    for (size_t i = 0; i < SUFFIXES; i++) {
        hash = hash_part(hash, text_get(LANG_ZH, suffixes[i].words));
    }
    return (int64_t)(hash >> 1);
}

/* ---- folding ---- */

static bool is_digit(uint32_t point)
{
    return point >= '0' && point <= '9';
}

/* The next character in its plain form. Whatever only separates words is a space. */
static uint32_t peek(const char *text, size_t *bytes)
{
    uint32_t point = utf8_next(text, strnlen(text, 4), bytes);
    point = point >= 0xFF01 && point <= 0xFF5E ? point - 0xFF01 + '!' : point;
    point = point >= 'A' && point <= 'Z' ? point - 'A' + 'a' : point;
    bool is_sign = point < 0xC0 || (point >= 0x2000 && point <= 0x206F) ||
                   (point >= 0x3000 && point <= 0x303F && !utf8_is_chinese(point));
    return is_sign && !is_digit(point) && (point < 'a' || point > 'z') ? ' ' : point;
}

/* Appends the mark of the suffix at `text`, and returns what follows that suffix. */
static const char *fold_suffix(const char *text, struct buf *out)
{
    const char *at = text + strspn(text, " ");
    for (size_t i = 0; i < SUFFIXES; i++) {
        const char *word = text_get(LANG_ZH, suffixes[i].words);
        for (; *word != '\0'; word += strspn(word, " ")) {
            size_t len = strcspn(word, " ");
            if (strncmp(at, word, len) == 0) {
                buf_puts(out, suffixes[i].mark);
                return at + len;
            }
            word += len;
        }
    }
    return text;
}

static const char *fold_number(const char *text, struct buf *out)
{
    size_t bytes = 0;
    buf_puts(out, " <");
    for (; *text != '\0' && is_digit(peek(text, &bytes)); text += bytes) {
        buf_putc(out, (char)peek(text, &bytes));
    }
    buf_putc(out, '>');
    text = fold_suffix(text, out);
    buf_putc(out, ' ');
    return text;
}

/* With `joins`, a gap between two Chinese characters is dropped: registers pad short names. */
static void fold(const char *text, bool joins, struct buf *out)
{
    uint32_t last = 0;
    bool has_gap = false;
    while (*text != '\0') {
        size_t bytes = 0;
        char encoded[4];
        uint32_t point = peek(text, &bytes);
        if (is_digit(point)) {
            text = fold_number(text, out);
            last = 0;
            continue;
        }
        text += bytes;
        if (point == ' ') {
            has_gap = true;
            continue;
        }
        if (has_gap && last != 0 && !(joins && utf8_is_chinese(last) && utf8_is_chinese(point))) {
            buf_putc(out, ' ');
        }
        buf_append(out, encoded, utf8_put(point, encoded));
        last = point;
        has_gap = false;
    }
}

void terms_fold_text(const char *text, struct buf *out)
{
    fold(text, true, out);
    buf_putc(out, TERMS_TEXT_END);
}

void terms_fold_phone(const char *phone, struct buf *out)
{
    char dialled[PHONE_SIZE];
    const char *at = phone_dial(phone, dialled) ? dialled : phone;
    if (strpbrk(at, DIGITS) != NULL) {
        buf_putc(out, '=');
        for (; *at != '\0'; at++) {
            buf_append(out, at, is_digit((unsigned char)*at));
        }
        buf_putc(out, ';');
    }
    keys_wipe(dialled, sizeof dialled);
}

/* ---- what was typed ---- */

/* Removes the spaces and dashes within a long number, as in "+86 138 0013 8000". */
static void join_phones(char *text)
{
    char *to = text;
    for (const char *at = text; *at != '\0';) {
        size_t len = *at == ' ' ? 0 : strspn(at, DIGITS "+ -"), digits = 0;
        for (size_t i = 0; i < len; i++) {
            digits += is_digit((unsigned char)at[i]);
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
    size_t len = text[0] == '<' ? strspn(text + 1, DIGITS) : 0;
    if (len < PHONE_END || text[len + 2] != '\0') {
        return (struct sought_term){.text = text, .spelt = spelt_make(text, arena)};
    }
    const char *digits = arena_strndup(arena, text + 1, len);
    char *dialled = arena_alloc(arena, PHONE_SIZE);
    /* The folding has dropped the plus of a country code. */
    if (len > PHONE_DIGITS && str_starts(digits, "86") && phone_is_mobile(digits + 2)) {
        digits += 2;
    }
    const char *compared = len < PHONE_DIGITS            ? digits + len - PHONE_END
                           : phone_dial(digits, dialled) ? dialled
                                                         : digits;
    return (struct sought_term){.text = text, .phone = arena_printf(arena, "%s;", compared)};
}

/* 3-2-301 is a building, a unit and a room. */
static void mark_door(const char *typed, struct terms *terms, struct arena *arena)
{
    const char *dash = strchr(typed, '-');
    if (dash == NULL || dash[1 + strspn(dash + 1, DIGITS)] != '-') {
        return;
    }
    for (size_t i = 0; i + 2 < terms->n; i++) {
        struct sought_term *three = &terms->all[i];
        if (three[0].text[0] == '<' && three[1].text[0] == '<' && three[2].text[0] == '<' &&
            strpbrk(three[0].text, "#%") == NULL && strpbrk(three[1].text, "#%") == NULL) {
            three[0] = (struct sought_term){.text = arena_printf(arena, "%s#", three[0].text)};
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
        if (term->phone != NULL) {
            return arena_strndup(arena, term->phone + strlen(term->phone) - 1 - PHONE_END,
                                 PHONE_END);
        }
        needle = term->spelt == NULL && strlen(term->text) > strlen(needle) ? term->text : needle;
    }
    return needle;
}

struct terms terms_parse(const char *typed, struct arena *arena)
{
    struct buf folded = {0};
    char *text = arena_strdup(arena, typed);
    utf8_tidy_typed(text);
    join_phones(text);
    buf_reserve(&folded, 5 * strlen(text) + 1);
    fold(text, false, &folded);
    buf_putc(&folded, ' ');
    struct terms terms = {.all = arena_array(arena, folded.len, sizeof *terms.all)};
    for (const char *at = folded.data + strspn(folded.data, " "); *at != '\0';) {
        size_t len = strcspn(at, " ");
        terms.all[terms.n++] = make_term(arena_strndup(arena, at, len), arena);
        at += len + strspn(at + len, " ");
    }
    buf_wipe(&folded);
    mark_door(text, &terms, arena);
    terms.needle = find_needle(&terms, arena);
    return terms;
}

/* ---- comparing ---- */

bool terms_match(const struct terms *terms, const char *folded)
{
    const char *numbers = folded;
    for (size_t i = 0; i < terms->n; i++) {
        const struct sought_term *term = &terms->all[i];
        if (term->phone != NULL && strstr(folded, term->phone) != NULL) {
            continue;
        }
        bool is_number = term->text[0] == '<';
        const char *at = strstr(is_number ? numbers : folded, term->text);
        if (at == NULL && (term->spelt == NULL || !spelt_is_in(term->spelt, folded))) {
            return false;
        }
        numbers = is_number && at != NULL ? at + 1 : numbers;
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

bool terms_begin(const struct terms *terms, const char *folded)
{
    const struct sought_term *first = &terms->all[0];
    return (str_starts(folded, first->text) && folded[strlen(first->text)] == TERMS_TEXT_END) ||
           (first->spelt != NULL && spelt_is_whole(first->spelt, folded, TERMS_TEXT_END));
}
