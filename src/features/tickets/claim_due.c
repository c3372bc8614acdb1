#include "features/tickets/claim_due.h"

#include "core/content/catalogue/presence.h"
#include "core/content/catalogue/working_time.h"

instant claim_find_due(const struct catalogue *catalogue, const struct station *station,
                       instant claimed_at, instant due_at, struct arena *arena)
{
    if (due_at == 0 || station == nullptr) {
        return due_at;
    }
    for (const struct notice **all = station_list_closures(station, claimed_at, due_at, arena);
         *all != nullptr; all++) {
        if (!presence_holds_between(catalogue, station, PRESENCE_WORKING, (*all)->closure->until,
                                    due_at)) {
            const struct term day = {.unit = TERM_WORKING_DAYS, .n = 1};
            return working_time_find_limit(catalogue, station, &day, due_at);
        }
    }
    return due_at;
}
