#include "hub/web/today/scene.h"

#include <string.h>

#include "base/str.h"
#include "core/store/revision.h"
#include "support/check.h"

#define DESK "\"phone\":\"000\",\"desk\":{\"opens\":\"08:30\",\"closes\":\"17:30\"}"

void publish_rest_stop(void)
{
    static const struct content_row rows[] = {
        {"station", "demo",
         "{\"id\":\"demo\",\"name\":\"桥头\",\"check_in\":{\"hours\":2}," DESK "}"},
        {"station", "far", "{\"id\":\"far\",\"name\":\"远方\"," DESK "}"},
        {"menu", "m", "{\"id\":\"m\",\"station\":\"demo\",\"audience\":\"rider\",\"items\":[]}"},
        {"queue", "q", "{\"id\":\"q\",\"station\":\"far\",\"name\":\"Q\",\"letter\":\"Q\"}"},
        {"amenity", "oven",
         "{\"id\":\"oven\",\"station\":\"demo\",\"name\":\"微波炉\","
         "\"broken_until\":\"2099-01-01\"}"},
        {"amenity", "water", "{\"id\":\"water\",\"station\":\"demo\",\"name\":\"饮水\"}"},
        {"lendable", "coats",
         "{\"id\":\"coats\",\"station\":\"demo\",\"name\":\"雨衣\",\"group\":\"coat\","
         "\"count\":12,\"unit\":\"件\",\"days\":3}"},
    };
    int64_t revision = 0;
    CHECK_INT(revision_publish(home.world.hub.store, rows, sizeof rows / sizeof rows[0], nullptr,
                               &revision),
              OK);
    world_hub_time(&home.world);
    world_settle(&home.world);
}

const char *cut(const char *html, const char *from, const char *until)
{
    const char *first = strstr(html, from),
               *last = first != nullptr ? strstr(first, until) : nullptr;
    while (last != nullptr && first > html && *first != '<') {
        first--;
    }
    return last != nullptr ? arena_strndup(&arena, first, (size_t)(last - first)) : "";
}

const char *read_words(const char *html)
{
    char *words = arena_alloc(&arena, strlen(html) + 1);
    size_t n = 0;
    for (const char *at = html; *at != '\0'; at++) {
        bool is_gap = strchr("< \n", *at) != nullptr;
        if (*at == '<') {
            const char *end = strchr(at, '>');
            if (end - at > 7 && str_starts(end - 7, " hidden")) {
                end = strchr(strstr(end, str_starts(at, "<li") ? "</li" : "</"), '>');
            }
            at = end;
        }
        if (!is_gap) {
            words[n++] = *at;
        } else if (n > 0 && words[n - 1] != ' ') {
            words[n++] = ' ';
        }
    }
    return arena_strndup(&arena, words, n - (n > 0 && words[n - 1] == ' '));
}
