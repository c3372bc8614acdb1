/* The card on the overview page that lists the notification channels. They are set up on the
 * notification pages. */
#include "core/i18n/msg/administration.h"
#include "features/notifications/pages.h"
#include "hub/web/administration/parts.h"

static struct markup markup_state(struct html *html, const struct channel *channel)
{
    if (channel->failing_since != 0) {
        return html_format(html, "<b class=\"red\">%s</b>",
                           html_say(html, MSG_ADMIN_CHANNEL_FAILS));
    }
    if (channel->failures > 0) {
        return html_format(html, "<span class=\"tag yellow\">%s</span>",
                           html_say(html, MSG_ADMIN_CHANNEL_FAILED_LAST));
    }
    if (channel->sent_at != 0) {
        const char *when = text_moment(html->arena, html->lang, channel->sent_at, html->now);
        return html_format(html, "<span class=\"green\">%s %s</span>",
                           markup_icon_as(html, "check", "i caret"),
                           html_say(html, MSG_ADMIN_CHANNEL_SENT, when));
    }
    return html_format(html, "<span class=\"muted\">%s</span>",
                       html_say(html, MSG_ADMIN_CHANNEL_UNUSED));
}

static void put_channel(const struct turn *turn, struct html *html, const char *station,
                        const struct channel *channel)
{
    const char *path =
        arena_printf(turn->arena, COUNTER_LEDGER "/" MESSAGES_CHANNELS "/%s", channel->id);
    html_write(html,
               "<li>%s<span class=\"grow\"><a class=\"open\" href=\"" COUNTER_ROOT "%s\">%s</a>"
               "<small>%s</small></span><span class=\"trail\">%s</span></li>\n",
               markup_icon(html, "talk"), ENCODED(admin_link(turn, path, station)),
               html_say_word(html, "channel_kind", messaging_kind_name(channel->kind)), channel->id,
               markup_state(html, channel));
}

void admin_put_channels(const struct turn *turn, struct html *html, const char *station)
{
    struct channel *channels = nullptr;
    size_t n = channel_list(turn->store, station, turn->arena, &channels);
    const char *path = admin_link(turn, COUNTER_LEDGER "/" MESSAGES_CHANNELS, station);
    struct markup change = admin_markup_link(html, path, MSG_ADMIN_CHANNELS_CHANGE);
    html_card_begin(html, (struct web_card){html_say(html, MSG_ADMIN_CHANNELS), "channels",
                                            .beside = change, .is_live = true});
    html_write(html, "<ul class=\"rows wraps\">");
    for (size_t i = 0; i < n; i++) {
        put_channel(turn, html, station, &channels[i]);
    }
    const char *none = n == 0 ? html_say(html, MSG_ADMIN_CHANNELS_NONE) : nullptr;
    html_write(html, "%s</ul>", html_some(html, "<li class=\"muted\">%s</li>", none));
    html_card_end(html);
}
