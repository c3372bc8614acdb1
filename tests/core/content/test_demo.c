/* The shipped kiosk-config: clean, complete, and alive in the coming weeks. */
#include "support/check.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/file.h"
#include "base/utf8.h"
#include "core/content/catalogue/catalogue.h"
#include "core/content/catalogue/working_time.h"
#include "core/content/load/content.h"
#include "service/registry/features.h"

static const char dir[] = "kiosk-config";

static day_number day(int32_t year, int32_t month, int32_t of_month)
{
    return day_of_date((struct date){year, month, of_month});
}

struct demo {
    struct arena arena;
    struct content_report report;
    const struct content_row *rows;
    size_t rows_len;
    struct catalogue catalogue;
};

static bool demo_load(struct demo *demo)
{
    *demo = (struct demo){0};
    char why[200] = "";
    enum status status = content_read(mechanisms, dir, day(2026, 11, 22), &demo->arena,
                                      &demo->report, &demo->rows, &demo->rows_len);
    for (size_t i = 0; i < demo->report.notes_len; i++) {
        fprintf(stderr, "%s\n", content_note_line(&demo->arena, &demo->report.notes[i]));
    }
    if (status == OK) {
        status = catalogue_load(mechanisms, demo->rows, demo->rows_len, 7, &demo->arena,
                                &demo->catalogue, why, sizeof why);
    }
    CHECK_STR(why, "");
    CHECK_INT(status, OK);
    return status == OK;
}

/* What is told to who calls for help. */
static void test_staffing(const struct catalogue *catalogue)
{
    static const struct {
        const char *station, *at;
        bool is_there;
        const char *changes_at;
    } all[] = {
        {"demo", "2026-11-24 08:29", false, "2026-11-24 08:30"},
        {"demo", "2026-11-24 08:30", true, "2026-11-24 17:30"},  /* through a change of shifts */
        {"demo", "2026-11-27 17:30", false, "2026-11-28 08:30"}, /* Saturday, by the rota */
        {"demo", "2026-11-28 12:00", false, "2026-11-30 08:30"},
        {"demo", "2026-10-01 10:00", false, "2026-10-08 08:30"}, /* holidays, whatever the rota */
        {"demo", "2027-01-01 10:00", true, "2027-01-01 16:00"},  /* by its date */
        {"riverside", "2026-11-28 10:00", false, "2026-11-30 09:00"},
        {"riverside", "2026-10-10 10:00", true, "2026-10-10 18:00"}, /* a Saturday that is worked */
    };
    for (size_t i = 0; i < sizeof all / sizeof all[0]; i++) {
        instant at = 0;
        char said[MINUTE_TEXT_SIZE];
        CHECK(minute_read(all[i].at, &at));
        const struct station *station = catalogue_find_station(catalogue, all[i].station);
        minute_write(presence_find_change(catalogue, station, PRESENCE_THERE, at), said);
        CHECK_INT(presence_find(catalogue, station, at).is_there, all[i].is_there);
        CHECK_STR(said, all[i].changes_at);
        CHECK(catalogue_find_message(catalogue, all[i].station) != NULL);
    }
}

/* Clean but for what nobody can know yet, and for the phones and badges of a demo. */
static void test_report(const struct demo *demo)
{
    CHECK_INT(demo->report.errors, 0);
    CHECK_INT(demo->report.warnings, 4);
    CHECK_STR(
        content_note_line((struct arena *)&demo->arena, &demo->report.notes[0]),
        "kiosk-config/calendar-2028.yaml:5:3: warning: the holidays for 2028 are not announced "
        "yet; expected them here once they are");
    struct arena arena = {0};
    struct content_report late;
    CHECK_INT(content_check(mechanisms, "kiosk-config/", day(2027, 11, 23), &arena, &late), OK);
    CHECK_STR(content_note_line(&arena, &late.notes[0]),
              "kiosk-config/calendar-2027.yaml:4:3: warning: the calendar ends on 2027-12-31; "
              "expected next year's calendar 60 days before that");
    arena_fini(&arena);
}

/* Bookings open before the year's notice is out: the house is closed on feast days all the same. */
static void test_feasts(const struct catalogue *catalogue)
{
    for (size_t i = 0; i < catalogue->series_len; i++) {
        const struct recurrence *when = &catalogue->series[i].bookable.recurrence;
        for (int32_t year = 2026; year <= 2028 && when->skips_holidays; year++) {
            CHECK(!recurrence_has_day(when, &catalogue->calendar, day(year, 1, 1)));
            CHECK(!recurrence_has_day(when, &catalogue->calendar, day(year, 5, 1)));
            CHECK(!recurrence_has_day(when, &catalogue->calendar, day(year, 10, 1)));
        }
    }
}

static void test_counts(const struct catalogue *catalogue)
{
    size_t regular = 0;
    for (size_t i = 0; i < catalogue->services_len; i++) {
        regular += !catalogue->services[i].is_special;
    }
    CHECK_INT(catalogue->revision, 7);
    CHECK_INT(catalogue->stations_len, 2);
    CHECK_INT(catalogue->grids_len, 5);
    CHECK_INT(regular, 25 + 1); /* a haircut at home is listed as a way of another */
    CHECK_INT(catalogue->services_len - regular, 8);
    CHECK_INT(catalogue->rooms_len, 8);
    CHECK(catalogue->series_len >= 20);
    CHECK(catalogue->requests_len >= 20);
    CHECK(catalogue->surnames_len >= 50);
    CHECK(catalogue->readings_len >= 20);
    CHECK_STR(catalogue->readings[0].word, "理发");
    CHECK_STR(catalogue->readings[0].pinyin, "li3 fa4");
    CHECK_INT(catalogue->limits.open_per_contact, 10);
    CHECK_INT(catalogue->limits.per_kiosk_10_min, 6);
    int32_t buildings = 0;
    size_t estates = 0;
    for (size_t i = 0; i < catalogue->estates_len; i++) {
        const struct estate *estate = &catalogue->estates[i];
        if (!catalogue_is_for(estate->station, "demo")) {
            continue;
        }
        estates++;
        for (size_t k = 0; k < estate->buildings_len; k++) {
            buildings += estate->buildings[k].last - estate->buildings[k].first + 1;
        }
    }
    CHECK_INT(estates, 10);
    CHECK_INT(buildings, 73);
}

static instant due(const struct catalogue *catalogue, const char *kind, const char *urgency,
                   instant filed_at)
{
    const struct request_kind *request = catalogue_find_request(catalogue, kind);
    const struct station *station = catalogue_find_station(catalogue, "demo");
    CHECK(request != NULL && station != NULL);
    if (request == NULL || station == NULL) {
        return 0;
    }
    const struct urgency *found = request_find_urgency(request, urgency);
    CHECK(found != NULL);
    return found == NULL ? 0 : working_time_find_limit(catalogue, station, &found->term, filed_at);
}

/* The promises that have figures. */
static void test_due_times(const struct catalogue *catalogue)
{
    /* Monday 2026-11-23, 10:00. */
    instant filed = instant_of_day(day(2026, 11, 23), 10 * HOUR_S);
    CHECK_INT(due(catalogue, "fire-risk", "now", filed) - filed, 2 * HOUR_S);
    CHECK_INT(due(catalogue, "flood", "now", filed) - filed, 30 * MINUTE_S);
    CHECK_INT(due(catalogue, "road", "fence", filed) - filed, 2 * HOUR_S);
    CHECK_INT(due(catalogue, "road", "usual", filed) - filed, DAY_S);
    CHECK_INT(due(catalogue, "looks", "usual", filed) - filed, DAY_S);
    CHECK_INT(due(catalogue, "home-repair", "leak", filed) - filed, 4 * HOUR_S);
    CHECK_INT(due(catalogue, "rider-voice", "usual", filed) - filed, 7 * DAY_S);
    CHECK_INT(due(catalogue, "steward-call", "usual", filed) - filed, 2 * HOUR_S);
    CHECK_INT(due(catalogue, "errand-shop", "usual", filed),
              instant_of_day(day(2026, 11, 23), 17 * HOUR_S));
    CHECK_INT(due(catalogue, "property", "usual", filed),
              instant_of_day(day(2026, 11, 26), 17 * HOUR_S + 30 * MINUTE_S));
}

static void test_urgency_by_answer(const struct catalogue *catalogue)
{
    const struct request_kind *road = catalogue_find_request(catalogue, "road");
    const struct field *what = request_find_field(road, "what");
    const struct option *cover = field_find_option(what, "cover");
    const struct option *hole = field_find_option(what, "hole");
    const struct option *both[] = {hole, cover};
    CHECK_STR(request_pick_urgency(road, both, 2)->id, "fence");
    CHECK_STR(request_pick_urgency(road, both, 1)->id, "usual");
    CHECK_STR(request_pick_urgency(road, NULL, 0)->id, "usual");
}

static size_t days_of(const struct catalogue *catalogue, const char *id, day_number from,
                      day_number until, day_number *first)
{
    day_number days[400];
    const struct series *series = catalogue_find_bookable(catalogue, id);
    CHECK(series != NULL);
    if (series == NULL) {
        return 0;
    }
    size_t n =
        recurrence_days(&series->bookable.recurrence, &catalogue->calendar, from, until, days, 400);
    *first = n > 0 ? days[0] : 0;
    return n;
}

static void test_rhythms(const struct catalogue *catalogue)
{
    day_number today = day(2026, 11, 22);
    day_number first;
    CHECK_INT(days_of(catalogue, "fair-25", today, today + 365, &first), 12);
    CHECK_INT(first, day(2026, 11, 25));
    CHECK_INT(days_of(catalogue, "elder-univ-7", today, today + 365, &first), 12);
    CHECK_INT(first, day(2026, 12, 7));
    (void)days_of(catalogue, "fire-drill", today, today + 365, &first);
    CHECK_INT(first, day(2026, 12, 9));
    (void)days_of(catalogue, "grid-council", today, today + 60, &first);
    CHECK_INT(first, day(2026, 11, 27));
    (void)days_of(catalogue, "doctor-day", today, today + 60, &first);
    CHECK_INT(first, day(2026, 12, 5));
    CHECK_INT(days_of(catalogue, "half-past-four", today, today + 6, &first), 5);
    CHECK_INT(days_of(catalogue, "gym", today, today + 6, &first), 7);
    CHECK_INT(days_of(catalogue, "kitchen", today, today + 6, &first), 2);

    size_t soon = 0;
    for (size_t i = 0; i < catalogue->series_len; i++) {
        soon += days_of(catalogue, catalogue->series[i].id, today, today + 30, &first) > 0;
    }
    CHECK(soon >= 12);
    struct session_plan plan;
    CHECK(catalogue_find_session(catalogue, "choir.2026-12-15", &plan) && plan.is_withdrawn);
    CHECK(catalogue_find_session(catalogue, "choir.2026-12-22", &plan) && !plan.is_withdrawn);
    /* The session a notice withdraws is one that would have been. */
    CHECK_INT(days_of(catalogue, "choir", day(2026, 12, 15), day(2026, 12, 15), &first), 1);
}

static void test_privacy(const struct catalogue *catalogue)
{
    const struct request_kind *heart = catalogue_find_request(catalogue, "heart-talk");
    CHECK(heart->is_confidential);
    CHECK(strcmp(heart->shown.zh, heart->name.zh) != 0);
    const struct request_kind *road = catalogue_find_request(catalogue, "road");
    CHECK_STR(road->shown.zh, road->name.zh);
    CHECK_INT(road->contact.phone, PHONE_OPTIONAL);
    CHECK_INT(road->contact.erase_days, 90);
    CHECK_INT(request_find_field(road, "what")->class, FIELD_CLASS_OPEN);
    CHECK_INT(request_find_field(road, "place")->class, FIELD_CLASS_OPEN);
    for (size_t i = 0; i < catalogue->requests_len; i++) {
        const struct request_kind *kind = &catalogue->requests[i];
        for (size_t k = 0; k < kind->fields_len; k++) {
            const struct field *field = &kind->fields[k];
            bool is_free = field->kind == FIELD_TEXT ||
                           (field->kind == FIELD_PLACE && field->place == PLACE_DOOR);
            CHECK(!is_free || field->class == FIELD_CLASS_PERSONAL);
            CHECK(!kind->is_confidential || field->class != FIELD_CLASS_OPEN);
        }
    }
}

static void test_stations(const struct catalogue *catalogue)
{
    const struct menu *residents = catalogue_find_menu(catalogue, "demo", VISITOR_RESIDENT);
    const struct menu *riders = catalogue_find_menu(catalogue, "demo", VISITOR_RIDER);
    const struct menu *river = catalogue_find_menu(catalogue, "riverside", VISITOR_RESIDENT);
    CHECK_STR(residents->id, "demo-resident");
    CHECK_STR(riders->id, "demo-rider");
    CHECK_STR(river->id, "riverside-rider");
    CHECK(catalogue_find_menu(catalogue, "nowhere", VISITOR_RIDER) == NULL);
    CHECK_STR(residents->items[0].id, "menu.book");
    CHECK_STR(residents->items[0].name.zh, "预约活动");
    CHECK_STR(residents->items[1].id, "menu.services");
    const struct printer_facts *usual = &catalogue_find_station(catalogue, "demo")->printer;
    CHECK_INT(usual->paper_mm, 58);
    CHECK_INT(usual->dots, 384);
    CHECK_INT(usual->speed, 100);
    CHECK_INT(usual->cutter, CUTTER_UNKNOWN);
    CHECK_STR(catalogue_find_station(catalogue, "demo")->desk_printer_uri, "");
    /* Its file says paper_mm of the station, as all did once. */
    const struct printer_facts *wide = &catalogue_find_station(catalogue, "riverside")->printer;
    CHECK_INT(wide->paper_mm, 80);
    CHECK_INT(wide->dots, 576);
    CHECK_INT(wide->cutter, CUTTER_THERE);
    CHECK_INT(catalogue_find_station(catalogue, "demo")->screen_tenths, 215);
    CHECK_INT(catalogue_find_station(catalogue, "riverside")->screen_tenths, 320);
    CHECK_INT(catalogue_find_station(catalogue, "demo")->fuzzy_sounds, 0);
    CHECK_INT(catalogue_find_station(catalogue, "riverside")->fuzzy_sounds,
              7); /* the first three */
    /* What counts everywhere is listed before what a station adds. */
    CHECK_STR(catalogue->requests[0].id, "fire-risk");
    CHECK_STR(catalogue->requests[0].station, "");
    CHECK(catalogue->requests[catalogue->requests_len - 1].station[0] != '\0');
    for (size_t i = 0; i < catalogue->menus_len; i++) {
        size_t large = 0;
        size_t normal = 0;
        bool has_tickets = false;
        for (size_t k = 0; k < catalogue->menus[i].items_len; k++) {
            const struct menu_item *item = &catalogue->menus[i].items[k];
            large += item->size == MENU_SIZE_LARGE;
            normal += item->size == MENU_SIZE_NORMAL;
            has_tickets = has_tickets || item->target == MENU_TICKETS;
        }
        CHECK_INT(large, 2);
        CHECK(normal <= 9);
        CHECK(has_tickets);
    }
    CHECK(catalogue_is_for("", "demo") && catalogue_is_for("demo", "demo"));
    CHECK(!catalogue_is_for("riverside", "demo"));
}

/* What a rider asks: which gate for building 12, and is this door open. */
static void test_plans(const struct catalogue *catalogue)
{
    const struct ground_plan *plan = catalogue_find_plan(catalogue, "demo");
    CHECK(plan != NULL && catalogue_find_plan(catalogue, "riverside") != plan);
    for (size_t i = 0; i < catalogue->plans_len; i++) {
        const struct ground_plan *each = &catalogue->plans[i];
        CHECK_INT(strlen(each->picture), 32);
        CHECK(each->width >= 1000 && each->points_len >= 10);
        for (size_t k = 0; k < each->points_len; k++) {
            const struct plan_point *point = &each->points[k];
            CHECK((point->kind == POINT_BUILDING) == (point->gate[0] != '\0'));
            CHECK(point->gate[0] == '\0' || point->way_len > 0);
        }
    }
    const struct plan_point *building = plan_find_point(plan, "b12");
    CHECK_INT(building->number, 12);
    CHECK_STR(plan_find_point(plan, building->gate)->name.zh, "东门");
    const struct plan_point *door = plan_find_point(plan, "door-rider");
    CHECK(point_is_open(door, 23 * HOUR_S) && !point_is_open(door, 5 * HOUR_S));
    struct plan_point night = {.opens_s = 22 * HOUR_S, .closes_s = 6 * HOUR_S};
    CHECK(point_is_open(&night, HOUR_S) && !point_is_open(&night, 7 * HOUR_S));
    /* The tile that leads there stands where the file has it, and apart for older terminals. */
    const struct menu *riders = catalogue_find_menu(catalogue, "demo", VISITOR_RIDER);
    CHECK_STR(riders->items[2].id, "menu.plan");
    CHECK_INT(riders->items[2].target, MENU_PLAN);
    CHECK_STR(riders->items[3].id, "menu.lend");
    CHECK_STR(riders->items[4].id, "menu.supplies");
    CHECK_STR(riders->items[5].id, "menu.around");
}

/* Equal content gives equal rows, in an order of its own. */
static void test_rows(const struct demo *demo)
{
    struct arena arena = {0};
    struct content_report report;
    const struct content_row *rows;
    size_t n;
    CHECK_INT(content_read(mechanisms, dir, day(2026, 6, 1), &arena, &report, &rows, &n), OK);
    CHECK_INT(n, demo->rows_len);
    for (size_t i = 0; i < n && n == demo->rows_len; i++) {
        CHECK_STR(rows[i].kind, demo->rows[i].kind);
        CHECK_STR(rows[i].id, demo->rows[i].id);
        CHECK_STR(rows[i].json, demo->rows[i].json);
    }
    /* What only staff file is of another kind: the first release knows no for_staff, and shows each
     * request to visitors. */
    size_t jots = 0;
    for (size_t i = 0; i < n; i++) {
        bool is_for_staff = strstr(rows[i].json, "\"for_staff\":true") != NULL;
        CHECK_INT(is_for_staff, strcmp(rows[i].kind, "jot") == 0);
        jots += is_for_staff;
    }
    CHECK_INT(jots, 1);
    CHECK(catalogue_find_jot(&demo->catalogue, "demo") != NULL);
    CHECK_INT(catalogue_find_jot(&demo->catalogue, "demo")->visitors, 0);
    /* Terminals of the first release refuse a menu with a target that they do not know. */
    for (size_t i = 0; i < n; i++) {
        const char *items = strstr(rows[i].json, "\"items\":"),
                   *later = strstr(rows[i].json, "\"later\":");
        const char *target = strstr(rows[i].json, "\"target\":\"plan\"");
        CHECK(strcmp(rows[i].kind, "menu") != 0 || target == NULL ||
              (later != NULL && items < later && target > later));
    }
    arena_fini(&arena);
}

/* A picture that cannot be used is told with the line that names it. */
static void test_bad_pictures(void)
{
    static const char head[] =
        "plans:\n- {id: p, name: N, points: [{id: a, kind: gate, name: N, x: 1, "
        "y: 1}],\n   picture: ";
    static const struct {
        const char *name, *bytes, *says;
    } cases[] = {
        {"none.png", NULL, "cannot be read"},
        {"a.png", "\x89PNG\r\n\x1a\n and then nothing", "is incomplete"},
        {"a.pdf", "%PDF-1.7 a plan by an office program", "not a supported image"},
        {"../a.png", NULL, "is not valid"},
    };
    struct arena arena = {0};
    struct content_report report;
    char folder[] = "/tmp/yizhan-content-XXXXXX";
    CHECK(mkdtemp(folder) != NULL);
    const char *station = arena_printf(&arena, "%s/demo", folder);
    const char *file = arena_printf(&arena, "%s/plans.yaml", station);
    CHECK(mkdir(station, 0700) == 0);
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        const char *text = arena_printf(&arena, "%s%s}\n", head, cases[i].name);
        const char *picture = arena_printf(&arena, "%s/%s", station, cases[i].name);
        CHECK_INT(file_replace(file, text, strlen(text), 0600), OK);
        if (cases[i].bytes) {
            CHECK_INT(file_replace(picture, cases[i].bytes, strlen(cases[i].bytes), 0600), OK);
        }
        CHECK_INT(content_check(mechanisms, folder, 0, &arena, &report), ERR_PARSE);
        size_t said = 0;
        for (size_t k = 0; k < report.notes_len; k++) {
            const char *line = content_note_line(&arena, &report.notes[k]);
            said += strstr(line, "plans.yaml:3:13: ") != NULL &&
                    strstr(line, cases[i].says) != NULL && strstr(line, "expected ") != NULL;
        }
        CHECK_INT(said, 1);
        if (cases[i].bytes) {
            unlink(picture);
        }
    }
    unlink(file);
    rmdir(station);
    rmdir(folder);
    arena_fini(&arena);
}

/* In a folder of its own: one broken file among good ones, and things that cannot be read. */
static void test_folders(void)
{
    struct arena arena = {0};
    struct content_report report;
    char folder[] = "/tmp/yizhan-content-XXXXXX";
    CHECK(mkdtemp(folder) != NULL);
    const struct content_row *rows = NULL;
    size_t n = 5;
    const char *missing = arena_printf(&arena, "%s/none", folder);
    CHECK_INT(content_read(mechanisms, missing, 0, &arena, &report, &rows, &n), ERR_NOT_FOUND);
    CHECK_INT(report.errors, 1);
    CHECK(rows == NULL && n == 5);

    CHECK_INT(content_read(mechanisms, folder, 0, &arena, &report, &rows, &n), ERR_PARSE);
    CHECK_INT(report.errors, 1);
    CHECK(rows == NULL);

    const char *station = arena_printf(&arena, "%s/demo", folder);
    const char *file = arena_printf(&arena, "%s/demo/a.yaml", folder);
    const char *link = arena_printf(&arena, "%s/b.yaml", folder);
    CHECK(mkdir(station, 0700) == 0);
    CHECK_INT(file_replace(file, "grids: no\n", 10, 0600), OK);
    CHECK(symlink("nothing", link) == 0);
    CHECK_INT(content_read(mechanisms, folder, 0, &arena, &report, &rows, &n), ERR_NOT_FOUND);
    CHECK(rows == NULL);
    CHECK_INT(report.errors, 2);
    CHECK_STR(content_note_line(&arena, &report.notes[0]),
              arena_printf(&arena,
                           "%s:1:1: cannot be read; expected a readable "
                           "file or folder",
                           link));
    unlink(link);

    CHECK_INT(content_read(mechanisms, file, 0, &arena, &report, &rows, &n), ERR_NOT_FOUND);
    CHECK_STR(content_note_line(&arena, &report.notes[0]),
              arena_printf(
                  &arena,
                  "%s:1:1: this is a file; expected the content folder of all stations, or of one",
                  file));

    unlink(file);
    rmdir(station);
    rmdir(folder);
    arena_fini(&arena);
}

int main(void)
{
    struct demo demo;
    if (demo_load(&demo)) {
        test_report(&demo);
        test_staffing(&demo.catalogue);
        test_counts(&demo.catalogue);
        test_feasts(&demo.catalogue);
        test_due_times(&demo.catalogue);
        test_urgency_by_answer(&demo.catalogue);
        test_rhythms(&demo.catalogue);
        test_privacy(&demo.catalogue);
        test_stations(&demo.catalogue);
        test_plans(&demo.catalogue);
        test_rows(&demo);
    }
    test_folders();
    test_bad_pictures();
    arena_fini(&demo.arena);
    return check_done();
}
