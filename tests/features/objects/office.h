/* Staff who edit whole objects (features/studio/objects.h) at the stations demo and hill. JSON in
 * these calls is written with ' for ". */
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
    struct editor officer, head; /* of demo, at the hub */
    struct editor chief;         /* a head of all stations, at the hub */
    struct editor hill;          /* the head of hill, at its kiosk */
    struct arena arena;          /* has all results */
    json_t *made;                /* has all JSON that was returned */
};
void office_open(struct office *office);
/* Also checks that the kiosks have the hub's content, and that a rebuild changes nothing. */
void office_close(struct office *office);

json_t *office_json(struct office *office, const char *text);
/* Returns the object that is in force at the hub, or NULL. */
const json_t *office_find(struct office *office, const char *kind, const char *id);
/* Returns the editor's studio, which has followed the store. */
struct studio *office_studio(struct editor *editor);
/* Returns the object of the editor's draft, to be changed and put. */
json_t *office_get(struct office *office, struct editor *editor, enum content_kind kind,
                   const char *id);
struct object_result office_put(struct office *office, struct editor *editor,
                                struct object_change change);
/* Gives the draft's object these members; a null removes one. */
struct object_result office_change(struct office *office, struct editor *editor,
                                   enum content_kind kind, const char *id, const char *members);
/* Creates and publishes an object, and returns its id. */
const char *office_create(struct office *office, struct editor *editor, enum content_kind kind,
                          const char *object);
struct object_retirement office_retire(struct office *office, struct editor *editor,
                                       enum content_kind kind, const char *id);
/* Publishes the draft, which must be accepted, and lets the kiosks follow. Returns the
 * publication's id. */
const char *office_publish(struct office *office, struct editor *editor);
enum reason office_take_back(struct office *office, struct editor *editor, const char *publication);
/* Sends these edits without asking the studio, and returns the reason of the verdict. */
enum reason office_send(struct office *office, struct editor *editor, const char *edits);
/* Returns the paths of the errors, each in brackets. */
const char *office_paths(struct office *office, struct object_result result);
bool office_says(struct object_sentences sentences, const char *words);

#endif
