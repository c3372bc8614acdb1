/* Tests what staff record from a resident's phone call, how a request is judged as on time or late,
 * and recounting a past month. */
#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/domain/number.h"
#include "core/i18n/msg/figures.h"
#include "core/i18n/msg/results.h"
#include "core/spreadsheet/spreadsheet.h"
#include "core/staff/member.h"
#include "core/store/internal.h"
#include "core/store/records/query.h"
#include "features/escalation/request_gist.h"
#include "features/jobs/job.h"
#include "features/riders/concern.h"
#include "features/riders/sighting.h"
#include "features/stats/indicators/count.h"
#include "features/stats/indicators/outcomes.h"
#include "features/stats/reports/order.h"
#include "features/wardens/view.h"
#include "hub/web/browser.h"
#include "service/public/ticket.h"
#include "service/staff_api/desk.h"
#include "support/check.h"

#define FORMAT(...) arena_printf(&s->arena, __VA_ARGS__)
/* clang-format off */
#define ROW(kind, id, more)                                                                        \
    ",[\"" kind "\",\"" id "\",{\"id\":\"" id "\",\"station\":\"demo\",\"name\":\"" id "\"" more "}]"
#define FORM(id, promise, more)                                                                    \
    ROW("request", id, ",\"contact\":{\"phone\":\"optional\"},\"urgencies\":[{\"id\":\"u\","       \
        "\"name\":\"U\",\"within\":{\"unit\":\"hours\",\"n\":2}" promise "}]" more)
#define FIGURE(id, more) ROW("figure", id, ",\"counts\":\"" id "\"" more)
#define CONTENT(option, promise)                                                                   \
    FORM("order", "", ",\"fields\":[{\"id\":\"what\",\"kind\":\"choice\",\"label\":\"要什么\","     \
         "\"options\":[{\"id\":\"a\",\"name\":" option "}]}]")                                     \
    FORM("voice", "", ",\"in_public\":{\"answer_hours\":1},"                                       \
         "\"fields\":[{\"id\":\"what\",\"kind\":\"choice\","                                       \
         "\"label\":\"要什么\",\"options\":[{\"id\":\"a\",\"urgency\":\"u\",\"name\":" option "}]}," \
         "{\"id\":\"at\",\"kind\":\"place\",\"class\":\"open\",\"label\":\"在哪里\"}]")            \
    FORM("visit", promise, "") FORM("wish", "", "") FORM("claim", "", "") FORM("meet", "", "")     \
    FORM("harm", "", ",\"confidential\":true,\"shown\":\"meet\"") ROW("grid", "g1", ",\"plan\":\"-\"") \
    ROW("wall", "wishes", ",\"page\":\"p\",\"request\":\"wish\",\"neighbours\":\"claim\","         \
        "\"answers\":\"claim\",\"steps\":[{\"id\":\"a\",\"name\":\"A\"},{\"id\":\"b\",\"name\":\"B\"}]") \
    FORM("note", "", ",\"for_messages\":true,\"wording\":{\"done\":{\"name\":\"回话了\"}}")        \
    FORM("praise", ",\"reply\":true", "") ROW("partner", "estate", "")                             \
    FIGURE("open", "") FIGURE("unanswered", "")                                                    \
    FIGURE("filed", "") FIGURE("settled", "") FIGURE("rated", "") FIGURE("overdue", "")            \
    FIGURE("settled-in-time", ",\"share_of\":\"settled\"")                                         \
    FIGURE("satisfied", ",\"share_of\":\"rated\"")                                                 \
    ROW("report", "month", ",\"columns\":[{\"name\":\"now\"}],\"rows\":[{\"figure\":\"filed\"},"   \
        "{\"figure\":\"settled\"},{\"figure\":\"settled-in-time\"},{\"figure\":\"satisfied\"}]")
static const char first_content[] = CONTENT("{\"zh\":\"面粉\",\"en\":\"Flour\"}", ",\"arrival\":true");
static const char later_content[] = CONTENT("{\"zh\":\"食用油\",\"en\":\"Oil\"}", "");
/* clang-format on */

struct stage {
    struct counter_world home;
    struct store *hub;
    struct test_kiosk *kiosk;
    struct browser greeter, head;
    char badge[BADGE_CODE_SIZE];
    struct arena arena;
    uint32_t filed, sent;
};

static void wait_hours(struct stage *s, int hours)
{
    pass(&s->home, (int64_t)hours * 60 * MINUTE_MS);
    world_settle(&s->home.world);
    close_browser(&s->head);
    s->head = (struct browser){.home = &s->home};
    sign_in(&s->head, s->badge, pin);
    look(&s->head, "");
}

static void begin(struct stage *s)
{
    *s = (struct stage){.greeter = {.home = &s->home}};
    start(&s->home);
    s->hub = s->home.world.hub.store;
    s->kiosk = &s->home.world.kiosks[0];
    fixture_publish_changed(s->hub, 2, nullptr, nullptr, first_content);
    hire(&s->home, "wang", MEMBER_HEAD, s->badge);
    wait_hours(s, 0);
    sign_in(&s->greeter, s->home.badge, pin);
    look(&s->greeter, "");
    /* Staff decline the request that the fixture has filed, because it would otherwise become
     * overdue and change the figures. */
    move(&s->head, "refuse", "&note=no");
}

static void end(struct stage *s)
{
    close_browser(&s->greeter);
    close_browser(&s->head);
    arena_fini(&s->arena);
    stop(&s->home);
}

/* Makes a resident's op on the ticket at the kiosk, and syncs afterwards. Until then the kiosk has
 * not heard of any staff action since its last op. */
static void resident_does(struct stage *s, enum op_kind kind, const char *ticket, const char *more)
{
    world_do(s->kiosk->store, &s->kiosk->env, kind, ticket, more, PROOF_GENUINE);
    world_settle(&s->home.world);
}

static const char *file(struct stage *s, const char *kind, const char *more)
{
    char *ticket = arena_alloc(&s->arena, TICKET_SIZE);
    number_make(1, ++s->filed, ticket);
    resident_does(s, OP_FILE, ticket,
                  FORMAT(",\"request\":\"%s\",\"urgency\":\"u\"%s", kind, more));
    return ticket;
}

static void send(struct stage *s, struct browser *browser, const char *ticket, const char *move)
{
    look(browser, FORMAT("/matter/%s", ticket));
    post(browser, FORMAT("/matter/%s", ticket), FORMAT("turn=%u&move=%s", ++s->sent, move));
    if (browser->location[0] != '\0') {
        follow(browser);
    }
}

static const char *complete(struct stage *s, const char *ticket)
{
    send(s, &s->head, ticket, "take");
    send(s, &s->head, ticket, "done&why=1");
    world_settle(&s->home.world);
    return ticket;
}

/* Returns a text such as "confirmed 5 1": the state, the rating, and whether staff entered the
 * rating for the resident. */
static const char *read_state(struct stage *s, const char *ticket)
{
    struct query *row = db_query(
        s->hub->db, "SELECT state, rating, rating_by_staff FROM report_request WHERE ticket = ?1",
        "s", ticket);
    const char *state = query_next(row) ? FORMAT("%s %d %d", query_text(row, 0),
                                                 (int)query_int(row, 1), (int)query_int(row, 2))
                                        : "";
    query_end(row);
    return state;
}

static struct ticket_view read_slip(struct stage *s, struct store *store, const char *ticket)
{
    SCOPED_BUF json = {};
    struct ticket_view view = {};
    world_settle(&s->home.world);
    CHECK(query_ticket_json(store, ticket, &json, nullptr) &&
          ticket_view_parse(json.data, &s->arena, &view) == OK);
    return view;
}

/* Returns whether the ticket's description has this label, both at the hub and at an offline
 * kiosk. */
static bool slip_says(struct stage *s, const char *ticket, const char *label)
{
    int found = 0;
    struct store *const stores[] = {s->hub, s->kiosk->store};
    for (size_t i = 0; i < 2; i++) {
        struct ticket_view view = read_slip(s, stores[i], ticket);
        struct ticket_reading reading =
            public_ticket_read(stores[i], &view, LANG_ZH, s->home.world.clock.wall, &s->arena);
        const struct ticket_description *told = ticket_describe(&reading);
        for (size_t k = 0; k < told->lines_n; k++) {
            found += str_equal(told->lines[k].label, label);
        }
    }
    return found == 2;
}

static struct amount count_figure(struct stage *s, const char *id)
{
    instant now = s->home.world.clock.wall;
    return count_amount(count_begin(s->hub, nullptr, "demo", now, &s->arena),
                        catalogue_find_figure(store_catalogue(s->hub), "demo", id),
                        months_around(day_of_instant(now), A_MONTH), WHOLE_STATION);
}

/* ---- callers ---- */

static void test_the_residents_own_word_replaces_a_noted_one(struct stage *s)
{
    const char *ticket = complete(s, file(s, "order", ""));
    look(&s->greeter, FORMAT("/matter/%s", ticket));
    submit(&s->greeter, "value=\"confirm\"", "rating=5");
    follow(&s->greeter);
    CHECK(says(&s->greeter, "替居民确认了。") && says(&s->greeter, "</b> 替居民确认办好了"));
    CHECK_STR(read_state(s, ticket), "confirmed 5 1");
    CHECK_INT(world_int(s->hub, "SELECT count(*) FROM op WHERE kind = 'confirm' AND helper = 'li'"),
              1);
    submit(&s->greeter, "value=\"rate\"", "rating=4");
    CHECK_STR(read_state(s, ticket), "confirmed 4 1");
    CHECK(slip_says(s, ticket, "替您记的评价"));
    CHECK_INT(count_figure(s, "rated").noted, 1);

    resident_does(s, OP_CONFIRM, ticket, ",\"rating\":2");
    CHECK_STR(read_state(s, ticket), "confirmed 2 0");
    send(s, &s->greeter, ticket, "rate&rating=5");
    CHECK_STR(read_state(s, ticket), "confirmed 2 0");
    CHECK(says(&s->greeter, "不好") && strstr(s->greeter.html, "居民来电话时") == nullptr);
    CHECK(count_figure(s, "rated").n == 1 && count_figure(s, "rated").noted == 0);
}

static void test_staff_never_replace_her_rating(struct stage *s)
{
    const char *ticket = complete(s, file(s, "order", ""));
    resident_does(s, OP_RATE, ticket, ",\"rating\":1");
    send(s, &s->greeter, ticket, "confirm&rating=5");
    CHECK_STR(read_state(s, ticket), "done 1 0");
    send(s, &s->head, ticket, "follow_up&note=satisfied");
    CHECK_STR(read_state(s, ticket), "confirmed 1 0");
}

static void test_she_can_reopen_what_staff_confirmed(struct stage *s)
{
    const char *good = complete(s, file(s, "order", "")), *bad = complete(s, file(s, "order", ""));
    send(s, &s->greeter, good, "confirm&rating=5");
    send(s, &s->greeter, bad, "confirm&rating=2");
    send(s, &s->greeter, bad, "rate&rating=1");
    world_settle(&s->home.world);
    resident_does(s, OP_REOPEN, good, "");
    resident_does(s, OP_REOPEN, bad, "");
    CHECK_STR(read_state(s, good), "filed 0 0");
    CHECK(count_figure(s, "rated").n == 1 && count_figure(s, "rated").noted == 1);
    CHECK_INT(count_figure(s, "satisfied").n, 0);
}

/* A kiosk of release 0.6 reads only a ticket's "state" and "rating", and sends the same ops as this
 * test. */
static void test_an_older_kiosk_takes_part(struct stage *s)
{
    const char *rung = complete(s, file(s, "order", "")),
               *offline = complete(s, file(s, "order", ""));
    send(s, &s->greeter, offline, "confirm&rating=5");
    resident_does(s, OP_CONFIRM, offline, ",\"rating\":3");
    CHECK_STR(read_state(s, offline), "confirmed 3 0");
    send(s, &s->head, rung, "follow_up&note=satisfied");
    CHECK_STR(read_state(s, rung), "confirmed 4 1");
    struct ticket_view view = read_slip(s, s->hub, rung);
    CHECK(request_allows(request_state_of(view.state), view.rating != 0, OP_RATE, MOVER_VISITOR));
    resident_does(s, OP_RATE, rung, ",\"rating\":5");
    CHECK_STR(read_state(s, rung), "confirmed 5 0");
}

static void test_who_may_note(struct stage *s)
{
    static const char *const moves[] = {"withdraw", "confirm", "rate&rating=5"};
    static const char *const kinds[] = {"order", "harm", "meet"};
    char badge[BADGE_CODE_SIZE];
    struct browser stranger = {.home = &s->home};
    hire_at(&s->home, "elsewhere", "sun", MEMBER_HEAD, badge);
    sign_in(&stranger, badge, pin);
    for (size_t i = 0; i < 9; i++) {
        const char *ticket = file(s, kinds[i / 3], ""), *move = moves[i % 3];
        const char *before = read_state(s, i % 3 > 0 ? complete(s, ticket) : ticket);
        send(s, &stranger, ticket, move);
        /* A greeter must not be able to tell a confidential request from the ordinary kind that has
         * the same title. */
        if (i >= 3) {
            send(s, &s->greeter, ticket, move);
            CHECK(says(&s->greeter, "<h1>meet<") &&
                  strstr(s->greeter.html, "居民来电话时") == nullptr);
        }
        CHECK_STR(read_state(s, ticket), before);
        send(s, i >= 3 ? &s->head : &s->greeter, ticket, move);
        CHECK(!str_equal(read_state(s, ticket), before));
    }
    CHECK_INT(
        world_int(s->hub,
                  "SELECT count(*) FROM op WHERE reason = 'no_right' AND body ->> 'via' = 'call'"),
        9 + 6);
    close_browser(&stranger);
}

static void test_a_wrong_rating_changes_nothing(struct stage *s)
{
    static const char *const moves[] = {"rate", "rate&rating=0", "confirm&rating=6",
                                        "confirm&rating=x"};
    const char *ticket = complete(s, file(s, "order", ""));
    for (size_t i = 0; i < sizeof moves / sizeof moves[0]; i++) {
        send(s, &s->greeter, ticket, moves[i]);
        CHECK(s->greeter.status == 400 && says(&s->greeter, "选一个评价"));
    }
    CHECK_STR(read_state(s, ticket), "done 0 0");
}

/* ---- promises ---- */

static const char *come(struct stage *s, const char *ticket)
{
    send(s, &s->head, ticket, "take");
    send(s, &s->head, ticket, "work");
    return ticket;
}

static void test_coming_keeps_a_promise_to_come(struct stage *s)
{
    const char *kept = come(s, file(s, "visit", "")), *order = come(s, file(s, "order", ""));
    const char *missed = file(s, "visit", "");
    wait_hours(s, 5);
    come(s, missed);
    look(&s->head, "/requests?view=overdue");
    CHECK(says(&s->head, order) && says(&s->head, missed) &&
          strstr(s->head.html, FORMAT("open\" href=\"/counter/matter/%s", kept)) == nullptr);
    CHECK_INT(count_figure(s, "overdue").n, 2);
    look(&s->head, FORMAT("/matter/%s", kept));
    CHECK(says(&s->head, "已按时到场") && slip_says(s, kept, "按约定的时间到场了"));

    /* The punctual arrival still counts after the content changes and after the work is
     * postponed. */
    fixture_publish_changed(s->hub, 3, nullptr, nullptr, later_content);
    send(s, &s->head, kept,
         FORMAT("delay&why=1&number=%lld", (long long)s->home.world.clock.wall + HOUR_S));
    wait_hours(s, 13);
    CHECK_INT(count_figure(s, "overdue").n, 3);
    complete(s, kept);
    CHECK(says(&s->head, ">按时<") && slip_says(s, kept, "按约定的时间到场了"));
    complete(s, missed);
    CHECK(says(&s->head, "晚了 3 小时") && slip_says(s, missed, "到场比约定晚"));
    complete(s, order);
    CHECK(says(&s->head, "晚了 16 小时"));
    CHECK_INT(count_figure(s, "settled-in-time").n, 333);
}

static void test_a_reply_keeps_a_promise_to_reply(struct stage *s)
{
    const char *tickets[] = {file(s, "note", ""), file(s, "praise", ""), file(s, "order", "")};
    const char *late = file(s, "note", "");
    for (size_t i = 0; i < 3; i++) {
        send(s, &s->head, tickets[i], "reply&text=Yes");
        CHECK_INT(slip_says(s, tickets[i], text_get(LANG_ZH, MSG_RESULT_DUE)), i == 2);
        CHECK_INT(slip_says(s, tickets[i], "按约定的时间回话了"), i < 2);
        CHECK_INT(strstr(s->head.html, "已按时回话") != nullptr, i < 2);
    }
    wait_hours(s, 5);
    struct ticket_view view = read_slip(s, s->hub, tickets[0]);
    struct ticket_reading reading =
        public_ticket_read(s->hub, &view, LANG_ZH, s->home.world.clock.wall, &s->arena);
    const struct ticket_description *told = ticket_describe(&reading);
    CHECK_STR(told->state, "回话了");
    CHECK(told->reached == told->progress_n && told->remark == nullptr);
    CHECK_INT(count_figure(s, "overdue").n, 2);
    send(s, &s->head, late, "reply&text=Sorry");
    CHECK(slip_says(s, late, "回话比约定晚"));
    complete(s, tickets[0]);
    CHECK(says(&s->head, ">按时<") && slip_says(s, tickets[0], "按约定的时间回话了"));
    resident_does(s, OP_REOPEN, tickets[0], "");
    CHECK(slip_says(s, tickets[0], text_get(LANG_ZH, MSG_RESULT_DUE)));
}

static const char *move_job(struct stage *s, const char *ticket, enum op_kind kind)
{
    struct job job;
    const char *more = job_find_current(s->hub, ticket, &s->arena, &job)
                           ? FORMAT(",\"by\":\"wang\",\"op\":\"%s\",\"note\":\"Mended\"", job.id)
                           : ",\"by\":\"wang\",\"party\":\"estate\",\"name\":\"estate\"";
    CHECK_INT(world_do(s->hub, &s->home.world.hub.env, kind, ticket, more, PROOF_NONE).reason,
              REASON_NONE);
    return ticket;
}

static const char *pass_on(struct stage *s, const char *ticket)
{
    return move_job(s, move_job(s, ticket, OP_JOB_PASS), OP_JOB_ACCEPT);
}

static void test_a_title_stays_as_it_was_filed(struct stage *s)
{
#define CHOSEN(shown) ",\"fields\":{\"what\":\"a\"},\"shown\":{\"what\":[" shown "]}"
    const char *tickets[] = {file(s, "order", CHOSEN("\"要什么\",\"面粉\"")),
                             file(s, "order", CHOSEN("\"What?\",\"Flour\""))};
    fixture_publish_changed(s->hub, 3, nullptr, nullptr, later_content);
    for (int i = 0; i < 8; i++) {
        s->head.is_english = i >= 4;
        look(&s->head, i % 4 < 2 ? "/requests" : FORMAT("/matter/%s", tickets[i % 2]));
        CHECK(says(&s->head, i % 2 == 0 ? "面粉" : "Flour"));
        CHECK(strstr(s->head.html, "食用油") == nullptr && strstr(s->head.html, "Oil") == nullptr);
    }
}

static struct warden_reader read_as_warden(struct stage *s)
{
    return (struct warden_reader){s->hub, &s->home.world.hub.keys, &s->arena, LANG_ZH,
                                  s->home.world.clock.wall};
}

static const char *file_in_building(struct stage *s)
{
    return file(
        s, "voice",
        ",\"fields\":{\"what\":\"a\",\"at\":{\"estate\":\"e\",\"building\":3}},"
        "\"shown\":{\"what\":[\"要什么\",\"面粉\"]},\"spot\":\"estate/e/3\",\"what\":\"a\"");
}

static void test_boards_and_messages_keep_the_filed_name(struct stage *s)
{
    const char *ticket = file_in_building(s);
    struct warden_reader reader = read_as_warden(s);
    struct concerns board;
    concern_read(s->kiosk->store, "demo", "voice", reader.now, &s->arena, &board);
    CHECK(board.last_n == 1 && str_equal(board.last[0].what, "a"));
    const struct sighting *seen = nullptr;
    CHECK(sighting_read(s->kiosk->store, "demo", &s->arena, &seen) == 1 &&
          str_equal(seen->what, "a"));
    fixture_publish_changed(s->hub, 3, nullptr, nullptr, later_content);
    world_settle(&s->home.world);
    concern_read(s->kiosk->store, "demo", "voice", reader.now, &s->arena, &board);
    CHECK(board.last_n == 1 && str_equal(board.last[0].what, "面粉"));

    CHECK(sighting_read(s->kiosk->store, "demo", &s->arena, &seen) == 1 && seen->what[0] == '\0');

    struct warden_charge charge = {.estate = &(struct estate){.id = "e"}, .building = 3};
    struct warden_matters matters;
    warden_list_public(&reader, &charge, &matters);
    CHECK(matters.n == 1 && str_equal(matters.all[0].title, "voice · 面粉"));

    struct incident incident;
    CHECK(incident_read(s->hub, "request", ticket, &s->arena, &incident));
    CHECK(strstr(incident.title.zh, "面粉") != nullptr);
    CHECK(strstr(request_gist_read(s->hub, &incident, &s->arena).answer.zh, "面粉") != nullptr);
    complete(s, ticket);
    look(&s->head, "/ledger/concerns");
    CHECK(says(&s->head, "面粉"));
}

static void test_a_warden_and_the_days_slip_know_of_the_arrival(struct stage *s)
{
    const char *kept = come(s, file(s, "visit", "")), *missed = file(s, "visit", "");
    wait_hours(s, 5);
    struct warden_reader reader = read_as_warden(s);
    struct warden_matters matters;
    db_script(s->hub->db, "INSERT INTO warden_report(member, op, person, is_door)"
                          " SELECT 'li', op, '', 0 FROM request WHERE kind = 'visit'");
    warden_list_reports(&reader, "li", &matters);
    db_script(s->hub->db, "DELETE FROM warden_report");
    CHECK_INT(matters.n, 2);
    for (size_t i = 0; i < matters.n; i++) {
        const struct warden_matter *one = &matters.all[i];
        CHECK(request_is_overdue(one->state, one->due_at, reader.now) ==
              (one->state == REQUEST_FILED));
    }

    struct desk desk = {
        .store = s->hub, .env = &s->home.world.hub.env, .keys = reader.keys, .now = reader.now};
    SCOPED_BUF out = {};
    json_auto_t *question = json_pack("{ss}", "what", "day");
    CHECK(member_find(s->hub, "wang", &desk.member));
    desk_answer(&desk, question, &out);
    CHECK(strstr(out.data, missed) != nullptr && strstr(out.data, kept) == nullptr);
}

static void test_a_start_page_has_the_main_button(struct stage *s)
{
    const char *wish = come(s, file(s, "wish", "")), *order = come(s, file(s, "order", ""));
    db_script(s->hub->db, "UPDATE member SET grids = 'g1' WHERE id = 'wang'");
    wait_hours(s, 0);
    CHECK(says(&s->head, FORMAT("/matter/%s/done", order)));
    CHECK(says(&s->head, FORMAT("/walls/wishes/t.%s/words", wish)));
    CHECK(strstr(s->head.html, FORMAT("/matter/%s/done", wish)) == nullptr);
    db_script(s->hub->db, "UPDATE member SET grids = '' WHERE id = 'wang'");
}

static void test_a_grid_is_told_from_the_total(struct stage *s)
{
    complete(s, file(s, "order", ""));
    look(&s->head, "/ledger/figures/2026-11/one/settled");
    CHECK(says(&s->head, "合计") && strstr(s->head.html, "全社区") == nullptr);
}

static long read_own_figure(struct stage *s, const char *who, const char *label)
{
    look(&s->head, FORMAT("/my_month?who=%s", who));
    const char *at = strstr(s->head.html, label);
    return at != nullptr ? strtol(at + strcspn(at, "0123456789"), nullptr, 10) : -1;
}

static void check_unhappy(struct stage *s, const char *who, int n)
{
    CHECK_INT(read_own_figure(s, who, "办完后居民不满意"), n);
}

static void test_her_month_has_the_ratings_of_the_figures(struct stage *s)
{
    const char *reopened = complete(s, file(s, "order", ""));
    CHECK_INT(read_own_figure(s, "wang", ">办好<"), 1);
    resident_does(s, OP_REOPEN, reopened, ",\"rating\":1");
    CHECK_INT(read_own_figure(s, "wang", ">办好<"), 0);
    CHECK_INT(count_figure(s, "rated").n, 1);
    check_unhappy(s, "wang", 1);

    /* The colleague who completes the reopened request is not blamed for the first attempt. */
    wait_hours(s, 1);
    close_browser(&s->greeter);
    s->greeter = (struct browser){.home = &s->home};
    sign_in(&s->greeter, s->home.badge, pin);
    send(s, &s->head, reopened, "transfer&to=li&note=N");
    send(s, &s->greeter, reopened, "take");
    send(s, &s->greeter, reopened, "done&why=1");
    CHECK_STR(read_state(s, reopened), "done 0 0");
    check_unhappy(s, "li", 0);
    check_unhappy(s, "wang", 1);

    const char *lead = file(s, "order", ""), *duplicate = file(s, "order", "");
    send(s, &s->head, duplicate, FORMAT("merge&result=%s", lead));
    complete(s, lead);
    resident_does(s, OP_RATE, duplicate, ",\"rating\":1");
    CHECK_INT(count_figure(s, "rated").n, 2);
    check_unhappy(s, "wang", 2);
}

static void test_her_month_counts_merged_requests_once(struct stage *s)
{
    const char *tickets[3];
    for (size_t i = 0; i < 3; i++) {
        tickets[i] = file(s, "order", "");
        send(s, &s->head, tickets[i], "take");
    }
    int64_t filed = count_figure(s, "filed").n, handled = read_own_figure(s, "wang", ">经手<");
    send(s, &s->head, tickets[2], FORMAT("merge&result=%s", tickets[1]));
    send(s, &s->head, tickets[1], FORMAT("merge&result=%s", tickets[0]));
    send(s, &s->head, tickets[0], "done&why=1");
    CHECK_INT(count_figure(s, "filed").n, filed - 2);
    CHECK_INT(read_own_figure(s, "wang", ">经手<"), handled - 2);
    CHECK_INT(read_own_figure(s, "wang", ">办好<"), count_figure(s, "settled").n);
    for (size_t i = 0; i < 3; i++) {
        CHECK_INT(strstr(s->head.html, FORMAT("/matter/%s", tickets[i])) != nullptr, i == 0);
    }
}

/* ---- the export ---- */

static struct workbook download(struct stage *s, struct browser *browser, const char *path)
{
    struct workbook book = {};
    look(browser, path);
    if (browser->location[0] != '\0') {
        follow(browser);
    }
    CHECK_INT(spreadsheet_read(&s->kiosk->env, browser->html, browser->body_len, &s->arena, &book),
              SPREADSHEET_READ);
    return book;
}

/* Counts the spreadsheet's rows that have a cell with the text `one` and, unless it is NULL, a cell
 * with `other`. */
static int filter(const struct sheet *sheet, const char *one, const char *other)
{
    int n = 0;
    for (size_t row = 0; row < sheet->rows; row++) {
        bool has_one = false, has_other = other == nullptr;
        for (size_t column = 0; column < sheet->columns; column++) {
            const char *text = sheet_cell(sheet, row, column).text;
            has_one = has_one || str_equal(text, one);
            has_other = has_other || str_equal(text, other);
        }
        n += has_one && has_other;
    }
    return n;
}

static void test_a_party_is_judged_by_the_arrival(struct stage *s)
{
    const char *tickets[] = {
        come(s, pass_on(s, file(s, "visit", ""))), come(s, pass_on(s, file(s, "order", ""))),
        pass_on(s, file(s, "visit", "")), pass_on(s, come(s, file(s, "visit", "")))};
    wait_hours(s, 5);
    for (size_t i = 0; i < 4; i++) {
        send(s, &s->head, move_job(s, tickets[i], OP_JOB_FINISH), "confirm");
    }
    instant now = s->home.world.clock.wall;
    struct parties parties = parties_count(count_begin(s->hub, nullptr, "demo", now, &s->arena),
                                           months_around(day_of_instant(now), A_MONTH));
    CHECK(parties.n == 1 && parties.all->on_time == 1 && parties.all->due == 3);
    struct workbook book = download(s, &s->head, "/requests.xlsx?view=all&date=month");
    const struct sheet *rows = &book.sheets[book.n - 1];
    CHECK_INT(filter(rows, "estate · 转去件数", "1"), 4);
    CHECK_INT(filter(rows, "estate · 按时率：分子", "1"), 1);
    CHECK_INT(filter(rows, "estate · 按时率：分母", "1"), 3);
}

static void test_every_list_agrees_with_the_page(struct stage *s)
{
    const char *kept = come(s, file(s, "visit", "")),
               *order = file(s, "order", CHOSEN("\"要什么\",\"面粉\""));
    const char *const paths[] = {"", "/requests", FORMAT("/matter/%s", order)};
    wait_hours(s, 5);
    for (size_t i = 0; i < 3; i++) {
        look(&s->head, paths[i]);
        CHECK(says(&s->head, ">order：面粉<") && says(&s->head, "3 小时"));
        CHECK(i == 1 || says(&s->head, "value=\"take\""));
        look(&s->head, i < 2 ? paths[i] : FORMAT("/matter/%s", kept));
        CHECK(says(&s->head, "已按时到场") && (i == 1 ||
                                               /* The list (i == 1) may contain 最晚时间 (due time),
                                                * because it has a column with this title. */
                                               strstr(s->head.html, "最晚时间") == nullptr));
    }
    struct workbook book = download(s, &s->head, "/requests.xlsx?view=all");
    CHECK_INT(filter(book.sheets, "order：面粉", "晚了 3 小时"), 1);
    CHECK_INT(filter(book.sheets, "visit", "已按时到场"), 1);
}

static void postpone(struct stage *s, const char *ticket)
{
    send(s, &s->head, come(s, ticket),
         FORMAT("delay&why=1&number=%lld", (long long)s->home.world.clock.wall + 20 * DAY_S));
}

static void check_last_month(struct stage *s, int differences)
{
    static const struct {
        const char *id;
        int n;
    } figures[] = {{"open", 8}, {"overdue", 5}, {"unanswered", 5}};
    instant now = s->home.world.clock.wall;
    struct workbook book = download(s, &s->head, "/requests.xlsx?view=all&date=last_month");
    const struct sheet *rows = &book.sheets[book.n - 1];
    for (size_t i = 0; i < sizeof figures / sizeof figures[0]; i++) {
        const char *id = figures[i].id;
        struct amount reported = count_amount(
            count_begin(s->hub, nullptr, "demo", now, &s->arena),
            catalogue_find_figure(store_catalogue(s->hub), "demo", id),
            months_move(months_around(day_of_instant(now), A_MONTH), -1), WHOLE_STATION);
        CHECK_INT(reported.n, figures[i].n);
        CHECK_INT(filter(rows, id, "1") - filter(rows, id, "-1"), figures[i].n);
        CHECK_INT(filter(rows, id, text_get(LANG_ZH, MSG_RECOUNT_DIFFERENCE)), differences);
    }
}

/* Each request in this test changes after the month's end, and the month must still be recounted
 * correctly. */
static void test_a_past_months_open_requests_recount(struct stage *s)
{
    const char *lead = file(s, "order", ""), *twin = file(s, "order", ""),
               *put_off = file(s, "order", "");
    const char *slow = file(s, "order", ""), *visited = come(s, file(s, "visit", "")),
               *note = file(s, "note", "");
    const char *closed = complete(s, file(s, "order", "")), *secret = file(s, "harm", "");
    const char *finished = move_job(s, pass_on(s, file(s, "order", "")), OP_JOB_FINISH);
    (void)file(s, "claim", "");
    send(s, &s->head, file(s, "order", ""), FORMAT("merge&result=%s", lead));
    send(s, &s->head, note, "reply&text=Yes");
    postpone(s, put_off);
    char unsent[TICKET_SIZE];
    (void)world_file(s->kiosk, unsent);
    s->home.world.kiosks_len = 0; /* The kiosk is offline over the month's end. */
    day_number today = day_of_instant(s->home.world.clock.wall);
    for (int i = 0; i < months_around(today, A_MONTH).last + 3 - today; i++) {
        wait_hours(s, 24);
        world_hub_time(&s->home.world);
    }
    check_last_month(s, 0);
    send(s, &s->head, twin, FORMAT("merge&result=%s", lead));
    send(s, &s->head, closed, "redo&why=1");
    send(s, &s->head, finished, "confirm");
    postpone(s, slow);
    const char *const ended[] = {lead, put_off, visited, note, secret};
    for (size_t i = 0; i < sizeof ended / sizeof ended[0]; i++) {
        complete(s, ended[i]);
    }
    CHECK_INT(count_figure(s, "open").n, 2);
    check_last_month(s, 0);
    s->home.world.kiosks_len = 1;
    wait_hours(s, 1);
    check_last_month(s, 1);
}

static void live_a_month(struct stage *s)
{
    const char *earlier = come(s, file(s, "visit", ""));
    day_number today = day_of_instant(s->home.world.clock.wall);
    wait_hours(s, 24 * (months_around(today, A_MONTH).last + 1 - today));
    send(s, &s->head, complete(s, earlier), "confirm&rating=4");
    const char *lead = file(s, "order", ""), *duplicate = file(s, "order", "");
    send(s, &s->head, duplicate, FORMAT("merge&result=%s", lead));
    resident_does(s, OP_RATE, complete(s, lead), ",\"rating\":5");
    resident_does(s, OP_RATE, duplicate, ",\"rating\":1");
    complete(s, file(s, "claim", ""));
    complete(s, file(s, "harm", ""));
    send(s, &s->head, file(s, "order", ""), "withdraw");
    const char *late = file(s, "order", ""), *again = complete(s, file(s, "order", ""));
    resident_does(s, OP_REOPEN, again, ",\"rating\":2");
    wait_hours(s, 3);
    complete(s, late);
}

static void test_a_months_export_recounts_to_its_report(struct stage *s)
{
    CHECK_INT(download(s, &s->greeter, "/requests.xlsx?view=all&date=month").n, 1);
    live_a_month(s);
    const char *month =
        months_word(months_around(day_of_instant(s->home.world.clock.wall), A_MONTH), &s->arena);
    wait_hours(s, 32 * 24);
    struct workbook book = download(s, &s->head, "/requests.xlsx?view=all&date=last_month");
    CHECK_INT(book.n, 2);
    if (book.n != 2) {
        return;
    }
    const struct sheet *list = &book.sheets[0], *rows = &book.sheets[1];
    CHECK_INT(filter(list, "算", nullptr), filter(rows, "filed", nullptr));
    CHECK_INT(filter(list, "不算：重复的", "按时"), 1);
    CHECK(filter(list, "不算：邻居认领", nullptr) == 1 &&
          filter(list, "不算：邻居认领", "按时") == 0);
    CHECK_INT(filter(list, "算", "按时"), 2);
    CHECK(filter(rows, "harm", nullptr) == 0 && filter(list, "harm", nullptr) == 0);
    int due =
        filter(rows, FORMAT("settled-in-time：%s", text_get(LANG_ZH, MSG_FIGURES_DUE)), nullptr);
    const char *const recounts[][3] = {
        {"filed", "5", FORMAT("%d", filter(rows, "filed", nullptr))},
        {"settled", "4", FORMAT("%d", filter(rows, "settled", nullptr))},
        {"settled-in-time", "60.0",
         FORMAT("%.1f", 100.0 * filter(rows, "settled-in-time：分子", nullptr) / due)},
        {"satisfied", "50.0",
         FORMAT("%.1f",
                100.0 * filter(rows, "satisfied：分子", nullptr) / filter(rows, "rated", nullptr))},
    };
    look(&s->head, FORMAT("/ledger/reports/%s/form/month", month));
    for (size_t i = 0; i < sizeof recounts / sizeof recounts[0]; i++) {
        const char *row = strstr(s->head.html, FORMAT(">%s", recounts[i][0]));
        const char *unit = i >= 2 ? "%" : "";
        const char *cell =
            row != nullptr ? strstr(row, FORMAT(">%s%s<", recounts[i][2], unit)) : nullptr;
        CHECK_STR(recounts[i][2], recounts[i][1]);
        CHECK(cell != nullptr && cell < strstr(row, "</tr>"));
    }
    static const char apart[] = "居民自己评 3 件，1 件满意；代记或凭补打小票评 1 件，1 件满意";
    CHECK_INT(filter(rows, "rated", "工作人员代记"), 1);
    struct document report;
    struct paper_order order = {.store = s->hub,
                                .station = "demo",
                                .now = s->home.world.clock.wall,
                                .kind = PAPER_FORM,
                                .id = "month"};
    bool is_noted = false;
    if (months_parse(month, &order.months) && paper_make(&order, &s->arena, &report) == OK) {
        for (const struct paper_block *one = report.first->first; one != nullptr; one = one->next) {
            is_noted =
                is_noted || (one->kind == BLOCK_NOTE && strstr(one->words[0], apart) != nullptr);
        }
    }
    CHECK(is_noted);
    look(&s->head, FORMAT("/ledger/figures/%s/one/satisfied", month));
    CHECK(says(&s->head, apart));
    look(&s->head, "/figures");
    CHECK(says(&s->head, apart));
}

int main(void)
{
    static void (*const tests[])(struct stage *) = {
        test_the_residents_own_word_replaces_a_noted_one,
        test_staff_never_replace_her_rating,
        test_she_can_reopen_what_staff_confirmed,
        test_an_older_kiosk_takes_part,
        test_who_may_note,
        test_a_wrong_rating_changes_nothing,
        test_coming_keeps_a_promise_to_come,
        test_a_reply_keeps_a_promise_to_reply,
        test_a_party_is_judged_by_the_arrival,
        test_every_list_agrees_with_the_page,
        test_a_past_months_open_requests_recount,
        test_a_title_stays_as_it_was_filed,
        test_boards_and_messages_keep_the_filed_name,
        test_a_warden_and_the_days_slip_know_of_the_arrival,
        test_a_start_page_has_the_main_button,
        test_a_grid_is_told_from_the_total,
        test_her_month_has_the_ratings_of_the_figures,
        test_her_month_counts_merged_requests_once,
        test_a_months_export_recounts_to_its_report,
    };
    static struct stage stage;
    for (size_t i = 0; i < sizeof tests / sizeof tests[0]; i++) {
        begin(&stage);
        tests[i](&stage);
        end(&stage);
    }
    return check_done();
}
