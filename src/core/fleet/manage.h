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

/* Lists the station's kiosks in the arena, in the order of their enrolment and with the retired
 * ones last. Returns their number. */
size_t kiosk_list(struct store *store, const char *station, instant now, struct arena *arena,
                  struct kiosk_health **out);
int64_t kiosk_count_troubled(struct store *store, const char *station, instant now,
                             struct arena *arena);

/* kiosk_check_name checks a new name and writes nothing, and kiosk_rename stores it. An empty
 * `name` removes the given name. */
enum admin_refusal kiosk_check_name(struct store *store, const struct member *by, const char *id,
                                    const char *name);
enum status kiosk_rename(struct store *store, const struct member *by, const char *id,
                         const char *name, enum admin_refusal *refusal) MUST_CHECK;
/* Call this after an enrolment. If another kiosk of the station has this kiosk's name, this kiosk
 * goes back to its default name, "Kiosk N", or to its id if that name is taken too. */
enum status kiosk_make_name_unique(struct store *store, const struct kiosk_row *kiosk) MUST_CHECK;
enum status kiosk_retire(struct store *store, const struct member *by, const char *id,
                         enum admin_refusal *refusal) MUST_CHECK;

/* Stores the hash of an enrolment token, whose secret must be random. The token can then enrol one
 * kiosk within KIOSK_TOKEN_S. A token that is stored already is left as it is. */
enum status kiosk_token_add(struct store *store, const struct member *by,
                            const struct enrol_token *token,
                            enum admin_refusal *refusal) MUST_CHECK;
/* Returns whether the enrolment token can still be used. Sets `kiosk` to the id of the kiosk that
 * has used it, or "". */
bool kiosk_token_is_open(struct store *store, const struct enrol_token *token, instant now,
                         char kiosk[KIOSK_ID_SIZE]);
int64_t kiosk_tokens_count_open(struct store *store, const char *station, instant now);
/* Invalidates the station's unused enrolment tokens. */
enum status kiosk_tokens_end(struct store *store, const struct member *by, const char *station,
                             enum admin_refusal *refusal) MUST_CHECK;

#endif
