/* Tests the outcome that is derived from a messaging provider's response, for each documented error
 * code, each HTTP status and each malformed body. */
#include "base/arena.h"
#include "base/scope.h"
#include "lib/messaging/answer.h"
#include "support/check.h"

/* Interprets a provider's HTTP response. Returns the outcome, the seconds to wait before a retry
 * and the error code, separated by spaces. */
static const char *read_answer(struct arena *arena, enum messaging_kind kind, int status,
                               const char *body)
{
    struct messaging_answer answer = {.status = status, .body = body, .body_len = strlen(body)};
    struct messaging_result result = messaging_answer_read(kind, MESSAGING_TEXT, &answer);
    return arena_printf(arena, "%s %d %s", messaging_outcome_name(result.outcome),
                        result.retry_after_s, result.code);
}

static const struct {
    enum messaging_kind kind;
    const char *expected, *codes;
} refusals[] = {
    {MESSAGING_WECOM, "throttled 60", "45009"},
    {MESSAGING_WECOM, "broken 0", "93000"},
    {MESSAGING_WECOM, "refused 0", "450090 410100"},
    {MESSAGING_WECOM, "rejected 0", "40058"},
    {MESSAGING_DINGTALK, "retry 0", "-1"},
    {MESSAGING_DINGTALK, "throttled 600", "410100 130101"},
    {MESSAGING_DINGTALK, "broken 0", "310000 300005 400101 400102 400106 400013"},
    {MESSAGING_DINGTALK, "rejected 0", "430101 430102 430103 430104 460101"},
    {MESSAGING_FEISHU, "throttled 5", "11232"},
    {MESSAGING_FEISHU, "broken 0", "19001 19021 19022 19024"},
    {MESSAGING_FEISHU, "rejected 0", "9499"},
    {MESSAGING_ALIYUN, "retry 60", "isv.BUSINESS_LIMIT_CONTROL"},
    {MESSAGING_ALIYUN, "retry 0", "isp.SYSTEM_ERROR"},
    {MESSAGING_ALIYUN, "throttled 5", "Throttling.User"},
    {MESSAGING_ALIYUN, "broken 0",
     "isv.AMOUNT_NOT_ENOUGH isv.TEMPLATE_MISSING_PARAMETERS SignatureDoesNotMatch"},
    {MESSAGING_ALIYUN, "rejected 0",
     "isv.MOBILE_NUMBER_ILLEGAL isv.PARAM_LENGTH_LIMIT isv.PARAM_NOT_SUPPORT_URL"},
    {MESSAGING_TENCENT, "retry 30", "LimitExceeded.PhoneNumberThirtySecondLimit"},
    {MESSAGING_TENCENT, "retry 3600",
     "LimitExceeded.PhoneNumberOneHourLimit LimitExceeded.PhoneNumberDailyLimit"},
    {MESSAGING_TENCENT, "unknown 0", "InternalError.AccessUpstreamTimeout"},
    {MESSAGING_TENCENT, "broken 0",
     "FailedOperation.InsufficientBalanceInSmsPackage InternalError.RequestTimeException "
     "FailedOperation.SignatureIncorrectOrUnapproved FailedOperation.TemplateIncorrectOrUnapproved"},
    {MESSAGING_TENCENT, "rejected 0",
     "FailedOperation.PhoneNumberInBlacklist InvalidParameterValue.IncorrectPhoneNumber "
     "InvalidParameterValue.TemplateParameterLengthLimit "
     "InvalidParameterValue.ProhibitedUseUrlInTemplateParameter"},
};

static void check_refusal(struct arena *arena, enum messaging_kind kind, const char *code,
                          const char *outcome)
{
    const char *expected = arena_printf(arena, "%s %s", outcome, code);
    const char *body = arena_printf(arena, "{\"errcode\":%s}", code);
    if (kind == MESSAGING_FEISHU) {
        body = arena_printf(arena, "{\"code\":%s,\"StatusCode\":0}", code);
    } else if (kind == MESSAGING_ALIYUN) {
        body = arena_printf(arena, "{\"Code\":\"%s\"}", code);
    } else if (kind == MESSAGING_TENCENT) {
        body = arena_printf(arena, "{\"Response\":{\"SendStatusSet\":[{\"Code\":\"%s\"}]}}", code);
        CHECK_STR(read_answer(arena, kind, 200, body), expected);
        body = arena_printf(arena, "{\"Response\":{\"Error\":{\"Code\":\"%s\"}}}", code);
    }
    CHECK_STR(read_answer(arena, kind, 200, body), expected);
}

static void test_refusals(struct arena *arena)
{
    for (size_t i = 0; i < sizeof refusals / sizeof refusals[0]; i++) {
        char *rest = nullptr;
        for (const char *code = strtok_r(arena_strdup(arena, refusals[i].codes), " ", &rest);
             code != nullptr; code = strtok_r(nullptr, " ", &rest)) {
            check_refusal(arena, refusals[i].kind, code, refusals[i].expected);
        }
    }
}

static void test_garbage_is_never_success(struct arena *arena)
{
    static const char *const bodies[] = {
        "",
        "ok",
        "{}",
        "[0]",
        "{\"errcode\":0",
        "{\"errcode\":\"x\",\"code\":null,\"Code\":0}",
        "{\"errcode\":4294967296,\"code\":13800000001}",
        "{\"Code\":\"bad13800000001\"}",
        "{\"Code\":\"<b>\"}",
        "{\"Code\":\"\"}",
        "{\"Response\":{\"SendStatusSet\":[]}}",
        "{\"Response\":{\"Error\":1,\"SendStatusSet\":[{\"Code\":\"Ok\"}]}}",
    };
    for (int kind = 0; kind < MESSAGING_KIND_COUNT; kind++) {
        for (size_t i = 0; i < sizeof bodies / sizeof bodies[0]; i++) {
            CHECK_STR(read_answer(arena, (enum messaging_kind)kind, 200, bodies[i]),
                      kind == MESSAGING_WEBHOOK ? "sent 0 " : "unknown 0 garbage");
        }
    }
    const char *long_code = arena_printf(arena, "{\"Code\":\"%0200d\"}", 0);
    CHECK_STR(read_answer(arena, MESSAGING_ALIYUN, 200, long_code), "unknown 0 garbage");
    struct messaging_answer no_call = {.status = 200, .body = "{\"Response\":{}}", .body_len = 15};
    CHECK_INT(messaging_answer_read(MESSAGING_TENCENT, MESSAGING_CALL, &no_call).outcome,
              MESSAGING_UNKNOWN);
}

static void test_statuses(struct arena *arena)
{
    CHECK_STR(read_answer(arena, MESSAGING_WEBHOOK, 302, ""), "broken 0 http_302");
    CHECK_STR(read_answer(arena, MESSAGING_WEBHOOK, 500, ""), "retry 0 http_500");
    CHECK_STR(read_answer(arena, MESSAGING_WEBHOOK, 504, ""), "throttled 0 http_504");
    /* After an HTTP gateway error the outcome is unknown, because the SMS may still have been
     * sent. */
    CHECK_STR(read_answer(arena, MESSAGING_ALIYUN, 504, ""), "unknown 0 http_504");
    CHECK_STR(read_answer(arena, MESSAGING_ALIYUN, 500, "{\"Code\":\"New\"}"), "unknown 0 New");
    CHECK_STR(read_answer(arena, MESSAGING_ALIYUN, 400, "{\"Code\":\"Throttling\"}"),
              "throttled 5 Throttling");
    CHECK_STR(read_answer(arena, MESSAGING_WECOM, 503, "{\"errcode\":0}"), "retry 0 http_503");
    CHECK_STR(read_answer(arena, MESSAGING_ALIYUN, 400, "{\"Code\":\"New\"}"), "refused 0 New");
    CHECK_STR(read_answer(arena, MESSAGING_ALIYUN, 403, "{\"Code\":\"New\"}"), "broken 0 New");
    struct messaging_answer busy = {.status = 503, .retry_after_s = INT64_MAX};
    struct messaging_result result =
        messaging_answer_read(MESSAGING_WEBHOOK, MESSAGING_POST, &busy);
    CHECK_INT(result.outcome, MESSAGING_THROTTLED);
    CHECK_INT(result.retry_after_s, MESSAGING_PAUSE_MAX_S);
}

#define CALL(state, duration)                                                                      \
    "{\"Code\":\"OK\",\"Data\":\"{\\\"state\\\":\\\"" state "\\\",\\\"duration\\\":" duration "}\"}"

static void test_replies_about_calls(void)
{
    static const struct {
        const char *body;
        enum messaging_pickup pickup;
    } cases[] = {{CALL("200001", "3"), MESSAGING_ANSWERED},
                 {CALL("200010", "0"), MESSAGING_UNANSWERED},
                 {CALL("200004", "0"), MESSAGING_DEAD_NUMBER},
                 {CALL("200011", "0"), MESSAGING_DEAD_NUMBER},
                 {CALL("200006", "2"), MESSAGING_NOT_CONNECTED},
                 {CALL("502", "0"), MESSAGING_NOT_CONNECTED},
                 {CALL("502", "9"), MESSAGING_PENDING},
                 {CALL("200102", "0"), MESSAGING_PENDING},
                 {"{\"Code\":\"OK\"}", MESSAGING_PENDING},
                 {"{\"Code\":\"OK\",\"Data\":\"[\"}", MESSAGING_PENDING},
                 {"{\"Code\":\"Forbidden.RAM\"}", MESSAGING_FORBIDDEN},
                 {"{\"Code\":\"Throttling.User\"}", MESSAGING_PICKUP_UNKNOWN},
                 {"<html>", MESSAGING_PICKUP_UNKNOWN}};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct messaging_answer answer = {.status =
                                              cases[i].pickup == MESSAGING_FORBIDDEN ? 403 : 200,
                                          .body = cases[i].body,
                                          .body_len = strlen(cases[i].body),
                                          .call_id = "1^2"};
        CHECK_INT(messaging_answer_read(MESSAGING_ALIYUN, MESSAGING_CALL, &answer).pickup,
                  cases[i].pickup);
    }
}

int main(void)
{
    SCOPED_ARENA arena = {};
    test_refusals(&arena);
    test_garbage_is_never_success(&arena);
    test_statuses(&arena);
    test_replies_about_calls();
    return check_done();
}
