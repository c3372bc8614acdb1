#include "core/domain/lunar.h"

constexpr struct date FIRST_NEW_YEAR = {2024, 2, 10};

/* The months of each lunar year. The dates are those on which the Python packages lunardate and
 * cnlunar agree. */
static const struct {
    const char *months; /* L for a month of 30 days, and s for one of 29 */
    int32_t repeated;   /* the month that a leap month follows, or 0 */
} years[] = {
    {"sLssLsLLsLLs", 0},   /* 2024 */
    {"LsLssLsLsLLLs", 6},  /* 2025 */
    {"LsLssLssLLLs", 0},   /* 2026 */
    {"LLsLssLssLLs", 0},   /* 2027 */
    {"LLLsLssLssLLs", 5},  /* 2028 */
    {"LLsLsLsLssLL", 0},   /* 2029 */
    {"sLsLLsLsLsLs", 0},   /* 2030 */
    {"sLLsLsLLsLsLs", 3},  /* 2031 */
    {"LssLsLLsLLsL", 0},   /* 2032 */
    {"sLssLsLsLLLsL", 11}, /* 2033 */
    {"sLssLsLsLLsL", 0},   /* 2034 */
    {"LsLssLssLLsL", 0},   /* 2035 */
    {"LLsLssLssLsLL", 6},  /* 2036 */
    {"LLsLssLssLsL", 0},   /* 2037 */
    {"LLsLsLsLssLs", 0},   /* 2038 */
    {"LLsLLsLsLsLss", 5},  /* 2039 */
    {"LsLLsLsLLsLs", 0},   /* 2040 */
    {"sLsLsLLsLLsL", 0},   /* 2041 */
    {"sLssLsLsLLsLL", 2},  /* 2042 */
    {"sLssLssLLsLL", 0},   /* 2043 */
    {"LsLssLssLsLLL", 7},  /* 2044 */
    {"LsLssLssLsLL", 0},   /* 2045 */
    {"LsLsLsLssLsL", 0},   /* 2046 */
    {"LsLLsLsLssLsL", 5},  /* 2047 */
    {"sLLsLLsLssLs", 0},   /* 2048 */
    {"LsLsLLsLLsLs", 0},   /* 2049 */
    {"sLsLsLsLLsLLs", 3},  /* 2050 */
    {"LssLssLLsLLL", 0},   /* 2051 */
    {"sLssLssLsLLLL", 8},  /* 2052 */
    {"sLssLssLsLLL", 0},   /* 2053 */
    {"sLLssLssLsLL", 0},   /* 2054 */
    {"sLLsLsLssLsLs", 6},  /* 2055 */
};

bool lunar_find_date(day_number day, struct lunar_date *out)
{
    int32_t rest = day - day_of_date(FIRST_NEW_YEAR);
    for (size_t year = 0; rest >= 0 && year < sizeof years / sizeof years[0]; year++) {
        int32_t repeated = years[year].repeated;
        for (int32_t i = 0; years[year].months[i] != '\0'; i++) {
            int32_t days = years[year].months[i] == 'L' ? 30 : 29;
            if (rest < days) {
                *out = (struct lunar_date){.month = repeated != 0 && i >= repeated ? i : i + 1,
                                           .day = rest + 1,
                                           .is_leap = repeated != 0 && i == repeated};
                return true;
            }
            rest -= days;
        }
    }
    return false;
}
