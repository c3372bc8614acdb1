#include "core/fleet/update_state.h"

#include "base/str.h"

#define UPDATE_NAME(name, text) text,
static const char *const names[] = {UPDATE_STATE_LIST(UPDATE_NAME)};

const char *update_state_name(enum update_state state)
{
    return names[state];
}

enum update_state update_state_parse(const char *name)
{
    for (enum update_state state = 0; state < UPDATE_STATE_COUNT; state++) {
        if (str_equal(name, names[state])) {
            return state;
        }
    }
    return UPDATE_FAILED;
}

bool update_state_is_failure(enum update_state state)
{
    return state >= UPDATE_NO_SPACE;
}

bool update_state_is_retried(enum update_state state)
{
    return state >= UPDATE_NO_SPACE && state <= UPDATE_INTERRUPTED;
}

bool update_id_is_valid(const char *id)
{
    unsigned char bytes[UPDATE_ID_BYTES];
    return hex_decode(id, bytes, sizeof bytes);
}
