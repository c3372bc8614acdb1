#include "features/signups/pieces.h"

#include <stdlib.h>
#include <string.h>

#include "base/ascii.h"
#include "base/utf8.h"
#include "features/signups/numbers.h"
#include "features/signups/words.h"

#define SEPARATORS " \t,.;:!()[]/|~_+-"

constexpr size_t NAME_CHARACTERS_MAX = 7;
constexpr size_t VALUE_DIGITS_MAX = 4;

static uint32_t peek(const char *at, size_t *len)
{
    *len = 0;
    return *at != '\0' ? utf8_next(at, strnlen(at, 4), len) : 0;
}

static bool is_chinese_at(const char *at)
{
    size_t len = 0;
    return utf8_is_chinese(peek(at, &len));
}

/* Returns whether the character is a mere ornament: a flower, animal, heart or smile. Crosses,
 * people and sad faces are not, because they may mean something. */
static bool is_ornament(uint32_t point)
{
    static const struct {
        uint32_t first, last;
    } ranges[] = {{0x2600, 0x2601},   {0x2605, 0x2606},   {0x2618, 0x2618},   {0x2661, 0x2661},
                  {0x2665, 0x2665},   {0x2728, 0x2728},   {0x273F, 0x2744},   {0x2764, 0x2764},
                  {0x2B50, 0x2B50},   {0x1F308, 0x1F30A}, {0x1F319, 0x1F31F}, {0x1F330, 0x1F353},
                  {0x1F380, 0x1F389}, {0x1F400, 0x1F43C}, {0x1F44D, 0x1F44D}, {0x1F490, 0x1F490},
                  {0x1F495, 0x1F49E}, {0x1F600, 0x1F604}, {0x1F60A, 0x1F60E}, {0x1F980, 0x1F99C}};
    for (size_t i = 0; i < sizeof ranges / sizeof ranges[0]; i++) {
        if (point >= ranges[i].first && point <= ranges[i].last) {
            return true;
        }
    }
    return false;
}

/* Reads the pieces that may follow a name without a separator. */
static const char *read_worded(const char *at, struct signup_piece *out)
{
    static const struct {
        enum msg list;
        enum signup_piece_kind kind;
    } words[] = {{MSG_SIGNUP_WORD_REMARKS, PIECE_REMARK},
                 {MSG_SIGNUP_WORD_LABELS, PIECE_NOTHING},
                 {MSG_SIGNUP_WORD_AND, PIECE_AND}};
    const char *end = signup_read_age(at, out);
    end = end != nullptr ? end : signup_read_total(at, out);
    end = end != nullptr ? end : signup_read_companions(at, out);
    for (size_t i = 0; end == nullptr && i < sizeof words / sizeof words[0]; i++) {
        const char *after = at;
        out->kind = words[i].kind;
        end = signup_words_take(&after, words[i].list) ? after : nullptr;
    }
    return end;
}

/* Reads a person's name, and returns its end or NULL. The name must be followed by a separator or a
 * recognised piece, and there must be only one such possible end. */
static const char *read_name(const char *at, struct signup_piece *out)
{
    char name[4 * NAME_CHARACTERS_MAX + 1] = "";
    const char *end = at, *found = nullptr;
    for (size_t n = 0, len = 0; n < NAME_CHARACTERS_MAX && is_chinese_at(end); n++) {
        struct signup_piece next = {};
        (void)peek(end, &len);
        end += len;
        memcpy(name, at, (size_t)(end - at));
        enum signup_name_kind kind = signup_name_classify(name);
        if (kind == SIGNUP_NO_NAME || (is_chinese_at(end) && read_worded(end, &next) == nullptr)) {
            continue;
        }
        if (found != nullptr) {
            return nullptr;
        }
        found = end;
        out->kind = PIECE_NAME;
        out->name = kind;
    }
    return found;
}

/* Reads the labels and remarks that count only as a whole word between separators, such as one for
 * a child or a sex. */
static const char *read_alone(const char *at, struct signup_piece *out)
{
    static const struct {
        enum msg list;
        enum signup_piece_kind kind;
    } words[] = {{MSG_SIGNUP_WORD_CHILD_LABELS, PIECE_CHILD_LABEL},
                 {MSG_SIGNUP_WORD_ADULT_LABELS, PIECE_ADULT_LABEL},
                 {MSG_SIGNUP_WORD_SEXES, PIECE_REMARK}};
    for (size_t i = 0; i < sizeof words / sizeof words[0]; i++) {
        const char *end = at;
        if (signup_words_take(&end, words[i].list) && !is_chinese_at(end)) {
            out->kind = words[i].kind;
            return end;
        }
    }
    return nullptr;
}

/* Reads a bare number or an unknown word. A number that runs on into an unknown word, such as 2份
 * (2 portions), is part of that word. */
static const char *read_rest(const char *at, struct signup_piece *out)
{
    size_t digits = ascii_count_digits(at), len = 0;
    const char *end = at + digits;
    if (digits > VALUE_DIGITS_MAX || (digits > 0 && strchr(SEPARATORS, *end) != nullptr)) {
        out->kind = PIECE_DIGITS;
        out->value = digits <= VALUE_DIGITS_MAX ? (int)strtol(at, nullptr, 10) : 0;
        return end;
    }
    out->kind = PIECE_UNKNOWN;
    while (strchr(SEPARATORS, *end) == nullptr && ascii_count_digits(end) == 0 &&
           !is_ornament(peek(end, &len))) {
        end += len;
    }
    return end;
}

static const char *read_piece(const char *at, struct arena *arena, struct signup_piece *out)
{
    char phone[PHONE_SIZE];
    const char *end = signup_read_phone(at, phone);
    if (end != nullptr) {
        *out = (struct signup_piece){PIECE_PHONE, arena_strdup(arena, phone), .sign = out->sign};
        return end;
    }
    out->kind = PIECE_FLAT;
    end = signup_read_flat(at, out);
    end = end != nullptr ? end : read_alone(at, out);
    end = end != nullptr ? end : read_worded(at, out);
    end = end != nullptr ? end : read_name(at, out);
    if (end == nullptr && strchr(SEPARATORS, *at) != nullptr) {
        return nullptr;
    }
    end = end != nullptr ? end : read_rest(at, out);
    out->text = arena_strndup(arena, at, (size_t)(end - at));
    return end;
}

bool signup_pieces_begin_with_name(const char *text)
{
    return read_name(text, &(struct signup_piece){}) != nullptr;
}

void signup_pieces_add(struct signup_pieces *pieces, struct signup_piece piece)
{
    if (pieces->n == SIGNUP_PIECES_MAX) {
        pieces->n--;
        piece.kind = PIECE_UNKNOWN;
    }
    pieces->all[pieces->n++] = piece;
}

void signup_pieces_cut(const char *text, struct arena *arena, struct signup_pieces *out)
{
    char sign = 0;
    for (const char *at = text; *at != '\0';) {
        size_t len = 0;
        struct signup_piece piece = {.sign = sign};
        const char *end = is_ornament(peek(at, &len)) ? nullptr : read_piece(at, arena, &piece);
        if (end == nullptr) {
            sign = *at == '+' || *at == '-' ? *at : sign;
            at += len;
            continue;
        }
        if (piece.kind != PIECE_NOTHING) {
            signup_pieces_add(out, piece);
            sign = 0;
        }
        at = end;
    }
    /* A "+" at the end may announce somebody whose name is missing. */
    if (sign == '+') {
        signup_pieces_add(out, (struct signup_piece){PIECE_UNKNOWN, .text = "+"});
    }
}
