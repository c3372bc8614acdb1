#include "features/timetables/model.h"

#include <stddef.h>

constexpr int BITS = 24;

enum sort model_sort(int programme)
{
    return (enum sort)(programme % SORTS);
}

const struct model_session *model_session(const struct model *model, struct date_of date)
{
    return &model->sessions[date.programme][date.day][date.slot];
}

struct timetable model_timetable(const struct model *model, int programme, int day)
{
    struct timetable timetable = model->first[programme];
    int since[KEYS][BITS] = {{0}}, night = (day + 1) * DAY - 1;
    for (int i = 0; i < model->publications_len; i++) {
        const struct model_publication *one = &model->publications[i];
        if (one->about.programme != programme || night < one->from || night >= one->until) {
            continue;
        }
        for (int key = 0; key < KEYS; key++) {
            /* For a key that lists single dates, a publication affects only the dates that it added
             * or removed. */
            bool is_dates = key == KEY_EXCEPT || key == KEY_ALSO || key == KEY_HOLIDAYS;
            int changed = is_dates ? one->values.of[key] ^ one->before.of[key] : ~0;
            for (int bit = 0; (one->keys >> key & 1) != 0 && bit < BITS; bit++) {
                if ((changed & 1 << bit) != 0 && one->from >= since[key][bit]) {
                    timetable.of[key] ^= (timetable.of[key] ^ one->values.of[key]) & 1 << bit;
                    since[key][bit] = one->from;
                }
            }
        }
    }
    return timetable;
}

/* Returns the latest move or closing notice of the session that was not taken back, or NULL. */
static const struct model_publication *find_about(const struct model *model, struct date_of date,
                                                  unsigned does)
{
    for (int i = model->publications_len - 1; i >= 0; i--) {
        const struct model_publication *one = &model->publications[i];
        if (one->does == does && one->until == FOR_GOOD && one->about.day == date.day &&
            one->about.programme == date.programme && one->about.slot == date.slot) {
            return one;
        }
    }
    return nullptr;
}

static bool has_session(const struct model *model, struct date_of date)
{
    struct timetable timetable = model_timetable(model, date.programme, date.day);
    const int *of = timetable.of;
    int day = date.day, weekday = (day + FIRST_WEEKDAY) % 7, start = date.slot * HALF_HOUR;
    bool is_holiday = (model_timetable(model, CALENDAR, date.day).of[KEY_HOLIDAYS] >> day & 1) != 0;
    bool is_usual = model_sort(date.programme) == MORNING
                        ? (of[KEY_WEEKDAYS] >> weekday & 1) != 0
                        : of[KEY_WORKING_DAYS] == 0 || (weekday < 5 && !is_holiday);
    bool is_left_out = (of[KEY_EXCEPT] >> day & 1) != 0 || day < of[KEY_FROM] ||
                       (of[KEY_UNTIL] != 0 && day > of[KEY_UNTIL]) ||
                       (of[KEY_SKIP_HOLIDAYS] != 0 && is_holiday);
    bool has_slot = model_sort(date.programme) != ROOM ||
                    (of[KEY_STARTS] <= start && start < of[KEY_ENDS] &&
                     (start - of[KEY_STARTS]) % (of[KEY_SLOT_MINUTES] * 60) == 0);
    return of[KEY_RETIRED] == 0 && has_slot &&
           ((of[KEY_ALSO] >> day & 1) != 0 || (is_usual && !is_left_out));
}

static struct model_session make_session(struct date_of date, struct timetable timetable,
                                         const struct model_publication *move)
{
    const int *of = timetable.of;
    bool is_room = model_sort(date.programme) == ROOM;
    bool is_elsewhere = move != nullptr && move->moved_where != 0;
    int start = is_room ? date.slot * HALF_HOUR : of[KEY_STARTS];
    int end = is_room ? start + of[KEY_SLOT_MINUTES] * 60 : of[KEY_ENDS];
    struct hours usual = {date.day * DAY + start, date.day * DAY + end};
    return (struct model_session){.exists = true,
                                  .needs_room = of[KEY_ROOM] != 0 && !is_elsewhere,
                                  .hours = move != nullptr ? move->moved_to : usual,
                                  .where = is_elsewhere ? move->moved_where : of[KEY_WHERE],
                                  .timetable = timetable,
                                  .move = move};
}

/* Computes the expected session of a date. One that staff moved to another day follows the
 * timetable of that day, but not its repeat rule or its holidays. */
static struct model_session plan(const struct model *model, struct date_of date,
                                 const struct model_publication *move)
{
    int day = move != nullptr ? move->moved_to.start / DAY : date.day;
    struct timetable timetable = model_timetable(model, date.programme, day);
    bool exists = timetable.of[KEY_RETIRED] == 0 && (day != date.day || has_session(model, date));
    return exists ? make_session(date, timetable, move) : (struct model_session){.move = move};
}

static bool overlaps_begun_slot(const struct model *model, struct date_of date, int start, int now)
{
    for (date.slot--; date.slot >= 0; date.slot--) {
        const struct model_session *slot = model_session(model, date);
        if (slot->exists && slot->hours.start <= now && slot->hours.end > start) {
            return true;
        }
    }
    return false;
}

static bool is_room_needed(const struct model *model, int room, struct hours hours)
{
    for (int day = 0; day < DAYS; day++) {
        const struct model_session *class = &model->sessions[room - ROOM + MORNING][day][0];
        if (class->exists && class->needs_room && !class->is_off &&
            class->hours.start < hours.end && hours.start < class->hours.end) {
            return true;
        }
    }
    return false;
}

/* Returns whether the programme is retired on any day from today to the day that the session was
 * moved to. A move that was undone too late to take effect does not outlast such a retirement, even
 * one that ends before that day. */
static bool is_retired_before(const struct model *model, const struct model_publication *move,
                              int now)
{
    bool is = false;
    for (int day = now / DAY; day <= move->moved_to.start / DAY; day++) {
        is = is || model_timetable(model, move->about.programme, day).of[KEY_RETIRED] != 0;
    }
    return is;
}

static void follow_session(struct model *model, struct date_of date, int now)
{
    struct model_session *session = &model->sessions[date.programme][date.day][date.slot];
    if (session->exists && session->hours.end <= now) {
        return;
    }
    const struct model_publication *move = find_about(model, date, MOVES);
    bool has_begun = session->exists && session->hours.start <= now;
    struct timetable usual =
        has_begun ? session->timetable : model_timetable(model, date.programme, date.day);
    struct hours wanted = make_session(date, usual, move).hours;
    if (session->exists && (has_begun ? wanted.end : wanted.start) <= now) {
        move = session->move;
    }
    struct model_session next = plan(model, date, move);
    if (move != nullptr && move->until != FOR_GOOD && is_retired_before(model, move, now)) {
        next = (struct model_session){.move = nullptr};
    }
    struct model_session kept = make_session(date, session->timetable, move);
    if ((has_begun && kept.hours.start <= now) ||
        (session->exists && next.exists && next.hours.start <= now)) {
        *session = kept;
    } else if (!next.exists || (next.hours.start > now &&
                                !overlaps_begun_slot(model, date, next.hours.start, now))) {
        *session = next;
    }
    session->is_off = model->is_called_off[date.programme][date.day][date.slot] ||
                      find_about(model, date, CLOSES) != nullptr ||
                      (model_sort(date.programme) == ROOM &&
                       is_room_needed(model, date.programme, session->hours));
}

void model_follow(struct model *model, int now)
{
    for (int programme = 0; programme < PROGRAMMES; programme++) {
        int slots = model_sort(programme) == ROOM ? SLOTS : 1;
        for (int i = 0; i < DAYS * slots; i++) {
            follow_session(model, (struct date_of){programme, i / slots, i % slots}, now);
        }
    }
}

bool model_has_hours(const struct model *model, int room, struct hours hours, int now)
{
    while (hours.start < hours.end) {
        const struct model_session *slot = model_session(
            model, (struct date_of){room, hours.start / DAY, hours.start % DAY / HALF_HOUR});
        if (!slot->exists || (slot->is_off && slot->hours.end > now)) {
            return false;
        }
        hours.start = slot->hours.end;
    }
    return hours.start == hours.end;
}
