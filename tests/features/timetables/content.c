/* Writes the model's values as the content that staff would enter. */
#include <assert.h>
#include <stdlib.h>

#include "base/file.h"
#include "base/str.h"
#include "core/content/diff/copy.h"
#include "core/content/load/content.h"
#include "core/store/revision.h"
#include "features/timetables/history.h"
#include "service/registry/features.h"
#include "support/check.h"

enum form { NUMBER, FLAG, CLOCK, DATE, DATES, WEEKDAYS, RHYTHM, WORDS, OWN_ROOM, HOLIDAYS };
constexpr int CLASSES = 1 << MORNING | 1 << EVENING;
constexpr int ROOMS = 1 << ROOM;
constexpr int ALL = CLASSES | ROOMS;

static const struct {
    const char *name;
    enum form form;
    unsigned sorts;
    int values[3]; /* the values to choose from; a history begins with the first */
} keys[KEYS] = {
    [KEY_WEEKDAYS] = {"repeat.weekdays", WEEKDAYS, 1 << MORNING, {0x7f, 0x55, 0x2e}},
    [KEY_WORKING_DAYS] = {"repeat.every", RHYTHM, ALL & ~(1 << MORNING), {0, 1, 1}},
    [KEY_EXCEPT] = {"repeat.except", DATES, ALL, {0}},
    [KEY_ALSO] = {"repeat.also", DATES, ALL, {0}},
    [KEY_FROM] = {"repeat.from", DATE, ALL, {0, 2, 4}},
    [KEY_UNTIL] = {"repeat.until", DATE, ALL, {0, 6, 9}},
    [KEY_SKIP_HOLIDAYS] = {"repeat.skip_holidays", FLAG, ALL, {1, 0, 0}},
    [KEY_STARTS] = {"starts", CLOCK, ALL, {0}},
    [KEY_ENDS] = {"ends", CLOCK, ALL, {0}},
    [KEY_SLOT_MINUTES] = {"slot_minutes", NUMBER, ROOMS, {60, 30, 90}},
    [KEY_SLOTS_MAX] = {"slots_max", NUMBER, ROOMS, {3, 2, 4}},
    [KEY_CAPACITY] = {"capacity", NUMBER, CLASSES, {3, 4, 10}},
    [KEY_PARTY_MAX] = {"party_max", NUMBER, CLASSES, {2, 1, 3}},
    [KEY_WAITING_MAX] = {"waiting_max", NUMBER, ALL, {3, 1, 2}},
    [KEY_KIOSK_PLACES] = {"kiosk_places", NUMBER, CLASSES, {0, 1, 2}},
    [KEY_TURN_MINUTES] = {"turn_minutes", NUMBER, 1 << EVENING, {0, 30, 20}},
    [KEY_ROOM] = {"room", OWN_ROOM, 1 << MORNING, {0, 1, 1}},
    [KEY_WHERE] = {"where", WORDS, ALL, {1, 2, 3}},
    [KEY_WHEN] = {"when", WORDS, ALL, {1, 2, 3}},
    [KEY_WHO] = {"who", WORDS, ALL, {1, 2, 3}},
    [KEY_COST] = {"cost", WORDS, ALL, {1, 2, 3}},
    [KEY_RETIRED] = {"retirement", FLAG, ALL, {0, 1, 1}},
    [KEY_HOLIDAYS] = {"holidays", HOLIDAYS, 0, {0}},
};

/* The possible start and end times of each sort of programme, in half hours since midnight. The
 * evening class may go on overnight. */
static const int starts[SORTS][3] = {{20, 18, 19}, {36, 38, 38}, {18, 24, 12}};
static const int ends[SORTS][3] = {{23, 21, 26}, {42, 50, 50}, {36, 30, 42}};

const char *content_station(int programme)
{
    return programme / SORTS == 1 ? "hill" : "demo";
}

const char *content_id(int programme)
{
    static const char *const ids[] = {"brush",      "choir",       "lounge", "hill-taichi",
                                      "hill-stars", "hill-studio", "2026"};
    return ids[programme];
}

const char *content_session(struct history *h, struct date_of date)
{
    char *id = arena_alloc(&h->arena, CONTENT_ID_SIZE);
    session_id_make(content_id(date.programme), day_of_instant(history_instant(date.day * DAY)),
                    model_sort(date.programme) == ROOM ? date.slot * HALF_HOUR : -1, id);
    return id;
}

const char *content_key_name(enum key key)
{
    return keys[key].name;
}

const char *content_place(int where)
{
    static const char *const places[] = {"", "大厅", "二楼", "广场", "花园"};
    return places[where];
}

json_t *content_day(int day)
{
    return json_make_day(day_of_instant(history_instant(day * DAY)));
}

json_t *content_clock(int time)
{
    return json_sprintf("%02d:%02d", time % DAY / HOUR, time % HOUR / 60);
}

static int get_value(int programme, enum key key, int i)
{
    enum sort sort = model_sort(programme);
    switch (key) {
    case KEY_STARTS:
        return starts[sort][i] * HALF_HOUR;
    case KEY_ENDS:
        return ends[sort][i] * HALF_HOUR;
    default:
        return keys[key].values[i];
    }
}

static bool has_key(int programme, enum key key)
{
    /* Only the class at the station demo uses a room, and only the room at the station hill is
     * retired. A scheduled publication in which both met would be dropped on its day. */
    if ((key == KEY_ROOM && programme != MORNING) || (key == KEY_RETIRED && programme == ROOM)) {
        return false;
    }
    return programme == CALENDAR ? key == KEY_HOLIDAYS
                                 : (keys[key].sorts >> model_sort(programme) & 1) != 0;
}

struct timetable content_first(int programme)
{
    struct timetable timetable = {.of[KEY_CAPACITY] = 1, .of[KEY_PARTY_MAX] = 1};
    for (enum key key = 0; key < KEYS; key++) {
        if (has_key(programme, key)) {
            timetable.of[key] = get_value(programme, key, 0);
        }
    }
    timetable.of[KEY_ROOM] = programme == MORNING;
    return timetable;
}

int content_pick(struct history *h, int programme, enum key key)
{
    if (!has_key(programme, key)) {
        return -1;
    }
    if (keys[key].form == DATES || keys[key].form == HOLIDAYS) {
        int days = (1 << history_pick(h, 0, 3)) - 1;
        return days << (history_now(h) / DAY + history_pick(h, 0, 2));
    }
    return get_value(programme, key, history_pick(h, 0, 2));
}

static json_t *make_list_item(enum form form, int day)
{
    static const char *const weekdays[] = {"mon", "tue", "wed", "thu", "fri", "sat", "sun"};
    if (form == WEEKDAYS) {
        return json_string(weekdays[day % 7]);
    }
    if (form == DATES) {
        return content_day(day);
    }
    return json_pack("{so so so}", "name", json_sprintf("节%d", day), "from", content_day(day),
                     "until", content_day(day));
}

static json_t *make_list(enum form form, int mask)
{
    json_t *list = json_array();
    for (int i = 0; i < DAYS; i++) {
        if ((mask >> i & 1) != 0) {
            json_array_append_new(list, make_list_item(form, i));
        }
    }
    return list;
}

/* Returns the JSON for a key's value, or NULL if the content leaves the key out. */
static json_t *make_value(int programme, enum form form, int value)
{
    if (value == 0 && form != RHYTHM && form != HOLIDAYS) {
        return nullptr;
    }
    switch (form) {
    case NUMBER:
        return json_integer(value);
    case FLAG:
        return json_true();
    case CLOCK:
        return content_clock(value);
    case DATE:
        return content_day(value);
    case RHYTHM:
        return json_string(value != 0 ? "working-day" : "day");
    case WORDS:
        return json_string(content_place(value));
    case OWN_ROOM:
        return json_string(content_id(programme - MORNING + ROOM));
    case HOLIDAYS:
        /* The last day is always added, because the list must not be empty. */
        return make_list(form, value | 1 << (DAYS - 1));
    case DATES:
    case WEEKDAYS:
        break;
    }
    return make_list(form, value);
}

static void set_or_remove(json_t *object, const char *name, json_t *value)
{
    if (value != nullptr) {
        json_object_set_new(object, name, value);
    } else {
        json_object_del(object, name);
    }
}

void content_set(json_t *object, int programme, enum key key, int value)
{
    const char *name = keys[key].name, *dot = strchr(name, '.');
    set_or_remove(dot != nullptr ? json_object_get(object, "repeat") : object,
                  dot != nullptr ? dot + 1 : name, make_value(programme, keys[key].form, value));
    if (key == KEY_ENDS) {
        set_or_remove(object, "overnight", value > DAY ? json_true() : nullptr);
    }
}

static json_t *make_programme(int programme)
{
    struct timetable first = content_first(programme);
    json_t *object =
        json_pack("{ss ss ss ss s{ss} si si si}", "id", content_id(programme), "icon", "book",
                  "name", content_id(programme), "line", "欢迎", "repeat", "every", "week",
                  "capacity", 1, "opens_days", 21, "no_show_minutes", 15);
    if (model_sort(programme) != ROOM) {
        json_object_update_new(
            object, json_pack("{ss sb si}", "category", "learn", "by_phone", 1, "answer_hours", 2));
    }
    for (enum key key = 0; key < KEYS; key++) {
        if (has_key(programme, key)) {
            content_set(object, programme, key, first.of[key]);
        }
    }
    return object;
}

static struct content_file make_station(struct history *h, int first)
{
    const char *id = content_station(first);
    json_auto_t *series = json_pack("[oo]", make_programme(first), make_programme(first + EVENING));
    json_auto_t *rooms = json_pack("[o]", make_programme(first + ROOM));
    char *texts[] = {json_dumps(series, 0), json_dumps(rooms, 0)};
    const char *text = arena_printf(
        &h->arena,
        "station: {id: %s, name: 驿站, area: 山, address: 山路1号, hours: 全天, phone: 000-1,\n"
        "  desk: {opens: 09:00, closes: 18:00}}\n"
        "menus:\n"
        "  - id: %s-resident\n"
        "    audience: resident\n"
        "    items: [{id: book, size: large, icon: calendar, name: 活动, target: activities}]\n"
        "series: %s\nrooms: %s\n",
        id, id, texts[0], texts[1]);
    free(texts[0]);
    free(texts[1]);
    return (struct content_file){arena_printf(&h->arena, "%s/all.yaml", id), id, text,
                                 strlen(text)};
}

void content_publish_first(struct history *h)
{
    struct content_report report;
    const struct content_row *rows = nullptr;
    char *shared = nullptr;
    size_t len = 0, n = 0;
    int64_t revision = 0;
    CHECK_INT(file_read(&h->arena, "tests/support/station/all.yaml", 1 << 20, &shared, &len), OK);
    struct content_file files[] = {
        {"all.yaml", "", shared, len}, make_station(h, 0), make_station(h, SORTS)};
    CHECK_INT(content_read_files(mechanisms, files, 3, day_of_instant(TEST_NOW), &h->arena, &report,
                                 &rows, &n),
              OK);
    CHECK_INT(revision_publish(h->world.hub.store, rows, n, nullptr, &revision), OK);
}
