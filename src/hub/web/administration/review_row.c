#include "hub/web/administration/review_row.h"

#include "core/i18n/msg/teams.h"
#include "core/pages/web_root.h"
#include "features/posts/review.h"
#include "hub/html/components.h"

void review_put_rows(struct html *html, const struct member *manager)
{
    if (!admin_may(manager, manager->station)) {
        return;
    }
    const struct catalogue *catalogue = store_catalogue(html->store);
    struct mention_accounts accounts = mentions_read_accounts(html->store, html->arena);
    for (size_t i = 0; catalogue != nullptr && i < catalogue->stations_len; i++) {
        const struct station *station = &catalogue->stations[i];
        struct mention_search search = {html->store, html->arena, html->lang, html->now,
                                        station->id};
        struct review_counts counts = admin_may(manager, station->id)
                                          ? review_count(&search, accounts)
                                          : (struct review_counts){};
        if (review_sum(counts) == 0) {
            continue;
        }
        bool has_several = manager->station[0] == '\0' && catalogue->stations_len > 1;
        html_write(
            html,
            "<li class=\"posts\">%s<a class=\"open light grow\" href=\"%s\"><span>%s%s</span>"
            " <small>%s</small></a>%s</li>\n",
            markup_icon(html, "swap"),
            html_address(html->arena, COUNTER_ROOT "/ledger/posts?station=%s", station->id),
            has_several ? html_some(html, "%s · ", station->name) : MARKUP(""),
            html_say(html, MSG_POSTS_REMINDER, review_sum(counts)),
            review_describe(&search, counts), markup_icon_as(html, "next", "i caret"));
    }
}
