/* Everybody outside the station who could get personal data: the readers, for each of whom a
 * resident is asked, and the providers of texts, which are only named. The hub finds them in its
 * keys and channels. Kiosks get them in the setting `outsiders`, so they know them offline too:
 *
 *   {"readers": [{id name stations}…], "providers": [{kind stations codes}…]}
 *
 * `stations` has a space between its ids, and "" means all. `codes` is there, and true, if the
 * provider sends confirmation codes. */
#ifndef FEATURES_CONSENT_OUTSIDERS_H
#define FEATURES_CONSENT_OUTSIDERS_H

#include "base/arena.h"
#include "core/content/catalogue/text.h"
#include "core/store/store.h"

/* Nobody is asked about a further reader, so that one gets nothing. */
enum { OUTSIDE_READERS_MAX = 8 };

struct outside_reader {
    /* "SOURCE.ID", without a space and shorter than CONTENT_ID_SIZE. The source of a system with a
     * key is "api". Ops hold this id, so it is never given to another reader. */
    const char *id;
    struct text name;
};

struct outside_readers {
    struct outside_reader all[OUTSIDE_READERS_MAX];
    size_t n;
};

struct outsiders {
    char station[KIOSK_ID_SIZE];
    struct outside_readers systems; /* with the right `personal` */
    unsigned providers;             /* CONSENT_BY_… of core/i18n/consent.h */
    bool sends_codes;               /* one of the providers does */
};

/* Returns those of one station. The texts are in the arena. */
struct outsiders outsiders_read(struct store *store, const char *station, struct arena *arena);
/* Hub: brings the kiosks' setting up to date. */
enum status outsiders_tell(struct store *store) MUST_CHECK;

/* Adds a reader, unless it is there or the list is full. */
void outside_readers_add(struct outside_readers *readers, struct outside_reader reader);
/* NULL: the list has no reader with this id. */
const struct outside_reader *outside_readers_find(const struct outside_readers *readers,
                                                  const char *id);

#endif
