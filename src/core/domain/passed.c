#include "core/domain/passed.h"

#include <string.h>

#include "base/str.h"

static const char *const words[] = {"", "passed", "accepted", "finished"};

const char *passed_word(enum passed passed)
{
    return words[passed];
}

enum passed passed_of(const char *word)
{
    for (enum passed passed = PASSED_ON; passed <= PASSED_FINISHED; passed++) {
        if (str_equal(words[passed], word)) {
            return passed;
        }
    }
    return PASSED_NO;
}

size_t passed_measure_system(const char *owner)
{
    size_t len = strlen(owner), ending = strlen(PASSED_SYSTEM_ENDING);
    return len > ending && str_equal(owner + len - ending, PASSED_SYSTEM_ENDING) ? len - ending : 0;
}

enum request_state passed_state_for(enum request_state state, enum passed passed, enum op_kind kind)
{
    bool is_answer = kind == OP_CONFIRM || kind == OP_REOPEN || kind == OP_REDO;
    return is_answer && passed == PASSED_FINISHED && request_is_open(state) ? REQUEST_DONE : state;
}

const char *passed_told_state(const char *state, enum passed passed, bool is_referred)
{
    enum request_state parsed = request_state_of(state);
    return parsed == REQUEST_REFUSED && is_referred         ? "referred"
           : request_is_open(parsed) && passed != PASSED_NO ? passed_word(passed)
                                                            : state;
}
