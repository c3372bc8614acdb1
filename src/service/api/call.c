#include "service/api/call.h"

#include <assert.h>

#include <jansson.h>

#include "base/str.h"

static const struct {
    const char *code;
    int status;
} errors[] = {
#define API_ERROR_ROW(name, code, status) {code, status},
    API_ERROR_LIST(API_ERROR_ROW)
#undef API_ERROR_ROW
};

const char *api_error_code(enum api_error error)
{
    return errors[error].code;
}

void api_answer(struct api_call *call, int status, json_t *json)
{
    size_t len = json_dumpb(json, nullptr, 0, JSON_COMPACT);
    assert(len > 0);
    char *text = arena_alloc(call->arena, len + 2);
    (void)json_dumpb(json, text, len, JSON_COMPACT);
    text[len] = '\n';
    json_decref(json);
    call->status = status;
    call->json = text;
}

/* Sets an error response with the extra JSON member `name`: `more`, and returns false. It takes
 * ownership of `more`, which may be NULL. */
static bool fail_with(struct api_call *call, enum api_error error, const char *message,
                      const char *name, json_t *more)
{
    api_answer(call, errors[error].status,
               json_pack("{s{ss ss so*}}", "error", "code", errors[error].code, "detail", message,
                         name, more));
    return false;
}

bool api_fail(struct api_call *call, enum api_error error, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    const char *message = arena_vprintf(call->arena, format, args);
    va_end(args);
    return fail_with(call, error, message, "", nullptr);
}

bool api_fail_fields(struct api_call *call, const struct api_problem *problems)
{
    json_t *fields = json_array();
    for (const struct api_problem *one = problems; one != nullptr; one = one->next) {
        json_array_insert_new(fields, 0,
                              json_pack("{ss ss}", "field", one->field, "detail", one->message));
    }
    return fail_with(call, API_INVALID, "Some values are wrong, and nothing was stored.", "fields",
                     fields);
}

bool api_fail_field(struct api_call *call, const char *field, const char *message)
{
    return api_fail_fields(call, &(struct api_problem){field, message, nullptr});
}

bool api_fail_busy(struct api_call *call)
{
    return api_fail(call, API_BUSY, "The hub cannot do this now. Send the same call again later.");
}

bool api_fail_refused(struct api_call *call, enum reason reason, const char *message)
{
    return fail_with(call, API_REFUSED, message, "reason", json_string(reason_word(reason)));
}

const char *api_parameter(const struct api_call *call, const char *name)
{
    for (const struct api_parameter *one = call->parameters; one != nullptr; one = one->next) {
        if (str_equal(one->name, name)) {
            return one->value[0] != '\0' ? one->value : nullptr;
        }
    }
    return nullptr;
}

bool api_take_number(struct api_call *call, const char *name, int64_t least, int64_t most,
                     int64_t *out)
{
    const char *text = api_parameter(call, name);
    return text == nullptr || str_to_int(text, least, most, out) ||
           api_fail(call, API_BAD_PARAMETER, "%s must be a whole number from %lld to %lld.", name,
                    (long long)least, (long long)most);
}

const struct station *api_find_station(struct api_call *call, const char *id)
{
    if (id == nullptr) {
        api_fail(call, API_BAD_PARAMETER, "The parameter station is missing.");
        return nullptr;
    }
    const struct station *station = catalogue_find_station(store_catalogue(call->store), id);
    if (station == nullptr || !api_key_has_station(&call->key, id)) {
        api_fail(call, API_NOT_FOUND, "This key has no such station; /stations lists its own.");
        return nullptr;
    }
    return station;
}
