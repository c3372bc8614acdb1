/* The subjects of counted rows: kinds of requests, activities, rooms, occasions, items and walls. A
 * month that is over keeps the category, the occasion and the grid that a subject had at its end,
 * also after the subject was removed. The current month follows today's content, so that an editor
 * can still correct a mistake. So does a category, occasion or grid that no longer exists. */
#ifndef FEATURES_STATS_INDICATORS_SUBJECTS_H
#define FEATURES_STATS_INDICATORS_SUBJECTS_H

#include "core/store/store.h"
#include "features/stats/indicators/content.h"

/* Texts are never NULL, and live in the arena or in the catalogue. */
struct subject {
    enum content_kind kind;
    const char *id, *station, *category, *occasion, *grid;
    struct text name; /* only of a removed subject */
    bool is_confidential;
    int64_t removed_by; /* the op that removed it from the content, or 0 */
};

/* Reads nothing until a subject is asked for. */
struct subjects *subjects_begin(struct store *store, const struct catalogue *catalogue,
                                const char *station, day_number today, struct arena *arena);
/* Returns the subject as it was in the month of `day`, or NULL if none of these kinds ever had the
 * id. Items and walls are found only after they were removed. */
const struct subject *subject_find(struct subjects *subjects, uint64_t kinds, const char *id,
                                   day_number day);
/* Returns the ids of the subjects that the figure's `of` selects in the month of `day`. Figures for
 * visitors leave out those that were confidential and have been removed. */
struct id_list subjects_of_figure(struct subjects *subjects, const struct figure *figure,
                                  day_number day, bool is_public);

#endif
