#include "hub/route/route.h"

#include <string.h>

#include "base/str.h"

const char *route_query(const struct route_call *call, const char *name)
{
    for (const struct route_value *one = call->query; one != NULL; one = one->next) {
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
