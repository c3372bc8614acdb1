#include "core/migrations/migrations.h"

const char format_29_consent[] =
    /* Hub: features/consent/agreement.h. */
    "CREATE TABLE consent("
    "  op INTEGER NOT NULL PRIMARY KEY, ticket TEXT NOT NULL, reader TEXT NOT NULL,"
    "  is_agreed INTEGER NOT NULL, member TEXT NOT NULL, at INTEGER NOT NULL) STRICT;"
    "CREATE INDEX consent_ticket ON consent(ticket, op);"

    /* Hub: features/api_keys/api_key.h. */
    "ALTER TABLE api_key ADD COLUMN reader TEXT NOT NULL DEFAULT '';";
