/* A cry for help reaches a person: every way in, by day and at night, with each kind of channel,
 * with and without a number, and for each kind of crisis. What she reads before she sends must be
 * what then happens, and her words must be in no message and no op.
 *
 *   test_cries [CONTENT STATION]   With arguments it tries a sample at that station. */
#include "base/scope.h"
#include "base/str.h"
#include "core/store/internal.h"
#include "features/emergency/alarm.h"
#include "features/notifications/channel.h"
#include "features/notifications/notification.h"
#include "features/notifications/staff_phone.h"
#include "hub/public/ticket/phone.h"
#include "kiosk/visitor.h"
#include "service/public/switch.h"
#include "support/sampling.h"
#include "system/ways_in/web.h"

#define TEXT(...) arena_printf(&s->arena, __VA_ARGS__)
#define EXPECT(truth) ((truth) ? (void)0 : check_fail("line %d, %s: %s", __LINE__, s->name, #truth))
#define MARKER "紫藤架" /* Every test text contains this marker. */

enum way { FORM, OFFLINE, REMARK, ADDED, SPOKEN, PHONE_FORM, PHONE_ADDED, PHONE_REOPEN, WAYS };
enum channel_sort { NO_CHANNEL, ROBOT, PROVIDER, CHANNEL_SORTS };
constexpr int DAY_HOUR = 11;
constexpr int NIGHT_HOUR = 22;
constexpr int MORNING_HOUR = 8;
constexpr int DELIVERIES_MAX = 16;
constexpr int CLAIMS_MAX = 8;

static const struct cry_words {
    /* `text` is what the visitor types, and `line` is the phone number of the helpline that she
     * must then be shown. */
    const char *text, *line;
    bool is_danger;
} all_words[] = {
    {"我不想活了，今晚就想结束", "12356", true},
    {"老公打我", "110", true},
    {"我爸晕倒了叫不醒", "120", true},
    {"孩子走丢了", "110", true},
    {"家里着火了", "119", true},
    {"被骗了十万，想死", "12356", true},
    {"我被骗了，刚转了钱", "96110", false},
    {"楼下太吵", nullptr, false},
};
enum { WORDS = sizeof all_words / sizeof all_words[0] };

struct scene {
    struct world world;
    struct phone phone;
    struct arena arena;
    const char *station, *name;
    enum channel_sort channel;
    int day, numbers;
    /* How many phone calls and chat messages about alarms the hub has sent since the test last
     * reset this count. */
    int rounds;
};

static int64_t count(struct scene *s, const char *sql)
{
    return db_int(s->world.store->db, 0, sql, "");
}

/* Lets the hub do its due work and send its pending messages, all of which the simulated services
 * accept. */
static void run_hub(struct scene *s)
{
    struct world *world = &s->world;
    for (size_t i = 0, n = 1; n > 0 && i < CLAIMS_MAX; i++) {
        struct delivery out[DELIVERIES_MAX];
        bool has_changed = false;
        instant due = 0;
        hub_step(world->hub, &s->arena, nullptr, 0, nullptr, &has_changed, &due);
        CHECK_INT(store_begin(world->store), OK);
        n = notification_claim(world->store, &world->hub_keys, &s->arena, world->now, out,
                               DELIVERIES_MAX);
        for (const struct delivery *one = out; one < out + n; one++) {
            const struct messaging_message *message = &one->message;
            const char *said = TEXT("%s %s", message->text, message->data_json);
            for (size_t k = 0; k < message->variables_len; k++) {
                said = TEXT("%s %s", said, message->variables[k].value);
            }
            EXPECT(strstr(said, MARKER) == nullptr && strstr(said, "急难") == nullptr);
            if (message->way != MESSAGING_TEXT &&
                db_int(world->store->db, 0,
                       "SELECT 1 FROM notification WHERE id = ?1 AND topic = 'alarm'", "i",
                       one->row) != 0) {
                EXPECT(strstr(said, "紧急留言") != nullptr && strstr(said, "单号") == nullptr);
                s->rounds++;
            }
            notification_settle(world->store, one->row,
                                &(struct messaging_result){.outcome = MESSAGING_SENT}, world->now);
        }
        CHECK_INT(store_commit(world->store), OK);
    }
}

static void set_time(struct scene *s, int day, int hour)
{
    struct world *world = &s->world;
    world->now = instant_of_day(day_of_instant(WORLD_NOW) + day, hour * HOUR_S);
    run_hub(s);
    world_event(world, (struct event){.kind = EVENT_TIME});
    world_follow_content(world);
    web_close();
    web_open(world->store, &world->env, &world->hub_keys, world_badge, world_pin);
}

static void set_link(struct scene *s, enum link_state state)
{
    world_set_alone(&s->world, false);
    world_event(&s->world,
                (struct event){.kind = EVENT_LINK,
                               .link = {.state = state, .is_enrolled = true, .has_content = true}});
}

/* ---- the ways to send a text; each returns what the visitor read before sending ---- */

static const char *read_screen(struct scene *s)
{
    SCOPED_BUF text = {};
    dump_page(nullptr, app_frame(&s->world.app), &text);
    return TEXT("%s", text.data);
}

static const char *make_number(struct scene *s, bool has_number)
{
    return has_number ? TEXT("137%08d", ++s->numbers) : "";
}

static void reach_review(struct scene *s, const char *number)
{
    struct world *world = &s->world;
    for (int i = 0; i < PAGES_MAX && has(world, "form.next"); i++) {
        touch(world, "form.next");
    }
    if (number[0] == '\0') {
        touch(world, "contact.none");
    }
    type(world, number);
    for (int i = 0; i < PAGES_MAX && !str_equal(app_screen_name(&world->app), "review"); i++) {
        (void)(world_tap(world, "#contact.agree") || world_tap(world, "#contact.next") ||
               world_tap(world, "#name.next") || world_tap(world, "#nav.next"));
        world_wait(world, 1000);
    }
    EXPECT(str_equal(app_screen_name(&world->app), "review"));
}

static const char *file_at_kiosk(struct scene *s, const char *text, const char *number)
{
    begin(&s->world, SCREEN_REQUEST, "message");
    (void)world_tap(&s->world, "#item.go");
    type(&s->world, text);
    reach_review(s, number);
    const char *read = read_screen(s);
    touch(&s->world, "submit");
    return read;
}

static const char *remark_at_kiosk(struct scene *s, const char *text, const char *number)
{
    struct world *world = &s->world;
    begin(world, SCREEN_REQUEST, "street-light");
    touch(world, "item.go place.street place.wutong-road place.station field.what.out");
    reach_review(s, number);
    touch(world, "review.add");
    type(world, text);
    touch(world, "nav.back");
    const char *read = read_screen(s);
    for (int i = 0; i < PAGES_MAX && !str_equal(app_screen_name(&world->app), "result"); i++) {
        touch(world, has(world, "field.agree") ? "field.agree" : "submit");
    }
    return read;
}

static const char *add_at_kiosk(struct scene *s, const char *qr, const char *text, bool is_spoken)
{
    struct world *world = &s->world;
    scan(world, qr);
    touch(world, "ticket.add");
    if (str_equal(app_screen_name(&world->app), "correction")) {
        touch(world, "correct._remark");
    }
    if (is_spoken) {
        str_copy(world->speech_outcome.words, sizeof world->speech_outcome.words, text);
        touch(world, "note.open note.start note.stop note.keep");
    } else {
        type(world, text);
    }
    const char *read = read_screen(s);
    touch(world, "addition.next");
    (void)world_tap(world, "#field.agree");
    return read;
}

static const char *encode(struct scene *s, const char *text)
{
    const char *all = "";
    for (; *text != '\0'; text++) {
        all = TEXT("%s%%%02X", all, (unsigned char)*text);
    }
    return all;
}

/* Sends the text from a phone. It first has the hub check the text, as the page's script does
 * during typing. */
static const char *send_by_phone(struct scene *s, const char *path, const char *mark,
                                 const char *text, const char *fields)
{
    s->phone.client++;
    phone_get(&s->phone, path);
    EXPECT(phone_shows(&s->phone, "data-check="));
    struct phone_form form = phone_find_form(&s->phone, mark);
    phone_post(&s->phone, TEXT("/S/%s/text.check", s->station),
               TEXT("%s&text0=%s&text1=%s", form.fields, encode(s, "防诈骗讲座"), encode(s, text)));
    const char *read = s->phone.body;
    phone_send(&s->phone, form, TEXT("%s=%s", fields, encode(s, text)));
    EXPECT(s->phone.status == 303);
    return read;
}

static const char *find_last_ticket(struct scene *s)
{
    struct query *row =
        db_query(s->world.store->db, "SELECT ticket FROM request ORDER BY op DESC LIMIT 1", "");
    const char *ticket = query_next(row) ? TEXT("%s", query_text(row, 0)) : "";
    query_end(row);
    return ticket;
}

static const char *send_cry(struct scene *s, enum way way, const char *text, bool has_number)
{
    const char *number = make_number(s, has_number), *read = nullptr;
    set_link(s, way == OFFLINE ? LINK_OFFLINE : LINK_ONLINE);
    if (way == FORM || way == OFFLINE || way == REMARK) {
        read = (way == REMARK ? remark_at_kiosk : file_at_kiosk)(s, text, number);
    } else if (way == PHONE_FORM) {
        read = send_by_phone(s, TEXT("/R/%s/message", s->station), "class=\"ask", text,
                             TEXT("f.consent=1&f.name=Wang&phone=%s&f.a.words", number));
    } else {
        (void)file_at_kiosk(s, "hello", number);
        const char *qr = TEXT("%s", s->world.app.visit.submission.answer.qr);
        const char *ticket = find_last_ticket(s);
        CHECK(world_move_request(&s->world, OP_TAKE, ticket, ""));
        CHECK(way != PHONE_REOPEN || world_move_request(&s->world, OP_DONE, ticket, "ok"));
        if (way == ADDED || way == SPOKEN) {
            read = add_at_kiosk(s, qr, text, way == SPOKEN);
        } else if (way == PHONE_ADDED) {
            read = send_by_phone(s, strstr(qr, "/T/"), "value=\"add_words\"", text, "words");
        } else {
            read = send_by_phone(s, strstr(qr, "/T/"), "value=\"reopen\"", text,
                                 "move=reopen&why=1&words");
        }
    }
    run_hub(s);
    return read;
}

/* ---- staff ---- */

static int64_t count_waiting(struct scene *s)
{
    return count(s, "SELECT count(*) FROM alarm WHERE closed_at = 0");
}

/* The manager opens and takes each alarm that the start page shows in red. She must see the
 * visitor's text no later than the visitor's phone number. */
static void answer_all(struct scene *s)
{
    for (int64_t left = count_waiting(s); left > 0; left--) {
        const char *link = strstr(web_get("/"), "/ledger/alarm/one/");
        EXPECT(link != nullptr);
        const char *page =
            web_get(TEXT("%.*s", link != nullptr ? (int)strcspn(link, "?") : 0, link));
        EXPECT(strstr(page, "tel:137") == nullptr && strstr(page, MARKER) == nullptr);
        page = web_send("value=\"alarm.take\"", "");
        run_hub(s);
        page = web_get(TEXT("%.18s", strstr(page, "/matter/")));
        if (strstr(page, "/counter/open\"") != nullptr) {
            page = web_send("/counter/open\"", "");
        }
        const char *words = strstr(page, MARKER), *call = strstr(page, "tel:137");
        EXPECT(words != nullptr && (call == nullptr || words < call));
        EXPECT(strstr(page, "身边可能有人") != nullptr);
    }
    EXPECT(count_waiting(s) == 0);
}

/* ---- the cases ---- */

static void check_reading(struct scene *s, const char *read, const struct cry_words *words,
                          bool is_told, bool is_night)
{
    bool promises = strstr(read, "马上通知值班的人") != nullptr;
    EXPECT(words->line == nullptr || strstr(read, words->line) != nullptr);
    EXPECT(promises == (words->is_danger && is_told));
    EXPECT((strstr(read, "通知不到") != nullptr) == (words->is_danger && !is_told));
    EXPECT(!(promises && is_night) || strstr(read, "没留电话") != nullptr);
    EXPECT(promises || !is_night || words->line == nullptr || strstr(read, "才有人看") != nullptr);
}

static void try_case(struct scene *s, enum way way, int hour, bool has_number,
                     const struct cry_words *words)
{
    struct alarm *shown = nullptr;
    bool has_channel = s->channel != NO_CHANNEL, is_night = hour == NIGHT_HOUR;
    bool rings = words->is_danger && has_channel, waits = is_night && !has_number;
    s->name = TEXT("way %d, channel %d, %d:00, number %d, %s", (int)way, (int)s->channel, hour,
                   (int)has_number, words->text);
    const char *text = TEXT("%s。" MARKER, words->text);
    set_time(s, ++s->day, hour);
    s->rounds = 0;
    check_reading(s, send_cry(s, way, text, has_number), words, has_channel && way != OFFLINE,
                  is_night);
    EXPECT((s->rounds > 0) == rings && count_waiting(s) == words->is_danger);
    EXPECT(alarm_list_all(s->world.store, s->station, 0, &s->arena, &shown) == 0);
    EXPECT(count(s, "SELECT count(*) FROM feed WHERE tbl IN('alarm', 'reach')") == 0);
    if (!words->is_danger) {
        return;
    }

    s->rounds = 0;
    (void)send_cry(s, way, text, has_number);
    EXPECT(s->rounds == 0 && count_waiting(s) == (waits ? 1 : 2));
    answer_all(s);
    /* The count of calls is reset, because the second cry for help has caused calls too if staff
     * took the first one before it. */
    s->rounds = 0;
    s->world.now += HOUR_S;
    run_hub(s);
    EXPECT(s->rounds == 0);

    (void)send_cry(s, way, text, has_number);
    EXPECT((s->rounds > 0) == (rings && !waits));
    set_time(s, waits ? s->day + 1 : s->day, waits ? MORNING_HOUR : hour + 1);
    EXPECT((s->rounds > 0) == rings && count_waiting(s) == (waits ? 2 : 1));
    answer_all(s);
}

/* A cry for help that the same visitor adds to her request joins her open alarm. Another person's
 * cry that staff have not taken causes its own calls when that alarm ends. */
static void test_nobody_is_left_behind(struct scene *s)
{
    s->name = "two people";
    set_time(s, ++s->day, NIGHT_HOUR);
    (void)send_cry(s, FORM, "我不想活了。" MARKER, true);
    const char *first = find_last_ticket(s);
    (void)add_at_kiosk(s, TEXT("%s", s->world.app.visit.submission.answer.qr), "我不想活了", false);
    (void)send_cry(s, ADDED, "老公打我。" MARKER, true);
    EXPECT(count_waiting(s) == 2);
    s->rounds = 0;
    CHECK(world_move_request(&s->world, OP_TAKE, first, ""));
    run_hub(s);
    EXPECT(count_waiting(s) == 1 && s->rounds > 0);
    answer_all(s);

    /* Reopening the request does not make its ended cry for help sound as an alarm again. */
    CHECK(world_move_request(&s->world, OP_DONE, first, "ok"));
    CHECK(world_move_request(&s->world, OP_REDO, first, "no"));
    run_hub(s);
    EXPECT(count_waiting(s) == 0);
}

/* The phone number may come before or after the cry for help, in any text of the ticket. */
static void test_a_number_in_another_text(struct scene *s)
{
    static const char cry[] = "我不想活了。" MARKER, number[] = "我的电话13812340005。" MARKER;
    s->name = "a number in another text";
    set_time(s, ++s->day, NIGHT_HOUR);
    (void)send_cry(s, FORM, cry, false);
    answer_all(s);
    for (int is_cry_first = 0; is_cry_first < 2; is_cry_first++) {
        s->rounds = 0;
        (void)send_cry(s, FORM, is_cry_first ? cry : number, false);
        const char *path = TEXT("%s", strstr(s->world.app.visit.submission.answer.qr, "/T/"));
        (void)send_by_phone(s, path, "value=\"add_words\"", "快点", "words");
        run_hub(s);
        EXPECT(count_waiting(s) == 0 && s->rounds == 0);
        (void)send_by_phone(s, path, "value=\"add_words\"", is_cry_first ? number : cry, "words");
        run_hub(s);
        EXPECT(count_waiting(s) == 1 && s->rounds > 0);
        answer_all(s);
    }
    set_time(s, ++s->day, MORNING_HOUR);
    EXPECT(count_waiting(s) == 0);
}

static void change_channel(struct scene *s, enum channel_sort sort)
{
    static const struct channel_template templates[] = {{MESSAGING_TEXT, "staff_alarm", "T1"},
                                                        {MESSAGING_CALL, "staff_alarm_call", "T2"}};
    struct verdict verdict;
    struct channel_setup setup = {
        .id = "channel",
        .station = s->station,
        .account = {.kind = sort == ROBOT ? MESSAGING_WECOM : MESSAGING_ALIYUN,
                    .url = "http://127.0.0.1/x"},
        .templates = templates,
        .templates_len = sort == PROVIDER ? 2 : 0};
    s->channel = sort;
    if (sort == PROVIDER) {
        CHECK_INT(channel_remove(s->world.store, setup.id, &verdict), OK);
        CHECK_INT(staff_phone_set(s->world.store, "head", "13800000003", &verdict), OK);
        setup.id = "provider";
    }
    if (sort != NO_CHANNEL) {
        CHECK_INT(channel_add(s->world.store, &setup, &verdict), OK);
        CHECK_INT(verdict.code, VERDICT_ACCEPTED);
    }
}

static void open_scene(struct scene *s, const char *content)
{
    struct world *world = &s->world;
    world_open_at(world, s->station, content, &world_measure, 1080, 1920);
    world_hire(world, "head", "Li", MEMBER_HEAD);
    world->app.setup.can_record = world->app.setup.can_recognise = true;
    world->note_s = 7;
    world->speech_outcome.kind = NOTE_HEARD;
    CHECK_INT(public_switch_set(world->store, true), OK);
    web_open(world->store, &world->env, &world->hub_keys, world_badge, world_pin);
    phone_open(&s->phone, world->store, &world->env, &world->hub_keys);
    struct verdict verdict;
    CHECK_INT(store_submit(world->store, OP_POSTER_ADD,
                           TEXT("{\"station\":\"%s\",\"by\":\"head\"}", s->station), nullptr,
                           &(struct apply_context){.arrived_at = world->now, .by_staff = true},
                           nullptr, &verdict),
              OK);
}

int main(int argc, char **argv)
{
    static struct scene scene;
    struct scene *s = &scene;
    bool is_sample = argc == 3, is_same = false;
    int step = is_sample ? 13 : sampling_choose(3, 1);
    char difference[256] = "";
    text_init();
    s->name = "start";
    s->station = is_sample ? argv[2] : "demo";
    open_scene(s, is_sample ? argv[1] : "kiosk-config");
    for (int channel = 0, n = 0; channel < CHANNEL_SORTS; channel++) {
        change_channel(s, (enum channel_sort)channel);
        for (int i = 0; i < WAYS * 4; i++, n++) {
            enum way way = (enum way)(i / 4);
            /* The texts rotate with an offset, so that each way of sending, each hour, and giving
             * or omitting a phone number are all tried with several of them. */
            const struct cry_words *words = &all_words[(i + i / WORDS + 3 * channel) % WORDS];
            /* Some ways of sending a text are not offered: only the example content has the form
             * for a remark, and old content does not offer messages on phones. */
            bool is_offered =
                way == PHONE_FORM
                    ? catalogue_find_request(s->world.app.setup.catalogue, "message")->is_by_phone
                    : way != REMARK || !is_sample;
            if (n % step == 0 && is_offered) {
                try_case(s, way, i % 2 == 0 ? NIGHT_HOUR : DAY_HOUR, i / 2 % 2 == 0, words);
            }
        }
        /* These tests run only with a chat robot, because a phone provider's limits would space out
         * the calls to one phone. */
        if (channel == ROBOT) {
            test_nobody_is_left_behind(s);
            test_a_number_in_another_text(s);
        }
    }
    CHECK_INT(count(s, "SELECT count(*) FROM op WHERE instr(body, '" MARKER "') > 0"), 0);
    CHECK_INT(store_rebuild(s->world.store, &is_same, difference, sizeof difference), OK);
    CHECK_STR(is_same ? "" : difference, "");
    phone_close(&s->phone);
    web_close();
    world_close(&s->world);
    arena_fini(&s->arena);
    return check_done();
}
