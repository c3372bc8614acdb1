#include "core/staff/unconfirmed.h"

#include <stdio.h>

#include "base/str.h"
#include "core/crypto/keys.h"
#include "core/staff/member.h"

/* The setting that marks an account as unconfirmed. Its value is the id of the member's public key,
 * so it stops matching when a new badge replaces that key. */
struct unconfirmed_setting {
    char key[sizeof "unconfirmed." + CONTENT_ID_SIZE], value[17];
};

static struct unconfirmed_setting name_setting(const struct member *member)
{
    struct unconfirmed_setting setting;
    (void)snprintf(setting.key, sizeof setting.key, "unconfirmed.%s", member->id);
    key_id(member->sign_public, setting.value);
    return setting;
}

bool unconfirmed_is(struct store *store, const struct member *member)
{
    char value[META_VALUE_MAX];
    struct unconfirmed_setting setting = name_setting(member);
    return store_setting_get(store, setting.key, value, sizeof value) &&
           str_equal(value, setting.value);
}

enum status unconfirmed_set(struct store *store, const struct member *member, bool is_unconfirmed)
{
    struct unconfirmed_setting setting = name_setting(member);
    return store_setting_set(store, setting.key, is_unconfirmed ? setting.value : "");
}

bool unconfirmed_may_open(struct store *store, const struct member *member, const char *ticket)
{
    struct right_matter matter;
    return member_matter(store, member, ticket, &matter) && matter.is_answering;
}

size_t unconfirmed_list_accounts(struct store *store, struct arena *arena, struct member **out)
{
    struct member *all = nullptr;
    size_t accounts = member_list_all(store, "", arena, &all), n = 0;
    for (size_t i = 0; i < accounts; i++) {
        if (all[i].is_active) {
            all[n++] = all[i];
        }
    }
    *out = all;
    return n;
}
