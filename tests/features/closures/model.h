/* A model of the staffed hours, by the half hour. It shares no code with the product. Time is
 * counted in slots from the midnight that begins day 0, which is a Tuesday. */
#ifndef FEATURES_CLOSURES_MODEL_H
#define FEATURES_CLOSURES_MODEL_H

#include <stdint.h>

enum { DAY = 48, DAYS = 120, SLOTS = DAY * DAYS, DUTIES = 8, HOLIDAY_ROW = 7 };
enum { DESK_OPENS = 17, DESK_CLOSES = 35 };

/* Each row is a set of slots. Without a week, the desk is staffed on working days. */
struct model_week {
    bool exists, shifts_as_monday;
    uint64_t open[HOLIDAY_ROW + 1], staffed[HOLIDAY_ROW + 1];
};

enum model_place { MODEL_UNCHOSEN, MODEL_AT_STATION, MODEL_BY_PHONE };
struct model_duty {
    unsigned weekdays; /* 0: it has `day` instead */
    int day, starts, ends;
    enum model_place place;
    bool follows_phone;
    bool overrules;  /* Staff have said that its person comes in spite of the closures. */
    int from, until; /* the slots in which the content has it */
};

struct model_station {
    struct model_week weeks[3];
    int week_of[DAYS];
    bool is_holiday[DAYS], is_worked[DAYS];
    bool is_away[SLOTS], is_shut[SLOTS];
    struct model_duty duties[DUTIES];
    bool has_night_phone;
};

bool model_is_open(const struct model_station *model, int slot); /* or not known to be shut */
bool model_is_working(const struct model_station *model, int slot);
bool model_is_there(const struct model_station *model, int slot);
/* Returns the set of duties whose phone is answered. */
unsigned model_list_duties(const struct model_station *model, int slot);
/* These return the slot at whose start the time ends. */
int model_add_days(const struct model_station *model, int slot, int days);
int model_add_hours(const struct model_station *model, int slot, int hours);

#endif
