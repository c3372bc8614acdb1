/* The one name by which people know a kiosk: the name that a manager has given it, or else "Kiosk
 * N" by the number in its id. Given names are settings, which kiosks of every release store, so an
 * older kiosk knows them as soon as it is upgraded. */
#ifndef CORE_FLEET_NAME_H
#define CORE_FLEET_NAME_H

#include "base/arena.h"
#include "base/lang.h"
#include "base/status.h"

struct store;

enum { KIOSK_NAME_SIZE = 64, KIOSK_NAME_CHARACTERS = 20 };

/* Returns the kiosk's name, allocated in the arena. */
const char *kiosk_name(struct store *store, struct arena *arena, enum lang lang, const char *id);

/* These two do kiosk_name's work in two parts, reading the database and formatting the name, for
 * code that loads first and draws later. `given` is "" if the kiosk has not been given a name. */
void kiosk_name_read(struct store *store, const char *id, char given[KIOSK_NAME_SIZE]);
const char *kiosk_name_say(struct arena *arena, enum lang lang, const char *id, const char *given);

/* Returns a kiosk's name after that of a station or an address, as in "Wutong Lane, Kiosk 1". */
const char *kiosk_name_at(struct arena *arena, enum lang lang, const char *place, const char *name);

/* Stores a kiosk's given name. The hub calls this when it applies the op `kiosk_name`. */
enum status kiosk_name_write(struct store *store, const char *id, const char *given) MUST_CHECK;

#endif
