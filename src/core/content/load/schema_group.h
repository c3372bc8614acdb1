/* The content keys that put things into groups (core/content/catalogue/groups.h). */
#ifndef CORE_CONTENT_LOAD_SCHEMA_GROUP_H
#define CORE_CONTENT_LOAD_SCHEMA_GROUP_H

#include "core/content/catalogue/groups.h"
#include "core/content/load/schema_rules.h"

extern const struct rule also_in_item, group_member_item;
#define ALSO_IN LIST_OF(KEY_ALSO_IN, OPTIONAL, &also_in_item, 1, GROUP_ALSO_IN_MAX)
#define HOLDS LIST_OF(KEY_HOLDS, OPTIONAL, &group_member_item, 1, GROUP_HOLDS_MAX)

void check_holds(struct checker *checker, const struct node *tile);
/* Reports an object other than an event whose `also_in` names a category of events. Such a category
 * is shown as a timetable, which can hold only events. */
void check_also_in(struct checker *checker, const struct object *const *objects, size_t len);

#endif
