#include "core/migrations/migrations.h"

const char format_11_census[] =
    /* Hub: what a stock figure was at the end of a month (features/stats/snapshots/census.h). Sums
       only. */
    "CREATE TABLE census("
    "  station TEXT NOT NULL,"
    "  day INTEGER NOT NULL," /* the month's last */
    "  figure TEXT NOT NULL,"
    "  grid TEXT NOT NULL," /* '': the whole station, which has its row even where that is 0 */
    "  n INTEGER NOT NULL,"
    "  PRIMARY KEY(station, day, figure, grid)"
    ") STRICT, WITHOUT ROWID;"

    /* Hub: what the station's terminals were told last (features/stats/snapshots/portrait.h). */
    "CREATE TABLE portrait("
    "  station TEXT PRIMARY KEY,"
    "  board TEXT NOT NULL"
    ") STRICT;"

    /* Hub: the census's own notes on a station, which stand in no op. */
    "CREATE TABLE census_note("
    "  station TEXT PRIMARY KEY,"
    "  since INTEGER NOT NULL,"     /* the day on which it first had figures */
    "  too_early INTEGER NOT NULL," /* a month's last day, counted by a clock that was ahead */
    "  portrayed INTEGER NOT NULL," /* the day on which the portrait was last made, */
    "  entered INTEGER NOT NULL,"   /* how many the register had taken by then, */
    "  terms TEXT NOT NULL"         /* and what content said */
    ") STRICT;";
