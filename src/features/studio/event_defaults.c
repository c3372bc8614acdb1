#include "features/studio/event_defaults.h"

#include "base/str.h"
#include "core/content/diff/copy.h"
#include "core/content/facts/stated.h"

constexpr int PARTY = 4;
constexpr int WAITING = 5;
constexpr int KIOSK_SHARE = 4;
/* Values for `opens_days`, the number of days ahead that booking opens. USUAL_DAYS applies if the
 * key is missing, and YEAR_DAYS is the maximum. */
constexpr int USUAL_DAYS = 14;
constexpr int MONTH_DAYS = 35;
constexpr int QUARTER_DAYS = 92;
constexpr int YEAR_DAYS = 365;

static json_int_t get_number(const json_t *event, const char *key)
{
    return json_integer_value(json_object_get(event, key));
}

static void set_number(json_t *event, const char *key, json_int_t number)
{
    json_object_set_new(event, key, json_integer(number));
}

static json_int_t fit_party(const json_t *event)
{
    json_int_t places = get_number(event, "capacity");
    return places < PARTY ? places : PARTY;
}

static json_int_t fit_kiosk_places(const json_t *event)
{
    return get_number(event, "capacity") / KIOSK_SHARE;
}

/* Returns the event's last date, or 0 if it has none. */
static day_number find_last_day(const json_t *event)
{
    const json_t *repeat = json_object_get(event, "repeat");
    const json_t *dates = json_object_get(repeat, "dates");
    day_number last = json_day(json_object_get(repeat, "until"));
    for (size_t i = 0; i < json_array_size(dates); i++) {
        day_number day = json_day(json_array_get(dates, i));
        last = day > last ? day : last;
    }
    return last;
}

/* Returns how many days ahead booking should open: far enough to reach the event's last date or, if
 * it has none, to keep the next session always bookable. */
static json_int_t fit_opening(const json_t *event, day_number today)
{
    const char *every = json_word(json_object_get(event, "repeat"), "every");
    day_number last = find_last_day(event);
    json_int_t days = USUAL_DAYS;
    if (last != 0) {
        days = last - today;
    } else if (str_starts(every, "month")) {
        days = MONTH_DAYS;
    } else if (str_starts(every, "quarter")) {
        days = QUARTER_DAYS;
    }
    if (days < USUAL_DAYS) {
        return USUAL_DAYS;
    }
    return days > YEAR_DAYS ? YEAR_DAYS : days;
}

void event_defaults_begin(json_t *event)
{
    set_number(event, "party_max", PARTY);
    set_number(event, "waiting_max", WAITING);
    if (!json_is_true(json_object_get(event, "confidential"))) {
        json_object_set_new(event, "by_phone", json_true());
    }
}

void event_defaults_complete(json_t *event, day_number today)
{
    static const char *const keys[] = {"party_max", "waiting_max", "by_phone", "kiosk_places",
                                       "opens_days"};
    if (get_number(event, "capacity") == 0) {
        for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
            json_object_del(event, keys[i]);
        }
        return;
    }
    if (get_number(event, "party_max") == PARTY) {
        set_number(event, "party_max", fit_party(event));
    }
    if (json_is_true(json_object_get(event, "by_phone")) &&
        json_object_get(event, "kiosk_places") == nullptr) {
        set_number(event, "kiosk_places", fit_kiosk_places(event));
    }
    if (json_object_get(event, "opens_days") == nullptr &&
        fit_opening(event, today) != USUAL_DAYS) {
        set_number(event, "opens_days", fit_opening(event, today));
    }
}

void event_defaults_follow(const json_t *was, json_t *now, day_number today)
{
    if (get_number(now, "capacity") == 0) {
        return;
    }
    if (stated_is_same(was, now, "party_max") && get_number(was, "party_max") == PARTY) {
        set_number(now, "party_max", fit_party(now));
    }
    if (stated_is_same(was, now, "kiosk_places") &&
        json_object_get(was, "kiosk_places") != nullptr &&
        get_number(was, "kiosk_places") == fit_kiosk_places(was)) {
        set_number(now, "kiosk_places", fit_kiosk_places(now));
    }
    /* If booking was open up to the event's last date, keep it so when that date moves. */
    json_int_t days =
        json_object_get(was, "opens_days") != nullptr ? get_number(was, "opens_days") : USUAL_DAYS;
    day_number last = find_last_day(was);
    if (stated_is_same(was, now, "opens_days") && days >= USUAL_DAYS && last != 0 &&
        last - today <= days && find_last_day(now) > last && fit_opening(now, today) > days) {
        set_number(now, "opens_days", fit_opening(now, today));
    }
}
