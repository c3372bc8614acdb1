#include "service/search/typed.h"

#include <stdlib.h>
#include <string.h>

#include "base/scope.h"
#include "base/wipe.h"
#include "lib/ime/tones.h"
#include "service/search/sounds.h"
#include "service/search/words.h"

enum {
    CHARACTER_WIDTH = 3,
    TYPO_LEAST = 4,  /* the least letters of an English word in which a typo is forgiven */
    LONG_WORD = 6,   /* from this length on, an English word with a typo is hardly in doubt */
    BEGUN_LEAST = 3, /* the least letters of an unfinished word that follows other words */
};

struct lattice {
    struct arena *arena;
    const struct search_index *index;
    struct typed *typed;
    struct sb_stemmer *stemmer;
    struct step_starts *sound_starts;
    char (*plain_sounds)[SPELT_MAX + 1];
    const struct sound_parts *heard; /* NULL unless the text is a transcript */
};

static void add_step(struct lattice *lattice, const struct step **list, struct step_starts *starts,
                     struct step step)
{
    struct step *kept = arena_alloc(lattice->arena, sizeof *kept);
    *kept = step;
    kept->next = *list;
    *list = kept;
    if (step.slip >= SLIP_NEXT_KEY) {
        starts->typo |= position_bit(step.start);
    } else if (step.slip == SLIP_INITIAL) {
        starts->initial |= position_bit(step.start);
    } else {
        starts->plain |= position_bit(step.start);
    }
    starts->ends |= position_bit(step.end);
}

static void add_symbol_step(struct lattice *lattice, uint32_t symbol, size_t start, size_t end,
                            enum slip slip)
{
    if (symbol != SYMBOL_NONE) {
        add_step(lattice, &lattice->typed->of_symbol[symbol], &lattice->typed->starts[symbol],
                 (struct step){(uint8_t)start, (uint8_t)end, slip, nullptr});
    }
}

static void add_sound_step(struct lattice *lattice, size_t sound, size_t start, size_t end,
                           enum slip slip)
{
    add_step(lattice, &lattice->typed->of_sound[sound][start], &lattice->sound_starts[sound],
             (struct step){(uint8_t)start, (uint8_t)end, slip, nullptr});
}

/* ---- pinyin ---- */

static bool are_neighbours(char a, char b)
{
    constexpr int ROW = 11;
    static const char keys[] = "qwertyuiop asdfghjkl  zxcvbnm";
    long apart = labs(strchr(keys, a) - strchr(keys, b));
    return apart == 1 || apart == ROW || apart == ROW - 1;
}

static enum slip typo_kind(const char *typed, size_t len, const char *name)
{
    size_t at = 0;
    if (len != strlen(name)) {
        return SLIP_TYPO;
    }
    while (typed[at] == name[at]) {
        at++;
    }
    bool is_swap = at + 1 < len && typed[at + 1] != name[at + 1];
    return is_swap || are_neighbours(typed[at], name[at]) ? SLIP_NEXT_KEY : SLIP_TYPO;
}

static void read_syllable(struct lattice *lattice, size_t start, size_t len)
{
    struct typed *typed = lattice->typed;
    const char *letters = typed->letters + start;
    char plain[SPELT_MAX + 1];
    SCOPED_WIPE(plain);
    size_t end = start + len;
    bool is_whole = words_is_syllable(letters, len), is_pinyin = typed->lang == LANG_ZH;
    words_spell_plainly(letters, len, plain);
    typed->syllable_ends[start] |= is_whole ? position_bit(end) : 0;
    for (size_t sound = 0; sound < tone_names_len; sound++) {
        const char *name = tone_names[sound];
        /* Skip sounds that cannot match. Even with a typing error, the typed letters and the
         * syllable share one of their first two letters. */
        if (name[0] != letters[0] && plain[0] != lattice->plain_sounds[sound][0] &&
            (len == 1 ||
             (name[1] != letters[1] && name[0] != letters[1] && name[1] != letters[0]))) {
            continue;
        }
        size_t name_len = strlen(name);
        bool begins = len <= name_len && name[0] == letters[0] && memcmp(name, letters, len) == 0;
        if (begins && len == name_len) {
            add_sound_step(lattice, sound, start, end, SLIP_NONE);
        } else if (is_pinyin && len > 1 &&
                   memcmp(plain, lattice->plain_sounds[sound], sizeof plain) == 0) {
            add_sound_step(lattice, sound, start, end, SLIP_ACCENT);
        } else if (begins && end == typed->len) {
            add_sound_step(lattice, sound, start, end,
                           is_whole && len > 1 ? SLIP_LONGER : SLIP_UNFINISHED);
        } else if (begins && (len == 1 || (len == 2 && letters[1] == 'h'))) {
            add_sound_step(lattice, sound, start, end, SLIP_INITIAL);
        } else if (is_pinyin && len > 1 && name_len > 1 &&
                   words_differ_by_one(letters, len, name, name_len)) {
            add_sound_step(lattice, sound, start, end,
                           is_whole ? SLIP_OTHER_SOUND : typo_kind(letters, len, name));
        }
    }
}

static void add_similar_sounds(struct lattice *lattice, size_t heard, size_t start)
{
    for (size_t sound = 0; sound < tone_names_len; sound++) {
        enum likeness likeness = sounds_compare(lattice->heard, heard, sound);
        if (likeness != LIKENESS_NONE && lattice->typed->of_sound[sound][start] == nullptr) {
            add_sound_step(lattice, sound, start, start + 1,
                           likeness == LIKENESS_NEAR ? SLIP_HEARD_NEAR : SLIP_HEARD_ACCENT);
        }
    }
}

static void read_character(struct lattice *lattice, const struct token *token, size_t start)
{
    struct symbol symbol = index_read_character(token->point);
    add_symbol_step(lattice, index_find_symbol(lattice->index, token->text, false), start,
                    start + 1, SLIP_NONE);
    for (size_t i = 0; i < symbol.sounds_n; i++) {
        add_sound_step(lattice, symbol.sounds[i], start, start + 1,
                       lattice->heard != nullptr ? SLIP_HEARD_SAME : SLIP_HOMOPHONE);
    }
    if (lattice->heard != nullptr && symbol.sounds_n > 0) {
        add_similar_sounds(lattice, symbol.sounds[0], start);
    }
    lattice->typed->syllable_ends[start] |= position_bit(start + 1);
}

/* Lets a digit match the sound of its Chinese numeral, because a recogniser may write 4点半 for
 * 四点半. */
static void read_digit(struct lattice *lattice, char digit, size_t start)
{
    static const char *const names[] = {"ling", "yi",  "er", "san", "si",
                                        "wu",   "liu", "qi", "ba",  "jiu"};
    for (size_t sound = 0; sound < tone_names_len; sound++) {
        if (strcmp(tone_names[sound], names[digit - '0']) == 0) {
            add_sound_step(lattice, sound, start, start + 1, SLIP_NONE);
        }
    }
}

/* ---- English ---- */

static void read_word(struct lattice *lattice, const struct token *token, size_t start)
{
    const struct search_index *index = lattice->index;
    char stem[TOKEN_SIZE];
    SCOPED_WIPE(stem);
    size_t len = token->len, end = start + len;
    stemmer_stem(lattice->stemmer, token->text, stem);
    uint32_t known = index_find_symbol(index, stem, true);
    add_symbol_step(lattice, known, start, end, SLIP_NONE);
    bool may_go_on = end == lattice->typed->len && (start == 0 || len >= BEGUN_LEAST);
    bool may_be_wrong = known == SYMBOL_NONE && len >= TYPO_LEAST && token->text[0] >= 'a';
    for (uint32_t i = 1; (may_go_on || may_be_wrong) && i < index_spellings_n(index); i++) {
        const struct spelling *word = &index_spellings(index)[i];
        if (word->is_stem || word->symbol == known) {
            continue;
        }
        if (may_go_on && word->len > len && memcmp(word->text, token->text, len) == 0) {
            add_symbol_step(lattice, word->symbol, start, end,
                            known == SYMBOL_NONE ? SLIP_UNFINISHED : SLIP_LONGER);
        } else if (may_be_wrong && words_differ_by_one(token->text, len, word->text, word->len)) {
            add_symbol_step(lattice, word->symbol, start, end,
                            len >= LONG_WORD ? SLIP_NEXT_KEY : SLIP_TYPO);
        }
    }
}

/* ---- the whole text ---- */

/* Cuts a token to the room that is left, and returns how many positions it takes. */
static size_t fit_token(struct token *token, size_t start)
{
    if (token->point != 0) {
        return 1;
    }
    token->len = token->len < SEARCH_TYPED_MAX - start ? token->len : SEARCH_TYPED_MAX - start;
    token->text[token->len] = '\0';
    return token->len;
}

static void lay_out(struct typed *typed, const char *text)
{
    const char *end = text + strlen(text);
    struct token token;
    SCOPED_WIPE(token);
    while (typed->len < SEARCH_TYPED_MAX && token_next(&text, end, &token)) {
        size_t start = typed->len, len = fit_token(&token, start);
        typed->piece_bounds |= start == 0 || token.gap != GAP_NONE ? position_bit(start) : 0;
        typed->run_bounds |= position_bit(start) | position_bit(start + len);
        if (token.point == 0) {
            memcpy(typed->letters + start, token.text, len);
        }
        for (; typed->len < start + len; typed->len++) {
            typed->width_before[typed->len + 1] =
                typed->width_before[typed->len] + (token.point != 0 ? CHARACTER_WIDTH : 1);
        }
    }
    typed->piece_bounds |= position_bit(typed->len);
}

static void read_tokens(struct lattice *lattice, const char *text)
{
    const char *whole = text, *text_end = text + strlen(text);
    struct token token;
    SCOPED_WIPE(token);
    for (size_t start = 0, end = 0;
         start < lattice->typed->len && token_next(&text, text_end, &token); start = end) {
        end = start + fit_token(&token, start);
        if (token.point != 0) {
            read_character(lattice, &token, start);
            if (lattice->heard != nullptr && sounds_is_in_word(whole, text - token.len)) {
                lattice->typed->in_words |= position_bit(start);
            }
            continue;
        }
        if (lattice->heard != nullptr && token.len == 1 && token.text[0] <= '9') {
            read_digit(lattice, token.text[0], start);
        }
        read_word(lattice, &token, start);
        for (size_t at = start; token.text[0] >= 'a' && at < end; at++) {
            for (size_t len = 1; len <= SPELT_MAX && at + len <= end; len++) {
                read_syllable(lattice, at, len);
            }
        }
    }
}

struct typed *typed_scan(struct arena *arena, const struct search_index *index, enum lang lang,
                         const char *text, bool is_heard)
{
    struct typed *typed = arena_array(arena, 1, sizeof *typed);
    typed->lang = lang;
    typed->of_symbol = arena_array(arena, index_symbols_n(index), sizeof(void *));
    typed->starts = arena_array(arena, index_symbols_n(index), sizeof *typed->starts);
    typed->of_sound = arena_array(arena, tone_names_len, sizeof *typed->of_sound);
    struct lattice lattice = {arena,
                              index,
                              typed,
                              stemmer_open(),
                              arena_array(arena, tone_names_len, sizeof *lattice.sound_starts),
                              arena_array(arena, tone_names_len, sizeof *lattice.plain_sounds),
                              is_heard ? sounds_split_all(arena) : nullptr};
    for (size_t i = 0; i < tone_names_len; i++) {
        words_spell_plainly(tone_names[i], strlen(tone_names[i]), lattice.plain_sounds[i]);
    }
    lay_out(typed, text);
    read_tokens(&lattice, text);
    stemmer_close(lattice.stemmer);
    for (uint32_t i = 0; i < index_symbols_n(index); i++) {
        const struct symbol *symbol = &index_symbols(index)[i];
        for (size_t k = 0; k < symbol->sounds_n; k++) {
            const struct step_starts *of_sound = &lattice.sound_starts[symbol->sounds[k]];
            typed->starts[i].plain |= of_sound->plain;
            typed->starts[i].initial |= of_sound->initial;
            typed->starts[i].typo |= of_sound->typo;
            typed->starts[i].ends |= of_sound->ends;
        }
    }
    return typed;
}

const char *typed_find_next_part(const char *at)
{
    const char *end = at + strlen(at), *next = nullptr;
    struct token token;
    SCOPED_WIPE(token);
    size_t len = 0;
    while (len <= SEARCH_TYPED_MAX && token_next(&at, end, &token)) {
        len += token.point != 0 ? 1 : token.len;
        next = next == nullptr || len <= SEARCH_TYPED_MAX / 2 ? at : next;
    }
    return len > SEARCH_TYPED_MAX ? next : nullptr;
}
