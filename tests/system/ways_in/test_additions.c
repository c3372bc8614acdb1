/* Tests that a resident can add text to her request on her phone or at a kiosk, and that staff can
 * read it. */
#include <string.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/i18n/msg/additions.h"
#include "core/i18n/msg/requests.h"
#include "core/i18n/msg/search.h"
#include "core/i18n/msg/staff.h"
#include "core/i18n/msg/words_in_english.h"
#include "core/staff/member.h"
#include "core/store/records/query.h"
#include "features/requests/additions.h"
#include "hub/public/ticket/phone.h"
#include "hub/web/browser.h"
#include "service/intent/addition.h"
#include "service/public/switch.h"
#include "service/staff_api/card_row.h"
#include "service/staff_api/desk.h"
#include "support/check.h"

#define FORMAT(...) arena_printf(&s->phone.arena, __VA_ARGS__)
#define FORM "value=\"add_words\""

struct scene {
    struct counter_world home;
    struct store *hub;
    struct phone phone;
    struct browser handler, manager, greeter;
    const char *ticket, *page;
    char token[TOKEN_TEXT_SIZE];
};

static void work(struct scene *s, enum op_kind kind, const char *ticket, const char *more)
{
    CHECK_INT(world_do(s->hub, &s->phone.env, kind, ticket, FORMAT(",\"by\":\"zhao\"%s", more),
                       PROOF_NONE)
                  .reason,
              REASON_NONE);
}

static void begin(struct scene *s)
{
    char badge[BADGE_CODE_SIZE];
    *s = (struct scene){
        .handler.home = &s->home, .manager.home = &s->home, .greeter.home = &s->home};
    start(&s->home);
    struct test_hub *hub = &s->home.world.hub;
    s->hub = hub->store;
    s->ticket = s->home.ticket;
    phone_open(&s->phone, s->hub, &hub->env, &hub->keys);
    CHECK_INT(public_switch_set(s->hub, true), OK);
    hire(&s->home, "zhao", MEMBER_OFFICER, badge);
    sign_in(&s->handler, badge, pin);
    hire(&s->home, "wang", MEMBER_HEAD, badge);
    sign_in(&s->manager, badge, pin);
    sign_in(&s->greeter, s->home.badge, pin);
    struct ticket said = {.kind = TICKET_REQUEST, .issued_at = TEST_NOW};
    str_copy(said.number, sizeof said.number, s->ticket);
    ticket_sign(&said, &s->home.world.kiosks[0].keys, s->token);
    s->page = FORMAT("/T/%s.%s", s->ticket, s->token);
    work(s, OP_TAKE, s->ticket, "");
    world_settle(&s->home.world);
}

/* Ends the test's scene. That also checks that replaying the ops gives the same tables. */
static void end(struct scene *s)
{
    world_settle(&s->home.world);
    close_browser(&s->handler);
    close_browser(&s->manager);
    close_browser(&s->greeter);
    phone_close(&s->phone);
    stop(&s->home);
}

static struct phone_form open_form(struct scene *s)
{
    phone_get(&s->phone, s->page);
    return phone_find_form(&s->phone, FORM);
}

static enum reason add_offline(struct scene *s, const char *token, const char *text)
{
    struct test_kiosk *kiosk = &s->home.world.kiosks[0];
    struct op_maker maker = {.store = kiosk->store, .env = &kiosk->env, .keys = &kiosk->keys};
    struct intent intent = {.link = INTENT_LINK_OFFLINE, .person = {.note = "OggS", .note_len = 4}};
    struct intent_answer answer;
    str_copy(intent.move.ticket, sizeof intent.move.ticket, s->ticket);
    str_copy(intent.move.token, sizeof intent.move.token, token);
    CHECK(intent_compose_addition(text, &intent));
    intent_submit(&maker, &intent, &answer);
    CHECK_INT(answer.status, OK);
    return answer.verdict.reason;
}

static bool reads(struct scene *s, struct browser *who, const char *ticket, const char *text)
{
    look(who, FORMAT("/matter/%s", ticket));
    CHECK(says(who, "id=\"timeline\""));
    return strstr(who->html, text) != nullptr;
}

static bool list_shows(struct scene *s, enum msg mark)
{
    look(&s->handler, "/requests");
    CHECK(says(&s->handler, "/matter/"));
    return strstr(s->handler.html, text_get(LANG_ZH, mark)) != nullptr;
}

static int64_t count(struct scene *s)
{
    return world_int(s->hub, "SELECT count(*) FROM request_addition");
}

static void test_an_answer_on_the_phone(struct scene *s)
{
    int64_t due_at = world_int(s->hub, "SELECT due_at FROM request");
    work(s, OP_REPLY, s->ticket, ",\"note\":\"Which entrance?\"");
    struct phone_form form = open_form(s);
    CHECK(phone_shows(&s->phone, "btn full primary large") && phone_shows(&s->phone, "同意并发送"));
    for (int i = 0; i < 2; i++) {
        phone_send(&s->phone, form, "words=Third+floor");
        CHECK_INT(s->phone.status, 303);
    }
    phone_follow(&s->phone);
    CHECK_INT(count(s), 1);
    CHECK(phone_shows(&s->phone, "作了补充或更正") && !phone_shows(&s->phone, "Third floor"));
    CHECK(!phone_shows(&s->phone, "btn full primary large") &&
          !phone_shows(&s->phone, "同意并发送"));
    CHECK_INT(world_int(s->hub, "SELECT due_at FROM request"), due_at);
    CHECK(!reads(s, &s->greeter, s->ticket, "Third floor"));
}

static void test_the_mark_stays_until_staff_act(struct scene *s)
{
    static const enum op_kind acts[] = {OP_REPLY, OP_WORK, OP_REQUEST_NOTE};
    for (int i = 0; i < 3; i++) {
        const char *words = FORMAT("Gate%d", i);
        phone_send(&s->phone, open_form(s), FORMAT("words=%s", words));
        CHECK(reads(s, &s->manager, s->ticket, words));
        s->handler.is_by_itself = true;
        CHECK(reads(s, &s->handler, s->ticket, words));
        s->handler.is_by_itself = false;
        CHECK(list_shows(s, MSG_ADDITION_MARK));
        CHECK(reads(s, &s->handler, s->ticket, words));
        CHECK(list_shows(s, MSG_ADDITION_MARK));
        if (acts[i] == OP_REQUEST_NOTE) {
            look(&s->handler, FORMAT("/matter/%s", s->ticket));
            submit(&s->handler, "value=\"request_note\"", "move=request_note&text=Known");
        } else {
            work(s, acts[i], s->ticket, acts[i] == OP_REPLY ? ",\"note\":\"Thanks\"" : "");
        }
        CHECK(!list_shows(s, MSG_ADDITION_MARK));
        phone_get(&s->phone, s->page);
        CHECK(phone_shows(&s->phone, text_get(LANG_ZH, MSG_ADDITION_RECEIVED)));
    }
    /* A staff reply does not clear the request list's flag for text that the resident has added and
     * staff have not read. */
    phone_send(&s->phone, open_form(s), "words=Unread");
    work(s, OP_REPLY, s->ticket, ",\"note\":\"Thanks\"");
    CHECK(list_shows(s, MSG_ADDITION_MARK));
}

static void test_bad_forms_keep_the_words(struct scene *s)
{
    struct phone_form form = open_form(s);
    const char *too_long = FORMAT("%0*d", ADDITION_POINTS_MAX + 1, 7);
    phone_send(&s->phone, form, "words=+");
    CHECK_INT(s->phone.status, 400);
    phone_send(&s->phone, form, FORMAT("words=%s", too_long));
    CHECK(s->phone.status == 400 && phone_shows(&s->phone, too_long));
    phone_post(&s->phone, s->page, FORMAT("nonce=%032d&move=add_words&words=Unagreed", 1));
    CHECK(s->phone.status == 400 && phone_shows(&s->phone, "Unagreed"));
    phone_send(&s->phone, (struct phone_form){FORMAT("/T/%s", s->ticket), form.fields}, "words=x");
    CHECK_INT(s->phone.status, 403);
    work(s, OP_DONE, s->ticket, ",\"note\":\"Mended\"");
    phone_send(&s->phone, form, "words=Too+late");
    CHECK(s->phone.status == 409 && phone_shows(&s->phone, "Too late"));
    CHECK_INT(count(s), 0);
}

static void test_a_crisis(struct scene *s)
{
    CHECK(!list_shows(s, MSG_CRISIS_MARK));
    phone_send(&s->phone, open_form(s), "words=我不想活了");
    phone_follow(&s->phone);
    CHECK(phone_shows(&s->phone, "id=\"crisis\""));
    CHECK(list_shows(s, MSG_CRISIS_MARK));
    CHECK(reads(s, &s->handler, s->ticket, text_get(LANG_ZH, MSG_CRISIS_MARK_HINT)));
}

static void test_a_card_stops_announcing_a_reply_that_she_has_seen(struct scene *s)
{
    for (int i = 0; i < 3; i++) {
        work(s, OP_REPLY, s->ticket, ",\"note\":\"Which entrance?\"");
        phone_get(&s->phone, s->page);
        CHECK(phone_shows(&s->phone, "value=\"seen\""));
        for (int has_slip = 0; has_slip <= 1; has_slip++) {
            CHECK_INT(card_row_find_need(s->hub, s->ticket, TEST_NOW), CARD_NEEDS_READING);
            if (i == 1) {
                phone_post(&s->phone, has_slip ? s->page : FORMAT("/T/%s", s->ticket),
                           FORMAT("nonce=%032d&move=seen", 1));
            } else {
                CHECK(sync_client_ask(
                    s->home.world.kiosks[0].client,
                    FORMAT("{\"ask\":\"ticket\",\"ticket\":\"%s\",\"token\":\"%s\",\"staff\":\"\","
                           "\"seen_at\":%lld}",
                           s->ticket, has_slip ? s->token : "",
                           (long long)s->home.world.clock.wall)));
                world_settle(&s->home.world);
            }
        }
        CHECK_INT(card_row_find_need(s->hub, s->ticket, TEST_NOW), CARD_NEEDS_NOTHING);
        phone_get(&s->phone, s->page);
        CHECK(phone_shows(&s->phone, FORM) && !phone_shows(&s->phone, "value=\"seen\""));
    }
}

/* Words that suggest a crisis, in the free note on a form's review page, must flag the request in
 * the staff's list. That must hold although the form has no text question, for which the list would
 * decrypt the request anyway. */
static void test_a_crisis_in_the_note_of_a_review_page(struct scene *s)
{
    struct test_kiosk *kiosk = &s->home.world.kiosks[0];
    struct op_maker maker = {.store = kiosk->store, .env = &kiosk->env, .keys = &kiosk->keys};
    struct intent intent = {
        .kind = OP_FILE,
        .file = {.request = "hazard", .urgency = "urgent"},
        .person = {.json = "{\"fields\":{\"" ADDITION_FIELD "\":\"我不想活了\"}}",
                   .erase_days = 30}};
    struct intent_answer answer;
    intent_submit(&maker, &intent, &answer);
    world_settle(&s->home.world);
    look(&s->manager, "/requests");
    CHECK(says(&s->manager, text_get(LANG_ZH, MSG_CRISIS_MARK)));
    /* Desk staff (a greeter) may read the request, and so see its crisis flag, only until a
     * colleague has taken it. */
    look(&s->greeter, "/requests");
    CHECK(says(&s->greeter, text_get(LANG_ZH, MSG_CRISIS_MARK)));
    work(s, OP_TAKE, answer.ticket, "");
    look(&s->greeter, "/requests?tab=all");
    CHECK(says(&s->greeter, answer.ticket) &&
          strstr(s->greeter.html, text_get(LANG_ZH, MSG_CRISIS_MARK)) == nullptr);
}

static void test_the_limit_and_the_slip(struct scene *s)
{
    struct phone_form form = open_form(s);
    CHECK_INT(add_offline(s, "", "By number"), REASON_NOT_PROVEN);
    for (int i = 0; i < ADDITIONS_MAX; i++) {
        CHECK_INT(add_offline(s, s->token, "More"), REASON_AWAITING_HUB);
    }
    CHECK_INT(add_offline(s, s->token, "More"), REASON_WORDS_ENOUGH);
    world_settle(&s->home.world);
    phone_send(&s->phone, form, "words=Eleventh");
    CHECK(s->phone.status == 409 && !phone_shows(&s->phone, FORM));
    CHECK_INT(count(s), ADDITIONS_MAX);
}

static void test_offline_words_outlast_the_closing(struct scene *s)
{
    work(s, OP_DONE, s->ticket, ",\"note\":\"Mended\"");
    CHECK_INT(add_offline(s, s->token, "Still dripping"), REASON_AWAITING_HUB);
    world_settle(&s->home.world);
    CHECK_STR(world_state(s->hub, s->ticket), "done");
    CHECK(reads(s, &s->handler, s->ticket, "Still dripping"));
    CHECK(says(&s->handler, "data:audio/ogg;base64,T2dnUw=="));
    for (int i = 0; i < 5; i++) {
        pass(&s->home, (int64_t)20 * DAY_S * 1000);
        world_hub_time(&s->home.world);
    }
    CHECK_INT(world_int(s->hub, "SELECT count(box) FROM envelope") + count(s), 0);
}

static void test_a_duplicate_at_the_staffs_kiosk(struct scene *s)
{
    char lead[TICKET_SIZE];
    (void)world_file(&s->home.world.kiosks[0], lead);
    world_settle(&s->home.world);
    work(s, OP_MERGE, s->ticket, FORMAT(",\"into\":\"%s\"", lead));
    phone_send(&s->phone, open_form(s), "words=Third+floor");
    CHECK(reads(s, &s->manager, lead, "Third floor") && list_shows(s, MSG_ADDITION_MARK));
    SCOPED_BUF out = {};
    CHECK(query_ticket_opened_json(s->hub, s->phone.host.keys, lead, &out, nullptr));
    CHECK(strstr(out.data, "add_words") == nullptr);
    struct desk desk = {
        .store = s->hub, .env = &s->phone.env, .keys = s->phone.host.keys, .now = TEST_NOW};
    json_auto_t *question = json_pack("{ss ss}", "what", "matter", "ticket", lead);
    CHECK(member_find(s->hub, "zhao", &desk.member));
    desk_answer(&desk, question, &out);
    CHECK(strstr(out.data, "Third floor") != nullptr && list_shows(s, MSG_ADDITION_MARK));
    work(s, OP_REPLY, lead, ",\"note\":\"Thanks\"");
    CHECK(!list_shows(s, MSG_ADDITION_MARK));
}

/* The history event for added text must have only its `kind` and an empty note, because a kiosk of
 * 0.6 shows verbatim the first of the members "step", "is" and "kind", and also any note. */
static void test_the_event_for_an_older_kiosk(struct scene *s)
{
    SCOPED_BUF out = {};
    phone_send(&s->phone, open_form(s), "words=Third+floor");
    CHECK(query_ticket_opened_json(s->hub, s->phone.host.keys, s->ticket, &out, nullptr));
    CHECK(strstr(out.data, ",\"kind\":\"add_words\",\"note\":\"\"}") != nullptr);
}

/* Files a request with a phone number, and makes it the scene's current ticket. `more` has further
 * JSON members for its personal data. */
static void file_with_phone(struct scene *s, const char *more)
{
    struct test_kiosk *kiosk = &s->home.world.kiosks[0];
    struct op_maker maker = {.store = kiosk->store, .env = &kiosk->env, .keys = &kiosk->keys};
    struct intent intent = {.kind = OP_FILE,
                            .file = {.request = "hazard", .urgency = "urgent"},
                            .person = {.erase_days = 30}};
    struct intent_answer answer;
    str_copy(intent.person.json, sizeof intent.person.json,
             FORMAT("{\"phone\":\"13800000220\"%s}", more));
    intent_submit(&maker, &intent, &answer);
    world_settle(&s->home.world);
    struct ticket said = {.kind = TICKET_REQUEST, .issued_at = TEST_NOW};
    str_copy(said.number, sizeof said.number, answer.ticket);
    ticket_sign(&said, &kiosk->keys, s->token);
    s->ticket = FORMAT("%s", answer.ticket);
    s->page = FORMAT("/T/%s.%s", s->ticket, s->token);
}

/* A new phone number in the text that a resident adds changes nothing by itself, and is not filled
 * into the staff's correction form. Staff must type it. */
static void test_staff_correct_the_phone_number(struct scene *s)
{
    file_with_phone(s, "");
    work(s, OP_TAKE, s->ticket, "");
    phone_send(&s->phone, open_form(s), "words=Call+13800000202");
    phone_follow(&s->phone);
    CHECK(phone_shows(&s->phone, "工作人员看过后给您改"));
    CHECK(reads(s, &s->handler, s->ticket, "tel:13800000220"));
    const char *page = FORMAT("/ledger/contact/%s/answers", s->ticket);
    look(&s->greeter, page);
    CHECK(strstr(s->greeter.html, "13800000202") == nullptr);
    look(&s->handler, page);
    CHECK(says(&s->handler, "Call 13800000202"));
    CHECK(strstr(s->handler.html, "value=\"13800000202\"") == nullptr);
    submit(&s->handler, "contact.save", "f.phone=13800000203&part=contact.save");
    world_settle(&s->home.world);
    CHECK(reads(s, &s->handler, s->ticket, "tel:13800000203"));
}

/* Submits a resident's correction of her request at an offline kiosk. `body` has the op's JSON
 * members, and `person` its personal data. */
static void correct_offline(struct scene *s, const char *body, const char *person)
{
    struct test_kiosk *kiosk = &s->home.world.kiosks[0];
    struct op_maker maker = {.store = kiosk->store, .env = &kiosk->env, .keys = &kiosk->keys};
    struct intent intent = {
        .kind = OP_ADD_WORDS, .link = INTENT_LINK_OFFLINE, .person.erase_days = 30};
    struct intent_answer answer;
    str_copy(intent.move.ticket, sizeof intent.move.ticket, s->ticket);
    str_copy(intent.move.token, sizeof intent.move.token, s->token);
    str_copy(intent.move.correction, sizeof intent.move.correction, body);
    str_copy(intent.person.json, sizeof intent.person.json, person);
    intent_submit(&maker, &intent, &answer);
    CHECK_INT(answer.verdict.reason, REASON_AWAITING_HUB);
}

/* A correction made offline may be for a question that has since been removed from the form. Staff
 * must still see it, because the kiosk has told the resident that it is stored. */
static void test_an_offline_correction_that_no_longer_fits(struct scene *s)
{
    correct_offline(s, "{\"corrects\":\"lost\",\"request\":\"hazard\",\"sealed\":1}",
                    "{\"fields\":{\"lost\":\"Gate 4\"},\"texts\":{\"note\":\"Gate 4\"}}");
    world_settle(&s->home.world);
    CHECK(reads(s, &s->handler, s->ticket, "Gate 4") && says(&s->handler, "选用哪一个"));
    work(s, OP_REPLY, s->ticket, ",\"note\":\"Thanks\"");
    CHECK(list_shows(s, MSG_ADDITION_MARK));
}

static void test_her_wishes_stand_by_the_reply(struct scene *s)
{
    const char *english = text_get(LANG_ZH, MSG_ENGLISH_WRITE);
    CHECK(!reads(s, &s->manager, s->ticket, english));
    file_with_phone(s, ",\"notify\":\"text\",\"lang\":\"en\"");
    CHECK(reads(s, &s->manager, s->ticket, english));
    CHECK(says(&s->manager, text_get(LANG_ZH, MSG_REQUESTS_WANTS_TEXT_BY_HAND)));
    CHECK(strstr(s->manager.html, "13800000220") == nullptr);
    CHECK(reads(s, &s->greeter, s->ticket, english));
    work(s, OP_TAKE, s->ticket, "");
    CHECK(!reads(s, &s->greeter, s->ticket, english));
    look(&s->handler, FORMAT("/matter/%s/done", s->ticket));
    CHECK(says(&s->handler, text_get(LANG_ZH, MSG_ENGLISH_CHOOSE_READY)));
    submit(&s->handler, "value=\"done\"", "why=2");
    phone_get(&s->phone, FORMAT("%s?lang=en", s->page));
    CHECK(phone_shows(&s->phone, text_get(LANG_EN, MSG_STAFF_WORDS_DONE_2)));
}

static void test_a_reprint_names_only_what_works(struct scene *s)
{
    const char *slip = FORMAT("/slip/%s", s->ticket);
    CHECK_INT(store_setting_set(s->hub, "public_url", "https://yizhan.example"), OK);
    look(&s->handler, slip);
    CHECK(says(&s->handler, "补照片") && says(&s->handler, "驿站机扫码"));
    look(&s->greeter, slip);
    CHECK(says(&s->greeter, "扫小票查进度") && !says(&s->greeter, "补照片"));
    work(s, OP_DONE, s->ticket, ",\"note\":\"办好了\"");
    work(s, OP_CONFIRM, s->ticket, "");
    look(&s->handler, slip);
    CHECK(says(&s->handler, "查进度") && !says(&s->handler, "补照片"));
}

int main(void)
{
    static void (*const tests[])(struct scene *) = {
        test_an_answer_on_the_phone,
        test_the_mark_stays_until_staff_act,
        test_bad_forms_keep_the_words,
        test_a_crisis,
        test_staff_correct_the_phone_number,
        test_an_offline_correction_that_no_longer_fits,
        test_her_wishes_stand_by_the_reply,
        test_a_reprint_names_only_what_works,
        test_a_card_stops_announcing_a_reply_that_she_has_seen,
        test_the_limit_and_the_slip,
        test_offline_words_outlast_the_closing,
        test_a_duplicate_at_the_staffs_kiosk,
        test_the_event_for_an_older_kiosk,
        test_a_crisis_in_the_note_of_a_review_page};
    for (size_t i = 0; i < sizeof tests / sizeof tests[0]; i++) {
        struct scene scene;
        begin(&scene);
        tests[i](&scene);
        end(&scene);
    }
    return check_done();
}
