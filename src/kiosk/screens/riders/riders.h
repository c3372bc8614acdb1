/* Riders' pages: what other screens show of them. */
#ifndef KIOSK_SCREENS_RIDERS_RIDERS_H
#define KIOSK_SCREENS_RIDERS_RIDERS_H

#include "features/riders/content.h"
#include "kiosk/layout/chrome.h"
#include "lib/printer/slip.h"
#include "lib/ui/amenity_keys.h"

/* One errand of the card's holder: what it is, the time that matters next, and its state. */
struct row reports_row(const struct canvas *canvas, const struct card_errand *errand);
/* The buttons for the card's bookings that can be checked in here and now. */
int reports_find_check_ins(const struct canvas *canvas, struct button *out, int max);
/* The button to a request that waits for the holder. Returns false if none does. */
bool reports_find_need(const struct canvas *canvas, struct button *out);
/* How many open errands the card has, on all pages. */
int64_t reports_count_open(const struct canvas *canvas);
/* Whether the card may have bookings that the kiosk cannot list, because it is offline. */
bool reports_are_out_of_reach(const struct app *app);
/* Whether the form uses a card that already has a booking of the form's session. */
bool reports_has_booked(const struct app *app);
/* The card's bookings and requests, the nearest date first. Home shows only the open ones. Fills
 * at most `max` rows, and returns how many there are. */
enum card_list { CARD_LIST_OPEN, CARD_LIST_ALL };
size_t reports_list(const struct canvas *canvas, enum card_list list, struct row *rows, size_t max);
/* Offers to save visit.offer on a card: in full where the page has room, else as a row. */
void card_put_offer(const struct canvas *canvas, struct column *column);

/* The button that leads to a new card, or with a card in force to its holder's requests. False: the
 * visitor is no rider. */
bool rider_card_button(const struct canvas *canvas, struct button *out);
/* The check-in, for the top of the menu. False: the visitor is no rider. */
bool rider_present_button(const struct canvas *canvas, struct button *out);
/* Appends the card to the n buttons of a rider's bottom bar, except in upright large type, where
 * the bar is full. Returns how many there are then. */
size_t rider_buttons(const struct canvas *canvas, struct button *buttons, size_t n);
/* What home says to whoever scanned a card; NULL: nothing. */
const char *rider_greeting(const struct canvas *canvas);

/* Returns the keys of the station's amenities and of the essentials that it lacks. If there are
 * more than `most`, those that it lacks go first, and then those that are not essential. */
struct amenity_keys amenities_make_keys(const struct canvas *canvas, size_t most);
/* For the street outside: what is free, full or broken; "": nothing is known. */
const char *amenities_line(const struct canvas *canvas);

/* Whether something of this category ("": any) is reported on the way here, and at some place. */
bool sighting_is_offered(const struct app *app, const char *category);
/* What is open around the station, for the three below. */
void sighting_load(struct app *app);
/* The n-th that is open, alike and near to what the draft reports; NULL: no more. */
const struct sighting *sighting_alike(const struct app *app, size_t n);
/* Those as rows; their action is ACT_MOVE with the ticket, for sighting_join. */
void sighting_put_alike(const struct canvas *canvas, struct column *column);
void sighting_join(struct app *app, const char *ticket, struct effects *effects);
/* The way to what became of this kind of request; nothing where it is not counted in public. */
void concerns_put_row(const struct canvas *canvas, struct column *column, const char *request);

/* The card that was just made, to be cut out. */
void card_slip_fill(const struct app *app, struct arena *arena, struct slip_data *out);
/* The phone numbers that a rider may need, and what there is today. */
void present_slip_fill(const struct app *app, struct arena *arena, struct slip_data *out);

#endif
