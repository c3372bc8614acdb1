/* Reads timelines (the past and planned versions of timetables) into the catalogue's periods, which
 * are sorted by the id of their event or session and then by time. */
#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/str.h"
#include "core/content/catalogue/catalogue_read.h"
#include "core/content/catalogue/rhythm_words.h"
#include "core/content/catalogue/station_periods.h"
#include "core/content/catalogue/timetable.h"
#include "core/domain/deadline.h"

constexpr int WHY_SIZE = 200;

struct loading {
    struct catalogue *catalogue;
    struct reader reader;
    struct buf periods, absent;
};

/* The keys listed here must be those that read_version takes from a dated version of the
 * timetable. */
bool timetable_is_key(const char *key)
{
    static const char *const keys[] = {
        "repeat",   "starts",       "ends",      "overnight",   "slots_max",  "slot_minutes",
        "capacity", "turn_minutes", "party_max", "waiting_max", "room",       "kiosk_places",
        "where",    "when",         "who",       "cost",        "other_hours"};
    return str_starts(key, "repeat.") ||
           words_find((struct words){keys, sizeof keys / sizeof keys[0]}, key) >= 0;
}

static struct series *read_programme(struct reader *reader, bool is_room, const json_t *object)
{
    struct series *series = arena_alloc(reader->arena, sizeof *series);
    (is_room ? read_room : read_series)(reader, object, series);
    return series;
}

/* Reads one dated version of an event or room. Only the timetable comes from `value`: the name, the
 * privacy and the way of booking are those of `latest` on every date. */
static const struct series *read_version(struct reader *reader, const struct series *latest,
                                         bool is_room, const json_t *value)
{
    struct series *version = read_programme(reader, is_room, value);
    const struct series dated = *version;
    *version = *latest;
    version->is_room = is_room;
    version->bookable.recurrence = dated.bookable.recurrence;
    version->bookable.starts_s = dated.bookable.starts_s;
    version->bookable.ends_s = dated.bookable.ends_s;
    version->bookable.other_hours = dated.bookable.other_hours;
    version->bookable.other_hours_len = dated.bookable.other_hours_len;
    version->bookable.slot_s = dated.bookable.slot_s;
    version->bookable.slots_max = dated.bookable.slots_max;
    version->bookable.turn_s = dated.bookable.turn_s;
    version->bookable.capacity = dated.bookable.capacity;
    version->bookable.party_max = dated.bookable.party_max;
    version->bookable.waiting_max = dated.bookable.waiting_max;
    version->bookable.kiosk_places = dated.bookable.kiosk_places;
    version->bookable.closes_minutes =
        deadline_find_minutes(&latest->bookable, dated.bookable.starts_s);
    version->room = dated.room;
    version->facts.where = dated.facts.where;
    version->facts.when = dated.facts.when;
    version->facts.deadline = rhythm_say_common_deadline(reader->arena, &version->bookable);
    version->facts.who = dated.facts.who;
    version->facts.cost = dated.facts.cost;
    return version;
}

static const struct calendar *read_years(struct reader *reader, const json_t *value)
{
    struct catalogue all = {};
    const json_t **years = arena_array(reader->arena, json_object_size(value), sizeof(json_t *));
    const char *id = nullptr;
    json_t *year = nullptr;
    size_t n = 0;
    json_object_foreach((json_t *)value, id, year)
    {
        years[n++] = year;
    }
    read_calendars(reader, years, n, &all);
    struct calendar *calendar = arena_alloc(reader->arena, sizeof *calendar);
    *calendar = all.calendar;
    return calendar;
}

static void add(struct loading *loading, struct timetable_period period, const char *subject)
{
    period.subject = subject;
    buf_append(&loading->periods, &period, sizeof period);
}

static void add_period(struct loading *loading, int kind, const struct series *latest,
                       struct timetable_period period, const json_t *value)
{
    struct reader *reader = &loading->reader;
    bool is_there = json_is_object(value);
    if (latest != nullptr) {
        period.series =
            is_there ? read_version(reader, latest, kind == CONTENT_ROOM, value) : nullptr;
        add(loading, period, latest->id);
    } else if (kind == CONTENT_CALENDAR) {
        period.calendar = read_years(reader, value);
        add(loading, period, "");
    } else if (kind == CONTENT_CHANGE && is_there) {
        struct session_change *change = arena_alloc(reader->arena, sizeof *change);
        read_change(reader, value, change);
        period.change = change;
        add(loading, period, change->session);
    } else if (kind == CONTENT_NOTICE && is_there) {
        struct notice *notice = arena_alloc(reader->arena, sizeof *notice);
        read_notice(reader, value, notice);
        period.notice = notice;
        for (size_t i = 0; i < notice->sessions_len; i++) {
            add(loading, period, notice->sessions[i]);
        }
    }
}

/* Sets `has_periods` on the object with this kind and id. Casting away const is safe, because the
 * lists were just allocated in the caller's arena. */
static void mark_dated(struct catalogue *catalogue, int kind, const char *id)
{
    for (size_t i = 0; kind == CONTENT_CHANGE && i < catalogue->changes_len; i++) {
        ((struct session_change *)catalogue->changes)[i].has_periods |=
            str_equal(catalogue->changes[i].id, id);
    }
    for (size_t i = 0; kind == CONTENT_NOTICE && i < catalogue->notices_len; i++) {
        ((struct notice *)catalogue->notices)[i].has_periods |=
            str_equal(catalogue->notices[i].id, id);
    }
}

static instant from_of(const json_t *periods, size_t i)
{
    return json_integer_value(json_array_get(json_array_get(periods, i), 0));
}

static void add_timeline(struct loading *loading, int kind, const char *id, const json_t *timeline)
{
    const json_t *periods = json_object_get(timeline, "periods");
    size_t kept = loading->periods.len, n = json_array_size(periods);
    bool is_programme = kind == CONTENT_SERIES || kind == CONTENT_ROOM;
    const struct series *latest =
        is_programme ? catalogue_find_bookable(loading->catalogue, id) : nullptr;
    struct absent_programme absent = {nullptr,
                                      json_is_true(json_object_get(timeline, "is_planned"))};
    loading->reader.has_failed = false;
    if (is_programme && latest == nullptr) {
        latest = absent.series = read_programme(&loading->reader, kind == CONTENT_ROOM,
                                                json_object_get(timeline, "object"));
    }
    for (size_t i = 0; i < n; i++) {
        struct timetable_period period = {.from = i == 0 ? INT64_MIN : from_of(periods, i),
                                          .until =
                                              i + 1 == n ? INT64_MAX : from_of(periods, i + 1)};
        add_period(loading, kind, latest, period, json_array_get(json_array_get(periods, i), 1));
    }
    if (loading->reader.has_failed) {
        loading->periods.len = kept;
        return;
    }
    mark_dated(loading->catalogue, kind, id);
    if (absent.series != nullptr) {
        buf_append(&loading->absent, &absent, sizeof absent);
    }
}

static int compare_periods(const void *a, const void *b)
{
    const struct timetable_period *left = a, *right = b;
    int order = strcmp(left->subject, right->subject);
    return order != 0 ? order : (left->from > right->from) - (left->from < right->from);
}

/* Copies the buffer's bytes into the arena, and frees the buffer. */
static void *keep(struct buf *items, struct arena *arena)
{
    void *kept =
        items->len > 0 ? memcpy(arena_alloc(arena, items->len), items->data, items->len) : nullptr;
    buf_fini(items);
    return kept;
}

void timetable_load(struct catalogue *catalogue, const json_t *timelines, struct arena *arena)
{
    char why[WHY_SIZE];
    struct loading loading = {
        catalogue, {arena, "", "", why, sizeof why, false, &catalogue->calendar}, {0}, {0}};
    const char *name = nullptr;
    json_t *timeline = nullptr;
    json_object_foreach((json_t *)timelines, name, timeline)
    {
        size_t len = strcspn(name, "/");
        if (name[len] != '\0') {
            add_timeline(&loading, content_kind_parse(arena_strndup(arena, name, len)),
                         name + len + 1, timeline);
        }
    }
    catalogue->periods_len = loading.periods.len / sizeof(struct timetable_period);
    catalogue->absent_len = loading.absent.len / sizeof(struct absent_programme);
    if (catalogue->periods_len > 0) {
        qsort(loading.periods.data, catalogue->periods_len, sizeof(struct timetable_period),
              compare_periods);
    }
    catalogue->periods = keep(&loading.periods, arena);
    catalogue->absent = keep(&loading.absent, arena);
    station_periods_load(catalogue, timelines, arena);
}
