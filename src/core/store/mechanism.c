/* Looking up what a store was opened with. */
#include "core/store/mechanism.h"

#include <assert.h>

#include "core/store/internal.h"

static const struct op_row *find(const struct store *store, enum op_kind kind,
                                 const struct mechanism **mechanism)
{
    for (size_t m = 0; store->mechanisms[m] != NULL; m++) {
        const struct op_row *row = store->mechanisms[m]->ops;
        for (; row != NULL && row->judge != NULL; row++) {
            if (row->kind == kind) {
                *mechanism = store->mechanisms[m];
                return row;
            }
        }
    }
    assert(false && "an op without a mechanism");
    return NULL;
}

const struct op_row *op_row_of(const struct store *store, enum op_kind kind)
{
    const struct mechanism *mechanism = NULL;
    return find(store, kind, &mechanism);
}

const struct mechanism *mechanism_of(const struct store *store, enum op_kind kind)
{
    const struct mechanism *mechanism = NULL;
    find(store, kind, &mechanism);
    return mechanism;
}

bool op_is_of_kiosks(const struct store *store, enum op_kind kind)
{
    return (op_row_of(store, kind)->flags & BY_KIOSK) != 0;
}

bool op_is_of_staff(const struct store *store, enum op_kind kind)
{
    return (op_row_of(store, kind)->flags & BY_STAFF) != 0;
}
