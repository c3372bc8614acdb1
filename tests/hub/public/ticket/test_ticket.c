/* A ticket's page on a phone: what it shows to whom, and what its forms do. */
#include <stdio.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/crypto/ticket.h"
#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/phone.h"
#include "core/i18n/msg/tickets.h"
#include "core/store/records/retired.h"
#include "features/requests/photos.h"
#include "hub/public/ticket/phone.h"
#include "hub/web/browser.h"
#include "lib/image/internal.h"
#include "lib/sqlite/db.h"
#include "service/public/switch.h"
#include "service/public/ticket.h"
#include "support/check.h"

#define NONCE "nonce=0123456789abcdef0123456789abcdef&"
#define SCRIPT "<script>a</script>"

static const char content[] =
    ",[\"request\",\"legal\",{\"id\":\"legal\",\"station\":\"demo\",\"name\":\"Divorce\","
    "\"confidential\":true,\"urgencies\":[{\"id\":\"urgent\",\"name\":\"U\","
    "\"within\":{\"unit\":\"hours\",\"n\":2}}]}]";

struct stage {
    struct counter_world home;
    struct store *hub;
    struct phone phone;
    /* The ticket number and the page's address of the request that the kiosk has filed. */
    const char *ticket, *page;
    struct buf jpeg;
};

static const char *sign(struct stage *stage, const char *number, enum ticket_kind kind)
{
    struct ticket said = {.kind = kind, .issued_at = TEST_NOW, .verdict = VERDICT_ACCEPTED};
    char token[TOKEN_TEXT_SIZE];
    str_copy(said.number, sizeof said.number, number);
    ticket_sign(&said, &stage->home.world.kiosks[0].keys, token);
    return arena_printf(&stage->phone.arena, "/T/%s.%s", number, token);
}

static void begin(struct stage *stage)
{
    static uint32_t dots[64 * 48];
    struct test_hub *hub = &stage->home.world.hub;
    memset(stage, 0, sizeof *stage);
    start(&stage->home);
    stage->hub = hub->store;
    fixture_publish_changed(stage->hub, 2, nullptr, nullptr, content);
    world_settle(&stage->home.world);
    CHECK_INT(public_switch_set(stage->hub, true), OK);
    phone_open(&stage->phone, stage->hub, &hub->env, &hub->keys);
    stage->ticket = stage->home.ticket;
    stage->page = sign(stage, stage->ticket, TICKET_REQUEST);
    picture_encode_jpeg(&(struct picture){64, 48, dots}, 90, &stage->jpeg);
}

static void end(struct stage *stage)
{
    buf_fini(&stage->jpeg);
    phone_close(&stage->phone);
    stop(&stage->home);
}

static void work_on(struct stage *stage, const char *ticket, enum op_kind kind, const char *note)
{
    const char *more = arena_printf(&stage->phone.arena, ",\"by\":\"li\",\"note\":\"%s\"", note);
    CHECK_INT(world_do(stage->hub, &stage->phone.env, kind, ticket, more, PROOF_NONE).code,
              VERDICT_ACCEPTED);
}

static void settle(struct stage *stage, const char *ticket, const char *note)
{
    work_on(stage, ticket, OP_TAKE, "");
    work_on(stage, ticket, OP_DONE, note);
}

/* Opens the page and returns its form for `move`, which the form names in a hidden field or in a
 * button. */
static struct phone_form open_form(struct stage *stage, const char *page, const char *move)
{
    struct phone *phone = &stage->phone;
    phone_get(phone, page);
    struct phone_form form =
        phone_find_form(phone, arena_printf(&phone->arena, "name=\"move\" value=\"%s\"", move));
    if (strstr(form.fields, "move=") == nullptr) {
        form.fields = arena_printf(&phone->arena, "%smove=%s&", form.fields, move);
    }
    return form;
}

static int64_t count_ops(const struct stage *stage)
{
    return world_int(stage->hub, "SELECT count(*) FROM op WHERE body ->> 'via' = 'phone'");
}

/* ---- requests ---- */

static void test_reopened_confirmed_and_rated(struct stage *stage)
{
    struct phone *phone = &stage->phone;
    settle(stage, stage->ticket, "first " SCRIPT);
    struct phone_form reopen = open_form(stage, stage->page, "reopen");
    CHECK(phone_shows(phone, "first &lt;script&gt;") && !phone_shows(phone, SCRIPT));
    phone_send(phone, reopen, "why=" SCRIPT);
    CHECK_INT(phone->status, 400);
    CHECK(phone_shows(phone, "id=\"reopen\" open") && !phone_shows(phone, SCRIPT));
    phone_send(phone, reopen, "why=1");
    phone_follow(phone);
    CHECK_STR(world_state(stage->hub, stage->ticket), "filed");
    CHECK(phone_shows(phone, text_get(LANG_ZH, MSG_PHONES_REOPENED)));

    /* The browser sends the same form again after the work was done a second time. */
    settle(stage, stage->ticket, "second");
    phone_send(phone, reopen, "why=1");
    CHECK_STR(world_state(stage->hub, stage->ticket), "done");
    CHECK_INT(count_ops(stage), 1);
    CHECK(phone->status == 409 && phone_shows(phone, text_get(LANG_ZH, MSG_PHONES_CHANGED_SINCE)));

    const char *english = arena_printf(&phone->arena, "%s?lang=en", stage->page);
    struct phone_form confirm = open_form(stage, english, "confirm");
    CHECK(!phone_shows(phone, "确认") && phone_shows(phone, "second"));
    phone_send(phone, confirm, "rating=6");
    CHECK_INT(phone->status, 400);
    phone_send(phone, confirm, "");
    phone_follow(phone);
    CHECK(phone_shows(phone, text_get(LANG_EN, MSG_TICKET_CONFIRMED)));
    struct phone_form rate = open_form(stage, english, "rate");
    phone_send(phone, rate, "rating=2");
    phone_follow(phone);
    CHECK(!phone_shows(phone, "<form"));
    phone_send(phone, rate, "rating=5"); /* from a second tab */
    CHECK_INT(phone->status, 409);
    CHECK_INT(world_int(stage->hub, "SELECT rating FROM request"), 2);
    world_settle(&stage->home.world);
    CHECK_STR(world_state(stage->home.world.kiosks[0].store, stage->ticket), "confirmed");
}

static void test_no_choice_is_dropped(struct stage *stage)
{
    struct phone *phone = &stage->phone;
    settle(stage, stage->ticket, "first");
    struct phone_form reopen = open_form(stage, stage->page, "reopen");
    CHECK_STR(phone_find_form(phone, "name=\"rating\"").fields,
              phone_find_form(phone, "name=\"why\"").fields);
    phone_send(phone, open_form(stage, stage->page, "confirm"), "rating=2&why=1");
    CHECK(phone->status == 400 && phone_shows(phone, "value=\"2\" checked"));
    phone_send(phone, reopen, "rating=2");
    CHECK(phone->status == 400 && phone_shows(phone, "value=\"2\" checked"));
    CHECK_INT(count_ops(stage), 0);
    for (int i = 0; i < 2; i++) {
        phone_send(phone, reopen, "rating=2&why=1");
        CHECK_INT(phone->status, 303);
    }
    CHECK_STR(world_state(stage->hub, stage->ticket), "filed");
    CHECK_INT(count_ops(stage), 2);
    CHECK_INT(
        world_int(stage->hub,
                  "SELECT body ->> 'rating' FROM op WHERE kind = 'rate' AND code = 'accepted'"),
        2);
    settle(stage, stage->ticket, "second"); /* The new work gets a rating of its own. */
    phone_send(phone, open_form(stage, stage->page, "confirm"), "rating=5");
    CHECK_INT(world_int(stage->hub, "SELECT rating FROM request"), 5);
    phone_follow(phone);
    CHECK(phone_shows(phone, "办完时间"));
}

static void test_only_settled_work_is_called_finished(struct stage *stage)
{
    struct phone *phone = &stage->phone;
    work_on(stage, stage->ticket, OP_REFUSE, "not ours");
    struct phone_form reopen = open_form(stage, stage->page, "reopen");
    CHECK(phone_shows(phone, "答复时间") && !phone_shows(phone, "办完时间"));
    phone_send(phone, reopen, "why=1");
    phone_send(phone, reopen, "why=2"); /* The second reason is not stored, and the page says so. */
    CHECK_INT(phone->status, 409);
    phone_send(phone, open_form(stage, stage->page, "withdraw"), "");
    phone_follow(phone);
    CHECK(phone_shows(phone, "撤回时间") && !phone_shows(phone, "办完时间"));
}

static void test_withdrawing_too_late(struct stage *stage)
{
    struct phone *phone = &stage->phone;
    struct phone_form withdraw = open_form(stage, stage->page, "withdraw");
    work_on(stage, stage->ticket, OP_TAKE, "");
    work_on(stage, stage->ticket, OP_WORK, "");
    phone_send(phone, withdraw, "");
    CHECK_INT(phone->status, 409);
    CHECK(phone_shows(phone, text_get(LANG_ZH, MSG_PHONES_CHANGED_SINCE)));
    phone_get(phone, arena_printf(&phone->arena, "%s?did=withdraw", stage->page));
    CHECK(!phone_shows(phone, text_get(LANG_ZH, MSG_TICKET_WITHDRAWN)));
}

static void test_done_is_said_only_after_the_journal(struct stage *stage)
{
    struct phone *phone = &stage->phone;
    phone->outcome = ROUTE_NOT_STORED;
    phone_send(phone, open_form(stage, stage->page, "withdraw"), "");
    CHECK_INT(phone->status, 503);
    CHECK_INT(count_ops(stage), 0);
    phone->outcome = ROUTE_UNRECORDED;
    /* The second time, the resent form's op is already in the database. */
    for (int i = 0; i < 2; i++) {
        phone_send(phone, phone_find_form(phone, "nonce"), "");
        CHECK_INT(phone->status, 503);
        CHECK(phone_shows(phone, text_get(LANG_ZH, MSG_PHONES_UNRECORDED)));
    }
    phone->outcome = ROUTE_RECORDED;
    phone_send(phone, phone_find_form(phone, "nonce"), "");
    phone_follow(phone);
    CHECK_STR(world_state(stage->hub, stage->ticket), "withdrawn");
    CHECK_INT(count_ops(stage), 1);
}

static void test_a_long_history_keeps_the_page_small(struct stage *stage)
{
    char note[401] = "";
    memset(note, 'x', sizeof note - 1);
    for (int i = 0; i < 60; i++) {
        work_on(stage, stage->ticket, OP_REPLY, note);
    }
    work_on(stage, stage->ticket, OP_REPLY, "the latest");
    phone_get(&stage->phone, stage->page);
    CHECK(phone_shows(&stage->phone, "the latest") && stage->phone.body_len < 60000);
}

/* ---- who may see and do what ---- */

static void test_only_the_code_gives_rights(struct stage *stage)
{
    struct phone *phone = &stage->phone;
    char other[TICKET_SIZE];
    const char *number = arena_printf(&phone->arena, "/T/%s", stage->ticket);
    work_on(stage, stage->ticket, OP_REPLY, "our reply");
    phone_get(phone, stage->page);
    CHECK(phone_shows(phone, "our reply") && phone_shows(phone, "class=\"code\""));
    CHECK(phone_shows(phone, "our reply</p></div>\n<div class=\"body\"><ol class=\"steps\">"));
    phone_get(phone, number);
    CHECK_INT(phone->status, 200);
    CHECK(!phone_shows(phone, "our reply") && !phone_shows(phone, "<form") &&
          !phone_shows(phone, "class=\"code\""));
    phone_post(phone, number, NONCE "move=withdraw");
    CHECK_INT(phone->status, 403);

    CHECK_INT(world_file(&stage->home.world.kiosks[0], other).code, VERDICT_ACCEPTED);
    const char *others_page = sign(stage, other, TICKET_REQUEST);
    /* The hub has not received this ticket yet. */
    phone_post(phone, others_page, NONCE "move=withdraw");
    CHECK_INT(phone->status, 409);
    phone_post(phone, arena_printf(&phone->arena, "%s%s", number, strchr(others_page, '.')),
               NONCE "move=withdraw");
    CHECK_INT(phone->status, 403);
    static const char *const moves[] = {"take", "done", "reply", "cancel", "publish", SCRIPT, ""};
    for (size_t i = 0; i < sizeof moves / sizeof moves[0]; i++) {
        phone_post(phone, stage->page, arena_printf(&phone->arena, NONCE "move=%s", moves[i]));
        CHECK_INT(phone->status, 400);
    }
    phone_get(phone, arena_printf(&phone->arena, "%s?\">" SCRIPT "=\">" SCRIPT, stage->page));
    CHECK(phone->status == 200 && !phone_shows(phone, SCRIPT));

    phone->origin.fetch_site = "cross-site";
    phone_post(phone, stage->page, NONCE "move=withdraw");
    CHECK_INT(phone->status, 403);
    phone->origin.fetch_site = "same-origin";
    phone_get(phone, stage->page);
    CHECK(phone_shows(phone, "href=\"../S/demo\""));
    CHECK_INT(public_switch_set(stage->hub, false), OK);
    phone_post(phone, stage->page, NONCE "move=withdraw");
    CHECK(phone->status == 403 && phone_shows(phone, text_get(LANG_ZH, MSG_PHONES_CONTACT)));
    /* The response must not reveal that the ticket number exists. */
    phone_post(phone, number, NONCE "move=withdraw");
    CHECK(phone->status == 403 && !phone_shows(phone, text_get(LANG_ZH, MSG_PHONES_CONTACT)));
    phone_get(phone, stage->page);
    CHECK(phone_shows(phone, "our reply") && !phone_shows(phone, "<form") &&
          !phone_shows(phone, "/S/demo"));
    CHECK_INT(count_ops(stage), 0);
}

static void test_guessing_does_not_lock_out_the_neighbours(struct stage *stage)
{
    struct phone *phone = &stage->phone;
    const char *number = arena_printf(&phone->arena, "/T/%s", stage->ticket);
    for (uint32_t i = 0; i < 10; i++) {
        char guess[TICKET_SIZE];
        number_make(1, i, guess);
        phone_get(phone, arena_printf(&phone->arena, "/T/%s", guess));
        CHECK_INT(phone->status, 404);
    }
    phone_get(phone, "/T/0000000000");
    size_t refusal_len = phone->body_len;
    phone_get(phone, number);
    CHECK(phone->status == 429 && phone->retry_after_s > 0 && phone->body_len == refusal_len);
    phone_get(phone, stage->page);
    CHECK_INT(phone->status, 200);
    phone->client++;
    phone_get(phone, number);
    CHECK_INT(phone->status, 200);
    for (int i = 0; i <= 20; i++) {
        phone_post(phone, stage->page, NONCE "move=confirm");
        CHECK_INT(phone->status, i < 20 ? 409 : 429);
    }
}

static void test_a_confidential_request_stays_neutral(struct stage *stage)
{
    struct phone *phone = &stage->phone;
    char ticket[TICKET_SIZE];
    CHECK_INT(link_file(&stage->home.world.kiosks[0], "legal", 1, ticket).code, VERDICT_ACCEPTED);
    world_settle(&stage->home.world);
    const char *page = sign(stage, ticket, TICKET_REQUEST);
    phone_upload(phone, (struct phone_form){page, NONCE}, "move=visitor_photo",
                 &(struct upload){stage->jpeg.data, stage->jpeg.len}, 1);
    CHECK_INT(phone->status, 400);
    settle(stage, ticket, "the lawyer");
    phone_send(phone, open_form(stage, page, "confirm"), "rating=5");
    phone_follow(phone);
    CHECK(!phone_shows(phone, "Divorce") && !phone_shows(phone, "the lawyer"));
    CHECK_STR(world_state(stage->hub, ticket), "confirmed");
    CHECK(phone_shows(phone, "回复不在手机上显示"));
}

static void test_a_retired_form_keeps_its_name_and_replies(struct stage *stage)
{
    static const char form[] = "{\"id\":\"ladder\",\"station\":\"demo\",\"name\":\"Ladder\","
                               "\"urgencies\":[{\"id\":\"urgent\",\"name\":\"U\","
                               "\"within\":{\"unit\":\"hours\",\"n\":2}}]}";
    struct phone *phone = &stage->phone;
    char ticket[TICKET_SIZE];
    fixture_publish_changed(stage->hub, 3, nullptr, nullptr,
                            arena_printf(&phone->arena, ",[\"request\",\"ladder\",%s]", form));
    world_settle(&stage->home.world);
    CHECK_INT(link_file(&stage->home.world.kiosks[0], "ladder", 1, ticket).code, VERDICT_ACCEPTED);
    world_settle(&stage->home.world);
    settle(stage, ticket, "at the gate");
    fixture_publish_changed(stage->hub, 4, nullptr, nullptr, content);
    const char *page = sign(stage, ticket, TICKET_REQUEST);
    phone_get(phone, page);
    CHECK(!phone_shows(phone, "at the gate"));
    retired_keep(stage->hub, &(struct content_row){"request", "ladder", form});
    phone_get(phone, page);
    CHECK(phone_shows(phone, "Ladder") && phone_shows(phone, "at the gate"));
    /* No op made this row, so it is deleted before the final check that rebuilding the tables from
     * the op log gives the same rows. */
    db_run(store_db(stage->hub), "DELETE FROM retired_content", "");
}

/* ---- photos ---- */

static int get_photo(struct stage *stage, const char *page, const struct request_photo *photo)
{
    phone_get(&stage->phone, arena_printf(&stage->phone.arena, "%s?photo=%s", page, photo->id));
    return stage->phone.status;
}

static size_t list_photos(struct stage *stage, struct request_photo **out)
{
    return request_photos_list(stage->hub, stage->ticket, &stage->phone.arena, out);
}

static void test_the_visitors_photos(struct stage *stage)
{
    static const char drawing[] = "<svg xmlns='http://www.w3.org/2000/svg'>" SCRIPT "</svg>";
    struct phone *phone = &stage->phone;
    struct request_photo *photos = nullptr;
    char other[TICKET_SIZE];
    /* A script is appended to the JPEG. The hub must not keep it. */
    buf_puts(&stage->jpeg, SCRIPT);
    const struct upload good = {stage->jpeg.data, stage->jpeg.len};
    struct phone_form form = open_form(stage, stage->page, "visitor_photo");
    const struct upload wrong[][4] = {
        {good, {drawing, sizeof drawing}}, {{good.data, 40}}, {{"", 0}}, {good, good, good, good}};
    static const size_t counts[] = {2, 1, 1, 4};
    for (size_t i = 0; i < sizeof counts / sizeof counts[0]; i++) {
        phone_upload(phone, form, "", wrong[i], counts[i]);
        CHECK_INT(phone->status, 400);
    }
    CHECK_INT(count_ops(stage), 0);
    phone_upload(phone, form, "", &good, 1);
    phone_upload(phone, form, "", &good, 1);
    phone_follow(phone);
    CHECK_INT(list_photos(stage, &photos), 1);
    CHECK(phone_shows(phone, photos[0].id));
    CHECK_INT(get_photo(stage, stage->page, &photos[0]), 200);
    CHECK(memcmp(phone->body + phone->body_len - 2, "\xFF\xD9", 2) == 0);
    CHECK_INT(get_photo(stage, arena_printf(&phone->arena, "/T/%s", stage->ticket), &photos[0]),
              404);
    CHECK_INT(world_file(&stage->home.world.kiosks[0], other).code, VERDICT_ACCEPTED);
    world_settle(&stage->home.world);
    CHECK_INT(get_photo(stage, sign(stage, other, TICKET_REQUEST), &photos[0]), 404);

    for (int i = 1; i < REQUEST_VISITOR_PHOTOS_MAX; i++) {
        phone_upload(phone, open_form(stage, stage->page, "visitor_photo"), "", &good, 1);
        CHECK_INT(phone->status, 303);
    }
    phone_upload(phone, (struct phone_form){stage->page, NONCE}, "move=visitor_photo", &good, 1);
    CHECK(phone->status == 409 && !phone_shows(phone, "value=\"visitor_photo\""));
    settle(stage, stage->ticket, "done");
    for (int day = 0; day < 400; day += 10) {
        pass(&stage->home, INT64_C(10000) * DAY_S);
        world_hub_time(&stage->home.world);
    }
    CHECK_INT(get_photo(stage, stage->page, &photos[0]), 404);
    CHECK_INT(list_photos(stage, &photos), 0);
}

static void settle_with_photo(struct stage *stage, struct browser *browser, const char *shown)
{
    const char *const fields[] = {"token",  browser->token, "move", "done", "note",
                                  "mended", "photos_shown", shown,  "turn", shown};
    static const char part[] = "--edge\r\nContent-Disposition: form-data; name=\"%s\"\r\n\r\n%s%s";
    SCOPED_BUF form = {};
    for (size_t i = 0; i < sizeof fields / sizeof fields[0]; i += 2) {
        buf_printf(&form, part, fields[i], fields[i + 1], "\r\n");
    }
    buf_printf(&form, part, "photo", "", "");
    buf_append(&form, stage->jpeg.data, stage->jpeg.len);
    buf_puts(&form, "\r\n--edge--\r\n");
    browser->form_len = form.len;
    ask(browser, arena_printf(&stage->phone.arena, "/photos/matter/%s", stage->ticket), form.data,
        nullptr);
    browser->form_len = 0;
}

static void test_staff_choose_the_closing_photo(struct stage *stage)
{
    struct browser head = {.home = &stage->home};
    struct request_photo *photos = nullptr;
    char badge[BADGE_CODE_SIZE];
    const char *matter = arena_printf(&stage->phone.arena, "/matter/%s", stage->ticket);
    hire(&stage->home, "wang", MEMBER_HEAD, badge);
    sign_in(&head, badge, pin);
    look(&head, matter);
    work_on(stage, stage->ticket, OP_TAKE, "");
    settle_with_photo(stage, &head, "");
    CHECK_INT(list_photos(stage, &photos), 1);
    for (int i = 0; i < 4; i++) { /* The photo is hidden, shown, hidden and shown again. */
        phone_get(&stage->phone, stage->page);
        CHECK_INT(phone_shows(&stage->phone, photos[0].id), i % 2);
        CHECK_INT(get_photo(stage, stage->page, &photos[0]), i % 2 ? 200 : 404);
        pass(&stage->home, 2000);
        look(&head, matter);
        submit(&head, "value=\"photo_show\"", "");
    }
    phone_send(&stage->phone, open_form(stage, stage->page, "reopen"), "why=3");
    work_on(stage, stage->ticket, OP_TAKE, "");
    settle_with_photo(stage, &head, "1");
    CHECK_INT(list_photos(stage, &photos), 2);
    CHECK_INT(get_photo(stage, stage->page, &photos[0]), 404);
    CHECK_INT(get_photo(stage, stage->page, &photos[1]), 200);
    close_browser(&head);
}

/* ---- bookings ---- */

static void test_cancelling_gives_the_place_away(struct stage *stage)
{
    struct phone *phone = &stage->phone;
    struct test_kiosk *kiosk = &stage->home.world.kiosks[0];
    char first[TICKET_SIZE], second[TICKET_SIZE];
    link_book(kiosk, small, 2, "hub", 1, first);
    link_book(kiosk, small, 1, "hub", 2, second);
    world_settle(&stage->home.world);
    CHECK_STR(world_state(stage->hub, second), "waiting");
    const char *page = sign(stage, first, TICKET_BOOKING);
    struct phone_form one_tab = open_form(stage, page, "cancel");
    phone_send(phone, open_form(stage, page, "cancel"), "");
    CHECK_STR(world_state(stage->hub, first), "cancelled");
    CHECK_STR(world_state(stage->hub, second), "booked");
    phone_send(phone, one_tab, "");
    phone_follow(phone);
    CHECK(phone_shows(phone, text_get(LANG_ZH, MSG_TICKET_CANCELLED)) &&
          !phone_shows(phone, "<form"));
}

static void tell(struct stage *stage, const char *ticket)
{
    work_on(stage, ticket, OP_TELL, "told");
}

static void test_an_offered_place(struct stage *stage)
{
    struct phone *phone = &stage->phone;
    struct test_kiosk *kiosk = &stage->home.world.kiosks[0];
    char tickets[4][TICKET_SIZE];
    const char *pages[4];
    fixture_publish_changed(
        stage->hub, 3, nullptr,
        "\"repeat\":{\"every\":\"day\"},\"starts\":\"10:00\",\"ends\":\"11:00\",\"answer_hours\":4",
        content);
    world_settle(&stage->home.world);
    for (int i = 0; i < 4; i++) {
        link_book(kiosk, small, i == 0 ? 2 : 1, "hub", i + 1, tickets[i]);
        world_settle(&stage->home.world);
        pages[i] = sign(stage, tickets[i], TICKET_BOOKING);
    }
    /* No place has been offered to this waiting visitor yet. */
    phone_post(phone, pages[1], NONCE "move=accept");
    CHECK(phone->status == 409 && !phone_shows(phone, "value=\"accept\""));
    phone_send(phone, open_form(stage, pages[0], "cancel"), "");

    struct phone_form other_tab = open_form(stage, pages[1], "accept");
    CHECK(phone_shows(phone, "等您回话") && phone_shows(phone, text_get(LANG_ZH, MSG_OFFER_NO)));
    tell(stage, tickets[1]);
    tell(stage, tickets[2]);
    struct phone_form accept = open_form(stage, pages[1], "accept");
    CHECK(phone_shows(phone, "前回话"));
    for (int i = 0; i < 3; i++) {
        phone_send(phone, i < 2 ? accept : other_tab, "");
        phone_follow(phone);
        CHECK(phone_shows(phone, text_get(LANG_ZH, MSG_OFFER_ACCEPTED)) &&
              !phone_shows(phone, "value=\"accept\""));
    }

    /* The second visitor accepts the offered place too late, when it has gone to the third. */
    struct phone_form late = open_form(stage, pages[2], "accept");
    pass(&stage->home, INT64_C(5000) * HOUR_S);
    world_hub_time(&stage->home.world);
    CHECK_STR(world_state(stage->hub, tickets[1]), "booked");
    phone_send(phone, late, "");
    CHECK(phone->status == 409 && phone_shows(phone, "没回话，已让出"));
    CHECK(phone_shows(phone, text_get(LANG_ZH, MSG_PHONES_OFFER_GONE)));
    /* The third visitor declines, so the second one's late acceptance gets the place after all. */
    phone_send(phone, open_form(stage, pages[3], "cancel"), "");
    phone_post(phone, pages[2], NONCE "move=accept");
    phone_follow(phone);
    CHECK(phone_shows(phone, text_get(LANG_ZH, MSG_OFFER_ACCEPTED)));
    CHECK_STR(world_state(stage->hub, tickets[2]), "booked");
}

static void test_giving_up_dates(struct stage *stage)
{
    struct phone *phone = &stage->phone;
    struct test_kiosk *kiosk = &stage->home.world.kiosks[0];
    char dates[4][TICKET_SIZE], stranger[TICKET_SIZE], session[CONTENT_ID_SIZE];
    struct session_ref first;
    CHECK(session_id_parse(large, &first));
    for (int i = 0; i < 4; i++) {
        session_id_make(first.bookable, first.day + i, first.start_s, session);
        link_book_with(kiosk, session, 1, "hub", 1,
                       i > 0 ? arena_printf(&phone->arena, ",\"lead\":\"%s\"", dates[0]) : "",
                       dates[i]);
    }
    link_book(kiosk, large, 1, "hub", 2, stranger);
    world_settle(&stage->home.world);
    const char *page = sign(stage, dates[0], TICKET_BOOKING);
    phone_post(phone, arena_printf(&phone->arena, "%s?date=%s", page, stranger),
               NONCE "move=cancel");
    CHECK_INT(phone->status, 400);

    struct phone_form next = open_form(stage, page, "cancel");
    phone_send(phone, next, "");
    phone_send(phone, next, ""); /* A second tap must not give up the following date. */
    const char *third = arena_printf(&phone->arena, "%s?date=%s", page, dates[2]);
    phone_send(phone, open_form(stage, third, "cancel"), "");
    for (int i = 0; i < 4; i++) {
        CHECK_STR(world_state(stage->hub, dates[i]), i % 2 ? "booked" : "cancelled");
    }
    /* The calendar gets the two remaining dates. */
    phone_get(phone, arena_printf(&phone->arena, "%s?calendar=1", page));
    int entries = 0;
    for (const char *at = phone->body; (at = strstr(at, "BEGIN:VEVENT")) != nullptr; at++) {
        entries++;
    }
    CHECK_INT(entries, 2);
    /* Each remaining date leads to a form for itself, whatever its position on the slip. */
    for (int i = 1; i < 4; i += 2) {
        const char *own = arena_printf(&phone->arena, "%s?date=%s", page, dates[i]);
        CHECK(strstr(open_form(stage, own, "cancel").address, own + strlen(page)) != nullptr);
    }
    phone_send(phone, open_form(stage, page, "cancel_all"), "");
    CHECK_INT(phone->status, 303);
    CHECK_INT(world_int(stage->hub, "SELECT count(*) FROM booking WHERE state = 'booked'"), 1);
    CHECK_STR(world_state(stage->hub, stranger), "booked");
}

static void test_an_english_slip_opens_an_english_page(struct stage *stage)
{
    struct phone *phone = &stage->phone;
    phone_get(phone, arena_printf(&phone->arena, "/T/EN%s", stage->page));
    phone_follow(phone);
    CHECK(phone_shows(phone, "<h1>Received") && phone_shows(phone, "value=\"withdraw\""));
}

static void test_a_confidential_booking_names_no_room(struct stage *stage)
{
    char ticket[TICKET_SIZE];
    fixture_publish_changed(
        stage->hub, 3, nullptr,
        "\"repeat\":{\"every\":\"day\"},\"starts\":\"10:00\",\"ends\":\"11:00\","
        "\"confidential\":true,\"where\":\"Law room\"",
        content);
    world_settle(&stage->home.world);
    link_book(&stage->home.world.kiosks[0], small, 1, "hub", 1, ticket);
    world_settle(&stage->home.world);
    phone_get(&stage->phone, sign(stage, ticket, TICKET_BOOKING));
    CHECK(phone_shows(&stage->phone, "地点见活动介绍") && !phone_shows(&stage->phone, "Law room"));
}

static bool tells(const struct ticket_description *told, const char *words)
{
    bool is_told = false;
    for (size_t i = 0; i < told->lines_n; i++) {
        is_told |=
            told->lines[i].value != nullptr && strstr(told->lines[i].value, words) != nullptr;
    }
    for (size_t i = 0; i < told->history_n; i++) {
        is_told |= strstr(told->history[i].note, words) != nullptr;
    }
    return is_told;
}

/* The ticket's view is filled with every detail, so anything that a reader is not told was withheld
 * by ticket_describe. */
static void test_what_each_reader_is_told(struct stage *stage)
{
    struct ticket_event reply = {TEST_NOW, "reply", "REPLY", "", false};
    struct ticket_view view = {.is_request = true,
                               .programme = "legal",
                               .status.state = REQUEST_TAKEN,
                               .agreed_at = TEST_NOW + 60,
                               .agreed_until = TEST_NOW + 120,
                               .door_word = "PASSWORD",
                               .events = &reply,
                               .events_len = 1};
    struct ticket_reading reading =
        public_ticket_read(stage->hub, &view, LANG_ZH, TEST_NOW, &stage->phone.arena);
    struct request_kind kind = *reading.kind;
    kind.facts.where = (struct text){"PLACE", ""};
    reading.kind = &kind;
    for (int i = 0; i < 4 * (READER_SLIP + 1); i++) {
        kind.is_confidential = i & 1;
        reading.is_kept = i & 2;
        reading.audience = (enum ticket_audience)(i / 4);
        const struct ticket_description *told = ticket_describe(&reading);
        bool has_slip = reading.audience == READER_SLIP;
        CHECK_STR(told->state, "有人管了");
        CHECK_INT(tells(told, "今天"), !reading.is_kept);
        CHECK_INT(tells(told, "PLACE"), reading.audience != READER_NUMBER && !kind.is_confidential);
        CHECK_INT(tells(told, "PASSWORD"), has_slip);
        CHECK_INT(tells(told, "REPLY"), has_slip && !(kind.is_confidential && reading.is_kept));
    }
}

static void test_the_steps_are_true(struct stage *stage)
{
    struct ticket_event events[] = {{TEST_NOW - 30, "reply", "REPLY", "", false},
                                    {TEST_NOW - 20, "done", "", "", false},
                                    {TEST_NOW - 10, "reopen", "", "", false}};
    struct ticket_view view = {.is_request = true,
                               .programme = "hazard",
                               .created_at = TEST_NOW - 90,
                               .status.state = REQUEST_FILED,
                               .events = events,
                               .events_len = 1};
    struct ticket_reading reading =
        public_ticket_read(stage->hub, &view, LANG_ZH, TEST_NOW, &stage->phone.arena);
    reading.audience = READER_SLIP;
    const struct ticket_description *told = ticket_describe(&reading);
    CHECK_STR(told->state, "回话了");
    CHECK(told->next == nullptr && told->reached == 2);
    CHECK_STR(told->progress[2].name, "等办好");

    /* A phone does not reveal that a confidential request has a reply. */
    struct ticket_reading secret = reading;
    secret.kind = catalogue_find_request(reading.catalogue, "legal");
    CHECK_STR(ticket_describe(&secret)->state, "还没人接");

    reading.view.events_len = 3;
    told = ticket_describe(&reading);
    CHECK_STR(told->state, "还没人接");
    CHECK_INT(told->progress[0].at, view.created_at);
}

static void test_done_is_not_repeated(struct stage *stage)
{
    settle(stage, stage->ticket, "已经办好了。");
    phone_get(&stage->phone, stage->page);
    CHECK(phone_shows(&stage->phone, "办好了，等您确认"));
    CHECK(!phone_shows(&stage->phone, "<p class=\"lines\">已经办好") &&
          !phone_shows(&stage->phone, "约定"));
}

int main(void)
{
    static void (*const tests[])(struct stage *) = {
        test_reopened_confirmed_and_rated,
        test_no_choice_is_dropped,
        test_only_settled_work_is_called_finished,
        test_withdrawing_too_late,
        test_done_is_said_only_after_the_journal,
        test_a_long_history_keeps_the_page_small,
        test_only_the_code_gives_rights,
        test_guessing_does_not_lock_out_the_neighbours,
        test_a_confidential_request_stays_neutral,
        test_a_retired_form_keeps_its_name_and_replies,
        test_the_visitors_photos,
        test_staff_choose_the_closing_photo,
        test_cancelling_gives_the_place_away,
        test_an_offered_place,
        test_giving_up_dates,
        test_an_english_slip_opens_an_english_page,
        test_a_confidential_booking_names_no_room,
        test_what_each_reader_is_told,
        test_the_steps_are_true,
        test_done_is_not_repeated,
    };
    static struct stage stage;
    for (size_t i = 0; i < sizeof tests / sizeof tests[0]; i++) {
        begin(&stage);
        tests[i](&stage);
        end(&stage);
    }
    return check_done();
}
