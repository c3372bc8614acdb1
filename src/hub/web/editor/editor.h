/* The content editor: the pages on which staff create, copy, change and retire activities, services
 * and the other kinds of features/studio/objects.h. The changes go into the member's draft, which
 * the studio's review page publishes. These addresses follow COUNTER_CONTENT:
 *
 *     /KIND              the list of that kind
 *     /KIND/new          a form for a new object
 *     /KIND/copy/ID      the same form, filled from another object
 *     /KIND/edit/ID      an object's form
 *     /KIND/retire/ID    the question whether to retire it
 *
 * A member of all stations names the station in the query. */
#ifndef HUB_WEB_EDITOR_EDITOR_H
#define HUB_WEB_EDITOR_EDITOR_H

#include "hub/web/counter_private.h"

/* The path to which the live preview's script posts an editor form instead of to COUNTER_CONTENT.
 * Nothing is saved there. */
#define EDITOR_FOLLOW COUNTER_CONTENT ".follow"
/* The page that lists all kinds of editable content. */
#define EDITOR_SETTINGS "/settings"
/* The page on which a station that is already set up lists its housing estates and streets. */
#define EDITOR_NEARBY "/nearby"
/* The page of the idle screen's posters. */
#define EDITOR_POSTERS COUNTER_CONTENT "/posters"
/* The page that erases the pictures that were taken down from a notice. */
#define EDITOR_ERASE_PICTURES COUNTER_CONTENT "/erase-pictures"

turn_handler editor_handle_erasure;
turn_handler editor_show_kinds, editor_show, editor_take, editor_follow, editor_handle_posters;

#endif
