#include "core/fleet/address_change.h"

#include "base/str.h"
#include "core/i18n/msg/administration.h"
#include "core/i18n/text.h"
#include "core/store/internal.h"

#define META_MOVED_AT "address_moved_at"

bool address_change_is_move(const struct addresses *before, const struct addresses *now)
{
    return before->first[0] != '\0' && !str_equal(now->first, before->first) &&
           !str_equal(now->first, before->reserve);
}

void address_change_note(struct store *store, const struct addresses *now)
{
    struct addresses before;
    addresses_read(store, &before);
    if (address_change_is_move(&before, now)) {
        store_meta_int_set(store, META_MOVED_AT, store->env->wall(store->env->ctx));
    }
}

const char *address_change_advise(struct store *store, instant last_contact, enum lang lang,
                                  struct arena *arena)
{
    struct addresses now;
    if (last_contact > store_meta_int(store, META_MOVED_AT, -1)) {
        return nullptr;
    }
    addresses_read(store, &now);
    return text_fmt(arena, lang, MSG_ADMIN_KIOSK_MISSED_MOVE, now.first);
}
