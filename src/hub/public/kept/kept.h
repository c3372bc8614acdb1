/* The tickets that a phone keeps in its browser's storage. The hub only writes empty parts of a
 * page, which its scripts fill, and stores nothing about them. The browser stores no date or state,
 * because these change: the list asks each ticket's own link for them. Call the `put` functions
 * after public_page_begin. */
#ifndef HUB_PUBLIC_KEPT_KEPT_H
#define HUB_PUBLIC_KEPT_KEPT_H

#include "hub/public/frame/page.h"

struct kept_ticket {
    const char *number, *title;
    int64_t rank;    /* The list begins with the lowest. */
    instant last_at; /* The entry is dropped 90 days after this, or after today if that is later. */
    bool is_new;     /* It is kept at once if this tab has just sent a form. */
    bool is_secret;  /* She has just written of a crisis, so it is kept only if she asks. */
    struct markup code; /* for the list's question before it forgets; it is empty otherwise */
};

/* Tells the phone that the hub has received its form, so that no draft and no Back shows it. */
void kept_note_arrival(struct public_visit *visit);
/* Offers to keep the page's ticket. The caller has checked that it is not discreet. */
void kept_put_offer(struct public_visit *visit, const struct kept_ticket *ticket);
/* Offers to remove the page's ticket from the list and from Back and Forward, and shows `code`
 * first. It is for every ticket, also a discreet one. */
void kept_put_removal(struct public_visit *visit, const char *number, struct markup code);
/* Answers the list's question about one ticket. With NULL, the row shows only its title. */
enum route_next kept_send_row(struct public_visit *visit, const struct kept_ticket *ticket,
                              const char *date, const char *state);
/* The first `most` tickets, and a link to the path `all` if there are more. With 0 and NULL, it is
 * all of them. The phone shows nothing if there are none. */
void kept_put_some(struct public_visit *visit, int most, const char *all);
/* All tickets, and the name and number that the forms remember, and the button that forgets all. */
void kept_put_all(struct public_visit *visit);

#endif
