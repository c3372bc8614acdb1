/* Retiring objects that other objects name, or that have bookings, requests or loans. */
#include <stdlib.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/domain/number.h"
#include "core/staff/member.h"
#include "core/store/records/retired.h"
#include "core/store/revision.h"
#include "features/objects/office.h"
#include "features/record_search/find.h"
#include "features/stats/indicators/subjects.h"
#include "lib/db/db.h"
#include "service/staff_api/requests/request_summary.h"
#include "support/check.h"

/* Returns, as JSON text, the hub's response to the staff API query `what` about the ticket. */
static const char *ask_hub(struct office *office, const struct editor *editor, const char *what,
                           const char *ticket)
{
    json_auto_t *answer = strcmp(what, "matter") == 0
                              ? ask_sealed(&office->world, editor->clerk, what, ticket, "")
                              : ask(&office->world, editor->clerk, what, ticket, "");
    SCOPED_FREE char *text = json_dumps(answer, JSON_COMPACT);
    return arena_strdup(&office->arena, text != nullptr ? text : "");
}

static void test_obstacles(struct office *office)
{
    static const struct {
        enum content_kind kind;
        const char *id, *words;
    } cases[] = {{CONTENT_SERIES, "haircut-day", "“Haircut” still uses"},
                 {CONTENT_SERIES, "fair-25", "“Bone density” still uses"},
                 {CONTENT_REQUEST, "home-repair", "“Haircut at home” still uses"},
                 {CONTENT_CATEGORY, "learn", "still uses"},
                 {CONTENT_GRID, "g1", "still uses"},
                 {CONTENT_CALENDAR, "2026", "changed but not retired"},
                 {CONTENT_STATION, "demo", "changed but not retired"},
                 {CONTENT_ROOM, "nowhere", "removed in the meantime"}};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct object_sentences obstacles =
            office_retire(office, &office->chief, cases[i].kind, cases[i].id).obstacles;
        CHECK_STR(office_says(obstacles, cases[i].words) ? cases[i].words : cases[i].id,
                  cases[i].words);
    }
    editor_do(&office->chief, "@review");
    CHECK(!editor_can(&office->chief, "publish"));
}

static void test_tiles_go_at_all_stations(struct office *office)
{
    struct world *world = &office->world;
    struct object_change change = {.kind = CONTENT_SERVICE,
                                   .object = office_json(office, "{" SERVICE "}"),
                                   .homes = 1U << VISITOR_RESIDENT,
                                   .is_shared = true};
    const char *id = office_put(office, &office->chief, change).id;
    (void)office_publish(office, &office->chief);
    CHECK_INT(office_send(office, &office->hill,
                          arena_printf(&office->arena,
                                       "{'kind':'menu','id':'hill-resident','item':'knife','now':"
                                       "{'id':'knife','icon':'doc','name':'磨刀',"
                                       "'target':'service','ref':'%s'}}",
                                       id)),
              REASON_NONE);
    CHECK_STR(station_tiles(world, HILL_KIOSK, "hill"), "book report request knife");

    struct object_retirement retirement =
        office_retire(office, &office->chief, CONTENT_SERVICE, id);
    CHECK(office_says(retirement.also, "磨刀") && office_says(retirement.also, "All stations"));
    const char *publication = office_publish(office, &office->chief);
    CHECK(strstr(station_tiles(world, 0, "demo"), id) == nullptr);
    CHECK_STR(station_tiles(world, HILL_KIOSK, "hill"), "book report request");
    CHECK_INT(office_take_back(office, &office->chief, publication), REASON_NONE);
    CHECK(strstr(station_tiles(world, 0, "demo"), id) != nullptr);
    CHECK_STR(station_tiles(world, HILL_KIOSK, "hill"), "book report request knife");
}

static bool is_affected(struct office *office, struct editor *editor, const char *words)
{
    return office_says(objects_affected(office_studio(editor), LANG_EN, &office->arena), words);
}

static void test_bookings(struct office *office)
{
    struct world *world = &office->world;
    struct editor *officer = &office->officer;
    char booked[TICKET_SIZE], waiting[TICKET_SIZE];
    const char *id = office_create(office, officer, CONTENT_SERIES,
                                   "{" CLASS ",'party_max':8,'waiting_max':2,'opens_days':14,"
                                   "'where':'大厅'}");
    const char *session = arena_printf(&office->arena, "%s.2026-12-02", id);
    (void)link_book(&world->kiosks[0], session, 8, "hub", 1, booked);
    (void)link_book(&world->kiosks[0], session, 1, "hub", 2, waiting);
    station_settle(world);
    CHECK_STR(world_state(world->hub.store, waiting), "waiting");

    office_change(office, officer, CONTENT_SERIES, id, "'line':'新'");
    CHECK(!is_affected(office, officer, "Smartphone class"));
    office_change(office, officer, CONTENT_SERIES, id, "'cost':'20 元'");
    CHECK(is_affected(office, officer, "“Smartphone class” changes, and it has 2 bookings"));
    office_change(office, officer, CONTENT_SERIES, id, "'capacity':9");
    CHECK(is_affected(office, officer, "1 entry on the waiting list will get a place"));
    office_change(office, officer, CONTENT_SERIES, id, "'capacity':8,'where':'广场'");
    CHECK(is_affected(office, officer, "2 bookings will move to the new place"));
    office_change(office, officer, CONTENT_SERIES, id, "'ends':'11:45'");
    CHECK(is_affected(office, officer, "2 bookings will move to the new time"));
    office_change(office, officer, CONTENT_SERIES, id,
                  "'starts':'09:30','capacity':6,'party_max':6");
    CHECK(is_affected(office, officer, "2 bookings will move"));
    CHECK(is_affected(office, officer, "1 session has more people"));
    CHECK_INT(office_retire(office, officer, CONTENT_SERIES, id).obstacles.n, 0);
    CHECK(is_affected(office, officer, "“Smartphone class”: 1 booking will be cancelled"));
    CHECK(is_affected(office, officer, "1 entry on the waiting list"));
    (void)office_publish(office, officer);
    CHECK(editor_can(officer, "tell"));

    station_wait(world, 7);
    station_settle(world);
    CHECK_STR(world_state(world->hub.store, booked), "cancelled");
    const char *to_tell = ask_hub(office, officer, "concerned", "");
    CHECK(strstr(to_tell, booked) && strstr(to_tell, waiting) && strstr(to_tell, "手机课"));
    CHECK(strstr(ask_hub(office, officer, "open", booked), "refused") == nullptr);

    /* A booking that was made on the web or by phone has no kiosk, so its station must be derived
     * from the retired event. */
    CHECK(member_expects(world->hub.store, "", id, "demo"));
    CHECK(!member_expects(world->hub.store, "", id, "elsewhere"));

    /* The figures still count the retired object under its category and name. */
    struct store *hub = world->hub.store;
    day_number today = day_of_instant(world->clock.wall);
    const struct subject *subject =
        subject_find(subjects_begin(hub, store_catalogue(hub), "demo", today, &office->arena),
                     UINT64_C(1) << CONTENT_SERIES, id, today);
    CHECK_STR(subject != nullptr ? subject->category : nullptr, "learn");
    CHECK_STR(subject != nullptr ? subject->name.zh : nullptr, "手机课");
}

static struct request_summary summarise(struct office *office, const char *ticket)
{
    struct request_summary summary = {.kind = ""};
    struct request_reader reader = {.store = office->world.hub.store,
                                    .member = &office->officer.clerk->member,
                                    .arena = &office->arena,
                                    .lang = LANG_ZH,
                                    .now = office->world.clock.wall};
    CHECK(request_summary_read(&reader, ticket, &summary));
    return summary;
}

static size_t count_found(struct office *office, const struct editor *editor, const char *typed)
{
    struct record_search search = {.store = office->world.hub.store,
                                   .keys = &office->world.hub.keys,
                                   .member = &editor->clerk->member,
                                   .now = office->world.clock.wall,
                                   .arena = &office->arena,
                                   .most = {9, 9, 9, 9}};
    return record_search_run(&search, typed).of[RECORD_REQUEST].n;
}

static void test_requests(struct office *office)
{
    static const char *const forms[] = {
        "{" FORM "}", "{" FORM ",'name':'心事','confidential':true,'shown':'约见'}",
        "{" FORM ",'name':'约见'}"};
    struct world *world = &office->world;
    struct editor *head = &office->head, *officer = &office->officer;
    char tickets[3][TICKET_SIZE];
    const char *ids[3];
    for (size_t i = 0; i < 3; i++) {
        ids[i] = office_create(office, head, CONTENT_REQUEST, forms[i]);
        CHECK_INT(file_as(world, ids[i], "g1", "", tickets[i]).code, VERDICT_ACCEPTED);
    }
    for (size_t i = 0; i < 3; i++) {
        CHECK_INT(office_retire(office, head, CONTENT_REQUEST, ids[i]).obstacles.n, 0);
    }
    CHECK(is_affected(office, head, "“借梯子” is removed. Open requests of this kind: 1"));
    (void)office_publish(office, head);
    station_wait(world, 7);
    station_settle(world);

    CHECK_INT(count_found(office, head, "借梯子"), 1);
    CHECK_INT(count_found(office, head, "心事") + count_found(office, head, "约见"), 0);
    for (size_t i = 0; i < 3; i++) {
        CHECK_INT(retired_is_discreet(world->hub.store, true, ids[i]), i > 0);
    }
    CHECK(retired_is_discreet(world->hub.store, true, "never-there"));
    CHECK_STR(summarise(office, tickets[0]).kind, "借梯子");
    CHECK(!summarise(office, tickets[0]).is_discreet);
    CHECK(strstr(ask_hub(office, officer, "matter", tickets[0]), "借梯子") != nullptr);
    CHECK(strstr(ask_hub(office, officer, "matter", tickets[0]), "\"may_open\":1") != nullptr);
    CHECK_INT(work(world, officer->clerk, OP_TAKE, tickets[0], "").code, VERDICT_ACCEPTED);
    CHECK_INT(work(world, officer->clerk, OP_DONE, tickets[0], "好了").code, VERDICT_ACCEPTED);

    CHECK(summarise(office, tickets[1]).is_discreet && summarise(office, tickets[2]).is_discreet);
    CHECK_STR(summarise(office, tickets[1]).kind, summarise(office, tickets[2]).kind);
    CHECK(strstr(ask_hub(office, officer, "matter", tickets[1]), "心事") == nullptr);
    CHECK(strstr(ask_hub(office, officer, "matter", tickets[1]), "\"may_open\":0") != nullptr);
}

/* An editor removes a form, or one of its urgencies, while a visitor is filling it in. The request
 * must still get the time limit that the visitor saw. */
static void test_a_late_request_keeps_its_term(struct office *office, bool is_retired)
{
    struct world *world = &office->world;
    struct test_kiosk *kiosk = &world->kiosks[0];
    char ticket[TICKET_SIZE];
    const char *id = office_create(office, &office->head, CONTENT_REQUEST, "{" FORM "}");
    struct apply_context begun = {.arrived_at = world->clock.wall,
                                  .revision = store_catalogue(kiosk->store)->revision};
    if (is_retired) {
        CHECK_INT(office_retire(office, &office->head, CONTENT_REQUEST, id).obstacles.n, 0);
    } else {
        CHECK_INT(office_change(office, &office->head, CONTENT_REQUEST, id,
                                "'urgencies':[{'id':'slow','name':'一般','promise':'三天内',"
                                "'within':{'unit':'hours','n':72}}]")
                      .errors,
                  0);
    }
    (void)office_publish(office, &office->head);
    /* An upgraded hub must recover the former time limit from the publication alone. */
    CHECK_INT(db_int(store_db(world->hub.store), 0,
                     "SELECT count(*) FROM former_urgency WHERE form = ?1", "s", id),
              1);
    db_script(
        store_db(world->hub.store),
        "DELETE FROM former_urgency; INSERT INTO due(kind, key, at) VALUES('promises', '', 1)");
    number_make(9, is_retired ? 2 : 3, ticket);
    struct verdict verdict;
    const char *body =
        arena_printf(&office->arena,
                     "{\"ticket\":\"%s\",\"request\":\"%s\",\"urgency\":\"urgent\"}", ticket, id);
    CHECK_INT(store_submit(kiosk->store, OP_FILE, body, nullptr, &begun, nullptr, &verdict), OK);
    CHECK_INT(verdict.code, VERDICT_PROVISIONAL);
    station_settle(world);
    CHECK_INT(summarise(office, ticket).due_at, verdict.judged_at + 48 * (instant)HOUR_S);
}

static void test_loans(struct office *office)
{
    struct world *world = &office->world;
    struct test_kiosk *kiosk = &world->kiosks[0];
    char ticket[TICKET_SIZE];
#define CHAIR ",\"item\":\"wheelchairs\",\"group\":\"chair\",\"thing\":\"01\""
    number_make(9, 1, ticket);
    CHECK_INT(world_do(kiosk->store, &kiosk->env, OP_LEND, ticket, CHAIR, PROOF_GENUINE).code,
              VERDICT_ACCEPTED);
    station_settle(world);
    CHECK_INT(office_retire(office, &office->officer, CONTENT_LENDABLE, "wheelchairs").obstacles.n,
              0);
    CHECK(is_affected(office, &office->officer, "Items still on loan: 1"));
    (void)office_publish(office, &office->officer);
    station_wait(world, 7);
    CHECK(strstr(ask_hub(office, &office->officer, "shelf", ""), "轮椅") != nullptr);
    (void)world_do(kiosk->store, &kiosk->env, OP_RETURN, ticket, CHAIR, PROOF_GENUINE);
    station_settle(world);
    CHECK_INT(world_int(world->hub.store, "SELECT count(*) FROM loan WHERE returned_at IS NULL"),
              0);
}

/* The saved version of a retired object is deleted once the object is restored. A later load could
 * remove it in a different state, and that version would then be wrong. */
static void test_restored_object_is_forgotten(struct office *office)
{
    struct store *hub = office->world.hub.store;
    static const char count[] = "SELECT count(*) FROM retired_content WHERE id = 'praise'";
    CHECK_INT(office_retire(office, &office->head, CONTENT_REQUEST, "praise").obstacles.n, 0);
    const char *publication = office_publish(office, &office->head);
    CHECK_INT(world_int(hub, count), 1);
    CHECK_INT(office_take_back(office, &office->head, publication), REASON_NONE);
    CHECK_INT(world_int(hub, count), 0);
}

static void test_a_load_retires_too(struct office *office)
{
    struct store *hub = office->world.hub.store;
    struct editor *head = &office->head;
    const struct content_row *rows = nullptr;
    size_t n = 0;
    int64_t revision = 0;
    CHECK_INT(revision_read(hub, &office->arena, &rows, &n), OK);
    const char *ids[3];
    ids[0] = office_create(office, head, CONTENT_REQUEST, "{" FORM "}");
    ids[1] = office_create(office, head, CONTENT_REQUEST,
                           "{" FORM ",'name':'心事','confidential':true,'shown':'约见'}");
    ids[2] = office_create(office, head, CONTENT_REQUEST, "{" FORM ",'name':'约见'}");
    CHECK_INT(revision_publish(hub, rows, n, nullptr, &revision), OK);
    for (size_t i = 0; i < 3; i++) {
        CHECK(catalogue_find_request(store_catalogue(hub), ids[i]) == nullptr);
        CHECK_INT(retired_is_discreet(hub, true, ids[i]), i > 0);
        CHECK_STR(retired_find_title(hub, true, ids[i], &office->arena).zh,
                  i > 0 ? "约见" : "借梯子");
    }
    station_settle(&office->world);
}

static void test_a_cover_outlasts_its_form(struct office *office)
{
    struct editor *head = &office->head;
    const char *hidden =
        office_create(office, head, CONTENT_REQUEST,
                      "{" FORM ",'name':'家事','confidential':true,'shown':'面谈'}");
    const char *cover = office_create(office, head, CONTENT_REQUEST, "{" FORM ",'name':'面谈'}");
    CHECK_INT(office_retire(office, head, CONTENT_REQUEST, hidden).obstacles.n, 0);
    (void)office_publish(office, head);
    CHECK(retired_is_discreet(office->world.hub.store, true, cover));
}

int main(void)
{
    struct office office;
    office_open(&office);
    test_obstacles(&office);
    test_tiles_go_at_all_stations(&office);
    test_bookings(&office);
    test_requests(&office);
    test_a_late_request_keeps_its_term(&office, true);
    test_a_late_request_keeps_its_term(&office, false);
    test_loans(&office);
    test_restored_object_is_forgotten(&office);
    test_a_cover_outlasts_its_form(&office);
    test_a_load_retires_too(&office);
    office_close(&office);
    return check_done();
}
