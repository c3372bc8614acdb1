#include "system/ways_in/kiosk.h"

#include "base/scope.h"
#include "kiosk/app/screen.h"
#include "kiosk/screens/dump.h"
#include "support/check.h"

constexpr int PAGES_MAX = 4;

struct world world;
struct arena arena;

const char *read_screen(void)
{
    SCOPED_BUF text = {};
    dump_page(nullptr, app_frame(&world.app), &text);
    return arena_strdup(&arena, text.data);
}

bool try_to_go(const char *way)
{
    for (size_t len = 0; *way != '\0'; way += len + (way[len] == ' ')) {
        len = strcspn(way, " ");
        const char *id = TEXT("#%.*s", (int)len, way);
        world_wait(&world, 1000);
        if (*way < 'a') {
            world_type(&world, id + 1, 120);
            continue;
        }
        for (int turned = 0; !world_tap(&world, id); turned++) {
            if (turned == PAGES_MAX || !world_tap(&world, "#nav.next")) {
                return false;
            }
            world_wait(&world, 1000);
        }
    }
    world_wait(&world, 1000);
    return true;
}

void go(const char *way)
{
    if (!try_to_go(way)) {
        check_fail("\"%s\" ends at\n%s", way, read_screen());
    }
}

void come(const char *code)
{
    app_wipe(&world.app, SCREEN_HOME, &(struct effects){});
    world_wait(&world, 1000);
    if (code != nullptr) {
        world_type(&world, code, 3);
        world_event(&world, (struct event){.kind = EVENT_KEY, .key = EVENT_KEY_ENTER});
        world_wait(&world, 1000);
    }
}

const char *name_session(const char *programme, int day)
{
    char id[CONTENT_ID_SIZE];
    session_id_make(programme, day_of_instant(WORLD_NOW) + day, -1, id);
    return arena_strdup(&arena, id);
}
