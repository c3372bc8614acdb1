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
    /* the warden's (building rep's) account; only id, station, name, role and is_active are filled
     * in */
    struct member account;
    /* A manager has said whether the warden (building rep) has an entry (card) in the current
     * station's roster. */
    bool is_answered;
    bool has_left;
    /* The id, station and post of the warden's entry (card) in the roster; "" if no entry is in
     * use. */
    const char *card, *card_station, *card_post;
    /* the estate on the roster card; "" if the card has no building */
    const char *card_estate;
    int32_t card_building;
    const char *estate; /* the estate assigned to the warden's account, or "" */
    int32_t building;
};

struct warden_links {
    const struct warden_link *all; /* sorted by name */
    size_t n;
};

/* Lists the wardens (building reps) of all stations with their roster entries, including those
 * whose accounts were closed. */
struct warden_links warden_list_links(struct store *store, struct arena *arena);
/* Returns the warden who has this roster card, or NULL if there is none. */
const struct warden_link *warden_find_by_card(struct warden_links links, const char *card);
/* Returns whether the warden currently serves at this station. */
bool warden_is_in_post(const struct warden_link *link, const char *station);

#endif
