/* The list of requests and a request's page without a browser: filters, rights, notes and calls. */
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/domain/number.h"
#include "core/pages/ringing.h"
#include "core/staff/envelope.h"
#include "core/staff/member.h"
#include "core/store/internal.h"
#include "core/store/records/promised.h"
#include "core/store/records/query.h"
#include "features/api_keys/api_key.h"
#include "features/requests/answers.h"
#include "hub/web/browser.h"
#include "lib/sqlite/db.h"
#include "service/staff_api/noted.h"
#include "support/check.h"

#define TERM(id, hours)                                                                            \
    "{\"id\":\"" id "\",\"name\":\"U\",\"within\":{\"unit\":\"hours\",\"n\":" #hours "}}"
#define REQUEST(id, more)                                                                          \
    ",[\"request\",\"" id "\",{\"id\":\"" id "\",\"station\":\"demo\",\"contact\":{\"phone\":"     \
    "\"optional\"},\"urgencies\":[" TERM("now", 2) "," TERM("today", 8) "," TERM(                  \
        "usual", 72) "]," more "}]"
#define FIELDS                                                                                     \
    "\"fields\":[{\"id\":\"what\",\"kind\":\"choice\",\"label\":\"Q\",\"options\":"                \
    "[{\"id\":\"leak\",\"name\":\"A leak\"}]},{\"id\":\"words\",\"kind\":\"text\",\"label\":\"W\"}]"

static const char content[] = REQUEST("repair", "\"name\":\"Repair\"," FIELDS)
    REQUEST("harm", "\"name\":\"Violence\",\"confidential\":true,\"shown\":\"Meeting\"," FIELDS)
        REQUEST("meet", "\"name\":\"Meeting\"," FIELDS);

struct stage {
    struct counter_world home;
    struct store *hub;
    struct browser greeter, head;
    struct arena arena;
    uint32_t filed;
    /* The resident's typed text for the next request that the test files, or NULL. */
    const char *words;
};

static void begin(struct stage *s)
{
    char badge[BADGE_CODE_SIZE];
    *s = (struct stage){.greeter = {.home = &s->home}, .head = {.home = &s->home}};
    start(&s->home);
    s->hub = s->home.world.hub.store;
    fixture_publish_changed(s->hub, 2, nullptr, nullptr, content);
    hire(&s->home, "wang", MEMBER_HEAD, badge);
    world_settle(&s->home.world);
    sign_in(&s->greeter, s->home.badge, pin);
    sign_in(&s->head, badge, pin);
    look(&s->greeter, "");
    look(&s->head, "");
}

static void end(struct stage *s)
{
    close_browser(&s->greeter);
    close_browser(&s->head);
    arena_fini(&s->arena);
    stop(&s->home);
}

/* Files a resident's request with a typed text and a phone number that is kept for 30 days. Returns
 * its ticket number. */
static const char *file(struct stage *s, const char *kind, const char *urgency, const char *grid)
{
    SCOPED_BUF personal = {};
    struct envelope envelope = {};
    struct verdict verdict;
    SCOPED_FREE unsigned char *box = nullptr;
    char *ticket = arena_alloc(&s->arena, TICKET_SIZE);
    struct apply_context context = {.arrived_at = ++s->home.world.clock.wall};
    number_make(1, ++s->filed, ticket);
    buf_printf(&personal, "{\"phone\":\"13800005678\",\"fields\":{\"words\":\"%s\"}}",
               s->words != nullptr ? s->words : "my kitchen");
    CHECK_INT(envelope_seal(s->hub, &s->home.world.hub.env, &contact_cost_least, &personal,
                            "13800005678", &box, &envelope),
              OK);
    envelope.erase_days = 30;
    const char *body = arena_printf(&s->arena,
                                    "{\"ticket\":\"%s\",\"request\":\"%s\",\"urgency\":\"%s\","
                                    "\"grid\":\"%s\",\"fields\":{\"what\":\"leak\"}}",
                                    ticket, kind, urgency, grid);
    CHECK_INT(store_submit(s->home.world.kiosks[0].store, OP_FILE, body, &envelope, &context,
                           nullptr, &verdict),
              OK);
    world_settle(&s->home.world);
    return ticket;
}

static void open_request(struct stage *s, struct browser *browser, const char *ticket)
{
    look(browser, arena_printf(&s->arena, "/matter/%s", ticket));
}

/* Posts these fields to the request's staff page, and follows the redirect. */
static void send(struct stage *s, struct browser *browser, const char *ticket, const char *fields)
{
    post(browser, arena_printf(&s->arena, "/matter/%s", ticket), fields);
    follow(browser);
}

static void resident_does(struct stage *s, enum op_kind kind, const char *ticket, const char *more)
{
    struct test_kiosk *kiosk = &s->home.world.kiosks[0];
    world_settle(&s->home.world);
    world_do(kiosk->store, &kiosk->env, kind, ticket, more, PROOF_GENUINE);
    world_settle(&s->home.world);
}

static bool lacks(const struct browser *browser, const char *text)
{
    return strstr(browser->html, text) == nullptr;
}

/* Returns the list's rows as digits, each the position in which that request was filed. "0" is the
 * fixture's own request. */
static const char *list(struct stage *s, struct browser *browser, const char *query)
{
    static const char link[] = "class=\"open\" href=\"/counter/matter/";
    const char *rows = "";
    look(browser, arena_printf(&s->arena, "/requests%s", query));
    for (const char *at = browser->html; (at = strstr(at, link)) != nullptr; at++) {
        const char *ticket = arena_strndup(&s->arena, at + strlen(link), TICKET_SIZE - 1);
        int64_t place = db_int(store_db(s->hub), -1,
                               "SELECT count(*) FROM request WHERE op <"
                               " (SELECT op FROM request WHERE ticket = ?1)",
                               "s", ticket);
        rows = arena_printf(&s->arena, "%s%d", rows, (int)place);
    }
    return rows;
}

static int64_t count_readings(struct stage *s, const char *member, const char *subject)
{
    return db_int(store_db(s->hub), 0,
                  "SELECT count(*) FROM report_access WHERE staff = ?1 AND subject = ?2", "ss",
                  member, subject);
}

/* ---- the list ---- */

static void test_order_tabs_and_filters(struct stage *s)
{
    const char *usual = file(s, "repair", "usual", "g1"), *today = file(s, "repair", "today", "g2");
    send(s, &s->head, s->home.ticket, "move=refuse&why=1");
    send(s, &s->greeter, usual, "move=take");
    /* Being overdue does not make a request urgent, and an urgent one is listed before it. */
    s->home.world.clock.wall += 9 * (instant)HOUR_S;
    file(s, "repair", "now", "g1");
    CHECK_STR(list(s, &s->greeter, ""), "321");
    CHECK(says(&s->greeter, "紧急</span>") && says(&s->greeter, "尽快</span>"));
    CHECK_STR(list(s, &s->greeter, "?view=overdue"), "2");
    CHECK(says(&s->greeter, "超时 1 小时") && lacks(&s->greeter, "紧急</span>"));
    CHECK_STR(list(s, &s->greeter, "?view=waiting"), "32");
    CHECK_STR(list(s, &s->greeter, "?view=mine"), "1");
    CHECK_STR(list(s, &s->greeter, "?grid=g1"), "31");
    CHECK_STR(list(s, &s->greeter, ""), "321"); /* The earlier filter is not remembered. */
    send(s, &s->head, today, "move=take");
    send(s, &s->head, today, "move=done&why=1");
    CHECK_STR(list(s, &s->greeter, "?view=settled"), "20");
    CHECK(says(&s->greeter, "晚了 1 小时"));
    CHECK_STR(list(s, &s->greeter, "?view=all"), "3120");
    CHECK_STR(list(s, &s->greeter, "?view=all&kind=hazard"), "0");
    CHECK_STR(list(s, &s->greeter, "?view=all&who=wang"), "2");
    CHECK_STR(list(s, &s->greeter, "?view=all&date=last_month"), "");
    CHECK_STR(list(s, &s->greeter, "?view=all&date=own&from=2026-11-24&to=2026-11-24"), "3120");
    CHECK_STR(list(s, &s->greeter, "?view=all&date=own&to=2026-11-23"), "");
    CHECK_STR(list(s, &s->greeter, "?grid=%22%3E%3Cb%3E&page=0&date=own&from=2026-02-30"), "31");
    CHECK(says(&s->greeter, "条件不对"));
}

static void test_a_request_stays_urgent_without_its_kind(struct stage *s)
{
    send(s, &s->head, s->home.ticket, "move=refuse&why=1");
    file(s, "repair", "today", "g1");
    s->home.world.clock.wall += 9 * (instant)HOUR_S;
    file(s, "repair", "now", "g1");
    fixture_publish_changed(s->hub, 3, nullptr, nullptr,
                            REQUEST("meet", "\"name\":\"Meeting\"," FIELDS));
    CHECK_STR(list(s, &s->greeter, ""), "21");
    CHECK(says(&s->greeter, "紧急</span>") && says(&s->greeter, "尽快</span>"));
}

/* clang-format off */
#define ROW(kind, id, more) \
    ",[\"" kind "\",\"" id "\",{\"id\":\"" id "\",\"station\":\"demo\",\"name\":\"N\"" more "}]"
#define SHOPPING(words, hours) ROW("request", "shop", ",\"urgencies\":[{\"id\":\"u\",\"name\":\"U\"," \
    "\"promise\":\"" words "\",\"within\":{\"unit\":\"hours\",\"n\":" #hours "}}]")
static const char bilingual[] = REQUEST("repair", "\"name\":\"R\",\"fields\":["
    "{\"id\":\"what\",\"kind\":\"choices\",\"label\":{\"zh\":\"哪里坏了\",\"en\":\"What?\"},"
    "\"options\":[{\"id\":\"leak\",\"name\":{\"zh\":\"漏水\",\"en\":\"A leak\"}}]},"
    "{\"id\":\"door\",\"kind\":\"place\",\"label\":\"住哪\"},"
    "{\"id\":\"words\",\"kind\":\"text\",\"label\":\"补充\"}]")
    ROW("plan", "m", ",\"points\":[{\"id\":\"p\",\"name\":{\"zh\":\"东门\",\"en\":\"East gate\"}}]")
    ROW("road", "r", ",\"landmarks\":[{\"id\":\"x\",\"crossing\":\"r\"}]")
    ROW("estate", "e", ",\"grid\":\"g1\"");
static const char with_steps[] =
    REQUEST("wish", "\"name\":\"W\"") REQUEST("join", "\"name\":\"J\"") REQUEST("post", "\"name\":\"P\"")
    ROW("page", "p", ",\"icon\":\"heart\",\"sections\":[]") ROW("occasion", "o", "")
    ROW("team", "t", ",\"page\":\"p\",\"join\":\"join\"") ROW("roster", "r", ",\"requests\":[\"post\"]")
    ROW("wall", "w", ",\"page\":\"p\",\"request\":\"wish\",\"neighbours\":\"support\",\"steps\":["
        "{\"id\":\"a\",\"name\":\"A\"},{\"id\":\"b\",\"name\":\"B\"}]");
/* clang-format on */

static struct ticket_view read_view(struct stage *s, struct store *store, const char *ticket)
{
    SCOPED_BUF json = {};
    struct ticket_view view = {};
    CHECK(query_ticket_json(store, ticket, &json, nullptr));
    CHECK_INT(ticket_view_parse(json.data, &s->arena, &view), OK);
    return view;
}

static void check_promise(struct stage *s, const char *ticket, const char *words,
                          const char *urgency, int hours)
{
    open_request(s, &s->head, ticket);
    CHECK(says(&s->head, words) && says(&s->head, arena_printf(&s->arena, "%s</span>", urgency)));
    struct store *const stores[] = {s->hub, s->home.world.kiosks[0].store};
    for (size_t i = 0; i < 2; i++) {
        struct ticket_view view = read_view(s, stores[i], ticket);
        const struct request_kind *kind =
            catalogue_find_request(store_catalogue(stores[i]), "shop");
        CHECK_INT(promised_read(kind, view.urgency, view.promised, &s->arena)->term.n, hours);
        CHECK_INT(view.due_at - view.waits_since, hours * (instant)HOUR_S);
    }
}

/* Opens the ticket's printable slip, and returns the SVG path of its QR code. */
static const char *print_slip(struct stage *s, const char *ticket, bool is_english)
{
    s->head.is_english = is_english;
    look(&s->head, arena_printf(&s->arena, "/slip/%s", ticket));
    const char *code = strstr(s->head.html, "<svg class=\"code\"");
    code = code != nullptr ? strstr(code, "<path d=") : nullptr;
    CHECK(code != nullptr);
    return code != nullptr ? arena_strndup(&s->arena, code, strcspn(code, ">")) : "";
}

static void test_the_desks_slip_has_the_promise_and_the_language(struct stage *s)
{
    fixture_publish_changed(s->hub, 3, nullptr, nullptr, SHOPPING("At your leisure", 72));
    CHECK_INT(store_setting_set(s->hub, "public_url", "HTTPS://YIZHAN.EXAMPLE"), OK);
    world_settle(&s->home.world);
    const char *ticket = file(s, "shop", "u", "g1"), *chinese = print_slip(s, ticket, false);
    CHECK(says(&s->head, "At your leisure"));
    CHECK(str_equal(print_slip(s, ticket, false), chinese));
    CHECK(!str_equal(print_slip(s, ticket, true), chinese));
}

static void test_a_promise_outlasts_its_content(struct stage *s)
{
    fixture_publish_changed(s->hub, 3, nullptr, nullptr, SHOPPING("This afternoon", 8));
    world_settle(&s->home.world);
    const char *early = file(s, "shop", "u", "g1");
    fixture_publish_changed(s->hub, 4, nullptr, nullptr, SHOPPING("At your leisure", 72));
    const char *offline = file(s, "shop", "u", "g1");
    const char *later = file(s, "shop", "u", "g1");
    for (int round = 0; round < 2; round++) {
        check_promise(s, early, "This afternoon", "尽快", 8);
        check_promise(s, offline, "This afternoon", "尽快", 8);
        check_promise(s, later, "At your leisure", "一般", 72);
        /* Prepare the loop's second pass with the data of an earlier release, which did not store
         * former urgencies. */
        db_script(
            store_db(s->hub),
            "DELETE FROM former_urgency; INSERT INTO due(kind, key, at) VALUES('promises', '', 1)");
        db_script(store_db(s->hub), "DELETE FROM feed WHERE tbl = 'former_urgency'");
        db_script(store_db(s->home.world.kiosks[0].store), "DELETE FROM former_urgency");
        world_hub_time(&s->home.world);
        world_settle(&s->home.world);
    }
    send(s, &s->head, early, "move=refuse&why=1");
    resident_does(s, OP_REOPEN, early, "");
    check_promise(s, early, "At your leisure", "一般", 72);
}

static void test_on_time_counts_by_the_first_promise(struct stage *s)
{
    const char *ticket = file(s, "repair", "now", "g1");
    instant first = read_view(s, s->hub, ticket).due_at;
    send(s, &s->head, ticket, "move=take");
    send(s, &s->head, ticket, "move=done&why=1");
    CHECK(says(&s->head, ">按时<") && lacks(&s->head, "最初答应"));
    s->home.world.clock.wall = first + HOUR_S;
    resident_does(s, OP_REOPEN, ticket, "");
    send(s, &s->head, ticket, "move=take&turn=again");
    send(s, &s->head, ticket, "move=done&why=1&turn=again");
    CHECK(says(&s->head, "按时吗") && says(&s->head, "晚了 1 小时") && says(&s->head, "最初答应"));
    world_settle(&s->home.world);
    CHECK_INT(read_view(s, s->home.world.kiosks[0].store, ticket).first_due_at, first);
}

static void test_english_answers_are_read_in_chinese(struct stage *s)
{
    static const char *const cases[][5] = {
        {"what", "[\"leak\"]", "\"What?\",\"A leak\"", "哪里坏了", "漏水"},
        {"what", "[\"leak\",\"lost\"]", "\"What?\",\"A leak, gas\"", "哪里坏了", "A leak, gas"},
        {"what", "[\"leak\"]", "\"旧问题\",\"旧答案\"", "旧问题", "旧答案"},
        {"door", "{\"point\":\"p\"}", "\"Where?\",\"N: East gate\"", "住哪", "N，东门附近"},
        {"door", "{\"point\":\"p\"}", "\"Where?\",\"Far: Pond\"", "住哪", "Far: Pond"},
        {"door", "{\"road\":\"r\",\"landmark\":\"x\"}", "\"Where?\",\"Junction\"", "住哪",
         "N和N的路口"},
        {"words", "\"leak\"", "\"More?\"", "补充", "leak"},
        {"door", "{\"estate\":\"e\",\"building\":3,\"unit\":2,\"room\":\"501\"}",
         "\"Where?\",\"Building 3\"", "住哪", "N 3 号楼 2 单元 501 室"}};
    const char *ticket = file(s, "repair", "usual", "g1");
    fixture_publish_changed(s->hub, 3, nullptr, nullptr, bilingual);
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        const char *const *one = cases[i];
        json_auto_t *part =
            json_loads(arena_printf(&s->arena, "{\"fields\":{\"%s\":%s},\"shown\":{\"%s\":[%s]}}",
                                    one[0], one[1], one[0], one[2]),
                       0, nullptr);
        json_t *zh = answers_read(s->hub, ticket, part, LANG_ZH),
               *en = answers_read(s->hub, ticket, part, LANG_EN);
        CHECK_STR(json_string_value(json_array_get(json_array_get(zh, 0), 0)), one[3]);
        CHECK_STR(json_string_value(json_array_get(json_array_get(zh, 0), 1)), one[4]);
        CHECK(str_starts(one[2] + 1, json_string_value(json_array_get(json_array_get(en, 0), 0))));
        json_decref(zh);
        json_decref(en);
    }
}

static void test_the_kiosks_list_marks_a_crisis(struct stage *s)
{
    file(s, "repair", "usual", "g1");
    s->words = "我不想活了";
    file(s, "harm", "usual", "g1");
    const char *mark = arena_printf(&s->arena, "{\"!%s\":1}", file(s, "repair", "usual", "g1"));
    for (int may_read = 0; may_read < 2; may_read++) {
        SCOPED_BUF json = {};
        struct desk desk = {.store = s->hub, .keys = &s->home.world.hub.keys};
        CHECK(member_find(s->hub, may_read ? "wang" : "li", &desk.member));
        noted_put(&desk, &json);
        CHECK_STR(json.data, may_read ? mark : "{}");
    }
}

static void press_main(struct stage *s, const char *ticket)
{
    static const char link[] = "primary\" href=\"/counter";
    open_request(s, &s->head, ticket);
    const char *actions = strstr(s->head.html, "line end actions");
    const char *at = actions != nullptr ? strstr(actions, link) : nullptr;
    CHECK(at != nullptr);
    at = at != nullptr ? at + strlen(link) : "";
    look(&s->head, arena_strndup(&s->arena, at, strcspn(at, "\"")));
}

static void test_the_main_button_is_the_next_step(struct stage *s)
{
    fixture_publish_changed(s->hub, 3, nullptr, nullptr, with_steps);
    world_settle(&s->home.world);
    const char *ticket = file(s, "wish", "usual", "g1");
    send(s, &s->head, ticket, "move=take");
    look(&s->head, arena_printf(&s->arena, "/matter/%s/done", ticket));
    CHECK(says(&s->head, "还没上墙"));
    press_main(s, ticket);
    submit(&s->head, "value=\"posting.save\"", "part=posting.save&f.words=A+new+lamp");
    press_main(s, ticket);
    CHECK(says(&s->head, "A new lamp") && strstr(s->head.address, "/walls/w/") != nullptr);

    ticket = file(s, "join", "usual", "g1");
    send(s, &s->head, ticket, "move=take");
    look(&s->head, arena_printf(&s->arena, "/matter/%s/done", ticket));
    CHECK(says(&s->head, "还没加进名单") && lacks(&s->head, "primary large"));
    CHECK(says(&s->head, "primary\" href=\"/counter/ledger/volunteers/from/"));
    press_main(s, ticket);
    submit(&s->head, "value=\"volunteer.save\"", "part=volunteer.save&f.name=Zhao&f.kind=resident");
    follow(&s->head);
    CHECK(says(&s->head, "已经加进名单"));
    CHECK_INT(world_int(s->hub, "SELECT count(*) FROM volunteer"), 1);
    press_main(s, ticket);
    CHECK(strstr(s->head.address, "/done") != nullptr && lacks(&s->head, "还没加进名单"));

    ticket = file(s, "post", "usual", "g1");
    send(s, &s->head, ticket, "move=take");
    press_main(s, ticket);
    CHECK(says(&s->head, "roster.save") && says(&s->head, "13800005678"));
}

static void test_own_words_need_the_right_and_are_recorded(struct stage *s)
{
    const char *ticket = file(s, "repair", "usual", "g1");
    const char *page = arena_printf(&s->arena, "matter/%s", ticket);
    send(s, &s->head, ticket, "move=take");
    list(s, &s->greeter, "");
    CHECK(says(&s->greeter, ">A leak</a>") && lacks(&s->greeter, "my kitchen"));
    open_request(s, &s->greeter, ticket);
    CHECK(lacks(&s->greeter, "my kitchen") && lacks(&s->greeter, "5678"));
    CHECK_INT(count_readings(s, "li", "requests") + count_readings(s, "li", page), 0);
    list(s, &s->head, "");
    CHECK(says(&s->head, "my kitchen"));
    CHECK_INT(count_readings(s, "wang", "requests"), 1);
    /* Taking the request showed the manager the phone number, which is one entry in the access
     * log. */
    CHECK_INT(count_readings(s, "wang", page), 1);

    /* A member who may take a waiting request can read its words, but must give a reason to see its
     * phone number. */
    ticket = file(s, "repair", "usual", "g1");
    page = arena_printf(&s->arena, "matter/%s", ticket);
    list(s, &s->greeter, "");
    CHECK(says(&s->greeter, "my kitchen"));
    CHECK_INT(count_readings(s, "li", "requests"), 1);
    open_request(s, &s->greeter, ticket);
    CHECK(says(&s->greeter, "my kitchen") && says(&s->greeter, "为什么要看"));
    CHECK(lacks(&s->greeter, "5678"));
    CHECK_INT(count_readings(s, "li", page), 1);
    open_request(s, &s->head, ticket);
    CHECK(lacks(&s->head, "5678") && says(&s->head, "为什么要看"));
    send(s, &s->greeter, ticket, "move=take");
    CHECK(says(&s->greeter, "href=\"tel:13800005678\""));
    send(s, &s->greeter, ticket, "move=transfer&to=wang&why=5");
    CHECK(says(&s->greeter, "<b>li</b> 转给 <b>wang</b>") && lacks(&s->greeter, "5678"));
}

static void test_a_confidential_request_looks_like_its_companion(struct stage *s)
{
    const char *harm = file(s, "harm", "now", "g1");
    file(s, "meet", "now", "g1");
    CHECK_STR(list(s, &s->head, "?kind=meet"), "12");
    CHECK(lacks(&s->head, "Violence") && lacks(&s->head, "harm") && lacks(&s->head, "A leak"));
    CHECK(lacks(&s->head, "紧急</span>"));
    CHECK_STR(list(s, &s->head, "?kind=harm"), "12");
    CHECK_STR(list(s, &s->head, "?grid=g1"), "0");
    send(s, &s->greeter, harm, "move=transfer&to=li&why=5");
    CHECK(says(&s->greeter, "notice bad"));
    send(s, &s->head, harm, "move=take");
    CHECK(lacks(&s->head, "5678"));
    submit(&s->head, "/counter/open", "");
    follow(&s->head);
    CHECK(says(&s->head, "5678"));
    send(s, &s->head, harm, "move=reply&text=come+on+Monday");
    send(s, &s->greeter, harm, "move=request_note&text=curious");
    CHECK(says(&s->greeter, "notice bad"));
    CHECK(lacks(&s->greeter, "Monday") && lacks(&s->greeter, "Violence"));
}

static void test_a_request_is_passed_to_another_system(struct stage *s)
{
    char text[API_KEY_TEXT_SIZE];
    struct api_key keys[] = {{.name = "<City>", .stations = "demo", .rights = "read move"},
                             {.name = "Reader", .rights = "read"},
                             {.name = "Distant", .stations = "other", .rights = "read move"},
                             {.name = "Revoked", .rights = "read move"}};
    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
        CHECK_INT(api_key_add(s->hub, &keys[i], text), OK);
    }
    CHECK_INT(api_key_revoke(s->hub, keys[3].id), OK);
    look(&s->head, arena_printf(&s->arena, "/matter/%s/transfer", file(s, "harm", "now", "g1")));
    CHECK(says(&s->head, "name=\"to\"") && lacks(&s->head, " (API)"));
    const char *ticket = file(s, "repair", "usual", "g1");
    look(&s->head, arena_printf(&s->arena, "/matter/%s/transfer", ticket));
    CHECK(says(&s->head, "value=\"&lt;City&gt; (API)\" required>&lt;City&gt; (API)</label>"));
    CHECK(lacks(&s->head, "Reader (API)") && lacks(&s->head, "Distant (API)") &&
          lacks(&s->head, "Revoked (API)"));
    send(s, &s->head, ticket, "move=transfer&to=%3CCity%3E+%28API%29&why=5");
    CHECK(says(&s->head, "<b>wang</b> 转给 <b>&lt;City&gt; (API)</b>"));
    CHECK_INT(api_key_count_open(s->hub, &keys[0]), 1);
}

static int64_t count_steps(struct stage *s)
{
    return world_int(s->hub, "SELECT sum(nstep) FROM sqlite_stmt WHERE busy = 0");
}

/* Inserts settled copies of the fixture's request, numbered from `first` to `last`, each filed an
 * hour before the previous one. */
static void pile_up(struct stage *s, int64_t first, int64_t last)
{
    db_run(store_db(s->hub),
           "WITH RECURSIVE n(i) AS (SELECT ?1 UNION ALL SELECT i + 1 FROM n WHERE i < ?2)"
           " INSERT INTO request(op, ticket, kiosk, kind, grid, urgency, state, filed_at, due_at,"
           " closed_at) SELECT -i, 'P' || i, kiosk, kind, grid, urgency,"
           " CASE i % 3 WHEN 0 THEN 'done' ELSE 'confirmed' END, filed_at - 86400 - i * 3600, 1,"
           " filed_at - 86400 - i * 3600 FROM n, request WHERE ticket = ?3",
           "iis", first, last, s->home.ticket);
    CHECK_INT(db_status(store_db(s->hub)), OK);
}

static void test_the_work_does_not_grow_with_the_years(struct stage *s)
{
    static const char *const queries[] = {"", "?view=settled", "?view=all&page=3",
                                          "?view=settled&date=today"};
    int64_t steps[2][sizeof queries / sizeof queries[0]];
    db_script(store_db(s->hub), "PRAGMA foreign_keys = OFF");
    for (int round = 0; round < 2; round++) {
        pile_up(s, round == 0 ? 1 : 12001, round == 0 ? 12000 : 100000);
        for (size_t i = 0; i < sizeof queries / sizeof queries[0]; i++) {
            int64_t before = count_steps(s);
            look(&s->head, arena_printf(&s->arena, "/requests%s", queries[i]));
            steps[round][i] = count_steps(s) - before;
            CHECK(round == 0 || steps[1][i] < steps[0][i] * 11 / 10);
        }
    }
    list(s, &s->head, "?view=settled&page=2");
    CHECK(says(&s->head, "999+") && says(&s->head, "page=3") && says(&s->head, "上一页"));
    look(&s->head, "/requests.xlsx?view=all");
    CHECK_INT(s->head.status, 422);
    db_run(store_db(s->hub), "DELETE FROM request WHERE op < 0", "");
}

static int64_t count_steps_of(struct stage *s, const char *path)
{
    look(&s->head, path);
    int64_t before = count_steps(s);
    look(&s->head, path);
    CHECK_INT(s->head.status, 200);
    return count_steps(s) - before;
}

static void test_the_work_does_not_grow_with_other_stations(struct stage *s)
{
    constexpr int OTHERS = 2000;
    static const char *const paths[] = {"", "/requests", "/tell", "/admin", "/ledger/alarm"};
    int64_t steps[sizeof paths / sizeof paths[0]];
    struct db *db = store_db(s->hub);
    const char *urgent = file(s, "repair", "now", "g1");
    db_script(db, "PRAGMA foreign_keys = OFF");
    db_run(db,
           "INSERT INTO kiosk(id, station, number, key, state, enrolled_at, incarnation, chain,"
           " last_contact) VALUES('far-1', 'far', 999, x'', 'retired', 0, 1, x'', 0)",
           "");
    for (size_t i = 0; i < sizeof paths / sizeof paths[0]; i++) {
        steps[i] = count_steps_of(s, paths[i]);
    }
    db_run(db,
           "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < ?1)"
           " INSERT INTO request(op, ticket, kiosk, kind, grid, urgency, state, filed_at, due_at)"
           " SELECT -i, 'P' || i, 'far-1', kind, grid, urgency, state, filed_at, due_at"
           " FROM n, request WHERE ticket = ?2",
           "is", (int64_t)OTHERS, urgent);
    CHECK_INT(db_changes(db), OTHERS);
    for (size_t i = 0; i < sizeof paths / sizeof paths[0]; i++) {
        CHECK_STR(count_steps_of(s, paths[i]) < steps[i] + OTHERS
                      ? ""
                      : arena_printf(&s->arena, "/counter%s", paths[i]),
                  "");
        CHECK(says(&s->head, arena_printf(&s->arena, "/matter/%s#matter", urgent)));
    }
    db_run(db, "DELETE FROM request WHERE op < 0", "");
    db_run(db, "DELETE FROM kiosk WHERE id = 'far-1'", "");
}

static void remind_loudly(struct ledger_call *call)
{
    ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                           .id = "loud",
                                           .label = "Loud",
                                           .tone = OUTLINE_WRONG,
                                           .state = OUTLINE_CHOSEN,
                                           .go = "loud"});
}

/* Only one group of staff pages, RINGING_LEDGER, may have reminders that make the page ring. The
 * alerts ask no other group, so such a reminder elsewhere would be lost. */
static void test_only_one_ledger_may_ring(struct stage *s)
{
    struct ledger ledger = {.word = RINGING_LEDGER, .remind = remind_loudly};
    const struct mechanism *const alone[] = {&(struct mechanism){.ledger = &ledger}, nullptr};
    const struct mechanism *const *all = s->hub->mechanisms;
    struct ledger_asker asker = {.store = s->hub, .member = &(struct member){.station = "demo"}};
    int ended = 0;
    CHECK(store_catalogue(s->hub) != nullptr);
    s->hub->mechanisms = alone;
    CHECK_INT(ledger_list_ringing(&asker, "", &s->arena).n, 1);
    ledger.word = "loud";
    CHECK_INT(ledger_list_ringing(&asker, "", &s->arena).n, 0);
    pid_t child = fork();
    if (child == 0) {
        (void)setrlimit(RLIMIT_CORE, &(struct rlimit){});
        ledger_put_reminders(&asker, "", &(struct buf){});
        _exit(0);
    }
    CHECK(waitpid(child, &ended, 0) == child && WIFSIGNALED(ended) && WTERMSIG(ended) == SIGABRT);
    s->hub->mechanisms = all;
}

/* ---- notes, replies and calls ---- */

static int64_t count_kept_notes(struct stage *s)
{
    return world_int(s->hub, "SELECT count(e.box) FROM request_note n JOIN envelope e USING(op)");
}

static void let_days_pass(struct stage *s, int days)
{
    for (int i = 0; i < days; i++) {
        pass(&s->home, 24 * 60 * (int64_t)MINUTE_MS);
        world_hub_time(&s->home.world);
    }
}

static void test_a_reply_reaches_the_resident_and_a_note_never(struct stage *s)
{
    SCOPED_BUF told = {};
    const char *ticket = file(s, "repair", "usual", "g1");
    send(s, &s->greeter, ticket, "move=request_note&text=rang+again&turn=1");
    send(s, &s->greeter, ticket, "move=request_note&text=rang+again&turn=1");
    send(s, &s->greeter, ticket, "move=request_note&text=other+tab&turn=1");
    CHECK_INT(count_kept_notes(s), 2);
    send(s, &s->greeter, ticket, "move=reply&text=a+colleague+answers");
    send(s, &s->head, ticket, "move=request_note&text=+%0A");
    CHECK(says(&s->head, "notice bad"));
    send(s, &s->head, ticket, "move=reply&text=at+eleven");
    send(s, &s->head, ticket, "move=take");
    send(s, &s->head, ticket, "move=done&why=0&note=mended&text=hard+of+hearing");
    CHECK(says(&s->head, "rang again") && says(&s->head, "hard of hearing"));
    open_request(s, &s->greeter, ticket);
    CHECK(says(&s->greeter, "rang again") && lacks(&s->greeter, "hard of hearing"));
    world_settle(&s->home.world);
    CHECK(query_ticket_opened_json(s->hub, &s->home.world.hub.keys, ticket, &told, nullptr));
    CHECK(strstr(told.data, "at eleven") != nullptr && strstr(told.data, "mended") != nullptr);
    CHECK(strstr(told.data, "a colleague answers") != nullptr);
    CHECK(strstr(told.data, "again") == nullptr && strstr(told.data, "hearing") == nullptr);
    CHECK_INT(world_int(s->hub, "SELECT count(*) FROM op WHERE body LIKE '%hearing%'"), 0);
}

static void test_typed_words_are_for_those_who_may_read_the_request(struct stage *s)
{
    const char *ticket = file(s, "repair", "usual", "g1");
    send(s, &s->greeter, ticket, "move=take");
    send(s, &s->greeter, ticket, "move=transfer&why=0&note=her+own+words&to=wang");
    send(s, &s->head, ticket, "move=take");
    send(s, &s->head, ticket, "move=done&why=0&note=the+daughter+came");
    CHECK(says(&s->head, "her own words") && says(&s->head, "the daughter came"));
    CHECK(lacks(&s->head, "said inside"));
    open_request(s, &s->greeter, ticket);
    CHECK(says(&s->greeter, "her own words") && says(&s->greeter, "这段话只给"));
    CHECK(lacks(&s->greeter, "daughter"));
    CHECK_INT(world_int(s->hub, "SELECT count(*) FROM op WHERE body LIKE '%daughter%'"), 0);
}

static void test_notes_are_erased_with_their_request(struct stage *s)
{
    const char *ticket = file(s, "repair", "usual", "g1");
    send(s, &s->head, ticket, "move=take&text=first");
    send(s, &s->head, ticket, "move=done&why=1&text=second");
    let_days_pass(s, 20);
    resident_does(s, OP_REOPEN, ticket, "");
    let_days_pass(s, 40);
    CHECK_INT(count_kept_notes(s), 2);
    resident_does(s, OP_WITHDRAW, ticket, "");
    let_days_pass(s, 29);
    CHECK_INT(count_kept_notes(s), 2);
    let_days_pass(s, 3);
    CHECK_INT(count_kept_notes(s), 0);
}

static void test_a_refused_move_keeps_its_words(struct stage *s)
{
    const char *ticket = file(s, "repair", "usual", "g1");
    send(s, &s->greeter, ticket, "move=take");
    look(&s->greeter, arena_printf(&s->arena, "/matter/%s/done", ticket));
    submit(&s->greeter, "value=\"done\"", "why=0&note=&text=for+us");
    follow(&s->greeter);
    CHECK(says(&s->greeter, "notice bad") && says(&s->greeter, "for us</textarea>"));
    CHECK_INT(count_kept_notes(s), 0);
    submit(&s->greeter, "value=\"done\"", "why=2&note=Ring+us.");
    follow(&s->greeter);
    CHECK(says(&s->greeter, "已上门处理好。Ring us."));
    post(&s->greeter, arena_printf(&s->arena, "/matter/%s", ticket), "text=no+button");
    CHECK_INT(s->greeter.status, 400);
}

static void test_a_bad_rating_asks_for_a_call_back(struct stage *s)
{
    const char *tickets[] = {file(s, "repair", "usual", "g1"), file(s, "repair", "usual", "g1"),
                             s->home.ticket};
    for (size_t i = 0; i < 3; i++) {
        send(s, &s->head, tickets[i], "move=take");
        send(s, &s->head, tickets[i], "move=done&why=1");
        resident_does(s, OP_RATE, tickets[i], i == 1 ? ",\"rating\":3" : ",\"rating\":1");
    }
    /* The fixture's own request is not among those to call back, because it has no phone number. */
    CHECK_STR(list(s, &s->head, "?view=call"), "1");
    CHECK(says(&s->head, "很差，要回访"));
    CHECK_STR(list(s, &s->greeter, "?view=call"), "");
    send(s, &s->head, tickets[1], "move=call_back&result=reached");
    CHECK(says(&s->head, "notice bad"));
    open_request(s, &s->head, tickets[0]);
    submit(&s->head, "value=\"call_back\"", "result=reached&text=still+drips");
    follow(&s->head);
    CHECK(says(&s->head, "<b>wang</b> 看到评价后回访了居民") && says(&s->head, "still drips"));
    CHECK_STR(list(s, &s->head, "?view=call"), "");
    resident_does(s, OP_REOPEN, tickets[0], "");
    send(s, &s->head, tickets[0], "move=take&turn=again");
    CHECK(says(&s->head, "重办之前评的"));
    send(s, &s->head, tickets[0], "move=done&why=1&turn=again");
    resident_does(s, OP_RATE, tickets[0], ",\"rating\":2");
    CHECK_STR(list(s, &s->head, "?view=call"), "1");
}

static void test_an_export_is_recorded_first(struct stage *s)
{
    s->head.is_writer_busy = true;
    look(&s->head, "/requests.xlsx?view=all");
    CHECK_INT(s->head.status, 503);
    CHECK(says(&s->head, "<!doctype html>") && says(&s->head, "现在记不下来"));
    s->head.is_writer_busy = false;
    look(&s->head, "/requests.xlsx?view=all");
    CHECK_INT(count_readings(s, "wang", "requests.xlsx?view=all"), 1);
    follow(&s->head);
    CHECK(s->head.status == 200 && str_starts(s->head.html, "PK"));
}

int main(void)
{
    static void (*const tests[])(struct stage *s) = {
        test_order_tabs_and_filters,
        test_a_request_stays_urgent_without_its_kind,
        test_the_desks_slip_has_the_promise_and_the_language,
        test_a_promise_outlasts_its_content,
        test_on_time_counts_by_the_first_promise,
        test_english_answers_are_read_in_chinese,
        test_the_main_button_is_the_next_step,
        test_the_kiosks_list_marks_a_crisis,
        test_own_words_need_the_right_and_are_recorded,
        test_a_confidential_request_looks_like_its_companion,
        test_a_request_is_passed_to_another_system,
        test_the_work_does_not_grow_with_the_years,
        test_the_work_does_not_grow_with_other_stations,
        test_only_one_ledger_may_ring,
        test_a_reply_reaches_the_resident_and_a_note_never,
        test_typed_words_are_for_those_who_may_read_the_request,
        test_notes_are_erased_with_their_request,
        test_a_refused_move_keeps_its_words,
        test_a_bad_rating_asks_for_a_call_back,
        test_an_export_is_recorded_first,
    };
    static struct stage stage;
    for (size_t i = 0; i < sizeof tests / sizeof tests[0]; i++) {
        fixture_insist_on_sqlite(tests[i] == test_the_work_does_not_grow_with_the_years ||
                                 tests[i] == test_the_work_does_not_grow_with_other_stations ||
                                 tests[i] == test_only_one_ledger_may_ring);
        begin(&stage);
        tests[i](&stage);
        end(&stage);
    }
    return check_done();
}
