#include "hub/route/route.h"

#include <string.h>

#include "base/str.h"

void route_keep_value(void *ctx, const char *name, const char *value)
{
    struct route_call *call = ctx;
    struct route_value *one = arena_alloc(&call->arena, sizeof *one);
    *one = (struct route_value){name, value, call->query};
    call->query = one;
}

const char *route_query(const struct route_call *call, const char *name)
{
    for (const struct route_value *one = call->query; one != nullptr; one = one->next) {
        if (str_equal(one->name, name)) {
            return one->value;
        }
    }
    return "";
}

enum route_next route_answer(struct route_call *call, int status, const char *type,
                             const char *text)
{
    call->answer = (struct http_answer){
        .status = status, .type = type, .body = text, .body_len = strlen(text)};
    return ROUTE_ANSWERS;
}
