/* A kiosk of release 0.8 or earlier makes only the ops that its hub lists in the settings `ops` and
 * `more_ops`. Without that list it would not even offer the emergency button. */
#include "base/buf.h"
#include "core/store/internal.h"

static void put_ops(const struct store *store, struct buf *out)
{
    bool is_read[OP_KIND_COUNT] = {false};
    for (const struct mechanism *const *one = store->mechanisms; *one != NULL; one++) {
        for (const struct op_row *row = (*one)->ops; row != NULL && row->judge != NULL; row++) {
            is_read[row->kind] = (row->flags & (BY_KIOSK | BY_STAFF)) != 0;
        }
    }
    buf_puts(out, "book.more");
    for (int kind = 0; kind < OP_KIND_COUNT; kind++) {
        if (is_read[kind]) {
            buf_printf(out, " %s", op_kind_word((enum op_kind)kind));
        }
    }
    buf_puts(out, " texts body.boxed check_in.more book.turn");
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
