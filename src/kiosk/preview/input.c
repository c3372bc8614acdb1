/* Reads the input of yizhan-preview, which is one JSON object:
 *
 *   station kind id   the station, and the object to show
 *   at                the moment to show, as Unix time
 *   may_wait          if true, show the later moment at which visitors are first offered the object
 *   width height      the screen, in pixels
 *   content           the station's content, as a list of [kind, id, object]
 *   feed              optional: further rows of the station's feed, such as the free places
 *   mute deaf recognises no_printer   optional: what the kiosk reports of its devices
 *
 * Each line after it is a picture in hexadecimal. Inside the JSON, it would be slow to read. */
#include "kiosk/preview/input.h"

#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/fleet/vitals.h"

#define YEAR_2020 INT64_C(1577836800)
#define YEAR_2100 INT64_C(4102444800)

static const char *check_rows(json_t *content, struct arena *arena)
{
    if (json_array_size(content) == 0) {
        return "\"content\" must be a list of rows";
    }
    for (size_t i = 0; i < json_array_size(content); i++) {
        const char *kind = nullptr, *id = nullptr;
        json_t *object = nullptr;
        if (json_unpack(json_array_get(content, i), "[sso!]", &kind, &id, &object) != 0 ||
            !json_is_object(object)) {
            return arena_printf(arena, "row %zu of \"content\" is not [kind, id, object]", i + 1);
        }
    }
    return nullptr;
}

const char *scene_input_read(const json_t *json, struct arena *arena, struct scene_input *out)
{
    json_error_t error;
    json_t *content = nullptr;
    json_int_t at = 0, width = 0, height = 0;
    const char *kind = nullptr;
    int may_wait = 0;
    if (json_unpack_ex((json_t *)json, &error, 0, "{s:s, s:s, s:s, s:I, s?b, s:I, s:I, s:o}",
                       "station", &out->station, "kind", &kind, "id", &out->id, "at", &at,
                       "may_wait", &may_wait, "width", &width, "height", &height, "content",
                       &content) != 0) {
        return arena_printf(arena,
                            "the input needs the texts station, kind and id, the numbers at, width "
                            "and height, and the list content: %s",
                            error.text);
    }
    if (at < YEAR_2020 || at >= YEAR_2100) {
        return "\"at\" must be the Unix time of a moment in the years 2020 to 2099";
    }
    if (width < SCREEN_PX_MIN || width > SCREEN_PX_MAX || height < SCREEN_PX_MIN ||
        height > SCREEN_PX_MAX) {
        return arena_printf(arena, "\"width\" and \"height\" must be between %d and %d",
                            SCREEN_PX_MIN, SCREEN_PX_MAX);
    }
    if (content_kind_parse(kind) < 0) {
        return arena_printf(arena, "\"%.40s\" is not a kind of content", kind);
    }
    out->kind = (enum content_kind)content_kind_parse(kind);
    out->at = at;
    out->may_wait = may_wait != 0;
    out->width_px = (int)width;
    out->height_px = (int)height;
    out->is_mute = json_is_true(json_object_get(json, "mute"));
    out->is_deaf = json_is_true(json_object_get(json, "deaf"));
    out->recognises = json_is_true(json_object_get(json, "recognises"));
    out->lacks_printer = json_is_true(json_object_get(json, "no_printer"));
    out->content = content;
    out->feed = json_object_get(json, "feed");
    return check_rows(content, arena);
}
