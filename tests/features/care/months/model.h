/* A model of the care rules as staff were promised them: a list of facts for each elder, and the
 * expectations that follow. It uses no code of the product. */
#ifndef FEATURES_CARE_MONTHS_MODEL_H
#define FEATURES_CARE_MONTHS_MODEL_H

#include <stddef.h>

#include "base/instant.h"
#include "core/domain/calendar.h"

enum { STATIONS = 2, GRIDS = 4, NOBODY = -1, EVERYWHERE = -1, FACTS_MAX = 500, ID_SIZE = 40 };

/* What can be learnt about an elder: first the results of visits and calls, then what the register
 * of residents and a door sensor say. */
enum fact_kind {
    SEEN,
    NO_ANSWER,
    PHONED,
    UNANSWERED,
    LATER,
    AWAY,
    HOSPITAL,
    HOME,
    MOVED,
    OPEN,
    SHUT,
    UNSEEN,
    REACHED,
    UNREACHED,
    GOING,
    SAID_HOSPITAL,
    SAID_HOME,
    DOOR_OPENED,
};

struct fact {
    enum fact_kind kind;
    day_number day, back_on;
    instant at;
    int grid, building;       /* where the elder lived when this fact was recorded */
    bool is_undone, is_fixed; /* A fixed entry can no longer be undone or restored. */
    char op[ID_SIZE];
};

enum role { GREETER, OFFICER, MANAGER, ENDED };
struct post {
    enum role role;
    int station;
    unsigned grids; /* the areas (grids) that the post covers, one bit for each */
};

enum watch { NO_WATCH, CURTAIN, DAILY_CALL, LIFE_SENSOR };
enum transfer { NO_TRANSFER, WAITING, DECLINED };

struct elder {
    char id[ID_SIZE];
    int grid, building, steward, stands_in_for;
    enum watch watch;
    bool is_gone, has_sensor;
    int sensor_grid, sensor_building; /* where the elder lived when the sensor was installed */
    day_number since;
    instant opened_at, merged_at;
    enum transfer transfer;
    instant asked_at;
    /* sorted by their day, and within a day in the order in which they were noted */
    struct fact facts[FACTS_MAX];
    size_t n;
};

struct expectation {
    /* A visit has failed, and the elder's responsible worker must follow it up. Once that is late,
     * the manager is told too. */
    bool has_failed, is_failure_late;
    /* After two care files are merged, it is uncertain whether a failed visit is still listed, so
     * the checks accept either. */
    bool is_failure_open;
    /* The elder was not reached in an emergency response. After two hours of that, an alert must
     * ring. */
    bool is_unreached, must_ring;
    bool is_visit_due; /* A visit stays due after a knock that reached nobody. */
    bool is_in_hospital, has_sign, is_asked, is_answer_late, is_unconfirmed;
    bool is_curtain_unkept, may_be_unkept, may_have_alert;
    /* These dates carry over when the elder is transferred to another station. */
    day_number failed_on, away_on, absent_until;
};

static inline int station_of_grid(int grid)
{
    return grid / (GRIDS / STATIONS);
}

void model_add_fact(struct elder *elder, struct fact fact);
struct expectation model_expect(const struct elder *elder, instant now);
/* Returns whether somebody with this post may be the worker responsible for a care file (its
 * steward) at the station. */
bool model_is_in_post(struct post post, int station);
/* Returns whether the post covers all care files of the area `grid`, whoever is responsible for
 * each. */
bool model_covers(struct post post, int grid);

#endif
