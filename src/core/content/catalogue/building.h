/* How people name a building. Records store its number, which never changes. A building that has a
 * label, such as A栋 or 三组, is shown and found by that label instead. `estate` may be NULL. */
#ifndef CORE_CONTENT_CATALOGUE_BUILDING_H
#define CORE_CONTENT_CATALOGUE_BUILDING_H

#include "core/content/catalogue/catalogue.h"
#include "core/i18n/text.h"

struct json_t;

/* Returns the current housing estate with this id, or else the retired one, or else NULL. An old
 * record's address can therefore still be displayed. */
const struct estate *catalogue_recall_estate(const struct catalogue *catalogue, const char *id);

/* These return the range of building numbers that contains this building, and the building's label.
 * They return NULL if the estate has no such building, or the building has no label. */
const struct building_run *building_find_run(const struct estate *estate, int64_t number);
const char *building_find_label(const struct estate *estate, int64_t number, enum lang lang);
/* Returns the label of the building at a point of the station's ground plan, or NULL. The plan is
 * taken to show the estate that its name mentions, or else the station's only estate. */
const char *building_find_plan_label(const struct catalogue *catalogue, const char *station,
                                     const struct plan_point *point, enum lang lang);
bool building_has_labels(const struct catalogue *catalogue, const char *station);
/* Returns whether this "building" is a village's group of households, such as 三组, whose houses
 * the content does not list. */
bool building_is_group(const struct estate *estate, int64_t number);

/* ---- wording ---- */

/* The formats for the name of a building that has only a number, and no label such as A栋. */
enum building_style {
    BUILDING_USUAL, /* 3 号楼, Building 3 */
    BUILDING_ALARM, /* 3 号楼, No. 3 */
    BUILDING_TYPED, /* 3 */
};
const char *building_name(const struct estate *estate, int64_t number, enum building_style style,
                          enum lang lang, struct arena *arena);
/* Returns an address: the estate's name, and then the building's unless `number` is 0. `estate`
 * must not be NULL. */
const char *building_address(const struct estate *estate, int64_t number, enum building_style style,
                             enum lang lang, struct arena *arena);
/* Returns a short list of the estate's first buildings for a message, such as 1–12，A栋. */
const char *building_list_names(const struct estate *estate, enum lang lang, struct arena *arena);
/* `place` is an address that a visitor entered in a form, and `shown` is the text that she saw for
 * it. Returns `shown`, with the building's present name added if `shown` lacks it. That happens if
 * the building was renamed since, or if the kiosk knew no building labels. */
const char *building_update_shown(const struct catalogue *catalogue, const struct json_t *place,
                                  const char *shown, enum lang lang, struct arena *arena);

/* ---- reading ---- */

struct building_match {
    /* the building's stored number; 0 if the text names no building of the estate, or could name
     * two */
    int32_t number;
    size_t len;
    bool is_label;
    /* True if the text leaves out the label's word for "building", as in A for A栋. */
    bool is_short;
};
/* Matches the longest building name at the start of the text, in either language. Case, width and
 * spaces do not matter, 三 is 3, and 栋, 座 and 号楼 are one word. A building with a label is not
 * found by its stored number, because a person who writes 3栋 does not mean the C栋 that is stored
 * as 3. */
struct building_match building_read_start(const struct estate *estate, const char *text);
/* Returns the building that the whole text names, or 0. */
int32_t building_read(const struct estate *estate, const char *text);

#endif
