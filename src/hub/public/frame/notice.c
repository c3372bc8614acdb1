/* Short message pages for phones, such as errors, which also say what to do next. */
#include <string.h>

#include "base/str.h"
#include "core/i18n/msg/phone.h"
#include "core/i18n/msg/staff.h"
#include "hub/form/form.h"
#include "hub/public/frame/page.h"

constexpr int TOO_LARGE = 413;
constexpr int TOO_OFTEN = 429;
constexpr int UNAVAILABLE = 503;
/* The largest refused form that is still parsed when no reader thread handles it. Parsing then runs
 * on the listener's thread, which must stay quick. */
constexpr int UNREAD_FORM_MAX = 2 * 1024 * 1024;

static const struct {
    int status;
    enum msg title, hint;
} notices[] = {
    [NOTICE_NOT_FOUND] = {404, MSG_PHONES_NOT_FOUND, MSG_PHONES_NOT_FOUND_HINT},
    [NOTICE_OFF] = {403, MSG_PHONES_OFF, MSG_PHONES_OFF_HINT},
    [NOTICE_CROSS_SITE] = {403, MSG_PHONES_NOT_SENT, MSG_PHONES_CROSS_SITE_HINT},
    [NOTICE_BAD_FORM] = {400, MSG_PHONES_NOT_SENT, MSG_PHONES_BAD_FORM_HINT},
    [NOTICE_USED_UP] = {409, MSG_PHONES_NOT_SENT, MSG_PHONES_FORM_USED_UP},
    [NOTICE_BUSY] = {UNAVAILABLE, MSG_PHONES_BUSY, MSG_PHONES_BUSY_HINT},
    [NOTICE_NOT_STORED] = {UNAVAILABLE, MSG_PHONES_NOT_SENT, MSG_PHONES_NOT_STORED_HINT},
    [NOTICE_UNRECORDED] = {UNAVAILABLE, MSG_PHONES_UNRECORDED, MSG_PHONES_UNRECORDED_HINT},
};

/* URL-decodes the text. form.h decodes only field values, so the text is wrapped as the value of a
 * field "v". */
static const char *decode(struct arena *arena, const char *text, size_t len)
{
    return form_take_pasted(arena_printf(arena, "v=%.*s", (int)len, text), "v", true, arena);
}

void public_put_resend(struct html *html, const char *fields, const char *label)
{
    html_write(html, "<form method=\"post\">");
    for (const char *at = fields; *at != '\0'; at += *at == '&') {
        size_t len = strcspn(at, "&"), name_len = strcspn(at, "=&");
        const char *name = decode(html->arena, at, name_len);
        if (name_len < len && name[0] != '\0') {
            html_hidden(html, name, decode(html->arena, at + name_len + 1, len - name_len - 1));
        }
        at += len;
    }
    html_submit(html, label, "primary large full");
}

static bool has_photos(const struct public_visit *visit)
{
    return visit->form.files_n > 0 || visit->lacks_photos;
}

/* Returns whether an error page may offer to send the form again. Photos cannot be resent, so a
 * form with photos qualifies only if it also has answers to questions, whose field names begin with
 * "f.". */
static bool can_resend(const struct public_visit *visit)
{
    return visit->form.nonce[0] != '\0' &&
           (!has_photos(visit) || strstr(visit->form.fields, "&f.") != nullptr);
}

/* Offers to send the form again. It keeps its nonce, so resending cannot make a second op. A page
 * cannot hold the form's photos; only reloading sends them again. */
static void put_retry(struct public_visit *visit, bool may_reload)
{
    struct html *html = &visit->html;
    if (!visit->holds_answers) {
        html_write(
            html, "%s",
            html_some(html, "<p>%s</p>", may_reload ? html_say(html, MSG_PHONES_RELOAD) : ""));
        return;
    }
    html_write(html, "<p>%s</p>", html_say(html, MSG_TURNED_AWAY_ANSWERS_KEPT));
    public_put_resend(
        html, visit->form.fields,
        html_say(html, has_photos(visit) ? MSG_TURNED_AWAY_WITHOUT_PHOTOS : MSG_PHONES_RETRY));
    if (has_photos(visit) && may_reload) {
        html_write(html, "<p>%s</p>", html_say(html, MSG_TURNED_AWAY_RELOAD_FOR_PHOTOS));
    }
}

static enum route_next write_notice(struct public_visit *visit, int status, enum msg title,
                                    const char *hint)
{
    struct html *html = &visit->html;
    bool may_reload = status == UNAVAILABLE || status == TOO_OFTEN;
    bool may_retry = visit->is_post && (may_reload || (status == TOO_LARGE && has_photos(visit)));
    if (may_retry && visit->form.nonce[0] == '\0' && visit->call->body_len <= UNREAD_FORM_MAX) {
        public_read_refused_form(visit, visit->call->body, visit->call->body_len);
    }
    visit->holds_answers = may_retry && can_resend(visit);
    public_page_begin(visit, &(struct public_head){.title = html_say(html, title)});
    html_write(html, "<div class=\"card\"><div class=\"body stack\"><p>%s</p>", hint);
    if (may_retry) {
        put_retry(visit, may_reload);
    }
    html_write(html, "</div></div>\n");
    public_put_contact(visit);
    return public_page_end(visit, status);
}

enum route_next public_notice_with(struct public_visit *visit, int status, enum msg title,
                                   enum msg hint)
{
    return write_notice(visit, status, title, html_say(&visit->html, hint));
}

enum route_next public_notice(struct public_visit *visit, enum public_notice notice)
{
    return public_notice_with(visit, notices[notice].status, notices[notice].title,
                              notices[notice].hint);
}

enum route_next public_notice_too_large(struct public_visit *visit)
{
    struct html *html = &visit->html;
    const char *type = visit->origin.content_type;
    if (type != nullptr && str_starts(type, "application/x-www-form-urlencoded")) {
        return public_notice_with(visit, TOO_LARGE, MSG_PHONES_TOO_LARGE, MSG_TURNED_AWAY_TOO_LONG);
    }
    return write_notice(
        visit, TOO_LARGE, MSG_PHONES_TOO_LARGE,
        html_say(html, MSG_PHONES_TOO_LARGE_HINT, text_number(html->arena, PUBLIC_UPLOAD_MB)));
}

enum route_next public_notice_too_often(struct public_visit *visit, int wait_s)
{
    struct html *html = &visit->html;
    const char *minutes = text_number(html->arena, (wait_s + 59) / 60);
    (void)write_notice(visit, TOO_OFTEN, MSG_PHONES_TOO_OFTEN,
                       html_say(html, MSG_PHONES_TOO_OFTEN_HINT, minutes));
    visit->call->answer.retry_after_s = wait_s;
    return ROUTE_ANSWERS;
}
