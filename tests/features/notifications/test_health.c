/* Tests that a channel's health is judged separately for texts and for calls, and that each error
 * from a provider leads to the right advice. */
#include <string.h>

#include "base/str.h"
#include "core/i18n/msg/messages.h"
#include "core/i18n/text.h"
#include "features/notifications/advice.h"
#include "lib/messaging/answer.h"
#include "lib/sqlite/db.h"
#include "support/check.h"

#include "post_office.h"

static void add(struct office *office, const char *key, enum messaging_way way)
{
    office->world.clock.wall += 2 * (instant)MINUTE_S;
    CHECK_INT(office_add(office, (struct notification){.key = key, .way = way, .member = "li"}), 1);
}

static void answer(struct office *office, enum messaging_outcome outcome)
{
    office_wait(office);
    CHECK_INT(office_claim(office), 1);
    office_settle(office, 0, outcome, 0);
}

static void try_once(struct office *office, const char *key, enum messaging_way way,
                     enum messaging_outcome outcome)
{
    add(office, key, way);
    answer(office, outcome);
}

/* Returns which of texts and calls work, and checks that the channel's page and the routing
 * agree. */
static const char *working(struct office *office)
{
    struct channel channel;
    CHECK(channel_find(office->store, "p", &channel));
    bool texts = channel.texts.failing_since == 0, calls = channel.calls.failing_since == 0;
    CHECK_INT(notification_can_send(office->store, "demo", MESSAGING_TEXT, "t"), texts);
    CHECK_INT(notification_can_send(office->store, "demo", MESSAGING_CALL, "c"), calls);
    CHECK_INT(channel.failing_since == 0, texts && calls);
    if (texts) {
        return calls ? "both" : "texts";
    }
    return calls ? "calls" : "neither";
}

static void test_a_call_does_not_hide_that_texts_fail(struct office *office)
{
    try_once(office, "a", MESSAGING_TEXT, MESSAGING_BROKEN);
    CHECK_STR(working(office), "calls");
    try_once(office, "b", MESSAGING_CALL, MESSAGING_SENT);
    CHECK_STR(working(office), "calls");
    try_once(office, "c", MESSAGING_CALL, MESSAGING_BROKEN);
    CHECK_STR(working(office), "neither");
    try_once(office, "d", MESSAGING_TEXT, MESSAGING_SENT);
    CHECK_STR(working(office), "texts");
    office_add_channel(office, "p", MESSAGING_ALIYUN, "", 0);
    CHECK_STR(working(office), "both");
}

static void test_texts_do_not_reset_the_count_of_failed_calls(struct office *office)
{
    static const struct messaging_result lost = {.outcome = MESSAGING_RETRY,
                                                 .code = "no_connection"};
    static const struct messaging_result sent = {.outcome = MESSAGING_SENT};
    for (int i = 0; i < 3; i++) {
        CHECK_STR(working(office), "both");
        channel_note_result(office->store, "p", MESSAGING_CALL, &lost, TEST_NOW + i);
        channel_note_result(office->store, "p", MESSAGING_TEXT, &sent, TEST_NOW + i);
    }
    CHECK_STR(working(office), "texts");
}

static void test_an_unknown_refusal_that_lasts_needs_a_person(struct office *office)
{
    add(office, "a", MESSAGING_CALL);
    for (int i = 0; i < 4; i++) {
        CHECK_STR(working(office), "both");
        answer(office, MESSAGING_REFUSED);
    }
    CHECK_STR(office_states(office, "a"), "failed:no");
    try_once(office, "b", MESSAGING_TEXT, MESSAGING_SENT);
    CHECK_STR(working(office), "texts");
    try_once(office, "c", MESSAGING_CALL, MESSAGING_SENT);
    CHECK_STR(working(office), "both");
}

/* Release 78d5200c kept one row for a channel, which said whether its calls were broken. */
static void test_broken_calls_of_an_earlier_release(struct office *office)
{
    db_run(store_db(office->store),
           "INSERT INTO channel_health(channel, sent_at, failing_since, outcome, code,"
           " has_broken_calls) VALUES('p', 1, 1, 'broken', 'no', 1)",
           "");
    CHECK_STR(working(office), "texts");
    try_once(office, "a", MESSAGING_TEXT, MESSAGING_SENT);
    CHECK_STR(working(office), "texts");
}

/* Tests the advice that staff get for each error code. The codes' meanings are taken from the
 * providers' lists of errors. */
static void test_remedies(struct office *office)
{
    static const struct {
        enum messaging_kind kind;
        const char *code;
        enum messaging_outcome outcome;
        enum msg remedy;
    } cases[] = {
#define CASE(kind, code, outcome, remedy)                                                          \
    {MESSAGING_##kind, code, MESSAGING_##outcome, MSG_CHANNEL_REMEDY_##remedy}
        CASE(ALIYUN, "isp.RAM_PERMISSION_DENY", BROKEN, RIGHT),
        CASE(ALIYUN, "isp.SYSTEM_ERROR", RETRY, SERVICE),
        CASE(ALIYUN, "isv.TTS_TEMPLATE_ILLEGAL", BROKEN, TEMPLATE),
        CASE(ALIYUN, "isv.DISPLAY_NUMBER_ILLEGAL", BROKEN, CALLER),
        CASE(ALIYUN, "isv.PRODUCT_UNSUBSCRIBE", BROKEN, ACCOUNT),
        CASE(ALIYUN, "isv.ACCOUNT_ABNORMAL", BROKEN, ACCOUNT),
        CASE(ALIYUN, "isv.OUT_OF_SERVICE", BROKEN, MONEY),
        CASE(ALIYUN, "isv.BUSINESS_LIMIT_CONTROL", RETRY, PHONE_LIMIT),
        CASE(ALIYUN, "isv.PARAM_LENGTH_LIMIT", REJECTED, CONTENT),
        CASE(ALIYUN, "isv.BLACK_KEY_CONTROL_LIMIT", REJECTED, CONTENT),
        CASE(ALIYUN, "isv.SMS_CONTENT_ILLEGAL", REJECTED, CONTENT),
        CASE(ALIYUN, "isp.NEW", REFUSED, OTHER),
        CASE(TENCENT, "FailedOperation.PhonenumberUnappliedOrExpired", BROKEN, CALLER),
        CASE(TENCENT, "FailedOperation.PhoneNumberInBlacklist", REJECTED, BLACKLIST),
        CASE(TENCENT, "FailedOperation.ContainSensitiveWord", REJECTED, CONTENT),
        CASE(TENCENT, "FailedOperation.InsufficientBalanceInVoicePackage", BROKEN, MONEY),
        CASE(TENCENT, "UnauthorizedOperation.ServiceSuspendDueToArrears", BROKEN, MONEY),
        CASE(TENCENT, "UnauthorizedOperation.SerivceSuspendDueToArrears", BROKEN, MONEY),
        CASE(TENCENT, "UnauthorizedOperation.RequestIpNotInWhitelist", BROKEN, ADDRESS),
        CASE(TENCENT, "UnauthorizedOperation.SdkAppidIsDisabled", BROKEN, ACCOUNT),
        CASE(TENCENT, "UnauthorizedOperation.VoiceSdkAppidVerifyFail", BROKEN, APP),
        CASE(TENCENT, "InvalidParameterValue.SdkAppIdNotExist", BROKEN, APP),
        CASE(TENCENT, "InvalidParameterValue.UnsupportedTemplateVariable", BROKEN, NO_VARIABLES),
        CASE(TENCENT, "InvalidParameterValue.TemplateParameterLengthLimit", REJECTED, CONTENT),
        CASE(TENCENT, "LimitExceeded.AppDailyLimit", BROKEN, QUOTA),
        CASE(TENCENT, "LimitExceeded.PhoneNumberDailyLimit", RETRY, PHONE_LIMIT),
        CASE(TENCENT, "LimitExceeded.DeliveryFrequencyLimit", RETRY, PHONE_LIMIT),
        CASE(TENCENT, "AuthFailure.SignatureExpire", BROKEN, CLOCK),
#undef CASE
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        const char *body = arena_printf(
            &office->arena, "{\"Code\":\"%s\",\"Response\":{\"Error\":{\"Code\":\"%s\"}}}",
            cases[i].code, cases[i].code);
        struct messaging_answer given = {.status = 200, .body = body, .body_len = strlen(body)};
        struct messaging_result result =
            messaging_answer_read(cases[i].kind, MESSAGING_CALL, &given);
        CHECK_STR(result.outcome == cases[i].outcome ? "" : cases[i].code, "");
        CHECK_STR(advice_for(LANG_EN, result.code).remedy, text_get(LANG_EN, cases[i].remedy));
    }
}

/* Each of these error codes concerns the text or the phone number of one message, so the channel
 * counts as working however often it occurs. */
static void test_one_refused_text_leaves_the_channel_working(struct office *office)
{
    static const struct {
        enum messaging_kind kind;
        const char *codes[12];
    } providers[] = {
        {MESSAGING_ALIYUN,
         {"isv.TEMPLATE_PARAMS_ILLEGAL", "isv.SMS_CONTENT_ILLEGAL", "isv.INVALID_JSON_PARAM",
          "isv.PARAM_LENGTH_LIMIT", "isv.PARAM_NOT_SUPPORT_URL", "isv.BLACK_KEY_CONTROL_LIMIT",
          "isv.MOBILE_NUMBER_ILLEGAL", "isv.PHONE_NUMBER_ILLEGAL", "isv.NOT_SUPPORTED_COUNTRY"}},
        {MESSAGING_TENCENT,
         {"InvalidParameterValue.TemplateParameterFormatError", "InvalidParameter.DirtyWordFound",
          "FailedOperation.ContainSensitiveWord", "FailedOperation.PhoneNumberParseFail",
          "FailedOperation.PhoneNumberInBlacklist", "InvalidParameterValue.IncorrectPhoneNumber",
          "FailedOperation.MarketingSendTimeConstraint"}},
    };
    for (size_t i = 0; i < sizeof providers / sizeof providers[0]; i++) {
        for (const char *const *code = providers[i].codes; *code != nullptr; code++) {
            const char *body = arena_printf(
                &office->arena,
                "{\"Code\":\"%s\",\"Response\":{\"SendStatusSet\":[{\"Code\":\"%s\"}]}}", *code,
                *code);
            struct messaging_answer given = {.status = 200, .body = body, .body_len = strlen(body)};
            struct messaging_result result =
                messaging_answer_read(providers[i].kind, MESSAGING_TEXT, &given);
            CHECK_STR(result.outcome == MESSAGING_REJECTED && advice_is_known(*code) ? "" : *code,
                      "");
            try_once(office, *code, MESSAGING_TEXT, result.outcome);
            CHECK_STR(office_states(office, *code), "failed:no");
            CHECK_STR(working(office), "both");
        }
    }
}

static void test_feishus_burst_is_tried_again(struct office *office)
{
    static const char body[] = "{\"code\":9499,\"msg\":\"too many request\"}";
    struct messaging_answer given = {.status = 400, .body = body, .body_len = sizeof body - 1};
    struct messaging_result result =
        messaging_answer_read(MESSAGING_FEISHU, MESSAGING_POST, &given);
    CHECK_STR(advice_for(LANG_EN, result.code).remedy,
              text_get(LANG_EN, MSG_CHANNEL_REMEDY_THROTTLED));
    office_add_channel(office, "robot", MESSAGING_FEISHU, "", 0);
    office_add(office, (struct notification){.key = "a"});
    CHECK_INT(office_claim(office), 1);
    notification_settle(office->store, office->out[0].row, &result, office->world.clock.wall);
    answer(office, MESSAGING_SENT);
    CHECK_STR(office_states(office, "a"), "sent:");
}

int main(void)
{
    static void (*const tests[])(struct office *) = {
        test_a_call_does_not_hide_that_texts_fail,
        test_texts_do_not_reset_the_count_of_failed_calls,
        test_an_unknown_refusal_that_lasts_needs_a_person,
        test_broken_calls_of_an_earlier_release,
        test_remedies,
        test_one_refused_text_leaves_the_channel_working,
        test_feishus_burst_is_tried_again,
    };
    for (size_t i = 0; i < sizeof tests / sizeof tests[0]; i++) {
        struct office office;
        office_open(&office);
        office_add_channel(&office, "p", MESSAGING_ALIYUN, "", 0);
        tests[i](&office);
        office_close(&office);
    }
    return check_done();
}
