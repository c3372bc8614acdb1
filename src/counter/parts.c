/* The parts of the studio's pages. */
#include "base/str.h"
#include "counter/files.h"
#include "counter/page_studio.h"

enum { WEEK_DAYS = 7 };

const char *studio_link(struct arena *arena, const char *station, const char *path)
{
    return str_equal(path, STUDIO_TO_DESK)       ? COUNTER_ROOT
           : str_equal(path, STUDIO_TO_CALL_OFF) ? COUNTER_ROOT "/sessions#matter"
           : str_equal(path, STUDIO_TO_TELL)
               ? COUNTER_ROOT "/tell#matter"
               : arena_printf(arena, COUNTER_ROOT COUNTER_STUDIO "/%s/%s", station, path);
}

void part_put_icon(struct html *html, const char *name)
{
    for (const struct counter_icon *icon = counter_icons; name && icon->name != NULL; icon++) {
        if (str_equal(icon->name, name)) {
            buf_printf(&html->out,
                       "<svg class=\"icon\" viewBox=\"0 0 48 48\" aria-hidden=\"true\">%s</svg>",
                       icon->shapes);
        }
    }
}

void part_begin_form(struct html *html, const struct studio_view *view, const char *classes)
{
    html_form(html, COUNTER_STUDIO, classes);
    html_hidden(html, "at", arena_printf(html->arena, "%s/%s", view->station, view->page->path));
    html_hidden(html, "turn", view->turn);
}

static void put_words(struct html *html, const struct studio_part *part)
{
    bool has_line = part->line != NULL && part->line[0] != '\0' && part->kind != STUDIO_DAY;
    part_put_icon(html, part->icon);
    html_put(html, "<span class=\"words\">");
    html_wrap(html, "<b>", part->label, "</b>");
    html_wrap(html, " <span>", has_line ? part->line : NULL, "</span>");
    html_put(html, "</span>");
    html_wrap(html,
              part->state == STUDIO_CHOSEN ? " <span class=\"tag done\">"
                                           : " <span class=\"tag withdrawn\">",
              part->tag, "</span>");
}

void part_put(struct html *html, const struct studio_view *view, const struct studio_part *part,
              const char *classes)
{
    bool is_off = part->state == STUDIO_DISABLED, is_chosen = part->state == STUDIO_CHOSEN;
    const char *end = "</div>";
    if (is_off) {
        html_put(html, "<button disabled");
        end = "</button>";
    } else if (part->go != NULL) {
        html_wrap(html, "<a href=\"", studio_link(html->arena, view->station, part->go), "\"");
        html_put(html, is_chosen ? " aria-current=\"true\"" : "");
        end = "</a>";
    } else if (part->deed != NULL) {
        part_begin_form(html, view, "deed");
        html_hidden(html, "part", part->id);
        html_put(html, is_chosen ? "<button aria-pressed=\"true\"" : "<button");
        end = "</button></form>";
    } else {
        html_put(html, "<div");
    }
    html_wrap(html, " data-part=\"", part->id, "\"");
    html_wrap(html, " aria-label=\"", part->kind == STUDIO_DAY ? part->line : NULL, "\"");
    buf_printf(&html->out, " class=\"%s%s\">", classes, part->is_final ? " final" : "");
    put_words(html, part);
    html_put(html, end);
}

/* ---- runs of one kind ---- */

void part_put_note(struct html *html, const struct studio_view *view,
                   const struct studio_part *part)
{
    static const struct {
        const char *classes, *icon;
    } tones[] = {[STUDIO_INFO] = {"", "info"},
                 [STUDIO_GOOD] = {" good", "check"},
                 [STUDIO_CAUTION] = {" caution", "alert"},
                 [STUDIO_WRONG] = {" bad", "alert"}};
    buf_printf(&html->out, "<div class=\"notice%s\" role=\"%s\">", tones[part->tone].classes,
               part->tone == STUDIO_WRONG ? "alert" : "status");
    put_words(html, &(struct studio_part){
                        .icon = tones[part->tone].icon, .label = part->label, .line = part->line});
    if (part->go != NULL) {
        part_put(html, view,
                 &(struct studio_part){.id = part->id,
                                       .icon = "pen",
                                       .label = text_get(html->lang, MSG_STUDIO_MEND),
                                       .go = part->go},
                 "chip");
    }
    html_put(html, "</div>\n");
}

static void put_rows(struct html *html, const struct studio_view *view,
                     const struct studio_part *parts, size_t n)
{
    html_put(html, "<ul class=\"lines\">\n");
    for (size_t i = 0; i < n; i++) {
        bool is_button = parts[i].kind == STUDIO_BUTTON;
        html_put(html, is_button ? "" : "<li>");
        part_put(html, view, &parts[i],
                 is_button                        ? "chip"
                 : parts[i].kind == STUDIO_CHOICE ? "line option"
                                                  : "line");
        html_put(html, i + 1 < n && parts[i + 1].kind == STUDIO_BUTTON ? "" : "</li>\n");
    }
    html_put(html, "</ul>\n");
}

static void put_group(struct html *html, const struct studio_view *view,
                      const struct studio_part *parts, size_t n)
{
    enum studio_part_kind kind = parts[0].kind;
    buf_printf(&html->out, "<div class=\"%s\">",
               kind == STUDIO_DAY    ? "days"
               : kind == STUDIO_ICON ? "icons"
               : kind == STUDIO_TAB  ? "chips tabs"
                                     : "chips");
    for (int i = 0; kind == STUDIO_DAY && i < WEEK_DAYS + parts[0].column; i++) {
        html_put(html, "<span aria-hidden=\"true\">");
        html_text(html, i < WEEK_DAYS ? text_get(html->lang, (enum msg)(MSG_DAY_MON + i)) : "");
        html_put(html, "</span>");
    }
    for (size_t i = 0; i < n; i++) {
        part_put(html, view, &parts[i], "chip");
    }
    html_put(html, "</div>\n");
}

/* Tools that change with the choice of a tile stand apart from those that stay. */
static size_t run_of(const struct studio_page *page, size_t at)
{
    const struct studio_part *parts = &page->parts[at];
    enum studio_part_kind kind = parts[0].kind;
    size_t len = 1;
    while (at + len < page->n && kind != STUDIO_NOTE && kind != STUDIO_HEADING &&
           (parts[len].kind == kind || (kind == STUDIO_ROW && parts[len].kind == STUDIO_BUTTON)) &&
           (kind != STUDIO_TOOL || page->look == STUDIO_LIST ||
            parts[len].column == parts[0].column)) {
        len++;
    }
    return len;
}

static void put_run(struct html *html, const struct studio_view *view,
                    const struct studio_part *parts, size_t n)
{
    switch (parts[0].kind) {
    case STUDIO_NOTE:
        part_put_note(html, view, parts);
        break;
    case STUDIO_HEADING:
        html_wrap(html, "<h2>", parts[0].label, "</h2>\n");
        break;
    case STUDIO_ROW:
    case STUDIO_CHOICE:
    case STUDIO_TILE:
        put_rows(html, view, parts, n);
        break;
    case STUDIO_BUTTON:
    case STUDIO_TAB:
    case STUDIO_TOOL:
    case STUDIO_ICON:
    case STUDIO_DAY:
        put_group(html, view, parts, n);
        break;
    case STUDIO_MAIN:
        html_put(html, "<div class=\"last\">");
        part_put(html, view, parts, parts[0].is_aside ? "chip large" : "chip large filled");
        html_put(html, "</div>\n");
        break;
    }
}

void parts_put(struct html *html, const struct studio_view *view, unsigned kinds)
{
    const struct studio_page *page = view->page;
    for (size_t at = 0, len; at < page->n; at += len) {
        len = run_of(page, at);
        if ((kinds >> page->parts[at].kind & 1U) != 0) {
            put_run(html, view, &page->parts[at], len);
        }
    }
}
