/* Tests that a booking keeps its day, hours and place, or else its holder is told. */
#include "base/str.h"
#include "core/i18n/msg/bookings.h"
#include "core/store/internal.h"
#include "features/booking/concerned.h"
#include "features/booking/guest.h"
#include "features/resident_texts/stage.h"
#include "service/staff_api/held.h"
#include "support/check.h"

#define TOLD ",\"note\":\"told\""
#define DAILY                                                                                      \
    "\"station\":\"demo\",\"repeat\":{\"every\":\"day\"},\"opens_days\":14,\"waiting_max\":4,"     \
    "\"contact\":{\"phone\":\"optional\"}"
#define HALL(clock) "hall.2026-11-27." clock
#define CLOSED(clock)                                                                               \
    ",[\"notice\",\"n\",{\"id\":\"n\",\"kind\":\"closed\",\"title\":\"N\",\"from\":\"2026-11-24\"," \
    "\"until\":\"2026-11-27\",\"sessions\":[\"" HALL(clock) "\"]}]"

struct timetable {
    const char *starts, *ends, *where, *rows;
    int slot_minutes;
};

static const char *or_else(const char *text, const char *usual)
{
    return text != nullptr ? text : usual;
}

/* Publishes the timetable `t`. By default it has yoga from 10:00 to 11:30, and a hall that is
 * booked in slots of an hour. */
static void plan(struct stage *s, struct timetable t)
{
    s->world.clock.wall++;
    fixture_publish_changed(
        s->store, ++s->revision, nullptr, nullptr,
        arena_printf(&s->arena,
                     ",[\"series\",\"yoga\",{\"id\":\"yoga\",\"name\":\"瑜伽\",\"capacity\":10,"
                     "\"party_max\":4," DAILY ",\"starts\":\"%s\",\"ends\":\"%s\","
                     "\"where\":\"%s\"}],[\"room\",\"hall\",{\"id\":\"hall\",\"name\":\"礼堂\","
                     "\"capacity\":1," DAILY ",\"starts\":\"12:00\",\"ends\":\"21:00\","
                     "\"slot_minutes\":%d,\"slots_max\":4}]%s",
                     or_else(t.starts, "10:00"), or_else(t.ends, "11:30"), or_else(t.where, "大厅"),
                     t.slot_minutes != 0 ? t.slot_minutes : 60, or_else(t.rows, "")));
    world_hub_time(&s->world);
    world_hub_time(&s->world);
}

static const char *book_hours(struct stage *s, const char *session, int slots)
{
    return visit(s, OP_BOOK,
                 arena_printf(&s->arena,
                              "\"session\":\"%s\",\"seats\":1,\"pool\":\"hub\",\"slots\":%d",
                              session, slots),
                 arena_printf(&s->arena, "138000001%02d", (int)s->tickets), "");
}

/* Returns the state and the hours, such as "booked 14:00–15:00". */
static const char *look(struct stage *s, const char *ticket)
{
    struct guest_row row = {.seats = 0};
    return guest_find(s->store, ticket, &s->arena, &row)
               ? arena_printf(&s->arena, "%s %s", row.state,
                              text_span(&s->arena, row.starts_at, row.ends_at))
               : "refused";
}

static struct concerned_row the_one(struct stage *s)
{
    struct concerned_row rows[2] = {{.seats = 0}};
    CHECK_INT(concerned_list(s->store, "demo", s->world.clock.wall, rows, 2), 1);
    return rows[0];
}

/* Books at the kiosk, which does not reach the hub yet. */
static const char *book_offline(struct stage *s, const char *session, const char *pool)
{
    char *ticket = arena_alloc(&s->arena, TICKET_SIZE);
    CHECK(link_book(&s->world.kiosks[0], session, 1, pool, 0, ticket).code != VERDICT_REFUSED);
    return ticket;
}

static enum reason change_hours(struct stage *s, const char *ticket, const char *session, int until)
{
    const char *more = arena_printf(&s->arena, ",\"session\":\"%s\",\"seats\":1,\"ends_at\":%lld",
                                    session, (long long)at(3, until));
    struct verdict verdict =
        world_do(s->store, &s->world.hub.env, OP_REBOOK, ticket, more, PROOF_GENUINE);
    s->world.clock.wall++;
    world_hub_time(&s->world);
    return verdict.reason;
}

static void test_a_new_end_is_told(struct stage *s)
{
    const char *ticket = book(s, YOGA, MOBILE, "");
    plan(s, (struct timetable){.ends = "10:45"});
    CHECK_STR(look(s, ticket), "booked 10:00–10:45");
    CHECK((the_one(s).news & TERM_END) != 0);
    CHECK_STR(send_now(s), "text " MOBILE " session_retimed 瑜伽 11月27日 10:00 10:45");
    CHECK_INT(to_phone(s), 0);
    plan(s, (struct timetable){.starts = "14:00", .ends = "14:45"});
    CHECK_STR(send_now(s), "text " MOBILE " session_moved 瑜伽 10:00 11月27日 14:00");
    plan(s, (struct timetable){.starts = "15:00", .ends = "17:00"});
    CHECK_STR(send_now(s), "text " MOBILE " session_retimed 瑜伽 11月27日 15:00 17:00");
    CHECK_INT(to_phone(s), 0);
    /* The text about a new place does not give the end time, so staff must still tell that. */
    plan(s, (struct timetable){.starts = "15:00", .ends = "16:00", .where = "广场"});
    CHECK_STR(send_now(s), "text " MOBILE " session_relocated 瑜伽 11月27日 15:00 广场");
    CHECK((the_one(s).news & TERM_END) != 0);
}

static void plan_turns(struct stage *s, const char *ends, int capacity, int minutes)
{
    plan(s, (struct timetable){
                .rows = arena_printf(
                    &s->arena,
                    ",[\"series\",\"hair\",{\"id\":\"hair\",\"name\":\"理发\"," DAILY
                    ",\"starts\":\"10:00\",\"ends\":\"%s\",\"capacity\":%d,\"turn_minutes\":%d}]",
                    ends, capacity, minutes)});
}

static void test_a_text_names_her_new_turn_or_no_time(struct stage *s)
{
    plan_turns(s, "11:00", 2, 0);
    (void)book(s, "hair.2026-11-27", "13800000199", "");
    (void)book(s, "hair.2026-11-27", MOBILE, "");
    plan_turns(s, "11:00", 2, 30);
    CHECK_STR(send_now(s), "text " MOBILE " session_moved 理发 10:00 11月27日 10:30");
    CHECK_INT(to_phone(s), 0);
    plan_turns(s, "10:30", 1, 30);
    const char *sent = send_now(s);
    CHECK(strstr(sent, MOBILE " neutral_news") != nullptr);
    CHECK(the_one(s).truth.comes_at == 0);
}

static void test_an_end_that_changes_back(struct stage *s)
{
    const char *ticket = book(s, YOGA, MOBILE, "");
    plan(s, (struct timetable){.ends = "10:45"});
    plan(s, (struct timetable){});
    CHECK_INT(to_phone(s), 0);
    plan(s, (struct timetable){.ends = "10:45"});
    act(s, OP_TELL, ticket, TOLD);
    CHECK_INT(to_phone(s), 0);
    plan(s, (struct timetable){});
    CHECK((the_one(s).news & TERM_END) != 0);
}

static void test_a_visitor_who_has_checked_in(struct stage *s)
{
    const char *ticket = book(s, YOGA, MOBILE, "");
    plan(s, (struct timetable){.ends = "10:45"});
    s->world.clock.wall = at(3, 9) + 30 * MINUTE_S;
    act(s, OP_CHECK_IN, ticket, "");
    CHECK((the_one(s).news & TERM_END) != 0);
    act(s, OP_TELL, ticket, TOLD);
    plan(s, (struct timetable){.ends = "10:45", .where = "广场"});
    CHECK((the_one(s).news & TERM_PLACE) != 0);
    act(s, OP_TELL, ticket, TOLD);
    plan(s, (struct timetable){.starts = "15:00", .ends = "15:45", .where = "广场"});
    CHECK_STR(look(s, ticket), "booked 15:00–15:45");
    CHECK_INT(the_one(s).known.comes_at, at(3, 10));
    s->world.clock.wall = at(3, 14);
    act(s, OP_CHECK_IN, ticket, "");
    CHECK_INT(to_phone(s), 0);
    set_session(s, OP_SESSION_OFF, YOGA);
    CHECK_STR(look(s, ticket), "called_off 15:00–15:45");
    CHECK(the_one(s).truth.off == TERMS_OFF);
}

static void test_a_visitor_who_came_to_the_new_time(struct stage *s)
{
    const char *ticket = book(s, YOGA, MOBILE, "");
    plan(s, (struct timetable){.starts = "08:00", .ends = "09:30", .where = "广场"});
    s->world.clock.wall = at(3, 7) + 30 * MINUTE_S;
    act(s, OP_CHECK_IN, ticket, "");
    CHECK_INT(to_phone(s), 0);
    plan(s, (struct timetable){});
    CHECK(the_one(s).known.comes_at == at(3, 8) && (the_one(s).news & TERM_PLACE) != 0);
}

static void test_a_room_stays_off_when_its_closed_hour_has_passed(struct stage *s)
{
    const char *ticket = book_hours(s, HALL("1400"), 3);
    plan(s, (struct timetable){.rows = CLOSED("1400")});
    s->world.clock.wall = at(3, 15) + MINUTE_S;
    plan(s, (struct timetable){.rows = CLOSED("1400"), .where = "广场"});
    CHECK_STR(look(s, ticket), "called_off 14:00–17:00");
}

static void test_a_session_that_is_cut_short(struct stage *s)
{
    const char *ticket = book(s, YOGA, MOBILE, "");
    s->world.clock.wall = at(3, 10);
    act(s, OP_CHECK_IN, ticket, "");
    set_session(s, OP_SESSION_OFF, YOGA);
    CHECK_STR(look(s, ticket), "checked_in 10:00–11:30");
    CHECK(the_one(s).truth.off == TERMS_OFF);
    CHECK_STR(send_now(s), "text " MOBILE " session_off 瑜伽 11月27日 10:00");
    CHECK_INT(to_phone(s), 0);
    set_session(s, OP_SESSION_ON, YOGA);
    CHECK_STR(send_now(s), "text " MOBILE " session_held 瑜伽 11月27日 10:00");
}

static void test_a_kiosk_that_missed_the_change(struct stage *s)
{
    s->world.clock.wall += 6 * HOUR_S;
    world_hub_time(&s->world);
    world_settle(&s->world);
    plan(s, (struct timetable){.starts = "14:00", .ends = "14:30", .where = "广场"});
    const char *ticket = book_offline(s, YOGA, "demo-1");
    world_settle(&s->world);
    world_hub_time(&s->world);
    CHECK_STR(look(s, ticket), "booked 14:00–14:30");
    CHECK(the_one(s).known.comes_at == at(3, 10) && (the_one(s).news & TERM_END) != 0 &&
          (the_one(s).news & TERM_PLACE) != 0);
}

static void test_a_kiosk_that_sells_the_old_slots(struct stage *s)
{
    world_settle(&s->world);
    plan(s, (struct timetable){.slot_minutes = 30});
    const char *ticket = book_offline(s, HALL("1400"), "hub");
    world_settle(&s->world);
    CHECK_STR(look(s, ticket), "booked 14:00–15:00");
    CHECK_STR(look(s, book_hours(s, HALL("1430"), 1)), "waiting 14:30–15:00");
    CHECK_INT(to_phone(s), 0);
}

static void test_slots_of_another_length(struct stage *s)
{
    const char *hour = book_hours(s, HALL("1200"), 1), *waits = book_hours(s, HALL("1200"), 1);
    const char *two = book_hours(s, HALL("1500"), 2);
    plan(s, (struct timetable){.slot_minutes = 30});
    CHECK_STR(look(s, hour), "booked 12:00–13:00");
    CHECK_STR(look(s, two), "booked 15:00–17:00");
    CHECK_STR(look(s, waits), "waiting 12:00–12:30");
    CHECK_STR(the_one(s).ticket, waits);
    const char *half = book_hours(s, HALL("1630"), 1), *late = book_hours(s, HALL("1730"), 1);
    CHECK_STR(look(s, half), "waiting 16:30–17:00");
    plan(s, (struct timetable){.slot_minutes = 90});
    CHECK_STR(look(s, hour), "booked 12:00–13:30");
    CHECK_STR(look(s, two), "booked 15:00–16:30");
    CHECK_STR(look(s, half), "booked 16:30–18:00");
    CHECK_STR(look(s, late), "called_off 17:30–18:00");
    CHECK_INT(to_phone(s), 5);
    /* Another party has the room by now, so the cancelled booking does not return. */
    plan(s, (struct timetable){.slot_minutes = 30});
    CHECK_STR(look(s, half), "booked 16:30–18:00");
    CHECK_STR(look(s, late), "called_off 17:30–18:00");
    act(s, OP_CANCEL, half, "");
    plan(s, (struct timetable){.slot_minutes = 30, .where = "广场"});
    CHECK_STR(look(s, late), "called_off 17:30–18:00");
}

static void test_several_hours_return(struct stage *s)
{
    const char *ticket = book_hours(s, HALL("1400"), 3);
    plan(s, (struct timetable){.rows = CLOSED("1600")});
    CHECK_STR(look(s, ticket), "called_off 14:00–17:00");
    plan(s, (struct timetable){});
    CHECK_STR(look(s, ticket), "booked 14:00–17:00");
    CHECK_INT(to_phone(s), 1);
    plan(s, (struct timetable){.rows = CLOSED("1600")});
    CHECK_INT(change_hours(s, ticket, HALL("1400"), 16), REASON_NONE);
    CHECK_STR(look(s, ticket), "booked 14:00–16:00");
    CHECK_INT(to_phone(s), 0);
}

static void test_staff_change_the_hours(struct stage *s)
{
    const char *ticket = book_hours(s, HALL("1400"), 3), *waits = book_hours(s, HALL("1400"), 1);
    book_hours(s, HALL("1800"), 1);
    CHECK_INT(change_hours(s, ticket, HALL("1600"), 19), REASON_FULL);
    CHECK_INT(change_hours(s, ticket, HALL("1300"), 18), REASON_TOO_LONG);
    CHECK_STR(look(s, ticket), "booked 14:00–17:00");
    CHECK_INT(change_hours(s, ticket, HALL("1400"), 18), REASON_NONE);
    CHECK_INT(change_hours(s, ticket, HALL("1500"), 18), REASON_NONE);
    CHECK_STR(look(s, ticket), "booked 15:00–18:00");
    CHECK_STR(look(s, waits), "booked 14:00–15:00");
    s->world.clock.wall = at(3, 16) + MINUTE_S;
    CHECK_INT(change_hours(s, ticket, HALL("1500"), 16), REASON_NOT_ALLOWED_NOW);
    CHECK_INT(change_hours(s, ticket, HALL("1500"), 17), REASON_NONE);
    CHECK_STR(look(s, book_hours(s, HALL("1700"), 1)), "booked 17:00–18:00");
    CHECK_STR(the_one(s).ticket, waits);
}

static void test_a_party_in_the_room_gets_another_end(struct stage *s)
{
    const char *ticket = book_hours(s, HALL("1400"), 2);
    book_hours(s, HALL("1700"), 1);
    s->world.clock.wall = at(3, 14) + 10 * MINUTE_S;
    act(s, OP_CHECK_IN, ticket, "");
    CHECK_INT(change_hours(s, ticket, HALL("1500"), 17), REASON_NOT_ALLOWED_NOW);
    CHECK_INT(change_hours(s, ticket, HALL("1400"), 18), REASON_FULL);
    CHECK_INT(change_hours(s, ticket, HALL("1400"), 17), REASON_NONE);
    CHECK_STR(look(s, ticket), "checked_in 14:00–17:00");
    const char *waits = book_hours(s, HALL("1600"), 1);
    CHECK_STR(look(s, waits), "waiting 16:00–17:00");
    CHECK_INT(change_hours(s, ticket, HALL("1400"), 15), REASON_NONE);
    CHECK_STR(look(s, ticket), "checked_in 14:00–15:00");
    CHECK_STR(look(s, waits), "booked 16:00–17:00");
    CHECK_STR(the_one(s).ticket, waits);
}

static void test_no_text_promises_a_time_that_has_passed(struct stage *s)
{
    const char *first = book_hours(s, HALL("1400"), 1), *waits = book_hours(s, HALL("1400"), 1);
    CHECK_STR(send_at(s, at(3, 14) + 20 * MINUTE_S), "");
    act(s, OP_CANCEL, first, "");
    CHECK_STR(look(s, waits), "booked 14:00–15:00");
    CHECK_STR(send_now(s), "");
    CHECK(the_one(s).known.state == TERMS_WAITING);
}

static void test_a_larger_party_after_closing(struct stage *s)
{
    struct session_info info;
    struct agenda_source source = {.catalogue = store_catalogue(s->store),
                                   .station = "demo",
                                   .store = s->store,
                                   .now = at(3, 10) + MINUTE_S};
    struct held held = {source.catalogue, "yoga", YOGA, "booked", at(3, 10), at(3, 11), 0, 1, true};
    CHECK(agenda_find(&source, YOGA, &info));
    CHECK_INT(held_say_refusal(held_judge(&held, &info, 2, source.now).reason), MSG_SESSION_CLOSED);
}

/* A session change by an earlier release must replay as it did then: it changes the booking's end
 * without adding an event to the ticket's history. */
static void test_an_old_op_replays_as_before(struct stage *s)
{
    const char *ticket = book(s, YOGA, MOBILE, "");
    submit(s, OP_CHANGE,
           arena_printf(&s->arena, "{\"session\":\"" YOGA "\",\"starts_at\":%lld,\"ends_at\":%lld}",
                        (long long)at(3, 10), (long long)at(3, 11)),
           nullptr);
    CHECK_STR(look(s, ticket), "booked 10:00–11:00");
    CHECK_INT(world_int(s->store, "SELECT count(*) FROM ticket_event"), 0);
}

int main(void)
{
    const struct {
        void (*run)(struct stage *s);
        int ways;
    } tests[] = {{test_a_new_end_is_told, TEXTS},
                 {test_a_text_names_her_new_turn_or_no_time, TEXTS},
                 {test_an_end_that_changes_back, 0},
                 {test_a_visitor_who_has_checked_in, 0},
                 {test_a_visitor_who_came_to_the_new_time, 0},
                 {test_a_room_stays_off_when_its_closed_hour_has_passed, 0},
                 {test_a_session_that_is_cut_short, TEXTS},
                 {test_a_kiosk_that_missed_the_change, 0},
                 {test_a_kiosk_that_sells_the_old_slots, 0},
                 {test_slots_of_another_length, 0},
                 {test_several_hours_return, 0},
                 {test_staff_change_the_hours, 0},
                 {test_a_party_in_the_room_gets_another_end, 0},
                 {test_no_text_promises_a_time_that_has_passed, TEXTS},
                 {test_a_larger_party_after_closing, 0},
                 {test_an_old_op_replays_as_before, 0}};
    for (size_t i = 0; i < sizeof tests / sizeof tests[0]; i++) {
        struct stage stage;
        start(&stage, tests[i].ways);
        plan(&stage, (struct timetable){});
        tests[i].run(&stage);
        /* also checks that the places add up, and that rebuilding the tables from the op log gives
         * the same rows */
        stop(&stage);
    }
    return check_done();
}
