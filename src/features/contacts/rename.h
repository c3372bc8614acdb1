/* The holder of a booking corrects a name. She proves herself with the slip's code and the
 * booking's phone number, and is never shown what is stored.
 *
 *   rename  ticket who   With RENAME_HOLDER the envelope has her own "name". With RENAME_CHILDREN
 *                        it has all "children", and `names` in the body says how many they are.
 *                        With RENAME_PHONE it has the "phone" that she meant, and that number's
 *                        contact key. She cannot prove the mistyped one, so this is possible only
 *                        during the visit that made the booking. Later she needs the old number
 *                        (correcting.h).
 *
 * The hub writes the names into the slip's envelopes as it does for staff (contact.h). Children's
 * names that are gone are kept as RENAME_FORMER, so that staff notice another child. */
#ifndef FEATURES_CONTACTS_RENAME_H
#define FEATURES_CONTACTS_RENAME_H

#include "core/store/store.h"

#define RENAME_HOLDER "holder"
#define RENAME_CHILDREN "children"
#define RENAME_PHONE "phone"
#define RENAME_FORMER "former_children"

/* A visitor is assumed to stay at the kiosk for this long after making a booking or request. */
constexpr int RENAME_VISIT_S = 15 * MINUTE_S;

struct application;
struct hub_keys;
struct json_t;

/* At the hub: returns whether the visitor who booked at this kiosk, or on a phone if `kiosk` is
 * NULL, may still correct the phone number. On a booking for children only staff may, because the
 * phone number identifies who collects them. */
bool rename_may_correct_phone(struct store *store, const char *ticket, const char *kiosk,
                              instant now);
/* Whether the ticket is a booking for children who are signed in and out. */
bool rename_is_for_children(struct store *store, const char *ticket);
void rename_decide(struct application *application);
/* Copies the corrected names from `given`, the op's decrypted envelope, into `person`, the
 * booking's decrypted envelope. */
void rename_merge(struct store *store, const struct hub_keys *keys, const struct json_t *body,
                  const struct json_t *given, struct json_t *person);

#endif
