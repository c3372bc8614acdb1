/* What content says of needs and offers; the head of kiosk-config/demo/resources.yaml tells the
 * keys. A set is ids with a dot between them, as a ledger's path can hold it; of grids and times ""
 * means all. */
#ifndef FEATURES_MATCHING_CONTENT_H
#define FEATURES_MATCHING_CONTENT_H

#include <stddef.h>
#include <stdint.h>

#include "base/arena.h"
#include "core/content/catalogue/catalogue.h"
#include "core/content/catalogue/ever.h"
#include "core/content/catalogue/text.h"

/* When somebody can help, or needs help. */
#define OFFER_TIME_LIST(X) X(WEEKDAY, "weekday") X(EVENING, "evening") X(WEEKEND, "weekend")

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
    instant retired_at; /* 0: it is in force */
};

struct partner_offer {
    const char *id; /* PARTNER.OFFER */
    struct text name;
    const char *kind, *grids, *times;
    bool is_skill;
};

/* Requests of this kind in these estates are suggested to the partner, or go straight to it. */
struct partner_route {
    const char *request;
    const char *estates; /* a set; "": everywhere */
    bool is_straight;
    const char *member;     /* who is responsible then, or "" */
    int32_t answer_minutes; /* 0: as usual */
};

/* A partner's id as an outside reader (features/consent/outsiders.h) begins with this. */
#define PARTNER_READER "partner."

struct partner {
    const char *id, *station, *icon, *phone;
    struct text name;
    const struct partner_offer *offers;
    size_t offers_len;
    const struct partner_route *routes;
    size_t routes_len;
    const char *reader;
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
    instant retired_at; /* 0: it is in force */
};

/* NULL: the station has none. */
const struct matching *catalogue_find_matching(const struct catalogue *catalogue,
                                               const char *station);
const struct help *catalogue_find_help(const struct catalogue *catalogue, const char *id);
const struct partner *catalogue_find_partner(const struct catalogue *catalogue, const char *id);
/* For records: these also find a retired object (core/store/records/retired.h). */
const struct matching *catalogue_recall_matching(const struct catalogue *catalogue,
                                                 const char *station);
const struct help *catalogue_recall_help(const struct catalogue *catalogue, const char *id);
const struct partner *catalogue_recall_partner(const struct catalogue *catalogue, const char *id);
/* Whether the partner has a route for this kind, in any estate. */
bool partner_has_route(const struct partner *partner, const char *request);
/* Whether requests of this kind can be needs, by some of their answers at least. */
bool catalogue_has_needs(const struct catalogue *catalogue, const char *request);

bool id_set_has(const char *set, const char *id);
/* The first id of *set, which goes on behind it; NULL: no more. */
const char *id_set_next(struct arena *arena, const char **set);
const char *id_set_with(struct arena *arena, const char *set, const char *id);
/* Whether they have an id in common, or one of them is "". */
bool id_sets_meet(struct arena *arena, const char *one, const char *other);

CATALOGUE_LIST(catalogue_helps, struct help, CONTENT_HELP)
CATALOGUE_LIST(catalogue_partners, struct partner, CONTENT_PARTNER)
CATALOGUE_LIST(catalogue_matchings, struct matching, CONTENT_MATCHING)
CATALOGUE_EVER(catalogue_help_ever, struct help, CONTENT_HELP)
CATALOGUE_EVER(catalogue_partner_ever, struct partner, CONTENT_PARTNER)

extern const struct schema matching_schema;
extern const struct catalogue_part matching_catalogue;

#endif
