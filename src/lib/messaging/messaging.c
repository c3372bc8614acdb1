#include "lib/messaging/messaging.h"

#include <assert.h>
#include <string.h>

#include "base/ascii.h"
#include "base/str.h"

/* The rates of the three chat robots are those that their makers publish. The other three services
 * publish none, so their rates only keep a backlog from arriving as a flood. */
static const struct {
    const char *name, *url, *call_url;
    struct messaging_rate rate;
} kinds[MESSAGING_KIND_COUNT] = {
    [MESSAGING_WECOM] = {"wecom",
                         "https://qyapi.weixin.qq.com/cgi-bin/webhook/send?",
                         "",
                         {20, 20}},
    [MESSAGING_DINGTALK] = {"dingtalk", "https://oapi.dingtalk.com/robot/send?", "", {20, 20}},
    [MESSAGING_FEISHU] = {"feishu", "https://open.feishu.cn/open-apis/bot/v2/hook/", "", {100, 5}},
    [MESSAGING_WEBHOOK] = {"webhook", "", "", {600, 20}},
    [MESSAGING_ALIYUN] = {"aliyun",
                          "https://dysmsapi.aliyuncs.com/",
                          "https://dyvmsapi.aliyuncs.com/",
                          {600, 20}},
    [MESSAGING_TENCENT] = {"tencent",
                           "https://sms.tencentcloudapi.com/",
                           "https://vms.tencentcloudapi.com/",
                           {600, 20}},
};

const char *messaging_kind_name(enum messaging_kind kind)
{
    assert(kind < MESSAGING_KIND_COUNT);
    return kinds[kind].name;
}

bool messaging_kind_find(const char *name, enum messaging_kind *out)
{
    for (int i = 0; i < MESSAGING_KIND_COUNT; i++) {
        if (str_equal(name, kinds[i].name)) {
            *out = (enum messaging_kind)i;
            return true;
        }
    }
    return false;
}

bool messaging_kind_is_provider(enum messaging_kind kind)
{
    return kind == MESSAGING_ALIYUN || kind == MESSAGING_TENCENT;
}

bool messaging_kind_is_robot(enum messaging_kind kind)
{
    return kind != MESSAGING_WEBHOOK && !messaging_kind_is_provider(kind);
}

const char *messaging_query_right(enum messaging_kind kind, enum messaging_way way)
{
    static const char *const rights[MESSAGING_KIND_COUNT][MESSAGING_CALL + 1] = {
        [MESSAGING_ALIYUN] = {[MESSAGING_TEXT] = "dysms:QuerySendDetails",
                              [MESSAGING_CALL] = "dyvms:QueryCallDetailByCallId"},
        [MESSAGING_TENCENT] = {[MESSAGING_TEXT] = "sms:PullSmsSendStatusByPhoneNumber"},
    };
    assert(kind < MESSAGING_KIND_COUNT);
    return rights[kind][way];
}

bool messaging_caller_is_valid(const char *caller)
{
    constexpr int DIGITS_MIN = 5;
    constexpr int DIGITS_MAX = 20;
    size_t digits = ascii_count_digits(caller);
    return caller[digits] == '\0' && digits >= DIGITS_MIN && digits <= DIGITS_MAX;
}

bool messaging_code_is_in(const char *codes, const char *code)
{
    for (const char *at = codes; *at != '\0'; at += strspn(at, " ")) {
        size_t len = strcspn(at, "* ");
        if (strncmp(at, code, len) == 0 && (at[len] == '*' || code[len] == '\0')) {
            return true;
        }
        at += strcspn(at, " ");
    }
    return false;
}

const char *messaging_outcome_name(enum messaging_outcome outcome)
{
    static const char *const names[MESSAGING_OUTCOME_COUNT] = {
        [MESSAGING_SENT] = "sent",           [MESSAGING_RETRY] = "retry",
        [MESSAGING_THROTTLED] = "throttled", [MESSAGING_UNKNOWN] = "unknown",
        [MESSAGING_REJECTED] = "rejected",   [MESSAGING_BROKEN] = "broken",
        [MESSAGING_GONE] = "gone",           [MESSAGING_REFUSED] = "refused",
    };
    return names[outcome];
}

struct messaging_rate messaging_rate_of(enum messaging_kind kind)
{
    assert(kind < MESSAGING_KIND_COUNT);
    return kinds[kind].rate;
}

const char *messaging_official_url(enum messaging_kind kind, enum messaging_way way)
{
    assert(kind < MESSAGING_KIND_COUNT);
    return way == MESSAGING_CALL ? kinds[kind].call_url : kinds[kind].url;
}
