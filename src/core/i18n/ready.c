#include "core/i18n/ready.h"

#include <assert.h>

#include "core/i18n/msg/staff.h"
#include "core/i18n/phrase.h"

static enum msg first_words(enum op_kind kind)
{
    switch (kind) {
    case OP_DONE:
        return MSG_STAFF_WORDS_DONE_1;
    case OP_REFUSE:
        return MSG_STAFF_WORDS_REFUSE_1;
    case OP_TRANSFER:
        return MSG_STAFF_WORDS_PASS_1;
    case OP_DELAY:
        return MSG_STAFF_WORDS_DELAY_1;
    case OP_REDO:
        return MSG_STAFF_WORDS_REDO_1;
    default:
        return MSG_COUNT;
    }
}

bool ready_is_for(enum op_kind kind)
{
    return first_words(kind) != MSG_COUNT;
}

enum msg ready_words(enum op_kind kind, int n)
{
    assert(ready_is_for(kind) && n >= 0 && n < READY_WORDS);
    return (enum msg)((int)first_words(kind) + n);
}

bool ready_is_referral(enum op_kind kind, const char *words)
{
    return kind == OP_REFUSE && phrase_begins(words, MSG_STAFF_WORDS_REFUSE_1);
}
