/* What somebody wants who rings is noted down on the counter's page. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/file.h"
#include "base/str.h"
#include "core/migrations/migrations.h"
#include "core/staff/envelope.h"
#include "core/store/internal.h"
#include "core/store/records/query.h"
#include "features/requests/jot_repair.h"
#include "hub/web/browser.h"
#include "hub/web/front_desk/front_desk.h"
#include "service/public/own_requests.h"
#include "support/check.h"

/* ---- somebody rings ---- */

static bool is_in_files(struct counter_world *home, const char *text)
{
    static const char *const names[] = {"hub.db", "hub.db-wal"};
    size_t len = 0, text_len = strlen(text), read = 0;
    bool is_there = false;
    for (size_t i = 0; i < 2; i++) {
        struct arena arena = {0};
        char path[600], *data = NULL;
        (void)snprintf(path, sizeof path, "%s/%s", home->world.folder, names[i]);
        if (file_read(&arena, path, 64 << 20, &data, &len) == OK) {
            read += len;
            for (size_t at = 0; at + text_len <= len && !is_there; at++) {
                is_there = memcmp(data + at, text, text_len) == 0;
            }
        }
        arena_fini(&arena);
    }
    CHECK(read > 0);
    return is_there;
}

static int64_t jots(struct counter_world *home)
{
    return world_int(home->world.hub.store, "SELECT count(*) FROM request WHERE kind = 'jot'");
}

static void begin(struct counter_world *home, struct browser *li)
{
    static const char form[] =
        ",[\"request\",\"jot\",{\"id\":\"jot\",\"name\":\"JOT\",\"for_staff\":true,"
        "\"urgencies\":[{\"id\":\"usual\",\"name\":\"U\",\"within\":{\"unit\":\"hours\",\"n\":2}}],"
        "\"fields\":[{\"id\":\"what\",\"kind\":\"text\",\"max\":40,\"required\":true,\"label\":\"Q\"}],"
        "\"contact\":{\"phone\":\"optional\",\"name\":\"none\"}}]";
    start(home);
    *li = (struct browser){.home = home};
    sign_in(li, home->badge, pin);
    look(li, "/jot");
    CHECK(strstr(li->html, "/counter/jot") == NULL); /* content has no such form */
    CHECK(says(li, "/counter/new/request/hazard"));
    fixture_publish_changed(home->world.hub.store, 2, NULL, NULL, form);
    look(li, "/jot");
    CHECK(says(li, "href=\"/counter/new\">"));
    CHECK(says(li, "请先问一声对方"));
}

static void end(struct counter_world *home, struct browser *li)
{
    world_settle(&home->world);
    CHECK(world_holds(&home->world));
    close_browser(li);
    stop(home);
}

/* One matter however often the form is sent, with nothing personal in clear. */
static void test_noted(void)
{
    static const char words[] = "turn=1&what=%3Cb%3Elamp%3C/b%3E%EF%BC%8C2&phone=138+0013-8000";
    static struct counter_world home;
    struct browser li;
    char first[sizeof li.location], fields[64];
    begin(&home, &li);
    post(&li, "/jot", words);
    str_copy(first, sizeof first, li.location);
    post(&li, "/jot", words);
    CHECK_STR(li.location, first);
    CHECK_INT(jots(&home), 1);
    follow(&li);
    CHECK(says(&li, "记下了") && says(&li, "</a> / 代记的事"));
    /* It goes by what she wrote; she can read the phone number back to the caller. */
    CHECK(says(&li, "<h1>&lt;b&gt;lamp&lt;/b&gt;，2</h1>"));
    CHECK(says(&li, "tel:13800138000"));
    CHECK(!is_in_files(&home, "lamp") && !is_in_files(&home, "13800138000"));
    CHECK(is_in_files(&home, "\"helper\":\"li\""));

    (void)snprintf(home.ticket, sizeof home.ticket, "%.10s", first + strlen("/counter/matter/"));
    move(&li, "take", "&turn=0");
    (void)snprintf(fields, sizeof fields, "ticket=%s", home.ticket);
    post(&li, "/open", fields);
    follow(&li);
    CHECK(says(&li, "&lt;b&gt;lamp&lt;/b&gt;，2") && says(&li, "138"));
    CHECK(says(&li, "<b>li</b> 替居民记下") && strstr(li.html, "提交了") == NULL);
    CHECK(says(&li, "可能没有小票"));
    CHECK(strstr(li.html, "<b>lamp") == NULL);
    /* The same words of another page are another call. */
    look(&li, "/jot");
    CHECK(strstr(li.html, "value=\"&lt;b&gt;lamp") == NULL);
    post(&li, "/jot", "turn=2&what=%3Cb%3Elamp%3C/b%3E%EF%BC%8C2&phone=");
    CHECK_INT(jots(&home), 2);
    end(&home, &li);
}

/* The second button files the request and takes it, once however often the form is sent. */
static void test_noted_and_taken(void)
{
    static struct counter_world home;
    struct browser li;
    begin(&home, &li);
    CHECK(says(&li, "name=\"take\" value=\"1\">记下来，我来办"));
    post(&li, "/jot", "turn=1&what=lamp&phone=&take=1");
    post(&li, "/jot", "turn=1&what=lamp&phone=&take=1");
    follow(&li);
    CHECK(says(&li, "记下了") && says(&li, ">已接单<"));
    post(&li, "/jot", "turn=2&what=tap&phone=");
    follow(&li);
    CHECK(says(&li, "记下了") && says(&li, ">待接单<"));
    CHECK_INT(jots(&home), 2);
    CHECK_INT(world_int(home.world.hub.store, "SELECT count(*) FROM request WHERE kind = 'jot'"
                                              " AND state = 'taken' AND owner = 'li'"),
              1);
    end(&home, &li);
}

/* What is not right is said, and what was typed stays. */
static void test_not_noted(void)
{
    static struct counter_world home;
    struct browser li;
    begin(&home, &li);
    submit(&li, "/counter/jot", "what=%3Cb%3Elamp&phone=12345");
    CHECK(says(&li, "电话号码不对") && says(&li, "value=\"&lt;b&gt;lamp\""));
    CHECK(says(&li, "value=\"12345\""));
    submit(&li, "/counter/jot", "what=+%E3%80%80&phone=");
    CHECK(says(&li, "id=\"jot-what-hint\">请先写几个字"));

    pass(&home, 31 * MINUTE_MS);
    submit(&li, "/counter/jot", "what=late&phone=13800138000");
    follow(&li);
    CHECK(says(&li, "您刚才写的字还在"));
    sign_in(&li, home.badge, pin);
    CHECK(str_starts(li.location, "/counter/jot?tab="));
    follow(&li);
    CHECK(says(&li, "value=\"late\"") && says(&li, "value=\"13800138000\""));
    CHECK_INT(jots(&home), 0);
    end(&home, &li);
}

/* The note of this content is never urgent, although another kind is. */
static void test_danger_is_led_elsewhere(void)
{
    static const char forms[] =
        ",[\"request\",\"jot\",{\"id\":\"jot\",\"name\":\"JOT\",\"for_staff\":true,"
        "\"urgencies\":[{\"id\":\"usual\",\"name\":\"U\",\"within\":{\"unit\":\"hours\",\"n\":30}}],"
        "\"fields\":[{\"id\":\"what\",\"kind\":\"text\",\"max\":40,\"required\":true,\"label\":\"Q\"}],"
        "\"contact\":{\"phone\":\"optional\",\"name\":\"none\"}}]";
    static struct counter_world home;
    struct browser li;
    begin(&home, &li);
    CHECK(strstr(li.html, "不算急事") == NULL);
    fixture_publish_changed(home.world.hub.store, 3, NULL, NULL, forms);
    look(&li, "/jot");
    CHECK(says(&li, "不算急事"));
    CHECK(says(&li, "class=\"btn little\" href=\"/counter/new/request/hazard\""));
    look(&li, "/new/request/hazard");
    CHECK(strstr(li.html, "不算急事") == NULL);
    end(&home, &li);
}

/* What was typed into a form that has left the content is shown, also after a reload. */
static void test_form_is_withdrawn(void)
{
    static const char *const paths[] = {"/jot", "/new/request/jot"};
    for (size_t i = 0; i < sizeof paths / sizeof paths[0]; i++) {
        static struct counter_world home;
        struct browser li;
        char address[64];
        begin(&home, &li);
        look(&li, paths[i]);
        (void)snprintf(address, sizeof address, "%s?tab=%.16s", paths[i],
                       strstr(li.html, "?tab=") + strlen("?tab="));
        fixture_publish_changed(home.world.hub.store, 3, NULL, NULL, "");
        submit(&li, "class=\"jot card\"", "what=%3Cb%3Elamp&phone=13800138000");
        CHECK(says(&li, "还没有记下") && says(&li, "&lt;b&gt;lamp · 13800138000"));
        look(&li, address);
        CHECK(says(&li, "&lt;b&gt;lamp · 13800138000") && says(&li, "/new/request/hazard"));
        look(&li, "/new/request/jot");
        CHECK_INT(li.status, 404);
        CHECK_INT(jots(&home), 0);
        end(&home, &li);
    }
}

/* ---- drafts ---- */

static int64_t drafts(struct counter_world *home)
{
    return world_int(home->world.hub.store, "SELECT count(*) FROM form_draft");
}

/* Two calls at once do not mix, and only their author gets them back after a restart. */
static void test_two_calls(void)
{
    static struct counter_world home;
    struct browser li;
    struct browser wang = {.home = &home};
    char first[sizeof li.address], badge[BADGE_CODE_SIZE];
    begin(&home, &li);
    submit(&li, "/counter/jot", "what=first-caller&phone=1");
    (void)snprintf(first, sizeof first, "%.25s", strstr(li.html, "/jot?tab="));
    look(&li, "/jot");
    CHECK(strstr(li.html, "first-caller") == NULL);
    submit_to(&li, "/draft", "/counter/jot", "what=second-caller&phone=13900139000");
    CHECK_INT(li.status, 200);
    CHECK_INT(drafts(&home), 2);
    CHECK(!is_in_files(&home, "-caller") && !is_in_files(&home, "13900139000"));

    counter_destroy(home.counter);
    counter_init(&home.world.hub.env, &home.world.hub.keys, &counter_costs_least, &home.counter);
    hire(&home, "wang", MEMBER_HEAD, badge);
    sign_in(&wang, badge, pin);
    look(&wang, first);
    CHECK(says(&wang, "jot-what") && strstr(wang.html, "-caller") == NULL);
    CHECK(strstr(wang.html, "没写完") == NULL);
    look(&li, first);
    sign_in(&li, home.badge, pin);
    follow(&li);
    CHECK(says(&li, "value=\"first-caller\"") && strstr(li.html, "13900139000") == NULL);
    submit(&li, "/counter/jot", "what=first-caller&phone=");
    follow(&li);
    CHECK_INT(jots(&home), 1);
    CHECK_INT(drafts(&home), 1);
    look(&li, "");
    CHECK(says(&li, "没写完：JOT"));
    submit(&li, "name=\"discard\"", "");
    CHECK_INT(drafts(&home), 0);
    close_browser(&wang);
    end(&home, &li);
}

static void test_draft_ends(void)
{
    static struct counter_world home;
    struct browser li;
    instant next = 0;
    begin(&home, &li);
    /* A writer that has no time loses nothing. */
    li.is_writer_busy = true;
    char *form_page = xstrdup(li.html);
    submit_to(&li, "/draft", "/counter/jot", "what=bus");
    CHECK_INT(li.status, 503);
    free(li.html);
    li.html = form_page;
    submit(&li, "/counter/jot", "what=busy&phone=");
    li.is_writer_busy = false;
    follow(&li);
    CHECK(says(&li, "value=\"busy\""));
    /* A permit that was changed is none. */
    char *page = xstrdup(li.html);
    strstr(strstr(li.html, "action=\"/counter/jot\""), "|li|")[1] = 'x';
    submit_to(&li, "/draft", "/counter/jot", "what=forged");
    CHECK_INT(li.status, 403);
    CHECK_INT(drafts(&home), 0);
    free(li.html);
    li.html = xstrdup(page);
    submit_to(&li, "/draft", "/counter/jot", "what=kept");
    for (int hours = 1; hours <= 24; hours++) {
        CHECK_INT(drafts(&home), 1);
        pass(&home, (int64_t)60 * MINUTE_MS);
        CHECK_INT(store_run_due(home.world.hub.store, home.world.clock.wall, &next), OK);
    }
    CHECK_INT(drafts(&home), 0);
    free(li.html);
    li.html = page;
    submit_to(&li, "/draft", "/counter/jot", "what=too-late");
    CHECK_INT(li.status, 403);
    end(&home, &li);
}

/* ---- found by the phone number ---- */

static bool is_found(struct counter_world *home, const struct contact_cost *cost)
{
    unsigned char contact[HASH_SIZE];
    struct buf found = {0};
    struct store *hub = home->world.hub.store;
    CHECK_INT(envelope_contact(hub, cost, "13800138000", contact), OK);
    own_requests_put(hub, contact, &found);
    bool is_there = strstr(found.data, "[{") != NULL;
    buf_fini(&found);
    return is_there;
}

static void jot_at_cost(struct counter_world *home, struct browser *li,
                        const struct counter_costs *costs)
{
    counter_destroy(home->counter);
    counter_init(&home->world.hub.env, &home->world.hub.keys, costs, &home->counter);
    look(li, "/jot");
    sign_in(li, home->badge, pin);
    follow(li);
    submit(li, "/counter/jot", "what=lamp&phone=138+0013+8000");
}

static void test_contact_key(void)
{
    static struct counter_world home;
    const struct counter_costs costs = {&contact_cost_least, counter_costs_real.phone};
    struct browser li;
    begin(&home, &li);
    CHECK(counter_costs_real.pin == &member_cost_real);
    jot_at_cost(&home, &li, &costs);
    CHECK(is_found(&home, &contact_cost_real));
    end(&home, &li);
}

static void test_contact_key_repaired(void)
{
    static struct counter_world home;
    const struct counter_costs of_release = {&contact_cost_least, &member_cost_real};
    struct jot_repair repair = {.op = 0};
    struct browser li;
    begin(&home, &li);
    struct store *hub = home.world.hub.store;
    jot_at_cost(&home, &li, &of_release);
    CHECK(!is_found(&home, &contact_cost_real) && !jot_repair_is_needed(hub));
    db_script(hub->db, format_12_jot_repair);
    for (int step = 0; step < 2; step++) {
        CHECK(jot_repair_is_needed(hub));
        CHECK_INT(store_begin(hub), OK);
        jot_repair_advance(hub, &home.world.hub.keys, &repair);
        CHECK_INT(store_commit(hub), OK);
        CHECK_INT(jot_repair_derive(&repair, &contact_cost_real), OK);
    }
    CHECK(is_found(&home, &contact_cost_real) && !jot_repair_is_needed(hub));
    end(&home, &li);
}

/* ---- somebody cannot be rung ---- */

static void test_text_only(void)
{
    static struct session session;
    struct arena arena = {0};
    struct html html = {.arena = &arena, .lang = LANG_ZH};
    buf_puts(&session.person, "{\"person\":{\"phone\":\"13800138000\",\"notify\":\"text\"}}");
    page_person(&html, &session);
    CHECK(strstr(html.out.data, "8000</b><br><b>请发短信，别打电话</b>") != NULL);
    buf_fini(&html.out);
    buf_fini(&session.person);
    arena_fini(&arena);
}

int main(void)
{
    test_text_only();
    ON_SQLITE(test_noted());
    test_noted_and_taken();
    test_not_noted();
    test_danger_is_led_elsewhere();
    test_form_is_withdrawn();
    test_two_calls();
    test_draft_ends();
    test_contact_key();
    test_contact_key_repaired();
    return check_done();
}
