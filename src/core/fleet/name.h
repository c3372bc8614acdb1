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

/* The name. The result lies in the arena. */
const char *kiosk_name(struct store *store, struct arena *arena, enum lang lang, const char *id);

/* The two halves of that, for code that loads first and draws later. `given` is "" if the kiosk
 * has not been given a name. */
void kiosk_name_read(struct store *store, const char *id, char given[KIOSK_NAME_SIZE]);
const char *kiosk_name_say(struct arena *arena, enum lang lang, const char *id, const char *given);

/* The name after that of a station or an address: "Wutong Lane, Kiosk 1". */
const char *kiosk_name_at(struct arena *arena, enum lang lang, const char *place, const char *name);

/* For the effect of the op `kiosk_name`, at the hub. */
enum status kiosk_name_write(struct store *store, const char *id, const char *given) MUST_CHECK;

#endif
