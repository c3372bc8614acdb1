#include "store/mechanism.h"

const struct mechanism mechanism_reports = {0};
