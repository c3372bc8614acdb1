#include "service/search/crisis_words.h"

#include <string.h>

#include "base/scope.h"
#include "base/wipe.h"
#include "lib/ime/tones.h"
#include "lib/ui/segment.h"
#include "service/search/sounds.h"
#include "service/search/words.h"

enum {
    SOUNDS_MAX = 16, /* the most syllables that can begin at one position */
    /* the least length, in characters, of a word in which confusing similar sounds, such as z and
     * zh, is forgiven */
    ACCENT_LEAST = 3,
    HOMOPHONE_LEAST = 4, /* the least characters of a word in which a wrong character is forgiven */
    EXTRA_LEAST = 4,     /* the least symbols of a word in which an extra one is forgiven */
    /* the least letters of a run that counts as pinyin although one letter fits no syllable */
    STRAY_RUN_LEAST = 9,
    TYPO_LEAST = 8, /* the least letters of an English word in which a typo is forgiven */
    STRAY_COST = POSITIONS
};

struct sound {
    uint16_t name; /* an index into tone_names */
    uint8_t end;
    enum slip slip;
};

/* What begins at one position of the text. */
struct place {
    uint32_t point;
    uint8_t run_len;
    bool follows_punctuation;
    struct sound sounds[SOUNDS_MAX];
    size_t sounds_n;
};

struct reader {
    struct crisis_spans *spans;
    char letters[POSITIONS];
    struct place places[POSITIONS];
    uint64_t run_starts;
    /* for each pinyin syllable, a bit mask of the positions in the text at which it starts */
    uint64_t *sound_starts;
    /* for each symbol of the crisis table, a bit mask of the positions in the text at which it
     * starts */
    uint64_t *symbol_starts;
    struct symbol *readings; /* indexed by symbol */
    char (*plain_names)[SPELT_MAX + 1];
    const struct sound_parts *heard; /* NULL unless the text is a transcript */
};

/* ---- pinyin ---- */

static void add_sound(struct reader *reader, size_t start, struct sound sound)
{
    struct place *place = &reader->places[start];
    if (place->sounds_n < SOUNDS_MAX) {
        place->sounds[place->sounds_n++] = sound;
        reader->sound_starts[sound.name] |= position_bit(start);
    }
}

static void add_syllable(struct reader *reader, size_t start, size_t len)
{
    char plain[SPELT_MAX + 1];
    SCOPED_WIPE(plain);
    words_spell_plainly(reader->letters + start, len, plain);
    for (size_t name = 0; name < tone_names_len; name++) {
        if (memcmp(plain, reader->plain_names[name], sizeof plain) == 0) {
            bool is_exact = strlen(tone_names[name]) == len &&
                            memcmp(tone_names[name], reader->letters + start, len) == 0;
            add_sound(reader, start,
                      (struct sound){(uint16_t)name, (uint8_t)(start + len),
                                     is_exact ? SLIP_NONE : SLIP_ACCENT});
        }
    }
}

/* Fills cost[i] with the price of splitting the letters from i on: 1 for a syllable, and STRAY_COST
 * for a letter that fits none. The last two letters may be an unfinished syllable. Bit n of
 * lengths[i] says that a cheapest split has a syllable of n letters there. */
static void split_run(const char *letters, size_t len, int *cost, uint8_t *lengths)
{
    cost[len] = 0;
    for (size_t at = len; at-- > 0;) {
        bool is_unfinished = at + 1 == len || (at + 2 == len && letters[at + 1] == 'h');
        cost[at] = is_unfinished ? 2 : cost[at + 1] + STRAY_COST;
        lengths[at] = 0;
        for (size_t n = 1; n < TONE_NAME_SIZE && at + n <= len; n++) {
            if (cost[at + n] < cost[at] && words_is_syllable(letters + at, n)) {
                lengths[at] = cost[at + n] + 1 < cost[at] ? 0 : lengths[at];
                lengths[at] |= (uint8_t)(1U << n);
                cost[at] = cost[at + n] + 1;
            }
        }
    }
}

/* Splits a run of letters into pinyin syllables, and returns the positions at which they end. Only
 * the splits with the fewest syllables count, so that xiang does not contain xi. */
static uint64_t read_run(struct reader *reader, size_t start, size_t len)
{
    int cost[POSITIONS];
    uint8_t lengths[POSITIONS];
    SCOPED_WIPE(lengths);
    uint64_t reached = position_bit(start), ends = position_bit(start + len);
    split_run(reader->letters + start, len, cost, lengths);
    bool is_pinyin = cost[0] < (len >= STRAY_RUN_LEAST ? 2 : 1) * STRAY_COST;
    for (size_t at = 0; is_pinyin && at < len; at++) {
        if ((reached & position_bit(start + at)) == 0) {
            continue;
        }
        ends |= at > 0 ? position_bit(start + at) : 0;
        reached |= lengths[at] == 0 ? position_bit(start + at + 1) : 0;
        for (size_t n = 1; n < TONE_NAME_SIZE; n++) {
            if ((lengths[at] & 1U << n) != 0) {
                add_syllable(reader, start + at, n);
                reached |= position_bit(start + at + n);
            }
        }
    }
    return ends;
}

static uint64_t read_character(struct reader *reader, size_t start, uint32_t point)
{
    struct symbol reading = index_read_character(point);
    reader->places[start].point = point;
    if (reading.sounds_n > 0) {
        add_sound(reader, start,
                  (struct sound){reading.sounds[0], (uint8_t)(start + 1), SLIP_HOMOPHONE});
    }
    for (size_t name = 0; reader->heard != nullptr && name < tone_names_len; name++) {
        for (size_t k = 0; k < reading.sounds_n; k++) {
            if (sounds_compare(reader->heard, reading.sounds[k], name) != LIKENESS_NONE) {
                reader->sound_starts[name] |= position_bit(start);
            }
        }
    }
    return position_bit(start + 1);
}

static void read_text(struct reader *reader, const char *text)
{
    struct crisis_spans *spans = reader->spans;
    const char *end = text + strlen(text);
    struct token token;
    SCOPED_WIPE(token);
    uint64_t unit_ends = 0;
    while (spans->len < SEARCH_TYPED_MAX && token_next(&text, end, &token)) {
        size_t start = spans->len, room = SEARCH_TYPED_MAX - start;
        if (token.point != 0) {
            reader->places[start].follows_punctuation = token.gap == GAP_PUNCTUATION;
            unit_ends |= read_character(reader, spans->len++, token.point);
            continue;
        }
        size_t len = token.len < room ? token.len : room;
        memcpy(reader->letters + start, token.text, len);
        reader->places[start].run_len = (uint8_t)len;
        reader->run_starts |= position_bit(start);
        unit_ends |= read_run(reader, start, len);
        spans->len += len;
    }
    for (size_t at = 1; at <= spans->len; at++) {
        spans->units_before[at] = (uint8_t)(spans->units_before[at - 1] + (unit_ends >> at & 1));
    }
}

/* ---- symbols ---- */

static bool is_run(const struct reader *reader, size_t start, const struct crisis_symbol *symbol)
{
    const char *typed = reader->letters + start, *letters = crisis_letters + symbol->letters;
    if (typed[0] != letters[0]) {
        return false;
    }
    size_t typed_len = reader->places[start].run_len, len = strlen(letters);
    if (typed_len == len || (typed_len > len && symbol->is_prefix)) {
        if (memcmp(typed, letters, len) == 0) {
            return true;
        }
    }
    return len >= TYPO_LEAST && words_differ_by_one(typed, typed_len, letters, len);
}

static size_t first_position(uint64_t positions)
{
    return (size_t)__builtin_ctzll(positions);
}

static void find_symbols(struct reader *reader)
{
    for (size_t i = 0; i < crisis_symbols_len; i++) {
        const struct crisis_symbol *symbol = &crisis_symbols[i];
        if (symbol->point != 0) {
            reader->readings[i] = index_read_character(symbol->point);
            for (size_t k = 0; k < reader->readings[i].sounds_n; k++) {
                reader->symbol_starts[i] |= reader->sound_starts[reader->readings[i].sounds[k]];
            }
            continue;
        }
        for (uint64_t left = reader->run_starts; left != 0; left &= left - 1) {
            size_t at = first_position(left);
            reader->symbol_starts[i] |= is_run(reader, at, symbol) ? position_bit(at) : 0;
        }
    }
}

/* ---- words ---- */

/* Bit masks of the positions in the text up to which the beginning of a word matches: exactly, and
 * with one typing error. */
struct reach {
    uint64_t exact, slipped;
};

static void follow_sounds(const struct place *place, const struct symbol *reading, size_t word_len,
                          struct reach *ends)
{
    for (const struct sound *sound = place->sounds; sound < place->sounds + place->sounds_n;
         sound++) {
        size_t least = sound->slip == SLIP_ACCENT ? ACCENT_LEAST : HOMOPHONE_LEAST;
        for (size_t k = 0; k < reading->sounds_n; k++) {
            uint64_t end = reading->sounds[k] == sound->name ? position_bit(sound->end) : 0;
            ends->exact |= sound->slip == SLIP_NONE ? end : 0;
            ends->slipped |= sound->slip != SLIP_NONE && word_len >= least ? end : 0;
        }
    }
}

static struct reach follow_symbol(const struct reader *reader, struct reach from, size_t symbol,
                                  size_t word_len)
{
    struct reach to = {};
    uint32_t point = crisis_symbols[symbol].point;
    for (uint64_t left = (from.exact | from.slipped) & reader->symbol_starts[symbol]; left != 0;
         left &= left - 1) {
        size_t at = first_position(left);
        const struct place *place = &reader->places[at];
        struct reach ends = {};
        if (point == 0 || point == place->point) {
            ends.exact = position_bit(at + (point == 0 ? place->run_len : 1));
        } else {
            follow_sounds(place, &reader->readings[symbol], word_len, &ends);
        }
        if ((from.exact & position_bit(at)) != 0) {
            to.exact |= ends.exact;
            to.slipped |= ends.slipped;
        } else {
            to.slipped |= ends.exact;
        }
    }
    return to;
}

/* Advances each of the positions past the character or English word that begins there. */
static uint64_t skip_token(const struct reader *reader, uint64_t positions)
{
    uint64_t after = 0;
    for (; positions != 0; positions &= positions - 1) {
        size_t at = first_position(positions);
        const struct place *place = &reader->places[at];
        size_t len = place->point != 0 ? 1 : place->run_len;
        after |= len > 0 ? position_bit(at + len) : 0;
    }
    return after;
}

static void find_word(struct reader *reader, const struct crisis_word *word, size_t start)
{
    struct crisis_spans *spans = reader->spans;
    const uint16_t *symbols = crisis_numbers + word->first;
    struct reach reach = {position_bit(start), 0};
    for (size_t i = 0; i < word->symbols_len && (reach.exact | reach.slipped) != 0; i++) {
        if (i > 0 && word->symbols_len >= EXTRA_LEAST) {
            reach.slipped |= skip_token(reader, reach.exact);
        }
        reach = follow_symbol(reader, reach, symbols[i], word->symbols_len);
    }
    bool is_syllable =
        word->symbols_len == 1 && crisis_symbols[symbols[0]].point != reader->places[start].point;
    for (uint64_t left = reach.exact | reach.slipped; left != 0 && spans->n < CRISIS_SPANS_MAX;
         left &= left - 1) {
        size_t end = first_position(left);
        spans->all[spans->n++] =
            (struct crisis_span){word,
                                 (uint8_t)start,
                                 (uint8_t)end,
                                 is_syllable || (reach.exact & position_bit(end)) == 0,
                                 reader->letters[start] != '\0',
                                 false};
    }
}

/* ---- words in a transcript ---- */

/* How unlikely it is that a recogniser wrote one character for another, in bits. */
constexpr int DOUBT_HOMOPHONE = 1;
constexpr int DOUBT_TONE = 4;
constexpr int DOUBT_ACCENT = 7;
constexpr int DOUBT_NEAR = 12;
constexpr int DOUBT_OTHER = 1000;

static int doubt_character(const struct reader *reader, size_t at, size_t symbol)
{
    static const int doubts[] = {[LIKENESS_NONE] = DOUBT_OTHER,
                                 [LIKENESS_NEAR] = DOUBT_NEAR,
                                 [LIKENESS_ACCENT] = DOUBT_ACCENT,
                                 [LIKENESS_SAME] = DOUBT_TONE};
    const struct place *place = &reader->places[at];
    const struct symbol *reading = &reader->readings[symbol];
    if (place->point == 0 || (reader->symbol_starts[symbol] & position_bit(at)) == 0) {
        return DOUBT_OTHER;
    }
    if (place->point == reading->point) {
        return 0;
    }
    if (sounds_share_tone(place->point, reading->point)) {
        return DOUBT_HOMOPHONE;
    }
    int least = DOUBT_OTHER;
    for (size_t k = 0; k < reading->sounds_n; k++) {
        int doubt =
            doubts[sounds_compare(reader->heard, place->sounds[0].name, reading->sounds[k])];
        least = doubt < least ? doubt : least;
    }
    return least;
}

/* Returns by how many bits the transcript becomes more likely as Chinese if the crisis word
 * replaces the characters at `start`. 夹爆 gains by becoming 家暴, but 相似 loses by becoming
 * 想死. */
static int measure_gain(const struct reader *reader, const struct crisis_word *word, size_t start)
{
    constexpr int AROUND = 2;
    uint32_t heard[SEGMENT_ROW_MAX] = {}, meant[SEGMENT_ROW_MAX] = {};
    SCOPED_WIPE(heard);
    SCOPED_WIPE(meant);
    size_t n = 0, end = start + word->symbols_len;
    for (size_t at = start > AROUND ? start - AROUND : 0;
         at < end + AROUND && at < reader->spans->len && n < SEGMENT_ROW_MAX; at++, n++) {
        heard[n] = meant[n] = reader->places[at].point;
        if (at >= start && at < end) {
            meant[n] = crisis_symbols[crisis_numbers[word->first + at - start]].point;
        }
    }
    return segment_measure_cost(heard, n) - segment_measure_cost(meant, n);
}

/* Returns whether the transcript's characters at `start` are probably this crisis word, misheard.
 * Their sound may differ more from the word's if they make little sense as they are, or if the word
 * is long. */
static bool find_misheard_word(struct reader *reader, const struct crisis_word *word, size_t start)
{
    constexpr int CREDIT_PER_CHARACTER = 3;
    constexpr int CLEAR_MARGIN = 6;
    struct crisis_spans *spans = reader->spans;
    int doubt = 0, len = word->symbols_len;
    int most = DOUBT_HOMOPHONE + (len > 1 ? len * DOUBT_NEAR / 2 : 0);
    for (size_t i = 0; i < word->symbols_len && doubt <= most; i++) {
        doubt += doubt_character(reader, start + i, crisis_numbers[word->first + i]);
        doubt += i > 0 && reader->places[start + i].follows_punctuation ? DOUBT_NEAR : 0;
    }
    if (doubt == 0 || doubt > most || spans->n == CRISIS_SPANS_MAX) {
        return false;
    }
    int margin =
        measure_gain(reader, word, start) + CREDIT_PER_CHARACTER * (len < 3 ? 1 : len - 1) - doubt;
    if (margin < 0) {
        return false;
    }
    bool is_doubtful = margin < CLEAR_MARGIN;
    spans->all[spans->n++] = (struct crisis_span){word,
                                                  (uint8_t)start,
                                                  (uint8_t)(start + word->symbols_len),
                                                  len == 1 || is_doubtful,
                                                  is_doubtful,
                                                  true};
    return true;
}

struct crisis_spans *crisis_words_find(struct arena *arena, const char *text, bool is_heard)
{
    struct reader *reader = arena_array(arena, 1, sizeof *reader);
    reader->spans = arena_array(arena, 1, sizeof *reader->spans);
    reader->sound_starts = arena_array(arena, tone_names_len, sizeof *reader->sound_starts);
    reader->symbol_starts = arena_array(arena, crisis_symbols_len, sizeof *reader->symbol_starts);
    reader->readings = arena_array(arena, crisis_symbols_len, sizeof *reader->readings);
    reader->plain_names = arena_array(arena, tone_names_len, sizeof *reader->plain_names);
    for (size_t i = 0; i < tone_names_len; i++) {
        words_spell_plainly(tone_names[i], strlen(tone_names[i]), reader->plain_names[i]);
    }
    reader->heard = is_heard ? sounds_split_all(arena) : nullptr;
    read_text(reader, text);
    find_symbols(reader);
    for (const struct crisis_word *word = crisis_words; word < crisis_words + crisis_words_len;
         word++) {
        for (uint64_t left = reader->symbol_starts[crisis_numbers[word->first]]; left != 0;
             left &= left - 1) {
            if (!is_heard || !find_misheard_word(reader, word, first_position(left))) {
                find_word(reader, word, first_position(left));
            }
        }
    }
    return reader->spans;
}
