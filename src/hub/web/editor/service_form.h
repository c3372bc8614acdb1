/* Lets a service make the request form that its button opens. The service is saved without a
 * button, the editor goes on to a new request form, and saving that form gives the service its
 * button. Both are in one draft. The functions do nothing for other forms. */
#ifndef HUB_WEB_EDITOR_SERVICE_FORM_H
#define HUB_WEB_EDITOR_SERVICE_FORM_H

#include "hub/web/editor/place.h"
#include "hub/web/editor/sheet.h"

/* The value of a service's `ref` field that means "create a new request form". No object can have
 * this id. */
#define SERVICE_FORM_NEW "_new"

/* ---- on the service's page ---- */
bool service_form_is_wanted(const struct sheet *sheet);
/* Like sheet_read, but leaves out the service's button. */
json_t *service_form_read_service(struct sheet *sheet);
enum counter_next service_form_go_on(const struct editor_place *place, const char *service);

/* ---- on the new form's page ---- */
/* Prefills the new request form with what was already entered for the service. */
void service_form_fill(const struct editor_place *place, struct sheet *sheet);
void service_form_put_note(const struct editor_place *place, struct html *html);
/* Changes the service in `content` so that its button opens the request form with the id `form`.
 * `content` may be NULL. */
void service_form_attach(const struct editor_place *place, json_t *content, const char *form);

#endif
