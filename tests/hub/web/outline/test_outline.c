/* Tests the staff pages' tables and their forms with several fields, in a browser and at kiosks of
 * this and of earlier releases. */
#include <string.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/i18n/msg/hall.h"
#include "core/pages/ledger.h"
#include "core/staff/access.h"
#include "core/staff/member.h"
#include "hub/web/browser.h"
#include "hub/web/outline/sample.h"
#include "hub/web/page_studio.h"
#include "lib/db/db.h"
#include "support/check.h"

#define FORM "card several"
#define EDIT_LI "/ledger/sample/edit/li"

static bool lacks(const struct browser *browser, const char *text)
{
    return strstr(browser->html, text) == nullptr;
}

static void send_form(struct browser *browser, const char *mark, const char *fields)
{
    submit(browser, mark, fields);
    follow(browser);
}

/* Follows the link of the page part that has this id. */
static void click(struct browser *browser, const char *id)
{
    SCOPED_ARENA arena = {};
    SCOPED_BUF link = {};
    const char *at = strstr(browser->html, arena_printf(&arena, " data-part=\"%s\"", id));
    CHECK_STR(at != nullptr ? id : "no such link", id);
    while (at != nullptr && !str_starts(at, "href=\"/counter")) {
        at--;
    }
    for (at = at != nullptr ? at + strlen("href=\"/counter") : "/\""; *at != '"' && *at != '#';
         at++) {
        buf_putc(&link, *at);
        at += str_starts(at, "&amp;") ? strlen("amp;") : 0;
    }
    look(browser, link.data);
}

/* ---- a browser ---- */

static void test_errors_and_saving(struct browser *head)
{
    look(head, EDIT_LI);
    CHECK(says(head, "split narrow") && lacks(head, "class=\"error\""));
    send_form(head, FORM, "part=save&f.phone=138&f.born=1946-02-30&f.at=25:00&f.needs.rides=1");
    CHECK(says(head, "Eleven digits") && says(head, "没有“1946-02-30”这一天") &&
          says(head, "没有“25:00”这个钟点") && says(head, "请选一项") &&
          says(head, "value=\"1946-02-30\""));
    /* Making a choice reveals a further field, which is not yet reported as missing. */
    send_form(head, FORM, "part=-refresh&f.phone=13800000001&f.side=west");
    CHECK(says(head, "name=\"f.gate\"") && lacks(head, "class=\"error\""));
    send_form(head, FORM, "part=save&f.phone=13800000001&f.side=west");
    CHECK(says(head, "这一项要填"));
    send_form(head, FORM, "part=save&f.phone=13800000001&f.side=north");
    CHECK(says(head, "现在不能选了"));
    send_form(head, FORM,
              "part=save&f.phone=138+0000-000１&f.born=1946年6月2日&f.at=930&f.side=east"
              "&f.needs.baths=1&f.needs.meals=1&f.needs.rides=1");
    CHECK(says(head, "[13800000001|1946-06-02|09:30|east|meals,baths]"));
    look(head, EDIT_LI);
    CHECK(says(head, "value=\"1946-06-02\"") && lacks(head, "class=\"draft\""));
}

#define AS_SAVED "&f.side=east&f.needs.meals=1&f.needs.baths=1"

static void test_two_clerks(struct browser *head, struct browser *li)
{
    look(head, EDIT_LI);
    look(li, EDIT_LI);
    send_form(li, FORM, "part=save&f.phone=13800000002&f.born=1946-06-02&f.at=09:30" AS_SAVED);
    /* The user leaves the phone number unchanged, and empties two other fields. */
    send_form(head, FORM, "part=save&f.phone=13800000001&f.born=&f.at=09:30&f.side=east");
    CHECK(says(head, "[13800000002||09:30|east|]"));

    look(head, EDIT_LI);
    look(li, EDIT_LI);
    send_form(li, FORM, "part=save&f.phone=13800000003&f.at=09:30&f.side=east");
    send_form(head, FORM, "part=save&f.phone=13800000004&f.at=09:30&f.side=east");
    CHECK(says(head, "同事刚把这一项改成了“13800000003”"));
    send_form(head, FORM, "part=save&f.phone=13800000004&f.at=09:30&f.side=east");
    CHECK(says(head, "[13800000004||09:30|east|]"));
}

static void test_draft(struct browser *head)
{
    look(head, EDIT_LI);
    submit_to(head, "/draft", FORM, "f.phone=13800000005&f.side=east");
    look(head, "/ledger/sample/edit/wang");
    CHECK(says(head, FORM) && lacks(head, "13800000005"));
    look(head, EDIT_LI);
    CHECK(says(head, "value=\"13800000005\"") && says(head, "原来是 13800000004") &&
          says(head, "原来是 09:30"));
    send_form(head, FORM, "part=-cancel&f.phone=13800000005");
    look(head, EDIT_LI);
    CHECK(says(head, "value=\"13800000004\"") && lacks(head, "13800000005"));
}

static void test_filters_and_pages(struct browser *head)
{
    look(head, "/ledger/sample");
    CHECK(says(head, "Name 49.") && lacks(head, "Name 50.") && says(head, "第 1 页，共 3 页") &&
          says(head, "A doubt"));
    send_form(head, "-filter", "filter.side=west&filter.find=Name");
    CHECK(str_starts(head->address, "/ledger/sample/_side.west?words=") &&
          strstr(head->address, "Name") == nullptr);
    click(head, "page.next");
    CHECK(says(head, "Name 119.") && lacks(head, "Name 118.") && says(head, "value=\"Name\""));
    click(head, "tab.all");
    CHECK(says(head, "Name 1.") && lacks(head, "Name 2.") && says(head, "value=\"Name\""));
    send_form(head, "-filter", "filter.side=../x&filter.find=nobody");
    CHECK(says(head, "没有符合条件的"));
    look(head, "/ledger/sample/_side.north/_other.x/_p99");
    CHECK(says(head, "Name 118.") && says(head, "name=\"at\" value=\"sample/_p2\""));
}

static void test_page_in_a_row(struct browser *head)
{
    look(head, "/ledger/sample");
    send_form(head, "-filter", "filter.side=west&filter.find=Name+1");
    click(head, "edit.wang");
    const char *form = strstr(head->html, FORM);
    CHECK(form > strstr(head->html, "Name 1.") && form < strstr(head->html, "Name 11."));
    send_form(head, FORM, "part=save&f.phone=1");
    CHECK(says(head, "Eleven digits") && says(head, "Name 11."));
    send_form(head, FORM, "part=save&f.phone=13800000006&f.side=east");
    CHECK(says(head, "[13800000006|") && lacks(head, FORM) && says(head, "Name 11.") &&
          lacks(head, "Name 10.") && lacks(head, "Name 3."));
    /* The link leads to a page that the sample ledger does not have, so the ledger shows its list
     * instead. */
    click(head, "edit.n11");
    CHECK(says(head, "这一页已经变了") && lacks(head, "id=\"open\""));
}

static void test_ticks(struct browser *head)
{
    look(head, "/ledger/sample");
    submit(head, "id=\"ticks\"", "part=all");
    CHECK(says(head, "请先在左边勾选"));
    send_form(head, "id=\"ticks\"", "part=all&tick.n5=1&tick.li=1&tick.wang=1&tick.li=1");
    CHECK(says(head, "3 ticked"));
    send_form(head, "value=\"give\"", "");
    CHECK(says(head, "办好了 2 项，有 1 项没办成") && says(head, "notice caution"));
    look(head, "/ledger/sample/edit/wang");
    CHECK(says(head, "value=\"13800000009\""));
    look(head, "/ledger/sample");
    send_form(head, "id=\"ticks\"", "part=all&tick.li=1&tick.wang=1");
    send_form(head, "value=\"give\"", "");
    CHECK(says(head, "All done") && says(head, "notice good"));
}

static int64_t count_exports(const struct browser *browser)
{
    return db_int(store_db(browser->home->world.hub.store), -1,
                  "SELECT count(*) FROM op WHERE kind = 'read'"
                  " AND body LIKE '%\"export/sample/_side.east\"%'",
                  "");
}

static void test_export(struct browser *head, struct browser *li)
{
    look(li, "/ledger/sample/_side.east?export=xlsx");
    CHECK_INT(li->status, 403);
    look(head, "/ledger/sample/_side.east?export=xlsx&words=00");
    CHECK_INT(head->status, 400);
    look(head, "/ledger/sample/_side.east");
    head->is_writer_busy = true;
    click(head, "-export");
    head->is_writer_busy = false;
    CHECK_INT(head->status, 503);
    CHECK_INT(count_exports(head), 0);
    look(head, "/ledger/sample/_side.east");
    click(head, "-export");
    follow(head);
    CHECK(head->status == 200 && str_starts(head->html, "PK"));
    CHECK_INT(count_exports(head), 1);
}

/* ---- a kiosk ---- */

struct kiosk {
    struct ledger_asker asker;
    struct ledger_place place;
    struct ledger_page page;
    struct access access;
    struct arena arena;
};

/* Opens a ledger page as a kiosk does, passing the request and the response through JSON. */
static void go(struct kiosk *kiosk, const char *path)
{
    SCOPED_BUF text = {};
    (void)str_copy(kiosk->place.path, sizeof kiosk->place.path, path);
    buf_puts(&text, "{\"what\":\"ledger\"");
    ledger_place_put(&kiosk->place, &text);
    buf_putc(&text, '}');
    json_auto_t *question = json_loads(text.data, 0, nullptr);
    buf_clear(&text);
    ledger_answer(&kiosk->asker, question, &kiosk->access, &text);
    json_auto_t *answer = json_loads(text.data, 0, nullptr);
    const json_t *parts = json_object_get(json_object_get(answer, "page"), "parts");
    for (size_t i = 0; i < json_array_size(parts); i++) {
        CHECK(json_integer_value(json_object_get(json_array_get(parts, i), "kind")) < 9);
    }
    kiosk->page = ledger_page_take(json_object_get(answer, "page"), &kiosk->arena);
    ledger_place_arrive(&kiosk->place, &kiosk->page);
}

static const struct outline_part *find(const struct kiosk *kiosk, const char *id)
{
    static const struct outline_part none = {.line = "", .label = ""};
    for (size_t i = 0; i < kiosk->page.outline.n; i++) {
        const struct outline_part *part = &kiosk->page.outline.parts[i];
        if (part->id != nullptr && str_equal(part->id, id)) {
            return part;
        }
    }
    return &none;
}

static void touch(struct kiosk *kiosk, const char *id)
{
    const struct outline_part *part = ledger_page_part(&kiosk->page, id);
    CHECK_STR(part != nullptr && part->go != nullptr ? id : "no such link", id);
    go(kiosk, part != nullptr && part->go != nullptr ? part->go : "");
}

static void type(struct kiosk *kiosk, const char *title, const char *text)
{
    CHECK_STR(kiosk->page.outline.title, title);
    CHECK(ledger_place_type(&kiosk->place, &kiosk->page.input, text));
    go(kiosk, kiosk->page.input.then);
}

static void test_kiosk_list(struct kiosk *kiosk)
{
    go(kiosk, "sample");
    CHECK_STR(find(kiosk, "row.wang")->line, "West · Age 1");
    CHECK(find(kiosk, "edit.li")->kind == OUTLINE_BUTTON &&
          find(kiosk, "long")->kind == OUTLINE_ROW);
    CHECK(find(kiosk, "all")->id == nullptr);
    touch(kiosk, "filter.side");
    touch(kiosk, "side.west");
    touch(kiosk, "filter.find");
    type(kiosk, "Name", "Name");
    touch(kiosk, "page.next");
    CHECK(find(kiosk, "row.n119")->id != nullptr && find(kiosk, "row.n118")->id == nullptr);
    CHECK_STR(find(kiosk, "filter.find")->label, "Name");
    CHECK_STR(kiosk->page.path, "sample/_side.west/_p1");
    go(kiosk, "");
}

static void test_kiosk_form(struct kiosk *kiosk)
{
    go(kiosk, "sample/edit/li");
    type(kiosk, "phone", "138");
    CHECK_STR(kiosk->page.outline.parts[0].label, "Eleven digits");
    type(kiosk, "phone", "13800000007");
    CHECK(kiosk->page.input.kind == LEDGER_NUMBER && kiosk->page.input.most == 8);
    type(kiosk, "born", "19460602");
    go(kiosk, kiosk->page.up);
    CHECK_STR(kiosk->page.input.text, "19460602");
    type(kiosk, "born", "");
    touch(kiosk, "side.west");
    type(kiosk, "gate", "A 1");
    CHECK_STR(find(kiosk, "field.gate")->line, "A1");
    touch(kiosk, "field.needs");
    CHECK(ledger_page_part(&kiosk->page, "needs.rides") == nullptr);
    touch(kiosk, "needs.baths");
    touch(kiosk, "needs.meals");
    touch(kiosk, "needs.baths");
    touch(kiosk, "needs-done");
    const struct ledger_deed *deed = find(kiosk, "save")->deed;
    CHECK_STR(deed != nullptr ? deed->said : "", "[13800000007|||west|meals]");
    /* Text that was typed about one person is not carried over to another person's form. */
    go(kiosk, "sample/edit/wang");
    CHECK_STR(kiosk->page.input.text, "");
    go(kiosk, "");
}

static void test_kiosk_room(struct kiosk *kiosk)
{
    int asked = 0;
    for (go(kiosk, "sample/long"); kiosk->page.input.kind != LEDGER_NO_INPUT && asked < 20;
         asked++) {
        const char *name = arena_printf(&kiosk->arena, "t%d", asked);
        type(kiosk, name, name);
    }
    CHECK_INT(asked, 10);
    CHECK_STR(find(kiosk, "field.t7")->line, "t7");
    CHECK_STR(find(kiosk, "field.t9")->line, "t9");
    go(kiosk, "");
}

/* A form for changing a record shows the stored values at once. The access log's entry for that
 * view has the page's plain path, without the choices that were made in the form. */
static void test_kiosk_change(struct kiosk *kiosk)
{
    go(kiosk, "sample/edit/li");
    touch(kiosk, "side.east");
    CHECK_STR(find(kiosk, "field.phone")->line, "13800000009");
    CHECK(strstr(kiosk->page.path, "/_F") != nullptr);
    CHECK(strstr(kiosk->access.body, "\"path\":\"sample/edit/li\"") != nullptr);
}

/* Renders every combination of three kinds of page part that have no texts. Fields and filters are
 * left out, because only ledger_field and ledger_filter make them. */
static void test_parts_without_texts(struct store *store)
{
    constexpr int KINDS = OUTLINE_FIELD;
    SCOPED_ARENA arena = {};
    struct html html = {.arena = &arena, .store = store};
    for (unsigned i = 0; i < KINDS * KINDS * KINDS; i++) {
        const struct outline_part parts[] = {{.kind = i % KINDS},
                                             {.kind = i / KINDS % KINDS, .opens_here = true},
                                             {.kind = i / KINDS / KINDS, .mark = OUTLINE_RED},
                                             {.kind = OUTLINE_NOTE, .label = "The end"}};
        const struct studio_view view = {.root = COUNTER_LEDGER,
                                         .outline = {.parts = parts, .n = 4},
                                         .address = &(struct ledger_address){"", "", "", "", ""}};
        outline_put_tools(&html, &view);
        outline_put(&html, &view);
        const char *page = html_end(&html);
        CHECK(strstr(page, "The end") != nullptr && strstr(page, "<a ") == nullptr);
        arena_reset(&arena);
    }
    CHECK_STR(ledger_link_with(&arena, nullptr, "?a=b"), "");
    CHECK_STR(studio_link(&arena, "demo", nullptr), "");
    CHECK_STR(html_say_word(&html, "reason", nullptr), "");
    CHECK_STR(text_fmt(&arena, LANG_ZH, MSG_QUEUE_WAITING, nullptr),
              html_say(&html, MSG_QUEUE_WAITING, ""));
}

int main(void)
{
    static struct counter_world home;
    static struct kiosk kiosk;
    const struct mechanism *mechanisms[SAMPLE_MECHANISMS_MAX];
    struct browser head = {.home = &home}, li = {.home = &home};
    struct member member;
    char badge[BADGE_CODE_SIZE];
    start(&home);
    hire(&home, "wang", MEMBER_HEAD, badge);
    sample_install(home.world.hub.store, mechanisms);
    CHECK(member_find(home.world.hub.store, "wang", &member));
    kiosk.asker = (struct ledger_asker){home.world.hub.store, &home.world.hub.keys, &member,
                                        home.world.clock.wall, LANG_ZH};
    test_kiosk_list(&kiosk);
    test_kiosk_form(&kiosk);
    test_kiosk_room(&kiosk);
    sign_in(&head, badge, pin);
    sign_in(&li, home.badge, pin);
    test_errors_and_saving(&head);
    test_two_clerks(&head, &li);
    test_draft(&head);
    test_filters_and_pages(&head);
    test_page_in_a_row(&head);
    test_ticks(&head);
    test_export(&head, &li);
    test_kiosk_change(&kiosk);
    test_parts_without_texts(home.world.hub.store);
    arena_fini(&kiosk.arena);
    close_browser(&head);
    close_browser(&li);
    stop(&home);
    return check_done();
}
