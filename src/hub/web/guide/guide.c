#include "hub/web/guide/guide.h"

#include "base/str.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/tables.h"
#include "hub/html/files.h"
#include "hub/web/frame.h"

/* Returns the guide page with this name, the index page for an empty name, or NULL for an unknown
 * one. */
static const struct counter_guide_page *find_page(const char *name)
{
    for (const struct counter_guide_page *page = counter_guide + 1; page->name != nullptr; page++) {
        if (str_equal(page->name, name)) {
            return page;
        }
    }
    return name[0] == '\0' ? counter_guide : nullptr;
}

static void put_head(const struct turn *turn, struct html *html, const char *title)
{
    struct web_button to_desk = {html_say(html, MSG_COUNTER_TO_DESK), .classes = "primary",
                                 .href = COUNTER_ROOT};
    struct web_button to_index = {html_say(html, MSG_WEB_GUIDE), "list", "end",
                                  .href = COUNTER_ROOT "/guide"};
    struct web_button print = {html_say(html, MSG_LEDGER_PRINT), .classes = "print",
                               .more = ATTRIBUTES(" hidden")};
    html_begin_head(html, title);
    html_write(html, "<p class=\"muted grow pc-only\">%s</p>%s%s%s</div>\n",
               html_say(html, MSG_WEB_GUIDE_LINE),
               turn->found != SESSION_IN ? markup_button(html, to_desk) : MARKUP(""),
               turn->rest[0] != '\0' ? markup_button(html, to_index) : MARKUP(""),
               markup_button(html, print));
}

static void put_page(struct html *html, const struct counter_guide_page *page, const char *title)
{
    html_card_begin(html, (struct web_card){.title = title});
    html_write(html, "<div class=\"body\">\n%s</div>", markup_trust(page->markup));
    html_card_end(html);
}

enum counter_next guide_show(struct turn *turn)
{
    bool is_whole = str_equal(turn->rest, "all");
    const struct counter_guide_page *page = find_page(is_whole ? "" : turn->rest);
    if (page == nullptr) {
        counter_refuse(turn, 404, MSG_COUNTER_BAD_ADDRESS);
        return COUNTER_ANSWERS;
    }
    struct html html;
    const char *title = page == counter_guide ? text_get(turn->lang, MSG_WEB_GUIDE) : page->title;
    frame_begin(turn, &html, title, "column guide");
    put_head(turn, &html, title);
    html_write(&html, "<div class=\"stack\" lang=\"zh-CN\">");
    if (is_whole) {
        for (page = counter_guide + 1; page->name != nullptr; page++) {
            put_page(&html, page, page->title);
        }
    } else {
        put_page(&html, page, nullptr);
    }
    html_write(&html, "</div>\n");
    return frame_end(turn, &html);
}
