/* Which ops a hub reads as a kiosk means them: the hub names them in its setting `ops`, and a kiosk
 * makes no others. A newer kind is there by itself; what an older hub would misread in a kind it
 * knows (a new member that changes what the op does) gets a word of its own here, KIND.MEMBER. */
#include <string.h>

#include "base/buf.h"
#include "base/str.h"
#include "store/internal.h"

/* Hubs of the first release do not say it. */
static const char first_release[] =
    "book cancel check_in file withdraw confirm reopen rate call call_off give_back";

void store_ops_text(const struct store *store, struct buf *out)
{
    for (int kind = 0; kind < OP_KIND_COUNT; kind++) {
        if (op_is_of_kiosks(store, (enum op_kind)kind) ||
            op_is_of_staff(store, (enum op_kind)kind)) {
            buf_printf(out, "%s%s", out->len > 0 ? " " : "", op_kind_word((enum op_kind)kind));
        }
    }
    buf_puts(out, " " BOOK_MORE);
}

bool store_hub_takes(struct store *store, const char *what)
{
    char ops[META_VALUE_MAX];
    size_t len = strlen(what);
    if (is_hub(store)) {
        return true;
    }
    if (!store_setting_get(store, "ops", ops, sizeof ops)) {
        str_copy(ops, sizeof ops, first_release);
    }
    for (const char *word = ops; *word != '\0'; word += strspn(word, " ")) {
        size_t word_len = strcspn(word, " ");
        if (word_len == len && memcmp(word, what, len) == 0) {
            return true;
        }
        word += word_len;
    }
    return false;
}
