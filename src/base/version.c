#include "base/version.h"

#include "base/version_number.h"

const char version_text[] = VERSION_NUMBER;
