/* A fixture of staff who edit whole content objects (features/studio/objects.h) at the stations
 * "demo" and "hill". JSON in these calls is written with ' for ". */
#ifndef FEATURES_OBJECTS_OFFICE_H
#define FEATURES_OBJECTS_OFFICE_H

#include "core/content/diff/copy.h"
#include "features/studio/editor.h"
#include "features/studio/objects.h"

#define CLASS                                                                                      \
    "'icon':'book','name':'手机课','line':'从头学起','cost':'免费','category':'learn',"            \
    "'repeat':{'every':'week','weekdays':['wed']},'starts':'09:00','ends':'10:00','capacity':8"
#define FORM                                                                                       \
    "'icon':'doc','name':'借梯子','line':'两天内答复','cost':'免费','category':'home',"            \
    "'urgencies':[{'id':'urgent','name':'一般','promise':'两天内','within':{'unit':'hours','n':48}}]"
#define SERVICE "'icon':'doc','name':'磨刀','line':'每周一次','cost':'免费','category':'elder'"

struct office {
    struct world world;
    struct clerk clerks[4];
    /* a community worker and the manager of the station "demo", who edit at the hub */
    struct editor officer, head;
    struct editor chief; /* a manager of all stations, who edits at the hub */
    struct editor hill;  /* the manager of the station "hill", who edits at its kiosk */
    struct arena arena;  /* holds all results */
    json_t *made;        /* owns all JSON that was returned */
};
void office_open(struct office *office);
/* Ends the fixture, after checking that the kiosks have the hub's content and that rebuilding the
 * tables from the op log changes nothing. */
void office_close(struct office *office);

json_t *office_json(struct office *office, const char *text);
/* Returns the published content object at the hub, or NULL. */
const json_t *office_find(struct office *office, const char *kind, const char *id);
/* Returns this staff member's content editing session (studio), refreshed from the database. */
struct studio *office_studio(struct editor *editor);
/* Returns an object of the editor's draft, which the caller may change and pass to office_put. */
json_t *office_get(struct office *office, struct editor *editor, enum content_kind kind,
                   const char *id);
struct object_result office_put(struct office *office, struct editor *editor,
                                struct object_change change);
/* Sets these JSON members on an object in the editor's draft. A member that is null is removed. */
struct object_result office_change(struct office *office, struct editor *editor,
                                   enum content_kind kind, const char *id, const char *members);
/* Creates and publishes an object, and returns its id. */
const char *office_create(struct office *office, struct editor *editor, enum content_kind kind,
                          const char *object);
struct object_retirement office_retire(struct office *office, struct editor *editor,
                                       enum content_kind kind, const char *id);
/* Publishes the editor's draft, checks that the hub accepts it, and syncs the kiosks. Returns the
 * publication's id. */
const char *office_publish(struct office *office, struct editor *editor);
enum reason office_take_back(struct office *office, struct editor *editor, const char *publication);
/* Submits these content edits as an op, bypassing the editor's own checks, and returns the reason
 * in the hub's verdict. */
enum reason office_send(struct office *office, struct editor *editor, const char *edits);
/* Returns the key paths of the validation errors in `result`, each in brackets. */
const char *office_paths(struct office *office, struct object_result result);
bool office_says(struct object_sentences sentences, const char *words);

#endif
