#include "hub/public/television/page.h"

#include <string.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/content/catalogue/look.h"
#include "core/i18n/msg/television.h"
#include "core/store/ops/parts.h"
#include "hub/html/drawings.h"
#include "hub/html/palette.h"
#include "hub/public/files.h"
#include "lib/image/picture.h"
#include "service/describe/scene.h"

constexpr int FINE = 200;
constexpr int NOT_FOUND = 404;

static const char *const part_ids[TELEVISION_PARTS] = {
    [TELEVISION_HEAD] = "head", [TELEVISION_EVENTS] = "events",   [TELEVISION_SHEETS] = "sheets",
    [TELEVISION_CALL] = "call", [TELEVISION_NOTICES] = "notices", [TELEVISION_LEAVE] = "leave",
};

/* The Content-Security-Policy allows inline scripts, because television browsers from before 2015
 * do not support script hashes and would not run the script. */
static const char policy[] =
    "default-src 'none'; img-src 'self'; connect-src 'self'; style-src 'unsafe-inline'; "
    "script-src 'unsafe-inline'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

/* ---- building the page ---- */

static const char *make_digest(const struct env *env, struct arena *arena, const char *text)
{
    constexpr size_t KEPT = 8;
    unsigned char hash[HASH_SIZE];
    char *digest = arena_alloc(arena, 2 * KEPT + 1);
    env->hash(env->ctx, text, strlen(text), hash);
    hex_encode(hash, KEPT, digest);
    return digest;
}

/* Returns the stylesheet with explicit rules for the station's colours, because old televisions do
 * not support CSS variables. */
static const char *make_css(const struct describer *by)
{
    const struct palette palette =
        palette_find(look_find_colour(by->catalogue, by->station->id), by->arena);
    const struct described_scene scene = describe_scene(by);
    return arena_printf(by->arena,
                        "%sbody{background:%s}#head{background:%s}.when,.tag.good{color:%s}"
                        ".tag.good{background:%s}.scene{background:%s;color:%s}",
                        public_television_css, palette.page, palette.head, palette.deep,
                        palette.tint, palette_write(scene.sky, by->arena),
                        palette_write(scene.accent, by->arena));
}

bool television_page_make(struct html html, const struct env *env,
                          const struct television_address *address, struct television_page *out)
{
    const struct catalogue *catalogue = store_catalogue(html.store);
    *out = (struct television_page){
        .html = html,
        .code = address->code,
        .by = {.catalogue = catalogue,
               .station = catalogue_find_station(catalogue, address->station),
               .read_on = READ_ON_KIOSK,
               .lang = html.lang,
               .now = html.now,
               .arena = html.arena}};
    if (out->by.station == nullptr) {
        return false;
    }
    out->hall = describe_hall(&out->by, html.store);
    television_lay_out(out);
    buf_fini(&out->html.out);
    out->css = make_css(&out->by);
    out->frame = make_digest(env, html.arena,
                             arena_printf(html.arena, "%s%s", out->css, public_television_js));
    out->version = out->frame;
    for (size_t i = 0; i < TELEVISION_PARTS; i++) {
        if (markup_is_empty(out->parts[i])) {
            out->parts[i] = MARKUP("");
        }
        out->version = make_digest(
            env, html.arena, arena_printf(html.arena, "%s%s", out->version, out->parts[i].html));
    }
    return true;
}

/* ---- answering ---- */

static struct http_answer answer_with_page(int status, struct markup page)
{
    return (struct http_answer){.status = status,
                                .type = "text/html; charset=utf-8",
                                .body = page.html,
                                .body_len = strlen(page.html),
                                .policy = policy};
}

struct http_answer television_refuse(struct arena *arena, int status, enum msg why)
{
    struct html html = {.arena = arena};
    return answer_with_page(
        status, html_format(&html,
                            "<!doctype html><html lang=\"zh-CN\"><meta charset=\"utf-8\">"
                            "<title>%s</title><h1>%s</h1><p lang=\"en\">%s</p></html>\n",
                            text_get(LANG_ZH, MSG_TELEVISION_TITLE), text_get(LANG_ZH, why),
                            text_get(LANG_EN, why)));
}

/* Returns the CSS classes of the element `screen`, which tell the stylesheet whether a called queue
 * number and notices are shown. */
static const char *name_layout(const struct television_page *page)
{
    return arena_printf(page->html.arena, "%s %s",
                        page->hall.call.number != nullptr ? "with-call" : "no-call",
                        page->hall.notices.n > 0 ? "with-notices" : "no-notices");
}

static struct http_answer answer_whole(struct television_page *page)
{
    struct html *html = &page->html;
    bool is_english = html->lang == LANG_EN;
    const char *news = arena_printf(html->arena, "%s" TELEVISION_NEWS "?lang=%s", page->code,
                                    is_english ? "en" : "zh");
    html_write(html,
               "<!doctype html><html lang=\"%s\"><head><meta charset=\"utf-8\">"
               "<meta name=\"viewport\" content=\"width=device-width\"><title>%s</title>"
               "<style>%s</style></head><body>"
               "<div id=\"screen\" class=\"%s\" data-news=\"%s\" data-frame=\"%s\">\n",
               is_english ? "en" : "zh-CN", page->hall.station, markup_trust(page->css),
               name_layout(page), news, page->frame);
    for (size_t i = 0; i < TELEVISION_PARTS; i++) {
        html_write(html, "<div id=\"%s\">%s</div>\n", part_ids[i], page->parts[i]);
    }
    html_write(html,
               "<p id=\"lost\">%s</p><p id=\"gone\">%s</p><p id=\"revoked\">%s</p></div>\n"
               "<script>%s</script></body></html>\n",
               html_say(html, MSG_TELEVISION_LOST), html_say(html, MSG_TELEVISION_GONE),
               html_say(html, MSG_TELEVISION_REVOKED), markup_trust(public_television_js));
    const struct markup whole = html_cut(html, 0);
    buf_fini(&html->out);
    return answer_with_page(FINE, whole);
}

static struct http_answer answer_news(const struct television_page *page)
{
    json_auto_t *parts = json_object();
    for (size_t i = 0; i < TELEVISION_PARTS; i++) {
        json_object_set_new(parts, part_ids[i], json_string(page->parts[i].html));
    }
    json_auto_t *news = json_pack("{ss ss ss sO}", "version", page->version, "frame", page->frame,
                                  "layout", name_layout(page), "parts", parts);
    size_t len = json_dumpb(news, nullptr, 0, JSON_COMPACT);
    char *body = arena_alloc(page->html.arena, len + 1);
    (void)json_dumpb(news, body, len, JSON_COMPACT);
    return (struct http_answer){
        .status = FINE, .type = "application/json; charset=utf-8", .body = body, .body_len = len};
}

static bool has_hash(const struct photo *photo, const char *hash)
{
    return photo != nullptr && str_equal(photo->picture, hash);
}

static bool shows_picture(const struct described_hall *hall, const char *hash)
{
    bool is_shown = has_hash(hall->logo, hash);
    for (size_t i = 0; i < hall->events.n; i++) {
        is_shown = is_shown || has_hash(hall->events.lines[i].cover.photo, hash);
    }
    for (size_t i = 0; i < hall->posters.n; i++) {
        is_shown = is_shown || has_hash(hall->posters.lines[i].photo, hash);
    }
    return is_shown;
}

static struct http_answer answer_picture(const struct television_page *page, const char *hash)
{
    struct arena *arena = page->html.arena;
    struct http_answer answer = television_refuse(arena, NOT_FOUND, MSG_TELEVISION_UNKNOWN);
    SCOPED_BUF bytes = {};
    int64_t size = 0;
    if (shows_picture(&page->hall, hash) &&
        picture_get(page->html.store, hash, 0, PICTURE_PACKED_MAX, &bytes, &size) &&
        bytes.len > 1) {
        answer = (struct http_answer){
            .status = FINE,
            .type = bytes.data[1] == 'P' ? "image/png" : "image/jpeg",
            .body = memcpy(arena_alloc(arena, bytes.len), bytes.data, bytes.len),
            .body_len = bytes.len,
            .is_immutable = true};
    }
    return answer;
}

struct http_answer television_page_answer(struct television_page *page, const char *rest)
{
    constexpr int SEE_OTHER = 303;
    if (rest[0] == '\0') {
        return answer_whole(page);
    }
    if (str_equal(rest, TELEVISION_NEWS)) {
        return answer_news(page);
    }
    if (str_starts(rest, TELEVISION_PICTURE)) {
        return answer_picture(page, rest + strlen(TELEVISION_PICTURE));
    }
    /* Redirect to the address without the trailing slash, which the page's relative links need. */
    if (str_equal(rest, "/")) {
        return (struct http_answer){.status = SEE_OTHER,
                                    .body = "",
                                    .location = arena_printf(page->html.arena, "/%s", page->code)};
    }
    const struct counter_file *drawing = drawing_find(rest + 1);
    if (drawing == nullptr) {
        return television_refuse(page->html.arena, NOT_FOUND, MSG_TELEVISION_UNKNOWN);
    }
    return (struct http_answer){.status = FINE,
                                .type = drawing->type,
                                .body = drawing->data,
                                .body_len = drawing->len,
                                .is_immutable = true};
}
