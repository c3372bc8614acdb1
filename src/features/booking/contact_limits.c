#include "features/booking/contact_limits.h"

#include "core/store/internal.h"

bool contact_limits_apply(struct store *store, const char *session)
{
    struct session_ref ref;
    const struct series *series =
        session_id_parse(session, &ref)
            ? catalogue_find_bookable(store_catalogue_locked(store), ref.bookable)
            : nullptr;
    return series != nullptr && !series->is_confidential;
}
