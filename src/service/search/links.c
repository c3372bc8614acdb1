/* Decides which items serve each subject. An item may name its subjects. Otherwise, or besides, it
 * serves a subject whose words occur in its own texts, so a new item needs no list of synonyms. */
#include <math.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "service/search/index.h"

static const float named_weight = 1.05F;
/* The weight of the item that a subject names in `leads_to`. It is high because staff chose the
 * item for these very words, after the search had found the wrong thing. */
static const float lead_weight = 2;
/* Each entry of `offered_as` counts offered_step less than the one before it, but at least
 * offered_least. */
static const float offered_step = 0.07F, offered_least = 0.5F;
/* The weight of finding, in an item's texts, a word that visitors use for the subject. It is weaker
 * evidence than a word by which offers are named. */
static const float said_weight = 0.5F;
/* Further evidence for the same item and subject adds only this share of its weight. */
static const float further_share = 0.1F;

/* One occurrence of a symbol in the items' texts. */
struct occurrence {
    const struct phrase *phrase;
    uint32_t offset;
    const struct occurrence *next; /* the next occurrence of the same symbol */
};

struct linker {
    struct search_index *index;
    const struct occurrence **of_symbol;
    float *best, *sum; /* the weights of each item for the subject that is being linked */
};

static void list_occurrences(struct linker *linker, struct arena *arena)
{
    const struct search_index *index = linker->index;
    linker->of_symbol = arena_array(arena, index_symbols_n(index), sizeof(void *));
    for (uint32_t i = 0; i < index_phrases_n(index); i++) {
        const struct phrase *phrase = &index_phrases(index)[i];
        if (phrase->source < SOURCE_NAME || phrase->source > SOURCE_CHOICE) {
            continue;
        }
        struct occurrence *list = arena_array(arena, phrase->len, sizeof *list);
        for (uint32_t k = 0; k < phrase->len; k++) {
            uint32_t symbol = index_units(index)[phrase->first + k];
            list[k] = (struct occurrence){phrase, k, linker->of_symbol[symbol]};
            linker->of_symbol[symbol] = &list[k];
        }
    }
}

static float weight_in(const struct phrase *text, const struct phrase *word)
{
    float share = (float)word->len / (float)text->len;
    if (text->source == SOURCE_NAME) {
        return 0.88F + 0.12F * share;
    }
    if (word->source == SOURCE_WORD) {
        return text->source == SOURCE_FOUND_BY && word->len == text->len ? 0.9F : 0;
    }
    if (text->source == SOURCE_FOUND_BY) {
        return 0.65F + 0.2F * share;
    }
    return text->source == SOURCE_LINE ? 0.66F : 0.54F;
}

static void note(struct linker *linker, size_t item, float weight)
{
    linker->best[item] = fmaxf(linker->best[item], weight);
    linker->sum[item] += weight;
}

static void follow_word(struct linker *linker, const struct phrase *word, float weight)
{
    const uint32_t *units = index_units(linker->index);
    for (const struct occurrence *at = linker->of_symbol[units[word->first]]; at != nullptr;
         at = at->next) {
        if (at->offset + word->len <= at->phrase->len &&
            memcmp(&units[at->phrase->first + at->offset], &units[word->first],
                   word->len * sizeof *units) == 0) {
            note(linker, at->phrase->owner, weight * weight_in(at->phrase, word));
        }
    }
}

static void follow_references(struct linker *linker, const struct catalogue *catalogue,
                              const char *subject)
{
    const struct search_index *index = linker->index;
    for (size_t i = 0; i < catalogue->subject_references_len; i++) {
        const struct subject_reference *reference = &catalogue->subject_references[i];
        if (!str_equal(reference->subject, subject)) {
            continue;
        }
        for (size_t item = 0; item < index->items_n; item++) {
            if (index->items[item].kind == reference->kind &&
                str_equal(index->items[item].id, reference->id)) {
                note(linker, item, named_weight);
            }
        }
    }
}

static void follow_lead(struct linker *linker, const char *id)
{
    const struct search_index *index = linker->index;
    for (size_t item = 0; id[0] != '\0' && item < index->items_n; item++) {
        if (index->items[item].function == FUNCTION_NONE && str_equal(index->items[item].id, id)) {
            note(linker, item, lead_weight);
        }
    }
}

/* Returns whether any item serves the current subject. A kiosk function that merely shares a word
 * with it does not count: the language switch, for example, teaches no English. */
static bool is_served(const struct linker *linker)
{
    for (size_t item = 0; item < linker->index->items_n; item++) {
        bool is_function = linker->index->items[item].function != FUNCTION_NONE;
        if (linker->best[item] > (is_function ? said_weight : 0)) {
            return true;
        }
    }
    return false;
}

static void keep_links(struct linker *linker, struct index_subject *subject)
{
    struct search_index *index = linker->index;
    size_t room = 0;
    if (!is_served(linker)) {
        memset(linker->best, 0, index->items_n * sizeof *linker->best);
        note(linker, index->lacking, 1);
    }
    for (size_t item = 0; item < index->items_n; item++) {
        room += linker->best[item] > 0;
    }
    struct subject_link *links = arena_array(&index->arena, room, sizeof *links);
    for (size_t item = 0; item < index->items_n; item++) {
        float best = linker->best[item];
        if (best > 0) {
            float further = fminf(linker->sum[item] - best, best);
            links[subject->links_n++] =
                (struct subject_link){(uint32_t)item, best + further_share * further};
        }
        linker->best[item] = linker->sum[item] = 0;
    }
    subject->links = links;
}

void links_make(struct search_index *index, const struct catalogue *catalogue)
{
    SCOPED_ARENA scratch = {};
    struct linker linker = {.index = index,
                            .best = arena_array(&scratch, index->items_n, sizeof(float)),
                            .sum = arena_array(&scratch, index->items_n, sizeof(float))};
    list_occurrences(&linker, &scratch);
    const struct phrase *phrase = index_phrases(index), *end = phrase + index_phrases_n(index);
    while (phrase < end && phrase->source < SOURCE_WORD) {
        phrase++;
    }
    for (size_t i = 0; i < index->subjects_n; i++) {
        float offered = 1;
        for (; phrase < end && phrase->source != SOURCE_PAIR && phrase->owner == i; phrase++) {
            if (phrase->source == SOURCE_OFFERED_AS) {
                follow_word(&linker, phrase, offered);
                offered = fmaxf(offered - offered_step, offered_least);
            } else if (phrase->source == SOURCE_WORD && phrase->len > 1) {
                follow_word(&linker, phrase, said_weight);
            }
        }
        follow_references(&linker, catalogue, index->subjects[i].id);
        follow_lead(&linker, index->subjects[i].leads_to);
        keep_links(&linker, &index->subjects[i]);
    }
}
