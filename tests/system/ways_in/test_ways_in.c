/* Each kind of ticket is made in every possible way: at the kiosk, on a phone, at the desk, by the
 * API and as a walk-in. All ways must require the same answers, store the same details, and give
 * the same warnings and instructions. */
#include <stdio.h>
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/domain/code.h"
#include "core/domain/number.h"
#include "core/store/body.h"
#include "core/store/internal.h"
#include "hub/public/ticket/phone.h"
#include "kiosk/transcripts/visitor.h"
#include "service/api/api.h"
#include "service/public/report_code.h"
#include "service/public/switch.h"
#include "support/check.h"
#include "system/ways_in/web.h"

enum way { KIOSK, NO_PAPER, DESK, PHONE, API, WALK_IN_DESK, WALK_IN_KIOSK, WAYS };
enum answer { CHILD = 1, NUMBER = 2, NAME = 4, WHAT = 8 };
enum told { FACTS = 1, WARNING = 2, ARRIVAL = 4, COLLECTION = 8 };
enum sort { EVENT, ROOM, REQUEST, LOAN };

static const struct kind {
    const char *id, *shown;
    enum sort sort;
    /* The last of the ways (enum way) by which this kind can be made. Only requests come by the
     * API, and only events take walk-ins. */
    enum way last;
    /* Bits for the details that the form requires. A name is required wherever a phone number
     * is. */
    unsigned required;
    unsigned told;
} kinds[] = {
    {"talk", "讲座", EVENT, WALK_IN_KIOSK, 0, FACTS | ARRIVAL},
    {"class", "课堂", EVENT, WALK_IN_KIOSK, CHILD | NUMBER | NAME, FACTS | COLLECTION},
    {"advice", "面谈", EVENT, WALK_IN_KIOSK, NUMBER | NAME, 0},
    {"room", "会议室", ROOM, DESK, NUMBER | NAME, FACTS},
    {"hazard", "隐患", REQUEST, API, WHAT, FACTS | WARNING},
    {"repair", "维修", REQUEST, API, WHAT | NUMBER | NAME, FACTS | WARNING},
    {"chairs", "轮椅", LOAN, DESK, NUMBER | NAME, 0},
};

static const struct {
    enum told told;
    const char *words;
} phrases[] = {{FACTS, "二楼东厅"},       {FACTS, "每次五元"},   {FACTS, "自带水杯"},
               {WARNING, "请先拉下电闸"}, {ARRIVAL, "扫码签到"}, {COLLECTION, "要再添人来接"}};

static struct world world;
static struct paper paper;
static struct visitor_at_kiosk her = {.walk = {.world = &world, .is_direct = true},
                                      .paper = &paper};
static struct phone phone;
static const char *poster_path;
static char api_key[API_KEY_TEXT_SIZE];

#define TEXT(...) arena_printf(&paper.arena, __VA_ARGS__)

struct ticket_trial {
    const struct kind *kind;
    enum way way;
    const char *session;
};

static void expect(const struct ticket_trial *trial, bool holds, const char *what)
{
    if (!holds) {
        check_fail("%s by way %d: %s", trial->kind->id, (int)trial->way, what);
    }
}

/* ---- what was stored and told ---- */

static int64_t find_last_op(void)
{
    return db_int(world.store->db, 0, "SELECT max(op) FROM ticket", "");
}

static const char *find_last_ticket(void)
{
    struct query *query =
        db_query(world.store->db, "SELECT number FROM ticket ORDER BY op DESC", "");
    const char *ticket = TEXT("%s", query_next(query) ? query_text(query, 0) : "");
    query_end(query);
    return ticket;
}

static unsigned read_stored(void)
{
    struct ledger_call call = {
        .store = world.store, .keys = &world.hub_keys, .arena = &paper.arena};
    json_auto_t *person = ledger_open(&call, find_last_op());
    bool has_key =
        db_int(world.store->db, 0, "SELECT 1 FROM envelope WHERE op = ?1 AND contact IS NOT NULL",
               "i", find_last_op()) != 0;
    return (row_text(person, "children")[0] != '\0' ? CHILD : 0U) |
           (row_text(person, "phone")[0] != '\0' && has_key ? NUMBER : 0U) |
           (row_text(person, "name")[0] != '\0' ? NAME : 0U);
}

static void check_told(const struct ticket_trial *trial, const char *surface, const char *text)
{
    char number[NUMBER_SHOWN_SIZE];
    unsigned told = trial->kind->told & ~(trial->way >= WALK_IN_DESK ? ARRIVAL : 0U);
    number_show(find_last_ticket(), number);
    expect(trial, strstr(text, number) != nullptr, TEXT("%s lacks the number", surface));
    for (size_t i = 0; i < sizeof phrases / sizeof phrases[0]; i++) {
        expect(trial,
               (strstr(text, phrases[i].words) != nullptr) == ((told & phrases[i].told) != 0),
               TEXT("%s is wrong about %s", surface, phrases[i].words));
    }
}

/* Returns all text that the visitor read on the screens, or on the slip, with this label. */
static const char *recall(const char *label)
{
    char number[NUMBER_SHOWN_SIZE];
    const char *text = "";
    number_show(world.app.visit.submission.answer.ticket, number);
    for (struct passage *passage = her.errand.transcript->passages; passage != nullptr;
         passage = passage->next) {
        for (struct phrase *one = passage->phrases;
             one != nullptr && str_equal(passage->label, label); one = one->next) {
            text = TEXT("%s\n%s", text,
                        strstr(one->text, "XXX-XXXX-XXX") != nullptr ? number : one->text);
        }
    }
    return text;
}

/* ---- the ways ---- */

/* Returns the code of the item to lend, which is different for each way. */
static const char *name_item(const struct ticket_trial *trial)
{
    return TEXT("CHAIR%04d", (int)trial->way + 1);
}

static void scan_item(const struct ticket_trial *trial)
{
    struct code code = {.kind = CODE_THING};
    char label[CODE_SHOWN_SIZE];
    str_copy(code.body, sizeof code.body, name_item(trial));
    code_show(&code, label);
    visitor_arrive(&her);
    visitor_scan(&her, label);
}

/* Makes the ticket at the kiosk. The visitor leaves out every answer that the kiosk lets her
 * skip. */
static void use_kiosk(const struct ticket_trial *trial)
{
    struct slip_held slip;
    bool is_request = trial->kind->sort == REQUEST;
    her.errand.screen = is_request ? SCREEN_REQUEST : SCREEN_SESSION;
    her.errand.ref = is_request ? trial->kind->id : trial->session;
    her.errand.first = is_request ? "#item.go" : "#session.book";
    world.prints = trial->way == KIOSK ? PRINTER_JOB_CONFIRMED : PRINTER_JOB_FAILED;
    if (trial->kind->sort == LOAN) {
        scan_item(trial);
        expect(trial, visitor_finish(&her, &slip), "the kiosk lends nothing");
        return;
    }
    visitor_begin(&her);
    walk_go_through(&her.walk, false);
    expect(trial, visitor_finish(&her, &slip), "the kiosk gives no ticket");
    check_told(trial, "the kiosk", recall(trial->way == KIOSK ? "slip" : "result"));
}

static const char *write_answers(const struct ticket_trial *trial, unsigned given)
{
    bool is_walk_in = trial->way == WALK_IN_DESK;
    return TEXT(
        "%s=%s&%s=%s&%s=%s&f.a.what=%s&f.session=%s&f.seats=1&f.minutes=60&f.consent=1&part=contact.save",
        is_walk_in ? "f.child_1" : "f.children", (given & CHILD) != 0 ? "Lele" : "",
        is_walk_in ? "f.phone" : "phone",
        (given & NUMBER) != 0 ? TEXT("139%08d", (int)find_last_op()) : "",
        trial->kind->sort == LOAN ? "move=lend&name" : "f.name", (given & NAME) != 0 ? "Wang" : "",
        (given & WHAT) != 0 ? "sparks" : "", trial->session);
}

static void call_api(const struct ticket_trial *trial, unsigned given)
{
    const char *body =
        TEXT("{\"station\":\"demo\",\"kind\":\"%s\",\"answers\":{\"what\":\"%s\"},"
             "\"contact\":{\"name\":\"%s\",\"phone\":\"%s\"}}",
             trial->kind->id, (given & WHAT) != 0 ? "sparks" : "",
             (given & NAME) != 0 ? "Wang" : "", (given & NUMBER) != 0 ? "13600000001" : "");
    struct api_call call = {.env = &world.env,
                            .keys = &world.hub_keys,
                            .cost = &contact_cost_least,
                            .arena = &paper.arena,
                            .now = world.now,
                            .method = "POST",
                            .path = "/requests",
                            .authorization = TEXT("Bearer %s", api_key),
                            .idempotency_key = TEXT("%s-%u", trial->kind->id, given),
                            .body = body,
                            .body_len = strlen(body)};
    CHECK(api_authenticate(&call, world.store));
    api_read(&call, world.store);
    if (call.status == 0 && store_begin(world.store) == OK) {
        api_change(&call, world.store);
        CHECK_INT(store_commit(world.store), OK);
        api_finish(&call, world.store);
    }
    expect(trial, call.status == 201 || call.status == 422, call.json);
    api_end(&call);
}

/* Submits the ticket's form with only the details whose bits are set in `given`. Returns whether it
 * was accepted. */
static bool send_form(const struct ticket_trial *trial, unsigned given)
{
    const struct kind *kind = trial->kind;
    int64_t before = find_last_op();
    if (trial->way == WALK_IN_DESK) {
        (void)web_send("contact.save", write_answers(trial, given));
        return read_stored() != 0;
    }
    if (trial->way == API) {
        call_api(trial, given);
    } else if (trial->way == DESK) {
        if (kind->sort == LOAN) {
            (void)web_get(TEXT("/shelf?code=%s", name_item(trial)));
        } else {
            (void)web_get(TEXT("/new/%s/%s", kind->sort == REQUEST ? "request" : "book", kind->id));
        }
        (void)web_send("name=\"phone\"", write_answers(trial, given));
    } else {
        phone.client++;
        phone_get(&phone, kind->sort == REQUEST ? TEXT("%s/%s", poster_path, kind->id)
                                                : TEXT("/S/demo/activities/%s", trial->session));
        phone_send(&phone, phone_find_form(&phone, "name=\"phone\""), write_answers(trial, given));
    }
    return find_last_op() != before;
}

static void use_form(const struct ticket_trial *trial)
{
    unsigned required = trial->kind->required;
    for (unsigned answer = CHILD; answer <= WHAT; answer <<= 1) {
        if ((required & answer) != 0) {
            expect(trial, !send_form(trial, required & ~answer),
                   TEXT("answer %u is not required", answer));
        }
    }
    expect(trial, send_form(trial, required), "the required answers are not enough");
    if (trial->way == PHONE) {
        phone_follow(&phone);
        check_told(trial, "the phone", phone.body);
    }
}

/* Staff at the desk add a visitor who has come without a booking. They first postpone the event's
 * questions, and enter the answers afterwards. */
static void walk_in_at_desk(const struct ticket_trial *trial)
{
    const char *link = nullptr;
    bool is_asked = trial->kind->required != 0;
    (void)web_get("/guests");
    expect(trial, (strstr(web_send(trial->session, "seats=1"), "以后再补") != nullptr) == is_asked,
           "the greeter is asked wrongly");
    link = TEXT("/ledger/contact/%s", find_last_ticket());
    expect(trial, strstr(web_get("/guests"), link) != nullptr, "no details can be added");
    if (is_asked) {
        (void)web_get(link);
        use_form(trial);
        expect(trial, strstr(web_get("/guests"), link) == nullptr, "the reminder stays");
        const char *form = web_get(link);
        expect(trial, strstr(form, "正确的电话") != nullptr && strstr(form, "已经保存") == nullptr,
               "a new form claims to be saved");
    }
}

static void type(const char *text)
{
    world_type(&world, text, 100);
    world_wait(&world, 100);
}

static void walk_in_at_kiosk(const struct ticket_trial *trial)
{
    static const char *const typed[] = {
        [CHILD] = "LELE", [NUMBER] = "13700000001", [NAME] = "WANG"};
    visitor_arrive(&her);
    visitor_scan(&her, world_badge);
    type(world_pin);
    CHECK(walk_tap(&her.walk, "#staff.guests") && walk_tap(&her.walk, "#guests.there"));
    const struct draw_list *list = app_frame(&world.app);
    const struct draw_cmd *cmd = draw_next_node(list, nullptr);
    while (cmd != nullptr && !(cmd->node.action.kind == ACT_CHOOSE &&
                               str_equal(cmd->node.action.ref, trial->session))) {
        cmd = draw_next_node(list, cmd);
    }
    CHECK(cmd != nullptr && world_tap(&world, TEXT("#%s", cmd->node.id)));
    for (unsigned answer = CHILD; answer <= NAME; answer <<= 1) {
        if ((trial->kind->required & answer) != 0) {
            expect(trial, visitor_find(&her, "contact.save") == nullptr,
                   "it can be saved too early");
            type(typed[answer]);
            expect(trial, world_tap(&world, answer == NUMBER ? "#write.done" : "#key.done"),
                   "a question is missing");
        }
    }
    if (trial->kind->required != 0) {
        CHECK(walk_tap(&her.walk, "#contact.save") && walk_tap(&her.walk, "#contact.leave"));
    }
    expect(trial, app_location(&world.app)->screen == SCREEN_GUESTS, "the list does not follow");
}

static void run(const struct kind *kind, enum way way)
{
    static void (*const ways[WAYS])(const struct ticket_trial *) = {
        use_kiosk, use_kiosk, use_form, use_form, use_form, walk_in_at_desk, walk_in_at_kiosk};
    char session[CONTENT_ID_SIZE];
    int64_t before = find_last_op();
    session_id_make(kind->id, day_of_instant(world.now),
                    kind->sort == ROOM ? (15 + (int)way) * HOUR_S : -1, session);
    struct ticket_trial trial = {kind, way, session};
    her.errand.transcript = paper_begin(&paper, VOLUME_BOOKINGS, kind->id);
    ways[way](&trial);
    expect(&trial, find_last_op() > before, "there is no ticket");
    expect(&trial, read_stored() == (kind->required & ~(unsigned)WHAT), "other details are stored");
    if (kind->sort == LOAN) {
        return; /* A loan has no slip. */
    }
    const char *slip = web_get(TEXT("/slip/%s", find_last_ticket()));
    check_told(&trial, "the desk's slip", slip);
    expect(&trial, (strstr(slip, "冒火花") != nullptr) == (kind->sort == REQUEST),
           "the slip is wrong about the answer");
    expect(&trial, strstr(slip, "查询码 ") != nullptr, "the slip lacks the look-up code");
    const char *title = kind->sort == REQUEST ? "冒火花</h2>" : TEXT("<h2>%s</h2>", kind->shown);
    expect(&trial, strstr(slip, title) != nullptr, "the title is wrong");
}

static void hang_poster(void)
{
    struct op_id op;
    struct verdict verdict;
    struct report_code code;
    char id[POSTER_ID_SIZE], text[REPORT_CODE_SIZE];
    CHECK_INT(store_submit(world.store, OP_POSTER_ADD, "{\"station\":\"demo\",\"by\":\"head\"}",
                           nullptr,
                           &(struct apply_context){.arrived_at = world.now, .by_staff = true}, &op,
                           &verdict),
              OK);
    hex_encode(op.bytes, sizeof op.bytes, id);
    report_code_sign(&world.hub_keys, id, &code);
    report_code_write(&code, text);
    poster_path = TEXT(REPORT_PATH "%s", text);
}

int main(void)
{
    text_init();
    world_open(&world, WAYS_CONTENT, &world_measure, 1080, 1920);
    world_hire(&world, "head", "Li", MEMBER_HEAD);
    world.maker.hub_keys = &world.hub_keys;
    her.now = world.now;
    CHECK_INT(public_switch_set(world.store, true), OK);
    hang_poster();
    CHECK_INT(api_key_add(world.store,
                          &(struct api_key){.name = "City", .stations = "demo", .rights = "file"},
                          api_key),
              OK);
    web_open(world.store, &world.env, &world.hub_keys, world_badge, world_pin);
    phone_open(&phone, world.store, &world.env, &world.hub_keys);
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        for (enum way way = KIOSK; way <= kinds[i].last; way++) {
            if (way != API || kinds[i].sort == REQUEST) {
                run(&kinds[i], way);
            }
        }
    }
    CHECK_INT(her.walk.problems, 0);
    phone_close(&phone);
    web_close();
    world_close(&world);
    arena_fini(&paper.arena);
    return check_done();
}
