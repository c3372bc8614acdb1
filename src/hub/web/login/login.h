/* Signing in and out, by badge or on a linked phone, and the linking of phones. */
#ifndef HUB_WEB_LOGIN_LOGIN_H
#define HUB_WEB_LOGIN_LOGIN_H

#include "hub/web/identity.h"

#define COUNTER_UNLINK "/unlink"

enum { LINK_OFFER_MS = 5 * 60 * 1000 };

/* sign_in.c: these handle the posted forms for signing in and out. login_take_link handles the PIN
 * that confirms a scanned code for linking a phone. */
turn_handler login_take_sign_in, login_take_sign_out, login_take_link;

/* page_sign_in.c: the sign-in page, which goes on to the address that was asked for. It asks a
 * linked phone only for the PIN. */
turn_handler login_show_sign_in;
/* page_sign_in.c: the page that a scanned linking code opens. Showing it does not use the code
 * up. */
turn_handler login_show_link;

/* page_phones.c: these show the page of linked phones, and handle its forms that create a linking
 * code and unlink a phone. */
turn_handler login_show_phones, login_take_offer, login_take_unlink;
/* Writes an <li> for each of the owner's phones, for a <ul class="rows">, if the signed-in member
 * may manage them. Each has a button that unlinks it and then returns to `onward`, a path after
 * COUNTER_ROOT. Returns how many it has written. */
size_t login_put_phones(const struct turn *turn, struct html *html, const struct member *owner,
                        const char *onward);
/* Returns a single-use URL that links the phone of a warden (building rep) to the account with this
 * new badge code. */
const char *login_offer_to_warden(struct turn *turn, const char *warden, const char *badge);

#endif
