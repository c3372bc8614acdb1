#include "core/migrations/migrations.h"

/* Hub: features/notifications/channel.h. '' is a channel for staff. */
const char format_33_party_channels[] =
    "ALTER TABLE channel ADD COLUMN party TEXT NOT NULL DEFAULT '';";
