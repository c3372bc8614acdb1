#include "features/teams/pages.h"

#include <string.h>

#include "base/str.h"
#include "core/store/internal.h"
#include "core/store/retired.h"
#include "features/teams/content.h"
#include "features/teams/recap.h"

bool teams_are_kept(const struct ledger_call *call)
{
    for (size_t i = 0; i < catalogue_len(call->catalogue, CONTENT_OCCASION); i++) {
        if (catalogue_is_for(catalogue_occasions(call->catalogue)[i].station, call->station)) {
            return ledger_may(call, RIGHT_EDIT, "");
        }
    }
    return db_int(call->store->db, 0,
                  "SELECT 1 FROM recap WHERE station = ?1 AND batch > '' LIMIT 1", "s",
                  call->station) != 0 &&
           ledger_may(call, RIGHT_EDIT, "");
}

const char *teams_hours(struct ledger_call *call, int64_t minutes)
{
    enum { HOUR = 60 };
    const char *hours = LN(call, minutes / HOUR), *rest = LN(call, minutes % HOUR);
    if (minutes % (HOUR / 2) == 0) {
        return LF(call, MSG_RECAP_HOURS, minutes % HOUR == 0 ? hours : LP(call, "%s.5", hours));
    }
    return minutes < HOUR ? LF(call, MSG_RECAP_MINUTES, rest)
                          : LF(call, MSG_RECAP_HOURS_MINUTES, hours, rest);
}

const char *teams_day(struct ledger_call *call, day_number day)
{
    bool is_this_year = date_of_day(day).year == date_of_day(day_of_instant(call->now)).year;
    return (is_this_year ? text_day : text_date_year)(call->arena, call->lang,
                                                      instant_of_day(day, 0));
}

const char *teams_date(struct ledger_call *call, day_number day)
{
    char *text = arena_alloc(call->arena, DATE_TEXT_SIZE);
    date_write(day, text);
    return text;
}

const char *teams_grid_name(struct ledger_call *call, const char *id)
{
    for (size_t i = 0; i < call->catalogue->grids_len; i++) {
        if (str_equal(call->catalogue->grids[i].id, id)) {
            return text_in(call->catalogue->grids[i].name, call->lang);
        }
    }
    return id;
}

bool teams_day_parse(const char *text, day_number *out)
{
    enum { FIRST_YEAR = 2000, LAST_YEAR = 2999 }; /* so that days around it are days too */
    struct date date;
    bool is_good = date_parse(text, &date) && date.year >= FIRST_YEAR && date.year <= LAST_YEAR;
    if (is_good) {
        *out = day_of_date(date);
    }
    return is_good;
}

const char *teams_event_name(struct ledger_call *call, const char *event)
{
    struct recap_subject subject;
    struct recap recap;
    if (recap_find(call->store, event, call->arena, &recap) && recap.minutes > 0 &&
        recap.title[0] != '\0') {
        return recap.title;
    }
    const char *id = arena_strndup(call->arena, event, strcspn(event, "."));
    struct text name = recap_subject_find(call->catalogue, event, &subject)
                           ? subject.name
                           : retired_find_title(call->store, false, id, call->arena);
    return text_is_empty(name) ? LT(call, MSG_RECAP_UNNAMED) : text_in(name, call->lang);
}

void teams_lead(struct ledger_call *call, enum outline_part_kind kind, const char *id,
                enum msg label, const char *go)
{
    ledger_add(call,
               (struct outline_part){.kind = kind, .id = id, .label = LT(call, label), .go = go});
}

int32_t teams_minutes_offered(size_t n)
{
    static const int32_t minutes[] = {30, 60, 90, 120, 150, 180, 210, 240, 300, 360, 420, 480};
    return n < sizeof minutes / sizeof minutes[0] ? minutes[n] : 0;
}

void teams_put_occasions(struct ledger_call *call, const char *path)
{
    for (size_t i = 0; i < catalogue_len(call->catalogue, CONTENT_OCCASION); i++) {
        const struct occasion *occasion = &catalogue_occasions(call->catalogue)[i];
        if (occasion->series.len == 0 && catalogue_is_for(occasion->station, call->station)) {
            ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                                   .id = LP(call, "occasion.%s", occasion->id),
                                                   .icon = occasion->icon,
                                                   .label = text_in(occasion->name, call->lang),
                                                   .go = LP(call, "%s/%s", path, occasion->id)});
        }
    }
}

void teams_put_days(struct ledger_call *call, const char *path, const char *until,
                    const char *(*go)(struct ledger_call *call, day_number day))
{
    enum { ROWS = 14, REACH_DAYS = 400 };
    day_number today = day_of_instant(call->now), day = today;
    if (!teams_day_parse(until, &day) || day > today) {
        day = today;
    }
    int n = 0;
    for (day_number end = day - REACH_DAYS; day > end && n < ROWS; day--) {
        const char *to = go(call, day);
        if (to != NULL) {
            ledger_add(call, (struct outline_part){.kind = OUTLINE_CHOICE,
                                                   .id = LP(call, "day.%d", ++n),
                                                   .label = teams_day(call, day),
                                                   .go = to});
        }
    }
    if (n == ROWS) {
        teams_lead(call, OUTLINE_TOOL, "day.earlier", MSG_RECAP_EARLIER,
                   LP(call, "%s/%s", path, teams_date(call, day)));
    } else if (n == 0) {
        ledger_note(call, OUTLINE_INFO, LT(call, MSG_RECAP_NO_DAYS), NULL);
    }
}
