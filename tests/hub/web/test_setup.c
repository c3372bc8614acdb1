/* The wizard that starts a station, on a hub without content. */
#include <stdlib.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/store/revision.h"
#include "hub/web/browser.h"
#include "hub/web/wizard.h"
#include "support/check.h"

#define DONE "/setup/done?station="
#define CLASS(hours)                                                                               \
    "f.take.series.micro-class=1&f.series.micro-class.days=tue&f.series.micro-class.where=Loft&"   \
    "f.series.micro-class.hours=" hours
#define FLOODS "f.take.reports=1&f.take.requests.flood=1&f.handling=any_hour"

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
    submit(browser, WIZARD_FORM, fields);
    settle(browser);
    CHECK_STR(str_starts(browser->address, next_page) ? next_page : browser->address, next_page);
}

static void fill_tables(struct browser *browser, const char *name)
{
    char fields[256];
    snprintf(fields, sizeof fields, "f.name=%s&" WIZARD_STATION, name);
    look(browser, "/setup/station");
    answer(browser, fields, "/setup/hours");
    answer(browser, WIZARD_HOURS, "/setup/programmes");
}

/* Returns a copy of the browser that stands for another tab with the same page. */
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

/* Sends the fields, and checks that the wizard's step comes back with a problem beside this field
 * only. */
static void refuse(struct browser *browser, const char *fields, const char *field)
{
    char mark[128], page[sizeof browser->address];
    snprintf(page, sizeof page, "%.*s", (int)strcspn(browser->address, "?"), browser->address);
    answer(browser, fields, page);
    snprintf(mark, sizeof mark, "<p class=\"error\" id=\"%s-hint\">", field);
    CHECK(says(browser, mark));
    const char *first = strstr(browser->html, "aria-invalid");
    CHECK_STR(first != nullptr && strstr(first + 1, "aria-invalid") == nullptr ? field : fields,
              field);
}

static void test_bad_input_loses_nothing(struct bench *bench)
{
    struct browser *head = &bench->head;
    begin(bench);
    refuse(head, "f.name=&" WIZARD_STATION, "f.name");
    CHECK(says(head, "value=\"1 Main Road\""));
    CHECK(says(head, "9 programmes") && says(head, "and 3 more"));
    refuse(head, "f.name=A&f.phone=ask+us&" WIZARD_STATION, "f.phone");
    refuse(head, "f.name=A&f.phone=61234567&" WIZARD_STATION, "f.phone");
    refuse(head, "f.name=A&f.phone=000-0101&" WIZARD_STATION, "f.phone");
    refuse(head, "f.name=A&f.text_phone=010-61234567&" WIZARD_STATION, "f.text_phone");
    answer(head, "f.name=A&f.kind=castle&" WIZARD_STATION, "/setup/station");
    CHECK(says(head, "Choose a type of station"));
    look(head, "/setup/programmes");
    settle(head);
    CHECK_STR(head->address, "/setup/station?check=1");
    answer(head, "f.name=%3Cb%3E%22&" WIZARD_STATION, "/setup/hours");
    look(head, "/setup/programmes");
    CHECK_STR(head->location, "/counter/setup/hours");
    settle(head);
    refuse(head, "f.night_phone=1391234567&" WIZARD_HOURS, "f.night_phone");
    answer(head, WIZARD_HOURS, "/setup/programmes");
    refuse(head, "move=next&" CLASS("soon"), "f.series.micro-class.hours");

    head->is_writer_busy = true;
    submit(head, WIZARD_FORM, "move=next&" CLASS("9:00-10:00"));
    head->is_writer_busy = false;
    CHECK_INT(count_stations(bench), 0);
    close_browser(head);
    enter(bench, head, bench->home.badge);
    look(head, "/setup/programmes");
    CHECK(says(head, "value=\"Loft\"") && says(head, "1 will start"));
    /* The choir is ticked but has no day and no place, so it is not added. */
    answer(head, "move=next&f.take.no.such=1&f.take.series.choir=1&" CLASS("9:00-10:00"), DONE);
    CHECK(says(head, "&lt;b&gt;&quot; is ready"));
    CHECK(says(head, "Enrol a kiosk") && says(head, "Connect your group chat"));
    SCOPED_ARENA arena = {};
    struct revision_load load;
    CHECK(revision_read_load(bench->store, 0, &arena, &load) && load.is_setup);
    CHECK_INT(store_catalogue(bench->store)->series_len, 1);
    /* No request form was ticked in the wizard, so the five tiles are for events, services,
     * errands, feedback and tickets. */
    CHECK_INT(store_catalogue(bench->store)->menus[0].items_len, 5);
    end(bench);
}

static void test_the_last_step_follows_the_earlier_ones(struct bench *bench)
{
    struct browser *head = &bench->head;
    begin(bench);
    fill_tables(head, "First");
    CHECK(says(head, "value=\"any_hour\""));
    answer(head, "move=find&f.find=CHOIR+practice", "/setup/programmes");
    CHECK(says(head, "name=\"f.take.series.choir\" checked"));
    answer(head, "move=promises&" FLOODS, "/setup/promises");
    CHECK(says(head, "within 30 minutes") && strstr(head->html, "Damaged road") == nullptr);

    look(head, "/setup/hours");
    CHECK(strstr(head->html, "while the door is shut") == nullptr);
    submit(head, WIZARD_FORM, WIZARD_WEEK "f.night=no&f.sat.staffed=14-17");
    look(head, "/setup/hours");
    CHECK(says(head, "Sat: someone is on duty while the door is shut"));
    look(head, "/setup/promises");
    CHECK(says(head, "Sat 14:00–17:00"));
    CHECK(says(head, "within 1 working hour") &&
          strstr(head->html, "within 30 minutes") == nullptr);

    /* The URLs of wizard steps that no longer exist lead to the first step. */
    look(head, "/setup/grids");
    settle(head);
    answer(head, "f.name=First&f.kind=rest-stop&" WIZARD_STATION, "/setup/hours");
    look(head, "/setup/programmes");
    CHECK(says(head, "name=\"f.take.lendables.raincoats\" checked"));
    CHECK(strstr(head->html, "value=\"any_hour\"") == nullptr);
    CHECK(says(head, "Answered within 1 working day") &&
          strstr(head->html, "in 12 hours") == nullptr);
    answer(head, "move=find&f.take.requests.rider-voice=", "/setup/programmes");
    CHECK(says(head, "Tell us your problems") && strstr(head->html, "in 12 hours") == nullptr);
    CHECK_INT(count_stations(bench), 0);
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
        answer(head, "move=next", DONE);
        int64_t revision = revision_in_force(bench->store);
        answer(&tab, "move=next&f.take.series.choir=1", head->address);
        close_browser(&tab);
        if (stations == 1) {
            /* Only the drafts of the manager who finished are gone. */
            CHECK_INT(world_int(bench->store, "SELECT count(DISTINCT member) FROM form_draft"), 1);
            answer(&other, "move=next", head->address);
        }
        CHECK_INT(revision_in_force(bench->store), revision);
        CHECK_INT(count_stations(bench), stations);
        look(head, "/setup/station");
        CHECK(strstr(head->html, "1 Main Road") == nullptr);
    }
    refuse(head, "f.name=First&" WIZARD_STATION, "f.name");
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
    answer(head, "move=next", DONE);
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
    test_the_last_step_follows_the_earlier_ones(&bench);
    test_repeats_make_one_station(&bench);
    test_only_a_head_of_all_stations_starts_one(&bench);
    return check_done();
}
