#include "store/mechanism.h"

const struct mechanism mechanism_figures = {0};
