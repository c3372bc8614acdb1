#include "core/content/catalogue/errands.h"

#include <stdlib.h>
#include <string.h>

#include "base/hash.h"
#include "base/scope.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/i18n/msg/common.h"
#include "core/i18n/msg/errands.h"
#include "core/i18n/msg/kiosk.h"
#include "core/i18n/word_list.h"

static const struct {
    const char *key;
    enum msg label;
} facts[ERRAND_FACTS] = {
#define X(name, key, icon, label) {key, label},
    ERRAND_FACT_LIST(X)
#undef X
};

const char *errands_name_key(enum errand_fact fact)
{
    return facts[fact].key;
}

const char *errands_label_fact(enum errand_fact fact, enum lang lang)
{
    return text_get(lang, facts[fact].label);
}

day_number errands_count_date(day_number checked)
{
    return checked == day_of_date((struct date){2026, 11, 2}) ? 0 : checked;
}

/* ---- which errands are shown ---- */

const char *errands_shorten_name(const char *name, struct arena *arena)
{
    constexpr int LEAST_BYTES = 6;
    size_t start = word_list_measure_start(MSG_ERRAND_WORDS_VERBS, name);
    name += strlen(name) >= start + LEAST_BYTES ? start : 0;
    size_t len = strlen(name), end = word_list_measure_end(MSG_ERRAND_WORDS_VERBS, name);
    return len >= end + LEAST_BYTES && end > 0 ? arena_strndup(arena, name, len - end) : name;
}

/* Searches `list`, which has the form "|FROM=TO|FROM=TO", for the first entry whose FROM is a
 * prefix of `text`. Returns that entry or NULL. `first_len` is the size of the text's first
 * character in bytes. */
static const char *find_spelling(const char *list, const char *text, size_t first_len)
{
    char first[8] = "|";
    memcpy(first + 1, text, first_len);
    for (const char *at = list; (at = strstr(at, first)) != nullptr; at++) {
        if (strncmp(at + 1, text, strcspn(at + 1, "=")) == 0) {
            return at + 1;
        }
    }
    return nullptr;
}

const char *errands_identify(const char *name, struct arena *arena)
{
    const char *list = text_get(LANG_ZH, MSG_ERRAND_WORDS_SPELLINGS), *whole = name;
    for (size_t at = 0, len = 0; name[at] != '\0'; at += len) {
        (void)utf8_next(name + at, strlen(name + at), &len);
        const char *entry = find_spelling(list, name + at, len);
        if (entry != nullptr) {
            const char *to = strchr(entry, '=') + 1;
            len = strcspn(to, "|");
            name = arena_printf(arena, "%.*s%.*s%s", (int)at, name, (int)len, to,
                                name + at + (to - 1 - entry));
        }
    }
    return errands_shorten_name(name[0] != '\0' ? name : whole, arena);
}

/* Records that the errand `by` replaces `old`. Casting away const is safe, because the caller has
 * just allocated the pages. */
static void replace(const struct page *old, const struct page *by, struct arena *arena)
{
    /* A replaced errand page is hidden. The link is skipped if `by` is itself replaced by `old`,
     * because such a cycle would hide both pages. */
    if (old != nullptr && old->is_errand && errands_resolve(by, old->station) != old &&
        errands_resolve(by, by->station) != old) {
        struct page_replacement *link = arena_alloc(arena, sizeof *link);
        *link = (struct page_replacement){by, old->replacements};
        ((struct page *)old)->replacements = link;
    }
}

struct named_errand {
    const char *name;
    int rank;
    const struct page *page;
};

static int compare_named(const void *a, const void *b)
{
    const struct named_errand *left = a, *right = b;
    int order = strcmp(left->name, right->name);
    if (order != 0) {
        return order;
    }
    return left->rank != right->rank ? left->rank - right->rank
                                     : strcmp(left->page->id, right->page->id);
}

/* Removes errands whose name is unique and so cannot be duplicates, and returns how many errands
 * are left. Only hashes of the names are compared, so a few unique ones may stay. */
static size_t drop_unique(struct named_errand *all, size_t n, struct arena *scratch)
{
    size_t slots = 8 * n + 1, left = 0, *slot = arena_array(scratch, n, sizeof *slot);
    uint32_t *counts = arena_array(scratch, slots, sizeof *counts);
    for (size_t i = 0; i < n; i++) {
        slot[i] = hash_words(HASH_BEGIN, all[i].name, strlen(all[i].name)) % slots;
        counts[slot[i]]++;
    }
    for (size_t i = 0; i < n; i++) {
        all[left] = all[i];
        left += counts[slot[i]] > 1;
    }
    return left;
}

void errands_link(struct catalogue *catalogue, const char *const *identities, struct arena *arena)
{
    SCOPED_ARENA scratch = {};
    struct named_errand *all = arena_array(&scratch, catalogue->pages_len + 1, sizeof *all);
    size_t n = 0;
    for (size_t i = 0; i < catalogue->pages_len; i++) {
        const struct page *page = &catalogue->pages[i];
        for (size_t k = 0; k < page->card.replaces_len; k++) {
            replace(catalogue_find_page(catalogue, page->card.replaces[k]), page, arena);
        }
        if (page->is_errand) {
            all[n++] = (struct named_errand){
                identities[i] != nullptr ? identities[i]
                                         : errands_identify(text_in(page->name, LANG_ZH), &scratch),
                2 * (page->card.checked != 0) + (page->station[0] != '\0'), page};
        }
    }
    n = drop_unique(all, n, &scratch);
    qsort(all, n, sizeof *all, compare_named);
    for (size_t i = 0; i < n; i++) {
        for (size_t k = i + 1; k < n && str_equal(all[k].name, all[i].name); k++) {
            const char *station = all[i].page->station;
            if (all[k].rank > all[i].rank &&
                (station[0] == '\0' || catalogue_is_for(all[k].page->station, station))) {
                replace(all[i].page, all[k].page, arena);
            }
        }
    }
}

const struct page *errands_resolve(const struct page *page, const char *station)
{
    constexpr int STEPS_MAX = 8;
    const struct page_replacement *link = page != nullptr ? page->replacements : nullptr;
    for (int steps = 0; link != nullptr && steps < STEPS_MAX;) {
        if (catalogue_is_for(link->by->station, station)) {
            page = link->by;
            link = page->replacements;
            steps++;
        } else {
            link = link->next;
        }
    }
    return page;
}

bool errands_is_shown(const struct page *page, const char *station)
{
    return page->is_errand && catalogue_is_for(page->station, station) &&
           errands_resolve(page, station) == page;
}

bool errands_exist(const struct catalogue *catalogue, const char *station)
{
    for (size_t i = 0; i < catalogue->pages_len; i++) {
        if (errands_is_shown(&catalogue->pages[i], station)) {
            return true;
        }
    }
    return false;
}

const struct page **errands_list(const struct catalogue *catalogue, const char *station,
                                 struct arena *arena, size_t *n)
{
    const struct page **all =
        arena_array(arena, catalogue->pages_len + 1, sizeof(const struct page *));
    *n = 0;
    for (int is_confirmed = 1; is_confirmed >= 0; is_confirmed--) {
        for (size_t i = 0; i < catalogue->pages_len; i++) {
            const struct page *page = &catalogue->pages[i];
            if ((page->card.checked != 0) == is_confirmed && errands_is_shown(page, station)) {
                all[(*n)++] = page;
            }
        }
    }
    return all;
}
