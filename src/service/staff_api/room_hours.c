#include "service/staff_api/room_hours.h"

#include "base/str.h"
#include "core/content/catalogue/timetable.h"
#include "core/domain/booking_sql.h"
#include "core/store/internal.h"
#include "lib/db/columns.h"

struct room_booking {
    const char *session;
    instant starts_at, ends_at;
    int32_t seats;
    bool has_place; /* If false, the booking is on the waiting list. */
    const struct room_booking *next;
};

#define ROOM_COLUMNS(FIRST, NEXT)                                                                  \
    FIRST(ROOM_COLUMN_SESSION, "session")                                                          \
    NEXT(ROOM_COLUMN_STARTS_AT, "starts_at")                                                       \
    NEXT(ROOM_COLUMN_ENDS_AT, "ends_at")                                                           \
    NEXT(ROOM_COLUMN_SEATS, "seats")                                                               \
    NEXT(ROOM_COLUMN_HAS_PLACE, "CAST(" BOOKING_HAS_PLACE " AS INTEGER)")
enum { COLUMNS_NUMBERED(ROOM_COLUMNS) };
#define SELECT_ROOM_COLUMNS "SELECT " COLUMNS_SQL(ROOM_COLUMNS)

static const struct room_booking *read_bookings(struct store *store, const char *room,
                                                struct day_span days, struct arena *arena)
{
    char first[CONTENT_ID_SIZE], end[CONTENT_ID_SIZE];
    const struct room_booking *list = nullptr;
    session_id_make(room, days.first, -1, first);
    session_id_make(room, days.last + 1, -1, end);
    struct query *query =
        db_query(store_db(store),
                 SELECT_ROOM_COLUMNS
                 " FROM booking b WHERE session >= ?1 AND session < ?2 AND " BOOKING_IS_CURRENT
                 " ORDER BY session DESC",
                 "ss", first, end);
    while (query_next(query)) {
        struct room_booking *one = arena_alloc(arena, sizeof *one);
        *one = (struct room_booking){arena_strdup(arena, query_text(query, ROOM_COLUMN_SESSION)),
                                     query_int(query, ROOM_COLUMN_STARTS_AT),
                                     query_int(query, ROOM_COLUMN_ENDS_AT),
                                     (int32_t)query_int(query, ROOM_COLUMN_SEATS),
                                     query_int(query, ROOM_COLUMN_HAS_PLACE) != 0,
                                     list};
        list = one;
    }
    return list;
}

static enum room_use find_use(const struct room_stretch *slot, const struct booking_facts *facts,
                              instant now)
{
    if (facts->is_withdrawn) {
        return slot->event != nullptr ? ROOM_EVENT : ROOM_CLOSED;
    }
    if (slot->capacity == 0) {
        return ROOM_OPEN_TO_ALL;
    }
    struct verdict verdict = booking_offer(facts, now).verdict;
    if (verdict.code == VERDICT_ACCEPTED) {
        return ROOM_FREE;
    }
    if (slot->booked > 0) {
        return ROOM_BOOKED;
    }
    switch (verdict.reason) {
    case REASON_NOT_OPEN:
        return ROOM_NOT_YET;
    case REASON_CLOSED:
        return ROOM_TOO_LATE;
    default:
        return ROOM_AWAITED;
    }
}

static struct room_stretch describe_slot(const struct session_walk *walk,
                                         const struct room_booking *bookings, instant now)
{
    const struct session_plan *plan = &walk->plan;
    const struct bookable *rules = &plan->series->bookable;
    struct room_stretch slot = {.starts_at = plan->starts_at,
                                .ends_at = plan->ends_at,
                                .event = plan->user,
                                .capacity = rules->capacity};
    struct booking_facts facts = {.has_clock = true,
                                  .owns_pool = true,
                                  .is_drawn_on_hub = true,
                                  .by_staff = true,
                                  .is_withdrawn = plan->is_withdrawn};
    const char *booked_from = "";
    session_id_make(rules->id, walk->ref.day, walk->ref.start_s, slot.session);
    for (const struct room_booking *one = bookings; one != nullptr; one = one->next) {
        if (one->has_place && one->starts_at < slot.ends_at && one->ends_at > slot.starts_at) {
            slot.booked += one->seats;
            booked_from = one->session;
        } else if (!one->has_place && str_equal(one->session, slot.session)) {
            facts.waiting_parties++;
            facts.waiting_seats += one->seats;
        }
    }
    facts.pool_left = slot.booked < slot.capacity ? slot.capacity - slot.booked : 0;
    booking_facts_of_session(rules, slot.starts_at, slot.ends_at, &facts);
    slot.use = find_use(&slot, &facts, now);
    if (slot.use == ROOM_BOOKED) {
        (void)str_copy(slot.session, sizeof slot.session, booked_from);
    }
    return slot;
}

static bool is_continued(const struct room_stretch *last, const struct room_stretch *slot)
{
    if (last->use != slot->use || last->ends_at != slot->starts_at ||
        day_of_instant(last->starts_at) != day_of_instant(slot->starts_at)) {
        return false;
    }
    switch (slot->use) {
    case ROOM_BOOKED:
        return str_equal(last->session, slot->session) && last->booked == slot->booked;
    case ROOM_EVENT:
        return str_equal(last->event->id, slot->event->id);
    case ROOM_FREE:
    case ROOM_AWAITED:
        return false;
    default:
        return true;
    }
}

struct room_hours room_hours_read(struct store *store, const struct series *room,
                                  struct day_span days, instant now, struct arena *arena)
{
    const struct session_walk start =
        timetable_walk(store_catalogue(store), room, days.first, days.last);
    const struct room_booking *bookings = read_bookings(store, room->id, days, arena);
    size_t slots = 0, n = 0;
    for (struct session_walk walk = start; timetable_next(&walk);) {
        slots++;
    }
    struct room_stretch *all = arena_array(arena, slots + 1, sizeof *all);
    for (struct session_walk walk = start; timetable_next(&walk);) {
        struct room_stretch slot = describe_slot(&walk, bookings, now);
        if (n > 0 && is_continued(&all[n - 1], &slot)) {
            all[n - 1].ends_at = slot.ends_at;
        } else {
            all[n++] = slot;
        }
    }
    return (struct room_hours){room, all, n};
}
