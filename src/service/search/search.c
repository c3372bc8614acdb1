#include "service/search/search.h"

#include <math.h>
#include <stdlib.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/content/catalogue/on_offer.h"
#include "features/emergency/content.h"
#include "service/search/elsewhere.h"
#include "service/search/rank.h"
#include "service/search/stand_in.h"
#include "service/search/transcript.h"

struct search {
    struct search_index *index; /* NULL until it is first needed */
    /* What the index was built from. */
    const struct catalogue *catalogue;
    int64_t revision, edition;
    const char *station;
    /* the search among the neighbours' offers; NULL until it is first needed */
    struct search *elsewhere;
};

void search_create(struct search **out)
{
    *out = xalloc(sizeof **out);
    **out = (struct search){};
}

static void forget_indexes(struct search *search)
{
    if (search->elsewhere != nullptr) {
        search_index_destroy(search->elsewhere->index);
        free(search->elsewhere);
    }
    search_index_destroy(search->index);
}

void search_destroy(struct search *search)
{
    if (search != nullptr) {
        forget_indexes(search);
    }
    free(search);
}

bool search_prepare(struct search *search, const struct catalogue *catalogue, const char *station)
{
    if (search->index != nullptr && search->catalogue == catalogue &&
        search->revision == catalogue->revision && search->edition == catalogue->edition &&
        str_equal(search->station, station)) {
        return false;
    }
    forget_indexes(search);
    struct search_index *index = search_index_build(catalogue, station);
    links_make(index, catalogue);
    *search = (struct search){.index = index,
                              .catalogue = catalogue,
                              .revision = catalogue->revision,
                              .edition = catalogue->edition,
                              .station = arena_strdup(&index->arena, station)};
    return true;
}

bool search_prepare_elsewhere(struct search *search, const struct catalogue *catalogue,
                              const char *station, struct elsewhere offers)
{
    (void)search_prepare(search, catalogue, station);
    if (search->elsewhere != nullptr || offers.n == 0) {
        return false;
    }
    search_create(&search->elsewhere);
    return search_prepare(search->elsewhere,
                          stand_in_make(catalogue, offers, &search->index->arena), station);
}

/* Returns whether the hits suggest an emergency. A visitor who may need help at once is never told
 * that the station has no such offer. */
static bool may_be_emergency(const struct search_question *question, const struct search_hit *hits,
                             size_t n)
{
    static const float score_least = 0.4F;
    const struct emergency *emergency =
        catalogue_find_emergency(question->catalogue, question->station);
    for (size_t i = 0; emergency != nullptr && i < n && hits[i].score >= score_least; i++) {
        if (hits[i].kind == CONTENT_PAGE && str_equal(hits[i].id, emergency->page)) {
            return true;
        }
    }
    return false;
}

/* Adjusts the scores for the date, because the index also holds items that are not on offer now.
 * Such items score 0. If no current item fits nearly as well, their best score goes to the entry
 * `lacking`, which says that the station has no such offer. A current notice whose title contains
 * the whole typed text counts as a result, and clears the score of `lacking`. */
static const float *weigh_days(const struct search_index *index,
                               const struct search_question *question, const struct span *whole,
                               const float *scores, struct arena *arena)
{
    static const float titled_share = 0.9F, served_share = 0.62F;
    float *weighed = arena_array(arena, index->items_n, sizeof *weighed), best = 0, over = 0;
    for (size_t i = 0; i < index->items_n; i++) {
        const struct search_hit *item = &index->items[i];
        if (scores[i] > 0 &&
            !on_offer_is_current(question->catalogue, item->kind, item->id, question->now)) {
            over = fmaxf(over, scores[i]);
        } else {
            weighed[i] = scores[i];
            best = fmaxf(best, scores[i]);
        }
    }
    if (best < served_share * over) {
        weighed[index->lacking] = over;
    }
    for (const struct match *match = whole->matches; match != nullptr; match = match->next) {
        size_t item = match->phrase->owner;
        if (match->phrase->source == SOURCE_LINE && index->items[item].kind == CONTENT_NOTICE &&
            weighed[item] > 0 && match->fit >= whole->fit - 1) {
            weighed[item] = fmaxf(scores[item], titled_share * fmaxf(best, 1));
            weighed[index->lacking] = 0;
        }
    }
    return weighed;
}

static struct search_hit *find_hits(struct search *search, const struct search_question *question,
                                    bool is_heard, struct arena *arena, size_t *n)
{
    SCOPED_SECRET_ARENA scratch = {};
    (void)search_prepare(search, question->catalogue, question->station);
    struct typed *typed =
        typed_scan(&scratch, search->index, question->lang, question->typed, is_heard);
    const struct matches *matches = matches_find(&scratch, search->index, typed);
    struct ranking ranking = rank_items(&scratch, search->index, typed, matches);
    if (question->now != 0) {
        ranking.scores = weigh_days(search->index, question, &matches->spans[0][typed->len],
                                    ranking.scores, &scratch);
    }
    struct search_hit *hits = rank_list_hits(arena, search->index, ranking, n);
    if (may_be_emergency(question, hits, *n)) {
        for (size_t i = 0; i < *n; i++) {
            hits[i].is_only_related = false;
        }
    }
    return hits;
}

struct search_hit *search_ask(struct search *search, const struct search_question *question,
                              struct arena *arena, size_t *n)
{
    return find_hits(search, question, false, arena, n);
}

struct search_hit *search_ask_heard(struct search *search, const struct search_question *question,
                                    struct arena *arena, size_t *n)
{
    constexpr int PARTS_MAX = 4;
    struct search_question part = *question;
    struct search_hit *best = nullptr;
    SCOPED_SECRET_ARENA scratch = {};
    part.typed = transcript_drop_courtesies(&scratch, question->typed);
    for (int i = 0; i < PARTS_MAX && part.typed != nullptr; i++) {
        size_t found = 0;
        struct search_hit *hits = find_hits(search, &part, true, arena, &found);
        if (i == 0 || *n == 0 || (found > 0 && hits[0].score > best[0].score)) {
            best = hits;
            *n = found;
        }
        part.typed = typed_find_next_part(part.typed);
    }
    return best;
}

struct search_hit *search_ask_elsewhere(struct search *search,
                                        const struct search_question *question,
                                        struct elsewhere offers, bool is_heard, struct arena *arena,
                                        size_t *n)
{
    *n = 0;
    (void)search_prepare_elsewhere(search, question->catalogue, question->station, offers);
    if (search->elsewhere == nullptr) {
        return nullptr;
    }
    struct search_question there = *question;
    there.catalogue = search->elsewhere->catalogue;
    there.now = 0;
    struct search_hit *hits =
        (is_heard ? search_ask_heard : search_ask)(search->elsewhere, &there, arena, n);
    for (size_t i = 0; i < *n; i++) {
        if (hits[i].function == FUNCTION_NONE) {
            hits[i].kind = CONTENT_STATION;
        }
    }
    return hits;
}

const char *search_hit_kind(const struct search_hit *hit)
{
    return hit->function != FUNCTION_NONE ? "function" : content_kind_word(hit->kind);
}
