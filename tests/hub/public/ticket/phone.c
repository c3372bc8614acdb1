#include "hub/public/ticket/phone.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/crypto/env_real.h"
#include "hub/route_table.h"

static void require(bool holds, const char *what, const char *detail)
{
    if (!holds) {
        (void)fprintf(stderr, "phone: %s: %s\n", what, detail);
        abort();
    }
}

void phone_open(struct phone *phone, struct store *store, const struct env *env,
                const struct hub_keys *keys)
{
    *phone = (struct phone){.store = store, .client = 1, .outcome = ROUTE_RECORDED, .body = ""};
    if (env != nullptr) {
        phone->env = *env;
    } else {
        require(env_real_init(&phone->env) == OK, "no environment", "");
    }
    phone->host = (struct route_host){&phone->env, keys, &contact_cost_least};
    phone->limits = public_service.open(&phone->host);
}

void phone_close(struct phone *phone)
{
    public_service.close(phone->limits);
    arena_fini(&phone->arena);
}

static const struct route *find_route(const char *path)
{
    for (const struct route *const *list = route_table; *list != nullptr; list++) {
        for (const struct route *route = *list; route->path != nullptr; route++) {
            if (route->is_prefix ? str_starts(path, route->path) : str_equal(path, route->path)) {
                return route;
            }
        }
    }
    return nullptr;
}

static struct route_value *split_values(struct arena *arena, const char *text)
{
    struct route_value *values = nullptr;
    for (const char *at = text; *at != '\0'; at += *at == '&') {
        size_t len = strcspn(at, "&"), name_len = strcspn(at, "=&");
        struct route_value *one = arena_alloc(arena, sizeof *one);
        *one = (struct route_value){
            arena_strndup(arena, at, name_len),
            name_len < len ? arena_strndup(arena, at + name_len + 1, len - name_len - 1) : "",
            values};
        values = one;
        at += len;
    }
    return values;
}

/* Turns a relative link into an absolute path. The pages' links all climb to the hub's root first,
 * so the leading dots are dropped. */
static const char *resolve(struct phone *phone, const char *link)
{
    link += strspn(link, "./");
    return arena_printf(&phone->arena, "/%.*s", (int)strcspn(link, "#"), link);
}

static void run_steps(struct phone *phone, const struct route *route, struct route_call *call,
                      const char *path)
{
    if (public_begin(route, call, path, &phone->origin) == ROUTE_ANSWERS ||
        route->read(call, phone->store) == ROUTE_ANSWERS) {
        return;
    }
    if (phone->outcome != ROUTE_NOT_STORED) {
        require(store_begin(phone->store) == OK, "no transaction", path);
        route->change(call, phone->store);
        require(store_commit(phone->store) == OK, "no commit", path);
    }
    call->outcome = phone->outcome;
    route->finish(call, phone->store);
}

void phone_ask(struct phone *phone, const char *address, const char *type, const char *body,
               size_t len)
{
    size_t path_len = strcspn(address, "?");
    const char *path = arena_strndup(&phone->arena, address, path_len);
    const struct route *route = find_route(path);
    require(route != nullptr && route->service == &public_service, "no public route", path);
    struct route_call call = {
        .host = &phone->host,
        .ctx = phone->limits,
        .work = xalloc(route->work_size),
        .method = body != nullptr ? "POST" : "GET",
        .rest = path + strlen(route->path),
        .body = body != nullptr ? body : "",
        .body_len = len,
        .query = split_values(&phone->arena, address + path_len + (address[path_len] == '?')),
        .client = phone->client,
        .now = phone->now != 0 ? phone->now : phone->env.wall(phone->env.ctx)};
    phone->origin.content_type = type;
    phone->address = arena_strdup(&phone->arena, address);
    run_steps(phone, route, &call, path);
    const struct http_answer *answer = &call.answer;
    phone->status = answer->status;
    phone->retry_after_s = answer->retry_after_s;
    phone->body =
        memcpy(arena_alloc(&phone->arena, answer->body_len + 1), answer->body, answer->body_len);
    phone->body_len = answer->body_len;
    phone->policy = arena_strdup(&phone->arena, answer->policy != nullptr ? answer->policy : "");
    phone->location = answer->location != nullptr ? resolve(phone, answer->location) : "";
    route->end(&call);
    free(call.work);
    arena_fini(&call.arena);
}

void phone_get(struct phone *phone, const char *address)
{
    phone_ask(phone, address, nullptr, nullptr, 0);
}

void phone_post(struct phone *phone, const char *address, const char *fields)
{
    phone_ask(phone, address, "application/x-www-form-urlencoded", fields, strlen(fields));
}

void phone_follow(struct phone *phone)
{
    require(phone->status == 303, "no redirect", phone->body);
    phone_get(phone, phone->location);
}

bool phone_shows(const struct phone *phone, const char *text)
{
    return strstr(phone->body, text) != nullptr;
}

/* ---- forms ---- */

/* Returns the value of the first attribute that begins with `start`, or NULL. */
static char *find_attribute(struct phone *phone, const char *markup, const char *start)
{
    const char *at = strstr(markup, start);
    if (at == nullptr) {
        return nullptr;
    }
    at += strlen(start);
    char *value = arena_strndup(&phone->arena, at, strcspn(at, "\""));
    for (char *amp = strstr(value, "&amp;"); amp != nullptr; amp = strstr(amp + 1, "&amp;")) {
        memmove(amp + 1, amp + strlen("&amp;"), strlen(amp + strlen("&amp;")) + 1);
    }
    return value;
}

struct phone_form phone_find_form(struct phone *phone, const char *mark)
{
    static const char hidden[] = "<input type=\"hidden\"";
    const char *markup = "";
    for (const char *at = phone->body; strstr(markup, mark) == nullptr; at++) {
        at = strstr(at, "<form");
        require(at != nullptr && strstr(at, "</form>") != nullptr, "no such form", mark);
        markup = arena_strndup(&phone->arena, at, (size_t)(strstr(at, "</form>") - at));
    }
    const char *action = find_attribute(phone, markup, " action=\"");
    struct phone_form form = {action != nullptr ? resolve(phone, action) : phone->address, ""};
    for (const char *at = strstr(markup, hidden); at != nullptr; at = strstr(at + 1, hidden)) {
        form.fields = arena_printf(&phone->arena, "%s%s=%s&", form.fields,
                                   find_attribute(phone, at, " name=\""),
                                   find_attribute(phone, at, " value=\""));
    }
    return form;
}

void phone_send(struct phone *phone, struct phone_form form, const char *fields)
{
    phone_post(phone, form.address, arena_printf(&phone->arena, "%s%s", form.fields, fields));
}

static void put_part(struct buf *body, const char *name, const char *data, size_t len)
{
    buf_printf(body, "--edge\r\nContent-Disposition: form-data; name=\"%s\"\r\n\r\n", name);
    buf_append(body, data, len);
    buf_puts(body, "\r\n");
}

void phone_upload(struct phone *phone, struct phone_form form, const char *fields,
                  const struct upload *files, size_t n)
{
    SCOPED_BUF body = {};
    const char *all = arena_printf(&phone->arena, "%s%s", form.fields, fields);
    for (const struct route_value *one = split_values(&phone->arena, all); one != nullptr;
         one = one->next) {
        put_part(&body, one->name, one->value, strlen(one->value));
    }
    for (size_t i = 0; i < n; i++) {
        put_part(&body, PUBLIC_PHOTO_FIELD, files[i].data, files[i].len);
    }
    buf_puts(&body, "--edge--\r\n");
    phone_ask(phone, form.address, "multipart/form-data; boundary=edge", body.data, body.len);
}
