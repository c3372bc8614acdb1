/* The list of tickets that a resident's phone saves in its browser's storage. The hub only writes
 * empty page elements, which the scripts fill, and stores nothing about the list. The browser
 * stores no date or state, because these change: the list fetches them from each ticket's own link.
 * Call the `put` functions after public_page_begin. */
#ifndef HUB_PUBLIC_KEPT_KEPT_H
#define HUB_PUBLIC_KEPT_KEPT_H

#include "hub/public/frame/page.h"

struct kept_ticket {
    const char *number, *title;
    int64_t rank; /* The list is sorted by rank, lowest first. */
    /* The saved ticket is dropped 90 days after this time, or 90 days after today if that is
     * later. */
    instant last_at;
    bool is_new; /* The ticket is saved without asking if this tab has just sent a form. */
    /* The visitor has just written of a crisis, so the ticket is saved only on request. */
    bool is_secret;
    /* The ticket's QR code, which the list shows before it removes the ticket; otherwise empty. */
    struct markup code;
};

/* Tells the phone that the hub has received its form, so that neither a saved draft nor Back shows
 * the answers again. */
void kept_note_arrival(struct public_visit *visit);
/* Writes the offer to save the page's ticket in the phone's list. The caller must have checked that
 * the ticket is not discreet, since a discreet ticket must leave no trace there. */
void kept_put_offer(struct public_visit *visit, const struct kept_ticket *ticket);
/* Writes the offer to remove the page's ticket from the phone's list and from Back and Forward.
 * Before removing, it shows `code`, the ticket's short code, with which the ticket can be opened
 * again. It applies to every ticket, including discreet ones. */
void kept_put_removal(struct public_visit *visit, const char *number, struct markup code);
/* Responds to the saved list's request for one ticket's current date and state. If `date` and
 * `state` are NULL, the ticket's row shows only its title. */
enum route_next kept_send_row(struct public_visit *visit, const struct kept_ticket *ticket,
                              const char *date, const char *state);
/* Writes the list of the first `most` saved tickets, and a link to the path `all` if there are
 * more. If `most` is 0 and `all` is NULL, it lists every saved ticket. The phone shows nothing if
 * there are none. */
void kept_put_some(struct public_visit *visit, int most, const char *all);
/* Writes the list of all saved tickets, the name and phone number that the forms remember, and a
 * button that clears everything. */
void kept_put_all(struct public_visit *visit);

#endif
