/* Translates one station's edits into the same edits for another station (edits_for_station in
 * edit.h). */
#include "core/content/diff/other_station.h"

#include "core/content/diff/edit.h"

static void add_twin(json_t *edits, struct edit edit, const char *station)
{
    char id[CONTENT_NAME_MAX + 1];
    edit_make_id(edit.thing.kind, edit.thing.id, station, id);
    json_auto_t *whole = edit_is_whole(&edit) ? json_deep_copy(edit.now) : nullptr;
    edit.thing.id = id;
    if (whole != nullptr) {
        json_object_set_new(whole, "id", json_string(id));
        json_object_set_new(whole, "station", json_string(station));
        json_object_del(whole, "order");
        edit.now = whole;
    }
    edit_append(edits, &edit);
}

static bool is_of_station(const json_t *from, const struct edit *edit)
{
    const char *whose = edit_station(from, edit);
    return whose != nullptr && whose[0] != '\0';
}

static bool has_twin(enum content_kind kind)
{
    return kind == CONTENT_MENU || (edit_comes_and_goes(kind) && kind != CONTENT_CHANGE);
}

bool edits_can_spread(const json_t *edits, const json_t *from)
{
    bool can = false;
    for (size_t i = 0; i < json_array_size(edits); i++) {
        struct edit edit = edit_at(edits, i);
        const json_t *object = edit_is_whole(&edit) && edit.now != nullptr
                                   ? edit.now
                                   : copy_object(from, edit.thing.kind, edit.thing.id);
        if (!is_of_station(from, &edit)) {
            continue;
        }
        /* A notice that names sessions, an event, a poster or pictures cannot be copied, because
         * these belong to one station. */
        if (!has_twin(thing_kind(&edit.thing)) || json_object_get(object, "sessions") != nullptr ||
            json_object_get(object, "series") != nullptr ||
            json_object_get(object, "photo") != nullptr ||
            json_object_get(object, "pictures") != nullptr) {
            return false;
        }
        can = true;
    }
    return can;
}

json_t *edits_for_station(const json_t *edits, const json_t *from, const json_t *to,
                          const char *station)
{
    json_t *theirs = json_array();
    for (size_t i = 0; i < json_array_size(edits); i++) {
        struct edit edit = edit_at(edits, i);
        enum content_kind kind = thing_kind(&edit.thing);
        if (!is_of_station(from, &edit) || !has_twin(kind)) {
            continue;
        }
        if (kind == CONTENT_MENU) {
            const json_t *ours = copy_object(from, edit.thing.kind, edit.thing.id);
            edit.thing.id = json_word(copy_menu(to, json_word(ours, "audience")), "id");
            edit_append(theirs, &edit);
        } else {
            add_twin(theirs, edit, station);
        }
    }
    return theirs;
}
