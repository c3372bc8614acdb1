#include "features/care/day_off.h"

#include "base/str.h"
#include "core/content/catalogue/presence.h"
#include "core/store/internal.h"

struct care_caller {
    const char *person, *member;
    const struct care_caller *earlier;
};

bool care_is_day_off(const struct catalogue *catalogue, const char *station, instant due_at)
{
    /* A night duty that ends in the early morning rings no elder. */
    enum { CALLS_FROM_S = 8 * HOUR_S };
    const struct station *found = catalogue_find_station(catalogue, station);
    instant from = instant_of_day(day_of_instant(due_at - 1), CALLS_FROM_S);
    return found != NULL && !presence_holds_between(catalogue, found, PRESENCE_THERE,
                                                    from < due_at ? from : due_at - HOUR_S, due_at);
}

struct care_days_off care_days_off_read(struct store *store, const char *station, instant now,
                                        int days, struct arena *arena)
{
    const struct catalogue *catalogue = store_catalogue_locked(store);
    struct care_days_off off = {.plan = catalogue_find_care(catalogue, station), .now = now};
    bool has_any = false;
    for (size_t i = 0; off.plan != NULL && i < off.plan->kinds_len; i++) {
        for (int n = 0; off.plan->kinds[i].way == CARE_BY_CALL && n < days; n++) {
            instant due_at = instant_of_day(day_of_instant(now) + n, off.plan->kinds[i].until_s);
            if (due_at > now && care_is_day_off(catalogue, station, due_at)) {
                off.days[i] |= UINT32_C(1) << n;
                has_any = true;
            }
        }
    }
    if (!has_any) {
        return off;
    }
    off.staff = colleagues_read(store, arena);
    struct query *query =
        db_query(store->db,
                 "SELECT e.person, e.ref FROM care_file f JOIN care_event e ON e.person = f.person"
                 " WHERE f.station = ?1 AND f.closed_at = 0 AND e.kind = ?2 ORDER BY e.turn",
                 "ss", station, CARE_EVENT_CALLER);
    while (query_next(query)) {
        struct care_caller *one = arena_alloc(arena, sizeof *one);
        *one = (struct care_caller){arena_strdup(arena, query_text(query, 0)),
                                    arena_strdup(arena, query_text(query, 1)), off.callers};
        off.callers = one;
    }
    return off;
}

static const char *find_chosen(const struct care_days_off *off, const struct care_file *file)
{
    const struct care_caller *last = off->callers;
    while (last != NULL && !str_equal(last->person, file->person.id)) {
        last = last->earlier;
    }
    for (size_t i = 0; last != NULL && i < off->staff.len; i++) {
        const struct member *member = &off->staff.all[i];
        if (str_equal(member->id, last->member) && member->is_active && care_may(member, file)) {
            return member->id;
        }
    }
    return NULL;
}

/* Assumes that each call before it is made on its day. */
static instant find_due(const struct care_days_off *off, const struct care_due *due)
{
    const struct care_kind *kind = care_find_kind(off->plan, due->kind->id);
    day_number today = day_of_instant(off->now),
               first = due->day > due->since ? due->day : due->since + 1;
    for (int n = first > today ? first - today : 0; kind != NULL && n < CARE_OFF_DAYS_AHEAD;
         n += kind->every_days) {
        if ((off->days[kind - off->plan->kinds] >> n & 1U) != 0) {
            return instant_of_day(today + n, kind->until_s);
        }
    }
    return 0;
}

struct care_off_call care_days_off_find_call(const struct care_days_off *off,
                                             const struct care_file *file,
                                             const struct care_standing *standing)
{
    const struct care_due *due = care_due_by(standing, CARE_BY_CALL);
    if (due == NULL || standing->stay.since != 0) {
        return (struct care_off_call){.kind = "", .caller = ""};
    }
    const char *chosen = find_chosen(off, file);
    return (struct care_off_call){find_due(off, due), due->kind->id,
                                  chosen != NULL ? chosen : file->steward, chosen != NULL};
}
