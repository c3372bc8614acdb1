#include "service/search/words.h"

#include <assert.h>
#include <libstemmer.h>
#include <stdlib.h>
#include <string.h>

#include "base/scope.h"
#include "base/utf8.h"
#include "base/wipe.h"
#include "lib/ime/tones.h"

/* Returns the ASCII letter or digit that a code point counts as, or 0. */
static char plain_letter(uint32_t point)
{
    enum { WIDE_FIRST = 0xFF01, WIDE_LAST = 0xFF5E, WIDE_SHIFT = 0xFEE0, ACCENTED = 0xC0 };
    static const char accented[] =
        "aaaaaaaceeeeiiiidnooooo ouuuvy saaaaaaaceeeeiiiidnooooo ouuuvy y";
    point -= point >= WIDE_FIRST && point <= WIDE_LAST ? WIDE_SHIFT : 0;
    if (point >= ACCENTED && point < ACCENTED + sizeof accented - 1) {
        point = (uint32_t)accented[point - ACCENTED];
    }
    point += point >= 'A' && point <= 'Z' ? 'a' - 'A' : 0;
    return (char)((point >= 'a' && point <= 'z') || (point >= '0' && point <= '9') ? point : 0);
}

static void read_run(const char **at, const char *end, struct token *out)
{
    constexpr int WIDE_APOSTROPHE = 0x2019;
    for (size_t bytes = 0; *at < end; *at += bytes) {
        uint32_t point = utf8_next(*at, (size_t)(end - *at), &bytes);
        char letter = plain_letter(point);
        if (point == '\'' || point == WIDE_APOSTROPHE) {
            continue;
        }
        if (letter == 0 || (out->len > 0 && (letter >= 'a') != (out->text[0] >= 'a'))) {
            break;
        }
        if (out->len + 1 < TOKEN_SIZE) {
            out->text[out->len++] = letter;
        }
    }
}

static enum token_gap gap_of(uint32_t point)
{
    constexpr int WIDE_SPACE = 0x3000;
    switch (point) {
    case '-':
        return GAP_HYPHEN;
    case ' ':
    case WIDE_SPACE:
        return GAP_SPACE;
    default:
        return GAP_PUNCTUATION;
    }
}

bool token_next(const char **at, const char *end, struct token *out)
{
    out->gap = GAP_NONE;
    out->point = 0;
    out->len = 0;
    while (*at < end && out->len == 0) {
        size_t bytes;
        uint32_t point = utf8_next(*at, (size_t)(end - *at), &bytes);
        if (utf8_is_chinese(point)) {
            out->point = point;
            out->len = bytes;
            memcpy(out->text, *at, bytes);
            *at += bytes;
        } else if (plain_letter(point) != 0) {
            read_run(at, end, out);
        } else {
            enum token_gap gap = gap_of(point);
            out->gap = gap > out->gap ? gap : out->gap;
            *at += bytes;
        }
    }
    out->text[out->len] = '\0';
    return out->len > 0;
}

/* Overwrites the buffer in which the stemmer keeps the last word. Stemming the longest possible
 * word also makes that buffer so large that it is never reallocated. */
static void fill_buffer(struct sb_stemmer *stemmer)
{
    char blank[TOKEN_SIZE] = "";
    memset(blank, 'x', sizeof blank - 1);
    stemmer_stem(stemmer, blank, blank);
}

struct sb_stemmer *stemmer_open(void)
{
    struct sb_stemmer *stemmer = sb_stemmer_new("english", "UTF_8");
    assert(stemmer != nullptr);
    fill_buffer(stemmer);
    return stemmer;
}

void stemmer_close(struct sb_stemmer *stemmer)
{
    fill_buffer(stemmer);
    sb_stemmer_delete(stemmer);
}

void stemmer_stem(struct sb_stemmer *stemmer, const char *word, char out[TOKEN_SIZE])
{
    const sb_symbol *stem = sb_stemmer_stem(stemmer, (const sb_symbol *)word, (int)strlen(word));
    size_t len = (size_t)sb_stemmer_length(stemmer);
    assert(stem != nullptr && len < TOKEN_SIZE);
    memcpy(out, stem, len);
    out[len] = '\0';
}

bool words_differ_by_one(const char *a, size_t a_len, const char *b, size_t b_len)
{
    if (a_len > b_len + 1 || b_len > a_len + 1) {
        return false;
    }
    for (; a_len > 0 && b_len > 0 && *a == *b; a_len--, b_len--) {
        a++;
        b++;
    }
    for (; a_len > 0 && b_len > 0 && a[a_len - 1] == b[b_len - 1]; a_len--) {
        b_len--;
    }
    bool is_swap = a_len == 2 && b_len == 2 && a[0] == b[1] && a[1] == b[0];
    return is_swap || (a_len <= 1 && b_len <= 1 && a_len + b_len > 0);
}

void words_spell_plainly(const char *letters, size_t len, char out[SPELT_MAX + 1])
{
    size_t n = 0;
    memset(out, 0, SPELT_MAX + 1);
    for (size_t i = 0; i < len; i++) {
        bool is_retroflex = i == 1 && letters[i] == 'h' && strchr("zcs", letters[0]) != nullptr;
        bool is_nasal = i > 1 && i + 1 == len && letters[i] == 'g' && letters[i - 1] == 'n';
        if (i == 0 && letters[i] == 'n') {
            out[n++] = 'l';
        } else if (letters[i] == 'v') {
            out[n++] = 'u';
        } else if (!is_retroflex && !is_nasal) {
            out[n++] = letters[i];
        }
    }
}

static int compare_names(const void *a, const void *b)
{
    return strcmp(a, b);
}

bool words_is_syllable(const char *letters, size_t len)
{
    char name[TONE_NAME_SIZE] = "";
    SCOPED_WIPE(name);
    if (len >= TONE_NAME_SIZE) {
        return false;
    }
    memcpy(name, letters, len);
    return bsearch(name, tone_names, tone_names_len, sizeof name, compare_names) != nullptr;
}
