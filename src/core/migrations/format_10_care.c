#include "core/migrations/migrations.h"

const char format_10_care[] =
    /* Care files. Terminals have those of their station, without `sealed`. */
    "CREATE TABLE care_file("
    " person TEXT PRIMARY KEY,"
    " station TEXT NOT NULL,"
    " steward TEXT NOT NULL,"                 /* a member, or '' */
    " is_carried INTEGER NOT NULL DEFAULT 0," /* in an emergency */
    " sealed INTEGER NOT NULL DEFAULT 0,"     /* the op whose envelope has needs and ability */
    " opened_at INTEGER NOT NULL,"
    " signed_at INTEGER NOT NULL DEFAULT 0," /* the pairing agreement */
    " closed_at INTEGER NOT NULL DEFAULT 0);"
    "CREATE INDEX care_file_open ON care_file(station, closed_at);"
    "CREATE INDEX care_file_steward ON care_file(steward, closed_at);"

    /* The kinds of care that somebody gets now. What is due follows from the entries. */
    "CREATE TABLE care_rhythm("
    " person TEXT NOT NULL,"
    " kind TEXT NOT NULL,"
    " since INTEGER NOT NULL," /* a day */
    " consent TEXT NOT NULL,"  /* who gave it, or '' */
    " PRIMARY KEY(person, kind));"

    "CREATE TABLE care_entry("
    " id TEXT PRIMARY KEY," /* of its op, hexadecimal */
    " op INTEGER NOT NULL," /* its row; 0 where a terminal has it from the hub */
    " person TEXT NOT NULL,"
    " day INTEGER NOT NULL," /* of which it tells */
    " at INTEGER NOT NULL,"  /* when it was made */
    " turn INTEGER NOT NULL,"
    " way TEXT NOT NULL,"
    " result TEXT NOT NULL,"
    " member TEXT NOT NULL," /* '' where nobody looked */
    " grid TEXT NOT NULL,"
    " undone TEXT NOT NULL DEFAULT '');" /* the op that took it back */
    "CREATE INDEX care_entry_person ON care_entry(person, day);"

    /* What else happened to a file, and who looked into it. Hub only. */
    "CREATE TABLE care_event("
    " person TEXT NOT NULL,"
    " turn INTEGER NOT NULL,"
    " at INTEGER NOT NULL,"
    " kind TEXT NOT NULL,"
    " member TEXT NOT NULL,"
    " ref TEXT NOT NULL," /* by kind: a steward, a kind of care, a ticket */
    " consent TEXT NOT NULL,"
    " PRIMARY KEY(person, kind, turn));";
