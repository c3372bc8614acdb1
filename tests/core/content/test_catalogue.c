/* Rows as a hub may send them: good, newer than this program, or broken. */
#include "support/check.h"

#include <string.h>

#include "core/content/catalogue/catalogue.h"
#include "core/content/catalogue/groups.h"
#include "core/content/catalogue/presence.h"
#include "core/content/catalogue/promise_words.h"
#include "service/registry/features.h"

static enum status load(struct arena *arena, const struct content_row *rows, size_t n,
                        struct catalogue *out, char why[200])
{
    why[0] = '\0';
    return catalogue_load(mechanisms, rows, n, 3, arena, out, why, 200);
}

static void test_nothing(void)
{
    struct arena arena = {0};
    struct catalogue catalogue;
    char why[200];
    CHECK_INT(load(&arena, NULL, 0, &catalogue, why), OK);
    CHECK_INT(catalogue.revision, 3);
    CHECK_INT(catalogue.services_len, 0);
    CHECK_INT(catalogue.calendar.known_until, 0);
    CHECK_INT(catalogue.limits.open_per_contact, 3);
    CHECK(catalogue_find_series(&catalogue, "x") == NULL);
    CHECK(catalogue_find_menu(&catalogue, "demo", VISITOR_RIDER) == NULL);
    CHECK(text_is_empty(catalogue_text(&catalogue, "x")));
    arena_fini(&arena);
}

static void test_texts(void)
{
    struct text both = {"甲", "A"};
    struct text one = {"甲", ""};
    CHECK_STR(text_in(both, LANG_ZH), "甲");
    CHECK_STR(text_in(both, LANG_EN), "A");
    CHECK_STR(text_in(one, LANG_EN), "甲");
    struct text none = {0};
    CHECK_STR(text_in(none, LANG_EN), "");
    CHECK(text_is_empty(none) && !text_is_empty(one));
}

#define SERIES_HEAD                                                                                \
    "{\"id\":\"a\",\"name\":\"N\",\"line\":\"L\",\"cost\":\"C\",\"category\":\"c\",\"icon\":"      \
    "\"i\",\"order\":1,"

static void test_order_and_newer(void)
{
    static const struct content_row rows[] = {
        {"page", "b", "{\"id\":\"b\",\"order\":2,\"name\":\"二\",\"sections\":[]}"},
        {"page", "c",
         "{\"id\":\"c\",\"order\":1,\"name\":{\"zh\":\"一\",\"en\":\"One\"},"
         "\"new\":{\"deep\":[1]}}"},
        {"hologram", "h", "not even JSON"},
        {"series", "a",
         SERIES_HEAD "\"starts\":\"09:00\",\"ends\":\"24:00\",\"capacity\":9,"
                     "\"repeat\":{\"every\":\"week\",\"weekdays\":[\"mon\",\"sun\"],"
                     "\"except\":[\"2026-03-08\",\"2026-03-01\"]}}"},
    };
    struct arena arena = {0};
    struct catalogue catalogue;
    char why[200];
    CHECK_INT(load(&arena, rows, 4, &catalogue, why), OK);
    CHECK_INT(catalogue.pages_len, 2);
    CHECK_STR(catalogue.pages[0].id, "c");
    CHECK_STR(text_in(catalogue.pages[0].name, LANG_EN), "One");
    CHECK_STR(text_in(catalogue.pages[1].name, LANG_EN), "二");
    const struct series *series = catalogue_find_bookable(&catalogue, "a");
    CHECK(series != NULL && !series->is_room);
    CHECK_STR(series->bookable.id, "a");
    CHECK_INT(series->bookable.starts_s, 9 * HOUR_S);
    CHECK_INT(series->bookable.ends_s, DAY_S);
    CHECK_INT(series->bookable.party_max, 1);
    CHECK_INT(series->bookable.opens_days, 14);
    CHECK_INT(series->bookable.recurrence.weekday_mask, 1 | 1 << SUNDAY);
    CHECK(series->bookable.recurrence.except[0] < series->bookable.recurrence.except[1]);
    CHECK_INT(series->visitors, (1U << VISITOR_COUNT) - 1);
    CHECK_INT(series->contact.phone, PHONE_OPTIONAL);
    CHECK_INT(series->contact.name, NAME_SURNAME);
    CHECK_INT(series->contact.erase_days, 90);
    arena_fini(&arena);
}

static void test_overnight(void)
{
    static const struct content_row rows[] = {
        {"series", "a",
         SERIES_HEAD "\"starts\":\"22:00\",\"ends\":\"02:00\",\"overnight\":true,\"capacity\":9,"
                     "\"repeat\":{\"every\":\"day\"}}"},
        {"change", "c",
         "{\"id\":\"c\",\"session\":\"a.2026-11-25\",\"starts\":\"23:00\",\"ends\":\"01:00\","
         "\"overnight\":true,\"why\":\"W\"}"},
    };
    struct arena arena = {0};
    struct catalogue catalogue;
    char why[200];
    CHECK_INT(load(&arena, rows, 2, &catalogue, why), OK);
    CHECK_INT(catalogue.changes[0].ends_at - catalogue.changes[0].starts_at, 2 * HOUR_S);
    CHECK_INT(catalogue.series[0].bookable.starts_s, 22 * HOUR_S);
    CHECK_INT(catalogue.series[0].bookable.ends_s, 26 * HOUR_S);
    arena_fini(&arena);
}

static const char *on_duty(const struct catalogue *catalogue, struct date date, int32_t hour)
{
    const struct station station = {.id = "s", .phone = "", .night_phone = ""};
    const struct duty *duty =
        presence_find(catalogue, &station, instant_of_day(day_of_date(date), hour * HOUR_S))
            .phone.duty;
    return duty != NULL ? duty->id : "";
}

static void test_many_texts_share_their_room(void)
{
    static const struct {
        int n, others_max, first_max;
    } forms[] = {{6, 200, 200}, {16, 200, 85}, {10, 20, 200}};
    for (size_t form = 0; form < sizeof forms / sizeof forms[0]; form++) {
        struct arena arena = {0};
        struct catalogue catalogue;
        char why[200];
        const char *fields = "";
        for (int i = 0; i < forms[form].n; i++) {
            fields =
                arena_printf(&arena, "%s%s{\"id\":\"t%d\",\"kind\":\"text\",\"max\":%d}", fields,
                             i > 0 ? "," : "", i, i == 0 ? 200 : forms[form].others_max);
        }
        struct content_row row = {
            "request", "r",
            arena_printf(
                &arena,
                "{\"id\":\"r\",\"name\":\"R\",\"fields\":[%s],"
                "\"urgencies\":[{\"id\":\"u\",\"name\":\"U\",\"within\":{\"unit\":\"hours\",\"n\":2}}]}",
                fields)};
        CHECK_INT(load(&arena, &row, 1, &catalogue, why), OK);
        CHECK_INT(catalogue.requests[0].fields[0].max, forms[form].first_max);
        arena_fini(&arena);
    }
}

static void test_duties(void)
{
#define DUTY(id, rest)                                                                             \
    {                                                                                              \
        "duty", id, "{\"id\":\"" id "\",\"station\":\"s\",\"phone\":\"1\"," rest "}"               \
    }
    static const struct content_row rows[] = {
        DUTY("day", "\"weekdays\":[\"mon\",\"tue\"],\"starts\":\"08:00\",\"ends\":\"17:00\""),
        DUTY("night", "\"weekdays\":[\"mon\"],\"starts\":\"16:00\",\"ends\":\"07:00\","
                      "\"overnight\":true"),
        DUTY("feast", "\"dates\":[\"2026-12-01\"],\"starts\":\"10:00\",\"ends\":\"12:00\""),
        /* One that makes no sense must not cost the station its content. */
        DUTY("bad", "\"weekdays\":[\"someday\"],\"starts\":8,\"ends\":\"26:00\""),
        DUTY("short", "\"weekdays\":[\"wed\"],\"starts\":\"08:00\""),
        DUTY("early", "\"weekdays\":[\"tue\"],\"starts\":\"01:00\",\"ends\":\"03:00\""),
        {"calendar", "2026",
         "{\"id\":\"2026\",\"known_until\":\"2026-12-31\",\"holidays\":[{\"name\":\"H\","
         "\"from\":\"2026-10-06\",\"until\":\"2026-10-06\"}]}"},
        {"duty", "other",
         "{\"id\":\"other\",\"station\":\"t\",\"phone\":\"2\",\"weekdays\":"
         "[\"wed\"],\"starts\":\"00:00\",\"ends\":\"24:00\"}"},
    };
    const struct date monday = {2026, 11, 23};
    const struct date tuesday = {2026, 11, 24};
    const struct date wednesday = {2026, 11, 25};
    const struct date feast = {2026, 12, 1}; /* a Tuesday */
    struct arena arena = {0};
    struct catalogue catalogue;
    char why[200];
    CHECK_INT(load(&arena, rows, sizeof rows / sizeof rows[0], &catalogue, why), OK);
    CHECK_STR(on_duty(&catalogue, monday, 7), "");
    CHECK_STR(on_duty(&catalogue, monday, 8), "day");
    CHECK_STR(on_duty(&catalogue, monday, 16), "day"); /* who stands first */
    CHECK_STR(on_duty(&catalogue, monday, 17), "night");
    CHECK_STR(on_duty(&catalogue, tuesday, 6), "night");
    CHECK_STR(on_duty(&catalogue, tuesday, 7), "");
    CHECK_STR(on_duty(&catalogue, tuesday, 20), "");
    CHECK_STR(on_duty(&catalogue, wednesday, 9), "");
    CHECK_STR(on_duty(&catalogue, feast, 9), "");
    CHECK_STR(on_duty(&catalogue, feast, 10), "feast");
    CHECK_STR(on_duty(&catalogue, feast, 6), "night"); /* since the evening before */
    CHECK_STR(on_duty(&catalogue, tuesday, 2), "early");
    CHECK_STR(on_duty(&catalogue, (struct date){2026, 10, 6}, 2), "night"); /* a holiday */
    CHECK_STR(on_duty(&catalogue, (struct date){2026, 10, 6}, 9), "");
    arena_fini(&arena);
#undef DUTY
}

static void test_last_day(void)
{
    static const struct content_row rows[] = {
        {"series", "a",
         SERIES_HEAD "\"starts\":\"09:00\",\"ends\":\"10:00\",\"capacity\":9,"
                     "\"repeat\":{\"every\":\"month-day\",\"day\":31,\"or_last\":true}}"},
    };
    struct arena arena = {0};
    struct catalogue catalogue;
    char why[200];
    CHECK_INT(load(&arena, rows, 1, &catalogue, why), OK);
    const struct recurrence *last = &catalogue.series[0].bookable.recurrence;
    CHECK(recurrence_has_day(last, &catalogue.calendar, day_of_date((struct date){2027, 2, 28})));
    CHECK(!recurrence_has_day(last, &catalogue.calendar, day_of_date((struct date){2027, 3, 30})));
    arena_fini(&arena);
}

/* What nobody classed is as private as its kind. */
static void test_classes(void)
{
    static const struct content_row row = {
        "request", "a",
        "{\"id\":\"a\",\"urgencies\":[{\"id\":\"u\",\"within\":{\"unit\":\"hours\",\"n\":1}}],"
        "\"fields\":[{\"id\":\"t\",\"kind\":\"text\"},{\"id\":\"p\",\"kind\":\"place\"},"
        "{\"id\":\"c\",\"kind\":\"choice\"},{\"id\":\"o\",\"kind\":\"text\",\"class\":\"open\"},"
        "{\"id\":\"s\",\"kind\":\"choice\",\"class\":\"staff\"}]}"};
    struct arena arena = {0};
    struct catalogue catalogue;
    char why[200];
    CHECK_INT(load(&arena, &row, 1, &catalogue, why), OK);
    const struct request_kind *kind = catalogue_find_request(&catalogue, "a");
    CHECK_INT(kind->fields_len, 5);
    CHECK_INT(kind->fields[0].class, FIELD_CLASS_PERSONAL);
    CHECK_INT(kind->fields[1].class, FIELD_CLASS_PERSONAL);
    CHECK_INT(kind->fields[2].class, FIELD_CLASS_OPEN);
    CHECK_INT(kind->fields[3].class, FIELD_CLASS_OPEN);
    CHECK_INT(kind->fields[4].class, FIELD_CLASS_STAFF);
    CHECK_INT(kind->urgencies[0].term.unit, TERM_HOURS);
    arena_fini(&arena);
}

/* What a due time is for; of what is confidential nothing is told. */
static void test_promise(void)
{
    static const struct content_row rows[] = {
        {"request", "a",
         "{\"id\":\"a\",\"urgencies\":[{\"id\":\"u\",\"promise\":\"P\","
         "\"within\":{\"unit\":\"hours\",\"n\":1}}]}"},
        {"request", "b",
         "{\"id\":\"b\",\"confidential\":true,\"shown\":\"S\",\"urgencies\":[{\"id\":\"u\","
         "\"promise\":\"P\",\"within\":{\"unit\":\"hours\",\"n\":1}}]}"},
    };
    struct arena arena = {0};
    struct catalogue catalogue;
    char why[200];
    CHECK_INT(load(&arena, rows, 2, &catalogue, why), OK);
    CHECK_STR(promise_words_say(NULL, catalogue_promise(&catalogue, "a", "u"), 0, LANG_ZH, &arena),
              "P");
    CHECK(catalogue_promise(&catalogue, "a", "gone") == NULL);
    CHECK(catalogue_promise(&catalogue, "b", "u") == NULL);
    arena_fini(&arena);
}

static void test_calendar(void)
{
    static const struct content_row rows[] = {
        {"calendar", "2027",
         "{\"id\":\"2027\",\"order\":1,\"announced\":true,"
         "\"known_until\":\"2027-12-31\",\"workdays\":[\"2027-02-14\"],"
         "\"holidays\":[{\"name\":\"B\",\"from\":\"2027-01-01\",\"until\":"
         "\"2027-01-03\"}]}"},
        {"calendar", "2026",
         "{\"id\":\"2026\",\"order\":2,\"announced\":true,"
         "\"known_until\":\"2026-12-31\",\"workdays\":[\"2026-02-14\"],"
         "\"holidays\":[{\"name\":\"A\",\"from\":\"2026-10-01\",\"until\":"
         "\"2026-10-02\"}],\"terms\":[{\"from\":\"2026-09-01\",\"until\":"
         "\"2027-01-22\"}]}"},
    };
    struct arena arena = {0};
    struct catalogue catalogue;
    char why[200];
    CHECK_INT(load(&arena, rows, 2, &catalogue, why), OK);
    const struct calendar *calendar = &catalogue.calendar;
    CHECK_INT(calendar->holidays_len, 5);
    CHECK_INT(calendar->holidays[0], day_of_date((struct date){2026, 10, 1}));
    CHECK_INT(calendar->holidays[4], day_of_date((struct date){2027, 1, 3}));
    CHECK_INT(calendar->workdays_len, 2);
    CHECK(calendar->workdays[0] < calendar->workdays[1]);
    CHECK_INT(calendar->terms_len, 1);
    CHECK_INT(calendar->known_until, day_of_date((struct date){2027, 12, 31}));
    CHECK_INT(catalogue.feasts_len, 2);
    CHECK_STR(catalogue.feasts[0].name.zh, "A");
    CHECK(!calendar_is_working_day(calendar, day_of_date((struct date){2026, 10, 1})));
    CHECK(calendar_is_working_day(calendar, day_of_date((struct date){2026, 2, 14})));
    arena_fini(&arena);
}

static void test_broken(void)
{
    static const struct {
        struct content_row row;
        const char *why;
    } cases[] = {
        {{"page", "a", ""}, "content page a: the object is not a JSON object with the row's id"},
        {{"page", "a", "[]"}, "content page a: the object is not a JSON object with the row's id"},
        {{"page", "a", "{\"id\":\"b\"}"},
         "content page a: the object is not a JSON object with the row's id"},
        {{"page", "a", "{\"id\":\"a\",\"id\":\"a\"}"},
         "content page a: the object is not a JSON object with the row's id"},
        {{"page", "a", "{\"id\":\"a\",\"name\":3}"}, "content page a: name is not a text"},
        {{"page", "a", "{\"id\":\"a\",\"name\":{\"en\":\"A\"}}"},
         "content page a: name is not a text"},
        {{"page", "a", "{\"id\":\"a\",\"sections\":{}}"}, "content page a: sections is not a list"},
        {{"menu", "a", "{\"id\":\"a\",\"audience\":\"cat\"}"},
         "content menu a: audience is not a word known here"},
        {{"series", "a", SERIES_HEAD "\"starts\":\"09:00\",\"ends\":\"25:00\"}"},
         "content series a: ends is not a time of day HH:MM"},
        {{"series", "a", SERIES_HEAD "\"starts\":\"09:00\",\"ends\":\"09:00\"}"},
         "content series a: ends is not after starts"},
        {{"series", "a",
          SERIES_HEAD "\"starts\":\"09:00\",\"ends\":\"10:00\",\"capacity\":99999999999}"},
         "content series a: capacity is not a whole number within its limits"},
        {{"room", "a", SERIES_HEAD "\"starts\":\"09:00\",\"ends\":\"10:00\"}"},
         "content room a: slot_minutes is not there"},
        {{"series", "a23456789012345678901234567890123",
          "{\"id\":\"a23456789012345678901234567890123\",\"starts\":\"09:00\",\"ends\":\"10:00\"}"},
         "content series a23456789012345678901234567890123: id is not short enough"},
        {{"request", "a", "{\"id\":\"a\"}"},
         "content request a: urgencies is not a list of at least one"},
        {{"request", "a",
          "{\"id\":\"a\",\"urgencies\":[{\"id\":\"u\",\"within\":{\"unit\":\"hours\"}}]}"},
         "content request a: within is not a time limit"},
        {{"road", "a", "{\"id\":\"a\"}"},
         "content road a: landmarks is not a list of at least one"},
        {{"estate", "a", "{\"id\":\"a\",\"buildings\":[{\"first\":4,\"last\":3}]}"},
         "content estate a: last is not a whole number within its limits"},
        {{"calendar", "a",
          "{\"id\":\"a\",\"holidays\":[{\"from\":\"2026-01-01\",\"until\":\"2030-01-01\"}]}"},
         "content calendar a: until is not a date soon after from"},
        {{"notice", "a", "{\"id\":\"a\",\"from\":\"2026-02-30\"}"},
         "content notice a: from is not a date"},
        {{"station", "a", "{\"id\":\"a\",\"desk\":{\"opens\":\"9\"}}"},
         "content station a: opens is not a time of day HH:MM"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct arena arena = {0};
        struct catalogue catalogue = {.revision = -1};
        char why[200];
        CHECK_INT(load(&arena, &cases[i].row, 1, &catalogue, why), ERR_PARSE);
        CHECK_STR(why, cases[i].why);
        CHECK_INT(catalogue.revision, -1);
        arena_fini(&arena);
    }
}

static void test_twice(void)
{
    static const struct content_row rows[] = {
        {"page", "a", "{\"id\":\"a\"}"},
        {"grid", "a", "{\"id\":\"a\"}"},
        {"page", "a", "{\"id\":\"a\"}"},
    };
    struct arena arena = {0};
    struct catalogue catalogue;
    char why[200];
    CHECK_INT(load(&arena, rows, 2, &catalogue, why), OK);
    CHECK_INT(load(&arena, rows, 3, &catalogue, why), ERR_PARSE);
    CHECK_STR(why, "content page a: the id is not there once only");
    arena_fini(&arena);
}

enum { MADE_IDS = 60 };

static const char *make_id(struct arena *arena, int number)
{
    return arena_printf(arena, "n%d", number * 37 % 101);
}

static void check_same_finds(const struct catalogue *one, const struct catalogue *other,
                             const char *id)
{
    CHECK(catalogue_find_page(one, id) == catalogue_find_page(other, id));
    CHECK(catalogue_find_request(one, id) == catalogue_find_request(other, id));
    CHECK(catalogue_find_offered(one, id, "s1") == catalogue_find_offered(other, id, "s1"));
    CHECK(catalogue_find_offered(one, id, "s2") == catalogue_find_offered(other, id, "s2"));
    CHECK(groups_find(one, CONTENT_PAGE, id) == groups_find(other, CONTENT_PAGE, id));
    CHECK(groups_find(one, CONTENT_REQUEST, id) == groups_find(other, CONTENT_REQUEST, id));
}

/* Pages and requests share their ids, and two stations replace some of the requests. */
static void test_index_finds_what_a_walk_finds(void)
{
    struct arena arena = {0};
    struct content_row rows[2 * MADE_IDS];
    struct catalogue indexed;
    char why[200];
    for (int i = 0; i < 2 * MADE_IDS; i++) {
        const char *id = make_id(&arena, i / 2);
        const char *own = i % 2 == 0 || i < MADE_IDS
                              ? ""
                              : arena_printf(&arena, ",\"station\":\"s%d\",\"replaces\":\"%s\"",
                                             1 + i / 2 % 2, make_id(&arena, i % 7));
        rows[i] = (struct content_row){
            i % 2 == 0 ? "page" : "request", id,
            arena_printf(&arena,
                         "{\"id\":\"%s\",\"order\":%d%s,"
                         "\"urgencies\":[{\"id\":\"u\",\"within\":{\"unit\":\"hours\",\"n\":1}}]}",
                         id, i % 5, own)};
    }
    if (load(&arena, rows, 2 * MADE_IDS, &indexed, why) == OK) {
        struct catalogue walked = indexed, shortened = indexed;
        walked.ids = NULL;
        shortened.pages++;
        shortened.pages_len--;
        for (int i = 0; i < MADE_IDS + 10; i++) {
            const char *id = make_id(&arena, i);
            const struct page *page = catalogue_find_page(&indexed, id);
            CHECK_INT(page != NULL, i < MADE_IDS);
            CHECK(catalogue_find_page(&shortened, id) == (page != indexed.pages ? page : NULL));
            check_same_finds(&indexed, &walked, id);
        }
        check_same_finds(&indexed, &walked, "");
    }
    CHECK_STR(why, "");
    arena_fini(&arena);
}

int main(void)
{
    test_nothing();
    test_texts();
    test_order_and_newer();
    test_last_day();
    test_overnight();
    test_duties();
    test_many_texts_share_their_room();
    test_promise();
    test_classes();
    test_calendar();
    test_broken();
    test_twice();
    test_index_finds_what_a_walk_finds();
    return check_done();
}
