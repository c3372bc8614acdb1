/* Redirects the pages that kiosks use to browse residents by estate and building. A browser gets
 * the register's table instead. */
#include <string.h>

#include "core/pages/page.h"
#include "features/register/pages.h"
#include "hub/web/residents/parts.h"
#include "hub/web/residents/residents.h"
#include "hub/web/station.h"

/* Returns the next path segment of *rest, and moves *rest past it. */
static const char *take_step(struct turn *turn, const char **rest)
{
    size_t len = strcspn(*rest, "/");
    const char *step = arena_strndup(turn->arena, *rest, len);
    *rest += len + ((*rest)[len] == '/');
    return step;
}

static const char *add_filter(struct turn *turn, const char *path, const char *name, const char *id)
{
    bool is_set = id != nullptr && id[0] != '\0' && strchr(id, '/') == nullptr &&
                  ledger_path_is_good(id) && strcmp(id, "0") != 0;
    return is_set ? arena_printf(turn->arena, "%s/_%s.%s", path, name, id) : path;
}

static enum counter_next go(struct turn *turn, const char *path)
{
    return turn_go(turn, arena_printf(turn->arena, COUNTER_LEDGER "/%s%s", path,
                                      turn_query_station(turn, turn_station(turn))));
}

enum counter_next residents_go_to_files(struct turn *turn)
{
    static const char *const names[] = {"estate", "building", "age", "class"};
    const char *path = REGISTER_LIST "/unfiled";
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        path = add_filter(turn, path, names[i], turn_query(turn, names[i]));
    }
    return go(turn, path);
}

enum counter_next residents_go_to_place(struct turn *turn)
{
    const char *rest = turn->rest;
    const char *path = add_filter(turn, "people", "estate", take_step(turn, &rest));
    return go(turn, add_filter(turn, path, "building", take_step(turn, &rest)));
}

enum counter_next residents_go_to_class(struct turn *turn)
{
    const char *rest = turn->rest;
    return go(turn, add_filter(turn, REGISTER_LIST "/needs", "class", take_step(turn, &rest)));
}

enum counter_next residents_go_to_search(struct turn *turn)
{
    return turn_go(turn, "/search");
}
