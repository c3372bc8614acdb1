/* Tests a station's weekly opening hours: how they are parsed and put into words, and the due times
 * of requests that follow from them. */
#include "base/scope.h"
#include "core/content/catalogue/week_json.h"
#include "core/content/catalogue/working_time.h"
#include "core/content/diff/copy.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/opening_words.h"
#include "core/parse/spans.h"
#include "support/check.h"

/* Sets the hours of this kind to the time ranges `spans` on each of `days`, which has the digits 1
 * to 7 for Monday to Sunday, and 8 for holidays. */
static void set(struct opening_week *week, enum opening_kind kind, const char *days,
                const char *spans)
{
    for (; *days != '\0'; days++) {
        CHECK(spans_read(spans, LANG_EN, &week->days[*days - '1'][kind]) == nullptr);
    }
}

static struct opening_week make_week(const char *staffed_days, const char *staffed)
{
    struct opening_week week = {};
    set(&week, OPENING_OPEN, "12345678", "6:00-22:00");
    set(&week, OPENING_STAFFED, staffed_days, staffed);
    return week;
}

static void test_typing(struct arena *arena)
{
    static const char *const good[][2] = {
        {"8:30–12:00 14:00–17:30", "8:30-12:00 14:00-17:30"},
        {"８：３０～１２：００，14:00 —— 17:30", "8:30-12:00 14:00-17:30"},
        {"8点半到12点、下午2点至下午5点", "8:30-12:00 14:00-17:00"},
        {"9 to 17", "9:00-17:00"},
        {"9am-5pm", "9:00-17:00"},
        {"8-12 12-18", "8:00-18:00"},
        {"5:00-0:00", "05:00-24:00"},
        {"0:00-2:00 6:00-24:00", "0:00-02:00 6:00-24:00"},
        {"02:00-05:00", "02:00-05:00"},
        {"全天", "0:00-24:00"},
        {"24 Hours", "0:00-24:00"},
        {"休息", ""},
        {" ", ""}};
    static const struct {
        const char *typed;
        enum msg problem;
    } bad[] = {{"8:30", MSG_HOURS_UNREAD},          {"-", MSG_HOURS_UNREAD},
               {"8-25", MSG_HOURS_UNREAD},          {"8-9-10", MSG_HOURS_UNREAD},
               {"上午", MSG_HOURS_UNREAD},          {"8:30-5:30", MSG_HOURS_BACKWARDS},
               {"22:00-6:00", MSG_HOURS_BACKWARDS}, {"2:00-5:30", MSG_HOURS_AMBIGUOUS},
               {"8-12 11-14", MSG_HOURS_OVERLAP},   {"6-7 8-9 10-11 12-13", MSG_HOURS_TOO_MANY}};
    struct opening_day day, again;
    for (size_t i = 0; i < sizeof good / sizeof good[0]; i++) {
        CHECK(spans_read(good[i][0], LANG_EN, &day) == nullptr);
        CHECK_STR(spans_write(arena, &day, "-"), good[i][1]);
        CHECK(spans_read(good[i][1], LANG_EN, &again) == nullptr &&
              opening_day_equal(&day, &again));
    }
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        CHECK_STR(spans_read(bad[i].typed, LANG_EN, &day), text_get(LANG_EN, bad[i].problem));
    }
}

static void test_words(struct arena *arena)
{
    struct opening_week week = make_week("135", "10-14");
    CHECK_STR(opening_say_week(arena, LANG_ZH, &week),
              "每天 6:00–22:00 开门；周一、三、五 10:00–14:00 有人，节假日除外");
    week = make_week("12345", "8:30-12 14-17:30");
    set(&week, OPENING_STAFFED, "68", "9-12");
    CHECK_STR(opening_say_fully(arena, LANG_EN, &week, OPENING_STAFFED),
              "Staffed Mon–Fri 8:30–12:00 and 14:00–17:30; Sat 9:00–12:00; holidays 9:00–12:00");
    week = make_week("", "");
    set(&week, OPENING_OPEN, "12345678", "全天");
    CHECK_STR(opening_say_week(arena, LANG_EN, &week),
              "Open daily around the clock. Self-service, with no regular staff");
}

/* Returns the due time of a request filed at `filed`. In this calendar Monday is 2026-11-23, Friday
 * the 27th is a holiday, and Sunday the 29th is a working day. */
static const char *due(struct arena *arena, const struct opening_week *week, enum term_unit unit,
                       int n, const char *filed)
{
    day_number holiday = day_of_date((struct date){2026, 11, 27}), workday = holiday + 2;
    const struct calendar calendar = {&holiday, 1, &workday, 1, .known_until = holiday + 30};
    char *text = arena_alloc(arena, MINUTE_TEXT_SIZE);
    instant at = 0;
    CHECK(minute_read(arena_printf(arena, "2026-11-%s", filed), &at));
    const struct station station = {.desk = opening_find_desk(week), .week = week};
    minute_write(working_time_find_limit(&(struct catalogue){.calendar = calendar}, &station,
                                         &(struct term){.unit = unit, .n = n}, at),
                 text);
    return text + sizeof "2026-11";
}

static void test_time_limits(struct arena *arena)
{
    struct opening_week week = make_week("135", "10-14");
    CHECK_STR(due(arena, &week, TERM_WORKING_DAYS, 1, "23 15:00"), "25 14:00");
    CHECK_STR(due(arena, &week, TERM_WORKING_DAYS, 0, "23 13:59"), "23 14:00");
    CHECK_STR(due(arena, &week, TERM_WORKING_DAYS, 0, "23 14:00"), "25 14:00");
    CHECK_STR(due(arena, &week, TERM_WORKING_DAYS, 0, "24 09:00"), "25 14:00");
    CHECK_STR(due(arena, &week, TERM_WORKING_DAYS, 2, "23 11:00"), "30 14:00");
    CHECK_STR(due(arena, &week, TERM_DESK_HOURS, 2, "23 13:30"), "25 11:30");
    CHECK_STR(due(arena, &week, TERM_DESK_HOURS, 6, "24 09:00"), "25 14:00");
    CHECK_STR(due(arena, &week, TERM_HOURS, 2, "24 13:30"), "24 15:30");
    week.has_shifted_as_monday = true;
    CHECK_STR(due(arena, &week, TERM_WORKING_DAYS, 2, "23 11:00"), "29 14:00");
    week = make_week("12345", "8:30-12 14-17:30");
    CHECK_STR(due(arena, &week, TERM_DESK_HOURS, 2, "23 11:00"), "23 15:00");
    week = make_week("12345678", "全天");
    CHECK_STR(due(arena, &week, TERM_WORKING_DAYS, 1, "26 11:00"), "27 23:59");
    CHECK_STR(due(arena, &week, TERM_DESK_HOURS, 2, "26 23:00"), "27 01:00");
    week = make_week("", "");
    CHECK_STR(due(arena, &week, TERM_WORKING_DAYS, 1, "26 11:00"), "29 17:00");
}

int main(void)
{
    SCOPED_ARENA arena = {};
    test_typing(&arena);
    test_words(&arena);
    test_time_limits(&arena);
    return check_done();
}
