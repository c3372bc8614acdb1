/* Finds the other stations to which a publication has copied a piece of content. */
#include "base/str.h"
#include "core/content/diff/edit.h"
#include "features/publishing/publication_row.h"

/* Returns whether one of `edits` changes something that the edits in `published` created or set. */
static bool is_correction(const json_t *published, const json_t *edits)
{
    for (size_t i = 0; i < json_array_size(edits); i++) {
        struct edit edit = edit_at(edits, i);
        struct thing thing = edit.thing;
        const struct thing holders[] = {
            thing, {thing.kind, thing.id, thing.item, ""}, {thing.kind, thing.id, "", ""}};
        bool can_spread =
            edit_is_face(&edit) && !edit_is_order(&edit) && edits_tell_of(edits, &edit) &&
            (thing_kind(&thing) == CONTENT_MENU || edit_comes_and_goes(thing_kind(&thing)));
        for (size_t k = 0; can_spread && k < sizeof holders / sizeof holders[0]; k++) {
            if (edits_find(published, &holders[k]) < json_array_size(published)) {
                return true;
            }
        }
    }
    return false;
}

json_t *publication_find_copies(struct store *store, const char *station, const json_t *edits)
{
    json_t *copies = json_object();
    if (json_array_size(edits) == 0) {
        return copies;
    }
    struct query *query = db_query(
        store->db,
        "SELECT edits, others, origin FROM publication WHERE station = ?1 AND state = 'in_force'"
        " AND edits <> '[]' AND (others <> '[]' OR origin <> station) ORDER BY at, op",
        "s", station);
    while (query_next(query)) {
        json_auto_t *published = json_loads(query_text(query, 0), 0, nullptr);
        json_auto_t *others = is_correction(published, edits)
                                  ? json_loads(query_text(query, 1), 0, nullptr)
                                  : nullptr;
        const char *origin = query_text(query, 2);
        if (others != nullptr && !str_equal(origin, station)) {
            json_object_set_new(copies, origin, json_string(origin));
        }
        for (size_t i = 0; i < json_array_size(others); i++) {
            const char *other = "", *state = "";
            if (json_unpack(json_array_get(others, i), "[ss]", &other, &state) == 0 &&
                str_equal(state, "in_force")) {
                json_object_set_new(copies, other, json_string(origin));
            }
        }
    }
    return copies;
}
