/* Forms of the example content say what follows from the answers. It is Tuesday, 24 November 2026.
 */
#include <stdlib.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/i18n/text.h"
#include "kiosk/app/screen.h"
#include "kiosk/app/speak.h"
#include "kiosk/visitor.h"
#include "lib/db/db.h"
#include "lib/printer/slip.h"
#include "service/intent/alike.h"
#include "service/intent/compose.h"
#include "service/intent/field_limits.h"
#include "service/public/switch.h"
#include "support/check.h"

constexpr int NOON_S = 12 * HOUR_S;
constexpr int EVENING_S = 18 * HOUR_S;

static instant november(int day, int32_t second)
{
    return instant_of_day(day_of_date((struct date){2026, 11, 1}) + day - 1, second);
}

static const struct request_kind *kind_of(const struct world *world, const char *id)
{
    return catalogue_find_request(world->app.setup.catalogue, id);
}

/* Fills in the form from the page after the choice of half days up to the review. Each visitor gets
 * a different phone number. */
static void give_door_and_phone(struct world *world)
{
    char phone[sizeof "13900000000"];
    touch(world, "place.fangji place.3 place.2 place.501 field.name key.王 name.done");
    (void)snprintf(phone, sizeof phone, "139%08u", (unsigned)world->mono_ms % 100000000U);
    type(world, phone);
    touch(world, "contact.agree");
    for (int reader = 0; reader < PAGES_MAX && has(world, "sharing.no"); reader++) {
        touch(world, "sharing.no");
    }
}

static void check_repair(struct world *world, const char *answers, const char *words, instant due)
{
    begin(world, SCREEN_FORM, "home-repair");
    touch(world, answers);
    give_door_and_phone(world);
    CHECK(shows(world, words));
    touch(world, "submit");
    CHECK(shows(world, words));
    CHECK(prints(world, words) && !prints(world, "3 个工作日"));
    struct query *query = db_query(store_db(world->reader),
                                   "SELECT r.due_at, p.due_at FROM request r"
                                   " JOIN request_promise p ON p.op = r.op WHERE r.ticket = ?1",
                                   "s", world->app.visit.submission.answer.ticket);
    CHECK(query_next(query));
    CHECK_INT(query_int(query, 0), due);
    CHECK_INT(query_int(query, 1), due);
    query_end(query);
}

static void test_the_promise_follows_the_answers(struct world *world)
{
    begin(world, SCREEN_FORM, "home-repair");
    touch(world, "field.what.tap");
    CHECK(shows(world, "11月28日 周六上午") && shows(world, "12月8日 周二下午"));
    CHECK(!shows(world, "今天") && !shows(world, "周三") && !shows(world, "周五"));
    check_repair(world, "field.what.tap field.when.0 field.when.4 form.next", "周六 12:00 前",
                 november(28, NOON_S));
    check_repair(world, "field.what.tap field.when.3 field.when.4 form.next", "周二 18:00 前",
                 november(31, EVENING_S));
    check_repair(world, "field.what.tap form.next", "周六 18:00 前", november(28, EVENING_S));
}

/* Tests that chosen half days which are too early or too far ahead do not set a request's due time.
 * Kiosks of earlier releases offer every day. */
static void test_times_that_do_not_count(const struct world *world)
{
    const struct catalogue *catalogue = world->app.setup.catalogue;
    const struct station *station = catalogue_find_station(catalogue, "demo");
    const struct term *term = &kind_of(world, "home-repair")->urgencies[1].term;
    day_number today = day_of_instant(WORLD_NOW);
    struct chosen_times chosen = {{{today, false}, {today + 2, true}, {today + 700, true}}, 3};
    CHECK_INT(catalogue_due_as_chosen(catalogue, station, term, WORLD_NOW, &chosen),
              november(28, EVENING_S));
    chosen.all[chosen.n++] = (struct chosen_time){today, true};
    CHECK_INT(catalogue_due_as_chosen(catalogue, station, term, WORLD_NOW, &chosen),
              november(24, EVENING_S));
}

static void test_holidays_are_not_offered(void)
{
    day_number tuesday = day_of_instant(WORLD_NOW), saturday = tuesday + 4, days[FIELD_DAYS_MAX];
    const struct catalogue catalogue = {
        .calendar = {.holidays = &saturday, .holidays_len = 1, .known_until = tuesday + 99}};
    struct field field = {.max = 2, .days = {.weekday_mask = 1 << 1 | 1 << 5}};
    CHECK_INT(field_offer_halfdays(&field, &catalogue, "demo", november(24, 9 * HOUR_S)),
              2 | 3 << 14);
    field.max = 1;
    CHECK_INT(field_offer_halfdays(&field, &catalogue, "demo", WORLD_NOW), 3 << 14);
    field.max = 11;
    CHECK_INT(field_list_days(&field, &catalogue, "demo", tuesday, days), 3);
    CHECK_INT(days[2], tuesday + 11);
}

static void test_a_skipped_question_is_reached(struct world *world)
{
    begin(world, SCREEN_FORM, "home-repair");
    touch(world, "field.what.tap form.next");
    give_door_and_phone(world);
    CHECK(!has(world, "edit.words"));
    touch(world, "edit.when field.when.2 form.next");
    CHECK(shows(world, "12月1日 周二 12:00 前") && !has(world, "edit.when"));
    /* If a changed answer brings up a new question, the form cannot be sent until that question is
     * answered. */
    touch(world, "edit.1 field.what.other nav.back nav.back submit");
    CHECK(has(world, "field.words"));
}

static void test_words_from_the_review_need_consent(struct world *world)
{
    begin(world, SCREEN_FORM, "fire-risk");
    touch(world, "place.street place.wutong-road place.station field.what.clutter form.next"
                 " contact.none edit.more field.more.again nav.back submit");
    CHECK_STR(app_screen_name(&world->app), "form");
    touch(world, "field.agree submit");
    CHECK_STR(app_screen_name(&world->app), "result");
    CHECK(prints(world, "楼道堆杂物") && !prints(world, "免费"));

    /* A slip that is reprinted by staff who do not handle the request has no signed token in its QR
     * code, so it must not offer to add photos. */
    CHECK_INT(public_switch_set(world->store, true), OK);
    CHECK(prints(world, "可以补照片"));
    world->app.visit.submission.answer.token[0] = '\0';
    CHECK(prints(world, "扫小票查进度") && !prints(world, "补照片"));
    CHECK_INT(public_switch_set(world->store, false), OK);
}

static void test_something_else_is_never_joined(struct world *world)
{
    for (int visitor = 0; visitor < 2; visitor++) {
        begin(world, SCREEN_FORM, "street-light");
        touch(world, "place.street place.wutong-road place.station field.what.other");
        type(world, "POLE");
        touch(world, "form.next contact.none contact.agree submit");
        CHECK_STR(app_screen_name(&world->app), "result");
    }
    begin(world, SCREEN_SIGHTING, "report");
    CHECK(has(world, "seen.fire-risk.clutter") && !has(world, "seen.fire-risk.other"));
}

static void test_each_child_has_a_name(struct world *world)
{
    SCOPED_FREE struct intent *intent = xalloc(sizeof *intent);
    begin(world, SCREEN_SESSION, "half-past-four.2026-11-25");
    CHECK(shows(world, "几个孩子"));
    touch(world, "party.more session.book");
    type(world, "LELE");
    touch(world, "children.next children.next");
    CHECK(shows(world, "第 2 个孩子叫什么名字"));
    type(world, "LELE");
    CHECK(shows(world, "这个名字写过了"));
    type(world, "R");
    touch(world, "children.next");
    type(world, "13900002222");
    touch(world, "contact.next");
    CHECK(shows(world, "您叫什么名字") && !shows(world, "贵姓"));
    type(world, "WANG");
    touch(world, "name.done contact.agree");
    CHECK(shows(world, "LELE, LELER") && shows(world, "WANG"));
    struct draft *draft = &world->app.visit.draft;
    (void)str_copy(draft->children[0], DRAFT_NAME_SIZE, "王子涵");
    (void)str_copy(draft->children[1], DRAFT_NAME_SIZE, " 王子璇");
    (void)str_copy(draft->children[2], DRAFT_NAME_SIZE, "不来了");
    CHECK(intent_compose(draft, world->app.setup.catalogue, 0, nullptr, intent));
    CHECK(strstr(intent->person.json, "\"children\":\"王子涵、王子璇\"") != nullptr);
    draft->children[1][0] = '\0';
    touch(world, "submit");
    CHECK(shows(world, "第 2 个孩子叫什么名字"));
}

static void test_an_added_child_is_named(struct world *world)
{
    SCOPED_ARENA arena = {};
    struct slip_data slip = {};
    begin(world, SCREEN_SESSION, "half-past-four.2026-11-25");
    touch(world, "session.book");
    type(world, "LELE");
    touch(world, "children.next");
    type(world, "13900002222");
    touch(world, "contact.next");
    type(world, "WANG");
    touch(world, "name.done contact.agree submit");
    CHECK(submission_slip(&world->app, &arena, &slip));
    const char *qr = arena_strdup(&arena, slip.qr);
    touch(world, "result.done");
    world_type(world, qr, 3);
    world_event(world, (struct event){.kind = EVENT_KEY, .key = EVENT_KEY_ENTER});
    touch(world, "ticket.party party.2");
    CHECK(shows(world, "第 2 个孩子叫什么名字"));
    touch(world, "ticket.child");
    type(world, "13900002222");
    touch(world, "field.name");
    type(world, "TIAN");
    touch(world, "name.done contact.agree submit");
    CHECK(shows(world, "记下了") && !shows(world, "补写孩子的名字"));
    touch(world, "nav.back");
    CHECK(has(world, "ticket.named") && !has(world, "ticket.child"));
    touch(world, "ticket.party party.1");
    CHECK(has(world, "ticket.named") && !has(world, "ticket.child"));
}

static void check_only_speech_is_neutral(struct world *world, const char *name)
{
    static struct narration said;
    const struct listener listener = speak_page_listener(&world->app);
    said = (struct narration){};
    CHECK_STR(app_frame(&world->app)->name, name);
    narrate_page(&listener, app_frame(&world->app), &said);
    CHECK(strstr(said.text, "约个时间") != nullptr && strstr(said.text, name) == nullptr);
}

static void test_only_the_booking_is_disguised(struct world *world)
{
    world->now = november(26, 9 * HOUR_S);
    world_event(world, (struct event){.kind = EVENT_TIME});
    app_wipe(&world->app, SCREEN_HOME, &world->effects);
    CHECK(shows(world, "法律咨询日") && !shows(world, "约个时间"));
    static struct narration page, row;
    const struct draw_list *list = app_frame(&world->app);
    struct listener of_page = speak_page_listener(&world->app),
                    of_row = speak_listener(&world->app);
    narrate_page(&of_page, list, &page);
    narrate_node(&of_row, list, draw_find_id(list, "session.law-thursday.2026-11-26"), &row);
    CHECK(strstr(page.text, "法律咨询日") != nullptr);
    CHECK(strstr(row.text, "约个时间") != nullptr && strstr(row.text, "法律") == nullptr);
    touch(world, "session.law-thursday.2026-11-26");
    CHECK(shows(world, "法律咨询日") && !has(world, "party.more"));
    CHECK(!shows(world, "约个时间"));
    check_only_speech_is_neutral(world, "法律咨询日");
    touch(world, "session.book contact.none");
    CHECK(shows(world, "小票上只写“约个时间”") && !shows(world, "几个人来"));
    CHECK(!shows(world, "律师"));
    touch(world, "submit");
    CHECK(shows(world, "约个时间") && !shows(world, "法律"));
    CHECK(prints(world, "约个时间") && !prints(world, "法律"));

    app_wipe(&world->app, SCREEN_HOME, &world->effects);
    touch(world, "menu.services kind.law item.law-advice");
    check_only_speech_is_neutral(world, "法律咨询");
    touch(world, "nav.back item.legal");
    check_only_speech_is_neutral(world, "替我约律师");
    CHECK(shows(world, "小票上只写“约个时间”"));
    touch(world, "item.go field.agree");
    CHECK(shows(world, "约个时间") && !shows(world, "律师"));
}

static size_t count_marks(struct world *world)
{
    const struct draw_list *list = app_frame(&world->app);
    size_t n = 0;
    for (size_t i = 0; i < list->n; i++) {
        n += list->cmds[i].kind == DRAW_RECT &&
             list->cmds[i].rect.border == world->app.style.red.ink;
    }
    return n;
}

static void test_a_grey_button_leads_to_what_is_missing(struct world *world)
{
    begin(world, SCREEN_SESSION, "parlour.2026-11-27.1400");
    /* The screen is made too short to hold all questions of the page. */
    world->app.setup.height_px = 1200;
    world->app.visit.type_scale = SCALE_LARGE;
    app_restyle(&world->app);
    for (int page = 0; page < PAGES_MAX && has(world, "guests.2"); page++) {
        touch(world, "nav.next");
    }
    CHECK(!has(world, "guests.2"));
    size_t marks = count_marks(world);
    touch(world, "session.book");
    CHECK(has(world, "guests.2"));
    CHECK_INT(count_marks(world), marks + 1);
    touch(world, "guests.2");
    CHECK_INT(count_marks(world), marks);
    touch(world, "session.book");
    CHECK(has(world, "purpose.family"));
}

static void check_mark(struct world *world, const char *button)
{
    size_t marks = count_marks(world);
    touch(world, button);
    CHECK_INT(count_marks(world), marks + 1);
}

static void test_grey_buttons_outside_forms(struct world *world)
{
    world->app.setup.height_px = 1920;
    begin(world, SCREEN_TICKETS, "");
    touch(world, "tickets.number");
    check_mark(world, "tickets.go");
    begin(world, SCREEN_TICKET_PHONE, "look_up");
    type(world, "139");
    check_mark(world, "tickets.go");
    type(world, "00001111");
    CHECK_INT(count_marks(world), 0);
}

/* The staff buttons for passing a request to a colleague are grey until a reason is chosen, and
 * tapping one leads to the list of reasons. */
static void test_grey_buttons_of_staff(struct world *world)
{
    begin(world, SCREEN_FORM, "street-light");
    touch(world, "place.street place.wutong-road place.station field.what.out contact.none submit");
    world_hire(world, "officer", "李姐", MEMBER_OFFICER);
    world_event(world, (struct event){.kind = EVENT_DATA});
    scan(world, world_badge);
    CHECK_STR(app_screen_name(&world->app), "sign_in");
    type(world, world_pin);
    touch(world, "staff.all matter.1 move.take");
    world_wait(world, 1000);
    touch(world, "move.transfer");
    check_mark(world, "to.0");
    size_t marks = count_marks(world);
    touch(world, "words.1");
    CHECK_INT(count_marks(world), marks - 1);
}

static void test_the_slip_of_a_note_is_headed_by_its_topic(struct world *world)
{
    static const char *const topics[][2] = {{"field.topic.repair", "报修"},
                                            {"field.topic.other", "您托驿站办的事"}};
    for (size_t i = 0; i < sizeof topics / sizeof topics[0]; i++) {
        SCOPED_ARENA arena = {};
        struct slip_data slip = {};
        scan(world, world_badge);
        type(world, world_pin);
        touch(world, "staff.jot");
        type(world, "LAMP");
        touch(world, "form.next");
        touch(world, topics[i][0]);
        touch(world, "field.how-urgent.usual form.next contact.none");
        CHECK(shows(world, "开始跟进") && !shows(world, "内联系"));
        touch(world, "submit");
        CHECK(submission_slip(&world->app, &arena, &slip));
        CHECK_STR(slip.title, topics[i][1]);
        CHECK(shows(world, topics[i][1]) && !shows(world, "记一笔"));
        /* The note has no phone number, so no call is promised. */
        CHECK(!shows(world, "内联系"));
        CHECK_STR(slip.when.label, "工作人员开始跟进");
    }
}

/* Tests that these forms offer only half days after staff are due to contact the resident, which is
 * on Wednesday. The desk is closed on Saturday afternoon. */
static void test_times_follow_the_contact(struct world *world)
{
    static const char *const forms[] = {"small-help",  "mediation", "heart-talk",
                                        "appointment", "key-keep",  "child-mind"};
    const struct catalogue *catalogue = world->app.setup.catalogue;
    for (size_t i = 0; i < sizeof forms / sizeof forms[0]; i++) {
        const struct field *field = kind_of(world, forms[i])->fields;
        while (field->kind != FIELD_HALFDAYS) {
            field++;
        }
        uint64_t on_tuesday =
            field_offer_halfdays(field, catalogue, "demo", november(24, 7 * HOUR_S));
        uint64_t on_friday =
            field_offer_halfdays(field, catalogue, "demo", november(27, 7 * HOUR_S));
        CHECK(on_tuesday != 0 && (on_tuesday & 0xF) == 0);
        CHECK(on_friday != 0 && (on_friday & 0xFF) == 0);
    }
    begin(world, SCREEN_FORM, "key-keep");
    CHECK(shows(world, "哪些半天能来服务台") && shows(world, "周四上午") && !shows(world, "周六"));
    begin(world, SCREEN_FORM, "child-mind");
    CHECK(shows(world, "哪些半天要人看"));
    world->app.visit.lang = LANG_EN;
    touch(world, "field.minded.0 form.next");
    CHECK(shows(world, "How old is the child? Which building"));
}

static void test_a_call_keeps_the_promise(struct world *world)
{
    SCOPED_ARENA arena = {};
    struct slip_data slip = {};
    begin(world, SCREEN_FORM, "key-keep");
    touch(world, "field.when.0 form.next place.fangji place.1 field.name key.王 name.done");
    type(world, "13900003333");
    touch(world, "contact.agree submit");
    CHECK(submission_slip(&world->app, &arena, &slip));
    const char *qr = arena_strdup(&arena, slip.qr);
    world_hire(world, "officer", "李姐", MEMBER_OFFICER);
    world_event(world, (struct event){.kind = EVENT_DATA});
    scan(world, world_badge);
    type(world, world_pin);
    touch(world, "staff.all matter.1 move.take");
    world_wait(world, 1000);
    touch(world, "person.0");
    world_wait(world, 1000);
    touch(world, "ring.reached");
    world_wait(world, 1000);
    CHECK(has(world, "move.done") && !has(world, "ring.reached"));
    world->now = november(26, 10 * HOUR_S);
    world_event(world, (struct event){.kind = EVENT_TIME});
    scan(world, qr);
    CHECK(shows(world, "联系上您了") && shows(world, "12月8日"));
    CHECK(!shows(world, "超时") && !shows(world, "1 个工作日"));
}

static void test_large_type_has_one_row_at_the_foot(struct world *world)
{
    begin(world, SCREEN_FORM, "home-repair");
    touch(world, "nav.large");
    const struct draw_cmd *end = draw_find_id(app_frame(&world->app), "nav.end");
    CHECK(end != nullptr && end->box.y + end->box.h <= world->app.style.header_px);
    CHECK(shows(world, "标准字") && has(world, "nav.call") && !has(world, "nav.theme"));
    touch(world, "nav.tools nav.theme");
    CHECK_INT(world->app.style.theme, THEME_CONTRAST);
    CHECK(has(world, "nav.lang") && has(world, "nav.call") && has(world, "nav.end"));
    touch(world, "nav.theme field.what.tap");
    CHECK(has(world, "nav.large") && !has(world, "nav.theme"));
}

static void open_form(struct world *world, const char *id)
{
    CHECK(world_end(world));
    app_act(&world->app, &(struct action){ACT_GO, SCREEN_REQUEST, id}, &(struct effects){});
}

static void test_each_entrance_has_its_own_report(struct world *world)
{
    open_form(world, "property");
    touch(world, "place.fangji place.3 place.2 field.what.light form.next contact.none submit");
    open_form(world, "property");
    touch(world, "place.fangji place.3 place.2 field.what.light");
    CHECK(has(world, "join.1") && shows(world, "3 号楼 2 单元"));
    open_form(world, "property");
    touch(world, "place.fangji place.3 place.1 field.what.light");
    CHECK(!has(world, "join.1") && has(world, "field.floor.more"));
}

static void test_a_door_is_typed(struct world *world)
{
    CHECK(world_end(world));
    world_publish_changed(world, "kiosk-config", "estate", "fangji",
                          "{\"buildings\":[{\"first\":1,\"last\":12,\"typed_doors\":true}]}");
    open_form(world, "home-repair");
    touch(world, "item.go field.what.tap form.next place.fangji place.3 place.2 key.0 form.next");
    CHECK(shows(world, "请输门牌号"));
    touch(world, "key.delete key.2 place.other");
    CHECK(!shows(world, "2 室") && shows(world, "到哪里"));
    touch(world, "place.again place.fangji place.3 place.no_unit");
    world_type(world, "7731234567890", SCANNER_GAP_MS);
    world_event(world, (struct event){.kind = EVENT_KEY, .key = EVENT_KEY_ENTER});
    CHECK_STR(app_screen_name(&world->app), "scan");
    world->app.visit.scan.news = SCAN_NOTHING;
    world->app.is_stale = true;
    world_wait(world, 1000);
    type(world, "201");
    world_event(world, (struct event){.kind = EVENT_KEY, .key = EVENT_KEY_ENTER});
    world_wait(world, 1000);
    type(world, "13900004444");
    touch(world, "contact.agree sharing.no");
    CHECK(shows(world, "纺机新村 3 号楼 201 室"));
}

/* Health details need a separate consent even if the ordinary one is already given. The test
 * presets that as a scanned card would. */
static void test_health_has_a_separate_consent(struct world *world)
{
    open_form(world, "escort");
    touch(world, "item.go");
    world->app.visit.draft.contact.has_agreed = true;
    touch(world, "field.day.7 field.agree field.hospital.first");
}

int main(void)
{
    static struct world world;
    text_init();
    world_open(&world, "kiosk-config", &world_measure, 1080, 1920);
    test_the_promise_follows_the_answers(&world);
    test_times_that_do_not_count(&world);
    test_holidays_are_not_offered();
    test_a_skipped_question_is_reached(&world);
    /* The wait avoids the kiosk's limit on requests per ten minutes. */
    world_wait(&world, 11 * 60 * 1000);
    test_words_from_the_review_need_consent(&world);
    test_something_else_is_never_joined(&world);
    test_each_child_has_a_name(&world);
    test_an_added_child_is_named(&world);
    test_only_the_booking_is_disguised(&world);
    test_a_grey_button_leads_to_what_is_missing(&world);
    test_grey_buttons_outside_forms(&world);
    test_large_type_has_one_row_at_the_foot(&world);
    world_close(&world);
    static struct world fresh;
    world_open(&fresh, "kiosk-config", &world_measure, 1080, 1920);
    test_grey_buttons_of_staff(&fresh);
    test_the_slip_of_a_note_is_headed_by_its_topic(&fresh);
    world_close(&fresh);
    static struct world called;
    world_open(&called, "kiosk-config", &world_measure, 1080, 1920);
    test_times_follow_the_contact(&called);
    test_a_call_keeps_the_promise(&called);
    test_each_entrance_has_its_own_report(&called);
    test_health_has_a_separate_consent(&called);
    test_a_door_is_typed(&called);
    world_close(&called);
    return check_done();
}
