/* Kiosks of every release tell a fire from other alarms by the id of the sensor's event. Editors
 * never see an id, so the event has a check box that decides how its id begins. */
#include "base/str.h"
#include "core/content/diff/copy.h"
#include "features/sensors/content.h"
#include "hub/web/editor/sheet.h"

bool sheet_has_fire(const struct shape *shape)
{
    return str_equal(shape->word, "sensor_event");
}

void sheet_fill_fire(const struct sheet *sheet, json_t *values, const char *path,
                     const struct shape *shape, const json_t *object)
{
    if (sheet_has_fire(shape) && sensor_event_id_is_fire(json_word(object, "id"))) {
        values_set(values, values_path(sheet->arena, path, SHEET_FIRE), "1");
    }
}

void sheet_read_fire(const struct sheet *sheet, struct level entry, json_t *object)
{
    const char *id = json_word(object, "id");
    bool is_ticked =
        sheet_has_fire(entry.shape) && sheet_value(sheet, entry, SHEET_FIRE)[0] != '\0';
    if (sheet_has_fire(entry.shape) && is_ticked != sensor_event_id_is_fire(id)) {
        json_object_set_new(object, "id",
                            json_sprintf("%s-%.26s", is_ticked ? SHEET_FIRE : "no", id));
    }
}
