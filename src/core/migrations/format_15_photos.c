#include "core/migrations/migrations.h"

const char format_15_photos[] =
    /* Hub: the photos of requests (features/requests/photos.h). The JPEG is in the envelope of
       `op`, and `step` is the op that the photo came with. */
    "CREATE TABLE request_photo("
    "  ticket TEXT NOT NULL,"
    "  op INTEGER NOT NULL,"
    "  step INTEGER NOT NULL,"
    "  at INTEGER NOT NULL,"
    "  PRIMARY KEY(ticket, op)"
    ") STRICT, WITHOUT ROWID;";
