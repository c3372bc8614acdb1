#include "core/migrations/migrations.h"

const char format_16_editor[] =
    /* Hub: the pictures that staff have uploaded (features/publishing/uploads.h). No op holds their
     * bytes, so a rebuild leaves this table alone. */
    "CREATE TABLE uploaded_picture("
    "  hash TEXT NOT NULL PRIMARY KEY,"
    "  width INTEGER NOT NULL,"
    "  height INTEGER NOT NULL,"
    "  at INTEGER NOT NULL,"
    "  bytes BLOB NOT NULL"
    ") STRICT;"

    /* Hub: the last version of each object that a publication removed
       (core/store/records/retired.h). */
    "CREATE TABLE retired_content("
    "  id TEXT NOT NULL,"
    "  kind TEXT NOT NULL,"
    "  body TEXT NOT NULL,"
    "  PRIMARY KEY(id, kind)"
    ") STRICT;"

    /* Hub: how private each form and activity has been (features/publishing/guard.h). */
    "CREATE TABLE content_privacy("
    "  family TEXT NOT NULL," /* 'request' or 'bookable' */
    "  id TEXT NOT NULL,"
    "  marks TEXT NOT NULL," /* core/content/diff/privacy.h */
    "  PRIMARY KEY(family, id)"
    ") STRICT, WITHOUT ROWID;";
