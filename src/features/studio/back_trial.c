/* Tries the take-back of a publication in a second studio, so that the review can describe it. */
#include "base/str.h"
#include "features/publishing/turn.h"
#include "features/studio/state.h"

/* Makes the end of the publication the draft, for each station at which it would end. */
static void load_end(struct studio *trial, struct store *store, const struct publication *ending)
{
    struct publication_rows rows = publication_rows_of(store, ending->id);
    struct publication_rows others = publication_rows_current(store, trial->station);
    for (size_t i = 0; i < rows.n; i++) {
        struct publication_row *row = &rows.all[i];
        if (row->state == PUBLICATION_IN_FORCE && str_equal(row->station, trial->station)) {
            json_t *after =
                turn_foresee(trial->features, row, others, trial->base, studio_today(trial));
            studio_step_to(trial, edits_between(trial->features, trial->base, after));
            json_decref(after);
        } else if (row->state == PUBLICATION_IN_FORCE && trial->member.station[0] == '\0' &&
                   str_equal(ending->origin, trial->station)) {
            json_array_append_new(trial->to, json_string(row->station));
        }
    }
    publication_rows_fini(&others);
    publication_rows_fini(&rows);
}

const struct studio *studio_try_back(const struct studio *studio,
                                     const struct publication *publication)
{
    struct back_trial *back = studio->back;
    if (back->publication == publication) {
        return back->studio;
    }
    studio_close(back->studio);
    studio_open(&back->world, &studio->member, studio->station, &back->studio);
    back->publication = publication;
    struct studio *trial = back->studio;
    /* Its own planned end will not come. */
    for (size_t i = 0; i < trial->pending.n; i++) {
        if (str_equal(trial->pending.all[i].id, publication->id)) {
            trial->pending.all[i].state = PUBLICATION_BACK;
        }
    }
    trial->taken_back = publication->id;
    studio_begin_anew(trial);
    load_end(trial, back->world.store, publication);
    studio_follow(trial, &back->world);
    return trial;
}
