/* Tests that an API client gets a request's personal data only if the resident has consented for
 * that client. */
#include <string.h>

#include "base/str.h"
#include "core/staff/audit.h"
#include "features/consent/agreement.h"
#include "features/consent/form.h"
#include "features/notifications/channel.h"
#include "lib/db/db.h"
#include "service/api/scene.h"

#define PHONE "13800005678"

static struct outsiders read_at_kiosk(struct scene *s)
{
    world_settle(&s->world);
    return outsiders_read(s->world.kiosks[0].store, "demo", &s->arena);
}

/* Returns the id under which the kiosk asks for consent to the API client called `name`, or "" if
 * it does not ask. */
static const char *find_reader(struct scene *s, const char *name)
{
    struct outside_readers readers = read_at_kiosk(s).systems;
    for (size_t i = 0; i < readers.n; i++) {
        if (str_equal(readers.all[i].name.zh, name)) {
            return readers.all[i].id;
        }
    }
    return "";
}

static const char *file(struct scene *s, const char *reader, bool is_agreed)
{
    struct consent_answers answers = {.n = 0};
    consent_answers_set(&answers, reader, is_agreed);
    return scene_file_answered(s, "property", &answers);
}

static struct verdict submit(struct scene *s, enum op_kind kind, const char *body)
{
    struct verdict verdict = {};
    struct apply_context context = {.arrived_at = s->world.clock.wall, .by_staff = true};
    CHECK_INT(store_submit(s->world.hub.store, kind, body, nullptr, &context, nullptr, &verdict),
              OK);
    return verdict;
}

static enum reason note(struct scene *s, const char *ticket, const char *reader, int answer)
{
    return submit(s, OP_CONSENT,
                  arena_printf(&s->arena,
                               "{\"ticket\":\"%s\",\"by\":\"li\",\"reader\":\"%s\",\"number\":%d}",
                               ticket, reader, answer))
        .reason;
}

/* Returns "shown", or the reason why the request's personal part is withheld. */
static const char *read_personal(struct scene *s, const char *ticket)
{
    CHECK_INT(scene_get(s, "/requests/%s", ticket), 200);
    const char *announced = arena_strdup(&s->arena, scene_find(s, "personal_withheld"));
    CHECK_INT(scene_get(s, "/requests/%s/personal", ticket), 200);
    EXPECT(s, "withheld", announced);
    if (str_equal(announced, "-")) {
        CHECK(strstr(s->text, "\"phone\":\"138") != nullptr);
        return arena_strdup(&s->arena, scene_find(s, "state"));
    }
    json_object_del(s->json, "withheld");
    json_object_del(s->json, "history");
    EXPECT(s, "", "{\"state\":\"none\",\"contact\":{},\"answers\":[]}");
    return announced;
}

static int64_t count_readings(struct scene *s)
{
    return world_int(s->world.hub.store,
                     "SELECT count(*) FROM op WHERE kind = 'read' AND code = 'accepted'");
}

/* Counts the refused attempts to read this request in the station's access log. */
static int count_refusals(struct scene *s, const char *ticket)
{
    struct audit_entry entries[4];
    struct audit_filter filter = {.station = "demo",
                                  .member = "",
                                  .subject = ticket,
                                  .before_at = INT64_MAX,
                                  .is_refused_only = true};
    size_t n = audit_list(s->world.hub.store, &filter, &s->arena, entries, 4);
    for (size_t i = 0; i < n; i++) {
        CHECK(entries[i].is_refused && entries[i].member[0] != '\0');
    }
    return (int)n;
}

static void test_refusals_are_recorded(struct scene *s)
{
    const char *city = find_reader(s, "城运"), *secret = scene_file_at_kiosk(s, "legal");
    const char *yes = file(s, city, true), *no = file(s, city, false);
    for (int i = 0; i < 2; i++) {
        CHECK_STR(read_personal(s, yes), "shown");
        CHECK_STR(read_personal(s, no), "declined");
        EXPECT_ERROR(s, scene_get(s, "/requests/%s/personal", secret), "confidential");
    }
    CHECK_INT(count_refusals(s, yes), 0);
    CHECK_INT(count_refusals(s, no), 1);
    CHECK_INT(count_refusals(s, secret), 1);
    scene_add_key(s, "Reader", "demo", "read");
    EXPECT_ERROR(s, scene_get(s, "/requests/%s/personal", yes), "no_right");
    scene_add_key(s, "Far", "riverside", ALL_RIGHTS);
    EXPECT_ERROR(s, scene_get(s, "/requests/%s/personal", yes), "not_found");
    CHECK_INT(count_refusals(s, yes), 2);
    CHECK_INT(count_readings(s), 1);
}

static void test_only_a_yes_for_this_system_counts(struct scene *s)
{
    const char *city = find_reader(s, "城运");
    const char *yes = file(s, city, true), *no = file(s, city, false);
    const char *older = scene_file_at_kiosk(s, "property"), *own = scene_file(s, A_LAMP);
    CHECK_STR(read_personal(s, no), "declined");
    CHECK_STR(read_personal(s, older), "not_asked");
    CHECK_INT(count_readings(s), 0);
    CHECK_STR(read_personal(s, yes), "shown");
    CHECK_INT(count_readings(s), 1);
    CHECK_STR(read_personal(s, own), "shown");
    CHECK_INT(scene_move(s, no, "{'move':'take'}"), 200);
    CHECK_INT(scene_move(s, no, "{'move':'done','note':'好了'}"), 200);

    scene_add_key(s, "物业", "", ALL_RIGHTS);
    CHECK_STR(read_personal(s, yes), "not_asked");
    CHECK_STR(read_personal(s, own), "not_asked");
    CHECK_STR(read_personal(s, file(s, find_reader(s, "物业"), true)), "shown");
}

static void test_a_consent_outlasts_a_new_key_but_not_the_last(struct scene *s)
{
    struct store *hub = s->world.hub.store;
    const char *first = scene_add_key(s, "物业", "demo", ALL_RIGHTS);
    const char *ticket = file(s, find_reader(s, "物业"), true);
    const char *second = scene_add_key(s, "物业", "demo", ALL_RIGHTS);
    CHECK_INT(read_at_kiosk(s).systems.n, 2);
    CHECK_INT(api_key_revoke(hub, first), OK);
    CHECK_STR(read_personal(s, ticket), "shown");
    CHECK_INT(api_key_revoke(hub, second), OK);
    CHECK_STR(find_reader(s, "物业"), "");
    scene_add_key(s, "物业", "demo", ALL_RIGHTS);
    CHECK_STR(read_personal(s, ticket), "not_asked");
}

static void withdraw_last(struct scene *s)
{
    struct query *row =
        db_query(store_db(s->world.hub.store), "SELECT ticket FROM request ORDER BY op DESC", "");
    const char *ticket = arena_strdup(&s->arena, query_next(row) ? query_text(row, 0) : "");
    query_end(row);
    CHECK_INT(note(s, ticket, find_reader(s, "城运"), 0), REASON_NONE);
}

/* Fetches the changes after *cursor, and advances the cursor. Returns the number of requests listed
 * if `ticket` is among them, and otherwise 0. */
static int follow(struct scene *s, const char **cursor, const char *ticket)
{
    int n = 0;
    CHECK_INT(scene_get(s, "/requests?cursor=%s", *cursor), 200);
    *cursor = arena_strdup(&s->arena, scene_find(s, "cursor"));
    for (const char *at = s->text; (at = strstr(at, "\"number\"")) != nullptr; at++) {
        n++;
    }
    return scene_lists(s, ticket) ? n : 0;
}

static void test_staff_note_later_answers(struct scene *s)
{
    const char *city = find_reader(s, "城运"), *cursor = "";
    const char *secret = scene_file_at_kiosk(s, "legal");
    const char *ticket = scene_file_at_kiosk(s, "property");
    CHECK_INT(note(s, secret, city, 1), REASON_NOT_ALLOWED_NOW);
    CHECK_INT(note(s, ticket, "api.stranger", 1), REASON_NOT_ALLOWED_NOW);
    CHECK_INT(note(s, ticket, city, 2), REASON_BAD_BODY);
    CHECK_INT(follow(s, &cursor, ticket), 1);
    CHECK_INT(note(s, ticket, city, 1), REASON_NONE);
    CHECK_INT(follow(s, &cursor, ticket), 1);
    CHECK_INT(follow(s, &cursor, ticket), 0);
    CHECK_STR(read_personal(s, ticket), "shown");

    s->meanwhile = withdraw_last;
    CHECK_INT(scene_get(s, "/requests/%s/personal", ticket), 200);
    CHECK(s->meanwhile == nullptr && strstr(s->text, PHONE) == nullptr);
    CHECK_STR(read_personal(s, ticket), "declined");
    CHECK_INT(scene_move(s, ticket, "{'move':'take'}"), 200);
    CHECK_INT(follow(s, &cursor, ticket), 1);
    CHECK_INT(note(s, ticket, city, 1), REASON_NONE);
    CHECK_INT(follow(s, &cursor, ticket), 1);
    cursor = "";
    CHECK_INT(follow(s, &cursor, ticket), 1);
}

static bool reads_reply(struct scene *s, const char *ticket)
{
    const char *body = arena_printf(
        &s->arena, "{\"ticket\":\"%s\",\"by\":\"li\",\"note\":\"her daughter\"}", ticket);
    CHECK_INT(submit(s, OP_REPLY, body).code, VERDICT_ACCEPTED);
    CHECK_INT(scene_get(s, "/requests/%s/personal", ticket), 200);
    EXPECT(s, "history.1.step", "reply");
    return strstr(s->text, "daughter") != nullptr;
}

static void test_words_of_staff_need_the_consent_too(struct scene *s)
{
    const char *without_person =
        scene_file(s, "{'station':'demo','kind':'street-light','answers':{'what':'out',"
                      "'place':{'road':'river-road','landmark':'swap'}}}");
    scene_add_key(s, "物业", "demo", ALL_RIGHTS);
    CHECK(reads_reply(s, file(s, find_reader(s, "物业"), true)));
    CHECK(!reads_reply(s, file(s, find_reader(s, "物业"), false)));
    CHECK(!reads_reply(s, without_person));
}

static void test_kiosks_know_the_readers_of_their_station(struct scene *s)
{
    scene_add_key(s, "Far", "riverside demo2", ALL_RIGHTS);
    scene_add_key(s, "Figures", "", "read move figures");
    struct outsiders outsiders = read_at_kiosk(s);
    CHECK_INT(outsiders.systems.n, 1);
    const struct catalogue *catalogue = store_catalogue(s->world.kiosks[0].store);
    for (size_t i = 0; i < catalogue->requests_len; i++) {
        const struct request_kind *kind = &catalogue->requests[i];
        bool is_neutral = str_equal(kind->shown.zh, "约个时间") || kind->is_confidential;
        CHECK_INT(consent_list_readers(catalogue, &outsiders, kind).n, !is_neutral);
    }
}

/* An earlier release wrote no `reader` field into the op that adds an API key, and did not send
 * kiosks the setting "outsiders", which lists the API clients to ask consent for. */
static void test_keys_of_an_earlier_release(struct scene *s)
{
    submit(s, OP_API_KEY_ADD,
           "{\"id\":\"0123abcd\",\"name\":\"Old\",\"rights\":\"read personal\",\"hash\":\"h\"}");
    db_run(store_db(s->world.hub.store), "DELETE FROM setting WHERE key = 'outsiders'", "");
    db_run(store_db(s->world.hub.store), "DELETE FROM feed WHERE key = 'outsiders'", "");
    CHECK_STR(find_reader(s, "Old"), "");
    world_restart_hub(&s->world);
    const char *ticket = file(s, find_reader(s, "Old"), true);
    scene_add_key(s, "Old", "", ALL_RIGHTS);
    CHECK_STR(read_personal(s, ticket), "shown");
}

static void add_provider(struct scene *s, const char *id, enum messaging_kind kind,
                         const char *template)
{
    struct verdict verdict;
    struct channel_setup setup = {.id = id,
                                  .account = {.kind = kind, .url = "http://127.0.0.1/x"},
                                  .templates =
                                      &(struct channel_template){MESSAGING_TEXT, template, "T1"},
                                  .templates_len = 1};
    CHECK_INT(channel_add(s->world.hub.store, &setup, &verdict), OK);
    CHECK_INT(verdict.code, VERDICT_ACCEPTED);
}

static const char *word_consent(struct scene *s, const char *id)
{
    struct outsiders outsiders = read_at_kiosk(s);
    const struct catalogue *catalogue = store_catalogue(s->world.kiosks[0].store);
    struct consent_facts facts =
        consent_describe_request(catalogue, &outsiders, catalogue_find_request(catalogue, id));
    return consent_word_paragraph(&facts, LANG_ZH, &s->arena);
}

static void test_the_words_follow_the_facts(struct scene *s)
{
    struct verdict verdict;
    add_provider(s, "staff", MESSAGING_TENCENT, "staff_alarm");
    CHECK_STR(word_consent(s, "home-repair"), "驿站里管这件事的人和负责人能看到。"
                                              "给外单位看会先问您。"
                                              "办完 90 天后删除。想早删，找驿站。");
    CHECK(str_starts(word_consent(s, "legal"), "只有接单的网格员和驿站负责人能看到。办完"));
    CHECK(
        str_starts(word_consent(s, "praise"), "工作人员能看到；投诉工作人员的，只有负责人能看。"));
    CHECK(strstr(word_consent(s, "fire-risk"), "别人只看得到问题、地点和时间") != nullptr);
    add_provider(s, "texts", MESSAGING_ALIYUN, "request_done");
    CHECK(strstr(word_consent(s, "home-repair"), "通知由阿里云代发") != nullptr);
    CHECK_INT(channel_remove(s->world.hub.store, "texts", &verdict), OK);
    CHECK(strstr(word_consent(s, "home-repair"), "代发") == nullptr);
}

int main(void)
{
    static void (*const tests[])(struct scene *s) = {
        test_only_a_yes_for_this_system_counts,
        test_a_consent_outlasts_a_new_key_but_not_the_last,
        test_staff_note_later_answers,
        test_refusals_are_recorded,
        test_words_of_staff_need_the_consent_too,
        test_kiosks_know_the_readers_of_their_station,
        test_keys_of_an_earlier_release,
        test_the_words_follow_the_facts,
    };
    static struct scene scene;
    for (size_t i = 0; i < sizeof tests / sizeof tests[0]; i++) {
        scene_begin(&scene);
        tests[i](&scene);
        scene_end(&scene);
    }
    return check_done();
}
