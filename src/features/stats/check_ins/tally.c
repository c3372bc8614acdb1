#include "features/stats/check_ins/tally.h"

#include <assert.h>

#include "base/str.h"
#include "core/store/internal.h"
#include "core/store/measure_sql.h"

#define BY_KIOSK_AND_DAY                                                                           \
    "SELECT k.id, " DAY(                                                                           \
        "p.at") ", count(*), max(p.at), k.number FROM kiosk k"                                     \
                " CROSS JOIN presence p ON p.kiosk = k.id WHERE k.station = ?1" WITHIN(            \
                    "p.at") " GROUP BY 5, 1, 2 ORDER BY 5, 1, 2"

struct check_in_tally check_ins_read(struct store *store, const char *station, struct months period,
                                     struct arena *arena)
{
    struct check_in_tally tally = {.period = period};
    struct check_in_kiosk *kiosk = nullptr, **end = &tally.kiosks;
    struct query *query =
        db_query(store->db, BY_KIOSK_AND_DAY, "sii", station, instant_of_day(period.first, 0),
                 instant_of_day(period.last, DAY_S));
    while (query_next(query)) {
        if (kiosk == nullptr || !str_equal(kiosk->id, query_text(query, 0))) {
            kiosk = *end = arena_alloc(arena, sizeof *kiosk);
            kiosk->id = arena_strdup(arena, query_text(query, 0));
            kiosk->days =
                arena_array(arena, (size_t)(period.last - period.first) + 1, sizeof *kiosk->days);
            end = &kiosk->next;
        }
        instant at = query_int(query, 3);
        kiosk->days[day_of_instant(at) - period.first] = query_int(query, 2);
        tally.last_at = at > tally.last_at ? at : tally.last_at;
    }
    return tally;
}

int64_t check_ins_sum(const struct check_in_tally *tally, const struct check_in_kiosk *only,
                      day_number first, day_number last)
{
    assert(first >= tally->period.first && last <= tally->period.last);
    int64_t sum = 0;
    for (const struct check_in_kiosk *kiosk = tally->kiosks; kiosk != nullptr;
         kiosk = kiosk->next) {
        for (day_number day = first; (only == nullptr || only == kiosk) && day <= last; day++) {
            sum += kiosk->days[day - tally->period.first];
        }
    }
    return sum;
}
