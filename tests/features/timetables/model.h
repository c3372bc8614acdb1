/* The sessions that staff expect after their publications. It uses none of the product's code.
 *
 * A date follows the publications that cover it, and the one that began last wins. A session that
 * has begun keeps its timetable, one that is over keeps everything, and no edit puts a session into
 * the past. Days count from the first day of the history, and times are seconds since its start. */
#ifndef FEATURES_TIMETABLES_MODEL_H
#define FEATURES_TIMETABLES_MODEL_H

#include <stdint.h>

enum { DAYS = 13, DAY = 86400, HOUR = 3600, HALF_HOUR = 1800, SLOTS = 48, FOR_GOOD = INT32_MAX };
enum { FIRST_WEEKDAY = 1 /* Tuesday */, PUBLICATIONS_MAX = 200 };

/* Each of the two stations has one programme of each sort. The morning class may need the station's
 * room. */
enum sort { MORNING, EVENING, ROOM, SORTS };
enum { PROGRAMMES = 2 * SORTS, CALENDAR = PROGRAMMES };

/* The keys of a programme's timetable. A value that is a set of days is a bit mask, and a key that
 * the content leaves out has the value 0. */
enum key {
    KEY_WEEKDAYS,
    KEY_WORKING_DAYS,
    KEY_EXCEPT,
    KEY_ALSO,
    KEY_FROM,
    KEY_UNTIL,
    KEY_SKIP_HOLIDAYS,
    KEY_STARTS,
    KEY_ENDS,
    KEY_SLOT_MINUTES,
    KEY_SLOTS_MAX,
    KEY_CAPACITY,
    KEY_PARTY_MAX,
    KEY_WAITING_MAX,
    KEY_KIOSK_PLACES,
    KEY_TURN_MINUTES,
    KEY_ROOM,
    KEY_WHERE,
    KEY_WHEN,
    KEY_WHO,
    KEY_COST,
    KEY_RETIRED,
    KEY_HOLIDAYS, /* Only the CALENDAR programme has this key. */
    KEYS,
};
struct timetable {
    int of[KEYS];
};

/* Identifies a session. For an event `slot` is 0, and for a room it is the number of the half hour
 * in the day. */
struct date_of {
    int programme, day, slot;
};
struct hours {
    int start, end;
};

struct model_publication {
    enum { SETS_KEYS, MOVES, CLOSES } does;
    /* The session concerned. A SETS_KEYS publication uses only its programme. */
    struct date_of about;
    int from, until;
    /* The keys that this publication sets, as a bit mask with the bit 1 << key for each. */
    unsigned keys;
    struct timetable before, values;
    struct hours moved_to;
    int moved_where; /* The place that the session moves to, or 0 for its usual place. */
};

struct model_session {
    bool exists, is_off, needs_room;
    struct hours hours;
    int where;
    struct timetable timetable;
    const struct model_publication *move;
};

struct model {
    struct timetable first[PROGRAMMES + 1];
    struct model_publication publications[PUBLICATIONS_MAX];
    int publications_len;
    /* Whether staff have called the session off at short notice. */
    bool is_called_off[PROGRAMMES][DAYS][SLOTS];
    struct model_session sessions[PROGRAMMES][DAYS][SLOTS];
};

enum sort model_sort(int programme);
struct timetable model_timetable(const struct model *model, int programme, int day);
const struct model_session *model_session(const struct model *model, struct date_of date);
/* Updates the model's sessions. Call it after each publication, undone publication and cancelled
 * session. */
void model_follow(struct model *model, int now);
/* Returns whether the room's slots cover exactly these hours, and each of them is open or already
 * over. */
bool model_has_hours(const struct model *model, int room, struct hours hours, int now);

#endif
