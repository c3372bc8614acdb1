/* What staff were promised about care, as a list of facts for each elder and the answers that
 * follow from it. It uses no code of the product. */
#ifndef FEATURES_CARE_MONTHS_MODEL_H
#define FEATURES_CARE_MONTHS_MODEL_H

#include <stddef.h>

#include "base/instant.h"
#include "core/domain/calendar.h"

enum { STATIONS = 2, GRIDS = 4, NOBODY = -1, EVERYWHERE = -1, FACTS_MAX = 500, ID_SIZE = 40 };

/* The results of entries, and then what the register and a door sensor say. */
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
    int grid, building;       /* where the elder lived when it was noted */
    bool is_undone, is_fixed; /* A fixed entry is neither taken back nor restored any more. */
    char op[ID_SIZE];
};

enum role { GREETER, OFFICER, MANAGER, ENDED };
struct post {
    enum role role;
    int station;
    unsigned grids; /* a bit for each */
};

enum watch { NO_WATCH, CURTAIN, DAILY_CALL, LIFE_SENSOR };
enum transfer { NO_TRANSFER, WAITING, DECLINED };

struct elder {
    char id[ID_SIZE];
    int grid, building, steward, stands_in_for;
    enum watch watch;
    bool is_gone, has_sensor;
    int sensor_grid, sensor_building; /* where she lived when it was put up */
    day_number since;
    instant opened_at, merged_at;
    enum transfer transfer;
    instant asked_at;
    struct fact facts[FACTS_MAX]; /* by their day, and within it as they were noted */
    size_t n;
};

struct expectation {
    bool has_failed, is_failure_late; /* The steward follows it up; the manager has it too. */
    bool is_failure_open;             /* After a merge a doubtful failure may be listed. */
    bool is_unreached, must_ring;     /* in an emergency response; for two hours */
    bool is_visit_due;                /* A knock that reached nobody leaves it so. */
    bool is_in_hospital, has_sign, is_asked, is_answer_late, is_unconfirmed;
    bool is_curtain_unkept, may_be_unkept, may_have_alert;
    day_number failed_on, away_on, absent_until; /* These go on after a transfer. */
};

static inline int station_of_grid(int grid)
{
    return grid / (GRIDS / STATIONS);
}

void model_add_fact(struct elder *elder, struct fact fact);
struct expectation model_expect(const struct elder *elder, instant now);
/* Whether somebody with this post may be a steward at the station. */
bool model_is_in_post(struct post post, int station);
/* Whether the post covers the grid's files, whoever their steward is. */
bool model_covers(struct post post, int grid);

#endif
