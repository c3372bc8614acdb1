/* Checks that the parser of dates and times reads each row of spellings.tsv as that row says. */
#include <string.h>

#include "base/file.h"
#include "base/scope.h"
#include "base/str.h"
#include "core/parse/moment.h"
#include "features/residents/details.h"
#include "features/residents/import/sheet.h"
#include "support/check.h"

static const char *respell(enum moment_kind kind, struct moment_window window, const char *text,
                           struct arena *arena)
{
    const char *problem = moment_respell(kind, window, LANG_ZH, arena, &text);
    return problem != nullptr ? problem : text;
}

static void test_the_table(day_number today, struct arena *arena)
{
    char *table = nullptr, kind[8], typed[64], meant[64];
    size_t len = 0, rows = 0;
    CHECK_INT(file_read(arena, "tests/hub/web/moments/spellings.tsv", 1 << 16, &table, &len), OK);
    for (const char *line = table; line != nullptr && *line != '\0';
         line = strchr(line, '\n') + 1) {
        if (sscanf(line, "%7[a-z]\t%63[^\t]\t%63[^\n]", kind, typed, meant) == 3) {
            const char *read = respell(str_equal(kind, "day") ? MOMENT_DAY : MOMENT_TIME,
                                       moment_look_ahead(today), typed, arena);
            if (meant[0] == '!' ? strstr(read, meant + 1) == nullptr : !str_equal(read, meant)) {
                check_fail("%s is read as %s", typed, read);
            }
            rows++;
        }
    }
    CHECK(rows > 0);
}

static void test_ranges_with_a_dash(struct moment_window ahead, struct arena *arena)
{
    static const char *const firsts[] = {"1月30日", "1月30号",    "1月30",         "1.30",  "1/30",
                                         "0130",    "2027-01-30", "2027年1月30日", "30 Jan"};
    static const char *const dashes[] = {"-", " - ", "–", "——", "－", "～", "到"};
    static const char *const lasts[] = {"31日", "31", "1月31日", "1-31", "2027-01-31"};
    for (size_t i = 0; i < sizeof firsts / sizeof firsts[0]; i++) {
        for (size_t k = 0; k < sizeof dashes / sizeof dashes[0]; k++) {
            for (size_t n = 0; n < sizeof lasts / sizeof lasts[0]; n++) {
                const char *typed = arena_printf(arena, "%s%s%s", firsts[i], dashes[k], lasts[n]);
                CHECK_STR(
                    arena_printf(arena, "%s: %s", typed, respell(MOMENT_DAYS, ahead, typed, arena)),
                    arena_printf(arena, "%s: 2027-01-30, 2027-01-31", typed));
            }
        }
    }
    CHECK_STR(respell(MOMENT_DAYS, ahead, "1-31-2-1, 2-9", arena),
              "2027-01-31, 2027-02-01, 2027-02-09");
    CHECK(strstr(respell(MOMENT_DAYS, ahead, "1月29日-25日", arena), "最多 31 天") != nullptr);
    static const char *const slips[] = {"1-12-27", "2027-02-30", "25-29", "-", "1月25日-"};
    for (size_t i = 0; i < sizeof slips / sizeof slips[0]; i++) {
        const char *typed = slips[i];
        CHECK(moment_respell(MOMENT_DAYS, ahead, LANG_ZH, arena, &typed) != nullptr);
    }
}

int main(void)
{
    SCOPED_ARENA arena = {};
    day_number today = day_of_date((struct date){2027, 1, 12}), day = 0;
    test_the_table(today, &arena);
    CHECK_STR(respell(MOMENT_DAY, moment_look_ahead(today), "10月1日", &arena), "2027-10-01");
    CHECK_STR(respell(MOMENT_DAY, moment_look_back(today), "10月1日", &arena), "2026-10-01");
    CHECK_STR(respell(MOMENT_DAYS, moment_look_ahead(today), "后天、2-20", &arena),
              "2027-01-14, 2027-02-20");
    const struct moment_window ahead = moment_look_ahead(today);
    CHECK_STR(respell(MOMENT_DAYS, ahead, "1月25日到27日", &arena),
              "2027-01-25, 2027-01-26, 2027-01-27");
    CHECK_STR(respell(MOMENT_DAYS, ahead, "1月31日至2月1日、2月9日", &arena),
              "2027-01-31, 2027-02-01, 2027-02-09");
    CHECK_STR(respell(MOMENT_DAYS, ahead, "25 Jan to 26 Jan", &arena), "2027-01-25, 2027-01-26");
    CHECK(strstr(respell(MOMENT_DAYS, ahead, "1月25日到20日", &arena), "最多 31 天") != nullptr);
    CHECK(strstr(respell(MOMENT_DAYS, ahead, "1月25日到", &arena), "最多 31 天") != nullptr);
    test_ranges_with_a_dash(ahead, &arena);
    CHECK(moment_read_day("5/12", moment_look_ahead(today), LANG_EN, &arena, &day) != nullptr);

    CHECK_STR(birth_read("1946年", today, &arena), "1946");
    CHECK(birth_read("2028", today, &arena) == nullptr &&
          birth_read("194", today, &arena) == nullptr);
    const struct person_details elder = {.born = birth_read("80 岁", today, &arena)};
    CHECK_INT(details_find_age(details_read_birth(&elder), date_of_day(today)), 80);
    return check_done();
}
