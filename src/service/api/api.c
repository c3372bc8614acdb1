#include "service/api/api.h"

#include <string.h>
#include <strings.h>

#include "base/str.h"
#include "core/domain/number.h"
#include "service/api/changes.h"
#include "service/api/filing.h"
#include "service/api/moves.h"
#include "service/api/personal.h"
#include "service/api/request.h"
#include "service/api/station.h"
#include "service/api/write.h"

#define NUMBER "{number}"
#define BEARER "Bearer "

const struct api_endpoint api_endpoints[] = {
    {"GET", "/stations", -1, "", api_list_stations, nullptr, nullptr},
    {"GET", "/kinds", -1, "station ", api_list_kinds, nullptr, nullptr},
    {"GET", "/requests", API_RIGHT_READ, "cursor limit station ", api_list_changes, nullptr,
     nullptr},
    {"POST", "/requests", API_RIGHT_FILE, "", api_prepare_filing, api_write_submit,
     api_write_answer},
    {"GET", "/requests/" NUMBER, API_RIGHT_READ, "", api_show_request, nullptr, nullptr},
    {"GET", "/requests/" NUMBER "/personal", API_RIGHT_PERSONAL, "", api_prepare_personal,
     api_record_personal, api_show_personal},
    {"POST", "/requests/" NUMBER "/moves", API_RIGHT_MOVE, "", api_prepare_move, api_submit_move,
     api_write_answer},
    {"GET", "/sessions", API_RIGHT_SESSIONS, "station from days ", api_list_sessions, nullptr,
     nullptr},
    {"GET", "/figures", API_RIGHT_FIGURES, "station period ", api_show_figures, nullptr, nullptr},
    {0},
};

/* Runs one step of an API call, and answers "busy" if the database failed meanwhile. A failed read
 * finds nothing, and the client must not be told that nothing exists. */
static void run_step(struct api_call *call, struct store *store,
                     void (*step)(struct api_call *call))
{
    int64_t failures = store_failures(store);
    call->store = store;
    if (store_catalogue(store) != nullptr) {
        step(call);
    }
    if (store_catalogue(store) == nullptr || store_failures(store) != failures) {
        api_fail_busy(call);
    }
}

/* ---- the key ---- */

static bool check_not_revoked(struct api_call *call)
{
    return call->key.revoked_at == 0 ||
           api_fail(call, API_REVOKED_KEY, "This key has been revoked by the hub's operator.");
}

static void find_key(struct api_call *call)
{
    if (strncasecmp(call->authorization, BEARER, strlen(BEARER)) != 0) {
        api_fail(call, API_BAD_KEY, "Send the key in the header Authorization: Bearer KEY.");
    } else if (!api_key_find_presented(call->store, call->authorization + strlen(BEARER),
                                       &call->key)) {
        api_fail(call, API_BAD_KEY, "The hub does not know this key.");
    } else {
        check_not_revoked(call);
    }
}

bool api_authenticate(struct api_call *call, struct store *reader)
{
    run_step(call, reader, find_key);
    return call->status == 0;
}

/* ---- the endpoint ---- */

static bool match_path(struct api_call *call, const char *pattern)
{
    const char *hole = strstr(pattern, NUMBER);
    if (hole == nullptr) {
        return str_equal(call->path, pattern);
    }
    size_t before = (size_t)(hole - pattern);
    if (strncmp(call->path, pattern, before) != 0) {
        return false;
    }
    const char *number = call->path + before;
    size_t len = strcspn(number, "/");
    return str_equal(number + len, hole + strlen(NUMBER)) &&
           number_parse(arena_strndup(call->arena, number, len), call->ticket);
}

static bool find_endpoint(struct api_call *call)
{
    const char *allow = nullptr;
    for (const struct api_endpoint *one = api_endpoints; one->method != nullptr; one++) {
        if (!match_path(call, one->path)) {
            continue;
        }
        if (str_equal(call->method, one->method)) {
            call->endpoint = one;
            return true;
        }
        if (allow != nullptr) {
            allow = "GET, HEAD, POST";
        } else {
            allow = one->method[0] == 'G' ? "GET, HEAD" : "POST";
        }
    }
    call->allow = allow;
    return allow != nullptr
               ? api_fail(call, API_BAD_METHOD, "This address takes only %s.", allow)
               : api_fail(call, API_NOT_FOUND,
                          "The API has no such address, or the request's number is mistyped. "
                          "See " API_ROOT "/openapi.json.");
}

static bool check_right(struct api_call *call)
{
    int right = call->endpoint->right;
    return right < 0 || api_key_has_right(&call->key, (enum api_right)right) ||
           api_fail(call, API_NO_RIGHT, "This key does not have the right \"%s\".",
                    api_right_word((enum api_right)right));
}

/* Rejects any query parameter that the endpoint does not know. A mistyped filter would otherwise
 * give an answer that looks right. */
static bool check_parameters(struct api_call *call)
{
    const char *known = arena_printf(call->arena, " %s", call->endpoint->parameters);
    for (const struct api_parameter *one = call->parameters; one != nullptr; one = one->next) {
        if (strchr(one->name, ' ') != nullptr ||
            strstr(known, arena_printf(call->arena, " %s ", one->name)) == nullptr) {
            return api_fail(call, API_BAD_PARAMETER,
                            "A parameter is unknown. This address takes [%s].", known);
        }
        for (const struct api_parameter *other = one->next; other != nullptr; other = other->next) {
            if (str_equal(other->name, one->name)) {
                return api_fail(call, API_BAD_PARAMETER, "%s is given twice.", one->name);
            }
        }
    }
    return true;
}

void api_read(struct api_call *call, struct store *reader)
{
    if (find_endpoint(call) && check_right(call) && check_parameters(call)) {
        run_step(call, reader, call->endpoint->read);
    }
    if (call->endpoint != nullptr && call->endpoint->right == API_RIGHT_PERSONAL) {
        run_step(call, reader, api_prepare_refusal);
    }
}

/* Runs the endpoint's change after checking the API key again, because it may have been revoked
 * while the call waited for the writer thread. */
static void change(struct api_call *call)
{
    struct api_key key = call->key;
    if (!api_key_find(call->store, key.id, &call->key)) {
        api_fail_busy(call);
    } else if (check_not_revoked(call)) {
        call->endpoint->change(call);
    }
}

void api_change(struct api_call *call, struct store *store)
{
    run_step(call, store, change);
}

void api_finish(struct api_call *call, struct store *reader)
{
    if (call->status == 0) {
        run_step(call, reader, call->endpoint->finish);
    }
}

void api_end(struct api_call *call)
{
    outside_fini(&call->op);
}
