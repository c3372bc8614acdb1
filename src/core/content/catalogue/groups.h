/* Groups the services, forms, events and other offers that visitors browse. A category holds each
 * offer that names it under `category` or `also_in`. A tile is a group of its own if it lists
 * offers under `holds`. */
#ifndef CORE_CONTENT_CATALOGUE_GROUPS_H
#define CORE_CONTENT_CATALOGUE_GROUPS_H

#include "core/content/catalogue/catalogue.h"

struct json_t;
struct reader;

#define KEY_ALSO_IN "also_in"
#define KEY_HOLDS "holds"
enum { GROUP_HOLDS_MAX = 24, GROUP_ALSO_IN_MAX = 8 };

/* The kinds that a group can hold, with their keys in an entry of `holds`. */
#define GROUP_KIND_LIST(X)                                                                         \
    X(SERVICE, "service")                                                                          \
    X(REQUEST, "request")                                                                          \
    X(LENDABLE, "lendable")                                                                        \
    X(SUPPLY, "supply")                                                                            \
    X(SERIES, "series")                                                                            \
    X(ROOM, "room")                                                                                \
    X(PAGE, "page")

/* The fields that a list needs of any object that a group can hold. */
struct groupable {
    enum content_kind kind;
    const char *id, *station, *icon;
    struct text name, line;
    uint32_t visitors;
    const char *category; /* "" if this kind of object has no category */
    const char *const *also_in;
    size_t also_in_len;
};

struct group_member {
    enum content_kind kind;
    const char *id;
};

/* Reads an object's common fields into `out`. Returns false if no group can hold this kind of
 * object. */
bool groups_read_groupable(struct reader *reader, enum content_kind kind, const struct json_t *row,
                           struct groupable *out);
void groups_read_tile(struct reader *reader, const struct json_t *row, struct menu_item *tile);
/* Parses one entry of a tile's `holds`. The returned id points into `entry`, and is NULL if the
 * kind is unknown. */
struct group_member groups_parse_member(const struct json_t *entry);

/* Returns the offer of this kind and id, or NULL if the content lacks it. */
const struct groupable *groups_find(const struct catalogue *catalogue, enum content_kind kind,
                                    const char *id);
bool groups_is_offered(const struct catalogue *catalogue, const struct groupable *thing,
                       const char *station, instant now);

/* Lists the offers in a tile's group that the station provides now, each once. Returns their
 * number. */
size_t groups_list_held(const struct catalogue *catalogue, const struct menu_item *tile,
                        const char *station, instant now,
                        const struct groupable *out[GROUP_HOLDS_MAX]);
/* Returns as many names of the offers in the tile's group as fit on the tile, or NULL if none
 * fits. */
const char *groups_say_held(const struct catalogue *catalogue, const struct menu_item *tile,
                            const char *station, instant now, enum lang lang, struct arena *arena);

/* Returns whether the offer names this category, under `category` or `also_in`. */
bool groups_is_in(const struct groupable *thing, const char *category);
/* Returns the category that is shown as one with this category, or NULL. A category of services and
 * a category of requests are shown as one if they have the same name. */
const struct category *groups_find_namesake(const struct catalogue *catalogue,
                                            const struct category *category);
/* Returns whether the object appears in the list of services. That list has services and forms, and
 * any other object that names one of their categories. */
bool groups_is_among_services(const struct catalogue *catalogue, const struct groupable *thing);

#endif
