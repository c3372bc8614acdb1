#include "service/search/transcript.h"

#include <stdlib.h>
#include <string.h>

#include "base/scope.h"
#include "base/utf8.h"
#include "base/wipe.h"
#include "service/search/sounds.h"
#include "service/search/transcript_table.h"
#include "service/search/words.h"

constexpr int INVALID_POINT = 0xFFFD;
constexpr int WIDE_FULL_STOP = 0x3002;

/* Recognisers sometimes repeat a phrase endlessly. Such a loop has at least three copies, and must
 * be longer than a phone number written in characters. */
constexpr int COPIES_LEAST = 3;
constexpr int LOOP_BYTES_LEAST = 36;
constexpr int PHRASE_BYTES_MAX = 180;

/* SenseVoice adds emoji for moods and noises. Staff would take them for the visitor's own. */
static bool is_emoji(uint32_t point)
{
    return (point >= 0x2600 && point <= 0x27BF) || (point >= 0x1F000 && point <= 0x1FAFF);
}

static char *copy_valid(struct arena *arena, const char *raw)
{
    size_t len = strlen(raw), kept = 0;
    char *text = arena_array(arena, len + 1, 1);
    for (size_t at = 0, bytes = 0; at < len; at += bytes) {
        uint32_t point = utf8_next(raw + at, len - at, &bytes);
        if (point != INVALID_POINT && !is_emoji(point)) {
            kept += utf8_put(point < ' ' ? ' ' : point, text + kept);
        }
    }
    utf8_strip_controls(text, false);
    return text;
}

static int compare_variant(const void *point, const void *variant)
{
    return (int)*(const uint32_t *)point -
           ((const struct transcript_variant *)variant)->traditional;
}

/* Converts traditional characters to simplified ones, except in words where they are right: 著火
 * becomes 着火, but 著名 stays. */
static void simplify(char *text)
{
    for (size_t at = 0, bytes = 0, len = strlen(text); at < len; at += bytes) {
        uint32_t point = utf8_next(text + at, len - at, &bytes);
        const struct transcript_variant *variant = bsearch(
            &point, transcript_variants, transcript_variants_len, sizeof *variant, compare_variant);
        if (variant != nullptr && !sounds_is_in_word(text, text + at)) {
            (void)utf8_put(variant->simplified, text + at);
        }
    }
}

static void cut_bytes(char *at, size_t len)
{
    memmove(at, at + len, strlen(at + len) + 1);
}

static size_t measure_sentence(const char *text)
{
    size_t at = 0, bytes = 0, len = strlen(text);
    for (uint32_t point = 0; at < len && point != WIDE_FULL_STOP; at += bytes) {
        point = utf8_next(text + at, len - at, &bytes);
    }
    return at;
}

static void cut_inventions(char *text)
{
    for (size_t i = 0; transcript_inventions[i] != nullptr; i++) {
        const char *invention = transcript_inventions[i];
        for (char *at = strstr(text, invention); at != nullptr; at = strstr(at, invention)) {
            cut_bytes(at, measure_sentence(at));
        }
    }
}

/* Keeps only the first copy of a phrase that loops at the beginning of the text. */
static void cut_loop(char *text)
{
    for (size_t phrase = 1; phrase <= PHRASE_BYTES_MAX && text[phrase] != '\0'; phrase++) {
        size_t len = phrase;
        while (text[len] == text[len - phrase]) {
            len++;
        }
        if (len >= COPIES_LEAST * phrase && len >= LOOP_BYTES_LEAST) {
            /* A loop at the end of the text is removed together with its last copy, which the
             * recogniser's length limit may have cut short. */
            cut_bytes(text + phrase, len - phrase - (text[len] == '\0' ? 0 : len % phrase));
            return;
        }
    }
}

static bool has_word(const char *text)
{
    struct token token;
    SCOPED_WIPE(token);
    return token_next(&text, text + strlen(text), &token);
}

const char *transcript_clean(struct arena *arena, const char *raw)
{
    char *text = copy_valid(arena, raw);
    simplify(text);
    cut_inventions(text);
    for (size_t at = 0, bytes = 0; text[at] != '\0'; at += bytes) {
        cut_loop(text + at);
        (void)utf8_next(text + at, strnlen(text + at, 4), &bytes);
    }
    for (size_t len = strlen(text); len > 0 && text[len - 1] == ' '; len--) {
        text[len - 1] = '\0';
    }
    return has_word(text) ? text + strspn(text, " ") : "";
}

const char *transcript_drop_courtesies(struct arena *arena, const char *transcript)
{
    char *text = arena_strdup(arena, transcript);
    for (const char *const *phrase = transcript_courtesies; *phrase != nullptr; phrase++) {
        size_t len = strlen(*phrase), bytes = 0;
        for (char *at = strstr(text, *phrase); at != nullptr; at = strstr(at + len, *phrase)) {
            if (at[len] == '\0' ||
                !utf8_is_chinese(utf8_next(at + len, strlen(at + len), &bytes))) {
                memset(at, ' ', len);
            }
        }
    }
    return has_word(text) ? text : transcript;
}
