/* Links a warden's account to her card on the roster, and hands her charge over. When the card ends
 * (不再担任), she loses her building and elders at once. They stay on record until a manager hands
 * them over, ends the account, or assigns her a building again.
 *
 * Ops of a manager, each with `by`, `station` and `member`, who is the warden:
 *   warden_link  [card] [left: true]   Without a card she is not on the roster. `left`: she has
 *                                      left the team already.
 *   warden_pass  [person] [to]         Gives that elder, or else the building, to another warden or
 *                                      to nobody.
 *
 * roster_end may have `warden`, an account without a card that belongs to the person who leaves. */
#ifndef FEATURES_WARDENS_LINK_H
#define FEATURES_WARDENS_LINK_H

#include "features/wardens/warden.h"

struct warden_link {
    struct member account; /* only id, station, name, role and is_active */
    bool is_answered;      /* A manager has said whether she has a card at her present station. */
    bool has_left;
    const char *card, *card_station, *card_post; /* "": she has no card that is in use */
    const char *card_estate;                     /* "": the card has no building */
    int32_t card_building;
    const char *estate; /* of her account, as it was assigned; "": none */
    int32_t building;
};

struct warden_links {
    const struct warden_link *all; /* by name */
    size_t n;
};

/* Lists the wardens of all stations, also those whose accounts have ended. */
struct warden_links warden_list_links(struct store *store, struct arena *arena);
/* NULL: no warden has this card. */
const struct warden_link *warden_find_by_card(struct warden_links links, const char *card);
/* Whether she is in post at this station. */
bool warden_is_in_post(const struct warden_link *link, const char *station);

#endif
