/* The route of an alarm's link: it shows the alarm's page, and lets a member take the alarm. A
 * drill has the same kind of link. */
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/crypto/alarm_link.h"
#include "features/alarm_chain/drill.h"
#include "hub/form/form.h"
#include "hub/route/passed_link.h"
#include "hub/serve/alarm_page.h"
#include "hub/serve/drill_page.h"
#include "hub/serve/routes_private.h"
#include "hub/serve/standby.h"

/* A staff member's request to take an alarm, while the writer thread handles it. */
struct taking {
    /* must be first, so that a pointer to the job is also a pointer to this struct */
    struct shell_job job;
    struct routes *routes;
    struct http_request *request;
    char alarm[ALARM_LINK_ID_SIZE], member[CONTENT_ID_SIZE];
    enum lang lang;
    enum status status;
};

/* Redirects to the alarm's page, which shows the result. The address is relative, because a proxy
 * may have added a path. */
static void answer_taking(const struct taking *taking, const char *why)
{
    SCOPED_BUF link = {};
    buf_printf(&link, "?lang=%s&as=%s%s%s", taking->lang == LANG_EN ? "en" : "zh", taking->member,
               why[0] != '\0' ? "&why=" : "", why);
    struct routes *routes = taking->routes;
    routes_answer(
        routes, taking->request,
        &(struct http_answer){
            .status = 303, .body = "", .location = link.data, .policy = ALARM_PAGE_POLICY});
}

static void apply_taking(void *ctx, struct store *store)
{
    struct taking *taking = ctx;
    const struct env *env = taking->routes->env;
    instant now = env->wall(env->ctx);
    taking->status = alarm_page_take(store, taking->alarm, taking->member, now);
    (void)drill_take(store, taking->alarm, taking->member, now);
}

static void on_taking_done(struct shell_job *job, const struct hub_answer *from_hub)
{
    const struct taking *taking = (struct taking *)job;
    answer_taking(
        taking, from_hub->http_status == 200 && taking->status == OK ? "" : ALARM_PAGE_NOT_STORED);
}

static void begin_taking(struct routes *routes, struct http_request *request,
                         const struct alarm_page_request *asked)
{
    static const char id_letters[] =
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_.";
    struct taking *taking = http_memory(request, sizeof *taking);
    *taking = (struct taking){
        .job = {.request = {.change = apply_taking, .change_ctx = taking}, .done = on_taking_done},
        .routes = routes,
        .request = request,
        .lang = asked->lang};
    (void)str_copy(taking->alarm, sizeof taking->alarm, asked->alarm);
    form_take(request->body != nullptr ? request->body : "", "member", taking->member,
              sizeof taking->member);
    if (taking->member[0] == '\0' || taking->member[strspn(taking->member, id_letters)] != '\0') {
        taking->member[0] = '\0';
        answer_taking(taking, ALARM_PAGE_NO_NAME);
    } else if (!alarm_page_can_take(routes->reader, taking->alarm, taking->member) &&
               drill_check_taking(routes->reader, taking->alarm, taking->member) != DRILL_ALLOWED) {
        answer_taking(taking, "");
    } else {
        http_defer(request);
        if (shell_submit(routes->shell, &taking->job) != SHELL_TAKEN) {
            answer_taking(taking, ALARM_PAGE_NOT_STORED);
        }
    }
}

static const char *query_or_empty(struct http_request *request, const char *name)
{
    const char *value = http_query(request, name);
    return value != nullptr ? value : "";
}

/* Serves an alarm's link without any rate limit. Phones share their carrier's IP addresses, so a
 * stranger could exhaust a limit during an alarm, and the link cannot be guessed anyway. */
void routes_handle_alarm(struct routes *routes, struct http_request *request)
{
    char alarm[ALARM_LINK_ID_SIZE];
    struct hub_page page;
    const char *path = passed_link_repair_path(&routes->arena, request->path);
    bool is_genuine = alarm_link_check(routes->keys, path + strlen(ALARM_LINK_PATH), alarm);
    const char *lang_name = "lang", *lang = query_or_empty(request, lang_name);
    passed_link_repair_parameter(&routes->arena, &lang_name, &lang);
    struct alarm_page_request asked = {.alarm = is_genuine ? alarm : nullptr,
                                       .member = query_or_empty(request, "as"),
                                       .why = query_or_empty(request, "why"),
                                       .lang = str_equal(lang, "en") ? LANG_EN : LANG_ZH,
                                       .now = routes->env->wall(routes->env->ctx)};
    if (is_genuine && str_equal(request->method, "POST")) {
        /* Load the catalogue, which says which stations are neighbours. */
        (void)store_catalogue(routes->reader);
        begin_taking(routes, request, &asked);
        return;
    }
    int64_t outages = store_outages(routes->reader);
    if (!drill_page_write(&routes->arena, routes->reader, &asked, &page)) {
        alarm_page_write(&routes->arena, routes->reader, &asked, &page);
    }
    if (store_outages(routes->reader) != outages) {
        standby_ask_to_reload(request);
        return;
    }
    routes_answer(routes, request,
                  &(struct http_answer){.status = page.status,
                                        .type = "text/html; charset=utf-8",
                                        .body = page.html,
                                        .body_len = strlen(page.html),
                                        .refresh_s = page.refresh_s,
                                        .policy = ALARM_PAGE_POLICY});
}
