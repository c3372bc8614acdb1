/* Tests that the review before publishing counts the bookings that a draft will change, whatever
 * their date or station. */
#include "base/str.h"
#include "core/domain/number.h"
#include "core/store/revision.h"
#include "features/booking/concerned.h"
#include "features/booking/guest.h"
#include "features/objects/office.h"
#include "features/studio/state.h"
#include "support/check.h"

static bool is_affected(struct office *office, struct editor *editor, const char *words)
{
    return office_says(objects_affected(office_studio(editor), LANG_EN, &office->arena), words);
}

static size_t count_to_tell(struct office *office, const char *station)
{
    struct concerned_row rows[4];
    return concerned_list(office->world.hub.store, station, office->world.clock.wall, rows, 4);
}

static void book(struct office *office, int kiosk, const char *id, const char *date)
{
    char ticket[TICKET_SIZE];
    (void)link_book(&office->world.kiosks[kiosk], arena_printf(&office->arena, "%s.%s", id, date),
                    1, "hub", 0, ticket);
    station_settle(&office->world);
    CHECK_STR(world_state(office->world.hub.store, ticket), "booked");
}

static void test_a_dated_draft(struct office *office)
{
    struct editor *head = &office->head;
    day_number day = day_of_date((struct date){2026, 12, 2});
    const char *id = office_create(office, head, CONTENT_SERIES, "{" CLASS ",'opens_days':21}");
    book(office, 0, id, "2026-11-25");
    book(office, 0, id, "2026-12-02");
    book(office, 0, id, "2026-12-09");
    office_change(office, head, CONTENT_SERIES, id, "'ends':'09:30'");
    CHECK(is_affected(office, head, "3 bookings will move"));
    studio_set_days(office_studio(head), day, day);
    CHECK(is_affected(office, head, "1 booking will move"));
    (void)office_publish(office, head);
    CHECK_INT(count_to_tell(office, "demo"), 1);
}

/* Of three places, two are booked. Two more parties of two are on the waiting list, because the one
 * free place fits neither. */
static void test_an_edit_that_frees_no_place(struct office *office)
{
    static const int seats[] = {2, 2, 2};
    char ticket[TICKET_SIZE];
    const char *id = office_create(office, &office->head, CONTENT_SERIES,
                                   "{" CLASS ",'capacity':3,'party_max':2,'waiting_max':4}");
    for (int i = 0; i < 3; i++) {
        (void)link_book(&office->world.kiosks[0], arena_printf(&office->arena, "%s.2026-12-02", id),
                        seats[i], "hub", i + 1, ticket);
        station_settle(&office->world);
    }
    office_change(office, &office->head, CONTENT_SERIES, id, "'cost':'5 元'");
    CHECK(is_affected(office, &office->head, "it has 3 bookings"));
    CHECK(!is_affected(office, &office->head, "will get a place"));
    (void)office_publish(office, &office->head);
    CHECK_STR(world_state(office->world.hub.store, ticket), "waiting");
}

static void test_a_holiday_at_another_station(struct office *office)
{
    const char *id =
        office_create(office, &office->hill, CONTENT_SERIES,
                      "{" CLASS ",'name':'山上的课','opens_days':21,"
                      "'repeat':{'every':'week','weekdays':['thu'],'skip_holidays':true}}");
    book(office, HILL_KIOSK, id, "2026-12-03");
    office_change(office, &office->chief, CONTENT_CALENDAR, "2026",
                  "'holidays':[{'name':'节','from':'2026-12-03','until':'2026-12-03'}]");
    CHECK(is_affected(office, &office->chief, "“山上的课”: 1 booking will be cancelled"));
    const struct station *hill =
        catalogue_find_station(store_catalogue(office->world.hub.store), "hill");
    CHECK(is_affected(
        office, &office->chief,
        arena_printf(&office->arena, "The sessions are: %s ", text_in(hill->name, LANG_EN))));
    (void)office_publish(office, &office->chief);
    CHECK_INT(count_to_tell(office, "hill"), 1);
}

static void edit_notice(struct editor *editor, const json_t *was, const json_t *now)
{
    studio_step_to(office_studio(editor), json_pack("[{ss ss ss sO* sO*}]", "kind", "notice", "id",
                                                    "cut", "key", "", "was", was, "now", now));
}

static void load_with_session(struct office *office, const char *notice, const char *session)
{
    struct content_row *rows = nullptr;
    int64_t revision = 0;
    size_t n = store_content(office->world.hub.store, "", &office->arena, &rows);
    for (size_t i = 0; i < n; i++) {
        if (str_equal(rows[i].id, notice)) {
            rows[i].json = arena_printf(&office->arena, "{\"sessions\":[\"%s\"],%s", session,
                                        rows[i].json + 1);
        }
    }
    CHECK_INT(revision_publish(office->world.hub.store, rows, n, nullptr, &revision), OK);
    station_settle(&office->world);
}

/* A notice is published for all stations, and loaded files then make the second station's copy of
 * it cancel a class. The review of removing the notice must count that class's booking only if the
 * draft applies to that station too. */
static void test_a_draft_for_several_stations(struct office *office)
{
    char twin[CONTENT_NAME_MAX + 1];
    struct editor *chief = &office->chief;
    const char *class = office_create(office, &office->hill, CONTENT_SERIES,
                                      "{" CLASS ",'name':'山下的课','opens_days':21}");
    book(office, HILL_KIOSK, class, "2026-12-09");
    json_t *notice = office_json(
        office,
        "{'id':'cut','station':'demo','kind':'closed','title':{'zh':'停电'},'from':'2026-11-24','until':'2026-12-09'}");
    edit_notice(chief, nullptr, notice);
    json_array_append_new(office_studio(chief)->to, json_string(ALL_STATIONS));
    (void)office_publish(office, chief);
    size_t others = count_to_tell(office, "hill");
    edit_make_id("notice", "cut", "hill", twin);
    load_with_session(office, twin, arena_printf(&office->arena, "%s.2026-12-09", class));
    CHECK_INT(count_to_tell(office, "hill"), others + 1);
    edit_notice(chief, office_find(office, "notice", "cut"), nullptr);
    CHECK(!is_affected(office, chief, "山下的课"));
    json_array_append_new(office_studio(chief)->to, json_string("hill"));
    CHECK(is_affected(office, chief, "“山下的课”: 1 "));
    (void)office_publish(office, chief);
    /* The visitor is still on the list of people to notify, having perhaps read that the class was
     * cancelled. */
    CHECK_INT(count_to_tell(office, "hill"), others + 1);
}

/* An older kiosk shows today's time slots of a room on every date, and its booking op names no end
 * time. */
static void test_an_older_kiosk_books_an_hour(struct office *office)
{
    char ticket[TICKET_SIZE];
    struct guest_row row = {.seats = 0};
    struct test_kiosk *kiosk = &office->world.kiosks[0];
    day_number day = day_of_date((struct date){2026, 11, 27});
    instant starts_at = instant_of_day(day, 19 * HOUR_S);
    office_change(office, &office->head, CONTENT_ROOM, "meeting", "'slot_minutes':30");
    studio_set_days(office_studio(&office->head), day, 0);
    (void)office_publish(office, &office->head);
    number_make(1, 77, ticket);
    (void)world_do(kiosk->store, &kiosk->env, OP_BOOK, ticket,
                   arena_printf(&office->arena,
                                ",\"session\":\"meeting.2026-11-27.1900\",\"seats\":1,"
                                "\"pool\":\"hub\",\"starts_at\":%lld",
                                (long long)starts_at),
                   PROOF_NONE);
    station_settle(&office->world);
    CHECK(guest_find(office->world.hub.store, ticket, &office->arena, &row));
    CHECK_INT(row.ends_at, starts_at + HOUR_S);
    CHECK_INT(world_int(office->world.hub.store, "SELECT count(*) FROM booking_slot"), 1);
}

int main(void)
{
    struct office office;
    office_open(&office);
    test_a_dated_draft(&office);
    test_an_edit_that_frees_no_place(&office);
    test_a_holiday_at_another_station(&office);
    test_a_draft_for_several_stations(&office);
    test_an_older_kiosk_books_an_hour(&office);
    office_close(&office);
    return check_done();
}
