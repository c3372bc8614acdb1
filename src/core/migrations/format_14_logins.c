#include "core/migrations/migrations.h"

const char format_14_logins[] = "";
