/* Generates the demo history's register of residents: buildings and a sample of their households,
 * which staff keep adding to. */
#include "base/scope.h"
#include "base/str.h"
#include "features/residents/content.h"
#include "features/residents/people.h"
#include "system/demo/history/history.h"

constexpr int HOUSEHOLDS_A_BUILDING = 4;
constexpr int FLOORS_WITHOUT_LIFT = 6;

/* Returns the percentage of households that are of older people, which depends on the area (grid)
 * of the estate. */
static int elder_share(const struct estate *estate)
{
    if (str_equal(estate->grid, HISTORY_SENIORS_GRID)) {
        return 55;
    }
    return str_equal(estate->grid, "g2") ? 35 : 14;
}

static void add_class(struct history *history, struct buf *out, const char *id)
{
    for (size_t i = 0; i < catalogue_len(history->catalogue, CONTENT_HARDSHIP); i++) {
        if (str_equal(catalogue_hardships(history->catalogue)[i].id, id)) {
            buf_printf(out, "%s%s", out->data[out->len - 1] == '"' ? "" : " ", id);
        }
    }
}

static void put_classes(struct history *history, const struct resident *one, struct buf *out)
{
    const struct {
        const char *id;
        int percent;
    } classes[] = {
        {"old-alone", one->age >= 65 && one->lives_alone ? 100 : 0},
        {"empty-nest", one->age >= 68 && !one->lives_alone ? 30 : 0},
        {"very-old", one->age >= 80 ? 100 : 0},
        {"low-income", one->age >= 18 ? 2 : 0},
        {"disabled", 2},
        {"destitute", one->age >= 70 && one->lives_alone ? 8 : 0},
        {"child-in-need", one->age < 16 ? 3 : 0},
    };
    buf_puts(out, ",\"classes\":\"");
    for (size_t i = 0; i < LENGTH(classes); i++) {
        if (chance_percent(history, classes[i].percent)) {
            add_class(history, out, classes[i].id);
        }
    }
    buf_putc(out, '"');
}

static void put_details(struct history *history, const struct resident *one, struct buf *out)
{
    char born[DATE_TEXT_SIZE];
    date_write(history_today(history) - one->age * 1461 / 4 - chance_between(history, 2, 360),
               born);
    buf_printf(out, "{\"name\":\"%s\",\"phone\":\"%s\",\"sex\":\"%s\",\"born\":\"%s\"",
               one->person.name, one->age >= 18 ? one->person.phone : "",
               one->person.is_woman ? "f" : "m", born);
    if (one->home.unit > 0) {
        buf_printf(out, ",\"unit\":\"%d\"", one->home.unit);
    }
    if (one->home.room > 0) {
        buf_printf(out, ",\"room\":\"%d\"", one->home.room);
    }
    if (one->age >= 65) {
        struct identity child = chance_person(history, 45, chance_percent(history, 50), nullptr);
        buf_printf(out, ",\"contact\":\"%s\",\"contact_phone\":\"%s\"",
                   child.is_woman ? history_say(history, "女儿", "Daughter")
                                  : history_say(history, "儿子", "Son"),
                   child.phone);
    }
    put_classes(history, one, out);
    buf_putc(out, '}');
}

/* Enters a resident in the register. `head` is the first member of the resident's household, or
 * NULL if this is the first. */
static const struct resident *enter(struct history *history, struct resident one,
                                    const struct resident *head)
{
    SCOPED_BUF sealed = {};
    put_details(history, &one, &sealed);
    struct act act = {.kind = OP_RESIDENT,
                      .by = &history->staff[MEMBER_OFFICER],
                      .sealed = sealed.data,
                      .erase_days = PEOPLE_ERASE_DAYS};
    struct outcome outcome = act_format(
        history, act, "'station':'" HISTORY_STATION "','estate':'%s','building':%d%s",
        one.home.estate->id, one.home.building,
        head != nullptr ? arena_printf(&history->arena, ",'household':'%s'", head->id) : "");
    if (!outcome.is_done) {
        return nullptr;
    }
    str_copy(one.id, sizeof one.id, outcome.id);
    history->residents[history->residents_n] = one;
    return &history->residents[history->residents_n++];
}

static bool is_occupied(const struct history *history, struct home home)
{
    for (size_t i = 0; i < history->residents_n; i++) {
        const struct home *other = &history->residents[i].home;
        if (other->estate == home.estate && other->building == home.building &&
            other->unit == home.unit && other->room == home.room) {
            return true;
        }
    }
    return false;
}

static void enter_household(struct history *history, struct home home)
{
    constexpr int MEMBERS_MAX = 4;
    if (is_occupied(history, home) || history->residents_n + MEMBERS_MAX > HISTORY_RESIDENTS_MAX) {
        return;
    }
    bool is_old = chance_percent(history, elder_share(home.estate));
    struct resident one = {.home = home};
    one.age = is_old ? chance_between(history, 62, 88) : chance_between(history, 26, 56);
    one.lives_alone = chance_percent(history, is_old ? 24 : 14);
    one.person =
        chance_person(history, one.age, one.lives_alone && chance_percent(history, 60), nullptr);
    const struct resident *head = enter(history, one, nullptr);
    if (head == nullptr || one.lives_alone) {
        return;
    }
    one.age -= chance_between(history, 0, 3);
    one.person = chance_person(history, one.age, true, nullptr);
    enter(history, one, head);
    for (int n = is_old ? 0 : chance_between(history, 1, 2); n > 0; n--) {
        one.age = head->age - chance_between(history, 25, 36);
        if (one.age < 0) {
            continue;
        }
        one.person =
            chance_person(history, one.age, chance_percent(history, 50), head->person.surname);
        enter(history, one, head);
    }
}

static void enter_estate(struct history *history, const struct estate *estate)
{
    for (size_t i = 0; i < estate->buildings_len; i++) {
        const struct building_run *run = &estate->buildings[i];
        int homes = (run->units > 0 ? run->units : 1) * run->floors * run->rooms;
        for (int building = run->first; building <= run->last; building++) {
            ACT_STAFF(history, MEMBER_OFFICER, OP_BUILDING,
                      "'station':'" HISTORY_STATION "','estate':'%s','building':%d,'lift':%d,"
                      "'floors':%d,'households':%d",
                      estate->id, building,
                      run->floors > FLOORS_WITHOUT_LIFT || (run->floors > 3 && building % 4 == 0)
                          ? LIFT_THERE
                          : LIFT_NONE,
                      run->floors > 0 ? run->floors : 1, homes > 0 ? homes : 1);
            for (int n = HOUSEHOLDS_A_BUILDING + homes / 30; n > 0; n--) {
                enter_household(history, chance_home(history, estate, building));
            }
        }
    }
}

static void enter_neighbours(struct history *history, struct event *event)
{
    const struct resident *known = event->subject;
    enter_household(history, chance_home(history, known->home.estate, known->home.building));
}

struct resident *residents_pick(struct history *history, int age_from, int age_to)
{
    size_t first = chance_index(history, history->residents_n);
    for (size_t i = 0; i < history->residents_n; i++) {
        struct resident *one = &history->residents[(first + i) % history->residents_n];
        if (one->age >= age_from && one->age <= age_to) {
            return one;
        }
    }
    return nullptr;
}

void residents_plan_day(struct history *history)
{
    for (size_t i = 0; history->now == history->start && i < history->catalogue->estates_len; i++) {
        if (history_is_here(history->catalogue->estates[i].station)) {
            enter_estate(history, &history->catalogue->estates[i]);
        }
    }
    struct event event = {.subject = residents_pick(history, 0, 120)};
    if (event.subject != nullptr && history_is_working_day(history, history_today(history)) &&
        chance_percent(history, 45)) {
        history_schedule(history, &event, enter_neighbours, chance_today(history, 9, 17));
    }
}
