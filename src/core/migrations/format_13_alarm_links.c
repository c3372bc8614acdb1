#include "core/migrations/migrations.h"

const char format_13_alarm_links[] = "";
