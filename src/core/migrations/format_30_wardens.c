#include "core/migrations/migrations.h"

/* Hub: features/wardens/warden.h. A report's person is '' if it is about the building. */
const char format_30_wardens[] = "CREATE TABLE warden("
                                 " member TEXT PRIMARY KEY,"
                                 " estate TEXT NOT NULL,"
                                 " building INTEGER NOT NULL) STRICT, WITHOUT ROWID;"
                                 "CREATE TABLE warden_elder("
                                 " member TEXT NOT NULL,"
                                 " person TEXT NOT NULL,"
                                 " PRIMARY KEY(member, person)) STRICT, WITHOUT ROWID;"
                                 "CREATE TABLE warden_report("
                                 " member TEXT NOT NULL,"
                                 " op INTEGER NOT NULL,"
                                 " person TEXT NOT NULL,"
                                 " is_door INTEGER NOT NULL,"
                                 " PRIMARY KEY(member, op)) STRICT, WITHOUT ROWID;";
