/* Links: api_scene */
#include "fuzz.h"

#include <assert.h>
#include <stdlib.h>

#include "base/log.h"
#include "base/str.h"
#include "service/api/cursor.h"
#include "service/api/scene.h"
#include "service/api/values.h"

static struct scene scene;
static const char *ticket;

static void end(void)
{
    scene_end(&scene);
}

static void try_parsers(const char *text)
{
    struct api_cursor cursor;
    instant at = 0, again = 0;
    char written[API_CURSOR_TEXT_SIZE];
    if (api_cursor_parse(text, &cursor)) {
        api_cursor_write(&cursor, written);
        assert(str_equal(written, text));
    }
    if (api_time_parse(text, &at)) {
        api_time_write(at, written);
        assert(!api_time_parse(written, &again) || again == at);
    }
}

/* Makes one API call from the input. Its first line is the URL path, in which @ stands for a
 * request's ticket number. With more lines the call is a POST, and they are its body. */
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len)
{
    if (ticket == nullptr) {
        log_set_level(LOG_LEVEL_ERROR);
        scene_begin(&scene);
        ticket = scene_file(&scene, A_LAMP);
        scene_move(&scene, ticket, "{'move':'take'}");
        (void)atexit(end);
    }
    struct arena_mark mark = arena_mark(&scene.arena);
    const char *text = arena_strndup(&scene.arena, (const char *)data, len);
    size_t line_len = strcspn(text, "\n"), before = strcspn(text, "@\n");
    size_t body_len = line_len < len ? len - line_len - 1 : 0;
    const char *target = arena_strndup(&scene.arena, text, line_len);
    try_parsers(target);
    if (before < line_len) {
        target = arena_printf(&scene.arena, "%.*s%s%s", (int)before, target, ticket,
                              target + before + 1);
    }
    int status =
        scene_call(&scene, body_len > 0 ? "POST" : "GET", target, text + len - body_len, body_len);
    assert(status >= 200 && status < 500);
    assert((status >= 400) == (json_object_get(scene.json, "error") != nullptr));
    assert(world_staff(&scene.world, "parked", nullptr) == 0 && check_failures == 0);
    arena_rewind(&scene.arena, mark);
    return 0;
}
