#include "core/migrations/migrations.h"

const char format_13_resident_texts[] = "";
