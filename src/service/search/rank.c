/* The typed text can be split into words in many ways. A match counts as much as the best split
 * that contains it is close to the best split of all. Each item then gets the sum of its best
 * matches that do not overlap, and a word that fits few items counts more than a common one.
 *
 * The station lacks what was asked for if the text names a subject that nothing serves more clearly
 * than any item, or if it has several words and they say little. */
#include "service/search/rank.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

/* A division of the text into words becomes e (2.718) times less likely for each `doubt` letters by
 * which its fit is worse. */
static const float doubt = 2;
/* The costs, in letters, of a syllable or an English word that no indexed text has, and of a letter
 * that belongs to nothing. */
static const float syllable_cost = 2.1F, unknown_word_cost = 4, stray_cost = 2.6F;
/* A text counts as random letters if its best division into words costs more than this for each
 * letter. */
static const float loss_most = 1.25F;
/* The weight of finding both words of a pair. A single word weighs about 1. */
static const float pair_weight = 1.3F;
/* An item can match both by its own text and through the vocabulary. This share of the weaker
 * evidence is added to the stronger. */
static const float agreement_share = 0.3F;
/* An item is shown if it reaches this score, and this share of the best one. */
static const float score_least = 0.07F, share_least = 0.25F;
/* If the best item scores at least `clear_least`, the others need this larger share of its score to
 * be shown. */
static const float clear_least = 1, clear_share_least = 0.45F;
/* A word for something that the station lacks outweighs an ordinary word beside it, as in
 * "photocopy my ID card". It does not count as lacking if some item gets served_share of the word's
 * value. */
static const float lacking_weight = 1.4F, served_share = 0.62F;
/* If a pair of words gives an item this score, a lacking thing is taken as only mentioned in
 * passing, as in "the mahjong downstairs is too loud". */
static const float described_least = 1.7F;
/* An item that scores less than `sure_least` counts as found only if the search text is one word
 * among filler words. To count as a word, a match needs the value `word_least` for some item, and
 * other text needs `rest_least` letters. */
static const float sure_least = 0.55F, word_least = 0.15F, rest_least = 2;
/* In a text of at least `long_least` letters, an item that scores less than `chance_most` is taken
 * to fit by chance. */
static const float long_least = 9, chance_most = 0.35F;

/* The best match for one of the two words of a pair in the vocabulary, and the positions that it
 * covers. */
struct side {
    float value;
    uint64_t positions;
};

struct ranker {
    const struct search_index *index;
    const struct typed *typed;
    const struct matches *matches;
    /* the best fit of the text before and after each position */
    float before[POSITIONS], after[POSITIONS];
    float *direct, *linked; /* each item's score for the current span */
    struct side *sides;
    uint64_t word; /* the positions of the longest word */
};

/* Returns how well the text from start to end fits as one word. */
static float piece_fit(const struct ranker *ranker, size_t start, size_t end)
{
    const struct typed *typed = ranker->typed;
    const struct span *span = &ranker->matches->spans[start][end];
    float width = typed_width(typed, start, end), cost = end == start + 1 ? stray_cost : INFINITY;
    uint64_t inside = position_bit(end + 1) - position_bit(start);
    bool is_run = (typed->run_bounds & inside) == (position_bit(start) | position_bit(end));
    if ((typed->syllable_ends[start] & position_bit(end)) != 0 ||
        (is_run && typed->letters[start] < 'a')) {
        cost = syllable_cost;
    } else if (is_run && typed->lang == LANG_EN) {
        cost = fmaxf(unknown_word_cost, 0.7F * width);
    }
    return span->is_word ? fmaxf(width - cost, span->fit) : width - cost;
}

static void split(struct ranker *ranker)
{
    size_t len = ranker->typed->len;
    for (size_t end = 1; end <= len; end++) {
        ranker->before[end] = -INFINITY;
        for (size_t start = 0; start < end; start++) {
            ranker->before[end] =
                fmaxf(ranker->before[end], ranker->before[start] + piece_fit(ranker, start, end));
        }
    }
    for (size_t start = len; start-- > 0;) {
        ranker->after[start] = -INFINITY;
        for (size_t end = start + 1; end <= len; end++) {
            ranker->after[start] =
                fmaxf(ranker->after[start], piece_fit(ranker, start, end) + ranker->after[end]);
        }
    }
}

static void spread_subject(struct ranker *ranker, size_t owner, float value)
{
    const struct index_subject *subject = &ranker->index->subjects[owner];
    for (size_t i = 0; i < subject->links_n; i++) {
        float *linked = &ranker->linked[subject->links[i].item];
        *linked = fmaxf(*linked, value * subject->links[i].weight);
    }
}

static bool is_lacking(const struct search_index *index, size_t subject)
{
    return index->subjects[subject].links[0].item == index->lacking;
}

static void spread(struct ranker *ranker, const struct match *match, float value,
                   uint64_t positions)
{
    const struct phrase *phrase = match->phrase;
    if (phrase->source < SOURCE_WORD) {
        ranker->direct[phrase->owner] = fmaxf(ranker->direct[phrase->owner], value);
    } else if (phrase->source != SOURCE_PAIR) {
        /* Only a whole vocabulary word may tell a visitor that the station lacks something. A hint
         * or a part of a word is too little. */
        if ((phrase->source == SOURCE_WORD && match->is_whole) ||
            !is_lacking(ranker->index, phrase->owner)) {
            spread_subject(ranker, phrase->owner, value);
        }
    } else if (value > ranker->sides[phrase->owner].value) {
        ranker->sides[phrase->owner] = (struct side){value, positions};
    }
}

/* Computes each item's score for this span of the text, and leaves it in `direct`. */
static void weigh_span(struct ranker *ranker, size_t start, size_t end)
{
    size_t n = ranker->index->items_n;
    float around = ranker->before[start] + ranker->after[end] - ranker->after[0];
    memset(ranker->direct, 0, n * sizeof(float));
    memset(ranker->linked, 0, n * sizeof(float));
    for (const struct match *match = ranker->matches->spans[start][end].matches; match != nullptr;
         match = match->next) {
        spread(ranker, match, match->value * expf((around + match->fit) / doubt),
               position_bit(end) - position_bit(start));
    }
    float best = 0, squares = 0, lacking = ranker->linked[ranker->index->lacking];
    ranker->linked[ranker->index->lacking] = 0;
    for (size_t i = 0; i < n; i++) {
        float direct = ranker->direct[i], linked = ranker->linked[i];
        float value = fmaxf(direct, linked) + agreement_share * fminf(direct, linked);
        ranker->direct[i] = value;
        best = fmaxf(best, value);
        squares += value * value;
    }
    /* Compute the inverse document frequency of this span. An item that fits it weakly counts as a
     * fraction of a document. */
    float items = best * best > 0 ? 0.5F + 0.5F * squares / (best * best) : 1;
    float telling = logf(1 + (float)n / items) / logf(1 + (float)n);
    for (size_t i = 0; i < n; i++) {
        ranker->direct[i] *= telling;
    }
    ranker->direct[ranker->index->lacking] =
        best < served_share * lacking ? lacking_weight * lacking : 0;
    if (best >= word_least && (int)(end - start) > __builtin_popcountll(ranker->word)) {
        ranker->word = position_bit(end) - position_bit(start);
    }
}

static void add_pairs(struct ranker *ranker, float *scores)
{
    const struct search_index *index = ranker->index;
    memset(ranker->linked, 0, index->items_n * sizeof(float));
    for (size_t i = 0; i < index->pairs_n; i++) {
        const struct side *left = &ranker->sides[2 * i], *right = left + 1;
        if ((left->positions & right->positions) == 0) {
            spread_subject(ranker, index->pairs[i], pair_weight * left->value * right->value);
        }
    }
    ranker->linked[index->lacking] *= lacking_weight;
    bool is_described = false;
    for (size_t i = 0; i < index->items_n; i++) {
        scores[i] += ranker->linked[i];
        is_described |= ranker->linked[i] >= sure_least && scores[i] >= described_least;
    }
    if (is_described && ranker->linked[index->lacking] < sure_least) {
        scores[index->lacking] = 0;
    }
}

/* Returns how many letters are neither the longest word nor a filler. */
static float measure_rest(const struct ranker *ranker)
{
    const struct typed *typed = ranker->typed;
    uint64_t known = ranker->word;
    float width = 0;
    for (size_t start = 0; start < typed->len; start++) {
        for (size_t end = start + 1; end <= typed->len; end++) {
            const struct span *span = &ranker->matches->spans[start][end];
            if (span->is_filler && ranker->before[start] + span->fit + ranker->after[end] >=
                                       ranker->after[0] - doubt) {
                known |= position_bit(end) - position_bit(start);
            }
        }
        width += (known & position_bit(start)) == 0 ? typed_width(typed, start, start + 1) : 0;
    }
    return width;
}

struct ranking rank_items(struct arena *arena, const struct search_index *index,
                          const struct typed *typed, const struct matches *matches)
{
    size_t n = index->items_n;
    struct ranker ranker = {.index = index,
                            .typed = typed,
                            .matches = matches,
                            .direct = arena_array(arena, n, sizeof(float)),
                            .linked = arena_array(arena, n, sizeof(float)),
                            .sides = arena_array(arena, 2 * index->pairs_n, sizeof(struct side))};
    /* For each position and item, the score of the text up to there. */
    float *scores = arena_array(arena, (typed->len + 1) * n, sizeof *scores);
    split(&ranker);
    float width = typed_width(typed, 0, typed->len);
    if (typed->len > 2 && width - ranker.after[0] > loss_most * width) {
        return (struct ranking){scores, width, width};
    }
    for (size_t end = 1; end <= typed->len; end++) {
        float *now = scores + end * n;
        memcpy(now, now - n, n * sizeof *now);
        for (size_t start = 0; start < end; start++) {
            if (matches->spans[start][end].matches == nullptr) {
                continue;
            }
            weigh_span(&ranker, start, end);
            for (size_t i = 0; i < n; i++) {
                now[i] = fmaxf(now[i], scores[start * n + i] + ranker.direct[i]);
            }
        }
    }
    add_pairs(&ranker, scores + typed->len * n);
    return (struct ranking){scores + typed->len * n, measure_rest(&ranker), width};
}

/* Returns a weight for the item's kind, so that of two equal matches the one on which the visitor
 * can act comes first. */
static float kind_weight(const struct search_hit *item)
{
    switch (item->kind) {
    case CONTENT_TEAM:
    case CONTENT_QUEUE:
        return 0.8F;
    case CONTENT_MENU: /* a function of the kiosk */
        return 0.9F;
    case CONTENT_SERVICE:
        return 1.02F;
    default:
        return 1;
    }
}

static int by_score(const void *a, const void *b)
{
    const struct subject_link *left = a, *right = b;
    if (left->weight != right->weight) {
        return left->weight > right->weight ? -1 : 1;
    }
    return left->item < right->item ? -1 : 1;
}

struct search_hit *rank_list_hits(struct arena *arena, const struct search_index *index,
                                  struct ranking ranking, size_t *n)
{
    const float *scores = ranking.scores;
    struct subject_link *order = arena_array(arena, index->items_n, sizeof *order);
    for (uint32_t i = 0; i < index->items_n; i++) {
        order[i] = (struct subject_link){i, scores[i] * kind_weight(&index->items[i])};
    }
    order[index->lacking].weight = 0;
    qsort(order, index->items_n, sizeof *order, by_score);
    float share = order[0].weight >= clear_least ? clear_share_least : share_least;
    float least = fmaxf(score_least, share * order[0].weight);
    for (*n = 0; *n < index->items_n && order[*n].weight >= least;) {
        (*n)++;
    }
    bool is_only_related = scores[index->lacking] > order[0].weight ||
                           (ranking.rest >= rest_least && order[0].weight < sure_least) ||
                           (ranking.width >= long_least && order[0].weight < chance_most);
    struct search_hit *hits = arena_array(arena, *n, sizeof *hits);
    for (size_t i = 0; i < *n; i++) {
        hits[i] = index->items[order[i].item];
        hits[i].score = order[i].weight;
        hits[i].is_only_related = is_only_related;
    }
    return hits;
}
