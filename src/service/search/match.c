#include "service/search/match.h"

#include <math.h>

#include "service/search/words.h"

/* For each kind of typing error (slip), the cost that is subtracted from a match's fit, and the
 * factor for its value. */
static const struct {
    float cost, share;
} slips[SLIP_COUNT] = {
    [SLIP_NONE] = {0, 1},
    [SLIP_RARE_READING] = {1.2F, 0.9F},
    [SLIP_ACCENT] = {1.1F, 0.85F},
    [SLIP_UNFINISHED] = {0.7F, 0.85F},
    [SLIP_LONGER] = {2, 0.55F},
    [SLIP_INITIAL] = {0.7F, 0.9F},
    [SLIP_HEARD_SAME] = {0.4F, 0.95F},
    [SLIP_HEARD_ACCENT] = {1, 0.88F},
    [SLIP_HOMOPHONE] = {2.4F, 0.55F},
    [SLIP_NEXT_KEY] = {3, 0.75F},
    [SLIP_TYPO] = {3.8F, 0.65F},
    [SLIP_OTHER_SOUND] = {4.4F, 0.5F},
    [SLIP_HEARD_NEAR] = {2, 0.75F},
};
/* The additional cost and factor for replacing a transcript's character that is inside a dictionary
 * word. */
static const float in_word_cost = 0.5F, in_word_share = 0.9F;
/* The costs that a match pays for starting a new word. Filler words cost less, because they are the
 * most common. */
static const float word_cost = 1.5F, filler_cost = 1, part_cost = 0.7F, skip_cost = 1.2F;
static const float english_bonus = 1, other_language_share = 0.8F;
/* A pair of words counts less if one of them is a filler that tells only who or where, as "mum"
 * does in the pair "mum" and "alone". */
static const float filler_half_share = 0.7F;
constexpr int SKIPS_MAX = 3;
constexpr int BRANCHES_MAX = 128;

/* A partial match that is being extended: `len` symbols of the phrase from `offset` on. */
struct trial {
    uint8_t offset, len, start, end;
    uint8_t guesses; /* the number of typos and homophones so far */
    uint8_t skips;
    bool has_typo, has_initial, has_sound, has_slip;
    float cost, share;
};

struct matcher {
    struct arena *arena;
    const struct symbol *symbols;
    const uint32_t *units; /* the symbols of the phrase that is being matched */
    const struct phrase *phrase;
    struct typed *typed;
    struct matches *out;
    struct trial open[BRANCHES_MAX];
    size_t open_n;
    uint64_t skip_starts; /* the start positions of the skipped words found so far */
};

static bool is_bound(uint64_t bounds, size_t position)
{
    return (bounds & position_bit(position)) != 0;
}

static bool is_chinese(const struct matcher *matcher, const struct trial *trial)
{
    return matcher->symbols[matcher->units[trial->offset]].point != 0;
}

static bool is_everything(const struct matcher *matcher, const struct trial *trial)
{
    return trial->start == 0 && trial->end == matcher->typed->len;
}

static bool counts_only_whole(enum source source)
{
    return source <= SOURCE_FILLER || source >= SOURCE_HINT;
}

/* ---- what a match is worth ---- */

static float source_weight(const struct matcher *matcher, const struct trial *trial)
{
    bool is_whole = trial->len == matcher->phrase->len;
    float share = (float)trial->len / (float)matcher->phrase->len;
    bool is_begun = trial->offset == 0 && is_everything(matcher, trial);
    switch (matcher->phrase->source) {
    case SOURCE_NAME:
        return 0.35F + 0.75F * share + (is_begun ? 0.3F : 0);
    case SOURCE_FOUND_BY:
        if (is_whole) {
            return 1;
        }
        return 0.25F + 0.35F * share + (is_begun ? 0.2F : 0);
    case SOURCE_LINE:
    case SOURCE_CHOICE:
        return 0.3F + 0.3F * share;
    case SOURCE_MORE:
        return 0.17F;
    case SOURCE_WORD:
        if (is_whole) {
            return 1;
        }
        if (is_begun) {
            return 0.7F * share;
        }
        return (is_chinese(matcher, trial) ? 0.45F : 0.3F) * share;
    case SOURCE_HINT:
        return is_whole ? 0.45F : 0;
    case SOURCE_PAIR:
        return 1;
    default:
        return 0;
    }
}

/* Returns a weight for the match's length. A longer match says more; one character says little, and
 * one syllable still less. */
static float length_weight(const struct matcher *matcher, const struct trial *trial)
{
    if (matcher->phrase->source == SOURCE_PAIR) {
        return trial->has_sound && trial->len == 1 ? 0.7F : 1;
    }
    if (!is_chinese(matcher, trial)) {
        return 0.5F + 0.5F * (float)trial->len;
    }
    if (trial->len > 1) {
        return 0.3F + 0.35F * (float)trial->len;
    }
    if (is_everything(matcher, trial)) {
        return 1;
    }
    if (matcher->phrase->len > 1) {
        return 0.2F;
    }
    return trial->has_sound ? 0.45F : 0.7F;
}

/* Returns whether a match of only a part of a phrase says enough to count as a word. */
static bool is_telling_part(const struct matcher *matcher, const struct trial *trial)
{
    enum source source = matcher->phrase->source;
    const struct symbol *first = &matcher->symbols[matcher->units[trial->offset]];
    const struct symbol *last = &matcher->symbols[matcher->units[trial->offset + trial->len - 1]];
    if (counts_only_whole(source) || (trial->skips > 0 && first->point != 0)) {
        return false;
    }
    if (is_everything(matcher, trial) &&
        source <= (trial->len > 1 ? SOURCE_CHOICE : SOURCE_FOUND_BY)) {
        return true;
    }
    if (trial->len == 1 && first->point != 0) {
        return !first->is_filler && !trial->has_sound &&
               (source != SOURCE_MORE || is_everything(matcher, trial));
    }
    return trial->len > 2 || (!first->is_filler && !last->is_filler);
}

static bool is_plausible(const struct matcher *matcher, const struct trial *trial)
{
    const struct typed *typed = matcher->typed;
    bool is_whole = trial->len == matcher->phrase->len;
    bool fills_pieces =
        is_bound(typed->piece_bounds, trial->start) && is_bound(typed->piece_bounds, trial->end);
    if (trial->has_initial && !fills_pieces) {
        return false;
    }
    /* In English text, a pinyin syllable inside a word is a coincidence, and does not count. */
    if (trial->has_sound && typed->lang == LANG_EN && !fills_pieces &&
        (typed->piece_bounds & ~position_bit(typed->len)) != position_bit(0)) {
        return false;
    }
    if (trial->has_sound && trial->len == 1 && trial->cost > slips[SLIP_HEARD_SAME].cost &&
        (trial->guesses > 0 || !is_everything(matcher, trial))) {
        return false;
    }
    if (trial->has_sound && trial->guesses > 0 && !is_whole && trial->len < 3) {
        return false;
    }
    return is_whole || is_telling_part(matcher, trial);
}

static void record(struct matcher *matcher, const struct trial *trial)
{
    struct typed *typed = matcher->typed;
    enum source source = matcher->phrase->source;
    struct span *span = &matcher->out->spans[trial->start][trial->end];
    bool is_whole = trial->len == matcher->phrase->len, chinese = is_chinese(matcher, trial);
    bool is_native = chinese == (typed->lang == LANG_ZH);
    float fit = typed_width(typed, trial->start, trial->end) - trial->cost -
                (source <= SOURCE_FILLER ? filler_cost : word_cost) -
                (chinese && !is_whole ? part_cost : 0) +
                (!chinese && is_native ? english_bonus : 0);
    span->fit = span->is_word ? fmaxf(span->fit, fit) : fit;
    span->is_word = true;
    if (source <= SOURCE_FILLER) {
        bool is_exact = trial->cost <= slips[SLIP_RARE_READING].cost;
        span->is_filler |= is_exact;
        if (is_exact && source == SOURCE_SKIPPED) {
            typed->skip_ends[trial->start] |= position_bit(trial->end);
            matcher->skip_starts |= position_bit(trial->start);
        }
        return;
    }
    float value = source_weight(matcher, trial) * length_weight(matcher, trial) * trial->share *
                  (is_native ? 1 : other_language_share);
    if (span->is_filler && source == SOURCE_PAIR) {
        value *= filler_half_share;
    } else if (span->is_filler && !is_everything(matcher, trial)) {
        bool is_listed = is_whole && (source <= SOURCE_FOUND_BY || source >= SOURCE_WORD);
        if (!is_listed) {
            value = 0;
        } else if (trial->len == 1) {
            value *= 0.3F;
        } else {
            /* Pinyin that spells a filler word more often means the filler than another word with
             * the same sound. */
            value *= trial->has_sound ? 0.45F : 0.7F;
        }
    }
    if (value > 0) {
        struct match *match = arena_alloc(matcher->arena, sizeof *match);
        *match = (struct match){matcher->phrase, fit, value, is_whole && !trial->has_slip,
                                span->matches};
        span->matches = match;
    }
}

/* ---- growing a match ---- */

/* Returns whether this match may continue with a typo. In Chinese phrases, typos are looked for
 * only where a word is known to begin; elsewhere they would fit anything. */
static inline bool forgives_typos(const struct matcher *matcher, const struct trial *trial)
{
    enum source source = matcher->phrase->source;
    bool has_words = source == SOURCE_NAME || source == SOURCE_FOUND_BY || source >= SOURCE_WORD;
    return !is_chinese(matcher, trial) ||
           (has_words && trial->offset == 0 && !trial->has_typo && !trial->has_initial);
}

static bool takes_initials(enum source source)
{
    return source >= SOURCE_NAME && source <= SOURCE_LINE;
}

static bool allows(const struct matcher *matcher, const struct trial *trial, enum slip slip)
{
    enum source source = matcher->phrase->source;
    switch (slip) {
    case SLIP_INITIAL:
        return takes_initials(source) && trial->guesses == 0 &&
               is_bound(matcher->typed->piece_bounds, trial->start);
    case SLIP_HEARD_ACCENT:
    case SLIP_HOMOPHONE:
        return source > SOURCE_FILLER && source != SOURCE_MORE;
    case SLIP_NEXT_KEY:
    case SLIP_TYPO:
    case SLIP_OTHER_SOUND:
    case SLIP_HEARD_NEAR:
        return forgives_typos(matcher, trial);
    default:
        return true;
    }
}

static void push(struct matcher *matcher, const struct trial *trial)
{
    if (matcher->open_n < BRANCHES_MAX) {
        matcher->open[matcher->open_n++] = *trial;
    }
}

static void take_step(struct matcher *matcher, struct trial trial, const struct step *step,
                      enum slip slip, bool is_sound)
{
    if (!allows(matcher, &trial, slip)) {
        return;
    }
    trial.len++;
    trial.end = step->end;
    trial.cost += slips[slip].cost;
    trial.share *= slips[slip].share;
    if (is_sound && is_bound(matcher->typed->in_words, step->start)) {
        trial.cost += in_word_cost;
        trial.share *= in_word_share;
    }
    trial.guesses = (uint8_t)(trial.guesses + (slip >= SLIP_HOMOPHONE));
    trial.has_typo |= slip >= SLIP_NEXT_KEY;
    trial.has_initial |= slip == SLIP_INITIAL;
    trial.has_sound |= is_sound;
    trial.has_slip |= slip > SLIP_RARE_READING && slip != SLIP_HEARD_SAME;
    if (is_plausible(matcher, &trial)) {
        record(matcher, &trial);
    }
    if (trial.offset + trial.len < matcher->phrase->len && trial.end < matcher->typed->len) {
        push(matcher, &trial);
    }
}

/* Lets a match skip unimportant words, so that 头有点晕 contains 头晕, and "walk the dog" contains
 * "walk dog". */
static void skip_words(struct matcher *matcher, const struct trial *trial)
{
    bool chinese = is_chinese(matcher, trial);
    if (trial->len == 0 || trial->skips == SKIPS_MAX || trial->has_initial ||
        (chinese && (trial->offset > 0 || matcher->phrase->source == SOURCE_MORE))) {
        return;
    }
    for (uint64_t ends = matcher->typed->skip_ends[trial->end]; ends != 0; ends &= ends - 1) {
        struct trial longer = *trial;
        longer.end = (uint8_t)__builtin_ctzll(ends);
        longer.skips++;
        longer.cost += chinese ? skip_cost : 0;
        push(matcher, &longer);
    }
}

static void grow(struct matcher *matcher, const struct trial *trial)
{
    const struct typed *typed = matcher->typed;
    uint32_t next = matcher->units[trial->offset + trial->len];
    const struct symbol *symbol = &matcher->symbols[next];
    skip_words(matcher, trial);
    const struct step_starts *starts = &typed->starts[next];
    if (!is_bound(starts->plain | starts->initial | starts->typo, trial->end)) {
        return;
    }
    for (const struct step *step = typed->of_symbol[next]; step != nullptr; step = step->next) {
        if (step->start == trial->end) {
            take_step(matcher, *trial, step, step->slip, false);
            return;
        }
    }
    for (size_t i = 0; i < symbol->sounds_n; i++) {
        for (const struct step *step = typed->of_sound[symbol->sounds[i]][trial->end];
             step != nullptr; step = step->next) {
            if (i == 0 || step->slip == SLIP_NONE) {
                take_step(matcher, *trial, step, i == 0 ? step->slip : SLIP_RARE_READING, true);
            } else if (step->slip < SLIP_NEXT_KEY) {
                take_step(matcher, *trial, step, step->slip, true);
            }
        }
    }
}

/* Returns the positions at which a new match can start. Nearly every character sounds like some
 * part of a long text, but one syllable of a longer phrase counts only if it is the whole text. A
 * start is therefore kept only if the phrase's next symbol can follow it. */
static uint64_t find_starts(const struct matcher *matcher, const struct trial *trial)
{
    const struct typed *typed = matcher->typed;
    const struct phrase *phrase = matcher->phrase;
    const uint32_t *units = matcher->units + trial->offset;
    const struct step_starts *first = &typed->starts[units[0]];
    uint64_t initials = takes_initials(phrase->source) ? UINT64_MAX : 0;
    uint64_t typos = forgives_typos(matcher, trial) ? UINT64_MAX : 0;
    uint64_t starts =
        first->plain | (first->initial & initials & typed->piece_bounds) | (first->typo & typos);
    if (starts == 0 || phrase->len == 1 || phrase->source <= SOURCE_FILLER ||
        typed->of_symbol[units[0]] != nullptr) {
        return starts;
    }
    uint64_t ends = typed->len <= SPELT_MAX ? position_bit(typed->len) : 0, before = 0;
    if (trial->offset + 1U < phrase->len) {
        const struct step_starts *next = &typed->starts[units[1]];
        uint64_t follows = next->plain | (next->initial & initials) | (next->typo & typos);
        ends |= follows | (follows != 0 && trial->offset == 0 ? matcher->skip_starts : 0);
    }
    for (int len = 1; len <= SPELT_MAX; len++) {
        before |= (ends & first->ends) >> len;
    }
    return starts & before;
}

static void match_phrase(struct matcher *matcher)
{
    enum source source = matcher->phrase->source;
    size_t offsets = counts_only_whole(source) ? 1 : matcher->phrase->len;
    for (size_t offset = 0; offset < offsets; offset++) {
        if (matcher->typed->starts[matcher->units[offset]].ends == 0) {
            continue;
        }
        struct trial trial = {.offset = (uint8_t)offset, .share = 1};
        for (uint64_t starts = find_starts(matcher, &trial); starts != 0; starts &= starts - 1) {
            trial.start = trial.end = (uint8_t)__builtin_ctzll(starts);
            push(matcher, &trial);
            while (matcher->open_n > 0) {
                struct trial open = matcher->open[--matcher->open_n];
                grow(matcher, &open);
            }
        }
    }
}

const struct matches *matches_find(struct arena *arena, const struct search_index *index,
                                   struct typed *typed)
{
    struct matcher matcher = {.arena = arena,
                              .symbols = index_symbols(index),
                              .typed = typed,
                              .out = arena_array(arena, 1, sizeof *matcher.out)};
    for (uint32_t i = 0; i < index_phrases_n(index); i++) {
        matcher.phrase = &index_phrases(index)[i];
        matcher.units = index_units(index) + matcher.phrase->first;
        if (matcher.phrase->source != SOURCE_OFFERED_AS) {
            match_phrase(&matcher);
        }
    }
    return matcher.out;
}
