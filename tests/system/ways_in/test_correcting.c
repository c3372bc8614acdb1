/* The holder of a slip corrects one of her form answers at the kiosk and on her phone, and staff
 * see it. Whoever holds the slip may have found it, so every page on the way is checked for leaks
 * of stored personal answers. */
#include <jansson.h>

#include "base/str.h"
#include "core/store/internal.h"
#include "core/store/ops/submit.h"
#include "kiosk/app/screen.h"
#include "service/staff_api/token.h"
#include "service/web_form/phone_in.h"
#include "support/check.h"
#include "system/ways_in/holder.h"

enum way { KIOSK, PHONE };

#define LAMP "f.a.what=out&f.a.place.at=estate/yard&f.a.place.building=1"
#define MARK "有补充"
#define CHOICE "选用哪一个"
#define FILED_DOOR "试验小院 3 号楼 1 单元 602 室"
#define NEW_DOOR "试验花园 2 号楼 2 单元 101 室"

/* One correction, as taps at the kiosk and as the fields of the phone's form. */
struct change {
    const char *item, *taps, *fields;
};
static const struct change door = {
    "door", "place.park place.2 place.2 place.101",
    "f.a.door.at=estate/park&f.a.door.building=2&f.a.door.unit=2&f.a.door.room=101"};

static struct change choose(const char *item, const char *option)
{
    return (struct change){item, TEXT("field.%s.%s", item, option),
                           TEXT("f.a.%s=%s", item, option)};
}

static struct change write_health(const char *words)
{
    return (struct change){"health", TEXT("%s form.next", words), TEXT("f.a.health=%s", words)};
}

/* ---- the holder ---- */

static void check_finder(const struct slip *slip, const char *page)
{
    const char *const stored[] = {"602 室", "value=\"602\"", "Glasses",  "Peanuts",
                                  "Zhaoli", " checked",      slip->phone};
    for (size_t i = 0; i < sizeof stored / sizeof stored[0]; i++) {
        if (HAS(page, stored[i])) {
            check_fail("a finder reads \"%s\" in\n%s", stored[i], page);
        }
    }
}

static struct slip send_open_form(const char *fields, const char *number)
{
    char qr[QR_TEXT_MAX + 1];
    const char *contact =
        number != nullptr ? TEXT("&phone=%s&f.name=Zhaoli&f.consent=1", number) : "";
    if (!holder_send("f.a.", TEXT("%s%s", fields, contact)) || !str_starts(phone.address, "/T/")) {
        check_fail("the phone does not file:\n%s", strstr(phone.body, "<main"));
    }
    const char *code = phone.address + strlen("/T/"), *token = code + strcspn(code, ".") + 1;
    struct slip slip = {.number = TEXT("%.*s", (int)strcspn(code, "."), code),
                        .phone = number != nullptr ? number : "no number",
                        .link = TEXT("%.*s", (int)strcspn(phone.address, "?"), phone.address)};
    token_qr_text(world.store, slip.number, TEXT("%.*s", (int)strcspn(token, "?"), token), qr);
    slip.qr = TEXT("%s", qr);
    return slip;
}

static struct slip file_on_phone(const char *form, const char *fields, const char *number)
{
    holder_open_page(TEXT("/R/demo/%s", form));
    return send_open_form(fields, number);
}

static const char *get_field(const struct phone_in *call, const char *name)
{
    const char *value = strstr(call->typed, TEXT("&%s=", name));
    value = value != nullptr ? strchr(value, '=') + 1 : "";
    return TEXT("%.*s", (int)strcspn(value, "&"), value);
}

/* Files a request with these form fields and this phone number, and returns its slip. It is filed
 * at the kiosk, because a phone offers no form with such personal questions. */
static struct slip file(const char *form, const char *fields, const char *number)
{
    struct phone_in call = {.store = world.store,
                            .arena = &arena,
                            .station = "demo",
                            .now = world.now,
                            .kind = catalogue_find_request(store_catalogue(world.store), form),
                            .get = get_field,
                            .typed = TEXT("&%s&phone=%s&f.name=Zhaoli", fields, number)};
    struct intent *intent = arena_array(&arena, 1, sizeof *intent);
    struct intent_answer answer;
    CHECK(phone_in_compose(&call, intent));
    intent_submit(&world.maker, intent, &answer);
    CHECK(intent_check(&world.maker, &answer));
    CHECK_STR(reason_word(answer.verdict.reason), reason_word(REASON_NONE));
    return (struct slip){.number = TEXT("%s", answer.ticket),
                         .phone = number,
                         .link = TEXT("/T/%s.%s", answer.ticket, answer.token),
                         .qr = TEXT("%s", answer.qr)};
}

static struct slip file_repair(const char *what)
{
    return file("repair",
                TEXT("f.a.what=%s&f.a.count=1&f.a.door.at=estate/yard&f.a.door.building=3"
                     "&f.a.door.unit=1&f.a.door.room=602&f.a.health=Glasses&f.a.walk=chair"
                     "&f.a.ills.o.heart=1",
                     what),
                holder_make_phone());
}

static const char *correct_at_kiosk(const struct slip *slip, struct change change)
{
    come(slip->qr);
    const char *taps = TEXT("ticket.add correct.%s %s submit", change.item, change.taps);
    for (size_t len = 0; *taps != '\0'; taps += len + (taps[len] == ' ')) {
        len = strcspn(taps, " ");
        if (HAS(read_screen(), "#field.agree")) {
            go("field.agree");
        }
        const char *tap = TEXT("%.*s", (int)len, taps);
        if ((unsigned char)tap[0] > 'z') {
            world_type(&world, tap, 120);
        } else {
            go(tap);
        }
        if (!str_equal(tap, slip->phone)) {
            check_finder(slip, read_screen());
        }
    }
    CHECK_STR(app_screen_name(&world.app), "ticket");
    return read_screen();
}

static const char *correct_on_phone(const struct slip *slip, struct change change)
{
    holder_open_page(slip->link);
    CHECK(phone_shows(&phone, TEXT("correct=%s\"", change.item)));
    holder_open_page(TEXT("%s?correct=%s", slip->link, change.item));
    check_finder(slip, strstr(phone.body, "<main"));
    CHECK(holder_send("value=\"add_words\"", change.fields));
    if (phone.status == 200) {
        check_finder(slip, strstr(phone.body, "<main"));
    }
    return phone.body;
}

/* Makes the correction at the kiosk or on the phone, as `way` says, and returns the text that the
 * slip's holder then sees. */
static const char *correct(enum way way, const struct slip *slip, struct change change)
{
    const char *page = (way == KIOSK ? correct_at_kiosk : correct_on_phone)(slip, change);
    bool has_changed = false;
    instant due = 0;
    world_wait(&world, 2000);
    hub_step(world.hub, &arena, nullptr, 0, nullptr, &has_changed, &due);
    return page;
}

/* ---- staff ---- */

static const char *read_matter(const struct slip *slip)
{
    return TEXT("%s", web_get(TEXT("/matter/%s", slip->number)));
}

static void take(const struct slip *slip)
{
    (void)read_matter(slip);
    (void)web_send("value=\"take\"", "");
}

/* Returns the part of the staff's page for the request that shows its current answers. The card of
 * corrections before it and the timeline are left out. */
static const char *read_answers(const struct slip *slip)
{
    const char *page = strstr(read_matter(slip), "id=\"about\"");
    const char *history = strstr(page, "id=\"timeline\""), *rest = strstr(history, "</ol>");
    return TEXT("%.*s%s", (int)(history - page), page, rest);
}

static bool is_marked(const struct slip *slip)
{
    const char *row = strstr(web_get("/requests"), TEXT("/matter/%s", slip->number));
    return row != nullptr && HAS(TEXT("%.*s", (int)(strstr(row, "</tr>") - row), row), MARK);
}

static void reply(const struct slip *slip)
{
    CHECK(world_move_request(&world, OP_REPLY, slip->number, "好的"));
}

static void agree_visit(const struct slip *slip)
{
    struct intent intent = {.kind = OP_AGREE,
                            .work = {.by = "head",
                                     .until = holder_find_time(1, 10, 0),
                                     .ends = holder_find_time(1, 11, 0)}};
    struct intent_answer answer;
    (void)str_copy(intent.work.ticket, sizeof intent.work.ticket, slip->number);
    intent_submit(&world.maker, &intent, &answer);
    CHECK_INT(answer.verdict.reason, REASON_NONE);
}

static void decide(const struct slip *slip, const char *which)
{
    const char *page = web_get(TEXT("/ledger/contact/%s/answers", slip->number));
    const char *value = strstr(page, TEXT("value=\"%s.", which));
    CHECK(value != nullptr);
    value = value != nullptr ? value + strlen("value=\"") : "";
    (void)web_send("contact.save",
                   TEXT("f.counts=%.*s&part=contact.save", (int)strcspn(value, "\""), value));
}

static int64_t select_int(const struct slip *slip, const char *expression)
{
    return db_int(world.store->db, -1,
                  TEXT("SELECT %s FROM request r WHERE ticket = ?1", expression), "s",
                  slip->number);
}

static int64_t count_alarms(const struct slip *slip)
{
    return db_int(world.store->db, 0, "SELECT count(*) FROM alarm WHERE ticket = ?1", "s",
                  slip->number);
}

/* ---- requests ---- */

static void test_a_door_takes_effect(enum way way)
{
    struct slip slip = file_repair("tap");
    CHECK(HAS(correct(way, &slip, door), "改好了"));
    CHECK_INT(select_int(&slip, "grid = 'g2'"), 1);
    /* A member who has not taken the request can read neither the old nor the new room number. */
    const char *page = read_matter(&slip);
    CHECK(HAS(page, "试验花园") && !HAS(page, "602 室") && !HAS(page, "101 室"));
    take(&slip);
    CHECK(HAS(read_matter(&slip), "原来是“" FILED_DOOR "”，居民改成“" NEW_DOOR "”"));
    CHECK(HAS(read_answers(&slip), NEW_DOOR) && !HAS(read_answers(&slip), FILED_DOOR));
    CHECK(is_marked(&slip));
    reply(&slip);
    CHECK(!is_marked(&slip));
}

static void test_a_door_waits(enum way way)
{
    for (int is_agreed = 0; is_agreed <= 1; is_agreed++) {
        struct slip slip = file_repair(is_agreed ? "tap" : "leak");
        take(&slip);
        if (is_agreed) {
            agree_visit(&slip);
        }
        CHECK(HAS(correct(way, &slip, door), "工作人员核对后才改"));
        CHECK(HAS(read_matter(&slip), "原来是“" FILED_DOOR "”，居民要改成“" NEW_DOOR "”"));
        reply(&slip);
        CHECK(is_marked(&slip) && HAS(read_matter(&slip), CHOICE));
        CHECK(HAS(read_answers(&slip), FILED_DOOR) && select_int(&slip, "grid = 'g1'") == 1);
        bool takes = is_agreed == (way == KIOSK);
        decide(&slip, takes ? "new" : "old");
        CHECK(!is_marked(&slip) && !HAS(read_matter(&slip), CHOICE));
        CHECK(HAS(read_answers(&slip), takes ? NEW_DOOR : FILED_DOOR));
        CHECK_INT(select_int(&slip, "grid = 'g2'"), takes);
        holder_open_page(slip.link);
        CHECK_INT(phone_shows(&phone, "还按原来的办"), !takes);
    }
}

/* Corrects the form's answer from each option to each other one, and checks that the request's
 * urgency never falls. The options go from the most urgent to the least. */
static void test_urgency_only_rises(enum way way)
{
    static const struct {
        const char *id, *name, *urgency;
    } options[] = {
        {"gas", "闻到怪味", "danger"}, {"leak", "正在漏水", "leak"}, {"tap", "水龙头", "usual"}};
    for (int pair = 0; pair < 9; pair++) {
        int from = pair / 3, to = pair % 3, most = from < to ? from : to;
        if (from == to) {
            continue;
        }
        struct slip slip = file_repair(options[from].id);
        int64_t due_at = select_int(&slip, "due_at");
        struct change change = choose("what", options[to].id);
        change.taps = to == 0 ? TEXT("%s form.next", change.taps) : change.taps;
        CHECK(HAS(correct(way, &slip, change), "改好了"));
        CHECK_INT(select_int(&slip, TEXT("urgency = '%s'", options[most].urgency)), 1);
        CHECK(to < from ? select_int(&slip, "due_at") < due_at
                        : select_int(&slip, "due_at") == due_at);
        CHECK_INT(count_alarms(&slip), most == 0);
        CHECK(HAS(read_matter(&slip),
                  TEXT("原来是“%s”，居民改成“%s”", options[from].name, options[to].name)));
        CHECK(HAS(read_answers(&slip), options[to].name));
        CHECK(world_move_request(&world, OP_TAKE, slip.number, ""));
        CHECK(world_move_request(&world, OP_DONE, slip.number, "修好了"));
    }
}

static void test_an_answer_brings_up_its_question(enum way way)
{
    struct slip slip = file_repair("tap");
    take(&slip);
    (void)correct(way, &slip,
                  (struct change){"what", "field.what.other 窗户 form.next",
                                  "f.a.what=other&f.a.words=窗户"});
    const char *page = correct(
        way, &slip,
        (struct change){"count", "field.count.more field.count.more form.next", "f.a.count=3"});
    /* The kiosk may list the answers on a later screen, so its banner has the new one. */
    const char *banner = strstr(page, "改好了");
    CHECK(way == PHONE ||
          (banner != nullptr && HAS(TEXT("%.*s", (int)strcspn(banner, "\n"), banner), "：3")));
    CHECK(HAS(read_answers(&slip), "窗户") && HAS(read_matter(&slip), "原来是“1”，居民改成“3”"));
    CHECK_INT(
        db_int(world.store->db, 0, "SELECT count(*) FROM op WHERE instr(body, '窗户') > 0", ""), 0);
    /* A correction by staff applies the resident's earlier corrections again, so those must survive
     * it. */
    (void)web_get(TEXT("/ledger/contact/%s/answers", slip.number));
    (void)web_send("contact.save",
                   "f.answer_0=tap&f.answer_2=3&f.estate=yard&f.building=3&part=contact.save");
    CHECK_INT(select_int(&slip, "corrected_body ->> '$.fields.count'"), 3);
    CHECK_INT(select_int(&slip, "corrected_body ->> '$.fields.what' = 'tap'"), 1);
}

static struct slip file_cold_flat(const char *flat)
{
    return file_on_phone(
        "lamp",
        TEXT("f.a.what=cold&f.a.flat=%s&f.a.place.at=estate/yard&f.a.place.building=3", flat),
        holder_make_phone());
}

static const struct change other_flat = {"what", "field.what.cold 西户 form.next",
                                         "f.a.what=cold&f.a.flat=西户"};

static void test_a_follow_up_is_replaced(enum way way)
{
    struct slip slip = file_cold_flat("东户");
    take(&slip);
    CHECK(HAS(correct(way, &slip, other_flat), "改好了"));
    CHECK(HAS(read_answers(&slip), "西户") && !HAS(read_answers(&slip), "东户"));
    CHECK(HAS(read_matter(&slip), "原来是“东户”，居民改成“西户”"));
    CHECK(!HAS(read_matter(&slip), "居民改成“暖气不热”"));
    CHECK(HAS(correct(way, &slip, choose("what", "out")), "改好了"));
    CHECK(!HAS(read_answers(&slip), "西户"));
    CHECK(HAS(read_matter(&slip), "原来是“西户”，居民改成“（没填）”"));
    CHECK(world_move_request(&world, OP_DONE, slip.number, "修好了"));
}

static void test_a_follow_up_waits(enum way way)
{
    struct slip slip = file_cold_flat("东户");
    take(&slip);
    agree_visit(&slip);
    CHECK(HAS(correct(way, &slip, other_flat), "工作人员核对后才改"));
    CHECK(HAS(read_answers(&slip), "东户") && !HAS(read_answers(&slip), "西户"));
    decide(&slip, "new");
    CHECK(HAS(read_answers(&slip), "西户") && !HAS(read_answers(&slip), "东户"));
    CHECK(HAS(correct(way, &slip, choose("what", "out")), "工作人员核对后才改"));
    CHECK(HAS(read_answers(&slip), "西户"));
    decide(&slip, "new");
    CHECK(!HAS(read_answers(&slip), "西户"));
    CHECK(world_move_request(&world, OP_DONE, slip.number, "修好了"));
}

static void test_health_only_grows(enum way way)
{
    struct slip slip = file_repair("tap");
    take(&slip);
    CHECK(HAS(correct(way, &slip, write_health("耳背")), "补上了"));
    CHECK(HAS(correct(way, &slip,
                      (struct change){"ills", "field.ills.sugar form.next", "f.a.ills.o.sugar=1"}),
              "补上了"));
    CHECK(HAS(correct(way, &slip, choose("walk", "well")), "工作人员核对后才改"));
    const char *answers = read_answers(&slip);
    CHECK(HAS(answers, "Glasses；") && HAS(answers, "补充：耳背"));
    CHECK(HAS(answers, "心脏病；") && HAS(answers, "补充：糖尿病"));
    CHECK(HAS(answers, "坐轮椅") && !HAS(answers, "走得动"));
    CHECK(HAS(read_matter(&slip), "原来是“坐轮椅”，居民要改成“走得动”"));
}

static void test_staff_read_a_withdrawn_answer(enum way way)
{
    struct slip slip = file_on_phone(
        "lamp", "f.a.what=flash&f.a.often=nightly&f.a.place.at=estate/yard&f.a.place.building=2",
        holder_make_phone());
    take(&slip);
    CHECK(HAS(correct(way, &slip, choose("what", "out")), "改好了"));
    CHECK(!HAS(read_answers(&slip), "每晚都闪"));
    CHECK(HAS(read_matter(&slip), "多久闪一次：原来是“每晚都闪”，居民改成“（没填）”"));
    CHECK(world_move_request(&world, OP_DONE, slip.number, "修好了"));
}

/* An answer must stay with the question as it was asked. A text question and a list question are
 * each reworded, and then each is changed into the other kind. */
static void test_old_words_keep_their_question(enum way way)
{
    static const struct {
        const char *id, *asked, *words;
    } earlier[] = {{"health", "身体上要留意的", "Glasses"}, {"ills", "有什么病", "心脏病"}};
    for (int pair = 0; pair < 4; pair++) {
        const char *id = earlier[pair / 2].id, *asked = earlier[pair / 2].asked;
        const char *words = earlier[pair / 2].words;
        bool is_text = pair % 2 == 0;
        struct slip slip = file_repair("tap");
        take(&slip);
        world_publish_changed(
            &world, WAYS_CONTENT, "request", "repair",
            TEXT(
                "{\"fields\":[{\"id\":\"%s\",\"class\":\"personal\",\"label\":{\"zh\":\"家里养什么\"},%s}]}",
                id,
                is_text
                    ? "\"kind\":\"text\",\"max\":60"
                    : "\"kind\":\"choices\",\"max\":1,\"options\":[{\"id\":\"dog\",\"name\":{\"zh\":\"小狗\"}}]"));
        struct change change = {id, "小狗 form.next", TEXT("f.a.%s=小狗", id)};
        if (!is_text) {
            change =
                (struct change){id, TEXT("field.%s.dog form.next", id), TEXT("f.a.%s.o.dog=1", id)};
        }
        CHECK(HAS(correct(way, &slip, change), "补上了"));
        const char *answers = read_answers(&slip), *question = strstr(answers, asked);
        CHECK(question != nullptr && HAS(question, TEXT("%s；", words)) &&
              HAS(question, "补充：家里养什么 小狗"));
        CHECK(HAS(read_matter(&slip), TEXT("原来是“%s（当时问的是：%s）”", words, asked)));
        world_publish(&world, WAYS_CONTENT);
        CHECK(world_move_request(&world, OP_DONE, slip.number, "修好了"));
    }
}

static void test_today_lists_her_marked_requests(void)
{
    struct slip slip = {};
    for (int i = 0; i < 6; i++) {
        slip = file_repair("tap");
        take(&slip);
        world_wait(&world, 2000);
    }
    const char *link = TEXT("/matter/%s\"", slip.number);
    CHECK(!HAS(web_get(""), link));
    (void)correct(PHONE, &slip, write_health("耳背"));
    const char *row = strstr(web_get(""), link);
    CHECK(row != nullptr && HAS(TEXT("%.*s", (int)(strstr(row, "</li>") - row), row), MARK));
    (void)read_matter(&slip);
    reply(&slip);
    CHECK(!HAS(web_get(""), link));
}

static void test_a_crisis(enum way way)
{
    struct slip slip = file_repair("tap");
    (void)correct(way, &slip, choose("walk", "well"));
    CHECK_INT(count_alarms(&slip), 0);
    CHECK(HAS(correct(way, &slip, write_health("我不想活了")), "12356"));
    CHECK_INT(count_alarms(&slip), 1);
    /* After her words about a crisis, staff may have to go to the resident. A corrected address
     * then waits for their check, so that a person who found her slip cannot send them
     * elsewhere. */
    CHECK(HAS(correct(way, &slip, door), "工作人员核对后才改"));
    take(&slip);
    CHECK(HAS(read_matter(&slip), "原来是“" FILED_DOOR "”，居民要改成“" NEW_DOOR "”"));
    CHECK(HAS(read_answers(&slip), FILED_DOOR) && select_int(&slip, "grid = 'g1'") == 1);
}

/* The resident gave nothing personal and consented to nothing. Correcting an answer that is not
 * personal must not change that. */
static void test_an_anonymous_report(enum way way)
{
    struct slip slip = file_on_phone("lamp", LAMP, nullptr);
    CHECK(HAS(correct(way, &slip,
                      (struct change){"place", "place.park place.2",
                                      "f.a.place.at=estate/park&f.a.place.building=2"}),
              "改好了"));
    CHECK(HAS(read_answers(&slip), "试验花园 2 号楼"));
    holder_open_page(slip.link);
    CHECK(phone_shows(&phone, "同意并发送") && !phone_shows(&phone, "correct=_phone"));
    if (way == KIOSK) {
        go("ticket.add correct._remark Dark addition.next");
        CHECK(HAS(read_screen(), "#field.agree"));
    }
}

static void test_a_confidential_form_names_no_question(void)
{
    struct slip slip = file("counsel", "f.a.whom=me", holder_make_phone());
    come(slip.qr);
    go("ticket.add");
    CHECK(HAS(read_screen(), "#correct._phone") && !HAS(read_screen(), "咨询"));
    holder_open_page(TEXT("%s?correct=whom", slip.link));
    CHECK(phone_shows(&phone, "correct=_phone") && !phone_shows(&phone, "咨询"));
    holder_open_page(TEXT("/T/%s?correct=_phone", slip.number));
    CHECK(!phone_shows(&phone, "name=\"phone\""));
}

/* ---- phone numbers, and bookings ---- */

static struct change renumber(const char *former, const char *wanted)
{
    return (struct change){"_phone", TEXT("%s correct.next %s correct.next", wanted, former),
                           TEXT("phone=%s&former_phone=%s", wanted, former)};
}

static void end_visit(void)
{
    world_wait(&world, 16 * MINUTE_S * 1000);
    int second = second_of_instant(world.now);
    holder_set_time(0, second / HOUR_S, second % HOUR_S / MINUTE_S + 1);
}

static void test_a_new_number_needs_the_old(enum way way)
{
    struct slip request = file_repair("tap");
    struct slip booking = holder_book_at_desk(name_session("talk", 1), 1, "");
    const char *first = "13700000001", *second = "13700000002";
    end_visit();
    for (int i = 0; i < 2; i++) {
        struct slip *slip = i == 0 ? &request : &booking;
        CHECK(HAS(correct(way, slip, renumber("13600000000", first)), "这不是原来留的手机号"));
        CHECK(HAS(correct(way, slip, renumber(slip->phone, first)), "改好了"));
        CHECK(HAS(correct(way, slip, renumber(slip->phone, second)), "这不是原来留的手机号"));
        CHECK(HAS(correct(way, slip, renumber(first, second)), "改好了"));
    }
    CHECK_STR(holder_read_detail(&booking, "phone"), second);
    CHECK(HAS(web_get(TEXT("/participants/%s", booking.session)),
              TEXT("手机号改过，原来是 %s", text_phone(&arena, booking.phone))));
    take(&request);
    CHECK(HAS(read_matter(&request), "原来是“137 0000 0001”，居民改成“137 0000 0002”"));
    CHECK(HAS(read_answers(&request), "tel:13700000002"));
    /* After five wrong phone numbers, even the right one reveals nothing to a person who found the
     * slip. */
    for (int i = 0; i < 3; i++) {
        (void)correct(way, &request, renumber("13600000000", first));
    }
    CHECK(HAS(correct(way, &request, renumber(second, first)), "现在不能自己改了"));
}

static void test_a_number_of_this_visit(void)
{
    holder_open_page("/R/demo/lamp");
    const char *stranger = holder_find_sender("f.a.");
    holder_open_page("/R/demo/lamp");
    const char *sender = holder_find_sender("f.a.");
    struct slip slip = send_open_form(LAMP, holder_make_phone());
    /* Other browsers may have the resident's link, but only the one that sent her form may change
     * the phone number without giving the former one. */
    const char *const proofs[] = {"", stranger, sender};
    for (size_t i = 0; i < sizeof proofs / sizeof proofs[0]; i++) {
        struct change change = {"_phone", .fields = TEXT("phone=13700000003&%s", proofs[i])};
        CHECK_INT(HAS(correct(PHONE, &slip, change), "改好了"), proofs[i] == sender);
        CHECK_INT(phone_shows(&phone, "name=\"former_phone\""), proofs[i] != sender);
    }
    end_visit();
    holder_open_page(TEXT("%s?correct=_phone", slip.link));
    CHECK(holder_send("value=\"add_words\"", TEXT("phone=13700000004&%s", sender)));
    CHECK_INT(phone.status, 400);

    come(nullptr);
    app_go(&world.app, SCREEN_FORM, "lamp");
    go("field.what.out place.yard place.1 13700000005 contact.agree submit");
    slip.number = TEXT("%s", world.app.visit.submission.answer.ticket);
    world_type(&world, TEXT("%s", world.app.visit.submission.answer.qr), 3);
    world_event(&world, (struct event){.kind = EVENT_KEY, .key = EVENT_KEY_ENTER});
    go("ticket.add correct._phone 13700000006 correct.next submit");
    take(&slip);
    CHECK(HAS(read_answers(&slip), "tel:13700000006"));
}

static void test_a_childs_allergy(enum way way)
{
    for (int has_answer = 0; has_answer <= 1; has_answer++) {
        const char *session = name_session("care", 1 + 2 * (int)way + has_answer);
        struct slip slip =
            holder_book_at_desk(session, 1, has_answer ? "f.may_answer=1&f.answer=Peanuts&" : "");
        struct change eggs = {"_answer", "鸡蛋 form.next", "f.answer=鸡蛋"};
        CHECK(HAS(correct(way, &slip, eggs), "补上了"));
        const char *list = web_get(TEXT("/participants/%s", session));
        CHECK(HAS(list, "补充：鸡蛋") && HAS(list, "Peanuts；") == has_answer);
        eggs = (struct change){"_answer", "我不想活了 form.next", "f.answer=我不想活了"};
        CHECK(HAS(correct(way, &slip, eggs), "12356") && count_alarms(&slip) == 1);
        /* Only staff can change this booking's phone number. */
        holder_open_page(slip.link);
        CHECK(phone_shows(&phone, "请找工作人员改") && !phone_shows(&phone, "correct=_phone"));
        come(slip.qr);
        go("ticket.add");
        CHECK(HAS(read_screen(), "请找工作人员改") && !HAS(read_screen(), "#correct._phone"));
    }
}

/* Phones get a station's forms only while it has a poster. */
static void hang_poster(void)
{
    struct op_id op;
    struct verdict verdict;
    CHECK_INT(store_submit(world.store, OP_POSTER_ADD, "{\"station\":\"demo\",\"by\":\"head\"}",
                           nullptr,
                           &(struct apply_context){.arrived_at = world.now, .by_staff = true}, &op,
                           &verdict),
              OK);
    CHECK_INT(verdict.code, VERDICT_ACCEPTED);
}

int main(void)
{
    static void (*const tests[])(enum way) = {test_a_door_takes_effect,
                                              test_a_door_waits,
                                              test_urgency_only_rises,
                                              test_an_answer_brings_up_its_question,
                                              test_a_follow_up_is_replaced,
                                              test_a_follow_up_waits,
                                              test_health_only_grows,
                                              test_staff_read_a_withdrawn_answer,
                                              test_old_words_keep_their_question,
                                              test_an_anonymous_report,
                                              test_a_new_number_needs_the_old,
                                              test_a_crisis,
                                              test_a_childs_allergy};
    holder_open();
    hang_poster();
    test_a_number_of_this_visit();
    test_a_confidential_form_names_no_question();
    test_today_lists_her_marked_requests();
    for (size_t i = 0; i < sizeof tests / sizeof tests[0]; i++) {
        tests[i](KIOSK);
        tests[i](PHONE);
    }
    return holder_close();
}
