/* The wizard that starts a station, on a hub without content. */
#include <stdlib.h>

#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/store/revision.h"
#include "hub/web/browser.h"
#include "support/check.h"

#define FORM "/counter/setup/"
#define STATION_BUT_NAME                                                                           \
    "f.area=East&f.address=1+Main+Road&f.phone=010-61234567&f.hours=Daily&f.opens=8:30&"           \
    "f.closes=17:30&f.night_phone=13912345678"
#define ESTATE "f.name.0=Sunny&f.grid.0=0&f.first.0=1&f.last.0=4"

struct bench {
    struct counter_world home;
    struct browser head;
    struct store *store;
};

static void enter(struct bench *bench, struct browser *browser, const char *badge)
{
    *browser = (struct browser){.home = &bench->home, .is_english = true};
    sign_in(browser, badge, pin);
}

static void settle(struct browser *browser)
{
    for (int i = 0; i < 6 && browser->status == 303; i++) {
        follow(browser);
    }
    CHECK_INT(browser->status, 200);
}

static void begin(struct bench *bench)
{
    struct world *world = &bench->home.world;
    *bench = (struct bench){.home.world.clock = {.wall = TEST_NOW, .random = 7}};
    folder_make(world->folder);
    link_hub_start(&world->hub, world->folder, &world->clock);
    bench->store = world->hub.store;
    counter_init(&world->hub.env, &world->hub.keys, &counter_costs_least, &bench->home.counter);
    hire_at(&bench->home, "", "head", MEMBER_HEAD, bench->home.badge);
    enter(bench, &bench->head, bench->home.badge);
    settle(&bench->head);
    CHECK_STR(bench->head.address, "/setup/station");
}

static void end(struct bench *bench)
{
    close_browser(&bench->head);
    stop(&bench->home);
}

static void answer(struct browser *browser, const char *fields, const char *next_page)
{
    submit(browser, FORM, fields);
    settle(browser);
    CHECK_STR(str_starts(browser->address, next_page) ? next_page : browser->address, next_page);
}

static void fill_tables(struct browser *browser, const char *name)
{
    char fields[256];
    snprintf(fields, sizeof fields, "f.name=%s&" STATION_BUT_NAME, name);
    look(browser, "/setup/station");
    answer(browser, fields, "/setup/grids");
    answer(browser, "f.name.0=North", "/setup/estates");
    answer(browser, ESTATE, "/setup/programmes");
    answer(browser, "", "/setup/promises");
}

/* Another tab of the same browser, which shows the same page. */
static struct browser copy_tab(const struct browser *browser)
{
    struct browser tab = *browser;
    tab.html = strdup(browser->html);
    return tab;
}

static size_t count_stations(const struct bench *bench)
{
    return revision_in_force(bench->store) != 0 ? store_catalogue(bench->store)->stations_len : 0;
}

/* The step comes back with a problem beside this field, and only there. */
static void refuse(struct browser *browser, const char *fields, const char *field)
{
    char mark[128], page[sizeof browser->address];
    snprintf(page, sizeof page, "%.*s", (int)strcspn(browser->address, "?"), browser->address);
    answer(browser, fields, page);
    snprintf(mark, sizeof mark, "<p class=\"error\" id=\"%s-hint\">", field);
    CHECK(says(browser, mark));
    const char *first = strstr(browser->html, "aria-invalid");
    CHECK_STR(first != NULL && strstr(first + 1, "aria-invalid") == NULL ? field : fields, field);
}

static void test_bad_input_loses_nothing(struct bench *bench)
{
    struct browser *head = &bench->head;
    begin(bench);
    refuse(head, "f.name=&" STATION_BUT_NAME, "f.name");
    CHECK(says(head, "value=\"1 Main Road\""));
    refuse(head, "f.name=A&f.phone=ask+us&" STATION_BUT_NAME, "f.phone");
    refuse(head, "f.name=A&f.night_phone=1391234567&" STATION_BUT_NAME, "f.night_phone");
    refuse(head, "f.name=A&f.night_phone=+&" STATION_BUT_NAME, "f.night_phone");
    refuse(head, "f.name=A&f.phone=61234567&" STATION_BUT_NAME, "f.phone");
    refuse(head, "f.name=A&f.phone=000-0101&" STATION_BUT_NAME, "f.phone");
    refuse(head, "f.name=A&f.text_phone=010-61234567&" STATION_BUT_NAME, "f.text_phone");
    refuse(head, "f.name=A&f.opens=25:00&" STATION_BUT_NAME, "f.opens");
    refuse(head, "f.name=A&f.closes=7:00&" STATION_BUT_NAME, "f.closes");
    look(head, "/setup/programmes");
    settle(head);
    CHECK_STR(head->address, "/setup/station?check=1");
    answer(head, "f.name=%3Cb%3E%22&" STATION_BUT_NAME, "/setup/grids");
    refuse(head, "f.name.0=", "f.name.0");
    refuse(head, "f.name.0=North&f.name.2=North", "f.name.2");
    refuse(head, "f.name.0=North&f.steward.1=Ms+He", "f.name.1");
    answer(head, "f.name.0=North&f.name.2=South&move=more", "/setup/grids");
    CHECK(says(head, "name=\"f.name.7\"") && says(head, "value=\"South\""));
    answer(head, "f.name.0=North&f.name.2=South", "/setup/estates");
    refuse(head, "f.grid.0=1&" ESTATE, "f.grid.0");
    refuse(head, "f.first.0=one&" ESTATE, "f.first.0");
    refuse(head, "f.first.0=9&" ESTATE, "f.last.0");
    refuse(head, "f.floors.0=99999999999999999999&" ESTATE, "f.floors.0");
    refuse(head, ESTATE "&f.name.1=Sunny&f.grid.1=0&f.first.1=3", "f.first.1");
    answer(head, "f.grid.0=2&" ESTATE "&move=back", "/setup/grids");
    /* The estate's grid is removed. */
    answer(head, "f.name.0=North", "/setup/estates");
    CHECK(says(head, "<option value=\"\">") && says(head, "value=\"Sunny\""));
    answer(head, ESTATE, "/setup/programmes");

    answer(head, "f.take.series.choir=1", "/setup/promises");
    head->is_writer_busy = true;
    submit(head, FORM, "");
    head->is_writer_busy = false;
    CHECK_INT(count_stations(bench), 0);
    close_browser(head);
    enter(bench, head, bench->home.badge);
    look(head, "/setup/programmes");
    CHECK(says(head, "name=\"f.take.series.choir\" checked"));
    answer(head, "f.take.series.choir=1&f.take.no.such=1", "/setup/promises");
    CHECK(says(head, "Choir practice") && says(head, "within 30 minutes"));
    /* The station is the one that was shown, whatever another tab has ticked since. */
    struct browser tab = copy_tab(head);
    look(&tab, "/setup/programmes");
    answer(&tab, "f.take.series.choir=1&f.take.series.calligraphy=1", "/setup/promises");
    close_browser(&tab);
    CHECK_INT(count_stations(bench), 0);
    answer(head, "", "/content?station=");
    CHECK(says(head, "&lt;b&gt;&quot; is ready"));
    CHECK(says(head, "Enrol a kiosk") && says(head, "Have alarms sent to your phones"));
    struct arena arena = {0};
    struct revision_load load;
    CHECK(revision_read_load(bench->store, 0, &arena, &load) && load.is_setup);
    arena_fini(&arena);
    CHECK_INT(store_catalogue(bench->store)->series_len, 1);
    end(bench);
}

static void test_repeats_make_one_station(struct bench *bench)
{
    char badge[BADGE_CODE_SIZE];
    struct browser *head = &bench->head, other;
    begin(bench);
    hire_at(&bench->home, "", "other", MEMBER_HEAD, badge);
    enter(bench, &other, badge);
    fill_tables(&other, "Another+name");
    for (size_t stations = 1; stations <= 2; stations++) {
        fill_tables(head, stations == 1 ? "First" : "Second");
        struct browser tab = copy_tab(head);
        answer(head, "", "/content?station=");
        int64_t revision = revision_in_force(bench->store);
        answer(&tab, "f.take.series.choir=1", head->address);
        close_browser(&tab);
        if (stations == 1) {
            /* Only the drafts of the manager who finished are gone. */
            CHECK_INT(world_int(bench->store, "SELECT count(DISTINCT member) FROM form_draft"), 1);
            answer(&other, "", head->address);
        }
        CHECK_INT(revision_in_force(bench->store), revision);
        CHECK_INT(count_stations(bench), stations);
        look(head, "/setup/station");
        CHECK(strstr(head->html, "1 Main Road") == NULL);
    }
    refuse(head, "f.name=First&" STATION_BUT_NAME, "f.name");
    close_browser(&other);
    end(bench);
}

static void check_turned_away(struct bench *bench, const char *station, const char *id,
                              enum member_role role, const char *text)
{
    char badge[BADGE_CODE_SIZE];
    struct browser browser;
    hire_at(&bench->home, station, id, role, badge);
    enter(bench, &browser, badge);
    look(&browser, "/setup/station");
    settle(&browser);
    CHECK(says(&browser, text));
    post(&browser, "/setup/programmes", "f.seen=1");
    CHECK_STR(browser.location, "/counter/setup");
    close_browser(&browser);
}

static void test_only_a_head_of_all_stations_starts_one(struct bench *bench)
{
    char station[CONTENT_ID_SIZE];
    struct browser *head = &bench->head;
    begin(bench);
    check_turned_away(bench, "", "officer", MEMBER_OFFICER, "There is no station yet. A manager");
    fill_tables(head, "First");
    answer(head, "", "/content?station=");
    str_copy(station, sizeof station, store_catalogue(bench->store)->stations[0].id);
    check_turned_away(bench, station, "local", MEMBER_HEAD, "Only a manager of all stations");
    look(head, "/admin");
    CHECK(says(head, "href=\"/counter/setup\""));
    CHECK_INT(count_stations(bench), 1);
    end(bench);
}

int main(void)
{
    static struct bench bench;
    test_bad_input_loses_nothing(&bench);
    test_repeats_make_one_station(&bench);
    test_only_a_head_of_all_stations_starts_one(&bench);
    return check_done();
}
