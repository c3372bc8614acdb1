#include "core/migrations/migrations.h"

const char format_14_missed_words[] =
    /* The ops whose envelopes hold words that a search did not find
       (features/missed_words/missed_words.h). A kiosk keeps its own until the hub has answered. */
    "CREATE TABLE missed_words("
    "  op INTEGER PRIMARY KEY,"
    "  station TEXT NOT NULL,"
    "  at INTEGER NOT NULL,"
    "  is_dismissal INTEGER NOT NULL"
    ") STRICT;"
    "CREATE INDEX missed_words_station ON missed_words(station, at);";
