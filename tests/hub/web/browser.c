#include "hub/web/browser.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/str.h"
#include "core/staff/member.h"
#include "hub/form/form.h"
#include "support/check.h"

const char pin[] = "190283";

void hire_at(struct counter_world *home, const char *station, const char *id, enum member_role role,
             char *badge)
{
    struct member member = {.role = role};
    struct buf body = {0};
    struct verdict verdict;
    const struct env *env = &home->world.hub.env;
    struct apply_context context = {.arrived_at = home->world.clock.wall, .by_staff = true};
    str_copy(member.id, sizeof member.id, id);
    str_copy(member.name, sizeof member.name, id);
    str_copy(member.station, sizeof member.station, station);
    badge_make(env, badge);
    CHECK_INT(member_lock(env, badge, pin, &contact_cost_least, &member), OK);
    member_put_body(&member, &body);
    CHECK_INT(
        store_submit(home->world.hub.store, OP_MEMBER, body.data, NULL, &context, NULL, &verdict),
        OK);
    CHECK_INT(verdict.code, VERDICT_ACCEPTED);
    buf_fini(&body);
}

void hire(struct counter_world *home, const char *id, enum member_role role, char *badge)
{
    hire_at(home, "demo", id, role, badge);
}

void start(struct counter_world *home)
{
    world_start(&home->world, 1);
    counter_init(&home->world.hub.env, &home->world.hub.keys, &counter_costs_least, &home->counter);
    hire(home, "li", MEMBER_GREETER, home->badge);
    CHECK_INT(world_file(&home->world.kiosks[0], home->ticket).code, VERDICT_ACCEPTED);
    world_settle(&home->world);
}

void stop(struct counter_world *home)
{
    counter_destroy(home->counter);
    world_stop(&home->world);
}

/* ---- a browser ---- */

void close_browser(struct browser *browser)
{
    free(browser->html);
    browser->html = NULL;
}

/* The newest cookie of each name; one that is to be forgotten goes. */
static void keep_cookie(struct browser *browser, const char *cookie)
{
    struct buf kept = {0};
    size_t name_len = strcspn(cookie, "="), len = strcspn(cookie, ";");
    CHECK(strstr(cookie, str_starts(cookie, "yizhan_phone=")
                             ? "; HttpOnly; SameSite=Lax"
                             : "; HttpOnly; SameSite=Strict") != NULL);
    for (const char *at = browser->cookies; *at != '\0'; at += strspn(at, "; ")) {
        size_t one = strcspn(at, ";");
        if (strncmp(at, cookie, name_len + 1) != 0) {
            buf_append(&kept, at, one);
            buf_puts(&kept, "; ");
        }
        at += one;
    }
    if (strstr(cookie, "Max-Age=0") == NULL) {
        buf_append(&kept, cookie, len);
    }
    CHECK(str_copy(browser->cookies, sizeof browser->cookies, kept.data != NULL ? kept.data : ""));
    buf_fini(&kept);
}

static void take_answer(struct browser *browser, const struct counter_answer *answer)
{
    browser->status = answer->status;
    str_copy(browser->location, sizeof browser->location,
             answer->location != NULL ? answer->location : "");
    if (answer->cookie != NULL) {
        keep_cookie(browser, answer->cookie);
    }
    if (answer->phone_cookie != NULL) {
        keep_cookie(browser, answer->phone_cookie);
    }
    free(browser->html);
    browser->body_len = answer->body_len;
    browser->html = memcpy(xalloc(answer->body_len + 1), answer->body, answer->body_len);
    const char *token = strstr(browser->html, "name=\"token\" value=\"");
    if (token != NULL) {
        snprintf(browser->token, sizeof browser->token, "%.32s", token + 20);
    }
}

static void change(struct counter_job *job, struct store *hub)
{
    CHECK_INT(store_begin(hub), OK);
    counter_change(job, hub);
    CHECK_INT(store_commit(hub), OK);
}

static void read_and_change(struct counter_job *job, struct store *hub)
{
    while (job->next == COUNTER_READS || job->next == COUNTER_CHANGES) {
        if (job->next == COUNTER_READS) {
            job->next = job->read(job, hub);
        }
        if (job->next == COUNTER_CHANGES) {
            change(job, hub);
        }
        if (job->next != COUNTER_READS) {
            break;
        }
    }
}

static void add_query(struct counter_request *request, const char *name, const char *value)
{
    if (value != NULL) {
        request->query[request->query_len++] = (struct counter_query){name, value};
    }
}

static void take_query(struct counter_request *request, struct arena *arena)
{
    const char *query = strchr(request->path, '?');
    if (query != NULL) {
        request->path = arena_strndup(arena, request->path, (size_t)(query - request->path));
    }
    for (; query != NULL; query = strchr(query + 1, '&')) {
        const char *name = arena_strndup(arena, query + 1, strcspn(query + 1, "=&"));
        add_query(request, name, form_take_pasted(query + 1, name, false, arena));
    }
}

void ask(struct browser *browser, const char *path, const char *form, const char *find)
{
    static struct counter_job job;
    struct arena arena = {0};
    struct counter_answer answer;
    struct store *hub = browser->home->world.hub.store;
    struct counter_request request = {.path = path,
                                      .cookies = browser->cookies,
                                      .form = form,
                                      .form_len = browser->form_len,
                                      .is_secure = true,
                                      .memory_most = browser->memory_most,
                                      .is_by_itself = browser->is_by_itself,
                                      .is_for_all = true};
    add_query(&request, "find", find);
    add_query(&request, "lang", browser->is_english ? "en" : NULL);
    if (form == NULL) {
        str_copy(browser->address, sizeof browser->address, path);
        take_query(&request, &arena);
    }
    memset(&job, 0, sizeof job);
    switch (counter_ask(browser->home->counter, hub, &arena, &request, &job, &answer)) {
    case COUNTER_ANSWERS:
        break;
    case COUNTER_UNLOCKS:
        counter_unlock(&job);
        if (job.next == COUNTER_CHANGES && browser->is_writer_busy) {
            counter_drop(&job, &arena, &answer);
            break;
        }
        if (job.next == COUNTER_CHANGES) {
            change(&job, hub);
        }
        counter_finish(&job, job.next == COUNTER_CHANGES, &arena, &answer);
        break;
    case COUNTER_READS:
    case COUNTER_CHANGES:
        if (browser->is_writer_busy) {
            counter_drop(&job, &arena, &answer);
            break;
        }
        read_and_change(&job, hub);
        counter_finish(&job, true, &arena, &answer);
        break;
    case COUNTER_WRITES:
        counter_write(&job, !browser->is_writer_busy, &arena, &answer);
        break;
    }
    take_answer(browser, &answer);
    arena_fini(&arena);
}

void look(struct browser *browser, const char *path)
{
    ask(browser, path, NULL, NULL);
}

void follow(struct browser *browser)
{
    char path[sizeof browser->location];
    CHECK_INT(browser->status, 303);
    snprintf(path, sizeof path, "%s", browser->location + strlen("/counter"));
    path[strcspn(path, "#")] = '\0';
    look(browser, path);
}

void post(struct browser *browser, const char *path, const char *fields)
{
    char form[2048];
    snprintf(form, sizeof form, "token=%s&%s", browser->token, fields);
    ask(browser, path, form, NULL);
}

static void put_attribute(const char *at, struct buf *out)
{
    for (; *at != '"'; at++) {
        bool is_quote = str_starts(at, "&quot;");
        buf_printf(out, "%%%02X", is_quote ? '"' : (unsigned char)*at);
        at += is_quote || str_starts(at, "&amp;") ? strcspn(at, ";") : 0;
    }
}

void submit_to(struct browser *browser, const char *path, const char *mark, const char *fields)
{
    static const char hidden[] = "<input type=\"hidden\" name=\"";
    struct arena arena = {0};
    struct buf body = {0};
    const char *form = NULL;
    for (const char *at = browser->html; form == NULL && (at = strstr(at, "<form ")) != NULL;
         at++) {
        form = arena_strndup(&arena, at, (size_t)(strstr(at, "</form>") - at));
        form = strstr(form, mark) != NULL ? form : NULL;
    }
    CHECK_STR(form != NULL ? mark : "no such form", mark);
    for (const char *at = form; at != NULL && (at = strstr(at, hidden)) != NULL;) {
        at += strlen(hidden);
        buf_printf(&body, "%.*s=", (int)strcspn(at, "\""), at);
        put_attribute(strstr(at, "value=\"") + strlen("value=\""), &body);
        buf_putc(&body, '&');
    }
    if (form != NULL) {
        const char *action = strstr(form, "/counter") + strlen("/counter");
        buf_puts(&body, fields);
        ask(browser, path != NULL ? path : arena_strndup(&arena, action, strcspn(action, "\"")),
            body.data, NULL);
    }
    buf_fini(&body);
    arena_fini(&arena);
}

void submit(struct browser *browser, const char *mark, const char *fields)
{
    submit_to(browser, NULL, mark, fields);
}

void sign_in(struct browser *browser, const char *badge, const char *typed_pin)
{
    char fields[128];
    bool is_asked =
        browser->html != NULL && strstr(browser->html, "action=\"/counter/in\"") != NULL;
    if (!is_asked) {
        look(browser, "");
    }
    snprintf(fields, sizeof fields, "badge=%s&pin=%s", badge, typed_pin);
    if (is_asked) {
        submit(browser, "/counter/in", fields);
    } else {
        post(browser, "/in", fields);
    }
}

void move(struct browser *browser, const char *kind, const char *more)
{
    char fields[512];
    snprintf(fields, sizeof fields, "ticket=%s&move=%s%s", browser->home->ticket, kind, more);
    post(browser, "/move", fields);
}

bool says(const struct browser *browser, const char *text)
{
    bool is_there = strstr(browser->html, text) != NULL;
    if (!is_there) {
        fprintf(stderr, "not on the page: %s\n", text);
    }
    return is_there;
}

bool is_at_desk(const struct browser *browser)
{
    return strstr(browser->html, "<body class=\"staff\"") != NULL;
}

void pass(struct counter_world *home, int64_t ms)
{
    home->world.clock.mono_ms += ms;
    home->world.clock.wall += ms / 1000;
}
