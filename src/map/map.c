#include "store/mechanism.h"

const struct mechanism mechanism_map = {0};
