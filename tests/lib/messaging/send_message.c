/* A helper for test_transport.py. It reads a JSON array of messages from standard input, and sends
 * them all at once. As each ends, it prints its index, its outcome, the seconds to wait before a
 * retry, and the error code. The argument is the time-out in milliseconds. */
#include <stdio.h>
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/crypto/env_real.h"
#include "lib/transport/transport.h"

static const char *text(const json_t *item, const char *key)
{
    return json_string_value(json_object_get(item, key));
}

static bool start(struct transport *transport, size_t index, const json_t *item)
{
    struct messaging_account account = {.url = text(item, "url"),
                                        .secret = text(item, "secret"),
                                        .key_id = text(item, "key_id"),
                                        .sign_name = text(item, "sign_name"),
                                        .app_id = text(item, "app_id"),
                                        .voice_app_id = text(item, "voice_app_id"),
                                        .keyword = text(item, "keyword")};
    struct messaging_variable variables[] = {{"place", text(item, "place")}, {"time", "23:01"}};
    struct messaging_message message = {
        .way = (enum messaging_way)json_integer_value(json_object_get(item, "way")),
        .id = "msg_0123456789abcdefghij",
        .text = text(item, "text"),
        .type = "alarm.raised",
        .data_json = "{\"station\":\"hill\"}",
        .phone = text(item, "phone"),
        .template_id = "T_1",
        .variables = variables,
        .variables_len = 2};
    /* Only a URL on 127.0.0.1 is accepted. Without a URL, the message would go to the provider's
     * real service. */
    if (!messaging_kind_find(text(item, "kind"), &account.kind) || account.url == nullptr ||
        strstr(account.url, "://127.0.0.1:") == nullptr) {
        return false;
    }
    transport_start(transport, (int64_t)index, &account, &message);
    return true;
}

int main(int argc, char **argv)
{
    struct env env;
    int64_t timeout_ms = 0;
    if (argc != 2 || !str_to_int(argv[1], 1, 600000, &timeout_ms) || env_real_init(&env) != OK) {
        return 2;
    }
    json_t *items = json_loadf(stdin, 0, nullptr);
    struct transport *transport = transport_create(&env, (int)timeout_ms);
    bool is_valid = items != nullptr;
    for (size_t i = 0; is_valid && i < json_array_size(items); i++) {
        is_valid = start(transport, i, json_array_get(items, i));
    }
    json_decref(items);
    while (is_valid && transport_count(transport) > 0) {
        struct messaging_result result;
        int64_t tag = 0;
        if (transport_take(transport, &tag, &result)) {
            printf("%d %s %d %s\n", (int)tag, messaging_outcome_name(result.outcome),
                   result.retry_after_s, result.code);
            (void)fflush(stdout);
        } else {
            transport_wait(transport, nullptr, 0, -1);
        }
    }
    transport_destroy(transport);
    return is_valid ? 0 : 2;
}
