/* Tests which stations are neighbours, and what an offline kiosk shows of their offers later. */
#include "support/check.h"

#include <string.h>

#include "base/scope.h"
#include "core/content/catalogue/parsed.h"
#include "features/elsewhere/digest.h"
#include "service/describe/elsewhere.h"
#include "service/registry/features.h"

static instant january(int day, int hour)
{
    return instant_of_day(day_of_date((struct date){.year = 2027, .month = 1, .day = day}),
                          hour * HOUR_S);
}

/* Appends a content object to `objects`. `members` are its further JSON members, with ' for ". */
static void add(json_t *objects, const char *kind, const char *id, const char *members)
{
    SCOPED_ARENA arena = {};
    char *text = arena_printf(&arena, "['%s', '%s', {'id': '%s', 'name': 'N%s', %s}]", kind, id, id,
                              id, members);
    for (char *at = text; *at != '\0'; at++) {
        *at = *at == '\'' ? '"' : *at;
    }
    CHECK_INT(json_array_append_new(objects, json_loads(text, 0, nullptr)), 0);
}

/* Returns content with n stations s0, s1 and so on, each with a toilet. `own` holds further JSON
 * members of s0. */
static json_t *make_stations(int n, const char *own, struct arena *arena)
{
    json_t *objects = json_array();
    for (int i = 0; i < n; i++) {
        add(objects, "station", arena_printf(arena, "s%d", i),
            arena_printf(arena, "%s'order': %d, 'desk': {'opens': '08:00', 'closes': '17:00'}",
                         i == 0 ? own : "", i));
        add(objects, "amenity", arena_printf(arena, "wc%d", i),
            arena_printf(arena, "'station': 's%d', 'icon': 'wc'", i));
    }
    return objects;
}

/* Returns the neighbours' offers for the station s0, and takes ownership of `objects`. */
static struct elsewhere list_offers(json_t *objects, struct arena *arena)
{
    struct catalogue catalogue = {};
    CHECK_INT(catalogue_load_objects(mechanisms, objects, 1, arena, &catalogue), OK);
    const struct elsewhere offers = digest_list(&catalogue, "s0", january(12, 10), arena);
    json_decref(objects);
    return offers;
}

static void test_who_is_a_neighbour(void)
{
    SCOPED_ARENA arena = {};
    for (int n = 1; n <= 12; n++) {
        CHECK_INT(list_offers(make_stations(n, "", &arena), &arena).n, n <= 9 ? n - 1 : 8);
    }
    json_t *late = make_stations(12, "", &arena);
    json_object_set_new(json_array_get(json_array_get(late, 0), 2), "order", json_integer(99));
    CHECK_INT(list_offers(late, &arena).n, 0);
    CHECK_INT(list_offers(make_stations(3, "'neighbours': ['s0'], ", &arena), &arena).n, 0);
    json_t *objects = make_stations(30, "", &arena);
    add(objects, "emergency", "e", "'station': 's0', 'neighbours': ['s17']");
    struct elsewhere offers = list_offers(objects, &arena);
    CHECK(offers.n == 9 && elsewhere_find(offers, "amenity.wc17") != nullptr);
    for (int i = 1; i <= 8; i++) {
        CHECK(elsewhere_find(offers, arena_printf(&arena, "amenity.wc%d", i)) != nullptr);
    }

    objects = make_stations(30, "'neighbours': ['s0', 'gone', 's9'], ", &arena);
    add(objects, "emergency", "e", "'station': 's0', 'neighbours': ['s7']");
    offers = list_offers(objects, &arena);
    CHECK(offers.n == 1 && elsewhere_find(offers, "amenity.wc9") != nullptr);
}

static bool describe_at(struct elsewhere offers, instant now, const char *id, struct arena *arena,
                        struct description *out)
{
    const struct catalogue kiosks = {.elsewhere = offers.offers, .elsewhere_len = offers.n};
    const struct describer by = {.catalogue = &kiosks,
                                 .station = &(struct station){.id = "s0"},
                                 .read_on = READ_ON_KIOSK,
                                 .lang = LANG_EN,
                                 .now = now,
                                 .arena = arena};
    return describe_elsewhere(&by, id, out);
}

static void test_a_digest_ages(void)
{
    SCOPED_ARENA arena = {};
    json_t *objects = make_stations(2, "", &arena);
    add(objects, "series", "fair",
        "'station': 's1', 'starts': '14:00', 'ends': '16:00',"
        " 'repeat': {'every': 'date', 'dates': ['2027-01-14']}");
    add(objects, "service", "stall", "'station': 's1', 'target': 'series', 'ref': 'fair'");
    add(objects, "amenity", "tap", "'station': 's1', 'broken_until': '2027-01-13'");
    add(objects, "notice", "away",
        "'station': 's1', 'from': '2027-01-12', 'until': '2027-01-25',"
        " 'closure': {'first': '2027-01-25', 'shut': true}");
    const struct elsewhere offers = list_offers(objects, &arena);
    struct description page = {};
    CHECK(describe_at(offers, january(14, 15), "series.fair", &arena, &page));
    CHECK(describe_at(offers, january(14, 15), "service.stall", &arena, &page));
    CHECK(!describe_at(offers, january(14, 16), "series.fair", &arena, &page));
    CHECK(!describe_at(offers, january(14, 16), "service.stall", &arena, &page));
    CHECK(!describe_at(offers, january(13, 23), "amenity.tap", &arena, &page));
    for (int day = 14; day <= 27; day++) {
        CHECK(describe_at(offers, january(day, 10), "amenity.tap", &arena, &page));
        CHECK_INT(description_count_run(&page, 0, ROLES_STATE), day >= 18 && day <= 25 ? 2 : 1);
    }
}

/* Returns the note that a kiosk shows at `now` in the row of the neighbouring station's offer with
 * this id. */
static const char *read_note(struct elsewhere offers, instant now, const char *id,
                             struct arena *arena)
{
    const struct describer by = {
        .read_on = READ_ON_KIOSK, .lang = LANG_EN, .now = now, .arena = arena};
    const char *note = describe_elsewhere_entry(&by, elsewhere_find(offers, id)).note;
    return note != nullptr ? note : "";
}

static void test_nothing_is_promised_that_may_not_be_there(void)
{
    SCOPED_ARENA arena = {};
    json_t *objects = make_stations(2, "", &arena);
    add(objects, "series", "choir",
        "'station': 's1', 'starts': '14:00', 'ends': '16:00', 'repeat': {'every': 'day'}");
    add(objects, "service", "songs", "'station': 's1', 'target': 'series', 'ref': 'choir'");
    add(objects, "notice", "ill",
        "'station': 's1', 'kind': 'closed', 'from': '2027-01-12', 'until': '2027-01-14',"
        " 'sessions': ['choir.2027-01-14']");
    const struct elsewhere offers = list_offers(objects, &arena);
    for (int i = 0; i < 2; i++) {
        const char *id = i == 0 ? "series.choir" : "service.songs";
        struct description page = {};
        CHECK_STR(read_note(offers, january(14, 15), id, &arena), "Cancelled: today 14:00");
        CHECK(describe_at(offers, january(14, 15), id, &arena, &page));
        CHECK_INT(description_count_run(&page, 0, ROLES_STATE), 2);
        CHECK_STR(read_note(offers, january(14, 16), id, &arena),
                  i == 0 ? "Daily, 14:00–16:00" : "");
        CHECK(describe_at(offers, january(14, 16), id, &arena, &page));
        CHECK_INT(description_count_run(&page, 0, ROLES_STATE), 1);
    }
    CHECK_STR(read_note(offers, january(14, 15), "amenity.wc1", &arena),
              "Check with them that it's working.");
}

static void test_past_dates_are_dropped(void)
{
    constexpr int LAST = 24;
    constexpr int NAMED_MOST = 4;
    SCOPED_ARENA arena = {};
    json_t *objects = make_stations(2, "", &arena);
    add(objects, "series", "course",
        "'station': 's1', 'starts': '14:00', 'ends': '16:00', 'repeat': {'every': 'date', 'dates':"
        " ['2027-01-14', '2027-01-16', '2027-01-18', '2027-01-20', '2027-01-22', '2027-01-24']}");
    const struct elsewhere offers = list_offers(objects, &arena);
    for (int today = 12; today <= LAST; today++) {
        struct description page = {};
        CHECK(describe_at(offers, january(today, 10), "series.course", &arena, &page));
        const char *note = read_note(offers, january(today, 10), "series.course", &arena);
        CHECK_STR(description_find(&page, 1U << SAYS_TIME)->value, note);
        for (int day = 14, coming = 0; day <= LAST; day += 2) {
            coming += day >= today;
            CHECK_INT(strstr(note, text_date(&arena, LANG_EN, january(day, 0))) != nullptr,
                      day >= today && (coming <= NAMED_MOST || day == LAST));
        }
    }
}

static void test_what_is_kept_off_phones(void)
{
    SCOPED_ARENA arena = {};
    json_t *objects = make_stations(2, "", &arena);
    json_object_set_new(json_array_get(json_array_get(objects, 2), 2), "not_on_phone",
                        json_pack("[s]", "services"));
    struct catalogue catalogue = {};
    CHECK_INT(catalogue_load_objects(mechanisms, objects, 1, &arena, &catalogue), OK);
    const struct describer by = {.catalogue = &catalogue,
                                 .station = catalogue_find_station(&catalogue, "s0"),
                                 .read_on = READ_ON_PHONE,
                                 .now = january(12, 10),
                                 .arena = &arena};
    CHECK_INT(elsewhere_list(&by).n, 0);
    CHECK_INT(list_offers(objects, &arena).n, 1);
}

static void test_a_phone_lists_the_neighbours_facilities(void)
{
    SCOPED_ARENA arena = {};
    json_auto_t *objects = make_stations(3, "", &arena);
    add(objects, "series", "choir",
        "'station': 's1', 'starts': '14:00', 'ends': '16:00', 'repeat': {'every': 'day'}");
    struct catalogue catalogue = {};
    CHECK_INT(catalogue_load_objects(mechanisms, objects, 1, &arena, &catalogue), OK);
    const struct describer by = {.catalogue = &catalogue,
                                 .station = catalogue_find_station(&catalogue, "s0"),
                                 .read_on = READ_ON_PHONE,
                                 .now = january(12, 10),
                                 .arena = &arena};
    struct description list = {};
    describe_facilities_elsewhere(&by, &list);
    CHECK_INT(list.n, 3);
    for (size_t i = 1; i < list.n; i++) {
        CHECK_STR(list.lines[i].to.id, arena_printf(&arena, "amenity.wc%zu", i));
    }
}

static void test_an_unreadable_digest_offers_nothing(void)
{
    SCOPED_ARENA arena = {};
    json_auto_t *digest = json_loads("{\"stations\":[{\"offers\":[{\"id\":7}]}]}", 0, nullptr);
    CHECK_INT(elsewhere_read(digest, &arena).n, 0);
}

int main(void)
{
    test_who_is_a_neighbour();
    test_a_digest_ages();
    test_nothing_is_promised_that_may_not_be_there();
    test_past_dates_are_dropped();
    test_what_is_kept_off_phones();
    test_a_phone_lists_the_neighbours_facilities();
    test_an_unreadable_digest_offers_nothing();
    return check_done();
}
