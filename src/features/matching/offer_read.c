/* Offers as they are read: content's and the table's as one list, and in words. */
#include "features/matching/offer.h"

#include <string.h>

#include "base/str.h"
#include "core/i18n/msg/neighbours.h"
#include "core/i18n/text.h"
#include "core/store/internal.h"
#include "features/matching/content.h"

static const char *const sorts[OFFER_SORT_COUNT] = {"resource", "skill", "job"};

const char *offer_sort_word(enum offer_sort sort)
{
    return sorts[sort];
}

bool offer_sort_parse(const char *word, enum offer_sort *out)
{
    for (int i = 0; i < OFFER_SORT_COUNT; i++) {
        if (str_equal(word, sorts[i])) {
            *out = (enum offer_sort)i;
            return true;
        }
    }
    return false;
}

#define OFFER_COLUMNS                                                                              \
    "SELECT id, station, kinds, grids, times, partner, what, what_en, employer, place, pay,"       \
    " sort, contact, checked_at, until, is_ended, ticket FROM offer"

static struct offer offer_of_row(struct query *query, struct arena *arena)
{
    struct offer offer = {.contact = query_int(query, 12),
                          .checked_at = query_int(query, 13),
                          .until = query_int(query, 14),
                          .is_ended = query_int(query, 15) != 0,
                          .is_given = query_int(query, 15) == OFFER_GIVEN,
                          .ticket = arena_strdup(arena, query_text(query, 16))};
    const char **texts[] = {&offer.id,       &offer.station, &offer.kinds,   &offer.grids,
                            &offer.times,    &offer.partner, &offer.what.zh, &offer.what.en,
                            &offer.employer, &offer.place,   &offer.pay};
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) {
        *texts[i] = arena_strdup(arena, query_text(query, (int)i));
    }
    (void)offer_sort_parse(query_text(query, 11), &offer.sort);
    return offer;
}

static struct offer offer_of_content(const struct partner *partner, const struct partner_offer *one)
{
    return (struct offer){.id = one->id,
                          .station = partner->station,
                          .sort = one->is_skill ? OFFER_SKILL : OFFER_RESOURCE,
                          .kinds = one->kind,
                          .grids = one->grids,
                          .times = one->times,
                          .partner = partner->id,
                          .what = one->name,
                          .employer = "",
                          .place = "",
                          .pay = "",
                          .ticket = ""};
}

const struct offer *offer_list_at(struct store *store, const struct catalogue *catalogue,
                                  const char *station, instant since, struct arena *arena,
                                  size_t *len)
{
    size_t most =
        (size_t)db_int(store->db, 0, "SELECT count(*) FROM offer WHERE station = ?1 AND until > ?2",
                       "si", station, since);
    for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_PARTNER); i++) {
        most += catalogue_partners(catalogue)[i].offers_len;
    }
    struct offer *all = arena_array(arena, most, sizeof *all);
    size_t n = 0;
    for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_PARTNER); i++) {
        const struct partner *partner = &catalogue_partners(catalogue)[i];
        for (size_t k = 0; str_equal(partner->station, station) && k < partner->offers_len; k++) {
            all[n++] = offer_of_content(partner, &partner->offers[k]);
        }
    }
    struct query *query = db_query(store->db,
                                   OFFER_COLUMNS " WHERE station = ?1 AND until > ?2"
                                                 " AND is_ended = 0 ORDER BY checked_at DESC, id",
                                   "si", station, since);
    while (n < most && query_next(query)) {
        all[n++] = offer_of_row(query, arena);
    }
    query_end(query);
    *len = n;
    return all;
}

const struct offer *offer_by_id(struct store *store, const struct catalogue *catalogue,
                                const char *id, struct arena *arena)
{
    struct offer *offer = arena_alloc(arena, sizeof *offer);
    const struct partner *partner =
        catalogue_find_partner(catalogue, arena_strndup(arena, id, strcspn(id, ".")));
    for (size_t i = 0; partner != NULL && i < partner->offers_len; i++) {
        if (str_equal(partner->offers[i].id, id)) {
            *offer = offer_of_content(partner, &partner->offers[i]);
            return offer;
        }
    }
    struct query *query = db_query(store->db, OFFER_COLUMNS " WHERE id = ?1", "s", id);
    if (!query_next(query)) {
        return NULL;
    }
    *offer = offer_of_row(query, arena);
    query_end(query);
    return offer;
}

bool offer_stands(const struct offer *offer, instant now)
{
    return !offer->is_ended && (offer->until == 0 || offer->until > now);
}

int32_t offer_days(const struct matching *matching, enum offer_sort sort)
{
    return matching == NULL ? 0 : sort == OFFER_JOB ? matching->jobs.days : matching->days;
}

bool offer_may_enter(struct store *store, const char *ticket, enum request_state state)
{
    bool is_open = request_is_open(state);
    return (is_open || request_is_completed(state)) &&
           db_int(store->db, 0,
                  "SELECT 1 FROM offer WHERE ticket = ?1 AND (is_ended <> 1 OR ?2 = 0) LIMIT 1",
                  "si", ticket, (int64_t)is_open) == 0;
}

/* ---- in words ---- */

const struct grid *offer_find_grid(const struct catalogue *catalogue, const char *station,
                                   const char *id)
{
    for (size_t i = 0; i < catalogue->grids_len; i++) {
        const struct grid *grid = &catalogue->grids[i];
        if (str_equal(grid->id, id) && catalogue_is_for(station, grid->station)) {
            return grid;
        }
    }
    return NULL;
}

const char *offer_from_words(const struct catalogue *catalogue, const struct offer *offer,
                             enum lang lang, struct arena *arena)
{
    const struct partner *partner = catalogue_recall_partner(catalogue, offer->partner);
    return partner != NULL             ? arena_strdup(arena, text_in(partner->name, lang))
           : offer->sort == OFFER_JOB  ? offer->employer
           : offer->partner[0] != '\0' ? text_get(lang, MSG_MATCHING_PARTNERS)
                                       : text_get(lang, MSG_MATCHING_NEIGHBOUR);
}

/* What content has lost is left out. */
static const char *set_words(const struct catalogue *catalogue, const char *set,
                             const char *(*name)(const struct catalogue *, const char *, enum lang),
                             enum lang lang, struct arena *arena)
{
    const char **parts = arena_array(arena, strlen(set) + 1, sizeof *parts);
    size_t n = 0;
    for (const char *id; (id = id_set_next(arena, &set)) != NULL;) {
        parts[n] = name(catalogue, id, lang);
        n += parts[n] != NULL;
    }
    return text_join(arena, lang, parts, n);
}

static const char *kind_name(const struct catalogue *catalogue, const char *id, enum lang lang)
{
    const struct help *help = catalogue_recall_help(catalogue, id);
    return help != NULL ? text_in(help->name, lang) : NULL;
}

static const char *grid_name(const struct catalogue *catalogue, const char *id, enum lang lang)
{
    const struct grid *grid = offer_find_grid(catalogue, "", id);
    return grid != NULL ? text_in(grid->name, lang) : NULL;
}

static const char *time_name(const struct catalogue *catalogue, const char *id, enum lang lang)
{
    (void)catalogue;
    return text_word(lang, "offer_time", id);
}

const char *offer_kinds_words(const struct catalogue *catalogue, const char *kinds, enum lang lang,
                              struct arena *arena)
{
    return set_words(catalogue, kinds, kind_name, lang, arena);
}

const char *offer_grids_words(const struct catalogue *catalogue, const char *grids, enum lang lang,
                              struct arena *arena)
{
    return grids[0] == '\0' ? text_get(lang, MSG_MATCHING_ANY_GRID)
                            : set_words(catalogue, grids, grid_name, lang, arena);
}

const char *offer_times_words(const char *times, enum lang lang, struct arena *arena)
{
    return times[0] == '\0' ? text_get(lang, MSG_MATCHING_ANY_TIME)
                            : set_words(NULL, times, time_name, lang, arena);
}

const char *offer_when_words(const struct offer *offer, enum lang lang, struct arena *arena)
{
    return offer->sort == OFFER_JOB && offer->times[0] == '\0'
               ? text_get(lang, MSG_JOBS_BY_AGREEMENT)
               : offer_times_words(offer->times, lang, arena);
}
