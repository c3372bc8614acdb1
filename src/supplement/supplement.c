#include "store/mechanism.h"

const struct mechanism mechanism_supplement = {0};
