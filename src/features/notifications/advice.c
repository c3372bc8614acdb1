#include "features/notifications/advice.h"

#include "base/str.h"
#include "core/i18n/msg/alarms.h"
#include "core/i18n/msg/messages.h"
#include "core/i18n/text.h"
#include "features/notifications/rows.h"
#include "lib/messaging/messaging.h"

/* Maps failure codes to advice; the first match counts. Different services' codes do not collide,
 * except for -1, which means the same in both services that use it. */
static const struct {
    enum msg problem, remedy;
    const char *codes;
} causes[] = {
#define CAUSE(name, codes) {MSG_CHANNEL_PROBLEM_##name, MSG_CHANNEL_REMEDY_##name, codes}
    CAUSE(NETWORK, "no_host no_connection no_tls connection_lost timeout"),
    CAUSE(CERTIFICATE, "bad_certificate"),
    CAUSE(LIBRARY, "no_libcurl"),
    CAUSE(GONE, "http_410"),
    CAUSE(URL, "93000 300005 400101 400102 400106 400013 19001 bad_url not_official "
               "http_3* http_404 http_405"),
    CAUSE(GARBAGE, "garbage"),
    CAUSE(GUARD, "310000 19021 19022 19024 bad_keyword"),
    CAUSE(CLOCK, "InvalidTimeStamp* AuthFailure.SignatureExpire InternalError.RequestTime*"),
    /* Tencent Cloud spells the code for unpaid bills differently for calls and for texts, so the
     * typo "Serivce" is intended. */
    CAUSE(MONEY, "isv.AMOUNT_NOT_ENOUGH isv.OUT_OF_SERVICE FailedOperation.InsufficientBalance* "
                 "UnauthorizedOperation.ServiceSuspend* UnauthorizedOperation.SerivceSuspend*"),
    CAUSE(RIGHT, "isp.RAM_PERMISSION_DENY"),
    CAUSE(ACCOUNT, "isv.ACCOUNT_* isv.PRODUCT_* UnauthorizedOperation.SdkApp* "
                   "UnauthorizedOperation.RequestPermissionDeny"),
    CAUSE(APP, "InvalidParameterValue.SdkApp* UnauthorizedOperation.SmsSdkApp* "
               "UnauthorizedOperation.VoiceSdkApp* bad_region"),
    CAUSE(ADDRESS, "UnauthorizedOperation.RequestIpNotInWhitelist"),
    CAUSE(KEYS, "SignatureDoesNotMatch InvalidAccessKeyId* AuthFailure* Unauthorized* bad_secret "
                "no_account http_401 http_403"),
    CAUSE(CALLER, "isv.DISPLAY_NUMBER_ILLEGAL FailedOperation.PhonenumberUnappliedOrExpired"),
    CAUSE(CONTENT, "40058 430101 430102 430103 430104 460101 9499 http_413 too_long isv.PARAM_* "
                   "isv.BLACK_KEY_CONTROL_LIMIT FailedOperation.ContainSensitiveWord "
                   "isv.SMS_CONTENT_ILLEGAL isv.INVALID_JSON_PARAM InvalidParameter.DirtyWordFound "
                   "InvalidParameterValue.ContentLengthLimit InvalidParameterValue.ProhibitedUse* "
                   "InvalidParameterValue.TemplateParameterLengthLimit"),
    CAUSE(NO_VARIABLES, "InvalidParameterValue.UnsupportedTemplateVariable"),
    CAUSE(TEMPLATE, "no_template isv.TEMPLATE_* isv.SMS_* isv.TTS_* FailedOperation.Template* "
                    "FailedOperation.Signature* InvalidParameterValue.Template* "
                    "FailedOperation.MarketingSendTimeConstraint"),
    CAUSE(QUOTA, "LimitExceeded.AppDailyLimit LimitExceeded.DailyLimit"),
    CAUSE(PHONE_LIMIT, ROWS_PHONE_LIMIT_CODES),
    CAUSE(RESERVED, NOTIFICATION_RESERVED),
    CAUSE(SAME_PHONE, NOTIFICATION_SAME_PHONE),
    CAUSE(UNANSWERED, NOTIFICATION_UNANSWERED),
    CAUSE(DEAD_NUMBER, NOTIFICATION_DEAD_NUMBER),
    CAUSE(NOT_CONNECTED, NOTIFICATION_NOT_CONNECTED),
    CAUSE(UNDELIVERED, NOTIFICATION_UNDELIVERED),
    CAUSE(CANNOT_ASK, NOTIFICATION_CANNOT_ASK),
    CAUSE(THROTTLED, "45009 410100 130101 11232 9499.too_many http_429 Throttling* "
                     "RequestLimitExceeded*"),
    CAUSE(SERVICE, "-1 http_5* http_408 isp.SYSTEM_ERROR InternalError* ServiceUnavailable"),
    CAUSE(BLACKLIST, "FailedOperation.PhoneNumberInBlacklist"),
    CAUSE(NUMBER, "no_number not_mobile not_dialable bad_phone isv.MOBILE_NUMBER_ILLEGAL "
                  "isv.PHONE_NUMBER_ILLEGAL isv.NOT_SUPPORTED_COUNTRY "
                  "FailedOperation.PhoneNumberParseFail "
                  "InvalidParameterValue.IncorrectPhoneNumber InvalidParameterValue.CalledNumber*"),
    CAUSE(STORAGE, "not_recorded"),
    CAUSE(CAP, "daily_cap"),
    CAUSE(INTERRUPTED, "interrupted stopped restored"),
    CAUSE(EXPIRED, "expired"),
    CAUSE(CHOICE, "cannot_hear confidential other_way"),
    CAUSE(OUTDATED, "outdated"),
    CAUSE(REMOVED, "removed"),
#undef CAUSE
};

enum { CAUSES = sizeof causes / sizeof causes[0] };

/* Returns the index in `causes` for this error code, or CAUSES if it is unknown. */
static size_t find_cause(const char *code)
{
    size_t i = 0;
    while (i < CAUSES && !messaging_code_is_in(causes[i].codes, code)) {
        i++;
    }
    return i;
}

struct advice advice_for(enum lang lang, const char *code)
{
    size_t i = find_cause(code);
    return (struct advice){
        text_get(lang, i < CAUSES ? causes[i].problem : MSG_CHANNEL_PROBLEM_OTHER),
        text_get(lang, i < CAUSES ? causes[i].remedy : MSG_CHANNEL_REMEDY_OTHER)};
}

bool advice_is_known(const char *code)
{
    return find_cause(code) < CAUSES;
}

struct advice advice_for_queries(enum lang lang, enum messaging_kind kind, enum messaging_way way,
                                 struct arena *arena)
{
    const char *right = messaging_query_right(kind, way);
    return (struct advice){
        text_get(lang, way == MESSAGING_CALL ? MSG_CALL_TOLD_CANNOT_ASK_CALLS
                                             : MSG_CALL_TOLD_CANNOT_ASK_TEXTS),
        text_fmt(arena, lang, MSG_CALL_TOLD_GRANT, right != nullptr ? right : "")};
}

bool advice_is_unconfirmed(const struct notification_entry *entry)
{
    return entry->way != MESSAGING_POST && entry->state == NOTIFICATION_SENT &&
           !str_equal(entry->code, NOTIFICATION_ANSWERED) &&
           !str_equal(entry->code, NOTIFICATION_DELIVERED);
}

const char *advice_say_outcome(enum lang lang, const struct notification_entry *entry)
{
    if (advice_is_unconfirmed(entry)) {
        return text_get(lang, MSG_CALL_TOLD_UNCONFIRMED);
    }
    if (str_equal(entry->code, NOTIFICATION_ANSWERED)) {
        return text_get(lang, MSG_CALL_TOLD_ANSWERED);
    }
    if (str_equal(entry->code, NOTIFICATION_DELIVERED)) {
        return text_get(lang, MSG_CALL_TOLD_DELIVERED);
    }
    return notification_code_is_missed(entry->code) ? advice_for(lang, entry->code).problem
                                                    : nullptr;
}
