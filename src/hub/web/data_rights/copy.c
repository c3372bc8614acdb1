/* Writes the copy of personal data that a person can ask for. The file embeds its photos and
 * recordings, so it can be opened without the hub. */
#include "features/data_rights/copy.h"

#include "core/i18n/msg/privacy.h"
#include "hub/web/data_rights/parts.h"
#include "hub/web/frame.h"

static struct markup format_value(struct html *html, const struct rights_line *line)
{
    switch (line->medium) {
    case MEDIUM_JPEG:
        return html_format(html, "<img src=\"data:image/jpeg;base64,%s\" alt=\"%s\">",
                           ENCODED(line->text), line->label);
    case MEDIUM_OGG:
        return html_format(html,
                           "<audio controls aria-label=\"%s\" src=\"data:audio/ogg;base64,%s\">"
                           "</audio><small>%s</small>",
                           line->label, ENCODED(line->text), html_say(html, MSG_RIGHTS_VOICE_HELP));
    default:
        return html_format(html, "%s", line->text);
    }
}

static void put_records(struct rights_page *page, struct html *html)
{
    html_write(html, "<h1>%s</h1><p>%s</p>\n", html_say(html, MSG_RIGHTS_COPY_TITLE),
               rights_copy_heading(&page->call));
    for (size_t i = 0; i < page->found.n; i++) {
        const struct rights_record *record = &page->found.records[i];
        if (!record->is_chosen) {
            continue;
        }
        struct rights_line *lines = nullptr;
        size_t n = rights_copy_record(&page->call, record, &lines);
        html_write(html, "<h2>%s</h2><dl>", rights_record_label(&page->call, record));
        for (size_t k = 0; k < n; k++) {
            html_fact_markup(html, lines[k].label, format_value(html, &lines[k]));
        }
        html_write(html, "</dl>\n");
    }
    html_write(html, "<p><small>%s</small></p>\n", html_say(html, MSG_RIGHTS_COPY_FOOT));
}

static void begin_file(const struct rights_page *page, struct html *html)
{
    *html = (struct html){.arena = page->call.arena,
                          .store = page->call.store,
                          .lang = page->call.lang,
                          .now = page->call.now};
    html_write(html,
               "<!doctype html><html lang=\"%s\"><head><meta charset=\"utf-8\">"
               "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">"
               "<title>%s</title>",
               html->lang == LANG_EN ? "en" : "zh-CN", html_say(html, MSG_RIGHTS_COPY_TITLE));
    html_write(html, "<style>body{max-width:48em;margin:auto;padding:1em;font:1.1em/1.5 sans-serif}"
                     "h2{border-top:1px solid;padding-top:.5em;font-size:1.2em}"
                     "dl{display:grid;grid-template-columns:1fr 2fr;gap:.3em 1em}"
                     "dd{margin:0;min-width:0;white-space:pre-wrap;overflow-wrap:anywhere}"
                     "img,audio{display:block;max-width:min(20em,55vw)}</style></head><body>");
}

const char *rights_make_copy(struct rights_page *page, bool is_file)
{
    struct html html;
    if (is_file) {
        begin_file(page, &html);
        put_records(page, &html);
        return html_end(&html);
    }
    const char *back = html_address(page->call.arena, COUNTER_ROOT "%s?q=%s", ENCODED(page->path),
                                    page->encrypted);
    frame_begin(page->turn, &html, text_get(page->call.lang, MSG_RIGHTS_COPY_TITLE),
                "column rights");
    html_write(&html, "<div class=\"head\">%s%s</div><article>",
               markup_button(&html, (struct web_button){html_say(&html, MSG_RIGHTS_BACK), "back",
                                                        .href = back}),
               markup_button(&html, (struct web_button){html_say(&html, MSG_RIGHTS_PRINT_NOW),
                                                        "print", "primary print end",
                                                        .more = ATTRIBUTES(" hidden")}));
    put_records(page, &html);
    html_write(&html, "</article>");
    (void)frame_end(page->turn, &html);
    return page->turn->answer->body;
}
