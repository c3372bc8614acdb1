#include "service/describe/scene.h"

#include "core/content/catalogue/presence.h"
#include "core/domain/lunar.h"
#include "core/i18n/msg/scenes.h"
#include "core/i18n/say.h"

constexpr int DAYS_AHEAD = 7;
constexpr int HOLIDAY_DAYS_MAX = 15;
constexpr uint32_t DARK = 0xFF17211D;
constexpr uint32_t WHITE = 0xFFFFFFFF;

static const struct festival {
    int32_t month, day;
    /* the length of the statutory holiday after the day, used if the content has no calendar for
     * that year */
    int32_t days_after;
    enum msg before, during;
    struct described_scene scene;
} festivals[] = {
    {1,
     1,
     2,
     MSG_SCENE_BEFORE_SPRING_FESTIVAL,
     MSG_SCENE_SPRING_FESTIVAL,
     {"spring-festival", .sky = 0xFF8F1D17, .ink = WHITE, .accent = 0xFFFFEBC0}},
    {5,
     5,
     0,
     MSG_SCENE_DRAGON_BOAT,
     MSG_SCENE_DRAGON_BOAT,
     {"dragon-boat", .sky = 0xFFDCECF2, .ink = DARK, .accent = 0xFF083F31}},
    {8,
     15,
     0,
     MSG_SCENE_MID_AUTUMN,
     MSG_SCENE_MID_AUTUMN,
     {"mid-autumn", .sky = 0xFF24446B, .ink = WHITE, .accent = 0xFFFCE4A8}},
    {9,
     9,
     0,
     MSG_SCENE_DOUBLE_NINTH,
     MSG_SCENE_DOUBLE_NINTH,
     {"double-ninth", .sky = 0xFFFDE9CF, .ink = DARK, .accent = 0xFF63300F}},
};

static const struct festival *find_festival_on(day_number day)
{
    struct lunar_date date;
    if (!lunar_find_date(day, &date) || date.is_leap) {
        return nullptr;
    }
    for (size_t i = 0; i < sizeof festivals / sizeof festivals[0]; i++) {
        if (festivals[i].month == date.month && festivals[i].day == date.day) {
            return &festivals[i];
        }
    }
    return nullptr;
}

/* Returns the last day of a festival's holiday. The content's holiday is matched by its dates,
 * because a manager may rename it. */
static day_number find_last_day(const struct catalogue *catalogue, const struct festival *festival,
                                day_number day)
{
    day_number last = day + festival->days_after;
    for (size_t i = 0; catalogue != nullptr && i < catalogue->feasts_len; i++) {
        const struct feast *feast = &catalogue->feasts[i];
        if (feast->first <= day && feast->last > last) {
            last = feast->last;
        }
    }
    return last;
}

static bool describe_festival(const struct describer *by, struct described_scene *out)
{
    day_number today = day_of_instant(by->now);
    for (day_number day = today + DAYS_AHEAD; day > today - HOLIDAY_DAYS_MAX; day--) {
        const struct festival *festival = find_festival_on(day);
        if (festival != nullptr && today <= find_last_day(by->catalogue, festival, day)) {
            *out = festival->scene;
            out->greeting = say(by, today < day ? festival->before : festival->during);
            return true;
        }
    }
    return false;
}

static bool is_rest_stop(const struct describer *by)
{
    const struct menu *menu =
        by->station != nullptr
            ? catalogue_find_menu(by->catalogue, by->station->id, VISITOR_RESIDENT)
            : nullptr;
    return menu != nullptr && menu->visitor == VISITOR_RIDER;
}

/* Returns whether the greeting may invite visitors in, which needs a door that is known to be open,
 * or staff who are present. */
static bool is_open(const struct describer *by)
{
    if (by->station == nullptr || by->has_lost_time) {
        return false;
    }
    struct station_presence presence = presence_find(by->catalogue, by->station, by->now);
    return presence.door == STATION_DOOR_OPEN ||
           (presence.door == STATION_DOOR_UNKNOWN && presence.is_there);
}

struct described_scene describe_scene(const struct describer *by)
{
    struct described_scene scene;
    if (!by->has_lost_time && describe_festival(by, &scene)) {
        return scene;
    }
    if (is_rest_stop(by)) {
        return (struct described_scene){
            "riders", say(by, is_open(by) ? MSG_SCENE_RIDERS_OPEN : MSG_SCENE_RIDERS), 0xFFFFE3A6,
            DARK, 0xFF4A2A00};
    }
    return (struct described_scene){"centre",
                                    say(by, is_open(by) ? MSG_SCENE_CENTRE_OPEN : MSG_SCENE_CENTRE),
                                    0xFFDDEDDF, DARK, 0xFF083F31};
}

static const char *say_numbered(const struct describer *by, const char *prefix, int32_t number)
{
    return text_word(by->lang, "lunar_name", arena_printf(by->arena, "%s_%d", prefix, number));
}

const char *describe_lunar_date(const struct describer *by)
{
    struct lunar_date date;
    if (by->has_lost_time || !lunar_find_date(day_of_instant(by->now), &date)) {
        return nullptr;
    }
    return say(by, date.is_leap ? MSG_LUNAR_LEAP_DATE : MSG_LUNAR_DATE,
               say_numbered(by, "month", date.month), say_numbered(by, "day", date.day));
}
