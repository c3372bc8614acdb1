/* Tests a community worker's pages on a phone: the start page, records that are sent late or twice,
 * and photos. */
#include <stdio.h>
#include <string.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/domain/number.h"
#include "core/i18n/msg/care.h"
#include "core/i18n/text.h"
#include "core/staff/member.h"
#include "core/store/records/query.h"
#include "features/requests/photos.h"
#include "features/residents/enter.h"
#include "features/residents/people.h"
#include "hub/web/browser.h"
#include "lib/image/internal.h"
#include "lib/sqlite/db.h"
#include "support/check.h"

#define ENTRY "0123456789abcdef0123456789abcdef"

static const char content[] =
    ",[\"estate\",\"e\",{\"id\":\"e\",\"station\":\"demo\",\"grid\":\"g1\",\"name\":\"E\","
    "\"buildings\":[{\"first\":1,\"last\":2,\"units\":1,\"floors\":1,\"rooms\":1}]}]"
    ",[\"request\",\"legal\",{\"id\":\"legal\",\"station\":\"demo\",\"name\":\"L\","
    "\"confidential\":true,"
    "\"urgencies\":[{\"id\":\"u\",\"name\":\"U\",\"within\":{\"unit\":\"hours\",\"n\":2}}]}]"
    ",[\"care\",\"c\",{\"id\":\"c\",\"station\":\"demo\",\"erase_days\":10,\"kinds\":["
    "{\"id\":\"week\",\"name\":\"Weekly\",\"way\":\"visit\",\"every_days\":7},"
    "{\"id\":\"blue\",\"name\":\"B\",\"way\":\"curtain\",\"every_days\":1,\"until\":\"23:00\","
    "\"consent\":true}]}]";

struct stage {
    struct counter_world home;
    struct store *hub;
    struct browser liu;
    char badge[BADGE_CODE_SIZE];
    char person[PERSON_ID_SIZE];
};

/* Hires an officer, and signs her in. */
static void add_officer(struct stage *stage, const char *id, const char *grids,
                        struct browser *browser, char *badge)
{
    struct member member = {.role = MEMBER_OFFICER, .station = "demo"};
    SCOPED_BUF body = {};
    struct verdict verdict;
    const struct env *env = &stage->home.world.hub.env;
    struct apply_context context = {.arrived_at = stage->home.world.clock.wall, .by_staff = true};
    str_copy(member.id, sizeof member.id, id);
    str_copy(member.name, sizeof member.name, id);
    str_copy(member.grids, sizeof member.grids, grids);
    badge_make(env, badge);
    CHECK_INT(member_lock(env, badge, pin, &contact_cost_least, &member), OK);
    member_put_body(&member, &body);
    CHECK_INT(store_submit(stage->hub, OP_MEMBER, body.data, nullptr, &context, nullptr, &verdict),
              OK);
    *browser = (struct browser){.home = &stage->home};
    sign_in(browser, badge, pin);
    look(browser, "");
}

static void enter(struct stage *stage, enum op_kind kind, json_t *body)
{
    struct verdict verdict;
    json_object_set_new(body, "person", json_string(stage->person));
    json_object_set_new(body, "by", json_string("liu"));
    CHECK_INT(people_enter(stage->hub, "liu", kind, body, nullptr, nullptr, &verdict), OK);
    CHECK_INT(verdict.code, VERDICT_ACCEPTED);
}

/* Officer liu has grid g1, in which a request waits and a resident has a weekly visit. */
static void begin(struct stage *stage)
{
    struct verdict verdict;
    struct op_id id;
    start(&stage->home);
    stage->hub = stage->home.world.hub.store;
    fixture_publish_changed(stage->hub, 2, nullptr, nullptr, content);
    add_officer(stage, "liu", "g1", &stage->liu, stage->badge);
    CHECK_INT(people_enter(stage->hub, nullptr, OP_RESIDENT,
                           json_pack("{sssssi}", "station", "demo", "estate", "e", "building", 1),
                           json_pack("{ssssss}", "name", "Secret", "phone", "13800000021",
                                     "contact_phone", "13800000022"),
                           &id, &verdict),
              OK);
    hex_encode(id.bytes, sizeof id.bytes, stage->person);
    enter(stage, OP_CARE_OPEN, json_object());
    enter(stage, OP_CARE_BEGIN, json_pack("{ss}", "care", "week"));
    look(&stage->liu, "");
}

static void end(struct stage *stage)
{
    close_browser(&stage->liu);
    stop(&stage->home);
}

static void sign_in_again(struct stage *stage, int64_t after_ms)
{
    pass(&stage->home, after_ms);
    look(&stage->liu, "");
    sign_in(&stage->liu, stage->badge, pin);
    look(&stage->liu, "");
}

static bool lacks(const struct browser *browser, const char *text)
{
    return strstr(browser->html, text) == nullptr;
}

static int64_t count_visits(const struct stage *stage)
{
    return world_int(stage->hub, "SELECT count(*) FROM care_entry");
}

static void note(struct stage *stage, struct browser *browser, const char *more)
{
    char fields[512];
    snprintf(fields, sizeof fields, "person=%s&%s", stage->person, more);
    post(browser, "/visit", fields);
}

/* ---- the start page ---- */

static void test_she_sees_only_her_own_work(void)
{
    static struct stage stage;
    struct browser other;
    char badge[BADGE_CODE_SIZE];
    begin(&stage);
    CHECK(says(&stage.liu, "Secret") && says(&stage.liu, "tel:13800000021"));
    CHECK(says(&stage.liu, "value=\"take\""));
    CHECK_INT(db_int(store_db(stage.hub), 0,
                     "SELECT count(*) FROM report_access WHERE staff = 'liu' AND subject = 'today'"
                     " AND instr(shown, ?1) > 0",
                     "s", stage.person),
              1);
    add_officer(&stage, "sun", "g12", &other, badge);
    CHECK(says(&other, "column officer") && lacks(&other, "Secret") &&
          lacks(&other, "value=\"take\""));
    note(&stage, &other, "way=visit&result=seen&entry=" ENTRY);
    look(&other, "/entry/" ENTRY);
    CHECK(says(&other, "\"refused\"") && says(&other, "\"why\""));
    CHECK_INT(count_visits(&stage), 0);
    look(&stage.liu, "/entry/" ENTRY);
    CHECK(says(&stage.liu, "\"unknown\""));
    look(&stage.liu, "?desk=1");
    CHECK(is_at_desk(&stage.liu) && lacks(&stage.liu, "column officer"));
    close_browser(&other);
    end(&stage);
}

static void test_a_shut_curtain_becomes_an_alert(void)
{
    static struct stage stage;
    begin(&stage);
    enter(&stage, OP_CARE_BEGIN, json_pack("{ssss}", "care", "blue", "consent", "self"));
    look(&stage.liu, "");
    submit(&stage.liu, "value=\"shut\"", "result=shut");
    follow(&stage.liu);
    CHECK(says(&stage.liu, "notice good") && says(&stage.liu, "stop done"));
    sign_in_again(&stage, DAY_S * INT64_C(1000));
    submit(&stage.liu, "value=\"shut\"", "result=shut");
    follow(&stage.liu);
    CHECK(says(&stage.liu, text_get(LANG_ZH, MSG_CARE_STILL_SHUT)));
    /* The page also links to the station's care alerts. */
    CHECK(says(&stage.liu, "/ledger/care/alerts"));
    CHECK(says(&stage.liu, "tel:13800000022") && says(&stage.liu, "/visit/0/0/away"));
    CHECK(lacks(&stage.liu, "tel:110"));
    submit(&stage.liu, "value=\"no_answer\"", "result=no_answer");
    follow(&stage.liu);
    CHECK(says(&stage.liu, "tel:13800000022") && says(&stage.liu, "tel:110"));
    submit(&stage.liu, "value=\"seen\"", "result=seen");
    follow(&stage.liu);
    CHECK(lacks(&stage.liu, text_get(LANG_ZH, MSG_CARE_STILL_SHUT)) &&
          lacks(&stage.liu, "tel:110"));
    CHECK_INT(count_visits(&stage), 4);
    end(&stage);
}

/* ---- entries ---- */

static void test_only_good_news_is_green(void)
{
    static const struct {
        const char *result;
        bool is_green;
    } cases[] = {{"seen", true}, {"phoned", true}, {"later", false}};
    static struct stage stage;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        stage = (struct stage){};
        begin(&stage);
        enter(&stage, OP_CARE_ENTER,
              json_pack("{sssssi}", "way", "visit", "result", cases[i].result, "day",
                        (int)day_of_instant(stage.home.world.clock.wall)));
        look(&stage.liu, "");
        CHECK(says(&stage.liu, "stop done"));
        CHECK_INT(!lacks(&stage.liu, "\"tag green\""), cases[i].is_green);
        end(&stage);
    }
}

static void test_an_entry_counts_once_and_for_its_own_day(void)
{
    static struct stage stage;
    begin(&stage);
    day_number day = day_of_instant(stage.home.world.clock.wall);
    sign_in_again(&stage, DAY_S * INT64_C(1000));
    note(&stage, &stage.liu, "way=visit&result=seen&words=dizzy&age=86400&entry=" ENTRY);
    pass(&stage.home, DAY_S * INT64_C(1000));
    look(&stage.liu, "/entry/" ENTRY);
    CHECK_STR(stage.liu.html, "{}");
    sign_in_again(&stage, 0);
    note(&stage, &stage.liu, "way=visit&result=seen&words=dizzy&age=5&entry=" ENTRY);
    look(&stage.liu, "/entry/" ENTRY "?quiet=1");
    CHECK(says(&stage.liu, "\"accepted\"") && says(&stage.liu, stage.liu.token));
    CHECK_INT(count_visits(&stage), 1);
    CHECK_INT(world_int(stage.hub, "SELECT day FROM care_entry"), day);
    CHECK_INT(world_int(stage.hub, "SELECT count(*) FROM op WHERE instr(body, 'dizzy') > 0"), 0);
    look(&stage.liu, "");
    CHECK(lacks(&stage.liu, "notice good"));
    const char *const bad[] = {"way=visit", "way=x&result=seen", "way=visit&result=seen&age=-1",
                               "way=visit&result=seen&age=99999999"};
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        note(&stage, &stage.liu, bad[i]);
        CHECK_INT(stage.liu.status, 400);
    }
    char words[LEDGER_TEXT_MOST + 2] = "", fields[sizeof words + 32];
    memset(words, 'w', sizeof words - 1);
    snprintf(fields, sizeof fields, "way=visit&result=seen&words=%s", words);
    note(&stage, &stage.liu, fields);
    CHECK(stage.liu.status == 400 && says(&stage.liu, words));
    CHECK_INT(count_visits(&stage), 1);
    end(&stage);
}

/* ---- photos ---- */

static void add_part(struct buf *form, const char *name, const void *data, size_t len)
{
    buf_printf(form, "--edge\r\nContent-Disposition: form-data; name=\"%s\"\r\n\r\n", name);
    buf_append(form, data, len);
    buf_puts(form, "\r\n");
}

/* Marks the request as done with photos. Each character of `photos` is one upload field: p is a
 * photo, x a broken one, and - a field that was left empty. */
static void settle(struct stage *stage, struct browser *browser, const char *photos,
                   const char *entry)
{
    static uint32_t dots[64 * 48];
    struct buf form = {}, jpeg = {};
    char path[64];
    const char *const fields[] = {"token", browser->token, "move",  "done",  "note",
                                  "A&B=C", "photos_page",  "/back", "entry", entry};
    picture_encode_jpeg(&(struct picture){64, 48, dots}, 90, &jpeg);
    for (size_t i = 0; i < sizeof fields / sizeof fields[0]; i += 2) {
        add_part(&form, fields[i], fields[i + 1], strlen(fields[i + 1]));
    }
    for (const char *at = photos; *at != '\0'; at++) {
        size_t len = 0;
        if (*at == 'p') {
            len = jpeg.len;
        } else if (*at == 'x') {
            len = 40;
        }
        add_part(&form, "photo", jpeg.data, len);
    }
    buf_puts(&form, "--edge--\r\n");
    snprintf(path, sizeof path, "/photos/matter/%s", stage->home.ticket);
    browser->form_len = form.len;
    ask(browser, path, form.data, nullptr);
    browser->form_len = 0;
    buf_fini(&form);
    buf_fini(&jpeg);
}

static int64_t count_photos(const struct stage *stage)
{
    return world_int(stage->hub, "SELECT count(*) FROM op o JOIN envelope e ON e.op = o.n"
                                 " WHERE o.kind = 'photo' AND e.box IS NOT NULL");
}

static void look_at_photo(struct browser *browser, const char *id)
{
    char path[64];
    snprintf(path, sizeof path, "/photo/%s.jpg", id);
    look(browser, path);
}

/* Only a request's form may be posted with photos. A sign-in posted that way would bypass the rate
 * limit on attempts. */
static void test_only_a_request_takes_photos(void)
{
    static struct stage stage;
    SCOPED_BUF form = {};
    begin(&stage);
    look(&stage.liu, "");
    add_part(&form, "token", stage.liu.token, strlen(stage.liu.token));
    buf_puts(&form, "--edge--\r\n");
    ask(&stage.liu, "/photos/in", form.data, nullptr);
    CHECK_INT(stage.liu.status, 403);
    end(&stage);
}

static void test_a_form_with_photos(void)
{
    static struct stage stage;
    begin(&stage);
    /* This is refused, because the officer has not taken the request. */
    settle(&stage, &stage.liu, "p", "");
    look(&stage.liu, "");
    submit(&stage.liu, "value=\"take\"", "");
    settle(&stage, &stage.liu, "pppp", "");
    CHECK_INT(stage.liu.status, 400);
    settle(&stage, &stage.liu, "px", "");
    CHECK_STR(stage.liu.location, "/counter/back?photo=broken");
    CHECK_STR(world_state(stage.hub, stage.home.ticket), "taken");
    CHECK_INT(count_photos(&stage), 0);
    settle(&stage, &stage.liu, "p-pp", ENTRY);
    sign_in_again(&stage, INT64_C(60) * MINUTE_MS);
    settle(&stage, &stage.liu, "p-pp", ENTRY);
    CHECK_STR(world_state(stage.hub, stage.home.ticket), "done");
    CHECK_INT(count_photos(&stage), 3);
    SCOPED_BUF told = {};
    CHECK(query_ticket_opened_json(stage.hub, &stage.home.world.hub.keys, stage.home.ticket, &told,
                                   nullptr));
    CHECK(strstr(told.data, "\"A&B=C\"") != nullptr);
    CHECK_INT(world_int(stage.hub, "SELECT count(*) FROM ticket_event WHERE kind = 'done'"), 1);
    world_settle(&stage.home.world);
    CHECK_INT(world_int(stage.hub, "SELECT count(*) FROM feed f, op o WHERE o.kind = 'photo'"
                                   " AND instr(f.key || f.body, lower(hex(o.id))) > 0"),
              0);
    CHECK_INT(
        world_int(stage.home.world.kiosks[0].store, "SELECT count(*) FROM op WHERE kind = 'photo'"),
        0);
    end(&stage);
}

static void pass_days(struct stage *stage, int days)
{
    for (int i = 0; i < days; i++) {
        pass(&stage->home, DAY_S * INT64_C(1000));
        world_hub_time(&stage->home.world);
    }
}

static void test_who_sees_a_photo_and_for_how_long(void)
{
    static struct stage stage;
    SCOPED_ARENA arena = {};
    struct request_photo *photos = nullptr;
    struct browser greeter = {.home = &stage.home};
    char page[64];
    begin(&stage);
    submit(&stage.liu, "value=\"take\"", "");
    settle(&stage, &stage.liu, "p", "");
    CHECK_INT(request_photos_list(stage.hub, stage.home.ticket, &arena, &photos), 1);
    snprintf(page, sizeof page, "/matter/%s", stage.home.ticket);
    look(&stage.liu, page);
    CHECK(says(&stage.liu, photos[0].id));
    /* Viewing a photo is refused if the access cannot be recorded. */
    stage.liu.is_writer_busy = true;
    look_at_photo(&stage.liu, photos[0].id);
    CHECK_INT(stage.liu.status, 503);
    stage.liu.is_writer_busy = false;
    look_at_photo(&stage.liu, photos[0].id);
    CHECK(stage.liu.body_len > 100 && str_starts(stage.liu.html, "\xFF\xD8\xFF"));
    look_at_photo(&greeter, photos[0].id);
    CHECK(says(&greeter, "/counter/in"));
    sign_in(&greeter, stage.home.badge, pin);
    look(&greeter, page);
    CHECK(is_at_desk(&greeter) && lacks(&greeter, photos[0].id));
    look_at_photo(&greeter, photos[0].id);
    CHECK_INT(greeter.status, 404);
    CHECK_INT(
        world_int(stage.hub, "SELECT count(*) FROM report_access WHERE subject LIKE 'photo/%'"), 1);

    /* The photos' retention period runs only while the request is closed. */
    post(&stage.liu, page, "move=redo&note=again");
    pass_days(&stage, 91);
    sign_in_again(&stage, 0);
    post(&stage.liu, page, "move=take");
    post(&stage.liu, page, "move=done&note=now");
    pass_days(&stage, 89);
    CHECK_INT(count_photos(&stage), 1);
    pass_days(&stage, 2);
    CHECK_INT(count_photos(&stage), 0);
    sign_in_again(&stage, 0);
    look_at_photo(&stage.liu, photos[0].id);
    CHECK_INT(stage.liu.status, 404);
    close_browser(&greeter);
    end(&stage);
}

/* Checks whether the browser is shown the photo on the request's page, on the photo's own page and
 * as a file. */
static void expect_photo(struct browser *browser, const struct request_photo *photo, bool is_shown)
{
    char path[64];
    snprintf(path, sizeof path, "/photo/%s", photo->id);
    look(browser, path);
    CHECK_INT(browser->status, is_shown ? 200 : 404);
    look_at_photo(browser, photo->id);
    CHECK_INT(browser->status, is_shown ? 200 : 404);
    snprintf(path, sizeof path, "/matter/%s", photo->ticket);
    look(browser, path);
    CHECK_INT(browser->status, 200);
    CHECK_INT(!lacks(browser, photo->id), is_shown);
}

static void test_a_confidential_request_gives_nothing_away(void)
{
    static struct stage stage;
    SCOPED_ARENA arena = {};
    struct request_photo *photos = nullptr;
    struct test_kiosk *kiosk = &stage.home.world.kiosks[0];
    const char *ticket = stage.home.ticket;
    begin(&stage);
    const char *other = arena_strdup(&arena, ticket);
    submit(&stage.liu, "value=\"take\"", "");
    world_settle(&stage.home.world);
    number_make(1, 4711, stage.home.ticket);
    world_do(kiosk->store, &kiosk->env, OP_FILE, ticket,
             ",\"request\":\"legal\",\"grid\":\"g1\",\"urgency\":\"u\"", PROOF_NONE);
    world_settle(&stage.home.world);
    look(&stage.liu, "");
    CHECK(strstr(strstr(stage.liu.html, "<main"), ticket) ==
          /* The confidential request is not listed, because being in the officer's list would
           * reveal which area it comes from. */
          nullptr);
    post(&stage.liu, arena_printf(&arena, "/matter/%s", ticket), "move=take");
    settle(&stage, &stage.liu, "p", "");
    CHECK_INT(request_photos_list(stage.hub, ticket, &arena, &photos), 1);
    expect_photo(&stage.liu, &photos[0], false);
    /* The photo is shown only while its own request is the one that the officer has opened. */
    const char *const opened[] = {other, ticket, other};
    for (size_t i = 0; i < sizeof opened / sizeof opened[0]; i++) {
        post(&stage.liu, "/open", arena_printf(&arena, "ticket=%s", opened[i]));
        expect_photo(&stage.liu, &photos[0], opened[i] == ticket);
    }
    CHECK_INT(
        world_int(stage.hub, "SELECT count(*) FROM op WHERE kind = 'open' AND code = 'accepted'"),
        3);
    end(&stage);
}

int main(void)
{
    test_she_sees_only_her_own_work();
    test_a_shut_curtain_becomes_an_alert();
    test_only_good_news_is_green();
    test_an_entry_counts_once_and_for_its_own_day();
    test_only_a_request_takes_photos();
    test_a_form_with_photos();
    test_who_sees_a_photo_and_for_how_long();
    test_a_confidential_request_gives_nothing_away();
    return check_done();
}
