/* Months, quarters and years as paths name them, at the ends of years and in a leap year. */
#include "support/check.h"

#include "features/stats/indicators/months.h"

static const char *days_of(struct months months, struct arena *arena)
{
    char first[DATE_TEXT_SIZE], last[DATE_TEXT_SIZE];
    date_write(months.first, first);
    date_write(months.last, last);
    return arena_printf(arena, "%s %s", first, last);
}

int main(void)
{
    static const struct {
        const char *word, *days, *before, *words;
    } good[] = {
        {"2026-01", "2026-01-01 2026-01-31", "2025-12", "2026年1月"},
        {"2028-02", "2028-02-01 2028-02-29", "2028-01", "2028年2月"},
        {"2026-12", "2026-12-01 2026-12-31", "2026-11", "2026年12月"},
        {"2026-q1", "2026-01-01 2026-03-31", "2025-q4", "2026年第1季度"},
        {"2026-q4", "2026-10-01 2026-12-31", "2026-q3", "2026年第4季度"},
        {"2026", "2026-01-01 2026-12-31", "2025", "2026年全年"},
    };
    static const char *const bad[] = {"",         "26",         "1999",    "2100",    "20261",
                                      "2026-",    "2026-0",     "2026-13", "2026-q0", "2026-q5",
                                      "2026-011", "2026-11-01", "2026--1", " 2026"};
    struct arena arena = {0};
    struct months months;
    for (size_t i = 0; i < sizeof good / sizeof good[0]; i++) {
        CHECK(months_parse(good[i].word, &months));
        CHECK_STR(days_of(months, &arena), good[i].days);
        CHECK_STR(months_word(months, &arena), good[i].word);
        CHECK_STR(months_word(months_move(months, -months_count(months)), &arena), good[i].before);
        CHECK_STR(months_words(months, LANG_ZH, &arena), good[i].words);
    }
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        CHECK_STR(months_parse(bad[i], &months) ? "taken" : bad[i], bad[i]);
    }
    CHECK(months_parse("2028-3", &months));
    months = months_of_year_so_far(months, months.first);
    CHECK_STR(days_of(months, &arena), "2028-01-01 2028-03-31");
    CHECK_STR(days_of(months_move(months_move(months, -1), -A_YEAR), &arena),
              "2026-12-01 2027-02-28");
    CHECK(months_parse_week("2027-01-04", &months));
    months = months_before(months);
    CHECK_STR(days_of(months, &arena), "2026-12-28 2027-01-03");
    CHECK(months_equal(months_week_around(months.last), months));
    CHECK_STR(months_word(months, &arena), "2026-12-28");
    CHECK_STR(months_words(months, LANG_ZH, &arena), "2026年12月28日至2027年1月3日");
    CHECK_STR(days_of(months_of_year_so_far(months, months.first + 3), &arena),
              "2026-01-01 2026-12-31");
    months = months_of_year_so_far(months, months.first + 4);
    CHECK_STR(months_words(months, LANG_ZH, &arena), "2027年1月1日至2027年1月3日");
    /* The API, the commands and all other pages take only months. */
    CHECK(!months_parse("2027-01-04", &months) && !months_parse_week("2027-01-05", &months));
    arena_fini(&arena);
    return check_done();
}
