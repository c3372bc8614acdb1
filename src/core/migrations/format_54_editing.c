#include "core/migrations/migrations.h"

const char format_54_editing[] =
    /* enum member_editing (core/domain/member.h) */
    "ALTER TABLE member ADD COLUMN editing INTEGER NOT NULL DEFAULT 0;";
