/* Makes a new station from a head's answers and the example programmes, and publishes it as
 * `yizhanctl load` would. The first station brings the shared content. A further station changes
 * no other station, and adds to the shared content only a category that its programmes need. */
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
    struct setup_answers answers; /* which setup_check has accepted */
    struct nearby nearby;         /* which nearby_check has accepted */
    struct setup_lacking lacking;
    struct opening_week week;
    const char *night_phone; /* "" if there is none */
    enum handling handling;  /* of the reports */
    /* Their keys. A programme stays off if it is unknown, or if `facts` lacks an answer. With a
     * model, they are the keys of the optional parts that are taken. */
    const char *const *programmes;
    size_t programmes_len;
    json_t *facts; /* the answers to their questions (service/setup/questions.h) */
    bool is_first; /* The head began on a hub without a station. */
    /* The hub runs without --counter, so only the station's content can keep the staff web page on.
     */
    bool needs_counter_page;
    day_number today;
};

/* True until the hub has content. */
bool setup_is_needed(struct store *store);
/* Only a head of all stations may start one. */
bool setup_may(const struct member *member);
/* The id of the station that makes this order a repeated one, as from a double click or a second
 * tab, or NULL. */
const char *setup_find_started(struct store *store, const char *name, bool is_first);

/* The id that a new station with this name gets. */
const char *setup_make_id(const struct examples *examples, const char *name);
/* Makes the content that the order leads to, and stores nothing. The examples serve only this one
 * order. After OK the caller ends *out with addition_fini. ERR_PARSE: the result is not valid
 * content, and the log says why. */
enum status setup_make_station(struct examples *examples, const struct setup_order *order,
                               const char **station, struct addition *out) MUST_CHECK;
/* Call it inside a batch. *station is the new station's id, or that of setup_find_started.
 * ERR_AUTH: the member may not. */
enum status setup_start_station(struct store *store, const struct setup_order *order,
                                struct arena *arena, const char **station) MUST_CHECK;
/* Removes the tiles that open a category whose forms the station all declines. */
void setup_remove_empty_tiles(json_t *content, const char *station);

#endif
