#include "core/content/catalogue/discreet.h"

#include "base/str.h"

static bool hides_one_of(const struct request_kind *others, size_t n,
                         const struct request_kind *kind)
{
    for (size_t i = 0; i < n; i++) {
        const struct request_kind *other = &others[i];
        if (other->is_confidential &&
            (kind->station[0] == '\0' || catalogue_is_for(other->station, kind->station)) &&
            str_equal(other->shown.zh, kind->name.zh)) {
            return true;
        }
    }
    return false;
}

bool request_is_discreet(const struct catalogue *catalogue, const struct request_kind *kind)
{
    return kind->is_confidential ||
           hides_one_of(catalogue->requests, catalogue->requests_len, kind) ||
           hides_one_of(catalogue->retired_confidential, catalogue->retired_confidential_len, kind);
}
