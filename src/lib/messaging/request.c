#include "lib/messaging/request.h"

#include <assert.h>
#include <inttypes.h>
#include <string.h>

#include "base/str.h"
#include "base/url.h"
#include "lib/messaging/answer.h"
#include "lib/messaging/chat_text.h"
#include "lib/messaging/signature.h"
#include "lib/messaging/url.h"
#include "lib/messaging/variable.h"

/* WeCom limits the text. The others limit the body to 20,000 bytes, and JSON may double a text. */
constexpr int WECOM_TEXT_MAX = 2048;
constexpr int TEXT_MAX = 9000;
constexpr int BODY_MAX = 20000;
constexpr int KEYWORD_MAX = 256;
constexpr int PHONE_DIGITS_MIN = 5;
constexpr int PHONE_DIGITS_MAX = 15;
constexpr int ALIYUN_CALL_ID_MAX = 15;
constexpr int PLAY_TIMES = 2;

/* Examples and the demo use this phone number, which belongs to a mobile carrier. It is never sent
 * to a real provider. */
static const char example_phone[] = "13800138000";
static const char json_type[] = "content-type:application/json; charset=utf-8";

struct builder {
    struct arena *arena;
    /* No field of `account` or `message` is NULL, except for the variables. */
    struct messaging_account account;
    struct messaging_message message;
    const struct messaging_attempt *attempt;
    struct messaging_request *out;
    struct messaging_result *refusal;
};

static bool refuse(struct builder *builder, enum messaging_outcome outcome, const char *code)
{
    *builder->refusal = messaging_result_make(outcome, code);
    return false;
}

static void add_header(struct builder *builder, const char *header)
{
    assert(builder->out->headers_len < MESSAGING_HEADERS_MAX);
    builder->out->headers[builder->out->headers_len++] = header;
}

/* Returns the text as a JSON string with its quotes. The result is allocated in the arena, so that
 * it is wiped with the request's other secrets. */
static const char *quote(struct arena *arena, const char *text)
{
    const char *clean = chat_text_clean(arena, text);
    char *out = arena_array(arena, strlen(clean) + 2, 2);
    char *end = out;
    *end++ = '"';
    for (const char *c = clean; *c != '\0'; c++) {
        if (*c == '"' || *c == '\\' || *c == '\n') {
            *end++ = '\\';
        }
        *end++ = (char)(*c == '\n' ? 'n' : *c);
    }
    *end = '"';
    return out;
}

/* Whether the text is not empty and can be put into a header. */
static bool is_token(const char *text)
{
    const char *c = text;
    while (*c > ' ' && *c <= '~') {
        c++;
    }
    return c != text && *c == '\0';
}

/* ---- robots and webhooks ---- */

/* Returns the chat message as a JSON string. If the message lacks the keyword that the chat robot
 * demands, the keyword is put in front. */
static const char *quote_chat_text(struct builder *builder, size_t size_max)
{
    const char *keyword = chat_text_clean(builder->arena, builder->account.keyword);
    const char *text = chat_text_make(builder->arena, builder->message.text, size_max);
    if (strstr(text, keyword) == nullptr) {
        text = chat_text_make(builder->arena, text, size_max - strlen(keyword) - 1);
        text = arena_printf(builder->arena, "%s %s", keyword, text);
    }
    return quote(builder->arena, text);
}

static bool build_wecom(struct builder *builder)
{
    add_header(builder, json_type);
    builder->out->body =
        arena_printf(builder->arena, "{\"msgtype\":\"text\",\"text\":{\"content\":%s%s}}",
                     quote_chat_text(builder, WECOM_TEXT_MAX),
                     builder->message.mentions_all ? ",\"mentioned_mobile_list\":[\"@all\"]" : "");
    return true;
}

static bool build_dingtalk(struct builder *builder)
{
    struct arena *arena = builder->arena;
    struct messaging_request *out = builder->out;
    if (builder->account.secret[0] != '\0') {
        int64_t now_ms = 1000 * builder->attempt->now;
        const char *sign = signature_dingtalk(arena, builder->account.secret, now_ms);
        out->url = arena_printf(arena, "%s%ctimestamp=%" PRId64 "&sign=%s", out->url,
                                strchr(out->url, '?') != nullptr ? '&' : '?', now_ms,
                                url_encode(arena, sign, ""));
    }
    add_header(builder, json_type);
    out->body = arena_printf(arena, "{\"msgtype\":\"text\",\"text\":{\"content\":%s}%s}",
                             quote_chat_text(builder, TEXT_MAX),
                             builder->message.mentions_all ? ",\"at\":{\"isAtAll\":true}" : "");
    return true;
}

static bool build_feishu(struct builder *builder)
{
    struct arena *arena = builder->arena;
    instant now = builder->attempt->now;
    const char *proof = "";
    if (builder->account.secret[0] != '\0') {
        proof = arena_printf(arena, "\"timestamp\":\"%" PRId64 "\",\"sign\":\"%s\",", now,
                             signature_feishu(arena, builder->account.secret, now));
    }
    const char *text = quote_chat_text(builder, TEXT_MAX);
    if (builder->message.mentions_all) {
        /* Feishu expects the mention of everyone inside the text, so it is inserted after the
         * text's own markup has been neutralised. */
        text = arena_printf(arena, "\"<at user_id=\\\"all\\\">all</at> %s", text + 1);
    }
    add_header(builder, json_type);
    builder->out->body =
        arena_printf(arena, "{%s\"msg_type\":\"text\",\"content\":{\"text\":%s}}", proof, text);
    return true;
}

static bool build_webhook(struct builder *builder)
{
    struct arena *arena = builder->arena;
    const struct messaging_message *message = &builder->message;
    instant now = builder->attempt->now;
    if (!is_token(message->id) || strchr(message->id, '.') != nullptr) {
        return refuse(builder, MESSAGING_REJECTED, "bad_id");
    }
    const char *body =
        arena_printf(arena, "{\"type\":%s,\"timestamp\":\"%s\",\"text\":%s,\"data\":%s}",
                     quote(arena, message->type), signature_utc(arena, message->created_at),
                     quote_chat_text(builder, WECOM_TEXT_MAX),
                     message->data_json[0] != '\0' ? message->data_json : "{}");
    if (strlen(body) > BODY_MAX) {
        return refuse(builder, MESSAGING_REJECTED, "too_long");
    }
    const char *sign = signature_webhook(arena, builder->account.secret, message->id, now, body);
    if (sign == nullptr) {
        return refuse(builder, MESSAGING_BROKEN, "bad_secret");
    }
    add_header(builder, "content-type:application/json");
    add_header(builder, arena_printf(arena, "webhook-id:%s", message->id));
    add_header(builder, arena_printf(arena, "webhook-timestamp:%" PRId64, now));
    add_header(builder, arena_printf(arena, "webhook-signature:%s", sign));
    builder->out->body = body;
    return true;
}

/* ---- texts and calls ---- */

/* Returns the phone number as digits only, without a leading +86, spaces, hyphens or brackets.
 * Returns NULL if it has other characters, or too few or too many digits. */
static const char *national_digits(struct arena *arena, const char *phone)
{
    char *digits = arena_alloc(arena, strlen(phone) + 1);
    size_t len = 0;
    for (const char *c = str_starts(phone, "+86") ? phone + 3 : phone; *c != '\0'; c++) {
        if (*c >= '0' && *c <= '9') {
            digits[len++] = *c;
        } else if (strchr(" -()", *c) == nullptr) {
            return nullptr;
        }
    }
    return len >= PHONE_DIGITS_MIN && len <= PHONE_DIGITS_MAX ? digits : nullptr;
}

/* The variables as a JSON object if they are named, otherwise as an array. */
static const char *quote_variables(struct builder *builder, bool is_named)
{
    struct arena *arena = builder->arena;
    bool is_limited =
        builder->account.kind == MESSAGING_TENCENT && builder->message.way == MESSAGING_TEXT;
    const char *list = "";
    for (size_t i = 0; i < builder->message.variables_len; i++) {
        const struct messaging_variable *variable = &builder->message.variables[i];
        const char *value =
            is_limited ? variable_shorten(arena, variable->value, VARIABLE_TENCENT_TEXT_MAX)
                       : variable->value;
        list = arena_printf(arena, "%s%s%s%s%s", list, i > 0 ? "," : "",
                            is_named ? quote(arena, variable->name) : "", is_named ? ":" : "",
                            quote(arena, value));
    }
    return arena_printf(arena, "%c%s%c", is_named ? '{' : '[', list, is_named ? '}' : ']');
}

static const char *host_header(struct builder *builder)
{
    struct url_parts parts;
    bool is_valid = url_split(builder->out->url, &parts);
    assert(is_valid);
    return arena_printf(builder->arena, "host:%.*s", (int)parts.host_len, parts.host);
}

/* Builds the query that asks Aliyun how a call or text ended. Successive queries alternate the day
 * and the product. A message accepted just after midnight may be filed under the day before, and
 * Aliyun's documents name two products for a call from a template: voice notices and spoken
 * codes. */
static const char *aliyun_question(struct builder *builder)
{
    const struct messaging_message *message = &builder->message;
    const char *id = url_encode(builder->arena, message->call_id, "");
    instant at = message->created_at - (instant)MINUTE_S * (message->asked / 2 % 2);
    if (message->way == MESSAGING_CALL) {
        return arena_printf(builder->arena, "CallId=%s&ProdId=%s&QueryDate=%" PRId64, id,
                            message->asked % 2 == 0 ? "11000000300006" : "11010000138001",
                            1000 * at);
    }
    const char *day = signature_utc(builder->arena, at + STATION_OFFSET_S); /* YYYY-MM-DDT… */
    return arena_printf(builder->arena,
                        "BizId=%s&CurrentPage=1&PageSize=1&PhoneNumber=%s&SendDate=%.4s%.2s%.2s",
                        id, message->phone, day, day + 5, day + 8);
}

/* Builds the query string for sending an SMS or a call through Aliyun. The parameters are written
 * in the sorted order that the signature needs. */
static const char *aliyun_query(struct builder *builder)
{
    struct arena *arena = builder->arena;
    const struct messaging_message *message = &builder->message;
    const char *template_id = url_encode(arena, message->template_id, "");
    const char *variables = url_encode(arena, quote_variables(builder, true), "");
    if (message->way == MESSAGING_TEXT) {
        return arena_printf(
            arena, "OutId=%s&PhoneNumbers=%s&SignName=%s&TemplateCode=%s&TemplateParam=%s",
            url_encode(arena, message->id, ""), message->phone,
            url_encode(arena, builder->account.sign_name, ""), template_id, variables);
    }
    size_t len = strlen(message->id);
    const char *id = message->id + (len > ALIYUN_CALL_ID_MAX ? len - ALIYUN_CALL_ID_MAX : 0);
    const char *caller = url_encode(arena, builder->account.caller, "");
    return arena_printf(arena, "CalledNumber=%s%s%s&OutId=%s&PlayTimes=%d&TtsCode=%s&TtsParam=%s",
                        message->phone, caller[0] != '\0' ? "&CalledShowNumber=" : "", caller,
                        url_encode(arena, id, ""), PLAY_TIMES, template_id, variables);
}

static const char *aliyun_action(enum messaging_way way, bool is_question)
{
    if (way == MESSAGING_TEXT) {
        return is_question ? "QuerySendDetails" : "SendSms";
    }
    return is_question ? "QueryCallDetailByCallId" : "SingleCallByTts";
}

static bool build_aliyun(struct builder *builder)
{
    struct arena *arena = builder->arena;
    struct messaging_request *out = builder->out;
    const struct messaging_attempt *attempt = builder->attempt;
    bool is_question = builder->message.call_id[0] != '\0';
    const char *query = is_question ? aliyun_question(builder) : aliyun_query(builder);
    add_header(builder, host_header(builder));
    const char *action = aliyun_action(builder->message.way, is_question);
    add_header(builder, arena_printf(arena, "x-acs-action:%s", action));
    add_header(builder,
               arena_printf(arena, "x-acs-content-sha256:%s", signature_digest(arena, "")));
    add_header(builder, arena_printf(arena, "x-acs-date:%s", signature_utc(arena, attempt->now)));
    add_header(builder, arena_printf(arena, "x-acs-signature-nonce:%s", attempt->nonce));
    add_header(builder, "x-acs-version:2017-05-25");
    struct signed_request request = {.key_id = builder->account.key_id,
                                     .secret = builder->account.secret,
                                     .query = query,
                                     .headers = out->headers,
                                     .headers_len = out->headers_len,
                                     .body = ""};
    add_header(builder, arena_printf(arena, "authorization:%s", signature_aliyun(arena, &request)));
    add_header(builder, "accept:application/json");
    out->url = arena_printf(arena, "%s%c%s", out->url, strchr(out->url, '?') != nullptr ? '&' : '?',
                            query);
    out->body = "";
    return true;
}

static const char *tencent_body(struct builder *builder)
{
    struct arena *arena = builder->arena;
    const struct messaging_account *account = &builder->account;
    const struct messaging_message *message = &builder->message;
    /* E.164 leaves out the zero before an area code. */
    const char *phone = message->phone + (message->phone[0] == '0' ? 1 : 0);
    if (message->call_id[0] != '\0') {
        /* The search begins six minutes early, because Tencent allows its clock and the hub's to
         * differ by five. */
        return arena_printf(arena,
                            "{\"PhoneNumber\":\"+86%s\",\"SmsSdkAppId\":%s,\"BeginTime\":%" PRId64
                            ",\"Offset\":0,\"Limit\":100}",
                            phone, quote(arena, account->app_id),
                            message->created_at - 6 * (instant)MINUTE_S);
    }
    const char *common =
        arena_printf(arena, "\"TemplateId\":%s,\"TemplateParamSet\":%s,\"SessionContext\":%s",
                     quote(arena, message->template_id), quote_variables(builder, false),
                     quote(arena, message->id));
    if (message->way == MESSAGING_TEXT) {
        return arena_printf(
            arena, "{\"PhoneNumberSet\":[\"+86%s\"],\"SmsSdkAppId\":%s,\"SignName\":%s,%s}", phone,
            quote(arena, account->app_id), quote(arena, account->sign_name), common);
    }
    return arena_printf(arena,
                        "{\"CalledNumber\":\"+86%s\",\"VoiceSdkAppid\":%s,\"PlayTimes\":%d,%s}",
                        phone, quote(arena, account->voice_app_id), PLAY_TIMES, common);
}

static bool build_tencent(struct builder *builder)
{
    struct arena *arena = builder->arena;
    struct messaging_request *out = builder->out;
    bool is_text = builder->message.way == MESSAGING_TEXT;
    instant now = builder->attempt->now;
    const char *region = builder->account.region[0] ? builder->account.region : "ap-guangzhou";
    if (!is_token(region)) {
        return refuse(builder, MESSAGING_BROKEN, "bad_region");
    }
    out->body = tencent_body(builder);
    add_header(builder, json_type);
    add_header(builder, host_header(builder));
    struct signed_request request = {.key_id = builder->account.key_id,
                                     .secret = builder->account.secret,
                                     .query = "",
                                     .headers = out->headers,
                                     .headers_len = out->headers_len,
                                     .body = out->body};
    const char *sign = signature_tencent(arena, &request, is_text ? "sms" : "vms", now);
    add_header(builder, arena_printf(arena, "Authorization:%s", sign));
    if (builder->message.call_id[0] != '\0') {
        add_header(builder, "X-TC-Action:PullSmsSendStatusByPhoneNumber");
    } else {
        add_header(builder, is_text ? "X-TC-Action:SendSms" : "X-TC-Action:SendTtsVoice");
    }
    add_header(builder, is_text ? "X-TC-Version:2021-01-11" : "X-TC-Version:2020-09-02");
    add_header(builder, arena_printf(arena, "X-TC-Region:%s", region));
    add_header(builder, arena_printf(arena, "X-TC-Timestamp:%" PRId64, now));
    return true;
}

static bool prepare_for_provider(struct builder *builder)
{
    if (!is_token(builder->account.key_id) || builder->account.secret[0] == '\0') {
        return refuse(builder, MESSAGING_BROKEN, "bad_secret");
    }
    bool is_question = builder->message.call_id[0] != '\0';
    if (is_question &&
        messaging_query_right(builder->account.kind, builder->message.way) == nullptr) {
        return refuse(builder, MESSAGING_REJECTED, "wrong_way");
    }
    if (is_question && builder->message.way == MESSAGING_CALL) {
        return true;
    }
    if (!is_question && builder->message.template_id[0] == '\0') {
        return refuse(builder, MESSAGING_REJECTED, "no_template");
    }
    builder->message.phone = national_digits(builder->arena, builder->message.phone);
    bool is_live = messaging_url_is_official(builder->account.kind, builder->out->url);
    return (builder->message.phone != nullptr &&
            !(is_live && str_equal(builder->message.phone, example_phone))) ||
           refuse(builder, MESSAGING_REJECTED, "bad_phone");
}

/* ---- all kinds ---- */

static const char *choose_url(const struct messaging_account *account, enum messaging_way way)
{
    if (way == MESSAGING_CALL && account->call_url[0] != '\0') {
        return account->call_url;
    }
    bool is_official =
        account->url[0] == '\0' || messaging_url_is_official(account->kind, account->url);
    return way != MESSAGING_POST && is_official ? messaging_official_url(account->kind, way)
                                                : account->url;
}

static void replace_nulls(struct messaging_account *account, struct messaging_message *message)
{
    const char **fields[] = {
        &account->url,       &account->call_url, &account->secret,       &account->key_id,
        &account->sign_name, &account->app_id,   &account->voice_app_id, &account->region,
        &account->keyword,   &message->id,       &message->text,         &message->type,
        &message->data_json, &message->phone,    &message->template_id,  &account->caller,
        &message->call_id,
    };
    for (size_t i = 0; i < sizeof fields / sizeof fields[0]; i++) {
        *fields[i] = *fields[i] != nullptr ? *fields[i] : "";
    }
}

bool messaging_request_build(struct arena *arena, const struct messaging_account *account,
                             const struct messaging_message *message,
                             const struct messaging_attempt *attempt, struct messaging_request *out,
                             struct messaging_result *refusal)
{
    static bool (*const builders[MESSAGING_KIND_COUNT])(struct builder *) = {
        [MESSAGING_WECOM] = build_wecom,   [MESSAGING_DINGTALK] = build_dingtalk,
        [MESSAGING_FEISHU] = build_feishu, [MESSAGING_WEBHOOK] = build_webhook,
        [MESSAGING_ALIYUN] = build_aliyun, [MESSAGING_TENCENT] = build_tencent,
    };
    struct builder builder = {arena, *account, *message, attempt, out, refusal};
    bool is_provider = messaging_kind_is_provider(account->kind);
    assert(account->kind < MESSAGING_KIND_COUNT);
    replace_nulls(&builder.account, &builder.message);
    *out = (struct messaging_request){.url = choose_url(&builder.account, message->way)};
    if (is_provider == (message->way == MESSAGING_POST)) {
        return refuse(&builder, MESSAGING_REJECTED, "wrong_way");
    }
    if (!messaging_url_is_valid(out->url)) {
        return refuse(&builder, MESSAGING_BROKEN, "bad_url");
    }
    if (strlen(builder.account.keyword) > KEYWORD_MAX) {
        return refuse(&builder, MESSAGING_BROKEN, "bad_keyword");
    }
    return (!is_provider || prepare_for_provider(&builder)) && builders[account->kind](&builder);
}
