/* The OpenAPI file and the code have the same operations, rights, parameters and error codes. */
#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/content/catalogue/field_range.h"
#include "core/domain/text_limits.h"
#include "core/store/body.h"
#include "hub/api/openapi.h"
#include "hub/route_table.h"
#include "service/api/api.h"
#include "service/web_form/phone_in.h"
#include "support/check.h"

/* Follows a reference such as #/components/schemas/Error. */
static const json_t *follow(const json_t *file, const char *reference)
{
    char name[64];
    for (const char *at = strchr(reference, '/'); at != nullptr; at = strchr(at + 1, '/')) {
        (void)snprintf(name, sizeof name, "%.*s", (int)strcspn(at + 1, "/"), at + 1);
        file = json_object_get(file, name);
    }
    return file;
}

static void check_operation(const json_t *file, const json_t *operation,
                            const struct api_endpoint *endpoint)
{
    size_t i = 0;
    const json_t *parameter = nullptr;
    SCOPED_BUF names = {};
    buf_puts(&names, "");
    json_array_foreach(json_object_get(operation, "parameters"), i, parameter)
    {
        const char *reference = row_text(parameter, "$ref");
        const json_t *whole = reference[0] != '\0' ? follow(file, reference) : parameter;
        if (str_equal(row_text(whole, "in"), "query")) {
            buf_printf(&names, "%s ", row_text(whole, "name"));
        }
    }
    CHECK_STR(names.data, endpoint->parameters);
    CHECK_STR(row_text(operation, "x-right"),
              endpoint->right >= 0 ? api_right_word((enum api_right)endpoint->right) : "");
}

/* Checks the code's endpoints against the OpenAPI file, and removes each from `file`, so that only
 * unimplemented operations remain. */
static void test_operations(json_t *file)
{
    json_t *paths = json_object_get(file, "paths");
    for (const struct api_endpoint *one = api_endpoints; one->method != nullptr; one++) {
        const char *method = str_equal(one->method, "GET") ? "get" : "post";
        json_t *path = json_object_get(paths, one->path);
        if (json_object_get(path, method) == nullptr) {
            check_fail("openapi.json lacks %s %s", one->method, one->path);
        }
        check_operation(file, json_object_get(path, method), one);
        json_object_del(path, method);
    }
    for (const struct route *const *list = route_table; *list != nullptr; list++) {
        for (const struct route *route = *list; route->path != nullptr; route++) {
            if (str_starts(route->path, API_ROOT) && route->read == nullptr) {
                CHECK_INT(
                    json_object_del(json_object_get(paths, route->path + strlen(API_ROOT)), "get"),
                    0);
            }
        }
    }
    const char *name = nullptr;
    const json_t *path = nullptr;
    json_object_foreach(paths, name, path)
    {
        if (json_object_size(path) > 0) {
            check_fail("openapi.json has an operation on %s that the code lacks", name);
        }
    }
}

static void test_error_codes(const json_t *file)
{
    const json_t *codes =
        follow(file, "#/components/schemas/Error/properties/error/properties/code/enum");
    CHECK_INT(json_array_size(codes), API_ERROR_COUNT);
    for (enum api_error error = 0; error < API_ERROR_COUNT; error++) {
        CHECK_STR(json_string_value(json_array_get(codes, error)), api_error_code(error));
    }
}

static void test_limits(const json_t *file)
{
    CHECK_INT(
        json_integer_value(follow(file, "#/components/schemas/Place/properties/words/maxLength")),
        field_text_limit(PLACE_WORDS_CHARACTERS, LANG_EN));
}

int main(void)
{
    json_auto_t *file = json_loads(api_openapi_text, JSON_REJECT_DUPLICATES, nullptr);
    CHECK_STR(row_text(json_array_get(json_object_get(file, "servers"), 0), "url"), API_ROOT);
    test_operations(file);
    test_error_codes(file);
    test_limits(file);
    return check_done();
}
