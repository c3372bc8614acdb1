#include "service/intent/addition.h"

#include "base/scope.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/store/envelopes/typed.h"

bool intent_compose_addition(const char *text, struct intent *out)
{
    SCOPED_SECRET_BUF personal = {};
    buf_puts(&personal, "{\"" TYPED_IN_ENVELOPE "\":{\"note\":");
    buf_put_json(&personal, text);
    buf_puts(&personal, "}}");
    out->kind = OP_ADD_WORDS;
    out->person.erase_days = TYPED_KEPT_DAYS;
    return utf8_count(text) <= ADDITION_POINTS_MAX &&
           str_copy(out->person.json, sizeof out->person.json, personal.data);
}
