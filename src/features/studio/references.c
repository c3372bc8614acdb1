/* Reads the database records and bookings that a content draft could affect, at every station where
 * it will be published. */
#include "base/str.h"
#include "core/content/catalogue/timetable.h"
#include "core/content/diff/copy_catalogue.h"
#include "core/store/internal.h"
#include "features/publishing/edit_op.h"
#include "features/publishing/outcome.h"
#include "features/studio/impact.h"
#include "features/studio/state.h"

/* Appends the edits that publishing the draft would make at another station. */
static void add_edits_at(const struct studio *studio, struct store *store, const char *station,
                         json_t *edits)
{
    json_auto_t *before = publication_read_content(store, station);
    struct edit_outcome outcome = impact_try_at(studio, station, before);
    json_auto_t *done = edits_between(studio->features, before, outcome.copy);
    json_array_extend(edits, done);
    outcome_fini(&outcome);
}

/* Returns the edits that the draft makes at all stations where it will be published. The caller
 * owns the list. */
static json_t *list_edits_everywhere(const struct studio *studio, struct store *store)
{
    json_t *edits = json_copy(studio->edits), *name = nullptr;
    const char *id = nullptr;
    json_object_foreach(studio->stations, id, name)
    {
        if (impact_goes_to(studio, id)) {
            add_edits_at(studio, store, id, edits);
        }
    }
    return edits;
}

/* Returns a catalogue of all stations' content with the draft applied, or NULL if it cannot be
 * loaded. */
static const struct catalogue *load_everywhere(struct studio *studio, struct store *store)
{
    struct catalogue *catalogue = arena_alloc(&studio->read, sizeof *catalogue);
    json_t *base = publication_read_all_content(store, studio->base), *copy = json_copy(base);
    json_auto_t *edits = list_edits_everywhere(studio, store);
    for (size_t i = 0; i < json_array_size(edits); i++) {
        struct edit edit = edit_at(edits, i);
        (void)edit_apply(copy, &edit);
    }
    bool is_loaded = copy_load_catalogue(studio->features, copy, studio->revision, &studio->read,
                                         catalogue) == OK;
    if (is_loaded) {
        json_t *before = store_timelines(store, ""),
               *after = studio_forecast(studio, edits, base, before);
        timetable_load(catalogue, after, &studio->read);
        json_decref(after);
        json_decref(before);
    }
    json_decref(copy);
    json_decref(base);
    return is_loaded ? catalogue : nullptr;
}

/* Returns whether the draft edits the holiday calendar of a year that existing bookings may reach.
 * 31 days are added because a year's first holiday may begin in the December before. */
static bool edits_booked_year(const struct studio *studio)
{
    instant last = studio->now;
    int64_t year = 0;
    for (size_t i = 0; i < studio->promises.n; i++) {
        last = studio->promises.all[i].ends_at > last ? studio->promises.all[i].ends_at : last;
    }
    for (size_t i = 0; i < json_array_size(studio->edits); i++) {
        struct thing thing = edit_at(studio->edits, i).thing;
        if (thing_kind(&thing) == CONTENT_CALENDAR &&
            !str_to_int(thing.id, date_of_day(day_of_instant(last) + 31).year + 1, INT32_MAX,
                        &year)) {
            return true;
        }
    }
    return false;
}

void studio_read_references(struct studio *studio, struct store *store)
{
    uint64_t kinds = 0;
    /* Collect the edits of the station's own objects. Shared objects have no copies at other
     * stations. */
    json_t *own = json_array();
    for (size_t i = 0; i < json_array_size(studio->edits); i++) {
        struct edit edit = edit_at(studio->edits, i);
        if (!edit_is_shared(studio->base, &edit)) {
            json_array_append(own, json_array_get(studio->edits, i));
        }
        kinds |= UINT64_C(1) << thing_kind(&edit.thing);
        kinds |= str_equal(edit.thing.key, "declines") ? KIND(REQUEST) : 0;
    }
    for (size_t i = 0; i < json_array_size(studio->unplanned); i++) {
        struct thing thing = edit_at(studio->unplanned, i).thing;
        kinds |= UINT64_C(1) << thing_kind(&thing);
    }
    if (studio->former == nullptr && json_array_size(studio->edits) > 0) {
        studio->former = publication_list_former_details(store, studio->station);
    }
    json_decref(studio->copies);
    studio->copies = publication_find_copies(store, studio->station, own);
    json_decref(own);
    /* The studio never removes a station, so references to stations need not be read. */
    kinds &= ~KIND(STATION);
    studio->lacks_references = (kinds & KIND(CALENDAR)) != 0 && !is_hub(store);
    studio->references = references_read(store, kinds, studio->now, &studio->read);
    bool may_affect =
        (kinds & (KIND(SERIES) | KIND(ROOM) | KIND(NOTICE) | KIND(CHANGE) | KIND(CALENDAR))) != 0;
    studio->promises = may_affect && is_hub(store) ? promise_read(store, studio->now, &studio->read)
                                                   : (struct promises){.n = 0};
    bool reaches_others = edits_booked_year(studio) || json_array_size(studio->to) > 0 ||
                          (studio->unplanned != nullptr && (kinds & KIND(CALENDAR)) != 0);
    studio->everywhere =
        studio->promises.n > 0 && reaches_others ? load_everywhere(studio, store) : nullptr;
    if ((studio->references != nullptr || studio->promises.n > 0) &&
        studio->in_force.features == nullptr) {
        arena_reset(&studio->of_base);
        if (copy_load_catalogue(studio->features, studio->base, studio->revision, &studio->of_base,
                                &studio->in_force) != OK) {
            studio->references = nullptr;
            studio->promises.n = 0;
        } else {
            timetable_load(&studio->in_force, studio->timelines, &studio->of_base);
        }
    }
}
