#include "features/stats/indicators/measure.h"

#include <assert.h>
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/content/catalogue/services.h"
#include "core/domain/booking_sql.h"
#include "core/domain/request_sql.h"
#include "core/pages/page.h"
#include "core/store/internal.h"
#include "core/store/measure_sql.h"
#include "core/store/records/promised.h"
#include "core/store/records/retired.h"
#include "features/booking/measure_sql.h"
#include "features/care/measure_sql.h"
#include "features/emergency/measure_sql.h"
#include "features/lending/measure_sql.h"
#include "features/matching/content.h"
#include "features/matching/measure_sql.h"
#include "features/matching/offer.h"
#include "features/requests/caller.h"
#include "features/riders/measure_sql.h"
#include "features/roster/card.h"
#include "features/stats/indicators/subjects.h"
#include "features/teams/content.h"
#include "features/teams/measure_sql.h"
#include "features/teams/unrecorded.h"
#include "features/wall/measure_sql.h"
#include "lib/db/rehearsal.h"

/* ---- gathering ---- */

void reading_add(struct reading *reading, struct counted row)
{
    const struct count *count = reading->count;
    if (reading->n == reading->room) {
        reading->room = reading->room > 0 ? 4 * reading->room : 64;
        struct counted *more = arena_array(count->arena, reading->room, sizeof *more);
        for (size_t i = 0; i < reading->n; i++) {
            more[i] = reading->rows[i];
        }
        reading->rows = more;
    }
    const char **texts[] = {&row.grid, &row.estate, &row.subject,
                            &row.ref,  &row.words,  &row.household};
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) {
        *texts[i] = *texts[i] != NULL ? *texts[i] : "";
    }
    size_t grid = count_grid_index(count, row.grid);
    row.grid = grid < count->grids.n ? count->grids.all[grid]->id : "";
    reading->rows[reading->n++] = row;
}

/* Whether the station has volunteers on record, or a kind of event at which it could note them. */
static bool keeps_volunteers(const struct count *count)
{
    const struct catalogue *catalogue = count->catalogue;
    for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_OCCASION); i++) {
        if (catalogue_is_for(catalogue_occasions(catalogue)[i].station, count->station)) {
            return true;
        }
    }
    return db_int(count->store->db, 0, "SELECT 1 FROM volunteer WHERE station = ?1 LIMIT 1", "s",
                  count->station) != 0;
}

struct reading *measure_begin_reading(struct count *count, enum measure measure,
                                      struct months months)
{
    struct reading *reading = arena_alloc(count->arena, sizeof *reading);
    *reading = (struct reading){.count = count,
                                .measure = measure,
                                .months = months,
                                .from = instant_of_day(months.first, 0),
                                .until = instant_of_day(months.last + 1, 0),
                                .next = count->readings};
    count->readings = reading;
    return reading;
}

const struct reading *measure_read(struct count *count, enum measure measure, struct months months)
{
    months = measure_is_stock(measure) ? (struct months){0} : months;
    struct reading *reading = count->readings;
    while (reading != NULL &&
           (reading->measure != measure || !months_equal(reading->months, months))) {
        reading = reading->next;
    }
    if (reading == NULL) {
        reading = measure_begin_reading(count, measure, months);
        reading->is_unknown = measure_row(measure)->is_of_people
                                  ? !count_has_register(count->store, count->station)
                                  : measure == MEASURE_VOLUNTEER_HOURS && !keeps_volunteers(count);
        if (!reading->is_unknown) {
            measure_row(measure)->read(reading);
        }
    }
    return reading;
}

/* ---- by one statement ----
 * Each is given the station; a flow's also its first second and the one behind its last, a stock's
 * now. It answers with day, amount, grid, subject, ref, words, estate, building and traits. */

static const char *keep(struct reading *reading, struct query *query, int column)
{
    const char *text = query_text(query, column);
    return text[0] != '\0' ? arena_strdup(reading->count->arena, text) : "";
}

static void add_rows(struct reading *reading, const char *first,
                     void (*amend)(struct count *, struct counted *))
{
    struct count *count = reading->count;
    const char *sql = measure_row(reading->measure)->sql;
    struct query *query =
        measure_is_stock(reading->measure)
            ? db_query(count->store->db, sql, strstr(sql, "?2") ? "si" : "s", first, count->now)
            : db_query(count->store->db, sql, "sii", first, reading->from, reading->until);
    if (db_is_rehearsing(count->store->db)) {
        query_end(query);
    }
    while (query_next(query)) {
        struct counted row = {.day = (day_number)query_int(query, 0),
                              .n = query_int(query, 1),
                              .grid = query_text(query, 2),
                              .subject = keep(reading, query, 3),
                              .ref = keep(reading, query, 4),
                              .words = keep(reading, query, 5),
                              .estate = keep(reading, query, 6),
                              .building = (int32_t)query_int(query, 7),
                              .traits = (unsigned)query_int(query, 8)};
        if (amend != NULL) {
            amend(count, &row);
        }
        reading_add(reading, row);
    }
}

static void read_plain(struct reading *reading)
{
    add_rows(reading, reading->count->station, NULL);
}

/* A figure of one kind must not tell which tickets are of a confidential one. */
static void read_requests(struct reading *reading)
{
    read_plain(reading);
    json_t *kinds = json_object();
    for (struct counted *row = reading->rows; row != NULL && row < reading->rows + reading->n;
         row++) {
        json_t *is_hidden = json_object_get(kinds, row->subject);
        if (is_hidden == NULL) {
            is_hidden =
                json_boolean(retired_is_discreet(reading->count->store, true, row->subject));
            json_object_set_new(kinds, row->subject, is_hidden);
        }
        row->ref = json_is_true(is_hidden) ? "" : row->ref;
    }
    json_decref(kinds);
}

/* A table has several of these, and a year's matters are read once for all. */
static void read_subset(struct reading *reading)
{
    bool is_delayed = reading->measure == MEASURE_DELAYED;
    const struct reading *all =
        measure_read(reading->count,
                     is_delayed                              ? MEASURE_LATE
                     : reading->measure == MEASURE_SATISFIED ? MEASURE_RATED
                                                             : MEASURE_SETTLED,
                     reading->months);
    reading->needs = is_delayed                              ? COUNTED_DELAYED
                     : reading->measure == MEASURE_SATISFIED ? COUNTED_SATISFIED
                                                             : COUNTED_IN_TIME;
    reading->rows = all->rows;
    reading->n = all->n;
}

static void add_settled(struct reading *reading, enum counted_trait trait)
{
    const struct reading *all = measure_read(reading->count, MEASURE_SETTLED, reading->months);
    for (size_t i = 0; i < all->n; i++) {
        if ((all->rows[i].traits & trait) != 0) {
            reading_add(reading, all->rows[i]);
        }
    }
}

/* A request is late once its first due time is over. */
static void read_late(struct reading *reading)
{
    reading->until = reading->until < reading->count->now ? reading->until : reading->count->now;
    read_requests(reading);
}

/* Each request counts once, on the day on which its first promise was kept or broken. */
static void read_due(struct reading *reading)
{
    const struct reading *late = measure_read(reading->count, MEASURE_LATE, reading->months);
    for (size_t i = 0; i < late->n; i++) {
        reading_add(reading, late->rows[i]);
    }
    add_settled(reading, COUNTED_IN_TIME);
}

/* The last column has the traits, to which a statement may add. */
#define REQUEST_COLUMNS(at)                                                                        \
    "SELECT " DAY(at) ", 1, r.grid, r.kind, r.ticket, '', '', 0, CASE WHEN " REQUEST_IS_CLAIM      \
                      " THEN 64 ELSE 0 END"
#define REQUESTS(at) REQUEST_COLUMNS(at) " FROM request r"
#define OPEN                                                                                       \
    REQUESTS("r.filed_at")                                                                         \
    " WHERE r.kiosk" KIOSKS " AND " REQUEST_IS_OPEN " AND r.state <> 'provisional'"                \
    " AND " REQUEST_IS_REPORTED
/* clang-format off */
#define CAME_IN_TIME "coalesce(" PROMISED_CAME_AT " <= p.due_at, FALSE)"
#define RATING_TRAITS                                                                              \
    "CASE WHEN r.rating >= 4 THEN 12 WHEN r.rating > 0 THEN 4 ELSE 0 END"                          \
    " + CASE WHEN r.rating > 0 AND r.is_rating_noted <> 0 THEN 128 ELSE 0 END"
/* A request without a due time is neither in time nor late. */
#define SETTLED                                                                                    \
    REQUEST_COLUMNS("r.closed_at") " +"                                                            \
    " CASE WHEN p.due_at = 0 THEN 0 WHEN NOT " REQUEST_IS_LATE("p.due_at", "r.closed_at") " THEN 2"\
    " WHEN " CAME_IN_TIME " THEN 2 ELSE 0 END + " RATING_TRAITS                                    \
    " FROM request r CROSS JOIN request_promise p ON p.op = r.op"                                  \
    " WHERE r.kiosk" KIOSKS WITHIN("r.closed_at") " AND " REQUEST_IS_COMPLETED                   \
    " AND " REQUEST_IS_IN_FIGURES
#define HAS_EVENT(which)                                                                           \
    " EXISTS(SELECT 1 FROM ticket_event e WHERE e.ticket = r.ticket AND " which ")"
#define LATE                                                                                       \
    REQUEST_COLUMNS("p.due_at") " +"                                                               \
    " CASE WHEN r.due_at > p.due_at AND" HAS_EVENT("e.kind IN('delay', 'agree')")                  \
    " THEN 16 ELSE 0 END FROM request_promise p CROSS JOIN request r ON r.op = p.op"               \
    " WHERE p.kiosk" KIOSKS WITHIN("p.due_at") " AND p.due_at <> 0 AND r.state <> 'provisional'"   \
    " AND " REQUEST_IS_OPEN_AT("p.due_at") " AND " REQUEST_IS_IN_FIGURES                           \
    " AND NOT " PROMISED_IS_POSTED " AND NOT " CAME_IN_TIME
/* Reopening a request clears its rating, which is mostly a bad one. That rating still counts on the
 * day of the completion that it was about, unless a later one replaced it. The reopening disproves a
 * good rating that staff have noted. The turn of an op is its row times 1024. */
#define FROM_REOPENED_RATINGS                                                                      \
    " FROM reopened_completion d CROSS JOIN request r ON r.ticket = d.ticket"                      \
    " CROSS JOIN op o ON o.n = (SELECT o.n FROM ticket_event e"                                    \
    "  CROSS JOIN op o ON o.n = e.turn / 1024 WHERE e.ticket = d.ticket AND e.turn > d.turn"       \
    "  AND e.kind IN('rate', 'confirm', 'reopen') AND o.ticket = d.ticket AND " OP_RATING " > 0"   \
    "  AND NOT EXISTS (SELECT 1 FROM ticket_event x WHERE x.ticket = d.ticket"                     \
    "   AND x.turn > d.turn AND x.turn < e.turn AND x.kind = 'done') ORDER BY e.turn DESC LIMIT 1)"\
    " WHERE d.kiosk" KIOSKS WITHIN("d.at") " AND " REQUEST_IS_WORK                                 \
    " AND NOT (" IS_NOTED " AND " OP_RATING " >= 4)"
#define OP_RATING "CAST(o.body ->> 'rating' AS INTEGER)"
#define IS_NOTED "coalesce(o.body ->> 'via', '') = '" CALLER_VIA "'"
/* A merged group is one request, but each of its residents has a say. */
#define FROM_CURRENT_RATINGS                                                                       \
    " FROM request r WHERE r.kiosk" KIOSKS WITHIN("r.closed_at") " AND r.rating > 0"               \
    " AND " REQUEST_IS_COMPLETED " AND (NOT " REQUEST_IS_UNMERGED " OR " REQUEST_IS_IN_FIGURES ")"
#define RATED                                                                                      \
    REQUEST_COLUMNS("d.at") " +"                                                                   \
    " CASE WHEN " IS_NOTED " THEN 132 WHEN " OP_RATING " >= 4 THEN 12 ELSE 4 END"                  \
    FROM_REOPENED_RATINGS                                                                          \
    " UNION ALL " REQUEST_COLUMNS("r.closed_at") " + " RATING_TRAITS FROM_CURRENT_RATINGS
#define LEAD "coalesce(nullif(r.merged_into, ''), r.ticket)"
#define RATINGS                                                                                    \
    "SELECT " LEAD ", d.at, " OP_RATING FROM_REOPENED_RATINGS                                      \
    " UNION ALL SELECT " LEAD ", r.closed_at, r.rating" FROM_CURRENT_RATINGS
/* clang-format on */
static_assert(COUNTED_IMPORTED == 1 && COUNTED_IN_TIME == 2 && COUNTED_RATED == 4 &&
                  COUNTED_SATISFIED == 8 && COUNTED_DELAYED == 16 && COUNTED_CLAIM == 64 &&
                  COUNTED_NOTED == 128,
              "as the statements have them");
#define FILED                                                                                      \
    REQUESTS("r.filed_at")                                                                         \
    " WHERE r.kiosk" KIOSKS WITHIN("r.filed_at") " AND r.state <> 'provisional'"                   \
                                                 " AND " REQUEST_IS_IN_FIGURES
#define ORDERED                                                                                    \
    REQUEST_COLUMNS("o.ordered_at")                                                                \
    " FROM " NEED_ASSIGNMENTS " AS o CROSS JOIN request r ON r.ticket = o.ticket"                  \
    " WHERE (SELECT station FROM kiosk WHERE id = r.kiosk) = ?1" WITHIN(                           \
        "o.ordered_at") " AND " REQUEST_IS_IN_FIGURES
/* clang-format off */
/* No index has the time at which a system got a request. That lies between the filing and the
 * closing, so this reads either those filed before the period ends or those closed since it began,
 * whichever is the shorter part of the station's history. A kiosk that was offline can date a
 * closing back, for which 30 days are allowed. */
#define IS_RECENT                                                                                  \
    "(?2 - (SELECT filed_at FROM request ORDER BY op LIMIT 1)"                                     \
    " > (SELECT filed_at FROM request ORDER BY op DESC LIMIT 1) - ?3)"
#define OF_SYSTEMS(which)                                                                          \
    "SELECT r.op FROM request r WHERE r.kiosk" KIOSKS " AND " which                                \
    " AND r.owner LIKE '%" PASSED_SYSTEM_ENDING "'"
#define WITH_SYSTEMS                                                                               \
    REQUESTS(NEED_SYSTEM_SINCE) " WHERE r.op IN("                                                  \
    OF_SYSTEMS("r.filed_at < CASE WHEN NOT " IS_RECENT " THEN ?3 END") " UNION ALL "               \
    OF_SYSTEMS("r.closed_at >= CASE WHEN " IS_RECENT " THEN ?2 - 30 * 86400 END") " UNION ALL "    \
    OF_SYSTEMS(REQUEST_IS_OPEN " AND r.filed_at < ?3") ") AND " NEED_IS_ONLY_WITH_SYSTEM           \
    " AND " REQUEST_IS_IN_FIGURES WITHIN(NEED_SYSTEM_SINCE)
/* clang-format on */

#define CLOSED REQUESTS("r.closed_at") " WHERE r.kiosk" KIOSKS WITHIN("r.closed_at")
#define REFUSED(referred)                                                                          \
    CLOSED " AND r.state = 'refused' AND r.is_referred = " referred " AND " REQUEST_IS_IN_FIGURES

void count_list_ratings(struct store *store, const char *station, instant from, instant until,
                        struct buf *out)
{
    struct query *query = db_query(store->db, RATINGS, "sii", station, from, until);
    while (query_next(query)) {
        struct counted_rating one = {.completed_at = query_int(query, 1),
                                     .stars = query_int(query, 2)};
        (void)str_copy(one.lead, sizeof one.lead, query_text(query, 0));
        buf_append(out, &one, sizeof one);
    }
}

/* An event's id begins with that of its activity or occasion. */
static void place_event(struct count *count, struct counted *row)
{
    if (row->subject[0] == '\0') {
        row->subject = arena_strndup(count->arena, row->ref, strcspn(row->ref, "."));
    }
    const struct subject *series =
        subject_find(count->subjects, KIND(SERIES) | KIND(ROOM), row->subject, row->day);
    if (row->grid[0] == '\0' && series != NULL) {
        row->grid = series->grid;
    }
}

static void read_events(struct reading *reading)
{
    add_rows(reading, reading->count->station, place_event);
}

/* A booking is of its programme's station, at whichever terminal it was made. */
static void read_programmes(struct reading *reading, uint64_t kinds,
                            void (*add)(struct reading *reading, const char *programme))
{
    struct count *count = reading->count;
    struct buf own = {0};
    /* The recursion steps from programme to programme in the index. */
    struct query *query =
        db_query(count->store->db,
                 "WITH RECURSIVE p(id) AS (SELECT min(programme) FROM booking UNION ALL"
                 " SELECT (SELECT min(programme) FROM booking WHERE programme > p.id) FROM p"
                 " WHERE p.id IS NOT NULL) SELECT id FROM p WHERE id <> '' ORDER BY id",
                 "");
    while (query_next(query)) {
        char id[CONTENT_ID_SIZE] = "";
        (void)str_copy(id, sizeof id, query_text(query, 0));
        const struct subject *series = subject_find(count->subjects, kinds, id, count->today);
        if (series != NULL && str_equal(series->station, count->station)) {
            buf_append(&own, id, sizeof id);
        }
    }
    for (struct rehearsal r = db_rehearse(count->store->db, own.len / CONTENT_ID_SIZE);
         rehearsal_next(&r);) {
        add(reading, own.data + r.i * CONTENT_ID_SIZE);
    }
    for (size_t at = 0; at < own.len; at += CONTENT_ID_SIZE) {
        add(reading, own.data + at);
    }
    buf_fini(&own);
}

static void add_bookings(struct reading *reading, const char *programme)
{
    add_rows(reading, programme, place_event);
}

static void read_bookings(struct reading *reading)
{
    read_programmes(reading, KIND(SERIES) | KIND(ROOM), add_bookings);
}

static void add_unrecorded(struct reading *reading, const char *programme)
{
    struct count *count = reading->count;
    struct unrecorded *all = NULL;
    size_t n = unrecorded_list(count->store, count->station, programme, reading->months.first,
                               reading->months.last, count->arena, &all);
    for (size_t i = 0; i < n && !db_is_rehearsing(count->store->db); i++) {
        struct counted row = {.day = all[i].day,
                              .n = all[i].came,
                              .grid = "",
                              .subject = "",
                              .ref = all[i].event,
                              .traits = COUNTED_BY_CHECK_INS};
        place_event(count, &row);
        reading_add(reading, row);
    }
}

static void read_attendance(struct reading *reading)
{
    read_events(reading);
    read_programmes(reading, KIND(SERIES), add_unrecorded);
}

static void read_held(struct reading *reading)
{
    const struct reading *all = measure_read(reading->count, MEASURE_ATTENDANCE, reading->months);
    for (size_t i = 0; i < all->n; i++) {
        struct counted row = all->rows[i];
        row.n = 1;
        reading_add(reading, row);
    }
}

/* ---- of content and cards ---- */

static void read_offers(struct reading *reading)
{
    const struct count *count = reading->count;
    size_t n = 0;
    const struct offer *all =
        offer_list_at(count->store, count->catalogue, count->station, count->now, count->arena, &n);
    for (size_t i = 0; i < n; i++) {
        if (offer_stands(&all[i], count->now) &&
            (all[i].sort == OFFER_JOB) == (reading->measure == MEASURE_JOBS)) {
            reading_add(reading, (struct counted){.n = 1,
                                                  .subject = all[i].partner,
                                                  .ref = all[i].id,
                                                  .words = all[i].what.zh});
        }
    }
}

static void read_partners(struct reading *reading)
{
    const struct count *count = reading->count;
    for (size_t i = 0; i < catalogue_len(count->catalogue, CONTENT_PARTNER); i++) {
        const struct partner *partner = &catalogue_partners(count->catalogue)[i];
        if (catalogue_is_for(partner->station, count->station)) {
            reading_add(reading,
                        (struct counted){.n = 1, .subject = partner->id, .ref = partner->id});
        }
    }
}

static void read_services(struct reading *reading)
{
    const struct count *count = reading->count;
    for (size_t i = 0; i < count->catalogue->services_len; i++) {
        const struct service *service = &count->catalogue->services[i];
        if (services_is_offered(count->catalogue, service, count->station) &&
            service->is_special == (reading->measure == MEASURE_SPECIAL_SERVICES)) {
            reading_add(reading, (struct counted){.n = 1, .subject = service->id});
        }
    }
}

static void read_posts(struct reading *reading)
{
    const struct count *count = reading->count;
    struct roster_people people = roster_people_read(count->store, count->station, count->arena);
    for (size_t i = 0; i < people.n; i++) {
        const json_t *notes = people.at[i].notes;
        reading_add(reading,
                    (struct counted){.n = 1,
                                     .grid = row_text(notes, "grid"),
                                     .subject = arena_strdup(count->arena, row_text(notes, "post")),
                                     .ref = people.at[i].id});
    }
    roster_people_fini(&people);
}

static void read_nothing(struct reading *reading)
{
    reading->is_unknown = true;
}

/* ---- the measures ---- */

#define OF_PEOPLE(reader, statement)                                                               \
    {                                                                                              \
        reader, statement, IN_BUILDINGS, "people/person/", true                                    \
    }
#define OF_REQUESTS(statement)                                                                     \
    {                                                                                              \
        read_requests, statement, IN_GRIDS, LEDGER_TO_MATTER, false                                \
    }

const struct measure_row *measure_row(enum measure measure)
{
    static const struct measure_row rows[MEASURE_COUNT + 1] = {
        [MEASURE_RESIDENTS] = OF_PEOPLE(measure_residents, NULL),
        [MEASURE_IN_NEED] = OF_PEOPLE(measure_of_residents, NULL),
        [MEASURE_HOUSEHOLDS] = OF_PEOPLE(measure_of_residents, NULL),
        [MEASURE_LIVING_ALONE] = OF_PEOPLE(measure_of_residents, NULL),
        [MEASURE_BUILDINGS] = {.read = measure_buildings, .lies = IN_BUILDINGS},
        [MEASURE_WITHOUT_LIFT] = {.read = measure_buildings, .lies = IN_BUILDINGS},
        [MEASURE_CARE_FILES] = {measure_care, NULL, IN_BUILDINGS, "care/file/", true},
        [MEASURE_CARE_LATE] = {measure_care, NULL, IN_BUILDINGS, "care/file/", true},
        [MEASURE_OPEN] = OF_REQUESTS(OPEN),
        [MEASURE_OVERDUE] = OF_REQUESTS(
            OPEN " AND " REQUEST_IS_LATE("r.due_at", "?2") " AND NOT " PROMISED_HAS_COME),
        [MEASURE_UNANSWERED] = OF_REQUESTS(OPEN " AND " REQUEST_IS_UNTAKEN),
        [MEASURE_OFFERS] = {.read = read_offers, .leads_to = "matching/offer/"},
        [MEASURE_JOBS] = {.read = read_offers, .leads_to = "matching/offer/"},
        [MEASURE_PARTNERS] = {.read = read_partners, .leads_to = "matching/partner/"},
        [MEASURE_SERVICES] = {.read = read_services},
        [MEASURE_SPECIAL_SERVICES] = {.read = read_services},
        [MEASURE_POSTS] = {.read = read_posts, .lies = IN_GRIDS, .leads_to = "roster/person/"},
        [MEASURE_VOLUNTEERS] = {.read = read_plain, .sql = VOLUNTEERS},
        [MEASURE_FILED] = OF_REQUESTS(FILED),
        [MEASURE_SETTLED] = OF_REQUESTS(SETTLED),
        [MEASURE_SETTLED_IN_TIME] = {read_subset, NULL, IN_GRIDS, LEDGER_TO_MATTER, false},
        [MEASURE_REFERRED] = OF_REQUESTS(REFUSED("1")),
        [MEASURE_REFUSED] = OF_REQUESTS(REFUSED("0")),
        [MEASURE_DUE] = {read_due, NULL, IN_GRIDS, LEDGER_TO_MATTER, false},
        [MEASURE_LATE] = {read_late, LATE, IN_GRIDS, LEDGER_TO_MATTER, false},
        [MEASURE_DELAYED] = {read_subset, NULL, IN_GRIDS, LEDGER_TO_MATTER, false},
        [MEASURE_RATED] = OF_REQUESTS(RATED),
        [MEASURE_SATISFIED] = {read_subset, NULL, IN_GRIDS, LEDGER_TO_MATTER, false},
        [MEASURE_ORDERED] = OF_REQUESTS(ORDERED " UNION ALL " WITH_SYSTEMS),
        [MEASURE_VISITS] = {read_plain, CARED(CARE_IS_VISIT), IN_BUILDINGS, "care/file/", true},
        [MEASURE_CALLS] = {read_plain, CARED(CARE_IS_CALL), IN_BUILDINGS, "care/file/", true},
        [MEASURE_BOOKED] = {read_bookings, BOOKINGS("seats", BOOKING_IS_COUNTED), IN_GRIDS, NULL,
                            false},
        [MEASURE_ARRIVED] = {read_bookings, BOOKINGS(PARTY_CAME_SQL, "b.state = 'checked_in'"),
                             IN_GRIDS, NULL, false},
        [MEASURE_EVENTS] = {read_held, NULL, IN_GRIDS, "events/one/", false},
        [MEASURE_ATTENDANCE] = {read_attendance, EVENTS, IN_GRIDS, "events/one/", false},
        [MEASURE_VOLUNTEER_HOURS] = {read_events, HOURS, IN_GRIDS, NULL, false},
        [MEASURE_CHECK_INS] = {.read = read_plain, .sql = CHECK_INS, .lies = IN_GRIDS},
        [MEASURE_LOANS] = {.read = read_plain, .sql = LOANS},
        [MEASURE_HAND_OUTS] = {.read = read_plain, .sql = HAND_OUTS},
        [MEASURE_ALARMS] = {.read = read_plain, .sql = ALARMS, .leads_to = "alarm/one/"},
        [MEASURE_ALARMS_IN_TIME] = {.read = read_plain,
                                    .sql = ALARMS IN_TIME,
                                    .leads_to = "alarm/one/"},
        [MEASURE_POSTED] = {read_plain, POSTED, IN_GRIDS, "walls/", false},
        [MEASURE_FULFILLED] = {read_plain, FULFILLED, IN_GRIDS, "walls/", false},
        [MEASURE_ENTERED] = {.read = read_nothing, .lies = IN_GRIDS},
        [MEASURE_COUNT] = {.read = read_nothing},
    };
    return &rows[measure];
}
