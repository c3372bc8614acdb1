#include "core/content/catalogue/discreet.h"

#include "base/str.h"

bool request_is_discreet(const struct catalogue *catalogue, const struct request_kind *kind)
{
    for (size_t i = 0; i < catalogue->requests_len; i++) {
        const struct request_kind *other = &catalogue->requests[i];
        bool is_beside =
            kind->station[0] == '\0' || catalogue_is_for(other->station, kind->station);
        if (other->is_confidential && is_beside && str_equal(other->shown.zh, kind->name.zh)) {
            return true;
        }
    }
    return kind->is_confidential;
}
