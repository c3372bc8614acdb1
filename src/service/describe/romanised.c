#include "service/describe/romanised.h"

#include <stdlib.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/content/catalogue/bilingual.h"
#include "lib/ime/tones.h"

static int compare_point(const void *point, const void *row)
{
    uint32_t a = *(const uint32_t *)point, b = ((const struct tone_row *)row)->point;
    return (a > b) - (a < b);
}

/* Returns a character's pinyin syllable, or NULL for a digit, a letter or punctuation. */
static const char *find_syllable(uint32_t point)
{
    constexpr int TONES = 8;
    /* In the names of places, 地, 长, 都 and 重 seldom have their most frequent reading. */
    static const struct {
        uint32_t point;
        const char *syllable;
    } in_names[] = {{0x5730, "di"}, {0x957f, "chang"}, {0x90fd, "du"}, {0x91cd, "chong"}};
    for (size_t i = 0; i < sizeof in_names / sizeof in_names[0]; i++) {
        if (in_names[i].point == point) {
            return in_names[i].syllable;
        }
    }
    const struct tone_row *row =
        bsearch(&point, tone_rows, tone_rows_len, sizeof *tone_rows, compare_point);
    return row != nullptr ? tone_names[row->readings[0] / TONES] : nullptr;
}

static void put_syllable(struct buf *spelt, const char *syllable, bool begins_word)
{
    if (begins_word && spelt->len > 0 && spelt->data[spelt->len - 1] != ' ') {
        buf_putc(spelt, ' ');
    } else if (!begins_word && strchr("aeo", syllable[0]) != nullptr) {
        buf_putc(spelt, '\''); /* an apostrophe separates the syllables, as in Xi'an */
    }
    buf_putc(spelt, (char)(begins_word ? syllable[0] - 'a' + 'A' : syllable[0]));
    for (const char *at = syllable + 1; *at != '\0'; at++) {
        buf_putc(spelt, *at == 'v' ? 'u' : *at);
    }
}

const char *romanised_say_name(struct arena *arena, struct text name, enum lang lang)
{
    const char *chinese = text_in(name, LANG_ZH);
    if (lang == LANG_ZH || text_is_empty(name) || !str_equal(text_in(name, lang), chinese)) {
        return text_in(name, lang);
    }
    /* Syllables are grouped in pairs, because most words of a name have two. */
    SCOPED_BUF spelt = {};
    for (size_t at = 0, len = strlen(chinese), bytes = 0, run = 0; at < len; at += bytes) {
        const char *syllable = find_syllable(utf8_next(chinese + at, len - at, &bytes));
        if (syllable != nullptr) {
            put_syllable(&spelt, syllable, run++ % 2 == 0);
        } else {
            buf_printf(&spelt, "%s%.*s", run > 0 && chinese[at] != ' ' ? " " : "", (int)bytes,
                       chinese + at);
            run = 0;
        }
    }
    return bilingual_say_place(arena, (struct text){chinese, arena_strdup(arena, spelt.data)},
                               lang);
}
