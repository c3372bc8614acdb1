#include "hub/public/frame/refusal.h"

#include <string.h>
#include <strings.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/ctl.h"
#include "core/i18n/msg/phone.h"
#include "core/i18n/msg/staff.h"
#include "hub/http/http_sieve.h"
#include "hub/public/frame/page.h"

constexpr int NOT_FOUND = 404;
constexpr int WRONG_METHOD = 405;
constexpr int TOO_LARGE = 413;
constexpr int TOO_OFTEN = 429;
constexpr int UNAVAILABLE = 503;

static bool starts_with_one(const char *path, const char *const *starts)
{
    while (*starts != nullptr && strncasecmp(path, *starts, strlen(*starts)) != 0) {
        starts++;
    }
    return *starts != nullptr;
}

/* Returns whether the path is one of the residents' pages, which carry their language in the
 * address. */
static bool is_for_phones(const char *path)
{
    return starts_with_one(path, (const char *const[]){"/T/", "/S/", "/R/", "/J/", "/A/", nullptr});
}

static bool is_for_people(struct http_request *request)
{
    static const char *const for_programs[] = {"/v1/",     "/api/",    "/sensors/",
                                               "/healthz", "/metrics", nullptr};
    return is_for_phones(request->path) || str_starts(request->path, COUNTER_ROOT) ||
           (http_is_browser(request) && !starts_with_one(request->path, for_programs));
}

/* ---- residents ---- */

static void explain_to_resident(struct public_visit *visit, int status, const char *form,
                                size_t len)
{
    public_read_refused_form(visit, form, len);
    if (status == TOO_LARGE) {
        (void)public_notice_too_large(visit);
    } else if (status == UNAVAILABLE || status == TOO_OFTEN) {
        (void)public_notice_with(visit, status,
                                 visit->is_post ? MSG_PHONES_NOT_SENT : MSG_STANDBY_TITLE,
                                 MSG_TURNED_AWAY_BUSY);
    } else {
        (void)public_notice_with(visit, status, MSG_PHONES_NOT_FOUND, MSG_PHONES_NOT_FOUND_HINT);
    }
}

/* ---- staff, and visitors with a wrong address ---- */

/* Returns whether the form has a PIN, badge, secret or password. An error page must not echo those,
 * because the next person at the PC could read them. */
static bool has_secret(const char *form)
{
    static const char *const words[] = {"pin", "badge", "secret", "password"};
    for (const char *at = form; *at != '\0'; at += strcspn(at, "&"), at += *at == '&') {
        const char *name_end = at + strcspn(at, "=&");
        for (size_t i = 0; i < sizeof words / sizeof words[0]; i++) {
            const char *found = strstr(at, words[i]);
            if (found != nullptr && found < name_end) {
                return true;
            }
        }
    }
    return false;
}

static bool can_send_again(const struct public_visit *visit, const char *form)
{
    const char *type = visit->origin.content_type;
    return form[0] != '\0' && type != nullptr &&
           str_starts(type, "application/x-www-form-urlenc") &&
           public_origin_is_own(&visit->origin, "") && !has_secret(form);
}

/* Writes the message in Chinese and English. The staff member's language is stored with the login,
 * which cannot be read without a reader thread. */
static void put_in_both(struct html *html, enum msg first, enum msg second)
{
    bool has_second = second != first;
    html_write(html, "<p>%s%s</p><p lang=\"en\">%s %s</p>", text_get(LANG_ZH, first),
               has_second ? text_get(LANG_ZH, second) : "", text_get(LANG_EN, first),
               has_second ? text_get(LANG_EN, second) : "");
}

static enum msg choose_hint(int status)
{
    switch (status) {
    case NOT_FOUND:
    case WRONG_METHOD:
        return MSG_PHONES_NOT_FOUND_HINT;
    case TOO_LARGE:
        return MSG_TURNED_AWAY_TOO_LONG;
    case TOO_OFTEN:
        return MSG_COUNTER_TOO_OFTEN;
    default:
        return MSG_TURNED_AWAY_BUSY;
    }
}

static void explain_in_both(struct public_visit *visit, int status, const char *form)
{
    struct html *html = &visit->html;
    bool is_missing = status == NOT_FOUND || status == WRONG_METHOD;
    bool may_repeat = visit->is_post && status == UNAVAILABLE;
    bool is_kept = may_repeat && can_send_again(visit, form);
    enum msg title = MSG_PHONES_NOT_FOUND;
    if (!is_missing) {
        title = visit->is_post ? MSG_PHONES_NOT_SENT : MSG_STANDBY_TITLE;
    }
    enum msg hint = choose_hint(status), advice = hint;
    if (may_repeat) {
        advice = is_kept ? MSG_TURNED_AWAY_ANSWERS_KEPT : MSG_PHONES_RELOAD;
    }
    const struct public_head head = {
        .title = text_get(LANG_ZH, title),
        .subtitle_html =
            html_format(html, "<span lang=\"en\">%s</span>", text_get(LANG_EN, title))};
    html->lang = LANG_ZH;
    public_frame_begin(
        html, &head,
        &(struct public_banner){.name = html_say(html, MSG_PHONES_STATION), .icon = "home"});
    html_write(html, "<div class=\"card\"><div class=\"body stack why\">");
    put_in_both(html, hint, advice);
    if (is_kept) {
        public_put_resend(html, form,
                          arena_printf(html->arena, "%s · %s", text_get(LANG_ZH, MSG_PHONES_RETRY),
                                       text_get(LANG_EN, MSG_PHONES_RETRY)));
    } else if (!is_missing && str_starts(visit->path, COUNTER_ROOT)) {
        html_write(html, "<p><a href=\"" COUNTER_ROOT "\">%s · <span lang=\"en\">%s</span></a></p>",
                   text_get(LANG_ZH, MSG_COUNTER_TO_DESK), text_get(LANG_EN, MSG_COUNTER_TO_DESK));
    }
    html_write(html, "</div></div>\n");
    (void)public_page_end(visit, status);
}

bool public_explain_refusal(struct http_request *request, int status, struct arena *arena,
                            struct http_answer *page)
{
    bool is_known = status == NOT_FOUND || status == WRONG_METHOD || status == TOO_LARGE ||
                    status == TOO_OFTEN || status == UNAVAILABLE;
    if (!is_known || !is_for_people(request)) {
        return false;
    }
    const struct http_sieve *remains = http_remains(request);
    const char *form = remains->is_overfull ? "" : remains->text;
    struct route_call call = {};
    struct public_visit visit;
    public_begin_refusal(&visit, &call, request);
    visit.lacks_photos = remains->lacks_files;
    if (is_for_phones(request->path)) {
        explain_to_resident(&visit, status, form, remains->is_overfull ? 0 : remains->len);
    } else {
        explain_in_both(&visit, status, form);
    }
    *page = call.answer;
    page->body = arena_strdup(arena, call.answer.body);
    arena_wipe(&call.arena);
    arena_fini(&call.arena);
    return true;
}

void public_refuse_large(struct http_request *request)
{
    SCOPED_SECRET_ARENA arena = {};
    struct http_answer page = {.status = TOO_LARGE};
    (void)public_explain_refusal(request, TOO_LARGE, &arena, &page);
    http_answer(request, &page);
}
