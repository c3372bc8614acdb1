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

/* The most outside readers for which a resident is asked to consent. The resident is not asked
 * about any further reader, which therefore gets no data. */
enum { OUTSIDE_READERS_MAX = 8 };

struct outside_reader {
    /* The reader's id is "SOURCE.ID", without a space and shorter than CONTENT_ID_SIZE. The source
     * of a system with an API key is "api". Ops hold this id, so it is never given to another
     * reader. */
    const char *id;
    struct text name;
};

struct outside_readers {
    struct outside_reader all[OUTSIDE_READERS_MAX];
    size_t n;
};

struct outsiders {
    char station[KIOSK_ID_SIZE];
    struct outside_readers systems; /* the systems whose API key has the right `personal` */
    unsigned providers;             /* CONSENT_BY_… of core/i18n/consent.h */
    /* True if one of the providers texts verification codes that confirm a phone number. */
    bool sends_codes;
};

/* Returns the outside systems and message providers of one station. The texts are in the arena. */
struct outsiders outsiders_read(struct store *store, const char *station, struct arena *arena);
/* Updates the setting from which kiosks learn the outside systems and providers. Hub only. */
enum status outsiders_tell(struct store *store) MUST_CHECK;

/* Adds a reader, unless it is there or the list is full. */
void outside_readers_add(struct outside_readers *readers, struct outside_reader reader);
/* Returns the reader with this id, or NULL. */
const struct outside_reader *outside_readers_find(const struct outside_readers *readers,
                                                  const char *id);

#endif
