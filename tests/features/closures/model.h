/* A model of the staffed hours, by the half hour. It shares no code with the product. Time is
 * counted in slots from the midnight that begins day 0, which is a Tuesday. */
#ifndef FEATURES_CLOSURES_MODEL_H
#define FEATURES_CLOSURES_MODEL_H

#include <stdint.h>

enum { DAY = 48, DAYS = 120, SLOTS = DAY * DAYS, DUTIES = 8, HOLIDAY_ROW = 7 };
enum { DESK_OPENS = 17, DESK_CLOSES = 35 };

/* A week's open and staffed hours. Each array element is one weekday, or holidays, as a bit set of
 * half-hour slots. If `exists` is false, the desk is staffed on working days. */
struct model_week {
    bool exists, shifts_as_monday;
    uint64_t open[HOLIDAY_ROW + 1], staffed[HOLIDAY_ROW + 1];
};

enum model_place { MODEL_UNCHOSEN, MODEL_AT_STATION, MODEL_BY_PHONE };
struct model_duty {
    /* the duty's weekdays as a bit set; 0 if it is on the single `day` instead */
    unsigned weekdays;
    int day, starts, ends;
    enum model_place place;
    bool follows_phone;
    bool overrules; /* Staff have said that the person on this duty comes despite any closure. */
    /* the range of half-hour slots during which the published content has this duty */
    int from, until;
};

struct model_station {
    struct model_week weeks[3];
    int week_of[DAYS];
    bool is_holiday[DAYS], is_worked[DAYS];
    bool is_away[SLOTS], is_shut[SLOTS];
    struct model_duty duties[DUTIES];
    bool has_night_phone;
};

/* Returns whether the station is open in this half-hour slot. One without weekly hours counts as
 * open unless a closure shuts it. */
bool model_is_open(const struct model_station *model, int slot);
bool model_is_working(const struct model_station *model, int slot);
bool model_is_there(const struct model_station *model, int slot);
/* Returns, as a bit set, the duties whose phone is answered in this half-hour slot. */
unsigned model_list_duties(const struct model_station *model, int slot);
/* These add a time limit in days or hours to `slot`, and return the half-hour slot at whose start
 * it ends. */
int model_add_days(const struct model_station *model, int slot, int days);
int model_add_hours(const struct model_station *model, int slot, int hours);

#endif
