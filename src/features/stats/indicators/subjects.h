/* Looks up subjects, the content objects that counted records are about: kinds of requests,
 * activities, rooms, occasions, items and walls. For a past month, a subject has the category,
 * occasion and grid that it had at the month's end, even if it was removed later. The current month
 * uses today's content, so that an editor can still correct a mistake. Today's content is also used
 * if the old category, occasion or grid no longer exists. */
#ifndef FEATURES_STATS_INDICATORS_SUBJECTS_H
#define FEATURES_STATS_INDICATORS_SUBJECTS_H

#include "core/store/store.h"
#include "features/stats/indicators/content.h"

/* A content object that counted records are about, such as an activity. Its strings are never NULL,
 * and belong to the arena or the catalogue. */
struct subject {
    enum content_kind kind;
    const char *id, *station, *category, *occasion, *grid;
    struct text name; /* set only if the subject was removed from the content */
    bool is_confidential;
    int64_t removed_by; /* the op that removed it from the content, or 0 */
};

/* Creates a lookup of one station's subjects. The database is not read until the first subject is
 * requested. */
struct subjects *subjects_begin(struct store *store, const struct catalogue *catalogue,
                                const char *station, day_number today, struct arena *arena);
/* Returns the subject as it was in the month of `day`, or NULL if none of these kinds ever had the
 * id. Items and walls are found only after they were removed. */
const struct subject *subject_find(struct subjects *subjects, uint64_t kinds, const char *id,
                                   day_number day);
/* Returns the ids of the subjects that the figure's filter `of` selects in the month of `day`. With
 * `is_public`, confidential subjects that have since been removed are left out. */
struct id_list subjects_of_figure(struct subjects *subjects, const struct figure *figure,
                                  day_number day, bool is_public);

#endif
