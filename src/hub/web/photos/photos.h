/* Photos on the staff web page. They are re-encoded by lib/image/photo.h and stored by
 * features/requests/photos.h and features/teams/recap_photos.h. */
#ifndef HUB_WEB_PHOTOS_PHOTOS_H
#define HUB_WEB_PHOTOS_PHOTOS_H

#include "hub/form/photo_field.h"
#include "hub/web/counter_private.h"

#define PHOTOS_SHOWN_FIELD "photos_shown"
#define PHOTOS_PAGE_FIELD "photos_page" /* where the browser is sent if a photo is refused */

/* upload.c: handles a multipart form with photos at COUNTER_PHOTOS + PATH. `dispatch` gets its
 * other fields as an ordinary form for PATH. If that completes a request, adds a note or files a
 * problem that staff found, the photos are stored with it. If any photo cannot be used, nothing is
 * changed. */
enum counter_next photos_take_form(struct turn *turn, turn_handler *dispatch);
/* Returns whether the posted form came with a photo. It is for the handler that photos_take_form
 * dispatches to. */
bool photos_are_sent(const struct turn *turn);

/* pages.c: writes the card with the field for choosing photos, inside a request's form. */
void photos_put_field(const struct turn *turn, struct html *html, const char *ticket);
/* pages.c: returns the attributes for the button that completes this request with photos. `kind`
 * labels the submission while it is queued offline, and must hold nothing personal. */
struct attributes photos_make_attributes(const struct turn *turn, struct html *html,
                                         const char *ticket, const char *kind);
/* pages.c: for photos that are added before the work is done, these write the photo field without
 * its card, and return the submit button's attributes. */
void photos_put_plain_field(const struct turn *turn, struct html *html);
struct attributes photos_make_note_attributes(struct html *html, const char *ticket,
                                              const char *kind);
/* pages.c: writes the card of a request's photos, which is hidden if there are none. */
void photos_put_card(const struct turn *turn, struct html *html, const char *ticket);
/* pages.c: serves /photo/ID, the page of one photo, and /photo/ID.jpg. Sending the file is logged
 * as an access. */
turn_handler photos_show;
/* pages.c: ends a field that photo_field_begin has begun, with the reason if a photo was
 * refused. */
void photos_end_field(const struct turn *turn, struct html *html);

/* events.c: the paths and handlers for the photos of an event's activity record.
 * photos_put_of_event writes them if the staff page at `ledger_path` shows such a record. */
#define PHOTOS_TO_EVENT "/event/"
#define PHOTOS_OF_EVENT "/event_photo/"
void photos_put_of_event(const struct turn *turn, struct html *html, const char *ledger_path);
turn_handler photos_take_for_event, photos_send_of_event;

#endif
