#include "features/closures/model.h"

constexpr int SATURDAY_ROW = 5;

static int find_weekday(int day)
{
    return (day + 1) % 7;
}

static const struct model_week *find_week(const struct model_station *model, int slot)
{
    return &model->weeks[model->week_of[slot / DAY]];
}

static bool has_slot(const struct model_station *model, const uint64_t *rows, int slot)
{
    int day = slot / DAY;
    bool is_monday = model->is_worked[day] && find_week(model, slot)->shifts_as_monday;
    int row;
    if (model->is_holiday[day]) {
        row = HOLIDAY_ROW;
    } else if (is_monday) {
        row = 0;
    } else {
        row = find_weekday(day);
    }
    return (rows[row] >> slot % DAY & 1) != 0;
}

bool model_is_open(const struct model_station *model, int slot)
{
    const struct model_week *week = find_week(model, slot);
    return !model->is_shut[slot] && (!week->exists || has_slot(model, week->open, slot));
}

bool model_is_working(const struct model_station *model, int slot)
{
    const struct model_week *week = find_week(model, slot);
    int day = slot / DAY;
    if (model->is_away[slot] || week->exists) {
        return !model->is_away[slot] && has_slot(model, week->staffed, slot);
    }
    return !model->is_holiday[day] && (find_weekday(day) < SATURDAY_ROW || model->is_worked[day]) &&
           slot % DAY >= DESK_OPENS && slot % DAY < DESK_CLOSES;
}

static bool is_published(const struct model_duty *duty, int slot)
{
    return duty->from <= slot && slot < duty->until;
}

static bool begins_on(const struct model_station *model, const struct model_duty *duty, int day,
                      int slot)
{
    bool is_usual = day < 0 || !model->is_holiday[day];
    for (const struct model_duty *one = model->duties; one < model->duties + DUTIES; one++) {
        is_usual = is_usual && !(is_published(one, slot) && one->weekdays == 0 && one->day == day);
    }
    return duty->weekdays == 0 ? duty->day == day
                               : is_usual && (duty->weekdays >> find_weekday(day) & 1) != 0;
}

unsigned model_list_duties(const struct model_station *model, int slot)
{
    unsigned all = 0;
    for (int i = 0; i < DUTIES; i++) {
        const struct model_duty *duty = &model->duties[i];
        int day = slot / DAY - (slot % DAY < duty->starts);
        if (is_published(duty, slot) && slot < day * DAY + duty->ends &&
            begins_on(model, duty, day, slot) &&
            (!model->is_away[slot] || duty->overrules || duty->place == MODEL_BY_PHONE)) {
            all |= 1U << i;
        }
    }
    return all;
}

bool model_is_there(const struct model_station *model, int slot)
{
    bool is_there = model_is_working(model, slot);
    unsigned answered = model_list_duties(model, slot);
    for (int i = 0; i < DUTIES; i++) {
        const struct model_duty *duty = &model->duties[i];
        bool is_named = duty->weekdays == 0 && duty->day == slot / DAY;
        is_there =
            is_there || ((answered >> i & 1) != 0 && (duty->place == MODEL_AT_STATION ||
                                                      (duty->place == MODEL_UNCHOSEN && is_named)));
    }
    return is_there;
}

int model_add_days(const struct model_station *model, int slot, int days)
{
    int end = 0;
    for (int at = (slot / DAY + 1) * DAY; at < SLOTS && (days > 0 || at % DAY != 0); at++) {
        if (model_is_working(model, at)) {
            days -= end <= at - at % DAY;
            end = at + 1;
        }
    }
    return end;
}

int model_add_hours(const struct model_station *model, int slot, int hours)
{
    int latest = model_add_days(model, slot, 1);
    for (int left = 2 * hours; left > 0 && slot < latest; slot++) {
        left -= model_is_working(model, slot);
    }
    return slot;
}
