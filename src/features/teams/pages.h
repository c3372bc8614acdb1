/* The two ledgers of this folder, and what their pages share. */
#ifndef FEATURES_TEAMS_PAGES_H
#define FEATURES_TEAMS_PAGES_H

#include "core/pages/ledger.h"

/* events                      what is over and not noted
 * events/what[/ID[/UNTIL]]    any other event: of which occasion, on which day
 * events/dates/ID[/UNTIL]     … the same of an activity
 * events/month/DATE           what was noted
 * events/note/EVENT/…         the form (recap_form.c)
 * events/one/EVENT[/drop]     one that is noted */
extern const struct ledger recap_ledger;
/* volunteers[/at/EVENT][/find|found|name|new]   the list; with an event, who helped at it
 * volunteers/one/ID/…                           hours, name, certificate */
extern const struct ledger volunteer_ledger;

/* ---- pages.c ---- */
/* Whether the member keeps these records, and the station does: its content has an occasion, or
 * events were imported. */
bool teams_are_kept(const struct ledger_call *call);
/* "1.5 h". */
const char *teams_hours(struct ledger_call *call, int64_t minutes);
/* As people say it, with its year unless that is this one; and as it stands in a path. */
const char *teams_day(struct ledger_call *call, day_number day);
const char *teams_date(struct ledger_call *call, day_number day);
bool teams_day_parse(const char *text, day_number *out);
/* Its id where content has lost it. */
const char *teams_grid_name(struct ledger_call *call, const char *id);
/* What an event was, also where content has lost it. */
const char *teams_event_name(struct ledger_call *call, const char *event);
/* A row, a small button or the main one that only leads somewhere. */
void teams_lead(struct ledger_call *call, enum outline_part_kind kind, const char *id,
                enum msg label, const char *go);
/* The times that are offered to tap, in minutes: the n-th, 0 past the last. */
int32_t teams_minutes_offered(size_t n);
/* Rows `occasion.ID` for those of the station that stand in no calendar, leading to PATH/ID. */
void teams_put_occasions(struct ledger_call *call, const char *path);
/* Rows `day.N` for the days up to `until`, a date or "" for today, which lead to go(day); and the
 * way to earlier ones, PATH/DATE. go answers NULL where there is nothing on that day. */
void teams_put_days(struct ledger_call *call, const char *path, const char *until,
                    const char *(*go)(struct ledger_call *call, day_number day));

/* ---- recap_form.c ---- */
bool recap_form_show(struct ledger_call *call);

/* ---- volunteer_list.c ---- */
struct volunteer {
    const char *id, *name;
    bool is_student;
};
/* One of the call's station whose name is there. */
bool volunteer_open(struct ledger_call *call, const char *id, struct volunteer *out);
/* The name that was typed, and the rows that put it on the list or, with an id, correct that one's.
 * False: none was typed. */
bool volunteer_put_kinds(struct ledger_call *call, const char *id, const char *then);
const struct ledger_deed *volunteer_hours_deed(struct ledger_call *call, const char *id,
                                               const char *event, int32_t minutes,
                                               const char *then);
/* Who helped at the event, with commas between them; "": nobody. */
const char *volunteers_at(struct ledger_call *call, const char *event);

/* ---- volunteer_page.c ---- */
bool volunteer_page_show(struct ledger_call *call);

#endif
