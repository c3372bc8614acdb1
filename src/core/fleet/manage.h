/* Listing, naming, enrolling and retiring kiosks, for yizhanctl and the staff web page.
 * core/staff/administration.h explains `by`. */
#ifndef CORE_FLEET_MANAGE_H
#define CORE_FLEET_MANAGE_H

#include "core/crypto/enrolment.h"
#include "core/fleet/trouble.h"
#include "core/staff/administration.h"

enum { KIOSK_TOKEN_S = DAY_S };

struct kiosk_health {
    struct fleet_status status;
    bool has_vitals;
    struct vitals vitals;
    struct trouble *troubles; /* the worst first */
    size_t troubles_len;
};

/* The station's kiosks in the order of their enrolment, the retired ones last, in the arena. */
size_t kiosk_list(struct store *store, const char *station, instant now, struct arena *arena,
                  struct kiosk_health **out);
int64_t kiosk_count_troubled(struct store *store, const char *station, instant now,
                             struct arena *arena);

/* `name` "" takes the given name away. The check writes nothing. */
enum admin_refusal kiosk_check_name(struct store *store, const struct member *by, const char *id,
                                    const char *name);
enum status kiosk_rename(struct store *store, const struct member *by, const char *id,
                         const char *name, enum admin_refusal *refusal) MUST_CHECK;
/* After an enrolment. If another kiosk of its station has its name, it goes by its number again,
 * or by its id if that name is taken too. */
enum status kiosk_make_name_unique(struct store *store, const struct kiosk_row *kiosk) MUST_CHECK;
enum status kiosk_retire(struct store *store, const struct member *by, const char *id,
                         enum admin_refusal *refusal) MUST_CHECK;

/* Stores the hash of a token whose secret is random. It then enrols one kiosk within
 * KIOSK_TOKEN_S. A token that is stored already is left as it is. */
enum status kiosk_token_add(struct store *store, const struct member *by,
                            const struct enrol_token *token,
                            enum admin_refusal *refusal) MUST_CHECK;
/* Whether the token can still be used. `kiosk` is the one that has used it, or "". */
bool kiosk_token_is_open(struct store *store, const struct enrol_token *token, instant now,
                         char kiosk[KIOSK_ID_SIZE]);
int64_t kiosk_tokens_count_open(struct store *store, const char *station, instant now);
/* Ends the station's unused tokens. */
enum status kiosk_tokens_end(struct store *store, const struct member *by, const char *station,
                             enum admin_refusal *refusal) MUST_CHECK;

#endif
