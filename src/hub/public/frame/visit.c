#include "hub/public/frame/visit.h"

#include <assert.h>
#include <string.h>

#include "base/str.h"
#include "hub/public/frame/allow.h"
#include "hub/public/frame/page.h"
#include "hub/route/passed_link.h"
#include "service/public/station_pages.h"
#include "service/public/switch.h"

static void *open_limits(const struct route_host *host)
{
    return public_limits_create(host->env);
}

static void close_limits(void *ctx)
{
    public_limits_destroy(ctx);
}

static void answer_busy(struct route_call *call)
{
    (void)public_notice(call->work, NOTICE_BUSY);
}

const struct route_service public_service = {.name = "phones",
                                             .open = open_limits,
                                             .close = close_limits,
                                             .outlasts_journal = true,
                                             .answer_busy = answer_busy,
                                             .change_gap_ms = 25,
                                             .read_gap_ms = 2,
                                             .refusal_pause_ms = 250};

static const char *make_root(struct arena *arena, const char *path)
{
    size_t depth = 0;
    for (const char *at = path + 1; *at != '\0'; at++) {
        depth += *at == '/';
    }
    char *root = arena_alloc(arena, 3 * depth + 1);
    for (size_t i = 0; i < 3 * depth; i++) {
        root[i] = i % 3 == 2 ? '/' : '.';
    }
    return depth > 0 ? root : "./";
}

static void begin_visit(struct public_visit *visit, struct route_call *call, const char *path,
                        const struct public_origin *origin)
{
    for (struct route_value *one = call->query; one != nullptr; one = one->next) {
        passed_link_repair_parameter(&call->arena, &one->name, &one->value);
    }
    bool is_english = str_equal(route_query(call, "lang"), "en");
    *visit = (struct public_visit){
        .call = call,
        .html = {.arena = &call->arena, .lang = is_english ? LANG_EN : LANG_ZH, .now = call->now},
        .path = path,
        .root = make_root(&call->arena, path),
        .is_post = str_equal(call->method, "POST"),
        .form = {.fields = ""},
        .origin = *origin};
}

enum route_next public_begin(const struct route *route, struct route_call *call, const char *path,
                             const struct public_origin *origin)
{
    struct public_visit *visit = call->work;
    begin_visit(visit, call, path, origin);
    visit->steps = route->detail;
    const char *address = public_address(visit);
    bool is_check = str_starts(path, STATION_PAGES_PATH) &&
                    str_equal(call->rest + strcspn(call->rest, "/"), "/" PUBLIC_CHECK_WORD);
    /* The requests with which a phone refreshes its list of saved tickets get a separate rate limit
     * key, so that they never use up the visitor's allowance of pages. */
    if (!visit->is_post && (str_starts(path, "/T/") || str_starts(path, "/t/")) &&
        route_query(call, "row")[0] != '\0' && address != nullptr && address[0] != '\0') {
        address = arena_printf(&call->arena, "rows %s", address);
    }
    enum public_limit posts = is_check ? LIMIT_ADDRESS_CHECKS : LIMIT_ADDRESS_POSTS;
    return public_allow(visit, LIMIT_ADDRESS_PAGES, address) &&
                   (!visit->is_post || public_allow(visit, posts, address))
               ? ROUTE_READS
               : ROUTE_ANSWERS;
}

static struct public_origin read_origin(struct http_request *request)
{
    return (struct public_origin){.fetch_site = http_header(request, "Sec-Fetch-Site"),
                                  .origin = http_header(request, "Origin"),
                                  .host = http_header(request, "Host"),
                                  .content_type = http_header(request, "Content-Type"),
                                  .agent = http_header(request, "User-Agent"),
                                  .cookies = http_header(request, "Cookie")};
}

enum route_next public_arrive(const struct route *route, struct route_call *call,
                              struct http_request *request)
{
    const struct public_origin origin = read_origin(request);
    return public_begin(route, call, request->path, &origin);
}

void public_begin_refusal(struct public_visit *visit, struct route_call *call,
                          struct http_request *request)
{
    const struct public_origin origin = read_origin(request);
    call->method = request->method;
    call->body = "";
    http_each_query(request, route_keep_value, call);
    begin_visit(visit, call, request->path, &origin);
}

void public_read_refused_form(struct public_visit *visit, const char *body, size_t len)
{
    struct public_posted form;
    if (visit->is_post && public_origin_is_own(&visit->origin, "") &&
        public_posted_parse(visit->origin.content_type, body, len, visit->html.arena, &form)) {
        visit->form = form;
    }
}

static struct public_visit *begin_step(struct route_call *call, struct store *reader)
{
    struct public_visit *visit = call->work;
    visit->html.store = reader;
    visit->html.now = call->now;
    visit->station = nullptr;
    return visit;
}

static bool is_from_own_page(const struct public_visit *visit)
{
    char url[META_VALUE_MAX];
    bool has_url = store_setting_get(visit->html.store, "public_url", url, sizeof url);
    return public_origin_is_own(&visit->origin, has_url ? url : "");
}

enum route_next public_read(struct route_call *call, struct store *reader)
{
    struct public_visit *visit = begin_step(call, reader);
    const char *repaired = passed_link_repair_path(&call->arena, visit->path);
    if (!visit->is_post && !str_equal(repaired, visit->path)) {
        visit->path = repaired;
        return public_redirect(visit, public_own_path(visit));
    }
    visit->is_on = public_switch_is_on(reader);
    if (!visit->is_on && (visit->is_post || !visit->steps->is_shown_when_off)) {
        visit->station = visit->steps->find_station(visit);
        return public_notice(visit, NOTICE_OFF);
    }
    if (visit->is_post && !is_from_own_page(visit)) {
        return public_notice(visit, NOTICE_CROSS_SITE);
    }
    if (visit->is_post && !public_posted_parse(visit->origin.content_type, call->body,
                                               call->body_len, &call->arena, &visit->form)) {
        return public_notice(visit, NOTICE_BAD_FORM);
    }
    return visit->steps->read(visit);
}

void public_change(struct route_call *call, struct store *store)
{
    struct public_visit *visit = begin_step(call, nullptr);
    assert(visit->is_post);
    visit->steps->change(visit, store);
}

void public_finish(struct route_call *call, struct store *reader)
{
    struct public_visit *visit = begin_step(call, reader);
    if (call->outcome == ROUTE_RECORDED) {
        visit->steps->finish(visit);
    } else {
        (void)public_notice(visit, call->outcome == ROUTE_UNRECORDED ? NOTICE_UNRECORDED
                                                                     : NOTICE_NOT_STORED);
    }
}

void public_end(struct route_call *call)
{
    struct public_visit *visit = call->work;
    if (visit->steps->end != nullptr) {
        visit->steps->end(visit);
    }
    buf_wipe(&visit->html.out);
}

struct outside_source public_source(const struct public_visit *visit, const char *station)
{
    const struct route_host *host = visit->call->host;
    assert(visit->is_post);
    return (struct outside_source){
        .store = visit->html.store,
        .env = host->env,
        .cost = host->cost,
        .via = OUTSIDE_VIA_PHONE,
        .station = station,
        .seed = arena_printf(visit->html.arena, "phone %s", visit->form.nonce)};
}
