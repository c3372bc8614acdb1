#include "formats/migrations.h"

const char format_11_census[] =
    /* Hub: what a stock figure was at the end of a month (census/census.h). Sums only. */
    "CREATE TABLE census("
    "  station TEXT NOT NULL,"
    "  day INTEGER NOT NULL," /* the month's last */
    "  figure TEXT NOT NULL,"
    "  grid TEXT NOT NULL," /* '': the whole station, which has its row even where that is 0 */
    "  n INTEGER NOT NULL,"
    "  PRIMARY KEY(station, day, figure, grid)"
    ") STRICT, WITHOUT ROWID;";
