#include "hub/web/administration/mention_card.h"

#include "core/i18n/msg/messages.h"
#include "core/pages/web_root.h"
#include "features/roster/mentions.h"
#include "hub/html/components.h"

static void put_mention(struct html *html, const struct mention *mention, bool has_name,
                        bool is_ending)
{
    html_write(
        html, "<li><span class=\"grow\"><b>%s</b> %s%s</span>", mention->label,
        html_some(html, "<span class=\"tag yellow\">%s</span>", has_name ? mention->name : ""),
        html_some(html, "<small>%s</small>",
                  is_ending || mention->is_stale ? mention->line : nullptr));
    if (mention->path != nullptr) {
        html_button(
            html,
            (struct web_button){
                .label = html_say(html, MSG_MENTION_CHANGE),
                .classes = "little",
                .href = html_address(html->arena, COUNTER_ROOT "%s", ENCODED(mention->path)),
                .after = html_format(html, "<span class=\"unseen\"> %s</span>", mention->label)});
    }
    html_write(html, "</li>\n");
}

static void put_card(struct html *html, const char *title, const struct mention *first,
                     bool has_names, bool is_ending)
{
    if (first == nullptr) {
        return;
    }
    html_card_begin(html, (struct web_card){.title = title, .id = "mentions"});
    html_write(html, "<ul class=\"rows\">");
    for (const struct mention *one = first; one != nullptr; one = one->next) {
        put_mention(html, one, has_names, is_ending);
    }
    html_write(html, "</ul>");
    html_card_end(html);
}

void mention_card_put(struct html *html, const struct member *account, bool is_ending)
{
    struct mention_search search = {html->store, html->arena, html->lang, html->now,
                                    account->station};
    put_card(html, html_say(html, MSG_MENTION_TITLE, account->name),
             mentions_list(&search, account->id), false, is_ending);
}

void mention_card_put_departed(struct html *html, const char *station)
{
    struct mention_search search = {html->store, html->arena, html->lang, html->now, station};
    put_card(html, html_say(html, MSG_MENTION_TITLE_DEPARTED), mentions_list_departed(&search),
             true, false);
}
