/* Makes a new station from a manager's answers and the example programmes, and publishes it as
 * `yizhanctl load` would. The first station also installs the content that all stations share. A
 * further station changes no other station, and adds to the shared content only a category that its
 * programmes need. */
#ifndef SERVICE_SETUP_STATION_H
#define SERVICE_SETUP_STATION_H

#include "core/domain/calendar.h"
#include "core/domain/member.h"
#include "service/setup/answers.h"
#include "service/setup/handling.h"
#include "service/setup/installer.h"
#include "service/setup/lacking.h"
#include "service/setup/nearby.h"

struct setup_order {
    const struct member *by;
    const char *kind;
    const char *model; /* the station that it is copied from (service/setup/second.h), or NULL */
    struct setup_answers answers; /* must have passed setup_check */
    struct nearby nearby;         /* must have passed nearby_check */
    struct setup_lacking lacking;
    struct opening_week week;
    const char *night_phone; /* "" if there is none */
    enum handling handling;  /* how the station handles residents' reports */
    /* The keys of the programmes to install. A programme is skipped if it is unknown, or if `facts`
     * lacks an answer. With a model, these are the keys of the optional parts to copy. */
    const char *const *programmes;
    size_t programmes_len;
    json_t *facts; /* the answers to the programmes' questions (service/setup/questions.h) */
    bool is_first; /* The manager began the wizard on a hub without a station. */
    /* The hub runs without --counter, so only the station's content can keep the staff web page on.
     */
    bool needs_counter_page;
    day_number today;
};

/* True until the hub has content. */
bool setup_is_needed(struct store *store);
/* Returns whether the member may create a station, which only a manager of all stations may. */
bool setup_may(const struct member *member);
/* Returns the id of the station that the same wizard form has already created, as after a double
 * click or in a second tab, or NULL. */
const char *setup_find_started(struct store *store, const char *name, bool is_first);

/* The id that a new station with this name gets. */
const char *setup_make_id(const struct examples *examples, const char *name);
/* Builds the content for the new station that `order` describes, and stores nothing. `examples` can
 * be used for only one such call. After OK the caller frees *out with addition_fini. ERR_PARSE
 * means that the result is not valid content, and the log says why. */
enum status setup_make_station(struct examples *examples, const struct setup_order *order,
                               const char **station, struct addition *out) MUST_CHECK;
/* Creates and publishes the station. Call it inside a batch. *station is the new station's id, or
 * that from setup_find_started. Returns ERR_AUTH if the member lacks the right. */
enum status setup_start_station(struct store *store, const struct setup_order *order,
                                struct arena *arena, const char **station) MUST_CHECK;
/* Removes each tile that opens a category of which the station has declined every form. */
void setup_remove_empty_tiles(json_t *content, const char *station);

#endif
