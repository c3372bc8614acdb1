/* Lists the programmes that a station has, with their objects. A programme needs no record
 * (service/setup/origin.h) to be listed: at stations of earlier releases and stations loaded from
 * files, its objects are recognised by their ids. */
#ifndef SERVICE_SETUP_INSTALLED_H
#define SERVICE_SETUP_INSTALLED_H

#include "service/setup/installer.h"
#include "service/setup/origin.h"

struct installed_object {
    /* KIND/ID, the object's key in a JSON copy of the content (core/content/diff/copy.h) */
    const char *name;
    enum content_kind kind;
    const json_t *json;
    struct example *example; /* NULL if the product ships no such object */
    bool is_shared;          /* The object is shared by all stations. */
};

struct installed {
    /* The key of a programme on offer, ORIGIN_ALWAYS, or else "own.KIND.ID". */
    const char *key;
    /* NULL unless it is one of the shipped programmes on offer */
    const struct programme *programme;
    /* the programme's record (origin.h), or NULL if it has none */
    const json_t *origin;
    /* The programme's objects that the content has, beginning with the one that gives it its name.
     * Several programmes may list the same object. A stopped programme may have none. */
    struct installed_object *objects;
    size_t objects_len;
    bool is_own; /* Staff created this programme themselves. */
    bool is_stopped;
};

struct installed_list {
    struct installed *all; /* The programme ORIGIN_ALWAYS comes first. */
    size_t len;
};

/* Lists the station's programmes. Call it after installer_begin. The result is in the examples'
 * arena and points into the installer's content. */
struct installed_list installed_list(const struct installer *installer);
/* Describes a single programme as installed_list would, whether or not the station runs it. */
struct installed installed_describe(const struct installer *installer,
                                    const struct programme *programme);
/* Returns the installed programme with this key, or NULL if the station has none. */
const struct installed *installed_find(struct installed_list list, const char *key);
bool installed_has_object(const struct installed *installed, const char *name);
/* Writes the programme's name and objects into its record in `content`, and makes the record if
 * there is none. It leaves the edition as it is. */
void installed_record(const struct installed *installed, const char *station, json_t *content);

#endif
