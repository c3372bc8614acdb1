#include "hub/web/drafts/drafts.h"

#include <string.h>

#include "base/str.h"
#include "core/crypto/personal.h"

#define LOG_MODULE "drafts"
#include "base/log.h"

/* Before encryption, a draft consists of these texts, each followed by a NUL. */
enum { TEXT_MEMBER, TEXT_KEY, TEXT_LINK, TEXT_TITLE, TEXT_FIELDS, TEXT_TYPED, TEXTS };

static instant now_of(const struct drafts *drafts)
{
    return drafts->env->wall(drafts->env->ctx);
}

static void forget(struct draft_change *change)
{
    buf_wipe(&change->box);
    *change = (struct draft_change){.serial = 0};
}

void drafts_init(struct drafts *drafts, const struct env *env, const struct hub_keys *keys)
{
    drafts->env = env;
    drafts->keys = keys;
    pthread_mutex_init(&drafts->mutex, nullptr);
}

void drafts_fini(struct drafts *drafts)
{
    for (size_t i = 0; i < DRAFTS_UNSTORED_MAX; i++) {
        forget(&drafts->unstored[i]);
    }
    pthread_mutex_destroy(&drafts->mutex);
}

void drafts_tidy(struct drafts *drafts)
{
    instant now = now_of(drafts);
    pthread_mutex_lock(&drafts->mutex);
    for (size_t i = 0; i < DRAFTS_UNSTORED_MAX; i++) {
        if (drafts->unstored[i].serial != 0 && now - drafts->unstored[i].at >= FORM_DRAFT_KEPT_S) {
            forget(&drafts->unstored[i]);
        }
    }
    pthread_mutex_unlock(&drafts->mutex);
}

/* ---- reading ---- */

static struct form_draft row_of(const struct draft_change *change)
{
    return (struct form_draft){.member = change->member,
                               .form = change->key,
                               .box = (const unsigned char *)change->box.data,
                               .box_len = change->box.len,
                               .saved_at = change->at};
}

/* Decrypts a stored draft. The author and the form's key are inside the ciphertext too, so a row
 * that was moved or damaged is rejected. */
static bool decrypt(const struct draft_author *author, struct form_draft row, struct web_draft *out)
{
    const char *texts[TEXTS];
    char *plain = nullptr;
    size_t len = 0;
    size_t n = 0;
    if (row.box_len == 0) {
        return false;
    }
    if (personal_open(author->drafts->keys, author->arena, row.box, row.box_len, &plain, &len) ==
        OK) {
        for (size_t at = 0; n < TEXTS && at < len && plain[len - 1] == '\0'; n++) {
            texts[n] = plain + at;
            at += strlen(texts[n]) + 1;
        }
    }
    if (n < TEXTS || !str_equal(texts[TEXT_MEMBER], author->member) ||
        !str_equal(texts[TEXT_KEY], row.form)) {
        LOG_WARN("a draft of staff member %s is damaged and is ignored", author->member);
        return false;
    }
    *out = (struct web_draft){texts[TEXT_KEY],    texts[TEXT_LINK],  texts[TEXT_TITLE],
                              texts[TEXT_FIELDS], texts[TEXT_TYPED], row.saved_at};
    return true;
}

/* Returns the change of this draft that waits in memory, or NULL. The caller holds the mutex. */
static struct draft_change *find_unstored(struct drafts *drafts, const char *member,
                                          const char *key)
{
    for (size_t i = 0; i < DRAFTS_UNSTORED_MAX; i++) {
        struct draft_change *one = &drafts->unstored[i];
        if (one->serial != 0 && str_equal(one->member, member) && str_equal(one->key, key)) {
            return one;
        }
    }
    return nullptr;
}

/* Collects the author's draft with this key, or all drafts if `key` is NULL. A change in memory
 * overrides the row in the database, because it is newer. */
static size_t gather(const struct draft_author *author, const char *key, struct web_draft **out)
{
    struct drafts *drafts = author->drafts;
    struct form_draft *rows = nullptr;
    size_t n = 0;
    drafts_tidy(drafts);
    size_t rows_n =
        form_draft_list(author->store, author->member, key, now_of(drafts), author->arena, &rows);
    *out =
        arena_array(author->arena, key != nullptr ? 1 : rows_n + DRAFTS_UNSTORED_MAX, sizeof **out);
    pthread_mutex_lock(&drafts->mutex);
    for (size_t i = 0; i < DRAFTS_UNSTORED_MAX; i++) {
        const struct draft_change *one = &drafts->unstored[i];
        if (one->serial != 0 && str_equal(one->member, author->member) &&
            (key == nullptr || str_equal(one->key, key))) {
            n += decrypt(author, row_of(one), &(*out)[n]);
        }
    }
    for (size_t i = 0; i < rows_n; i++) {
        if (find_unstored(drafts, author->member, rows[i].form) == nullptr) {
            n += decrypt(author, rows[i], &(*out)[n]);
        }
    }
    pthread_mutex_unlock(&drafts->mutex);
    return n;
}

struct web_draft drafts_find(const struct draft_author *author, const char *key)
{
    struct web_draft *found = nullptr;
    return gather(author, key, &found) > 0 ? *found : (struct web_draft){key, "", "", "", "", 0};
}

size_t drafts_list(const struct draft_author *author, struct web_draft **out)
{
    return gather(author, nullptr, out);
}

/* ---- changing ---- */

static void encrypt_draft(const struct draft_author *author, const struct web_draft *draft,
                          struct buf *box)
{
    const char *texts[TEXTS] = {author->member, draft->key,    draft->link,
                                draft->title,   draft->fields, draft->typed};
    size_t len = 0;
    for (size_t i = 0; i < TEXTS; i++) {
        len += strlen(texts[i]) + 1;
    }
    char *plain = arena_alloc(author->arena, len);
    unsigned char *sealed = arena_alloc(author->arena, len + SEAL_OVERHEAD);
    for (size_t i = 0, at = 0; i < TEXTS; at += strlen(texts[i++]) + 1) {
        memcpy(plain + at, texts[i], strlen(texts[i]) + 1);
    }
    personal_seal(author->drafts->env, author->drafts->keys->box_public, plain, len, sealed);
    buf_append(box, sealed, len + SEAL_OVERHEAD);
}

void drafts_put(const struct draft_author *author, const struct web_draft *draft,
                struct draft_change *change)
{
    struct drafts *drafts = author->drafts;
    forget(change);
    change->at = now_of(drafts);
    (void)str_copy(change->member, sizeof change->member, author->member);
    (void)str_copy(change->key, sizeof change->key, draft->key);
    if (draft->fields[0] != '\0' || draft->typed[0] != '\0') {
        encrypt_draft(author, draft, &change->box);
    }
    pthread_mutex_lock(&drafts->mutex);
    change->serial = ++drafts->serial;
    struct draft_change *slot = find_unstored(drafts, change->member, change->key);
    if (slot == nullptr) {
        slot = &drafts->unstored[0];
        for (size_t i = 1; i < DRAFTS_UNSTORED_MAX; i++) {
            slot = drafts->unstored[i].serial < slot->serial ? &drafts->unstored[i] : slot;
        }
    }
    forget(slot);
    *slot = *change;
    slot->box = (struct buf){};
    if (change->box.len > 0) {
        buf_append(&slot->box, change->box.data, change->box.len);
    }
    pthread_mutex_unlock(&drafts->mutex);
}

void drafts_store(struct store *store, const struct draft_change *change, bool is_used)
{
    struct form_draft row = row_of(change);
    row.box_len = is_used ? 0 : row.box_len;
    if (change->serial != 0) {
        form_draft_put(store, &row);
    }
}

void drafts_finish(struct drafts *drafts, struct draft_change *change, bool is_stored)
{
    pthread_mutex_lock(&drafts->mutex);
    struct draft_change *slot = find_unstored(drafts, change->member, change->key);
    if (is_stored && slot != nullptr && slot->serial == change->serial) {
        forget(slot);
    }
    pthread_mutex_unlock(&drafts->mutex);
    forget(change);
}
