#include "core/migrations/migrations.h"

const char format_10_teams[] =
    /* What came of an event (features/teams/recap.h). Replicated to its station. */
    "CREATE TABLE recap("
    "  event TEXT PRIMARY KEY," /* a session's id, or OCCASION.DATE.HHMM */
    "  station TEXT NOT NULL,"
    "  programme TEXT NOT NULL," /* its series or occasion */
    "  day INTEGER NOT NULL,"    /* on which it took place */
    "  came INTEGER NOT NULL,"
    "  minutes INTEGER NOT NULL," /* 0: staff say that there is nothing to note */
    "  words TEXT NOT NULL,"      /* for everybody to read */
    "  teams TEXT NOT NULL,"      /* ids with a space between them */
    "  version INTEGER NOT NULL,"
    "  by TEXT NOT NULL,"
    "  op INTEGER NOT NULL" /* that wrote it here; 0: the feed did */
    ") STRICT, WITHOUT ROWID;"
    "CREATE INDEX recap_day ON recap(station, day);"
    "CREATE INDEX recap_programme ON recap(programme, day);"
    /* Its teams once more, to be looked up by. */
    "CREATE TABLE recap_team("
    "  event TEXT NOT NULL,"
    "  team TEXT NOT NULL,"
    "  day INTEGER NOT NULL,"
    "  PRIMARY KEY(event, team)"
    ") STRICT, WITHOUT ROWID;"
    "CREATE INDEX recap_team_day ON recap_team(team, day);"

    /* Volunteers and students (features/teams/volunteer.h). At the hub only. */
    "CREATE TABLE volunteer("
    "  id TEXT PRIMARY KEY," /* of the op that put them on the list, hexadecimal */
    "  station TEXT NOT NULL,"
    "  op INTEGER NOT NULL," /* whose envelope has the name; 0: they were taken off the list */
    "  is_student INTEGER NOT NULL"
    ") STRICT, WITHOUT ROWID;"
    "CREATE INDEX volunteer_station ON volunteer(station, op);"
    "CREATE TABLE volunteer_hours("
    "  volunteer TEXT NOT NULL,"
    "  event TEXT NOT NULL," /* as in recap; OCCASION.DATE.0000: noted by hand */
    "  day INTEGER NOT NULL,"
    "  minutes INTEGER NOT NULL,"
    "  PRIMARY KEY(volunteer, event)"
    ") STRICT, WITHOUT ROWID;"
    "CREATE INDEX volunteer_hours_event ON volunteer_hours(event);";
