/* The overview's card of the channels. They are set up on the pages of the notifications. */
#include "features/notifications/pages.h"
#include "hub/web/administration/parts.h"

static void put_state(struct html *html, const struct channel *channel)
{
    if (channel->failing_since != 0) {
        html_wrap(html, "<b class=\"red\">", text_get(html->lang, MSG_ADMIN_CHANNEL_FAILS), "</b>");
    } else if (channel->failures > 0) {
        html_wrap(html, "<span class=\"tag yellow\">",
                  text_get(html->lang, MSG_ADMIN_CHANNEL_FAILED_LAST), "</span>");
    } else if (channel->sent_at != 0) {
        html_put(html, "<span class=\"green\">");
        html_icon_as(html, "check", "i caret");
        html_put(html, " ");
        html_msg_with(html, MSG_ADMIN_CHANNEL_SENT,
                      text_moment(html->arena, html->lang, channel->sent_at, html->now));
        html_put(html, "</span>");
    } else {
        html_wrap(html, "<span class=\"muted\">", text_get(html->lang, MSG_ADMIN_CHANNEL_UNUSED),
                  "</span>");
    }
}

static void put_channel(const struct turn *turn, struct html *html, const char *station,
                        const struct channel *channel)
{
    const char *path =
        arena_printf(turn->arena, COUNTER_LEDGER "/" MESSAGES_CHANNELS "/%s", channel->id);
    html_put(html, "<li>");
    html_icon(html, "talk");
    html_wrap(html, "<span class=\"grow\"><a class=\"open\" href=\"" COUNTER_ROOT,
              admin_link(turn, path, station), "\">");
    html_word(html, "channel_kind", messaging_kind_name(channel->kind));
    html_wrap(html, "</a><small>", channel->id, "</small></span><span class=\"trail\">");
    put_state(html, channel);
    html_put(html, "</span></li>\n");
}

void admin_put_channels(const struct turn *turn, struct html *html, const char *station)
{
    struct channel *channels = NULL;
    size_t n = channel_list(turn->store, station, turn->arena, &channels);
    html_wrap(html, "<section class=\"card\" id=\"channels\" data-live><header><h2>",
              text_get(html->lang, MSG_ADMIN_CHANNELS), "</h2>");
    admin_put_link(html, "", admin_link(turn, COUNTER_LEDGER "/" MESSAGES_CHANNELS, station),
                   MSG_ADMIN_CHANNELS_CHANGE);
    html_put(html, "</header><ul class=\"rows wraps\">");
    for (size_t i = 0; i < n; i++) {
        put_channel(turn, html, station, &channels[i]);
    }
    html_wrap(html, "<li class=\"muted\">",
              n == 0 ? text_get(html->lang, MSG_ADMIN_CHANNELS_NONE) : NULL, "</li>");
    html_put(html, "</ul></section>\n");
}
