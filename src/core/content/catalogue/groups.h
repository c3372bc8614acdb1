/* Groups the services, forms, events and other offers that visitors browse. A category holds each
 * thing that names it under `category` or `also_in`. A tile is a group of its own if it names
 * things under `holds`. */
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

/* What a list needs to know of an object of any of those kinds. */
struct groupable {
    enum content_kind kind;
    const char *id, *station, *icon;
    struct text name, line;
    uint32_t visitors;
    const char *category; /* "" if its kind has none */
    const char *const *also_in;
    size_t also_in_len;
};

struct group_member {
    enum content_kind kind;
    const char *id;
};

/* Returns false if no group can hold this kind. */
bool groups_read_groupable(struct reader *reader, enum content_kind kind, const struct json_t *row,
                           struct groupable *out);
void groups_read_tile(struct reader *reader, const struct json_t *row, struct menu_item *tile);
/* Reads an entry of `holds`, which owns the id. The id is NULL if the kind is unknown. */
struct group_member groups_parse_member(const struct json_t *entry);

/* Returns NULL if the content lacks it. */
const struct groupable *groups_find(const struct catalogue *catalogue, enum content_kind kind,
                                    const char *id);
bool groups_is_offered(const struct catalogue *catalogue, const struct groupable *thing,
                       const char *station, instant now);

/* Lists what the station offers now of a tile's group, each thing once. Returns how many. */
size_t groups_list_held(const struct catalogue *catalogue, const struct menu_item *tile,
                        const char *station, instant now,
                        const struct groupable *out[GROUP_HOLDS_MAX]);
/* Returns as many of their names as fit on the tile, or NULL if none does. */
const char *groups_say_held(const struct catalogue *catalogue, const struct menu_item *tile,
                            const char *station, instant now, enum lang lang, struct arena *arena);

/* Whether the thing itself names the category. */
bool groups_is_in(const struct groupable *thing, const char *category);
/* A category of services and one of requests are shown as one if they have the same name. Returns
 * the other of the two, or NULL. */
const struct category *groups_find_namesake(const struct catalogue *catalogue,
                                            const struct category *category);
/* Whether the list of services has the thing. It has services and forms, and whatever else names
 * one of their categories. */
bool groups_is_among_services(const struct catalogue *catalogue, const struct groupable *thing);

#endif
