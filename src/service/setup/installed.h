/* Lists the programmes that a station has, with their objects. A programme needs no record
 * (service/setup/origin.h) to be listed: at stations of earlier releases and stations loaded from
 * files, its objects are recognised by their ids. */
#ifndef SERVICE_SETUP_INSTALLED_H
#define SERVICE_SETUP_INSTALLED_H

#include "service/setup/installer.h"
#include "service/setup/origin.h"

struct installed_object {
    const char *name; /* KIND/ID, as in a copy */
    enum content_kind kind;
    const json_t *json;
    struct example *example; /* NULL if the product ships no such object */
    bool is_shared;          /* It belongs to all stations. */
};

struct installed {
    /* The key of a programme on offer, ORIGIN_ALWAYS, or else "own.KIND.ID". */
    const char *key;
    const struct programme *programme; /* NULL unless it is on offer */
    const json_t *origin;              /* NULL without a record */
    /* Those that the content has, beginning with the one that gives the programme its name. Several
     * programmes may list the same object. A stopped programme may have none. */
    struct installed_object *objects;
    size_t objects_len;
    bool is_own; /* Staff made it themselves. */
    bool is_stopped;
};

struct installed_list {
    struct installed *all; /* ORIGIN_ALWAYS comes first. */
    size_t len;
};

/* Call it after installer_begin. The result is in the examples' arena and points into the
 * installer's content. */
struct installed_list installed_list(const struct installer *installer);
/* Describes a single programme in the same way, without asking whether it runs. */
struct installed installed_describe(const struct installer *installer,
                                    const struct programme *programme);
/* Returns NULL if the station has no such programme. */
const struct installed *installed_find(struct installed_list list, const char *key);
bool installed_has_object(const struct installed *installed, const char *name);
/* Writes the programme's name and objects into its record in `content`, and makes the record if
 * there is none. It leaves the edition as it is. */
void installed_record(const struct installed *installed, const char *station, json_t *content);

#endif
