/* Which notices and tiles a home screen shows. */
#include "base/scope.h"
#include "core/content/catalogue/ended.h"
#include "core/content/catalogue/notices.h"
#include "core/content/catalogue/station_periods.h"
#include "service/registry/features.h"
#include "support/check.h"

constexpr int FORTNIGHT = 14;

static day_number find_today(void)
{
    return day_of_date((struct date){2027, 1, 12});
}

static struct notice make_call_off(int days)
{
    return (struct notice){"off",
                           "demo",
                           NOTICE_CLOSED,
                           .from = find_today(),
                           .until = find_today() + days,
                           .is_sudden = true};
}

/* Checks that the notice of a station's closure is on the home screen. It must be the first notice,
 * or the second with `needs_both` set, because a small screen shows a second notice only if that
 * flag is set. */
static void check_closure_is_shown(int closed_in, int off_in, bool has_important)
{
    day_number today = find_today();
    const struct closure closure = {.from = instant_of_day(today + closed_in, 0),
                                    .until = instant_of_day(today + closed_in + 1, 0)};
    const struct notice notices[] = {
        make_call_off(off_in),
        make_call_off(off_in),
        {"closed", "demo", NOTICE_CLOSED, .from = today, .until = today + closed_in,
         .closure = &closure},
        {"water", "demo", NOTICE_CHANGE, .from = today, .until = today + 1}};
    const struct catalogue catalogue = {.notices = notices, .notices_len = has_important ? 4 : 3};
    const struct home_notices home = notices_choose_for_home(&catalogue, "demo", today);
    CHECK(home.lead == &notices[2] || (home.needs_both && home.second == &notices[2]));
    CHECK(home.lead != home.second && (!has_important || home.lead == &notices[3]));
    if (off_in != closed_in) {
        CHECK_STR(notices_find_shown(&catalogue, "demo", today, 0)->id,
                  off_in < closed_in ? "off" : "closed");
    }
}

static void test_no_call_off_hides_a_closure(void)
{
    for (int closed_in = 0; closed_in <= CLOSURE_NOTICE_DAYS; closed_in++) {
        for (int off_in = 0; off_in <= FORTNIGHT; off_in++) {
            check_closure_is_shown(closed_in, off_in, false);
            check_closure_is_shown(closed_in, off_in, true);
        }
    }
}

static void test_the_tile_of_events_goes_with_the_last_one(void)
{
    SCOPED_ARENA arena = {};
    const struct content_row row = {
        "series", "talk",
        "{\"id\":\"talk\",\"station\":\"demo\",\"category\":\"learn\",\"name\":\"讲座\","
        "\"repeat\":{\"dates\":[\"2027-01-12\"]},"
        "\"starts\":\"09:00\",\"ends\":\"10:00\"}"};
    struct catalogue catalogue;
    char why[200] = "";
    CHECK_INT(catalogue_load(mechanisms, &row, 1, 1, &arena, &catalogue, why, sizeof why), OK);
    CHECK_STR(why, "");
    const struct menu_item all = {.target = MENU_ACTIVITIES, .ref = ""};
    const struct menu_item sport = {.target = MENU_ACTIVITIES, .ref = "sport"};
    instant now = instant_of_day(find_today(), 0);
    CHECK_INT(ended_find_offer(&catalogue, "demo", &all, now), TILE_ON_OFFER);
    CHECK_INT(ended_find_offer(&catalogue, "demo", &sport, now), TILE_NOT_OFFERED);
    CHECK_INT(ended_find_offer(&catalogue, "demo", &all, now + DAY_S), TILE_NOT_OFFERED);
}

int main(void)
{
    test_no_call_off_hides_a_closure();
    test_the_tile_of_events_goes_with_the_last_one();
    return check_done();
}
