#include "lib/messaging/answer.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

#include <jansson.h>

#include "base/str.h"

constexpr int CODE_DIGITS_MAX = 6;
constexpr int CODE_NUMBER_MAX = 999999999;

/* Maps the services' error codes to outcomes; the first match counts. An unlisted code may concern
 * one message or the whole account, and the outbox has to find out which. */
static const struct known_code {
    enum messaging_kind kind;
    const char *codes;
    enum messaging_outcome outcome;
    int pause_s;
} known_codes[] = {
    {MESSAGING_WECOM, "-1", MESSAGING_RETRY, 0},
    {MESSAGING_WECOM, "45009", MESSAGING_THROTTLED, MINUTE_S},
    {MESSAGING_WECOM, "40058", MESSAGING_REJECTED, 0}, /* the message is too long */
    {MESSAGING_WECOM, "93000", MESSAGING_BROKEN, 0},

    {MESSAGING_DINGTALK, "-1", MESSAGING_RETRY, 0},
    {MESSAGING_DINGTALK, "410100 130101", MESSAGING_THROTTLED, 10 * MINUTE_S},
    /* DingTalk rejects a link, the content or the length of the message. */
    {MESSAGING_DINGTALK, "430101 430102 430103 430104 460101", MESSAGING_REJECTED, 0},
    {MESSAGING_DINGTALK, "310000 300005 400101 400102 400106 400013", MESSAGING_BROKEN, 0},

    {MESSAGING_FEISHU, "11232 9499.too_many", MESSAGING_THROTTLED, 5},
    {MESSAGING_FEISHU, "9499", MESSAGING_REJECTED, 0}, /* the request's body is invalid */
    {MESSAGING_FEISHU, "19001 19021 19022 19024", MESSAGING_BROKEN, 0},

    /* A limit for one phone must not pause the messages to all others. */
    {MESSAGING_ALIYUN, "isv.BUSINESS_LIMIT_CONTROL", MESSAGING_RETRY, MINUTE_S},
    {MESSAGING_ALIYUN, "isp.SYSTEM_ERROR", MESSAGING_RETRY, 0},
    {MESSAGING_ALIYUN, "ServiceUnavailable", MESSAGING_RETRY, 0},
    {MESSAGING_ALIYUN, "InternalError", MESSAGING_UNKNOWN, 0},
    {MESSAGING_ALIYUN, "Throttling*", MESSAGING_THROTTLED, 5},
    {MESSAGING_ALIYUN,
     "isv.MOBILE_NUMBER_ILLEGAL isv.PHONE_NUMBER_ILLEGAL isv.NOT_SUPPORTED_COUNTRY "
     "isv.PARAM_LENGTH_LIMIT isv.PARAM_NOT_SUPPORT_URL isv.BLACK_KEY_CONTROL_LIMIT "
     "isv.TEMPLATE_PARAMS_ILLEGAL isv.SMS_CONTENT_ILLEGAL isv.INVALID_JSON_PARAM",
     MESSAGING_REJECTED, 0},
    {MESSAGING_ALIYUN,
     "isv.AMOUNT_NOT_ENOUGH isv.OUT_OF_SERVICE isv.ACCOUNT_* isv.PRODUCT_* isv.SMS_TEMPLATE_* "
     "isv.SMS_SIGNATURE_* isv.TEMPLATE_MISSING_PARAMETERS SignatureDoesNotMatch "
     "InvalidAccessKeyId* InvalidTimeStamp* isp.RAM_PERMISSION_DENY isv.TTS_TEMPLATE_ILLEGAL "
     "isv.DISPLAY_NUMBER_ILLEGAL",
     MESSAGING_BROKEN, 0},

    {MESSAGING_TENCENT, "LimitExceeded.PhoneNumberThirtySecondLimit", MESSAGING_RETRY, 30},
    {MESSAGING_TENCENT, "LimitExceeded.PhoneNumber*", MESSAGING_RETRY, HOUR_S},
    {MESSAGING_TENCENT, "LimitExceeded.DeliveryFrequencyLimit", MESSAGING_RETRY, MINUTE_S},
    {MESSAGING_TENCENT, "RequestLimitExceeded*", MESSAGING_THROTTLED, 5},
    {MESSAGING_TENCENT, "ServiceUnavailable", MESSAGING_RETRY, 0},
    /* the hub's clock is wrong */
    {MESSAGING_TENCENT, "InternalError.RequestTimeException", MESSAGING_BROKEN, 0},
    {MESSAGING_TENCENT, "InternalError*", MESSAGING_UNKNOWN, 0},
    {MESSAGING_TENCENT,
     "FailedOperation.PhoneNumberInBlacklist FailedOperation.PhoneNumberParseFail "
     "InvalidParameterValue.IncorrectPhoneNumber InvalidParameterValue.CalledNumberVerifyFail "
     "FailedOperation.ContainSensitiveWord FailedOperation.MarketingSendTimeConstraint "
     "InvalidParameter.DirtyWordFound InvalidParameterValue.ContentLengthLimit "
     "InvalidParameterValue.TemplateParameter* "
     "InvalidParameterValue.ProhibitedUseUrlInTemplateParameter",
     MESSAGING_REJECTED, 0},
    {MESSAGING_TENCENT,
     "AuthFailure* Unauthorized* FailedOperation.InsufficientBalance* FailedOperation.Signature* "
     "FailedOperation.Template* FailedOperation.PhonenumberUnappliedOrExpired "
     "InvalidParameterValue.SdkApp* InvalidParameterValue.UnsupportedTemplateVariable "
     "LimitExceeded.AppDailyLimit LimitExceeded.DailyLimit",
     MESSAGING_BROKEN, 0},
};

struct messaging_result messaging_result_make(enum messaging_outcome outcome, const char *code)
{
    struct messaging_result result = {.outcome = outcome};
    bool fits = str_copy(result.code, sizeof result.code, code);
    assert(fits);
    return result;
}

static struct messaging_result look_up_refusal(enum messaging_kind kind, const char *code)
{
    struct messaging_result result = messaging_result_make(MESSAGING_REFUSED, code);
    for (size_t i = 0; i < sizeof known_codes / sizeof known_codes[0]; i++) {
        const struct known_code *known = &known_codes[i];
        if (known->kind == kind && messaging_code_is_in(known->codes, code)) {
            result.outcome = known->outcome;
            result.retry_after_s = known->pause_s;
            break;
        }
    }
    return result;
}

bool messaging_code_is_rejection(const char *code)
{
    return look_up_refusal(MESSAGING_ALIYUN, code).outcome == MESSAGING_REJECTED ||
           look_up_refusal(MESSAGING_TENCENT, code).outcome == MESSAGING_REJECTED;
}

/* ---- Each of these returns false if the value is not what the service documents. ---- */

static bool read_number(enum messaging_kind kind, const json_t *value, struct messaging_result *out)
{
    char code[MESSAGING_CODE_SIZE];
    json_int_t number = json_integer_value(value);
    if (!json_is_integer(value) || number < -CODE_NUMBER_MAX || number > CODE_NUMBER_MAX) {
        return false;
    }
    snprintf(code, sizeof code, "%d", (int)number);
    *out = number == 0 ? messaging_result_make(MESSAGING_SENT, "") : look_up_refusal(kind, code);
    return true;
}

/* Returns whether a service's error code is a plain name with too few digits to hold a phone
 * number. Only such a code may be logged and shown to staff. */
static bool is_plain_code(const char *code)
{
    size_t digits = 0;
    for (const char *c = code; *c != '\0'; c++) {
        bool is_letter = (*c >= 'a' && *c <= 'z') || (*c >= 'A' && *c <= 'Z');
        if (*c >= '0' && *c <= '9') {
            digits++;
        } else if (!is_letter && *c != '.' && *c != '_') {
            return false;
        }
    }
    return code[0] != '\0' && strlen(code) < MESSAGING_CODE_SIZE && digits <= CODE_DIGITS_MAX;
}

/* Reads a result code that is a string. `success` is the code that means "sent", or NULL if none
 * does. */
static bool read_name(enum messaging_kind kind, const json_t *value, const char *success,
                      struct messaging_result *out)
{
    const char *code = json_string_value(value);
    if (code == nullptr || !is_plain_code(code)) {
        return false;
    }
    bool is_sent = success != nullptr && str_equal(code, success);
    *out = is_sent ? messaging_result_make(MESSAGING_SENT, "") : look_up_refusal(kind, code);
    return true;
}

/* Reads Feishu's answer. Its code 9499 means either an invalid body or too many requests, and only
 * the message text tells them apart. */
static bool read_feishu(const json_t *root, struct messaging_result *out)
{
    const char *words = json_string_value(json_object_get(root, "msg"));
    bool is_read = read_number(MESSAGING_FEISHU, json_object_get(root, "code"), out);
    if (is_read && str_equal(out->code, "9499") && words != nullptr &&
        strstr(words, "too many request") != nullptr) {
        *out = look_up_refusal(MESSAGING_FEISHU, "9499.too_many");
    }
    return is_read;
}

static const char *text_of(const json_t *object, const char *key)
{
    const char *text = json_string_value(json_object_get(object, key));
    return text != nullptr ? text : "";
}

/* Reads from Aliyun's response how a call ended. The call's record is a JSON object inside a
 * string, and is missing until the call has ended. Aliyun's list of states is incomplete, so a call
 * with an unlisted state and no duration counts as failed. */
static enum messaging_pickup read_aliyun_call(const json_t *root)
{
    static const struct {
        const char *states;
        enum messaging_pickup pickup;
    } known[] = {
        {"200000 200001", MESSAGING_ANSWERED}, /* the call was heard to its end, or in part */
        {"200002 200003 200005 200007 200010", MESSAGING_UNANSWERED},
        {"200004 200011", MESSAGING_DEAD_NUMBER},
        {"200006 200104 200117 200118 200119 200121 400 476 482 500 999999",
         MESSAGING_NOT_CONNECTED},
        {"200101 200102 200103", MESSAGING_PENDING},
    };
    json_auto_t *record = json_loads(text_of(root, "Data"), 0, nullptr);
    const char *state = text_of(record, "state");
    bool has_lasted = json_number_value(json_object_get(record, "duration")) > 0;
    enum messaging_pickup pickup =
        state[0] == '\0' || has_lasted ? MESSAGING_PENDING : MESSAGING_NOT_CONNECTED;
    for (size_t i = 0; i < sizeof known / sizeof known[0]; i++) {
        pickup = messaging_code_is_in(known[i].states, state) ? known[i].pickup : pickup;
    }
    return pickup;
}

static enum messaging_pickup read_aliyun_text(const json_t *root)
{
    constexpr int FAILED = 2;
    constexpr int DELIVERED = 3;
    const json_t *records =
        json_object_get(json_object_get(root, "SmsSendDetailDTOs"), "SmsSendDetailDTO");
    json_int_t status =
        json_integer_value(json_object_get(json_array_get(records, 0), "SendStatus"));
    switch (status) {
    case DELIVERED:
        return MESSAGING_DELIVERED;
    case FAILED:
        return MESSAGING_UNDELIVERED;
    default:
        return MESSAGING_PENDING;
    }
}

/* Finds the delivery report of the text with this id. Tencent lists the reports of all recent texts
 * to the phone. */
static enum messaging_pickup read_tencent_text(const json_t *reports, const char *id)
{
    for (size_t i = 0; i < json_array_size(reports); i++) {
        const json_t *report = json_array_get(reports, i);
        const char *status = text_of(report, "ReportStatus");
        if (str_equal(text_of(report, "SerialNo"), id)) {
            if (str_equal(status, "SUCCESS")) {
                return MESSAGING_DELIVERED;
            }
            return str_equal(status, "FAIL") ? MESSAGING_UNDELIVERED : MESSAGING_PENDING;
        }
    }
    return MESSAGING_PENDING;
}

static void keep_id(const char *id, struct messaging_result *out)
{
    if (out->outcome == MESSAGING_SENT && strlen(id) < sizeof out->call_id) {
        str_copy(out->call_id, sizeof out->call_id, id);
    }
}

static bool is_question(const struct messaging_answer *answer)
{
    return answer->call_id != nullptr && answer->call_id[0] != '\0';
}

static bool read_aliyun(enum messaging_way way, const struct messaging_answer *answer,
                        const json_t *root, struct messaging_result *out)
{
    if (!read_name(MESSAGING_ALIYUN, json_object_get(root, "Code"), "OK", out)) {
        return false;
    }
    if (!is_question(answer)) {
        keep_id(text_of(root, way == MESSAGING_CALL ? "CallId" : "BizId"), out);
    } else if (out->outcome == MESSAGING_SENT) {
        out->pickup = way == MESSAGING_CALL ? read_aliyun_call(root) : read_aliyun_text(root);
    }
    return true;
}

static bool read_tencent(enum messaging_way way, const struct messaging_answer *answer,
                         const json_t *response, struct messaging_result *out)
{
    const json_t *error = json_object_get(response, "Error");
    if (error != nullptr && !json_is_null(error)) {
        return read_name(MESSAGING_TENCENT, json_object_get(error, "Code"), nullptr, out);
    }
    *out = messaging_result_make(MESSAGING_SENT, "");
    if (is_question(answer)) {
        out->pickup =
            read_tencent_text(json_object_get(response, "PullSmsSendStatusSet"), answer->call_id);
        return json_is_object(response);
    }
    if (way == MESSAGING_CALL) {
        return json_is_string(json_object_get(json_object_get(response, "SendStatus"), "CallId"));
    }
    const json_t *status = json_array_get(json_object_get(response, "SendStatusSet"), 0);
    bool is_read = read_name(MESSAGING_TENCENT, json_object_get(status, "Code"), "Ok", out);
    keep_id(text_of(status, "SerialNo"), out);
    return is_read;
}

static bool is_missing_right(const char *code)
{
    return messaging_code_is_in(
        "isp.RAM_PERMISSION_DENY Forbidden* NoPermission* AuthFailure.UnauthorizedOperation "
        "UnauthorizedOperation UnauthorizedOperation.RequestPermissionDeny",
        code);
}

static bool read_body(enum messaging_kind kind, enum messaging_way way,
                      const struct messaging_answer *answer, struct messaging_result *out)
{
    json_auto_t *root = json_loadb(answer->body, answer->body_len, 0, nullptr);
    bool is_read = false;
    if (kind == MESSAGING_WECOM || kind == MESSAGING_DINGTALK) {
        is_read = read_number(kind, json_object_get(root, "errcode"), out);
    } else if (kind == MESSAGING_FEISHU) {
        is_read = read_feishu(root, out);
    } else if (kind == MESSAGING_ALIYUN) {
        is_read = read_aliyun(way, answer, root, out);
    } else if (kind == MESSAGING_TENCENT) {
        is_read = read_tencent(way, answer, json_object_get(root, "Response"), out);
    }
    if (is_read && is_question(answer) && is_missing_right(out->code)) {
        out->pickup = MESSAGING_FORBIDDEN;
    }
    return is_read;
}

/* ---- the HTTP status ---- */

static enum messaging_outcome outcome_of_status(enum messaging_kind kind, int status)
{
    /* A webhook's receiver recognises a repeat by its id, so a delivery that is in doubt can be
     * retried like a failed one. */
    bool is_webhook = kind == MESSAGING_WEBHOOK;
    switch (status) {
    case 408:
    case 503:
        return MESSAGING_RETRY;
    case 410:
        return MESSAGING_GONE;
    case 413:
        return MESSAGING_REJECTED;
    case 429:
        return MESSAGING_THROTTLED;
    case 502:
    case 504:
        return is_webhook ? MESSAGING_THROTTLED : MESSAGING_UNKNOWN;
    default:
        if (status / 100 == 3 || status / 100 == 4) {
            return MESSAGING_BROKEN;
        }
        return is_webhook ? MESSAGING_RETRY : MESSAGING_UNKNOWN;
    }
}

struct messaging_result messaging_answer_read(enum messaging_kind kind, enum messaging_way way,
                                              const struct messaging_answer *answer)
{
    struct messaging_result told = {};
    bool has_code = read_body(kind, way, answer, &told);
    if (answer->status / 100 == 2) {
        if (kind == MESSAGING_WEBHOOK) {
            return messaging_result_make(MESSAGING_SENT, "");
        }
        return has_code ? told : messaging_result_make(MESSAGING_UNKNOWN, "garbage");
    }
    struct messaging_result result = {.outcome = outcome_of_status(kind, answer->status)};
    snprintf(result.code, sizeof result.code, "http_%d", answer->status);
    /* An error code in the body overrides the HTTP status, unless known_codes does not list it.
     * Even an unlisted code overrides status 400, which says only that the request was refused. */
    if (has_code && told.outcome != MESSAGING_SENT) {
        bool is_unlisted = told.outcome == MESSAGING_REFUSED && answer->status != 400;
        told.outcome = is_unlisted ? result.outcome : told.outcome;
        result = told;
    }
    if (answer->retry_after_s > result.retry_after_s) {
        bool is_too_long = answer->retry_after_s > MESSAGING_PAUSE_MAX_S;
        result.retry_after_s = is_too_long ? MESSAGING_PAUSE_MAX_S : (int)answer->retry_after_s;
        result.outcome = result.outcome == MESSAGING_RETRY ? MESSAGING_THROTTLED : result.outcome;
    }
    return result;
}
