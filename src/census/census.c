#include "store/mechanism.h"

const struct mechanism mechanism_census = {0};
