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

static const char *const role_words[] = {"resident", "claim", "finding", "next_visit", "sensor"};

const char *request_role_word(enum request_role role)
{
    return role_words[role];
}

enum request_role request_role_of(const char *word)
{
    for (enum request_role role = REQUEST_ROLE_CLAIM; role <= REQUEST_ROLE_SENSOR; role++) {
        if (str_equal(role_words[role], word)) {
            return role;
        }
    }
    return REQUEST_ROLE_RESIDENT;
}

bool request_role_has_holder(enum request_role role)
{
    return role == REQUEST_ROLE_RESIDENT || role == REQUEST_ROLE_CLAIM;
}

size_t passed_measure_system(const char *owner)
{
    size_t len = strlen(owner), ending = strlen(PASSED_SYSTEM_ENDING);
    return len > ending && str_equal(owner + len - ending, PASSED_SYSTEM_ENDING) ? len - ending : 0;
}

enum request_state request_state_for(const struct request_status *status, enum op_kind kind)
{
    enum request_state state = status->state;
    if (request_is_open(state)) {
        bool is_answer = kind == OP_CONFIRM || kind == OP_REOPEN || kind == OP_REDO;
        return is_answer && status->passed == PASSED_FINISHED ? REQUEST_DONE : state;
    }
    if (state == REQUEST_CONFIRMED && status->is_confirmation_noted &&
        (kind == OP_CONFIRM || kind == OP_REOPEN)) {
        return REQUEST_DONE;
    }
    if (!status->is_following) {
        return state;
    }
    bool is_unfollowing = kind == OP_WITHDRAW && state == REQUEST_DONE;
    return is_unfollowing ? REQUEST_TAKEN : REQUEST_WITHDRAWN;
}

bool request_move_ends_job(enum op_kind kind)
{
    return kind == OP_DONE || kind == OP_REFUSE || kind == OP_TRANSFER;
}

bool request_offers(const struct request_status *status, enum op_kind kind, enum request_mover by)
{
    bool is_barred = kind == OP_WITHDRAW ? status->is_joined || status->passed == PASSED_FINISHED
                                         : by == MOVER_VISITOR && status->is_unrated;
    return !is_barred && !(kind == OP_REOPEN && status->is_claim_over) &&
           request_allows(request_state_for(status, kind), status->is_rated, kind, by);
}

const char *request_told_word(const struct request_status *status)
{
    enum request_state state = status->state;
    if (state == REQUEST_REFUSED && status->is_referred) {
        return "referred";
    }
    if (request_is_open(state) && status->passed != PASSED_NO) {
        return passed_word(status->passed);
    }
    return state < REQUEST_STATE_COUNT ? request_state_word(state) : "";
}
