/* What every request on its way may need: its token, the desk's word, and an answer. */
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "base/utf8.h"
#include "core/i18n/msg/counter.h"
#include "hub/form/form.h"
#include "hub/web/alerts.h"
#include "hub/web/counter_private.h"
#include "hub/web/sessions/watch_cookie.h"
#include "hub/web/station.h"
#include "service/staff_api/desk.h"

void counter_redirect(struct counter_answer *answer, const char *location)
{
    answer->status = 303;
    answer->type = "text/plain; charset=utf-8";
    answer->body = "";
    answer->location = location;
}

const char *turn_query(const struct turn *turn, const char *name)
{
    const struct counter_request *request = turn->request;
    for (size_t i = 0; i < request->query_len && i < COUNTER_QUERY_MAX; i++) {
        if (str_equal(request->query[i].name, name)) {
            return request->query[i].value;
        }
    }
    return NULL;
}

enum counter_next turn_go(struct turn *turn, const char *link)
{
    counter_redirect(turn->answer, arena_printf(turn->arena, COUNTER_ROOT "%s", link));
    return COUNTER_ANSWERS;
}

void counter_go_to(struct arena *arena, struct counter_answer *answer, const char *ticket,
                   const char *query)
{
    const char *path = ticket[0] != '\0' ? arena_printf(arena, "/matter/%s", ticket) : "";
    /* On a narrow page it is below the list. Signing in has no such part, and a browser that looks
     * for it does not begin at the badge. */
    bool has_part = query[0] == '/' || (ticket[0] != '\0' && query[0] == '\0');
    const char *part = has_part ? "#matter" : "";
    counter_redirect(answer, arena_printf(arena, COUNTER_ROOT "%s%s%s", path, query, part));
}

const char *counter_set_cookie(struct arena *arena, const char *name, const char *value,
                               bool is_secure)
{
    return arena_printf(arena, "%s=%s; Path=" COUNTER_ROOT "; HttpOnly; SameSite=Strict%s%s", name,
                        value, is_secure ? "; Secure" : "", value[0] == '\0' ? "; Max-Age=0" : "");
}

/* Only who knows the cookie can make it. */
void counter_make_token(const struct turn *turn, char out[COUNTER_TOKEN_SIZE])
{
    unsigned char hash[HASH_SIZE];
    struct buf text = {0};
    buf_printf(&text, "yizhan counter form 1 %s", turn->cookie);
    turn->counter->env->hash(turn->counter->env->ctx, text.data, text.len, hash);
    hex_encode(hash, (COUNTER_TOKEN_SIZE - 1) / 2, out);
    keys_wipe(text.data, text.len);
    buf_fini(&text);
}

bool counter_take_typed(const struct turn *turn, const char *name, char *out, size_t size)
{
    bool is_whole = form_take(turn->request->form, name, out, size);
    utf8_tidy_typed(out);
    return is_whole;
}

void counter_answer_page(struct counter_answer *answer, int status, const char *text)
{
    *answer = (struct counter_answer){.status = status,
                                      .type = "text/html; charset=utf-8",
                                      .body = text,
                                      .body_len = strlen(text),
                                      .cookie = answer->cookie};
}

void counter_answer_failure(struct arena *arena, struct counter_answer *answer, int status,
                            enum lang lang, enum msg why)
{
    struct html html = {.arena = arena, .lang = lang};
    const char *sentence = text_get(lang, why);
    html_write(&html,
               "<!doctype html>\n<html lang=\"%s\"><head><meta charset=\"utf-8\">"
               "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">"
               "<title>%s</title><link rel=\"stylesheet\" href=\"" COUNTER_ROOT "/web.css\"></head>"
               "<body><main class=\"refusal\"><div class=\"card\"><div class=\"body stack\">"
               "<h1 class=\"why\">%s</h1><p>%s</p></div></div></main>",
               lang == LANG_EN ? "en" : "zh-CN", sentence, sentence,
               markup_button(&html, (struct web_button){html_say(&html, MSG_COUNTER_TO_DESK),
                                                        .href = COUNTER_ROOT}));
    counter_answer_page(answer, status, html_end(&html));
}

void counter_put_alerts(const struct turn *turn, struct html *html)
{
    struct member member;
    struct watcher watcher = {.html = html, .is_signed_in = turn->found == SESSION_IN};
    if (watcher.is_signed_in) {
        watcher.member = &turn->member;
        watcher.station = turn_station(turn);
    } else if (watch_cookie_read(html, turn->counter->keys, turn->request->cookies, &member,
                                 &watcher.station)) {
        watcher.member = &member;
    }
    alerts_put(&watcher);
}

enum counter_next counter_answer_alerts(struct turn *turn)
{
    const struct env *env = turn->counter->env;
    struct html html = {
        .arena = turn->arena, .store = turn->store, .lang = turn->lang, .now = env->wall(env->ctx)};
    counter_make_token(turn, html.token);
    counter_put_alerts(turn, &html);
    /* A guest's new cookie must not replace the one that a page has just been given. */
    turn->answer->cookie = NULL;
    if (turn->found == SESSION_IN) {
        const char *value =
            watch_cookie_make(&html, turn->counter->keys, &turn->member, turn_station(turn));
        turn->answer->cookie = arena_printf(
            turn->arena, "%s; Max-Age=%d",
            counter_set_cookie(turn->arena, WATCH_COOKIE, value, turn->request->is_secure),
            WATCH_COOKIE_S);
    }
    counter_answer_page(turn->answer, 200, html_cut(&html, 0).html);
    buf_fini(&html.out);
    return COUNTER_ANSWERS;
}

enum counter_next counter_answer_here(struct turn *turn)
{
    const char *who =
        turn->found == SESSION_IN ? arena_printf(turn->arena, "in %s", turn->member.id) : "out";
    *turn->answer = (struct counter_answer){
        .status = 200, .type = "text/plain", .body = who, .body_len = strlen(who)};
    return COUNTER_ANSWERS;
}

json_t *counter_ask_desk(const struct turn *turn, const char *what, const char *ticket,
                         const char *find)
{
    struct desk desk = {.store = turn->store,
                        .env = turn->counter->env,
                        .now = turn->counter->env->wall(turn->counter->env->ctx),
                        .keys = turn->counter->keys,
                        .member = turn->member,
                        .access = &turn->job->access};
    struct buf text = {0};
    json_t *question =
        json_pack("{s:s, s:s, s:s, s:s, s:s}", "what", what, "ticket", ticket, "text", find, "lang",
                  turn->lang == LANG_EN ? "en" : "zh", "station", turn_station(turn));
    json_object_set_new(question, "is_browser", json_integer(1));
    desk_answer(&desk, question, &text);
    json_t *answer = json_loadb(text.data, text.len, 0, NULL);
    json_decref(question);
    keys_wipe(text.data, text.len);
    buf_fini(&text);
    return answer;
}
