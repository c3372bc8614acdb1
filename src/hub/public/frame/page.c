#include "hub/public/frame/page.h"

#include <stdio.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "base/url.h"
#include "core/content/catalogue/look.h"
#include "core/fleet/safekeeping.h"
#include "core/i18n/msg/administration.h"
#include "core/i18n/msg/common.h"
#include "core/i18n/msg/phone.h"
#include "core/staff/slip_code.h"
#include "hub/html/drawings.h"
#include "hub/html/limit.h"
#include "hub/html/palette.h"
#include "hub/public/files.h"
#include "service/public/station_pages.h"
#include "service/staff_api/token.h"

#define POLICY                                                                                     \
    "default-src 'none'; style-src 'unsafe-inline'; img-src 'self' data:; form-action 'self'; "    \
    "base-uri 'none'; frame-ancestors 'self'"

/* The query parameter that a form adds to its action URL, to make it differ from the page's URL. A
 * browser drops its cached copy of a page when it posts to exactly that page's URL. */
#define SENT "sent"

constexpr int SEE_OTHER = 303;

/* ---- addresses ---- */

static const char *link_in(const struct public_visit *visit, const char *path, enum lang lang)
{
    size_t len = strcspn(path, "#");
    const char *choice = "";
    if (lang != LANG_ZH) {
        choice = memchr(path, '?', len) != nullptr ? "&lang=en" : "?lang=en";
    }
    return arena_printf(visit->html.arena, "%s%.*s%s%s", visit->root, (int)len - 1, path + 1,
                        choice, path + len);
}

const char *public_link(const struct public_visit *visit, const char *path)
{
    return link_in(visit, path, visit->html.lang);
}

const char *public_picture_link(const struct public_visit *visit, const struct photo *photo)
{
    if (photo == nullptr) {
        return nullptr;
    }
    const char *path =
        arena_printf(visit->html.arena, STATION_PAGES_PATH "%s/" PUBLIC_PICTURE_WORD "/%s",
                     visit->station->id, photo->picture);
    return link_in(visit, path, LANG_ZH);
}

const char *public_drawing_link(const struct public_visit *visit, const char *folder,
                                const char *name)
{
    const char *path = arena_printf(visit->html.arena, STATION_PAGES_PATH "%s/%s/%s.svg",
                                    visit->station->id, folder, name);
    return link_in(visit, path, LANG_ZH);
}

const char *public_own_path(const struct public_visit *visit)
{
    struct arena *arena = visit->html.arena;
    const char *path = url_encode(arena, visit->path, "/");
    char separator = '?';
    SCOPED_SECRET_BUF query = {};
    for (const struct route_value *one = visit->call->query; one != nullptr; one = one->next) {
        if (!str_equal(one->name, "lang") && !str_equal(one->name, SENT)) {
            buf_printf(&query, "%c%s=%s", separator, url_encode(arena, one->name, ""),
                       url_encode(arena, one->value, ""));
            separator = '&';
        }
    }
    return arena_printf(arena, "%s%s", path, query.len > 0 ? query.data : "");
}

enum route_next public_redirect(struct public_visit *visit, const char *path)
{
    (void)route_answer(visit->call, SEE_OTHER, "text/plain; charset=utf-8", "");
    visit->call->answer.location = public_link(visit, path);
    return ROUTE_ANSWERS;
}

const char *public_ticket_path(const struct public_visit *visit, const char *number,
                               enum ticket_kind kind, enum verdict_code verdict)
{
    const struct desk desk = {.store = visit->html.store, .keys = visit->call->host->keys};
    struct ticket said = {.kind = kind, .issued_at = visit->html.now, .verdict = verdict};
    char token[TOKEN_TEXT_SIZE] = "";
    struct slip_issue issue;
    if (slip_issue_find(desk.store, number, &issue)) {
        said.issued_at = slip_issue_date(&issue, COPY_OWN);
    }
    str_copy(said.number, sizeof said.number, number);
    (void)token_make(&desk, &said, token); /* Making the token cannot fail with the hub's keys. */
    return arena_printf(visit->html.arena, "/T/%s.%s", number, token);
}

/* ---- parts ---- */

static void make_nonce(const struct public_visit *visit, char out[PUBLIC_NONCE_SIZE])
{
    const struct env *env = visit->call->host->env;
    unsigned char bytes[PUBLIC_NONCE_SIZE / 2];
    env->random(env->ctx, bytes, sizeof bytes);
    hex_encode(bytes, sizeof bytes, out);
}

/* Opens a form with this nonce, or with a new one if `nonce` is NULL. */
static void put_form(struct public_visit *visit, const char *path, const char *classes,
                     bool has_photos, const char *nonce)
{
    struct html *html = &visit->html;
    char made[PUBLIC_NONCE_SIZE];
    make_nonce(visit, made);
    html_write(html, "<form method=\"post\" action=\"%s\"%a%a>", public_link(visit, path),
               html_attribute(html, "class", classes),
               html_attribute(html, "enctype", has_photos ? "multipart/form-data" : nullptr));
    html_hidden(html, PUBLIC_NONCE_FIELD, nonce != nullptr ? nonce : made);
}

void public_put_form(struct public_visit *visit, const char *path, const char *classes,
                     bool has_photos)
{
    put_form(visit, path, classes, has_photos, nullptr);
}

void public_put_entry_form(struct public_visit *visit, const char *classes, bool has_photos)
{
    const char *path = public_own_path(visit);
    /* The browser may keep a fresh form for Back, because it holds nothing personal yet. */
    visit->is_kept_for_back = !visit->is_post;
    put_form(visit,
             arena_printf(visit->html.arena, "%s%c" SENT "=1", path,
                          strchr(path, '?') != nullptr ? '&' : '?'),
             classes, has_photos, visit->is_post ? visit->form.nonce : nullptr);
}

const char *public_find_home(const struct public_visit *visit)
{
    return visit->is_on && visit->station != nullptr
               ? arena_printf(visit->html.arena, STATION_PAGES_PATH "%s", visit->station->id)
               : nullptr;
}

void public_put_home(struct public_visit *visit)
{
    struct html *html = &visit->html;
    const char *home = public_find_home(visit);
    if (home != nullptr) {
        html_write(html,
                   "<div class=\"card\"><ul class=\"rows\">"
                   "<li>%s<a class=\"open grow\" href=\"%s\">%s</a>%s</li></ul></div>\n",
                   markup_icon(html, "home"), public_link(visit, home),
                   html_say(html, MSG_PHONES_STATION_PAGES),
                   markup_icon_as(html, "next", "i caret"));
    }
}

void public_add_script(struct public_visit *visit, const char *script)
{
    visit->script = arena_printf(visit->html.arena, "%s%s",
                                 visit->script != nullptr ? visit->script : "", script);
}

static const char *format_moment(const struct html *html, instant at)
{
    return arena_printf(html->arena, "%s %s", text_day(html->arena, html->lang, at),
                        text_clock(html->arena, at));
}

void public_put_loss(struct public_visit *visit)
{
    struct html *html = &visit->html;
    struct restore_loss loss;
    if (restore_loss_read(html->store, html->now, &loss)) {
        html_notice(html, "warn",
                    html_say(html, MSG_HEALTH_LOSS_POSSIBLE, format_moment(html, loss.from),
                             format_moment(html, loss.to)));
    }
}

/* ---- the page ---- */

static const char *tag_language(enum lang lang)
{
    return lang == LANG_EN ? "en" : "zh-CN";
}

static struct markup make_logo(struct html *html, const struct public_banner *banner)
{
    return html_some(html, "<img class=\"logo\" src=\"%s\" alt=\"\">", banner->logo);
}

/* Returns the station's name for the header, as a link if the station has a home page. */
static struct markup make_name(struct html *html, const struct public_banner *banner)
{
    if (banner->home != nullptr) {
        return html_format(
            html, "<a class=\"home line grow\" href=\"%s\">%s%s<b class=\"grow\">%s</b></a>",
            banner->home, markup_icon(html, "back"), make_logo(html, banner), banner->name);
    }
    return html_format(html, "%s<b class=\"grow\">%s</b>",
                       banner->logo != nullptr ? make_logo(html, banner)
                                               : markup_icon(html, banner->icon),
                       banner->name);
}

static void put_header(struct html *html, const struct public_head *head,
                       const struct public_banner *banner)
{
    enum lang other = html->lang == LANG_ZH ? LANG_EN : LANG_ZH;
    struct markup language =
        html_some(html, "<a href=\"%s\" lang=\"%s\">%s</a>", banner->other_language,
                  tag_language(other), text_get(other, MSG_LANG_NAME));
    struct markup subtitle = html_format(html, "%s%s", html_some(html, "<p>%s</p>", head->subtitle),
                                         html_some(html, "<p>%s</p>", head->subtitle_html));
    if (head->is_front) {
        html_write(html,
                   "<header class=\"front\"><div class=\"line\">%s<div class=\"grow\"><h1>%s</h1>"
                   "%s</div>%s</div>%s</header>\n",
                   make_logo(html, banner), banner->name, subtitle, language, head->picture);
        return;
    }
    html_write(html,
               "<header%a><div class=\"line\">%s%s</div>%s<div class=\"title\">%s"
               "<div class=\"grow\"><h1>%s</h1>%s%s</div></div></header>\n",
               html_attribute(html, "class", banner->classes), make_name(html, banner), language,
               head->picture, markup_icon(html, head->icon), head->title, head->tag, subtitle);
}

/* Writes the document's head and the page header. With the referrer policy "same-origin", browsers
 * send the Origin header with the hub's own forms, but never tell another site the page's URL,
 * which may contain a signed token. */
void public_frame_begin(struct html *html, const struct public_head *head,
                        const struct public_banner *banner)
{
    html_write(html,
               "<!doctype html>\n<html lang=\"%s\"><head><meta charset=\"utf-8\">"
               "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">"
               "<meta name=\"robots\" content=\"noindex\"><meta name=\"referrer\" content=\"%s\">"
               "%s<title>%s · %s</title><style>%s%s%s</style>%s</head>\n<body%a>",
               tag_language(html->lang), banner->is_sealed ? "no-referrer" : "same-origin",
               banner->is_sealed ? MARKUP("") : MARKUP("<link rel=\"icon\" href=\"data:,\">"),
               head->title, banner->name, markup_trust(public_frame_css), markup_trust(head->css),
               markup_trust(banner->colours), banner->first_script,
               html_attribute(html, "class", head->is_docked ? "docked" : nullptr));
    html_write(html, "<div class=\"old-browser\">%s</div>", html_say(html, MSG_PHONES_OLD_BROWSER));
    put_header(html, head, banner);
    html_write(html, "<main class=\"stack\">\n");
}

/* Returns the CSS variables of a colour theme, or NULL for green, which is the default in
 * frame.css. */
static const char *write_colours(struct arena *arena, enum look_colour which)
{
    if (which == LOOK_GREEN) {
        return nullptr;
    }
    const struct palette palette = palette_find(which, arena);
    return arena_printf(arena,
                        ":root{--page:%s;--head:%s;--deep:%s;--dark:%s;--tint:%s;--mid:%s;"
                        "--fill:%s;--on-fill:%s;--fill-edge:%s}%s",
                        palette.page, palette.head, palette.deep, palette.dark, palette.tint,
                        palette.mid, palette.fill, palette.on_fill, palette.fill_edge,
                        which == LOOK_RED_GOLD ? public_red_gold_css : "");
}

static void add_look(const struct public_visit *visit, struct public_banner *banner)
{
    const struct catalogue *catalogue = store_catalogue(visit->html.store);
    banner->logo = public_picture_link(visit, look_find_logo(catalogue, visit->station->id));
    banner->colours =
        write_colours(visit->html.arena, look_find_colour(catalogue, visit->station->id));
}

void public_page_begin(struct public_visit *visit, const struct public_head *head)
{
    struct html *html = &visit->html;
    enum lang other = html->lang == LANG_ZH ? LANG_EN : LANG_ZH;
    struct public_banner banner = {
        .name = visit->station != nullptr ? text_in(visit->station->name, html->lang)
                                          : html_say(html, MSG_PHONES_STATION),
        .icon = "home",
        .home = head->home != nullptr ? public_link(visit, head->home) : nullptr,
        .other_language =
            visit->holds_answers ? nullptr : link_in(visit, public_own_path(visit), other)};
    if (visit->station != nullptr && html->store != nullptr) {
        add_look(visit, &banner);
        if (head->is_front && banner.logo == nullptr) {
            banner.logo = public_drawing_link(visit, DRAWINGS_SCENES, DRAWINGS_LOGO);
        }
    }
    visit->is_stamped = head->is_personal || head->home != nullptr;
    if (visit->is_stamped) {
        const char *home = public_find_home(visit);
        banner.first_script = html_format(
            html, "<script%a>%s</script>",
            html_attribute(html, "data-home", home != nullptr ? public_link(visit, home) : nullptr),
            markup_trust(public_history_js));
    }
    visit->script = head->script;
    (void)html_cut(html, 0);
    public_frame_begin(html, head, &banner);
}

enum route_next public_page_end(struct public_visit *visit, int status)
{
    struct html *html = &visit->html;
    html_write(html, "</main>");
    if (html_has_limit(html)) {
        public_add_script(visit, public_limit_js);
    }
    const char *allowed = visit->is_stamped
                              ? arena_printf(html->arena, " 'sha256-%s'", public_history_js_sha256)
                              : "";
    /* words.js only improves line breaks, so it is added only to pages that have a script
     * anyway. */
    if (visit->is_stamped || visit->script != nullptr) {
        html_write(html, "<script>%s</script>", markup_trust(public_words_js));
        allowed = arena_printf(html->arena, "%s 'sha256-%s'", allowed, public_words_js_sha256);
    }
    const char *policy = POLICY;
    if (visit->script != nullptr || visit->has_photo_field) {
        char nonce[PUBLIC_NONCE_SIZE];
        make_nonce(visit, nonce);
        if (visit->has_photo_field) {
            /* `new DataTransfer()` throws in a browser that cannot put files into a form, which
             * then keeps the plain file fields. */
            html_write(html, "<script nonce=\"%s\">new DataTransfer();%s%s</script>", nonce,
                       markup_trust(public_photos_js), markup_trust(public_photo_form_js));
        }
        if (visit->script != nullptr) {
            html_write(html, "<script nonce=\"%s\">%s</script>", nonce,
                       markup_trust(visit->script));
        }
        (void)snprintf(visit->policy, sizeof visit->policy,
                       POLICY "; connect-src 'self'; script-src 'nonce-%s'%s", nonce, allowed);
        policy = visit->policy;
    } else if (visit->is_stamped) {
        (void)snprintf(visit->policy, sizeof visit->policy, POLICY "; script-src%s", allowed);
        policy = visit->policy;
    }
    (void)route_answer(visit->call, status, "text/html; charset=utf-8", html_end(html));
    visit->call->answer.policy = policy;
    visit->call->answer.is_kept_for_back = visit->is_kept_for_back;
    return ROUTE_ANSWERS;
}
