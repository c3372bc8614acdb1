/* Reads and writes the table of alarms (alarm.h). An update adds information to a row instead of
 * replacing the row. Private to this folder. */
#ifndef FEATURES_EMERGENCY_ALARM_ROW_H
#define FEATURES_EMERGENCY_ALARM_ROW_H

#include "features/emergency/alarm.h"
#include "lib/db/columns.h"

struct query;

#define ALARM_COLUMN_LIST(FIRST, NEXT)                                                             \
    FIRST(ALARM_COLUMN_ID, "id")                                                                   \
    NEXT(ALARM_COLUMN_STATION, "station")                                                          \
    NEXT(ALARM_COLUMN_KIOSK, "kiosk")                                                              \
    NEXT(ALARM_COLUMN_KIND, "kind")                                                                \
    NEXT(ALARM_COLUMN_WHAT_ZH, "what_zh")                                                          \
    NEXT(ALARM_COLUMN_WHAT_EN, "what_en")                                                          \
    NEXT(ALARM_COLUMN_WHERE_ZH, "where_zh")                                                        \
    NEXT(ALARM_COLUMN_WHERE_EN, "where_en")                                                        \
    NEXT(ALARM_COLUMN_RAISED_BY, "raised_by")                                                      \
    NEXT(ALARM_COLUMN_TAKEN_BY, "taken_by")                                                        \
    NEXT(ALARM_COLUMN_CLOSED_BY, "closed_by")                                                      \
    NEXT(ALARM_COLUMN_RESULT, "result")                                                            \
    NEXT(ALARM_COLUMN_RAISED_AT, "raised_at")                                                      \
    NEXT(ALARM_COLUMN_DUE_AT, "due_at")                                                            \
    NEXT(ALARM_COLUMN_TAKEN_AT, "taken_at")                                                        \
    NEXT(ALARM_COLUMN_ARRIVED_AT, "arrived_at")                                                    \
    NEXT(ALARM_COLUMN_CLOSED_AT, "closed_at")                                                      \
    NEXT(ALARM_COLUMN_IS_BY_LINK, "is_by_link")                                                    \
    NEXT(ALARM_COLUMN_LINK_AT, "link_at")                                                          \
    NEXT(ALARM_COLUMN_LAPSED_AT, "lapsed_at")                                                      \
    NEXT(ALARM_COLUMN_LINK_BY, "link_by")                                                          \
    NEXT(ALARM_COLUMN_CONFIRMED_BY, "confirmed_by")                                                \
    NEXT(ALARM_COLUMN_DROPPED_AT, "dropped_at")                                                    \
    NEXT(ALARM_COLUMN_TICKET, "ticket")                                                            \
    NEXT(ALARM_COLUMN_IS_DISCREET, "is_discreet")
enum { COLUMNS_NUMBERED(ALARM_COLUMN_LIST) };

#define ALARM_COLUMNS COLUMNS_SQL(ALARM_COLUMN_LIST)

/* Reads an alarm from a query that has selected ALARM_COLUMNS. */
void alarm_row_read(struct query *query, struct alarm *out);
/* Reads the alarm's row, even if the op that raised it has not arrived and only a later one, such
 * as a staff member taking it, has. If there is no row, *out has only the id. */
void alarm_row_find_any(struct store *store, const char *id, struct alarm *out);
/* Clears who took the alarm if it was taken through the link in a notification. It stays taken only
 * if a signed-in staff member took it or confirmed that. */
void alarm_row_strip_link(struct alarm *alarm);
/* Merges the fields of `news` into the alarm's row. If two staff members did the same thing, such
 * as taking the alarm, the earlier one counts. */
void alarm_row_add(struct store *store, const struct alarm *news);
/* Updates the alarm's place after staff have corrected its request. A discreet alarm keeps its
 * neutral wording. */
void alarm_row_set_place(struct store *store, const struct alarm *news);
/* At the hub: queues the alarm's row for the kiosks that it concerns, and for all that have
 * received it before. */
void alarm_row_mark(struct store *store, const char *id);

#endif
