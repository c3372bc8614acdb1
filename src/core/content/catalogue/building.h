/* How people name a building. Records store its number, which never changes. A building that has a
 * label, such as A栋 or 三组, is shown and found by that label instead. `estate` may be NULL. */
#ifndef CORE_CONTENT_CATALOGUE_BUILDING_H
#define CORE_CONTENT_CATALOGUE_BUILDING_H

#include "core/content/catalogue/catalogue.h"
#include "core/i18n/text.h"

struct json_t;

/* For wording the address in a record: returns the estate in force, or else the retired one, or
 * else NULL. */
const struct estate *catalogue_recall_estate(const struct catalogue *catalogue, const char *id);

/* These return NULL if the estate has no such building, or the building has no label. */
const struct building_run *building_find_run(const struct estate *estate, int64_t number);
const char *building_find_label(const struct estate *estate, int64_t number, enum lang lang);
/* The same for a point of a plan. A plan shows the estate that its name mentions, or else the
 * station's only estate. */
const char *building_find_plan_label(const struct catalogue *catalogue, const char *station,
                                     const struct plan_point *point, enum lang lang);
bool building_has_labels(const struct catalogue *catalogue, const char *station);
/* Whether it is a village's group such as 三组, whose houses the content does not list. */
bool building_is_group(const struct estate *estate, int64_t number);

/* ---- wording ---- */

/* How a building without a label is worded. */
enum building_style {
    BUILDING_USUAL, /* 3 号楼, Building 3 */
    BUILDING_ALARM, /* 3 号楼, No. 3 */
    BUILDING_TYPED, /* 3 */
};
const char *building_name(const struct estate *estate, int64_t number, enum building_style style,
                          enum lang lang, struct arena *arena);
/* The estate, which must not be NULL, and then the building unless `number` is 0. */
const char *building_address(const struct estate *estate, int64_t number, enum building_style style,
                             enum lang lang, struct arena *arena);
/* The estate's first buildings, for a message: 1–12，A栋. */
const char *building_list_names(const struct estate *estate, enum lang lang, struct arena *arena);
/* `shown` is the answer `place` as the visitor read it. If the building had another name then, or
 * the kiosk knew no labels, this adds the present name. */
const char *building_update_shown(const struct catalogue *catalogue, const struct json_t *place,
                                  const char *shown, enum lang lang, struct arena *arena);

/* ---- reading ---- */

struct building_match {
    int32_t number; /* 0: the text names no building of the estate, or could name two */
    size_t len;
    bool is_label;
    bool is_short; /* The text leaves out the label's word for a building: A for A栋. */
};
/* Reads the longest name at the start of the text, in either language. Case, width and spaces do
 * not matter, 三 is 3, and 栋, 座 and 号楼 are one word. The number of a building with a label
 * finds nothing, because whoever writes 3栋 does not mean the C栋 that is stored as 3. */
struct building_match building_read_start(const struct estate *estate, const char *text);
/* Returns the building that the whole text names, or 0. */
int32_t building_read(const struct estate *estate, const char *text);

#endif
