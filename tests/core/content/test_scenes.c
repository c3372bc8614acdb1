/* Tests the lunar calendar, and the festival picture (scene) and greeting that are chosen from
 * it. */
#include "support/check.h"

#include "base/scope.h"
#include "base/str.h"
#include "core/domain/lunar.h"
#include "service/describe/scene.h"

static day_number read_day(const char *text)
{
    struct date date = {};
    CHECK(date_parse(text, &date));
    return day_of_date(date);
}

static struct describer describe_on(const struct catalogue *catalogue, day_number day,
                                    struct arena *arena)
{
    return (struct describer){
        .catalogue = catalogue, .now = instant_of_day(day, 12 * HOUR_S), .arena = arena};
}

static void test_lunar_dates(struct arena *arena)
{
    static const char *const cases[][2] = {
        {"2024-02-10", "正月初一"},   {"2025-07-25", "闰六月初一"}, {"2025-08-23", "七月初一"},
        {"2026-10-18", "九月初九"},   {"2027-01-26", "腊月十九"},   {"2027-02-02", "腊月廿六"},
        {"2033-12-22", "闰冬月初一"}, {"2045-09-25", "八月十五"}};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        const struct describer by = describe_on(nullptr, read_day(cases[i][0]), arena);
        CHECK_STR(describe_lunar_date(&by), cases[i][1]);
    }
    struct lunar_date date;
    CHECK(!lunar_find_date(read_day("2024-02-09"), &date));
    CHECK(!lunar_find_date(read_day("2056-03-01"), &date));
}

static void test_days_of_a_scene(struct arena *arena)
{
    const struct feast feasts[] = {{read_day("2027-02-05"), read_day("2027-02-13"), {"", ""}},
                                   {read_day("2027-10-01"), read_day("2027-10-07"), {"", ""}},
                                   {read_day("2028-10-01"), read_day("2028-10-08"), {"", ""}}};
    const struct catalogue catalogue = {.feasts = feasts, .feasts_len = 3};
    static const char *const cases[][3] = {
        {"2027-01-29", "centre", "欢迎您"},
        {"2027-01-30", "spring-festival", "给您拜个早年"},
        {"2027-02-05", "spring-festival", "给您拜个早年"},
        {"2027-02-06", "spring-festival", "新春快乐，万事如意"},
        {"2027-02-13", "spring-festival", "新春快乐，万事如意"},
        {"2027-02-14", "centre", "欢迎您"},
        {"2027-06-09", "dragon-boat", "祝您端午安康"},
        {"2027-06-10", "centre", "欢迎您"},
        {"2027-10-01", "double-ninth", "重阳安康，福寿绵长"},
        {"2027-10-08", "double-ninth", "重阳安康，福寿绵长"},
        {"2027-10-09", "centre", "欢迎您"},
        {"2028-06-27", "centre", "欢迎您"}, /* the fifth day of a leap fifth month */
        {"2028-10-08", "mid-autumn", "中秋快乐，阖家团圆"},
        {"2028-10-09", "centre", "欢迎您"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct describer by = describe_on(&catalogue, read_day(cases[i][0]), arena);
        CHECK_STR(describe_scene(&by).drawing, cases[i][1]);
        CHECK_STR(describe_scene(&by).greeting, cases[i][2]);
        by.has_lost_time = true;
        CHECK_STR(describe_scene(&by).drawing, "centre");
        CHECK(describe_lunar_date(&by) == nullptr);
    }
}

/* A station whose holiday calendars have run out must still show each festival's picture once a
 * year. */
static void test_every_year_without_a_calendar(struct arena *arena)
{
    static const char *const scenes[] = {"spring-festival", "dragon-boat", "mid-autumn",
                                         "double-ninth"};
    for (int32_t year = 2025; year <= 2055; year++) {
        int days[4] = {};
        for (day_number day = day_of_date((struct date){year, 1, 1}); date_of_day(day).year == year;
             day++) {
            const struct describer by = describe_on(nullptr, day, arena);
            const char *drawing = describe_scene(&by).drawing;
            for (size_t i = 0; i < 4; i++) {
                days[i] += str_equal(drawing, scenes[i]);
            }
        }
        CHECK(days[0] == 10 && days[1] == 8 && days[2] == 8 && days[3] == 8);
    }
}

int main(void)
{
    SCOPED_ARENA arena = {};
    test_lunar_dates(&arena);
    test_days_of_a_scene(&arena);
    test_every_year_without_a_calendar(&arena);
    return check_done();
}
