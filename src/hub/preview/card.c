#include "hub/preview/card.h"

#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "base/log.h"
#include "base/str.h"
#include "core/content/diff/copy.h"
#include "core/i18n/msg/editing.h"
#include "core/i18n/msg/editor.h"
#include "hub/html/components.h"

#define LOG_MODULE "preview"
#define GAP MARKUP("<span data-undrawn></span>")

/* The preview report has four variants: Chinese before English, and the normal type size before the
 * large one. */
constexpr int LOOKS = 4;
constexpr int MISFITS_SHOWN = 8;

struct drawn {
    const json_t *looks;
    const char *key, *input;
    struct preview_screen screen;
};

enum msg preview_outcome_message(enum preview_outcome outcome)
{
    switch (outcome) {
    case PREVIEW_MISSING:
        return MSG_PREVIEW_CARD_MISSING;
    case PREVIEW_BUSY:
        return MSG_PREVIEW_CARD_BUSY;
    case PREVIEW_UNKNOWN:
        return MSG_PREVIEW_CARD_EXPIRED;
    default:
        return MSG_PREVIEW_CARD_FAILED;
    }
}

static const char *lang_word(size_t look)
{
    return look / 2 == 0 ? "zh" : "en";
}

static const char *size_word(size_t look)
{
    return look % 2 == 0 ? "normal" : "large";
}

static const char *look_name(const struct html *html, size_t look)
{
    return text_word(html->lang, "preview_look",
                     arena_printf(html->arena, "%s_%s", lang_word(look), size_word(look)));
}

static const json_t *pages_of(const struct drawn *drawn, size_t look)
{
    return json_object_get(json_array_get(drawn->looks, look), "pages");
}

static const char *page_name(const struct html *html, size_t look, size_t page)
{
    return html_say(html, MSG_PREVIEW_CARD_PAGE, look_name(html, look), page + 1);
}

/* Writes one radio button of the card. It names a form that does not exist, so that no form around
 * the card submits it. */
static void put_choice(struct html *html, const char *group, const char *value, bool is_chosen)
{
    html_choose(html, (struct web_choice){html_say_word(html, "preview_choice", value),
                                          arena_printf(html->arena, "preview-%s", group),
                                          .classes = "little", .is_chosen = is_chosen,
                                          .more = html_attributes(
                                              html, " form=\"preview\" id=\"preview-%s\"", value)});
}

static void put_choices(struct html *html, const char *group, const char *first, const char *second)
{
    html_write(html, "<fieldset class=\"choices preview-%s\"><legend class=\"unseen\">%s</legend>",
               group, html_say_word(html, "preview_choice", group));
    put_choice(html, group, first, true);
    put_choice(html, group, second, false);
    html_write(html, "</fieldset>\n");
}

static const char *picture_link(const struct html *html, const struct drawn *drawn, size_t look,
                                size_t page)
{
    return arena_printf(html->arena, COUNTER_ROOT PREVIEW_PICTURES "%s/%s/%s/%zu", drawn->key,
                        lang_word(look), size_word(look), page + 1);
}

/* Writes links to the preview's further pages. They are links rather than images, so that only the
 * first page of each of the four variants is rendered at first. Without JavaScript they open in a
 * new tab. */
static void put_page_links(struct html *html, const struct drawn *drawn, size_t look)
{
    size_t n = json_array_size(pages_of(drawn, look));
    if (n < 2) {
        return;
    }
    html_write(html, "<p class=\"preview-pages\">");
    for (size_t page = 0; page < n; page++) {
        html_write(
            html,
            "<a aria-label=\"%s\" id=\"preview-page-%d-%d\" href=\"%s\" target=\"_blank\"%a>%d</a>",
            page_name(html, look, page), look, page, picture_link(html, drawn, look, page),
            html_attribute(html, "aria-current", page == 0 ? "true" : nullptr), page + 1);
    }
    html_write(html, "</p>\n");
}

static void put_texts(struct html *html, const struct drawn *drawn, size_t look)
{
    const json_t *pages = pages_of(drawn, look);
    html_write(html, "<details id=\"preview-texts-%d\"><summary>%s</summary><ol lang=\"%s\">", look,
               html_say(html, MSG_PREVIEW_CARD_TEXTS), look / 2 == 0 ? "zh-CN" : "en");
    for (size_t page = 0; page < json_array_size(pages); page++) {
        const json_t *texts = json_object_get(json_array_get(pages, page), "texts");
        html_write(html, "<li>");
        for (size_t i = 0; i < json_array_size(texts); i++) {
            const json_t *text = json_array_get(texts, i);
            html_write(html, "%s%s", i > 0 && json_string_length(text) > 0 ? " / " : "",
                       json_string_value(text));
        }
        html_write(html, "</li>\n");
    }
    html_write(html, "</ol></details>");
}

static void put_look(struct html *html, const struct drawn *drawn, size_t look)
{
    const char *link = picture_link(html, drawn, look, 0);
    html_write(html, "<div class=\"preview-look %s %s\">", lang_word(look), size_word(look));
    if (str_equal(size_word(look), "large")) {
        html_write(html, "<p class=\"hint\">%s</p>", html_say(html, MSG_PREVIEW_CARD_LARGE));
    }
    html_write(html,
               "<a class=\"preview-screen\" href=\"%s\" target=\"_blank\">"
               "<img loading=\"lazy\" src=\"%s\" width=\"%d\" height=\"%d\" alt=\"%s\"></a>\n",
               link, link, drawn->screen.width_px, drawn->screen.height_px,
               page_name(html, look, 0));
    put_page_links(html, drawn, look);
    if (json_is_true(json_object_get(json_array_get(drawn->looks, look), "has_more"))) {
        html_write(html, "<p class=\"hint\">%s</p>", html_say(html, MSG_PREVIEW_CARD_HAS_MORE));
    }
    put_texts(html, drawn, look);
    html_write(html, "</div>\n");
}

/* ---- the texts that do not fit ---- */

static enum msg choose_misfit_message(const char *problem)
{
    if (str_equal(problem, "cut")) {
        return MSG_PREVIEW_CARD_CUT;
    }
    if (str_equal(problem, "long_name")) {
        return MSG_PREVIEW_TILE_LONG_NAME;
    }
    return MSG_PREVIEW_CARD_OVERFLOW;
}

/* Returns a JSON object whose keys are the texts that do not fit on the previewed screen. Each
 * value is a sentence about the first page on which that text does not fit. */
static json_t *gather_misfits(const struct html *html, const struct drawn *drawn)
{
    json_t *all = json_object();
    for (size_t look = 0; look < LOOKS; look++) {
        const json_t *pages = pages_of(drawn, look);
        for (size_t page = 0; page < json_array_size(pages); page++) {
            const json_t *misfits = json_object_get(json_array_get(pages, page), "misfits");
            for (size_t i = 0; i < json_array_size(misfits); i++) {
                const json_t *misfit = json_array_get(misfits, i);
                const char *text = json_word(misfit, "text");
                enum msg msg = choose_misfit_message(json_word(misfit, "problem"));
                if (json_object_get(all, text) == nullptr) {
                    json_object_set_new(all, text,
                                        json_string(text_fmt(html->arena, html->lang, msg,
                                                             page_name(html, look, page), text)));
                }
            }
        }
    }
    return all;
}

static bool is_written(const json_t *written, const char *text)
{
    const char *own = nullptr;
    json_t *unused = nullptr;
    json_object_foreach((json_t *)written, own, unused)
    {
        if (strstr(text, own) != nullptr || strstr(own, text) != nullptr) {
            return true;
        }
    }
    return false;
}

/* `misfits` holds the texts that do not fit on the previewed screen. Moves those that this staff
 * member did not write into a new JSON object, which the caller owns. */
static json_t *take_others(const struct drawn *drawn, json_t *misfits)
{
    json_auto_t *input = json_object_size(misfits) > 0
                             ? json_loads(drawn->input, JSON_DISABLE_EOF_CHECK, nullptr)
                             : nullptr;
    const json_t *written = json_object_get(input, PREVIEW_WRITTEN);
    json_t *others = json_object(), *sentence = nullptr;
    const char *text = nullptr;
    void *next = nullptr;
    json_object_foreach_safe(misfits, next, text, sentence)
    {
        if (written != nullptr && !is_written(written, text)) {
            json_object_set(others, text, sentence);
            json_object_del(misfits, text);
        }
    }
    return others;
}

static struct markup list_misfits(struct html *html, json_t *misfits)
{
    size_t mark = html_mark(html), shown = 0;
    for (void *at = json_object_iter(misfits); at != nullptr && shown++ < MISFITS_SHOWN;
         at = json_object_iter_next(misfits, at)) {
        html_write(html, "<li>%s</li>", json_string_value(json_object_iter_value(at)));
    }
    return html_format(html, "<ul>%s</ul>", html_cut(html, mark));
}

/* Lists the texts that do not fit the screen. The staff member's own texts are shown as a warning,
 * and the others are collapsed. */
static void put_misfits(struct html *html, const struct drawn *drawn)
{
    json_auto_t *own = gather_misfits(html, drawn);
    json_auto_t *others = take_others(drawn, own);
    size_t n = json_object_size(others);
    if (json_object_size(own) > 0) {
        html_write(html, "<div class=\"preview-misfits\"><b>%s</b>%s</div>",
                   html_say(html, MSG_PREVIEW_CARD_MISFITS, json_object_size(own)),
                   list_misfits(html, own));
    } else {
        html_write(html, "<p class=\"preview-fits\">%s</p>",
                   html_say(html, n > 0 ? MSG_PREVIEW_OWN_FITS : MSG_PREVIEW_CARD_FITS));
    }
    if (n > 0) {
        html_write(html,
                   "<details id=\"preview-others\" class=\"preview-others\"><summary>%s</summary>%s"
                   "</details>",
                   html_say(html, MSG_PREVIEW_OWN_OTHERS, n), list_misfits(html, others));
    }
}

/* ---- the card ---- */

static void put_drawn(struct html *html, const struct drawn *drawn, instant at)
{
    put_choices(html, "size", "normal", "large");
    html_write(html, "</div>\n");
    for (size_t look = 0; look < LOOKS; look++) {
        put_look(html, drawn, look);
    }
    html_write(html, "<div class=\"preview-verdict\" role=\"status\">");
    put_misfits(html, drawn);
    html_write(html, "</div>\n<div class=\"preview-foot\">");
    bool is_zh = html->lang == LANG_ZH;
    put_choices(html, "lang", is_zh ? "zh" : "en", is_zh ? "en" : "zh");
    const char *size =
        arena_printf(html->arena, "%d×%d", drawn->screen.width_px, drawn->screen.height_px);
    enum msg screen =
        drawn->screen.is_known ? MSG_PREVIEW_CARD_SCREEN : MSG_PREVIEW_CARD_USUAL_SCREEN;
    html_write(html, "<p class=\"hint\">%s</p></div>\n",
               html_say(html, screen, text_moment(html->arena, html->lang, at, html->now), size));
}

static void put_no_picture(struct html *html, enum msg why)
{
    html_write(html,
               "</div><div class=\"preview-verdict\" role=\"status\">"
               "<p class=\"preview-none\">%s</p></div>\n",
               html_say(html, why));
}

/* Writes the card's body. It first closes the card's head, which the caller has opened. */
static void put_body(struct html *html, const struct preview_order *order, bool has_time)
{
    char key[PREVIEW_KEY_SIZE] = "";
    struct preview_bytes bytes = {};
    enum preview_outcome outcome =
        has_time ? previews_report(order->previews, order->member, order->input, html->lang, key,
                                   html->arena, &bytes)
                 : PREVIEW_BUSY;
    json_auto_t *report =
        outcome == PREVIEW_DONE ? json_loadb(bytes.data, bytes.len, 0, nullptr) : nullptr;
    struct drawn drawn = {json_object_get(report, "variants"), key, order->input, order->screen};
    if (json_array_size(drawn.looks) == LOOKS) {
        put_drawn(html, &drawn, json_integer_value(json_object_get(report, "at")));
    } else {
        if (outcome == PREVIEW_DONE) {
            LOG_ERR("the report of yizhan-preview cannot be read");
        }
        put_no_picture(html, preview_outcome_message(outcome));
    }
}

static void order_body(struct html *html, const struct preview_card *card)
{
    struct preview_order order = {.previews = card->previews,
                                  .lang = html->lang,
                                  .screen = preview_find_screen(html->store, card->request.station),
                                  .now = html->now};
    str_copy(order.member, sizeof order.member, card->member);
    order.input =
        xstrdup(preview_request_write(&card->request, order.screen, html->store, html->arena));
    if (card->order != nullptr) {
        free(card->order->input);
        *card->order = order;
        html_write(html, "%s", GAP);
    } else {
        put_body(html, &order, true);
        free(order.input);
    }
}

const char *preview_card_fill(const struct preview_order *order, bool has_time, const char *page,
                              struct arena *arena)
{
    const char *gap = strstr(page, GAP.html);
    if (gap == nullptr) {
        return page; /* There is no placeholder, because an error page has replaced the page. */
    }
    struct html html = {.arena = arena, .lang = order->lang, .now = order->now};
    put_body(&html, order, has_time);
    const char *body = html_cut(&html, 0).html;
    buf_fini(&html.out);
    return arena_printf(arena, "%.*s%s%s", (int)(gap - page), page, body, gap + strlen(GAP.html));
}

void preview_card_put(struct html *html, const struct preview_card *card)
{
    const char *follow = card->follow != nullptr
                             ? arena_printf(html->arena, COUNTER_ROOT "%s", card->follow)
                             : nullptr;
    html_write(
        html,
        "<section id=\"preview\" class=\"preview-card\" aria-labelledby=\"preview-title\"%a%a%a"
        " data-stale=\"%s\"><div class=\"preview-head\"><h2 id=\"preview-title\">%s</h2>",
        html_attribute(html, "data-form", card->form), html_attribute(html, "data-follow", follow),
        html_attribute(html, "data-pending",
                       card->is_pending && !card->is_incomplete ? "1" : nullptr),
        html_say(html, MSG_PREVIEW_CARD_STALE), html_say(html, MSG_PREVIEW_CARD_TITLE));
    if (card->is_incomplete) {
        put_no_picture(html, MSG_PREVIEW_CARD_INCOMPLETE);
    } else if (card->is_pending) {
        put_no_picture(html, MSG_PREVIEW_CARD_PENDING);
    } else {
        order_body(html, card);
    }
    if (card->form != nullptr) {
        html_button(html,
                    (struct web_button){
                        html_say(html, MSG_PREVIEW_CARD_AGAIN), .classes = "little preview-again",
                        .name = PREVIEW_FIELD, .value = "1",
                        .more = html_attributes(html, " formnovalidate form=\"%s\"", card->form)});
    }
    html_write(html, "</section>\n");
}
