#include "features/kiosk_use/totals.h"

#include <stdlib.h>
#include <string.h>

#include "base/str.h"
#include "core/domain/request_sql.h"
#include "core/fleet/name.h"
#include "core/fleet/vitals.h"
#include "core/store/internal.h"
#include "core/store/measure_sql.h"
#include "lib/db/columns.h"

/* Returns the day of the kiosk's last use, and for how many days it has been unused. Days count
 * only until the hub last heard from the kiosk, which may have been used since. If the kiosk's
 * status report has no time of a last touch, as after a restart, only its daily counts are used. */
struct use_last use_find_last(struct store *store, const char *kiosk)
{
    struct use_last last = {};
    struct vitals vitals;
    instant touched_at = vitals_read(store, kiosk, &vitals) ? vitals.touched_at : 0;
    struct query *query = db_query(
        store->db,
        "SELECT coalesce((SELECT max(day) FROM use_count WHERE kiosk = ?1 AND what = 'visits'), 0),"
        " coalesce((SELECT min(day) FROM use_count WHERE kiosk = ?1 AND what = 'seconds'), 0),"
        " coalesce((SELECT max(day) FROM use_count WHERE kiosk = ?1 AND what = 'seconds'), 0),"
        " coalesce(last_contact, 0) FROM kiosk WHERE id = ?1",
        "s", kiosk);
    if (!query_next(query)) {
        return last;
    }
    day_number touched = touched_at != 0 ? day_of_instant(touched_at) : 0;
    day_number visited = (day_number)query_int(query, 0);
    day_number reported = (day_number)query_int(query, 2);
    last.day = touched > visited ? touched : visited;
    last.visit_day = touched > reported ? last.day : visited;
    day_number since = last.day != 0 ? last.day : (day_number)query_int(query, 1);
    day_number until = touched != 0 ? day_of_instant(query_int(query, 3)) : reported + 1;
    query_end(query);
    last.unused_days = until - since >= USE_UNUSED_DAYS ? until - since : 0;
    return last;
}

int64_t use_count_hours(const struct use_kiosk *kiosk)
{
    return (kiosk->totals[USE_SECONDS] + HOUR_S / 2) / HOUR_S;
}

struct reading {
    const struct use_question *question;
    const struct catalogue *catalogue;
    struct arena *arena;
    struct use_station *out;
};

/* Copies the array in `list`, whose elements have `size` bytes, into the arena and frees `list`.
 * Returns the copy, and stores the number of elements in `*n`. */
static void *keep(struct arena *arena, struct buf *list, size_t size, size_t *n)
{
    *n = list->len / size;
    void *kept = arena_array(arena, *n + 1, size);
    if (*n > 0) {
        memcpy(kept, list->data, list->len);
    }
    buf_fini(list);
    return kept;
}

#define KIOSK_COLUMNS(FIRST, NEXT)                                                                 \
    FIRST(KIOSK_COLUMN_ID, "k.id")                                                                 \
    NEXT(KIOSK_COLUMN_IS_ACTIVE, "CAST(k.state = 'active' AS INTEGER)")                            \
    NEXT(KIOSK_COLUMN_WHAT, "u.what")                                                              \
    NEXT(KIOSK_COLUMN_DAY, "u.day")                                                                \
    NEXT(KIOSK_COLUMN_SUM, "sum(u.n)")
enum { COLUMNS_NUMBERED(KIOSK_COLUMNS) };
#define SELECT_KIOSKS "SELECT " COLUMNS_SQL(KIOSK_COLUMNS)

static void read_kiosks(const struct reading *reading)
{
    const struct use_question *question = reading->question;
    struct use_station *out = reading->out;
    struct buf list = {};
    struct use_kiosk *kiosk = nullptr;
    struct query *query = db_query(
        question->store->db,
        SELECT_KIOSKS " FROM kiosk k"
                      " LEFT JOIN use_count u ON u.kiosk = k.id AND u.day >= ?2 AND u.day <= ?3"
                      " AND u.what IN('visits', 'seconds', 'prints', 'missed')"
                      " WHERE k.station = ?1 AND (k.state = 'active' OR u.day IS NOT NULL)"
                      " GROUP BY k.number, k.id, k.state, u.what, u.day ORDER BY k.number, k.id",
        "sii", out->station->id, (int64_t)question->first, (int64_t)question->last);
    while (query_next(query)) {
        if (kiosk == nullptr || !str_equal(kiosk->id, query_text(query, KIOSK_COLUMN_ID))) {
            struct use_kiosk next = {
                .id = arena_strdup(reading->arena, query_text(query, KIOSK_COLUMN_ID)),
                .is_active = query_int(query, KIOSK_COLUMN_IS_ACTIVE) != 0};
            buf_append(&list, &next, sizeof next);
            kiosk = (struct use_kiosk *)(void *)(list.data + list.len) - 1;
        }
        if (!query_is_null(query, KIOSK_COLUMN_WHAT)) {
            enum use_what what = use_parse_what(query_text(query, KIOSK_COLUMN_WHAT));
            int64_t n = query_int(query, KIOSK_COLUMN_SUM);
            int64_t *visits = &out->visits[query_int(query, KIOSK_COLUMN_DAY) - question->first];
            kiosk->totals[what] += n;
            kiosk->days += what == USE_SECONDS;
            *visits = (*visits < 0 ? 0 : *visits) + (what == USE_VISITS ? n : 0);
        }
    }
    out->kiosks = keep(reading->arena, &list, sizeof *kiosk, &out->kiosks_n);
    for (kiosk = out->kiosks; kiosk < out->kiosks + out->kiosks_n; kiosk++) {
        kiosk->name = kiosk_name(question->store, reading->arena, question->lang, kiosk->id);
        kiosk->last = use_find_last(question->store, kiosk->id);
    }
}

static struct text name_tile(const struct reading *reading, const char *id)
{
    const struct catalogue *catalogue = reading->catalogue;
    for (size_t m = 0; m < catalogue->menus_len; m++) {
        const struct menu *menu = &catalogue->menus[m];
        for (size_t i = 0; i < menu->items_len; i++) {
            if (str_equal(menu->items[i].id, id) &&
                catalogue_is_for(menu->station, reading->out->station->id)) {
                return menu->items[i].name;
            }
        }
    }
    return (struct text){"", ""};
}

/* Returns the name of the menu tile, information page, request form or event that a usage count
 * refers to. The name is empty if that object no longer exists or has become confidential, and the
 * caller then leaves the count out. */
static struct text name_thing(const struct reading *reading, enum use_what what, const char *id)
{
    const struct catalogue *catalogue = reading->catalogue;
    const struct text none = {"", ""};
    if (what == USE_TILE) {
        return name_tile(reading, id);
    }
    if (what == USE_ERRAND) {
        const struct page *page = catalogue_find_page(catalogue, id);
        return page != nullptr ? page->name : none;
    }
    bool is_request = str_starts(id, USE_REQUEST);
    const char *dot = strchr(id, '.');
    return dot == nullptr || use_is_discreet(catalogue, is_request, dot + 1)
               ? none
               : catalogue_programme(catalogue, is_request, dot + 1);
}

static int by_unsent(const void *a, const void *b)
{
    const struct use_thing *left = a, *right = b;
    int64_t more = (right->n - right->sent) - (left->n - left->sent);
    return more != 0 ? (more > 0) - (more < 0) : strcmp(left->id, right->id);
}

static void read_things(const struct reading *reading)
{
    const struct use_question *question = reading->question;
    struct use_station *out = reading->out;
    struct buf opened = {}, forms = {};
    struct date date = date_of_day(question->first), after = date_of_day(question->last + 1);
    bool is_month = date.day == 1 && after.day == 1 && after.month == date.month % 12 + 1;
    struct query *query = db_query(
        question->store->db,
        "SELECT min(u.what), u.item, sum(CASE WHEN u.what = 'sent' THEN 0 ELSE u.n END),"
        " sum(CASE WHEN u.what = 'sent' THEN u.n ELSE 0 END) FROM use_count u WHERE u.kiosk" KIOSKS
        " AND u.what IN('tile', 'errand', 'begun', 'sent') AND u.day >= ?2 AND u.day <= ?3"
        " GROUP BY u.item",
        "sii", out->station->id, (int64_t)question->first, (int64_t)question->last);
    while (query_next(query)) {
        struct use_thing thing = {.what = use_parse_what(query_text(query, 0)),
                                  .id = arena_strdup(reading->arena, query_text(query, 1)),
                                  .n = query_int(query, 2),
                                  .sent = query_int(query, 3)};
        const char *name = text_in(name_thing(reading, thing.what, thing.id), question->lang);
        thing.name = arena_strndup(reading->arena, name, strcspn(name, "\n"));
        if (name[0] != '\0' && thing.what != USE_SENT &&
            (thing.what != USE_ERRAND || (is_month && thing.n >= USE_ERRAND_LEAST))) {
            buf_append(thing.what == USE_BEGUN ? &forms : &opened, &thing, sizeof thing);
        }
    }
    out->opened = keep(reading->arena, &opened, sizeof *out->opened, &out->opened_n);
    out->forms = keep(reading->arena, &forms, sizeof *out->forms, &out->forms_n);
    qsort(out->opened, out->opened_n, sizeof *out->opened, by_unsent);
    qsort(out->forms, out->forms_n, sizeof *out->forms, by_unsent);
}

/* SQL for how the request or booking in the logged operation `o` was made, as an enum use_way: 0 at
 * a kiosk, 1 by phone, 2 at the desk. One made through the API gets 3, which is not counted. */
#define WAY                                                                                        \
    "CASE WHEN (o.body ->> 'via') = 'phone' THEN 1 WHEN (o.body ->> 'via') = 'api' THEN 3"         \
    " WHEN o.helper <> '' OR o.kiosk = 'hub' THEN 2 ELSE 0 END"

#define WAY_COLUMNS(FIRST, NEXT)                                                                   \
    FIRST(WAY_COLUMN_IS_REQUEST, "x.is_request")                                                   \
    NEXT(WAY_COLUMN_PROGRAMME, "x.programme")                                                      \
    NEXT(WAY_COLUMN_WAY, "x.way")                                                                  \
    NEXT(WAY_COLUMN_STATION, "x.station")                                                          \
    NEXT(WAY_COLUMN_COUNT, "count(*)")
enum { COLUMNS_NUMBERED(WAY_COLUMNS) };
#define SELECT_WAYS "SELECT " COLUMNS_SQL(WAY_COLUMNS)

/* Counts how many of the station's requests and bookings were made at a kiosk, by phone and at the
 * desk. A booking of several dates counts once. A booking made on the hub has no kiosk, so it
 * counts for the station recorded with the operation, or else for the booked event's station. */
static void read_ways(const struct reading *reading)
{
    const struct use_question *question = reading->question;
    const char *station = reading->out->station->id;
    struct query *query = db_query(
        question->store->db,
        SELECT_WAYS
        " FROM ("
        "SELECT 1 AS is_request, r.kind AS programme, " WAY " AS way, ?1 AS station"
        " FROM request r JOIN op o ON o.n = r.op WHERE r.kiosk" KIOSKS
        " AND r.filed_at >= ?2 AND r.filed_at < ?3"
        " AND r.role = 'resident' AND " REQUEST_IS_WORK " UNION ALL"
        " SELECT 0, b.programme, " WAY ", CASE WHEN b.kiosk <> 'hub' THEN ?1"
        " ELSE coalesce(o.body ->> 'station',"
        " (SELECT a.station FROM audit a WHERE a.op = o.n LIMIT 1), '') END"
        " FROM booking b JOIN op o ON o.n = b.op JOIN ticket t ON t.number = b.ticket"
        " WHERE b.kiosk IN(SELECT id FROM kiosk WHERE station = ?1 UNION ALL SELECT 'hub')"
        " AND b.created_at >= ?2 AND b.created_at < ?3 AND b.state <> 'refused'"
        " AND coalesce(t.lead, t.number) = t.number"
        ") AS x GROUP BY x.is_request, x.programme, x.way, x.station",
        "sii", station, instant_of_day(question->first, 0), instant_of_day(question->last + 1, 0));
    while (query_next(query)) {
        const char *programme = query_text(query, WAY_COLUMN_PROGRAMME),
                   *whose = query_text(query, WAY_COLUMN_STATION);
        const struct series *series = catalogue_find_bookable(reading->catalogue, programme);
        int64_t way = query_int(query, WAY_COLUMN_WAY);
        if (way < USE_WAYS &&
            str_equal(whose[0] == '\0' && series != nullptr ? series->station : whose, station) &&
            !use_is_discreet(reading->catalogue, query_int(query, WAY_COLUMN_IS_REQUEST) != 0,
                             programme)) {
            reading->out->ways[way] += query_int(query, WAY_COLUMN_COUNT);
        }
    }
}

struct use_station *use_read(const struct use_question *question, struct arena *arena, size_t *n)
{
    const struct catalogue *catalogue = store_catalogue(question->store);
    struct use_station *all = arena_array(arena, catalogue->stations_len + 1, sizeof *all);
    size_t days = (size_t)(question->last - question->first) + 1;
    *n = 0;
    for (size_t i = 0; i < catalogue->stations_len; i++) {
        if (catalogue_is_for(question->station, catalogue->stations[i].id)) {
            const struct reading reading = {question, catalogue, arena, &all[(*n)++]};
            reading.out->station = &catalogue->stations[i];
            reading.out->visits = arena_array(arena, days, sizeof *all->visits);
            for (size_t day = 0; day < days; day++) {
                reading.out->visits[day] = -1;
            }
            read_kiosks(&reading);
            read_things(&reading);
            read_ways(&reading);
        }
    }
    return all;
}
