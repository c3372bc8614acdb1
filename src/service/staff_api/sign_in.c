#include "service/staff_api/sign_in.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "base/str.h"
#include "core/staff/member.h"

#define LOG_MODULE "desk"
#include "base/log.h"

enum { WRONG_MAX = 1000000 };

/* Only badges that exist have a count of their own, so that what is scanned cannot fill the disk.
 */
static bool find(struct store *store, const struct sign_in *try, struct member *member,
                 char key[SIGN_IN_KEY_SIZE])
{
    char hash[BADGE_HASH_SIZE];
    badge_hash(try->badge, hash);
    bool is_known = member_find_badge(store, hash, member);
    (void)snprintf(key, SIGN_IN_KEY_SIZE, "wrong_pins.%s", is_known ? hash : "");
    return is_known && member->is_active;
}

/* Where what the disk did not take of this badge stands; a free place, "", when it took all; else
 * that of the fewest tries. */
static size_t place_of(const struct sign_in_unwritten *unwritten, const char *key)
{
    size_t best = 0;
    for (size_t i = 0; i < SIGN_IN_UNWRITTEN_MAX; i++) {
        if (str_equal(unwritten->all[i].key, key)) {
            return i;
        }
        bool is_free = unwritten->all[i].key[0] == '\0';
        bool was_free = unwritten->all[best].key[0] == '\0';
        best = !was_free && (is_free || unwritten->all[i].wrong < unwritten->all[best].wrong)
                   ? i
                   : best;
    }
    return best;
}

static int64_t wrong_before(struct store *store, const struct sign_in_unwritten *unwritten,
                            const char *key)
{
    char text[META_VALUE_MAX];
    int64_t wrong = 0;
    size_t place = place_of(unwritten, key);
    if (str_equal(unwritten->all[place].key, key)) {
        return unwritten->all[place].wrong;
    }
    if (store_meta_get(store, key, text, sizeof text)) {
        (void)str_to_int(text, 0, WRONG_MAX, &wrong);
    }
    return wrong;
}

static void write_wrong(struct store *store, struct sign_in_unwritten *unwritten, const char *key,
                        int64_t wrong)
{
    char text[24];
    size_t place = place_of(unwritten, key);
    bool is_there = str_equal(unwritten->all[place].key, key);
    (void)snprintf(text, sizeof text, "%" PRId64, wrong < WRONG_MAX ? wrong : WRONG_MAX);
    if (store_meta_set(store, key, text) != OK) {
        LOG_WARN("cannot save the count of wrong PINs; it is kept in memory");
        (void)str_copy(unwritten->all[place].key, SIGN_IN_KEY_SIZE, key);
        unwritten->all[place].wrong = wrong;
    } else if (is_there) {
        unwritten->all[place].key[0] = '\0';
    }
}

int64_t sign_in_begin(struct store *store, struct sign_in_unwritten *unwritten,
                      const struct sign_in *try)
{
    char key[SIGN_IN_KEY_SIZE];
    struct member member;
    (void)find(store, try, &member, key);
    int64_t wrong = wrong_before(store, unwritten, key);
    write_wrong(store, unwritten, key, wrong + 1);
    int64_t wait_ms = wrong < SIGN_IN_FREE ? 0 : SIGN_IN_WAIT_LEAST_MS;
    for (int64_t i = SIGN_IN_FREE; i < wrong && wait_ms < SIGN_IN_WAIT_MOST_MS; i++) {
        wait_ms *= 2;
    }
    return wait_ms < SIGN_IN_WAIT_MOST_MS ? wait_ms : SIGN_IN_WAIT_MOST_MS;
}

enum sign_in_result sign_in_end(struct store *store, struct sign_in_unwritten *unwritten,
                                const struct sign_in *try, const struct contact_cost *cost,
                                struct member *member, struct member_keys *keys)
{
    char key[SIGN_IN_KEY_SIZE];
    bool is_known = find(store, try, member, key);
    /* Also where there is nothing to open, so that the time it takes tells nothing. */
    enum status status = member_unlock(member, try->badge, try->pin, cost, keys);
    if (status == OK && is_known) {
        write_wrong(store, unwritten, key, 0);
        return SIGN_IN_GOOD;
    }
    keys_wipe(keys, sizeof *keys);
    if (status != ERR_LIMIT) {
        return SIGN_IN_WRONG;
    }
    LOG_WARN("out of memory while checking a PIN");
    int64_t wrong = wrong_before(store, unwritten, key);
    write_wrong(store, unwritten, key, wrong > 0 ? wrong - 1 : 0);
    return SIGN_IN_BUSY;
}
