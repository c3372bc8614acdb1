#include "core/migrations/migrations.h"

const char format_14_logins[] =
    /* Hub: the logins of the staff web page (core/staff/login.h). */
    "CREATE TABLE login("
    "  id TEXT NOT NULL PRIMARY KEY," /* a keyed hash of the browser's cookie */
    "  member TEXT NOT NULL,"
    "  box BLOB NOT NULL," /* encrypted under the cookie */
    "  lang INTEGER NOT NULL,"
    "  boot INTEGER NOT NULL,"     /* the start of the machine that seen_ms belongs to */
    "  seen_ms INTEGER NOT NULL,"  /* the last click, by the monotonic clock */
    "  seen_at INTEGER NOT NULL,"  /* the same by the wall clock */
    "  lasted_ms INTEGER NOT NULL" /* from signing in to that click */
    ") STRICT;"
    /* Hub: phones on which a staff member signs in by PIN alone (core/staff/linked_phone.h). */
    "CREATE TABLE linked_phone("
    "  id TEXT NOT NULL PRIMARY KEY," /* a keyed hash of the phone's cookie */
    "  member TEXT NOT NULL,"
    "  sign_key BLOB NOT NULL," /* a renewed badge has another one, which ends the link */
    "  box BLOB NOT NULL,"      /* the badge's code, encrypted under the cookie */
    "  kind TEXT NOT NULL,"
    "  linked_at INTEGER NOT NULL,"
    "  used_at INTEGER NOT NULL,"
    "  wrong_pins INTEGER NOT NULL"
    ") STRICT;"
    "CREATE INDEX linked_phone_member ON linked_phone(member);";
