/* A confirmation code sent by text message confirms only the phone number that it was sent to. */
#include "base/str.h"
#include "core/i18n/msg/phone.h"
#include "features/notifications/channel.h"
#include "features/notifications/notification.h"
#include "hub/public/ticket/phone.h"
#include "service/public/switch.h"
#include "support/check.h"
#include "support/world.h"

#define PAGE "/S/east/activities/talk.2026-11-25"
#define LOOKUP "/S/east/mine"
#define MINE "13800000001"
#define OTHER "13900000002"

constexpr int STATUS_SEE_OTHER = 303;
constexpr int DAILY_CAP = 200;
constexpr int WRONG_TRIES = 6;
constexpr int CLAIM_MAX = 4;

#define SERIES(id, name, more)                                                                     \
    "[\"series\",\"" id "\",{\"id\":\"" id "\",\"station\":\"east\",\"name\":\"" name "\"," more   \
    "\"capacity\":99,\"by_phone\":true,\"repeat\":{\"every\":\"day\"},\"starts\":\"10:00\","       \
    "\"ends\":\"11:00\",\"opens_days\":14,\"party_max\":1,"                                        \
    "\"contact\":{\"phone\":\"optional\",\"name\":\"none\"}}]"

static const char content[] =
    "[\"station\",\"east\",{\"id\":\"east\",\"name\":\"E\",\"phone\":\"000\",\"confirm_phones\":true,"
    "\"desk\":{\"opens\":\"08:30\",\"closes\":\"17:30\"}}]," SERIES(
        "talk", "Gardening", "") "," SERIES("quiet", "Counselling",
                                            "\"confidential\":true,\"shown\":\"Meeting\",");

struct stage {
    struct world world;
    struct store *hub;
    struct phone phone;
};

/* The form that asks for the confirmation code, and the code from the text message. */
struct asked {
    struct phone_form form;
    const char *code;
};

static void begin(struct stage *stage)
{
    static const struct channel_template template = {MESSAGING_TEXT, "phone_code", "SMS_1"};
    struct channel_setup setup = {
        .id = "texts",
        .station = "",
        .account = {.kind = MESSAGING_ALIYUN, .url = "http://127.0.0.1/", .secret = "S"},
        .templates = &template,
        .templates_len = 1,
        .daily_cap = DAILY_CAP};
    struct verdict verdict;
    world_start_with(&stage->world, 0, content);
    stage->hub = stage->world.hub.store;
    CHECK_INT(public_switch_set(stage->hub, true), OK);
    CHECK_INT(channel_add(stage->hub, &setup, &verdict), OK);
    phone_open(&stage->phone, stage->hub, &stage->world.hub.env, &stage->world.hub.keys);
}

static void pass(struct stage *stage, instant seconds)
{
    stage->world.clock.wall += seconds;
    stage->world.clock.mono_ms += seconds * 1000;
}

static struct phone_form find_form(struct stage *stage)
{
    return phone_find_form(&stage->phone, "name=\"phone\"");
}

static void send_form(struct stage *stage, struct phone_form form, const char *number,
                      const char *code)
{
    phone_send(
        &stage->phone, form,
        arena_printf(&stage->phone.arena, "f.seats=1&f.consent=1&phone=%s&code=%s", number, code));
}

/* Sends the queued text message to this phone number with the given outcome. Returns the
 * confirmation code in it, or "" if the hub has queued none. */
static const char *answer_text_to(struct stage *stage, const char *number,
                                  enum messaging_outcome outcome)
{
    struct delivery out[CLAIM_MAX];
    instant now = stage->world.clock.wall;
    size_t n = notification_claim(stage->hub, &stage->world.hub.keys, &stage->phone.arena, now, out,
                                  CLAIM_MAX);
    CHECK(n <= 1);
    if (n == 0) {
        return "";
    }
    CHECK_STR(out[0].message.phone, number);
    notification_settle(stage->hub, out[0].row, &(struct messaging_result){.outcome = outcome},
                        now);
    return out[0].message.variables[0].value;
}

static const char *take_text_to(struct stage *stage, const char *number)
{
    return answer_text_to(stage, number, MESSAGING_SENT);
}

static struct asked ask_for_code(struct stage *stage, const char *number)
{
    phone_get(&stage->phone, PAGE);
    send_form(stage, find_form(stage), number, "");
    struct asked asked = {find_form(stage), take_text_to(stage, number)};
    CHECK(asked.code[0] != '\0');
    return asked;
}

static int64_t count_bookings(const struct stage *stage)
{
    return world_int(stage->hub, "SELECT count(*) FROM booking");
}

/* Returns whether the page shows the message, or the part of it before its first placeholder. */
static bool says(struct stage *stage, enum msg words)
{
    const char *text = text_get(LANG_ZH, words);
    return phone_shows(&stage->phone, arena_strndup(&stage->phone.arena, text, strcspn(text, "{")));
}

static void expect_refusal(struct stage *stage, enum msg words)
{
    CHECK(says(stage, words));
    CHECK_INT(count_bookings(stage), 0);
}

static void expect_booking(struct stage *stage, struct phone_form form, const char *number,
                           const char *code)
{
    CHECK_INT(count_bookings(stage), 0);
    send_form(stage, form, number, code);
    CHECK_INT(stage->phone.status, STATUS_SEE_OTHER);
    CHECK_INT(count_bookings(stage), 1);
}

static struct phone_form forge(struct stage *stage, struct phone_form form, const char *was,
                               const char *now)
{
    const char *at = strstr(form.fields, was);
    CHECK(at != nullptr);
    if (at != nullptr) {
        form.fields = arena_printf(&stage->phone.arena, "%.*s%s%s", (int)(at - form.fields),
                                   form.fields, now, at + strlen(was));
    }
    return form;
}

static void test_a_changed_number_gets_its_own_code(struct stage *stage)
{
    struct asked mine = ask_for_code(stage, MINE);
    send_form(stage, mine.form, OTHER, mine.code);
    CHECK_INT(count_bookings(stage), 0);
    struct asked other = {find_form(stage), take_text_to(stage, OTHER)};
    send_form(stage, other.form, OTHER, mine.code);
    expect_refusal(stage, MSG_CONFIRM_WRONG);
    expect_booking(stage, other.form, OTHER, other.code);
}

static void test_forged_fields_make_the_code_wrong(struct stage *stage)
{
    struct arena *arena = &stage->phone.arena;
    struct asked mine = ask_for_code(stage, MINE);
    pass(stage, MINUTE_S);
    send_form(stage, forge(stage, mine.form, "code.to=" MINE, "code.to=" OTHER), OTHER, mine.code);
    expect_refusal(stage, MSG_CONFIRM_WRONG);
    CHECK(take_text_to(stage, OTHER)[0] != '\0');
    send_form(stage, mine.form, MINE, arena_printf(arena, "%s0", mine.code));
    expect_refusal(stage, MSG_CONFIRM_WRONG);
    CHECK_STR(take_text_to(stage, ""), "");
    expect_booking(stage, mine.form, MINE, mine.code);
}

static void test_an_old_code_is_replaced(struct stage *stage)
{
    struct asked old = ask_for_code(stage, MINE);
    send_form(stage, old.form, MINE, "");
    expect_refusal(stage, MSG_CONFIRM_MISSING);
    pass(stage, 10 * (instant)MINUTE_S + 1);
    send_form(stage, old.form, MINE, old.code);
    CHECK_INT(count_bookings(stage), 0);
    struct phone_form form = find_form(stage);
    const char *code = take_text_to(stage, MINE);
    pass(stage, 10 * (instant)MINUTE_S);
    expect_booking(stage, form, MINE, code);
}

static void test_guessing_blocks_only_that_number(struct stage *stage)
{
    struct asked mine = ask_for_code(stage, MINE), other = ask_for_code(stage, OTHER);
    for (int i = 0; i < WRONG_TRIES; i++) {
        send_form(stage, mine.form, MINE, "x");
        expect_refusal(stage, MSG_CONFIRM_WRONG);
    }
    send_form(stage, mine.form, MINE, mine.code);
    expect_refusal(stage, MSG_CONFIRM_TOO_OFTEN);
    expect_booking(stage, other.form, OTHER, other.code);
}

static void test_no_booking_passes_because_no_code_can_be_sent(struct stage *stage)
{
    struct asked mine = ask_for_code(stage, MINE);
    send_form(stage, mine.form, "01065529988", mine.code);
    expect_refusal(stage, MSG_CONFIRM_NOT_MOBILE);
    /* Confirmation codes may use at most half of the channel's daily cap. */
    struct verdict verdict;
    CHECK_INT(channel_set_templates(
                  stage->hub, &(struct channel_setup){.id = "texts", .daily_cap = 6}, &verdict),
              OK);
    ask_for_code(stage, "13700000003");
    ask_for_code(stage, "13600000004");
    send_form(stage, mine.form, OTHER, mine.code);
    expect_refusal(stage, MSG_CONFIRM_CANNOT_SEND);
    CHECK_STR(take_text_to(stage, ""), "");
    expect_booking(stage, mine.form, MINE, mine.code);
}

static struct phone_form open_form(struct stage *stage, const char *address)
{
    phone_get(&stage->phone, address);
    return find_form(stage);
}

static void test_a_late_first_text_still_counts(struct stage *stage)
{
    struct asked first = ask_for_code(stage, MINE);
    pass(stage, MINUTE_S);
    send_form(stage, first.form, MINE, "");
    struct asked second = {find_form(stage), take_text_to(stage, MINE)};
    CHECK(second.code[0] != '\0' && !str_equal(first.code, second.code));
    expect_booking(stage, second.form, MINE, first.code);
}

static void test_a_reload_sends_no_other_code(struct stage *stage)
{
    struct phone_form empty = open_form(stage, PAGE);
    send_form(stage, empty, MINE, "");
    struct phone_form asking = find_form(stage);
    CHECK(take_text_to(stage, MINE)[0] != '\0');
    pass(stage, 2 * (instant)MINUTE_S);
    send_form(stage, empty, MINE, "");
    CHECK_STR(take_text_to(stage, ""), "");
    send_form(stage, asking, MINE, "");
    const char *code = take_text_to(stage, MINE);
    pass(stage, 2 * (instant)MINUTE_S);
    send_form(stage, asking, MINE, "");
    CHECK_STR(take_text_to(stage, ""), "");
    expect_booking(stage, find_form(stage), MINE, code);
}

static void test_one_code_serves_every_form_and_outlives_the_hub(struct stage *stage)
{
    const char *code = ask_for_code(stage, MINE).code;
    for (int day = 25; day <= 29; day++) {
        pass(stage, 2 * (instant)MINUTE_S);
        const char *address =
            arena_printf(&stage->phone.arena, "/S/east/activities/talk.2026-11-%d", day);
        send_form(stage, open_form(stage, address), MINE, "");
        CHECK_STR(take_text_to(stage, ""), "");
        public_service.close(stage->phone.limits);
        stage->phone.limits = public_service.open(&stage->phone.host);
        send_form(stage, find_form(stage), MINE, code);
        CHECK(!says(stage, MSG_CONFIRM_WRONG));
    }
    CHECK_INT(world_int(stage->hub, "SELECT count(*) FROM op WHERE kind = 'book'"), 5);
}

static void test_forty_people_share_an_address(struct stage *stage)
{
    for (int i = 0; i < 40; i++) {
        const char *number = arena_printf(&stage->phone.arena, "137000000%02d", i);
        pass(stage, 1);
        struct asked asked = ask_for_code(stage, number);
        send_form(stage, asked.form, number, "0");
        send_form(stage, asked.form, number, asked.code);
    }
    CHECK_INT(count_bookings(stage), 40);
}

static const char *find_fate_address(struct stage *stage)
{
    const char *at = strstr(stage->phone.body, "S/east/code/");
    CHECK(at != nullptr);
    return at != nullptr ? arena_printf(&stage->phone.arena, "/%.*s", (int)strcspn(at, "\""), at)
                         : PAGE;
}

static void expect_fate(struct stage *stage, const char *address, const char *word)
{
    phone_get(&stage->phone, address);
    CHECK_STR(stage->phone.body, word);
}

static void test_an_empty_account_is_admitted_and_recovers(struct stage *stage)
{
    send_form(stage, open_form(stage, PAGE), MINE, "");
    struct phone_form form = find_form(stage);
    const char *fate = find_fate_address(stage);
    expect_fate(stage, fate, "under_way");
    answer_text_to(stage, MINE, MESSAGING_BROKEN);
    expect_fate(stage, fate, "lost");
    send_form(stage, form, MINE, "");
    expect_refusal(stage, MSG_CONFIRM_CANNOT_SEND);

    form = open_form(stage, PAGE);
    CHECK(says(stage, MSG_CONFIRM_DOWN));
    send_form(stage, form, OTHER, "");
    CHECK(says(stage, MSG_CONFIRM_CANNOT_SEND) && !says(stage, MSG_CONFIRM_SENT));
    CHECK_STR(take_text_to(stage, ""), "");

    /* The account at the provider has been topped up, and the hub was not told. */
    pass(stage, 5 * (instant)MINUTE_S);
    send_form(stage, form, OTHER, "");
    form = find_form(stage);
    expect_booking(stage, form, OTHER, take_text_to(stage, OTHER));
    phone_get(&stage->phone, PAGE);
    CHECK(!says(stage, MSG_CONFIRM_DOWN));
}

static void test_a_text_that_is_stuck_is_not_awaited(struct stage *stage)
{
    send_form(stage, open_form(stage, PAGE), MINE, "");
    struct phone_form form = find_form(stage);
    const char *fate = find_fate_address(stage);
    pass(stage, 30);
    expect_fate(stage, fate, "lost");
    send_form(stage, form, MINE, "");
    expect_refusal(stage, MSG_CONFIRM_CANNOT_SEND);
    const char *code = take_text_to(stage, MINE);
    expect_fate(stage, fate, "accepted");
    expect_booking(stage, form, MINE, code);
}

/* ---- a number's bookings ---- */

/* Books with this phone number, and returns the confirmation code, which is still valid. */
static const char *book(struct stage *stage, const char *address, const char *number)
{
    send_form(stage, open_form(stage, address), number, "");
    const char *code = take_text_to(stage, number);
    send_form(stage, find_form(stage), number, code);
    CHECK_INT(stage->phone.status, STATUS_SEE_OTHER);
    return code;
}

/* Returns the last response without the parts that differ between visitors: the phone number, the
 * nonces and the text message's id. */
static const char *strip_answer(struct stage *stage, const char *number)
{
    static const char *const starts[] = {"name=\"nonce\" value=\"", "nonce=\"", "/code/"};
    struct arena *arena = &stage->phone.arena;
    const char *forms[] = {number, text_phone(arena, number)};
    char *page = arena_printf(arena, "%d %s", stage->phone.status, stage->phone.body);
    for (size_t i = 0; i < sizeof starts / sizeof starts[0]; i++) {
        for (char *at = strstr(page, starts[i]); at != nullptr; at = strstr(at, starts[i])) {
            at += strlen(starts[i]);
            memset(at, '-', strcspn(at, "\""));
        }
    }
    for (size_t i = 0; i < sizeof forms / sizeof forms[0]; i++) {
        for (char *at = strstr(page, forms[i]); at != nullptr; at = strstr(at, forms[i])) {
            memset(at, '-', strlen(forms[i]));
        }
    }
    return page;
}

static void test_the_lookup_tells_nothing_before_the_code(struct stage *stage)
{
    /* The first phone number has a booking, and a confirmation code that is still valid. */
    const char *const numbers[] = {MINE, OTHER}, *const typed[] = {"", "", "000000", ""};
    book(stage, PAGE, MINE);
    pass(stage, 2 * (instant)MINUTE_S);
    struct phone_form forms[] = {open_form(stage, LOOKUP), open_form(stage, LOOKUP)};
    for (size_t step = 0; step < sizeof typed / sizeof typed[0]; step++) {
        const char *pages[2];
        for (size_t i = 0; i < 2; i++) {
            send_form(stage, forms[i], numbers[i], typed[step]);
            CHECK(!phone_shows(&stage->phone, "Gardening") &&
                  phone_shows(&stage->phone, "name=\"code\""));
            pages[i] = strip_answer(stage, numbers[i]);
            forms[i] = find_form(stage);
            take_text_to(stage, numbers[i]);
        }
        CHECK_STR(pages[0], pages[1]);
        pass(stage, 25);
    }
}

static void test_a_confirmed_number_leads_to_its_bookings(struct stage *stage)
{
    const char *others = book(stage, "/S/east/activities/talk.2026-11-26", OTHER);
    const char *code = book(stage, PAGE, MINE);
    phone_get(&stage->phone, "/S/east");
    CHECK(phone_shows(&stage->phone, "S/east/mine"));
    struct phone_form form = open_form(stage, LOOKUP);
    send_form(stage, form, "", code);
    CHECK(says(stage, MSG_MINE_NOT_MOBILE));
    send_form(stage, form, MINE, others);
    CHECK(says(stage, MSG_CONFIRM_WRONG) && !phone_shows(&stage->phone, "Gardening"));
    send_form(stage, form, "%2B86+138-0000-0001", code);
    const char *link = strstr(stage->phone.body, "/T/");
    CHECK(link != nullptr && strstr(link + 1, "/T/") == nullptr &&
          phone_shows(&stage->phone, "Gardening"));
    phone_get(&stage->phone, link != nullptr
                                 ? arena_strndup(&stage->phone.arena, link, strcspn(link, "\""))
                                 : PAGE);
    phone_send(&stage->phone, phone_find_form(&stage->phone, "value=\"cancel\""), "move=cancel");
    CHECK_INT(
        world_int(
            stage->hub,
            "SELECT count(*) FROM booking WHERE state = 'cancelled' AND session = 'talk.2026-11-25'"),
        1);
    send_form(stage, form, MINE, code);
    CHECK(says(stage, MSG_MINE_NONE));

    /* Without a text message channel, a booking needs no confirmation code, but visitors cannot
     * look up their bookings. */
    struct verdict verdict;
    CHECK_INT(channel_remove(stage->hub, "texts", &verdict), OK);
    send_form(stage, form, OTHER, "");
    CHECK(says(stage, MSG_STATION_PAGE_MY_BOOKINGS) && !phone_shows(&stage->phone, "Gardening"));
}

static void test_a_confidential_booking_leaves_no_trace(struct stage *stage)
{
    const char *code = book(stage, "/S/east/activities/quiet.2026-11-25", MINE);
    const char *others = ask_for_code(stage, OTHER).code;
    CHECK_INT(count_bookings(stage), 1);
    send_form(stage, open_form(stage, LOOKUP), MINE, code);
    CHECK(says(stage, MSG_MINE_NONE));
    const char *page = strip_answer(stage, MINE);
    send_form(stage, open_form(stage, LOOKUP), OTHER, others);
    CHECK_STR(strip_answer(stage, OTHER), page);
}

/* Returns the form with a `sender` field added. The browser tab that made a booking proves so by
 * sending the nonce of the booking's form. */
static struct phone_form find_as_sender(struct stage *stage, const char *mark, const char *nonce)
{
    struct phone_form form = phone_find_form(&stage->phone, mark);
    form.fields = arena_printf(&stage->phone.arena, "%ssender=%.*s&", form.fields,
                               (int)strcspn(nonce, "&"), nonce);
    return form;
}

static void test_a_corrected_number_needs_its_code(struct stage *stage)
{
    const char *corrections = "SELECT count(*) FROM op WHERE kind = 'rename' AND code = 'accepted'";
    const char *mark = "name=\"who\" value=\"phone\"";
    struct asked asked = ask_for_code(stage, MINE);
    const char *nonce = strstr(asked.form.fields, "nonce=") + strlen("nonce=");
    expect_booking(stage, asked.form, MINE, asked.code);
    phone_follow(&stage->phone);
    send_form(stage, find_as_sender(stage, mark, nonce), OTHER, "");
    const char *code = take_text_to(stage, OTHER);
    CHECK(code[0] != '\0');
    send_form(stage, find_as_sender(stage, mark, nonce), OTHER, asked.code);
    CHECK_INT(world_int(stage->hub, corrections), 0);
    send_form(stage, find_as_sender(stage, mark, nonce), OTHER, code);
    CHECK_INT(world_int(stage->hub, corrections), 1);
}

int main(void)
{
    static void (*const tests[])(struct stage *) = {
        test_a_changed_number_gets_its_own_code,
        test_a_corrected_number_needs_its_code,
        test_forged_fields_make_the_code_wrong,
        test_an_old_code_is_replaced,
        test_guessing_blocks_only_that_number,
        test_no_booking_passes_because_no_code_can_be_sent,
        test_a_late_first_text_still_counts,
        test_a_reload_sends_no_other_code,
        test_one_code_serves_every_form_and_outlives_the_hub,
        test_forty_people_share_an_address,
        test_an_empty_account_is_admitted_and_recovers,
        test_a_text_that_is_stuck_is_not_awaited,
        test_the_lookup_tells_nothing_before_the_code,
        test_a_confirmed_number_leads_to_its_bookings,
        test_a_confidential_booking_leaves_no_trace,
    };
    for (size_t i = 0; i < sizeof tests / sizeof tests[0]; i++) {
        struct stage stage;
        begin(&stage);
        tests[i](&stage);
        phone_close(&stage.phone);
        world_stop(&stage.world);
    }
    return check_done();
}
