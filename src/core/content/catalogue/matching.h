/* What content says of needs and offers; the head of kiosk-config/demo/resources.yaml tells the
 * keys. A set is ids with a dot between them, as a ledger's path can hold it; of grids and times ""
 * means all. */
#ifndef CORE_CONTENT_CATALOGUE_MATCHING_H
#define CORE_CONTENT_CATALOGUE_MATCHING_H

#include <stddef.h>
#include <stdint.h>

#include "base/arena.h"
#include "core/content/catalogue/text.h"

struct catalogue;
struct json_t;
struct reader;

/* Requests of one kind; with answers (FIELD.OPTION), those that have one of them. */
struct help_form {
    const char *request;
    const char *const *answers;
    size_t answers_len;
};

struct help {
    const char *id, *station, *icon;
    struct text name;
    const char *request; /* by which visitors ask for it */
    const struct help_form *needs, *offered;
    size_t needs_len, offered_len;
};

struct partner_offer {
    const char *id; /* PARTNER.OFFER */
    struct text name;
    const char *kind, *grids, *times;
    bool is_skill;
};

struct partner {
    const char *id, *station, *icon, *phone;
    struct text name;
    const struct partner_offer *offers;
    size_t offers_len;
};

struct matching {
    const char *id, *station;
    const char *page;   /* in whose stead visitors see the offers */
    const char *series; /* the council, or "" */
    int32_t days;       /* for which an offer that staff enter stands, unless it is confirmed */
    const struct matching_form {
        const char *request; /* by which visitors offer something */
        bool is_skill;
    } * forms;
    size_t forms_len;
    const struct matching_time {
        const char *time;
        const char *const *answers; /* FIELD.OPTION of any request that mean it */
        size_t answers_len;
    } * times;
    size_t times_len;
    struct matching_jobs {
        const char *page;    /* "": the station has none */
        const char *request; /* by which employers offer one, or "" */
        int32_t days;
    } jobs;
};

/* NULL: the station has none. */
const struct matching *catalogue_find_matching(const struct catalogue *catalogue,
                                               const char *station);
const struct help *catalogue_find_help(const struct catalogue *catalogue, const char *id);
const struct partner *catalogue_find_partner(const struct catalogue *catalogue, const char *id);
/* Whether requests of this kind can be needs, by some of their answers at least. */
bool catalogue_has_needs(const struct catalogue *catalogue, const char *request);

bool id_set_has(const char *set, const char *id);
/* The first id of *set, which goes on behind it; NULL: no more. */
const char *id_set_next(struct arena *arena, const char **set);
const char *id_set_with(struct arena *arena, const char *set, const char *id);
const char *id_set_without(struct arena *arena, const char *set, const char *id);
/* Whether they have an id in common, or one of them is "". */
bool id_sets_meet(struct arena *arena, const char *one, const char *other);

void read_help(struct reader *reader, const struct json_t *row, void *out);
void read_partner(struct reader *reader, const struct json_t *row, void *out);
void read_matching(struct reader *reader, const struct json_t *row, void *out);

#endif
