/* Tests the messaging library: its signatures against the providers' published examples, its URLs
 * and chat text, and the HTTP requests that it builds. */
#include "base/buf.h"
#include "base/scope.h"
#include "base/utf8.h"
#include "lib/messaging/chat_text.h"
#include "lib/messaging/request.h"
#include "lib/messaging/signature.h"
#include "support/check.h"

static const char webhook_secret[] = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";

static struct messaging_request build(struct arena *arena, struct messaging_account account,
                                      struct messaging_message message, instant now)
{
    struct messaging_request request;
    struct messaging_result refusal = {};
    CHECK(messaging_request_build(arena, &account, &message, &(struct messaging_attempt){now, "ab"},
                                  &request, &refusal));
    CHECK_STR(refusal.code, "");
    return request;
}

static void test_robot_signatures(struct arena *arena)
{
    struct messaging_message hello = {.text = "hello"};
    struct messaging_account dingtalk = {MESSAGING_DINGTALK,
                                         .url = "https://a.example/send?access_token=T",
                                         .secret = "this is secret"};
    CHECK_STR(build(arena, dingtalk, hello, 1599360473).url,
              "https://a.example/send?access_token=T&timestamp=1599360473000"
              "&sign=hXZTWifRGHclNuZSKxoXc%2F%2Fsh51SWfVfRIhcdeKs63I%3D");
    struct messaging_account feishu = {MESSAGING_FEISHU, .url = "http://a.example",
                                       .secret = "demo"};
    CHECK_STR(
        build(arena, feishu, hello, 1599360473).body,
        "{\"timestamp\":\"1599360473\",\"sign\":\"l1N0gAcBjdwBvGm1xMjOF0XSyaLRpR7tuO5dHfhAYc8="
        "\",\"msg_type\":\"text\",\"content\":{\"text\":\"hello\"}}");
    CHECK_STR(signature_webhook(arena, webhook_secret, "msg_p5jXN8AQM9LWM0D4loKWxJek", 1614265330,
                                "{\"test\": 2432232314}"),
              "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=");
    CHECK(messaging_webhook_secret_is_valid(webhook_secret));
    CHECK(!messaging_webhook_secret_is_valid(webhook_secret + 6));
    CHECK(!messaging_webhook_secret_is_valid("whsec_c2hvcnQ="));
    CHECK(!messaging_webhook_secret_is_valid("whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw!"));
}

static void test_provider_signatures(struct arena *arena)
{
    const char *aliyun_headers[] = {
        "host:ecs.cn-shanghai.aliyuncs.com",
        "x-acs-action:RunInstances",
        "x-acs-content-sha256:e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855",
        "x-acs-date:2023-10-26T10:22:32Z",
        "x-acs-signature-nonce:3156853299f313e23d1673dc12e1703d",
        "x-acs-version:2014-05-26"};
    struct signed_request aliyun = {
        "ID",
        "YourAccessKeySecret",
        "ImageId=win2019_1809_x64_dtc_zh-cn_40G_alibase_20230811.vhd&RegionId=cn-shanghai",
        aliyun_headers,
        6,
        ""};
    CHECK_STR(signature_aliyun(arena, &aliyun),
              "ACS3-HMAC-SHA256 Credential=ID,SignedHeaders=host;x-acs-action;x-acs-content-sha256;"
              "x-acs-date;x-acs-signature-nonce;x-acs-version,"
              "Signature=06563a9e1b43f5dfe96b81484da74bceab24a1d853912eee15083a6f0f3283c0");
    /* The timestamp of this example is already 26 February in Beijing, but the signature must use
     * the UTC date. */
    const char *tencent_headers[] = {"content-type:application/json; charset=utf-8",
                                     "host:cvm.tencentcloudapi.com"};
    struct signed_request tencent = {
        "ID",
        "Gu5t9xGARNpq86cd98joQYCN3*******",
        "",
        tencent_headers,
        2,
        "{\"Limit\": 1, \"Filters\": [{\"Values\": [\"\\u672a\\u547d\\u540d\"], "
        "\"Name\": \"instance-name\"}]}"};
    CHECK_STR(signature_tencent(arena, &tencent, "cvm", 1551113065),
              "TC3-HMAC-SHA256 Credential=ID/2019-02-25/cvm/tc3_request, "
              "SignedHeaders=content-type;host, "
              "Signature=2230eefd229f582d8b1b891af7107b91597240707d778ab3738f756258d7652c");
}

static void test_official_urls(void)
{
    static const char *const foreign[] = {
        "http://oapi.dingtalk.com/robot/send?access_token=T",
        "https://oapi.dingtalk.com@a.example/robot/send?access_token=T",
        "https://oapi.dingtalk.com:x@a.example/robot/send?access_token=T",
        "https://oapi.dingtalk.com\\@a.example/robot/send?access_token=T",
        "https://oapi.dingtalk.com.a.example/robot/send?access_token=T",
        "https://xoapi.dingtalk.com/robot/send?access_token=T",
        "https://oapi.dingtalk.com:8443/robot/send?access_token=T",
        "https://a.example/https://oapi.dingtalk.com/robot/send?access_token=T",
        "https://oapi.dingtalk.com/other?access_token=T",
        "https://oapi.dingtalk.com/robot/send?access_token=T\r\nHost: a.example",
        "https://oapi.dingtalk.com/robot/send?",
        "https://qyapi.weixin.qq.com/cgi-bin/webhook/send?key=K",
        "",
    };
    for (size_t i = 0; i < sizeof foreign / sizeof foreign[0]; i++) {
        CHECK_STR(messaging_url_is_official(MESSAGING_DINGTALK, foreign[i]) ? foreign[i] : nullptr,
                  nullptr);
    }
    CHECK(messaging_url_is_official(MESSAGING_DINGTALK,
                                    "https://oapi.dingtalk.com/robot/send?access_token=0a1b"));
    CHECK(messaging_url_is_official(MESSAGING_WECOM,
                                    "https://qyapi.weixin.qq.com/cgi-bin/webhook/send?key=0a-1b"));
    CHECK(messaging_url_is_official(MESSAGING_FEISHU,
                                    "https://open.feishu.cn/open-apis/bot/v2/hook/0a-1b"));
    CHECK(!messaging_url_is_official(MESSAGING_FEISHU,
                                     "https://open.feishu.cn/open-apis/bot/v2/hook/../../x"));
    CHECK(messaging_url_is_official(MESSAGING_ALIYUN, "https://dysmsapi.aliyuncs.com"));
    CHECK(messaging_url_is_official(MESSAGING_TENCENT, "https://vms.tencentcloudapi.com/"));
    CHECK(!messaging_url_is_official(MESSAGING_ALIYUN, "https://dysmsapi.aliyuncs.com.a.example/"));
    CHECK(!messaging_url_is_official(MESSAGING_ALIYUN, "https://dysmsapi.aliyuncs.com@a.example/"));
    CHECK(!messaging_url_is_official(MESSAGING_WEBHOOK, "https://a.example/"));
}

static void test_valid_urls(void)
{
    static const char *const invalid[] = {
        "file:///tmp/a",
        "http://",
        "http:///a",
        "http://u@a.example/",
        "http://a.example:",
        "http://a.example:0",
        "http://a.example:65536",
        "http://a.example/a b",
        "http://a.example/#a",
        "http://[::1/",
        "http://a.example:99999999999999999999/",
    };
    for (size_t i = 0; i < sizeof invalid / sizeof invalid[0]; i++) {
        CHECK_STR(messaging_url_is_valid(invalid[i]) ? invalid[i] : nullptr, nullptr);
    }
    CHECK(messaging_url_is_valid("http://[::1]:8080"));
    CHECK(messaging_url_is_valid("https://a.example?b=c%20d"));
}

static void test_chat_text(struct arena *arena)
{
    CHECK_STR(chat_text_make(arena, "<@u> <at user_id=\"all\"> [a](b) **c**", 100),
              "＜＠u＞ ＜at user_id=\"all\"＞ ［a］(b) ＊＊c＊＊");
    CHECK_STR(chat_text_make(arena,
                             "a\x01\r\n\xff"
                             "b\xe6",
                             100),
              "a\nb");
    static const char link[] = "\n我去：https://a.example/A/0123";
    SCOPED_BUF text = {};
    for (int i = 0; i < 100; i++) {
        buf_puts(&text, "急🚨a<");
    }
    buf_puts(&text, link);
    for (size_t size = 100; size < 120; size++) {
        const char *cut = chat_text_make(arena, text.data, size);
        CHECK(strlen(cut) <= size && strlen(cut) > size - 4);
        CHECK(utf8_is_valid(cut, strlen(cut)));
        CHECK_STR(strchr(cut, '\n'), link);
    }
    CHECK_STR(chat_text_make(arena, "0123456789abcdef", 16), "0123456789abcdef");
    CHECK_STR(chat_text_make(arena, "0123456789abcdef\nx", 16), "0123456789abc…");
}

static void test_no_kind_mentions(struct arena *arena)
{
    for (int kind = MESSAGING_WECOM; kind <= MESSAGING_WEBHOOK; kind++) {
        struct messaging_account account = {(enum messaging_kind)kind, .url = "http://a.example",
                                            .secret = webhook_secret};
        struct messaging_message message = {.id = "a", .text = "<@all>\\u003c\",\"at\":\""};
        CHECK(strstr(build(arena, account, message, 0).body,
                     "\"＜＠all＞\\\\u003c\\\",\\\"at\\\":\\\"\"") != nullptr);
    }
}

static void test_provider_hosts(struct arena *arena)
{
    struct messaging_account account = {MESSAGING_TENCENT, .key_id = "ID", .secret = "s"};
    struct messaging_message message = {MESSAGING_TEXT, .phone = "13800000001", .template_id = "1"};
    CHECK_STR(build(arena, account, message, 0).url, "https://sms.tencentcloudapi.com/");
    message.way = MESSAGING_CALL;
    account.url = "https://sms.tencentcloudapi.com";
    CHECK_STR(build(arena, account, message, 0).url, "https://vms.tencentcloudapi.com/");
    account.url = "http://a.example/";
    CHECK_STR(build(arena, account, message, 0).url, "http://a.example/");
    account.call_url = "http://b.example/";
    CHECK_STR(build(arena, account, message, 0).url, "http://b.example/");
}

static const char *refusal_of(struct arena *arena, struct messaging_account account,
                              struct messaging_message message)
{
    struct messaging_request request;
    struct messaging_result refusal = {};
    CHECK(!messaging_request_build(arena, &account, &message, &(struct messaging_attempt){0, "ab"},
                                   &request, &refusal));
    return arena_printf(arena, "%s %s", messaging_outcome_name(refusal.outcome), refusal.code);
}

static void test_refusals(struct arena *arena)
{
    struct messaging_account aliyun = {MESSAGING_ALIYUN, .key_id = "ID", .secret = "s"};
    struct messaging_account webhook = {MESSAGING_WEBHOOK, .url = "http://a.example"};
    struct messaging_message post = {.id = "a"};
    struct messaging_message text = {MESSAGING_TEXT, .phone = "138,139", .template_id = "1"};
    CHECK_STR(refusal_of(arena, aliyun, text), "rejected bad_phone");
    /* The phone number used in examples and the demo is refused, because this account has no test
     * URL and would send a real SMS. */
    text.phone = "138 0013 8000";
    CHECK_STR(refusal_of(arena, aliyun, text), "rejected bad_phone");
    CHECK_STR(refusal_of(arena, aliyun, post), "rejected wrong_way");
    CHECK_STR(refusal_of(arena, webhook, post), "broken bad_secret");
    post.id = "a\r\nb: c";
    CHECK_STR(refusal_of(arena, webhook, post), "rejected bad_id");
    aliyun.key_id = "ID\r\nb: c";
    CHECK_STR(refusal_of(arena, aliyun, text), "broken bad_secret");
}

static void test_web_addresses(struct arena *arena)
{
    static const char plain[] = "No. 12.5 at 23:01. Go on.";
    CHECK_STR(chat_text_disarm_links(arena, plain), plain);
    CHECK_STR(chat_text_disarm_links(arena, "https://www.a.example/ 例.cn 10.0.0.1."),
              "https：//www.a．example/ 例．cn 10．0.0.1.");
}

int main(void)
{
    SCOPED_ARENA arena = {};
    test_robot_signatures(&arena);
    test_provider_signatures(&arena);
    test_official_urls();
    test_valid_urls();
    test_chat_text(&arena);
    test_web_addresses(&arena);
    test_no_kind_mentions(&arena);
    test_provider_hosts(&arena);
    test_refusals(&arena);
    return check_done();
}
