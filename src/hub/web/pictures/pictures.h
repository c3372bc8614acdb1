/* The routes that the picture field (hub/web/pictures/field.h) uses to upload and show pictures. */
#ifndef HUB_WEB_PICTURES_PICTURES_H
#define HUB_WEB_PICTURES_PICTURES_H

#include "hub/web/counter_private.h"
#include "lib/image/upload.h"

/* Paths after COUNTER_ROOT. A form with a file is posted to PICTURES_UPLOAD, and its other fields
 * are then dispatched to PICTURES_FORM. A stored picture is served at PICTURES_UPLOAD "/HASH". */
#define PICTURES_UPLOAD "/picture"
#define PICTURES_FORM "/picture.form"

#define PICTURES_FILE_FIELD "picture_file"
/* the form field with the hash of a picture that was uploaded in this form */
#define PICTURES_HASH_FIELD "f.picture"
#define PICTURES_OFF_FIELD "f.picture_off"
/* The form field that marks a logo, which may be smaller than other pictures. */
#define PICTURES_LOGO_FIELD "picture_logo"
/* The form field that marks a notice's picture, which keeps more detail. */
#define PICTURES_SHEET_FIELD "picture_sheet"
/* the query parameter that says why a file was refused, as an enum upload_result */
#define PICTURES_REFUSAL "picture"

/* Handles a posted form with a picture file. If the form has a permit to save a draft, the browser
 * is redirected to the draft's page. Otherwise the response is for pictures.js: the stored
 * picture's hash, or an error message. */
enum counter_next pictures_take_upload(struct turn *turn, turn_handler *dispatch);
turn_handler pictures_take_form, pictures_show;

/* Returns the message that says why an uploaded file was refused. Pass UPLOAD_PACKED for a picture
 * that was acceptable but could not be stored. */
const char *pictures_explain(enum upload_result result, int least_px, enum lang lang,
                             struct arena *arena);

#endif
