/* Which ops a hub reads as a kiosk means them: the hub names them in its setting `ops`, and a kiosk
 * makes no others. A newer kind is there by itself; what an older hub would misread in a kind it
 * knows (a new member that changes what the op does) gets a word of its own here, KIND.MEMBER. */
#include <string.h>

#include "base/buf.h"
#include "core/store/envelopes/typed.h"
#include "core/store/internal.h"
#include "core/store/vault.h"

/* Hubs of the first release do not say it. */
static const char first_release[] =
    "book cancel check_in file withdraw confirm reopen rate call call_off give_back";

static void put_ops(const struct store *store, struct buf *out)
{
    bool is_read[OP_KIND_COUNT] = {false};
    for (const struct mechanism *const *one = store->mechanisms; *one != NULL; one++) {
        for (const struct op_row *row = (*one)->ops; row != NULL && row->judge != NULL; row++) {
            is_read[row->kind] = (row->flags & (BY_KIOSK | BY_STAFF)) != 0;
        }
    }
    buf_puts(out, BOOK_MORE);
    for (int kind = 0; kind < OP_KIND_COUNT; kind++) {
        if (is_read[kind]) {
            buf_printf(out, " %s", op_kind_word((enum op_kind)kind));
        }
    }
    buf_puts(out, " " TYPED_TAKEN);
    buf_puts(out, " " VAULT_BODY_WORD);
    buf_puts(out, " " CHECK_IN_MORE);
    buf_puts(out, " " BOOK_TURN);
}

static enum status tell(struct store *store, const char *key, const char *words)
{
    bool is_told = db_int(store->db, 0, "SELECT 1 FROM setting WHERE key = ?1 AND value = ?2", "ss",
                          key, words) != 0;
    return is_told ? OK : store_setting_set(store, key, words);
}

/* Kiosks of earlier releases take a setting `ops` of META_VALUE_MAX bytes or more for none. Their
 * kinds come first, and what does not fit stands in `more_ops`. */
enum status store_ops_tell(struct store *store)
{
    struct buf all = {0};
    put_ops(store, &all);
    size_t cut = all.len;
    while (cut >= META_VALUE_MAX || (cut < all.len && all.data[cut] != ' ')) {
        cut--;
    }
    all.data[cut] = '\0';
    enum status status = tell(store, "ops", all.data);
    if (status == OK) {
        status = tell(store, "more_ops", cut < all.len ? all.data + cut + 1 : "");
    }
    buf_fini(&all);
    return status;
}

static bool has_word(const char *words, const char *what)
{
    size_t len = strlen(what);
    for (const char *word = words; *word != '\0'; word += strspn(word, " ")) {
        size_t word_len = strcspn(word, " ");
        if (word_len == len && memcmp(word, what, len) == 0) {
            return true;
        }
        word += word_len;
    }
    return false;
}

bool store_hub_takes(struct store *store, const char *what)
{
    bool is_told = false, takes = false;
    if (is_hub(store)) {
        return true;
    }
    struct query *query =
        db_query(store->db, "SELECT value FROM setting WHERE key IN('ops', 'more_ops')", "");
    while (query_next(query)) {
        is_told = true;
        takes = takes || has_word(query_text(query, 0), what);
    }
    return is_told ? takes : has_word(first_release, what);
}
