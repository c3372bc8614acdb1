/* Teams, kinds of events and broadcasts. The rules of catalogue.h hold. */
#ifndef FEATURES_TEAMS_CONTENT_H
#define FEATURES_TEAMS_CONTENT_H

#include "core/content/catalogue/catalogue.h"
#include "core/content/catalogue/ever.h"

/* Activities, by their ids. */
struct series_list {
    const char *const *ids;
    size_t len;
};
bool series_list_has(struct series_list list, const char *series);

struct team {
    const char *id, *station, *icon;
    const char *page; /* in whose stead it is listed with the others */
    struct text name, line;
    bool does_perform; /* 文艺队: it is watched; the others help */
    int32_t members;   /* 0: not said */
    struct text works; /* what it performs, or does */
    struct series_list meet, learn;
    const char *request; /* by which it is invited, or "" */
    const char *join;    /* the request by which one joins it, or "" */
    const char *settles; /* FIELD.OPTION of those requests that names it, or "" */
};

/* A kind of event of which staff note what came (features/teams/recap.h). */
struct occasion {
    const char *id, *station, *icon;
    struct text name;
    struct series_list series; /* whose sessions are of this kind; none: it stands in no calendar */
    bool is_confidential;      /* it is counted, and nothing is told of it */
    const struct text *sayings; /* ready sentences */
    size_t sayings_len;
    const char *page;    /* where what was noted is told, or "" */
    const char *request; /* whose page leads there, as those of its series do; or "" */
};

/* An activity that can be watched on a phone. Addresses are what a code holds; "": none. */
struct broadcast {
    const char *id, *station, *series;
    const char *live, *replay;
    struct text themes;
    const struct broadcast_date {
        day_number day; /* by the series' rhythm, also where the session was moved */
        struct text name;
        const char *live, *replay;
    } * dates;
    size_t dates_len;
};

/* NULL: there is none. */
const struct team *catalogue_find_team(const struct catalogue *catalogue, const char *id);
const struct occasion *catalogue_find_occasion(const struct catalogue *catalogue, const char *id);
/* For records: these also find a retired object (core/store/records/retired.h). */
const struct team *catalogue_recall_team(const struct catalogue *catalogue, const char *id);
const struct occasion *catalogue_recall_occasion(const struct catalogue *catalogue, const char *id);
/* The first that lists the series. */
const struct occasion *catalogue_occasion_of(const struct catalogue *catalogue, const char *series);
const struct broadcast *catalogue_broadcast_of(const struct catalogue *catalogue,
                                               const char *series);
/* What is so of that day's: its own where content has that, else what is so of all. */
struct broadcast_date broadcast_on(const struct broadcast *broadcast, day_number day);

CATALOGUE_LIST(catalogue_teams, struct team, CONTENT_TEAM)
CATALOGUE_LIST(catalogue_occasions, struct occasion, CONTENT_OCCASION)
CATALOGUE_LIST(catalogue_broadcasts, struct broadcast, CONTENT_BROADCAST)
CATALOGUE_EVER(catalogue_team_ever, struct team, CONTENT_TEAM)

extern const struct schema teams_schema;
extern const struct catalogue_part teams_catalogue;

#endif
