#include "core/migrations/migrations.h"

const char format_15_indexes[] = "";
