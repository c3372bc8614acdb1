#include "support/old_release.h"

#include <assert.h>
#include <stdlib.h>

#include "base/scope.h"
#include "service/sync/exchange.h"

static const struct {
    const char *name;
    enum op_kind last_op;
    int level;
} releases[] = {
    [RELEASE_TODAY] = {.name = "today's release", .last_op = OP_KIND_COUNT},
    [RELEASE_0_9] = {"release 0.9", OP_USE_DAY, 29},
};

const char *release_name(enum release release)
{
    return releases[release].name;
}

bool release_knows(enum release release, enum op_kind kind)
{
    return kind <= releases[release].last_op;
}

void release_send(enum release release, struct sync_client *client, struct sync_request *request)
{
    if (release == RELEASE_TODAY || client->awaited != EXCHANGE_SYNC) {
        return;
    }
    json_auto_t *body = json_loadb(request->body, request->body_len, 0, nullptr);
    const json_t *ops = json_object_get(body, "ops");
    assert(ops != nullptr);
    for (size_t i = 0; i < json_array_size(ops); i++) {
        int kind = op_kind_parse(wire_text(json_array_get(ops, i), "kind"));
        assert(kind >= 0 && release_knows(release, (enum op_kind)kind));
    }
    char revision[META_VALUE_MAX];
    if (store_setting_get(client->store, "revision", revision, sizeof revision)) {
        json_object_set_new(body, "content_keys", json_integer(releases[release].level));
    }
    SCOPED_FREE char *text = json_dumps(body, JSON_COMPACT);
    buf_clear(&client->body);
    buf_puts(&client->body, text);
    request->body = client->body.data;
    request->body_len = client->body.len;
    session_mac(client->session_keys.kiosk_to_hub, request->path, client->counter, request->body,
                request->body_len, client->mac_text);
}
