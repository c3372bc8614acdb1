/* A confidential request and an ordinary one with the same title are handled alike at two hubs. A
 * staff member who may not read the confidential one must get the same bytes from both. */
#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/domain/number.h"
#include "core/staff/envelope.h"
#include "core/staff/member.h"
#include "hub/web/browser.h"
#include "service/staff_api/desk.h"
#include "support/check.h"

#define REQUEST(id, hours, more)                                                                   \
    ",[\"request\",\"" id "\",{\"id\":\"" id "\",\"station\":\"demo\",\"contact\":{\"phone\":"     \
    "\"optional\"},\"urgencies\":[{\"id\":\"" id "-term\",\"name\":\"U\",\"within\":{\"unit\":"    \
    "\"hours\",\"n\":" hours "}}],\"fields\":[{\"id\":\"what\",\"kind\":\"choice\",\"label\":"     \
    "\"Q\",\"options\":[{\"id\":\"" id "\",\"name\":\"About " id "\"}]}]," more "}]"
#define KINDS(hours)                                                                               \
    REQUEST("harm", hours, "\"name\":\"Violence\",\"confidential\":true,\"shown\":\"Meeting\"")    \
    REQUEST("meet", "72", "\"name\":\"Meeting\",\"follow_up_days\":1")                             \
    REQUEST("repair", "8", "\"name\":\"Repair\"")

struct hub {
    struct counter_world home;
    struct browser reader, head;
    char reader_badge[BADGE_CODE_SIZE], head_badge[BADGE_CODE_SIZE], ticket[TICKET_SIZE];
};

struct pair {
    struct hub hubs[2];
    struct arena arena;
};

static void sign_both_in(struct hub *hub)
{
    look(&hub->reader, "");
    sign_in(&hub->reader, hub->reader_badge, pin);
    look(&hub->reader, "");
    look(&hub->head, "");
    sign_in(&hub->head, hub->head_badge, pin);
    look(&hub->head, "");
}

/* Files a request of this kind. Only the confidential kind asks for a place, and so belongs to an
 * area (grid). */
static void file(struct hub *hub, const char *kind, struct arena *arena)
{
    struct world *world = &hub->home.world;
    SCOPED_BUF personal = {};
    struct envelope envelope = {};
    struct verdict verdict;
    SCOPED_FREE unsigned char *box = nullptr;
    struct apply_context context = {.arrived_at = world->clock.wall};
    number_make(1, 7, hub->ticket);
    buf_puts(&personal, "{\"name\":\"Zhao\",\"phone\":\"13800005678\"}");
    CHECK_INT(envelope_seal(world->hub.store, &world->hub.env, &contact_cost_least, &personal,
                            "13800005678", &box, &envelope),
              OK);
    envelope.erase_days = 30;
    const char *body =
        arena_printf(arena,
                     "{\"ticket\":\"%s\",\"request\":\"%s\",\"urgency\":\"%s-term\","
                     "\"grid\":\"%s\",\"fields\":{\"what\":\"%s\"}}",
                     hub->ticket, kind, kind, str_equal(kind, "harm") ? "g1" : "", kind);
    CHECK_INT(
        store_submit(world->kiosks[0].store, OP_FILE, body, &envelope, &context, nullptr, &verdict),
        OK);
    world_settle(world);
}

static void begin(struct pair *pair, const char *content, enum member_role role, const char *other)
{
    memset(pair, 0, sizeof *pair);
    for (int i = 0; i < 2; i++) {
        struct hub *hub = &pair->hubs[i];
        hub->reader.home = hub->head.home = &hub->home;
        start(&hub->home);
        fixture_publish_changed(hub->home.world.hub.store, 2, nullptr, nullptr, content);
        hire(&hub->home, "zhou", role, hub->reader_badge);
        hire(&hub->home, "wang", MEMBER_HEAD, hub->head_badge);
        world_settle(&hub->home.world);
        sign_both_in(hub);
        file(hub, i == 0 ? "harm" : other, &pair->arena);
    }
}

static void end(struct pair *pair)
{
    for (int i = 0; i < 2; i++) {
        close_browser(&pair->hubs[i].reader);
        close_browser(&pair->hubs[i].head);
        stop(&pair->hubs[i].home);
    }
    arena_fini(&pair->arena);
}

static bool is_same(const char *what, const char *a, size_t a_len, const char *b, size_t b_len)
{
    size_t at = 0;
    while (at < a_len && at < b_len && a[at] == b[at]) {
        at++;
    }
    if (at < a_len || at < b_len) {
        at = at > 100 ? at - 100 : 0;
        printf("%s differs:\n  %.240s\n  %.240s\n", what, a + at, b + at);
        return false;
    }
    return true;
}

/* Returns whether both hubs give the same page. If `form` is NULL, the page is fetched and nothing
 * is posted. */
static bool is_same_page(struct pair *pair, const char *path, const char *form)
{
    struct browser *a = &pair->hubs[0].reader, *b = &pair->hubs[1].reader;
    for (int i = 0; i < 2; i++) {
        struct browser *browser = &pair->hubs[i].reader;
        if (form != nullptr) {
            post(browser, path, form);
        } else {
            look(browser, path);
        }
        for (int n = 0; n < 3 && browser->location[0] != '\0'; n++) {
            follow(browser);
        }
    }
    return a->status == b->status && is_same(path, a->html, a->body_len, b->html, b->body_len);
}

/* Returns whether both hubs give the same response to the query `what` from a kiosk's staff
 * screens. */
static bool is_same_answer(struct pair *pair, const char *what)
{
    struct buf answers[2] = {{0}, {0}};
    for (int i = 0; i < 2; i++) {
        struct world *world = &pair->hubs[i].home.world;
        struct desk desk = {.store = world->hub.store,
                            .env = &world->hub.env,
                            .now = world->clock.wall,
                            .keys = &world->hub.keys};
        json_auto_t *question =
            json_pack("{ss ss ss}", "what", what, "ticket", pair->hubs[i].ticket, "text", "5678");
        CHECK(member_find(desk.store, "zhou", &desk.member));
        desk_answer(&desk, question, &answers[i]);
    }
    bool is = is_same(what, answers[0].data, answers[0].len, answers[1].data, answers[1].len);
    buf_fini(&answers[0]);
    buf_fini(&answers[1]);
    return is;
}

static void compare(struct pair *pair)
{
    static const char *const pages[] = {"",
                                        "/requests",
                                        "/requests?view=waiting",
                                        "/requests?view=overdue",
                                        "/requests?view=unconfirmed",
                                        "/requests?view=call",
                                        "/requests?view=all&kind=meet",
                                        "/requests?view=all&grid=g1",
                                        "/requests?view=all&handler=wang",
                                        "/guests",
                                        "/requests.xlsx?view=all"};
    static const char *const questions[] = {"list", "matter", "guests", "guest",
                                            "slip", "day",    "copy"};
    const char *ticket = pair->hubs[0].ticket;
    const char *page = arena_printf(&pair->arena, "/matter/%s", ticket);
    for (size_t i = 0; i < sizeof pages / sizeof pages[0]; i++) {
        CHECK(is_same_page(pair, pages[i], nullptr));
        CHECK_INT(pair->hubs[0].reader.status, 200);
    }
    for (size_t i = 0; i < sizeof questions / sizeof questions[0]; i++) {
        CHECK(is_same_answer(pair, questions[i]));
    }
    CHECK(is_same_page(pair, arena_printf(&pair->arena, "%s/transfer", page), nullptr));
    CHECK(is_same_page(pair, arena_printf(&pair->arena, "/slip/%s", ticket), nullptr));
    CHECK(is_same_page(pair, page, nullptr));
    CHECK(says(&pair->hubs[0].reader, "<h1>Meeting</h1>"));
    CHECK(is_same_page(pair, "/search", "find=13800005678"));
    CHECK(is_same_page(pair, "/search", "find=Meeting"));
    CHECK(is_same_page(pair, "/search", arena_printf(&pair->arena, "find=%s", ticket)));
    CHECK(is_same_page(pair, page, "move=request_note&text=curious"));
    CHECK(is_same_page(pair, page, "move=transfer&to=li&why=5"));
    CHECK(is_same_page(pair, "/open", arena_printf(&pair->arena, "ticket=%s&why=1", ticket)));
    CHECK(is_same_page(pair, "/cancel", arena_printf(&pair->arena, "ticket=%s", ticket)));
}

static void head_does(struct pair *pair, const char *form, const char *state)
{
    for (int i = 0; i < 2; i++) {
        struct hub *hub = &pair->hubs[i];
        post(&hub->head, arena_printf(&pair->arena, "/matter/%s", hub->ticket), form);
        follow(&hub->head);
        CHECK_STR(world_state(hub->home.world.hub.store, hub->ticket), state);
    }
}

static void wait_hours(struct pair *pair, int hours)
{
    for (int i = 0; i < 2; i++) {
        pass(&pair->hubs[i].home, hours * 60 * (int64_t)MINUTE_MS);
        world_hub_time(&pair->hubs[i].home.world);
        sign_both_in(&pair->hubs[i]);
    }
}

static void test_a_life_looks_the_same(const char *content, enum member_role role)
{
    static struct pair pair;
    begin(&pair, content, role, "meet");
    compare(&pair);
    if (role == MEMBER_GREETER) {
        const char *page = arena_printf(&pair.arena, "/matter/%s", pair.hubs[0].ticket);
        CHECK(is_same_page(&pair, page, "move=take"));
    }
    wait_hours(&pair, 36);
    compare(&pair);
    head_does(&pair, "move=take", "taken");
    head_does(&pair, "move=reply&text=come+on+Monday", "taken");
    compare(&pair);
    head_does(&pair, "move=done&note=talked", "done");
    wait_hours(&pair, 48);
    compare(&pair);
    end(&pair);
}

static void test_the_comparison_sees_a_difference(void)
{
    static struct pair pair;
    begin(&pair, KINDS("72"), MEMBER_GREETER, "repair");
    CHECK(!is_same_page(&pair, "/requests", nullptr));
    CHECK(!is_same_answer(&pair, "list"));
    end(&pair);
}

int main(void)
{
    test_a_life_looks_the_same(KINDS("72"), MEMBER_GREETER);
    test_a_life_looks_the_same(KINDS("30"), MEMBER_GREETER);
    test_a_life_looks_the_same(KINDS("72"), MEMBER_OFFICER);
    test_the_comparison_sees_a_difference();
    return check_done();
}
