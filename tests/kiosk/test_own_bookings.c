/* Tests a visitor who proves her phone number with a code from a text message, to cancel without
 * her slip, to look up her tickets, or to confirm a rider's card. The screens' queries go through a
 * real sync session to the hub, which shares its rate limits with the pages for phones. */
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/riders.h"
#include "core/i18n/msg/tickets.h"
#include "core/staff/envelope.h"
#include "features/notifications/channel.h"
#include "features/notifications/notification.h"
#include "hub/public/frame/limits.h"
#include "hub/public/ticket/phone.h"
#include "kiosk/app/screen.h"
#include "kiosk/screens/dump.h"
#include "kiosk/screens/world.h"
#include "lib/db/db.h"
#include "support/check.h"
#include "support/link.h"

#define MINE "13800376021"
#define DISCREET "13800376022"
#define NOBODY "13800376023"
#define SERIES                                                                                     \
    "\"station\":\"demo\",\"icon\":\"talk\",\"capacity\":9,\"repeat\":{\"every\":\"day\"},"        \
    "\"starts\":\"10:00\",\"ends\":\"11:00\",\"opens_days\":14,\"party_max\":1,"                   \
    "\"contact\":{\"phone\":\"optional\",\"name\":\"none\"}}"

constexpr int KEY_GAP_MS = 120;
constexpr int WRONG_TRIES = 6;
constexpr int TEXTS_AT_ONCE = 5;
constexpr int MINUTE_MS = 60000;
constexpr int PAGES_MAX = 4;

static const char content_dir[] = "tests/kiosk/screens/content";

struct stage {
    struct world world;
    struct test_clock clock;
    struct test_hub hub;
    /* The sync connection that carries the screens' queries to the hub. */
    struct test_kiosk line;
    char folder[FOLDER_SIZE];
    struct phone phone;
    struct arena arena;
    const char *answer; /* The hub's response to the last query. */
};

static void set_link(struct stage *s, enum link_state state)
{
    struct link_news link = {.state = state, .is_enrolled = true, .has_content = true};
    world_event(&s->world, (struct event){.kind = EVENT_LINK, .link = link});
}

static const char *screen(const struct stage *s)
{
    return app_screen_name(&s->world.app);
}

static const char *page(struct stage *s)
{
    SCOPED_BUF text = {};
    dump_page(nullptr, app_frame(&s->world.app), &text);
    return arena_strdup(&s->arena, text.data);
}

static bool says(struct stage *s, enum msg msg)
{
    const char *text = text_get(LANG_ZH, msg);
    return strstr(page(s), arena_strndup(&s->arena, text, strcspn(text, "{"))) != nullptr;
}

static const char *ask_hub(struct stage *s, struct test_kiosk *kiosk, const char *question)
{
    CHECK(sync_client_ask(kiosk->client, question));
    CHECK(link_exchange(kiosk, &s->hub, false));
    return s->answer = arena_strdup(&s->arena, sync_client_ask_answer(kiosk->client));
}

static void carry(struct stage *s, int64_t id, const char *question)
{
    if (id != 0) {
        world_event(&s->world, (struct event){.kind = EVENT_ANSWERED,
                                              .ask_id = id,
                                              .text = ask_hub(s, &s->line, question)});
    }
}

/* Taps the control. If the screen then has a query for the hub, this delivers it and brings the
 * response back. */
static void tap(struct stage *s, const char *id)
{
    const struct lookup *lookup = &s->world.app.visit.lookup;
    world_wait(&s->world, 1000);
    CHECK(world_tap(&s->world, id));
    if (lookup->own.ask_id != 0) {
        CHECK(!app_is_settled(&s->world.app));
        CHECK(strstr(lookup->question, lookup->own.typed.phone) == nullptr);
    }
    carry(s, lookup->own.ask_id, lookup->question);
    carry(s, s->world.app.visit.rider.ask_id, s->world.app.visit.rider.question);
}

static void enter(struct stage *s, const char *digits)
{
    world_type(&s->world, digits, KEY_GAP_MS);
    tap(s, "#own.go");
}

/* Sends the queued text message to this phone number with the given outcome. Returns the
 * confirmation code in it, or "" if the hub has queued none. */
static const char *receive_text(struct stage *s, const char *number, enum messaging_outcome outcome)
{
    struct delivery text;
    if (notification_claim(s->world.store, &s->world.hub_keys, &s->arena, s->world.now, &text, 1) ==
        0) {
        return "";
    }
    CHECK_STR(text.message.phone, number);
    notification_settle(s->world.store, text.row, &(struct messaging_result){.outcome = outcome},
                        s->world.now);
    return text.message.variables[0].value;
}

static void come(struct stage *s)
{
    app_wipe(&s->world.app, SCREEN_HOME, &(struct effects){});
    app_go(&s->world.app, SCREEN_TICKETS, "");
}

static const char *ask_for_code(struct stage *s, const char *number)
{
    come(s);
    tap(s, "#tickets.own");
    enter(s, number);
    return receive_text(s, number, MESSAGING_SENT);
}

static const char *book(struct stage *s, const char *session, const char *number)
{
    static struct intent intent;
    struct intent_answer answer;
    intent = (struct intent){.kind = OP_BOOK, .book.seats = 1, .person.erase_days = 30};
    CHECK(str_copy(intent.book.session, sizeof intent.book.session, session));
    CHECK(str_copy(intent.person.phone, sizeof intent.person.phone, number));
    CHECK(str_copy(intent.person.json, sizeof intent.person.json,
                   arena_printf(&s->arena, "{\"phone\":\"%s\"}", number)));
    intent_submit(&s->world.maker, &intent, &answer);
    CHECK_INT(answer.verdict.code, VERDICT_ACCEPTED);
    return arena_strdup(&s->arena, answer.ticket);
}

static void add_channel(struct stage *s, const char *id, const char *template_name)
{
    struct channel_template template = {MESSAGING_TEXT, template_name, "SMS_1"};
    struct channel_setup setup = {
        .id = id,
        .station = "",
        .account = {.kind = MESSAGING_ALIYUN, .url = "http://127.0.0.1/", .secret = "S"},
        .templates = &template,
        .templates_len = 1,
        .daily_cap = 200};
    struct verdict verdict;
    CHECK_INT(channel_add(s->world.store, &setup, &verdict), OK);
    CHECK(link_settle(&s->line, &s->hub));
}

static void set_station(struct stage *s, const char *members)
{
    world_publish_changed(&s->world, content_dir, "station", "demo", members);
    CHECK(link_settle(&s->line, &s->hub));
    come(s);
}

static void test_it_is_offered_only_where_it_works(struct stage *s)
{
    set_station(s, "{}");
    add_channel(s, "news", "request_done");
    come(s);
    CHECK(says(s, MSG_TICKETS_BY_STAFF) && !says(s, MSG_TICKETS_PHONE));
    CHECK(!outsiders_read(s->line.store, "demo", &s->arena).sends_codes);
    add_channel(s, "codes", "phone_code");
    CHECK(outsiders_read(s->line.store, "demo", &s->arena).sends_codes);
    set_link(s, LINK_OFFLINE);
    come(s);
    CHECK(says(s, MSG_OWN_OFFLINE));
    (void)world_tap(&s->world, "#tickets.own");
    CHECK_STR(screen(s), "tickets");
    set_link(s, LINK_ONLINE);
}

static void test_she_cancels(struct stage *s)
{
    world_publish_changed(
        &s->world, content_dir, "series", "quiet",
        "{\"name\":\"Counselling\",\"confidential\":true,\"shown\":\"Meeting\"," SERIES);
    const char *ticket = book(s, "photo-class.2026-11-25", MINE);
    (void)book(s, "quiet.2026-11-27", MINE);
    const char *code = ask_for_code(s, MINE);
    CHECK_STR(screen(s), "own_code");
    enter(s, code[0] == '0' ? "111111" : "000000");
    CHECK(says(s, MSG_OWN_WRONG) && strstr(s->answer, ticket) == nullptr);
    enter(s, code);
    CHECK_STR(screen(s), "own_list");
    CHECK_INT(s->world.app.visit.lookup.own.dates_n, 1);
    CHECK(strstr(page(s),
                 catalogue_find_series(s->world.app.setup.catalogue, "photo-class")->name.zh) !=
          nullptr);
    tap(s, "#own.1");
    tap(s, "#ticket.cancel");
    tap(s, "#submit");
    CHECK_INT(db_int(store_db(s->world.store), 0,
                     "SELECT count(*) FROM booking WHERE state = 'cancelled' AND ticket = ?1", "s",
                     ticket),
              1);
    tap(s, "#nav.back");
    CHECK(strstr(page(s), text_word(LANG_ZH, "booking_state", "cancelled")) != nullptr);
    tap(s, "#nav.home");
    static const struct own_lookup none;
    CHECK_MEM(&s->world.app.visit.lookup.own, &none, sizeof none);
}

/* Returns the hub's three responses about a phone number: to asking for a confirmation code, to a
 * wrong code, and to the right one. */
static const char *collect_answers(struct stage *s, const char *number)
{
    const char *code = ask_for_code(s, number), *sent = s->answer;
    enter(s, code[0] == '0' ? "111111" : "000000");
    const char *wrong = s->answer;
    enter(s, code);
    CHECK(says(s, MSG_OWN_NONE));
    return arena_printf(&s->arena, "%s %s %s", sent, wrong, s->answer);
}

static void test_a_confidential_booking_leaves_no_trace(struct stage *s)
{
    (void)book(s, "quiet.2026-11-28", DISCREET);
    const char *nobody = collect_answers(s, "13800376043");
    CHECK_STR(collect_answers(s, DISCREET), nobody);
}

static void test_wrong_codes_are_limited(struct stage *s)
{
    static const char number[] = "13800376024";
    const char *other = ask_for_code(s, "13800376025"), *code = ask_for_code(s, number);
    for (int i = 0; i < WRONG_TRIES; i++) {
        enter(s, other);
        CHECK(says(s, MSG_OWN_WRONG));
    }
    enter(s, code);
    CHECK(says(s, MSG_OWN_TOO_OFTEN));
    CHECK(public_limits_peek(s->phone.limits, (struct public_use){LIMIT_PHONE_TRIES, number}) > 0);
}

static void test_texts_are_limited(struct stage *s)
{
    static const char number[] = "13800376026";
    const char *first = ask_for_code(s, number);
    /* No new confirmation code is sent, because the first one is still valid. */
    CHECK_STR(ask_for_code(s, number), "");
    tap(s, "#own.again");
    CHECK(says(s, MSG_OWN_AGAIN_SOON));
    for (int i = 1; i <= TEXTS_AT_ONCE; i++) {
        world_wait(&s->world, MINUTE_MS);
        tap(s, "#own.again");
        CHECK_INT(receive_text(s, number, MESSAGING_SENT)[0] != '\0', i < TEXTS_AT_ONCE);
    }
    CHECK(says(s, MSG_OWN_TOO_OFTEN));
    s->world.now += PHONE_CODE_MINUTES * (instant)MINUTE_S;
    enter(s, first);
    CHECK(says(s, MSG_OWN_WRONG));
}

static void test_a_text_that_fails_is_not_waited_for(struct stage *s)
{
    static const char number[] = "13800376027";
    come(s);
    tap(s, "#tickets.own");
    enter(s, number);
    CHECK(receive_text(s, number, MESSAGING_REJECTED)[0] != '\0');
    tap(s, "#nav.back");
    tap(s, "#own.go");
    CHECK(says(s, MSG_OWN_CANNOT_SEND));
}

/* A visitor without her slip cannot check in by scanning it, so the confirmation code checks her
 * in. */
static void test_a_code_checks_in(struct stage *s)
{
    static const char number[] = "13800376031";
    world_publish_changed(
        &s->world, content_dir, "series", "drill",
        "{\"name\":\"Drill\",\"check_in\":true,\"station\":\"demo\",\"icon\":\"talk\","
        "\"capacity\":9,\"repeat\":{\"every\":\"day\"},\"starts\":\"15:00\",\"ends\":\"16:00\","
        "\"opens_days\":14,\"contact\":{\"phone\":\"optional\",\"name\":\"none\"}}");
    const char *ticket = book(s, "drill.2026-11-24", number);
    come(s);
    app_go(&s->world.app, SCREEN_SESSION, "drill.2026-11-24");
    tap(s, "#session.check_in");
    tap(s, "#tickets.own");
    enter(s, number);
    enter(s, receive_text(s, number, MESSAGING_SENT));
    tap(s, "#own.1");
    tap(s, "#ticket.arrive");
    CHECK_INT(db_int(store_db(s->world.store), 0,
                     "SELECT count(*) FROM booking WHERE state = 'checked_in' AND ticket = ?1", "s",
                     ticket),
              1);

    /* Waits until the call for staff from an earlier test has expired. */
    world_wait(&s->world, 6 * (int64_t)MINUTE_MS);
    come(s);
    app_go(&s->world.app, SCREEN_TICKETS, "drill.2026-11-24");
    tap(s, "#arrive.call");
    tap(s, "#tickets.go"); /* The visitor has left no phone number. */
    CHECK_INT(db_int(store_db(s->world.store), 0,
                     "SELECT count(*) FROM call WHERE screen = 'check_in'", ""),
              1);
}

/* ---- riders' cards ---- */

/* Makes a card for this phone number, and returns the text of its QR code. */
static const char *make_card(struct stage *s, const char *number)
{
    static struct intent intent;
    struct intent_answer answer;
    intent = (struct intent){.kind = OP_CARD};
    CHECK(str_copy(intent.person.phone, sizeof intent.person.phone, number));
    CHECK(str_copy(intent.person.json, sizeof intent.person.json,
                   arena_printf(&s->arena, "{\"phone\":\"%s\"}", number)));
    intent_submit(&s->world.maker, &intent, &answer);
    CHECK_INT(answer.verdict.code, VERDICT_ACCEPTED);
    return arena_strdup(&s->arena, answer.qr);
}

/* Files a request with this phone number and card. `number` may be "", and `card` may be NULL. */
static void file(struct stage *s, const char *number, const char *card)
{
    static struct intent intent;
    struct intent_answer answer;
    struct code code;
    char id[CARD_ID_SIZE];
    intent = (struct intent){.kind = OP_FILE,
                             .file = {.request = "repair", .urgency = "usual"},
                             .person.erase_days = 30};
    CHECK(str_copy(intent.person.phone, sizeof intent.person.phone, number));
    CHECK(str_copy(intent.person.json, sizeof intent.person.json,
                   arena_printf(&s->arena, "{\"phone\":\"%s\"}", number)));
    if (card != nullptr && code_parse(card, &code)) {
        card_id(&code, id);
        intent_add_card(&intent.person, id);
    }
    intent_submit(&s->world.maker, &intent, &answer);
    CHECK_INT(answer.verdict.code, VERDICT_ACCEPTED);
}

static void scan(struct stage *s, const char *text)
{
    world_wait(&s->world, 1000);
    world_type(&s->world, text, 3);
    world_event(&s->world, (struct event){.kind = EVENT_KEY, .key = EVENT_KEY_ENTER});
}

/* Scans the card to open the list of its requests, and returns that list's length. */
static int count_reports(struct stage *s, const char *card)
{
    const struct rider *rider = &s->world.app.visit.rider;
    come(s);
    scan(s, card);
    carry(s, rider->ask_id, rider->question);
    CHECK_STR(screen(s), "reports");
    CHECK(rider->has_answer);
    return (int)rider->reports_n;
}

static void test_a_card_lists_only_its_own(struct stage *s)
{
    static const char number[] = "13800376031";
    (void)count_reports(s, make_card(s, NOBODY));
    const char *nothing = s->answer;
    file(s, number, nullptr);
    const char *hers = make_card(s, number);
    file(s, "", hers);
    file(s, number, hers);
    /* The next visitor files a request while the previous visitor's card is still active. */
    file(s, NOBODY, hers);
    CHECK_INT(count_reports(s, hers), 2);
    CHECK_INT(count_reports(s, make_card(s, number)), 0);
    CHECK_STR(s->answer, nothing);
    CHECK_INT(count_reports(s, make_card(s, NOBODY)), 0);
}

static void confirm_by_code(struct stage *s, const char *number)
{
    tap(s, "#reports.former");
    enter(s, number);
    const char *code = receive_text(s, number, MESSAGING_SENT);
    enter(s, code[0] == '0' ? "111111" : "000000");
    CHECK(says(s, MSG_OWN_WRONG));
    enter(s, code);
}

static void test_a_code_confirms_a_card(struct stage *s)
{
    static const char number[] = "13800376032";
    const char *lost = make_card(s, number);
    file(s, "", lost);
    file(s, number, lost);
    file(s, number, nullptr);
    const char *strangers = make_card(s, number);
    CHECK_INT(count_reports(s, strangers), 0);
    confirm_by_code(s, "13800376033");
    CHECK(says(s, MSG_CARDS_OTHER_NUMBER));
    CHECK_INT(count_reports(s, strangers), 0);

    CHECK_INT(count_reports(s, make_card(s, number)), 0);
    confirm_by_code(s, number);
    CHECK(says(s, MSG_REPORTS_CONFIRMED) && !says(s, MSG_REPORTS_FORMER));
    CHECK_INT(s->world.app.visit.rider.reports_n, 2);
    CHECK_INT(count_reports(s, make_card(s, number)), 0);
}

static void find(struct stage *s, const char *id)
{
    for (int turned = 0; turned < PAGES_MAX && strstr(page(s), id) == nullptr; turned++) {
        tap(s, "#nav.next");
    }
    tap(s, id);
}

static void answer_staff_page(struct stage *s, const char *card, const char *number)
{
    app_wipe(&s->world.app, SCREEN_HOME, &(struct effects){});
    scan(s, world_badge);
    world_type(&s->world, world_pin, KEY_GAP_MS);
    world_wait(&s->world, 1000);
    find(s, "#staff.ledgers");
    find(s, "#ledger.cards");
    scan(s, card);
    if (number[0] != '\0') {
        world_wait(&s->world, 1000);
        world_type(&s->world, number, KEY_GAP_MS);
        tap(s, "#write.done");
    }
}

static void test_staff_confirm_a_card(struct stage *s)
{
    static const char number[] = "13800376034";
    world_hire(&s->world, "li", "Li", MEMBER_GREETER);
    const char *lost = make_card(s, number);
    file(s, "", lost);
    const char *card = make_card(s, number);
    CHECK_INT(count_reports(s, card), 0);
    tap(s, "#reports.former");
    CHECK_STR(screen(s), "call");
    answer_staff_page(s, lost, "");
    CHECK(says(s, MSG_CARDS_NOT_VALID));
    answer_staff_page(s, card, NOBODY);
    CHECK(says(s, MSG_CARDS_OTHER_NUMBER));
    answer_staff_page(s, card, number);
    CHECK(says(s, MSG_CARDS_HOW));
    tap(s, "#card.confirm");
    CHECK(says(s, MSG_CARDS_CONFIRMED));
    CHECK_INT(count_reports(s, card), 1);
}

/* ---- a number without its code ---- */

static const char *ask_about_session(struct stage *s, const char *ask, const char *number,
                                     const char *session)
{
    unsigned char contact[HASH_SIZE];
    char hex[2 * HASH_SIZE + 1];
    CHECK_INT(envelope_contact(s->world.store, &contact_cost_least, number, contact), OK);
    hex_encode(contact, sizeof contact, hex);
    return ask_hub(s, &s->line,
                   arena_printf(&s->arena, "{\"ask\":\"%s\",\"contact\":\"%s\",\"session\":\"%s\"}",
                                ask, hex, session));
}

static const char *ask_about(struct stage *s, const char *ask, const char *number)
{
    return ask_about_session(s, ask, number, "photo-class.2026-11-25");
}

static void test_only_a_code_lists_her_tickets(struct stage *s)
{
    static const char number[] = "13800376028";
    const struct own_lookup *own = &s->world.app.visit.lookup.own;
    (void)book(s, "photo-class.2026-11-25", number);
    file(s, number, nullptr);
    CHECK_STR(ask_about(s, "phone", number), ""); /* Kiosks of release 0.8 send this query. */
    set_station(s, "{}");
    const char *code = ask_for_code(s, number);
    enter(s, code[0] == '0' ? "111111" : "000000");
    CHECK(says(s, MSG_OWN_WRONG) && strstr(s->answer, "title") == nullptr);
    enter(s, code);
    CHECK_STR(screen(s), "own_list");
    CHECK(own->dates_n == 1 && own->requests_n == 1);
    CHECK(strstr(page(s), own->requests[0].title.zh) != nullptr);
    CHECK_INT(own->requests[0].status.state, REQUEST_FILED);

    set_station(s, "{\"no_phone_lookup\":true}");
    (void)ask_for_code(s, number);
    enter(s, code);
    CHECK(own->dates_n == 1 && own->requests_n == 0);
    set_station(s, "{}");
}

static void test_guesses_about_one_number_are_limited(struct stage *s)
{
    static const char *const numbers[] = {"13800376041", "13800376042"};
    for (size_t n = 0; n < 2; n++) {
        (void)book(s, "photo-class.2026-11-25", numbers[n]);
        /* A stranger must not be able to detect a confidential booking from the number of guesses
         * that remain. */
        if (n == 1) {
            world_publish_changed(
                &s->world, content_dir, "series", "quiet",
                "{\"name\":\"Counselling\",\"confidential\":true,\"shown\":\"Meeting\"," SERIES);
            (void)ask_about_session(s, "limit", numbers[n], "quiet.2026-11-28");
        }
        for (int i = 0; i < 7; i++) {
            CHECK_INT(strstr(ask_about(s, "limit", numbers[n]), "already_booked") != nullptr,
                      i < 5);
        }
    }
}

static void begin(struct stage *s)
{
    char token[96];
    world_open(&s->world, content_dir, &world_measure, 1080, 1920);
    s->hub = (struct test_hub){.store = s->world.store,
                               .keys = s->world.hub_keys,
                               .hub = s->world.hub,
                               .env = s->world.env};
    phone_open(&s->phone, s->world.store, &s->world.env, &s->world.hub_keys);
    hub_set_own(s->world.hub,
                &(struct own_setup){&contact_cost_least, public_limits_weigh_own, s->phone.limits});
    s->clock = (struct test_clock){.wall = s->world.now, .random = 1};
    folder_make(s->folder);
    link_token(&s->hub, token);
    link_kiosk_start(&s->line, s->folder, "line.db", &s->clock, token);
    CHECK(link_settle(&s->line, &s->hub));
    set_link(s, LINK_ONLINE);
}

int main(void)
{
    static struct stage s;
    text_init();
    begin(&s);
    test_a_card_lists_only_its_own(&s);
    test_staff_confirm_a_card(&s);
    test_it_is_offered_only_where_it_works(&s);
    test_a_code_confirms_a_card(&s);
    test_only_a_code_lists_her_tickets(&s);
    test_a_code_checks_in(&s);
    test_she_cancels(&s);
    test_a_confidential_booking_leaves_no_trace(&s);
    test_wrong_codes_are_limited(&s);
    test_texts_are_limited(&s);
    test_guesses_about_one_number_are_limited(&s);
    test_a_text_that_fails_is_not_waited_for(&s);
    link_kiosk_stop(&s.line);
    fixture_remove(s.folder);
    phone_close(&s.phone);
    world_close(&s.world);
    arena_fini(&s.arena);
    return check_done();
}
