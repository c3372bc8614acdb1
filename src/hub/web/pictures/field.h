/* The field with which staff upload, describe, replace or remove the picture of an information
 * page. It stands for the key `photo` of a page or a map, or for the `picture` of a photo or a
 * plan.
 *
 * The form around it needs the hidden fields of html_form and a draft's permit
 * (hub/web/drafts/draft_forms.h). Without script, the field's own button sends the whole form with
 * the file, the hub keeps the form as its draft, and the browser returns to the draft's page. The
 * names of its fields begin with "f.picture". */
#ifndef HUB_WEB_PICTURES_FIELD_H
#define HUB_WEB_PICTURES_FIELD_H

#include <jansson.h>

#include "features/studio/studio.h"
#include "hub/web/counter_private.h"

struct picture_field {
    const struct studio *studio;
    /* the information page's `photo` value in the content draft; NULL or "" if it has none */
    const char *photo;
    const char *fields; /* the posted form, or its draft's fields; "" if nothing was typed */
    /* The photo or plan object whose own picture is being edited, or NULL. Such a picture has no
     * description, and cannot be removed. */
    const json_t *holder;
    const char *label, *hint;
    /* If this is set, staff are not asked to describe the picture, and a new one gets this name. */
    struct text name;
    bool is_logo;
};

/* Writes the field with its label and hint. `problem` is shown below it, and may be NULL. */
void picture_field_put(const struct turn *turn, struct html *html,
                       const struct picture_field *field, const char *problem);

/* Returns the hash of the picture that the field would save, or "". */
const char *picture_field_find_hash(const struct turn *turn, const struct picture_field *field);

/* Returns the new value of the information page's `photo` key for objects_put, which the caller
 * owns, or NULL if the page is to have no picture. A new picture is an object
 * (features/studio/page_photo.h). If `field->holder` is set, the value is {"picture", "width",
 * "height"}. If the field has an error, *problem is set to a message in the request's arena, and
 * otherwise to NULL. */
json_t *picture_field_take(const struct turn *turn, const struct picture_field *field,
                           const char **problem);

#endif
