/* Opens and validates the form of one content object, for the page that shows it (page_form.c) and
 * for the request that saves it (page_form_save.c). Only those two files include this header. */
#ifndef HUB_WEB_EDITOR_OBJECT_FORM_H
#define HUB_WEB_EDITOR_OBJECT_FORM_H

#include "hub/web/editor/place.h"
#include "hub/web/editor/sheet.h"
#include "hub/web/preview/preview.h"

#define FORM_ID "editor"
#define SHARED "shared"     /* form field: the object or change applies to all stations */
#define AS_NEW "as_new"     /* form field: staff were told that saving recreates a deleted object */
#define CHECKED "checked"   /* URL parameter: show the form's validation errors */
#define WARNED "warned"     /* form field: hashes of the warnings that the page has shown */
#define UNSTORED "unstored" /* URL parameter: the change could not be stored in the database */

const struct section *object_form_find_section(const struct editor_place *place);
/* Returns whether the form's URL carries an id for the browser tab. A new object has no id yet, so
 * the tab's id keeps apart the drafts of new objects that are open in several tabs. */
bool object_form_has_tab(const struct editor_place *place);
struct web_draft object_form_find_draft(const struct editor_place *place);
/* Returns the editor location that the posted form `sent` should change. If a colleague has made
 * the station's own version of a shared form since the page was opened, that is this version, so
 * that both editors' changes are merged in it, unless `sent` asks for all stations. */
const struct editor_place *object_form_find_target(const struct editor_place *place,
                                                   const char *sent);
/* Builds the form's state. `sent` holds the URL-encoded fields that the browser submitted, or is ""
 * for a newly opened form, which is then filled from the object being edited. */
struct sheet *object_form_open(const struct editor_place *place, const char *sent);
void object_form_close(struct sheet *sheet);
/* Merges in the changes that were made to the object since the form was opened. */
void object_form_catch_up(const struct editor_place *place, struct sheet *sheet);
/* Returns whether the edited request form is for staff only, and so has no page or tile at the
 * kiosk. */
bool object_form_is_for_staff(const struct sheet *sheet);
/* Validates the form without saving it, adds the errors and warnings to `sheet`, and returns what
 * the kiosk preview should show. *content is set to the content as it would be after saving, and
 * the caller must release it. */
struct preview_subject object_form_try(const struct editor_place *place, struct sheet *sheet,
                                       json_t **content);
/* Returns the hash by which the hidden form field WARNED identifies the warning at index
 * `place`. */
const char *object_form_name_warning(const struct sheet *sheet, size_t place);
/* If the edited object is the notice of a station closure, returns the URL of the page for changing
 * that closure, and otherwise NULL. The notice's text is generated from the closure's dates, so it
 * must not be edited in the ordinary form. */
const char *object_form_find_closure_page(const struct editor_place *place);

#endif
