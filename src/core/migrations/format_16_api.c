#include "core/migrations/migrations.h"

const char format_16_api[] = "";
