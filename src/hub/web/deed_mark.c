/* Computes a short hash of a staff page's action, by which a posted form says which action its
 * button was shown for. */
#include <inttypes.h>

#include "base/hash.h"
#include "core/pages/ledger.h"
#include "hub/web/page_studio.h"

const char *ledger_deed_mark(struct arena *arena, const struct outline_part *part)
{
    const struct ledger_deed *deed = part->deed;
    uint64_t hash = hash_part(hash_part(HASH_BEGIN, op_kind_word(deed->kind)), deed->body);
    hash = hash_part(hash, deed->personal != nullptr ? deed->personal : "");
    /* 24 bits are too few to reveal the personal data in the hash. */
    return arena_printf(arena, "%" PRIx64, hash & 0xffffff);
}
