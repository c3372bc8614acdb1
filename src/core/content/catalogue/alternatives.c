#include "core/content/catalogue/alternatives.h"

#include "base/str.h"

static bool has_series(const struct service_way *way, const char *id)
{
    for (size_t i = 0; i < way->series_len; i++) {
        if (str_equal(way->series[i], id)) {
            return true;
        }
    }
    return false;
}

static bool have_same_terms(const struct series *a, const struct series *b)
{
    return a != nullptr && b != nullptr && str_equal(a->station, b->station) &&
           a->is_confidential == b->is_confidential && a->is_collected == b->is_collected &&
           a->contact.phone == b->contact.phone && a->contact.name == b->contact.name &&
           a->contact.erase_days == b->contact.erase_days;
}

bool alternatives_allow_move(const struct catalogue *catalogue, const char *from, const char *to)
{
    if (str_equal(from, to)) {
        return true;
    }
    for (size_t i = 0; i < catalogue->services_len; i++) {
        for (size_t k = 0; k < catalogue->services[i].ways_len; k++) {
            const struct service_way *way = &catalogue->services[i].ways[k];
            if (has_series(way, from) && has_series(way, to)) {
                return have_same_terms(catalogue_find_series(catalogue, from),
                                       catalogue_find_series(catalogue, to));
            }
        }
    }
    return false;
}
