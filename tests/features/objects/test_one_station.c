/* Tests that editing a form which all stations share changes it only for the station that the edit
 * names, and that the review says what else a draft does. */
#include <string.h>

#include "base/scope.h"
#include "core/content/catalogue/catalogue.h"
#include "core/content/catalogue/promise_words.h"
#include "core/content/diff/offer.h"
#include "features/escalation/on_duty.h"
#include "features/jobs/route.h"
#include "features/objects/office.h"
#include "features/requests/matter.h"
#include "features/requests/times.h"
#include "features/riders/concern.h"
#include "features/rota/week.h"
#include "features/stats/indicators/subjects.h"
#include "features/studio/object_batch.h"
#include "features/studio/object_scope.h"
#include "hub/public/ticket/phone.h"
#include "lib/db/db.h"
#include "service/api/filing.h"
#include "service/public/report_code.h"
#include "service/public/switch.h"
#include "service/registry/features.h"
#include "support/check.h"

#define URGENCY(promise, within)                                                                   \
    "'urgencies':[{'id':'now','name':'急','promise':'" promise "','within':" within "}]"
#define SOFT URGENCY("下次值班时回话", "{'unit':'working-days','n':1}")
#define LEAK                                                                                             \
    "{'icon':'doc','name':'漏水','line':'楼里漏水','category':'home',"                                   \
    "'fields':[{'id':'what','kind':'choice','required':true,'label':'哪里',"                             \
    "'options':[{'id':'pipe','name':'水管爆了','urgency':'now'},{'id':'tap','name':'龙头'}]}]," URGENCY( \
        "30 分钟内处理", "{'unit':'minutes','n':30}") "}"

static const struct catalogue *in_force(struct office *office)
{
    return store_catalogue(office->world.hub.store);
}

static const char *promised(struct office *office, const char *id, const char *station)
{
    const struct request_kind *form = catalogue_find_offered(in_force(office), id, station);
    return form != nullptr ? promise_words_say(nullptr, form->urgencies, 0, LANG_ZH, &office->arena)
                           : "not offered";
}

static bool review_says(struct editor *editor, const char *words)
{
    (void)office_studio(editor);
    editor_do(editor, "@review");
    CHECK(editor_can(editor, "publish"));
    return editor_reads(editor, words);
}

static bool has_ref(const json_t *list, const char *id)
{
    for (size_t i = 0; i < json_array_size(list); i++) {
        if (strcmp(json_word(json_array_get(list, i), "ref"), id) == 0) {
            return true;
        }
    }
    return false;
}

static bool has_tile(struct editor *editor, const char *id)
{
    return has_ref(
        json_object_get(copy_menu(objects_content(office_studio(editor)), "resident"), "items"),
        id);
}

static bool can_get_tile(struct editor *editor, const char *id)
{
    json_auto_t *offers = offer_list(mechanisms, objects_content(office_studio(editor)), "request");
    return has_ref(offers, id);
}

static const char *share_form(struct office *office)
{
    struct object_change change = {
        .kind = CONTENT_REQUEST, .object = office_json(office, LEAK), .is_shared = true};
    const char *id = office_put(office, &office->chief, change).id;
    (void)office_publish(office, &office->chief);
    /* Adding only a tile does not make a station's own copy of the form. */
    change =
        (struct object_change){CONTENT_REQUEST, id, change.object, .homes = 1U << VISITOR_RESIDENT};
    CHECK_STR(office_put(office, &office->hill, change).id, id);
    (void)office_publish(office, &office->hill);
    CHECK(has_tile(&office->hill, id) && can_get_tile(&office->hill, id));
    return id;
}

static void test_a_softer_promise_stays_at_its_station(struct office *office, const char *id)
{
    struct editor *hill = &office->hill;
    /* Editing the shared form makes the station's own copy of it. The home screen tile moves to
     * that copy without a warning, and returns when the copy is dropped from the draft. */
    CHECK_INT(office_change(office, hill, CONTENT_REQUEST, id, SOFT).errors, 0);
    CHECK(!review_says(hill, "有两项都叫") && !has_tile(hill, id));
    editor_do(hill, "drop.*");
    CHECK(has_tile(hill, id) && can_get_tile(hill, id));
    const char *own = office_change(office, hill, CONTENT_REQUEST, id, SOFT).id;
    CHECK(review_says(hill, "选“水管爆了”，不再") && review_says(hill, "下次值班时回话"));
    CHECK(!review_says(hill, "别的驿站也会变"));
    const char *publication = office_publish(office, hill);
    CHECK_STR(promised(office, id, "hill"), "下次值班时回话");
    CHECK_STR(promised(office, id, "demo"), "30 分钟内处理");
    CHECK(has_tile(hill, own) && !has_tile(hill, id) && !can_get_tile(hill, id));
    CHECK_INT(office_change(office, hill, CONTENT_REQUEST, id, "'line':'又改'").errors, 1);

    day_number today = day_of_date((struct date){2026, 11, 24});
    const struct figure figure = {.id = "leaks", .measure = MEASURE_ORDERED, .of = {&id, 1}};
    struct id_list counted = subjects_of_figure(
        subjects_begin(office->world.hub.store, in_force(office), "hill", today, &office->arena),
        &figure, today, false);
    CHECK(id_list_has(counted, id) && id_list_has(counted, own));

    /* Retiring the station's copy does not bring the shared form back, but undoing both the
     * retirement and the copy's publication does. */
    CHECK_INT(office_retire(office, hill, CONTENT_REQUEST, own).obstacles.n, 0);
    const char *retirement = office_publish(office, hill);
    CHECK_STR(promised(office, id, "hill"), "not offered");
    CHECK_INT(office_take_back(office, hill, retirement), REASON_NONE);
    CHECK_INT(office_take_back(office, hill, publication), REASON_NONE);
    station_settle(&office->world);
    CHECK_STR(promised(office, id, "hill"), "30 分钟内处理");
    CHECK(has_tile(hill, id));
}

static void change_everywhere(struct office *office, const char *id, const char *line)
{
    json_t *form = office_get(office, &office->chief, CONTENT_REQUEST, id);
    json_object_set_new(form, "line", json_string(line));
    const struct object_change change = {CONTENT_REQUEST, id, form, .is_shared = true};
    CHECK_INT(office_put(office, &office->head, change).errors, 1);
    CHECK_STR(office_put(office, &office->chief, change).id, id);
}

static void test_declining(struct office *office, const char *id)
{
    struct editor *hill = &office->hill, *chief = &office->chief;
    change_everywhere(office, id, "各站都改");
    const char *name = catalogue_find_station(in_force(office), "hill")->name.zh;
    CHECK(review_says(chief, arena_printf(&office->arena, "别的驿站也会变：%s", name)));
    CHECK(!review_says(chief, "发警报")); /* The form's alarms are unchanged. */
    (void)office_publish(office, chief);

    CHECK_INT(
        objects_retire_everywhere(office_studio(hill), CONTENT_REQUEST, id, LANG_EN, &office->arena)
            .obstacles.n,
        1);
    CHECK_INT(office_retire(office, hill, CONTENT_REQUEST, id).obstacles.n, 0);
    CHECK(review_says(hill, "选“水管爆了”，不再"));
    (void)office_publish(office, hill);
    const struct request_kind *form = catalogue_find_request(in_force(office), id);
    CHECK(api_may_file(in_force(office), "demo", form) &&
          !api_may_file(in_force(office), "hill", form));
    CHECK(!has_tile(hill, id) && !can_get_tile(hill, id));
    change_everywhere(office, id, "再改一次");
    CHECK(!review_says(chief, "别的驿站也会变"));
    (void)office_publish(office, chief);

    CHECK_STR(office_change(office, hill, CONTENT_REQUEST, id, "").id, id);
    (void)office_publish(office, hill);
    CHECK_STR(promised(office, id, "hill"), "30 分钟内处理");
}

static void test_the_review_of_a_week(struct office *office)
{
    struct editor *head = &office->head;
    CHECK_STR(office_paths(office, office_change(office, head, CONTENT_STATION, "demo",
                                                 "'week':{'mon':{'open':'9-8'}}")),
              "[week.mon.open]");
    CHECK_INT(
        office_change(office, head, CONTENT_STATION, "demo",
                      "'week':{'mon':{'open':'6-22','staffed':'8-12 14-17'},'tue':{'open':'6-22'}}")
            .errors,
        0);
    CHECK(!review_says(head, "到期前没人值班"));
    CHECK_INT(office_change(office, head, CONTENT_STATION, "demo", "'night_phone':null").errors, 0);
    CHECK(review_says(head, "到期前没人值班"));
    (void)office_publish(office, head);
    CHECK(!objects_may_edit_key(office_studio(head), CONTENT_STATION, "desk.opens"));
}

static void test_calls_and_rota_follow_the_week(struct office *office)
{
    struct catalogue catalogue = *in_force(office);
    day_number monday = day_of_date((struct date){2026, 11, 30});
    catalogue.duties_len = 0;
    CHECK_STR(on_duty_phone(&catalogue, "demo", instant_of_day(monday, 9 * HOUR_S)), "000-0101");
    CHECK_STR(on_duty_phone(&catalogue, "demo", instant_of_day(monday, 13 * HOUR_S)), "");
    CHECK_STR(on_duty_phone(&catalogue, "demo", instant_of_day(monday + 1, 9 * HOUR_S)), "");
    CHECK_INT(on_duty_find_door(&catalogue, "demo", instant_of_day(monday + 1, 9 * HOUR_S)),
              STATION_DOOR_OPEN);
    CHECK_INT(on_duty_find_door(&catalogue, "demo", instant_of_day(monday + 2, 9 * HOUR_S)),
              STATION_DOOR_SHUT);
    struct week rota = week_make(&catalogue, catalogue_find_station(&catalogue, "demo"), monday,
                                 instant_of_day(monday, 0), &office->arena);
    CHECK_INT(rota.rows[0].cells[MONDAY].state, WEEK_DESK);
    CHECK_INT(rota.rows[0].cells[TUESDAY].state, WEEK_UNSTAFFED);
}

/* Tests the dates to which a request can be postponed at a station that is staffed on Mondays
 * only. */
static void test_postponing(struct office *office)
{
    struct world *world = &office->world;
    char ticket[TICKET_SIZE];
    day_number monday = day_of_date((struct date){2026, 11, 30});
    const char *id = office_create(
        office, &office->head, CONTENT_REQUEST,
        "{'icon':'doc','name':'换灯','line':'上门换','category':'home',"
        "'urgencies':[{'id':'urgent','name':'一般','promise':'值班时办',"
        "'within':{'unit':'working-days','n':1}}],'contact':{'phone':'optional'},"
        "'fields':[{'id':'day','kind':'date','label':'哪天','max':5,'working':true}]}");
    instant due_at = file_as(world, id, "", "", ticket).due_at;
    CHECK_INT(due_at, instant_of_day(monday, 17 * HOUR_S));
    CHECK_INT(times_delayed(in_force(office), "demo", due_at, 1, world->clock.wall),
              due_at + 7 * DAY_S);
    /* A manager of all stations is offered the postponement dates of the request's own station. */
    SCOPED_BUF json = {};
    CHECK(matter_put(world->hub.store, &(struct member){.id = "all", .role = MEMBER_HEAD}, ticket,
                     &json));
    CHECK(strstr(json.data, arena_printf(&office->arena, "\"delays\":[%lld,",
                                         due_at + 7LL * DAY_S)) != nullptr);
    CHECK_INT(work(world, &office->clerks[1], OP_TAKE, ticket, "").code, VERDICT_ACCEPTED);
    CHECK_INT(
        work_to(world, &office->clerks[1], OP_DELAY, ticket, "缺货", "", due_at + DAY_S).due_at,
        due_at + 7 * DAY_S);
    /* The longest postponement that a button offers is accepted too. */
    instant until = times_delayed(in_force(office), "demo", due_at + 7 * DAY_S,
                                  times_delays[DELAYS - 1], world->clock.wall);
    CHECK_INT(work_to(world, &office->clerks[1], OP_DELAY, ticket, "缺货", "", until).due_at,
              until);
}

#define WITHIN(hours)                                                                              \
    "'urgencies':[{'id':'urgent','name':'一般','promise':'48 小时内回话',"                         \
    "'within':{'unit':'hours','n':" hours "}}]"

static const char *share(struct office *office, enum content_kind kind, const char *object)
{
    struct object_result result = office_put(
        office, &office->chief,
        (struct object_change){.kind = kind,
                               .object = office_json(office, object),
                               .is_shared = true,
                               .homes = kind == CONTENT_REQUEST ? 1U << VISITOR_RESIDENT : 0});
    CHECK_STR(office_paths(office, result), "");
    (void)office_publish(office, &office->chief);
    return result.id;
}

static int32_t count_concerns(struct office *office, const char *id)
{
    struct concerns concerns;
    concern_read(office->world.hub.store, "demo", id, office->world.clock.wall, &office->arena,
                 &concerns);
    return concerns.n;
}

static const char *print_poster(struct office *office)
{
    struct store *store = office->world.hub.store;
    struct apply_context context = {.arrived_at = office->world.clock.wall, .by_staff = true};
    struct verdict verdict;
    struct poster poster = {};
    struct report_code code;
    char text[REPORT_CODE_SIZE];
    CHECK_INT(store_submit(store, OP_POSTER_ADD, "{\"station\":\"demo\",\"by\":\"wang\"}", nullptr,
                           &context, nullptr, &verdict),
              OK);
    CHECK(poster_find_at(store, "demo", "", &poster));
    report_code_sign(&office->world.hub.keys, poster.id, &code);
    report_code_write(&code, text);
    return arena_printf(&office->arena, REPORT_PATH "%s", text);
}

static bool phone_reads(struct office *office, const char *path, const char *id, const char *words)
{
    struct phone phone;
    phone_open(&phone, office->world.hub.store, &office->world.hub.env, &office->world.hub.keys);
    phone_get(&phone, arena_printf(&office->arena, "%s%s%s", path, id[0] != '\0' ? "/" : "", id));
    CHECK_INT(phone.status, 200);
    bool is_shown = phone_shows(&phone, words);
    phone_close(&phone);
    return is_shown;
}

/* An older kiosk goes on filing requests with the shared form after the station has its own copy,
 * so requests with either form's id must be routed and counted. */
static void check_filing(struct office *office, const char *id)
{
    char ticket[TICKET_SIZE];
    struct route_match *routes = nullptr;
    CHECK_INT(file_as(&office->world, id, "", "", ticket).code, VERDICT_ACCEPTED);
    CHECK(route_has_straight(in_force(office), id));
    CHECK_INT(
        route_list_straight(office->world.hub.store, nullptr, ticket, &office->arena, &routes), 1);
}

static void give_tile_a_line(struct office *office, const char *id, const char *line)
{
    struct studio *studio = office_studio(&office->head);
    json_auto_t *content = json_deep_copy(objects_content(studio));
    json_t *tiles = json_object_get(copy_menu(content, "resident"), "items");
    for (size_t i = 0; i < json_array_size(tiles); i++) {
        if (strcmp(json_word(json_array_get(tiles, i), "ref"), id) == 0) {
            json_object_set_new(json_array_get(tiles, i), "line", json_make_text(line, ""));
        }
    }
    CHECK(objects_put_batch(studio, content, LANG_ZH, &office->arena));
    (void)office_publish(office, &office->head);
}

static void test_what_follows_a_copy(struct office *office)
{
    struct editor *head = &office->head;
    const char *id = share(
        office, CONTENT_REQUEST,
        "{'icon':'doc','name':'门禁','line':'48 小时内办','when':'48 小时内上门',"
        "'category':'home','by_phone':true,'in_public':{'answer_hours':12},"
        "'fields':[{'id':'what','kind':'choice','class':'open','required':true,'label':'哪里',"
        "'options':[{'id':'gate','name':'大门'},{'id':'door','name':'楼门'}]}],"
        "'contact':{'phone':'optional'}," WITHIN("48") "}");
    const char *service =
        share(office, CONTENT_SERVICE,
              arena_printf(&office->arena, "{" SERVICE ",'target':'request','ref':'%s'}", id));
    const char *partner = office_create(
        office, head, CONTENT_PARTNER,
        arena_printf(&office->arena,
                     "{'icon':'doc','name':'物业','routes':[{'request':'%s','straight':true}]}",
                     id));
    CHECK_INT(public_switch_set(office->world.hub.store, true), OK);
    const char *poster = print_poster(office);
    give_tile_a_line(office, id, "48 小时内修");
    check_filing(office, id);

    const char *own =
        office_change(office, head, CONTENT_REQUEST, id, "'name':'本站门禁'," WITHIN("72")).id;
    CHECK(review_says(head, "72 小时内修") && !review_says(head, "还写着"));
    (void)office_publish(office, head);
    CHECK_STR(promised(office, id, "demo"), "72 小时内回话");
    CHECK(phone_reads(office, poster, id, "本站门禁"));
    CHECK(phone_reads(office, "/S/demo/services/service", service, "72 小时内上门"));
    CHECK(phone_reads(office, "/S/hill/services/service", service, "48 小时内上门"));
    CHECK(phone_reads(office, "/S/demo/services", "", "72 小时内办"));
    CHECK(phone_reads(office, "/S/hill/services/service", service, "每周一次"));
    CHECK_INT(count_concerns(office, own), 1);
    check_filing(office, own);
    check_filing(office, id);
    CHECK_INT(count_concerns(office, own), 3);
    CHECK_INT(count_concerns(office, id), 3);

    CHECK_INT(office_change(office, head, CONTENT_REQUEST, own, SOFT).errors, 0);
    CHECK(review_says(head, "还写着“72 小时内修”"));
    CHECK_INT(office_retire(office, head, CONTENT_PARTNER, partner).obstacles.n, 0);
    CHECK_INT(office_retire(office, head, CONTENT_REQUEST, own).obstacles.n, 0);
    (void)office_publish(office, head);
    CHECK(!phone_reads(office, "/S/demo/services", "", service));
    CHECK(phone_reads(office, "/S/hill/services", "", service));
}

/* Only a shared form is copied when one station edits it. Other shared objects change for all
 * stations, which one station's manager may not do, and which the review points out. */
static void test_other_shared_kinds(struct office *office)
{
    static const struct {
        enum content_kind kind;
        const char *object, *change;
    } cases[] = {
        {CONTENT_SERVICE, "{" SERVICE "}", "'line':'改了'"},
        {CONTENT_PAGE,
         "{'icon':'doc','name':'须知','line':'请看','sections':[{'heading':'一','body':'二'}]}",
         "'name':'改了'"},
        {CONTENT_CATEGORY, "{'of':'services','icon':'doc','name':'杂事'}", "'name':'改了'"},
        {CONTENT_HARDSHIP, "{'name':'独居'}", "'name':'改了'"},
        {CONTENT_TEXT, "{'id':'greeting','text':'理发'}", "'text':'改了'"},
    };
    const char *says = arena_printf(&office->arena, "别的驿站也会变：%s",
                                    catalogue_find_station(in_force(office), "hill")->name.zh);
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        enum content_kind kind = cases[i].kind;
        const char *id = share(office, kind, cases[i].object);
        CHECK_INT(office_change(office, &office->head, kind, id, cases[i].change).errors, 1);
        CHECK_INT(office_retire(office, &office->head, kind, id).obstacles.n, 1);
        CHECK_INT(office_change(office, &office->chief, kind, id, cases[i].change).errors, 0);
        CHECK(review_says(&office->chief, says));
        CHECK_INT(office_retire(office, &office->chief, kind, id).obstacles.n, 0);
        CHECK(review_says(&office->chief, says));
        (void)office_publish(office, &office->chief);
    }
}

static void test_a_grid_needs_only_a_name(struct office *office)
{
    const char *id = office_create(office, &office->head, CONTENT_GRID, "{'name':'河西'}");
    const struct catalogue *catalogue = in_force(office);
    const char *steward = "";
    for (size_t i = 0; i < catalogue->grids_len; i++) {
        steward =
            strcmp(catalogue->grids[i].id, id) == 0 ? catalogue->grids[i].steward.zh : steward;
    }
    CHECK_STR(steward, catalogue_find_station(catalogue, "demo")->name.zh);
}

static void test_taking_back_an_early_publication(struct office *office, const char *publication)
{
    struct editor *head = &office->head;
    const char *row = arena_printf(&office->arena, "record.%s", publication);
    (void)office_studio(head);
    editor_do(head, "@records");
    CHECK(!editor_can(head, row));
    editor_do(head, arena_printf(&office->arena, "earlier-records %s back back", row));
    CHECK_INT(head->verdict.code, VERDICT_ACCEPTED);
    CHECK(strcmp(json_word(office_find(office, "station", "demo"), "address"), "新址") != 0);
    station_settle(&office->world);
}

int main(void)
{
    static struct office office;
    office_open(&office);
    office.hill.lang = office.chief.lang = office.head.lang = LANG_ZH;
    CHECK_INT(
        office_change(&office, &office.head, CONTENT_STATION, "demo", "'address':'新址'").errors,
        0);
    const char *first = office_publish(&office, &office.head);
    const char *id = share_form(&office);
    test_a_softer_promise_stays_at_its_station(&office, id);
    test_declining(&office, id);
    test_the_review_of_a_week(&office);
    test_calls_and_rota_follow_the_week(&office);
    test_postponing(&office);
    test_what_follows_a_copy(&office);
    test_other_shared_kinds(&office);
    test_a_grid_needs_only_a_name(&office);
    test_taking_back_an_early_publication(&office, first);
    office_close(&office);
    return check_done();
}
