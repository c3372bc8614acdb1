#include "core/migrations/migrations.h"

const char format_12_form_drafts[] =
    /* Hub: what staff have typed into a web form and not yet submitted (core/staff/form_draft.h).
     */
    "CREATE TABLE form_draft("
    "  member TEXT NOT NULL,"
    "  form TEXT NOT NULL," /* names the form and its subject, by ids only */
    "  box BLOB NOT NULL,"  /* encrypted for the hub's key */
    "  saved_at INTEGER NOT NULL,"
    "  PRIMARY KEY(member, form)"
    ") STRICT;";
