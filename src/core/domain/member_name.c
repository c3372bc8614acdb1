#include "core/domain/member_name.h"

#include <string.h>

#include "base/utf8.h"

constexpr int LATIN_NAME_SIZE = 48;

bool member_name_is_valid(const char *name)
{
    return name[0] != '\0' &&
           (strlen(name) < LATIN_NAME_SIZE || utf8_count(name) <= MEMBER_NAME_CHARACTERS);
}
