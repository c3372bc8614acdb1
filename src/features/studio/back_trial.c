/* Simulates undoing a publication in a second, temporary studio (content editor), so that the
 * review page can describe the effects. */
#include "base/str.h"
#include "core/content/diff/tile_order.h"
#include "features/publishing/completion.h"
#include "features/publishing/turn.h"
#include "features/studio/state.h"

/* Returns the content as it would be after this publication ends, including any follow-up changes
 * that the ending needs. The caller owns the result. */
static json_t *foresee_end(struct back_trial *back, struct publication_row *row,
                           struct publication_rows others)
{
    const struct studio *trial = back->studio;
    struct store *store = back->world.store;
    int64_t begun = row->revision;
    json_t *after = turn_foresee(trial->features, row, others, trial->base, studio_today(trial));
    row->revision = begun;
    json_auto_t *undoing = completion_find_undoing(store, row, trial->base, after);
    back->needs_completion = undoing != nullptr;
    json_t *settled =
        undoing != nullptr && back->world.resettle != nullptr
            ? back->world.resettle(store, trial->station, after, undoing, true, studio_today(trial))
            : nullptr;
    if (settled == nullptr) {
        return after;
    }
    json_decref(after);
    return settled;
}

/* Loads the edits that would end the publication as the trial editor's draft, and notes the other
 * stations at which it would end too. */
static void load_end(struct back_trial *back, const struct publication *ending)
{
    struct studio *trial = back->studio;
    struct store *store = back->world.store;
    struct publication_rows rows = publication_rows_of(store, ending->id);
    struct publication_rows others = publication_rows_current(store, trial->station);
    for (size_t i = 0; i < rows.n; i++) {
        struct publication_row *row = &rows.all[i];
        if (row->state == PUBLICATION_IN_FORCE && str_equal(row->station, trial->station)) {
            json_auto_t *after = foresee_end(back, row, others);
            json_t *edits = edits_between(trial->features, trial->base, after);
            tile_order_restate(edits, trial->base, after, false);
            studio_step_to(trial, edits);
        } else if (row->state == PUBLICATION_PLANNED && str_equal(row->station, trial->station) &&
                   edits_are_daily(trial->features, row->edits)) {
            /* Cancelling a planned publication leaves today's content unchanged, but visitors may
             * already have booked by the planned timetable. */
            trial->unplanned = json_incref(row->edits);
            studio_step_to(trial, json_array());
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
    back->needs_completion = false;
    struct studio *trial = back->studio;
    /* Mark the publication as taken back, so that the trial does not also expect its planned
     * end. */
    for (size_t i = 0; i < trial->pending.n; i++) {
        if (str_equal(trial->pending.all[i].id, publication->id)) {
            trial->pending.all[i].state = PUBLICATION_BACK;
        }
    }
    trial->taken_back = publication->id;
    studio_begin_anew(trial);
    load_end(back, publication);
    studio_follow(trial, &back->world);
    return trial;
}
